//! Which overlays of a project a contract gets, and the note that tells the user.

use std::path::PathBuf;

use counterpart_build::config::{FILE, Owner};
use counterpart_diagnostic::render::escape;

use super::git::Export;
use super::{Role, Source};

/// Overlays that a `counterpart.toml` names.
#[derive(Clone)]
pub(super) struct SavedOverlays {
    paths: Vec<PathBuf>,
    /// The folder of that file.
    folder: PathBuf,
    /// The reason why the contract does not get them, with any advice.
    pub(super) omission: Option<String>,
}

impl SavedOverlays {
    /// The contract gets at most those of the first crate.
    pub(super) fn of_owners(owners: &[Owner], role: Role, typed: &[PathBuf]) -> Vec<Self> {
        let Some((first, others)) = owners.split_first() else { return Vec::new() };
        let omission = match role {
            Role::Finished => Some("it was generated with them already applied"),
            Role::Foreign => Some("that crate uses an earlier interface"),
            _ if !typed.is_empty() => Some("`--overlay` replaces them"),
            _ => None,
        };

        let others = others.iter().filter(|other| other.overlays() != first.overlays());
        let others = others
            .map(|other| (other, Some("another crate takes precedence outside that directory")));
        let all = std::iter::once((first, omission)).chain(others).map(|(owner, omission)| Self {
            paths: owner.overlays(),
            folder: owner.folder.clone(),
            omission: omission.map(str::to_owned),
        });
        all.collect()
    }

    /// `[fix.yaml]` of `api` is "the overlays of `api/counterpart.toml` (`fix.yaml`)".
    fn description(&self) -> String {
        let paths: Vec<_> = self.paths.iter().map(|path| path.to_string_lossy()).collect();
        format!(
            "the overlays from `{}` (`{}`)",
            self.folder.join(FILE).display(),
            paths.join("`, `")
        )
    }
}

impl Source {
    /// The overlays that come from the crate, and not from `--overlay`.
    pub(super) fn applied_overlays(&mut self) -> Option<&mut SavedOverlays> {
        self.saved_overlays.iter_mut().find(|saved| saved.omission.is_none())
    }

    /// Sets the crate's overlays aside if the document is [`Role::Upstream`].
    pub(super) fn without_client_overlays(mut self) -> Self {
        if self.role == Role::Upstream
            && let Some(saved) = self.applied_overlays()
        {
            saved.omission = Some(format!(
                "that crate has no server (to apply them, pass `--overlay` or run this in `{}`)",
                saved.folder.display()
            ));
            self.omitted_overlays = std::mem::take(&mut self.files.overlays);
        }
        self
    }

    /// Replaces the overlays of the crate with those of a revision. Typed ones are no part of it.
    pub(super) fn take_overlays_from(&mut self, export: &Export) -> Result<(), String> {
        let Some(saved) = self.applied_overlays() else { return Ok(()) };
        let mut copies = Vec::new();
        let mut missing = Vec::new();
        for path in &saved.paths {
            match export.overlay(path)? {
                Some(copy) => copies.push(copy),
                None => missing.push(path.clone()),
            }
        }

        saved.paths.retain(|path| !missing.contains(path));
        let omission = Some("they don't exist in that revision".to_owned());
        let missing = SavedOverlays { paths: missing, folder: saved.folder.clone(), omission };
        self.saved_overlays.push(missing);
        self.files.overlays = copies;
        Ok(())
    }
}

/// Prints one line about the overlays of a project that named files get, and about all that are
/// left out.
pub(crate) fn print_note(sources: &[&Source]) {
    let mut clauses = Vec::new();
    for source in sources {
        let name = source.shown(&source.files.first.to_string_lossy());
        for saved in source.saved_overlays.iter().filter(|saved| !saved.paths.is_empty()) {
            let overlays = saved.description();
            match &saved.omission {
                Some(reason) => {
                    clauses.push(format!("reading `{name}` without {overlays}, since {reason}"));
                }
                None if source.role == Role::Project => {}
                None => clauses.push(format!("reading `{name}` with {overlays}")),
            }
        }
    }
    if !clauses.is_empty() {
        anstream::eprintln!("note: {}", escape(&clauses.join("; ")));
    }
}
