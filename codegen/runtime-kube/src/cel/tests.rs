//! Rules have the meaning that they have in the API server.

use std::sync::atomic::{AtomicUsize, Ordering};

use counterpart_test_support::random::{Random, sample_or_all, seed};
use kube::core::cel::apply_defaults;
use serde_json::{Value, json};
use tracing_subscriber::layer::{Layer, SubscriberExt as _};

use super::Compiled;
use crate::Violation;

fn violations(schema: &Value, new: &Value, old: Option<&Value>) -> Vec<String> {
    let found = Compiled::new(schema.clone()).map_or_default(|rules| rules.violations(new, old));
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

/// Counts the events of `tracing`.
#[derive(Default)]
struct Warnings(AtomicUsize);

impl<S: tracing::Subscriber> Layer<S> for &'static Warnings {
    fn on_event(&self, _: &tracing::Event<'_>, _: tracing_subscriber::layer::Context<'_, S>) {
        self.0.fetch_add(1, Ordering::Relaxed);
    }
}

/// The only test with warnings, since `tracing` remembers if nobody has listened to one.
#[test]
fn a_rule_that_cannot_be_evaluated_gives_one_warning() {
    let schema = json!({ "x-kubernetes-validations": [
        { "rule": "self.isPrime()" },
        { "rule": "self >" },
        { "rule": "self" },
        { "rule": "self == Point{x: 1}" },
        { "rule": "self.metadata.name != 'a'" },
        { "rule": "quantity('1.5Gi').isInteger()" },
        { "rule": "[].sum() < duration('1h')" },
        { "rule": "self.a > 2", "message": "too small", "messageExpression": "string(self.a)" },
    ] });
    let rules = Compiled::new(schema).unwrap();
    let warnings: &Warnings = Box::leak(Box::default());

    tracing::subscriber::with_default(tracing_subscriber::registry().with(warnings), || {
        for _ in 0..2 {
            let found = rules.violations(&json!({ "a": 1 }), None);
            let texts: Vec<_> = found.iter().map(ToString::to_string).collect();
            assert_eq!(texts, ["the object must satisfy the rule \"too small\""]);
        }
    });
    assert_eq!(warnings.0.load(Ordering::Relaxed), 7);
}

#[test]
fn functions_and_macros_give_the_results_of_the_api_server() {
    let set = json!({ "x-kubernetes-list-type": "set", "items": {} });
    let schema = json!({ "properties": { "a": set, "b": set } });
    let object = json!({ "a": [1, 2], "b": [2, 1], "map": { "k": "v" }, "text": "äb1" });
    for rule in [
        "self.a == self.b && self.b == [1, 2] && [2, 1] == self.b && [1, 2] != self.b",
        "self.b + [3, 3] == [1, 2, 3] && self.text.lastIndexOf('b', 9) == -1",
        "string(cidr('10.0.0.1/8').masked()) == '10.0.0.0/8' && string(1) == '1'",
        "self.b in [[1, 2]] && 'k' in self.map && format.named('uri').value() == format.uri()",
        "!([2, 1] in [[1, 2]]) && !isSemver('1.2.3.4', true) && !isSemver('1.2-rc1', true)",
        "format.uri().validate('//h:port') == optional.none() && format.byte().validate('').hasValue()",
        "self.b[0] == 2 && 1 in self.b && size(self.a + self.b) == 2 && self.b.sort() == [1, 2]",
        "self.a.isSorted() && !self.b.isSorted() && self.a.sum() == 3 && self.b.indexOf(1) == 1",
        "self.b.min() == 1 && self.a.max() == 2 && self.a.lastIndexOf(3) == -1",
        "self.?none.first.orValue(1) == 1 && self.map[?'k'].hasValue()",
        "self.map.all(key, value, key != value) && self.a.map(n, n + 1) == [2, 3]",
        "bool('T') && !bool('false') && !(double('NaN') < 1.0)",
        "self.text.indexOf('b') == 1 && self.text.indexOf('b', 3) == -1",
        r"self.text.find('\\w+') == 'b1' && self.text.findAll('[a-z]') == ['b']",
        "url('HTTP://localhost:80').getScheme() == 'http' && url('http://a:80').getPort() == '80'",
        "url('http://[::1]:1').getHost() == '[::1]:1' && url('//[::1]').getHostname() == '::1'",
        "url('http://a').getEscapedPath() == '' && url('/../ä b').getEscapedPath() == '/../%C3%A4%20b'",
        "url('/?a=1&a=2#b').getQuery() == {'a': ['1', '2']} && !isURL(' http://a')",
        "cidr('10.0.0.0/8').containsIP('10.1.1.1') && !isCIDR('10.0.0.0/08')",
        "quantity('1Ki').add(1) == quantity('1025') && !isQuantity(' 1')",
        "semver('1.2.3').isLessThan(semver('1.10.0')) && isSemver('v1', true)",
        "format.dns1123Label().validate('A').hasValue() && !format.named('x').hasValue()",
        "timestamp('2030-01-31T12:00:00,5Z').getHours('Europe/Berlin') == 13",
    ] {
        let check = |rule: &str| violations(&with_rule(schema.clone(), rule), &object, None);
        assert_eq!(check(rule), [""; 0], "{rule}");
        // A rule that is skipped would pass the first check too.
        assert_eq!(check(&format!("!({rule})")), [format!("the object must satisfy `!({rule})`")]);
    }
}

