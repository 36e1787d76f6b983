//! The part of a key that names a broken rule of a schema. No text here may change.

use counterpart_model::{Format, JsonType};
use counterpart_values::fault::{Count, Excess, Fault, Rule, Unit};
use itertools::Itertools;

/// A key has at most this many names or values.
const LISTED: usize = 8;

/// The rule with its limits. Of the invalid value only the type counts, since `null` in place of a
/// string is another difference than a number.
pub(super) fn text(fault: &Fault) -> String {
    let rule = rule(&fault.rule);
    match &fault.property_name {
        Some(name) => format!("has a property `{name}`, whose name {rule}"),
        None => rule,
    }
}

fn rule(rule: &Rule) -> String {
    match rule {
        Rule::Never => "is not allowed".to_owned(),
        Rule::Json(_) => "is not valid JSON".to_owned(),
        Rule::Utf8 => "is not UTF-8".to_owned(),
        Rule::Type { expected, found } => {
            let expected = expected.iter().copied().map(json_type).join(" or ");
            let found = found.map(|found| format!(", not {}", json_type(found)));
            format!("must be {}{}", expected, found.unwrap_or_default())
        }
        Rule::Boolean { found } => format!("must be true or false, not {}", json_type(*found)),
        Rule::Integer { .. } => "must be an integer".to_owned(),
        Rule::Enum(values) => match values.as_slice() {
            [value] => format!("must be {value}"),
            _ if values.len() > LISTED => {
                format!("must be one of {}, …", values[..LISTED].join(", "))
            }
            _ => format!("must be one of {}", values.join(", ")),
        },
        Rule::Tag(tags) => format!("must be one of {}", list(tags)),
        Rule::Minimum(Excess { limit, is_exclusive, .. }) => {
            format!("must be {} {limit}", if *is_exclusive { "greater than" } else { "at least" })
        }
        Rule::Maximum(Excess { limit, is_exclusive, .. }) => {
            format!("must be {} {limit}", if *is_exclusive { "less than" } else { "at most" })
        }
        Rule::MultipleOf(factor) => format!("must be a multiple of {factor}"),
        Rule::TooFew(unit, count) => format!("must have at least {}", length(*unit, *count)),
        Rule::TooMany(unit, count) => format!("must have at most {}", length(*unit, *count)),
        Rule::Format(expected) => format!("must be {}", string_format(*expected)),
        Rule::Pattern(pattern) => format!("must match the pattern `{pattern}`"),
        Rule::Unique => "must not contain equal items".to_owned(),
        Rule::UniqueBy(names) => {
            format!("must not contain two items with the same {}", list(names))
        }
        Rule::Required(names) => format!("lacks the required {}", properties(names)),
        Rule::Unknown(names) => format!("has the unknown {}", properties(names)),
        Rule::WriteOnly => "must not be in a response, because it is `writeOnly`".to_owned(),
        Rule::Not => "matches the schema of `not`, which is forbidden".to_owned(),
        Rule::Ambiguous(count) => {
            format!("must match one alternative of `oneOf`, and matches {count}")
        }
        Rule::TooDeep => "is nested too deeply to be checked".to_owned(),
    }
}

fn json_type(ty: JsonType) -> &'static str {
    match ty {
        JsonType::Null => "null",
        JsonType::Boolean => "a boolean",
        JsonType::Integer => "an integer",
        JsonType::Number => "a number",
        JsonType::String => "a string",
        JsonType::Array => "an array",
        JsonType::Object => "an object",
    }
}

fn string_format(format: Format) -> &'static str {
    match format {
        Format::Uuid => "a UUID of 36 characters",
        Format::DateTime => "a date and time such as 2026-02-28T12:30:00Z",
        Format::Date => "a date such as 2026-02-28",
        Format::Time => "a time with an offset such as 12:30:00Z",
        Format::Duration => "a duration such as PT30S",
        Format::Uri => "a URI with a scheme, and with special characters percent-encoded",
        Format::Ipv4 => "an IPv4 address",
        Format::Ipv6 => "an IPv6 address",
        Format::Base64 => "base64",
        Format::Email | Format::IdnEmail => "an e-mail address",
        Format::Hostname => "a host name",
        Format::UriReference => "a URI or a relative reference",
        Format::Iri => "an IRI with a scheme",
        Format::IriReference => "an IRI or a relative reference",
        Format::UriTemplate => "a URI template",
        Format::JsonPointer => "a JSON pointer",
        Format::RelativeJsonPointer => "a relative JSON pointer",
        Format::Regex => "a regular expression",
    }
}

fn length(unit: Unit, Count { limit, .. }: Count) -> String {
    let ending = if limit == 1 { "" } else { "s" };
    match unit {
        Unit::Character => format!("{limit} character{ending}"),
        Unit::Item => format!("{limit} item{ending}"),
        Unit::MatchingItem => format!("{limit} matching item{ending}"),
        Unit::Property if limit == 1 => "1 property".to_owned(),
        Unit::Property => format!("{limit} properties"),
    }
}

fn properties(names: &[String]) -> String {
    format!("{} {}", if names.len() == 1 { "property" } else { "properties" }, list(names))
}

fn list(names: &[String]) -> String {
    let mut listed: Vec<String> =
        names.iter().take(LISTED).map(|name| format!("`{name}`")).collect();
    if names.len() > LISTED {
        listed.push(format!("and {} more", names.len() - LISTED));
    }
    listed.join(", ")
}
