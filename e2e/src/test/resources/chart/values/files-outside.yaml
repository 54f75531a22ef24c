certificates: {mode: files, secretName: mine}
webhook: {url: "https://gate.example.com:8443/validate", caBundle: LS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQ==}
admission: {fleet: {failurePolicy: Ignore, timeoutSeconds: 2}}
networkPolicy: {enabled: false}
