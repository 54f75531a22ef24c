apiVersion: v1
kind: List
items:
  - {"apiVersion": "solar.opendefense.cloud/v1alpha1", "kind": "Component", "metadata": {"name": "one", "namespace": "catalog"}, "spec": {}}
  - {"apiVersion": "solar.opendefense.cloud/v1alpha1", "kind": "Component", "metadata": {"name": "Two", "namespace": "catalog"}, "spec": {}}
