//! Pagers for methods that follow [AIP-158](https://google.aip.dev/158).

use std::collections::HashSet;
use std::fmt;
use std::future::poll_fn;
use std::hash::BuildHasher;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use futures_core::Stream;
use prost::Message;
use tonic::{Request, Response, Status};

use super::{CallError, Client, Method, Transport};
use crate::standard::MethodError;

/// The default limit is generous because a server that filters a large table can send many empty
/// pages between items.
const EMPTY_PAGE_LIMIT: u32 = 1000;

type PageResult<R, E> = Result<Response<R>, CallError<E>>;
type PageFuture<R, E> = Pin<Box<dyn Future<Output = PageResult<R, E>> + Send>>;

/// A stream of a paginated method's responses, returned by a client method such as
/// `list_books_pages`.
///
/// It starts at the request's `page_token`, and ends after the last page or the first error. Each
/// page is an ordinary call with the request's metadata and timeout, and isn't requested until you
/// ask for it. If the request has a `skip` field, that only applies to the first page.
///
/// If the server repeats a page token or exceeds the [empty page
/// limit](Self::with_empty_page_limit), the stream fails with an `INTERNAL` [`CallError::Status`].
#[must_use = "a stream does nothing unless it is polled"]
pub struct ListPages<R, E> {
    request_page: Box<dyn Fn(String) -> PageFuture<R, E> + Send>,
    next_page_token: fn(&R) -> &str,
    is_empty: fn(&R) -> bool,
    next_token: Option<String>,
    pending: Option<PageFuture<R, E>>,
    /// Hashes of the tokens sent so far. A list can have millions of pages.
    sent_tokens: HashSet<u64>,
    /// The number of pages since the last item.
    empty_pages: u32,
    empty_page_limit: u32,
}

/// A stream of the items on all [pages](ListPages), returned by a client method such as
/// `list_books_items`. `R` is the response message, and `I` is the item type.
#[must_use = "a stream does nothing unless it is polled"]
pub struct ListItems<R, I, E> {
    pages: ListPages<R, E>,
    take_items: fn(R) -> Vec<I>,
    items: std::vec::IntoIter<I>,
}

/// Accessors for the pagination fields of request `Q` and response `R`.
#[derive(Debug)]
pub struct PageFields<Q, R> {
    /// Reads `page_token`, which is empty for the first page.
    pub page_token: fn(&Q) -> &str,
    /// Turns the first request into one for a later page: writes `page_token`, and clears `skip`.
    pub set_page_token: fn(&mut Q, String),
    /// Reads `next_page_token`, which is empty on the last page.
    pub next_page_token: fn(&R) -> &str,
    /// Returns true if a page has no items.
    pub is_empty: fn(&R) -> bool,
}

impl<T: Transport + 'static> Client<T> {
    /// Returns a stream that makes one unary call per page.
    pub fn pages<Q, R, E>(
        &self,
        method: Method,
        request: Request<Q>,
        fields: &PageFields<Q, R>,
    ) -> ListPages<R, E>
    where
        Q: Message + Clone + 'static,
        R: Message + Default + 'static,
        E: MethodError,
    {
        let PageFields { page_token, set_page_token, next_page_token, is_empty } = *fields;
        let (metadata, extensions, message) = request.into_parts();
        let client = self.clone();
        // The pager has errors of its own, which no failed call announces.
        CallError::<E>::register_eraser();
        ListPages {
            next_token: Some(page_token(&message).to_owned()),
            request_page: Box::new(move |token| {
                let mut message = message.clone();
                // The first request is sent as it is. No later one has its token.
                if token != page_token(&message) {
                    set_page_token(&mut message, token);
                }
                let request = Request::from_parts(metadata.clone(), extensions.clone(), message);
                let client = client.clone();
                Box::pin(async move { client.unary(method, request).await })
            }),
            next_page_token,
            is_empty,
            pending: None,
            sent_tokens: HashSet::new(),
            empty_pages: 0,
            empty_page_limit: EMPTY_PAGE_LIMIT,
        }
    }
}

