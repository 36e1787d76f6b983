//! What the user chose for the Rust types of a contract. It changes nothing in JSON.

/// A Rust type of the user, in the place of a generated or built-in one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OwnType {
    /// `chrono::DateTime<chrono::Utc>`
    pub path: String,
    pub via: Via,
    /// The format for which the type was chosen, unless it was for a schema.
    pub format: Option<String>,
}

impl OwnType {
    /// The runtime's type for a decimal number. It is converted like a type of the user.
    pub fn decimal() -> Self {
        Self { path: "counterpart::Decimal".to_owned(), via: Via::Default, format: None }
    }
}

/// The traits that convert an [`OwnType`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Via {
    /// `FromStr` and `Display` for strings and numbers, and serde for all other values.
    Default,
    Serde,
}

/// The choices for the Rust type of a [`Definition`](crate::Definition), which follow from the
/// user's options.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[expect(clippy::struct_excessive_bools, reason = "the choices are independent")]
pub struct Choices {
    /// The Rust type of an alias. The target of the alias then only checks values.
    pub own: Option<Box<OwnType>>,
    /// Paths of derive macros.
    pub derives: Vec<String>,
    /// Attributes that follow the derives: `#[sqlx(transparent)]`.
    pub attributes: Vec<String>,
    /// True if several contracts have this type, so that its shape must not depend on how one of
    /// them uses it.
    pub is_shared: bool,
    /// Set if another crate declares the type.
    pub import: Option<Import>,
    /// True if a tolerant client reads the object's required lists and maps as empty if they're
    /// missing.
    pub may_omit_lists: bool,
    /// True if a server can have this type, so that requests have no fields for `readOnly`
    /// properties. Lowering makes this choice and the next, since they affect the names of types.
    pub omits_read_only: bool,
    /// True if requests only have this type in parameters, which keep `readOnly` properties.
    pub is_for_parameters: bool,
    /// True if the object's map comes from the user's options, and not from its schema.
    pub has_implied_map: bool,
    /// The properties of the other direction, which the object accepts without a field.
    pub skipped: Vec<String>,
    /// The field in which a client keeps undeclared properties, only to send them back.
    pub undeclared_field: Option<String>,
}

/// A type in another generated crate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Import {
    /// The root of the generated modules: `::common`.
    pub module: String,
    /// The name of the type in that crate.
    pub name: String,
    /// Identifies the declaration that the type is expected to have.
    pub fingerprint: u32,
    /// True if the crate is that of another contract, and not of a file of schemas. It has no
    /// fingerprints, so the generator has compared the types itself.
    pub is_borrowed: bool,
    /// True if the struct has an [`undeclared_field`](Choices::undeclared_field) in that crate.
    pub keeps_undeclared: bool,
}
