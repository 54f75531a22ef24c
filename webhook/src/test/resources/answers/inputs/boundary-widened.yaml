apiVersion: openbao.org/v1alpha1
kind: OpenBaoRestore
metadata: {name: back, namespace: shop}
spec:
  tokenSecretRef: {name: token}
