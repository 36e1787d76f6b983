//! The streams of items and of pages.

use super::error::{PageError, PageErrorKind};
use super::page::Page;
use super::progress::{Next, Progress};
use super::rule::Paging;
use crate::client::call::{Operation, PendingCall, prepare};
use crate::client::call_options::CallSettings;
use crate::client::ended::{EndedCall, Sending};
use crate::client::send::UnsentCall;
use crate::client::{Client, Error, Reply};
use crate::json::Value;
use crate::message::Draft;
use futures_core::Stream;
use std::fmt;
use std::future::poll_fn;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

/// A server that filters a large table can send many empty pages before the next item.
const MOST_EMPTY_PAGES: u32 = 1000;

/// A stream over the items of all pages of a list. It requests a page when the items of the
/// previous one are used up, and ends after the last page or the first error.
///
/// A call has the method `items` if a rule in `[[pages]]` of `counterpart.toml` covers its
/// operation. `I` is an item, and `E` the error enum of the operation.
///
/// ```
/// # use gitea::prelude::*;
/// # async fn example(client: Client) -> Result<(), client::Error> {
/// let mut repositories = client.user_current_list_repos().limit(50).items();
/// while let Some(repository) = repositories.next().await {
///     println!("{:?}", repository?.name);
/// }
/// # Ok(())
/// # }
/// ```
///
/// The timeout, the deadline and the header fields of the call apply to each page.
///
/// Each page is an ordinary call, with credentials and repetition. The stream borrows nothing, so a
/// function can return it.
///
/// Pages are never requested in parallel. A parameter such as `limit` sets the size of each page,
/// so to get only the first items, stop reading the stream, or use `take` of futures' `StreamExt`.
///
/// The client always sends the number of a page or offset, also for the first page, since some
/// servers divide a list in another way without it. If you set the parameter on the call, the list
/// begins there.
///
/// # Resuming a list
///
/// To resume a list later, read it with `pages`, save the cursor from `page.reply().value()`, and
/// set it on a new call: `client.list_orders().cursor(saved).items()`.
///
/// A list cannot begin at a saved URL, so set the parameters that this URL has. If the operation
/// does not declare one of them, add it with an overlay to get its setter. You need that only to
/// resume, since a list follows the server's URLs with all their parameters.
///
/// # URLs of pages
///
/// If a server names the URL of the next page, the client only follows it below its own base URL,
/// so your credentials reach no other server. If the URL lacks a query parameter that the operation
/// requires, such as `api-version`, the client repeats that of your call.
#[must_use = "a stream does nothing unless it is polled"]
pub struct ListItems<I, E> {
    pages: ListPages<(), I, E>,
    items: std::vec::IntoIter<I>,
}

