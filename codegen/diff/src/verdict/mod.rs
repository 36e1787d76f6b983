//! Verdicts on the changes between two versions of a contract: what each change breaks, and the
//! version bump it requires.
//!
//! Each contract language defines its own [`Rule`]s and produces a [`Report`] of [`Change`]s.
//!
//! ```
//! use counterpart_diff::verdict::{Breaks, Change, Rule, Step};
//!
//! const SHORTER: Rule =
//!     Rule::new("request-max-length-decreased", "`maxLength` decreased.", Breaks::CALLERS);
//!
//! let sentence = "`Pet.name`: maximum length changed from 9 to 3";
//! let change = Change::new(&SHORTER, "schema Pet.name", sentence).values(9, 3);
//! assert_eq!(change.step, Step::Major);
//! assert!(change.id().starts_with("request-max-length-decreased:"));
//! ```

mod former_ids;

use std::collections::HashSet;
use std::fmt;

use counterpart_diagnostic::Span;
use counterpart_model::{Place, TypeId};

pub(crate) use self::former_ids::Waypoint;

/// The result of comparing two versions of a contract.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Report {
    /// The changes, in contract order. Each has a unique [`id`](Change::id).
    pub changes: Vec<Change>,
    /// Parts of either version that couldn't be compared, and may contain more changes.
    pub not_compared: Vec<NotCompared>,
    /// True if one of those parts is known to have changed.
    pub has_uncompared_changes: bool,
    /// Every scope in either version, whether or not it changed. May contain duplicates.
    pub scopes: Vec<Scope>,
    /// The stored IDs that an earlier release printed for these versions. They're no mistake, even
    /// if their edit has no effect anymore.
    #[doc(hidden)]
    pub former_ids: Vec<String>,
    /// The report of 0.1 for versions that regroup query parameters, whose IDs may be stored.
    pub(crate) ungrouped: Option<Box<Self>>,
}

impl Report {
    /// Returns the largest version bump that any change requires, or `None` if nothing changed.
    pub fn step(&self) -> Option<Step> {
        self.changes.iter().map(|change| change.step).max()
    }

    /// Removes the changes that affect neither these operations nor the contract as a whole. The
    /// others keep their IDs.
    pub fn retain_operations(&mut self, names: &HashSet<&str>) {
        retain_operations(&mut self.changes, names);
    }
}

fn retain_operations(changes: &mut Vec<Change>, names: &HashSet<&str>) {
    changes.retain_mut(|change| {
        if change.operations.is_empty() {
            // Only a schema that no operation uses has a Rust name outside of the operations.
            return change.breaks != Breaks::RUST_NAMES;
        }
        retain_operations(&mut change.uses, names);
        change.operations.retain(|name| names.contains(name.as_str()));
        !change.operations.is_empty()
    });
}

/// A kind of change and its default verdict.
#[derive(Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Rule {
    /// The rule's stable name, such as `request-max-length-decreased`.
    pub id: &'static str,
    /// A short description, as printed by `counterpart diff --rules`.
    pub description: &'static str,
    pub breaks: Breaks,
    pub step: Step,
}

impl Rule {
    /// Creates a rule that requires a major version bump if it breaks callers, and a minor bump
    /// otherwise.
    pub const fn new(id: &'static str, description: &'static str, breaks: Breaks) -> Self {
        Self { id, description, breaks, step: Step::needed_for(breaks) }
    }

    /// Overrides the required version bump.
    #[must_use]
    pub const fn step(self, step: Step) -> Self {
        Self { step, ..self }
    }
}

/// Defines a static [`Rule`] for each `NAME = "id", breaks, "description"[, Step];` line, and a
/// `RULES` list that contains them all.
#[macro_export]
macro_rules! rules {
    ($($name:ident = $id:literal, $breaks:expr, $description:literal $(, $step:ident)?;)*) => {
        $(pub(super) static $name: $crate::verdict::Rule =
            $crate::verdict::Rule::new($id, $description, $breaks)$(.step($crate::verdict::Step::$step))?;)*

        /// All rules that `judge` applies.
        pub static RULES: &[&$crate::verdict::Rule] = &[$(&$name),*];
    };
}

