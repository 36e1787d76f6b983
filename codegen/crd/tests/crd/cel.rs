//! Verdicts on new rules in CEL.

use counterpart_crd::judge;

use crate::{of_file, with_properties};

/// An object with these rules. `NEW` marks the places of the property that the new version adds.
fn object(keywords: &str, rules: &[&str]) -> String {
    let rules: Vec<String> = rules.iter().map(|rule| format!("{{ rule: {rule:?} }}")).collect();
    let inner = "{ type: object, properties: { NEW a: { type: string } } }";
    format!(
        "p: {{ type: object, {keywords} required: [needed], x-kubernetes-validations: [{}], \
         properties: {{ NEW a: {{ type: string }}, c: {{ type: string }}, needed: {inner}, maybe: \
         {inner}, list: {{ type: array, items: {inner} }} }} }}",
        rules.join(", ")
    )
}

fn breaks_callers(keywords: &str, added: &str, old_rules: &[&str], rule: &str) -> bool {
    let old = object(keywords, old_rules).replace("NEW", "");
    let new = object(keywords, &[rule]).replace("NEW", added);
    let [old, new] = [old, new].map(|schema| of_file(&with_properties(&schema)).model.unwrap());
    let report = judge(&old, &new);
    report
        .changes
        .iter()
        .find(|change| change.rule.id == "cel-rule-added")
        .unwrap()
        .breaks
        .hurts_callers()
}

const OPTIONAL: &str = "b: { type: string }, max-age: { type: string },";

#[test]
fn a_rule_that_no_old_object_can_fail_is_compatible() {
    for rule in [
        "!has(self.b) || self.a == 'x'",
        "self.a != 'x' || (! has( self.b )) || self.b.size() > 1",
        "!(has(self.a) && has(self.b))",
        "has(self.b) ? self.a == 'x' : true",
        "(!has(self.b) || self.a == ')') && (!has(self.max__dash__age) || false) // || &&",
        "!has(self.needed.b) || self.a == 'x'",
        "!has(self.maybe) || !has(self.maybe.b) || self.a == 'x'",
        "!has(self.list) || self.list.all(item, !has(item.b) || item.a == self.a)",
        "!has(self.list) || !self.list.exists(item, has(item.b) && item.a == 'x')",
        "(has(self.a) ? 1 : 0) + (has(self.b) ? 1 : 0) <= 1",
        "has(self.b) == has(oldSelf.b)",
    ] {
        assert!(!breaks_callers("", OPTIONAL, &[], rule), "{rule}");
    }
}

#[test]
fn a_rule_that_an_old_object_may_fail_breaks_callers() {
    for rule in [
        "has(self.b) || self.a == 'x'",
        "!has(self.a) || has(self.b)",
        "!has(self.b) && self.a == 'x'",
        "(!has(self.b) || self.a == 'x') && self.c == 'y'",
        "!has(self.b) || self.a == 'x' ? self.c == 'y' : true",
        "!(!has(self.b) || self.a == 'x')",
        "self.a == ' || !has(self.b) || '",
        "self.a == 'x' // || !has(self.b)",
        "!has(self.b) == has(self.a)",
        "!has(self.b) in [false]",
        "self.b == 'x' || self.b != 'x'",
        "!has(self.maybe.b) || self.a == 'x'",
        "self.list.all(item, !has(item.b))",
        "!has(self.list) || self.list.all(self, !has(self.a))",
        "!has(self.list) || self.list.exists(item, !has(item.b))",
        "(has(self.a) ? 1 : 0) + (has(self.b) ? 1 : 0) == 1",
        "!has(self.b) || (",
    ] {
        assert!(breaks_callers("", OPTIONAL, &[], rule), "{rule}");
    }
    let rule = "!has(self.b) || self.a == 'x'";
    assert!(breaks_callers("", "b: { type: string, default: y },", &[], rule));
    assert!(breaks_callers("x-kubernetes-preserve-unknown-fields: true,", OPTIONAL, &[], rule));
    assert!(breaks_callers(
        "x-kubernetes-embedded-resource: true,",
        "kind: { type: string },",
        &[],
        "!has(self.kind)"
    ));
}

#[test]
fn old_objects_satisfy_the_old_rules() {
    let after = |old: &str, new: &str| breaks_callers("", OPTIONAL, &[old], new);
    assert!(!after("has(self.a) || has(self.c)", "has(self.a) || has(self.b) || has(self.c)"));
    assert!(!after(
        "has(self.a) != has(self.c)",
        "(has(self.a)?1:0) + (has(self.b)?1:0) + (has(self.c)?1:0) == 1"
    ));
    assert!(!after("self.a == 'x'", "self.a == 'x' || self.a == 'y'"));
    assert!(after("self.a == 'x' || self.a == 'y'", "self.a == 'x'"));
    // The old rule did not apply to the creation of an object.
    assert!(after("has(self.a) && self == oldSelf", "has(self.a)"));
}

#[test]
fn a_new_default_breaks_callers_if_an_outer_rule_tests_its_property() {
    let breaks = |rule: &str| {
        let old = object("", &[rule]).replace("NEW", "");
        let new = old.replace("a: { type: string } }", "a: { type: string, default: x } }");
        let [old, new] = [old, new].map(|schema| of_file(&with_properties(&schema)).model.unwrap());
        judge(&old, &new).changes.iter().any(|change| change.breaks.hurts_callers())
    };
    assert!(breaks("!has(self.needed.a) || has(self.c)"));
    assert!(!breaks("!has(self.needed) || has(self.a)"));
}

#[test]
fn rules_that_are_too_large_count_as_breaking() {
    let nested = format!("{}!has(self.b){}", "(".repeat(2_000), ")".repeat(2_000));
    let negated = format!("{}!has(self.b)", "!!".repeat(2_000));
    let cases: Vec<String> = (0..40).map(|at| format!("(self.a == '{at}' ? 1 : 1)")).collect();
    for rule in [nested, negated, format!("{} == 41", cases.join(" + "))] {
        assert!(breaks_callers("", OPTIONAL, &[], &rule));
    }
}
