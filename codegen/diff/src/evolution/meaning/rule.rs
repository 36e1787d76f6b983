//! Assertions: keywords that are checked apart from the type.
//!
//! Simple ones are facts of the schema, like the limits of its type. The others (`not`, `if`,
//! `contains`, ...) are conditions: a part each, in which differences are not told apart.

use counterpart_model::{Assertion, JsonType, Literal, Pattern};

use super::super::graph::{Node, NodeId, Part};
use super::super::topic::Topic;
use super::Builder;
use super::keywords::{self, constrain, json};
use crate::constraints::{Constraint, JsonTypes};

impl<'c> Builder<'c, '_> {
    /// Adds what every value of a schema has to pass.
    pub(super) fn rules(&mut self, node: &mut Node, assertions: &'c [Assertion]) {
        assertions.iter().for_each(|assertion| self.rule(node, assertion));
    }

    fn rule(&mut self, node: &mut Node, assertion: &'c Assertion) {
        match assertion {
            Assertion::Never => node.state(Topic::Never, true),
            Assertion::Types(types) => {
                let all = types.iter().fold(JsonTypes::NONE, |all, ty| all.or((*ty).into()));
                node.data.constraints.push(Constraint::Type(all));
                self.condition(node, "type", |_, inner| {
                    inner.values(Topic::TYPE, types.iter().copied().map(type_name));
                });
            }
            Assertion::Const(value) => self.listed(node, "const", std::slice::from_ref(value)),
            Assertion::Enum(values) => self.listed(node, "enum", values),
            Assertion::Minimum(limit) => keywords::bound(node, limit, Constraint::Minimum),
            Assertion::Maximum(limit) => keywords::bound(node, limit, Constraint::Maximum),
            Assertion::MultipleOf(step) => keywords::multiple_of(node, step),
            Assertion::MinLength(limit) => constrain(node, Constraint::MinLength(*limit), limit),
            Assertion::MaxLength(limit) => constrain(node, Constraint::MaxLength(*limit), limit),
            Assertion::Pattern(pattern) => keywords::pattern(node, pattern),
            Assertion::Format(format) => keywords::format(node, *format),
            Assertion::MinItems(limit) => constrain(node, Constraint::MinItems(*limit), limit),
            Assertion::MaxItems(limit) => constrain(node, Constraint::MaxItems(*limit), limit),
            Assertion::UniqueItems => keywords::unique_items(node),
            Assertion::UniqueBy(names) => node.quoted(Topic::UniqueBy, names),
            Assertion::Required(names) => {
                node.quoted(Topic::RequiredProperty, names);
                node.data.required.extend_from_slice(names);
            }
            Assertion::MinMembers(limit) => {
                constrain(node, Constraint::MinProperties(*limit), limit);
            }
            Assertion::MaxMembers(limit) => {
                constrain(node, Constraint::MaxProperties(*limit), limit);
            }
            Assertion::DependentRequired(name, others) => {
                node.quoted(Topic::Dependency(name.clone()), others);
                node.data.dependent.extend(others.iter().chain([name]).cloned());
            }
            Assertion::Named(id) => {
                let schema = self.reference(*id);
                node.part(Part::Schema, schema);
            }
            Assertion::Items { prefix, rest } => self.items(node, prefix, rest),
            Assertion::Contains { items, min, max } => {
                self.condition(node, "contains", |builder, inner| {
                    inner.value("minimum", Some(min));
                    inner.value("maximum", max.as_ref());
                    inner.part(Part::Items, builder.all_of(items));
                });
            }
            Assertion::Members { named, patterns, additional } => {
                self.properties(node, named, patterns, additional);
            }
            Assertion::MemberNames(rules) => self.inside(node, "propertyNames", rules),
            Assertion::Dependent(name, rules) => {
                self.condition(node, "dependentSchemas", |builder, inner| {
                    inner.part(Part::Property(name.clone()), builder.all_of(rules));
                });
            }
            Assertion::Not(rules) => self.inside(node, "not", rules),
            Assertion::AnyOf(lists) => self.alternatives(node, "anyOf", lists),
            Assertion::OneOf(lists) => self.alternatives(node, "oneOf", lists),
            Assertion::If { condition, then, otherwise } => {
                self.condition(node, "if", |builder, inner| {
                    for (words, rules) in [("if", condition), ("then", then), ("else", otherwise)] {
                        inner.part(Part::Section(words.to_owned()), builder.all_of(rules));
                    }
                });
            }
            Assertion::UnevaluatedMembers(rules) => {
                self.inside(node, "unevaluatedProperties", rules);
            }
            Assertion::UnevaluatedItems(rules) => self.inside(node, "unevaluatedItems", rules),
        }
    }

    fn listed(&mut self, node: &mut Node, keyword: &'static str, values: &[Literal]) {
        node.data.constraints.push(Constraint::listed(values));
        self.condition(node, keyword, |_, inner| {
            inner.values(Topic::ENUM, values.iter().map(json));
        });
    }

    fn items(&mut self, node: &mut Node, prefix: &'c [Vec<Assertion>], rest: &'c [Assertion]) {
        self.condition(node, "items", |builder, inner| {
            for (at, item) in prefix.iter().enumerate() {
                inner.part(Part::Item(at + 1), builder.all_of(item));
            }
            inner.part(Part::Items, builder.all_of(rest));
        });
    }

    fn properties(
        &mut self,
        node: &mut Node,
        named: &'c [(String, Vec<Assertion>)],
        patterns: &'c [(Pattern, Vec<Assertion>)],
        additional: &'c [Assertion],
    ) {
        self.condition(node, "properties", |builder, inner| {
            for (name, rules) in named {
                inner.part(Part::Property(name.clone()), builder.all_of(rules));
            }
            for (pattern, rules) in patterns {
                inner.part(Part::Matching(pattern.ecma.clone()), builder.all_of(rules));
            }
            inner.part(Part::Others, builder.all_of(additional));
        });
    }

    fn inside(&mut self, node: &mut Node, keyword: &'static str, rules: &'c [Assertion]) {
        self.condition(node, keyword, |builder, inner| builder.rules(inner, rules));
    }

    fn alternatives(
        &mut self,
        node: &mut Node,
        keyword: &'static str,
        lists: &'c [Vec<Assertion>],
    ) {
        self.condition(node, keyword, |builder, inner| {
            for rules in lists {
                inner.part(Part::OneOf, builder.all_of(rules));
            }
        });
    }

    fn condition(
        &mut self,
        node: &mut Node,
        keyword: &'static str,
        fill: impl FnOnce(&mut Self, &mut Node),
    ) {
        let mut inner = Node::default();
        fill(self, &mut inner);
        node.part(Part::Condition(keyword), self.graph.add(inner));
    }

    fn all_of(&mut self, rules: &'c [Assertion]) -> NodeId {
        let mut node = Node::default();
        self.rules(&mut node, rules);
        self.graph.add(node)
    }
}

fn type_name(ty: JsonType) -> String {
    let name = match ty {
        JsonType::Null => "null",
        JsonType::Boolean => "boolean",
        JsonType::Integer => "integer",
        JsonType::Number => "number",
        JsonType::String => "string",
        JsonType::Array => "array",
        JsonType::Object => "object",
    };
    name.to_owned()
}
