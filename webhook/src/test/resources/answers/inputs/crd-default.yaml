apiVersion: example.com/v1
kind: Rack
metadata: {name: a, namespace: shop}
spec: {}
