//! The position in a list: whether a response is the last page, and what to request otherwise.
//!
//! Nothing here is generic, so it is compiled once for all operations.

use super::error::{PageError, PageErrorKind};
use super::input::{PageInput, text};
use super::link::next_link;
use super::next_url::Surroundings;
use super::rule::{Paging, Path, Style};
use crate::client::pages::{REPEATED_CURSOR, Seen, fingerprint};
use crate::client::send::UnsentCall;
use crate::json::{Decode, Json, Kind, Mode, Value};
use crate::message::draft::{Payload, header_value};
use crate::message::received::Received;
use crate::message::{Draft, Format, Media, RequestSpec};
use bytes::Bytes;
use http::header::{ACCEPT, CONTENT_TYPE};
use http::{HeaderMap, StatusCode};

pub(super) struct Progress {
    spec: &'static RequestSpec,
    paging: Paging,
    /// The request for the next page, unless the server names a URL.
    draft: Draft,
    next: Next,
    /// The number of pages before the next one, if they are numbered.
    pages: u64,
    /// The number of items that were received, and of those that the first offset skipped.
    items: u64,
    /// The requested size of pages, if a shorter page is the last one.
    limit: Option<u64>,
    /// The path of the last URL that was followed.
    path: Option<String>,
    /// The cursors and URLs so far, or the pages if the client computes the positions.
    seen: Seen,
}

/// The next step of a pager.
pub(super) enum Next {
    /// Send the [draft](Progress::draft).
    Draft,
    /// Send the draft to [this URL](Progress::follow).
    Url(String),
    /// Report why the list cannot be continued after the page that was delivered.
    Error(PageError),
    End,
}

/// A successful response as it was received.
pub(super) struct RawPage<'r> {
    pub(super) status: StatusCode,
    pub(super) headers: &'r HeaderMap,
    pub(super) body: &'r Bytes,
}

impl Progress {
    pub(super) fn new(spec: &'static RequestSpec, paging: Paging, mut draft: Draft) -> Self {
        if let Some(accept) = paging.accept.and_then(header_value) {
            draft.headers.entry(ACCEPT).or_insert(accept);
        }
        let number = |input: PageInput| input.get(&draft)?.parse::<u64>().ok();
        let mut pages = 0;
        let mut items = 0;
        let mut seen = Seen::default();
        match paging.style {
            Style::Cursor { input, .. } => {
                seen.is_new(&input.get(&draft).unwrap_or_default());
            }
            Style::PageNumber { input, first } => {
                pages = number(input).unwrap_or(first).saturating_sub(first);
            }
            Style::Offset { input } => items = number(input).unwrap_or(0),
            Style::LastItem { .. } | Style::Link | Style::NextUrl { .. } => {}
        }
        let limit = paging.limit.and_then(number);
        Self { spec, paging, draft, next: Next::Draft, pages, items, limit, path: None, seen }
    }

    /// Takes the next step. The list ends unless a page is [received](Self::receive) afterwards.
    pub(super) fn take_next(&mut self) -> Next {
        std::mem::replace(&mut self.next, Next::End)
    }

    /// A copy of the request for the next page.
    pub(super) fn draft(&self) -> Draft {
        let source = &self.draft;
        let mut copy = Draft::request(&[]);
        copy.path.clone_from(&source.path);
        copy.query.clone_from(&source.query);
        copy.headers.clone_from(&source.headers);
        copy.cookies.clone_from(&source.cookies);
        copy.media_type.clone_from(&source.media_type);
        copy.faults.clone_from(&source.faults);
        match &source.payload {
            Payload::None => {}
            Payload::Whole(bytes) => copy.payload = Payload::Whole(bytes.clone()),
            Payload::Stream(_) => {
                copy.faults.push("a stream cannot be sent once for each page".to_owned());
            }
        }
        copy
    }

