//! Validation rules of two versions of a message.
//!
//! A server refuses requests that violate them, and responses are not validated. So only a narrower
//! rule in a request hurts callers.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::rpc::{
    FieldKind, FieldRules, Literal, Message, MessageRules, Nested, Requirement, Rule, ValueRules,
};
use prost_reflect::MessageDescriptor;

use super::difference::{Difference, Subject, label};
use super::field::{Field, Label, Pairs};
use super::fields::subject_of;
use super::version::Version;
use super::{Comparison, rules};

/// The demands on a field or message, by a key that is the same for comparable ones, such as `gt`
/// and `gte`.
type Demands = BTreeMap<String, Demand>;

struct Demand {
    /// "rule `string.min_len = 3`"
    text: String,
    strength: Strength,
}

enum Strength {
    /// Any other form of the demand may refuse values that this one accepts.
    Unordered,
    /// A larger rank refuses more.
    Rank(u8),
    /// A bound, and whether it excludes its own value. `Greater` if a larger one refuses more.
    Bound {
        limit: Literal,
        is_exclusive: bool,
        stricter: Ordering,
    },
    Allowed(BTreeSet<String>),
    Refused(BTreeSet<String>),
    /// It suspends other demands, so its absence refuses more.
    Exemption,
}

pub(super) fn differences(
    comparison: &Comparison<'_>,
    subject: &Subject,
    [old, new]: [&MessageDescriptor; 2],
    pairs: &Pairs<'_>,
) -> Vec<Difference> {
    let Some(new) = Validated::new(&comparison.new, new) else { return Vec::new() };
    // A message that is not generated, such as `google.protobuf.Empty`, has no rules.
    let old = Validated::new(&comparison.old, old);
    let demands = old.as_ref().map_or_default(|old| old.of_message(pairs));
    let mut differences = compare(subject, &demands, &new.of_message(pairs));
    for [before, after] in &pairs.kept {
        let demands = old.as_ref().map_or_default(|old| old.of_field(before));
        differences.extend(compare(&subject_of(after), &demands, &new.of_field(after)));
        let lost_presence = before.label == Label::Optional && after.label == Label::Implicit;
        let had_value =
            old.as_ref().is_some_and(|old| old.is_required(before) && old.refuses_zero(before));
        if lost_presence && !had_value && new.refuses_absence(after) {
            let predicate =
                "no longer tracks presence, so its rules reject both unset and zero values";
            differences
                .push(subject_of(after).is(&rules::VALIDATION_NARROWED, predicate).only_forward());
        }
    }
    for added in &pairs.added {
        if new.refuses_absence(added) {
            let predicate = "was added, and its rules reject messages that omit it";
            differences
                .push(subject_of(added).is(&rules::VALIDATION_NARROWED, predicate).only_forward());
        }
    }
    differences
}

fn compare(subject: &Subject, old: &Demands, new: &Demands) -> Vec<Difference> {
    let keys: BTreeSet<&String> = old.keys().chain(new.keys()).collect();
    let describe = |key: &String| {
        let before = old.get(key);
        let after = new.get(key);
        let (is_narrower, clause) = match (before, after) {
            (Some(before), Some(after)) if before.text != after.text => (
                after.strength.refuses_more_than(&before.strength),
                format!("{} changed to {}", label(&before.text), label(&after.text)),
            ),
            (Some(gone), None) => (
                matches!(gone.strength, Strength::Exemption),
                format!("{} was removed", label(&gone.text)),
            ),
            (None, Some(come)) => (
                !matches!(come.strength, Strength::Exemption),
                format!("{} was added", label(&come.text)),
            ),
            _ => return None,
        };
        let rule =
            if is_narrower { &rules::VALIDATION_NARROWED } else { &rules::VALIDATION_WIDENED };
        let [from, to] = [before, after].map(|demand| demand.map_or("", |demand| &demand.text));
        Some(subject.has(rule, clause).values(from, to).only_forward())
    };
    keys.into_iter().filter_map(describe).collect()
}

impl Strength {
    fn refuses_more_than(&self, old: &Self) -> bool {
        match (old, self) {
            (Self::Rank(old), Self::Rank(new)) => new > old,
            (Self::Allowed(old), Self::Allowed(new)) => !old.is_subset(new),
            (Self::Refused(old), Self::Refused(new)) => !new.is_subset(old),
            (
                Self::Bound { limit: from, is_exclusive: was_exclusive, .. },
                Self::Bound { limit, is_exclusive, stricter },
            ) => {
                if let (Literal::Integer(from), Literal::Integer(to)) = (from, limit) {
                    // `gt: 0` and `gte: 1` are the same.
                    let inclusive = |limit: i128, is_exclusive: bool| {
                        limit + *stricter as i128 * i128::from(is_exclusive)
                    };
                    return inclusive(*to, *is_exclusive).cmp(&inclusive(*from, *was_exclusive))
                        == *stricter;
                }
                match order(limit, from) {
                    Some(Ordering::Equal) => *is_exclusive && !was_exclusive,
                    Some(direction) => direction == *stricter,
                    None => true,
                }
            }
            _ => true,
        }
    }
}

