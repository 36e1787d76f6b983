//! The check of rules for pages passes right rules, and names the key of each wrong one.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod server;

use std::path::Path;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use counterpart_build::LoadedDocument;
use counterpart_build::config::{Owner, SavedPages};
use counterpart_conform::http::{
    Calls, Check, Client, Document, Format, Options, Outcome, PageCheck, Report,
};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use serde_json::json;

use crate::support::{Reply, listen};
use server::{BeforeFirst, DOCUMENT, Rule, STYLES, Server, Style};

/// The settings with more time than a busy machine needs.
fn options() -> Options {
    Options { time: Duration::from_hours(1), ..Options::default() }
}

/// `name` is that of the test's own file.
fn checks(name: &str, url: &str, (document, rule): (&str, &str), options: Options) -> Vec<Check> {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("pages-{name}.toml"));
    std::fs::write(&file, format!("[[pages]]\n{rule}")).unwrap();
    let files = |_: &Path| Ok(document.as_bytes().to_vec());
    let mut loaded = LoadedDocument::open("openapi.yaml", &files).unwrap();
    SavedPages::new(&Owner::read_file(&file).unwrap()).unwrap().apply(&mut loaded).unwrap();
    let (document, hints) = Document::from_loaded(loaded);

    let client = Client::new(url, Vec::new(), Duration::from_mins(1)).unwrap();
    let mut report = Report::new(Format::Json);
    PageCheck::new(options).hints(hints).check_server(&client, &document, &mut report).unwrap();
    report.checks().to_vec()
}

/// A port at which one server after the other is checked.
struct Bench {
    name: &'static str,
    url: String,
    server: Arc<Mutex<Server>>,
}

impl Bench {
    fn new(name: &'static str) -> Self {
        let server = Arc::new(Mutex::new(Server::plain(Style::Cursor, 0)));
        let shared = Arc::clone(&server);
        Self { name, url: listen(move |request| shared.lock().unwrap().respond(request)), server }
    }

    fn check(&self, server: &Server, rule: &Rule, options: Options) -> Check {
        *self.server.lock().unwrap() = server.clone();
        let keys: Vec<String> =
            rule.iter().map(|(key, value)| format!("{key} = {value}")).collect();
        checks(self.name, &self.url, (DOCUMENT, &keys.join("\n")), options).remove(0)
    }
}

#[test]
fn a_right_rule_passes() {
    let bench = Bench::new("right");
    let mut random = Random::new(seed());
    for style in STYLES.into_iter().cycle().take(sample_or_all(35, 210)) {
        let server = Server::random(style, &mut random);
        let check = bench.check(&server, &server.right_rule(), options());
        assert_eq!(check.outcome, Outcome::Pass, "{server:?}: {}", check.message);
        assert!(check.message.starts_with(&format!("{} items with", server.length)), "{check:?}");
    }
}

/// Changes a right rule, and the server as far as the mistake needs that to do harm. Returns what
/// the report has to advise, or `None` if the style cannot have the mistake.
type Mistake = fn(&mut Server, &mut Rule) -> Option<String>;

fn without_sign(server: &mut Server, rule: &mut Rule) {
    if let Some((key, _)) = server.sign.take() {
        rule.remove(key);
    }
}

const MISTAKES: [Mistake; 9] = [
    |server, rule| {
        rule.insert("first", (1 - server.first).to_string())?;
        Some(format!("set `first = {}`", server.first))
    },
    |server, rule| {
        without_sign(server, rule);
        server.size_cap = server.size_cap.min(5);
        rule.insert("limit", "'size'".to_owned());
        (!server.style.has_cursor()).then(|| "remove `limit`".to_owned())
    },
    |server, rule| {
        without_sign(server, rule);
        rule.insert("total", "'/count'".to_owned());
        server.style.is_numbered().then(|| "remove `total`".to_owned())
    },
    |server, rule| {
        without_sign(server, rule);
        rule.insert("done", "'/more'".to_owned());
        Some("remove `done`".to_owned())
    },
    |server, rule| {
        without_sign(server, rule);
        rule.remove("end")?;
        Some(format!("set `end = \"{}\"`", server.end?))
    },
    |server, rule| {
        without_sign(server, rule);
        server.end = None;
        server.empty_page = Some(server.empty_page.unwrap_or(1).min(1));
        rule.insert("end", "'empty-page'".to_owned());
        server.style.has_cursor().then(|| "remove `end`".to_owned())
    },
    |server, rule| {
        without_sign(server, rule);
        let other = match server.style {
            Style::PageNumber => "'offset'",
            Style::Offset => "'page-number'",
            _ => return None,
        };
        let right = rule.insert("style", other.to_owned())?.replace('\'', "\"");
        Some(format!("set `style = {right}` and `first = {}`", server.first))
    },
    |server, rule| {
        server.empty_page = None;
        rule.insert("items", "'/notes'".to_owned());
        Some("set `items = \"/items\"`".to_owned())
    },
    |server, rule| {
        let (key, wrong) = match server.style {
            Style::Cursor | Style::NextUrl => ("next", "'/previous'"),
            Style::HeaderCursor => ("next-header", "'X-Previous'"),
            Style::LastItem => ("id", "'/rank'"),
            _ => return None,
        };
        server.empty_page = None;
        rule.insert(key, wrong.to_owned());
        Some(format!("check `{key}`"))
    },
];

