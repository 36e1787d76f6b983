//! Tells OpenAPI's objects from other data, such as credentials, by their keys.
//!
//! One known key isn't enough, since a service account's key file has a `type`. Most of the keys
//! must be known. They also can't all be [generic](is_generic): a reference can point anywhere in a
//! file, and most configuration files have an object such as `{ name: db }`.

use super::place::{Kind, Place};
use super::{Member, Node};

const ROOT: &str = "openapi swagger info servers paths webhooks components security tags \
    externalDocs definitions parameters responses securityDefinitions";

const COMPONENTS: &str = "schemas responses parameters examples requestBodies headers \
    securitySchemes links callbacks pathItems mediaTypes";

const SCHEMA: &str = "$dynamicRef $recursiveRef $defs definitions $id id $schema $anchor \
    $dynamicAnchor $recursiveAnchor $comment $vocabulary type nullable enum const minimum maximum \
    exclusiveMinimum exclusiveMaximum multipleOf format minLength maxLength pattern \
    contentEncoding contentMediaType contentSchema items prefixItems additionalItems minItems \
    maxItems uniqueItems contains minContains maxContains unevaluatedItems properties required \
    additionalProperties patternProperties propertyNames minProperties maxProperties \
    dependentRequired dependentSchemas dependencies unevaluatedProperties allOf oneOf anyOf not \
    if then else discriminator title default example examples deprecated readOnly writeOnly \
    externalDocs xml";

/// Swagger 2.0 puts a schema's keywords next to these.
const PARAMETER: &str =
    "name in allowEmptyValue style explode allowReserved schema content collectionFormat";

/// The keys of `info`, `contact`, `license`, tags, servers, `externalDocs`, `xml` and OAuth flows.
const PROSE: &str = "title summary termsOfService contact license version name url email \
    identifier externalDocs parent kind variables default enum namespace prefix attribute wrapped \
    nodeType authorizationUrl tokenUrl refreshUrl scopes";

const CODE_SAMPLE: &str = "lang label source";

/// The keys of `x-counterpart` at the root, in an operation, in `problems` and in a problem code.
const NOTATION: &str = "notation problems outside faults order violations body-limit gate rows \
    audit event page operation reject defer pass-through discriminator type-base media-type \
    schema everywhere codes status title means members headers retry effect";

const JSON_TYPES: [&str; 7] = ["string", "number", "integer", "boolean", "array", "object", "null"];

/// Swagger 2.0's file type, and the types of the security schemes that need no other key.
const OTHER_TYPES: [&str; 3] = ["file", "basic", "mutualTLS"];

/// Returns true if a value looks like what OpenAPI expects at a place.
pub(super) fn is_definition(node: Node<'_>, place: Place) -> bool {
    match place {
        _ if node.is_array() => mostly(node, |item| is_definition(item, place.item())),
        Place::Root => has_keys(node, &[ROOT]),
        Place::Components => has_keys(node, &[COMPONENTS]),
        // OAuth's `flows` is a map.
        Place::Prose => has_keys(node, &[PROSE]) || is_map_of(node, is_flow),
        Place::Data => has_keys(node, &[CODE_SAMPLE]),
        Place::All(kind) => is_map_of(node, |entry| is_definition(entry, Place::One(kind))),
        Place::One(Kind::Callback) => is_definition(node, Place::All(Kind::PathItem)),
        Place::One(kind) => has_keys(node, keys(kind)),
    }
}

/// Returns true for a part of our own extension, or a map of such parts.
pub(super) fn is_notation(node: Node<'_>) -> bool {
    has_keys(node, &[NOTATION]) || is_map_of(node, |entry| has_keys(entry, &[NOTATION]))
}

/// Returns true for a contact, tag or server without any other keys, or a list of them. Such an
/// object may only have generic keys, so it only counts if it's all that a file contains.
pub(super) fn is_only_prose(root: Node<'_>) -> bool {
    let mut entries = root.items().chain([root]).flat_map(Node::members).peekable();
    entries.peek().is_some()
        && entries.all(|entry| entry.name.starts_with("x-") || is_listed(entry.name, &[PROSE]))
}

/// Returns true for a schema such as `{ format: uuid }` or the mistaken `{ type: int }`. Its keys
/// are generic too, so it only counts if it's all that a file contains.
pub(super) fn is_only_type(root: Node<'_>) -> bool {
    root.is_object()
        && root.members().all(|entry| {
            matches!(entry.name, "$schema" | "format" | "type") && entry.value.as_str().is_some()
        })
}

