//! The fields and extensions of two versions of a message.

use std::collections::BTreeMap;

use counterpart_diff::verdict::{Breaks, Rule};
use prost_reflect::{FieldDescriptor, MessageDescriptor, Value};

use super::difference::{Difference, Effect, Subject};
use super::field::{Field, Label, pair_fields};
use super::reserved::{Member, Reserved};
use super::{Comparison, declared, field_types, reserved, rules, validation};
use crate::lower::{is_input_only, is_output_only};

pub(super) fn differences(
    comparison: &Comparison<'_>,
    old: &MessageDescriptor,
    new: &MessageDescriptor,
) -> Vec<Difference> {
    let before = Field::all_of(old, &comparison.old);
    let after = Field::all_of(new, &comparison.new);
    let pairs = pair_fields(&before, &after);
    let position = comparison.new.position(&new.parent_file(), new.path());
    let subject = Subject { noun: "message", name: new.full_name().to_owned(), position };
    let reserved =
        [Reserved::of_message(old, members(&before)), Reserved::of_message(new, members(&after))];

    let mut differences = Vec::new();
    for fields in &pairs.kept {
        differences.extend(of_field(comparison, *fields));
        differences.extend(oneof(*fields, &pairs.kept));
        differences.extend(declared::field_differences(comparison, [old, new], *fields));
        differences.extend(behaviors([old, new], *fields));
    }
    differences.extend(pairs.removed.iter().map(|field| removed(field, &reserved[1])));
    for field in &pairs.added {
        // The reuse of a reserved number has a sentence already.
        if !reserved[0].has_number(field.number.into()) || field.label == Label::Required {
            let mut difference =
                declared::added_event(comparison, old, field).unwrap_or_else(|| added(field));
            difference.is_new_input = comparison.new.input_types.contains(new.full_name())
                && new.get_field(field.number).is_some_and(|field| !is_output_only(&field));
            differences.push(difference);
        }
    }
    differences.extend(reserved::differences(&subject, &reserved));
    differences.extend(reserved::extension_ranges(&subject, [old, new]));
    differences.extend(validation::differences(comparison, &subject, [old, new], &pairs));
    differences
}

/// The differences of extensions, by the full name of the extended message in the old version.
pub(super) fn extension_differences(comparison: &Comparison<'_>) -> Vec<(String, Vec<Difference>)> {
    #[derive(Default)]
    struct Extended {
        old_name: String,
        old: Vec<Field>,
        new: Vec<Field>,
    }
    let mut by_message: BTreeMap<String, Extended> = BTreeMap::new();
    for extension in &comparison.old.extensions {
        let name = extension.containing_message().full_name().to_owned();
        let extended =
            by_message.entry(comparison.matching.new_name(&name).to_owned()).or_default();
        extended.old.push(Field::of_extension(extension, &comparison.old));
        extended.old_name = name;
    }
    for extension in &comparison.new.extensions {
        let extended =
            by_message.entry(extension.containing_message().full_name().to_owned()).or_default();
        extended.new.push(Field::of_extension(extension, &comparison.new));
    }
    let compare = |Extended { old_name, old, new }: Extended| {
        let pairs = pair_fields(&old, &new);
        let mut differences: Vec<_> =
            pairs.kept.iter().flat_map(|fields| of_field(comparison, *fields)).collect();
        for field in pairs.removed {
            let removed = numbered(field, &rules::EXTENSION_REMOVED, "was removed");
            // Options are not sent.
            let is_option = old_name.starts_with("google.protobuf.");
            differences.push(if is_option { removed.on_data(Effect::NONE) } else { removed });
        }
        differences.extend(pairs.added.into_iter().map(added));
        (old_name, differences)
    };
    by_message.into_values().map(compare).collect()
}

pub(super) fn subject_of(field: &Field) -> Subject {
    Subject { noun: "field", name: field.full_name.clone(), position: field.position }
}

fn members(fields: &[Field]) -> Vec<Member> {
    let member = |field: &Field| Member {
        number: field.number.into(),
        name: field.name.clone(),
        subject: subject_of(field),
    };
    fields.iter().map(member).collect()
}