#[test]
fn each_wrong_rule_fails_with_the_key_to_correct() {
    let bench = Bench::new("wrong");
    let mut random = Random::new(seed());
    for style in STYLES.into_iter().cycle().take(STYLES.len() * sample_or_all(1, 6)) {
        for mistake in MISTAKES {
            let mut server = Server::random(style, &mut random);
            let mut rule = server.right_rule();
            let Some(advice) = mistake(&mut server, &mut rule) else { continue };

            let Check { outcome, message, .. } = bench.check(&server, &rule, options());
            let is_reported = outcome == Outcome::Fail && message.contains(&advice);
            assert!(is_reported, "{server:?} by {rule:?}: {outcome:?}, {message}");
        }
    }
}

#[test]
fn the_server_shows_an_open_first() {
    let bench = Bench::new("open");
    for (first, outcome) in [(0, Outcome::Fail), (1, Outcome::Warn)] {
        let server = Server { first, ..Server::plain(Style::PageNumber, 9) };
        let mut rule = server.right_rule();
        rule.remove("first");
        let check = bench.check(&server, &rule, options());
        assert_eq!(check.outcome, outcome, "{check:?}");
        assert!(check.message.contains(&format!("set `first = {first}`")), "{check:?}");
    }
}

#[test]
fn items_that_are_repeated_with_every_size_are_found() {
    let server = Server {
        first: 1,
        size_cap: 5,
        before_first: BeforeFirst::WholeList,
        ..Server::plain(Style::PageNumber, 9)
    };
    let mut rule = server.right_rule();
    rule.insert("first", "0".to_owned());
    let expected = "with page size 100, 9 items are duplicated, such as 100\nset `first = 1` in \
                    the rule to fix this";
    assert_eq!(Bench::new("whole").check(&server, &rule, options()).message, expected);
}

#[test]
fn a_long_list_is_compared_within_the_limits() {
    let bench = Bench::new("long");
    let server = Server { size_cap: 5, ..Server::plain(Style::Offset, 10_000) };
    let few = Options { requests: 40, ..options() };
    let requests = || bench.server.lock().unwrap().requests;

    let mut rule = server.right_rule();
    let check = bench.check(&server, &rule, few.clone());
    assert!(check.outcome == Outcome::Warn && check.message.contains("only compared"), "{check:?}");
    assert!(requests() <= 40);

    rule.insert("first", "1".to_owned());
    let check = bench.check(&server, &rule, few);
    assert!(check.outcome == Outcome::Fail && check.message.contains("`first = 0`"), "{check:?}");
    assert!(requests() <= 40);

    let check = bench.check(&server, &rule, Options { time: Duration::ZERO, ..options() });
    assert_eq!((check.outcome, requests()), (Outcome::Skip, 0));
}

#[test]
fn a_list_that_keeps_changing_is_no_failure() {
    let mut server = Server::plain(Style::Cursor, 6);
    let url = listen(move |request| {
        server.length += usize::from(request.query("position").is_none());
        server.respond(request)
    });
    let rule = "style = 'cursor'\nparameter = 'position'\nnext = '/next'\nitems = '/items'";
    let check = checks("changing", &url, (DOCUMENT, rule), options()).remove(0);
    assert!(
        check.outcome == Outcome::Warn && check.message.contains("differ between attempts"),
        "{check:?}"
    );
}

