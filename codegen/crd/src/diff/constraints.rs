//! The keywords of a schema in the form in which `counterpart-diff` compares them.

use counterpart_core::formats::decimal::Decimal;
use counterpart_diff::constraints::{
    Constraint, Constraints, JsonTypes, Keyword, Limit, Relation, ValueFormat, compare,
};
use counterpart_model::{JsonType, Literal};

use crate::schema::{Flag, Schema, UNCHECKED_FORMATS};

/// The keywords with a number.
pub(super) const LIMITS: [Keyword; 9] = [
    Keyword::Minimum,
    Keyword::Maximum,
    Keyword::MultipleOf,
    Keyword::MinLength,
    Keyword::MaxLength,
    Keyword::MinItems,
    Keyword::MaxItems,
    Keyword::MinProperties,
    Keyword::MaxProperties,
];

/// With [`UNCHECKED_FORMATS`], the formats of strings that the API server checks, without hyphens.
const FORMATS: &str = "bsonobjectid byte cidr date datetime duration email hexcolor hostname ipv4 \
                       ipv6 k8slongname k8sshortname mac ssn uri uuid uuid3 uuid4 uuid5";

/// The effect that the change of a keyword has on the values of a schema.
pub(super) fn relation(keyword: Keyword, old: &Schema, new: &Schema) -> Relation {
    let before = constraints(old);
    let after = constraints(new);
    let may_lose = cases(old).iter().any(|case| compare(keyword, case, &after).may_lose());
    let may_gain = cases(new).iter().any(|case| compare(keyword, &before, case).may_gain());
    Relation::wider_if(!may_lose).and(Relation::narrower_if(!may_gain))
}

/// The keywords of a schema that have no schema inside.
pub(super) fn constraints(schema: &Schema) -> Constraints {
    let null = if schema.is(Flag::Nullable) { JsonTypes::NULL } else { JsonTypes::NONE };
    let mut all = vec![Constraint::Type(types(schema).or(null))];
    all.extend((!schema.values.is_empty()).then(|| Constraint::listed(&schema.values)));
    all.extend(LIMITS.into_iter().filter_map(|keyword| limit(schema, keyword)));
    all.extend(schema.pattern.iter().map(|pattern| Constraint::pattern(&pattern.rust)));
    all.extend(checked_format(schema).map(Constraint::Format));
    all.extend(schema.is(Flag::UniqueItems).then_some(Constraint::UniqueItems));
    all.into_iter().collect()
}

/// Constraints of which each valid value satisfies at least one: those of the schema, with each
/// alternative that it has.
pub(super) fn cases(schema: &Schema) -> Vec<Constraints> {
    let own = constraints(schema);
    let mut unions =
        schema.conditions.iter().filter(|(keyword, _)| matches!(*keyword, "anyOf" | "oneOf"));
    match unions.find(|(_, alternatives)| !alternatives.is_empty()) {
        // `null` need not satisfy an alternative.
        Some((_, alternatives)) if !schema.is(Flag::Nullable) => {
            alternatives.iter().map(|alternative| own.and(&constraints(alternative))).collect()
        }
        _ => vec![own],
    }
}

/// The types of a schema, apart from `nullable`.
pub(super) fn types(schema: &Schema) -> JsonTypes {
    if schema.is(Flag::IntOrString) {
        return JsonTypes::INTEGER.or(JsonTypes::STRING);
    }
    json_type(schema).map_or(JsonTypes::ANY, JsonTypes::from)
}

pub(super) fn json_type(schema: &Schema) -> Option<JsonType> {
    Some(match schema.ty? {
        "integer" => JsonType::Integer,
        "number" => JsonType::Number,
        "string" => JsonType::String,
        "boolean" => JsonType::Boolean,
        "array" => JsonType::Array,
        _ => JsonType::Object,
    })
}

/// The format of a schema, if it restricts values.
pub(super) fn checked_format(schema: &Schema) -> Option<ValueFormat> {
    let format = schema.format.as_ref()?.replace('-', "");
    match json_type(schema) {
        Some(JsonType::Integer) => (format == "int32").then_some(ValueFormat::Int32),
        Some(JsonType::Number) => (format == "float").then_some(ValueFormat::Float),
        _ => {
            let is_checked =
                FORMATS.split(' ').chain(UNCHECKED_FORMATS).any(|known| known == format);
            is_checked.then_some(ValueFormat::Kubernetes(format))
        }
    }
}

/// The number of one of the [`LIMITS`], as it is written.
pub(super) fn number(schema: &Schema, keyword: Keyword) -> Option<&Literal> {
    schema.limits.iter().find(|(own, _)| *own == keyword.name()).map(|(_, number)| number)
}

/// One of the [`LIMITS`], if the schema has it and it restricts values.
pub(super) fn limit(schema: &Schema, keyword: Keyword) -> Option<Constraint> {
    let value = Decimal::try_parse(&number(schema, keyword)?.to_json())?;
    let bound = |flag| Limit { value: value.clone(), is_exclusive: schema.is(flag) };
    let count = |integer: Option<i128>| {
        integer.map_or(u64::MAX, |it| u64::try_from(it.max(0)).unwrap_or(u64::MAX))
    };
    let least =
        || Some(count(Limit::inclusive(value.clone()).least_integer())).filter(|least| *least > 0);
    let most = || count(Limit::inclusive(value.clone()).greatest_integer());
    Some(match keyword {
        Keyword::Minimum => Constraint::Minimum(bound(Flag::ExclusiveMinimum)),
        Keyword::Maximum => Constraint::Maximum(bound(Flag::ExclusiveMaximum)),
        Keyword::MultipleOf => Constraint::MultipleOf(value),
        Keyword::MinLength => Constraint::MinLength(least()?),
        Keyword::MaxLength => Constraint::MaxLength(most()),
        Keyword::MinItems => Constraint::MinItems(least()?),
        Keyword::MaxItems => Constraint::MaxItems(most()),
        Keyword::MinProperties => Constraint::MinProperties(least()?),
        Keyword::MaxProperties => Constraint::MaxProperties(most()),
        _ => return None,
    })
}
