//! Acts on the decision about a contract's overlays, and prints the note that tells the user.

use std::path::PathBuf;

use counterpart_build::config::{FILE, Owner};
use counterpart_diagnostic::render::escape;

use super::Source;
use super::git::Export;
use super::overlay_rules::{Decision, Reason, Role, decide};

/// Overlays that a `counterpart.toml` names.
#[derive(Clone)]
pub(super) struct SavedOverlays {
    paths: Vec<PathBuf>,
    /// The folder of that file.
    folder: PathBuf,
    /// The reason why the contract does not get them, with any advice.
    omission: Option<String>,
}

impl SavedOverlays {
    /// The contract gets at most those of the first crate.
    pub(super) fn of_owners(owners: &[Owner]) -> Vec<Self> {
        let Some((first, others)) = owners.split_first() else { return Vec::new() };
        let others = others.iter().filter(|other| other.overlays() != first.overlays());
        let others = others
            .map(|other| (other, Some("another crate takes precedence outside that directory")));
        let all = std::iter::once((first, None)).chain(others).map(|(owner, omission)| Self {
            paths: owner.overlays(),
            folder: owner.folder.clone(),
            omission: omission.map(str::to_owned),
        });
        all.collect()
    }

    /// The end of a note's sentence, after "since".
    fn explain(&self, reason: Reason) -> String {
        const OTHER_IS_FOREIGN: &str = "the other version doesn't belong to a crate";
        match reason {
            Reason::AlreadyApplied => "it was generated with them already applied".to_owned(),
            Reason::Foreign => "the document doesn't belong to that crate".to_owned(),
            Reason::ReplacedByFlag => "`--overlay` replaces them".to_owned(),
            Reason::ClientOnly => format!(
                "that crate has no server (to apply them, pass `--overlay` or run this in `{}`)",
                self.folder.display()
            ),
            Reason::ClientOnlyAndOtherIsForeign => {
                format!("{OTHER_IS_FOREIGN} (to apply them, pass `--overlay`)")
            }
            Reason::OtherIsForeign => OTHER_IS_FOREIGN.to_owned(),
            Reason::OtherIsClientOnly => "the other version's crate has no server".to_owned(),
        }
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
    /// Keeps or skips the crate's overlays, for a contract that is read on its own.
    pub(super) fn with_overlays_decided(mut self) -> Self {
        if let Decision::Skipped(reason) = decide(self.situation, None) {
            self.skip_overlays(reason);
        }
        self
    }

    /// Decides again for a version in `diff`. `raw_command` compares both without overlays.
    pub(super) fn decide_overlays_next_to(&mut self, other: &Self, raw_command: &str) {
        let lent = other.saved_overlays.first().cloned();
        match decide(self.situation, Some(other.situation)) {
            Decision::Own => {}
            Decision::Skipped(reason) => self.skip_overlays(reason),
            Decision::Borrowed => {
                self.saved_overlays = Vec::from_iter(lent);
                self.files.overlays.clone_from(&other.files.overlays);
            }
            Decision::AlreadyServed => {
                let omission = Some(format!(
                    "the crate's server serves its document with them applied (if this is a \
                     third-party document, run `{raw_command}`)"
                ));
                let lent = lent.map(|saved| SavedOverlays { omission, ..saved });
                self.saved_overlays = Vec::from_iter(lent);
            }
        }
    }

    /// Returns true if the crate's overlays are skipped because it has no server.
    pub(super) fn skips_client_overlays(&self) -> bool {
        decide(self.situation, None) == Decision::Skipped(Reason::ClientOnly)
    }

    /// Reads the contract with its client's overlays after all.
    pub(crate) fn apply_client_overlays(&mut self) {
        if self.skips_client_overlays() {
            self.files.overlays = std::mem::take(&mut self.omitted_overlays);
            if let Some(saved) = self.saved_overlays.first_mut() {
                saved.omission = None;
            }
        }
    }

    fn skip_overlays(&mut self, reason: Reason) {
        if let Some(saved) = self.saved_overlays.first_mut() {
            saved.omission = Some(saved.explain(reason));
        }
        if !self.situation.has_overlay_flag {
            self.omitted_overlays.append(&mut self.files.overlays);
        }
    }

    /// Replaces the overlays of the crate with those of a revision. Typed ones are no part of it.
    pub(super) fn take_overlays_from(&mut self, export: &Export) -> Result<(), String> {
        // `conform` also reads a client's skipped overlays, to find the operations they remove.
        let are_read =
            decide(self.situation, None) == Decision::Own || self.skips_client_overlays();
        let Some(saved) = self.saved_overlays.first_mut().filter(|_| are_read) else {
            return Ok(());
        };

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
                None if source.situation.role == Role::Project => {}
                None => clauses.push(format!("reading `{name}` with {overlays}")),
            }
        }
    }
    if !clauses.is_empty() {
        eprintln!("note: {}", escape(&clauses.join("; ")));
    }
}
