//! Compares a schema with that of a SpiceDB server, which other applications may use too.
//!
//! Their definitions can have features that this crate does not parse, such as caveats. So the text
//! is only split into definitions, and those with our names are parsed.

use super::{Schema, parse, syntax};

/// A type that is defined with another meaning.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("`{name}` has another definition; expected:\n{expected}")]
pub struct ConflictingDefinition {
    pub name: String,
    /// The definition in the schema that was compared.
    pub expected: String,
}

impl Schema {
    /// Returns the text of the definitions that a larger schema lacks; it is empty if none is
    /// missing.
    pub fn missing_in(&self, larger: &str) -> Result<String, ConflictingDefinition> {
        let present = definitions(larger);
        let mut missing = String::new();
        for own in &self.written {
            let Some(found) = present.iter().find(|found| found.name == own.name.text) else {
                missing.push_str(&format!("{own}\n\n"));
                continue;
            };
            let expected = syntax::normalized(std::slice::from_ref(own));
            if !parse::parse(found.text).is_ok_and(|parsed| syntax::normalized(&parsed) == expected)
            {
                return Err(ConflictingDefinition {
                    name: own.name.text.clone(),
                    expected: own.to_string(),
                });
            }
        }
        Ok(missing)
    }
}

struct DefinitionText<'a> {
    name: &'a str,
    text: &'a str,
}

fn definitions(schema: &str) -> Vec<DefinitionText<'_>> {
    let mut found = Vec::new();
    let mut depth = 0_usize;
    let mut offset = 0;
    let mut start = None;
    let mut name = None;
    while let Some(piece) = schema.get(offset..).and_then(next_piece) {
        match piece {
            "definition" if depth == 0 => start = Some(offset),
            "{" => depth += 1,
            "}" => depth = depth.saturating_sub(1),
            _ if start.is_some() && piece.starts_with(char::is_alphabetic) => {
                name = name.or(Some(piece));
            }
            _ => {}
        }
        offset += piece.len();
        if piece == "}" && depth == 0 {
            let text = start.take().and_then(|start| schema.get(start..offset));
            found.extend(name.take().zip(text).map(|(name, text)| DefinitionText { name, text }));
        }
    }
    found
}

/// A comment, a string in a caveat, a name, or else one character.
fn next_piece(rest: &str) -> Option<&str> {
    let first = rest.chars().next()?;
    let through =
        |start: usize, end: &str| rest.get(start..)?.find(end).map(|at| start + at + end.len());
    let length = if rest.starts_with("//") {
        through(2, "\n")
    } else if rest.starts_with("/*") {
        through(2, "*/")
    } else if let Some(quotes) =
        ["\"\"\"", "'''"].into_iter().find(|quotes| rest.starts_with(quotes))
    {
        through(3, quotes)
    } else if matches!(first, '"' | '\'') {
        string_length(rest, first)
    } else if first.is_alphabetic() {
        rest.find(|next: char| !next.is_alphanumeric() && !matches!(next, '_' | '/'))
    } else {
        Some(first.len_utf8())
    };
    rest.get(..length.unwrap_or(rest.len()))
}

fn string_length(rest: &str, quote: char) -> Option<usize> {
    let mut characters = rest.char_indices().skip(1);
    loop {
        match characters.next()? {
            (_, '\\') => drop(characters.next()),
            (at, character) if character == quote => return Some(at + 1),
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const OWN: &str = "definition user {}\ndefinition folder {\n relation own: user\n relation see: user\n \
                       permission all = own + see\n}";
    const FOREIGN: &str = "use expiration\n/** definition folder { */\ncaveat odd(a string) {\n a == \"\\\"}\" || a == '{'\n}\n\
                           // definition user {\ndefinition shop/user {\n relation own: shop/user with odd\n}\n";

    fn missing(larger: &str) -> Result<String, String> {
        Schema::parse(OWN)
            .expect("a valid schema")
            .missing_in(larger)
            .map_err(|conflict| conflict.name)
    }

    #[test]
    fn definitions_are_compared_by_meaning_among_foreign_ones() {
        let reworded = "definition folder { permission all = see + own; relation see: user; \
                        relation own: user; }";
        assert_eq!(
            missing(&format!("{FOREIGN}{reworded}\ndefinition user {{}}")),
            Ok(String::new())
        );
        assert_eq!(
            missing(&format!("{FOREIGN}{reworded}")),
            Ok("definition user {}\n\n".to_owned())
        );
        assert_eq!(Schema::parse(&missing(FOREIGN).expect("no conflict")), Schema::parse(OWN));
    }

    #[test]
    fn another_meaning_is_a_conflict() {
        for other in [OWN.replace('+', "&"), OWN.replace("see: user", "see: user with odd")] {
            assert_eq!(missing(&other), Err("folder".to_owned()));
        }
    }
}
