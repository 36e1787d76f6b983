//! Every way to read a list agrees with a loop of ordinary calls, whether its pages are valid,
//! repairable or invalid.

use super::client::Client;
use counterpart::client::{
    Error, ListItems, PageError, PageErrorKind, PageInput, Paging, Transport, TransportFuture,
};
use counterpart::{Body, Decode, Json, call, object, problems, request, responses};
use fastrand::Rng;
use std::sync::{Arc, Mutex};

object! {
    pub struct Item, open {
        pub id: i64 = required "id" i64(0, 1000),
        pub name: String = required "name" string,
        pub extra: Option<Json> = optional "extra" value_if,
    }
}

object! {
    pub struct Listing, open {
        pub items: Option<Vec<Item>> = optional "items" items_if(0, usize::MAX),
        pub next: Option<Json> = optional "next" value_if,
        pub more: Option<bool> = optional "more" boolean_if,
        pub total: Option<i64> = optional "total" i64_if(0, 1000),
    }
}

request! {
    pub struct ListRequest: GET "/items" {
        pub at: Option<String> = query("at") => optional string,
    }
}

responses! {
    pub enum ListResponse {
        200 Ok(Listing) = json("application/json") => value,
    }
    inner Ok(0: Listing);
}

pub enum ListError {}

problems! {
    impl for ListError {}
}

call! {
    pub struct ListCall for Client: ListRequest => ListResponse | ListError {}
    output Listing = ListResponse::into_inner;
}

/// Stands for a byte that isn't UTF-8.
const BROKEN: char = '~';

/// Sends its pages in order and then empty ones, and records each query.
#[derive(Clone)]
struct Script {
    pages: Vec<String>,
    queries: Arc<Mutex<Vec<String>>>,
}

impl Transport for Script {
    fn send(&self, request: http::Request<Body>) -> TransportFuture<'_> {
        let mut queries = self.queries.lock().unwrap();
        let page = self.pages.get(queries.len()).map_or(r#"{"items":[]}"#, String::as_str);
        queries.push(request.uri().query().unwrap_or_default().to_owned());

        let bytes = page.bytes().map(|byte| if char::from(byte) == BROKEN { 0xff } else { byte });
        let response = http::Response::builder().header("content-type", "application/json");
        let response = response.body(bytes.collect::<Vec<u8>>().into()).unwrap();
        Box::pin(async { Ok(response) })
    }
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Rule {
    Cursor,
    Flag,
    Total,
}

impl Rule {
    fn paging(self) -> Paging {
        let at = PageInput::Query("at");
        let paging = match self {
            Self::Cursor => Paging::cursor(at, &["next"]),
            Self::Flag => Paging::pages_from(at, 1).more(&["more"]),
            Self::Total => Paging::pages_from(at, 1).total(&["total"]),
        };
        paging.items(&["items"])
    }
}

#[derive(Debug, Clone, Copy)]
enum Reading {
    Calls,
    /// What generated code calls if the items are in a plain field.
    DecodedItems,
    /// What it calls otherwise.
    Items,
    DecodedPages,
    Pages,
}

#[derive(Debug)]
struct Scenario {
    rule: Rule,
    is_tolerant: bool,
    decoded_limit: usize,
    pages: Vec<String>,
}

#[derive(Debug, Default, PartialEq)]
struct Outcome {
    items: Vec<(i64, String, Option<Json>)>,
    error: Option<String>,
    page_error: Option<PageErrorKind>,
    queries: Vec<String>,
}

impl Outcome {
    fn add(&mut self, items: Result<Vec<Item>, Error<ListError>>) {
        match items {
            Ok(items) => self.items.extend(items.into_iter().map(|it| (it.id, it.name, it.extra))),
            Err(error) => {
                self.page_error = error.page_error().map(PageError::kind);
                self.error = Some(error.to_string());
            }
        }
    }

