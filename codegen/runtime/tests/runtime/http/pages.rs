//! A list has every item or ends with an error, whatever a server sends in place of a page.

use counterpart::client::{
    ListStart, ListWalk, PageError, PageErrorKind, PageInput, Paging, Tolerance,
};
use counterpart::message::RequestSpec;
use counterpart_test_support::random::{Random, sample_or_all, seed};
use serde_json::{Value, json};

static SPEC: RequestSpec =
    RequestSpec { name: "", method: "GET", path: "/", rivals: &[], security: &[], fields: &[] };
const DECLARED: &[&str] = &[
    "data", "errors", "next", "more", "done", "total", "code", "status", "success", "error",
    "facets",
];
const POSITION: PageInput = PageInput::Query("at");

/// The number of items that a rule takes from these responses.
fn read(rule: Paging, pages: &[Value]) -> Result<usize, PageError> {
    let start = ListStart {
        spec: &SPEC,
        base: None,
        path: "/".to_owned(),
        parameters: String::new(),
        constants: String::new(),
        body: None,
        properties: Some(DECLARED),
        tolerance: Tolerance::Strict,
    };
    let mut walk = ListWalk::new(rule, start);
    let mut pages = pages.iter();
    let mut count = 0;
    while walk.next_request()?.is_some() {
        let response = http::Response::new(pages.next().unwrap().to_string().into());
        count += walk.receive(&response)?.map_or(0, |items| items.len());
    }
    Ok(count)
}

fn by_cursor() -> Paging {
    Paging::cursor(POSITION, &["next"]).items(&["data"])
}

#[test]
fn a_failure_never_ends_a_list_and_an_empty_page_does() {
    let mut random = Random::new(seed());
    for _ in 0..sample_or_all(500, 20_000) {
        let styles =
            [by_cursor(), Paging::pages_from(POSITION, 1), Paging::offsets_from(POSITION, 0)];
        let style = random.below(styles.len());
        let rule = styles[style].clone().items(&["data"]);
        let rules = [rule.clone(), rule.clone().more(&["more"]), rule.done(&["done"])];
        let sign = random.below(rules.len());

        let length = random.below(4);
        let page = |at: usize| json!({ "data": [2 * at, 2 * at + 1], "next": at + 1, "more": true, "done": false });
        let mut failures = vec![
            json!({ "success": false, "data": [] }),
            json!({ "error": "busy", "data": [], "more": false, "done": true }),
            json!({ "errors": [{}], "data": null }),
            json!({ "message": "busy" }),
            json!({ "code": 0, "rows": [1] }),
            json!({ "code": 429, "msg": "busy" }),
            json!({ "statusCode": 503, "data": [] }),
            json!({ "code": "500", "data": null }),
            json!({ "status": "FAILED", "more": false, "done": true }),
        ];
        let mut ends = vec![
            json!({ "data": [] }),
            json!({ "data": [], "success": true, "error": null, "errors": [], "rows": [1] }),
            json!({ "more": false, "done": true, "facets": [1], "_links": [1] }),
        ];
        let is_announced = sign > 0 && length > 0;
        let is_promised = is_announced || (style == 0 && length > 0);
        let group = if is_promised { &mut failures } else { &mut ends };
        group.push(json!({ "status": "fail", "data": [] }));
        let group = if is_announced || style == 0 { &mut failures } else { &mut ends };
        group.push(json!({ "code": 404, "data": [] }));
        let bare = [json!({}), json!({ "code": 0, "msg": "ok" })];
        let group = if is_announced { &mut failures } else { &mut ends };
        group.extend(bare);

        let fails = random.percent(50);
        let last = random.one(if fails { &failures[..] } else { &ends[..] }).clone();
        let pages: Vec<Value> = (0..length).map(page).chain([last]).collect();
        let expected = if fails { Err(PageErrorKind::NotAPage) } else { Ok(2 * length) };
        let outcome = read(rules[sign].clone(), &pages).map_err(|error| error.kind());
        assert_eq!(outcome, expected, "{:?} reads {pages:?}", rules[sign]);
    }
}

#[test]
fn a_page_with_items_shows_which_code_is_a_success() {
    for (usual, last, is_page) in [
        (json!(1), json!({ "code": 1 }), true),
        (json!("OK"), json!({ "code": "OK", "data": [] }), true),
        (json!(200), json!({ "code": 204 }), true),
        (json!(0), json!({}), true),
        (json!(1), json!({}), false),
        (json!(1), json!({ "code": 0, "msg": "busy", "data": [] }), false),
        (json!(0), json!({ "code": 7, "data": [] }), false),
        (json!("OK"), json!({ "code": "THROTTLED" }), false),
    ] {
        let pages = [json!({ "code": usual, "data": [1], "next": 1 }), last];
        let expected = if is_page { Ok(1) } else { Err(PageErrorKind::NotAPage) };
        assert_eq!(read(by_cursor(), &pages).map_err(|error| error.kind()), expected, "{pages:?}");
    }
}

/// Returns true if the responses make a complete list, and false if one of them is no page.
fn is_list(rule: Paging, pages: &[Value]) -> bool {
    read(rule, pages).inspect_err(|error| assert_eq!(error.kind(), PageErrorKind::NotAPage)).is_ok()
}

