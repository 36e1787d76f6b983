//! The streams of items and of pages before the interface `v4`. They borrow their client.

use super::{CallFuture, DetailedFuture, PagingError};
use crate::client::paging::{DecodedPage, Next, Progress};
use crate::client::{Client, Page, PageError, Paging};
use crate::json::Value;
use crate::message::{Draft, Read, Request, Response, Write};
use futures_core::Stream;
use std::fmt;
use std::future::poll_fn;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

type Call<'c, R, E> = fn(&'c Client, Draft) -> CallFuture<'c, R, E>;
type Adjustment<'c, R, E> = Box<dyn Fn(CallFuture<'c, R, E>) -> CallFuture<'c, R, E> + Send + 'c>;

/// A stream over the items of all pages of a list. It requests a page when the items of the
/// previous one are used up, and ends after the last page or the first error.
///
/// A generated client has a method such as `list_orders_pager` for each operation that a rule in
/// `[[pages]]` of `counterpart.toml` covers. `R` and `E` are the response and the error of the
/// operation, and `I` is an item.
///
/// ```
/// # use counterpart::client::{Pager, PagingError};
/// # use gitea::operations::{UserCurrentListReposError as E, UserCurrentListReposResponse as R};
/// # async fn example(mut names: Pager<'_, R, E, String>) -> Result<(), PagingError<E>> {
/// while let Some(name) = names.next().await {
///     println!("{}", name?);
/// }
/// # Ok(())
/// # }
/// ```
#[doc(hidden)]
#[must_use = "a stream does nothing unless it is polled"]
pub struct Pager<'c, R, E, I> {
    pages: PageStream<'c, R, E, I>,
    items: std::vec::IntoIter<I>,
}

/// A stream over the pages of a list, from [`Pager::pages`]. It ends after the last page, which can
/// be empty, or the first error.
#[doc(hidden)]
#[must_use = "a stream does nothing unless it is polled"]
pub struct PageStream<'c, R, E, I> {
    client: &'c Client,
    progress: Progress,
    call: Call<'c, R, E>,
    adjustments: Vec<Adjustment<'c, R, E>>,
    read: fn(Value<'_>) -> Option<I>,
    pending: Option<DetailedFuture<'c, R, E>>,
}

impl Client {
    /// Creates a pager that starts with the page that `request` asks for. `read` decodes one item.
    #[doc(hidden)]
    pub fn pager<Q, R, E, I>(
        &self,
        request: &Q,
        paging: Paging,
        read: fn(Value<'_>) -> Option<I>,
    ) -> Pager<'_, R, E, I>
    where
        Q: Request + Write,
        R: Response + Read,
        E: Response + Read,
    {
        let progress = self.begin_list::<Q, R, E>(self.encode(request), paging);
        // Each page is an ordinary call, with the credentials, checks and retries of any other.
        Pager::new(self, progress, Self::call_encoded::<Q, R, E>, read)
    }
}

impl<'c, R, E, I> Pager<'c, R, E, I> {
    fn new(
        client: &'c Client,
        progress: Progress,
        call: Call<'c, R, E>,
        read: fn(Value<'_>) -> Option<I>,
    ) -> Self {
        let pages =
            PageStream { client, progress, call, adjustments: Vec::new(), read, pending: None };
        Self { pages, items: Vec::new().into_iter() }
    }

    /// Changes the call for each page:
    /// `with_each_call(|call| call.with_header("x-tenant", "acme"))`.
    pub fn with_each_call(
        mut self,
        adjust: impl Fn(CallFuture<'c, R, E>) -> CallFuture<'c, R, E> + Send + 'c,
    ) -> Self {
        self.pages.adjustments.push(Box::new(adjust));
        self
    }

    /// Streams whole pages instead of items. The rest of a page whose first items were taken
    /// already is dropped.
    pub fn pages(self) -> PageStream<'c, R, E, I> {
        self.pages
    }
}

impl<R: Response + Read, E: Response + Read, I> Pager<'_, R, E, I> {
    /// The next item. Dropping the future loses nothing.
    pub async fn next(&mut self) -> Option<Result<I, PagingError<E>>> {
        poll_fn(|context| Pin::new(&mut *self).poll_next(context)).await
    }

