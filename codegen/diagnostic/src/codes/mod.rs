//! All diagnostic codes, with one module per subject.
//!
//! To add a code, declare it in the relevant module with the next free number. `counterpart
//! explain` prints its doc comment, and the last word is its [`ServerRule`](crate::ServerRule).

pub mod crd;
pub mod evolution;
pub mod lint;
pub mod load;
pub mod lower;
pub mod operation;
pub mod policy;
pub mod progenitor;
pub mod proto;
pub mod resolve;

use crate::Code;
use std::ops::RangeInclusive;

/// A module of codes, and the range of numbers that is reserved for it.
#[derive(Debug)]
pub struct Stage {
    pub numbers: RangeInclusive<u16>,
    pub codes: &'static [&'static Code],
}

/// All modules, by number.
pub const STAGES: &[Stage] = &[
    Stage { numbers: 0..=999, codes: load::ALL },
    Stage { numbers: 1000..=1099, codes: resolve::ALL },
    Stage { numbers: 1100..=1499, codes: lower::ALL },
    Stage { numbers: 1500..=1999, codes: operation::ALL },
    Stage { numbers: 2000..=2899, codes: policy::ALL },
    Stage { numbers: 2900..=2999, codes: lint::ALL },
    Stage { numbers: 3000..=3999, codes: evolution::ALL },
    Stage { numbers: 4500..=4999, codes: progenitor::ALL },
    Stage { numbers: 5000..=5999, codes: proto::ALL },
    Stage { numbers: 6000..=6999, codes: crd::ALL },
];

/// Codes that are never reported, but remain valid in `accept` and `counterpart explain`.
pub const RETIRED: &[&Code] = &[
    lower::UNMERGED,
    lower::INT_OR_STRING,
    operation::REDIRECT_CONTENT,
    operation::UNQUOTED_EVENTS,
    lint::LOSSY_UNION,
    lint::UNCHECKED_SCOPES,
    lint::RESPONSE_TYPE_IN_REQUEST,
    lint::NULL_NOT_SENT,
    lint::TOLERANCE_LIMIT,
    crd::INTERFACE_LOSES,
];

/// All codes, by number.
pub fn all() -> impl Iterator<Item = &'static Code> {
    STAGES.iter().flat_map(|stage| stage.codes).copied()
}

/// Finds a code by its ID, ignoring case.
pub fn find(id: &str) -> Option<&'static Code> {
    all().find(|code| code.id.eq_ignore_ascii_case(id))
}
