//! The module `problem`: a type for each error code.

use counterpart_model::rpc::{Cardinality, Code, Detail};

use super::Input;
use super::folder::{ServiceFolder, sheet};
use super::rust_type;
use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::string;

pub(super) fn problem_file(input: Input<'_>, folder: &ServiceFolder<'_>) -> File {
    let mut sheet = sheet(input, "One problem type for each error code.");
    folder.print_uses(&["code"], &["types"], &mut sheet);
    let own = &folder.service.problems.detail.message;
    if folder.earlier(input).all(|service| service.problems.detail.message != *own) {
        print_detail(folder, &mut sheet);
    }
    for code in &folder.service.problems.codes {
        print_problem(input, &folder.service.problems.detail, code, &mut sheet);
    }
    folder.file(input, "problem.rs", sheet)
}

fn print_detail(folder: &ServiceFolder<'_>, sheet: &mut Sheet) {
    let problems = &folder.service.problems;
    let detail = &problems.detail;
    let url = string(&format!("type.googleapis.com/{}", detail.message.wire));
    let ty = rust_type::message(&detail.message);
    let members = [&detail.code, &detail.text, &detail.retryable, &detail.retry_after];
    let members: Vec<&str> = members.into_iter().map(|member| member.rust.as_str()).collect();
    let outcomes = detail.outcomes;
    let nothing = outcomes.nothing_changed;
    let partly = outcomes.partly_changed;
    let unknown = outcomes.unknown;
    let lists = detail.others.iter().filter(|field| field.cardinality == Cardinality::Repeated);
    let lists: Vec<&str> = lists.map(|field| field.name.rust.as_str()).collect();
    sheet.blank();
    sheet.open("counterpart_grpc::detail! {");
    sheet.open(format!("{ty} = {url} {{"));
    sheet.line(format!("{},", members.join(", ")));
    let numbers =
        format!("NothingChanged = {nothing}, PartlyChanged = {partly}, Unknown = {unknown}");
    sheet.line(format!("{} {{ {numbers} }},", detail.outcome.rust));
    sheet.line(format!("lists [{}]", lists.join(", ")));
    sheet.close("}");
    sheet.close("}");
}

fn print_problem(input: Input<'_>, detail: &Detail, code: &Code, sheet: &mut Sheet) {
    let retryable = if code.retry.asks_the_error() { ", retryable" } else { "" };
    sheet.blank();
    sheet.open("counterpart_grpc::problem! {");
    sheet.docs(&Paragraphs::labelled(&format!("`{}`", code.name.wire), &code.docs));
    let ty = rust_type::message(&detail.message);
    sheet.open(format!("{} = {} in {ty}{retryable} {{", code.name.rust, code.upper));
    for field in &detail.others {
        sheet.docs(&Paragraphs::of(&field.docs));
        let ty = rust_type::field(input.contract, &detail.message.wire, field);
        sheet.line(format!("{}: {ty},", field.name.rust));
    }
    sheet.close("}");
    sheet.close("}");
}
