//! Every style against seeded servers that count from 0 or 1, cap the size, page in another way
//! without the parameter, send empty pages, end with a cursor, and fail with the status 200.
//!
//! The rules vary with each case, so the pagers come from the runtime, as in generated code.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use axum::http::{Request, Response};
use counterpart::Body;
use counterpart::client::{Client, PageInput, Paging, PendingCall, Transport, TransportFuture};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use serde_json::json;

use super::strict::operations::ModelRequest;

const POSITION: PageInput = PageInput::Query("position");
/// The item with the index 0. The others follow it.
const FIRST_ITEM: usize = 100;
const FAILURES: &[&str] = &[
    r#"{"error":"try again"}"#,
    r#"{"message":"try again","code":503}"#,
    r#"{"kind":"list","errors":[{"code":503}]}"#,
    r#"{"items":null,"ok":false}"#,
    r#""try again""#,
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Style {
    Cursor,
    HeaderCursor,
    Link,
    NextUrl,
    HeaderUrl,
    LastItem,
    PageNumber,
    Offset,
}

impl Style {
    /// Returns true if the response names the next position.
    fn has_cursor(self) -> bool {
        !matches!(self, Self::LastItem | Self::PageNumber | Self::Offset)
    }
}

/// The end of a list with cursors or URLs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum End {
    NoCursor,
    /// Every page has a new cursor.
    EmptyPage,
    /// The page after the last one has its own cursor.
    RepeatedCursor,
}

/// What the responses tell about the end of the list. The rule reads all of it.
#[derive(Debug, Clone, Copy)]
struct Signs {
    more: bool,
    total: bool,
    page_count: bool,
}

#[derive(Debug)]
struct Server {
    style: Style,
    signs: Signs,
    end: End,
    length: usize,
    /// The amount by which `total` is too high.
    overestimate: usize,
    /// The number of the first page or item.
    first: usize,
    size_cap: usize,
    /// Whether a request without a position gets another size, and no counts.
    has_other_mode: bool,
    /// Whether a position outside of the list selects the nearest one, instead of nothing.
    clamps: bool,
    /// The index of an additional page, whose items are all filtered out.
    empty_page: Option<usize>,
    /// The index of the request that fails, and its response.
    failure: Option<(usize, &'static str)>,
    /// `[]`, `null`, or `None` for an omitted array.
    empty_array: Option<serde_json::Value>,
    requests: AtomicUsize,
}

impl Server {
    fn random(random: &mut Random) -> Self {
        use Style::{Cursor, HeaderCursor, HeaderUrl, LastItem, Link, NextUrl, Offset, PageNumber};
        let style = if random.percent(50) {
            *random.one(&[PageNumber, Offset])
        } else {
            *random.one(&[Cursor, HeaderCursor, Link, NextUrl, HeaderUrl, LastItem])
        };
        let end = if style.has_cursor() {
            *random.one(&[End::NoCursor, End::EmptyPage, End::RepeatedCursor])
        } else {
            End::NoCursor
        };
        let is_numbered = matches!(style, PageNumber | Offset);
        let signs = Signs {
            more: random.percent(30),
            total: is_numbered && random.percent(50),
            page_count: style == PageNumber && random.percent(50),
        };
        // Without a sign, an empty page is how such a list ends. A total may be an estimate.
        let has_sign = signs.more || signs.page_count;
        let allows_empty_page = has_sign || style.has_cursor() && end != End::EmptyPage;
        Self {
            style,
            signs,
            end,
            length: random.below(13),
            overestimate: *random.one(&[0, 0, 1, 3]),
            first: random.below(2),
            size_cap: 1 + random.below(5),
            has_other_mode: is_numbered && random.percent(30),
            clamps: random.percent(50),
            empty_page: (allows_empty_page && random.percent(25)).then(|| random.below(4)),
            failure: random.percent(25).then(|| (random.below(4), *random.one(FAILURES))),
            empty_array: random.one(&[Some(json!([])), Some(json!(null)), None]).clone(),
            requests: AtomicUsize::new(0),
        }
    }

    fn is_numbered(&self) -> bool {
        matches!(self.style, Style::PageNumber | Style::Offset)
    }

    fn items(&self) -> Vec<usize> {
        (FIRST_ITEM..FIRST_ITEM + self.length).collect()
    }