/// Returns true for a whole file that is a schema with other tools' keywords, such as `enumNames`.
/// It vouches for nothing else, so its known keys needn't be the majority: half of them are enough,
/// or a JSON type and a keyword such as `maxLength`.
pub(super) fn is_schema_file(root: Node<'_>) -> bool {
    let counted = root.members().filter(|entry| !entry.name.starts_with("x-"));
    let (known, others): (Vec<_>, Vec<_>) =
        counted.partition(|entry| is_schema_keyword(entry.name));
    let is_specific = |entry: &Member<'_>| {
        !matches!(entry.name, "description" | "title") && !is_generic(entry.value)
    };
    let specific = known.iter().filter(|entry| is_specific(entry)).count();

    let is_half_known = specific > 0 && known.len() >= others.len();
    match root.get_str("type") {
        Some(name) => JSON_TYPES.contains(&name) && (is_half_known || specific > 1),
        None => is_half_known,
    }
}

pub(super) fn is_schema_keyword(key: &str) -> bool {
    is_listed(key, &[SCHEMA])
}

fn is_flow(node: Node<'_>) -> bool {
    node.get("scopes").is_some_and(Node::is_object) && has_keys(node, &[PROSE])
}

fn keys(kind: Kind) -> &'static [&'static str] {
    match kind {
        Kind::Callback => &[],
        Kind::Discriminator => &["propertyName mapping defaultMapping"],
        Kind::Encoding => &["contentType headers style explode allowReserved"],
        Kind::Example => &["summary value dataValue serializedValue externalValue"],
        Kind::Header | Kind::Parameter => &[PARAMETER, SCHEMA],
        Kind::Link => &["operationRef operationId parameters requestBody server"],
        Kind::MediaType => &["schema itemSchema example examples encoding"],
        Kind::Operation => &[
            "tags summary externalDocs operationId parameters requestBody responses callbacks",
            "deprecated security servers consumes produces schemes",
        ],
        Kind::PathItem => &[
            // A misplaced `security` has a diagnostic of its own.
            "summary servers parameters additionalOperations security",
            "get put post delete options head patch trace query",
        ],
        Kind::RequestBody => &["content required"],
        Kind::Response => &["summary headers content links schema examples"],
        Kind::Schema => &[SCHEMA],
        Kind::SecurityScheme => &[
            "type name in scheme bearerFormat flows openIdConnectUrl oauth2MetadataUrl deprecated",
            "flow authorizationUrl tokenUrl scopes",
        ],
    }
}

fn has_keys(node: Node<'_>, lists: &[&str]) -> bool {
    let is_known = |value: Node<'_>| value.key().is_some_and(|key| is_listed(key, lists));
    mostly(node, is_known) && node.children().any(|value| is_known(value) && !is_generic(value))
}

/// Each list separates its keys with spaces.
fn is_listed(key: &str, lists: &[&str]) -> bool {
    let mut listed = lists.iter().flat_map(|list| list.split(' '));
    matches!(key, "$ref" | "description") || listed.any(|known| known == key)
}

/// Returns true for an entry that is as usual in a configuration file as in OpenAPI.
fn is_generic(value: Node<'_>) -> bool {
    match value.key().unwrap_or_default() {
        "$schema" | "default" | "email" | "format" | "id" | "kind" | "name" | "namespace"
        | "source" | "url" | "version" => true,
        "security" | "servers" | "tags" => !value.is_array(),
        "parameters" => !is_definition(value, Place::All(Kind::Parameter)),
        "type" => value.as_str().is_some_and(|name| {
            !JSON_TYPES.iter().chain(&OTHER_TYPES).any(|known| known.eq_ignore_ascii_case(name))
        }),
        _ => false,
    }
}

fn is_map_of(node: Node<'_>, is_entry: impl Fn(Node<'_>) -> bool) -> bool {
    mostly(node, |entry| entry.key() == Some("$ref") || is_entry(entry))
}

/// Returns true if more children pass a test than fail it. Extensions don't count.
fn mostly(node: Node<'_>, passes: impl Fn(Node<'_>) -> bool) -> bool {
    let counted =
        node.children().filter(|child| !child.key().is_some_and(|key| key.starts_with("x-")));
    counted.map(|child| if passes(child) { 1 } else { -1 }).sum::<i64>() > 0
}
