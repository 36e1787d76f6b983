//! Versions that an implementation may still name after a change.

use counterpart_diff::evolution::evolution;
use counterpart_model::{Contract, Version};

use super::{BASE, Edit, contract, edit};

fn versioned(text: &str, contract: Contract) -> Contract {
    Contract {
        version: Version { text: text.to_owned(), rust: format!("V{}", text.replace('.', "_")) },
        ..contract
    }
}

#[test]
fn only_the_trait_that_a_change_reaches_loses_a_version() {
    let added = [
        (
            "      sold: { status",
            "      rare: { status: 409, title: Rare, means: There is none. }\n      sold: { status",
        ),
        ("problems: [invalid, sold]", "problems: [invalid, rare, sold]"),
    ];
    let current = versioned("1.1.0", edit(&added));
    let found = evolution(&current, &[versioned("1.0.0", contract(BASE))]);
    let found: Vec<_> = found
        .iter()
        .map(|one| (one.service.as_deref(), one.accepted.len(), one.notes().join("\n")))
        .collect();
    let note = "AddPerson: response 409: problem code `rare` was added".to_owned();
    assert_eq!(
        found,
        [(Some("orders"), 1, String::new()), (Some("people"), 0, note.clone()), (None, 0, note)]
    );
}

#[test]
fn a_version_before_one_that_differs_is_not_accepted() {
    let other = || edit(&[("enum: [open, paid, sent]", "enum: [open, paid]")]);
    let versions = [
        versioned("1.0.0", contract(BASE)),
        versioned("1.1.0", other()),
        versioned("1.2.0", contract(BASE)),
        versioned("1.3.0", contract(BASE)),
    ];
    let found = evolution(&versioned("1.4.0", contract(BASE)), &versions);
    let accepted = |service| -> Vec<&str> {
        let one =
            found.iter().find(|one| one.service.as_deref() == service).expect("the service exists");
        one.accepted.iter().map(|version| version.text.as_str()).collect()
    };
    assert_eq!(accepted(Some("orders")), ["1.2.0", "1.3.0"]);
    assert_eq!(accepted(Some("people")), ["1.0.0", "1.1.0", "1.2.0", "1.3.0"]);
    assert_eq!(accepted(None), ["1.2.0", "1.3.0"]);
}

#[test]
fn clients_keep_a_version_after_changes_that_cannot_hurt_them() {
    let accepts_first = |change: Edit| {
        let found =
            evolution(&versioned("1.1.0", edit(&[change])), &[versioned("1.0.0", contract(BASE))]);
        let accepts = |service| {
            found.iter().any(|one| one.service.as_deref() == service && !one.accepted.is_empty())
        };
        Acceptance { by_client: accepts(None), by_trait: accepts(Some("people")) }
    };
    let name = "name: { type: string, maxLength: 60 }";
    let for_client = Acceptance { by_client: true, by_trait: false };
    let for_neither = Acceptance::default();
    assert_eq!(accepts_first((name, "name: { type: string, maxLength: 90 }")), for_client);
    assert_eq!(accepts_first((name, "name: { type: string, maxLength: 30 }")), for_neither);
    let ping = "  /ping:\n    get: { operationId: Ping, tags: [people], responses: { '204': { description: Up. } } }\n  /people:\n";
    assert_eq!(accepts_first(("  /people:\n", ping)), for_client);
    // Responses have this property too.
    assert!(!accepts_first(("maxLength: 60, pattern", "maxLength: 90, pattern")).by_client);
}

#[derive(Debug, Default, PartialEq)]
struct Acceptance {
    by_client: bool,
    by_trait: bool,
}
