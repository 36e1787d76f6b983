//! The user's Rust types for formats and schemas, and their derives and attributes.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_emit::Layout;
use counterpart_model::{Contract, Node, OwnType, Via};
use syn::parse::Parser as _;

use super::rust_path::{self, Kind};
use super::{Settings, UsageError, fail_with};
use crate::build::Build;

/// A custom Rust type for a [format](Build::format_type) or [schema](Build::schema_type). You can
/// also pass the type's path as a string.
///
/// The type must implement `Clone`, `Debug` and `PartialEq`. Strings and numbers are converted
/// using `FromStr` and `Display`, and other values using serde.
///
/// ```no_run
/// use counterpart_build::{Build, RustType};
///
/// Build::new("openapi.yaml")
///     .format_type("decimal", "rust_decimal::Decimal")
///     .schema_type("Sku", RustType::new("crate::Sku").via_serde())
///     .schema_derive("Order", "sqlx::FromRow")
///     .compile();
/// ```
///
/// A `date-time` is converted like any other string. chrono's `Display` output isn't RFC 3339, so
/// it's reformatted. Tolerant clients treat a time without an offset as UTC.
///
/// # Validation
///
/// Values are validated against the contract before they're converted to your type. For an object
/// named `Point`, the generated `PointSchema` type performs the validation. Integers are limited to
/// 64 bits, and `minimum` and `maximum` are compared exactly if they have at most 15 digits.
///
/// If your type rejects a value, that counts as an ordinary violation, so a server responds with a
/// 400 that gives its location. The same happens if `FromStr` would round a number, unless the
/// format is `float` or `double`. If your type rejects a `default`, the method that applies it
/// panics.
///
/// If your type produces invalid output, such as `NaN` for a number or a malformed date-time, a
/// client won't send the request, and a server responds with 500.
///
/// # Where custom types can't be used
///
/// The generator reports an error if you set a custom type for:
///
/// - a format or schema that doesn't appear in any operation or component
/// - a variant of a discriminated union
/// - a schema that has different types for requests and responses
/// - a stream item, although its properties can use custom types
/// - a value referenced by `x-counterpart`, such as a cursor or the ID for a permission check
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RustType {
    path: String,
    via: Via,
}

impl RustType {
    /// Creates a type from its full path, starting with the crate: `chrono::DateTime<chrono::Utc>`.
    pub fn new(path: impl Into<String>) -> Self {
        Self { path: path.into().trim().to_owned(), via: Via::Default }
    }

    /// Uses `Serialize` and `Deserialize` for strings and numbers too.
    ///
    /// The conversion goes through `serde_json`. Without this option, `FromStr` and `Display` work
    /// directly on a JSON number's digits.
    #[must_use]
    pub fn via_serde(self) -> Self {
        Self { via: Via::Serde, ..self }
    }

    fn to_model(&self, format: Option<&String>) -> OwnType {
        OwnType { path: self.path.clone(), via: self.via, format: format.cloned() }
    }
}

impl From<&str> for RustType {
    fn from(path: &str) -> Self {
        Self::new(path)
    }
}

impl From<String> for RustType {
    fn from(path: String) -> Self {
        Self::new(path)
    }
}

/// The choices of a [`Build`].
#[derive(Debug, Clone, Default)]
pub(crate) struct OwnTypes {
    pub(crate) formats: BTreeMap<String, RustType>,
    pub(crate) schemas: BTreeMap<String, RustType>,
    pub(crate) derives: Vec<String>,
    pub(crate) schema_derives: BTreeMap<String, Vec<String>>,
    pub(crate) schema_attributes: BTreeMap<String, Vec<String>>,
}

impl Build {
    /// Uses a custom type for strings and numbers with the given `format`. Values are validated
    /// before they're converted.
    #[must_use]
    pub fn format_type(mut self, format: impl Into<String>, ty: impl Into<RustType>) -> Self {
        self.settings.own.formats.insert(format.into(), ty.into());
        self
    }

    /// Like [`format_type`](Self::format_type), but for a named schema.
    #[must_use]
    pub fn schema_type(mut self, schema: impl Into<String>, ty: impl Into<RustType>) -> Self {
        self.settings.own.schemas.insert(schema.into(), ty.into());
        self
    }

    /// Adds a derive, such as `schemars::JsonSchema`, to every schema type that doesn't already
    /// implement the trait.
    #[must_use]
    pub fn derive(mut self, path: impl Into<String>) -> Self {
        self.settings.own.derives.push(path.into().trim().to_owned());
        self
    }

    /// Like [`derive`](Self::derive), but for a single schema. For an inline schema, use the name
    /// of its generated type.
    #[must_use]
    pub fn schema_derive(mut self, schema: impl Into<String>, path: impl Into<String>) -> Self {
        self.settings
            .own
            .schema_derives
            .entry(schema.into())
            .or_default()
            .push(path.into().trim().to_owned());
        self
    }

