//! Versions: which ones a trait still holds for, and whether a change was given a new one.

use counterpart_diagnostic::{Diagnostic, Span, codes};
use counterpart_model::{Contract, Version, rpc};

use super::graph::Graph;
use super::{Change, diff, meaning};

/// A contract whose versions can be compared: of OpenAPI, or of gRPC.
pub trait Versioned {
    /// Its version.
    fn version(&self) -> &Version;

    /// The names of its services, one per generated trait.
    fn services(&self) -> Vec<&str>;

    /// Compares it with an earlier version. What carries no meaning makes no difference: texts, the
    /// order of properties, where a schema is written down, names of components and of generated
    /// code.
    fn changes_since(&self, earlier: &Self) -> Vec<Change>;
}

impl Versioned for Contract {
    fn version(&self) -> &Version {
        &self.version
    }

    fn services(&self) -> Vec<&str> {
        self.services.iter().map(|service| service.wire.as_str()).collect()
    }

    fn changes_since(&self, earlier: &Self) -> Vec<Change> {
        let schemes = meaning::Schemes::new([earlier, self]);
        let mut graph = Graph::default();
        let [old, new] =
            [earlier, self].map(|contract| meaning::add(contract, &schemes, &mut graph));
        diff::diff(&graph, &old, &new)
    }
}

impl Versioned for rpc::Contract {
    fn version(&self) -> &Version {
        &self.version
    }

    fn services(&self) -> Vec<&str> {
        let standard = self.services.iter().map(|service| &service.name);
        self.strict_services
            .iter()
            .map(|service| &service.name)
            .chain(standard)
            .map(|name| name.wire.as_str())
            .collect()
    }

    fn changes_since(&self, earlier: &Self) -> Vec<Change> {
        let mut graph = Graph::default();
        let [old, new] = [earlier, self].map(|contract| meaning::add_grpc(contract, &mut graph));
        diff::diff_by_service(&graph, &old, &new)
    }
}

/// Published versions and changes, as they concern one trait or the client.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ServiceEvolution {
    /// The tag of the trait; `None`: the client, which sees the whole contract.
    pub service: Option<String>,
    /// Earlier versions that mean the same for it, oldest first. For the client, also those since
    /// which no change breaks callers or Rust code.
    pub accepted: Vec<Version>,
    /// Every difference from the newest version that does not.
    pub changes: Vec<Change>,
}

impl ServiceEvolution {
    /// The changes in sentences. After thirty of them, the last one counts the others.
    #[must_use]
    pub fn notes(&self) -> Vec<String> {
        sentences(&self.changes)
    }
}

const TOLD: usize = 30;

/// Turns changes into sentences. After thirty of them, the last one counts the others.
#[must_use]
pub fn sentences(changes: &[Change]) -> Vec<String> {
    let more = changes.len().saturating_sub(TOLD);
    let rest = (more > 0).then(|| format!("and {more} more changes"));
    changes.iter().take(TOLD).map(ToString::to_string).chain(rest).collect()
}

/// Compares the contract with its published versions, the oldest first: for each trait, and then
/// for the client.
#[must_use]
pub fn evolution<C: Versioned>(current: &C, published: &[C]) -> Vec<ServiceEvolution> {
    let earlier =
        published.iter().filter(|earlier| earlier.version().text != current.version().text);
    let earlier: Vec<(&Version, Vec<Change>)> =
        earlier.map(|earlier| (earlier.version(), current.changes_since(earlier))).collect();
    let services = current.services().into_iter().map(Some).chain([None]);
    services.map(|service| of_service(service, &earlier)).collect()
}

fn of_service(service: Option<&str>, earlier: &[(&Version, Vec<Change>)]) -> ServiceEvolution {
    let own = |changes: &[Change]| match service {
        Some(service) => changes.iter().filter_map(|change| change.of_service(service)).collect(),
        None => changes.to_vec(),
    };
    let mut accepted = Vec::new();
    let mut changes = Vec::new();
    // From the newest back: a version before one that differs is not accepted, even where a change
    // was taken back.
    for (version, differences) in earlier.iter().rev() {
        let differences: Vec<Change> = own(differences);
        if differences.iter().any(|change| service.is_some() || change.concerns_clients()) {
            changes = differences;
            break;
        }
        accepted.push((*version).clone());
    }
    accepted.reverse();
    ServiceEvolution { service: service.map(str::to_owned), accepted, changes }
}

/// Reports a contract that differs from the published version with the same number. `place` is
/// where the version is.
#[must_use]
pub fn check_version<C: Versioned>(
    current: &C,
    published: &[C],
    place: Span,
) -> Option<Diagnostic> {
    let version = &current.version().text;
    let same = published.iter().find(|published| published.version().text == *version)?;
    let changes = current.changes_since(same);
    let message = format!("the contract differs from its published version {version}");
    let diagnostic = Diagnostic::error(codes::evolution::VERSION_REUSED, message)
        .at(place, "this version is already published")
        .help("bump the version");
    (!changes.is_empty())
        .then(|| sentences(&changes).into_iter().fold(diagnostic, Diagnostic::note))
}
