apiVersion: solar.opendefense.cloud/v1alpha1
kind: Registry
metadata: {name: odd, namespace: fleet}
spec:
  scanInterval: "``` \\| | </details> @all [a](b) ]]> \e[31m \n::error::x"
