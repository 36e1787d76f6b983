//! Combines the encoded body of a request with the fields from its path and its query.

use prost_reflect::{FieldDescriptor, OneofDescriptor};

use crate::wire::{OpenRecord, Records};

/// Appends the records of both. `bound` has the fields that lead to each variable of the path.
///
/// Merely appending the parameters would not replace a value of the body with a default, which has
/// no record.
pub(super) fn merge(
    body: &[u8],
    parameters: &[u8],
    bound: &[&[FieldDescriptor]],
    out: &mut Vec<u8>,
) {
    let through = |number: u32| {
        let steps = bound.iter().filter_map(|fields| fields.split_first());
        steps.filter(move |(field, _)| field.number() == number)
    };
    for record in Records::trusted(body) {
        if through(record.number).next().is_none() {
            out.extend_from_slice(record.bytes);
        }
    }

    for record in Records::trusted(parameters) {
        let inner: Vec<_> = through(record.number).map(|(_, inner)| inner).collect();
        let has_inner_variables = inner.iter().all(|fields| !fields.is_empty());
        match (through(record.number).next(), record.content.message()) {
            (Some((field, _)), Ok(nested)) if has_inner_variables => {
                let open = OpenRecord::of(field, out);
                merge(nested_message(body, field), nested, &inner, out);
                open.close(out);
            }
            _ => out.extend_from_slice(record.bytes),
        }
    }
}

/// The first `oneof` along the fields in which the body sets another member.
pub(super) fn occupied_oneof(body: &[u8], fields: &[FieldDescriptor]) -> Option<OneofDescriptor> {
    let (field, inner) = fields.split_first().filter(|_| !body.is_empty())?;
    let is_set = |member: FieldDescriptor| {
        Records::trusted(body).any(|record| record.number == member.number())
    };
    if let Some(oneof) = field.containing_oneof()
        && oneof.fields().filter(|other| other != field).any(is_set)
    {
        return Some(oneof);
    }
    if inner.is_empty() { None } else { occupied_oneof(nested_message(body, field), inner) }
}

/// The record of the last of the fields, each of which is inside the one before.
pub(super) fn record_at<'m>(message: &'m [u8], fields: &[FieldDescriptor]) -> Option<&'m [u8]> {
    let (last, outer) = fields.split_last()?;
    let inner = outer.iter().fold(message, nested_message);
    let record = Records::trusted(inner).find(|record| record.number == last.number());
    record.map(|record| record.bytes)
}

fn nested_message<'b>(body: &'b [u8], field: &FieldDescriptor) -> &'b [u8] {
    let record = Records::trusted(body).find(|record| record.number == field.number());
    record.and_then(|record| record.content.message().ok()).unwrap_or_default()
}