    async fn add_all(&mut self, mut items: ListItems<Item, ListError>) {
        while let Some(item) = items.next().await {
            self.add(item.map(|item| vec![item]));
        }
    }
}

impl Scenario {
    async fn read(&self, reading: Reading) -> Outcome {
        let script = Script { pages: self.pages.clone(), queries: Arc::default() };
        let client = Client::new(script.clone()).with_decoded_limit(self.decoded_limit);
        let client = if self.is_tolerant { client.tolerant() } else { client };
        let call = client.call(ListRequest { at: None }).0;
        let paging = self.rule.paging();

        let mut outcome = Outcome::default();
        match reading {
            Reading::Calls => self.call_in_a_loop(&client, &mut outcome).await,
            Reading::DecodedItems => {
                let items = call.into_items_at(paging, Item::decode, |page| page.items.as_mut());
                outcome.add_all(items).await;
            }
            Reading::Items => outcome.add_all(call.into_items(paging, Item::decode)).await,
            Reading::Pages | Reading::DecodedPages => {
                let mut pages = if matches!(reading, Reading::Pages) {
                    call.into_pages(paging, Item::decode)
                } else {
                    call.into_pages_at(
                        paging,
                        Item::decode,
                        |ListResponse::Ok(page)| page.items.as_ref(),
                        |ListResponse::Ok(page)| page.items.as_mut(),
                    )
                };
                while let Some(page) = pages.next().await {
                    outcome.add(page.map(counterpart::client::Page::into_items));
                }
            }
        }

        // A pager may ask for one more page, to make sure that a total is right.
        outcome.queries.clone_from(&script.queries.lock().unwrap());
        outcome.queries.truncate(self.pages.len());
        outcome
    }

    async fn call_in_a_loop(&self, client: &Client, outcome: &mut Outcome) {
        let mut cursor = None;
        for number in 1.. {
            let at = if self.rule == Rule::Cursor { cursor } else { Some(number.to_string()) };
            let page = match client.call(ListRequest { at }).await {
                Ok(page) => page,
                Err(error) => return outcome.add(Err(error)),
            };
            outcome.add(Ok(page.items.unwrap_or_default()));

            cursor = page.next.map(|next| {
                counterpart::decode(next.as_raw().as_bytes())
                    .unwrap_or_else(|_| next.as_raw().to_owned())
            });
            let has_more = match self.rule {
                Rule::Cursor => cursor.is_some(),
                Rule::Flag => page.more == Some(true),
                Rule::Total => page.total > i64::try_from(outcome.items.len()).ok(),
            };
            if !has_more {
                return;
            }
        }
    }

