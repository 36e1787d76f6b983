//! Notes about what a new HTTP server can't accept or send, which its author would otherwise only
//! discover while writing handlers. The document is valid, so they aren't warnings.

use std::collections::BTreeMap;
use std::path::Path;

use counterpart_build::lint;
use counterpart_build::{Generation, Product};
use counterpart_diagnostic::Span;
use counterpart_diagnostic::render::escape;
use itertools::Itertools;

use crate::report::counted;
use crate::suggested_overlay;
use crate::target::Target;

/// The number of operations whose manual edits `init` lists.
const SHOWN_EDITS: usize = 5;

/// Removes the warnings about missing statuses, which [`print`] names along with their fix.
pub(super) fn remove_repeated_warnings(generation: &mut Generation) {
    let product = generation.product();
    let is_printed = generation.server_gaps().is_some() && !product.has_errors();
    if let Some(contract) = product.contract.as_ref().filter(|_| is_printed) {
        let repeated = lint::missing_status_warnings(contract);
        generation.diagnostics_mut().retain(|found| !repeated.contains(found));
    }
}

pub(super) fn print(target: &Target, generation: &Generation) -> Result<(), String> {
    let Some(gaps) = generation.server_gaps() else { return Ok(()) };
    print_media_types("accept", "request", &gaps.request_types);
    print_media_types("send", "response", &gaps.response_types);
    if gaps.statuses.is_empty() {
        return Ok(());
    }

    let mut counts = gaps.statuses.iter().map(|(status, count)| {
        format!("{status} ({})", counted(*count, "operation", "operations"))
    });
    eprintln!(
        "note: handlers can only send statuses that the document declares, and these are missing: {}",
        counts.join(", ")
    );
    if !gaps.actions.is_empty() {
        suggested_overlay::print(target, "errors", &gaps.actions)?;
    }
    if !gaps.edits.is_empty() {
        print_edits(generation.product(), &gaps.edits, SHOWN_EDITS);
    }
    Ok(())
}

/// Lists all manual edits, if there are more than `init` shows.
pub(crate) fn print_all_edits(generation: &Generation) {
    if let Some(gaps) = generation.server_gaps().filter(|gaps| gaps.edits.len() > SHOWN_EDITS) {
        eprintln!("note: handlers can only send statuses that the document declares");
        print_edits(generation.product(), &gaps.edits, usize::MAX);
    }
}

fn print_media_types(verb: &str, noun: &str, dropped: &BTreeMap<String, usize>) {
    for (name, count) in dropped {
        eprintln!(
            "note: the server doesn't {verb} `{}` for {} where the document lists it",
            escape(name),
            counted(*count, noun, &format!("{noun}s"))
        );
    }
}

/// Prints paths relative to the main document, so that they also apply to a copy of the contract.
fn print_edits(product: &Product, edits: &BTreeMap<Span, Vec<String>>, shown: usize) {
    eprintln!(
        "  help: an overlay can't reach the following operations, so add these lines to their \
         `responses`, and run `counterpart generate`"
    );
    let directory = product.documents.first().and_then(|main| main.parent());
    for (span, entries) in edits.iter().take(shown) {
        let source = product.sources.get(span.source);
        let path = Path::new(source.name());
        let path = directory.and_then(|main| path.strip_prefix(main).ok()).unwrap_or(path);
        eprintln!("    {}:{}", escape(&path.to_string_lossy()), source.position(span.start).line);
        eprintln!("      {}", entries.join("\n      "));
    }
    if edits.len() > shown {
        let rest = counted(edits.len() - shown, "more operation", "more operations");
        eprintln!("    and {rest}; run `counterpart generate --dry-run` to list them all");
    }
}
