//! A rule for pages, as the user writes it.

use super::fit::path_of;
use counterpart_core::formats::json_pointer::is_json_pointer;
use counterpart_core::media_type::is_token;
use counterpart_model::{ListEnd, PageInput};
use serde::{Deserialize, Deserializer, Serialize};

/// A pagination rule, which adds a pager to every matching operation. It corresponds to a
/// `[[pages]]` table in `counterpart.toml`.
///
/// An operation matches if it has every parameter and property that the rule refers to. A
/// *parameter* is a query parameter name, a `deepObject` property such as `page[number]`, or a JSON
/// pointer into the request body. All other locations are JSON pointers into the response.
///
/// ```
/// # use counterpart_openapi::PageRule;
/// let by_cursor = PageRule::cursor("after", "/meta/next").items("/data").more("/has_more");
/// let by_number = PageRule::page_number("page").first(1).tag("repositories");
/// ```
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
#[must_use]
pub struct PageRule {
    pub(super) style: Style,
    pub(super) parameter: Option<String>,
    pub(super) next: Option<String>,
    pub(super) next_header: Option<String>,
    pub(super) first: Option<u64>,
    pub(super) items: Option<String>,
    pub(super) id: Option<String>,
    pub(super) more: Option<String>,
    pub(super) done: Option<String>,
    pub(super) total: Option<String>,
    pub(super) page_count: Option<String>,
    pub(super) limit: Option<String>,
    pub(super) end: Option<End>,
    #[serde(default, deserialize_with = "code")]
    pub(super) success_code: Option<String>,
    #[serde(
        rename = "tag",
        default,
        deserialize_with = "names",
        skip_serializing_if = "Vec::is_empty"
    )]
    pub(super) tags: Vec<String>,
    #[serde(
        rename = "operation",
        default,
        deserialize_with = "names",
        skip_serializing_if = "Vec::is_empty"
    )]
    pub(super) operations: Vec<String>,
    #[serde(default, deserialize_with = "names", skip_serializing_if = "Vec::is_empty")]
    pub(super) except: Vec<String>,
}

/// The styles in the order of preference: a position from the server is safer than one that the
/// client computes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Style {
    Link,
    NextUrl,
    Cursor,
    LastItem,
    PageNumber,
    Offset,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum End {
    EmptyPage,
    RepeatedCursor,
}

impl From<End> for ListEnd {
    fn from(end: End) -> Self {
        match end {
            End::EmptyPage => Self::EmptyPage,
            End::RepeatedCursor => Self::RepeatedCursor,
        }
    }
}

fn names<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<String>, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged, expecting = "expected a string or a list of strings")]
    enum Names {
        One(String),
        Several(Vec<String>),
    }
    Ok(match Names::deserialize(deserializer)? {
        Names::One(name) => vec![name],
        Names::Several(names) => names,
    })
}

fn code<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<String>, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged, expecting = "expected an integer or a string")]
    enum Code {
        Number(i64),
        Text(String),
    }
    Ok(Option::deserialize(deserializer)?.map(|code| match code {
        Code::Number(number) => number.to_string(),
        Code::Text(text) => text,
    }))
}

impl PageRule {
    fn new(style: Style) -> Self {
        Self {
            style,
            parameter: None,
            next: None,
            next_header: None,
            first: None,
            items: None,
            id: None,
            more: None,
            done: None,
            total: None,
            page_count: None,
            limit: None,
            end: None,
            success_code: None,
            tags: Vec::new(),
            operations: Vec::new(),
            except: Vec::new(),
        }
    }

    /// Paginates by cursor. The cursor is read from `next` in the response, and sent as `parameter`
    /// in the next request.
    pub fn cursor(parameter: impl Into<String>, next: impl Into<String>) -> Self {
        Self { next: Some(next.into()), ..Self::new(Style::Cursor).parameter(parameter) }
    }

    /// Like [`cursor`](Self::cursor), but reads the cursor from a response header. `parameter` may
    /// also be a header.
    pub fn header_cursor(parameter: impl Into<String>, header: impl Into<String>) -> Self {
        Self { next_header: Some(header.into()), ..Self::new(Style::Cursor).parameter(parameter) }
    }