fn order(one: &Literal, other: &Literal) -> Option<Ordering> {
    match (one, other) {
        (Literal::Integer(one), Literal::Integer(other)) => Some(one.cmp(other)),
        (Literal::Float(one), Literal::Float(other)) => one.partial_cmp(other),
        (Literal::Double(one), Literal::Double(other)) => one.partial_cmp(other),
        (
            Literal::Duration { seconds, nanos },
            Literal::Duration { seconds: other, nanos: other_nanos },
        )
        | (
            Literal::Timestamp { seconds, nanos },
            Literal::Timestamp { seconds: other, nanos: other_nanos },
        ) => Some((seconds, nanos).cmp(&(other, other_nanos))),
        _ => None,
    }
}

/// A generated message with its rules.
struct Validated<'a> {
    version: &'a Version<'a>,
    message: &'a Message,
    rules: Option<&'a MessageRules>,
}

impl<'a> Validated<'a> {
    fn new(version: &'a Version<'a>, descriptor: &MessageDescriptor) -> Option<Self> {
        let message = *version.messages.get(descriptor.full_name())?;
        Some(Self {
            version,
            message,
            rules: version.contract.rules.messages.get(descriptor.full_name()),
        })
    }

    fn rules_of(&self, field: &Field) -> Option<&'a FieldRules> {
        let index =
            self.message.fields.iter().position(|lowered| lowered.number == field.number)?;
        self.rules?.fields.get(&index)
    }

    /// The rules of an unset field without presence apply to its zero value.
    fn refuses_absence(&self, field: &Field) -> bool {
        self.is_required(field) || (field.label != Label::Optional && self.refuses_zero(field))
    }

    fn is_required(&self, field: &Field) -> bool {
        self.rules_of(field).is_some_and(|rules| rules.required.is_some())
    }

    fn refuses_zero(&self, field: &Field) -> bool {
        let rules = self.rules_of(field);
        let has_expression = self.version.contract.rules.expressions.contains_key(&field.full_name);
        let has_rule = rules.is_some_and(|rules| !rules.value.rules.iter().all(accepts_zero));
        (has_expression || has_rule) && !rules.is_some_and(|rules| rules.value.skip_zero)
    }

    fn expressions(&self, owner: &str) -> Demands {
        let expressions = self.version.contract.rules.expressions.get(owner).into_iter().flatten();
        expressions.map(|expression| unordered(format!("CEL rule `{expression}`"))).collect()
    }

    fn of_message(&self, pairs: &Pairs<'_>) -> Demands {
        let mut demands = self.expressions(&self.message.name.wire);
        let Some(MessageRules { required_oneofs, exclusive, fields: _, expressions: _ }) =
            self.rules
        else {
            return demands;
        };
        for (oneof, requirement) in required_oneofs
            .iter()
            .filter_map(|(at, one)| Some((self.message.oneofs.get(*at)?, one)))
        {
            let name = &oneof.name.wire;
            demands.insert(
                format!("oneof {name}"),
                required(*requirement, &format!(" of the oneof `{name}`")),
            );
        }
        for rule in exclusive {
            let fields = || rule.fields.iter().filter_map(|index| self.message.fields.get(*index));
            let names: BTreeSet<String> =
                fields().map(|field| format!("`{}`", field.name.wire)).collect();
            let count = if rule.required { "exactly" } else { "at most" };
            let text = format!(
                "the rule \"{count} one of {}\"",
                names.into_iter().collect::<Vec<_>>().join(", ")
            );
            // Old callers do not set new fields, so these may join the rule.
            let is_new = |name: &str| pairs.added.iter().any(|added| added.name == name);
            let known: BTreeSet<&str> = fields()
                .map(|field| field.name.wire.as_str())
                .filter(|name| !is_new(name))
                .collect();
            demands.insert(
                format!("one of {known:?}"),
                Demand { text, strength: Strength::Rank(rule.required.into()) },
            );
        }
        demands
    }

    fn of_field(&self, field: &Field) -> Demands {
        let mut demands = self.expressions(&field.full_name);
        let rules = self.rules_of(field);
        let lowered = self.message.fields.iter().find(|lowered| lowered.number == field.number);
        let has_inner_rules = lowered.is_some_and(
            |one| matches!(&one.kind, FieldKind::Message(inner) if self.version.contract.has_rules(&inner.wire)),
        );
        // The rules of the inner message are compared there. Here it only counts whether they
        // apply.
        let exemption = match rules.and_then(|rules| rules.value.nested.or(rules.elements.nested)) {
            None if has_inner_rules => Some("the exemption from the rules of its message"),
            Some(Nested::Partial) => Some("the exemption from the required fields of its message"),
            _ => None,
        };
        demands.extend(exemption.map(|text| {
            (text.to_owned(), Demand { text: text.to_owned(), strength: Strength::Exemption })
        }));
        let Some(FieldRules { required: requirement, value, keys, elements, is_group: _ }) = rules
        else {
            return demands;
        };
        demands.extend(
            requirement.map(|requirement| ("required".to_owned(), required(requirement, ""))),
        );
        for (kind, rules) in [("rule", value), ("key rule", keys), ("element rule", elements)] {
            add_value_rules(kind, rules, &mut demands);
        }
        demands
    }
}

