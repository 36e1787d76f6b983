//! The values of the keys that choose among a few names.

use serde::{Deserialize, Serialize};

use crate::{Enums, Interface, Language, Sides};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Side {
    Client,
    Server,
    Types,
}

impl From<Side> for Sides {
    fn from(side: Side) -> Self {
        match side {
            Side::Client => Self::Client,
            Side::Server => Self::Server,
            // Types belong to both sides.
            Side::Types => Self::Both,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum EnumKind {
    Closed,
    Open,
}

impl From<EnumKind> for Enums {
    fn from(kind: EnumKind) -> Self {
        match kind {
            EnumKind::Closed => Self::Closed,
            EnumKind::Open => Self::Open,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum InterfaceName {
    Legacy,
    V1,
    V2,
    V3,
    V4,
}

impl InterfaceName {
    /// The interface of `counterpart init`.
    pub const PRESENT: Self = Self::V4;

    /// The interface of the crates that `generate` and `new` create. It never changes, since
    /// scripts generate into new folders. A `counterpart.toml` that names none keeps
    /// [`Interface::default`].
    pub fn for_new_crate(language: Language) -> Self {
        if language == Language::Proto { Self::V1 } else { Self::V2 }
    }
}

impl From<InterfaceName> for Interface {
    fn from(name: InterfaceName) -> Self {
        match name {
            InterfaceName::Legacy => Self::Legacy,
            InterfaceName::V1 => Self::V1,
            InterfaceName::V2 => Self::V2,
            InterfaceName::V3 => Self::V3,
            InterfaceName::V4 => Self::V4,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ClientInterface {
    Counterpart,
    Progenitor,
    ProgenitorBuilder,
}
