//! Options of the generator: everything about the output that the contract does not decide.

use std::collections::BTreeMap;

use counterpart_diff::evolution::{Versioned, evolution};
use counterpart_model::{OwnType, Version};

use crate::extern_types::SharedTypes;

/// A generated file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct File {
    /// The path below the output folder, with `/` between folders.
    pub path: String,
    pub text: String,
}

/// How the generated modules are packaged.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum Layout {
    /// A crate with `Cargo.toml` and `src/lib.rs`.
    Crate(Package),
    /// A `mod.rs` file, for a crate that generates code in its build script and then includes it.
    #[default]
    Modules,
}

/// Package settings for a generated crate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Package {
    pub name: String,
    pub runtime: Runtime,
    pub membership: Membership,
}

/// How a generated crate relates to its workspace.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Membership {
    /// The workspace defines the version, edition, license and `counterpart` dependency.
    Inheriting,
    /// Like `Inheriting`, but for a crate that's published to a registry. The library is named
    /// after the contract, while the package name must be unique in the registry.
    Published,
    /// The crate works on its own, or in any workspace that lists it.
    Plain,
    /// The crate is its own workspace, because the enclosing workspace doesn't list it.
    Alone,
}

/// The source of the `counterpart` dependency in a generated `Cargo.toml`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Runtime {
    /// A path relative to the generated crate.
    Path(String),
    /// A version requirement, resolved by the registry.
    Version(String),
    /// A git repository, at a revision or at its default branch.
    Git { url: String, revision: Option<String> },
    /// The entry in the enclosing workspace's `[workspace.dependencies]`.
    Workspace,
}

/// Whether to generate a client, a server or both.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Sides {
    /// Both a client and a server. In a generated crate, each is behind its own feature.
    #[default]
    Both,
    Client,
    Server,
}

impl Sides {
    pub(crate) fn client(self) -> bool {
        self != Self::Server
    }

    pub(crate) fn server(self) -> bool {
        self != Self::Client
    }
}

/// How to handle enum values that aren't listed in the contract.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Enums {
    /// Unlisted values are errors.
    #[default]
    Closed,
    /// Clients keep unlisted response values in an `Unrecognized` variant. They're still errors in
    /// requests.
    Open,
}

/// How to handle properties that the contract doesn't declare.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Undeclared {
    #[default]
    Dropped,
    /// Structs keep them if their schema is used in both requests and responses.
    KeptInRoundTrips,
    /// Every open struct has a map of them, as if its schema asked for one.
    KeptEverywhere,
}

/// The options of [`emit`](crate::emit). Protos and CRDs only use those up to `evolution`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Options {
    pub layout: Layout,
    pub sides: Sides,
    pub enums: Enums,
    /// The command that generates the files again, for their headers: `cargo xtask regenerate`.
    pub command: String,
    /// The path of the document, for the headers: `contracts/provider-bundles/openapi.yaml`.
    pub source: String,
    /// Published versions. Before the first one, generated code takes no version as an argument.
    pub evolution: Option<Evolution>,
    /// A crate also gets a README, which is its documentation, and a module for handwritten code.
    pub is_sdk: bool,
    /// New clients accept responses that depart from the contract, as far as their types can hold
    /// them.
    pub is_tolerant: bool,
    pub undeclared: Undeclared,
    /// The operations that clients treat as idempotent, by `operationId` or method. `*` stands for
    /// any text.
    pub idempotent: Vec<String>,
    /// Rust types by the name of a schema.
    pub schema_types: BTreeMap<String, OwnType>,
    /// Paths of derive macros for the types of all schemas.
    pub derives: Vec<String>,
    /// Paths of derive macros by the name of a schema or of its type.
    pub schema_derives: BTreeMap<String, Vec<String>>,
    /// Attributes by the name of a schema or of its type.
    pub schema_attributes: BTreeMap<String, Vec<String>>,
    /// Other contracts take their types from this one, which is a file of schemas.
    pub is_schema_crate: bool,
    /// The types that come from such crates.
    pub shared: SharedTypes,
}

impl Options {
    /// The sentence about the origin of each generated file.
    pub fn header(&self) -> String {
        header(&self.command, &self.source)
    }
}

/// The sentence about the origin of a generated file, which is its first line.
pub fn header(command: &str, source: &str) -> String {
    crate::print::docs::one_line(&format!("Generated by `{command}` from `{source}`. Do not edit."))
}

/// Changes since published versions, which handlers and callers acknowledge by naming a version.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Evolution {
    /// Published versions other than the current one, oldest first. Each becomes a type in the
    /// module `version`.
    pub versions: Vec<Version>,
    /// One entry per trait, in the order of the contract's services.
    pub services: Vec<Acceptance>,
    pub clients: Acceptance,
}

impl Evolution {
    /// Compares a contract with its published versions, the oldest first. `None` before the first
    /// one.
    pub fn new<C: Versioned>(current: &C, published: &[C]) -> Option<Self> {
        let versions = published.iter().map(|contract| contract.version().clone()).collect();
        let mut found = Self { versions, ..Self::default() };
        for one in evolution(current, published) {
            let notes = one.notes();
            let acceptance = Acceptance {
                accepted: one.accepted.into_iter().map(|version| version.rust).collect(),
                notes,
            };
            match one.service {
                Some(_) => found.services.push(acceptance),
                None => found.clients = acceptance,
            }
        }
        (!published.is_empty()).then_some(found)
    }
}

/// Earlier versions that code may still name, and the changes since the last one that it may not.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Acceptance {
    /// Types of the accepted versions.
    pub accepted: Vec<String>,
    /// One sentence per change, printed by the compiler.
    pub notes: Vec<String>,
}
