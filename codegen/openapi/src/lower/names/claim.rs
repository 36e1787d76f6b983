//! Claims: the identifiers that one name of the contract could have, in the order of preference.

use super::symbols::{spell_signs, spell_symbols};
use super::{pascal, snake};

/// A name of the contract, and the identifiers that it can have.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Claim {
    /// Whether the name itself is a valid identifier of its kind, such as `id` for a field.
    is_exact: bool,
    /// Identifiers in order of preference. Later ones spell out more characters.
    spellings: Vec<String>,
    /// Sorts names that need a number.
    order: String,
}

impl Claim {
    /// The claim of a field, a method or a module: `displayName` wants `display_name`.
    pub(crate) fn field(name: &str) -> Self {
        Self::spelled(name, snake)
    }

    /// The claim of a type, a trait or a variant: `provider-bundle` wants `ProviderBundle`.
    pub(crate) fn variant(name: &str) -> Self {
        Self::spelled(name, pascal)
    }

    /// The claim of something without a name in the contract.
    pub(crate) fn identifier(identifier: impl Into<String>) -> Self {
        Self { is_exact: false, spellings: vec![identifier.into()], order: String::new() }
    }

    fn spelled(name: &str, identifier: fn(&str) -> String) -> Self {
        let plain = identifier(name);
        let is_exact = plain.strip_prefix("r#").unwrap_or(&plain) == name;
        let claim = Self { is_exact, spellings: vec![plain], order: lower_case_first(name) };
        // Most names have nothing to spell out, and making an identifier is the expensive part.
        let spelled_out =
            [spell_signs(name), spell_symbols(name)].into_iter().filter(|spelled| spelled != name);
        spelled_out.fold(claim, |claim, spelled| claim.or(identifier(&spelled)))
    }

    /// Adds an identifier that is used if the ones before it are taken.
    pub(crate) fn or(mut self, identifier: impl Into<String>) -> Self {
        let identifier = identifier.into();
        if !self.spellings.contains(&identifier) {
            self.spellings.push(identifier);
        }
        self
    }

    /// Puts an identifier in front of all others.
    pub(crate) fn preferring(mut self, identifier: &str) -> Self {
        self.spellings.retain(|spelling| spelling != identifier);
        self.spellings.insert(0, identifier.to_owned());
        self
    }

    /// Sets the text that sorts names that need a number. It must not depend on the order of the
    /// document.
    pub(crate) fn ordered_by(mut self, order: &str) -> Self {
        self.order = lower_case_first(order);
        self
    }

    /// Overrides whether the name counts as an exact match.
    pub(crate) fn exact(mut self, is_exact: bool) -> Self {
        self.is_exact = is_exact;
        self
    }

    pub(crate) fn is_exact(&self) -> bool {
        self.is_exact
    }

    pub(super) fn spellings(&self) -> &[String] {
        &self.spellings
    }

    pub(super) fn order(&self) -> &str {
        &self.order
    }
}

/// A key that sorts `asc` before `ASC`.
fn lower_case_first(name: &str) -> String {
    let swapped = |character: char| match character {
        'a'..='z' => character.to_ascii_uppercase(),
        'A'..='Z' => character.to_ascii_lowercase(),
        other => other,
    };
    name.chars().map(swapped).collect()
}
