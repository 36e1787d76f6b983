//! The values of the keys that choose among a few names.

use serde::{Deserialize, Serialize};

use crate::{Enums, Sides};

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

/// The style of the client for an OpenAPI document.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ClientInterface {
    #[default]
    Counterpart,
    Progenitor,
    ProgenitorBuilder,
}
