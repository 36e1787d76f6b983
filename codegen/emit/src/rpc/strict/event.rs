//! A strict service's `events` module: events from long-running operations, and their senders.

use std::collections::BTreeSet;

use counterpart_model::rpc::{Events, Output, StrictService};

use super::{Input, ServiceFolder, print_feature_gate, rust_type, sheet};
use crate::options::File;
use crate::print::docs::{Paragraphs, one_line};
use crate::print::{NO_WRAP, Sheet, template};

/// Returns `None` if no method streams events.
pub(super) fn event_file(input: Input<'_>, folder: &ServiceFolder<'_>) -> Option<File> {
    let all = distinct_events(folder.service);
    if all.is_empty() {
        return None;
    }
    let mut sheet =
        sheet(input, "Events from long-running operations, and the types that send them.");
    folder.print_uses(&[], &["types"], &mut sheet);
    for events in all.iter().filter(|events| !is_declared_before(input, folder, events)) {
        print_shape(input, events, &mut sheet);
    }
    if input.options.sides.server() {
        for events in &all {
            print_sender(input, events, &mut sheet);
        }
    }
    Some(folder.file(input, "events.rs", sheet))
}

/// Returns true if an earlier service has the same events, whose shape is then declared there.
fn is_declared_before(input: Input<'_>, folder: &ServiceFolder<'_>, own: &Events) -> bool {
    let earlier = folder.earlier(input);
    earlier.flat_map(distinct_events).any(|events| events.message == own.message)
}

fn distinct_events(service: &StrictService) -> Vec<&Events> {
    let mut seen = BTreeSet::new();
    let all = service.methods.iter().filter_map(|method| match &method.output {
        Output::Events(events) => Some(&**events),
        Output::One(_) | Output::Stream(_) => None,
    });
    all.filter(|events| seen.insert(&events.message.wire)).collect()
}

/// Prints the `event!` call, which tells the runtime about an event message's fields.
fn print_shape(input: Input<'_>, events: &Events, sheet: &mut Sheet) {
    let message = rust_type::message(&events.message);
    let head = &events.head.member.rust;
    let head_type = rust_type::message(&events.head.message);
    let sequence = &events.head.sequence.rust;
    let timestamp = &events.head.at.rust;
    let oneof = &events.member.rust;
    let oneof_type = &events.kind;
    let done_variant = &events.done.variant;
    let done_type = rust_type::event(input.contract, &events.message.wire, &events.done);

    sheet.blank();
    template!(
        sheet,
        "
        counterpart_grpc::event! {{
            {message} {{
                {head}: {head_type} {{ {sequence}, {timestamp} }},{NO_WRAP}
                {oneof}: types::{oneof_type},
                done {done_variant}({done_type})
            }}
        }}
        "
    );
}

fn print_sender(input: Input<'_>, events: &Events, sheet: &mut Sheet) {
    let Events { sender, kind: oneof_type, .. } = events;
    let message = rust_type::message(&events.message);
    let short_name = one_line(events.message.wire.rsplit('.').next().unwrap_or_default());

    sheet.blank();
    template!(
        sheet,
        "
        {cfg}
        counterpart_grpc::event_sender! {{
            /// Sends events for `{short_name}`. The final event is sent when the handler returns.
            {sender} of {message}, types::{oneof_type} {{
                {methods}
            }}
        }}
        ",
        cfg => print_feature_gate(input, "server", sheet),
        methods => print_sender_methods(input, events, sheet),
    );
}

/// Prints entries such as `started Started(types::Started),`.
fn print_sender_methods(input: Input<'_>, events: &Events, sheet: &mut Sheet) {
    for event in &events.variants {
        let method = &event.name.rust;
        let variant = &event.variant;
        let ty = rust_type::event(input.contract, &events.message.wire, event);
        let default_docs = format!("Sends the `{}` event.", event.name.wire);

        sheet.docs(&Paragraphs::of_or(&event.docs, default_docs));
        sheet.line(format!("{method} {variant}({ty}),"));
    }
}
