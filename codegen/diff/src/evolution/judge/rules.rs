//! The rules for OpenAPI documents.
//!
//! The verdicts here are the usual ones. A change can get a stricter one, for example inside a
//! `oneOf` whose variants overlap. For webhooks, callers and implementations swap places.

use crate::verdict::{Breaks, Rule, Step};

const NOTHING: Breaks = Breaks::NOTHING;
const CALLERS: Breaks = Breaks::CALLERS;
const SERVERS: Breaks = Breaks::IMPLEMENTATIONS;
const BOTH: Breaks = CALLERS.and(SERVERS);
const RUST: Breaks = Breaks::RUST_NAMES;

// Verdicts in requests and in responses.
const NARROWER: [Breaks; 2] = [CALLERS, SERVERS];
const WIDER: [Breaks; 2] = [SERVERS, CALLERS];
const OTHER: [Breaks; 2] = [BOTH, BOTH];

/// Adds that generated types change.
const fn typed(verdicts: [Breaks; 2]) -> [Breaks; 2] {
    [verdicts[0].and(RUST), verdicts[1].and(RUST)]
}

/// The two rules for a change of a value: `request-…` and `response-…`.
#[derive(Debug)]
pub(super) struct Pair {
    pub request: Rule,
    pub response: Rule,
    /// The keyword of JSON Schema, if there is one.
    pub keyword: &'static str,
}

macro_rules! pairs {
    ($($name:ident $id:literal $keyword:literal $verdicts:expr, $text:literal;)*) => {
        $(pub(super) static $name: Pair = Pair {
            request: Rule::new(concat!("request-", $id), $text, $verdicts[0]),
            response: Rule::new(concat!("response-", $id), $text, $verdicts[1]),
            keyword: $keyword,
        };)*
        static PAIRS: &[&Pair] = &[$(&$name),*];
    };
}

macro_rules! singles {
    ($($name:ident $id:literal $breaks:expr, $text:literal $(, $step:expr)?;)*) => {
        $(pub(super) static $name: Rule = Rule::new($id, $text, $breaks)$(.step($step))?;)*
        static SINGLES: &[&Rule] = &[$(&$name),*];
    };
}

