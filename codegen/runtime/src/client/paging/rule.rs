//! The description of how an operation divides its list into pages.

use super::input::PageInput;

/// The names of nested properties, the outermost first. The empty path is the value itself.
pub(super) type Path = &'static [&'static str];

/// The source of the next page's position.
#[derive(Debug, Clone, Copy)]
pub(super) enum Style {
    Cursor { input: PageInput, next: Output },
    LastItem { input: PageInput },
    Numbered { unit: Unit, input: PageInput, first: First },
    Link,
    NextUrl { next: Output },
}

/// The place of a cursor or a URL in a response.
#[derive(Debug, Clone, Copy)]
pub(super) enum Output {
    Body(Path),
    Header(&'static str),
}

/// The end of a list whose last page still has a cursor or a URL.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum End {
    EmptyPage,
    RepeatedCursor,
}

/// What the position of a numbered list counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Unit {
    Pages,
    Items,
}

/// The number of the first page or item.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum First {
    /// The rule or the document has it, so the first request can have it too.
    Stated(u64),
    /// It is not sent, since the server's own first page is right even if this number is not.
    /// Only `counterpart conform` assumes one, since generating a client fails without `first`.
    Assumed(u64),
}

impl First {
    pub(super) fn number(self) -> u64 {
        let (Self::Stated(number) | Self::Assumed(number)) = self;
        number
    }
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
    pub(super) end: Option<End>,
    pub(super) success_code: Option<&'static str>,
    pub(super) required_query: &'static [&'static str],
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
            end: None,
            success_code: None,
            required_query: &[],
            accept: None,
        }
    }

    /// The name of the header field that selects the page, if a header field does.
    pub(super) fn position_header(&self) -> Option<&'static str> {
        let (Style::Cursor { input, .. }
        | Style::LastItem { input }
        | Style::Numbered { input, .. }) = self.style
        else {
            return None;
        };
        if let PageInput::Header(name) = input { Some(name) } else { None }
    }

    /// The response has a cursor at `next`.
    pub fn cursor(input: PageInput, next: Path) -> Self {
        Self::new(Style::Cursor { input, next: Output::Body(next) })
    }

    /// The response has a cursor in a header field.
    pub fn header_cursor(input: PageInput, header: &'static str) -> Self {
        Self::new(Style::Cursor { input, next: Output::Header(header) })
    }

    /// The [`id`](Self::id) of the last item is the cursor.
    pub fn last_item(input: PageInput) -> Self {
        Self::new(Style::LastItem { input })
    }

    /// Pages are numbered, and the first request asks for the page `first`.
    pub fn pages_from(input: PageInput, first: u64) -> Self {
        Self::new(Style::Numbered { unit: Unit::Pages, input, first: First::Stated(first) })
    }

    /// Pages are numbered. The server is assumed to send the page `first` if a request names none.
    pub fn page_number(input: PageInput, first: u64) -> Self {
        Self::new(Style::Numbered { unit: Unit::Pages, input, first: First::Assumed(first) })
    }

    /// Items are numbered, and the first request asks for the item `first`.
    pub fn offsets_from(input: PageInput, first: u64) -> Self {
        Self::new(Style::Numbered { unit: Unit::Items, input, first: First::Stated(first) })
    }

    /// Items are assumed to be numbered from 0. The first request names no offset.
    pub fn offset(input: PageInput) -> Self {
        Self::new(Style::Numbered { unit: Unit::Items, input, first: First::Assumed(0) })
    }

    /// The header field `Link` has the URL of the next page.
    pub fn link() -> Self {
        Self::new(Style::Link)
    }

    /// The response has the URL of the next page at `next`.
    pub fn next_url(next: Path) -> Self {
        Self::new(Style::NextUrl { next: Output::Body(next) })
    }

    /// The response has the URL of the next page in a header field.
    pub fn header_url(header: &'static str) -> Self {
        Self::new(Style::NextUrl { next: Output::Header(header) })
    }

    /// Sets the path of the array of items. Without it, the response itself is the array.
    pub fn items(self, items: Path) -> Self {
        Self { items, ..self }
    }

    /// Sets the path of an item's id. Without it, items are compared as a whole.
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

    /// Sets the path of the number of items in the whole list.
    pub fn total(self, path: Path) -> Self {
        Self { total: Some(path), ..self }
    }

    /// Sets the path of the number of pages in the whole list.
    pub fn page_count(self, path: Path) -> Self {
        Self { page_count: Some(path), ..self }
    }

    /// Sets the parameter for the page size. A page with fewer items then ends the list.
    pub fn limit(self, input: PageInput) -> Self {
        Self { limit: Some(input), ..self }
    }

    /// Ends the list at an empty page, even if that has a cursor or a URL.
    pub fn ends_with_empty_page(self) -> Self {
        Self { end: Some(End::EmptyPage), ..self }
    }

    /// Ends the list at a page that has the cursor or the URL by which it was requested.
    pub fn ends_with_repeated_cursor(self) -> Self {
        Self { end: Some(End::RepeatedCursor), ..self }
    }

    /// Names a result code that doesn't report a failure, although it looks like one.
    pub fn success_code(self, code: &'static str) -> Self {
        Self { success_code: Some(code), ..self }
    }

    /// Names the query parameters that are repeated if the URL of the next page lacks them.
    pub fn required_query(self, names: &'static [&'static str]) -> Self {
        Self { required_query: names, ..self }
    }

    /// Asks for this media type of JSON, if the response has others too.
    pub fn accept(self, media_type: &'static str) -> Self {
        Self { accept: Some(media_type), ..self }
    }

    /// Returns true if a path of the rule begins with this property of the response.
    pub(super) fn reads_property(&self, name: &str) -> bool {
        let next = match self.style {
            Style::Cursor { next: Output::Body(path), .. }
            | Style::NextUrl { next: Output::Body(path) } => Some(path),
            _ => None,
        };
        let paths = [Some(self.items), next, self.more, self.done, self.total, self.page_count];
        paths.into_iter().flatten().any(|path| path.first() == Some(&name))
    }
}
