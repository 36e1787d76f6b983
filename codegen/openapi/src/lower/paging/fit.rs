//! Decides whether an operation fits a rule.

use super::first::Hints;
use super::rule::{PageRule, Style};
use crate::lower::media_type::may_be_stream;
use counterpart_core::formats::json_pointer::unescape;
use counterpart_core::names::folded;
use counterpart_diagnostic::nearest_name;
use counterpart_model::{
    Docs, HeaderField, Member, Method, Operation, Origin, PageInput, Paging, PagingStyle,
    Parameter, Place, Presence, PropertyPath, Type, Types,
};
use std::collections::BTreeSet;

/// The reason why an operation does not fit a rule.
#[derive(Debug)]
pub(super) struct Misfit {
    pub(super) stage: Stage,
    /// A sentence in which "it" is the operation.
    pub(super) reason: String,
}

/// The checks in their order. If no operation fits, the error names the one that got furthest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Stage {
    Parameter,
    /// The parameter is missing, but another one has almost its name.
    Spelling,
    Request,
    Response,
    Position,
    Items,
    Details,
}

impl Stage {
    fn misfit(self, reason: impl Into<String>) -> Misfit {
        Misfit { stage: self, reason: reason.into() }
    }
}

/// The values that a key of a rule can refer to.
#[derive(Debug, Clone, Copy)]
enum Expected {
    Any,
    Scalar,
    /// A number, or a string with one.
    Count,
    Integer,
    Boolean,
    String,
}

impl Expected {
    fn accepts(self, ty: &Type) -> bool {
        match ty {
            Type::Json => true,
            Type::Text(_) | Type::Cursor(_) => {
                matches!(self, Self::Any | Self::Scalar | Self::Count | Self::String)
            }
            Type::Integer(_) | Type::Number(_) => {
                matches!(self, Self::Any | Self::Scalar | Self::Count | Self::Integer)
            }
            Type::Boolean => matches!(self, Self::Any | Self::Boolean),
            _ => matches!(self, Self::Any),
        }
    }

    fn noun(self) -> &'static str {
        match self {
            Self::Any => "value",
            Self::Scalar => "string or number",
            Self::Count | Self::Integer => "number",
            Self::Boolean => "boolean",
            Self::String => "string",
        }
    }
}

/// An operation, and the rule that it is compared with.
pub(super) struct Trial<'a> {
    pub(super) rule: &'a PageRule,
    /// The number of the rule, from 1.
    pub(super) number: usize,
    pub(super) operation: &'a Operation,
    pub(super) types: &'a Types,
    /// True if the rule names the operation. The user then vouches for what the document does not
    /// show.
    pub(super) is_named: bool,
}

