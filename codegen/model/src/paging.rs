//! Pagination as a client follows it. The user's rules decide it, so it is no part of the
//! contract's meaning.
//!
//! It refers to values by their names in JSON. Those stay the same when types are renamed, split or
//! replaced.

use crate::{
    Content, Media, Member, OneWay, Operation, Parameter, ParameterStyle, Shape, Status, Type,
    Types,
};
use std::collections::BTreeSet;

/// The names of nested properties, the outermost first. The empty path is the value itself.
pub type PropertyPath = Vec<String>;

/// The way from one page of an operation's list to the next.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Paging {
    /// The number of the user's rule, from 1.
    pub rule: usize,
    pub style: PagingStyle,
    /// The array in the [body of a page](Operation::page_body).
    pub items: PropertyPath,
    /// The part of an item that identifies it.
    pub id: PropertyPath,
    /// A flag that is `false` on the last page.
    pub more: Option<PropertyPath>,
    /// A flag that is `true` on the last page.
    pub done: Option<PropertyPath>,
    /// The number of all items.
    pub total: Option<PropertyPath>,
    /// The number of all pages.
    pub page_count: Option<PropertyPath>,
    /// The parameter for the page size, if a page with fewer items ends the list.
    pub limit: Option<PageInput>,
    /// The sign of the last page, if that still has a cursor or a URL.
    pub end: Option<ListEnd>,
    /// A result code that means success, although it looks like a failure.
    pub success_code: Option<String>,
    /// The query parameters that are repeated if the URL of the next page lacks them.
    pub required_query: Vec<String>,
}

/// The end of a list whose last page still has a cursor or a URL.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ListEnd {
    EmptyPage,
    /// The page has the cursor or the URL by which it was requested.
    RepeatedCursor,
}

/// The source of the next page's position.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PagingStyle {
    Cursor {
        input: PageInput,
        next: PropertyPath,
    },
    HeaderCursor {
        input: PageInput,
        header: String,
    },
    LastItem {
        input: PageInput,
    },
    PageNumber {
        input: PageInput,
        first: u64,
        /// False if neither the rule nor the document has `first`, so that it is only assumed.
        is_stated: bool,
    },
    Offset {
        input: PageInput,
        /// The offset of the first item, if the rule or the document has it; else 0 is assumed.
        first: Option<u64>,
    },
    Link,
    NextUrl {
        next: PropertyPath,
    },
    HeaderUrl {
        header: String,
    },
}

impl PagingStyle {
    /// The place of the position in a request; `None` if the server names URLs.
    pub fn input(&self) -> Option<&PageInput> {
        match self {
            Self::Cursor { input, .. }
            | Self::HeaderCursor { input, .. }
            | Self::LastItem { input }
            | Self::PageNumber { input, .. }
            | Self::Offset { input, .. } => Some(input),
            Self::Link | Self::NextUrl { .. } | Self::HeaderUrl { .. } => None,
        }
    }
}

/// A place in a request that selects a page or its size.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PageInput {
    Query(String),
    Header(String),
    Body(PropertyPath),
}

/// The content that a pager asks for.
#[derive(Debug, Clone, Copy)]
pub struct PageBody<'o> {
    pub ty: &'o Type,
    /// The media type, if the server could choose another one.
    pub accept: Option<&'o str>,
}

impl Operation {
    /// The first JSON content of a successful response.
    pub fn page_body(&self) -> Option<PageBody<'_>> {
        let is_success = |status: Status| {
            matches!(status, Status::Exact(200..300) | Status::Range(2) | Status::Default)
        };
        let mut successes = self.responses.iter().filter(|response| is_success(response.status));
        successes.find_map(|response| {
            let (media, ty) =
                response.media.iter().find_map(|media| Some((media, media.json()?)))?;
            Some(PageBody {
                ty,
                accept: (response.media.len() > 1).then_some(media.media_type.as_str()),
            })
        })
    }
}

impl Parameter {
    /// The properties of a `deepObject`, each with its name in the query: `page[number]`.
    pub fn bracketed_properties<'t>(&'t self, types: &'t Types) -> Vec<(String, &'t Member)> {
        if !matches!(self.style, ParameterStyle::DeepObject) {
            return Vec::new();
        }
        let name = |member: &Member| format!("{}[{}]", self.name.wire, member.name.wire);
        types.properties_of(&self.ty).map(|member| (name(member), member)).collect()
    }
}

impl Media {
    /// The type of the content, if it is JSON.
    pub fn json(&self) -> Option<&Type> {
        if let Content::Json(ty) = &self.content { Some(ty) } else { None }
    }
}

static ANY: Type = Type::Json;

impl Types {
    /// The types that the value at a path can have, without `null`. There are several if the path
    /// leads through unions, and none if no schema has the property. Everything within a value
    /// without a schema is [`Type::Json`].
    pub fn values_at<'t>(&'t self, ty: &'t Type, path: &[String]) -> Vec<&'t Type> {
        path.iter().fold(self.alternatives(vec![ty]), |objects, name| {
            self.alternatives(
                objects.into_iter().filter_map(|object| self.property_type(object, name)).collect(),
            )
        })
    }

    /// The type of the items, if the value at a path is always an array of the same type, or has no
    /// schema.
    pub fn item_at<'t>(&'t self, ty: &'t Type, path: &[String]) -> Option<&'t Type> {
        let mut items = self.values_at(ty, path).into_iter().map(|value| match value {
            Type::Array(array) => Some(&array.items),
            Type::Json => Some(&ANY),
            _ => None,
        });
        let first = items.next()??;
        items.all(|other| other == Some(first)).then_some(first)
    }

    /// The properties that a value of a type can have, in any of its variants.
    pub fn properties_of<'t>(&'t self, ty: &'t Type) -> impl Iterator<Item = &'t Member> {
        self.alternatives(vec![ty]).into_iter().flat_map(move |object| self.sent_members(object))
    }

    fn property_type<'t>(&'t self, object: &'t Type, name: &str) -> Option<&'t Type> {
        match object {
            Type::Json => Some(&ANY),
            Type::Map(map) => Some(&map.values),
            _ => self
                .sent_members(object)
                .find(|member| member.name.wire == name)
                .map(|member| &member.ty),
        }
    }

    /// The types for responses lack `writeOnly` properties, so no path may lead through one.
    fn sent_members<'t>(&'t self, ty: &Type) -> impl Iterator<Item = &'t Member> + use<'t> {
        self.members_of(ty)
            .iter()
            .filter(|member| !matches!(member.one_way, Some(OneWay::WriteOnly { .. })))
    }

    /// Resolves aliases, newtypes, unions and `null`. Each definition is visited once, since unions
    /// can contain themselves.
    fn alternatives<'t>(&'t self, mut waiting: Vec<&'t Type>) -> Vec<&'t Type> {
        let mut found = Vec::new();
        let mut visited = BTreeSet::new();
        while let Some(ty) = waiting.pop() {
            match ty {
                Type::Null => {}
                Type::Nullable(inner) => waiting.push(inner),
                Type::Named(id) | Type::Boxed(id) => match &self.get(*id).shape {
                    _ if !visited.insert(*id) => {}
                    Shape::Alias(inner) | Shape::Newtype(inner) => waiting.push(inner),
                    union @ (Shape::Tagged(_) | Shape::Untagged(_)) => {
                        waiting.extend(union.parts());
                    }
                    Shape::Object(_) | Shape::Enum(_) => found.push(ty),
                },
                _ => found.push(ty),
            }
        }
        found
    }
}
