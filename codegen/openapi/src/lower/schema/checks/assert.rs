//! Lowers keywords for which there is no Rust type to assertions, which are checked at runtime.

use crate::lower::schema::Schemas;
use crate::lower::schema::reading::facts::End;
use crate::lower::schema::reading::facts::{Facts, Union};
use crate::lower::schema::reading::keywords::Keyword;
use crate::lower::schema::reading::type_set::TypeSet;
use crate::lower::schema::shapes::format::{self, Known};
use crate::lower::schema::shapes::limits::{bound, range_of};
use counterpart_document::load::{Identity, Kind, Node, Version};
use counterpart_model::{Assertion, JsonType, Type, UnionRule};

/// Maximum depth of nested assertions.
const DEEPEST: usize = 64;

/// Maximum number of references in a document that are inlined into assertions.
const MOST_INLINED: usize = 50_000;

/// The state while assertions are created.
pub(crate) struct Inlining {
    /// Current depth of assertions.
    depth: usize,
    /// Greater than zero while references are inlined.
    whole: usize,
    /// References that are being inlined, to detect recursion.
    expanding: Vec<Identity>,
    /// Remaining number of references to inline.
    room: usize,
}

impl Default for Inlining {
    fn default() -> Self {
        Self { depth: 0, whole: 0, expanding: Vec::new(), room: MOST_INLINED }
    }
}

impl<'a> Schemas<'a> {
    /// Assertions for the keywords that the type of the schema does not cover.
    pub(crate) fn asserted(&mut self, facts: &Facts<'a>) -> Vec<Assertion> {
        let mut all = Vec::new();
        for (node, keyword) in &facts.asserted {
            self.assert_keyword(*node, *keyword, &mut all);
        }
        if facts.unions.is_empty() {
            for unevaluated in &facts.unevaluated {
                let whole = self.assert_whole(unevaluated.owner);
                all.extend(
                    whole
                        .into_iter()
                        .filter(|assertion| !all.contains(assertion))
                        .collect::<Vec<_>>(),
                );
            }
        }
        all
    }

    /// Assertions for all keywords of a schema.
    pub(crate) fn assertions(&mut self, node: Node<'a>) -> Vec<Assertion> {
        match node.kind() {
            Kind::Bool(false) => return vec![Assertion::Never],
            Kind::Object => {}
            _ => return Vec::new(),
        }
        if self.inlining.depth >= DEEPEST {
            self.reader.report_bound(
                node,
                "conditions are nested more than 64 levels deep; deeper conditions are not \
                 enforced",
            );
            return Vec::new();
        }
        self.inlining.depth += 1;
        let mut all = if self.inlining.whole > 0 {
            self.assert_target(node)
        } else {
            self.assert_reference(node)
        };
        if !(self.reader.version == Version::V3_0 && node.get("$ref").is_some()) {
            all.extend(self.assert_own(node));
            self.assert_combined(node, &mut all);
        }
        self.inlining.depth -= 1;
        if node.is_true("nullable") && !all.is_empty() {
            return vec![Assertion::AnyOf(vec![vec![Assertion::Types(vec![JsonType::Null])], all])];
        }
        all
    }

    /// Assertions for all keywords of a schema, with the targets of references inlined.
    /// `unevaluatedProperties` and `unevaluatedItems` need this, since they depend on which
    /// properties and items the other keywords have evaluated.
    pub(crate) fn assert_whole(&mut self, node: Node<'a>) -> Vec<Assertion> {
        let mut all = Vec::new();
        self.inlining.room = self.inlining.room.saturating_sub(1);
        self.inlining.whole += 1;
        // A recursion is cut at this schema. Cut at one of its parts, it would hide the properties
        // that the part evaluates.
        self.inlining.expanding.push(node.identity());
        self.inlining.depth += 1;
        if let Some(target) =
            self.reader.target_of_reference(node).filter(|_| self.inlining.depth < DEEPEST)
        {
            all.extend(self.assert_whole(target));
        }
        all.extend(self.assert_own(node));
        self.assert_combined(node, &mut all);
        self.inlining.depth -= 1;
        self.inlining.expanding.pop();
        self.inlining.whole -= 1;
        all
    }

