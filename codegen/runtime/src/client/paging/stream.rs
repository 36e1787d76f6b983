//! The streams of items and of pages.

use super::error::{PageError, PageErrorKind};
use super::page::{DecodedPage, Outlined, Page, PageItems};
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

/// A stream of items from a paginated list. It fetches each page once the previous one is
/// exhausted, and ends after the last page or the first error.
///
/// Created by a call's `items` method, which exists if a `[[pages]]` rule in `counterpart.toml`
/// covers the operation. `I` is the item type, and `E` is the operation's error enum.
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
/// The call's timeout, deadline and headers apply to each page.
///
/// Each page is fetched with an ordinary call, including credentials and retries. The stream
/// doesn't borrow anything, so you can return it from a function.
///
/// Pages are never fetched in parallel. A parameter such as `limit` sets the page size, not the
/// total. To get just the first few items, stop reading the stream or use `take` from futures'
/// `StreamExt`.
///
/// The client always sends the page number or offset, even for the first page, because some servers
/// paginate differently without it. If you set that parameter on the call, the list starts there.
///
/// # Resuming a list
///
/// To resume a list later, read it with `pages`, save the cursor from `page.reply().value()`, and
/// set it on a new call: `client.list_orders().cursor(saved).items()`.
///
/// You can't start from a saved URL, so set that URL's parameters instead. If the operation doesn't
/// declare one of them, add it with an overlay to get a setter. This is only needed for resuming,
/// since the stream follows the server's URLs with all their parameters.
///
/// # Next-page URLs
///
/// The client only follows a next-page URL if it's under the base URL, so your credentials are
/// never sent to another server. If the URL is missing a required query parameter, such as
/// `api-version`, the client reuses the value from your call.
#[doc(alias = "Paginator")]
#[must_use = "a stream does nothing unless it is polled"]
pub struct ListItems<I, E> {
    pages: ListPages<(), I, E>,
    items: std::vec::IntoIter<I>,
}

/// A stream of pages, created by a call's `pages` method. It ends after the last page, which may be
/// empty, or after the first error. `R` is the operation's response enum.
#[must_use = "a stream does nothing unless it is polled"]
pub struct ListPages<R, I, E> {
    requests: Requests,
    decode: Box<DecodePage<R, I, E>>,
    /// A pointer, so that the stream's methods don't need the constructor's `E: 'static` bound.
    page_error: fn(PageError) -> Error<E>,
    read_item: fn(Value<'_>) -> Option<I>,
    pending: Option<Sending>,
}

type DecodePage<R, I, E> = dyn Fn(EndedCall) -> Result<DecodedPage<R, I>, Error<E>> + Send;

/// The part of a list that does not depend on the types of the operation.
struct Requests {
    client: Client,
    settings: CallSettings,
    prepare: fn(&Client, Draft) -> UnsentCall,
    progress: Progress,
    /// The number of pages since the last item.
    empty_pages: u32,
    most_empty_pages: u32,
}

impl<Q: Operation> PendingCall<Q> {
    /// The pages, beginning with the one that the request asks for.
    pub fn into_pages<I: 'static>(
        self,
        paging: Paging,
        read_item: fn(Value<'_>) -> Option<I>,
    ) -> ListPages<Q::Response, I, Q::Problem> {
        self.into_pages_at(paging, read_item, |_| None, |_| None)
    }

    /// Like [`into_pages`](Self::into_pages), but each page borrows its items from the field of its
    /// response that both functions find.
    pub fn into_pages_at<I: 'static>(
        self,
        paging: Paging,
        read_item: fn(Value<'_>) -> Option<I>,
        locate: fn(&Q::Response) -> Option<&Vec<I>>,
        locate_mut: fn(&mut Q::Response) -> Option<&mut Vec<I>>,
    ) -> ListPages<Q::Response, I, Q::Problem> {
        self.into_list(paging, read_item, move |response| {
            let items = locate(&response).map(|_| PageItems::InReply(locate, locate_mut));
            (response, items)
        })
    }

    /// The items of these pages.
    pub fn into_items<I: 'static>(
        self,
        paging: Paging,
        read_item: fn(Value<'_>) -> Option<I>,
    ) -> ListItems<I, Q::Problem> {
        self.into_items_at(paging, read_item, |_| None)
    }

    /// Like [`into_items`](Self::into_items), but takes the items from the field that `locate`
    /// finds in a decoded response. That saves about a third of the instructions.
    pub fn into_items_at<I: 'static>(
        self,
        paging: Paging,
        read_item: fn(Value<'_>) -> Option<I>,
        locate: fn(&mut Q::Output) -> Option<&mut Vec<I>>,
    ) -> ListItems<I, Q::Problem> {
        // The whole response is decoded, since a wrong cursor or flag would end the list early.
        let pages = self.into_list(paging, read_item, move |response| {
            let mut output = (Q::CONVERSIONS.into_output)(response);
            ((), locate(&mut output).map(std::mem::take).map(PageItems::Separate))
        });
        ListItems { pages, items: Vec::new().into_iter() }
    }

    /// `split` returns the value that a page keeps of a response, and the items if it has them.
    fn into_list<R, I>(
        self,
        paging: Paging,
        read_item: fn(Value<'_>) -> Option<I>,
        split: impl Fn(Q::Response) -> (R, Option<PageItems<R, I>>) + Send + 'static,
    ) -> ListPages<R, I, Q::Problem> {
        let requests = Requests::new(self, paging);
        let decode = Box::new(move |ended: EndedCall| {
            let raw = ended.raw_response();
            let Outlined(response, outline) = ended.into_value::<Q, _>()?;
            let (value, items) = split(response);
            Ok(DecodedPage { reply: Reply::new(value, raw), items, outline })
        });
        ListPages { requests, decode, page_error: Error::from_page, read_item, pending: None }
    }
}

impl<I, E> ListItems<I, E> {
    /// Returns the next item. This method is cancel safe.
    pub async fn next(&mut self) -> Option<Result<I, Error<E>>> {
        poll_fn(|context| Pin::new(&mut *self).poll_next(context)).await
    }

    /// Collects all remaining items, or returns the first error.
    ///
    /// On error, any items collected so far are dropped. To keep them, use `next` instead.
    pub async fn collect_all(mut self) -> Result<Vec<I>, Error<E>> {
        let mut items = Vec::new();
        while let Some(item) = self.next().await {
            items.push(item?);
        }
        Ok(items)
    }

    /// Sets how many consecutive empty pages to fetch before failing with
    /// [`PageErrorKind::EmptyPages`]. The default is 1,000.
    pub fn with_empty_page_limit(self, pages: u32) -> Self {
        Self { pages: self.pages.with_empty_page_limit(pages), ..self }
    }
}

impl<R, I, E> ListPages<R, I, E> {
    /// Returns the next page. This method is cancel safe.
    pub async fn next(&mut self) -> Option<Result<Page<R, I>, Error<E>>> {
        poll_fn(|context| Pin::new(&mut *self).poll_next(context)).await
    }

    /// Collects all remaining pages, or returns the first error.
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
        let decoded = match (self.decode)(ended) {
            Ok(decoded) => decoded,
            Err(error) if requests.progress.ends_despite(error.status()) => return Ok(None),
            Err(error) => return Err(error),
        };

        let mode = requests.client.mode();
        let page = decoded
            .examine(&mut requests.progress, mode, self.read_item)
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
