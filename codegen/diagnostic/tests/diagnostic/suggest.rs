//! Suggestions for misspelled names.

use counterpart_diagnostic::nearest_name;

#[test]
fn near_and_far() {
    let known =
        ["body-limit", "gate", "rows", "problems", "Pet", "Pets", "Order", "ProviderBundle"];
    for (written, meant) in [
        ("body_limit", Some("body-limit")),
        ("bodyLimits", Some("body-limit")),
        ("gates", Some("gate")),
        ("problem", Some("problems")),
        ("webhook", None),
        ("Petz", Some("Pet")),
        ("pets", Some("Pets")),
        ("Odrer", Some("Order")),
        ("ProviderBundel", Some("ProviderBundle")),
        ("Customer", None),
        ("", None),
        ("X", None),
    ] {
        assert_eq!(nearest_name(written, known), meant, "{written}");
    }
    assert_eq!(nearest_name(&"a".repeat(100), [&*"a".repeat(100)]), None);
}
