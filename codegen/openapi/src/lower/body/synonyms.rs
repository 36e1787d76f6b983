//! Removes media types that only repeat the JSON of a body, so that the body needs no enum.

use super::super::context::Lowering;
use super::super::media_type::{Family, essence, family};
use super::super::schema::literal;
use super::media::is_text;
use counterpart_document::load::{Member, Node};
use counterpart_model::{Direction, Literal};

/// ASP.NET lists one schema under several names of JSON, and in responses also under `text/plain`.
/// One of them is enough.
pub(super) fn remove_those_of_asp_net<'a>(
    lowering: &mut Lowering<'a>,
    members: &mut Vec<Member<'a>>,
    direction: Direction,
) {
    // The range is sent as `application/json`, and accepts all of these names.
    let (kept, others): (&str, &[&str]) = if direction.request {
        ("application/*+json", &["application/json", "text/json", "application/json-patch+json"])
    } else {
        ("application/json", &["text/json", "text/plain"])
    };
    let find =
        |name: &str| members.iter().find(|member| member.name == name).map(|member| member.value);
    let Some(main) = find(kept).filter(|_| find("text/json").is_some()) else { return };
    let content = literal(main);
    let is_string = is_text(lowering, main.get("schema"));
    members.retain(|member| {
        let is_synonym = others.contains(&member.name) && literal(member.value) == content;
        // A string is sent without quotes as text.
        !is_synonym || is_string && member.name == "text/plain"
    });
}

/// Removes the media types that have the schema of a JSON one, and are only another notation for
/// its values.
///
/// Swagger 2.0 has one schema for all that an operation `produces`, so this is decided by the media
/// type: `text/html` and XML are removed, while `text/csv` and `application/pdf` are other content.
pub(super) fn remove_other_notations<'a>(
    lowering: &mut Lowering<'a>,
    members: &mut Vec<Member<'a>>,
) {
    if members.len() < 2 {
        return;
    }
    let content =
        |member: &Member<'a>| member.value.get("schema").map(|schema| literal(schema).sorted());
    let is_json = |member: &&Member<'a>| {
        essence(member.name).is_some_and(|essence| family(&essence) == Family::Json)
    };
    let of_any_json: Vec<Literal> = members.iter().filter(is_json).filter_map(content).collect();
    let of_plain_json = members.iter().find(|member| member.name == PLAIN_JSON).and_then(content);
    members.retain(|member| {
        let (Some(essence), Some(schema)) = (essence(member.name), member.value.get("schema"))
        else {
            return true;
        };
        let own = literal(schema).sorted();
        let is_repetition = match family(&essence) {
            // The media type of a patch says how it is applied.
            _ if essence.contains("patch") => false,
            // Without `application/json`, no name of JSON is preferable, and they may be versions.
            Family::Json => member.name != PLAIN_JSON && of_plain_json.as_ref() == Some(&own),
            _ => {
                is_notation(&essence)
                    && of_any_json.contains(&own)
                    && excludes_strings(lowering, schema)
            }
        };
        !is_repetition
    });
}

const PLAIN_JSON: &str = "application/json";

/// Returns true if a media type can be a notation for any value, or is listed for JSON out of
/// habit.
fn is_notation(essence: &str) -> bool {
    matches!(family(essence), Family::Xml | Family::Form | Family::Any)
        || matches!(essence, "text/html" | "text/plain")
        || ["yaml", "cbor", "msgpack", "protobuf"].iter().any(|name| essence.ends_with(name))
}

/// A string can be the whole content, such as a page, a diff or a file.
fn excludes_strings<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>) -> bool {
    lowering.alternatives(schema).into_iter().all(|variant| {
        match lowering.type_besides_null(variant) {
            Some(ty) => matches!(ty, "object" | "array" | "integer" | "number" | "boolean"),
            None if lowering.keyword(variant, "type").is_some() => false,
            None => {
                ["properties", "items"].iter().any(|name| lowering.keyword(variant, name).is_some())
            }
        }
    })
}
