//! The values of fields, and the results of functions.

use counterpart_cel::Verdict;
use prost::Message;
use prost_reflect::{DynamicMessage, Value};

use crate::{compile, evaluate, order};

const STEPS: usize = 100_000;

/// Each line is a rule that holds, and whose negation does not.
fn check(fields: &str, rules: &str) {
    let order = order(fields);
    let mut wrong = Vec::new();
    for rule in rules.lines().map(str::trim) {
        let results = [rule, &format!("!({rule})")].map(|one| evaluate(one, &order, STEPS));
        if results != [Ok(Verdict::Valid), Ok(Verdict::False)] {
            wrong.push(format!("{rule}: {results:?}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

fn with_packed(type_url: &str, value: Vec<u8>) -> DynamicMessage {
    let mut order = order("");
    let any = order.get_field_by_name_mut("packed").unwrap().as_message_mut().unwrap();
    any.set_field_by_name("type_url", Value::String(type_url.to_owned()));
    any.set_field_by_name("value", Value::Bytes(value.into()));
    order
}

#[test]
fn unset_fields_have_defaults() {
    check(
        "",
        "this.name == '' && this.count == 0 && this.limit == 0u && this.token == b''
        this.parent.parent.name == '' && this.parts == [] && this.stock == {}
        this.note == null && this.packed == null && this.extra == {}
        this.time == timestamp(0) && this.wait == duration('0s')
        !has(this.name) && !has(this.limit) && !has(this.parent) && !has(this.parent.parent)
        !has(this.parts) && !has(this.stock) && !has(this.note) && !has(this.stock.a)",
    );
}

#[test]
fn fields_that_are_set_to_zero_are_present() {
    check(
        "limit: 0 parent {} note {} cash: 0 stock { key: '' } prices { key: 1 }",
        "has(this.limit) && has(this.parent) && has(this.note) && has(this.cash) && !has(this.card)
        this.note == '' && this.stock == {'': 0} && this.prices[1u] == 0",
    );
}

#[test]
fn fields_have_the_types_of_cel() {
    check(
        "name: 'äb' count: -3 weight: 0.5 token: 'a\\377' size: SIZE_LARGE numbers: [1, -2] in: 'x'
         parts: [{ name: 'a' }, { name: 'a' }, { name: 'b' }] stock { key: 'a' value: 1 }
         time { seconds: 86400 nanos: 5 } wait { seconds: -1 nanos: -500000000 }
         extra { fields { key: 'a' value { list_value { values: [{ number_value: 1 }, { null_value: 0 }] } } } }
         packed { [type.googleapis.com/shop.Order] { count: 7 } }",
        r"size(this.name) == 2 && this.count == -3 && this.weight == 0.5 && this.token == b'a\xff'
        this.size == shop.Size.SIZE_LARGE && this.size == 2 && type(this.size) == int
        this.numbers == [1, -2] && -2 in this.numbers && this.numbers.map(n, -n) == [-1, 2]
        this.parts[0] == this.parts[1] && this.parts[0] != this.parts[2]
        this.parts.filter(p, p.name == 'a').size() == 2 && this.parts.exists_one(p, p.name == 'b')
        'a' in this.stock && has(this.stock.a) && this.stock.all(k, this.stock[k] == 1)
        this.time > timestamp('1970-01-02T00:00:00Z') && this.time < now && now == now
        this.time.getDayOfMonth() == 1 && this.time.getHours('Asia/Tokyo') == 9
        this.wait == duration('-1.5s') && this.time + this.wait < this.time
        this.extra.a == [1.0, null] && this.packed.count == 7 && getField(this, 'in') == 'x'",
    );
}

#[test]
fn functions_of_protovalidate() {
    check(
        "",
        r"'a@b.c'.isEmail() && !'a'.isEmail() && 'a.b'.isHostname() && !'a b'.isHostname()
        'a:b'.isUri() && !'/a'.isUri() && '/a'.isUriRef() && !'%'.isUriRef()
        '::1'.isIp() && '::1'.isIp(6) && !'::1'.isIp(4) && '1.2.3.4'.isIp(0) && !'::1'.isIp(5)
        '1.2.3.4/8'.isIpPrefix() && !'1.2.3.4/8'.isIpPrefix(true) && !'1.2.3.4/8'.isIpPrefix(6)
        '1.0.0.0/8'.isIpPrefix(4, true) && '[::1]'.isHostAndPort(false) && !'a'.isHostAndPort(true)
        (0.0 / 0.0).isNan() && (-1.0 / 0.0).isInf() && !(-1.0 / 0.0).isInf(1) && !1.0.isInf(0)
        [1, 2].unique() && !['a', 'a'].unique() && ![0.0, -0.0].unique() && [0.0 / 0.0, 0.0 / 0.0].unique()
        b'abc'.contains(b'bc') && b'a'.contains(b'') && b'ab'.startsWith(b'a') && !b'ab'.endsWith(b'a')
        'a,b'.split(',').join('-').upperAscii() == 'A-B' && strings.quote('a').size() == 3
        '12'.matches('^\\d+$') && !'١'.matches('\\d') && matches('ab', 'a' + 'b')",
    );
}

#[test]
fn a_string_is_the_message() {
    let rule = "this.count > 0 ? '' : '%d is too small'.format([this.count])";
    assert_eq!(evaluate(rule, &order("count: 1"), STEPS), Ok(Verdict::Valid));
    assert_eq!(evaluate(rule, &order(""), STEPS), Ok(Verdict::Message("0 is too small".into())));
    assert!(compile(rule).unwrap().can_quote_request());
    assert!(!compile("this.count > 0 ? '' : 'too small'").unwrap().can_quote_request());
}

#[test]
fn errors_are_no_verdict_and_have_no_values() {
    let cases = [
        ("", "1 / this.count == 0", "division by zero"),
        ("name: 'secret'", "this.stock[this.name] == 0", "a key or field does not exist"),
        ("", "dyn(this).missing == 0", "a key or field does not exist"),
        ("", "!has(dyn(this).missing)", "a key or field does not exist"),
        ("", "this.numbers[0] == 0", "an index is out of range"),
        ("", "dyn(1)", "a value has the wrong type"),
        ("name: '('", "''.matches(this.name)", "a value is malformed or out of range"),
        (
            "time { seconds: 253402300800 }",
            "this.time > now",
            "a value is malformed or out of range",
        ),
        (
            "wait { seconds: 315576000001 }",
            "this.wait > duration('1s')",
            "a value is malformed or out of range",
        ),
        (
            "name: '9999999999h'",
            "now + duration(this.name) > now",
            "a value is malformed or out of range",
        ),
        ("packed { type_url: 'a/b' }", "this.packed != 1", "a value is malformed or out of range"),
    ];
    for (fields, rule, error) in cases {
        assert_eq!(evaluate(rule, &order(fields), STEPS), Err(error.to_owned()), "{rule}");
    }
}

#[test]
fn a_conversion_takes_the_texts_that_go_takes() {
    let cases: [(&str, &[&str], &[&str]); 5] = [
        (
            "duration(this.name) == duration('90m')",
            &["1h30m", "+1.5h", "1h1800000000\u{b5}s"],
            &["1h 30m", "90minutes", "2h-30m", "9e1m", ""],
        ),
        (
            "timestamp(this.name) == timestamp('2024-02-29T10:00:00Z')",
            &["2024-02-29T11:00:00.0+01:00"],
            &["2024-02-29 10:00:00Z", "2024-02-29t10:00:00z", "2016-12-31T23:59:60Z"],
        ),
        ("timestamp(this.name).getHours() == 23", &["2020-01-01T00:30:00+01:00"], &[]),
        ("uint(this.name) == 7u", &["07"], &["+7"]),
        ("double(this.name) > 1.0", &["1e9", "+Inf"], &["1e999", "-nan"]),
    ];
    for (rule, valid, malformed) in cases {
        let verdict = |text: &str| evaluate(rule, &order(&format!("name: '{text}'")), STEPS);
        for text in valid {
            assert_eq!(verdict(text), Ok(Verdict::Valid), "{text}");
        }
        for text in malformed {
            assert_eq!(
                verdict(text),
                Err("a value is malformed or out of range".to_owned()),
                "{text}"
            );
        }
    }
}

#[test]
fn extreme_times_do_not_panic() {
    let rules = [
        "string(this.wait) + string(this.time) + '%s %s'.format([this.wait, this.time]) == ''",
        "this.time + this.wait == now || now - this.wait == now || this.wait + this.wait == now - this.time",
        "this.wait.getMilliseconds() + this.time.getDayOfYear('-23:59') + int(this.time) == 1",
    ];
    for seconds in [i64::MIN, i64::MIN / 1000, -62_135_596_800, 253_402_300_799, i64::MAX / 1000] {
        for nanos in [i32::MIN, i32::MAX] {
            let value = format!("{{ seconds: {seconds} nanos: {nanos} }}");
            let order = order(&format!("time {value} wait {value}"));
            for rule in rules {
                assert_ne!(evaluate(rule, &order, STEPS), Ok(Verdict::Valid), "{rule}: {value}");
            }
        }
    }
}

#[test]
fn the_bytes_in_an_any_are_read_as_a_decoder_would() {
    let parts = ["card: 'a' parent { name: 'a' }", "cash: 1 parent { count: 1 }"];
    let merged = with_packed("a/shop.Order", parts.map(|one| order(one).encode_to_vec()).concat());
    let rule =
        "!has(this.packed.card) && this.packed.parent.name == 'a' && this.packed.parent.count == 1";
    assert_eq!(evaluate(rule, &merged, STEPS), Ok(Verdict::Valid));

    let broken = with_packed("a/shop.Order", vec![0x0a, 0x05]);
    assert!(evaluate("this.packed != this", &broken, STEPS).is_err());

    let nested =
        (0..1000).fold(order(""), |inner, _| with_packed("a/shop.Order", inner.encode_to_vec()));
    assert!(evaluate("this == this", &nested, STEPS).is_err());
}
