//! The parser agrees with `serde_json` on which texts are valid JSON, for random and damaged texts
//! and edge cases.

use counterpart::{DecodeError, Json};
use counterpart_test_support::random::Random;

fn value(random: &mut Random, depth: usize, text: &mut String) {
    const SCALARS: &[&str] = &[
        "0",
        "-0",
        "1.5",
        "1e5",
        "-2E-3",
        "12345678901234567890",
        "0.1e+1",
        "true",
        "false",
        "null",
        "\"\"",
        "\"a\"",
        "\"\\u00e9\"",
        "\"\\ud83d\\ude00\"",
        "\"😀é\"",
        "\"\\n\\\\\\\"\\/\"",
        "01",
        "1.",
        ".5",
        "+1",
        "-",
        "1e",
        "nul",
        "\"\\x\"",
        "\"\\ud800\"",
        "\"\\udc00a\"",
        "\"\\ud800\\u0041\"",
        "NaN",
        "\"\u{1}\"",
        "'a'",
    ];
    // the broken ones are rarer, so that most texts come far
    let sound = 20;
    let scalars = if random.below(40) == 0 { SCALARS } else { &SCALARS[..sound] };
    match random.below(if depth > 5 { 1 } else { 4 }) {
        0 | 1 => *text += random.one_of(scalars),
        2 => list(random, depth, text, ('[', ']'), |_, _| {}),
        _ => list(random, depth, text, ('{', '}'), |random, text| {
            // names are different: serde_json takes those that appear twice
            let colon = random.one_of(&[":", " : ", ":", ":"]);
            text.extend(["\"k", &random.number().to_string(), "\"", colon]);
        }),
    }
}

fn list(
    random: &mut Random,
    depth: usize,
    text: &mut String,
    (open, close): (char, char),
    name: fn(&mut Random, &mut String),
) {
    text.push(open);
    for index in 0..random.below(4) {
        if index > 0 {
            *text += random.one_of(&[",", ", ", ",\n\t", ","]);
        }
        name(random, text);
        value(random, depth + 1, text);
    }
    text.push(close);
}

fn damage(random: &mut Random, text: &mut Vec<u8>) {
    let at = random.below(text.len().max(1));
    match random.below(6) {
        0 => text.truncate(at),
        1 if at < text.len() => {
            text.remove(at);
        }
        2 => text.insert(at.min(text.len()), b"{}[],:\"\\0e. \x00\x7f\xff\xc3"[random.below(16)]),
        3 if at < text.len() => text[at] ^= 1 << random.below(8),
        _ => {}
    }
}

#[test]
fn agrees_with_serde_json() {
    let mut random = Random::new(0x9E37_79B9_7F4A_7C15);
    let mut sound = 0;
    let mut broken = 0;
    for _ in 0..60_000 {
        let mut text = String::new();
        value(&mut random, 0, &mut text);
        let mut bytes = text.into_bytes();
        damage(&mut random, &mut bytes);
        let theirs = serde_json::from_slice::<serde_json::Value>(&bytes);
        let ours = counterpart::decode::<Json>(&bytes);
        assert_eq!(
            ours.is_ok(),
            theirs.is_ok(),
            "{:?}: {ours:?} {theirs:?}",
            String::from_utf8_lossy(&bytes)
        );
        let (Ok(ours), Ok(theirs)) = (ours, theirs) else {
            broken += 1;
            continue;
        };
        sound += 1;
        let again: serde_json::Value =
            serde_json::from_str(ours.as_raw()).expect("what was read is JSON");
        assert_eq!(again, theirs);
        assert_eq!(Json::of(&ours), ours);
    }
    assert!(sound > 10_000 && broken > 10_000, "{sound} {broken}");
}

#[test]
fn unreadable_bodies() {
    for (bytes, at, message) in [
        (&b""[..], 0, "expected a value"),
        (b" ", 1, "expected a value"),
        (b"\xEF\xBB\xBF1", 0, "unexpected byte order mark"),
        (b"\"\xFF\"", 1, "invalid UTF-8"),
        (b"\"\xED\xA0\x80\"", 1, "invalid UTF-8"),
        (b"1 1", 2, "trailing characters"),
        (b"[1,]", 3, "expected a value"),
        (b"[1 2]", 3, "expected `,` or a closing bracket"),
        (b"{\"a\" 1}", 5, "expected `:`"),
        (b"{a:1}", 1, "expected a property name"),
        (b"{\"a\":1,}", 7, "expected a property name"),
        (b"[1}", 2, "expected `,` or a closing bracket"),
        (b"\"a", 2, "unterminated string"),
        (b"\"\n\"", 1, "control character in a string"),
        (b"\"\\ud800\"", 1, "unpaired surrogate"),
        (b"\"\\udc00\\ud800\"", 1, "unpaired surrogate"),
        (b"\"\\u+123\"", 1, "invalid escape"),
        (b"tru", 0, "expected a value"),
        (b"00", 0, "expected a value"),
    ] {
        match counterpart::decode::<Json>(bytes) {
            Err(DecodeError::Syntax(error)) => {
                assert_eq!(
                    (error.at, error.message),
                    (at, message),
                    "{}",
                    String::from_utf8_lossy(bytes)
                );
            }
            other => panic!("{}: {other:?}", String::from_utf8_lossy(bytes)),
        }
    }
}

#[test]
fn every_truncation_is_refused() {
    let text = r#"{"a":[1.5e+3,{"b":"\u00e9\ud83d\ude00"},null],"c":"é"}"#;
    assert!(counterpart::decode::<Json>(text.as_bytes()).is_ok());
    for length in 0..text.len() {
        assert!(counterpart::decode::<Json>(&text.as_bytes()[..length]).is_err(), "{length}");
    }
}

#[test]
fn strings_round_trip() {
    for text in [
        "",
        "plain",
        "\"\\/\u{8}\u{c}\n\r\t",
        "\u{0}\u{1f}\u{7f}",
        "é😀\u{2028}",
        "12345678",
        "1234567\"",
        "12345678\\x",
    ] {
        let written = counterpart::encode(text);
        assert_eq!(counterpart::decode::<String>(&written).as_deref(), Ok(text));
        assert_eq!(serde_json::from_slice::<String>(&written).expect("JSON"), text);
    }
}

#[test]
fn numbers_round_trip() {
    for number in [0.0, -0.0, 1.5, 1e300, -1e-300, f64::MIN_POSITIVE, 0.1, 1e21, 123_456_789.0] {
        let read: f64 = counterpart::decode(&counterpart::encode(&number)).expect("a number");
        assert_eq!(read.to_bits(), number.to_bits());
    }
    assert_eq!(counterpart::encode(&u64::MAX), b"18446744073709551615");
    assert_eq!(counterpart::encode(&i64::MIN), b"-9223372036854775808");
    assert_eq!(counterpart::encode(&f64::NAN), b"null");
}
