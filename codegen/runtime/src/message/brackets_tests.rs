//! Input under the name of a list or an object is read or refused, in a query, a form and a
//! multipart body alike.

use super::fields::{Fields, Sources};
use super::received::Received;
use super::{Format, Kind, Media, Parameter, PartRule};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use std::fmt::Write;

const TEXTS: Kind = Kind::Array(&Kind::Text);
const ITEM: Kind = Kind::Object(&[("a", Kind::Text), ("n", Kind::Whole), ("list", TEXTS)], None);

/// The JSON that the types get, or the first fault.
type Outcome = Result<String, String>;

fn outcome(fields: Fields) -> Outcome {
    fields.faults.first().map(|fault| fault.message.clone()).map_or(Ok(fields.text), Err)
}

fn query(parameters: &'static [Parameter], query: &str) -> Outcome {
    let headers = &http::HeaderMap::new();
    outcome(Fields::read(parameters, &Sources { query, ..Sources::of_headers(headers) }))
}

fn form(fields: &'static [Parameter], text: &str) -> Outcome {
    let media = Media::new("", Format::Form(fields));
    let received = Received::whole(text.to_owned().into(), &media, "a/b")?;
    let Received::Form(form) = &received else { panic!("{received:?}") };
    let json = String::from_utf8_lossy(received.json().unwrap()).into_owned();
    form.faults(None).map_or(Ok(json), |error| Err(error.to_string()))
}

/// Sends a part for each pair of a query.
fn parts(rules: &'static [PartRule], text: &str) -> Outcome {
    let mut body = String::new();
    for (name, value) in text.split('&').filter_map(|pair| pair.split_once('=')) {
        write!(body, "--b\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n")
            .unwrap();
    }
    outcome(super::parts::read(&(body + "--b--").into(), "a/b; boundary=b", rules)?)
}

/// Reads the text in each place and style that a list `c` can have.
fn as_list(text: &str) -> Vec<Outcome> {
    const QUERY: Parameter = Parameter::query("c").optional().kind(TEXTS);
    const FIELD: Parameter = Parameter::field("c");
    vec![
        query(const { &[QUERY] }, text),
        query(const { &[QUERY.flat()] }, text),
        query(const { &[QUERY.pipes()] }, text),
        query(const { &[QUERY.deep()] }, text),
        form(const { &[FIELD.kind(TEXTS)] }, text),
        form(const { &[FIELD.content("application/json").json_kind(&TEXTS)] }, text),
        parts(const { &[PartRule::new("c", Format::text()).repeated()] }, text),
    ]
}

/// Like [`as_list`], for an object.
fn as_object(text: &str) -> Vec<Outcome> {
    const QUERY: Parameter = Parameter::query("c").optional();
    const JSON: Parameter = Parameter::field("c").content("application/json");
    vec![
        query(const { &[QUERY.kind(ITEM)] }, text),
        query(const { &[QUERY.kind(ITEM).flat()] }, text),
        query(const { &[QUERY.kind(ITEM).deep()] }, text),
        query(const { &[QUERY.object(&[], Some(&Kind::Guess))] }, text),
        query(const { &[QUERY.content("application/json")] }, text),
        form(const { &[Parameter::field("c").kind(ITEM)] }, text),
        form(const { &[JSON] }, text),
        form(const { &[JSON.json_kind(&ITEM)] }, text),
        parts(const { &[PartRule::new("c", Format::Json)] }, text),
        parts(const { &[PartRule::new("c", Format::Json).json_kind(&ITEM)] }, text),
    ]
}

#[test]
fn all_places_and_styles_read_brackets_alike() {
    let object = r#"{"a":"x","n":1,"list":["y","z"]}"#;
    for (outcomes, json) in [
        (as_list("c[]=x&c[]=y"), r#"["x","y"]"#),
        (as_list("c[1]=y&c[0]=x"), r#"["x","y"]"#),
        (as_object("c[a]=x&c[n]=1&c[list][]=y&c[list][]=z"), object),
        (as_object("c[a]=x&c[n]=1&c[list][0]=y&c[list][1]=z"), object),
    ] {
        for outcome in outcomes {
            let read = outcome.unwrap();
            assert!(read == format!("[{json}]") || read == format!(r#"{{"c":{json}}}"#), "{read}");
        }
    }
}

#[test]
fn each_value_is_read_or_the_request_is_refused() {
    const STEPS: &[&str] = &["[]", "[0]", "[1]", "[a]", "[list]", "[other]", "[", "[0].a"];
    let mut random = Random::new(seed());
    let mut read = 0;
    for _ in 0..sample_or_all(1_000, 100_000) {
        let values: Vec<String> = (0..=random.below(3)).map(|index| format!("v{index}")).collect();
        let pair = |value: &String| {
            let brackets: String = (0..random.below(3)).map(|_| random.one_of(STEPS)).collect();
            format!("c{brackets}={value}")
        };
        let text = values.iter().map(pair).collect::<Vec<_>>().join("&");

        for json in as_list(&text).into_iter().chain(as_object(&text)).flatten() {
            assert!(values.iter().all(|value| json.contains(value)), "{text} became {json}");
            read += 1;
        }
    }
    assert!(read > 1_000, "{read}");
}

#[test]
fn a_declared_name_wins_and_others_are_ignored() {
    const QUERY: &[Parameter] = &[
        Parameter::query("ids").optional().kind(TEXTS),
        Parameter::query("ids[]").optional().whole(),
        Parameter::query("page").optional().kind(ITEM),
        Parameter::query("page[more]").optional().array(&Kind::Whole),
        Parameter::query("deep").optional().kind(ITEM).deep(),
        Parameter::query("deep[n]").optional(),
        Parameter::query("deep[own]").optional(),
        Parameter::query("title").optional(),
    ];
    for (text, json) in [
        ("ids[]=1&ids%5B0%5D=2", r#"[["2"],1]"#),
        ("page[more][]=1&page[a]=x&n=2", r#"[{"a":"x","n":2},[1]]"#),
        ("list[]=x", r#"[{"list":["x"]}]"#),
        (r#"page={"n":1}"#, r#"[{"n":1}]"#),
        ("deep[n]=1&deep[own]=2", r#"[{"n":1},"1","2"]"#),
        ("title[]=x&n[]=1&idsx[]=1&[]=1&page=", "[]"),
    ] {
        assert_eq!(query(QUERY, text).as_deref(), Ok(json), "{text}");
    }
}

#[test]
fn a_declared_name_wins_among_parts_too() {
    const RULES: &[PartRule] = &[
        PartRule::new("meta", Format::Json),
        PartRule::new("meta[note]", Format::text()),
        PartRule::new("crew", Format::Json).repeated().json_kind(&ITEM),
    ];
    for (text, json) in [
        ("meta[note]=1&meta[n]=2&meta[note2]=x&other[]=1", r#"[{"n":2,"note2":"x"},"1"]"#),
        ("crew[0][a]=1&crew[1][n]=1", r#"[[{"a":"1"},{"n":1}]]"#),
        (r#"crew[1]={"n":1}&crew[0]={}"#, r#"[[{},{"n":1}]]"#),
    ] {
        assert_eq!(parts(RULES, text).as_deref(), Ok(json), "{text}");
    }
}