/// Serves nine items in pages of at most four, and nothing after the last page.
fn without_empty_page(count: &'static str) -> String {
    listen(move |request| {
        let number = |name| request.query(name).map(|text| text.parse::<usize>().ok());
        let size = number("size").flatten().unwrap().min(4);
        let all: Vec<usize> = (0..9).collect();
        let pages: Vec<&[usize]> = all.chunks(size).collect();
        let page = number("position").unwrap_or(Some(1)).unwrap_or(0);
        let Some(items) = pages.get(page.wrapping_sub(1)) else { return Reply::empty(404) };

        let url = (page < pages.len()).then(|| format!("?position={}&size={size}", page + 1));
        let number = if count == "pages" { pages.len() } else { all.len() };
        Reply::json(200, &json!({ "items": items, "url": url, "next": 9, count: number }))
    })
}

#[test]
fn a_server_without_an_empty_page_shows_the_key_that_ends_its_list() {
    let numbers = "style = 'page-number'\nfirst = 1";
    let with_limit = format!("{numbers}\nlimit = 'size'");
    let with_count = format!("{numbers}\npage-count = '/count'");
    for (count, keys, advice) in [
        ("count", &*with_count, "set `total = \"/count\"` instead of `page-count`"),
        ("count", numbers, "set `total = \"/count\"` in the rule to fix this"),
        ("pages", numbers, "set `page-count = \"/pages\"` in the rule to fix this"),
        ("count", &with_limit, "remove `limit` in the rule to fetch more items"),
        ("count", "style = 'cursor'\nnext = '/url'", "set `style = \"next-url\"` in the rule"),
    ] {
        let rule = format!("parameter = 'position'\nitems = '/items'\n{keys}");
        let url = without_empty_page(count);
        let check = checks("no-empty-page", &url, (DOCUMENT, &rule), options()).remove(0);
        assert!(check.outcome == Outcome::Fail && check.message.contains(advice), "{check:?}");
    }
}

#[test]
fn a_cursor_that_ends_early_is_replaced_by_a_rule_that_the_server_follows() {
    let rule = "style = 'cursor'\nparameter = 'position'\nnext = '/next'\nitems = '/items'";
    let offsets = "`style = \"offset\"`, `parameter = \"offset\"` and `first = 0`";
    let pages = "`style = \"page-number\"`, `parameter = \"page\"` and `first = 0`";
    for (name, length, advice) in [
        ("offset", 5, offsets),
        ("offset", 100_000, offsets),
        ("page", 5, pages),
        // The server ignores this parameter.
        ("skip", 5, "check `next` and `parameter`"),
    ] {
        let parameter = format!("- {{ name: {name}, in: query, schema: {{ type: integer }} }}");
        let document =
            DOCUMENT.replace("- { name: size", &format!("{parameter}\n        - {{ name: size"));
        let url = listen(move |request| {
            let number =
                |name| request.query(name).map_or(0, |text| text.parse::<usize>().unwrap());
            let start = number("offset") + number("page") * number("size");
            let ids = (start..length).take(number("size")).map(|id| json!({ "id": id }));
            Reply::json(200, &json!({ "items": ids.collect::<Vec<_>>() }))
        });
        let few = Options { requests: 100, ..options() };
        let check = checks("early-cursor", &url, (&document, rule), few).remove(0);
        assert!(check.outcome == Outcome::Fail && check.message.contains(advice), "{check:?}");
    }
}

#[test]
fn a_list_without_items_fails_if_another_array_is_filled() {
    let rule = "style = 'cursor'\nparameter = 'position'\nnext = '/next'\nitems = '/items'";
    for (second, advice) in [
        (json!({ "notes": [{ "id": 1 }] }), Some("set `items = \"/notes\"`")),
        (json!({ "items": [], "log": { "rows": [1] } }), Some("set `items = \"/log/rows\"`")),
        (json!({ "items": [], "notes": [], "schemas": ["list"] }), None),
    ] {
        let url = listen(move |request| match request.query("position") {
            None => Reply::json(200, &json!({ "next": 1 })),
            Some(_) => Reply::json(200, &second),
        });
        let check = checks("other-array", &url, (DOCUMENT, rule), options()).remove(0);
        let expected = if advice.is_some() { Outcome::Fail } else { Outcome::Skip };
        assert_eq!(check.outcome, expected, "{check:?}");
        assert!(check.message.contains(advice.unwrap_or("0 items")), "{check:?}");
    }
}

