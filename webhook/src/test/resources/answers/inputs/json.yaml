{"apiVersion": "solar.opendefense.cloud/v1alpha1", "kind": "Component", "metadata": {"name": "one", "namespace": "catalog"}, "spec": {}}
{"apiVersion": "solar.opendefense.cloud/v1alpha1", "kind": "Component", "metadata": {"name": "two", "namespace": "catalog"}, "spec": {}}
