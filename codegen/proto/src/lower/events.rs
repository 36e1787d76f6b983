//! Event messages of long-running methods. Their fields are recognised by name and type.

use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use counterpart_model::Name;
use counterpart_model::rpc::{EventVariant, Events, FieldKind, Head};
use prost_reflect::{Kind, MessageDescriptor};

use super::{Lowering, types};
use crate::compile::is_own;
use crate::name;

/// Returns the parts of an event message, or a list of what is missing.
pub(super) fn lower(
    lowering: &Lowering<'_>,
    message: &MessageDescriptor,
    place: Span,
    diagnostics: &mut Diagnostics,
) -> Option<Events> {
    let mut lacks = Vec::new();
    let head = head(lowering, message);
    if head.is_none() {
        lacks.push(
            "a message field `head` with `uint64 sequence` and `google.protobuf.Timestamp at`",
        );
    }
    let happened = happened(lowering, message);
    let find = |name: &str| {
        let field = happened
            .iter()
            .flat_map(|(_, variants)| variants)
            .find(|variant| variant.name.wire == name);
        field.filter(|variant| matches!(variant.kind, FieldKind::Message(_)))
    };
    let started = find("started");
    let done = find("done");
    if happened.is_none() {
        lacks.push("one `oneof` with the events");
    } else {
        lacks.extend(started.is_none().then_some("a message field `started` in its `oneof`"));
        lacks.extend(done.is_none().then_some("a message field `done` in its `oneof`"));
    }
    if !lacks.is_empty() {
        let text = format!("`{}` is not a valid event message", message.full_name());
        let mut diagnostic =
            Diagnostic::error(codes::proto::EVENT_SHAPE, text).at(place, "event stream");
        if is_own(message.parent_file().name()) {
            let places = lowering.places(&message.parent_file());
            diagnostic =
                diagnostic.at(places.span_of(message.path(), message.name()), "this message");
        }
        diagnostics.push(diagnostic.help(format!("add {}", lacks.join(", "))));
        return None;
    }

    let (oneof, variants) = happened.as_ref()?;
    let before = variants.iter().filter(|variant| variant.name.wire != "done");
    Some(Events {
        message: lowering.message_name(message),
        sender: format!("{}Sender", name::pascal(message.name())),
        head: head?,
        member: oneof.name.clone(),
        kind: oneof.rust.clone(),
        variants: before.cloned().collect(),
        done: done?.clone(),
    })
}

/// The `oneof` of the message, which must be the only one, and its fields.
fn happened(
    lowering: &Lowering<'_>,
    message: &MessageDescriptor,
) -> Option<(counterpart_model::rpc::Oneof, Vec<EventVariant>)> {
    let mut oneofs = types::written_oneofs(message);
    let (oneof, None) = (oneofs.next()?, oneofs.next()) else { return None };
    let places = lowering.places(&message.parent_file());
    let variants = oneof.fields().map(|field| EventVariant {
        name: Name::new(field.name(), name::snake(field.name())),
        variant: name::pascal(field.name()),
        kind: types::lower_kind(lowering, &field.kind()),
        docs: places.docs(field.path()),
    });
    let variants = variants.collect();
    Some((types::lower_oneof(lowering, message, &oneof), variants))
}

fn head(lowering: &Lowering<'_>, message: &MessageDescriptor) -> Option<Head> {
    let head = types::plain_kind(message, "head")?.as_message()?.clone();
    types::plain_kind(&head, "sequence").filter(|kind| *kind == Kind::Uint64)?;
    types::plain_kind(&head, "at")
        .filter(|kind| types::is_message(kind, "google.protobuf.Timestamp"))?;

    let member = |wire: &str| Name::new(wire, name::snake(wire));
    Some(Head {
        member: member("head"),
        message: lowering.message_name(&head),
        sequence: member("sequence"),
        at: member("at"),
    })
}
