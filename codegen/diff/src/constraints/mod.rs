//! Decides whether a keyword of a schema became narrower or wider, for OpenAPI documents and
//! CustomResourceDefinitions.
//!
//! Each language converts the keywords of a schema to [`Constraints`], and turns the [`Relation`]
//! that [`compare`] returns into its own rules and sentences. A keyword is judged by the values
//! that the whole schema allows: `maxLength: 5` refuses nothing where `enum: [a, b]` was.
//!
//! ```
//! use counterpart_diff::constraints::{Constraint, Constraints, Keyword, Relation, compare};
//! use counterpart_model::Literal;
//!
//! let listed = Constraints::from_iter([Constraint::listed(&[Literal::String("a".into())])]);
//! let short = Constraints::from_iter([Constraint::MaxLength(5)]);
//! assert_eq!(compare(Keyword::MaxLength, &listed, &short), Relation::Same);
//! assert_eq!(compare(Keyword::Enum, &listed, &short), Relation::Wider);
//! ```

mod conjunction;
mod constraint;
mod patterns;
mod types;

pub use conjunction::Constraints;
pub use constraint::{Constraint, Limit, Listed, ValueFormat};
pub use patterns::Expression;
pub use types::JsonTypes;

use crate::verdict::Breaks;

/// A keyword of JSON Schema that restricts a value without a schema inside it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Keyword {
    Type,
    /// Also `const`.
    Enum,
    /// Also `exclusiveMinimum`.
    Minimum,
    /// Also `exclusiveMaximum`.
    Maximum,
    MultipleOf,
    MinLength,
    MaxLength,
    Pattern,
    Format,
    MinItems,
    MaxItems,
    UniqueItems,
    MinProperties,
    MaxProperties,
}

impl Keyword {
    /// The spelling in a document: `maxLength`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Type => "type",
            Self::Enum => "enum",
            Self::Minimum => "minimum",
            Self::Maximum => "maximum",
            Self::MultipleOf => "multipleOf",
            Self::MinLength => "minLength",
            Self::MaxLength => "maxLength",
            Self::Pattern => "pattern",
            Self::Format => "format",
            Self::MinItems => "minItems",
            Self::MaxItems => "maxItems",
            Self::UniqueItems => "uniqueItems",
            Self::MinProperties => "minProperties",
            Self::MaxProperties => "maxProperties",
        }
    }
}

/// What is proven about the values of a new version, compared with those of the old one.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Relation {
    /// No value is lost, and none is gained.
    Same,
    /// No value is gained.
    Narrower,
    /// No value is lost.
    Wider,
    /// Values may be lost, and others gained.
    #[default]
    Unknown,
}

impl Relation {
    /// `Wider` if it is proven that no value is lost, and else `Unknown`.
    pub const fn wider_if(is_proven: bool) -> Self {
        if is_proven { Self::Wider } else { Self::Unknown }
    }

    /// `Narrower` if it is proven that no value is gained, and else `Unknown`.
    pub const fn narrower_if(is_proven: bool) -> Self {
        if is_proven { Self::Narrower } else { Self::Unknown }
    }

    /// Combines two proofs about the same change.
    #[must_use]
    pub const fn and(self, other: Self) -> Self {
        match (self.may_lose() && other.may_lose(), self.may_gain() && other.may_gain()) {
            (false, false) => Self::Same,
            (true, false) => Self::Narrower,
            (false, true) => Self::Wider,
            (true, true) => Self::Unknown,
        }
    }

    /// Returns true if a value that was valid may be invalid.
    pub const fn may_lose(self) -> bool {
        matches!(self, Self::Narrower | Self::Unknown)
    }

    /// Returns true if a value that was invalid may be valid.
    pub const fn may_gain(self) -> bool {
        matches!(self, Self::Wider | Self::Unknown)
    }

    /// The parties that the change cannot break: the sender of the values if none is lost, and
    /// their receiver if none is gained.
    pub const fn spares(self, sender: Breaks, receiver: Breaks) -> Breaks {
        match self {
            Self::Same => sender.and(receiver),
            Self::Narrower => receiver,
            Self::Wider => sender,
            Self::Unknown => Breaks::NOTHING,
        }
    }
}

/// The effect that the change of one keyword has on the values of a schema.
///
/// If no keyword may lose values, the new constraints accept all values of the old ones.
pub fn compare(keyword: Keyword, old: &Constraints, new: &Constraints) -> Relation {
    let keeps_old_values = new.of(keyword).all(|constraint| old.implies(constraint));
    let adds_no_values = old.of(keyword).all(|constraint| new.implies(constraint));
    Relation::wider_if(keeps_old_values).and(Relation::narrower_if(adds_no_values))
}

/// Like [`compare`], as if the schemas had no other keywords. A format of both versions still
/// limits the length, which linters often make authors state.
pub(crate) fn compare_alone(keyword: Keyword, old: &Constraints, new: &Constraints) -> Relation {
    let is_length = matches!(keyword, Keyword::MinLength | Keyword::MaxLength);
    let is_shared =
        |format: &&Constraint| is_length && new.of(Keyword::Format).any(|other| other == *format);
    let alone = |all: &Constraints| {
        all.of(keyword).chain(old.of(Keyword::Format).filter(is_shared)).cloned().collect()
    };
    compare(keyword, &alone(old), &alone(new))
}
