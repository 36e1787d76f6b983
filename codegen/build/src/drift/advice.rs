//! Decides whether code that a change makes wrong may still compile, and says what to check.
//!
//! The tables name the rules of `counterpart diff --rules`, and the additional rules below. A rule
//! that no table knows may still compile.

use counterpart_diff::verdict::{Breaks, Change};
use counterpart_emit::Sides::{self, Both, Client, Server};

counterpart_diff::rules! {
    ARGUMENTS_CHANGED = "arguments-changed", Breaks::CALLERS, "A function takes other positional arguments, but as many as before.";
    STATUS_MISSING = "status-missing", Breaks::IMPLEMENTATIONS, "An operation now needs a response that it doesn't declare.";
    ERROR_PROPERTY_ADDED = "error-property-added", Breaks::IMPLEMENTATIONS, "A required property was added to an error body.";
    RESPELLED = "respelled", Breaks::CALLERS, "An item is respelled or moved, but may keep its Rust name.";
    NAME_REASSIGNED = "name-reassigned", Breaks::CALLERS, "A Rust name now stands for another operation, input, property or value.";
    VARIANTS_REORDERED = "variants-reordered", Breaks::CALLERS, "A value that several variants accept may now select another one.";
    SECRECY_CHANGED = "secrecy-changed", Breaks::IMPLEMENTATIONS, "A value is now redacted, or no longer is.";
    RULE_RELABELED = "rule-relabeled", Breaks::CALLERS, "A CEL rule reports its violations with another ID or message.";
    RULE_MOVED = "rule-moved", Breaks::CALLERS, "A field's CEL rule applies to other values, or is now ignored or enforced.";
    UNLISTED_ERROR_CHANGED = "unlisted-error-changed", Breaks::CALLERS, "An error that no method lists is sent differently.";
    NOT_COMPARED = "not-compared", Breaks::CALLERS, "The old copy skipped a part that the new one has.";
    ALTERNATIVE_REMOVED = "security-alternative-removed", Breaks::CALLERS, "A security alternative was removed, and the others are unchanged.";
    NOW_PUBLIC = "security-removed", Breaks::IMPLEMENTATIONS, "An operation no longer requires credentials.";
    SCOPE_REQUIRED = "security-scope-required", Breaks::CALLERS, "A security alternative requires another scope.";
    SCOPE_REPLACED = "security-scope-replaced", Breaks::CALLERS, "A security alternative requires a scope in place of another.";
    BORROWED_INPUT_ADDED = "borrowed-input-added", Breaks::IMPLEMENTATIONS, "Another crate's type gained a request property.";
    BORROWED_OUTPUT_ADDED = "borrowed-output-added", Breaks::IMPLEMENTATIONS, "Another crate's type gained a response property.";
    BORROWED_FIELD_ADDED = "borrowed-field-added", Breaks::IMPLEMENTATIONS, "Another crate's message gained a field.";
    ERRORS_DECLARED = "errors-declared", Breaks::IMPLEMENTATIONS, "A method that could return any status now lists its errors.";
    ERRORS_UNDECLARED = "errors-undeclared", Breaks::CALLERS, "A method that listed its errors can now return any status.";
    STATUS_REMOVED = "status-removed", Breaks::SOURCE, "A standard service's method no longer lists an error.";
    RESPONSE_STREAMED = "response-streamed", Breaks::SOURCE, "A method's response became a stream.";
    CUSTOM_TYPE_CHANGED = "custom-type-changed", Breaks::CALLERS, "A schema that a custom type replaces has changed.";
}

/// The effect of a change on handwritten code.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    /// No code can be wrong because of it.
    Harmless,
    /// Any code that's wrong because of it fails to compile.
    CompileError,
    /// A lower rank is more important.
    MayCompile { rank: usize, advice: String },
}

