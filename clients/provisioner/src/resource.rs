//! Resources, with their names and settings.

use std::cmp::Ordering;
use std::collections::BTreeSet;
use std::fmt;

use provisioner::types::Kind;
use serde::Serialize;
use serde_json::{Map, Value};
use sha2::{Digest, Sha256};

/// Shown instead of a secret.
pub const MASK: &str = "(sensitive)";

/// The settings or the outputs of a resource.
pub type Settings = Map<String, Value>;

/// A kind and a type. A provisioner handles one or several pairs.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize)]
pub struct Pair {
    pub kind: Kind,
    #[serde(rename = "type")]
    pub resource_type: String,
}

/// The name of a resource within its application.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct ResourceKey {
    /// `None` for tools, which belong to no environment.
    pub environment: Option<String>,
    pub id: String,
    #[serde(flatten)]
    pub pair: Pair,
}

/// A resource as the application file declares it, for one environment.
#[derive(Debug, Clone, PartialEq)]
pub struct Resource {
    pub key: ResourceKey,
    /// Settings with references such as `${{ shop-db.url }}`.
    pub settings: Settings,
    /// The resources that the settings refer to.
    pub uses: BTreeSet<ResourceKey>,
}

impl ResourceKey {
    /// The key of a resource of the same type.
    pub(crate) fn renamed(&self, environment: Option<&str>, id: &str) -> Self {
        Self {
            environment: environment.map(str::to_owned),
            id: id.to_owned(),
            pair: self.pair.clone(),
        }
    }

    /// Whether both have the same environment and ID. Their types may differ.
    pub(crate) fn has_name_of(&self, other: &Self) -> bool {
        self.environment == other.environment && self.id == other.id
    }
}

impl Ord for Pair {
    fn cmp(&self, other: &Self) -> Ordering {
        (self.kind.as_str(), &self.resource_type).cmp(&(other.kind.as_str(), &other.resource_type))
    }
}

impl PartialOrd for Pair {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl fmt::Display for Pair {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.kind, self.resource_type)
    }
}

impl fmt::Display for ResourceKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.environment {
            Some(environment) => write!(f, "{environment}/{}", self.id),
            None => f.write_str(&self.id),
        }
    }
}

/// SHA-256 in hexadecimal digits. The order of properties does not matter.
pub(crate) fn digest(value: &Value) -> String {
    let mut value = value.clone();
    value.sort_all_objects();
    hex::encode(Sha256::digest(value.to_string()))
}