singles! {
    OPERATION_ADDED "operation-added" SERVERS, "An operation was added.";
    OPERATION_REMOVED "operation-removed" CALLERS.and(RUST), "An operation was removed.";
    ROUTE_CHANGED "operation-route-changed" BOTH, "An operation's method or path changed.";
    OPERATION_RENAMED "operation-renamed" RUST, "An operation's `operationId` changed.";
    OPERATION_MOVED "operation-moved" RUST, "An operation's first tag changed, which moves it to a different trait.";
    WEBHOOK_ADDED "webhook-added" SERVERS.and(RUST), "A webhook or callback was added.";
    WEBHOOK_REMOVED "webhook-removed" CALLERS.and(RUST), "A webhook or callback was removed.";
    WEBHOOK_URL_CHANGED "webhook-url-changed" BOTH, "A callback's name or URL changed.";
    SERVER_ADDED "server-added" NOTHING, "A server was added.";
    SERVER_CHANGED "server-changed" CALLERS, "A server was removed, its URL changed, or a new server replaced the default.";
    SECURITY_TIGHTENED "security-tightened" BOTH.and(RUST), "Previously accepted credentials are no longer sufficient.";
    SECURITY_RELAXED "security-relaxed" SERVERS.and(RUST), "The security requirements changed, but existing credentials still work.";
    SCHEME_CHANGED "security-scheme-changed" CALLERS, "A security scheme's type changed, or a URL such as `tokenUrl` was changed or removed.";
    SCHEME_EXTENDED "security-scheme-extended" NOTHING, "A flow or URL was added to a security scheme.";
    PARAMETER_ADDED "request-parameter-added" SERVERS.and(RUST), "An optional parameter was added.";
    REQUIRED_PARAMETER_ADDED "request-required-parameter-added" BOTH.and(RUST), "A required parameter was added.";
    PARAMETER_REMOVED "request-parameter-removed" CALLERS.and(RUST), "A parameter was removed, so sending it has no effect.";
    PARAMETER_RENAMED "request-parameter-renamed" RUST, "A path parameter was renamed.";
    BODY_ADDED "request-body-added" SERVERS.and(RUST), "An optional request body was added.";
    REQUIRED_BODY_ADDED "request-required-body-added" BOTH.and(RUST), "A required request body was added.";
    BODY_REMOVED "request-body-removed" CALLERS.and(RUST), "The request body was removed.";
    BODY_LIMIT_DECREASED "request-body-limit-decreased" CALLERS, "The request body size limit was lowered, or changed to or from the default.";
    BODY_LIMIT_INCREASED "request-body-limit-increased" SERVERS, "The request body size limit was raised.";
    BECAME_READ_ONLY "request-property-became-read-only" CALLERS, "A property is now `readOnly`.";
    BECAME_WRITABLE "request-property-became-writable" SERVERS, "A property is no longer `readOnly`.";
    BECAME_WRITE_ONLY "response-property-became-write-only" BOTH.and(RUST), "A property is now `writeOnly`.";
    BECAME_READABLE "response-property-became-readable" SERVERS.and(RUST), "A property is no longer `writeOnly`, so responses can expose it.";
    SUCCESS_ADDED "response-success-added" CALLERS.and(RUST), "A success response was added that existing callers don't expect.";
    SUCCESS_REMOVED "response-success-removed" BOTH.and(RUST), "A success response was removed.";
    ERROR_ADDED "response-error-added" RUST, "An error response was added. This breaks callers if the operation had error codes, or if `default` or a status range specified a different body.";
    ERROR_REMOVED "response-error-removed" SERVERS.and(RUST), "An error response was removed. This breaks callers if its status now falls under `default` or a range with a different body.";
    CODE_ADDED "response-error-code-added" CALLERS.and(RUST), "An error code was added to a closed set of codes.";
    CODE_REMOVED "response-error-code-removed" SERVERS.and(RUST), "An error code was removed.";
    CODES_INTRODUCED "response-error-codes-introduced" SERVERS.and(RUST), "An error response now declares error codes. This breaks callers if the new bodies don't match the old schema.";
    CODES_DROPPED "response-error-codes-dropped" BOTH.and(RUST), "An error response no longer declares error codes.";
    ADVICE_ADDED "response-error-advice-added" SERVERS, "An error now declares its side effects or retry advice.";
    ADVICE_CHANGED "response-error-advice-changed" BOTH, "An error's side effects or retry advice changed.";
    REFUSAL_CHANGED "refusal-changed" NOTHING, "Generated code now rejects a request with a different response. This breaks callers if the old response had an error code.";
    ACCESS_TIGHTENED "access-tightened" BOTH.and(RUST), "A permission or a rejected property was added or changed.";
    ACCESS_RELAXED "access-relaxed" SERVERS.and(RUST), "A permission or a rejected property was removed.";
    POLICY_CHANGED "policy-changed" SERVERS.and(RUST), "A policy was added, or a server-only policy such as auditing changed.";
    PROTOCOL_CHANGED "protocol-changed" BOTH.and(RUST), "A pagination, long-running operation, event or pass-through policy was changed or removed.";
    DEPRECATED "deprecated" NOTHING, "An operation, parameter or property is now deprecated.";
    UNDEPRECATED "no-longer-deprecated" NOTHING, "An operation, parameter or property is no longer deprecated.", Step::Patch;
    RUST_NAME_CHANGED "rust-name-changed" RUST, "A generated item was renamed, for example because its schema was renamed.";
    RUST_TYPE_CHANGED "rust-type-changed" RUST, "A value's Rust type changed, but the wire format didn't.";
    SCHEMA_REMOVED "schema-removed" RUST, "A schema was removed from `components`, along with its Rust type.";
    UNUSED_SCHEMA_CHANGED "unused-schema-changed" RUST, "A schema changed, but none of the compared operations use it in both versions.", Step::Patch;
    NOT_JUDGED "unsupported-part-changed" BOTH, "Something changed that is unsupported or too large to compare, so it's assumed to be breaking.";
}

