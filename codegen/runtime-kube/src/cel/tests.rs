//! Rules have the meaning that they have in the API server.

use counterpart_test_support::random::sample_or_all;
use kube::core::cel::apply_defaults;
use serde_json::{Value, json};

use super::Compiled;

fn violations(schema: &Value, new: &Value, old: Option<&Value>) -> Vec<String> {
    let found =
        Compiled::new(schema.clone()).map(|rules| rules.violations(new, old)).unwrap_or_default();
    found.iter().map(ToString::to_string).collect()
}

fn with_rule(mut schema: Value, rule: &str) -> Value {
    schema["x-kubernetes-validations"] = json!([{ "rule": rule }]);
    schema
}

#[test]
fn values_have_the_names_and_types_of_the_api_server() {
    let object = json!({ "properties": { "namespace": {}, "a_b": {}, "c-d": {}, "e": { "nullable": true } } });
    let cases = [
        (object.clone(), "has(self.__namespace__)", json!({ "namespace": "a" }), json!({})),
        (
            object.clone(),
            "has(self.a_b) && has(self.c__dash__d)",
            json!({ "a_b": 1, "c-d": 1 }),
            json!({ "a_b": 1 }),
        ),
        (object, "!has(self.e)", json!({ "e": null }), json!({ "e": 1 })),
        (
            json!({ "additionalProperties": {} }),
            "'a-b' in self",
            json!({ "a-b": 1 }),
            json!({ "a": 1 }),
        ),
        (json!({ "type": "string", "nullable": true }), "self == 'a'", json!(null), json!("b")),
        (json!({ "type": "number" }), "self / 2.0 < 1.0", json!(1), json!(2)),
        (json!({ "format": "duration" }), "self < duration('1h')", json!("59m"), json!("61m")),
        (json!({ "type": "string" }), "size(self) <= 2", json!("äö"), json!("abc")),
        (json!({ "items": {} }), "size(self) <= 1", json!(["ä"]), json!(["ä", "b"])),
        (json!({}), r"self.matches('^\\w+$')", json!("ab"), json!("äö")),
        (json!({}), "type(self) == string ? self == '9%' : self == 9", json!(9), json!("5%")),
        (json!({ "format": "duration" }), "self < duration('2h')", json!("1 hour"), json!("1d")),
        (json!({ "format": "byte" }), "size(self) == 1", json!("YQ=="), json!("YWJj")),
        (
            json!({ "format": "date" }),
            "self > timestamp('2000-01-01T00:00:00Z')",
            json!("2020-01-01"),
            json!("1999-01-01"),
        ),
        (
            json!({ "format": "date-time" }),
            "self.getHours() < 12",
            json!("2020-01-01T13:00:00+02:00"),
            json!("2020-01-01T00:30:00+01:00"),
        ),
    ];
    for (schema, rule, valid, invalid) in cases {
        let schema = with_rule(schema, rule);
        assert_eq!(violations(&schema, &valid, None), [""; 0], "{rule}");
        assert_eq!(
            violations(&schema, &invalid, None),
            [format!("the object must satisfy `{rule}`")]
        );
    }
}

#[test]
fn a_rule_that_cannot_be_evaluated_is_no_violation() {
    let schema = json!({ "x-kubernetes-validations": [
        { "rule": "cel.bind(x, self, x > 5)" },
        { "rule": "self >" },
        { "rule": "self + 'a' == 'b'" },
        { "rule": "self" },
        { "rule": "oldSelf == 7", "optionalOldSelf": true },
        { "rule": "self > 2", "message": "too small", "messageExpression": "'it is ' + string(self)" },
    ] });
    assert_eq!(
        violations(&schema, &json!(1), Some(&json!(1))),
        ["the object must satisfy the rule \"too small\""]
    );
    assert_eq!(violations(&with_rule(json!({}), "self == Point{x: 1}"), &json!(1), None), [""; 0]);
}

