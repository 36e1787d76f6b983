//! The description of how an operation divides its list into pages.

use super::input::PageInput;

/// The names of nested properties, the outermost first. The empty path is the value itself.
pub(super) type Path = &'static [&'static str];

/// The source of the next page's position.
#[derive(Debug, Clone, Copy)]
pub(super) enum Style {
    Cursor { input: PageInput, next: Path },
    LastItem { input: PageInput },
    PageNumber { input: PageInput, first: u64 },
    Offset { input: PageInput },
    Link,
    NextUrl { next: Path },
}

/// A rule for pages, as generated code states it. The methods correspond to the keys of
/// `[[pages]]`.
#[doc(hidden)]
#[derive(Debug, Clone)]
#[must_use]
pub struct Paging {
    pub(super) style: Style,
    pub(super) items: Path,
    pub(super) id: Path,
    pub(super) more: Option<Path>,
    pub(super) done: Option<Path>,
    pub(super) total: Option<Path>,
    pub(super) page_count: Option<Path>,
    pub(super) limit: Option<PageInput>,
    pub(super) accept: Option<&'static str>,
}

impl Paging {
    fn new(style: Style) -> Self {
        Self {
            style,
            items: &[],
            id: &[],
            more: None,
            done: None,
            total: None,
            page_count: None,
            limit: None,
            accept: None,
        }
    }

    /// The response has a cursor at `next`.
    pub fn cursor(input: PageInput, next: Path) -> Self {
        Self::new(Style::Cursor { input, next })
    }

    /// The [`id`](Self::id) of the last item is the cursor.
    pub fn last_item(input: PageInput) -> Self {
        Self::new(Style::LastItem { input })
    }

    /// Pages are numbered, beginning with `first`.
    pub fn page_number(input: PageInput, first: u64) -> Self {
        Self::new(Style::PageNumber { input, first })
    }

    /// The request states how many items to skip.
    pub fn offset(input: PageInput) -> Self {
        Self::new(Style::Offset { input })
    }

    /// The header field `Link` has the URL of the next page.
    pub fn link() -> Self {
        Self::new(Style::Link)
    }

    /// The response has the URL of the next page at `next`.
    pub fn next_url(next: Path) -> Self {
        Self::new(Style::NextUrl { next })
    }

    /// Sets the place of the items. Without it, the response is an array.
    pub fn items(self, items: Path) -> Self {
        Self { items, ..self }
    }

    /// Sets the part of an item that identifies it. Without it, the whole item does.
    pub fn id(self, id: Path) -> Self {
        Self { id, ..self }
    }

    /// Sets the flag that is `false` on the last page.
    pub fn more(self, path: Path) -> Self {
        Self { more: Some(path), ..self }
    }

    /// Sets the flag that is `true` on the last page.
    pub fn done(self, path: Path) -> Self {
        Self { done: Some(path), ..self }
    }

    /// Sets the place of the number of all items.
    pub fn total(self, path: Path) -> Self {
        Self { total: Some(path), ..self }
    }

    /// Sets the place of the number of all pages.
    pub fn page_count(self, path: Path) -> Self {
        Self { page_count: Some(path), ..self }
    }

    /// Sets the place of the requested size, which only the last page does not reach.
    pub fn limit(self, input: PageInput) -> Self {
        Self { limit: Some(input), ..self }
    }

    /// Asks for this media type of JSON, if the response has others too.
    pub fn accept(self, media_type: &'static str) -> Self {
        Self { accept: Some(media_type), ..self }
    }
}