/// A single change between two versions, and its verdict.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Change {
    pub rule: &'static Rule,
    /// What changed, such as `POST /pets, query parameter limit` or `schema Pet.name`. It's hashed
    /// into the ID, so it contains no file names or line numbers.
    pub place: String,
    /// The old and new values, or the value that was added or removed. This distinguishes the
    /// change from later changes with the same rule and place.
    pub values: Option<String>,
    /// The affected operations, methods or kinds.
    pub operations: Vec<String>,
    /// The affected parts of the API. Empty if the change applies to the whole contract.
    pub scopes: Vec<Scope>,
    /// A human-readable description of what changed and where, without the operations. Text quoted
    /// from the contract is in backticks. The wording may change between releases.
    pub sentence: String,
    pub position: Option<Position>,
    pub breaks: Breaks,
    pub step: Step,
    /// Where to look for an example, if the change rejects previously valid requests.
    pub narrowing: Option<Narrowing>,
    /// The changes that were merged into this one, if a schema such as `schemas.yaml#/Pet` is used
    /// in several places. Accepting all of them also accepts this change.
    pub uses: Vec<Change>,
    /// True for a proto's new field or enum value that a request can carry. It breaks nobody, but
    /// existing handlers ignore it.
    pub is_new_input: bool,
    /// True if anyone can call an operation that used to require credentials.
    pub is_now_public: bool,
    /// The Rust name of an added OpenAPI parameter, property or header, in backticks.
    #[doc(hidden)]
    pub rust_name: Option<String>,
    /// A key that OpenAPI changes share if they make the same edit to items of the same name.
    #[doc(hidden)]
    pub edit_key: Option<String>,
    #[doc(hidden)]
    pub context: Context,
    former_rules: &'static [&'static Rule],
    pub(crate) former_ids: Vec<String>,
    /// A key for each edit that this change reports: the steps from an operation or a component to
    /// the edit.
    pub(crate) trails: Vec<Vec<Waypoint>>,
}

impl Change {
    /// Creates a change with its rule's default verdict.
    pub fn new(rule: &'static Rule, place: impl Into<String>, sentence: impl Into<String>) -> Self {
        Self {
            rule,
            place: place.into(),
            values: None,
            operations: Vec::new(),
            scopes: Vec::new(),
            sentence: sentence.into(),
            position: None,
            breaks: rule.breaks,
            step: rule.step,
            narrowing: None,
            uses: Vec::new(),
            is_new_input: false,
            is_now_public: false,
            rust_name: None,
            edit_key: None,
            context: Context::default(),
            former_rules: &[],
            former_ids: Vec::new(),
            trails: Vec::new(),
        }
    }

    /// Sets the old and new values.
    #[must_use]
    pub fn values(self, old: impl fmt::Display, new: impl fmt::Display) -> Self {
        Self { values: Some(format!("{old}\0{new}")), ..self }
    }

    /// Sets the affected operations.
    #[must_use]
    pub fn operations(self, operations: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self { operations: operations.into_iter().map(Into::into).collect(), ..self }
    }

    /// Sets the source location.
    #[must_use]
    pub fn at(self, side: Side, span: Span) -> Self {
        Self { position: Some(Position { side, span }), ..self }
    }

    /// Overrides the rule's verdict, and updates the required version bump to match.
    #[must_use]
    pub fn breaking(self, breaks: Breaks) -> Self {
        Self { breaks, step: Step::needed_for(breaks), ..self }
    }

    /// Sets the rules that earlier releases may have reported this change under, so that
    /// [`has_id`](Self::has_id) recognizes the old IDs.
    #[must_use]
    pub fn formerly(self, former_rules: &'static [&'static Rule]) -> Self {
        Self { former_rules, ..self }
    }

    /// Returns `true` if `id` is this change's [current ID](Self::id), or its ID in an earlier
    /// release.
    pub fn has_id(&self, id: &str) -> bool {
        let mut rules = self.former_rules.iter().chain([&self.rule]);
        rules.any(|rule| id.starts_with(rule.id) && self.id_with(rule) == id)
            || self.former_ids.iter().any(|former| former == id)
    }

    /// Returns the ID used in accept files, such as `request-max-length-decreased:3f1c09a2b7de`.
    ///
    /// It combines the rule's name with a hash of the place and values, so it stays the same when
    /// other parts of the contract change or move.
    pub fn id(&self) -> String {
        self.id_with(self.rule)
    }

    fn id_with(&self, rule: &Rule) -> String {
        // FNV-1a. Users store ids, and the hashers of std may change between releases.
        let bytes = self
            .place
            .bytes()
            .chain([0xFF])
            .chain(self.values.iter().flat_map(|values| values.bytes()));
        let hash = bytes.fold(0xCBF2_9CE4_8422_2325_u64, |hash, byte| {
            (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01B3)
        });
        format!("{}:{:012x}", rule.id, (hash ^ (hash >> 48)) & 0xFFFF_FFFF_FFFF)
    }
}