    /// Paginates by sending the last item's ID as `parameter`. `id` is a pointer into an item.
    pub fn last_item(parameter: impl Into<String>, id: impl Into<String>) -> Self {
        Self::new(Style::LastItem).parameter(parameter).id(id)
    }

    /// Paginates by sending the page number as `parameter`. Set [`first`](Self::first) as well.
    pub fn page_number(parameter: impl Into<String>) -> Self {
        Self::new(Style::PageNumber).parameter(parameter)
    }

    /// Paginates by sending the offset of the page's first item as `parameter`. Set
    /// [`first`](Self::first) as well.
    pub fn offset(parameter: impl Into<String>) -> Self {
        Self::new(Style::Offset).parameter(parameter)
    }

    /// Follows the next-page URL in the `Link` header. The operation must document that header,
    /// unless the rule specifies a [`parameter`](Self::parameter) or the
    /// [`operation`](Self::operation).
    pub fn link() -> Self {
        Self::new(Style::Link)
    }

    /// Follows the next-page URL found at `next` in the response.
    pub fn next_url(next: impl Into<String>) -> Self {
        Self { next: Some(next.into()), ..Self::new(Style::NextUrl) }
    }

    /// Follows a header that contains just the next page's URL. As with [`link`](Self::link), the
    /// operation must document the header, unless the rule specifies a parameter or the operation.
    pub fn header_url(header: impl Into<String>) -> Self {
        Self { next_header: Some(header.into()), ..Self::new(Style::NextUrl) }
    }

    /// Limits a URL-based rule to operations that have this parameter.
    pub fn parameter(self, parameter: impl Into<String>) -> Self {
        Self { parameter: Some(parameter.into()), ..self }
    }

    /// Sets the first page number or offset. It's sent in the first request, unless the caller
    /// starts elsewhere.
    ///
    /// You can omit this if the parameter has a `default` of 0 or 1, or is a page number with a
    /// `minimum` of 1. Otherwise, omitting it causes a warning, since the wrong number would skip
    /// or duplicate items.
    pub fn first(self, number: u64) -> Self {
        Self { first: Some(number), ..self }
    }

    /// Sets where to find the items. The default is the response itself if it's an array, or
    /// otherwise the only array in it.
    pub fn items(self, pointer: impl Into<String>) -> Self {
        Self { items: Some(pointer.into()), ..self }
    }

    /// Sets the item property used to detect a repeated page, so that other properties can change
    /// between requests.
    pub fn id(self, pointer: impl Into<String>) -> Self {
        Self { id: Some(pointer.into()), ..self }
    }

    /// Ends the list when this flag is `false`.
    pub fn more(self, pointer: impl Into<String>) -> Self {
        Self { more: Some(pointer.into()), ..self }
    }

    /// Ends the list when this flag is `true`.
    pub fn done(self, pointer: impl Into<String>) -> Self {
        Self { done: Some(pointer.into()), ..self }
    }

    /// Ends the list after this number of items.
    pub fn total(self, pointer: impl Into<String>) -> Self {
        Self { total: Some(pointer.into()), ..self }
    }

    /// Ends the list after this number of pages.
    pub fn page_count(self, pointer: impl Into<String>) -> Self {
        Self { page_count: Some(pointer.into()), ..self }
    }

    /// Ends the list when a page has fewer items than this parameter requested. Items are lost if
    /// the server caps the page size.
    pub fn limit(self, parameter: impl Into<String>) -> Self {
        Self { limit: Some(parameter.into()), ..self }
    }

    /// Ends the list at an empty page, for a server that always sends a cursor or a URL. Items are
    /// lost if it also sends empty pages before the end.
    pub fn ends_with_empty_page(self) -> Self {
        Self { end: Some(End::EmptyPage), ..self }
    }

    /// Ends the list when a page returns the same cursor or URL that was used to request it.
    pub fn ends_with_repeated_cursor(self) -> Self {
        Self { end: Some(End::RepeatedCursor), ..self }
    }

    /// Names the result code with which the API reports success, such as `1000` in
    /// `{"code":1000}`. Otherwise, a page that has this code and omits its array is an error.
    pub fn success_code(self, code: impl std::fmt::Display) -> Self {
        Self { success_code: Some(code.to_string()), ..self }
    }

    /// Limits the rule to operations with this tag. Additional calls extend the selection.
    pub fn tag(mut self, tag: impl Into<String>) -> Self {
        self.tags.push(tag.into());
        self
    }