fn numbered(field: &Field, rule: &'static Rule, predicate: &str) -> Difference {
    subject_of(field).is(rule, format!("= {} {predicate}", field.number)).values(field.number, "")
}

fn added(field: &Field) -> Difference {
    if field.label == Label::Required {
        numbered(field, &rules::REQUIRED_ADDED, "was added as a `required` field").only_forward()
    } else {
        numbered(field, &rules::FIELD_ADDED, "was added")
    }
}

fn removed(field: &Field, reserved: &Reserved) -> Difference {
    let has_number = reserved.has_number(field.number.into());
    let has_name = reserved.has_name(&field.name);
    let json = if has_name { Breaks::NOTHING } else { Breaks::JSON };
    match (has_number, has_name) {
        (false, _) => {
            numbered(field, &rules::FIELD_REMOVED, "was removed without reserving its number")
                .on_data(Effect::both_ways(Breaks::BINARY.and(json)))
        }
        _ if field.label == Label::Required => {
            let effect =
                Effect { forward: json, ..Effect::both_ways(Breaks::BINARY.and(Breaks::JSON)) };
            numbered(
                field,
                &rules::REQUIRED_REMOVED,
                "was removed, but the old version marks it `required`",
            )
            .on_data(effect)
        }
        (true, false) => numbered(
            field,
            &rules::FIELD_NAME_FREED,
            "was removed; its number is reserved, but not its name",
        ),
        (true, true) => {
            numbered(field, &rules::FIELD_RETIRED, "was removed; its number and name are reserved")
        }
    }
}

fn of_field(comparison: &Comparison<'_>, fields @ [old, new]: [&Field; 2]) -> Vec<Difference> {
    let subject = subject_of(new);
    let mut differences = Vec::new();
    differences.extend(subject.changed(
        &rules::FIELD_RENUMBERED,
        "number",
        [old.number, new.number],
    ));
    if old.name == new.name {
        differences.extend(subject.changed(
            &rules::JSON_NAME_CHANGED,
            "JSON name",
            [&old.json_name, &new.json_name],
        ));
    } else {
        // An unchanged `json_name` does not help: parsers also accept the name, and some programs
        // write it.
        let renamed = subject
            .is(&rules::FIELD_RENAMED, format!("= {} was renamed from `{}`", new.number, old.name));
        differences.push(renamed.values(&old.name, &new.name));
    }
    let retyped = field_types::difference(comparison, &subject, fields);
    let is_retyped = retyped.is_some();
    differences.extend(retyped);
    differences.extend(label(&subject, fields));
    differences.extend(default(&subject, fields));
    if !is_retyped && old.label == new.label {
        differences.extend(subject.became(
            &rules::PACKING_CHANGED,
            "packed",
            [old.is_packed, new.is_packed],
        ));
    }
    differences.extend(subject.became(
        &rules::DEPRECATION_CHANGED,
        "deprecated",
        [old.is_deprecated, new.is_deprecated],
    ));
    differences
}

fn behaviors([before, after]: [&MessageDescriptor; 2], [old, new]: [&Field; 2]) -> Vec<Difference> {
    let descriptors = [before.get_field(old.number), after.get_field(new.number)];
    let has = |test: fn(&FieldDescriptor) -> bool| {
        descriptors.each_ref().map(|field| field.as_ref().is_some_and(test))
    };
    // A server clears a newly marked field in the direction that loses it.
    let marks = [
        ("`OUTPUT_ONLY`", has(is_output_only), Difference::only_forward as fn(_) -> _),
        ("`INPUT_ONLY`", has(is_input_only), Difference::only_backward),
    ];

    let subject = subject_of(new);
    let changes = marks.into_iter().filter_map(|(name, states @ [_, is_marked], in_direction)| {
        if is_marked {
            subject.became(&rules::BEHAVIOR_ADDED, name, states).map(in_direction)
        } else {
            subject.became(&rules::BEHAVIOR_REMOVED, name, states).map(Difference::unprotecting)
        }
    });
    changes.collect()
}

