//! Checks values in the document, such as defaults, against their schema.
//!
//! The verdicts decide what the types are, so `counterpart-values`, which needs finished types,
//! cannot give them. The module `agreement` of the toolkit's tests compares the two.

use crate::lower::schema::reading::facts::{End, Facts, Unevaluated};
use crate::lower::schema::reading::keywords::Keyword;
use crate::lower::schema::reading::literal::equal;
use crate::lower::schema::reading::reader::SchemaReader;
use crate::lower::schema::reading::type_set::TypeSet;
use crate::lower::schema::shapes::format::{self, Known};
use crate::lower::schema::shapes::limits::{is_decimal, short_form};
use counterpart_core::formats::decimal::Decimal;
use counterpart_document::load::{Kind, Node};
use counterpart_model::Literal;
use std::cmp::Ordering;

/// Maximum depth of schemas to check. Deeper values are accepted.
const DEEPEST: usize = 48;

/// Maximum number of schemas to check for one value. Further ones are not checked.
const FUEL: usize = 50_000;

impl<'a> SchemaReader<'a> {
    /// Returns `true` if a value satisfies all schemas, and the Rust types that are generated for
    /// them can represent it.
    pub(crate) fn all_hold(&mut self, all: &[Node<'a>], value: &Literal) -> bool {
        all.iter().all(|schema| ValueCheck::typed(self, FUEL).accepts(*schema, value))
    }

    /// Like [`all_hold`](Self::all_hold), but with the [short form](short_form) of a decimal's
    /// limits, as in the generated check. The checks that decide types use the written limits.
    pub(crate) fn default_holds(
        &mut self,
        all: &[Node<'a>],
        facts: &Facts<'a>,
        value: &Literal,
    ) -> bool {
        let shortens_limits = facts.values.is_none();
        all.iter().all(|schema| {
            ValueCheck { shortens_limits, ..ValueCheck::typed(self, FUEL) }.accepts(*schema, value)
        })
    }

    /// Returns `true` if a value satisfies a schema, except for its `allOf` and `$ref`.
    pub(crate) fn source_accepts(&mut self, source: &Facts<'a>, value: &Literal) -> bool {
        source.nullable && *value == Literal::Null
            || ValueCheck::new(self).facts_accept(source, value)
    }

    /// Returns `true` if a value satisfies `not` or `if`. Other keywords are not checked.
    pub(crate) fn keyword_accepts(
        &mut self,
        node: Node<'a>,
        keyword: Keyword,
        value: &Literal,
    ) -> bool {
        ValueCheck::new(self).keyword_accepts(node, keyword, value)
    }
}

/// A property or an item of a value.
#[derive(Clone, Copy)]
struct Child<'v> {
    parent: &'v Literal,
    key: Key<'v>,
    value: &'v Literal,
}

#[derive(Clone, Copy)]
enum Key<'v> {
    Name(&'v str),
    Index(usize),
}

/// Checks one value.
pub(crate) struct ValueCheck<'r, 'a> {
    reader: &'r mut SchemaReader<'a>,
    /// Whether the value must also fit the generated Rust types.
    typed: bool,
    /// Whether a decimal's limits count as their [short form](short_form).
    shortens_limits: bool,
    /// Current depth of schemas.
    depth: usize,
    /// Remaining number of schemas to check.
    fuel: usize,
}

impl<'r, 'a> ValueCheck<'r, 'a> {
    fn new(reader: &'r mut SchemaReader<'a>) -> Self {
        Self { reader, typed: false, shortens_limits: false, depth: 0, fuel: FUEL }
    }

    /// Also checks whether the generated Rust types can represent the value.
    pub(crate) fn typed(reader: &'r mut SchemaReader<'a>, fuel: usize) -> Self {
        Self { typed: true, fuel, ..Self::new(reader) }
    }

    /// If zero, some schemas were not checked.
    pub(crate) fn fuel_left(&self) -> usize {
        self.fuel
    }

    fn accepts(&mut self, schema: Node<'a>, value: &Literal) -> bool {
        match schema.kind() {
            Kind::Bool(accepts) => return accepts,
            Kind::Object => {}
            _ => return true,
        }
        if self.depth >= DEEPEST || self.fuel == 0 {
            return true;
        }
        self.fuel -= 1;
        self.depth += 1;
        let facts = self.reader.facts(schema);
        let accepts = facts.nullable && *value == Literal::Null || self.facts_accept(&facts, value);
        self.depth -= 1;
        accepts
    }

