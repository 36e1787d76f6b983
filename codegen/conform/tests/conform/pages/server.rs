//! A list in every style, on servers that count from 0 or 1, cap the size, page in another way
//! without the parameter, send empty pages, and fail with the status 200.

use std::collections::BTreeMap;

use counterpart_test_support::random::Random;
use serde_json::{Value, json};

use crate::support::{Received, Reply};

pub(super) const DOCUMENT: &str = "
openapi: 3.1.0
info: { title: Lists, version: 1.0.0 }
servers: [{ url: 'https://api.example/v1' }]
paths:
  /list:
    get:
      parameters:
        - { name: position, in: query, schema: { type: integer } }
        - { name: size, in: query, schema: { type: integer } }
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema:
                type: object
                properties:
                  items:
                    type: array
                    items: { type: object, properties: { id: { type: integer }, rank: { type: integer } } }
                  notes: { type: array, items: { type: object, properties: { id: { type: integer } } } }
                  next: { type: integer }
                  url: { type: string }
                  previous: { type: string }
                  more: { type: boolean }
                  count: { type: integer }
                  total: { type: integer }
                  pages: { type: integer }
";

/// The id of the item with the index 0.
const FIRST_ID: usize = 100;

/// The keys of a rule, with their values in TOML.
pub(super) type Rule = BTreeMap<&'static str, String>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Style {
    Cursor,
    HeaderCursor,
    Link,
    NextUrl,
    LastItem,
    PageNumber,
    Offset,
}

pub(super) const STYLES: [Style; 7] = [
    Style::Cursor,
    Style::HeaderCursor,
    Style::Link,
    Style::NextUrl,
    Style::LastItem,
    Style::PageNumber,
    Style::Offset,
];

#[derive(Debug, Clone)]
pub(super) struct Server {
    pub(super) style: Style,
    pub(super) length: usize,
    pub(super) first: usize,
    pub(super) size_cap: usize,
    /// The key and the pointer by which the right rule ends the list.
    pub(super) sign: Option<(&'static str, &'static str)>,
    /// The value of `end`, if the last page has a cursor.
    pub(super) end: Option<&'static str>,
    /// Whether a request without a position gets other items, and no counts.
    pub(super) has_other_mode: bool,
    pub(super) before_first: BeforeFirst,
    /// The index of an additional page, whose items are all filtered out.
    pub(super) empty_page: Option<usize>,
    /// The index of the request that fails with the status 200.
    pub(super) failure: Option<usize>,
    pub(super) requests: usize,
}

/// The response to a position before the first one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum BeforeFirst {
    FirstPage,
    EmptyPage,
    Refusal,
    /// Gitea has this for the page 0.
    WholeList,
}

impl Style {
    pub(super) fn is_numbered(self) -> bool {
        matches!(self, Self::PageNumber | Self::Offset)
    }

    pub(super) fn has_cursor(self) -> bool {
        !self.is_numbered() && self != Self::LastItem
    }
}

impl Server {
    pub(super) fn plain(style: Style, length: usize) -> Self {
        Self {
            style,
            length,
            first: 0,
            size_cap: usize::MAX,
            sign: None,
            end: None,
            has_other_mode: false,
            before_first: BeforeFirst::FirstPage,
            empty_page: None,
            failure: None,
            requests: 0,
        }
    }

    pub(super) fn random(style: Style, random: &mut Random) -> Self {
        let mut signs = vec![None, Some(("more", "/more"))];
        signs.extend(style.is_numbered().then_some(Some(("total", "/total"))));
        signs.extend((style == Style::PageNumber).then_some(Some(("page-count", "/pages"))));
        let end = *random.one(&[None, None, Some("empty-page"), Some("repeated-cursor")]);
        let has_empty_page = style.has_cursor() && end != Some("empty-page") && random.percent(30);
        let mut before_first =
            vec![BeforeFirst::FirstPage, BeforeFirst::EmptyPage, BeforeFirst::Refusal];
        before_first.extend((style == Style::PageNumber).then_some(BeforeFirst::WholeList));
        Self {
            first: random.below(2),
            size_cap: *random.one(&[3, 5, 1000]),
            sign: *random.one(&signs),
            end: end.filter(|_| style.has_cursor()),
            has_other_mode: style.is_numbered() && random.percent(30),
            before_first: *random.one(&before_first),
            empty_page: has_empty_page.then(|| random.below(3)),
            failure: random.percent(25).then(|| random.below(4)),
            ..Self::plain(style, 6 + random.below(7))
        }
    }