    /// Redirects a call for the first page to a URL.
    pub(super) fn follow(&mut self, url: &str, call: &mut UnsentCall<'_>) -> Result<(), PageError> {
        // An invalid request fails when it is awaited.
        let Ok(outgoing) = &mut call.outgoing else { return Ok(()) };
        let base = call.client.0.transport.base_url();
        let target = &mut outgoing.uri;
        let path = self.path.as_deref().unwrap_or(target.path());
        let sent_query = target.query().unwrap_or_default();
        let next =
            Surroundings { base: base.as_ref(), path, sent_query, parameters: &self.draft.query }
                .target(url);
        let refused = |reason| {
            self.error(PageErrorKind::ForeignUrl, format!("the URL of the next page {reason}"))
        };
        *target = next.map_err(refused)?;
        self.path = Some(target.path().to_owned());
        Ok(())
    }

    /// Passes the array of items to `read`, and decides on the next step. After an error, the items
    /// must be dropped.
    pub(super) fn receive(
        &mut self,
        page: &RawPage<'_>,
        mode: Mode,
        read: &mut dyn FnMut(Value<'_>) -> Option<()>,
    ) -> Result<(), PageError> {
        if page.status == StatusCode::NO_CONTENT {
            return Ok(());
        }
        let spec = self.spec;
        let status = page.status;
        let no_page = |reason: &str| {
            PageError::new(spec, PageErrorKind::NotAPage, format!("the response {status} {reason}"))
        };
        // This converts JSON in another charset, as the call itself has done.
        let media_type = page
            .headers
            .get(CONTENT_TYPE)
            .and_then(|value| value.to_str().ok())
            .unwrap_or_default();
        let received = Received::whole(
            page.body.clone(),
            &Media::new("application/json", Format::Json),
            media_type,
        );
        let json = received.as_ref().ok().and_then(Received::json).unwrap_or_default();
        let repaired = mode.repaired(json);
        let json = repaired.as_deref().unwrap_or(json);
        let tape = mode.tape(json).map_err(|_| no_page("is not JSON"))?;
        let root = Value::root(&tape);
        let items: Vec<Value<'_>> = match at(root, self.paging.items) {
            Some(array) if status.is_success() && array.kind() == Kind::Array => {
                tape.finish(read(array))
                    .map_err(|invalid| no_page(&format!("has invalid items: {invalid}")))?;
                tape.elements(array.node).map(|node| array.at(node)).collect()
            }
            // Many servers omit an empty array, or write `null`.
            None if status == StatusCode::OK => Vec::new(),
            _ => return Err(no_page("has no array of items")),
        };
        self.refuse_repeated_page(&items)?;
        self.pages = self.pages.saturating_add(1);
        self.items = self.items.saturating_add(items.len() as u64);
        if !self.is_last(root, items.len() as u64) {
            self.next = self.turn(root, items.last().copied(), page.headers);
        }
        Ok(())
    }

