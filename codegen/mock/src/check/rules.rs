//! Keywords that types cannot express, as the assertions that the runtime evaluates.

use std::sync::Arc;

use counterpart::{Assertion as Rule, JsonType, Rules, Selector};
use counterpart_model::{
    self as model, Additional, Assertion, Bound, Definition, Object, Pattern, Shape, Type,
};

use super::callbacks::test_of;
use crate::statics::{list, pattern, text, texts};

/// The static data that checking a definition needs.
#[derive(Debug, Clone)]
pub(crate) struct DefinitionRules {
    pub(super) rules: Rules,
    /// The types that the callbacks in `rules` refer to.
    pub(super) types: Arc<[Type]>,
    pub(super) selector: Option<Selector>,
}

impl DefinitionRules {
    pub(super) fn of(definition: &Definition, types: &model::Types) -> Self {
        let mut builder = Builder { types: Vec::new() };
        let request = model::Direction { request: true, response: false };
        let mut rules = builder.rules(&types.directed_assertions(definition, request)).to_vec();
        let mut selector = None;
        match &definition.shape {
            Shape::Object(object) => rules.extend(builder.without_fields(object)),
            Shape::Newtype(Type::Tuple(tuple)) => {
                rules.extend(tuple.max_items.map(|max| Rule::MaxItems(size(max))));
            }
            Shape::Untagged(union) => {
                selector = union.selector.as_ref().map(|selector| {
                    let new = if selector.is_closed { Selector::closed } else { Selector::open };
                    new(
                        text(&selector.property),
                        list(union.variants.iter().map(|variant| texts(&variant.tags))),
                    )
                });
            }
            _ => {}
        }
        Self { rules: list(rules), types: builder.types.into(), selector }
    }
}

/// A limit of a length. As in generated code, more than 32 bits count as unlimited.
pub(super) fn size(limit: u64) -> usize {
    if limit >= u64::from(u32::MAX) {
        usize::MAX
    } else {
        usize::try_from(limit).unwrap_or(usize::MAX)
    }
}

struct Builder {
    types: Vec<Type>,
}

impl Builder {
    fn rules(&mut self, assertions: &[Assertion]) -> Rules {
        list(assertions.iter().flat_map(|assertion| self.translate(assertion)))
    }