    pub(super) fn right_rule(&self) -> Rule {
        let (style, key) = match self.style {
            Style::Cursor => ("cursor", Some(("next", "/next"))),
            Style::HeaderCursor => ("cursor", Some(("next-header", "X-Next"))),
            Style::Link => ("link", None),
            Style::NextUrl => ("next-url", Some(("next", "/url"))),
            Style::LastItem => ("last-item", Some(("id", "/id"))),
            Style::PageNumber => ("page-number", None),
            Style::Offset => ("offset", None),
        };
        let keys = [("style", style), ("parameter", "position"), ("items", "/items")];
        let end = self.end.map(|end| ("end", end));
        let texts = keys.into_iter().chain(key).chain(self.sign).chain(end);
        let mut rule: Rule = texts.map(|(key, text)| (key, format!("'{text}'"))).collect();
        rule.extend(self.style.is_numbered().then(|| ("first", self.first.to_string())));
        rule
    }

    pub(super) fn respond(&mut self, request: &Received) -> Reply {
        assert_eq!(request.method, "GET");
        if request.segments() != ["v1", "list"] {
            return Reply::empty(404);
        }
        self.requests += 1;
        if self.failure == Some(self.requests - 1) {
            return Reply::json(200, &json!({ "message": "try again" }));
        }

        let number = |name| request.query(name).and_then(|text| text.parse::<usize>().ok());
        let position = number("position");
        let size = number("size").unwrap_or(3).min(self.size_cap);
        if self.has_other_mode && position.is_none() {
            return Reply::json(200, &json!({ "items": self.items((0..self.length).take(4)) }));
        }

        let index = match (self.style, position) {
            (_, None) => Some(0),
            (Style::LastItem, Some(id)) => Some((id + 1).saturating_sub(FIRST_ID)),
            (Style::PageNumber | Style::Offset, Some(number)) => number.checked_sub(self.first),
            (_, Some(cursor)) => Some(cursor),
        };
        match (index, self.before_first) {
            (Some(index), _) => self.page(index, size),
            (None, BeforeFirst::FirstPage) => self.page(0, size),
            (None, BeforeFirst::EmptyPage) => Reply::json(200, &json!({ "items": [] })),
            (None, BeforeFirst::Refusal) => Reply::empty(400),
            (None, BeforeFirst::WholeList) => {
                Reply::json(200, &json!({ "items": self.items(0..self.length) }))
            }
        }
    }

    /// Each response shows another age, as a count of views would.
    fn items(&self, indexes: impl Iterator<Item = usize>) -> Value {
        let age = if self.style.has_cursor() { self.requests } else { 0 };
        indexes.map(|index| json!({ "id": FIRST_ID + index, "rank": index, "age": age })).collect()
    }

    fn page(&self, index: usize, size: usize) -> Reply {
        let all: Vec<usize> = (0..self.length).collect();
        let mut pages: Vec<&[usize]> = all.chunks(size).collect();
        if let Some(index) = self.empty_page {
            pages.insert(index.min(pages.len()), &[]);
        }
        let (items, has_more) = if matches!(self.style, Style::LastItem | Style::Offset) {
            (self.items((index..self.length).take(size)), index + size < self.length)
        } else {
            let page = pages.get(index).copied().unwrap_or_default();
            (self.items(page.iter().copied()), index + 1 < pages.len())
        };

        let next = match self.end {
            None => has_more.then_some(index + 1),
            Some("empty-page") => Some(index + 1),
            Some(_) => Some((index + 1).min(pages.len())),
        };
        let url = next.map(|next| format!("/v1/list?position={next}&size={size}"));
        let body = json!({
            "count": items.as_array().map(Vec::len), "items": items, "notes": [], "next": next,
            "url": url, "more": has_more, "total": self.length, "pages": pages.len(),
        });
        let reply = Reply::json(200, &body);
        match next.zip(url) {
            Some((next, url)) => {
                reply.with("Link", &format!("<{url}>; rel=next")).with("X-Next", &next.to_string())
            }
            None => reply,
        }
    }
}