impl Trial<'_> {
    pub(super) fn paging(&self) -> Result<Paging, Misfit> {
        let rule = self.rule;
        let input = rule.parameter.as_deref().map(|name| self.position(name)).transpose()?;
        self.check_request(input.as_ref())?;
        let body = self
            .operation
            .page_body()
            .ok_or_else(|| Stage::Response.misfit("it has no successful JSON response"))?;
        let position = position_type(input.as_ref());
        let style = self.style(input, body.ty)?;
        let items = self.items(body.ty)?;
        let item = self.types.item_at(body.ty, &items).ok_or_else(|| {
            let place = rule.items.as_deref().unwrap_or_default();
            Stage::Items
                .misfit(format!("its response has no array with a single item type at `{place}`"))
        })?;
        let id = rule.id.as_deref().map(|pointer| {
            let expected = if rule.style == Style::LastItem { position } else { Expected::Any };
            self.find(item, pointer, expected)
                .ok_or_else(|| lacks(Stage::Details, "its items have", pointer, expected))
        });
        let end = |pointer: Option<&str>, expected| {
            pointer
                .map(|pointer| self.in_response(body.ty, pointer, expected, Stage::Details))
                .transpose()
        };
        let limit =
            rule.limit.as_deref().map(|name| self.input(name, Expected::Integer)).transpose();
        let required = query(self.operation).filter(|one| one.presence == Presence::Required);
        let required_query = required.filter(|_| style.input().is_none());
        Ok(Paging {
            rule: self.number,
            end: rule.end.map(Into::into),
            success_code: rule.success_code.clone(),
            required_query: required_query.map(|one| one.name.wire.clone()).collect(),
            style,
            items,
            id: id.transpose()?.unwrap_or_default(),
            more: end(rule.more.as_deref(), Expected::Boolean)?,
            done: end(rule.done.as_deref(), Expected::Boolean)?,
            total: end(rule.total.as_deref(), Expected::Count)?,
            page_count: end(rule.page_count.as_deref(), Expected::Count)?,
            limit: limit.map_err(|misfit| Stage::Details.misfit(misfit.reason))?,
        })
    }

    /// Finds the `parameter` of the rule. A cursor from a header field may go back in one.
    fn position(&self, name: &str) -> Result<PageInput, Misfit> {
        let is_from_header = self.rule.next_header.is_some();
        let expected = match self.rule.style {
            Style::PageNumber | Style::Offset => Expected::Integer,
            Style::Cursor if is_from_header => Expected::String,
            _ => Expected::Any,
        };
        self.input(name, expected).or_else(|misfit| {
            let header = request_header(self.operation, name).filter(|_| is_from_header);
            header.map(|header| PageInput::Header(header.name.wire.clone())).ok_or(misfit)
        })
    }

    /// Finds a parameter. `expected` only applies to a JSON body, since every value in a query is
    /// sent as text.
    fn input(&self, name: &str, expected: Expected) -> Result<PageInput, Misfit> {
        if name.starts_with('/') {
            let path =
                json_request(self.operation).and_then(|body| self.find(body, name, expected));
            let misfit = || lacks(Stage::Parameter, "its JSON request body has", name, expected);
            return path.map(PageInput::Body).ok_or_else(misfit);
        }
        let missing = format!("it has no query parameter `{name}`");
        let input = PageInput::Query(name.to_owned());
        let Some(parameter) = declaration(&input, self.operation, self.types) else {
            return Err(
                match nearest_name(
                    name,
                    query(self.operation).map(|parameter| parameter.name.wire.as_str()),
                ) {
                    Some(meant) => {
                        Stage::Spelling.misfit(format!("{missing}; did you mean `{meant}`?"))
                    }
                    None => Stage::Parameter.misfit(missing),
                },
            );
        };
        match self.find(parameter.ty, "", Expected::Scalar) {
            Some(_) => Ok(input),
            None => Err(Stage::Request
                .misfit(format!("its `{name}` parameter is not a string or a number"))),
        }
    }

    /// A pager sends its request many times, so the request must not change anything, and its body
    /// cannot be a stream.
    fn check_request(&self, input: Option<&PageInput>) -> Result<(), Misfit> {
        let operation = self.operation;
        let method = self.operation.method;
        let follows_urls = matches!(self.rule.style, Style::Link | Style::NextUrl);
        let is_search = self.is_named || matches!(input, Some(PageInput::Body(_)));
        let reason = match method {
            _ if operation.policy.pass_through.is_some() => {
                "it is a pass-through operation".to_owned()
            }
            _ if operation.request_media().iter().any(may_be_stream) => {
                "its request body may be a stream, which cannot be resent for each page".to_owned()
            }
            Method::Get => return Ok(()),
            Method::Query if !follows_urls => return Ok(()),
            Method::Post if !follows_urls && is_search => return Ok(()),
            Method::Post if !follows_urls => {
                "it is a `POST`; if it's read-only, list it in `operation`".to_owned()
            }
            _ => format!("its method is `{}`", method.as_str()),
        };
        Err(Stage::Request.misfit(reason))
    }

    fn style(&self, input: Option<PageInput>, body: &Type) -> Result<PagingStyle, Misfit> {
        let next = self.rule.next.as_deref().unwrap_or_default();
        // Without this, a rule with URLs would fit every list and every response without a schema.
        let is_vouched_for = self.is_named || input.is_some();
        let check_header = |name: &str| {
            if is_vouched_for || response_header(self.operation, name).is_some() {
                return Ok(());
            }
            Err(Stage::Position.misfit(format!(
                "it doesn't document the `{name}` header; set `parameter` to match the operations \
                 that send it"
            )))
        };
        if let Some(header) = self.rule.next_header.clone() {
            check_header(&header)?;
            return Ok(match input.filter(|_| self.rule.style == Style::Cursor) {
                Some(input) => PagingStyle::HeaderCursor { input, header },
                None => PagingStyle::HeaderUrl { header },
            });
        }

        match (self.rule.style, input) {
            (Style::Link, _) => check_header("Link").map(|()| PagingStyle::Link),
            (Style::NextUrl, _) => {
                let path = self.in_response(body, next, Expected::String, Stage::Position)?;
                if !is_vouched_for
                    && self.types.values_at(body, &path).iter().all(|ty| **ty == Type::Json)
                {
                    return Err(
                        Stage::Position.misfit(format!("its response has no schema for `{next}`"))
                    );
                }
                Ok(PagingStyle::NextUrl { next: path })
            }
            (_, None) => Err(Stage::Parameter.misfit("the rule doesn't specify a parameter")),
            (Style::Cursor, Some(input)) => {
                let next =
                    self.in_response(body, next, position_type(Some(&input)), Stage::Position)?;
                self.check_cursors_are_sent()?;
                Ok(PagingStyle::Cursor { input, next })
            }
            (Style::LastItem, Some(input)) => Ok(PagingStyle::LastItem { input }),
            (Style::PageNumber, Some(input)) => {
                let stated = self.stated_first(&input);
                let hints = Hints::of(&input, self.operation, self.types);
                let first = stated.or(hints.assumed_page(self.rule)).ok_or_else(|| {
                    Stage::Details.misfit("its page numbers could start at 0 or 1; set `first`")
                })?;
                Ok(PagingStyle::PageNumber { input, first, is_stated: stated.is_some() })
            }
            (Style::Offset, Some(input)) => {
                Ok(PagingStyle::Offset { first: self.stated_first(&input), input })
            }
        }
    }

    fn stated_first(&self, input: &PageInput) -> Option<u64> {
        let documented = Hints::of(input, self.operation, self.types).documented(self.rule.style);
        self.rule.first.or(documented)
    }

    /// Box only sends `next_marker` with `usemarker=true`. Without it, the first page would look
    /// like the last one.
    fn check_cursors_are_sent(&self) -> Result<(), Misfit> {
        let switch = format!("use{}", folded(self.rule.parameter.as_deref().unwrap_or_default()));
        let mut names = query(self.operation).map(|parameter| parameter.name.wire.as_str());
        match names.find(|name| folded(name) == switch) {
            Some(name) if !self.is_named => Err(Stage::Details.misfit(format!(
                "its cursors depend on `{name}`; if your requests set that parameter, list the \
                 operation in `operation`"
            ))),
            _ => Ok(()),
        }
    }

    fn items(&self, body: &Type) -> Result<PropertyPath, Misfit> {
        if let Some(pointer) = &self.rule.items {
            return Ok(path_of(pointer));
        }
        if is_array(self.types, body) {
            return Ok(Vec::new());
        }
        let arrays =
            self.types.properties_of(body).filter(|member| is_array(self.types, &member.ty));
        let arrays: BTreeSet<&String> = arrays.map(|member| &member.name.wire).collect();
        match arrays.first() {
            Some(only) if arrays.len() == 1 => Ok(vec![(*only).clone()]),
            Some(_) => {
                Err(Stage::Items
                    .misfit("its response has multiple arrays; select one with `items`"))
            }
            None => Err(Stage::Items
                .misfit("its response has no top-level array; select a nested one with `items`")),
        }
    }

    fn in_response(
        &self,
        body: &Type,
        pointer: &str,
        expected: Expected,
        stage: Stage,
    ) -> Result<PropertyPath, Misfit> {
        self.find(body, pointer, expected)
            .ok_or_else(|| lacks(stage, "its response has", pointer, expected))
    }

    fn find(&self, ty: &Type, pointer: &str, expected: Expected) -> Option<PropertyPath> {
        let path = path_of(pointer);
        self.types
            .values_at(ty, &path)
            .into_iter()
            .any(|value| expected.accepts(value))
            .then_some(path)
    }
}