impl<R, E> ListPages<R, E> {
    /// Returns the next page. This method is cancel safe.
    pub async fn next(&mut self) -> Option<PageResult<R, E>> {
        poll_fn(|context| Pin::new(&mut *self).poll_next(context)).await
    }

    /// Returns all remaining pages, or the first error.
    pub async fn collect_all(mut self) -> Result<Vec<Response<R>>, CallError<E>> {
        let mut pages = Vec::new();
        while let Some(page) = self.next().await {
            pages.push(page?);
        }
        Ok(pages)
    }

    /// Sets how many consecutive empty pages make the stream fail instead of requesting another
    /// page. Default: 1,000.
    pub fn with_empty_page_limit(self, pages: u32) -> Self {
        Self { empty_page_limit: pages, ..self }
    }

    #[doc(hidden)]
    pub fn into_items<I>(self, take_items: fn(R) -> Vec<I>) -> ListItems<R, I, E> {
        ListItems { pages: self, take_items, items: Vec::new().into_iter() }
    }

    /// Fails if requesting the page for `token` could make the list endless.
    fn check_progress(&mut self, token: &str) -> Result<(), Status> {
        let hash = self.sent_tokens.hasher().hash_one(token);
        if !self.sent_tokens.insert(hash) {
            return Err(Status::internal("the server repeated a page token"));
        }
        if self.empty_pages > 0 && self.empty_pages >= self.empty_page_limit {
            return Err(Status::internal(format!(
                "the server sent {} empty pages in a row; raise this limit with \
                 `with_empty_page_limit`",
                self.empty_pages
            )));
        }
        Ok(())
    }

    fn advance_past(&mut self, page: &R) {
        let token = (self.next_page_token)(page);
        self.next_token = (!token.is_empty()).then(|| token.to_owned());
        self.empty_pages = if (self.is_empty)(page) { self.empty_pages + 1 } else { 0 };
    }
}

impl<R, I, E> ListItems<R, I, E> {
    /// Returns the next item. This method is cancel safe.
    pub async fn next(&mut self) -> Option<Result<I, CallError<E>>> {
        poll_fn(|context| Pin::new(&mut *self).poll_next(context)).await
    }

    /// Returns all remaining items, or the first error.
    pub async fn collect_all(mut self) -> Result<Vec<I>, CallError<E>> {
        let mut items = Vec::new();
        while let Some(item) = self.next().await {
            items.push(item?);
        }
        Ok(items)
    }

    /// See [`ListPages::with_empty_page_limit`].
    pub fn with_empty_page_limit(self, pages: u32) -> Self {
        Self { pages: self.pages.with_empty_page_limit(pages), ..self }
    }
}

impl<R, E> Stream for ListPages<R, E> {
    type Item = PageResult<R, E>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if let Some(token) = self.next_token.take() {
            self.check_progress(&token).map_err(CallError::<E>::Status)?;
            self.pending = Some((self.request_page)(token));
        }
        let Some(pending) = &mut self.pending else { return Poll::Ready(None) };
        let result = ready!(pending.as_mut().poll(context));
        self.pending = None;

        if let Ok(page) = &result {
            self.advance_past(page.get_ref());
        }
        Poll::Ready(Some(result))
    }
}

impl<R, I, E> Stream for ListItems<R, I, E> {
    type Item = Result<I, CallError<E>>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        loop {
            if let Some(item) = self.items.next() {
                return Poll::Ready(Some(Ok(item)));
            }
            match ready!(Pin::new(&mut self.pages).poll_next(context)?) {
                Some(page) => self.items = (self.take_items)(page.into_inner()).into_iter(),
                None => return Poll::Ready(None),
            }
        }
    }
}

impl<R, I, E> Unpin for ListItems<R, I, E> {}

impl<R, E> fmt::Debug for ListPages<R, E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ListPages").finish_non_exhaustive()
    }
}

impl<R, I, E> fmt::Debug for ListItems<R, I, E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ListItems").field("items", &self.items.len()).finish_non_exhaustive()
    }
}
