//! Values that depart from their schema. `decode` is what servers use, and `decode_tolerantly` what
//! tolerant clients use.
#![allow(missing_docs, unreachable_pub, reason = "what a generator documents")]

use counterpart::{
    Assertion, Base64, Date, DateTime, Decode, Duration, Format, Items, Json, JsonObject, Names,
    Number, Pattern, Text, Time, Unique, Uri, Uuid, decode, decode_tolerantly, encode_to_string,
    object, open_string_enum, tuple, untagged_union,
};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use std::collections::BTreeMap;
use std::net::{Ipv4Addr, Ipv6Addr};
use std::time::SystemTime;

static LOWER: Pattern = Pattern::new("^[a-z]+$", "^[a-z]+$");
static NAMES: Names = Names { max: 1, text: &Text { max: 1, ..Text::ANY }, ..Names::ANY };

open_string_enum! {
    pub enum Kind or Unrecognized {
        Cat = "cat",
    }
}
tuple! {
    pub struct Single, closed {
        pub only: bool = required boolean,
    }
}
object! {
    pub struct Options, closed, members(0, 1) {
        pub a: Option<bool> = optional "a" boolean_if,
        pub b: Option<bool> = optional "b" boolean_if,
    }
}
object! {
    pub struct Cat, closed {
        pub name: String = required "name" text(1, 3),
        pub kind: Option<Kind> = optional "kind" value_if,
        pub lives: Option<i32> = optional "lives" i32_if(0, 9),
    }
}
object! {
    pub struct Dog, closed where [Assertion::DependentRequired(&[("born", &["breed"])])] {
        pub name: String = required "name" text(1, 9),
        pub breed: Option<String> = optional "breed" string_if,
        pub born: Option<DateTime> = optional "born" value_if,
    }
}
untagged_union! {
    pub enum Pet one_of {
        Cat(Cat) = value,
        Dog(Dog) = value,
    }
}
untagged_union! {
    pub enum When any_of {
        Day(Date) = value,
        Link(Uri) = value,
        Instant(DateTime) = value,
    }
}
object! {
    pub struct Record, closed {
        pub text: Option<String> = optional "text" text_if(1, 3),
        pub slug: Option<String> = optional "slug" text_where_if(&Text { pattern: Some(&LOWER), max: 3, ..Text::ANY }),
        pub mail: Option<String> = optional "mail" text_where_if(&Text { format: Some(Format::Email), ..Text::ANY }),
        pub count: Option<u32> = optional "count" u32_multiple_if(2, 8, 2),
        pub ratio: Option<f64> = optional "ratio" f64_where_if(&Number { exclusive_maximum: 1.0, multiple_of: Some("0.5"), ..Number::ANY }),
        pub set: Option<Vec<i64>> = optional "set" with_if(|v| v.items_where(&Items { min: 1, max: 2, unique: Unique::Items })),
        pub map: Option<BTreeMap<String, bool>> = optional "map" with_if(|v| v.map_where(&NAMES, Decode::decode)),
        pub single: Option<Single> = optional "single" value_if,
        pub options: Option<Options> = optional "options" value_if,
        pub free: Option<Json> = optional "free" value_if,
        pub at: Option<DateTime> = optional "at" value_if,
        pub day: Option<Date> = optional "day" value_if,
        pub time: Option<Time> = optional "time" value_if,
        pub span: Option<Duration> = optional "span" value_if,
        pub link: Option<Uri> = optional "link" value_if,
        pub id: Option<Uuid> = optional "id" value_if,
        pub bytes: Option<Base64> = optional "bytes" value_if,
        pub v4: Option<Ipv4Addr> = optional "v4" value_if,
        pub v6: Option<Ipv6Addr> = optional "v6" value_if,
        pub kind: Option<Kind> = optional "kind" value_if,
        pub dog: Option<Dog> = optional "dog" value_if,
        pub pet: Option<Pet> = optional "pet" value_if,
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Verdict {
    Valid,
    /// Tolerated, and written as it was read.
    Kept,
    /// Tolerated, and written like this.
    Becomes(&'static str),
    /// Tolerated, and not written.
    Dropped,
    Refused,
}

use Verdict::{Becomes, Dropped, Kept, Refused, Valid};

const ID: &str = r#""0190c6f0-a2b3-7c4d-8e5f-0123456789ab""#;

/// Values for the properties of `Record`, in their order.
#[rustfmt::skip]
const CASES: &[(&str, &[(&str, Verdict)])] = &[
    ("text", &[(r#""abc""#, Valid), (r#""abcd""#, Kept), (r#""""#, Kept), (r#""a\ud83d""#, Becomes(r#""a�""#)), ("null", Dropped), ("7", Becomes(r#""7""#)), ("true", Refused)]),
    ("slug", &[(r#""a""#, Valid), (r#""A""#, Kept), (r#""abcd""#, Kept)]),
    ("mail", &[(r#""a@b.example""#, Valid), (r#""Ada <a@b>""#, Kept)]),
    ("count", &[("4", Valid), ("0", Kept), ("3", Kept), ("11", Kept), ("-2", Refused), ("2.5", Refused), (r#""4""#, Becomes("4")), (r#""four""#, Refused)]),
    ("ratio", &[("0.5", Valid), ("1", Kept), ("0.25", Kept), ("1e999", Refused)]),
    ("set", &[("[1]", Valid), ("[]", Kept), ("[1,1]", Kept), ("[1,2,3,4,5,1]", Kept), ("null", Dropped), ("[null]", Refused)]),
    ("map", &[(r#"{"a":true}"#, Valid), (r#"{"a":true,"bc":true}"#, Kept), (r#"{"a":null}"#, Becomes("{}")), (r#"{"a":true,"a":true}"#, Becomes(r#"{"a":true}"#)), (r#"{"a":1}"#, Refused)]),
    ("single", &[("[true]", Valid), ("[true,1]", Becomes("[true]")), ("[]", Refused)]),
    ("options", &[("{}", Valid), (r#"{"a":true,"b":true}"#, Kept), (r#"{"c":1}"#, Becomes("{}")), ("null", Dropped), (r#""a""#, Refused), (r#"{"a":true,"a":true}"#, Becomes(r#"{"a":true}"#)), (r#"{"a":true,"a":false}"#, Refused)]),
    ("free", &[("null", Valid), (r#"{"a":null}"#, Valid), (r#"[{"a":[1],"b":2,"a":[1.0]}]"#, Becomes(r#"[{"a":[1],"b":2}]"#)), (r#"{"a":1,"a":2,"a":2}"#, Refused)]),
    ("at", &[(r#""2025-03-01T08:30:00Z""#, Valid), (r#""2025-03-01T08:30:00""#, Kept), ("null", Dropped), (r#""soon""#, Refused)]),
    ("day", &[(r#""2025-03-01""#, Valid), (r#""2025-03-01T00:00:00""#, Kept), (r#""2025-02-30""#, Refused)]),
    ("time", &[(r#""08:30:00Z""#, Valid), (r#""08:30""#, Kept)]),
    ("span", &[(r#""PT1S""#, Valid), (r#""P1Y35D""#, Kept), (r#""-PT0.5S""#, Kept)]),
    ("link", &[(r#""https://a.example""#, Valid), (r#""https://a.example/?f[x]=1""#, Kept), (r#""/ä b""#, Kept), ("null", Dropped)]),
    ("id", &[(ID, Valid), (r#""0190C6F0A2B37C4D8E5F0123456789AB""#, Becomes(ID)), (r#""{0190c6f0-a2b3-7c4d-8e5f-0123456789ab}""#, Becomes(ID)), (r#""7""#, Refused)]),
    ("bytes", &[(r#""+/8=""#, Valid), (r#""-_8""#, Becomes(r#""+/8=""#)), (r#""YWJj\r\nYQ""#, Becomes(r#""YWJjYQ==""#)), (r#""a!""#, Refused)]),
    ("v4", &[(r#""10.0.0.1""#, Valid), (r#""010.000.000.001""#, Becomes(r#""10.0.0.1""#)), (r#""010.0.0.1""#, Refused)]),
    ("v6", &[(r#""::1""#, Valid), (r#""[::1]""#, Becomes(r#""::1""#)), (r#""fe80::1%eth0""#, Refused)]),
    ("kind", &[(r#""cat""#, Valid), (r#""fox""#, Kept)]),
    ("dog", &[(r#"{"name":"a"}"#, Valid), (r#"{"name":"a","born":"2025-03-01T08:30:00Z"}"#, Kept), ("{}", Refused), (r#"{"name":null}"#, Refused)]),
    ("pet", &[(r#"{"name":"a","lives":1}"#, Valid), (r#"{"name":"abcd"}"#, Valid), (r#"{"name":"a"}"#, Kept), (r#"{"name":"abcd","lives":10}"#, Kept), (r#"{"name":"a","lives":1,"lives":1}"#, Becomes(r#"{"name":"a","lives":1}"#)), ("null", Dropped), ("[]", Refused)]),
    ("new", &[("1", Dropped)]),
];

fn check(properties: &[(&str, &str, Verdict)]) {
    let object = |members: Vec<String>| format!("{{{}}}", members.join(","));
    let text =
        object(properties.iter().map(|(name, value, _)| format!(r#""{name}":{value}"#)).collect());
    let strict = decode::<Record>(text.as_bytes());
    let tolerant = decode_tolerantly::<Record>(text.as_bytes());
    assert_eq!(strict.is_ok(), properties.iter().all(|(.., verdict)| *verdict == Valid), "{text}");
    assert_eq!(
        tolerant.is_err(),
        properties.iter().any(|(.., verdict)| *verdict == Refused),
        "{text}"
    );
    let Ok(tolerant) = tolerant else { return };
    let written = properties.iter().filter_map(|(name, value, verdict)| match verdict {
        Valid | Kept => Some(format!(r#""{name}":{value}"#)),
        Becomes(value) => Some(format!(r#""{name}":{value}"#)),
        Dropped | Refused => None,
    });
    assert_eq!(encode_to_string(&tolerant), object(written.collect()), "{text}");
    if let Ok(strict) = strict {
        let variant = |record: &Record| record.pet.as_ref().map(std::mem::discriminant);
        assert!(strict == tolerant && variant(&strict) == variant(&tolerant), "{text}");
    }
}

#[test]
fn servers_refuse_each_value_that_tolerance_admits() {
    for (name, cases) in CASES {
        cases.iter().for_each(|(value, verdict)| check(&[(name, value, *verdict)]));
    }
}

#[test]
fn tolerance_for_one_property_changes_no_other() {
    let mut random = Random::new(seed());
    for _ in 0..sample_or_all(1_000, 100_000) {
        let departures = *random.one(&[0, 10, 50]);
        let mut properties = Vec::new();
        for (name, cases) in CASES {
            let (value, verdict) = *random.one(cases);
            if verdict == Valid || random.percent(departures) {
                properties.push((*name, value, verdict));
            }
        }
        check(&properties);
    }
}

#[test]
fn a_union_has_the_exact_variant_or_else_the_closest() {
    for (text, is_cat) in [
        (r#"{"name":"abcd"}"#, false),
        (r#"{"name":"abcd","new":1}"#, false),
        (r#"{"name":"abcd","lives":null}"#, true),
        (r#"{"name":"a","breed":null}"#, false),
        (r#"{"name":"a","born":"2025-03-01 08:30"}"#, false),
        (r#"{"name":"a","kind":"cat","new":1}"#, true),
    ] {
        let pet: Pet = decode_tolerantly(text.as_bytes()).expect(text);
        assert_eq!(matches!(pet, Pet::Cat(_)), is_cat, "{text}");
    }
    assert!(matches!(tolerantly("2025-03-01"), Some(When::Day(_))));
    assert!(matches!(tolerantly("2025-03-01T08:30:00"), Some(When::Instant(_))));
    assert!(matches!(tolerantly("/a"), Some(When::Link(_))));
}

#[test]
fn a_missing_property_that_may_be_null_is_null() {
    object! {
        pub struct Note, open {
            pub text: Option<String> = required "text" string_or_null,
        }
    }
    assert!(decode::<Note>(b"{}").is_err());
    assert_eq!(decode_tolerantly(b"{}"), Ok(Note { text: None }));
}

#[test]
fn null_is_an_empty_collection_where_a_value_is_required() {
    object! {
        pub struct Queue, open {
            pub jobs: Vec<Vec<i64>> = required "jobs" items(0, 9),
            pub set: Vec<String> = required "set" with(|v| v.items_where(&Items { min: 1, max: 2, unique: Unique::Items })),
            pub limits: BTreeMap<String, i64> = required "limits" map,
            pub labels: JsonObject = required "labels" value,
            pub key: Base64 = required "key" value,
        }
    }
    for (jobs, expected) in [("null", "[]"), ("[null,[1]]", "[[],[1]]")] {
        let text =
            format!(r#"{{"set":null,"jobs":{jobs},"limits":null,"labels":null,"key":null}}"#);
        let queue: Queue = decode_tolerantly(text.as_bytes()).expect("each null is tolerated");
        assert_eq!(
            encode_to_string(&queue),
            format!(r#"{{"jobs":{expected},"set":[],"limits":{{}},"labels":{{}},"key":""}}"#)
        );
        assert!(decode::<Queue>(text.as_bytes()).is_err());
    }
    assert_eq!(decode_tolerantly(b"null"), Ok(Vec::<i64>::new()));
    assert_eq!(decode_tolerantly(b"null"), Ok(None::<Vec<i64>>));
}

#[test]
fn broken_characters_are_replaced() {
    let cases: [(&[u8], &str); 6] = [
        (br#""hot \ud83d""#, "hot \u{fffd}"),
        (br#""\ude00\ud83d!""#, "\u{fffd}\u{fffd}!"),
        (br#""\ud83d\ud83d\ude00""#, "\u{fffd}\u{1f600}"),
        (br#""\\ud83d \uD83D\n""#, "\\ud83d \u{fffd}\n"),
        (b"\"hot \xF0\x9F\x94\"", "hot \u{fffd}"),
        (b"\xEF\xBB\xBF\"\\ud83d\"", "\u{fffd}"),
    ];
    for (text, expected) in cases {
        assert_eq!(decode_tolerantly::<String>(text).as_deref(), Ok(expected));
        let free: Json = decode_tolerantly(text).expect(expected);
        assert_eq!(free.as_str().as_deref(), Some(expected));
        assert!(decode::<String>(text).is_err(), "{expected}");
    }
    for text in [r#""\ud83"#, r#""\ud83d"#, r#""\ud83d\x""#, "\\"] {
        assert!(decode_tolerantly::<String>(text.as_bytes()).is_err(), "{text}");
    }
}

/// Parses only the notation of RFC 3339, as `chrono::NaiveDate` does.
#[derive(Clone)]
pub struct Day(Date);

impl std::str::FromStr for Day {
    type Err = counterpart::Invalid;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        text.parse().map(Self)
    }
}

impl std::fmt::Display for Day {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.0.as_str())
    }
}

#[test]
fn a_type_of_the_user_gets_the_date_of_a_timestamp() {
    object! {
        pub struct Days, open {
            pub date: Option<Day> as Option<counterpart::own::AsString> = optional "date" with_if(|v| v.parsed(|v| v.with::<Date>(Decode::decode))),
            pub text: Option<Day> as Option<counterpart::own::AsString> = optional "text" with_if(|v| v.parsed(|v| v.text(0, 99))),
        }
    }
    for sent in ["2025-03-01T00:00:00", "2025-03-01T00:30:00+01:00", "20250301"] {
        let text = format!(r#"{{"date":"{sent}"}}"#);
        let days: Days = decode_tolerantly(text.as_bytes()).expect(sent);
        assert_eq!(encode_to_string(&days), r#"{"date":"2025-03-01"}"#);
        assert!(decode::<Days>(text.as_bytes()).is_err(), "{sent}");
        // Without `format: date`, the time could matter.
        assert!(
            decode_tolerantly::<Days>(text.replace("date", "text").as_bytes()).is_err(),
            "{sent}"
        );
    }
}

fn tolerantly<T: Decode>(text: &str) -> Option<T> {
    decode_tolerantly(encode_to_string(text).as_bytes()).ok()
}

#[test]
fn timestamps_in_other_notations() {
    for (text, instant, has_offset) in [
        ("2025-03-01T08:30:00+01:00", "2025-03-01T07:30:00Z", true),
        ("2025-03-01T08:30:00.123456", "2025-03-01T08:30:00.123456Z", false),
        ("2025-03-01 08:30", "2025-03-01T08:30:00Z", false),
        ("2025-03-01", "2025-03-01T00:00:00Z", false),
        ("2025-03-01 08:30:00,5-03", "2025-03-01T11:30:00.5Z", true),
        ("2025-03-01T00:30:00.000+0130", "2025-02-28T23:00:00Z", true),
        ("2025-03-01T08:30+01:00[Europe/Berlin]", "2025-03-01T07:30:00Z", true),
        ("2025-03-01 08:30:00 +0100 CET", "2025-03-01T07:30:00Z", true),
        ("2025-03-01 08:30:00 UTC", "2025-03-01T08:30:00Z", true),
        ("20250301T083000Z", "2025-03-01T08:30:00Z", true),
        ("Sat, 01 Mar 2025 08:30:00 GMT", "2025-03-01T08:30:00Z", true),
        ("1 Mar 2025 08:30:00 -0100", "2025-03-01T09:30:00Z", true),
    ] {
        let time: DateTime = tolerantly(text).expect(text);
        let day: Date = tolerantly(text).expect(text);
        let converted = DateTime::try_from(SystemTime::from(&time)).expect(text);
        assert_eq!(
            (time.as_str(), converted.as_str(), time.has_offset()),
            (text, instant, has_offset)
        );
        assert_eq!((day.as_str(), day.parts()), (text, (2025, 3, 1)));
    }
    let clocks = [
        "08:30:00 PM",
        "08:30:00 CET",
        "08:30:00[Europe/Berlin]",
        "08:30 GMT +0100",
        "08:30.5",
        "25:00",
        "1:2:33",
    ];
    let others =
        ["", "0000-00-00 00:00:00", "1701011230", "03/01/2025", "2025-03-0ä", "２０２５-03-01"]
            .map(str::to_owned);
    for text in clocks.map(|clock| format!("2025-03-01 {clock}")).into_iter().chain(others) {
        assert_eq!(tolerantly::<DateTime>(&text), None, "{text}");
    }
}

#[test]
fn durations_in_other_notations() {
    for (text, milliseconds) in [
        ("PT0.5S", Some(500)),
        ("PT1H2,25S", Some(3_602_250)),
        ("P1W1D", Some(691_200_000)),
        ("P0Y0M0.5D", Some(43_200_000)),
        ("pt1m", Some(60_000)),
        ("00:30:00", Some(1_800_000)),
        ("1.02:03:04.5000000", Some(93_784_500)),
        ("P1Y35D", None),
        ("-PT1S", None),
        ("PT-1S", None),
        ("PT1M1H", None),
        ("P18446744073709551615W", None),
        ("P", None),
        ("soon", None),
    ] {
        let duration: Duration = tolerantly(text).expect(text);
        assert_eq!(
            (duration.as_str(), duration.to_std()),
            (text, milliseconds.map(std::time::Duration::from_millis))
        );
    }
}