    /// Adds an attribute to a schema's struct or enum, after its derives. For an inline schema, use
    /// the name of its generated type. Fields and variants can't have attributes.
    ///
    /// ```no_run
    /// use counterpart_build::Build;
    ///
    /// Build::new("openapi.yaml")
    ///     .schema_derive("Status", "sqlx::Type")
    ///     .schema_attribute("Status", r#"#[sqlx(rename_all = "snake_case")]"#)
    ///     .compile();
    /// ```
    #[must_use]
    pub fn schema_attribute(
        mut self,
        schema: impl Into<String>,
        attribute: impl Into<String>,
    ) -> Self {
        let attributes = self.settings.own.schema_attributes.entry(schema.into()).or_default();
        attributes.push(attribute.into().trim().to_owned());
        self
    }
}

impl OwnTypes {
    /// The key of `counterpart.toml` for one of the choices, if there are any.
    pub(crate) fn first_key(&self) -> Option<&'static str> {
        let has_schemas = !self.schemas.is_empty()
            || !self.schema_derives.is_empty()
            || !self.schema_attributes.is_empty();
        let keys = [
            ("formats", !self.formats.is_empty()),
            ("schemas", has_schemas),
            ("derive", !self.derives.is_empty()),
        ];
        keys.into_iter().find_map(|(key, is_set)| is_set.then_some(key))
    }

    pub(crate) fn format_types(&self) -> BTreeMap<String, OwnType> {
        self.formats.iter().map(|(name, ty)| (name.clone(), ty.to_model(Some(name)))).collect()
    }

    pub(crate) fn schema_types(&self) -> BTreeMap<String, OwnType> {
        self.schemas.iter().map(|(name, ty)| (name.clone(), ty.to_model(None))).collect()
    }

    fn paths(&self) -> impl Iterator<Item = (&String, Kind)> {
        let types =
            self.formats.values().chain(self.schemas.values()).map(|ty| (&ty.path, Kind::Type));
        let derives = self.derives.iter().chain(self.schema_derives.values().flatten());
        types.chain(derives.map(|path| (path, Kind::Derive)))
    }
}

/// Checks that each path is one of Rust, and that generated code can reach its crate.
pub(super) fn check_paths(settings: &Settings) -> Result<(), UsageError> {
    let is_known = |name: &str| {
        ["std", "core", "counterpart"].contains(&name)
            || settings.dependencies.keys().any(|known| known.replace('-', "_") == name)
    };
    for (path, kind) in settings.own.paths() {
        let crates = rust_path::crates_of(path, kind).map_err(UsageError)?;
        let Some(name) =
            crates.into_iter().find(|name| settings.layout != Layout::Modules && !is_known(name))
        else {
            continue;
        };
        return Err(if name == "crate" {
            UsageError(format!(
                "`{path}` points into the generated crate; move the item to a separate crate, or \
                 use a build script"
            ))
        } else {
            missing_dependency(path, name)
        });
    }
    Ok(())
}

/// Checks that each attribute is valid Rust. The compiler would blame a generated file instead.
pub(super) fn check_attributes(settings: &Settings) -> Result<(), UsageError> {
    let is_valid =
        |text: &str| syn::Attribute::parse_outer.parse_str(text).is_ok_and(|all| !all.is_empty());
    for (schema, attributes) in &settings.own.schema_attributes {
        if let Some(text) = attributes.iter().find(|text| !is_valid(text)) {
            return Err(UsageError(format!(
                "invalid attribute `{text}` for the `{schema}` schema; write it as in Rust, such \
                 as `#[sqlx(transparent)]`"
            )));
        }
    }
    Ok(())
}

pub(crate) fn missing_dependency(path: &str, name: &str) -> UsageError {
    UsageError(format!(
        "`{path}` is in the `{name}` crate, which is not a dependency of the generated crate; add \
         it to `[dependencies]` in `counterpart.toml`, using `Cargo.toml` syntax"
    ))
}

/// Checks that the types of the contract can have the user's choices.
pub(super) fn check_contract(settings: &Settings, contract: &Contract) -> Result<(), UsageError> {
    if settings.own.first_key().is_none() || settings.is_for_progenitor() {
        return Ok(());
    }
    let options = settings.emit_options();
    // Operations outside the selection may have these.
    let unknown = counterpart_emit::unknown_choices(contract, &options);
    let mut messages = counterpart_emit::refused_choices(contract, &options);
    messages.retain(|message| !unknown.contains(message));
    fail_with(&messages)
}

/// A message for each format and schema that the contract lacks. A misspelled one would silently
/// keep its type.
pub(crate) fn unknown_names(settings: &Settings, contract: &Contract) -> Vec<String> {
    if settings.own.first_key().is_none() || settings.is_for_progenitor() {
        return Vec::new();
    }
    let mut used = BTreeSet::new();
    contract.visit(&mut |node| {
        if let Node::Type(ty) = node {
            used.extend(ty.own().and_then(|own| own.format.as_ref()));
        }
    });
    // Crates that share types can have the same table, although each only uses a part of it.
    let is_shared = |format: &String| {
        let mut lenders =
            settings.extern_schemas.values().map(|module| settings.extern_options(module));
        settings.only_types
            || lenders.any(|lender| lender.is_some_and(|one| one.own.formats.contains_key(format)))
    };
    let unused =
        settings.own.formats.keys().filter(|format| !used.contains(format) && !is_shared(format));
    let mut messages: Vec<String> = unused
        .map(|format| format!("no string or number in the generated code uses `format: {format}`"))
        .collect();
    messages.extend(counterpart_emit::unknown_choices(contract, &settings.emit_options()));
    messages
}