    fn pages(&self, size: usize) -> Vec<Vec<usize>> {
        let mut pages: Vec<_> = self.items().chunks(size).map(<[usize]>::to_vec).collect();
        if let Some(index) = self.empty_page {
            pages.insert(index.min(pages.len()), Vec::new());
        }
        pages
    }

    /// The index of a page or item; `None` before the first one.
    fn index(&self, position: Option<usize>) -> Option<usize> {
        let first = if self.is_numbered() { self.first } else { 0 };
        position.unwrap_or(first).checked_sub(first).or(self.clamps.then_some(0))
    }

    /// The items of a page, and whether others follow.
    fn page(&self, position: Option<usize>, size: usize, request: usize) -> (Vec<usize>, bool) {
        let index = match self.style {
            Style::LastItem => Some(position.map_or(0, |id| id - FIRST_ITEM + 1)),
            _ => self.index(position),
        };
        let Some(index) = index else { return (Vec::new(), self.length > 0) };
        if matches!(self.style, Style::LastItem | Style::Offset) {
            let size = if self.empty_page == Some(request) { 0 } else { size };
            let items = self.items().into_iter().skip(index).take(size).collect();
            return (items, index + size < self.length);
        }
        let pages = self.pages(size);
        (pages.get(index).cloned().unwrap_or_default(), index + 1 < pages.len())
    }

    fn respond(&self, query: &str) -> (String, Option<(&'static str, String)>) {
        let request = self.requests.fetch_add(1, Ordering::Relaxed);
        assert!(request < 50, "the pager does not end: {self:?}");
        if let Some((_, body)) = self.failure.filter(|(index, _)| *index == request) {
            return (body.to_owned(), None);
        }

        let parameter = |name: &str| {
            query.split('&').find_map(|pair| pair.strip_prefix(name)?.parse::<usize>().ok())
        };
        let position = parameter("position=");
        let size = parameter("size=").unwrap_or(3).min(self.size_cap);
        if self.has_other_mode && position.is_none() {
            let items: Vec<usize> = self.items().into_iter().rev().take(size + 2).collect();
            return (json!({ "items": items }).to_string(), None);
        }

        let (items, has_more) = self.page(position, size, request);
        let current = position.unwrap_or(0);
        let next = match self.end {
            End::NoCursor => has_more.then_some(current + 1),
            End::EmptyPage => Some(current + 1),
            End::RepeatedCursor => Some((current + 1).min(self.pages(size).len())),
        };
        let url = next.map(|next| format!("./model?position={next}&size={size}"));
        let array = if items.is_empty() { self.empty_array.clone() } else { Some(json!(items)) };
        let properties = [
            ("items", array),
            ("next", next.filter(|_| self.style == Style::Cursor).map(|next| json!(next))),
            ("url", url.as_ref().filter(|_| self.style == Style::NextUrl).map(|url| json!(url))),
            ("more", self.signs.more.then(|| json!(has_more))),
            ("total", self.signs.total.then(|| json!(self.length + self.overestimate))),
            ("pages", self.signs.page_count.then(|| json!(self.pages(size).len()))),
        ];
        let present =
            properties.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?)));
        let body = serde_json::Value::Object(present.collect());
        let header = match self.style {
            Style::Link => url.map(|url| ("link", format!("<{url}>; rel=next"))),
            Style::HeaderUrl => url.map(|url| ("x-next", url)),
            Style::HeaderCursor => next.map(|next| ("x-next", next.to_string())),
            _ => None,
        };
        (body.to_string(), header)
    }

    /// The rule for this server, with the `first` that the user states.
    fn rule(&self, first: usize) -> Paging {
        let first = u64::try_from(first).unwrap();
        let rule = match self.style {
            Style::Cursor => Paging::cursor(POSITION, &["next"]),
            Style::HeaderCursor => Paging::header_cursor(POSITION, "X-Next"),
            Style::HeaderUrl => Paging::header_url("X-Next"),
            Style::Link => Paging::link(),
            Style::NextUrl => Paging::next_url(&["url"]),
            Style::LastItem => Paging::last_item(POSITION),
            Style::PageNumber => Paging::pages_from(POSITION, first),
            Style::Offset => Paging::offsets_from(POSITION, first),
        };
        self.with_signs(match self.end {
            End::NoCursor => rule,
            End::EmptyPage => rule.ends_with_empty_page(),
            End::RepeatedCursor => rule.ends_with_repeated_cursor(),
        })
    }

    fn with_signs(&self, rule: Paging) -> Paging {
        let rule = rule.items(&["items"]);
        let rule = if self.signs.more { rule.more(&["more"]) } else { rule };
        let rule = if self.signs.total { rule.total(&["total"]) } else { rule };
        if self.signs.page_count { rule.page_count(&["pages"]) } else { rule }
    }

    fn has_failed(&self) -> bool {
        self.failure.is_some_and(|(index, _)| index < self.requests.load(Ordering::Relaxed))
    }
}