    fn assert_target(&mut self, node: Node<'a>) -> Vec<Assertion> {
        let Some(target) = self.reader.target_of_reference(node) else { return Vec::new() };
        if self.inlining.expanding.contains(&target.identity()) || self.inlining.room == 0 {
            return self.assert_reference(node);
        }
        self.inlining.room -= 1;
        self.inlining.expanding.push(target.identity());
        let all = self.assertions(target);
        self.inlining.expanding.pop();
        all
    }

    fn assert_reference(&mut self, node: Node<'a>) -> Vec<Assertion> {
        let Some(target) = self.reader.target_of_reference(node) else { return Vec::new() };
        match self.reference(target) {
            Type::Nullable(inner) => match *inner {
                Type::Named(id) => {
                    let null = vec![Assertion::Types(vec![JsonType::Null])];
                    vec![Assertion::AnyOf(vec![null, vec![Assertion::Named(id)]])]
                }
                _ => Vec::new(),
            },
            Type::Named(id) => vec![Assertion::Named(id)],
            _ => Vec::new(),
        }
    }

    /// Assertions for the keywords of a schema, without `$ref`, `allOf`, unions and conditions.
    pub(crate) fn assert_own(&mut self, node: Node<'a>) -> Vec<Assertion> {
        let mut all = Vec::new();
        if !node.is_object() {
            return self.assertions(node);
        }
        let facts = self.reader.read(node);
        if facts.types != TypeSet::ALL {
            let types = if facts.nullable { facts.types.with(TypeSet::NULL) } else { facts.types };
            all.push(if types.is_empty() {
                Assertion::Never
            } else {
                Assertion::Types(types.json_types())
            });
        }
        if let Some(values) = &facts.values {
            let mut literals: Vec<_> = values.iter().map(|value| value.literal.clone()).collect();
            all.push(match literals.pop() {
                Some(only) if literals.is_empty() => Assertion::Const(only),
                last => {
                    literals.extend(last);
                    Assertion::Enum(literals)
                }
            });
        }
        self.assert_scalars(&facts, &mut all);
        self.assert_items(&facts, &mut all);
        self.assert_members(&facts, &mut all);
        all
    }

