apiVersion: openbao.org/v1alpha1
kind: OpenBaoTenant
metadata: {name: shop, namespace: shop}
spec:
  targetNamespace: shop
  quota: {hard: {pods: 5}}