pairs! {
    TYPE_NARROWED "type-narrowed" "type" typed(NARROWER), "The new type allows only a subset of the old values.";
    TYPE_WIDENED "type-widened" "type" typed(WIDER), "The new type allows a superset of the old values.";
    TYPE_CHANGED "type-changed" "type" typed(OTHER), "A value's type or schema changed.";
    NULL_ADDED "became-nullable" "nullable" typed(WIDER), "A value is now nullable.";
    NULL_REMOVED "became-not-nullable" "nullable" typed(NARROWER), "A value is no longer nullable.";
    BECAME_REQUIRED "became-required" "required" typed(NARROWER), "A property, parameter, header or body is now required.";
    BECAME_OPTIONAL "became-optional" "required" typed(WIDER), "A property, parameter, header or body is now optional.";
    DEFAULT_ADDED "default-added" "default" typed([SERVERS, SERVERS]), "A default was added.";
    DEFAULT_CHANGED "default-changed" "default" OTHER, "A default changed, so omitting the value now means something different.";
    DEFAULT_REMOVED "default-removed" "default" typed([CALLERS, CALLERS]), "A default was removed.";
    PROPERTY_ADDED "property-added" "properties" typed([SERVERS, NOTHING]), "An optional property was added. This breaks callers if the old schema already constrained a property with that name.";
    REQUIRED_PROPERTY_ADDED "required-property-added" "required" typed([BOTH, SERVERS]), "A required property was added.";
    PROPERTY_REMOVED "property-removed" "properties" typed([CALLERS, CALLERS]), "A property was removed.";
    HEADER_ADDED "header-added" "" typed([SERVERS, NOTHING]), "An optional header was added to a response or multipart field.";
    REQUIRED_HEADER_ADDED "required-header-added" "" typed([BOTH, SERVERS]), "A required header was added to a response or multipart field.";
    HEADER_REMOVED "header-removed" "" typed([CALLERS, CALLERS]), "A header was removed from a response or multipart field.";
    MEDIA_ADDED "media-type-added" "" typed([SERVERS, SERVERS]), "A media type was added.";
    MEDIA_REMOVED "media-type-removed" "" typed([CALLERS, BOTH]), "A media type was removed.";
    ENCODING_CHANGED "encoding-changed" "" OTHER, "A value is serialized differently, for example with a different `style` or XML name.";
    OTHERS_NARROWED "additional-properties-narrowed" "additionalProperties" NARROWER, "Additional properties are more restricted.";
    OTHERS_WIDENED "additional-properties-widened" "additionalProperties" WIDER, "Additional properties are less restricted.";
    ENUM_ADDED "enum-added" "enum" typed(NARROWER), "A value is now restricted by `enum` or `const`.";
    ENUM_REMOVED "enum-removed" "enum" typed(WIDER), "A value is no longer restricted by `enum` or `const`.";
    VALUE_ADDED "enum-value-added" "enum" typed(WIDER), "Values were added to `enum`.";
    VALUE_REMOVED "enum-value-removed" "enum" typed(NARROWER), "Values were removed from `enum`.";
    VALUE_CHANGED "const-changed" "enum" typed(OTHER), "The only allowed value changed.";
    KNOWN_VALUE_ADDED "known-value-added" "" [SERVERS, NOTHING], "Values were added to `x-extensible-enum`.";
    KNOWN_VALUE_REMOVED "known-value-removed" "" [CALLERS, NOTHING], "Values were removed from `x-extensible-enum`.";
    VARIANT_ADDED "variant-added" "oneOf" typed(WIDER), "A variant was added to `oneOf` or `anyOf`.";
    VARIANT_REMOVED "variant-removed" "oneOf" typed(NARROWER), "A variant was removed from `oneOf` or `anyOf`.";
    DISCRIMINATOR_CHANGED "discriminator-changed" "oneOf" typed(OTHER), "A discriminator was added, removed or changed.";
    MAXIMUM_DECREASED "maximum-decreased" "maximum" NARROWER, "A maximum was added or decreased.";
    MAXIMUM_INCREASED "maximum-increased" "maximum" WIDER, "A maximum was removed or increased.";
    MINIMUM_INCREASED "minimum-increased" "minimum" NARROWER, "A minimum was added or increased.";
    MINIMUM_DECREASED "minimum-decreased" "minimum" WIDER, "A minimum was removed or decreased.";
    MAX_LENGTH_DECREASED "max-length-decreased" "maxLength" NARROWER, "`maxLength` was added or decreased.";
    MAX_LENGTH_INCREASED "max-length-increased" "maxLength" WIDER, "`maxLength` was removed or increased.";
    MIN_LENGTH_INCREASED "min-length-increased" "minLength" NARROWER, "`minLength` was added or increased.";
    MIN_LENGTH_DECREASED "min-length-decreased" "minLength" WIDER, "`minLength` was removed or decreased.";
    MAX_ITEMS_DECREASED "max-items-decreased" "maxItems" NARROWER, "`maxItems` was added or decreased.";
    MAX_ITEMS_INCREASED "max-items-increased" "maxItems" WIDER, "`maxItems` was removed or increased.";
    MIN_ITEMS_INCREASED "min-items-increased" "minItems" NARROWER, "`minItems` was added or increased.";
    MIN_ITEMS_DECREASED "min-items-decreased" "minItems" WIDER, "`minItems` was removed or decreased.";
    MAX_PROPERTIES_DECREASED "max-properties-decreased" "maxProperties" NARROWER, "`maxProperties` was added or decreased.";
    MAX_PROPERTIES_INCREASED "max-properties-increased" "maxProperties" WIDER, "`maxProperties` was removed or increased.";
    MIN_PROPERTIES_INCREASED "min-properties-increased" "minProperties" NARROWER, "`minProperties` was added or increased.";
    MIN_PROPERTIES_DECREASED "min-properties-decreased" "minProperties" WIDER, "`minProperties` was removed or decreased.";
    PATTERN_NARROWED "pattern-narrowed" "pattern" NARROWER, "A pattern was added, or now matches fewer strings.";
    PATTERN_WIDENED "pattern-widened" "pattern" WIDER, "A pattern was removed, or now matches more strings.";
    PATTERN_CHANGED "pattern-changed" "pattern" OTHER, "A pattern changed, and isn't known to be strictly narrower or wider.";
    FORMAT_NARROWED "format-narrowed" "format" typed(NARROWER), "A format was added, or now allows fewer values.";
    FORMAT_WIDENED "format-widened" "format" typed(WIDER), "A format was removed, or now allows more values.";
    FORMAT_CHANGED "format-changed" "format" typed(OTHER), "A format changed, and isn't known to be strictly narrower or wider.";
    CONSTRAINT_ADDED "constraint-added" "" NARROWER, "A constraint such as `multipleOf`, `uniqueItems`, `not` or an unenforced keyword was added.";
    CONSTRAINT_REMOVED "constraint-removed" "" WIDER, "A constraint such as `multipleOf`, `uniqueItems`, `not` or an unenforced keyword was removed.";
    CONSTRAINT_CHANGED "constraint-changed" "" OTHER, "A constraint such as `multipleOf`, `uniqueItems`, `not` or an unenforced keyword changed.";
}

/// The rules for `readOnly` and `writeOnly`.
pub static DIRECTION_RULES: [&Rule; 4] =
    [&BECAME_READ_ONLY, &BECAME_WRITABLE, &BECAME_WRITE_ONLY, &BECAME_READABLE];

/// The rules for an operation or a webhook that only one version has.
pub static PRESENCE_RULES: [&Rule; 4] =
    [&OPERATION_ADDED, &OPERATION_REMOVED, &WEBHOOK_ADDED, &WEBHOOK_REMOVED];

/// All rules for OpenAPI documents.
pub fn rules() -> Vec<&'static Rule> {
    let pairs = PAIRS.iter().flat_map(|pair| [&pair.request, &pair.response]);
    SINGLES.iter().copied().chain(pairs).collect()
}