    /// Like [`tag`](Self::tag), but selects a single operation by its `operationId` or method name.
    pub fn operation(mut self, name: impl Into<String>) -> Self {
        self.operations.push(name.into());
        self
    }

    /// Excludes a matching operation, leaving it to any later rule.
    pub fn except(mut self, name: impl Into<String>) -> Self {
        self.except.push(name.into());
        self
    }

    /// The parameter, if it is a page number or an offset.
    pub(super) fn numbered_input(&self) -> Option<PageInput> {
        let is_numbered = matches!(self.style, Style::PageNumber | Style::Offset);
        let name = self.parameter.as_ref().filter(|_| is_numbered)?;
        Some(if name.starts_with('/') {
            PageInput::Body(path_of(name))
        } else {
            PageInput::Query(name.clone())
        })
    }

    /// The names of the keys that the rule has, apart from `style` and its selection.
    pub(super) fn keys(&self) -> impl Iterator<Item = &'static str> {
        let texts = self.texts().into_iter().filter_map(|(key, text)| text.map(|_| key));
        let others = [
            self.next_header.as_ref().map(|_| "next-header"),
            self.first.map(|_| "first"),
            self.end.map(|_| "end"),
        ];
        texts.chain(others.into_iter().flatten())
    }

    fn texts(&self) -> [(&'static str, Option<&str>); 9] {
        [
            ("parameter", self.parameter.as_deref()),
            ("next", self.next.as_deref()),
            ("items", self.items.as_deref()),
            ("id", self.id.as_deref()),
            ("more", self.more.as_deref()),
            ("done", self.done.as_deref()),
            ("total", self.total.as_deref()),
            ("page-count", self.page_count.as_deref()),
            ("limit", self.limit.as_deref()),
        ]
    }

    /// A sentence for each key that is missing, has no effect, or has no valid pointer.
    pub(super) fn faults(&self) -> Vec<String> {
        let Keys { required, optional } = self.style.keys();
        let has = |key: &str| {
            self.keys().any(|given| given == key || (key, given) == ("next", "next-header"))
        };
        let missing = required.iter().filter(|key| !has(key));
        let mut faults: Vec<String> =
            missing.map(|key| format!("this style requires the `{key}` key")).collect();
        let has_effect = |key: &&str| {
            [required, optional, &["items", "more", "done"]].iter().any(|keys| keys.contains(key))
        };
        let useless = self.keys().filter(|key| !has_effect(key));
        faults
            .extend(useless.map(|key| format!("`{key}` has no effect with this style; remove it")));

        if self.next.is_some() && self.next_header.is_some() {
            faults.push("cannot set both `next` and `next-header`; remove one".to_owned());
        }
        if let Some(name) = self.next_header.as_deref().filter(|name| !is_token(name)) {
            faults.push(format!("`{name}` in `next-header` is not a valid header name"));
        }
        for (key, text) in self.texts() {
            let is_name =
                |text: &str| ["parameter", "limit"].contains(&key) && !text.starts_with('/');
            if let Some(text) = text.filter(|text| !is_name(text) && !is_json_pointer(text)) {
                let other =
                    if key == "next" { "; to read a header, use `next-header`" } else { "" };
                faults.push(format!(
                    "`{text}` in `{key}` is not a JSON pointer, such as `/meta/next`{other}"
                ));
            }
        }
        faults
    }
}

/// The keys that a style has in addition to those of all styles.
struct Keys {
    required: &'static [&'static str],
    optional: &'static [&'static str],
}

impl Style {
    fn keys(self) -> Keys {
        match self {
            Self::Link => Keys { required: &[], optional: &["parameter", "end"] },
            Self::NextUrl => {
                Keys { required: &["next"], optional: &["parameter", "next-header", "end"] }
            }
            Self::Cursor => {
                Keys { required: &["parameter", "next"], optional: &["next-header", "end"] }
            }
            Self::LastItem => Keys { required: &["parameter", "id"], optional: &["limit"] },
            Self::PageNumber => Keys {
                required: &["parameter"],
                optional: &["first", "id", "total", "page-count", "limit"],
            },
            Self::Offset => {
                Keys { required: &["parameter"], optional: &["first", "id", "total", "limit"] }
            }
        }
    }
}
