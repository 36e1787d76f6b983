//! The contract as a whole.

use crate::{Docs, Operation, Origin, Phase, PreparedAnswer, PreparedId, Problem, Scheme, Types};

/// The name of a contract, in the spellings that generated code needs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ContractName {
    /// `provider-bundles`
    pub wire: String,
    pub snake: String,
    /// `ProviderBundles`: the trait of operations without a tag.
    pub pascal: String,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Version {
    /// As in the document: `1.4.0`, `2020-08-27`, `master`.
    pub text: String,
    /// The type in the module `version`: `V1_4_0`.
    pub rust: String,
}

/// An index into [`Contract::services`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ServiceId(pub u32);

/// The operations with one tag. They become one trait.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Service {
    /// The tag: `provider-bundles`.
    pub wire: String,
    pub rust: String,
    /// The module, and the field of the router: `provider_bundles`.
    pub field: String,
    pub docs: Docs,
}

/// An entry of `servers`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Server {
    /// May contain variables in braces.
    pub url: String,
    /// Variables with their default values.
    pub variables: Vec<(String, String)>,
    pub docs: Docs,
}

impl Server {
    /// The URL with the default value of each variable.
    pub fn default_url(&self) -> String {
        let fill = |url: String, (name, value): &(String, String)| {
            url.replace(&format!("{{{name}}}"), value)
        };
        self.variables.iter().fold(self.url.clone(), fill)
    }

    /// The default URL without a trailing `/`, which makes no difference in front of a path.
    fn canonical_url(&self) -> String {
        match self.default_url().trim_end_matches('/') {
            "" => "/".to_owned(),
            url => url.to_owned(),
        }
    }

    /// The path of the [default URL](Self::default_url): `/v1` for `https://example.com/v1/`, and
    /// `None` for the root.
    ///
    /// Many documents leave out the scheme, as in `api.example/v1`, so a first segment that looks
    /// like a host is not a part of the path.
    pub fn base_path(&self) -> Option<String> {
        let url = self.default_url();
        let url = url.trim().split(['?', '#']).next()?;
        let after_scheme = url.split_once("://").map(|(_, rest)| rest).or(url.strip_prefix("//"));
        let mut segments = after_scheme.unwrap_or(url).split('/').peekable();
        segments.next_if(|first| after_scheme.is_some() || looks_like_host(first));
        let segments = segments.filter(|segment| !matches!(*segment, "" | "." | ".."));
        let path: String = segments.flat_map(|segment| ["/", segment]).collect();
        (!path.is_empty()).then_some(path)
    }
}

/// Returns true for `api.example`, `localhost:8080` and `{root}`, but not for a version such as
/// `v1.0`.
fn looks_like_host(segment: &str) -> bool {
    let is_version = segment
        .strip_prefix('v')
        .is_some_and(|rest| rest.chars().all(|c| c.is_ascii_digit() || c == '.'));
    segment == "localhost" || segment.contains(['.', ':', '{']) && !is_version
}

/// Reasons to respond to a request before its operation is known.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outside {
    /// No operation has this path.
    NoPath,
    /// The path exists, with other methods.
    NoMethod,
    SlowRequest,
    LongTarget,
    LargeHeaders,
    /// The server rejects requests to protect itself.
    Overload,
}

/// The response to a request that reaches no operation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OutsideAnswer {
    pub outside: Outside,
    pub answer: PreparedId,
}

/// Requests that the owner of an API sends to its callers: webhooks and callbacks.
///
/// Subscribers choose the URL, so the path of each operation is only its name: `/orderPaid`.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Webhooks {
    /// The traits of receivers, to which the `service` of these operations refers.
    pub services: Vec<Service>,
    /// Their names on the wire differ from those of the contract's own operations.
    pub operations: Vec<Operation>,
}

/// An OpenAPI document with every file that it refers to.
#[derive(Debug, Clone, PartialEq)]
pub struct Contract {
    pub name: ContractName,
    pub title: String,
    pub docs: Docs,
    /// The position of `info`.
    pub origin: Origin,
    pub version: Version,
    pub servers: Vec<Server>,
    pub types: Types,
    /// Errors with a code. Operations share them.
    pub problems: Vec<Problem>,
    /// Error responses that generated code sends by itself.
    pub answers: Vec<PreparedAnswer>,
    /// Responses to requests that reach no operation.
    pub outside: Vec<OutsideAnswer>,
    /// The order of the checks before a handler runs.
    pub phases: Vec<Phase>,
    /// In the order of the tags.
    pub services: Vec<Service>,
    /// In the order of the document.
    pub operations: Vec<Operation>,
    pub webhooks: Webhooks,
    pub schemes: Vec<Scheme>,
    /// Whether the document lists its error codes below `x-counterpart`, rather than in the schemas
    /// of responses.
    pub compact: bool,
    /// For each operation and fault without a response, why a documented one is not used, and how
    /// to change that.
    pub unusable_responses: std::collections::BTreeMap<(String, crate::Fault), String>,
}

impl Contract {
    /// The default URL of the first server, or `/` without one.
    pub fn main_url(&self) -> String {
        self.servers.first().map_or_else(|| "/".to_owned(), Server::canonical_url)
    }

    /// The default URL of an operation's first server, unless the contract's first server has the
    /// operation too.
    pub fn own_url(&self, operation: &Operation) -> Option<String> {
        let first = operation.servers.first()?;
        let main = self.main_url();
        operation
            .servers
            .iter()
            .all(|server| server.canonical_url() != main)
            .then(|| first.canonical_url())
    }

    /// The operations, and then the webhooks.
    pub fn all_operations(&self) -> impl Iterator<Item = &Operation> {
        self.operations.iter().chain(&self.webhooks.operations)
    }

    /// Like [`all_operations`](Self::all_operations), to change them.
    pub fn all_operations_mut(&mut self) -> impl Iterator<Item = &mut Operation> {
        self.operations.iter_mut().chain(&mut self.webhooks.operations)
    }
}
