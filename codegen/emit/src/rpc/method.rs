//! The module `method`: deadline, effect and error codes of each method, as data.

use counterpart_model::rpc::{Effect, Method};

use super::Input;
use super::folder::{ServiceFolder, sheet};
use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::string;

pub(super) fn method_file(input: Input<'_>, folder: &ServiceFolder<'_>) -> File {
    let mut sheet = sheet(input, "Each method's deadline, effect and error codes.");
    folder.print_uses(&["code"], &[], &mut sheet);
    sheet.open("counterpart_grpc::methods! {");
    let service = string(&folder.service.name.wire);
    let domain = string(&folder.service.problems.domain);
    sheet.line(format!("{service} in {domain}"));
    for method in &folder.service.methods {
        sheet.blank();
        print_method(folder, method, &mut sheet);
    }
    sheet.close("}");
    folder.file(input, "method.rs", sheet)
}

fn print_method(folder: &ServiceFolder<'_>, method: &Method, sheet: &mut Sheet) {
    let effect = match method.effect {
        Effect::Read => "Read",
        Effect::Mutate => "Mutate",
        Effect::Negotiate => "Negotiate",
    };
    let name = &method.upper;
    let wire = string(&method.name.wire);
    let operation = string(&method.operation);
    let (major, minor) = method.version;
    let seconds = method.timeout.as_secs();
    let codes: Vec<&str> = folder.service.codes(method).map(|code| code.upper.as_str()).collect();
    sheet.docs(&Paragraphs::sentence(format!(
        "`{}/{}`",
        folder.service.name.wire, method.name.wire
    )));
    sheet.code(format!(
        "{name} {wire} ({operation}, {major}, {minor}) {effect} within {seconds} [{}];",
        codes.join(", ")
    ));
}
