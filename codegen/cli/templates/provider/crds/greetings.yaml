apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: greetings.quickstart.providers.kedge.faros.sh
spec:
  group: quickstart.providers.kedge.faros.sh
  scope: Cluster
  names: { kind: Greeting, listKind: GreetingList, plural: greetings, singular: greeting }
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns:
        - { name: Message, type: string, jsonPath: .status.message }
      schema:
        openAPIV3Schema:
          description: A request for a greeting.
          type: object
          required: [spec]
          properties:
            spec:
              description: The greeting that the tenant wants.
              type: object
              required: [recipient]
              properties:
                recipient: { description: The person to greet., type: string, minLength: 1, maxLength: 80 }
                tone: { description: The style of the message., type: string, enum: [friendly, formal], default: friendly }
            status:
              description: The result of the controller.
              type: object
              properties:
                message: { description: The complete greeting., type: string }