    /// All remaining items, or the first error.
    pub async fn collect_all(mut self) -> Result<Vec<I>, PagingError<E>> {
        let mut items = Vec::new();
        while let Some(item) = self.next().await {
            items.push(item?);
        }
        Ok(items)
    }
}

impl<R: Response + Read, E: Response + Read, I> Stream for Pager<'_, R, E, I> {
    type Item = Result<I, PagingError<E>>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        loop {
            if let Some(item) = self.items.next() {
                return Poll::Ready(Some(Ok(item)));
            }
            match ready!(Pin::new(&mut self.pages).poll_next(context)) {
                Some(Ok(page)) => self.items = page.into_items().into_iter(),
                Some(Err(error)) => return Poll::Ready(Some(Err(error))),
                None => return Poll::Ready(None),
            }
        }
    }
}

impl<'c, R: Response + Read, E: Response + Read, I> PageStream<'c, R, E, I> {
    /// The next page. Dropping the future loses nothing.
    pub async fn next(&mut self) -> Option<Result<Page<R, I>, PagingError<E>>> {
        poll_fn(|context| Pin::new(&mut *self).poll_next(context)).await
    }

    /// All remaining pages, or the first error.
    pub async fn collect_all(mut self) -> Result<Vec<Page<R, I>>, PagingError<E>> {
        let mut pages = Vec::new();
        while let Some(page) = self.next().await {
            pages.push(page?);
        }
        Ok(pages)
    }

    /// The call for the next page; `None` at the end of the list.
    fn next_call(&mut self) -> Result<Option<DetailedFuture<'c, R, E>>, PageError> {
        let url = match self.progress.take_next() {
            Next::Draft => None,
            Next::Url(url) => Some(url),
            Next::Error(error) => return Err(error),
            Next::End => return Ok(None),
        };
        let mut call = (self.call)(self.client, self.progress.draft());
        if let Some((url, unsent)) = url.zip(call.unsent()) {
            self.progress.follow(&url, unsent)?;
        }
        Ok(Some(self.adjustments.iter().fold(call, |call, adjust| adjust(call)).detailed()))
    }
}

impl<R: Response + Read, E: Response + Read, I> Stream for PageStream<'_, R, E, I> {
    type Item = Result<Page<R, I>, PagingError<E>>;

    fn poll_next(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let this = self.get_mut();
        loop {
            if this.pending.is_none() {
                match this.next_call() {
                    Ok(call) => this.pending = call,
                    Err(error) => return Poll::Ready(Some(Err(PagingError::Page(error)))),
                }
            }
            let Some(call) = &mut this.pending else { return Poll::Ready(None) };
            let outcome = ready!(Pin::new(call).poll(context));
            this.pending = None;

            let page = match outcome {
                Ok(reply) => {
                    let mode = this.client.mode();
                    DecodedPage { reply, items: None, outline: None }
                        .examine(&mut this.progress, mode, this.read)
                        .map_err(PagingError::Page)
                }
                Err(error) if this.progress.ends_despite(error.status()) => Ok(None),
                Err(error) => Err(PagingError::Call(error)),
            };
            if let Some(page) = page.transpose() {
                return Poll::Ready(Some(page));
            }
        }
    }
}

impl<R, E, I> Unpin for Pager<'_, R, E, I> {}
impl<R, E, I> Unpin for PageStream<'_, R, E, I> {}

impl<R, E, I> fmt::Debug for Pager<'_, R, E, I> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Pager").field("items", &self.items.len()).finish_non_exhaustive()
    }
}

impl<R, E, I> fmt::Debug for PageStream<'_, R, E, I> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("PageStream").finish_non_exhaustive()
    }
}
