//! Reads `enum` and `const`, and extensions that name their values.

use super::facts::{Facts, Value};
use super::keywords::{Keyword, extension};
use super::literal::{key, literal};
use super::type_set::TypeSet;
use crate::lower::schema::SchemaReader;
use counterpart_diagnostic::{Diagnostic, codes::lower as codes};
use counterpart_document::load::{Kind, Node};
use counterpart_model::Literal;
use std::collections::HashMap;

impl<'a> SchemaReader<'a> {
    /// Reads `enum` or `const`. If a schema has both, only common values remain.
    pub(crate) fn read_values(
        &mut self,
        node: Node<'a>,
        keyword: Keyword,
        value: Node<'a>,
        facts: &mut Facts<'a>,
    ) {
        let values = if keyword == Keyword::Const {
            vec![Value {
                literal: literal(value),
                node: value,
                name: None,
                description: node.get_str("title"),
            }]
        } else {
            if self.expect(value, keyword, value.is_array(), "an array of values").is_none() {
                return;
            }
            self.enum_values(node, value)
        };
        facts.narrow(values);
    }

    /// Some generators repeat the `enum` of the items next to `type: array`, where no array would
    /// satisfy it.
    pub(crate) fn ignore_values_of_items(&mut self, node: Node<'a>, facts: &mut Facts<'a>) {
        if self.has_plain_types
            || facts.types.without(TypeSet::NULL) != TypeSet::ARRAY
            || node.get("const").is_some()
        {
            return;
        }
        let Some(list) = node.get("enum") else { return };
        if list.items().any(Node::is_array) || list.items().all(Node::is_null) {
            return;
        }
        facts.values = None;
        let message = "`type` is `array`, but none of the `enum` values is an array";
        self.report.push_grouped(list, message, codes::ENUM_IMPOSSIBLE, || {
            let help = "move `enum` to the schema in `items`, or remove it";
            (Diagnostic::warning(codes::ENUM_IMPOSSIBLE, message).help(help), "ignored")
        });
    }

    fn enum_values(&mut self, node: Node<'a>, list: Node<'a>) -> Vec<Value<'a>> {
        let names = self.texts_beside(node, list, extension::NAMES);
        let descriptions = self.texts_beside(node, list, extension::DESCRIPTIONS);
        let mut seen: HashMap<String, Node<'a>> = HashMap::new();
        let mut values = Vec::with_capacity(list.len());
        for (at, item) in list.items().enumerate() {
            let literal = literal(item);
            if let Some(first) = seen.get(&key(&literal)) {
                self.report_repeated_value(item, *first);
                continue;
            }
            seen.insert(key(&literal), item);
            values.push(Value {
                literal,
                node: item,
                name: names.get(at).copied().flatten(),
                description: descriptions.get(at).copied().flatten(),
            });
        }
        values
    }

    /// Reads an extension with one text per value, which is a list or an object.
    fn texts_beside(
        &mut self,
        node: Node<'a>,
        list: Node<'a>,
        names: &[&str],
    ) -> Vec<Option<&'a str>> {
        let Some(found) = names.iter().find_map(|name| node.get(name)) else { return Vec::new() };
        if found.is_object() {
            let by_value = |item: Node<'a>| found.get(item.scalar_text()?)?.as_str();
            return list.items().map(by_value).collect();
        }
        if found.len() != list.len() {
            self.report_names_do_not_fit(found, list);
            return Vec::new();
        }
        found.items().map(Node::as_str).collect()
    }

    fn report_names_do_not_fit(&mut self, found: Node<'a>, list: Node<'a>) {
        let name = found.key().unwrap_or_default();
        let message = format!("`enum` has {} values, but `{name}` has {}", list.len(), found.len());
        self.report.push_once(
            found,
            Diagnostic::warning(codes::ENUM_NAMES, message)
                .at(found.place(), "ignored")
                .at(list.place(), "the `enum` values")
                .help("provide one entry per value, in the same order"),
        );
    }

    fn report_repeated_value(&mut self, item: Node<'a>, first: Node<'a>) {
        let message = format!("{} appears twice in `enum`", quoted(&literal(item)));
        // `1.1` and `1.10` are one number.
        let is_spelled_otherwise = item.as_number().is_some() && item.written() != first.written();
        let help = if is_spelled_otherwise {
            "remove one of them, or quote them if they are strings"
        } else {
            "remove one of them"
        };
        self.report.push_once(
            item,
            Diagnostic::warning(codes::ENUM_REPEATED, message)
                .at(item.place(), "duplicate")
                .at(first.place(), "first occurrence")
                .help(help),
        );
    }
}

/// A value for use in a message.
pub(crate) fn quoted(value: &Literal) -> String {
    const LONGEST: usize = 60;
    let text = value.to_json();
    if text.chars().count() > LONGEST {
        let start: String = text.chars().take(LONGEST).collect();
        return format!("`{start}…`");
    }
    format!("`{text}`")
}

/// The help for a value that only has the wrong type because of its quotes: YAML reads `01` and
/// `true` without them as a number and a boolean.
pub(crate) fn quoting_advice(value: Node<'_>, types: TypeSet) -> Option<String> {
    let text = value.scalar_text()?;
    match value.kind() {
        Kind::Number(_) | Kind::Bool(_) if types.without(TypeSet::NULL) == TypeSet::STRING => {
            Some(format!("quote it to make it a string: `\"{text}\"`"))
        }
        Kind::String(_) if !types.meets(TypeSet::STRING) => {
            let is_number = types.meets(TypeSet::NUMBER) && text.parse().is_ok_and(f64::is_finite);
            let is_boolean = types.meets(TypeSet::BOOLEAN) && matches!(text, "true" | "false");
            (is_number || is_boolean).then(|| format!("remove the quotes: `{text}`"))
        }
        _ => None,
    }
}
