//! `google.api.field_behavior = REQUIRED`, as AIP-203 defines it.
//!
//! The option is documentation in most APIs, so it is enforced only where that cannot reject a
//! legitimate request.

use counterpart_model::rpc::{
    Cardinality, Field, FieldKind, Message, MessageRules, Nested, Requirement, Scalar,
};
use prost_reflect::{FieldDescriptor, MessageDescriptor, Value};

use super::findings::{Findings, Gap};
use crate::options::option_value;

/// Values of `google.api.FieldBehavior`.
pub(super) const REQUIRED: i32 = 2;
const OUTPUT_ONLY: i32 = 3;
const INPUT_ONLY: i32 = 4;

pub(super) struct Behavior<'a> {
    pub(super) message: &'a Message,
    pub(super) descriptor: &'a MessageDescriptor,
    /// A method receives a stream of this message.
    pub(super) is_streamed: bool,
}

impl Behavior<'_> {
    pub(super) fn add_to(&self, rules: &mut MessageRules, findings: &mut Findings) {
        let is_update = self.message.fields.iter().any(is_update_mask);
        for (index, field) in self.message.fields.iter().enumerate() {
            let own = rules.fields.entry(index).or_default();
            // A server ignores what a request has in such a field.
            if is_update || self.has(field, OUTPUT_ONLY) {
                for nested in
                    [&mut own.value.nested, &mut own.elements.nested].into_iter().flatten()
                {
                    *nested = Nested::Partial;
                }
            }
            if !self.is_required(field) || own.required.is_some() {
                continue;
            }
            match (self.gap(field), field.oneof) {
                (Some(gap), _) => findings.gap(gap, field.origin.span),
                (None, Some(oneof)) => {
                    _ = rules.required_oneofs.entry(oneof).or_insert(Requirement::UnlessPartial);
                }
                (None, None) => own.required = Some(Requirement::UnlessPartial),
            }
        }
    }

    fn is_required(&self, field: &Field) -> bool {
        let can_be_unset = field.cardinality != Cardinality::Required;
        (field.required || self.has(field, REQUIRED))
            && !self.has(field, OUTPUT_ONLY)
            && can_be_unset
    }

    /// The reason why a required field may be unset.
    fn gap(&self, field: &Field) -> Option<Gap> {
        if self.is_streamed && !field.required && mentions_first_message(field) {
            return Some(Gap::FirstMessage);
        }
        if field.oneof.is_some() {
            let mut members = self.message.fields.iter().filter(|other| other.oneof == field.oneof);
            return (!members.all(|member| self.is_required(member))).then_some(Gap::Alternative);
        }
        (field.cardinality == Cardinality::Implicit && self.zero_is_a_value(field))
            .then_some(Gap::Zero)
    }

    fn zero_is_a_value(&self, field: &Field) -> bool {
        match field.kind {
            FieldKind::Message(_) | FieldKind::Scalar(Scalar::String | Scalar::Bytes) => false,
            FieldKind::Scalar(_) => true,
            FieldKind::Enum(_) => {
                let kind = self.descriptor.get_field(field.number).map(|field| field.kind());
                let zero = kind.and_then(|kind| kind.as_enum()?.get_value(0));
                !zero.is_some_and(|zero| zero.name().to_uppercase().contains("UNSPECIFIED"))
            }
        }
    }

    fn has(&self, field: &Field, behavior: i32) -> bool {
        self.descriptor.get_field(field.number).is_some_and(|field| has_behavior(&field, behavior))
    }
}

pub(crate) fn is_output_only(field: &FieldDescriptor) -> bool {
    has_behavior(field, OUTPUT_ONLY)
}

pub(crate) fn is_input_only(field: &FieldDescriptor) -> bool {
    has_behavior(field, INPUT_ONLY)
}

pub(super) fn has_behavior(field: &FieldDescriptor, behavior: i32) -> bool {
    let options = field.options();
    let all = option_value(&options, "google.api.field_behavior").and_then(Value::as_list);
    all.is_some_and(|all| all.contains(&Value::EnumNumber(behavior)))
}

/// AIP-134 names it `update_mask`, but other names are common. AIP-157's `read_mask` concerns the
/// response.
fn is_update_mask(field: &Field) -> bool {
    matches!(&field.kind, FieldKind::Message(name) if name.wire == "google.protobuf.FieldMask")
        && !field.name.wire.split('_').any(|word| word == "read")
}

/// Pub/Sub's `StreamingPull` requires `subscription` in the first request and forbids it later.
/// Only its comment says so.
fn mentions_first_message(field: &Field) -> bool {
    let comment =
        field.docs.description.as_deref().unwrap_or_default().to_lowercase().replace('\n', " ");
    ["first request", "first message", "initial request"]
        .iter()
        .any(|words| comment.contains(words))
}
