//! The module `taxonomy`: the statuses and codes of every operation, as data.

use counterpart_model::Operation;

use crate::context::layout::Modules;
use crate::options::File;
use crate::print::docs::Paragraphs;
use crate::print::literal::string;
use crate::server::surface::coded_problems;

/// The file. It lists what a server answers, so operations that only clients have are not in it.
pub(crate) fn taxonomy_file(modules: &Modules<'_>) -> File {
    let contract = modules.contract;
    let docs = Paragraphs::sentence("The operation, status and code of every documented problem.");
    let all_served = contract.operations.iter().all(Operation::is_served);
    let mut sheet = modules.new_sheet("A table of the `{}` contract's error codes.");
    sheet.docs(&if all_served {
        docs
    } else {
        docs.and("Client-only operations aren't included.")
    });
    let served = contract.operations.iter().filter(|operation| operation.is_served());
    let rows: Vec<String> = served
        .flat_map(|operation| {
            let name = string(&operation.names.wire);
            coded_problems(contract, operation)
                .map(move |(status, code)| format!("({name}, {status}, {}),", string(code)))
        })
        .collect();
    if rows.is_empty() {
        sheet.line("pub static TAXONOMY: &[(&str, u16, &str)] = &[];");
    } else {
        sheet.open("pub static TAXONOMY: &[(&str, u16, &str)] = &[");
        rows.iter().for_each(|row| sheet.line(row));
        sheet.close("];");
    }
    File { path: "taxonomy.rs".to_owned(), text: sheet.finish() }
}
