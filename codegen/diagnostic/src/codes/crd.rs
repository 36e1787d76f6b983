//! CP6xxx: CustomResourceDefinitions.

crate::code::codes! {
    /// The input doesn't contain a CustomResourceDefinition, or contains one that the API server
    /// would reject.
    ///
    /// A definition must use the `apiextensions.k8s.io/v1` API version, and have at least these
    /// properties:
    ///
    /// ```yaml
    /// spec:
    ///   group: example.com
    ///   scope: Namespaced
    ///   names: { kind: Greeting, plural: greetings }
    ///   versions:
    ///     - name: v1
    ///       schema: { openAPIV3Schema: { type: object } }
    /// ```
    ///
    /// Each version of a kind can only be defined once.
    INVALID = "CP6001" "incomplete CustomResourceDefinition";
    /// Part of a CustomResourceDefinition isn't enforced by the generated code.
    ///
    /// ```yaml
    /// x-kubernetes-validations:
    ///   - rule: self.min <= self.max
    /// ```
    ///
    /// CEL rules are left to the API server unless you enable the `cel` feature on the generated
    /// crate or on `counterpart-kube`. The feature has no effect with the `v1` interface. A few
    /// formats are always left to the API server, and unknown keywords and invalid patterns are
    /// ignored. Each cause is only reported at its first occurrence.
    UNSUPPORTED = "CP6002" "unsupported part of a CustomResourceDefinition";
    /// The `v1` interface's types can't represent everything that this CustomResourceDefinition
    /// allows.
    ///
    /// ```yaml
    /// type: object
    /// properties: { name: { type: string } }
    /// x-kubernetes-preserve-unknown-fields: true
    /// ```
    ///
    /// The struct only has a `name` field, so reading an object and then replacing it deletes all
    /// its other properties. Set `interface = "v4"` in `counterpart.toml`. The new types preserve
    /// everything, but have different names.
    INTERFACE_LOSES = "CP6003" "interface cannot represent all objects of a kind";
}
