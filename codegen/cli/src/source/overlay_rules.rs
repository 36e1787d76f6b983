//! Decides which crate's overlays apply to a document.
//!
//! Nothing here reads a file: `owners` collects the facts, and `overlays` acts on the decision.
//! Overlays that are passed with `--overlay` always apply.

/// The command that reads a contract.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Command {
    Check,
    Conform,
    Diff,
    Mock,
    Publish,
}

impl Command {
    pub(super) fn judges_server(self) -> bool {
        matches!(self, Self::Conform | Self::Diff)
    }
}

/// What a contract is to its crate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    /// The contract of the project, which no argument names.
    Project,
    /// A named document that the crate is generated from.
    Document,
    /// The `openapi.json` that the crate has generated.
    Finished,
    /// A named document without a crate.
    Foreign,
}

impl Role {
    /// Returns true if the imports and options of the crate apply.
    pub(super) fn is_input_of_crate(self) -> bool {
        matches!(self, Self::Project | Self::Document)
    }
}

/// Where a document's crates were found.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Found {
    /// In the current directory, or through an argument.
    Here,
    /// In a Cargo workspace.
    Workspace,
    /// Only in git's list of tracked files.
    Repository,
}

/// What a crate's overlays say about the server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CrateKind {
    /// The crate has a server, which its overlays describe.
    Server,
    /// The crate has no server, and either has no overlays or the same ones as a server crate.
    Client,
    /// The crate has no server, and its overlays describe what this client wants to see.
    ClientWithOwnOverlays,
}

/// Everything about a document that the decision depends on.
#[derive(Debug, Clone, Copy)]
pub(super) struct Situation {
    pub(super) command: Command,
    pub(super) role: Role,
    pub(super) found: Found,
    /// `None` if the document has no crate.
    pub(super) crate_kind: Option<CrateKind>,
    pub(super) has_overlay_flag: bool,
    pub(super) is_download: bool,
}

/// The overlays that a document is read with.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Decision {
    /// Its own crate's overlays apply.
    Own,
    /// Its own crate's overlays, if there are any, don't apply.
    Skipped(Reason),
    /// The overlays of the other version in `diff` apply.
    Borrowed,
    /// The other version's overlays don't apply, because its server has already applied them.
    AlreadyServed,
}

/// Why a crate's overlays don't apply to its document.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Reason {
    AlreadyApplied,
    /// The document has no crate.
    Foreign,
    ReplacedByFlag,
    ClientOnly,
    /// Like `ClientOnly`, but running `diff` in the client's directory wouldn't apply them either.
    ClientOnlyAndOtherIsForeign,
    OtherIsForeign,
    OtherIsClientOnly,
}

/// Decides which overlays apply to a document. `other` is the version that `diff` compares it with.
///
/// An unchanged document must show no change. So if only one version gets its crate's overlays,
/// the project's contract lends them to the other version, and a named document gives them up.
pub(super) fn decide(document: Situation, other: Option<Situation>) -> Decision {
    use Decision::{AlreadyServed, Borrowed, Own, Skipped};

    let alone = match document.role {
        Role::Finished => Skipped(Reason::AlreadyApplied),
        Role::Foreign => Skipped(Reason::Foreign),
        _ if document.has_overlay_flag => Skipped(Reason::ReplacedByFlag),
        Role::Document if is_unrequested_client_view(document) => Skipped(Reason::ClientOnly),
        Role::Project | Role::Document => Own,
    };
    let Some(other) = other else { return alone };

    match (alone, decide(other, None)) {
        (Skipped(Reason::Foreign | Reason::ClientOnly), Own) if other.role == Role::Project => {
            let is_served = document.is_download && other.crate_kind == Some(CrateKind::Server);
            if is_served { AlreadyServed } else { Borrowed }
        }
        (Own, _) if document.role == Role::Project => Own,
        (Own, Skipped(Reason::Foreign)) => Skipped(Reason::OtherIsForeign),
        (Own, Skipped(Reason::ClientOnly)) => Skipped(Reason::OtherIsClientOnly),
        (Skipped(Reason::ClientOnly), Skipped(Reason::Foreign)) => {
            Skipped(Reason::ClientOnlyAndOtherIsForeign)
        }
        _ => alone,
    }
}

/// Returns true if the overlays are one client's view of the API, and the user didn't ask for it.
///
/// That view isn't what the server promises, so it doesn't apply when a server is judged, or when
/// only git connects the document with the client. Running in the client's directory asks for it.
fn is_unrequested_client_view(document: Situation) -> bool {
    let is_unrequested = match document.found {
        Found::Here => false,
        Found::Workspace => document.command.judges_server(),
        Found::Repository => document.command != Command::Publish,
    };
    is_unrequested && document.crate_kind == Some(CrateKind::ClientWithOwnOverlays)
}

#[cfg(test)]
mod tests {
    use super::Command::{Check, Conform, Diff, Mock, Publish};
    use super::Decision::{AlreadyServed, Borrowed, Own, Skipped};
    use super::*;

