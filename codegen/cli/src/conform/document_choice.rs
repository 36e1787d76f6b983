//! Chooses among a project's documents by the operations that `--only` names.

use counterpart_build::LoadedDocument;
use counterpart_build::config::{Inputs, Owner};
use counterpart_conform::http::{Document, Selection};

use super::Conform;
use crate::project::{owners_of_contracts, require_one_contract};
use crate::source::{Command, Location, Source};

/// The crate whose document has the selected operations. Returns `None` if there's no choice to
/// make, or nothing to make it by.
pub(super) fn owner_of_selection(arguments: &Conform) -> Result<Option<Owner>, String> {
    if arguments.named_document().is_some() || arguments.only.is_empty() {
        return Ok(None);
    }
    let mut owners = owners_of_contracts(arguments.format.of_diagnostics())?;
    let Err(ambiguity) = require_one_contract(&owners) else { return Ok(None) };

    owners.retain(|owner| has_selection(arguments, owner));
    // Only a tolerant client's error advises a repair, and a backend may repeat its upstream's
    // paths.
    let is_repair = arguments.write_overlay.is_some();
    if is_repair && owners.iter().any(|owner| owner.options.tolerant) {
        owners.retain(|owner| owner.options.tolerant);
    }
    require_one_contract(&owners)?;

    let owner = owners.into_iter().min_by_key(|owner| !owner.has_server());
    owner.map(Some).ok_or_else(|| format!("no document matches `--only`, and {ambiguity}"))
}

/// Returns false for a contract that `conform` can't read, such as a CRD.
fn has_selection(arguments: &Conform, owner: &Owner) -> bool {
    let inputs = Inputs { documents: &[], include: &[], overlay: &[] };
    let location = Location::new(Command::Conform, inputs, arguments.format.of_diagnostics());
    let Ok(source) = Source::find(Location { owner: Some(owner), ..location }) else {
        return false;
    };

    let is_match = |loaded: LoadedDocument| {
        let (document, hints) = Document::from_loaded(loaded);
        Selection::new(&document, &hints, &arguments.only, &[]).is_ok()
    };
    source.load_with_crate_names().is_some_and(is_match)
        || source.load_with(&[]).is_ok_and(is_match)
}
