apiVersion: v1
kind: Secret
metadata: {name: login, namespace: fleetgate-system}
stringData: {password: correct-horse-battery, again: correct-horse-battery, old: hunter2-hunter2}