    /// A server that ignores the position responds with the same items again, though not always in
    /// the same order.
    fn refuse_repeated_page(&mut self, items: &[Value<'_>]) -> Result<(), PageError> {
        let is_computed = matches!(
            self.paging.style,
            Style::LastItem { .. } | Style::PageNumber { .. } | Style::Offset { .. }
        );
        if !is_computed || items.is_empty() {
            return Ok(());
        }
        let ids = items.iter().map(|item| at(*item, self.paging.id).unwrap_or(*item));
        let page = ids.map(|id| fingerprint(id.tape.raw(id.node))).fold(0, u64::wrapping_add);
        if self.seen.is_new(&page) {
            return Ok(());
        }
        let reason = "the server sent the same page for the second time, so it may ignore the \
                      position in the request";
        Err(self.error(PageErrorKind::Repeated, reason))
    }

    /// The most direct statement decides. A needless request is better than lost items.
    fn is_last(&self, root: Value<'_>, length: u64) -> bool {
        if let Some(flag) = self.flag(root) {
            return flag == Flag::Last;
        }
        // A count below what was received is wrong, so only an empty page ends such a list.
        match (count(root, self.paging.page_count), count(root, self.paging.total)) {
            (Some(all), _) => self.pages == all || self.pages > all && length == 0,
            (None, Some(total)) => self.items == total,
            (None, None) => self.limit.is_some_and(|limit| length < limit),
        }
    }

    fn flag(&self, root: Value<'_>) -> Option<Flag> {
        let boolean = |path: Option<Path>| Json::decode(at(root, path?)?)?.as_bool();
        let has_more =
            boolean(self.paging.more).or_else(|| boolean(self.paging.done).map(|done| !done))?;
        Some(if has_more { Flag::More } else { Flag::Last })
    }

    /// Finds the position after a page that nothing marks as the last one.
    fn turn(&mut self, root: Value<'_>, last: Option<Value<'_>>, headers: &HeaderMap) -> Next {
        let next = match self.paging.style {
            Style::Cursor { input, next } => {
                position(root, next).map(|cursor| self.turn_to_cursor(input, &cursor))
            }
            Style::LastItem { input } => last.map(|last| match position(last, self.paging.id) {
                Some(id) => self.turn_to(input, &id),
                None => Next::Error(
                    self.error(PageErrorKind::NoPosition, "the last item of a page has no id"),
                ),
            }),
            Style::PageNumber { input, first } => {
                // A server that filters its pages can have an empty one in the middle.
                let continues = last.is_some() || count(root, self.paging.page_count).is_some();
                let number = Json::of(&first.saturating_add(self.pages));
                continues.then(|| self.turn_to(input, &number))
            }
            Style::Offset { input } => {
                let offset = Json::of(&self.items);
                last.map(|_| self.turn_to(input, &offset))
            }
            Style::Link => next_link(headers).map(|url| self.turn_to_url(url)),
            Style::NextUrl { next } => position(root, next).map(|url| self.turn_to_url(text(&url))),
        };
        next.unwrap_or_else(|| {
            if self.flag(root) != Some(Flag::More) {
                return Next::End;
            }
            let reason =
                "the response announces more items, but has nothing that selects the next page";
            Next::Error(self.error(PageErrorKind::NoPosition, reason))
        })
    }

    fn turn_to(&mut self, input: PageInput, position: &Json) -> Next {
        input.set(&mut self.draft, self.spec, position);
        Next::Draft
    }

    fn turn_to_cursor(&mut self, input: PageInput, cursor: &Json) -> Next {
        if self.seen.is_new(&text(cursor)) {
            return self.turn_to(input, cursor);
        }
        Next::Error(self.error(PageErrorKind::Repeated, REPEATED_CURSOR))
    }

    fn turn_to_url(&mut self, url: String) -> Next {
        if self.seen.is_new(&url) {
            return Next::Url(url);
        }
        Next::Error(
            self.error(PageErrorKind::Repeated, "the server sent the same URL for the second time"),
        )
    }

    fn error(&self, kind: PageErrorKind, reason: impl Into<String>) -> PageError {
        PageError::new(self.spec, kind, reason)
    }
}

/// The statement of a response about further pages.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Flag {
    More,
    Last,
}

/// The value at a path, unless it is missing or `null`.
fn at(value: Value<'_>, path: Path) -> Option<Value<'_>> {
    path.iter().try_fold(value, |object, name| object.get(name)).filter(|found| !found.is_null())
}

/// A cursor, an id or a URL. Servers also mark its absence with `""` or `false`.
fn position(value: Value<'_>, path: Path) -> Option<Json> {
    Json::decode(at(value, path)?).filter(|found| !matches!(found.as_raw(), "\"\"" | "false"))
}

/// A number of items or pages, which may be in a string.
fn count(root: Value<'_>, path: Option<Path>) -> Option<u64> {
    text(&Json::decode(at(root, path?)?)?).parse().ok()
}