/// A parameter, or a property of the request body.
pub(super) struct Declaration<'a> {
    pub(super) docs: &'a Docs,
    pub(super) ty: &'a Type,
    pub(super) presence: &'a Presence,
    pub(super) origin: &'a Origin,
}

/// `None` for a place in a body without a schema.
pub(super) fn declaration<'a>(
    input: &PageInput,
    operation: &'a Operation,
    types: &'a Types,
) -> Option<Declaration<'a>> {
    let of_parameter = |Parameter { docs, ty, presence, origin, .. }: &'a Parameter| Declaration {
        docs,
        ty,
        presence,
        origin,
    };
    let of_member = |Member { docs, ty, presence, origin, .. }: &'a Member| Declaration {
        docs,
        ty,
        presence,
        origin,
    };
    match input {
        PageInput::Query(name) => {
            let parameter = query(operation).find(|parameter| parameter.name.wire == *name);
            let mut properties = query(operation).flat_map(|one| one.bracketed_properties(types));
            let property = properties.find(|(bracketed, _)| bracketed == name);
            parameter.map(of_parameter).or(property.map(|(_, member)| of_member(member)))
        }
        PageInput::Header(name) => request_header(operation, name).map(of_parameter),
        PageInput::Body(path) => {
            let (name, outer) = path.split_last()?;
            let objects = types.values_at(json_request(operation)?, outer);
            let mut members = objects.into_iter().flat_map(|object| types.properties_of(object));
            members.find(|member| member.name.wire == *name).map(of_member)
        }
    }
}