    const SERVER: Situation = Situation {
        command: Diff,
        role: Role::Document,
        found: Found::Workspace,
        crate_kind: Some(CrateKind::Server),
        has_overlay_flag: false,
        is_download: false,
    };
    const CLIENT: Situation =
        Situation { crate_kind: Some(CrateKind::ClientWithOwnOverlays), ..SERVER };
    const SERVER_PROJECT: Situation = Situation { role: Role::Project, ..SERVER };
    const CLIENT_PROJECT: Situation = Situation { role: Role::Project, ..CLIENT };
    const GENERATED: Situation = Situation { role: Role::Finished, ..SERVER };
    const FILE: Situation = Situation { role: Role::Foreign, crate_kind: None, ..SERVER };
    const URL: Situation = Situation { is_download: true, ..FILE };

    const CLIENT_ONLY: Decision = Skipped(Reason::ClientOnly);
    const FOREIGN: Decision = Skipped(Reason::Foreign);
    const REPLACED: Decision = Skipped(Reason::ReplacedByFlag);
    const ALREADY_APPLIED: Decision = Skipped(Reason::AlreadyApplied);

    fn with_flag(situation: Situation) -> Situation {
        Situation { has_overlay_flag: true, ..situation }
    }

    #[test]
    fn most_documents_are_read_alike_by_every_command_wherever_their_crate_is() {
        let table = [
            (SERVER, Own),
            (SERVER_PROJECT, Own),
            (CLIENT_PROJECT, Own),
            (Situation { crate_kind: Some(CrateKind::Client), ..SERVER }, Own),
            (GENERATED, ALREADY_APPLIED),
            (FILE, FOREIGN),
            (URL, FOREIGN),
            (with_flag(SERVER), REPLACED),
            (with_flag(CLIENT), REPLACED),
            (with_flag(SERVER_PROJECT), REPLACED),
            (with_flag(GENERATED), ALREADY_APPLIED),
            (with_flag(FILE), FOREIGN),
        ];
        for (situation, expected) in table {
            for command in [Check, Conform, Diff, Mock, Publish] {
                for found in [Found::Here, Found::Workspace, Found::Repository] {
                    let situation = Situation { command, found, ..situation };
                    assert_eq!(decide(situation, None), expected, "{situation:?}");
                }
            }
        }
    }

    #[test]
    fn overlays_of_a_client_depend_on_the_command_and_where_the_crate_is() {
        let places = [Found::Here, Found::Workspace, Found::Repository];
        let table = [
            (Publish, [Own, Own, Own]),
            (Check, [Own, Own, CLIENT_ONLY]),
            (Mock, [Own, Own, CLIENT_ONLY]),
            (Diff, [Own, CLIENT_ONLY, CLIENT_ONLY]),
            (Conform, [Own, CLIENT_ONLY, CLIENT_ONLY]),
        ];
        for (command, expected) in table {
            let actual = places.map(|found| decide(Situation { command, found, ..CLIENT }, None));
            assert_eq!(actual, expected, "{command:?}");
        }
    }

    #[test]
    fn both_versions_of_a_diff_are_read_alike() {
        let table = [
            (SERVER_PROJECT, SERVER_PROJECT, [Own, Own]),
            (SERVER, SERVER_PROJECT, [Own, Own]),
            (SERVER, SERVER, [Own, Own]),
            (CLIENT, CLIENT, [CLIENT_ONLY, CLIENT_ONLY]),
            (FILE, FILE, [FOREIGN, FOREIGN]),
            (GENERATED, SERVER_PROJECT, [ALREADY_APPLIED, Own]),
            (GENERATED, SERVER, [ALREADY_APPLIED, Own]),
            (URL, SERVER_PROJECT, [AlreadyServed, Own]),
            (URL, CLIENT_PROJECT, [Borrowed, Own]),
            (FILE, SERVER_PROJECT, [Borrowed, Own]),
            (CLIENT, SERVER_PROJECT, [Borrowed, Own]),
            (URL, SERVER, [FOREIGN, Skipped(Reason::OtherIsForeign)]),
            (FILE, SERVER, [FOREIGN, Skipped(Reason::OtherIsForeign)]),
            (FILE, CLIENT, [FOREIGN, Skipped(Reason::ClientOnlyAndOtherIsForeign)]),
            (CLIENT, SERVER, [CLIENT_ONLY, Skipped(Reason::OtherIsClientOnly)]),
            (with_flag(URL), with_flag(SERVER_PROJECT), [FOREIGN, REPLACED]),
            (with_flag(FILE), with_flag(SERVER), [FOREIGN, REPLACED]),
        ];
        for (old, new, expected) in table {
            let actual = [decide(old, Some(new)), decide(new, Some(old))];
            assert_eq!(actual, expected, "{old:?} and {new:?}");
        }
    }
}
