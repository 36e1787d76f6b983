//! One walk through a list. The runtime decides what to request, as it does in a generated client.

use std::time::{Duration, Instant};

use counterpart::Json;
use counterpart::client::{ListWalk, PageError, PageErrorKind};
use counterpart_model::{Paging, PropertyPath};
use counterpart_openapi::is_remark;
use http::{HeaderName, HeaderValue, StatusCode};
use serde_json::Value;

use super::list::List;
use super::rule::for_runtime;
use crate::client::{Client, Request, Response, SendError, header_pairs};
use crate::draft::step;

/// A client sends 1,000 requests before it gives up, which is too many for a check.
pub(super) const MOST_EMPTY_PAGES: usize = 20;
/// A walk may take this part of what is left for its list, so that there is some for the others.
const PARTS: u32 = 3;
/// A walk may always request so many pages, unless a limit of the run is reached.
const FEWEST_PAGES: usize = 3;
/// Properties that identify an item while its others change, if the rule has no `id`.
const IDS: &[&str] = &["id", "uid", "uuid", "sid"];

/// The time and the requests that are left for a list.
pub(super) struct Budget {
    started: Instant,
    share: Duration,
    /// The time until the end of the run.
    limit: Duration,
    requests: usize,
}

/// The items that a rule has delivered with one page size.
#[derive(Default)]
pub(super) struct Walk {
    /// `None` for the server's default.
    pub(super) size: Option<u64>,
    /// The id of each item, or else the whole item, as JSON.
    pub(super) items: Vec<String>,
    pub(super) page_lengths: Vec<usize>,
    /// The body of the first response; `null` if there is none.
    first_body: Value,
    /// The pointer of a filled array in a response, which is not that of the rule.
    pub(super) other_array: Option<String>,
    pub(super) end: End,
    /// The last request, as a command line.
    pub(super) curl: Option<String>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) enum End {
    Complete,
    /// The walk has used up its time or its requests.
    #[default]
    Cut,
    /// The server has refused a request with this status.
    Refused(u16),
    /// The server has failed for a reason that no rule causes.
    Unavailable(String),
    /// The pager has failed.
    Error(PageErrorKind, String),
    EmptyPages,
}

/// Sends the requests for one list.
pub(super) struct Walker<'w, 'c> {
    pub(super) list: &'w List<'c>,
    /// One for each possible base path, until a page has shown the right one.
    clients: &'w mut Vec<Client>,
    budget: Budget,
}

impl Budget {
    pub(super) fn new(share: Duration, limit: Duration, requests: usize) -> Self {
        Self { started: Instant::now(), share, limit, requests }
    }
}

impl Walk {
    pub(super) fn longest_page(&self) -> usize {
        self.page_lengths.iter().copied().max().unwrap_or(0)
    }

    /// The number of pages that have items.
    pub(super) fn filled_pages(&self) -> usize {
        self.page_lengths.iter().filter(|length| **length > 0).count()
    }

    /// The arrays and scalars of the first response, without those in arrays.
    pub(super) fn first_values(&self) -> Vec<(PropertyPath, &Value)> {
        values_in(&self.first_body, &[])
    }

    /// Returns true if no response was a page.
    pub(super) fn is_unread(&self) -> bool {
        self.page_lengths.is_empty()
    }

    /// Returns true if the server may have refused the size of the first page.
    pub(super) fn is_invalid(&self) -> bool {
        self.is_unread() && matches!(self.end, End::Refused(400 | 413 | 422))
    }

    /// Returns true if the server has failed at once, so that other walks would fail too.
    pub(super) fn is_futile(&self) -> bool {
        self.is_unread() && matches!(self.end, End::Unavailable(_))
    }

    fn add(&mut self, items: &[Json], paging: &Paging) {
        self.page_lengths.push(items.len());
        self.items.extend(items.iter().map(|item| identity(item, paging)));
    }

    fn empty_pages(&self) -> usize {
        self.page_lengths.iter().rev().take_while(|length| **length == 0).count()
    }
}

impl<'w, 'c> Walker<'w, 'c> {
    pub(super) fn new(list: &'w List<'c>, clients: &'w mut Vec<Client>, budget: Budget) -> Self {
        Self { list, clients, budget }
    }

    pub(super) fn is_used_up(&self) -> bool {
        self.budget.requests == 0 || self.budget.started.elapsed() >= self.budget.limit
    }

    /// Reads up to `pages` pages of the list by a rule.
    pub(super) fn walk(
        &mut self,
        paging: &Paging,
        size: Option<u64>,
        pages: usize,
    ) -> Result<Walk, SendError> {
        let mut best: Option<Walk> = None;
        for client in self.clients.clone() {
            let walk = self.walk_at(&client, paging, size, pages)?;
            if !walk.is_unread() {
                *self.clients = vec![client];
                return Ok(walk);
            }
            // A refusal of the credentials tells more than the 404 of a wrong base path.
            let tells_more = matches!(walk.end, End::Unavailable(_));
            if best.as_ref().is_none_or(|best| best.end == End::Refused(404) && tells_more) {
                best = Some(walk);
            }
        }
        Ok(best.expect("there is a client for the user's URL"))
    }