#[test]
fn a_first_page_fails_by_its_code_or_status() {
    let rule = || by_cursor().items(&["data", "list"]);
    for (page, is_page) in [
        (json!({ "code": 500, "msg": "down", "data": {} }), false),
        (json!({ "code": "500", "msg": "down" }), false),
        (json!({ "code": 400, "data": null }), false),
        (json!({ "errcode": 599, "data": { "list": [] } }), false),
        (json!({ "code": "-1", "data": {} }), false),
        (json!({ "code": 1, "status": "503" }), false),
        (json!({ "Code": "403", "Message": "denied", "data": {} }), false),
        (json!({ "StatusCode": 500, "data": null }), false),
        (json!({ "status": "Error" }), false),
        (json!({ "status": "fail", "data": {} }), false),
        (json!({ "status": "FAILURE", "data": { "list": null } }), false),
        (json!({ "status": "failed", "data": { "list": [] } }), true),
        (json!({ "status": "OK" }), true),
        (json!({ "code": 7, "msg": "denied" }), false),
        (json!({ "code": 1, "data": {} }), false),
        (json!({ "code": "20000" }), false),
        (json!({ "code": 1, "data": { "list": [] } }), true),
        (json!({ "code": 600, "data": { "list": [] } }), true),
        (json!({ "data": { "success": false, "list": [] } }), false),
        (json!({ "code": "00501", "data": { "list": [] } }), true),
        (json!({ "code": "+420", "data": { "list": [] } }), true),
        (json!({ "Code": "200", "data": {} }), true),
        (json!({ "code": 0, "data": { "code": 500 } }), true),
        (json!({ "code": 500, "data": { "list": [1] } }), true),
    ] {
        assert_eq!(is_list(rule(), std::slice::from_ref(&page)), is_page, "{page}");
    }

    let error = read(rule(), &[json!({ "code": 500, "data": {} })]).unwrap_err();
    assert!(error.to_string().ends_with("reports a failure in `code`: 500"), "{error}");
    assert!(is_list(by_cursor().total(&["code"]), &[json!({ "code": -1 })]));
}

#[test]
fn a_rule_can_name_the_code_of_a_success() {
    let error = read(by_cursor(), &[json!({ "code": 1000 })]).unwrap_err();
    assert!(error.to_string().contains("set `success-code`"), "{error}");

    for (code, is_page) in [(json!(1000), true), (json!("1000"), true), (json!(1001), false)] {
        let page = json!({ "code": code });
        assert_eq!(is_list(by_cursor().success_code("1000"), &[page]), is_page, "{code}");
    }
}

#[test]
fn the_value_of_the_previous_page_is_no_failure() {
    for (name, previous, last, is_page) in [
        ("status", json!("OK"), json!("FAILED"), false),
        ("status", json!("failed"), json!("error"), false),
        ("status", json!("running"), json!("finished"), true),
        ("status", json!("FAILED"), json!("FAILED"), true),
        ("status", json!("error"), json!("error"), true),
        ("code", json!(-1), json!(-1), true),
        ("code", json!("500"), json!("500"), true),
    ] {
        let pages = [json!({ name: previous, "data": [1], "next": 1 }), json!({ name: last })];
        assert_eq!(is_list(by_cursor(), &pages), is_page, "{pages:?}");
    }
}

#[test]
fn a_refused_position_only_ends_a_list_if_it_may_be_beyond_the_end() {
    let rules = [
        Paging::pages_from(POSITION, 1),
        Paging::offsets_from(POSITION, 0),
        Paging::last_item(POSITION),
    ];
    for rule in rules.map(|rule| rule.items(&["data"])) {
        for (last, ends_at_start, ends_later) in [
            (json!({ "code": 404 }), true, true),
            (json!({ "status": "416" }), true, true),
            (json!({ "Code": 404, "data": [] }), true, true),
            (json!({ "code": 404, "status": "failed" }), true, true),
            (json!({ "code": "400" }), false, true),
            (json!({ "status": "fail" }), false, true),
            (json!({ "status": "failed" }), false, false),
            (json!({ "code": 500, "status": "fail" }), false, false),
            (json!({ "code": 404, "status": "error" }), false, false),
            (json!({ "code": 400, "status": "error", "data": [] }), false, false),
            (json!({ "code": 404, "errcode": -1 }), false, false),
        ] {
            let pages = [json!({ "data": [1] }), last];
            let ends = [&pages[1..], &pages].map(|pages| is_list(rule.clone(), pages));
            assert_eq!(ends, [ends_at_start, ends_later], "{rule:?} reads {pages:?}");
        }
    }
}

#[test]
fn an_array_that_accompanied_the_items_does_not_replace_them() {
    let pages = [
        json!({ "data": [1], "hints": [1], "next": 1 }),
        json!({ "data": [2], "hints": [], "next": 2 }),
        json!({ "code": 0, "hints": [2] }),
    ];
    assert_eq!(read(by_cursor(), &pages).unwrap(), 2);

    let pages =
        [json!({ "data": [1], "more": true, "next": 1 }), json!({ "more": false, "hints": [1] })];
    assert_eq!(read(by_cursor().more(&["more"]), &pages).unwrap(), 1);
}

#[test]
fn a_list_of_errors_is_no_failure() {
    let rule = by_cursor().items(&["errors", "rows"]);
    assert_eq!(read(rule, &[json!({ "errors": { "rows": [] } })]).unwrap(), 0);
}

#[test]
fn a_repeated_cursor_that_is_a_url_is_named() {
    let page = json!({ "data": [1], "next": "https://api.example/?at=2" });
    let error = read(by_cursor(), &[page.clone(), page]).unwrap_err();
    assert!(error.to_string().contains(r#"set `style = "next-url"`"#), "{error}");
}