/// What `generate` needs to know to describe a change's effect on Rust code.
#[doc(hidden)]
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Context {
    /// A key that changes share if they're made directly in the same operation, object or enum.
    pub parent: String,
    /// The Rust names of the fields or variants that were added or removed.
    pub rust_names: Vec<String>,
    /// True for a field of a multipart body, which is compared separately from its schema.
    pub is_in_multipart: bool,
    /// True if a schema that accepted any JSON value now has a type.
    pub was_untyped: bool,
}

/// A part of an API that exemptions can match. The fields come from the old version, if the part
/// exists there.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Scope {
    /// The path of an operation (`/pets/{id}`), gRPC method (`/shop.v1.Shop/Buy`) or custom
    /// resource property (`spec.size`).
    pub path: Option<String>,
    /// The proto package (`shop.v1`), or a custom resource's group and version (`example.com/v1`).
    pub package: Option<String>,
    /// The operation's unparsed `x-sunset` value.
    pub sunset: Option<String>,
}

/// A part of a contract that was not compared.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NotCompared {
    /// What was skipped, and why.
    pub sentence: String,
    pub position: Option<Position>,
}

/// A source location in either version. Removed items point into the old version.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Position {
    pub side: Side,
    /// A span in the `Sources` that both versions share.
    pub span: Span,
}

/// Identifies the old or the new version.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Side {
    Old,
    New,
}

/// The set of things that a change breaks.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Breaks(u8);

impl Breaks {
    /// The empty set.
    pub const NOTHING: Self = Self(0);
    /// Callers written for the old version may fail against a server that implements the new one.
    pub const CALLERS: Self = Self(1);
    /// Servers written for the old version don't conform to the new one.
    pub const IMPLEMENTATIONS: Self = Self(1 << 1);
    /// Rust code that uses the generated crate needs updating.
    pub const RUST_NAMES: Self = Self(1 << 2);
    /// The Protobuf binary wire format.
    pub const BINARY: Self = Self(1 << 3);
    /// The Protobuf JSON format.
    pub const JSON: Self = Self(1 << 4);
    /// Source code that depends on generated Protobuf code.
    pub const SOURCE: Self = Self(1 << 5);

    /// Every flag and its name in reports, from most to least severe.
    pub const NAMED: [(Self, &'static str); 6] = [
        (Self::CALLERS, "callers"),
        (Self::BINARY, "binary"),
        (Self::JSON, "json"),
        (Self::IMPLEMENTATIONS, "implementations"),
        (Self::SOURCE, "source"),
        (Self::RUST_NAMES, "rust-names"),
    ];

    /// Returns the union of two sets.
    #[must_use]
    pub const fn and(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Returns this set without the flags in `other`.
    #[must_use]
    pub const fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// Returns `true` if the sets have a flag in common.
    pub const fn intersects(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }

    /// Returns `true` if deployed callers may fail, including through binary or JSON format
    /// changes.
    pub const fn hurts_callers(self) -> bool {
        self.intersects(Self::CALLERS.and(Self::BINARY).and(Self::JSON))
    }

    /// Returns the names of the flags in this set, from most to least severe.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        Self::NAMED
            .into_iter()
            .filter(move |(party, _)| self.intersects(*party))
            .map(|(_, name)| name)
    }
}

/// A semantic version bump.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[doc(alias = "bump")]
pub enum Step {
    Patch,
    Minor,
    Major,
}

impl Step {
    const fn needed_for(breaks: Breaks) -> Self {
        if breaks.hurts_callers() { Self::Major } else { Self::Minor }
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Patch => "patch",
            Self::Minor => "minor",
            Self::Major => "major",
        })
    }
}

/// Describes where a request schema became stricter, so that `diff` can search for an example
/// that's no longer valid.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Narrowing {
    /// The affected operations, as indices into the old and new `Contract::operations`.
    pub operations: Vec<[usize; 2]>,
    pub start: Start,
    /// The path from `start` to the changed schema. If a property was added, removed or made
    /// required, it's the last segment. Unions, `null` and references don't add segments.
    pub path: Vec<Segment>,
    /// The keyword that changed, such as `maxLength`, `enum`, `required` or `oneOf`. Empty if the
    /// change isn't tied to a keyword.
    pub keyword: &'static str,
    /// The removed `enum` value or variant, as JSON. A variant is identified by its tag, or failing
    /// that by its schema name or type.
    pub value: Option<String>,
}

/// Where the path of a [`Narrowing`] starts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Start {
    /// The request body with this media type.
    Body(String),
    /// A parameter, identified by its old name unless it was just added.
    Parameter(Place, String),
    /// A type defined in the old version, wherever it appears in the request.
    Definition(TypeId),
}

/// One segment of a path into a nested value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Segment {
    Property(String),
    /// Any additional property.
    Others,
    /// Any array item.
    Items,
    /// The tuple item at this index.
    Item(usize),
}
