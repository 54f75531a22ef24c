# Generated from the types in io.fleetgate.api, not edited by hand. After a change there:
#   make crds
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: rendertasks.solar.opendefense.cloud
spec:
  group: solar.opendefense.cloud
  names:
    kind: RenderTask
    plural: rendertasks
    shortNames:
    - rt
    singular: rendertask
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.ownerKind
      name: Owner Kind
      priority: 0
      type: string
    - jsonPath: .spec.ownerName
      name: Owner Name
      priority: 0
      type: string
    - jsonPath: .status.phase
      name: Status
      priority: 0
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      priority: 0
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A request to render one chart and push it to a registry. Managed
          by the operator.
        properties:
          spec:
            description: What is wanted.
            properties:
              baseURL:
                description: Host of the registry to push the chart to.
                type: string
              bootstrap:
                description: Renderer input for the type bootstrap. Immutable.
                properties:
                  chart:
                    description: Metadata of the chart to render.
                    properties:
                      appVersion:
                        description: Version of the application that the chart installs.
                        type: string
                      description:
                        description: Short description of the chart.
                        type: string
                      name:
                        description: Name of the chart.
                        type: string
                      version:
                        description: Version of the chart.
                        type: string
                    type: object
                  input:
                    description: Releases that the bootstrap chart installs on the
                      Target.
                    properties:
                      releases:
                        additionalProperties:
                          properties:
                            helm:
                              description: Helm chart metadata. Omit it if the artifact
                                is not a Helm chart.
                              properties:
                                appVersion:
                                  description: Version of the application that the
                                    chart installs.
                                  type: string
                                description:
                                  description: Short description of the chart.
                                  type: string
                                name:
                                  description: Name of the chart.
                                  type: string
                                valuesTemplate:
                                  description: Default Helm values for the chart.
                                    The text is passed on as is and is not evaluated.
                                  nullable: true
                                  type: string
                                version:
                                  description: Version of the chart.
                                  type: string
                              type: object
                            insecure:
                              description: Connect to the registry over plain HTTP
                                instead of HTTPS. Defaults to false.
                              type: boolean
                            pullSecretName:
                              description: Name of the pull secret for the artifact
                                on the target cluster. Empty if none is needed.
                              type: string
                            repository:
                              description: Registry host and repository path of the
                                artifact, such as registry.example.com/charts/app.
                              type: string
                            tag:
                              description: Tag of the artifact, or its digest prefixed
                                with @.
                              type: string
                          type: object
                        description: Rendered release charts, keyed by unique name.
                        type: object
                      userdata:
                        description: Arbitrary JSON, copied from spec.userdata of
                          the Target.
                        nullable: true
                        x-kubernetes-preserve-unknown-fields: true
                    type: object
                type: object
              componentVersionRef:
                description: ComponentVersion that a release chart was made from.
                  It is informational, and renderers can ignore it.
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
              failedJobTTL:
                description: Seconds to keep a failed render Job, for renderers that
                  run Jobs. Defaults to one hour.
                format: int32
                type: integer
              ownerKind:
                description: Kind of the object that requested the chart.
                type: string
              ownerName:
                description: Name of the object that requested the chart.
                type: string
              ownerNamespace:
                description: Namespace of the object that requested the chart.
                type: string
              plainHTTP:
                description: Connect to the registry over plain HTTP instead of HTTPS.
                  Defaults to false.
                type: boolean
              pushSecretRef:
                description: Secret in the same namespace with the credentials for
                  the push.
                properties:
                  name:
                    description: Name of the referenced object, in the same namespace.
                    type: string
                type: object
              release:
                description: Renderer input for the type release. Immutable.
                properties:
                  chart:
                    description: Metadata of the chart to render.
                    properties:
                      appVersion:
                        description: Version of the application that the chart installs.
                        type: string
                      description:
                        description: Short description of the chart.
                        type: string
                      name:
                        description: Name of the chart.
                        type: string
                      version:
                        description: Version of the chart.
                        type: string
                    type: object
                  input:
                    description: Component version to install, with its artifacts
                      as the target cluster pulls them.
                    properties:
                      component:
                        description: Component to install.
                        properties:
                          name:
                            description: Name of the referenced object, in the same
                              namespace.
                            type: string
                        type: object
                      entrypoint:
                        description: Selects the entry of resources that is installed.
                        properties:
                          resourceName:
                            description: Key of the entry in resources.
                            type: string
                          type:
                            description: 'Installation method: helm or kro. Fleetgate''s
                              renderer supports only helm.'
                            type: string
                        type: object
                      resources:
                        additionalProperties:
                          properties:
                            helm:
                              description: Helm chart metadata. Omit it if the artifact
                                is not a Helm chart.
                              properties:
                                appVersion:
                                  description: Version of the application that the
                                    chart installs.
                                  type: string
                                description:
                                  description: Short description of the chart.
                                  type: string
                                name:
                                  description: Name of the chart.
                                  type: string
                                valuesTemplate:
                                  description: Default Helm values for the chart.
                                    The text is passed on as is and is not evaluated.
                                  nullable: true
                                  type: string
                                version:
                                  description: Version of the chart.
                                  type: string
                              type: object
                            insecure:
                              description: Connect to the registry over plain HTTP
                                instead of HTTPS. Defaults to false.
                              type: boolean
                            pullSecretName:
                              description: Name of the pull secret for the artifact
                                on the target cluster. Empty if none is needed.
                              type: string
                            repository:
                              description: Registry host and repository path of the
                                artifact, such as registry.example.com/charts/app.
                              type: string
                            tag:
                              description: Tag of the artifact, or its digest prefixed
                                with @.
                              type: string
                          type: object
                        description: OCI artifacts of the component version, keyed
                          by resource name.
                        type: object
                    type: object
                  targetNamespace:
                    description: Namespace on the target cluster to install the application
                      into.
                    type: string
                  values:
                    description: Helm values for the application, copied from the
                      Release.
                    nullable: true
                    x-kubernetes-preserve-unknown-fields: true
                type: object
              repository:
                description: Repository to push the chart to.
                type: string
              tag:
                description: Tag to push the chart under.
                type: string
              type:
                description: 'Type of chart to render: release, bootstrap or profile.
                  Immutable.'
                type: string
            type: object
          status:
            description: What controllers found and did.
            properties:
              chartURL:
                description: The oci:// URL of the chart. Empty until the chart is
                  pushed.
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
              configSecretRef:
                description: Secret with the input of the Job, for renderers that
                  run Jobs.
                properties:
                  apiVersion:
                    description: API group and version of the object.
                    type: string
                  fieldPath:
                    description: Path of a field, if the reference is to a part of
                      the object.
                    type: string
                  kind:
                    description: Kind of the object.
                    type: string
                  name:
                    description: Name of the object.
                    type: string
                  namespace:
                    description: Namespace of the object.
                    type: string
                  resourceVersion:
                    description: Resource version of the object that the reference
                      was made to.
                    type: string
                  uid:
                    description: UID of the object.
                    type: string
                type: object
              jobRef:
                description: Job that renders the chart, for renderers that run Jobs.
                properties:
                  apiVersion:
                    description: API group and version of the object.
                    type: string
                  fieldPath:
                    description: Path of a field, if the reference is to a part of
                      the object.
                    type: string
                  kind:
                    description: Kind of the object.
                    type: string
                  name:
                    description: Name of the object.
                    type: string
                  namespace:
                    description: Namespace of the object.
                    type: string
                  resourceVersion:
                    description: Resource version of the object that the reference
                      was made to.
                    type: string
                  uid:
                    description: UID of the object.
                    type: string
                type: object
              phase:
                description: 'Progress of the task: the reason of its most advanced
                  job condition, or Unknown.'
                type: string
              registryVersion:
                description: Highest bootstrap version that already exists in the
                  registry. Set only with the reason VersionTaken.
                format: int64
                type: integer
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
