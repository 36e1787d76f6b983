//! Resources whose data must not be deleted. Protection holds if the file or the state asks for it.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::resource::ResourceKey;

/// The value of `protected` in the application file, or the last one that was applied.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Protection {
    #[default]
    Unset,
    Protected,
    /// `protected: false`. Only this ends a protection, so that a lost line cannot.
    Lifted,
}

/// What the application file says about protection.
#[derive(Debug, Default)]
pub(crate) struct Protections {
    pub(crate) declared: BTreeMap<ResourceKey, Protection>,
    /// The IDs of protected entries that name no environment of their own.
    pub(crate) everywhere: BTreeSet<String>,
    /// The IDs of the other protected entries.
    pub(crate) somewhere: BTreeSet<String>,
}

impl Protections {
    pub(crate) fn of(&self, key: &ResourceKey) -> Protection {
        self.declared.get(key).copied().unwrap_or_default()
    }

    /// Whether the file protects a resource that it does not declare, because an entry has lost an
    /// environment or changed its type.
    pub(crate) fn covers(&self, key: &ResourceKey, recorded: Protection) -> bool {
        let has_same_name = |(other, protection): (&ResourceKey, &Protection)| {
            *protection == Protection::Protected && other.has_name_of(key)
        };
        self.everywhere.contains(&key.id)
            || self.somewhere.contains(&key.id)
                && (recorded != Protection::Lifted || self.declared.iter().any(has_same_name))
    }
}
