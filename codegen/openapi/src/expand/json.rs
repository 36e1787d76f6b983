//! JSON output with indentation, in the order of the document.

use counterpart_core::formats::json_pointer;
use counterpart_model::Literal;

pub(super) fn pretty(value: &Literal) -> String {
    let mut out = String::new();
    write(value, 0, &mut out);
    out.push('\n');
    out
}

fn write(value: &Literal, depth: usize, out: &mut String) {
    match value {
        Literal::Array(items) if !items.is_empty() => {
            out.push('[');
            for (at, item) in items.iter().enumerate() {
                separate(at, depth, out);
                write(item, depth + 1, out);
            }
            line(depth, out);
            out.push(']');
        }
        Literal::Object(members) if !members.is_empty() => {
            out.push('{');
            for (at, (name, member)) in members.iter().enumerate() {
                separate(at, depth, out);
                Literal::String(name.clone()).write_json(out);
                out.push_str(": ");
                write(member, depth + 1, out);
            }
            line(depth, out);
            out.push('}');
        }
        other => other.write_json(out),
    }
}

fn separate(at: usize, depth: usize, out: &mut String) {
    if at > 0 {
        out.push(',');
    }
    line(depth + 1, out);
}

fn line(depth: usize, out: &mut String) {
    out.push('\n');
    for _ in 0..depth {
        out.push_str("  ");
    }
}

pub(super) fn get<'v>(value: &'v Literal, name: &str) -> Option<&'v Literal> {
    let Literal::Object(members) = value else { return None };
    members.iter().find(|(known, _)| known == name).map(|(_, member)| member)
}

/// Returns the value at a JSON pointer.
pub(super) fn at<'v>(value: &'v Literal, pointer: &str) -> Option<&'v Literal> {
    pointer.split('/').skip(1).try_fold(value, |value, token| match value {
        Literal::Array(items) => items.get(token.parse::<usize>().ok()?),
        _ => get(value, &json_pointer::unescape(token)),
    })
}

/// Like [`get`], for a member that will be changed.
pub(super) fn get_mut<'v>(value: &'v mut Literal, name: &str) -> Option<&'v mut Literal> {
    let Literal::Object(members) = value else { return None };
    members.iter_mut().find(|(known, _)| known == name).map(|(_, member)| member)
}

/// Returns the members of an object. Any other value has none.
pub(super) fn members(value: &Literal) -> &[(String, Literal)] {
    if let Literal::Object(members) = value { members } else { &[] }
}

/// Returns the items of the array with this name.
pub(super) fn items<'v>(value: &'v Literal, name: &str) -> &'v [Literal] {
    if let Some(Literal::Array(items)) = get(value, name) { items } else { &[] }
}

/// Returns an entry of an object, and adds it if it is missing. `None` if the value is not an
/// object.
pub(super) fn entry<'v>(value: &'v mut Literal, name: &str) -> Option<&'v mut Literal> {
    let Literal::Object(members) = value else { return None };
    let at = members.iter().position(|(known, _)| known == name).unwrap_or_else(|| {
        members.push((name.to_owned(), Literal::Object(Vec::new())));
        members.len() - 1
    });
    members.get_mut(at).map(|(_, member)| member)
}

pub(super) fn object<const N: usize>(members: [(&str, Literal); N]) -> Literal {
    Literal::Object(members.into_iter().map(|(name, value)| (name.to_owned(), value)).collect())
}

pub(super) fn string(text: impl Into<String>) -> Literal {
    Literal::String(text.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn output_is_indented() {
        let value = object([
            ("a", Literal::Array(vec![Literal::Null, Literal::Array(Vec::new())])),
            ("b", object([("c", string("d"))])),
            ("e", object([])),
        ]);
        let text = "{\n  \"a\": [\n    null,\n    []\n  ],\n  \"b\": {\n    \"c\": \"d\"\n  },\n  \"e\": {}\n}\n";
        assert_eq!(pretty(&value), text);
    }
}
