//! CP29xx: recommendations.

crate::code::codes! {
    /// Other errors of this operation have codes, but this response does not specify any. Callers
    /// only get its status, and cannot match on the reason.
    ///
    /// ```yaml
    /// '409':
    ///   content:
    ///     application/json:
    ///       schema: { type: object, required: [code], properties: { code: { type: string } } }
    /// ```
    ///
    /// List the codes:
    ///
    /// ```yaml
    /// schema: { type: object, required: [code], properties: { code: { enum: [STALE, CONFLICT] } } }
    /// ```
    OPEN_ERROR = "CP2901" "error response without codes";
    /// A value can satisfy several schemas of this `anyOf`, and none of them declares all of its
    /// properties. With the interfaces `v1` and `legacy` it becomes one variant, and loses the
    /// properties of the others.
    ///
    /// ```yaml
    /// anyOf:
    ///   - { type: object, required: [mail], properties: { mail: { type: string } } }
    ///   - { type: object, required: [phone], properties: { phone: { type: string } } }
    /// ```
    ///
    /// Set `interface = "v2"` in `counterpart.toml`, or call `interface(Interface::V2)` in a build
    /// script. The enum then has a variant `Several` for such values. Or declare all properties in
    /// one object:
    ///
    /// ```yaml
    /// type: object
    /// properties: { mail: { type: string }, phone: { type: string } }
    /// anyOf: [{ required: [mail] }, { required: [phone] }]
    /// ```
    LOSSY_UNION = "CP2902" "`anyOf` drops properties";
    /// An operation requires scopes. With the interfaces `v1` and `legacy`, the server compares
    /// them only if the authenticator reports the caller's scopes with `Caller::with_scopes`. Any
    /// other authenticated caller passes.
    ///
    /// ```yaml
    /// security: [{ oauth: [staff] }]
    /// ```
    ///
    /// Set `interface = "v2"` in `counterpart.toml`, or call `interface(Interface::V2)` in a build
    /// script. Such a caller then has no scopes, and gets 403. To keep the interface, call
    /// `require_scopes()` on the service, or compare `SecurityRequirement::scopes` in the
    /// authenticator; the generator cannot see that, and still warns.
    UNCHECKED_SCOPES = "CP2903" "callers without scopes pass";
}
