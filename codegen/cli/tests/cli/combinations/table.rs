//! The choices, the cases that combine them, and the combinations that don't work.

use std::collections::BTreeSet;

/// The alternatives for each choice. A case that names none of them has the first one.
const CHOICES: &[&[&str]] = &[
    &["2.0", "3.0", "3.1"],
    &["one-file", "split"],
    &["no-overlay", "overlay"],
    &["server", "client", "both", "sdk"],
    &["strict", "tolerant"],
    &["unfiltered", "filtered", "excluding"],
    &["no-formats", "formats"],
    &["no-keep", "keep"],
    &["unpublished", "published"],
    &["own-types", "from-types", "from-client"],
    // These only apply to borrowed types. A types crate's tolerance is `enums = "open"`.
    &["lender-2.0", "lender-3.0", "lender-3.1"],
    &["lender-strict", "lender-tolerant"],
];

/// The cases that generate crates which compile.
pub(super) const WORKING: &[&str] = &[
    "2.0 both published from-client lender-2.0 lender-tolerant",
    "2.0 client tolerant filtered formats keep published",
    "2.0 overlay server filtered from-client lender-3.1 lender-tolerant",
    "2.0 split both tolerant excluding published from-types lender-3.0 lender-tolerant",
    "2.0 split client excluding keep from-client lender-3.0 lender-tolerant",
    "2.0 split server published from-types lender-2.0",
    "2.0 split overlay sdk tolerant formats keep",
    "3.0 sdk tolerant formats published from-types lender-3.0 lender-tolerant",
    "3.0 overlay both excluding",
    "3.0 overlay client tolerant filtered from-client lender-2.0",
    "3.0 overlay server formats published from-client lender-3.0",
    "3.0 split overlay sdk filtered formats keep published from-client lender-2.0",
    "3.1 both tolerant filtered formats from-client lender-3.1",
    "3.1 server",
    "3.1 overlay client tolerant filtered from-types lender-3.0 lender-tolerant",
    "3.1 overlay server excluding formats from-types lender-3.1",
    "3.1 overlay server excluding from-client lender-2.0 lender-tolerant",
    "3.1 split overlay client tolerant from-client lender-3.1 lender-tolerant",
    "3.1 split overlay sdk excluding keep published from-client lender-3.1 lender-tolerant",
];

/// Choices that can't be combined.
pub(super) struct Conflict {
    pub(super) choices: &'static str,
    /// The other choices of its case, which it doesn't cover.
    pub(super) others: &'static str,
    /// The exit code of `generate`. It's 0 if only the compiler refuses the crate.
    pub(super) code: i32,
    pub(super) message: &'static str,
}

const fn refused(choices: &'static str, others: &'static str, message: &'static str) -> Conflict {
    Conflict { choices, others, code: 2, message }
}

pub(super) const CONFLICTS: &[Conflict] = &[
    refused("server tolerant", "3.1", "`--tolerant` has no effect on servers"),
    refused("server keep", "3.1", "only for client-only crates"),
    refused("both keep", "3.1", "only for client-only crates"),
    refused("keep from-types", "3.1 client lender-3.1", "which is a types-only crate"),
    refused("3.0 lender-3.1", "client from-client", "use the same version in both documents"),
    refused("3.0 lender-3.1", "client from-types", "but this contract reads it as OpenAPI 3.0"),
    refused("3.1 from-types lender-2.0", "", "use the same version in both documents"),
    Conflict {
        choices: "tolerant from-types lender-strict",
        others: "3.1 client lender-3.1",
        code: 0,
        message: "won't compile, because its enums are open",
    },
    Conflict {
        choices: "strict from-types lender-tolerant",
        others: "3.1 lender-3.1",
        code: 0,
        message: "won't compile, because its enums are closed",
    },
];

/// One alternative for each choice that applies.
#[derive(Debug)]
pub(super) struct Case(Vec<&'static str>);

impl Case {
    pub(super) fn parse(text: &str) -> Self {
        let words: Vec<&str> = text.split_whitespace().collect();
        let choose = |choice: &&[&'static str]| {
            choice.iter().copied().find(|one| words.contains(one)).unwrap_or(choice[0])
        };
        let mut case = Self(CHOICES.iter().map(choose).collect());
        if case.has("own-types") {
            case.0.retain(|one| !one.starts_with("lender-"));
        }
        assert!(words.iter().all(|word| case.has(word)), "`{text}` has an unknown choice");
        case
    }

    pub(super) fn has(&self, alternative: &str) -> bool {
        self.0.contains(&alternative)
    }

    pub(super) fn dialect(&self) -> &'static str {
        self.0[0]
    }

    pub(super) fn lender_dialect(&self) -> Option<&'static str> {
        self.0.iter().find_map(|one| one.strip_prefix("lender-"))
    }

    pub(super) fn is_tolerant(&self) -> bool {
        self.has("tolerant") || self.has("sdk")
    }
}

#[test]
fn the_table_covers_every_pair() {
    let working = WORKING.iter().map(|text| Case::parse(text).0);
    let conflicting = CONFLICTS.iter().map(|conflict| conflict.choices.split(' ').collect());
    let mut covered = BTreeSet::new();
    for choices in working.chain(conflicting) {
        for one in &choices {
            covered.extend(choices.iter().map(|other| (*one, *other)));
        }
    }

    let mut missing = Vec::new();
    for (index, choice) in CHOICES.iter().enumerate() {
        for other in CHOICES[index + 1..].iter().copied().flatten() {
            missing.extend(choice.iter().map(|one| (*one, *other)));
        }
    }
    missing.retain(|(one, other)| !(*one == "own-types" && other.starts_with("lender-")));
    missing.retain(|pair| !covered.contains(pair));
    assert!(missing.is_empty(), "no case combines {missing:?}");
}
