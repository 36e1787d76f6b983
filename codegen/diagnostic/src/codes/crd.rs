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
    INVALID = "CP6001" "incomplete CustomResourceDefinition" Plain;
    /// Part of a CustomResourceDefinition isn't enforced by the generated code.
    ///
    /// ```yaml
    /// x-kubernetes-validations:
    ///   - rule: self.min <= self.max
    /// ```
    ///
    /// CEL rules are left to the API server unless you enable the `cel` feature on the generated
    /// crate or on `counterpart-kube`. A few formats are always left to the API server, and unknown
    /// keywords and invalid patterns are ignored. Each cause is only reported at its first
    /// occurrence.
    UNSUPPORTED = "CP6002" "unsupported part of a CustomResourceDefinition" Plain;
    /// This code is retired, because generated types preserve everything that a
    /// CustomResourceDefinition allows. You can remove it from `accept`.
    INTERFACE_LOSES = "CP6003" "types cannot represent all objects of a kind" Plain;
    /// Kubernetes reads some unquoted values and keys by the rules of YAML 1.1, so generated code
    /// would disagree with the cluster.
    ///
    /// ```yaml
    /// mode: { type: integer, default: 0644 }
    /// power: { type: string, enum: [on, off] }
    /// ```
    ///
    /// Write numbers in decimal, and quote strings:
    ///
    /// ```yaml
    /// mode: { type: integer, default: 420 }
    /// power: { type: string, enum: ["on", "off"] }
    /// ```
    AMBIGUOUS_SCALAR = "CP6004" "Kubernetes reads an unquoted value differently" Plain;
}
