# Generated from the types in io.fleetgate.api, not edited by hand. After a change there:
#   make crds
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: renderartifacts.solar.opendefense.cloud
spec:
  group: solar.opendefense.cloud
  names:
    kind: RenderArtifact
    plural: renderartifacts
    shortNames:
    - ra
    singular: renderartifact
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.repository
      name: Repository
      priority: 0
      type: string
    - jsonPath: .spec.tag
      name: Tag
      priority: 0
      type: string
    - jsonPath: .status.chartURL
      name: ChartURL
      priority: 0
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      priority: 0
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A chart that was pushed to a registry. It is kept while a RenderBinding
          refers to it. Managed by the operator.
        properties:
          spec:
            description: What is wanted.
            properties:
              baseURL:
                description: Host of the registry that stores the chart. Required.
                type: string
              chartType:
                description: 'Type of the RenderTask that pushed the chart: release
                  or bootstrap.'
                type: string
              plainHTTP:
                description: 'Legacy alternative to registryRef: connect over plain
                  HTTP instead of HTTPS.'
                type: boolean
              pushSecretNamespace:
                description: 'Legacy alternative to registryRef: namespace of pushSecretRef.'
                type: string
              pushSecretRef:
                description: 'Legacy alternative to registryRef: Secret with the registry
                  credentials.'
                properties:
                  name:
                    description: Name of the referenced object, in the same namespace.
                    type: string
                type: object
              registryFlavor:
                description: 'Legacy alternative to registryRef: registry product.'
                type: string
              registryRef:
                description: Registry that stores the chart. Its credentials are used
                  to delete the tag.
                properties:
                  name:
                    description: Name of the referenced object.
                    type: string
                  namespace:
                    description: Namespace of the referenced object. Defaults to the
                      namespace of the referring object. A reference to another namespace
                      requires a ReferenceGrant in that namespace.
                    type: string
                type: object
              renderTaskRef:
                description: Name of the RenderTask that pushed the chart. Required.
                type: string
              repository:
                description: Repository of the chart. Required.
                type: string
              tag:
                description: Tag of the chart. Required.
                type: string
            type: object
          status:
            description: What controllers found and did.
            properties:
              chartURL:
                description: The oci:// URL of the chart.
                type: string
              conditions:
                description: Latest observed conditions, one entry per type.
                items:
                  properties:
                    lastTransitionTime:
                      description: Time at which the status last changed, in RFC 3339
                        format.
                      type: string
                    message:
                      description: Human-readable details.
                      type: string
                    observedGeneration:
                      description: The metadata.generation that this condition was
                        computed from.
                      format: int64
                      type: integer
                    reason:
                      description: Machine-readable reason for the status, in CamelCase.
                      type: string
                    status:
                      description: 'Status of the condition: True, False or Unknown.'
                      type: string
                    type:
                      description: Type of the condition, in CamelCase.
                      type: string
                  required:
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