    pub(crate) fn facts_accept(&mut self, facts: &Facts<'a>, value: &Literal) -> bool {
        facts.types.meets(TypeSet::of(value))
            && facts
                .values
                .as_ref()
                .is_none_or(|values| values.iter().any(|known| equal(&known.literal, value)))
            && self.limits_accept(facts, value)
            && (!self.typed || formats_accept(self.reader, facts, value))
            && facts.unions.iter().all(|union| {
                let accepting =
                    union.variants.items().filter(|variant| self.accepts(*variant, value)).count();
                match union.rule {
                    counterpart_model::UnionRule::OneOf => accepting == 1,
                    counterpart_model::UnionRule::AnyOf => accepting > 0,
                }
            })
            && facts
                .asserted
                .iter()
                .all(|(node, keyword)| self.keyword_accepts(*node, *keyword, value))
            && (!self.typed
                || facts.unevaluated.iter().all(|found| self.unevaluated_accept(found, value)))
    }

    fn keyword_accepts(&mut self, node: Node<'a>, keyword: Keyword, value: &Literal) -> bool {
        match keyword {
            Keyword::Not => node.get("not").is_none_or(|not| !self.accepts(not, value)),
            Keyword::If => {
                let Some(condition) = node.get("if") else { return true };
                let branch = if self.accepts(condition, value) { "then" } else { "else" };
                node.get(branch).is_none_or(|branch| self.accepts(branch, value))
            }
            // Enumerations keep the variants that only the other keywords exclude, since programs
            // may name them.
            _ if !self.typed => true,
            Keyword::Contains => self.contains_accepts(node, value),
            _ => node
                .get(keyword.name())
                .is_none_or(|dependencies| self.dependencies_accept(dependencies, value)),
        }
    }

    fn contains_accepts(&mut self, node: Node<'a>, value: &Literal) -> bool {
        let (Some(schema), Literal::Array(items)) = (node.get("contains"), value) else {
            return true;
        };
        let count = items.iter().filter(|item| self.accepts(schema, item)).count() as u64;
        let limit = |name| node.get(name).and_then(Node::as_u64);
        // Without fuel, every item counts.
        count >= limit("minContains").unwrap_or(1)
            && (self.fuel == 0 || limit("maxContains").is_none_or(|max| count <= max))
    }

    /// For `dependentRequired`, `dependentSchemas`, and `dependencies`, which combines them.
    fn dependencies_accept(&mut self, dependencies: Node<'a>, value: &Literal) -> bool {
        let Literal::Object(members) = value else { return true };
        let has = |name: &str| members.iter().any(|(member, _)| member == name);
        dependencies.members().filter(|one| has(one.name)).all(|one| {
            if one.value.is_array() {
                one.value.items().filter_map(Node::as_str).all(has)
            } else {
                self.accepts(one.value, value)
            }
        })
    }

    fn unevaluated_accept(&mut self, found: &Unevaluated<'a>, parent: &Literal) -> bool {
        let mut accepts = |key: Key<'_>, value: &Literal| {
            self.evaluates(found.owner, found, Child { parent, key, value })
                || self.accepts(found.schema, value)
        };
        match (found.keyword, parent) {
            (Keyword::UnevaluatedProperties, Literal::Object(members)) => {
                members.iter().all(|(name, value)| accepts(Key::Name(name), value))
            }
            (Keyword::UnevaluatedItems, Literal::Array(items)) => {
                items.iter().enumerate().all(|(index, item)| accepts(Key::Index(index), item))
            }
            _ => true,
        }
    }

