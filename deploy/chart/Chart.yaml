apiVersion: v2
name: fleetgate
description: Know what a change does to your whole fleet before it is stored.
version: 0.3.0
appVersion: 0.3.0
# The policies use CEL list functions and two-variable comprehensions.
kubeVersion: ">=1.33.0-0"