impl Transport for Server {
    fn send(&self, request: Request<Body>) -> TransportFuture<'_> {
        let (body, header) = self.respond(request.uri().query().unwrap_or_default());
        let mut response = Response::builder().header("content-type", "application/json");
        if let Some((name, value)) = header {
            response = response.header(name, value);
        }
        Box::pin(std::future::ready(Ok(response.body(Body::from(body)).unwrap())))
    }
}

async fn list(
    server: &Arc<Server>,
    rule: Paging,
    position: Option<usize>,
    size: Option<usize>,
) -> Result<Vec<usize>, String> {
    let number = |number: usize| i64::try_from(number).unwrap();
    let request = ModelRequest { position: position.map(number), size: size.map(number) };
    let client = Client::for_server(Arc::clone(server), "/", &[]).without_repetition();
    let items = PendingCall::new(&client, request)
        .into_items(rule, |item| usize::try_from(item.value::<u64>()?).ok());
    items.collect_all().await.map_err(|error| error.to_string())
}

/// Servers, each with a size that the caller may ask for.
fn cases() -> impl Iterator<Item = (Server, Option<usize>)> {
    let mut random = Random::new(seed());
    (0..sample_or_all(1_500, 50_000)).map(move |_| {
        let server = Server::random(&mut random);
        (server, random.percent(70).then(|| 1 + random.below(6)))
    })
}

#[tokio::test]
async fn a_right_rule_gives_the_exact_list_or_an_error() {
    for (server, size) in cases() {
        let server = Arc::new(server);
        let outcome = list(&server, server.rule(server.first), None, size).await;

        let case = format!("{server:?} with the size {size:?}: {outcome:?}");
        // These styles have a position after an empty page, so it is no reason to fail.
        let passes_empty_page = server.style.has_cursor();
        match outcome {
            Ok(items) => assert_eq!(items, server.items(), "{case}"),
            Err(_) => assert!(
                server.has_failed() || server.empty_page.is_some() && !passes_empty_page,
                "{case}"
            ),
        }
    }
}

#[tokio::test]
async fn a_count_reveals_a_wrong_first() {
    for (server, size) in cases().filter(|(server, _)| server.is_numbered()) {
        let server =
            Arc::new(Server { empty_page: None, overestimate: 0, failure: None, ..server });
        let shows_overlap = server.style == Style::Offset && server.first == 1 && server.clamps;
        if server.signs.total || server.signs.page_count || shows_overlap {
            let outcome = list(&server, server.rule(1 - server.first), None, size).await;
            let is_right = outcome.as_ref().is_ok_and(|items| *items == server.items());
            assert!(is_right || outcome.is_err(), "{server:?} with the size {size:?}: {outcome:?}");
        }
    }
}

/// This includes rules that state no `first`, whatever the server counts from.
#[tokio::test]
async fn a_list_begins_where_the_caller_starts() {
    let numbered = cases().filter(|(server, _)| server.is_numbered());
    for ((server, size), skipped) in numbered.zip([0, 1, 0, 2, 0, 7, 0].into_iter().cycle()) {
        let server = Arc::new(Server { empty_page: None, failure: None, ..server });
        let is_paged = server.style == Style::PageNumber;
        let assumed =
            if is_paged { Paging::page_number(POSITION, 1) } else { Paging::offset(POSITION) };
        let mut rules = vec![server.rule(server.first)];
        rules.extend((skipped == 0).then(|| server.with_signs(assumed)));

        let step = if is_paged { size.unwrap_or(3).min(server.size_cap) } else { 1 };
        let expected: Vec<usize> = server.items().into_iter().skip(skipped * step).collect();
        for rule in rules {
            let case = format!("{server:?} with the size {size:?} after {skipped}, by {rule:?}");
            let outcome = list(&server, rule, Some(server.first + skipped), size).await;
            assert_eq!(outcome.as_ref(), Ok(&expected), "{case}");
        }
    }
}