    fn lists(&mut self, lists: &[Vec<Assertion>]) -> &'static [Rules] {
        list(lists.iter().map(|assertions| self.rules(assertions)))
    }

    /// The rule that a value has a type. Types beyond the number of callbacks are not checked.
    fn has_type(&mut self, ty: &Type) -> Vec<Rule> {
        let index = self.types.iter().position(|known| known == ty).unwrap_or_else(|| {
            self.types.push(ty.clone());
            self.types.len() - 1
        });
        test_of(index).map(Rule::Type).into_iter().collect()
    }

    /// The rules for optional constants and for `patternProperties`.
    fn without_fields(&mut self, object: &Object) -> Vec<Rule> {
        let optional = object.pins.iter().filter(|pin| !pin.required);
        let constants =
            optional.map(|pin| (text(&pin.wire), list([Rule::Const(text(&pin.value.to_json()))])));
        let constants = list(constants);
        let patterns = list(
            object
                .patterns
                .iter()
                .map(|one| (pattern(&one.pattern), list(self.has_type(&one.values)))),
        );
        let mut rules = Vec::new();
        rules.extend((!constants.is_empty()).then_some(Rule::Properties(constants)));
        rules.extend((!patterns.is_empty()).then_some(Rule::PatternProperties(patterns)));
        if object.additional == Additional::Closed && !patterns.is_empty() {
            let declared = object
                .members
                .iter()
                .map(|member| &member.name.wire)
                .chain(object.pins.iter().map(|pin| &pin.wire));
            let named = list(declared.map(|name| text(name)));
            let patterns = list(patterns.iter().map(|(one, _)| *one));
            rules.push(Rule::AdditionalProperties { named, patterns, rules: &[Rule::Never] });
        }
        rules
    }

    fn translate(&mut self, assertion: &Assertion) -> Vec<Rule> {
        let rule = match assertion {
            Assertion::Named(id) => return self.has_type(&Type::Named(*id)),
            Assertion::Items { prefix, rest } => return self.items(prefix, rest),
            Assertion::Members { named, patterns, additional } => {
                return self.members(named, patterns, additional);
            }
            Assertion::Contains { items, min, max } => Rule::Contains {
                rules: self.rules(items),
                min: size(*min),
                max: max.map_or(usize::MAX, size),
            },
            Assertion::If { condition, then, otherwise } => Rule::If {
                condition: self.rules(condition),
                then: self.rules(then),
                otherwise: self.rules(otherwise),
            },
            Assertion::Dependent(name, rules) => {
                Rule::DependentSchemas(list([(text(name), self.rules(rules))]))
            }
            Assertion::MemberNames(rules) => Rule::PropertyNames(self.rules(rules)),
            Assertion::Not(rules) => Rule::Not(self.rules(rules)),
            Assertion::AnyOf(lists) => Rule::Any(self.lists(lists)),
            Assertion::OneOf(lists) => Rule::One(self.lists(lists)),
            Assertion::UnevaluatedMembers(rules) => Rule::UnevaluatedProperties(self.rules(rules)),
            Assertion::UnevaluatedItems(rules) => Rule::UnevaluatedItems(self.rules(rules)),
            Assertion::Never => Rule::Never,
            Assertion::Types(types) => Rule::Types(list(types.iter().copied().map(json_type))),
            Assertion::Const(value) => Rule::Const(text(&value.to_json())),
            Assertion::Enum(values) => {
                Rule::Enum(list(values.iter().map(|value| text(&value.to_json()))))
            }
            Assertion::Minimum(bound) if bound.exclusive => Rule::ExclusiveMinimum(number(bound)),
            Assertion::Minimum(bound) => Rule::Minimum(number(bound)),
            Assertion::Maximum(bound) if bound.exclusive => Rule::ExclusiveMaximum(number(bound)),
            Assertion::Maximum(bound) => Rule::Maximum(number(bound)),
            Assertion::MultipleOf(factor) => Rule::MultipleOf(text(factor)),
            Assertion::MinLength(limit) => Rule::MinLength(size(*limit)),
            Assertion::MaxLength(limit) => Rule::MaxLength(size(*limit)),
            Assertion::Pattern(one) => Rule::Pattern(pattern(one)),
            Assertion::Format(format) => Rule::Format(*format),
            Assertion::MinItems(limit) => Rule::MinItems(size(*limit)),
            Assertion::MaxItems(limit) => Rule::MaxItems(size(*limit)),
            Assertion::UniqueItems => Rule::UniqueItems,
            Assertion::UniqueBy(names) => Rule::UniqueBy(texts(names)),
            Assertion::Required(names) => Rule::Required(texts(names)),
            Assertion::MinMembers(limit) => Rule::MinProperties(size(*limit)),
            Assertion::MaxMembers(limit) => Rule::MaxProperties(size(*limit)),
            Assertion::DependentRequired(name, others) => {
                Rule::DependentRequired(list([(text(name), texts(others))]))
            }
        };
        vec![rule]
    }

    fn items(&mut self, prefix: &[Vec<Assertion>], rest: &[Assertion]) -> Vec<Rule> {
        let mut rules = Vec::new();
        rules.extend((!prefix.is_empty()).then(|| Rule::PrefixItems(self.lists(prefix))));
        rules.extend(
            (!rest.is_empty() || prefix.is_empty())
                .then(|| Rule::Items(prefix.len(), self.rules(rest))),
        );
        rules
    }

    fn members(
        &mut self,
        named: &[(String, Vec<Assertion>)],
        patterns: &[(Pattern, Vec<Assertion>)],
        additional: &[Assertion],
    ) -> Vec<Rule> {
        let named = list(named.iter().map(|(name, rules)| (text(name), self.rules(rules))));
        let patterns = list(patterns.iter().map(|(one, rules)| (pattern(one), self.rules(rules))));
        let mut rules = Vec::new();
        rules.extend((!named.is_empty()).then_some(Rule::Properties(named)));
        rules.extend((!patterns.is_empty()).then_some(Rule::PatternProperties(patterns)));
        rules.extend((!additional.is_empty()).then(|| Rule::AdditionalProperties {
            named: list(named.iter().map(|(name, _)| *name)),
            patterns: list(patterns.iter().map(|(one, _)| *one)),
            rules: self.rules(additional),
        }));
        rules
    }
}

fn number(bound: &Bound) -> &'static str {
    text(&bound.to_json())
}

fn json_type(ty: model::JsonType) -> JsonType {
    match ty {
        model::JsonType::Null => JsonType::Null,
        model::JsonType::Boolean => JsonType::Boolean,
        model::JsonType::Integer => JsonType::Integer,
        model::JsonType::Number => JsonType::Number,
        model::JsonType::String => JsonType::String,
        model::JsonType::Array => JsonType::Array,
        model::JsonType::Object => JsonType::Object,
    }
}