    /// Whether a keyword other than `asking` applies to a child, in a schema or in those of its
    /// branches that hold.
    fn evaluates(&mut self, schema: Node<'a>, asking: &Unevaluated<'a>, child: Child<'_>) -> bool {
        if !matches!(schema.kind(), Kind::Object) {
            return false;
        }
        if self.depth >= DEEPEST || self.fuel == 0 {
            return true;
        }
        self.fuel -= 1;
        self.depth += 1;
        let facts = self.reader.facts(schema);
        let evaluates = facts
            .unevaluated
            .iter()
            .any(|other| other.keyword == asking.keyword && other != asking)
            || self.covers(&facts, child)
            || self
                .branches(&facts, child.parent)
                .into_iter()
                .any(|branch| self.evaluates(branch, asking, child));
        self.depth -= 1;
        evaluates
    }

    fn covers(&mut self, facts: &Facts<'a>, child: Child<'_>) -> bool {
        match child.key {
            Key::Name(name) => facts.object.parts.iter().any(|part| {
                part.additional.is_some()
                    || part.covers.iter().any(|cover| {
                        cover.get(name).is_some()
                            || cover
                                .patterned()
                                .any(|member| self.reader.patterns.is_match(member.name, name))
                    })
            }),
            Key::Index(index) => {
                let mut contained =
                    facts.asserted.iter().filter_map(|(node, _)| node.get("contains"));
                facts
                    .array
                    .parts
                    .iter()
                    .any(|part| part.rest.is_some() || index < part.prefix.len())
                    || contained.any(|schema| self.accepts(schema, child.value))
            }
        }
    }

