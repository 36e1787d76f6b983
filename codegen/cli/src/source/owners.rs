//! Finds the crates that are generated from a contract, and chooses the one to read it with.

use std::path::{Path, PathBuf};

use counterpart_build::config::{self, Config, Owner, Unreadable};

use super::overlay_rules::{CrateKind, Found, Role, Situation};
use super::{Location, located};
use crate::{diagnostics, project, repository};

/// The crates of a contract.
pub(super) struct Owners {
    /// The chosen crate comes first.
    pub(super) all: Vec<Owner>,
    pub(super) situation: Situation,
}

/// Where a list of crates comes from.
#[derive(Clone, Copy)]
enum Origin<'a> {
    /// An argument, the current directory, or a Cargo workspace.
    Project,
    /// Only git's list of tracked files.
    Repository,
    /// A revision. The value holds the contract's crates in the working tree.
    Revision(&'a Owners),
}

impl Owners {
    /// The crate that the caller has chosen, if any.
    pub(super) fn given(location: Location<'_>) -> Self {
        Self::choose(Vec::from_iter(location.owner.cloned()), Origin::Project, location)
    }

    pub(super) fn in_working_tree(location: Location<'_>) -> Result<Self, String> {
        if location.owner.is_some() {
            return Ok(Self::given(location));
        }
        let Some(document) = location.inputs.documents.first() else {
            let owners = project::owners_of_contract(location.format)?;
            return Ok(Self::choose(owners, Origin::Project, location));
        };

        let document = located(document, location.inputs.include);
        let unreadable = |error| diagnostics::unreadable(error, location.format, &str::to_owned);
        let owners = config::owners_in_workspace(&document).map_err(unreadable)?;
        if !owners.is_empty() {
            return Ok(Self::choose(owners, Origin::Project, location));
        }

        // The crate's workspace may be anywhere in the repository, as it may in a revision.
        let folders = repository::tracked_crates().into_iter();
        let candidates = folders.map(|path| (path.clone(), Config::read(&path)));
        let owners = config::owners(&document, candidates).map_err(unreadable)?;
        if owners.is_empty()
            && project::nearest_manifest(Path::new(".")).is_some()
            && let Err(reason) = config::search_crates(Path::new("."))
        {
            eprintln!("warning: failed to search for the document's crate: {reason}");
        }
        Ok(Self::choose(owners, Origin::Repository, location))
    }

    /// Replaces the working tree's crates with those of a revision, unless it has none. `crates`
    /// is from [`Export::crates`](super::git::Export::crates).
    pub(super) fn in_revision(
        self,
        location: Location<'_>,
        crates: &[(PathBuf, PathBuf)],
    ) -> Result<Self, Unreadable> {
        let named = location.inputs.documents.first();
        let current = self.all.first();
        let saved = current.map_or_default(Owner::documents);
        let Some(document) = named.or(saved.first()) else { return Ok(self) };
        let is_current = |folder: &PathBuf| current.is_some_and(|owner| owner.folder == *folder);

        let candidates = crates.iter().map(|(folder, copy)| (folder.clone(), Config::read(copy)));
        let mut owners = config::owners(document, candidates)?;
        // The crate may have been in another directory, but not in one that still has a crate.
        let is_other = |folder: &PathBuf| !is_current(folder) && folder.join(config::FILE).exists();
        owners.retain(|owner| current.is_none() || !is_other(&owner.folder));
        // The project's document may have had another name.
        if let Some((folder, copy)) = crates.iter().find(|(folder, _)| is_current(folder))
            && owners.is_empty()
            && named.is_none()
        {
            owners.extend(Config::read(copy)?.map(|options| Owner::new(folder, options)));
        }

        if owners.is_empty() {
            return Ok(self);
        }
        Ok(Self::choose(owners, Origin::Revision(&self), location))
    }

    /// Chooses the crate to read the contract with, and collects the facts about it.
    fn choose(mut all: Vec<Owner>, origin: Origin<'_>, location: Location<'_>) -> Self {
        let judges_server = location.command.judges_server();
        let (current, found) = match origin {
            Origin::Project => (None, Found::Workspace),
            Origin::Repository => (None, Found::Repository),
            Origin::Revision(now) => (now.all.first(), now.situation.found),
        };
        let document = location.inputs.documents.first();
        let is_here = |owner: &Owner| owner.folder == Path::new("");
        let is_requested = location.owner.is_some() || all.iter().any(is_here);

        // The criteria are in order of priority.
        all.sort_by_key(|owner| {
            std::cmp::Reverse([
                current.is_some_and(|current| current.folder == owner.folder),
                judges_server && is_here(owner),
                judges_server && owner.has_server(),
                is_here(owner),
                document.is_some_and(|document| owner.has_generated(document)),
            ])
        });

        let situation = Situation {
            command: location.command,
            // Both versions of a document are read in the same way, even if its crate has changed.
            role: role_of(location, current.or(all.first())),
            found: if is_requested { Found::Here } else { found },
            crate_kind: all.first().map(|owner| crate_kind(owner, &all)),
            has_overlay_flag: !location.inputs.overlay.is_empty(),
            is_download: false,
        };
        Self { all, situation }
    }
}

fn role_of(location: Location<'_>, owner: Option<&Owner>) -> Role {
    let Some(document) = location.inputs.documents.first() else { return Role::Project };
    match owner {
        Some(owner) if owner.has_generated(document) => Role::Finished,
        Some(_) => Role::Document,
        None => Role::Foreign,
    }
}

fn crate_kind(owner: &Owner, all: &[Owner]) -> CrateKind {
    let overlays = owner.overlays();
    // Overlays that a server also uses do describe that server.
    let is_served = all.iter().any(|one| one.has_server() && one.overlays() == overlays);
    if owner.has_server() {
        CrateKind::Server
    } else if overlays.is_empty() || is_served {
        CrateKind::Client
    } else {
        CrateKind::ClientWithOwnOverlays
    }
}
