//! Verdicts on the changes between two versions of a contract: whom each one breaks, and the
//! version step that it needs.
//!
//! Each language of contracts has its [`Rule`]s, and fills a [`Report`] with [`Change`]s.
//!
//! ```
//! use counterpart_check::verdict::{Breaks, Change, Rule, Step};
//!
//! const SHORTER: Rule = Rule::new("request-max-length-decreased", "Strings have to be shorter.", Breaks::CALLERS);
//!
//! let change = Change::new(&SHORTER, "schema Pet.name", "`Pet.name`: maximum length changed from 9 to 3").values(9, 3);
//! assert_eq!(change.step, Step::Major);
//! assert!(change.id().starts_with("request-max-length-decreased:"));
//! ```

use std::fmt;

use counterpart_diagnostic::Span;
use counterpart_model::{Place, TypeId};

/// The result of comparing two versions of a contract.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Report {
    /// In the order of the contract. No two have the same [`id`](Change::id).
    pub changes: Vec<Change>,
    /// Parts of either version that could hide further changes.
    pub not_compared: Vec<NotCompared>,
    /// The parts of both versions, including those without a change. A part can be repeated.
    pub scopes: Vec<Scope>,
}

impl Report {
    /// The largest step that a change needs. `None` if there is no change.
    pub fn step(&self) -> Option<Step> {
        self.changes.iter().map(|change| change.step).max()
    }
}

/// A kind of change, with its usual verdict.
#[derive(Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Rule {
    /// `request-max-length-decreased`. Users store it, so it never changes.
    pub id: &'static str,
    /// One sentence.
    pub description: &'static str,
    pub breaks: Breaks,
    pub step: Step,
}

impl Rule {
    /// A rule that needs a major step if it breaks callers, and else a minor one.
    pub const fn new(id: &'static str, description: &'static str, breaks: Breaks) -> Self {
        Self { id, description, breaks, step: Step::needed_for(breaks) }
    }

    /// Sets another step.
    #[must_use]
    pub const fn step(self, step: Step) -> Self {
        Self { step, ..self }
    }
}

/// Defines a static [`Rule`] for each line `NAME = "id", breaks, "description"[, Step];`, and the
/// list `RULES` of all.
#[macro_export]
macro_rules! rules {
    ($($name:ident = $id:literal, $breaks:expr, $description:literal $(, $step:ident)?;)*) => {
        $(pub(super) static $name: $crate::verdict::Rule =
            $crate::verdict::Rule::new($id, $description, $breaks)$(.step($crate::verdict::Step::$step))?;)*

        /// All rules that `judge` applies.
        pub static RULES: &[&$crate::verdict::Rule] = &[$(&$name),*];
    };
}

/// One difference between two versions, with its verdict.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Change {
    pub rule: &'static Rule,
    /// The changed part, without line numbers or file names: `POST /pets, query parameter limit`,
    /// `schema Pet.name`.
    pub place: String,
    /// The old and new value, or the value that was added or removed. It distinguishes this change
    /// from later ones by the same rule at the same place.
    pub values: Option<String>,
    /// The operations, methods or kinds that the change reaches.
    pub operations: Vec<String>,
    /// The parts of the API that the change reaches. It is empty for a change of the contract as a
    /// whole.
    pub scopes: Vec<Scope>,
    /// The place and the change in words, without the operations. Backticks enclose text of the
    /// contract.
    pub sentence: String,
    pub position: Option<Position>,
    pub breaks: Breaks,
    pub step: Step,
    /// Set if a request of OpenAPI became narrower.
    pub narrowing: Option<Narrowing>,
    /// The changes that this one stands for, if a schema such as `schemas.yaml#/Pet` has several
    /// uses. To accept all of them is to accept this one.
    pub uses: Vec<Change>,
    former_rules: &'static [&'static Rule],
}

impl Change {
    /// A change with the verdict of its rule.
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
            former_rules: &[],
        }
    }

    /// Sets the old and the new value.
    #[must_use]
    pub fn values(self, old: impl fmt::Display, new: impl fmt::Display) -> Self {
        Self { values: Some(format!("{old}\0{new}")), ..self }
    }

    /// Sets the operations that the change reaches.
    #[must_use]
    pub fn operations(self, operations: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self { operations: operations.into_iter().map(Into::into).collect(), ..self }
    }

    /// Sets the position.
    #[must_use]
    pub fn at(self, side: Side, span: Span) -> Self {
        Self { position: Some(Position { side, span }), ..self }
    }

    /// Replaces the verdict of the rule, and the step with it.
    #[must_use]
    pub fn breaking(self, breaks: Breaks) -> Self {
        Self { breaks, step: Step::needed_for(breaks), ..self }
    }

    /// Sets the other rules under which a release may have reported the same change, for
    /// [`has_id`](Self::has_id).
    #[must_use]
    pub fn formerly(self, former_rules: &'static [&'static Rule]) -> Self {
        Self { former_rules, ..self }
    }

    /// Returns true for the [`id`](Self::id) of the change, and for one that an earlier release
    /// gave it.
    pub fn has_id(&self, id: &str) -> bool {
        let mut rules = self.former_rules.iter().chain([&self.rule]);
        rules.any(|rule| id.starts_with(rule.id) && self.id_with(rule) == id)
    }

    /// The rule and a hash of the place and the values:
    /// `request-max-length-decreased:3f1c09a2b7de`.
    ///
    /// It stays the same when other parts of the contract change or move.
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

