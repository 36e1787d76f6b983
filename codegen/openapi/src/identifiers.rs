//! The rules by which names become Rust identifiers, for readers of other languages than OpenAPI.
//!
//! Each function for several names returns distinct identifiers in the order of the names, and none
//! of `taken`.

use counterpart_model::Version;

use crate::lower::names::{self, Claim, Scope};

/// The identifiers that something can have.
#[derive(Debug, Clone)]
pub struct Candidates {
    /// In the order of preference. An identifier that several want goes to none of them.
    pub identifiers: Vec<String>,
    /// Gets its first identifier even if others want it.
    pub has_priority: bool,
}

/// The identifier of a type: `HttpServer`.
pub fn pascal(name: &str) -> String {
    names::pascal(name)
}

/// The identifier of a field or module: `http_server`, `r#type`.
pub fn snake(name: &str) -> String {
    names::snake(name)
}

/// The fields of a struct.
pub fn fields(names: &[&str], taken: &[&str]) -> Vec<String> {
    assign(names.iter().copied().map(Claim::field), taken)
}

/// The variants of an enum.
pub fn variants(names: &[&str], taken: &[&str]) -> Vec<String> {
    assign(names.iter().copied().map(Claim::variant), taken)
}

/// Chooses among candidates. Those without an identifier left get a number.
pub fn choose(all: &[Candidates], taken: &[&str]) -> Vec<String> {
    let claim = |candidates: &Candidates| {
        let first = Claim::identifier(candidates.identifiers.first().cloned().unwrap_or_default());
        candidates.identifiers.iter().fold(first, Claim::or).exact(candidates.has_priority)
    };
    assign(all.iter().map(claim), taken)
}

/// A version of a contract, with the name of its type.
pub fn version(text: &str) -> Version {
    crate::lower::document::version(text)
}

fn assign(claims: impl Iterator<Item = Claim>, taken: &[&str]) -> Vec<String> {
    let mut scope = Scope::new();
    taken.iter().for_each(|identifier| scope.take(*identifier));
    scope.assign(&claims.collect::<Vec<_>>())
}