/// Rules, the sides that a crate must have, and what to check. The first match applies, and the
/// order is that of the printed lines. `NAME` stands for the new field.
#[rustfmt::skip]
const ADVICE: &[(&[&str], Sides, &str)] = &[
    (&["not-compared"], Server, RUN_DIFF),
    (&["not-compared"], Client, RUN_DIFF),
    (&["security-removed"], Server, "anyone can now call it, so check that it's meant to be public"),
    (&["security-removed"], Client, "anyone can now call it, so check whether the client needs credentials"),
    (&["security-scope-required"], Server, "check that the authenticator verifies scopes, and that callers are granted them"),
    (&["security-scope-replaced"], Server, "check who can now call it"),
    (&["security-scope-required", "security-scope-replaced"], Client, "check the scopes of the client's credentials"),
    (&["security-tightened"], Server, "check that the authenticator verifies NAME"),
    (&["security-tightened"], Client, "check that the client sends NAME"),
    (&["security-alternative-removed"], Server, CHECK_CALLERS),
    (&["security-alternative-removed"], Client, CHECK_CALLERS),
    (&["security-relaxed"], Server, "check that the authenticator and handlers expect these callers"),
    (&["borrowed-input-added"], Server, "handlers that pass the value on now forward NAME"),
    (&["borrowed-output-added"], Server, "handlers that pass the value on now expose NAME"),
    (&["borrowed-field-added"], Server, "handlers that pass the value on now forward or expose NAME"),
    (&["borrowed-input-added", "borrowed-output-added", "borrowed-field-added"], Client, "callers that pass the value on now forward NAME"),
    (&["arguments-changed"], Server, CHECK_ARGUMENTS),
    (&["arguments-changed"], Client, CHECK_ARGUMENTS),
    (&["respelled"], Server, CHECK_PEERS),
    (&["respelled"], Client, CHECK_PEERS),
    (&["name-reassigned"], Server, CHECK_NAMES),
    (&["name-reassigned"], Client, CHECK_NAMES),
    (&["variants-reordered"], Server, CHECK_VARIANTS),
    (&["variants-reordered"], Client, CHECK_VARIANTS),
    (&["secrecy-changed"], Server, CHECK_LOGS),
    (&["secrecy-changed"], Client, CHECK_LOGS),
    (&["request-required-parameter-added", "request-required-body-added", "request-required-property-added"], Server, UNREAD_INPUT),
    (OPTIONAL_INPUTS, Server, UNREAD_INPUT),
    (&["field-added", "required-added"], Server, "handlers ignore it unless they read or set NAME"),
    (&["field-added", "required-added"], Client, "callers ignore it unless they read or set NAME"),
    (&["request-property-became-read-only"], Server, "check that handlers no longer store it"),
    (&["response-property-became-write-only"], Server, "check that handlers no longer return it"),
    (&["errors-declared"], Server, "any other `Status` now becomes `INTERNAL`, so check the handler and `map_error`"),
    (&["status-removed"], Server, "a `Status` for it now becomes `INTERNAL`, so check the handler and `map_error`"),
    (&["response-streamed"], Client, "dropping the response now cancels the call, so check that callers read it to its end"),
    (&["status-missing"], Server, "declare it, or the handler can't send it"),
    (&["service-added"], Server, "it isn't served until you add it to the server"),
    (&["operation-moved"], Server, "check guards that select operations by tag"),
    (ADDED_ERRORS, Both, "check when handlers should return it, and how callers handle it"),
    (ADDED_ERRORS, Server, "handlers don't return it yet"),
    (ADDED_ERRORS, Client, "check how `?` and existing `match` arms handle it"),
    (&["response-error-removed", "response-error-code-removed"], Server, "check that `map_error` no longer returns it"),
    (&["errors-undeclared"], Server, "a `Status` that used to become `INTERNAL` now reaches callers, so check the handler and `map_error`"),
    (&["errors-declared", "errors-undeclared"], Client, "check how `?` and existing `match` arms handle them"),
    (&["error-property-added"], Server, "`because` may fill it in with a fixed value"),
    (&["request-enum-value-added", "request-variant-added", "enum-value-added"], Server, CHECK_WILDCARDS),
    (&["response-enum-value-added", "response-variant-added", "response-success-added", "enum-value-added"], Client, CHECK_WILDCARDS),
    (&["field-type-replaced", "field-type-converted", "field-type-changed"], Server, CHECK_CONVERSIONS),
    (&["field-type-replaced", "field-type-converted", "field-type-changed"], Client, CHECK_CONVERSIONS),
    (&["request-enum-removed", "request-type-widened", "request-type-changed"], Server, CHECK_CASTS),
    (&["response-enum-removed", "response-type-widened", "response-type-changed"], Client, CHECK_CASTS),
    (&["custom-type-changed"], Server, CHECK_CUSTOM_TYPE),
    (&["custom-type-changed"], Client, CHECK_CUSTOM_TYPE),
    (&["validation-widened"], Server, "check what handlers accept"),
    (&["validation-narrowed"], Client, "check what callers send"),
    (&["operation-route-changed", "http-route-removed"], Server, "check links, proxies and layers that use the old route"),
    (&["response-property-added", "response-header-added"], Server, "handlers omit it unless they set NAME"),
    (&["response-property-added", "response-header-added", "response-required-property-added", "error-property-added"], Client, "callers ignore it unless they read NAME"),
    (OPTIONAL_INPUTS, Client, "callers omit it unless they set NAME"),
];