#[test]
fn an_optional_old_value_is_missing_only_in_a_new_object() {
    let rule = json!({ "rule": "self == oldSelf.orValue(1)", "optionalOldSelf": true });
    let schema = json!({ "properties": { "size": { "x-kubernetes-validations": [rule] } } });
    let rules = Compiled::new(schema).unwrap();
    let stored = json!({ "metadata": { "resourceVersion": "7" }, "size": 2 });

    assert_eq!(rules.violations(&json!({ "size": 1 }), None), []);
    assert_eq!(rules.violations(&stored, None), []);
    assert_eq!(rules.violations(&stored, Some(&stored)), []);
    assert_eq!(rules.violations(&stored, Some(&json!({}))).len(), 1);
    let found = rules.violations(&json!({ "size": 2 }), None);
    assert_eq!(found.iter().map(Violation::stops_writing).collect::<Vec<_>>(), [false]);
}

#[test]
fn a_long_rule_fits_into_the_stack() {
    let rule = format!("{} <= 1", ["(has(self.a) ? 1 : 0)"; 90].join(" + "));
    let check = |object| violations(&with_rule(json!({}), &rule), &object, None).len();
    assert_eq!((check(json!({})), check(json!({ "a": 1 }))), (0, 1));
}

#[test]
fn only_some_violations_stop_writing() {
    for (rule, stops) in [
        ("has(self.a)", true),
        ("self.?a.hasValue()", false),
        ("self.exists(key, value, key == 'a')", false),
        ("self.a", false),
    ] {
        let found = Compiled::new(with_rule(json!({}), rule)).unwrap().violations(&json!({}), None);
        assert_eq!(found.iter().map(Violation::stops_writing).collect::<Vec<_>>(), [stops]);
    }
}

/// CEL's logic has three values: an error vanishes only next to an operand that decides the result.
#[test]
fn random_conditions_hold_only_if_no_error_decides_them() {
    let object = json!({ "one": 1, "text": "a", "list": [{}, { "a": 1 }] });
    let mut random = Random::new(seed());
    for _ in 0..sample_or_all(100, 3000) {
        let (rule, expected) = random_condition(&mut random, 3);
        let message = match expected {
            Some(true) => None,
            Some(false) => Some(format!("the object must satisfy `{rule}`")),
            None => Some(format!("the object has a missing or invalid value for `{rule}`")),
        };
        assert_eq!(
            violations(&with_rule(json!({}), &rule), &object, None),
            Vec::from_iter(message)
        );
    }
}

/// Returns a rule and its result, which is `None` for an error.
fn random_condition(random: &mut Random, depth: u8) -> (String, Option<bool>) {
    if depth == 0 {
        let (rule, result) = *random.one(&[
            ("self.one == 1", Some(true)),
            ("self.list.exists(item, item.a == 1)", Some(true)),
            ("has(self.none)", Some(false)),
            ("self.list.all(item, item.a == 2)", Some(false)),
            ("self.none == 1", None),
            ("self.text < 1", None),
            ("int(self.text) == 1", None),
            ("self.list.exists(item, item.a == 2)", None),
        ]);
        return (rule.to_owned(), result);
    }

    let (left, first) = random_condition(random, depth - 1);
    let (right, second) = random_condition(random, depth - 1);
    let fold = |deciding: bool| {
        if [first, second].contains(&Some(deciding)) { Some(deciding) } else { first.and(second) }
    };
    match random.below(4) {
        0 => (format!("({left} && {right})"), fold(false)),
        1 => (format!("({left} || {right})"), fold(true)),
        2 => (format!("[0, 1].exists(n, n == 0 ? {left} : {right})"), fold(true)),
        _ => (format!("!({left})"), first.map(|truth| !truth)),
    }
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
        "self.mode.matches('(' + self.mode)",
        "[9223372036854775807, 1].sum() > 0",
        "duration('2562047h') + duration('2562047h') > duration('0s')",
        "timestamp('9999-12-31T23:59:59-01:00').getHours() >= 0",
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
fn a_property_that_is_null_differs_from_a_missing_one() {
    let schema =
        with_rule(json!({ "properties": { "a": { "nullable": true } } }), "self == oldSelf");
    let null = json!({ "a": null });
    assert_eq!(violations(&schema, &null, Some(&null)), [""; 0]);
    assert_eq!(violations(&schema, &null, Some(&json!({}))).len(), 1);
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
