{"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "1", "operation": "CREATE",
 "kind": {"group": "solar.opendefense.cloud", "version": "v1alpha1", "kind": "Component"},
 "object": {"apiVersion": "solar.opendefense.cloud/v1alpha1", "kind": "Component", "metadata": {"name": "one", "namespace": "catalog"}, "spec": {}}}}
