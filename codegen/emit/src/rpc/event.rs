//! The module `events`: events of long operations, and types that send them.

use std::collections::BTreeSet;

use counterpart_model::rpc::{Events, Output, Service};

use super::Input;
use super::folder::{ServiceFolder, feature_gate, sheet};
use super::rust_type;
use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;

/// The file, if there are events.
pub(super) fn event_file(input: Input<'_>, folder: &ServiceFolder<'_>) -> Option<File> {
    let all = events(folder.service);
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
    earlier.flat_map(events).any(|events| events.message == own.message)
}

/// The events of a service, without repetitions.
fn events(service: &Service) -> Vec<&Events> {
    let mut seen = BTreeSet::new();
    let all = service.methods.iter().filter_map(|method| match &method.output {
        Output::Events(events) => Some(&**events),
        Output::One(_) | Output::Stream(_) => None,
    });
    all.filter(|events| seen.insert(&events.message.wire)).collect()
}

fn print_shape(input: Input<'_>, events: &Events, sheet: &mut Sheet) {
    let head = &events.head;
    let done = rust_type::event(input.contract, &events.message.wire, &events.done);
    sheet.blank();
    sheet.open("counterpart_grpc::event! {");
    sheet.open(format!("{} {{", rust_type::message(&events.message)));
    let ty = rust_type::message(&head.message);
    let sequence = &head.sequence.rust;
    let at = &head.at.rust;
    sheet.line(format!("{}: {ty} {{ {sequence}, {at} }},", head.member.rust));
    sheet.line(format!("{}: types::{},", events.member.rust, events.kind));
    sheet.line(format!("done {}({done})", events.done.variant));
    sheet.close("}");
    sheet.close("}");
}

fn print_sender(input: Input<'_>, events: &Events, sheet: &mut Sheet) {
    sheet.blank();
    feature_gate(input, "server", sheet);
    sheet.open("counterpart_grpc::event_sender! {");
    let sender = &events.sender;
    let message = rust_type::message(&events.message);
    let docs = format!(
        "Sends events for `{}`. The final event is sent when the handler returns.",
        short(events)
    );
    sheet.docs(&Paragraphs::sentence(docs));
    sheet.open(format!("{sender} of {message}, types::{} {{", events.kind));
    for variant in &events.variants {
        let ty = rust_type::event(input.contract, &events.message.wire, variant);
        sheet.docs(&Paragraphs::of_or(
            &variant.docs,
            format!("Sends the `{}` event.", variant.name.wire),
        ));
        sheet.line(format!("{} {}({ty}),", variant.name.rust, variant.variant));
    }
    sheet.close("}");
    sheet.close("}");
}

fn short(events: &Events) -> &str {
    events.message.wire.rsplit('.').next().unwrap_or(&events.message.wire)
}
