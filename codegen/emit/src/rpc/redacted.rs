//! The `redacted` module: `Debug` implementations that hide secret fields.

use counterpart_model::rpc::{Cardinality, Contract, Field, FieldKind, Message, TypeName};

use super::folder::{file, sheet};
use super::{Input, rust_type};
use crate::options::File;
use crate::print::{Sheet, template};

/// Returns `None` if no message has a secret field.
pub(super) fn redacted_file(input: Input<'_>) -> Option<File> {
    if !input.contract.messages.iter().any(has_secret) {
        return None;
    }
    let mut sheet = sheet(input, "`Debug` implementations that redact secret fields.");
    sheet.line("use super::types;");
    for message in &input.contract.messages {
        if needs_debug(input.contract, &message.name) {
            print_message(message, &mut sheet);
            print_oneofs(message, &mut sheet);
        }
    }
    for enumeration in &input.contract.enums {
        if needs_debug(input.contract, &enumeration.name) {
            print_enum(&enumeration.name, &mut sheet);
        }
    }
    Some(file(input, "redacted.rs", sheet))
}

/// Returns the paths of the messages with secret fields, for prost's `skip_debug`.
pub(super) fn messages_with_secrets(contract: &Contract) -> Vec<String> {
    let secret = contract.messages.iter().filter(|message| has_secret(message));
    secret.map(|message| format!(".{}", message.name.wire)).collect()
}

/// Returns true if prost doesn't derive `Debug` for a type, because it's a message with secret
/// fields or is nested in one.
fn needs_debug(contract: &Contract, name: &TypeName) -> bool {
    let mut secret = contract.messages.iter().filter(|message| has_secret(message));
    secret.any(|message| is_same_or_nested(name, &message.name))
}

fn is_same_or_nested(name: &TypeName, outer: &TypeName) -> bool {
    name.wire.strip_prefix(&outer.wire).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

fn has_secret(message: &Message) -> bool {
    message.fields.iter().any(|field| field.secret)
}

fn print_message(message: &Message, sheet: &mut Sheet) {
    let ty = rust_type::message(&message.name);
    sheet.blank();
    template!(
        sheet,
        "
        counterpart_grpc::redacted! {{
            {ty} {{
                {fields}
                {oneofs}
            }}
        }}
        ",
        fields => for field in message.fields.iter().filter(|field| field.oneof.is_none()) {
            let name = &field.name.rust;
            let visibility = visibility(field);
            sheet.line(format!("{name}: {visibility},"));
        },
        oneofs => for oneof in &message.oneofs {
            let name = &oneof.name.rust;
            sheet.line(format!("{name}: shown,"));
        },
    );
}

fn print_oneofs(message: &Message, sheet: &mut Sheet) {
    for (index, oneof) in message.oneofs.iter().enumerate() {
        let ty = &oneof.rust;
        sheet.blank();
        template!(
            sheet,
            "
            counterpart_grpc::redacted! {{
                types::{ty} {{
                    {variants}
                }}
            }}
            ",
            variants => for field in message.fields.iter().filter(|one| one.oneof == Some(index)) {
                let variant = &field.variant;
                let visibility = if field.secret { "secret" } else { "shown" };
                sheet.line(format!("{variant}({visibility}),"));
            },
        );
    }
}

fn print_enum(name: &TypeName, sheet: &mut Sheet) {
    let ty = rust_type::message(name);
    sheet.blank();
    template!(
        sheet,
        "
        counterpart_grpc::redacted! {{
            {ty} {{ names }}
        }}
        "
    );
}

fn visibility(field: &Field) -> &'static str {
    match (&field.kind, &field.cardinality) {
        _ if field.secret => "secret",
        (FieldKind::Enum(_), Cardinality::Implicit | Cardinality::Required) => "enumeration",
        _ => "shown",
    }
}