fn label(subject: &Subject, [old, new]: [&Field; 2]) -> Option<Difference> {
    if old.label == new.label {
        return None;
    }
    if !old.label.is_single() || !new.label.is_single() {
        return Some(cardinality(subject, [old.label, new.label]));
    }
    match (old.label, new.label) {
        (_, Label::Required) => {
            Some(subject.is(&rules::REQUIRED_ADDED, "is now `required`").only_forward())
        }
        (Label::Required, _) => {
            Some(subject.is(&rules::REQUIRED_REMOVED, "is no longer `required`").only_backward())
        }
        // Messages and the fields of a `oneof` always have presence, so their change implies this
        // one.
        _ if old.oneof != new.oneof
            || old.kind.as_message().or(new.kind.as_message()).is_some() =>
        {
            None
        }
        _ => subject.became(
            &rules::PRESENCE_CHANGED,
            "optional",
            [old, new].map(|one| one.label == Label::Optional),
        ),
    }
}

fn cardinality(subject: &Subject, labels @ [old, new]: [Label; 2]) -> Difference {
    // In the binary format, a list can read a single value and the entries of a map. The reverse
    // loses values.
    let misread = |reader: Label| match reader {
        Label::List => Breaks::JSON,
        _ => Breaks::JSON.and(Breaks::BINARY),
    };
    let effect = Effect { forward: misread(new), backward: misread(old), always: Breaks::NOTHING };
    let [from, to] = labels.map(|label| match label {
        Label::List => "a list",
        Label::Map => "a map",
        _ => "a single value",
    });
    subject
        .is(&rules::CARDINALITY_CHANGED, format!("changed from {from} to {to}"))
        .values(from, to)
        .on_data(effect)
}

fn default(subject: &Subject, [old, new]: [&Field; 2]) -> Option<Difference> {
    let before = default_text(old)?;
    let after = default_text(new)?;
    let is_zero = |text: &str| ["0", "false", "\"\""].contains(&text);
    if is_zero(&before) && is_zero(&after) {
        return None;
    }
    subject.changed(&rules::DEFAULT_CHANGED, "default", [before, after])
}

/// A form that is the same for all types that can hold the value. An enum has its number, so
/// renaming a value has no effect.
fn default_text(field: &Field) -> Option<String> {
    Some(match &field.default {
        Value::Bool(value) => value.to_string(),
        Value::I32(value) | Value::EnumNumber(value) => value.to_string(),
        Value::I64(value) => value.to_string(),
        Value::U32(value) => value.to_string(),
        Value::U64(value) => value.to_string(),
        Value::F32(value) => value.to_string(),
        Value::F64(value) => value.to_string(),
        Value::String(text) => format!("\"{}\"", text.as_bytes().escape_ascii()),
        Value::Bytes(bytes) => format!("\"{}\"", bytes.escape_ascii()),
        Value::Message(_) | Value::List(_) | Value::Map(_) => return None,
    })
}

/// Data only depends on the fields that exclude each other, not on the name of their `oneof`.
fn oneof([old, new]: [&Field; 2], kept: &[[&Field; 2]]) -> Option<Difference> {
    let predicate = match (&old.oneof, &new.oneof) {
        (Some(from), Some(to)) if from != to => format!("moved from oneof `{from}` to `{to}`"),
        (Some(from), None) => format!("moved out of oneof `{from}`"),
        (None, Some(to)) => format!("moved into oneof `{to}`"),
        _ => return None,
    };
    let excludes = |one: &Field, other: &Field| one.oneof.is_some() && one.oneof == other.oneof;
    let mut effect = Effect::NONE;
    for [before, after] in kept.iter().filter(|[other, _]| other.number != old.number) {
        match (excludes(old, before), excludes(new, after)) {
            (false, true) => effect.forward = Breaks::BINARY.and(Breaks::JSON),
            (true, false) => effect.backward = Breaks::BINARY.and(Breaks::JSON),
            _ => {}
        }
    }
    let rule = if effect == Effect::NONE { &rules::ONEOF_RENAMED } else { &rules::ONEOF_CHANGED };
    let [from, to] = [old, new].map(|field| field.oneof.as_deref().unwrap_or_default());
    Some(subject_of(new).is(rule, predicate).values(from, to).on_data(effect))
}
