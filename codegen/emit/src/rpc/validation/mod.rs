//! The module `validation`: an implementation of `Validate` for each message with rules.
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
//! The orphan rule forbids that for a message of another crate, so a local wrapper `Extern`
//! implements the trait for it.

mod cel;
mod field;
mod rule;

use counterpart_model::rpc::{
    Contract, ExclusiveFields, Message, MessageRules, Requirement, TypeName, Validation,
};
use counterpart_model::runtime::{Capability, TargetRuntime};
use prost_types::FileDescriptorSet;

use self::field::FieldPrinter;
use super::folder::{file, sheet};
use super::{Input, rust_type};
use crate::options::File;
use crate::patterns::Patterns;
use crate::print::{Sheet, literal};

/// How a server checks the request of a method.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RequestCheck {
    None,
    Own,
    /// Through the wrapper `Extern`.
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

/// The file, if a message has rules.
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
            print_message(message, rules, input.contract.runtime, &mut patterns, &mut sheet);
        }
    }
    sheet.blank();
    patterns.print("Pattern", None, &mut sheet);
    Some(file(input, "validation.rs", sheet))
}

fn print_message(
    message: &Message,
    rules: &MessageRules,
    runtime: TargetRuntime,
    patterns: &mut Patterns,
    sheet: &mut Sheet,
) {
    sheet.blank();
    let rust = rust_type::message(&message.name);
    let checked =
        if rust_type::is_generated(&message.name) { rust } else { format!("Extern<'_, {rust}>") };
    sheet.open(format!("impl Validate for {checked} {{"));
    sheet.open("fn check(&self, at: &mut Checker) {");
    let subject = format!("Message({})", literal::string(&message.name.wire));
    let this = if rust_type::is_generated(&message.name) { "self" } else { "self.0" };
    cel::print_check(&rules.expressions, &subject, &format!("message({this})"), sheet);
    rules.exclusive.iter().for_each(|rule| print_exclusive(message, rule, sheet));
    for (index, requirement) in &rules.required_oneofs {
        let Some(oneof) = message.oneofs.get(*index) else { continue };
        let condition = is_missing(
            &format!("{}.is_none()", field::place(message, &oneof.name.rust)),
            *requirement,
        );
        let name = literal::string(&oneof.name.wire);
        let fields = message.fields.iter().filter(|field| field.oneof == Some(*index));
        let names = literal::string(&literal::joined(fields.map(|field| field.name.wire.clone())));
        let report = if runtime.has(Capability::OneofFieldNames) {
            format!("missing_one_among({name}, {names})")
        } else {
            format!("missing_oneof({name})")
        };
        sheet.line(format!("if {condition} {{ at.{report}; }}"));
    }
    for (index, rules) in &rules.fields {
        let Some(field) = message.fields.get(*index) else { continue };
        patterns.begin(&format!("{}.{}", message.name.wire, field.name.wire));
        FieldPrinter { message, field, patterns, sheet }.print(rules);
    }
    sheet.close("}");
    sheet.close("}");
}

fn print_exclusive(message: &Message, rule: &ExclusiveFields, sheet: &mut Sheet) {
    let fields = || rule.fields.iter().filter_map(|index| message.fields.get(*index));
    let names = literal::string(&literal::joined(fields().map(|field| field.name.wire.clone())));
    let absent = literal::list(fields().map(|field| field::is_absent(message, field)));
    let function = if rule.required { "exactly_one" } else { "at_most_one" };
    sheet.code(format!("at.{function}({names}, {absent});"));
}

/// The condition under which a required field or `oneof` is reported.
fn is_missing(is_absent: &str, requirement: Requirement) -> String {
    match requirement {
        Requirement::Always => is_absent.to_owned(),
        Requirement::UnlessPartial => format!("{is_absent} && !at.is_partial()"),
    }
}
