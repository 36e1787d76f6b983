//! The choices of lowering's callers.

use std::collections::BTreeMap;

use counterpart_diagnostic::SourceId;
use counterpart_model::OwnType;

use super::names::Naming;
use super::paging::PageOptions;
use super::{FormerRules, Selection};

/// Choices about how a document is lowered.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a choice of its own")]
pub struct Options {
    /// The contract's name in kebab case, such as `provider-bundles`.
    pub name: String,
    /// Replaces `info.version`.
    pub version: Option<String>,
    /// The operations to lower. Unless it is empty, the contract only has the types that they use.
    pub selection: Selection,
    /// The Rust types of strings and numbers, by their `format`.
    pub format_types: BTreeMap<String, OwnType>,
    /// The choices about names in Rust.
    pub naming: Naming,
    /// The rules that give operations a pager.
    pub pages: PageOptions,
    /// True if only the schemas of the root document are lowered. It need not be an OpenAPI
    /// document then.
    pub only_schemas: bool,
    /// The files whose types come from other crates. The subtypes of a schema are also looked for
    /// in them.
    pub schema_files: Vec<SourceId>,
    pub purpose: Purpose,
    pub interpretation: Interpretation,
    /// True if the model is only for a tolerant client, which keeps all that it can.
    pub is_tolerant_client: bool,
    /// True if a property whose schemas contradict each other is kept, as for a tolerant client.
    pub reconciles_properties: bool,
    /// True if every open struct will get a map of its undeclared properties.
    pub keeps_undeclared: bool,
}

/// What the model is for.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Purpose {
    /// A crate with a server and a client.
    #[default]
    Both,
    Client,
    /// A crate without a client, and so without a webhook receiver.
    Server,
    /// `mock` or `conform`, which expect the same parts as a server, but no webhooks.
    Tool,
    /// Comparing it with another version.
    Comparison,
}

/// The rules that give a document its meaning.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Interpretation {
    #[default]
    Current,
    /// The literal reading that a progenitor-style client needs.
    ///
    /// Nonnegative integers are unsigned, and decimals are `f64`. Conventions aren't interpreted,
    /// such as those of FastAPI, ASP.NET, `AutoRest` and grpc-gateway, and likely mistakes aren't
    /// corrected. Types aren't simplified, and a few can't represent every valid value. Files are
    /// kept apart, `QUERY` operations and webhooks are skipped, and recursive inline schemas are
    /// unrolled.
    Progenitor,
    /// The current rules, except for any of these, which give the IDs in stored accept files.
    Former(FormerRules),
}

impl Options {
    /// Returns true if a server is generated from the model.
    pub fn has_server(&self) -> bool {
        matches!(self.purpose, Purpose::Both | Purpose::Server)
    }

    /// Returns true for [`Interpretation::Progenitor`].
    pub fn is_for_progenitor(&self) -> bool {
        self.interpretation == Interpretation::Progenitor
    }

    pub(crate) fn has_client(&self) -> bool {
        matches!(self.purpose, Purpose::Both | Purpose::Client)
    }

    /// Returns true if the crate only has Counterpart's own client. Its document usually belongs to
    /// a third party, so it gets warnings about likely mistakes.
    pub(super) fn is_client_only(&self) -> bool {
        self.purpose == Purpose::Client && !self.is_for_progenitor()
    }

    /// Returns true if webhooks and callbacks are reported instead of lowered.
    pub(super) fn omits_webhooks(&self) -> bool {
        self.purpose == Purpose::Tool || self.is_for_progenitor()
    }

    /// Returns the rules of 0.1 that apply.
    pub(crate) fn former_rules(&self) -> FormerRules {
        match self.interpretation {
            Interpretation::Former(rules) => rules,
            Interpretation::Current | Interpretation::Progenitor => FormerRules::default(),
        }
    }

    /// Returns true if nonnegative integers are unsigned, decimals are `f64`, and neither types nor
    /// media types are simplified.
    pub(crate) fn has_plain_types(&self) -> bool {
        self.former_rules().has_v2_types || self.is_for_progenitor()
    }

    /// Returns true if paths, names and keywords only mean what the specification says.
    pub(super) fn is_literal(&self) -> bool {
        self.former_rules().has_former_conventions || self.is_for_progenitor()
    }

    pub(super) fn merges_files(&self) -> bool {
        !self.former_rules().keeps_files_apart && !self.is_for_progenitor()
    }
}
