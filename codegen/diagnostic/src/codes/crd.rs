//! CP6xxx: CustomResourceDefinitions.

crate::code::codes! {
    /// The input has no CustomResourceDefinition, or one that the API server would refuse.
    ///
    /// A definition has the API version `apiextensions.k8s.io/v1`, and at least these properties:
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
    /// Each version of a kind has only one definition.
    INVALID = "CP6001" "incomplete CustomResourceDefinition";
    /// Generated code does not check a part of a CustomResourceDefinition.
    ///
    /// ```yaml
    /// x-kubernetes-validations:
    ///   - rule: self.min <= self.max
    /// ```
    ///
    /// Rules in CEL are left to the API server, unless the feature `cel` of the generated crate or
    /// of `counterpart-kube` is enabled; it has no effect on types of the interface `v1`. A few
    /// formats are always left to the API server. Unknown keywords and invalid patterns are
    /// ignored.
    /// There is one diagnostic for each of these reasons, at the first place.
    UNSUPPORTED = "CP6002" "unsupported part of a CustomResourceDefinition";
    /// The types of the interface `v1` cannot hold everything that a CustomResourceDefinition
    /// allows.
    ///
    /// ```yaml
    /// type: object
    /// properties: { name: { type: string } }
    /// x-kubernetes-preserve-unknown-fields: true
    /// ```
    ///
    /// The struct has only the field `name`, so reading an object and replacing it deletes all
    /// other properties. Set `interface = "v4"` in `counterpart.toml`. Its types keep everything,
    /// and have other names.
    INTERFACE_LOSES = "CP6003" "the interface cannot hold all objects of a kind";
}
