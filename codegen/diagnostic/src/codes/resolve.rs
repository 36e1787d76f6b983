//! CP10xx: following references.

crate::code::codes! {
    /// A reference points to something that doesn't exist.
    ///
    /// ```yaml
    /// schema: { $ref: '#/components/schemas/Bundel' }
    /// ```
    ///
    /// Write the full path from the root of the document:
    ///
    /// ```yaml
    /// schema: { $ref: '#/components/schemas/Bundle' }
    /// ```
    ///
    /// Inside a name, escape `/` as `~1` and `~` as `~0`. For example, the `/pets/{id}` path is
    /// `#/paths/~1pets~1{id}`. A pointer can't pass through another reference, so refer to that
    /// reference's target directly.
    DANGLING = "CP1001" "reference target does not exist" Plain;
    /// A reference must be a string. The part after `#` must be a JSON pointer or, in OpenAPI 3.1,
    /// an `$anchor` name.
    ///
    /// ```yaml
    /// schema: { $ref: '#components/schemas/Bundle' }
    /// ```
    ///
    /// A JSON pointer begins with a slash:
    ///
    /// ```yaml
    /// schema: { $ref: '#/components/schemas/Bundle' }
    /// ```
    REFERENCE_FORM = "CP1002" "invalid reference" Plain;
    /// A chain of references loops back to its start without ever reaching a definition.
    ///
    /// ```yaml
    /// A: { $ref: '#/components/schemas/B' }
    /// B: { $ref: '#/components/schemas/A' }
    /// ```
    ///
    /// Replace one of the references with a definition. A recursive schema is fine, since its
    /// `type` and `properties` describe a value:
    ///
    /// ```yaml
    /// Tree: { type: object, properties: { left: { $ref: '#/components/schemas/Tree' } } }
    /// ```
    CIRCLE = "CP1003" "references form a cycle" Plain;
    /// Counterpart doesn't download referenced documents, because a contract must always generate
    /// the same code on every machine.
    ///
    /// ```yaml
    /// schema: { $ref: 'https://example.com/schemas/bundle.yaml' }
    /// ```
    ///
    /// Save the document next to the contract and refer to the file:
    ///
    /// ```yaml
    /// schema: { $ref: schemas/bundle.yaml }
    /// ```
    REMOTE = "CP1004" "reference to a remote document" Plain;
    /// A chain contains more than 100 references before it reaches a definition.
    ///
    /// Point the first reference directly at the final target.
    CHAIN = "CP1005" "chain of references is too long" Plain;
    /// These entries have no effect next to `$ref`.
    ///
    /// ```yaml
    /// openapi: 3.0.3
    /// components:
    ///   schemas:
    ///     Page: { $ref: '#/components/schemas/Limit', maximum: 50 }
    /// ```
    ///
    /// In OpenAPI 3.0, only `summary` and `description` have an effect next to `$ref`. Use `allOf`
    /// for everything else:
    ///
    /// ```yaml
    /// Page:
    ///   allOf: [{ $ref: '#/components/schemas/Limit' }]
    ///   maximum: 50
    /// ```
    ///
    /// In OpenAPI 3.1, schemas can have any keyword next to `$ref`. Parameters, responses and other
    /// objects still cannot.
    ///
    /// In OpenAPI 3.0, `{ $ref: …, nullable: true }` doesn't allow `null`. To get an `Option`,
    /// write `{ allOf: [{ $ref: … }], nullable: true }`.
    IGNORED_SIBLINGS = "CP1006" "property next to `$ref` is ignored" Plain;
    /// Several schemas in a document have the same `$anchor`, so references to it are ambiguous.
    ///
    /// ```yaml
    /// A: { $anchor: item }
    /// B: { $anchor: item }
    /// C: { $ref: '#item' }
    /// ```
    ///
    /// Give each schema a unique anchor, or refer to the schema by its path:
    ///
    /// ```yaml
    /// C: { $ref: '#/components/schemas/A' }
    /// ```
    AMBIGUOUS_ANCHOR = "CP1007" "ambiguous `$anchor`" Plain;
    /// The target of a `$dynamicRef` depends on how the schema was reached, but a Rust type can
    /// only have one definition. `$dynamicRef` is therefore only supported if exactly one
    /// `$dynamicAnchor` has that name.
    ///
    /// ```yaml
    /// items: { $dynamicRef: '#item' }
    /// ```
    ///
    /// Write one schema per kind of item, and refer to it with `$ref`:
    ///
    /// ```yaml
    /// items: { $ref: '#/components/schemas/Pet' }
    /// ```
    DYNAMIC_REFERENCE = "CP1008" "`$dynamicRef` with several possible targets" Plain;
    /// Inside a schema that has an `$id`, relative references are resolved against the `$id`, not
    /// the document.
    ///
    /// ```yaml
    /// Bundle:
    ///   $id: https://example.com/schemas/bundle
    ///   properties: { cloud: { $ref: cloud } }
    /// ```
    ///
    /// Here, `cloud` resolves to `https://example.com/schemas/cloud`. Give the intended schema that
    /// `$id`, or remove the outer schema's `$id` and use a path:
    ///
    /// ```yaml
    /// Bundle:
    ///   properties: { cloud: { $ref: '#/components/schemas/Cloud' } }
    /// ```
    UNKNOWN_ID = "CP1009" "no schema with this `$id`" Plain;
}
