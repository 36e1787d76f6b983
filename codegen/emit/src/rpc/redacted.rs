//! The module `redacted`: implementations of `Debug` that hide secret fields.

use counterpart_model::rpc::{Cardinality, Contract, Field, FieldKind, Message};

use super::folder::{file, sheet};
use super::{Input, rust_type};
use crate::options::File;
use crate::print::Sheet;

/// The file, if there are secret fields.
pub(super) fn redacted_file(input: Input<'_>) -> Option<File> {
    if !input.contract.messages.iter().any(has_secret) {
        return None;
    }
    let mut sheet = sheet(input, "`Debug` implementations that redact secret fields.");
    sheet.line("use super::types;");
    for message in input
        .contract
        .messages
        .iter()
        .filter(|message| is_written(input.contract, &message.name.wire))
    {
        print_message(message, &mut sheet);
    }
    for inner in
        input.contract.enums.iter().filter(|inner| is_written(input.contract, &inner.name.wire))
    {
        sheet.blank();
        sheet.open("counterpart_grpc::redacted! {");
        sheet.line(format!("{} {{ names }}", rust_type::message(&inner.name)));
        sheet.close("}");
    }
    Some(file(input, "redacted.rs", sheet))
}

/// The messages with secret fields, by the names that prost uses. It derives no `Debug` for them.
pub(super) fn messages_with_secrets(contract: &Contract) -> Vec<String> {
    let secret = contract.messages.iter().filter(|message| has_secret(message));
    secret.map(|message| format!(".{}", message.name.wire)).collect()
}

/// Returns true if prost derives no `Debug`: for messages with secret fields, and for types that
/// are declared inside them.
fn is_written(contract: &Contract, full_name: &str) -> bool {
    let secret = contract
        .messages
        .iter()
        .filter(|message| has_secret(message))
        .map(|message| &message.name.wire);
    let covers = |message: &String| full_name.strip_prefix(message.as_str()).is_some_and(is_inside);
    secret.into_iter().any(covers)
}

fn is_inside(rest: &str) -> bool {
    rest.is_empty() || rest.starts_with('.')
}

fn has_secret(message: &Message) -> bool {
    message.fields.iter().any(|field| field.secret)
}

fn print_message(message: &Message, sheet: &mut Sheet) {
    sheet.blank();
    sheet.open("counterpart_grpc::redacted! {");
    sheet.open(format!("{} {{", rust_type::message(&message.name)));
    for field in message.fields.iter().filter(|field| field.oneof.is_none()) {
        sheet.line(format!("{}: {},", field.name.rust, visibility(field)));
    }
    for oneof in &message.oneofs {
        sheet.line(format!("{}: shown,", oneof.name.rust));
    }
    sheet.close("}");
    sheet.close("}");
    for (index, oneof) in message.oneofs.iter().enumerate() {
        sheet.blank();
        sheet.open("counterpart_grpc::redacted! {");
        sheet.open(format!("types::{} {{", oneof.rust));
        for field in message.fields.iter().filter(|field| field.oneof == Some(index)) {
            let visibility = if field.secret { "secret" } else { "shown" };
            sheet.line(format!("{}({visibility}),", field.variant));
        }
        sheet.close("}");
        sheet.close("}");
    }
}

fn visibility(field: &Field) -> &'static str {
    match (&field.kind, &field.cardinality) {
        _ if field.secret => "secret",
        (FieldKind::Enum(_), Cardinality::Implicit | Cardinality::Required) => "enumeration",
        _ => "shown",
    }
}