#[test]
fn the_position_and_the_size_can_be_properties_of_a_deep_object() {
    let object = "name: page, style: deepObject, in: query, schema: { type: object, properties: \
                  { number: { type: integer }, size: { type: integer } } }";
    let document = DOCUMENT.replace("name: size, in: query, schema: { type: integer }", object);
    let url = listen(|request| {
        let number = |name: &str| {
            let text = request.query(&format!("page%5B{name}%5D"));
            text.or(request.query(&format!("page[{name}]"))).unwrap().parse::<usize>().unwrap()
        };
        let ids = (0..9).skip(number("number") * number("size")).take(number("size"));
        Reply::json(200, &json!({ "items": ids.map(|id| json!({ "id": id })).collect::<Vec<_>>() }))
    });
    let rule = "style = 'page-number'\nparameter = 'page[number]'\nfirst = 0\nitems = '/items'";
    let check = checks("deep-object", &url, (&document, rule), options()).remove(0);
    assert_eq!(check.message, "9 items with page sizes 3 and 100");
}

#[test]
fn no_request_goes_to_another_server() {
    let requests = Arc::new(Mutex::new(0));
    let received = Arc::clone(&requests);
    let other = listen(move |_| {
        *received.lock().unwrap() += 1;
        Reply::json(200, &json!({ "items": [2] }))
    });
    let target = format!("{other}/v1/list");
    let page = json!({ "items": [1], "url": target });
    let naming = listen(move |_| Reply::json(200, &page));
    let redirecting = listen(move |_| Reply::empty(302).with("Location", &target));

    for (url, style, expected) in [
        (&naming, "next-url", "but the base URL is on"),
        (&naming, "cursor", "check `next` and `parameter`"),
        (&redirecting, "next-url", "was redirected"),
    ] {
        let keys = "parameter = 'position'\nnext = '/url'\nitems = '/items'";
        let rule = format!("style = '{style}'\n{keys}");
        let check = checks("other-server", url, (DOCUMENT, &rule), options()).remove(0);
        assert!(check.message.contains(expected), "{check:?}");
    }
    assert_eq!(*requests.lock().unwrap(), 0);
}

const SEARCH: &str = "
openapi: 3.1.0
info: { title: Search, version: 1.0.0 }
security: [{ key: [] }]
components: { securitySchemes: { key: { type: apiKey, in: query, name: key } } }
paths:
  /{index}/search:
    post:
      parameters: [{ name: index, in: path, required: true, schema: { type: string } }]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                q: { type: string }
                page: { type: object, properties: { offset: { type: integer }, limit: { type: integer, maximum: 4 } } }
      responses:
        '200': { description: A page., content: { application/json: { schema: { type: array, items: { type: integer } } } } }
";

#[test]
fn a_post_needs_permission_and_a_path_its_values() {
    let requests = Arc::new(Mutex::new(Vec::new()));
    let received = Arc::clone(&requests);
    let url = listen(move |request| {
        let body = request.json();
        let number = |name: &str| body["page"][name].as_u64().unwrap();
        received.lock().unwrap().push(format!("{} {}", request.target, body["q"]));
        let end = (number("offset") + number("limit")).min(9);
        Reply::json(200, &json!((number("offset")..end).collect::<Vec<_>>()))
    });
    let rule = "style = 'offset'\nparameter = '/page/offset'\nfirst = 1";
    let run = |calls, values: &[(&str, &str)]| {
        let values = values.iter().map(|(name, value)| ((*name).into(), (*value).into())).collect();
        checks("search", &url, (SEARCH, rule), Options { calls, values, ..options() })
    };
    let values = [("index", "books"), ("q", "cat"), ("key", "s3cret")];

    for (calls, values, advice) in
        [(Calls::Reading, &values[..], "`--all`"), (Calls::All, &[], "`--value index=VALUE`")]
    {
        let checks = run(calls, values);
        assert!(checks[0].message.contains(advice), "{checks:?}");
        assert_eq!([checks[0].outcome, checks[1].outcome], [Outcome::Skip, Outcome::Fail]);
    }
    assert!(requests.lock().unwrap().is_empty());

    let check = run(Calls::All, &values).remove(0);
    let expected =
        "with page size 4, 1 item is missing: 0\nset `first = 0` in the rule to fix this";
    assert_eq!(check.message, expected);
    assert!(check.curl.unwrap().contains("?key=***"));
    let requests = requests.lock().unwrap();
    assert!(requests.iter().all(|one| one == r#"/books/search?key=s3cret "cat""#), "{requests:?}");
}