const OPTIONAL_INPUTS: &[&str] =
    &["request-parameter-added", "request-body-added", "request-property-added"];
const ADDED_ERRORS: &[&str] = &["response-error-added", "response-error-code-added", "error-added"];

pub(super) const RUN_DIFF: &str =
    "to compare with the last commit, run `counterpart diff HEAD:` in the crate's directory";
const UNREAD_INPUT: &str = "handlers ignore it unless they read NAME";
const CHECK_ARGUMENTS: &str = "check the arguments of each call";
const CHECK_PEERS: &str = "its Rust name may be the same, so compare both definitions, and check the code and peers that use it";
const CHECK_NAMES: &str = "check the code that uses either name";
const CHECK_VARIANTS: &str = "check the values that match more than one";
const CHECK_LOGS: &str = "check what `Debug` output and logs show";
const CHECK_CALLERS: &str = "check that no caller relies on it";
const CHECK_CASTS: &str = "check code that takes either type, such as `as_str()` or an `as` cast";
const CHECK_CUSTOM_TYPE: &str = "check the custom type that replaces the schema";
const CHECK_WILDCARDS: &str = "check `_` arms and comparisons";
const CHECK_CONVERSIONS: &str = "check `.into()` and `as` conversions";

/// The rules that remove or retype a Rust item, without their `request-` or `response-` prefix.
/// [`ADVICE`] takes precedence.
#[rustfmt::skip]
const COMPILE_ERRORS: &[&str] = &[
    "operation-removed", "operation-renamed", "operation-moved", "webhook-removed",
    "required-parameter-added", "parameter-removed", "parameter-renamed",
    "required-body-added", "body-removed", "success-removed", "header-removed",
    "error-removed", "error-code-removed", "error-renamed",
    "required-property-added", "property-removed",
    "became-required", "became-optional", "became-nullable", "became-not-nullable",
    "type-narrowed", "type-widened", "type-changed",
    "enum-added", "enum-removed", "enum-value-removed", "variant-removed",
    "rust-name-changed", "rust-type-changed", "schema-removed", "unused-schema-changed",
    // Protos.
    "package-changed", "rust-path-changed", "service-removed",
    "method-removed", "method-type-changed", "streaming-changed", "streamed", "status-removed",
    "type-removed", "type-renamed", "payload-removed", "payload-renamed",
    "field-removed", "field-name-freed", "field-retired", "field-renamed",
    "cardinality-changed", "presence-changed", "oneof-changed", "oneof-renamed", "boxing-changed",
    "enum-value-name-freed", "enum-value-retired", "enum-value-renamed",
];