/// A stream over the pages of a list, from the method `pages` of a call. It ends after the last
/// page, which can be empty, or the first error. `R` is the response enum of the operation.
#[must_use = "a stream does nothing unless it is polled"]
pub struct ListPages<R, I, E> {
    requests: Requests,
    decode: fn(EndedCall) -> Result<Reply<R>, Error<E>>,
    /// A pointer, so that the stream's methods don't need the constructor's `E: 'static` bound.
    page_error: fn(PageError) -> Error<E>,
    read_item: fn(Value<'_>) -> Option<I>,
    pending: Option<Sending>,
}

/// The part of a list that does not depend on the types of the operation.
struct Requests {
    client: Client,
    settings: CallSettings,
    prepare: fn(&Client, Draft) -> UnsentCall<'static>,
    progress: Progress,
    /// The number of pages since the last item.
    empty_pages: u32,
    most_empty_pages: u32,
}

impl<Q: Operation> PendingCall<Q> {
    /// The pages, beginning with the one that the request asks for.
    pub fn into_pages<I>(
        self,
        paging: Paging,
        read_item: fn(Value<'_>) -> Option<I>,
    ) -> ListPages<Q::Response, I, Q::Problem> {
        let requests = Requests::new(self, paging);
        let decode = EndedCall::into_reply::<Q>;
        ListPages { requests, decode, page_error: Error::from_page, read_item, pending: None }
    }

    /// The items of these pages.
    pub fn into_items<I>(
        self,
        paging: Paging,
        read_item: fn(Value<'_>) -> Option<I>,
    ) -> ListItems<I, Q::Problem> {
        // The whole response is decoded too, since a wrong cursor or flag would end the list early.
        let decode = |ended: EndedCall| Ok(ended.into_reply::<Q>()?.without_value());
        let requests = Requests::new(self, paging);
        let pages =
            ListPages { requests, decode, page_error: Error::from_page, read_item, pending: None };
        ListItems { pages, items: Vec::new().into_iter() }
    }
}

impl<I, E> ListItems<I, E> {
    /// The next item. Dropping the future loses nothing.
    pub async fn next(&mut self) -> Option<Result<I, Error<E>>> {
        poll_fn(|context| Pin::new(&mut *self).poll_next(context)).await
    }

    /// All remaining items, or the first error.
    ///
    /// After an error, the items that have arrived before it are dropped. To keep them, read the
    /// list with `next`.
    pub async fn collect_all(mut self) -> Result<Vec<I>, Error<E>> {
        let mut items = Vec::new();
        while let Some(item) = self.next().await {
            items.push(item?);
        }
        Ok(items)
    }

    /// Sets the number of empty pages in a row after which the list fails with
    /// [`PageErrorKind::EmptyPages`] instead of requesting another one. Default: 1,000.
    pub fn with_empty_page_limit(self, pages: u32) -> Self {
        Self { pages: self.pages.with_empty_page_limit(pages), ..self }
    }
}

impl<R, I, E> ListPages<R, I, E> {
    /// The next page. Dropping the future loses nothing.
    pub async fn next(&mut self) -> Option<Result<Page<R, I>, Error<E>>> {
        poll_fn(|context| Pin::new(&mut *self).poll_next(context)).await
    }

    /// All remaining pages, or the first error.
    pub async fn collect_all(mut self) -> Result<Vec<Page<R, I>>, Error<E>> {
        let mut pages = Vec::new();
        while let Some(page) = self.next().await {
            pages.push(page?);
        }
        Ok(pages)
    }

    /// Like [`ListItems::with_empty_page_limit`].
    pub fn with_empty_page_limit(mut self, pages: u32) -> Self {
        self.requests.most_empty_pages = pages;
        self
    }

    /// `None` if the response adds no page to the list.
    fn receive(&mut self, ended: EndedCall) -> Result<Option<Page<R, I>>, Error<E>> {
        let requests = &mut self.requests;
        let reply = match (self.decode)(ended) {
            Ok(reply) => reply,
            Err(error) if requests.progress.ends_despite(error.status()) => return Ok(None),
            Err(error) => return Err(error),
        };

        let mode = requests.client.mode();
        let page = Page::read(reply, &mut requests.progress, mode, self.read_item)
            .map_err(self.page_error)?;
        if let Some(page) = &page {
            let is_empty = page.items().is_empty();
            requests.empty_pages =
                if is_empty { requests.empty_pages.saturating_add(1) } else { 0 };
        }
        Ok(page)
    }
}

impl Requests {
    fn new<Q: Operation>(call: PendingCall<Q>, paging: Paging) -> Self {
        let (client, request, mut settings) = call.into_unsent();
        let mut draft = client.encode(&request);
        // Otherwise, a position from `with_header` would select the same page again and again.
        if let Some(name) = paging.position_header() {
            settings.move_header(name, &mut draft);
        }

        Self {
            progress: client.begin_list::<Q, Q::Response, Q::Problem>(draft, paging),
            client,
            settings,
            // Each page is an ordinary call, with the credentials, checks and retries of any other.
            prepare: prepare::<Q>,
            empty_pages: 0,
            most_empty_pages: MOST_EMPTY_PAGES,
        }
    }

    /// The call for the next page; `None` at the end of the list.
    fn next_call(&mut self) -> Result<Option<Sending>, PageError> {
        let url = match self.progress.take_next() {
            Next::Draft => None,
            Next::Url(url) => Some(url),
            Next::Error(error) => return Err(error),
            Next::End => return Ok(None),
        };
        if self.empty_pages > 0 && self.empty_pages >= self.most_empty_pages {
            let reason = format!(
                "the server sent {} empty pages in a row, and announces more; \
                 if an empty page is the last one, set `end = \"empty-page\"` in the rule, and \
                 otherwise raise this limit with `with_empty_page_limit`",
                self.empty_pages
            );
            return Err(self.progress.error(PageErrorKind::EmptyPages, reason));
        }

        let mut call = (self.prepare)(&self.client, self.progress.draft());
        if let Some(url) = url {
            self.progress.follow(&url, &mut call)?;
        }
        self.settings.apply(&mut call);
        Ok(Some(call.into_sending()))
    }
}

impl<I, E> Stream for ListItems<I, E> {
    type Item = Result<I, Error<E>>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        loop {
            if let Some(item) = self.items.next() {
                return Poll::Ready(Some(Ok(item)));
            }
            match ready!(Pin::new(&mut self.pages).poll_next(context)?) {
                Some(page) => self.items = page.into_items().into_iter(),
                None => return Poll::Ready(None),
            }
        }
    }
}

impl<R, I, E> Stream for ListPages<R, I, E> {
    type Item = Result<Page<R, I>, Error<E>>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        loop {
            if self.pending.is_none() {
                self.pending = self.requests.next_call().map_err(self.page_error)?;
            }
            let Some(sending) = &mut self.pending else { return Poll::Ready(None) };
            let ended = ready!(sending.as_mut().poll(context));
            self.pending = None;

            if let Some(page) = self.receive(ended)? {
                return Poll::Ready(Some(Ok(page)));
            }
        }
    }
}

impl<I, E> Unpin for ListItems<I, E> {}

impl<I, E> fmt::Debug for ListItems<I, E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ListItems").field("items", &self.items.len()).finish_non_exhaustive()
    }
}

impl<R, I, E> fmt::Debug for ListPages<R, I, E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ListPages").finish_non_exhaustive()
    }
}
