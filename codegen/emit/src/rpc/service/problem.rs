//! The `problem` module, which has a struct for each declared error.

use counterpart_model::rpc::DeclaredError;

use super::{Input, file, rust_type, sheet};
use crate::options::File;
use crate::print::docs::Paragraphs;
use crate::print::literal::string;
use crate::print::{NO_WRAP, Sheet, template};

/// Returns `None` if the contract doesn't declare any errors.
pub(in crate::rpc) fn problem_file(input: Input<'_>) -> Option<File> {
    if input.contract.errors.is_empty() {
        return None;
    }
    let mut sheet =
        sheet(input, "The declared errors. Use `?` to return one from any method that lists it.");
    for error in &input.contract.errors {
        print_error(error, &mut sheet);
        if error.message.is_none() {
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
    let name = &error.name;
    let status = error.status.rust;
    // Without a fixed message, the constructor takes one as a parameter.
    let message = error.message.as_deref().map_or_else(|| "message".to_owned(), string);
    let with_detail = detail_type(error).map_or_default(|ty| format!(" with {ty}"));

    sheet.blank();
    template!(
        sheet,
        "
        counterpart_grpc::declared_error! {{
            {docs}
            {name} = {status} {{
                {keys}
            }}
            new({message}){with_detail}{NO_WRAP}
        }}
        ",
        docs => sheet.docs(&error_docs(error)),
        keys => for (key, value) in keys {
            if let Some(value) = value.as_deref().map(string) {
                sheet.line(format!("{key}: {value},"));
            }
        },
    );
}

/// Prints `because`, which is what HTTP problems call the constructor that takes a message.
fn print_because(error: &DeclaredError, sheet: &mut Sheet) {
    let name = &error.name;
    let (detail_parameter, detail_argument) = match detail_type(error) {
        Some(ty) => (format!(", detail: {ty}"), ", detail"),
        None => (String::new(), ""),
    };

    sheet.blank();
    template!(
        sheet,
        "
        impl {name} {{
            /// Creates the error. This is an alias for [`new`](Self::new).
            pub fn because(message: impl ::core::convert::Into<::std::string::String>\
                {detail_parameter}) -> Self {{
                Self::new(message{detail_argument})
            }}
        }}
        "
    );
}

fn detail_type(error: &DeclaredError) -> Option<String> {
    error.detail.as_ref().map(|detail| rust_type::message_in("super::types", detail))
}
