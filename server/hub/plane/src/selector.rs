//! Label selectors and field selectors.

use crate::failure::Failure;
use crate::store::{Key, parse};
use regex::Regex;
use std::cell::LazyCell;
use std::sync::LazyLock;

/// Conditions that must all hold.
#[derive(Debug)]
pub(crate) struct Selector {
    labels: Vec<Condition>,
    fields: Vec<Condition>,
}

#[derive(Debug)]
struct Condition {
    name: String,
    /// Values that are separated by commas. `None` accepts any value.
    values: Option<String>,
    is_negated: bool,
}

/// One condition, such as `team=a`, `team != a`, `team in (a, b)`, `team` or `!team`.
static CONDITION: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r"^\s*(!?)\s*([\w./-]+)\s*(?:(==?|!=)\s*([\w./-]*)|(in|notin)\s*\(([\w./,\s-]*)\))?\s*(?:,|$)";
    Regex::new(pattern).expect("the pattern is valid")
});

impl Selector {
    /// Of the fields, only the name and the namespace can be selected.
    pub(crate) fn parse(labels: &str, fields: &str) -> Result<Self, Failure> {
        let fields = parse_conditions(fields)?;
        match fields
            .iter()
            .find(|field| !matches!(&*field.name, "metadata.name" | "metadata.namespace"))
        {
            Some(field) => {
                Err(Failure::bad_request(&format!("field label not supported: {}", field.name)))
            }
            None => Ok(Self { labels: parse_conditions(labels)?, fields }),
        }
    }

    pub(crate) fn matches(&self, key: &Key, text: &str) -> bool {
        let object = LazyCell::new(|| parse(text));
        let value = |field: &Condition| {
            if field.name == "metadata.name" { &key.name } else { &key.namespace }
        };
        self.fields.iter().all(|field| field.holds(Some(value(field))))
            && self
                .labels
                .iter()
                .all(|label| label.holds(object["metadata"]["labels"][&label.name].as_str()))
    }
}

impl Condition {
    fn holds(&self, value: Option<&str>) -> bool {
        let is_listed = |value| {
            self.values.as_ref().is_none_or(|list| list.split(',').any(|it| it.trim() == value))
        };
        value.is_some_and(is_listed) != self.is_negated
    }
}

fn parse_conditions(mut text: &str) -> Result<Vec<Condition>, Failure> {
    let mut conditions = Vec::new();
    while !text.trim().is_empty() {
        let parts = CONDITION
            .captures(text)
            .ok_or_else(|| Failure::bad_request(&format!("invalid selector {text:?}")))?;
        let part = |index: usize| parts.get(index).map(|part| part.as_str());
        let is_negated = part(1) == Some("!") || part(3) == Some("!=") || part(5) == Some("notin");
        conditions.push(Condition {
            name: parts[2].into(),
            values: part(4).or(part(6)).map(Into::into),
            is_negated,
        });
        text = &text[parts[0].len()..];
    }
    Ok(conditions)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn selectors() {
        let key = Key::new("", "", "", "");
        let object = r#"{"metadata": {"labels": {"team": "a", "tier": ""}}}"#;
        let matches = |text: &str| {
            Selector::parse(text, "").ok().map(|selector| selector.matches(&key, object))
        };
        for text in [
            "",
            "team",
            "team=a",
            "team==a",
            "team != b",
            "team in (b, a)",
            "none notin (a,b)",
            "!none,team",
            "tier=",
            "tier=,team",
        ] {
            assert_eq!(matches(text), Some(true), "{text}");
        }
        for text in ["none", "team=b", "!team", "team notin (a)", "team,none=a", "in", "none=a"] {
            assert_eq!(matches(text), Some(false), "{text}");
        }
        for text in ["team=(", "=a", "team in (a", "team a", "(", "!", "team=a b"] {
            assert_eq!(matches(text), None, "{text}");
        }
    }
}
