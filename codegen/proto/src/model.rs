//! A contract together with its descriptors.

use std::fmt;

use counterpart_diagnostic::{Diagnostic, Diagnostics, Severity, Sources, codes};
use counterpart_diff::evolution::{Change, Versioned};
use counterpart_model::Version;
use counterpart_model::rpc::Contract;

use crate::compile::{self, Compiled};
use crate::{Loaded, Request, lower};

/// A compiled contract. Its descriptors have the parts that do not affect generated code, such as
/// reserved numbers.
pub struct Model {
    contract: Contract,
    pub(crate) compiled: Compiled,
}

/// The use of a [`Model`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Purpose {
    Generation,
    /// Only [`judge`](crate::judge) reads the model, so it may be empty or have names that clash in
    /// Rust.
    Comparison,
}

impl Model {
    /// Compiles a contract. Returns `None` if there are errors in `diagnostics`.
    pub fn load(
        request: &Request<'_>,
        purpose: Purpose,
        sources: &mut Sources,
        diagnostics: &mut Diagnostics,
    ) -> Option<Self> {
        let mut found = Diagnostics::default();
        let compiled = compile::compile(request.roots, &request.documents, sources, &mut found);
        let model = compiled.map(|compiled| Self {
            contract: lower::lower(request, &compiled, &mut found),
            compiled,
        });
        if purpose == Purpose::Comparison {
            found = for_comparison(&found);
        }
        let failed = found.has_errors();
        found.sort();
        diagnostics.extend(found);
        model.filter(|_| !failed)
    }

    pub fn contract(&self) -> &Contract {
        &self.contract
    }

    /// See [`Loaded::descriptors`].
    pub fn descriptors(&self) -> &[u8] {
        &self.compiled.encoded
    }

    pub fn into_loaded(self) -> Loaded {
        Loaded { contract: self.contract, descriptors: self.compiled.encoded }
    }
}

/// Turns the errors that only prevent the generation of code into warnings. The others leave
/// methods out of the model.
fn for_comparison(found: &Diagnostics) -> Diagnostics {
    use codes::proto::{MESSAGES, NAME_CLASH, NO_SERVICE, ONEOF_RULE, RULE_PATTERN, RULE_TYPE};

    let harmless =
        [MESSAGES, NAME_CLASH, NO_SERVICE, ONEOF_RULE, RULE_PATTERN, RULE_TYPE].map(|code| code.id);
    let mut kept = Diagnostics::default();
    for diagnostic in found {
        let severity = if harmless.contains(&diagnostic.code.id) {
            Severity::Warning
        } else {
            diagnostic.severity
        };
        kept.push(Diagnostic { severity, ..diagnostic.clone() });
    }
    kept
}

impl Versioned for Model {
    fn version(&self) -> &Version {
        self.contract.version()
    }

    fn services(&self) -> Vec<&str> {
        self.contract.services()
    }

    fn changes_since(&self, earlier: &Self) -> Vec<Change> {
        self.contract.changes_since(&earlier.contract)
    }
}

impl fmt::Debug for Model {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Model").field("contract", &self.contract).finish_non_exhaustive()
    }
}
