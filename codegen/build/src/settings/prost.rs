//! The settings of prost, which generates the messages of protos.

use std::collections::BTreeMap;

use counterpart_emit::rpc;
use counterpart_model::rpc::{PathSetting, ProstSettings};
use serde::{Deserialize, Serialize};

use super::{Settings, UsageError, fail_with, without_effect};
use crate::build::Build;
use crate::config::Paths;
use crate::read::{Language, Reading};

/// Settings for generated protobuf messages, named after their `prost_build::Config` equivalents.
/// They correspond to the `[prost]` table in `counterpart.toml`.
///
/// Paths use prost's syntax: `.` matches everything, `.shop.v1` matches everything in that package,
/// and a path without a leading dot, such as `Order.id`, matches by suffix. It's an error if a path
/// matches nothing.
///
/// ```no_run
/// use counterpart_build::{Build, Prost};
///
/// let prost = Prost::new()
///     .bytes(".")
///     .type_attribute(".shop.v1", "#[derive(serde::Serialize)]")
///     .extern_path(".google.protobuf", "::pbjson_types");
/// Build::new("shop.proto").prost(prost).compile();
/// ```
///
/// The path `Order.value` matches the values of all maps in `Order`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Prost {
    #[serde(skip_serializing_if = "is_default")]
    bytes: Paths,
    #[serde(skip_serializing_if = "is_default")]
    btree_map: Paths,
    #[serde(skip_serializing_if = "is_default")]
    enable_type_names: bool,
    #[serde(skip_serializing_if = "is_default")]
    type_name_domain: BTreeMap<String, String>,
    #[serde(skip_serializing_if = "is_default")]
    type_attribute: Attributes,
    #[serde(skip_serializing_if = "is_default")]
    message_attribute: Attributes,
    #[serde(skip_serializing_if = "is_default")]
    enum_attribute: Attributes,
    #[serde(skip_serializing_if = "is_default")]
    field_attribute: Attributes,
    #[serde(skip_serializing_if = "is_default")]
    extern_path: BTreeMap<String, String>,
}

impl Prost {
    /// Creates settings with prost's defaults.
    pub fn new() -> Self {
        Self::default()
    }

    /// Uses `Bytes` instead of `Vec<u8>` for matching `bytes` fields. Each call adds a path.
    #[must_use]
    pub fn bytes(mut self, path: impl Into<String>) -> Self {
        self.bytes.0.push(path.into());
        self
    }

    /// Uses `BTreeMap` instead of `HashMap` for matching map fields. Each call adds a path.
    #[must_use]
    pub fn btree_map(mut self, path: impl Into<String>) -> Self {
        self.btree_map.0.push(path.into());
        self
    }

    /// Adds an attribute to the matching messages, enums and `oneof`s.
    #[must_use]
    pub fn type_attribute(mut self, path: impl Into<String>, attribute: impl Into<String>) -> Self {
        self.type_attribute.add(path.into(), attribute.into());
        self
    }

    /// Adds an attribute to the matching messages.
    #[must_use]
    pub fn message_attribute(
        mut self,
        path: impl Into<String>,
        attribute: impl Into<String>,
    ) -> Self {
        self.message_attribute.add(path.into(), attribute.into());
        self
    }

    /// Adds an attribute to the matching enums and `oneof`s.
    #[must_use]
    pub fn enum_attribute(mut self, path: impl Into<String>, attribute: impl Into<String>) -> Self {
        self.enum_attribute.add(path.into(), attribute.into());
        self
    }

    /// Adds an attribute to the matching fields and variants. Refer to a field inside a `oneof` as
    /// `Message.oneof.field`.
    ///
    /// Paths match by name and don't support wildcards, so you can't select all `oneof` fields at
    /// once. List each one by name instead. For `oneof pay` in the `Order` message:
    ///
    /// | Path | Applies the attribute to |
    /// |---|---|
    /// | `Order.pay` | the `pay` field of `Order` |
    /// | `pay` | every field with that name, in any message |
    /// | `.shop.v1.Order.pay` | the field, and also each variant of its enum |
    ///
    /// For an attribute that's only valid on fields, such as `#[serde(flatten)]`, omit the leading
    /// dot.
    #[must_use]
    pub fn field_attribute(
        mut self,
        path: impl Into<String>,
        attribute: impl Into<String>,
    ) -> Self {
        self.field_attribute.add(path.into(), attribute.into());
        self
    }

    /// Uses a package or a single type from another crate, like [`Build::extern_package`]. Mapping
    /// `.google.protobuf` replaces `prost-types`, and doesn't require `compile_well_known_types`.
    #[must_use]
    pub fn extern_path(
        mut self,
        proto_path: impl Into<String>,
        rust_path: impl Into<String>,
    ) -> Self {
        self.extern_path.insert(proto_path.into(), rust_path.into());
        self
    }