fn lacks(stage: Stage, subject: &str, pointer: &str, expected: Expected) -> Misfit {
    stage.misfit(format!("{subject} no {} at `{pointer}`", expected.noun()))
}

/// A cursor in a body can be an object, such as the key of the last row.
fn position_type(input: Option<&PageInput>) -> Expected {
    if matches!(input, Some(PageInput::Body(_))) { Expected::Any } else { Expected::Scalar }
}

pub(super) fn path_of(pointer: &str) -> PropertyPath {
    pointer.split('/').skip(1).map(unescape).collect()
}

pub(super) fn is_array(types: &Types, ty: &Type) -> bool {
    let values = types.values_at(ty, &[]);
    !values.is_empty() && values.iter().all(|value| matches!(value, Type::Array(_)))
}

pub(super) fn response_headers(operation: &Operation) -> impl Iterator<Item = &HeaderField> {
    operation.responses.iter().flat_map(|response| &response.headers)
}

pub(super) fn response_header<'o>(operation: &'o Operation, name: &str) -> Option<&'o HeaderField> {
    response_headers(operation).find(|header| header.name.wire.eq_ignore_ascii_case(name))
}

fn request_header<'o>(operation: &'o Operation, name: &str) -> Option<&'o Parameter> {
    let mut headers = operation.parameters.iter().filter(|one| one.place == Place::Header);
    headers.find(|header| header.name.wire.eq_ignore_ascii_case(name))
}

pub(super) fn query(operation: &Operation) -> impl Iterator<Item = &Parameter> {
    operation.parameters.iter().filter(|parameter| parameter.place == Place::Query)
}

/// The type of the request body, if all its media types are JSON.
pub(super) fn json_request(operation: &Operation) -> Option<&Type> {
    let media = &operation.body.as_ref()?.media;
    media.first()?.json().filter(|_| media.iter().all(|other| other.json().is_some()))
}