/// A part of an API, with the properties by which a policy can exempt it. They are those of the old
/// version, if it has the part.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Scope {
    /// The path of an operation (`/pets/{id}`), of a method (`/shop.v1.Shop/Buy`), or of a property
    /// of a custom resource (`spec.size`).
    pub path: Option<String>,
    /// The package of protos (`shop.v1`), or the group and version of a custom resource
    /// (`example.com/v1`).
    pub package: Option<String>,
    /// `x-sunset` of an operation, as it is written.
    pub sunset: Option<String>,
}

/// A part of a contract that was not compared.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NotCompared {
    /// The part and the reason.
    pub sentence: String,
    pub position: Option<Position>,
}

/// A position in one of the two versions. Removed parts have one in the old version.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Position {
    pub side: Side,
    /// Both versions are in one `Sources`.
    pub span: Span,
}

/// One of the two versions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Side {
    Old,
    New,
}

/// The parties that a change breaks, as a set.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Breaks(u8);

impl Breaks {
    /// The empty set.
    pub const NOTHING: Self = Self(0);
    /// A caller that was written for the old version can fail against a server of the new one.
    pub const CALLERS: Self = Self(1);
    /// A server that was written for the old version does not fulfil the new one.
    pub const IMPLEMENTATIONS: Self = Self(1 << 1);
    /// Rust code that uses the generated crate has to be edited.
    pub const RUST_NAMES: Self = Self(1 << 2);
    /// The binary format of protos.
    pub const BINARY: Self = Self(1 << 3);
    /// The JSON format of protos.
    pub const JSON: Self = Self(1 << 4);
    /// Source code that uses code generated from protos.
    pub const SOURCE: Self = Self(1 << 5);

    /// Each party with its name in reports, the most serious first.
    pub const NAMED: [(Self, &'static str); 6] = [
        (Self::CALLERS, "callers"),
        (Self::BINARY, "binary"),
        (Self::JSON, "json"),
        (Self::IMPLEMENTATIONS, "implementations"),
        (Self::SOURCE, "source"),
        (Self::RUST_NAMES, "rust-names"),
    ];

    /// The union of two sets.
    #[must_use]
    pub const fn and(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// The difference of two sets.
    #[must_use]
    pub const fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// Returns true if the sets have a party in common.
    pub const fn intersects(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }

    /// Returns true if deployed callers can fail, which includes a change of the binary or the JSON
    /// format.
    pub const fn hurts_callers(self) -> bool {
        self.intersects(Self::CALLERS.and(Self::BINARY).and(Self::JSON))
    }

    /// The names of the parties, the most serious first.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        Self::NAMED
            .into_iter()
            .filter(move |(party, _)| self.intersects(*party))
            .map(|(_, name)| name)
    }
}

/// A step from one semantic version to the next.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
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

/// The place where a request became narrower, for the search for a value that is no longer valid.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Narrowing {
    /// Operations that the change reaches, as indices into `Contract::operations` of the old and
    /// the new version.
    pub operations: Vec<[usize; 2]>,
    pub start: Start,
    /// From `start` to the schema that changed. It ends with the property if that was added,
    /// removed or became required. Unions, `null` and references need no segment.
    pub path: Vec<Segment>,
    /// The keyword that changed: `maxLength`, `enum`, `type`, `required`, `additionalProperties`,
    /// `oneOf`.
    pub keyword: &'static str,
    /// The JSON text of the value that `enum` lost, or of the tag of a removed variant.
    pub value: Option<String>,
}

/// The beginning of the path of a [`Narrowing`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Start {
    /// The request body with this media type.
    Body(String),
    /// A parameter, by its name in the old version, or in the new one if it was added.
    Parameter(Place, String),
    /// A definition of the old version, anywhere in the request.
    Definition(TypeId),
}

/// A step from a value to one inside it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Segment {
    Property(String),
    /// A property that the schema does not name.
    Others,
    /// Any item of an array.
    Items,
    /// A position of a tuple.
    Item(usize),
}
