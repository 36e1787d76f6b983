//! A strict service's `code` module, which has a constant for each error code.

use counterpart_model::rpc::Code;

use super::{Input, ServiceFolder, sheet};
use crate::options::File;
use crate::print::docs::Paragraphs;
use crate::print::literal::string;
use crate::print::{Sheet, template};

pub(super) fn code_file(input: Input<'_>, folder: &ServiceFolder<'_>) -> File {
    let mut sheet = sheet(input, "Error codes.");
    template!(
        sheet,
        "
        counterpart_grpc::codes! {{
            {codes}
        }}
        ",
        codes => for code in &folder.service.problems.codes {
            print_code(code, &mut sheet);
        },
    );
    folder.file(input, "code.rs", sheet)
}

/// Prints an entry such as `TIMEOUT "TIMEOUT" = 3, status 4, retry Reads;`.
fn print_code(code: &Code, sheet: &mut Sheet) {
    let Code { upper: constant, number, status, retry, .. } = code;
    let wire = string(&code.name.wire);

    sheet.docs(&Paragraphs::labelled(&format!("`{}`", code.name.wire), &code.docs));
    sheet.line(format!("{constant} {wire} = {number}, status {status}, retry {retry:?};"));
}