    fn walk_at(
        &mut self,
        client: &Client,
        paging: &Paging,
        size: Option<u64>,
        pages: usize,
    ) -> Result<Walk, SendError> {
        let mut walk = Walk { size, ..Walk::default() };
        let Some((first, start)) = self.list.start(client, size) else {
            walk.end = End::Unavailable("failed to serialize a request value".to_owned());
            return Ok(walk);
        };
        let accept = self.list.operation.page_body().and_then(|body| body.accept);
        let mut steps = ListWalk::new(for_runtime(paging, accept), start);

        let started = Instant::now();
        let time = self.budget.share.saturating_sub(self.budget.started.elapsed()) / PARTS;
        let requests = pages.min((self.budget.requests / PARTS as usize).max(FEWEST_PAGES));
        let mut last = None;
        let mut sent = 0;
        walk.end = loop {
            let request = match steps.next_request() {
                Ok(Some(next)) => with_changes(&first, next),
                Ok(None) => break End::Complete,
                Err(error) => break failure(&error),
            };
            if walk.empty_pages() >= MOST_EMPTY_PAGES {
                break End::EmptyPages;
            }
            let is_late = sent >= FEWEST_PAGES && started.elapsed() > time;
            if is_late || sent >= requests || self.is_used_up() {
                break End::Cut;
            }

            sent += 1;
            self.budget.requests -= 1;
            let response = match client
                .send_decoding(last.insert(request), &[])
                .map_err(|failure| failure.error)
            {
                Ok(response) => response,
                Err(SendError::Broken(reason)) => break End::Unavailable(reason),
                Err(error) => return Err(error),
            };
            if sent == 1 {
                walk.first_body = response.json().unwrap_or_default();
            }
            let is_success = (200..300).contains(&response.status);
            if is_success && walk.items.is_empty() && walk.other_array.is_none() {
                walk.other_array = other_array(&response.json().unwrap_or_default(), paging);
            }
            match receive(&mut steps, response) {
                Ok(Some(items)) => walk.add(&items, paging),
                Ok(None) => {}
                Err(end) => break end,
            }
        };
        walk.curl = last.map(|request| client.curl(&request));
        Ok(walk)
    }
}

/// The first request with the target, the header fields and the body that the pager has chosen.
fn with_changes(first: &Request, next: http::Request<Option<impl AsRef<[u8]>>>) -> Request {
    let (head, body) = next.into_parts();
    let added = header_pairs(&head.headers);
    let kept = first.headers.iter().filter(|(name, _)| !head.headers.contains_key(name.as_str()));
    Request {
        method: first.method.clone(),
        path: head.uri.to_string(),
        headers: kept.cloned().chain(added).collect(),
        body: body.map(|body| body.as_ref().to_vec()),
    }
}

/// The items of a response; `None` if it adds no page.
fn receive(steps: &mut ListWalk, response: Response) -> Result<Option<Vec<Json>>, End> {
    let status = StatusCode::from_u16(response.status).unwrap_or(StatusCode::BAD_GATEWAY);
    match response.status {
        200..300 => {}
        _ if steps.ends_despite(status) => return Ok(None),
        401 | 403 | 408 | 429 | 500.. => {
            return Err(End::Unavailable(format!("the server returned status {status}")));
        }
        code => return Err(End::Refused(code)),
    }

    let mut page = http::Response::new(response.body.into());
    *page.status_mut() = status;
    for (name, value) in &response.headers {
        if let (Ok(name), Ok(value)) = (HeaderName::try_from(name), HeaderValue::try_from(value)) {
            page.headers_mut().append(name, value);
        }
    }
    steps.receive(&page).map_err(|error| failure(&error))
}

/// The pointer of the longest array that could have the items, if the rule reads the wrong one.
fn other_array(body: &Value, paging: &Paging) -> Option<String> {
    let arrays = values_in(body, &[]).into_iter().filter_map(|(path, value)| {
        let length = value.as_array().map(Vec::len).filter(|length| *length > 0)?;
        let is_other = path != paging.items && !path.iter().any(|name| is_remark(name));
        is_other.then_some((length, path))
    });
    arrays.max().map(|(_, path)| pointer(&path))
}

fn failure(error: &PageError) -> End {
    End::Error(error.kind(), error.to_string())
}

/// Items are counted, so it does no harm if several have the same identity.
fn identity(item: &Json, paging: &Paging) -> String {
    let Ok(mut value) = serde_json::from_str::<Value>(item.as_raw()) else {
        return item.as_raw().to_owned();
    };
    // Some servers write the properties of a map in another order each time.
    value.sort_all_objects();

    let stated = (!paging.id.is_empty()).then(|| pointer(&paging.id));
    let usual = IDS.iter().map(|name| step(name));
    let mut pointers = stated.into_iter().chain(usual);
    let id =
        pointers.find_map(|pointer: String| value.pointer(&pointer).filter(|id| !id.is_null()));
    id.unwrap_or(&value).to_string()
}

pub(super) fn pointer(path: &[String]) -> String {
    path.iter().map(|name| step(name)).collect()
}

fn values_in<'v>(value: &'v Value, path: &[String]) -> Vec<(PropertyPath, &'v Value)> {
    let Value::Object(members) = value else { return vec![(path.to_vec(), value)] };
    let below = |name: &String| [path, std::slice::from_ref(name)].concat();
    members.iter().flat_map(|(name, member)| values_in(member, &below(name))).collect()
}
