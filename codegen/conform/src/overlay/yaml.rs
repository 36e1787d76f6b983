//! Writes actions as YAML.

use counterpart_model::Literal;
use itertools::Itertools;

/// An object that does not fit into a line of this many bytes gets a line for each property.
const WIDTH: usize = 120;

/// These words are no strings in YAML 1.2, or in YAML 1.1, which other tools read.
const RESERVED: [&str; 9] = ["true", "false", "null", "yes", "no", "on", "off", "y", "n"];

/// The items of a list of objects, with `indent` spaces before each dash.
pub(super) fn list(items: &[Literal], indent: usize) -> String {
    let mut text = String::new();
    for item in items {
        let Literal::Object(members) = item else { continue };
        text += &format!("{}- {}", " ".repeat(indent), block(members, indent + 2).trim_start());
    }
    text
}

fn block(members: &[(String, Literal)], indent: usize) -> String {
    let mut text = String::new();
    for (name, value) in members {
        let start = format!("{}{}:", " ".repeat(indent), string(name));
        let line = flow(value);
        text += &match value {
            Literal::Object(inner) if start.len() + line.len() >= WIDTH && !inner.is_empty() => {
                format!("{start}\n{}", block(inner, indent + 2))
            }
            _ => format!("{start} {line}\n"),
        };
    }
    text
}

fn flow(value: &Literal) -> String {
    match value {
        Literal::String(text) => string(text),
        Literal::Array(items) => {
            format!("[{}]", items.iter().map(flow).join(", "))
        }
        Literal::Object(members) if !members.is_empty() => {
            let members = members
                .iter()
                .map(|(name, value)| format!("{}: {}", string(name), flow(value)))
                .join(", ");
            format!("{{ {members} }}")
        }
        other => other.to_json(),
    }
}

/// Only words have no quotes. Whatever a reviewer could not see, or a parser could take for a line
/// break, is escaped.
fn string(text: &str) -> String {
    let is_word = text.starts_with(|c: char| c.is_ascii_alphabetic() || c == '$')
        && text.chars().all(|c| c.is_ascii_alphanumeric() || "_-/+$".contains(c))
        && !RESERVED.iter().any(|word| text.eq_ignore_ascii_case(word));
    if is_word {
        return text.to_owned();
    }
    let escape = |c: char| match c {
        '"' | '\\' => format!("\\{c}"),
        ' '..='~' => c.to_string(),
        _ if c.is_alphanumeric() => c.to_string(),
        '\0'..='\u{ffff}' => format!("\\u{:04x}", u32::from(c)),
        _ => format!("\\U{:08x}", u32::from(c)),
    };
    format!("\"{}\"", text.chars().map(escape).collect::<String>())
}