    fn random(rng: &mut Rng) -> Self {
        let count = rng.usize(1..=4);
        Self {
            rule: rng.choice([Rule::Cursor, Rule::Flag, Rule::Total]).unwrap(),
            is_tolerant: rng.u8(..4) != 0,
            decoded_limit: if rng.u8(..10) == 0 { 100 } else { 1 << 20 },
            pages: (0..count).map(|index| random_page(rng, index, count)).collect(),
        }
    }
}

/// Usually returns the first text, which is valid. The others are repairable or invalid.
fn spelling(rng: &mut Rng, texts: &[&str], value: &str) -> String {
    let index = if rng.u8(..10) == 0 { rng.usize(..texts.len()) } else { 0 };
    texts[index].replace('#', value)
}

fn random_page(rng: &mut Rng, index: usize, count: usize) -> String {
    const ITEMS: [&str; 11] = [
        r#"{"id": #, "name": "a\n"}"#,
        r#"{"id": #, "name": "a", "extra": {"b": [1, 2]}}"#,
        r#"{"id": #, "name": "a~"}"#,
        r#"{"id": #, "name": "a\ud800"}"#,
        r#"{"id": #, "name": "a", "name": "a"}"#,
        r#"{"id": #, "name": "a", "extra": {"b": 1, "b": 1}}"#,
        r##"{"id": "#", "name": 7}"##,
        r#"{"id": 500#, "name": "a", "extra": null}"#,
        r#"{"id": #, "name": "a", "name": "b"}"#,
        r#"{"id": #}"#,
        r#"{"id": #, "name": "a""#,
    ];
    const CURSORS: [&str; 7] = [
        r#""next": "c#""#,
        r#""next": {"id":#}"#,
        r#""next": "c#~""#,
        r#""next": "c#\udc00""#,
        r#""next": "c#", "next": "c#""#,
        r#""next": {"id":#,"id":#}"#,
        r#""next": "c#", "next": "d""#,
    ];
    const FLAGS: [&str; 3] = [r#""more": #"#, r#""more": #, "more": #"#, r#""more": [#]"#];
    const TOTALS: [&str; 4] =
        [r#""total": #"#, r##""total": "#""##, r#""total": #, "total": #"#, r#""total": "many""#];
    const ARRAYS: [&str; 3] =
        [r#""items": [#]"#, r#""items": [#], "items": [#]"#, r#""items": {"list": [#]}"#];
    const PAGES: [&str; 5] =
        ["{#}", "\u{feff}{#}", r#"{"note": "~", #}"#, r#"{"a": 1, "a": 2, #}"#, "{#"];

    let has_more = index + 1 < count;
    let items = [2 * index, 2 * index + 1].map(|id| spelling(rng, &ITEMS, &id.to_string()));
    let mut properties = vec![
        spelling(rng, &ARRAYS, &items.join(", ")),
        spelling(rng, &FLAGS, &has_more.to_string()),
        spelling(rng, &TOTALS, &(2 * count).to_string()),
    ];
    properties.extend(has_more.then(|| spelling(rng, &CURSORS, &index.to_string())));
    rng.shuffle(&mut properties);
    spelling(rng, &PAGES, &properties.join(",\n"))
}

const PAGERS: [Reading; 4] =
    [Reading::DecodedItems, Reading::Items, Reading::DecodedPages, Reading::Pages];

#[tokio::test]
async fn pagers_agree_with_a_loop_of_calls() {
    let (mut repaired, mut failed) = (0, 0);
    for seed in 0..1000 {
        let scenario = Scenario::random(&mut Rng::with_seed(seed));
        let expected = scenario.read(Reading::Calls).await;
        for reading in PAGERS {
            let outcome = scenario.read(reading).await;
            assert_eq!(outcome, expected, "{reading:?} with seed {seed}: {scenario:?}");
        }

        let strict = Scenario { is_tolerant: false, ..scenario }.read(Reading::Calls).await;
        repaired += u32::from(expected.error.is_none() && strict.error.is_some());
        failed += u32::from(expected.error.is_some());
    }
    assert!(repaired > 100 && (100..700).contains(&failed), "{repaired} and {failed}");
}

/// Asserts that a tolerant client's list ends with this error after one item.
async fn assert_stops(rule: Rule, pages: [&str; 2], expected: PageErrorKind) {
    let pages = pages.map(str::to_owned).into();
    let scenario = Scenario { rule, is_tolerant: true, decoded_limit: 1 << 20, pages };
    for reading in PAGERS {
        let outcome = scenario.read(reading).await;
        assert_eq!((outcome.items.len(), outcome.page_error), (1, Some(expected)), "{outcome:?}");
    }
}

#[tokio::test]
async fn a_repeated_page_is_noticed_if_only_one_copy_needs_repair() {
    let valid = r#"{"items": [{"id": 1, "name": "a"}], "more": true}"#;
    for flaw in [r#""note": "~""#, r#""more": true"#] {
        let repairable = valid.replacen('{', &format!("{{{flaw}, "), 1);
        assert_stops(Rule::Flag, [valid, &repairable], PageErrorKind::Repeated).await;
    }
}

#[tokio::test]
async fn a_repeated_page_is_noticed_despite_other_white_space() {
    let first = r#"{"items": [{"id": 1, "name": "a", "extra": [{}, 2]}], "more": true}"#;
    assert_stops(Rule::Flag, [first, &first.replace(' ', "")], PageErrorKind::Repeated).await;
}

#[tokio::test]
async fn items_with_similar_tokens_are_not_repetitions() {
    let extras = [r#""a b""#, r#""ab""#, "[[1],2]", "[[1,2]]", "[1,23]", "[12,3]", "[]", "{}"];
    let page =
        |extra| format!(r#"{{"items":[{{"id":1,"name":"a","extra":{extra}}}],"more":true}}"#);
    let pages = extras.map(page).into();
    let scenario = Scenario { rule: Rule::Flag, is_tolerant: true, decoded_limit: 1 << 20, pages };
    let outcome = scenario.read(Reading::Items).await;
    assert_eq!((outcome.items.len(), outcome.error), (extras.len(), None));
}

#[tokio::test]
async fn a_pager_judges_a_page_without_declared_properties_itself() {
    let first = r#"{"items": [{"id": 1, "name": "a"}], "next": "c"}"#;
    assert_stops(Rule::Cursor, [first, r#"{"error": "down"}"#], PageErrorKind::NotAPage).await;
}

#[tokio::test]
async fn a_repairable_page_does_not_hide_an_undeclared_list() {
    let first = r#"{"items": [{"id": 1, "name": "a"}], "next": "c"}"#;
    let second = r#"{"total": 2, "total": 2, "rows": [{"id": 2}]}"#;
    assert_stops(Rule::Cursor, [first, second], PageErrorKind::NotAPage).await;
}
