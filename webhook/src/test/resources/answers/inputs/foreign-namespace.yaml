apiVersion: openbao.org/v1alpha1
kind: OpenBaoTenant
metadata: {name: grab, namespace: shop}
spec:
  targetNamespace: bank
