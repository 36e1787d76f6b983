//! The setting for responses that don't match the contract.

/// How a client handles responses that don't match the contract.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum Tolerance {
    /// Tolerant if the client was generated with `--tolerant`, and strict otherwise.
    #[default]
    AsGenerated,
    /// Treat mismatched responses as errors.
    Strict,
    /// Accept mismatched responses, as long as the generated types can represent them:
    ///
    /// - Values may exceed limits, use alternative notations for formats, and include undeclared
    ///   properties.
    /// - `null` is treated as absent for an optional property, and otherwise as an empty array, map
    ///   or `byte` string.
    /// - JSON may contain duplicate properties with equal values, or use a different media type.
    ///   Invalid characters become U+FFFD.
    /// - If a status has only one documented body, any media type is accepted, and a string may be
    ///   unquoted. Web pages and problem documents are never treated as that body.
    /// - Headers may be ISO-8859-1, or duplicated with equal values. An optional header that can't
    ///   be parsed is treated as absent. An object header may be a JSON object.
    /// - An unlisted 2xx status other than 206 or 207 is decoded as a documented success response
    ///   that fits its body.
    ///
    /// If a response or an event still fails, the client reads what can only mean one thing:
    ///
    /// - A 204 is `null`, if the body has no schema or allows `null`.
    /// - A number may be in a string, unless the Rust type would round it. A plain string may be a
    ///   number.
    /// - A date or time may be an array such as `[2026, 3, 4, 6, 6, 7, 123000000]`, which has no
    ///   offset and ends with nanoseconds. It may also be seconds since 1970, with nine decimals.
    /// - A missing list or map is empty, if it may be and no request contains its object's type.
    ///   The object must have no undeclared property, and report no failure.
    /// - A body that's a string may be `text/html` without tags, if it fits its enum or format.
    /// - A body that's Base64 may be raw bytes, unless it's labeled as JSON, a problem, a web page
    ///   or `text/plain`.
    /// - If a stream's schema is an array, an event or line may be one of its items, unless those
    ///   describe whole events. An event may have a string item without quotes.
    /// - An unnamed event with empty data is skipped where JSON is expected. Its ID still counts.
    ///
    /// These readings don't apply to unions, an unlisted 202 or redirect, an event named `error`,
    /// or data whose schema describes a whole event. Nor do they apply to a success that has
    /// undeclared properties and reports a failure: in `error`, `errors`, `ok`, `success` or
    /// `status`, or with a code such as `"code": 500`.
    ///
    /// Accepting unlisted enum values and missing lists requires code generated with `--tolerant`.
    ///
    /// An unlisted 2xx status is still an error if it's ambiguous: that is, if its body fits
    /// success responses of different types, or fits the `default` error.
    ///
    /// Bodies with an unexpected media type have a few special cases. In this table, `Undocumented`
    /// is the error kind:
    ///
    /// | Response | Result |
    /// |---|---|
    /// | a web page without `Content-Disposition`, like a proxy's login page | `Undocumented` |
    /// | `application/problem+json` or `application/problem+xml` | `Undocumented` |
    /// | a file or JSON Lines labeled `text/html`, without `Content-Disposition` | buffered first |
    /// | a JSON object for a file, such as CSV, without `Content-Disposition` | `Undocumented` |
    /// | a body and media type that fit the `default` error | that error |
    /// | a form or event stream that doesn't look like one | `Undocumented` |
    /// | an event stream with a different media type | delivered only once it has ended |
    /// | `application/json; version=3`, if the status only lists other versions | `Undocumented` |
    ///
    /// To rule out a web page or a JSON object, a file with such a label is buffered, so
    /// `with_body_limit` applies. A media range and `application/octet-stream` accept JSON. An
    /// event stream with a different media type must end within the timeout.
    #[doc(alias = "Lenient")]
    Tolerant,
}