fn required(requirement: Requirement, owner: &str) -> Demand {
    let (option, rank) =
        if requirement == Requirement::Always { ("required", 1) } else { ("REQUIRED", 0) };
    Demand { text: format!("rule `{option}`{owner}"), strength: Strength::Rank(rank) }
}

fn unordered(text: String) -> (String, Demand) {
    (text.clone(), Demand { text, strength: Strength::Unordered })
}

fn add_value_rules(
    kind: &str,
    ValueRules { skip_zero, rules, nested: _, expressions: _ }: &ValueRules,
    demands: &mut Demands,
) {
    if *skip_zero {
        let text = format!("{kind} `ignore`");
        demands.insert(text.clone(), Demand { text, strength: Strength::Exemption });
    }
    for Rule { name, arguments, group: _ } in rules {
        let mut add = |name: &str, argument: Option<&Literal>| {
            let (key, strength) = strength(name, argument);
            let text = match (&strength, argument) {
                (Strength::Allowed(values) | Strength::Refused(values), _) => {
                    format!(
                        "{kind} `{name} = [{}]`",
                        values.iter().cloned().collect::<Vec<_>>().join(", ")
                    )
                }
                (_, Some(argument)) => format!("{kind} `{name} = {argument:#}`"),
                (_, None) => format!("{kind} `{name}`"),
            };
            demands.insert(format!("{kind} {key}"), Demand { text, strength });
        };
        match (name.split_once('_'), arguments.as_slice()) {
            (Some((lower, upper)), [low, high])
                if order(low, high).is_some_and(Ordering::is_le) =>
            {
                add(lower, Some(low));
                add(upper, Some(high));
            }
            // Swapped bounds allow the values outside of them.
            (_, [_, _]) => add(name, Some(&Literal::List(arguments.clone()))),
            _ => add(name, arguments.first()),
        }
    }
}

fn strength<'n>(name: &'n str, argument: Option<&Literal>) -> (&'n str, Strength) {
    let Some(argument) = argument else { return (name, Strength::Unordered) };
    let bound = |is_exclusive, stricter| Strength::Bound {
        limit: argument.clone(),
        is_exclusive,
        stricter,
    };
    let items = |items: &[Literal]| items.iter().map(ToString::to_string).collect();
    match (name, argument) {
        ("gt" | "gte", _) => ("lower bound", bound(name == "gt", Ordering::Greater)),
        ("lt" | "lte", _) => ("upper bound", bound(name == "lt", Ordering::Less)),
        // The argument of `defined_only` is the list of the numbers of the enum.
        ("in" | "defined_only", Literal::List(values)) => (name, Strength::Allowed(items(values))),
        ("not_in", Literal::List(values)) => (name, Strength::Refused(items(values))),
        _ if name.starts_with("min_") => (name, bound(false, Ordering::Greater)),
        _ if name.starts_with("max_") || name == "within" => (name, bound(false, Ordering::Less)),
        _ => (name, Strength::Unordered),
    }
}

/// Returns true if a rule is known to accept zero, the empty string or the empty list.
pub(crate) fn accepts_zero(Rule { name, arguments, group: _ }: &Rule) -> bool {
    let sign = |literal: &Literal| match literal {
        Literal::Integer(value) => Some(value.cmp(&0)),
        Literal::Float(value) => value.partial_cmp(&0.0),
        Literal::Double(value) => value.partial_cmp(&0.0),
        Literal::Bool(value) => Some(value.cmp(&false)),
        Literal::Text(text) => Some(text.len().cmp(&0)),
        Literal::Bytes(bytes) => Some(bytes.len().cmp(&0)),
        _ => None,
    };
    let is_zero = |literal: &Literal| sign(literal) == Some(Ordering::Equal);
    let allows = |(bound, limit): (&str, &Literal)| {
        sign(limit).is_some_and(|sign| match bound {
            "gt" => sign.is_lt(),
            "gte" => sign.is_le(),
            "lt" => sign.is_gt(),
            _ => sign.is_ge(),
        })
    };
    match (*name, arguments.as_slice()) {
        ("defined_only" | "unique" | "finite" | "not_contains", _) => true,
        ("in", [Literal::List(values)]) => values.iter().any(is_zero),
        ("not_in", [Literal::List(values)]) => !values.iter().any(is_zero),
        _ if name.starts_with("max_") => true,
        _ if name.starts_with("gt") || name.starts_with("lt") => {
            name.split('_').zip(arguments).all(allows)
        }
        (_, [argument]) => is_zero(argument),
        _ => false,
    }
}
