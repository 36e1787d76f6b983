//! The `validation` module, which implements `Validate` for each message with rules.
//!
//! ```text
//! impl Validate for types::User {
//!     fn check(&self, at: &mut Checker) {
//!         at.field(Field::new(1, "name", Type::String), |at| {
//!             let value = &self.name;
//!             at.string(value, Text::MinLen(3));
//!         });
//!     }
//! }
//! ```
//!
//! The orphan rule forbids that for another crate's messages, so the trait is implemented for a
//! local `Extern` wrapper instead.

mod cel;
mod field;
mod rule;

use counterpart_model::rpc::{
    Contract, ExclusiveFields, Field, Message, MessageRules, Requirement, TypeName, Validation,
};
use prost_types::FileDescriptorSet;

use self::field::FieldPrinter;
use super::folder::{file, sheet};
use super::{Input, rust_type};
use crate::context::patterns::Patterns;
use crate::options::File;
use crate::print::{Sheet, literal, template};

/// How a server validates a method's request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RequestCheck {
    None,
    Own,
    /// Through the `Extern` wrapper.
    Extern,
}

impl RequestCheck {
    pub(super) fn of(contract: &Contract, request: &TypeName, validation: Validation) -> Self {
        match (
            validation == Validation::Server && contract.has_rules(&request.wire),
            rust_type::is_generated(request),
        ) {
            (false, _) => Self::None,
            (true, true) => Self::Own,
            (true, false) => Self::Extern,
        }
    }
}

/// Returns `None` if no message has rules.
pub(super) fn validation_file(input: Input<'_>, set: &FileDescriptorSet) -> Option<File> {
    let all = &input.contract.rules.messages;
    if all.is_empty() {
        return None;
    }
    let mut sheet = sheet(input, "Validates messages against the contract's rules.");
    sheet.line("pub use counterpart_grpc::validation::{Validate, Violation, Violations};");
    let uses_cel = input.contract.rules.use_cel();
    if uses_cel {
        // The compiler shows this line if the feature is missing.
        sheet.line("use counterpart_grpc::validation::cel::*; // requires the `cel` feature");
    }
    sheet.line("use counterpart_grpc::validation::prelude::*;");
    let externs = &input.contract.rules.extern_messages;
    if all.len() > externs.len() {
        sheet.blank();
        sheet.line("use super::types;");
    }
    if !externs.is_empty() {
        sheet.blank();
        sheet.line("counterpart_grpc::extern_validation!();");
    }
    if uses_cel {
        cel::print_protos(input, set, &mut sheet);
    }
    let mut patterns = Patterns::default();
    for message in input.contract.messages.iter().chain(externs) {
        if let Some(rules) = all.get(&message.name.wire) {
            print_message(message, rules, &mut patterns, &mut sheet);
        }
    }
    sheet.blank();
    patterns.print("Pattern", None, &mut sheet);
    Some(file(input, "validation.rs", sheet))
}

fn print_message(
    message: &Message,
    rules: &MessageRules,
    patterns: &mut Patterns,
    sheet: &mut Sheet,
) {
    let ty = rust_type::message(&message.name);
    let (ty, cel_input) = if rust_type::is_generated(&message.name) {
        (ty, "message(self)")
    } else {
        (format!("Extern<'_, {ty}>"), "message(self.0)")
    };
    let name = literal::string(&message.name.wire);
    let cel_subject = format!("Message({name})");

    sheet.blank();
    template!(
        sheet,
        "
        impl Validate for {ty} {{
            fn check(&self, at: &mut Checker) {{
                {cel_rules}
                {exclusive_fields}
                {required_oneofs}
                {fields}
            }}
        }}
        ",
        cel_rules => cel::print_check(&rules.expressions, &cel_subject, cel_input, sheet),
        exclusive_fields => for rule in &rules.exclusive {
            print_exclusive(message, rule, sheet);
        },
        required_oneofs => print_required_oneofs(message, rules, sheet),
        fields => for (index, rules) in &rules.fields {
            let Some(field) = message.fields.get(*index) else { continue };
            patterns.begin(&format!("{}.{}", message.name.wire, field.name.wire));
            FieldPrinter { message, field, patterns, sheet }.print(rules);
        },
    );
}

/// Prints a check such as `at.at_most_one("a, b", &[self.a.is_none(), self.b.is_empty()]);`.
fn print_exclusive(message: &Message, rule: &ExclusiveFields, sheet: &mut Sheet) {
    let fields = rule.fields.iter().filter_map(|index| message.fields.get(*index));
    let names = names_literal(fields.clone());
    let absent = literal::list(fields.map(|field| field::is_absent(message, field)));
    let function = if rule.required { "exactly_one" } else { "at_most_one" };
    sheet.code(format!("at.{function}({names}, {absent});"));
}

/// Prints checks such as `if self.kind.is_none() { at.missing_one_among("kind", "a, b"); }`.
fn print_required_oneofs(message: &Message, rules: &MessageRules, sheet: &mut Sheet) {
    for (index, requirement) in &rules.required_oneofs {
        let Some(oneof) = message.oneofs.get(*index) else { continue };
        let place = field::place(message, &oneof.name.rust);
        let is_missing = is_missing(&format!("{place}.is_none()"), *requirement);
        let name = literal::string(&oneof.name.wire);
        let fields = names_literal(message.fields.iter().filter(|one| one.oneof == Some(*index)));

        sheet.line(format!("if {is_missing} {{ at.missing_one_among({name}, {fields}); }}"));
    }
}

/// Returns the fields' names as one string literal, such as `"a, b"`.
fn names_literal<'a>(fields: impl Iterator<Item = &'a Field>) -> String {
    literal::string(&literal::joined(fields.map(|field| field.name.wire.clone())))
}

/// Returns the condition for reporting a required field or `oneof` as missing.
fn is_missing(is_absent: &str, requirement: Requirement) -> String {
    match requirement {
        Requirement::Always => is_absent.to_owned(),
        Requirement::UnlessPartial => format!("{is_absent} && !at.is_partial()"),
    }
}
