//! Methods in the place of operations whose feature is off.
//!
//! For a type that is configured out, the compiler names the feature. For a method it only says
//! that there is none. So the method stays, with a bound whose error has the name.

use std::collections::BTreeSet;

use counterpart_model::Operation;

use super::names::method_name;
use crate::layout::Modules;
use crate::operations::{inputs, request_fields};
use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::string;
use crate::scope::Scope;

/// `client/disabled.rs`
pub(super) fn disabled_file(modules: &Modules<'_>) -> File {
    let lead = "Placeholders for disabled operations, so that the compiler can name the missing \
                feature.";
    let mut sheet = Sheet::default();
    sheet.file_docs(&Paragraphs::sentence(lead).and_line(modules.header));

    let mut scope = Scope::beside_types(modules.contract, BTreeSet::new());
    for group in modules.groups() {
        let message = format!("this operation requires the {} feature", group.condition.in_words());
        sheet.blank();
        sheet.line(format!("#[cfg(not({}))]", group.condition.predicate()));
        sheet.open("counterpart::disabled_operations! {");
        sheet.line(format!("super::Client, {};", string(&message)));
        for operation in &group.items {
            let name = method_name(operation, modules.contract);
            let arguments = vec!["_"; argument_count(operation, &mut scope)];
            sheet.line(format!("{name}({})", arguments.join(", ")));
        }
        sheet.close("}");
    }
    File { path: "client/disabled.rs".to_owned(), text: sheet.finish() }
}

/// With another number than that of the real method, a correct call would cause a second error.
fn argument_count(operation: &Operation, scope: &mut Scope<'_>) -> usize {
    if request_fields(operation, scope).is_some() {
        return 1;
    }
    inputs(operation, scope).iter().filter(|input| input.is_required).count()
}