    /// Implements `prost::Name` and `grpc::details::Detail` for all messages, so they can be packed
    /// into an `Any` and used as error details. This is always on.
    #[must_use]
    pub fn enable_type_names(mut self) -> Self {
        self.enable_type_names = true;
        self
    }

    /// Sets the domain for matching messages' type URLs, such as `type.googleapis.com`. The most
    /// specific path wins. Implies [`enable_type_names`](Self::enable_type_names).
    #[must_use]
    pub fn type_name_domain(mut self, path: impl Into<String>, domain: impl Into<String>) -> Self {
        self.type_name_domain.insert(path.into(), domain.into());
        self
    }

    /// Returns true if this has an extern path for a name without a leading dot.
    pub(crate) fn has_extern_path(&self, name: &str) -> bool {
        self.extern_path.keys().any(|path| path.trim_start_matches('.') == name)
    }

    pub(crate) fn settings(&self) -> ProstSettings {
        let domains = self.type_name_domain.clone().into_iter();
        ProstSettings {
            bytes: self.bytes.0.clone(),
            btree_map: self.btree_map.0.clone(),
            type_attributes: self.type_attribute.0.clone(),
            message_attributes: self.message_attribute.0.clone(),
            enum_attributes: self.enum_attribute.0.clone(),
            field_attributes: self.field_attribute.0.clone(),
            has_type_names: self.enable_type_names || !self.type_name_domain.is_empty(),
            type_name_domains: domains.map(|(path, value)| PathSetting { path, value }).collect(),
        }
    }
}

impl Build {
    /// Configures the generated protobuf messages, replacing any previous settings.
    #[must_use]
    pub fn prost(mut self, settings: Prost) -> Self {
        self.settings.prost = settings;
        self
    }
}

impl Settings {
    /// The user's prost settings, with our defaults.
    pub(crate) fn prost_settings(&self) -> ProstSettings {
        let mut prost = self.prost.clone();
        // prost's own URLs have no domain, unlike those of all other languages.
        let domain = prost.type_name_domain.entry(".".to_owned());
        domain.or_insert_with(|| "type.googleapis.com".to_owned());
        prost.settings()
    }

    /// The Rust paths of all extern packages and types, by their full names.
    pub(crate) fn extern_paths(&self) -> impl Iterator<Item = (&str, &str)> {
        let all = self.extern_packages.iter().chain(&self.prost.extern_path);
        all.map(|(name, path)| (name.trim_start_matches('.'), path.as_str()))
    }
}

pub(super) fn check_options(settings: &Settings, language: Language) -> Result<(), UsageError> {
    if language != Language::Proto {
        return if is_default(&settings.prost) {
            Ok(())
        } else {
            Err(without_effect("[prost]", &language))
        };
    }
    let mut messages = rpc::malformed_settings(&settings.prost.settings());
    let mut known = BTreeMap::new();
    for (name, path) in settings.extern_paths() {
        if let Some(other) = known.insert(name, path).filter(|other| *other != path) {
            messages
                .push(format!("`{name}` has two extern paths, `{other}` and `{path}`; remove one"));
        }
    }
    fail_with(&messages)
}

/// Errors in the protos come first, because they can be the reason why a path matches nothing.
pub(super) fn check_contract(reading: &Reading) -> Result<(), UsageError> {
    let contract = reading.grpc_contract().filter(|_| !reading.has_errors());
    fail_with(&contract.map_or_default(rpc::unfitting_settings))
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// Attributes in the order of the calls, because a derive has to precede the attributes that it
/// reads. Those of a table are sorted by path, which puts a package before its types.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "BTreeMap<String, Paths>", into = "BTreeMap<String, Paths>")]
struct Attributes(Vec<PathSetting>);

impl Attributes {
    fn add(&mut self, path: String, value: String) {
        self.0.push(PathSetting { path, value });
    }
}

impl From<BTreeMap<String, Paths>> for Attributes {
    fn from(table: BTreeMap<String, Paths>) -> Self {
        let mut attributes = Self::default();
        for (path, Paths(values)) in table {
            values.into_iter().for_each(|value| attributes.add(path.clone(), value));
        }
        attributes
    }
}

impl From<Attributes> for BTreeMap<String, Paths> {
    fn from(attributes: Attributes) -> Self {
        let mut table = Self::new();
        for PathSetting { path, value } in attributes.0 {
            table.entry(path).or_default().0.push(value);
        }
        table
    }
}