    fn assert_scalars(&mut self, facts: &Facts<'a>, all: &mut Vec<Assertion>) {
        all.extend(facts.number.minimum.map(|end: End<'a>| Assertion::Minimum(bound(end))));
        all.extend(facts.number.maximum.map(|end| Assertion::Maximum(bound(end))));
        let multiples = facts.number.multiples.iter().filter_map(|node| node.as_number());
        all.extend(multiples.map(|text| Assertion::MultipleOf(text.to_owned())));
        all.extend(facts.text.min.filter(|min| *min > 0).map(Assertion::MinLength));
        all.extend(facts.text.max.map(Assertion::MaxLength));
        for node in &facts.text.patterns {
            let Some(translated) = self.reader.pattern(*node) else { continue };
            all.extend(translated.matching.iter().cloned().map(Assertion::Pattern));
            all.extend(translated.exclusions());
        }
        self.assert_formats(facts, all);
        if facts.text.base64 && facts.typed {
            all.push(Assertion::Format(counterpart_model::Format::Base64));
        }
    }

    /// Formats of strings become an assertion, those of integers a range. Other formats are
    /// reported.
    fn assert_formats(&mut self, facts: &Facts<'a>, all: &mut Vec<Assertion>) {
        let kind = facts.types.without(TypeSet::NULL);
        for node in &facts.formats {
            let name = node.as_str().unwrap_or_default();
            match (format::of_strings(name), range_of(name)) {
                (Some(Known::Checked(format)), _) if facts.typed && kind == TypeSet::STRING => {
                    all.push(Assertion::Format(format));
                }
                (Some(Known::Secret | Known::Binary), _) => {}
                (_, Some(range)) if facts.typed && kind == TypeSet::INTEGER => all.extend(range),
                _ if kind == TypeSet::NUMBER && matches!(name, "float" | "double") => {}
                _ if !facts.typed => {
                    self.reader.report_unknown_format(*node, name, "without a `type`");
                }
                _ if kind == TypeSet::STRING => {
                    self.reader.report_unknown_format(*node, name, "for strings");
                }
                _ if kind == TypeSet::INTEGER => {
                    self.reader.report_unknown_format(*node, name, "for integers");
                }
                _ if kind == TypeSet::NUMBER => {
                    self.reader.report_unknown_format(*node, name, "for numbers");
                }
                _ => self.reader.report_unknown_format(*node, name, "for several types"),
            }
        }
    }

    /// Assertions for `unevaluatedProperties` and `unevaluatedItems` after they were resolved.
    pub(crate) fn assert_closing(&mut self, facts: &Facts<'a>) -> Vec<Assertion> {
        let mut all = Vec::new();
        for part in facts.object.parts.iter().filter(|part| !part.own) {
            all.extend(self.assert_part(part));
        }
        for part in facts.array.parts.iter().filter(|part| !part.own) {
            let rest = part.rest.map_or_default(|node| self.assertions(node));
            all.push(Assertion::Items { prefix: vec![Vec::new(); part.skip], rest });
        }
        all
    }

    fn assert_items(&mut self, facts: &Facts<'a>, all: &mut Vec<Assertion>) {
        for part in facts.array.parts.iter().filter(|part| part.own) {
            let prefix = part.prefix.iter().map(|node| self.assertions(*node)).collect();
            let rest = part.rest.map_or_default(|node| self.assertions(node));
            all.push(Assertion::Items { prefix, rest });
        }
        all.extend(facts.array.min.filter(|min| *min > 0).map(Assertion::MinItems));
        all.extend(facts.array.max.map(Assertion::MaxItems));
        all.extend(facts.array.unique.then_some(Assertion::UniqueItems));
        if !facts.array.unique_by.is_empty() {
            all.push(Assertion::UniqueBy(
                facts.array.unique_by.iter().map(|name| (*name).to_owned()).collect(),
            ));
        }
    }

    /// Assertions for `allOf`, unions and conditions.
    fn assert_combined(&mut self, node: Node<'a>, all: &mut Vec<Assertion>) {
        for part in node.items_of("allOf") {
            all.extend(self.assertions(part));
        }
        for (name, rule) in [("oneOf", UnionRule::OneOf), ("anyOf", UnionRule::AnyOf)] {
            if let Some(variants) = node.get(name).filter(|variants| variants.is_array()) {
                all.push(self.assert_union(&Union { rule, variants, discriminator: None }));
            }
        }
        for member in node.members() {
            if let Some(keyword) =
                Keyword::named(member.name).filter(|keyword| keyword.exists_in(self.reader.version))
            {
                self.assert_keyword(node, keyword, all);
            }
        }
    }

    pub(crate) fn assert_union(&mut self, union: &Union<'a>) -> Assertion {
        let variants = union.variants.items().map(|variant| self.assertions(variant)).collect();
        match union.rule {
            UnionRule::OneOf => Assertion::OneOf(variants),
            UnionRule::AnyOf => Assertion::AnyOf(variants),
        }
    }

    fn assert_keyword(&mut self, node: Node<'a>, keyword: Keyword, all: &mut Vec<Assertion>) {
        let Some(value) = node.get(keyword.name()) else { return };
        match keyword {
            Keyword::Not => all.push(Assertion::Not(self.assertions(value))),
            Keyword::If => {
                let mut branch =
                    |name: &str| node.get(name).map_or_default(|node| self.assertions(node));
                let then = branch("then");
                let otherwise = branch("else");
                // A condition without branches still matters for `unevaluated…` keywords.
                if self.inlining.whole > 0 || !(then.is_empty() && otherwise.is_empty()) {
                    all.push(Assertion::If { condition: self.assertions(value), then, otherwise });
                }
            }
            Keyword::Contains => {
                let min = node.get("minContains").and_then(Node::as_u64).unwrap_or(1);
                let max = node.get("maxContains").and_then(Node::as_u64);
                all.push(Assertion::Contains { items: self.assertions(value), min, max });
            }
            Keyword::DependentRequired | Keyword::DependentSchemas | Keyword::Dependencies => {
                all.extend(value.members().map(|entry| self.assert_dependency(keyword, entry)));
            }
            Keyword::UnevaluatedProperties => {
                all.push(Assertion::UnevaluatedMembers(self.assertions(value)));
            }
            Keyword::UnevaluatedItems => {
                all.push(Assertion::UnevaluatedItems(self.assertions(value)));
            }
            _ => {}
        }
    }
}
