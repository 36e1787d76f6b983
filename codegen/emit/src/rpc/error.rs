//! The module `operations`: errors of each method.

use std::collections::BTreeSet;

use counterpart_model::rpc::{Method, Service};

use super::Input;
use super::folder::{ServiceFolder, sheet};
use super::rust_type;
use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::{Paragraphs, abridged};

pub(super) fn error_file(input: Input<'_>, folder: &ServiceFolder<'_>) -> File {
    let mut sheet = sheet(input, "Error types for each method.");
    folder.print_uses(&["method", "problem"], &["types"], &mut sheet);
    for method in &folder.service.methods {
        print_error(folder.service, method, &mut sheet);
    }
    for method in &folder.service.methods {
        print_conversions(folder.service, method, &mut sheet);
    }
    folder.file(input, "operations.rs", sheet)
}

fn print_error(service: &Service, method: &Method, sheet: &mut Sheet) {
    let name = &method.pascal;
    let rpc = &method.upper;
    let detail = rust_type::message(&service.problems.detail.message);
    sheet.blank();
    sheet.open("counterpart_grpc::errors! {");
    sheet.docs(&Paragraphs::sentence(format!("The declared errors for `{}`.", method.name.wire)));
    sheet.open(format!("{name}Error of method::{rpc}, {detail} {{"));
    for code in service.codes(method) {
        let variant = &code.name.rust;
        sheet.docs(&Paragraphs::labelled(&format!("`{}`", code.name.wire), &abridged(&code.docs)));
        sheet.line(format!("{variant}(problem::{variant}),"));
    }
    sheet.close("}");
    sheet.close("}");
}

/// Lists the methods whose errors are all errors of this one. They convert into it.
fn print_conversions(service: &Service, method: &Method, sheet: &mut Sheet) {
    let own: BTreeSet<usize> = method.errors.iter().copied().collect();
    let others = service.methods.iter().filter(|other| other.name != method.name);
    let smaller: Vec<_> =
        others.filter(|other| other.errors.iter().all(|code| own.contains(code))).collect();
    if smaller.is_empty() {
        return;
    }
    sheet.blank();
    sheet.open("counterpart_grpc::widens! {");
    sheet.open(format!("{}Error {{", method.pascal));
    for other in smaller {
        let codes: Vec<&str> = service.codes(other).map(|code| code.name.rust.as_str()).collect();
        sheet.code(format!("{}Error({}),", other.pascal, codes.join(", ")));
    }
    sheet.close("}");
    sheet.close("}");
}