/// The rules that add a method, which a server must implement and a client may use.
const NEW_METHODS: &[&str] = &["operation-added", "method-added"];

/// The rules that affect neither generated items nor what's sent.
const HARMLESS: &[&str] =
    &["type-added", "definitions-moved", "notation-changed", "reservation-added"];

/// Returns the effect of a change on code that uses these sides of a crate.
pub(super) fn outcome(change: &Change, sides: Sides) -> Outcome {
    let id = change.rule.id;
    let applies = |rules: &[&str], needed| rules.contains(&id) && [needed, Both].contains(&sides);
    let mut entries = ADVICE.iter().enumerate();
    if let Some((rank, (.., advice))) = entries.find(|(_, entry)| applies(entry.0, entry.1)) {
        let advice = advice.replace("NAME", change.rust_name.as_deref().unwrap_or("it"));
        return Outcome::MayCompile { rank, advice };
    }

    let (direction, kind) = match id.split_once('-') {
        Some((direction @ ("request" | "response"), kind)) => (direction, kind),
        _ => ("", id),
    };
    // For example, a respelled operation ID can keep its Rust name.
    let changes_rust = change.breaks.intersects(Breaks::RUST_NAMES.and(Breaks::SOURCE));
    if (changes_rust && COMPILE_ERRORS.contains(&kind)) || applies(NEW_METHODS, Server) {
        return Outcome::CompileError;
    }
    if HARMLESS.contains(&id) {
        return Outcome::Harmless;
    }

    let advice = match (direction, affected(change, sides)) {
        _ if NEW_METHODS.contains(&id) => "no code calls it yet",
        ("request", Server) => "check what handlers accept",
        ("request", Client) => "check what callers send",
        ("response", Server) => "check what handlers return",
        ("response", Client) => "check what callers expect",
        (_, Server) => "check the handlers",
        (_, Client) => "check the callers",
        (_, Both) => "check the handlers and callers",
    };
    Outcome::MayCompile { rank: ADVICE.len(), advice: advice.to_owned() }
}

/// Narrows both sides of a crate to the one that a change breaks.
fn affected(change: &Change, sides: Sides) -> Sides {
    match (sides, change.breaks.intersects(Breaks::IMPLEMENTATIONS), change.breaks.hurts_callers())
    {
        (Both, true, false) => Server,
        (Both, false, true) => Client,
        _ => sides,
    }
}

#[cfg(test)]
mod tests {
    use counterpart_diff::verdict::Rule;

    use super::*;
    use crate::Language;

    #[test]
    fn the_tables_only_name_rules_that_exist() {
        let rules = [Language::OpenApi.rules(), Language::Proto.rules(), RULES.to_vec()].concat();
        let exists = |id: &str| rules.iter().any(|rule| rule.id == id);

        let advised = ADVICE.iter().flat_map(|entry| entry.0);
        for id in advised.chain(NEW_METHODS).chain(HARMLESS) {
            assert!(exists(id), "{id}");
        }
        for kind in COMPILE_ERRORS {
            let prefixes = ["", "request-", "response-"];
            assert!(prefixes.iter().any(|prefix| exists(&format!("{prefix}{kind}"))), "{kind}");
        }
    }

    #[test]
    fn an_unknown_rule_may_still_compile() {
        static UNKNOWN: Rule = Rule::new("request-invented", "", Breaks::RUST_NAMES);

        for sides in [Server, Client, Both] {
            let outcome = outcome(&Change::new(&UNKNOWN, "", ""), sides);
            assert!(matches!(outcome, Outcome::MayCompile { .. }), "{outcome:?}");
        }
    }
}
