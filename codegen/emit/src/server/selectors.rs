//! Constants for the operation IDs and tags that `with_layers` and `Service::without` select by.
//!
//! A constant is named after the operation's method or the tag's router field. If the contract
//! respells an ID or a tag, the constant either gets the new value or ceases to exist.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::{Contract, Operation, Service};

use crate::context::layout::Modules;
use crate::options::File;
use crate::print::docs::Paragraphs;
use crate::print::free_name::first_free;
use crate::print::literal::string;
use crate::print::{Sheet, template};
use crate::types::code;
use crate::webhooks;

/// Returns `operation_selectors.rs`, if the crate has a server or a webhook receiver.
pub(crate) fn selectors_file(served: &Contract, modules: &Modules<'_>) -> Option<File> {
    let has_server = modules.options.sides.server() && !served.operations.is_empty();
    let has_receiver = webhooks::has_receiver(modules);
    if !has_server && !has_receiver {
        return None;
    }

    let mut sheet = modules.new_sheet("Operation IDs and tags of the `{}` contract.");
    if has_server {
        print_modules("operation", &served.operations, &served.services, &mut sheet);
    }
    if has_receiver {
        let received = webhooks::received(modules.contract);
        print_modules("webhook", &received.operations, &received.services, &mut sheet);
    }
    Some(File { path: "operation_selectors.rs".to_owned(), text: sheet.finish() })
}

fn print_modules(kind: &str, operations: &[Operation], services: &[Service], sheet: &mut Sheet) {
    let ids = operations.iter().map(|operation| (&*operation.names.method, &*operation.names.wire));
    let tags = services.iter().map(|service| (&*service.field, &*service.wire));

    sheet.blank();
    template!(
        sheet,
        "
        /// Each {kind}'s ID, to compare with `operation.id` in `Service::with_layers`.
        {ids_module}

        /// Each {kind}'s first tag, to compare with `operation.service` or pass to
        /// `Service::without`.
        {tags_module}
        ",
        ids_module => print_constants(&format!("{kind}_ids"), ids.clone().collect(), sheet),
        tags_module => print_constants(&format!("{kind}_tags"), tags.clone().collect(), sheet),
    );
}

/// Prints a module of constants, given each one's snake case identifier and value.
///
/// They keep the contract's order, so they merge cleanly in git whenever the contract does.
fn print_constants(module: &str, values: Vec<(&str, &str)>, sheet: &mut Sheet) {
    let sorted: BTreeSet<_> = values.into_iter().zip(0_usize..).collect();
    let mut names = BTreeSet::<String>::new();
    let mut constants = BTreeMap::new();
    for ((identifier, value), position) in sorted {
        // Different identifiers can have the same uppercase form, as `maße` and `masse` do.
        let wanted = identifier.trim_start_matches("r#").to_uppercase();
        let name = first_free(&wanted, |name| names.contains(name));
        names.insert(name.clone());
        constants.insert(position, (name, value));
    }

    // Some lowercase letters, such as `º`, have no uppercase form.
    if names.iter().any(|name| name.chars().any(char::is_lowercase)) {
        sheet.line("#[allow(non_upper_case_globals, reason = \"names come from the contract\")]");
    }
    template!(
        sheet,
        "
        pub mod {module} {{
            {constants}
        }}
        ",
        constants => for (name, value) in constants.values() {
            let literal = string(value);
            sheet.docs(&Paragraphs::sentence(code(value)));
            sheet.line(format!("pub const {name}: &str = {literal};"));
        },
    );
}
