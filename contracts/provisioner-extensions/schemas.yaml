openapi: 3.1.0
info:
  title: Provisioner extensions
  version: 1.0.0
  description: |
    Optional extensions to the provisioner API, which travel in its headers, free-form
    objects and descriptions.
    Readers ignore unknown properties, and treat `null` as absent.

    The Rust crate generated from this contract is internal to Counterpart, and may
    change in any release.
components:
  schemas:
    Preference:
      description: |
        An item in a request's `Prefer` header.
        On `/plan`, `x-effect` asks for `PlanOutputs`.
        On `/inspect`, `x-inspection-limit` lets a slow provisioner respond immediately
        with the seconds it needs, as the reason for an `unknown` state:
        `x-inspection-limit=300`.
        The control plane then retries without the header, and waits up to that long
        instead of 30 seconds.
      type: string
      enum: [x-effect, x-inspection-limit]

    PlanOutputs:
      description: |
        Additional outputs of a successfully planned change, only sent in response to
        `Prefer: x-effect`.
      type: object
      properties:
        x-effect:
          description: How the change affects the resource's data.
          $ref: '#/components/schemas/Effect'
        x-sensitive:
          description: |
            The settings whose values must be hidden.
            A failed plan has no outputs, so its description starts with the list
            instead: `[x-sensitive: key, password] the reason`.
            There, `*` means that any setting may be sensitive.
          type: array
          items: { type: string }
        x-fingerprint:
          description: |
            Identifies the plan's inputs other than its settings, in 1 to 80 ASCII
            letters, digits, `.` and `=`.
            Requests to `/apply` return it in a header of the same name, with one item
            per change and `-` for none: `9f3a,-,c41d`.
            A fingerprint can have named parts: `template=9f3a.values=c41d`.
            If the plan has several changes, the header omits the `values` part.
          type: string
        x-details:
          description: More information for the plan's reviewer.
          $ref: '#/components/schemas/Details'

    Effect:
      description: |
        How a change affects a resource's data.
        `creates-missing` means that missing parts are recreated empty, while the other
        parts keep their data.
        `as-described` is the same as declaring no effect.
      type: string
      enum: [keep-data, may-delete-data, creates-missing, as-described]

    Details:
      description: |
        The details of a planned change. An address names a part of the resource, such
        as `postgresql_database.this`.
      type: object
      properties:
        text:
          description: Lines to print below the change.
          type: string
        warnings:
          description: Warnings for the reviewer, one line each.
          type: array
          items: { type: string }
        losses:
          description: The addresses of all parts that will be deleted or replaced.
          type: array
          items: { type: string }
        missing:
          description: The addresses of all missing parts.
          type: array
          items: { type: string }
        forgotten:
          description: |
            The addresses of parts that will still exist, but no longer belong to the
            resource.
          type: array
          items: { type: string }
        secretAddresses:
          description: |
            The settings where a secret's URL would be mistaken for the secret itself.
            Even an empty list makes the control plane warn about every setting that
            references a sensitive output, or refuse the change if `x-sensitive` lists it.
          type: array
          items: { type: string }
        unchangedOutputs:
          description: |
            The names and values of the outputs that an update definitely won't change.
          type: object

    InspectedSettings:
      description: |
        Additional properties in the `spec` of a resource that `/inspect` reports as
        present.
      type: object
      properties:
        x-damage:
          description: A defect other than a wrong setting, which an update repairs.
          type: string