    /// The variants, conditions and dependent schemas that apply to a value.
    fn branches(&mut self, facts: &Facts<'a>, value: &Literal) -> Vec<Node<'a>> {
        let mut branches: Vec<Node<'a>> =
            facts.unions.iter().flat_map(|union| union.variants.items()).collect();
        branches.retain(|variant| self.accepts(*variant, value));
        for (node, keyword) in &facts.asserted {
            let Some(argument) = node.get(keyword.name()) else { continue };
            match (*keyword, value) {
                (Keyword::If, _) if self.accepts(argument, value) => {
                    branches.push(argument);
                    branches.extend(node.get("then"));
                }
                (Keyword::If, _) => branches.extend(node.get("else")),
                (Keyword::DependentSchemas | Keyword::Dependencies, Literal::Object(members)) => {
                    branches.extend(members.iter().filter_map(|(name, _)| argument.get(name)));
                }
                _ => {}
            }
        }
        branches
    }

    fn limits_accept(&mut self, facts: &Facts<'a>, value: &Literal) -> bool {
        match value {
            Literal::Integer(_) | Literal::Number(_) => {
                // An enum has no variant for a value outside the written limits.
                let is_plain = facts.values.is_none() && facts.unions.is_empty();
                numbers_accept(facts, value, self.shortens_limits && is_plain)
            }
            Literal::String(text) => self.text_accepts(facts, text),
            Literal::Array(items) => self.items_accept(facts, items),
            Literal::Object(members) => self.members_accept(facts, members),
            Literal::Null | Literal::Boolean(_) => true,
        }
    }

    fn text_accepts(&mut self, facts: &Facts<'a>, text: &str) -> bool {
        let length = u64::try_from(text.chars().count()).unwrap_or(u64::MAX);
        facts.text.min.is_none_or(|min| length >= min)
            && facts.text.max.is_none_or(|max| length <= max)
            && facts.text.patterns.iter().all(|node| {
                let ecma = node.as_str().unwrap_or_default();
                self.reader.patterns.translate(ecma).is_err()
                    || self.reader.patterns.is_match(ecma, text)
            })
    }

    fn items_accept(&mut self, facts: &Facts<'a>, items: &[Literal]) -> bool {
        let length = u64::try_from(items.len()).unwrap_or(u64::MAX);
        let array = &facts.array;
        array.min.is_none_or(|min| length >= min)
            && array.max.is_none_or(|max| length <= max)
            && (!array.unique
                || (1..items.len()).all(|at| {
                    let (before, rest) = items.split_at(at);
                    rest.first().is_none_or(|item| !before.iter().any(|other| equal(other, item)))
                }))
            && array.parts.iter().all(|part| {
                items.iter().enumerate().skip(part.skip).all(|(at, item)| {
                    part.prefix
                        .get(at)
                        .copied()
                        .or(part.rest)
                        .is_none_or(|schema| self.accepts(schema, item))
                })
            })
    }

    fn members_accept(&mut self, facts: &Facts<'a>, members: &[(String, Literal)]) -> bool {
        let count = u64::try_from(members.len()).unwrap_or(u64::MAX);
        let object = &facts.object;
        let has =
            |name: Option<&str>| members.iter().any(|(member, _)| Some(member.as_str()) == name);
        object.required.iter().all(|node| has(node.as_str()))
            && object.min.is_none_or(|min| count >= min)
            && object.max.is_none_or(|max| count <= max)
            && members.iter().all(|(name, value)| self.member_accepts(facts, name, value))
            && (!self.typed || members.iter().all(|(name, _)| self.name_accepts(facts, name)))
    }

    fn name_accepts(&mut self, facts: &Facts<'a>, name: &str) -> bool {
        facts
            .object
            .names
            .iter()
            .all(|schema| self.accepts(*schema, &Literal::String(name.to_owned())))
    }

    fn member_accepts(&mut self, facts: &Facts<'a>, name: &str, value: &Literal) -> bool {
        facts.object.parts.iter().all(|part| {
            let mut covered = false;
            for cover in &part.covers {
                let named = cover.get(name);
                let matching: Vec<Node<'a>> = cover
                    .patterned()
                    .filter(|member| self.reader.patterns.is_match(member.name, name))
                    .map(|member| member.value)
                    .collect();
                for schema in named.into_iter().chain(matching) {
                    covered = true;
                    if part.own && !self.accepts(schema, value) {
                        return false;
                    }
                }
            }
            covered || part.additional.is_none_or(|schema| self.accepts(schema, value))
        })
    }
}

/// Returns `true` if a value satisfies the formats of its schema.
pub(crate) fn formats_accept(
    reader: &SchemaReader<'_>,
    facts: &Facts<'_>,
    value: &Literal,
) -> bool {
    let kind = facts.effective().without(TypeSet::NULL);
    let mut formats = facts.formats.iter().filter_map(|node| node.as_str());
    match value {
        _ if facts.values.is_some() => true,
        Literal::String(text) if kind == TypeSet::STRING => {
            formats.all(|name| match format::of_strings(name) {
                Some(Known::Checked(format)) => format.is_match(text),
                _ => true,
            })
        }
        Literal::Integer(value) if kind == TypeSet::INTEGER => {
            let (_, least, greatest) = reader.representation(facts);
            (least..=greatest).contains(value)
        }
        Literal::Integer(_) | Literal::Number(_) if kind == TypeSet::NUMBER => {
            let single = formats.any(|name| name == "float");
            let text = value.to_json();
            if single { text.parse().is_ok_and(f32::is_finite) } else { as_f64(value).is_finite() }
        }
        _ => true,
    }
}

fn numbers_accept(facts: &Facts<'_>, value: &Literal, shortens_limits: bool) -> bool {
    let keeps_digits = facts.formats.iter().filter_map(|node| node.as_str()).any(is_decimal);
    let within = |end: &End<'_>, outside: Ordering| {
        if shortens_limits
            && keeps_digits
            && let Some(short) = short_form(*end, outside)
        {
            return Decimal::parse(&value.to_json()).cmp(&Decimal::parse(&short.to_json()))
                != outside;
        }
        let order = match (value, end.node.as_i128()) {
            (Literal::Integer(value), Some(limit)) => value.cmp(&limit),
            _ if keeps_digits => Decimal::parse(&value.to_json())
                .cmp(&Decimal::parse(end.node.as_number().unwrap_or("0"))),
            // Adding zero turns -0 into 0.
            _ => (as_f64(value) + 0.0).total_cmp(&(end.node.as_f64().unwrap_or_default() + 0.0)),
        };
        order != outside && !(end.exclusive && order == Ordering::Equal)
    };
    let is_multiple =
        |factor: &str| Decimal::parse(&value.to_json()).is_multiple(&Decimal::parse(factor));
    facts.number.minimum.as_ref().is_none_or(|end| within(end, Ordering::Less))
        && facts.number.maximum.as_ref().is_none_or(|end| within(end, Ordering::Greater))
        && facts.number.multiples.iter().filter_map(|node| node.as_number()).all(is_multiple)
}

fn as_f64(value: &Literal) -> f64 {
    value.to_json().parse().unwrap_or_default()
}
