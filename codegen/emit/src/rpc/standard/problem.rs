//! The module `problem`: a struct for each declared error.

use counterpart_model::rpc::DeclaredError;

use super::{Input, file, has_upstream_calls, rust_type, sheet};
use crate::interface::Interface;
use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::string;

/// The file, if errors are declared.
pub(in crate::rpc) fn problem_file(input: Input<'_>, interface: Interface) -> Option<File> {
    if input.contract.errors.is_empty() {
        return None;
    }
    let mut sheet =
        sheet(input, "The declared errors. Use `?` to return one from any method that lists it.");
    for error in &input.contract.errors {
        print_error(error, &mut sheet);
        if error.message.is_none() && has_upstream_calls(input, interface) {
            print_because(error, &mut sheet);
        }
    }
    Some(file(input, "problem.rs", sheet))
}

pub(super) fn error_docs(error: &DeclaredError) -> Paragraphs {
    Paragraphs::labelled(&format!("`{}`", error.status.wire), &error.docs)
}

fn print_error(error: &DeclaredError, sheet: &mut Sheet) {
    let detail_name = error.detail.as_ref().map(|detail| detail.wire.clone());
    let keys = [
        ("reason", &error.reason),
        ("domain", &error.domain),
        ("detail", &detail_name),
        ("message", &error.message),
    ];
    sheet.blank();
    sheet.open("counterpart_grpc::declared_error! {");
    sheet.docs(&error_docs(error));
    sheet.open(format!("{} = {} {{", error.name, error.status.rust));
    for (key, value) in keys.into_iter().filter_map(|(key, value)| Some((key, value.as_ref()?))) {
        sheet.line(format!("{key}: {},", string(value)));
    }
    sheet.close("}");
    let message = error.message.as_deref().map_or_else(|| "message".to_owned(), string);
    let detail = error
        .detail
        .as_ref()
        .map(|detail| format!(" with {}", rust_type::message_in("super::types", detail)));
    sheet.line(format!("new({message}){}", detail.unwrap_or_default()));
    sheet.close("}");
}

/// Prints `because`, which is what HTTP problems call the constructor that takes a message.
fn print_because(error: &DeclaredError, sheet: &mut Sheet) {
    let mut parameters = "message: impl ::core::convert::Into<::std::string::String>".to_owned();
    let mut arguments = "message";
    if let Some(detail) = &error.detail {
        parameters += &format!(", detail: {}", rust_type::message_in("super::types", detail));
        arguments = "message, detail";
    }

    sheet.blank();
    sheet.open(format!("impl {} {{", error.name));
    sheet.line("/// Creates the error. This is an alias for [`new`](Self::new).");
    sheet.open(format!("pub fn because({parameters}) -> Self {{"));
    sheet.line(format!("Self::new({arguments})"));
    sheet.close("}");
    sheet.close("}");
}