#[test]
fn an_error_that_the_object_causes_is_a_violation() {
    let object = json!({ "mode": "a", "zero": 0, "micro": "1\u{b5}s", "list": [{}, { "a": 1 }] });
    let check = |rule: &str| violations(&with_rule(json!({}), rule), &object, None);
    for rule in [
        "!has(self.mode) || self.values[0] == 1",
        "self.list.all(item, item.a == 1)",
        "self.list[2].a == 1",
        "1 / self.zero == 1",
        "int(self.mode) > 0",
        "duration(self.mode) > duration('1s')",
        "duration('1h ' + self.micro) > duration('1s')",
        "timestamp('2030-01-31 12:00:00Z').getHours() == 12",
        "uint('+5') == 5u",
        "self.mode.substring(1, 3) == ''",
        "[].min() > 0",
        "semver(self.mode).major() > 0",
        "quantity(self.mode).isInteger()",
    ] {
        assert_eq!(
            check(rule),
            [format!("the object has a missing or invalid value for `{rule}`")]
        );
    }
    for rule in [
        "self.values[0] == 1 || has(self.mode)",
        "self.list.exists(item, item.a == 1)",
        "self.?values.first.orValue(1) == 1",
        "self.metadata.name != 'a'",
        "string(timestamp('2030-01-31T12:00:00+01:00')) == '2030-01-31T12:00:00+01:00'",
        "timestamp('2030-01-31T12:00:00Z').getHours('Europe/Berlin') == 13",
        "timestamp('2030-01-01T00:30:00+01:00').getFullYear() == 2029",
        "duration(self.micro) < duration('1s')",
        "int(timestamp('2030-01-31T12:00:00Z')) > 0",
    ] {
        assert_eq!(check(rule), [""; 0], "{rule}");
    }
}

#[test]
fn old_items_are_found_by_their_keys() {
    let items =
        json!({ "properties": { "name": {}, "size": with_rule(json!({}), "self >= oldSelf") } });
    let list = json!({ "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"], "items": items });
    let disk = |name: &str, size: u8| json!({ "name": name, "size": size });
    let old = json!([disk("a", 9), disk("b", 2)]);
    let new = json!([disk("new", 1), disk("b", 2), disk("a", 8)]);
    assert_eq!(violations(&list, &new, Some(&old)), ["`[2].size` must satisfy `self >= oldSelf`"]);
    assert_eq!(violations(&list, &new, None), [""; 0]);

    let immutable = with_rule(list, "self == oldSelf");
    assert_eq!(violations(&immutable, &json!([disk("b", 2), disk("a", 9)]), Some(&old)), [""; 0]);
    assert_eq!(violations(&immutable, &json!([disk("b", 2)]), Some(&old)).len(), 1);
}

#[test]
fn the_rules_of_public_definitions_are_compiled_and_checked() {
    let Some(kinds) = crate::definition::public() else { return };
    let mut compiled = std::collections::BTreeMap::new();
    let is_chosen = |name: &str| sample_or_all(matches!(name, "Gateway v1" | "HTTPRoute v1"), true);
    for kind in kinds.into_iter().filter(|kind| is_chosen(&kind.name)) {
        let has_rules = kind.schema.to_string().contains("\"x-kubernetes-validations\":");
        let rules = Compiled::new(kind.schema);
        assert_eq!(rules.is_some(), has_rules, "{}", kind.name);
        // Istio has a `Gateway` too.
        let is_of_istio = |rules: &Compiled| {
            rules.schema.pointer("/properties/spec/properties/servers").is_some()
        };
        compiled.extend(rules.filter(|rules| !is_of_istio(rules)).map(|rules| (kind.name, rules)));
    }
    let check = |kind: &str, spec: Value| -> Vec<String> {
        let rules = &compiled[kind];
        let object = apply_defaults(&rules.schema, &json!({ "spec": spec }));
        rules
            .violations(&object, None)
            .iter()
            .map(|violation| violation.path().to_owned())
            .collect()
    };
    let route = |path: &str, backend: Value| {
        let rule = json!({ "matches": [{ "path": { "value": path } }], "backendRefs": [backend] });
        json!({ "rules": [rule] })
    };
    assert_eq!(
        check("HTTPRoute v1", route("/shop", json!({ "name": "shop", "port": 80 }))),
        [""; 0]
    );
    assert_eq!(
        check("HTTPRoute v1", route("shop", json!({ "name": "shop", "port": 80 }))),
        ["spec.rules[0].matches[0].path"]
    );
    assert_eq!(
        check("HTTPRoute v1", route("/shop", json!({ "name": "shop" }))),
        ["spec.rules[0].backendRefs[0]"]
    );

    let gateway = |second_port: u16| {
        let listener =
            |name: &str, port: u16| json!({ "name": name, "port": port, "protocol": "HTTP" });
        json!({ "gatewayClassName": "a", "listeners": [listener("a", 80), listener("b", second_port)] })
    };
    assert_eq!(check("Gateway v1", gateway(81)), [""; 0]);
    assert_eq!(check("Gateway v1", gateway(80)), ["spec.listeners"]);
}
