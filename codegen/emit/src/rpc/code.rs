//! The module `code`: error codes.

use counterpart_model::rpc::{Code, RetryRule};

use super::Input;
use super::folder::{ServiceFolder, sheet};
use crate::options::File;
use crate::print::docs::Paragraphs;
use crate::print::literal::string;

pub(super) fn code_file(input: Input<'_>, folder: &ServiceFolder<'_>) -> File {
    let mut sheet = sheet(input, "Error codes.");
    sheet.open("counterpart_grpc::codes! {");
    for code in &folder.service.problems.codes {
        sheet.docs(&Paragraphs::labelled(&format!("`{}`", code.name.wire), &code.docs));
        sheet.line(declaration(code));
    }
    sheet.close("}");
    folder.file(input, "code.rs", sheet)
}

fn declaration(code: &Code) -> String {
    let retry = match code.retry {
        RetryRule::Never => "Never",
        RetryRule::Always => "Always",
        RetryRule::PerError => "PerError",
        RetryRule::IfUnchanged => "IfUnchanged",
        RetryRule::Reads => "Reads",
    };
    let name = &code.upper;
    let wire = string(&code.name.wire);
    format!("{name} {wire} = {}, status {}, retry {retry};", code.number, code.status)
}
