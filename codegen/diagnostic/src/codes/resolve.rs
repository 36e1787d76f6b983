//! CP10xx: following references.

crate::code::codes! {
    /// The target of a reference does not exist.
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
    /// Within a name, write `~1` for `/` and `~0` for `~`: the path `/pets/{id}` is
    /// `#/paths/~1pets~1{id}`. A path does not continue through other references. Refer to their
    /// target directly.
    DANGLING = "CP1001" "target of a reference does not exist";
    /// A reference is a string. The part after `#` is a JSON pointer or, in OpenAPI 3.1, the name
    /// of an `$anchor`.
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
    REFERENCE_FORM = "CP1002" "invalid reference";
    /// A chain of references leads back to its start, and none of them describes a value.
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
    CIRCLE = "CP1003" "references form a cycle";
    /// Counterpart does not download documents: the same contract must give the same code
    /// everywhere and at any time.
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
    REMOTE = "CP1004" "reference to a remote document";
    /// More than 100 references follow each other before the first definition.
    ///
    /// Let the first reference name the final target.
    CHAIN = "CP1005" "chain of references is too long";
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
    /// In OpenAPI 3.0, `{ $ref: …, nullable: true }` does not allow `null`. Write
    /// `{ allOf: [{ $ref: … }], nullable: true }`, which gives an `Option`.
    IGNORED_SIBLINGS = "CP1006" "property next to `$ref` is ignored";
    /// Several schemas of a document have the same `$anchor`, so a reference to it is ambiguous.
    ///
    /// ```yaml
    /// A: { $anchor: item }
    /// B: { $anchor: item }
    /// C: { $ref: '#item' }
    /// ```
    ///
    /// Give each schema an anchor of its own, or refer to the schema by its path:
    ///
    /// ```yaml
    /// C: { $ref: '#/components/schemas/A' }
    /// ```
    AMBIGUOUS_ANCHOR = "CP1007" "ambiguous `$anchor`";
    /// A `$dynamicRef` has a different target depending on the schemas that lead to it. A Rust type
    /// has one definition, so `$dynamicRef` is only supported if there is exactly one
    /// `$dynamicAnchor` of its name.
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
    DYNAMIC_REFERENCE = "CP1008" "`$dynamicRef` with several possible targets";
    /// Relative references inside a schema with an `$id` are relative to this `$id`, not to the
    /// document.
    ///
    /// ```yaml
    /// Bundle:
    ///   $id: https://example.com/schemas/bundle
    ///   properties: { cloud: { $ref: cloud } }
    /// ```
    ///
    /// Here, `cloud` is `https://example.com/schemas/cloud`. Add this `$id` to the schema that is
    /// meant, or remove the `$id` of the outer schema and refer by path:
    ///
    /// ```yaml
    /// Bundle:
    ///   properties: { cloud: { $ref: '#/components/schemas/Cloud' } }
    /// ```
    UNKNOWN_ID = "CP1009" "no schema with this `$id`";
}
