//! Changes since a published version.

use counterpart_crd::Model;
use counterpart_diff::evolution::{Versioned, check_version, sentences};

use crate::{GREETINGS, edited, of_file};

fn model(text: &str) -> Model {
    of_file(text).model.unwrap()
}

#[test]
fn each_change_of_meaning_has_a_sentence() {
    let published = model(GREETINGS);
    let edits = [
        ("maxLength: 100", "maxLength: 50"),
        ("[formal, friendly]", "[friendly]"),
        ("required: [text]", "required: [text, tone]"),
        ("type: integer", "type: string"),
        (
            "map-keys: [name]",
            "map-keys: [name]\n                  x-kubernetes-validations: [{ rule: size(self) > 1 }]",
        ),
        ("minimum: 0", "minimum: 0, not: { enum: [3] }"),
        ("scope: Namespaced", "scope: Cluster"),
        ("name: v1", "name: v2"),
        ("{ status: {} }", "{}"),
        ("group: example.com", "group: other.com"),
    ];
    let changes = edits.map(|(from, to)| {
        sentences(&model(&edited(from, to)).changes_since(&published)).join("\n")
    });
    insta::assert_snapshot!(changes.join("\n\n"));
}

#[test]
fn a_published_version_may_only_change_its_texts_and_order() {
    let check = |text: &str| {
        let current = model(text);
        check_version(&current, &[model(GREETINGS)], current.place()).is_none()
    };
    assert!(check(
        &edited("A greeting", "A salute").replace("[formal, friendly]", "[friendly, formal]")
    ));
    let changed = edited("maxLength: 100", "maxLength: 50");
    assert!(!check(&changed));
    assert!(check(
        &changed
            .replace("metadata: {", "metadata: { labels: { app.kubernetes.io/version: 1.1.0 },")
    ));
}
