//! The parameters of a message as a JSON array, so that the same code decodes parameters and
//! bodies.

use super::notation::{Notation, is_padded_at};
use super::pairs::{of_cookies, of_query};
use super::plain::{self, ShortQuery};
use super::read_style::{Found, Malformed, push_pairs, push_query, push_text};
use super::{Parameter, Place, Style};
use crate::json::tape::Scanned;
use crate::json::{Invalid, ViolationKind, error_text};
use crate::message::body::Body;
use http::header::GetAll;
use http::{HeaderMap, HeaderName, HeaderValue};
use std::borrow::Cow;
use std::ops::Range;
use std::sync::Mutex;

/// Header fields that HTTP defines as lists, although contracts describe them as strings. Several
/// lines of one equal a single line with commas (RFC 9110, 5.3).
const LISTS: &[&str] = &[
    "accept",
    "accept-charset",
    "accept-encoding",
    "accept-language",
    "accept-patch",
    "accept-ranges",
    "access-control-allow-headers",
    "access-control-allow-methods",
    "access-control-expose-headers",
    "allow",
    "baggage",
    "cache-control",
    "content-digest",
    "content-encoding",
    "content-language",
    "forwarded",
    "if-match",
    "if-none-match",
    "link",
    "pragma",
    "prefer",
    "preference-applied",
    "server-timing",
    "tracestate",
    "vary",
    "via",
    "warning",
    "www-authenticate",
    "x-forwarded-for",
];

/// The state of a parameter after its text was read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum State {
    /// It was not sent.
    Absent,
    /// Its JSON is in the array.
    Value,
    /// It is a cursor that was unsealed; its position is in the array.
    Opened,
    /// It consists of bytes, which are kept outside the array.
    Bytes,
    /// Its text is malformed; the fault is recorded.
    Faulty,
}

/// A fault in a parameter.
#[derive(Debug, Clone)]
pub(crate) struct FieldFault {
    /// The index of the parameter.
    pub(crate) index: usize,
    /// JSON pointer into its value.
    pub(crate) pointer: String,
    pub(crate) message: String,
    pub(crate) kind: FaultKind,
}

/// The stage at which a parameter has failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FaultKind {
    /// Its text can't be converted to JSON.
    Malformed(Malformed),
    /// Its value violates its schema.
    Invalid(ViolationKind),
}

impl FaultKind {
    pub(crate) fn violation(self) -> ViolationKind {
        match self {
            Self::Malformed(_) => ViolationKind::Constraint,
            Self::Invalid(kind) => kind,
        }
    }
}

/// The parameters that were sent, as a JSON array.
#[derive(Debug, Default)]
pub(crate) struct Fields {
    pub(crate) parameters: Cow<'static, [Parameter]>,
    pub(crate) text: String,
    states: Vec<(State, Range<usize>)>,
    pub(crate) faults: Vec<FieldFault>,
    pub(crate) bodies: Mutex<Vec<(usize, Body)>>,
}

/// The parts of a request that parameters are read from.
pub(crate) struct Sources<'s> {
    pub(crate) method: &'s str,
    /// Returns a path parameter by its name, still percent-encoded.
    pub(crate) path: &'s dyn Fn(&str) -> Option<&'s str>,
    pub(crate) query: &'s str,
    pub(crate) headers: &'s HeaderMap,
}

impl<'s> Sources<'s> {
    /// The sources of a response.
    pub(crate) fn of_headers(headers: &'s HeaderMap) -> Self {
        Self { method: "", path: &|_| None, query: "", headers }
    }
}

/// The fields of a message, and facts about them that a server works out once for all requests.
#[derive(Debug)]
pub(crate) struct Layout {
    parameters: &'static [Parameter],
    /// The parameters and the credentials. A map takes no pair that belongs to one of them.
    declared: Cow<'static, [Parameter]>,
    /// True if a field is neither the body nor the status.
    has_parameters: bool,
    has_query: bool,
    has_cookies: bool,
    /// The names of header fields, by index. Looking up a parsed name saves 180 instructions.
    header_names: Vec<Option<HeaderName>>,
}

impl Layout {
    #[cfg(feature = "server")]
    pub(crate) fn new(parameters: &'static [Parameter], credentials: &[Parameter]) -> Self {
        let name =
            |own: &Parameter| (own.place == Place::Header).then(|| own.name.parse().ok()).flatten();
        Self {
            declared: [parameters, credentials].concat().into(),
            header_names: parameters.iter().map(name).collect(),
            ..Self::without_names(parameters)
        }
    }

    fn without_names(parameters: &'static [Parameter]) -> Self {
        let has = |place| parameters.iter().any(|parameter| parameter.place == place);
        Self {
            parameters,
            declared: parameters.into(),
            has_parameters: has_parameters(parameters),
            has_query: has(Place::Query),
            has_cookies: has(Place::Cookie),
            header_names: Vec::new(),
        }
    }
}

fn has_parameters(fields: &[Parameter]) -> bool {
    fields.iter().any(|field| !matches!(field.place, Place::Body | Place::Status))
}

impl Fields {
    pub(crate) fn none() -> Self {
        Self::default()
    }

    /// An empty array to which parameters are added in order.
    pub(crate) fn with(parameters: Cow<'static, [Parameter]>) -> Self {
        let mut text = String::with_capacity(96);
        text.push('[');
        let states = Vec::with_capacity(parameters.len());
        Self { parameters, text, states, ..Self::default() }
    }

    /// Reads the parameters of a request, or the header fields of a response.
    pub(crate) fn read(parameters: &'static [Parameter], sources: &Sources<'_>) -> Self {
        if !has_parameters(parameters) {
            return Self::none();
        }
        Self::read_with(&Layout::without_names(parameters), sources)
    }

    /// Like [`read`](Self::read), with a layout that was worked out before.
    pub(crate) fn read_with(layout: &Layout, sources: &Sources<'_>) -> Self {
        let Sources { method, path: captured, query, headers } = *sources;
        let parameters = layout.parameters;
        if !layout.has_parameters {
            return Self::none();
        }
        let cookies = layout.has_cookies.then(|| cookies(headers));
        let cookies = cookies.as_deref().map_or_default(of_cookies);
        let mut short_query = ShortQuery::default();
        let mut pairs = None;
        short_query.read(if layout.has_query { query } else { "" });
        let mut fields = Self::with(Cow::Borrowed(parameters));
        for (index, parameter) in parameters.iter().enumerate() {
            fields.push(|out| match parameter.place {
                Place::Path => {
                    captured(parameter.name).map_or(Ok(false), |raw| path(out, parameter, raw))
                }
                Place::Header => match layout.header_names.get(index) {
                    Some(Some(name)) => header(out, parameter, &headers.get_all(name)),
                    _ => header(out, parameter, &headers.get_all(parameter.name)),
                },
                Place::Query => short_query.push(out, parameter).unwrap_or_else(|| {
                    let pairs = pairs.get_or_insert_with(|| of_query(query));
                    push_query(out, parameter, pairs, &layout.declared, method)
                }),
                Place::Body | Place::Status => Ok(false),
                _ => push_pairs(out, parameter, &cookies, &layout.declared),
            });
        }
        fields.close();
        fields
    }

    /// Reads the headers of a response as a tolerant client does.
    #[cfg(feature = "client")]
    pub(crate) fn read_tolerantly(parameters: &'static [Parameter], headers: &HeaderMap) -> Self {
        let mut fields = Self::with(Cow::Borrowed(parameters));
        for parameter in parameters {
            fields.push(|out| match json_object(parameter, headers) {
                Some(json) => {
                    out.push_str(json);
                    Ok(true)
                }
                None if parameter.place == Place::Header => {
                    header(out, parameter, &headers.get_all(parameter.name))
                }
                None => Ok(false),
            });
        }
        fields.close();
        fields.unpad();
        fields
    }

    /// Closes the JSON array.
    pub(crate) fn close(&mut self) {
        self.text.push(']');
    }

    /// Adds the next parameter; `write` appends its JSON.
    pub(crate) fn push(&mut self, write: impl FnOnce(&mut String) -> Found) {
        let before = self.text.len();
        if before > 1 {
            self.text.push(',');
        }
        let start = self.text.len();
        let state = match write(&mut self.text) {
            Ok(true) => State::Value,
            Ok(false)
                if self.parameters.get(self.states.len()).is_some_and(|own| own.is_nullable) =>
            {
                self.text.truncate(start);
                self.text.push_str("null");
                State::Value
            }
            Ok(false) => State::Absent,
            Err(malformed) => {
                self.fault(malformed);
                State::Faulty
            }
        };
        if state != State::Value {
            self.text.truncate(before);
        }
        self.states.push((state, start..self.text.len().max(start)));
    }

    /// Adds a parameter that consists of bytes.
    pub(crate) fn push_bytes(&mut self, bodies: Vec<Body>, (min, max): (u64, u64)) {
        let state = if bodies.is_empty() { State::Absent } else { State::Bytes };
        let index = self.states.len();
        if bodies.iter().filter_map(Body::length).any(|length| !(min..=max).contains(&length)) {
            self.faults.push(FieldFault {
                index,
                pointer: String::new(),
                message: error_text::bytes(min, max).to_string(),
                kind: FaultKind::Invalid(ViolationKind::Constraint),
            });
        }

        let mine = self.bodies.get_mut().unwrap_or_else(std::sync::PoisonError::into_inner);
        mine.extend(bodies.into_iter().map(|body| (index, body)));
        self.states.push((state, 0..0));
    }

    fn fault(&mut self, malformed: Malformed) {
        self.faults.push(FieldFault {
            index: self.states.len(),
            pointer: String::new(),
            message: malformed.message().to_owned(),
            kind: FaultKind::Malformed(malformed),
        });
    }

    pub(crate) fn state(&self, index: usize) -> State {
        self.states.get(index).map_or(State::Absent, |(state, _)| *state)
    }

    /// The JSON of one parameter.
    pub(crate) fn json(&self, index: usize) -> Option<&str> {
        let (state, range) = self.states.get(index)?;
        if *state == State::Value { self.text.get(range.clone()) } else { None }
    }

    /// Replaces a cursor by the position that it contained.
    #[cfg(feature = "cursors")]
    pub(crate) fn open(&mut self, index: usize, position: &str) {
        self.replace(index, position);
        if let Some((state, _)) = self.states.get_mut(index) {
            *state = State::Opened;
        }
    }

    /// Replaces the JSON of a parameter that was sent.
    pub(crate) fn replace(&mut self, index: usize, json: &str) {
        let Some((_, range)) = self.states.get(index).cloned() else { return };
        self.text.replace_range(range.clone(), json);
        for (at, (_, other)) in self.states.iter_mut().enumerate() {
            if at == index {
                *other = range.start..range.start + json.len();
            } else if other.start >= range.end {
                *other =
                    other.start + json.len() - range.len()..other.end + json.len() - range.len();
            }
        }
    }

    /// Removes the leading zeros of numbers, for a tolerant server or client.
    pub(crate) fn unpad(&mut self) {
        for index in 0..self.states.len() {
            let parameter = self.parameters.get(index).filter(|own| own.may_be_padded());
            let sent = parameter.zip(self.json(index));
            if let Some(json) = sent.and_then(|(own, json)| Notation::Padded.value(own.kind, json))
            {
                self.replace(index, &json);
            }
        }
    }

    /// Returns true if only its leading zeros keep a value in a parameter from being a number.
    fn is_padded(&self, index: usize, pointer: &str) -> bool {
        self.parameters.get(index).is_some_and(|parameter| parameter.style != Style::Json)
            && self.json(index).is_some_and(|json| is_padded_at(json, pointer))
    }

    /// The nodes of the array; `None` if no parameter was sent.
    pub(crate) fn scan(&self) -> Option<Scanned<'_>> {
        let present =
            self.states.iter().filter(|(state, _)| matches!(state, State::Value | State::Opened));
        present.clone().next()?;
        let scalars = Scanned::of_scalars(&self.text, present.map(|(_, range)| range.clone()));
        scalars.or_else(|| Scanned::new(self.text.as_bytes()).ok())
    }

    /// Assigns the faults that decoding found to their parameters.
    pub(crate) fn faults_of(&self, invalid: &Invalid) -> Vec<FieldFault> {
        let standing: Vec<usize> = (0..self.states.len())
            .filter(|index| matches!(self.state(*index), State::Value | State::Opened))
            .collect();
        let fault = |violation: &crate::json::Violation| {
            let rest = violation.pointer.strip_prefix('/')?;
            let (position, pointer) =
                rest.find('/').map_or((rest, ""), |slash| rest.split_at(slash));
            let index = *standing.get(position.parse::<usize>().ok()?)?;
            let message = match violation.message.as_str() {
                error_text::NUMBER if self.is_padded(index, pointer) => error_text::LEADING_ZERO,
                message => message,
            };
            let (pointer, message) = (pointer.to_owned(), message.to_owned());
            Some(FieldFault { index, pointer, message, kind: FaultKind::Invalid(violation.kind) })
        };
        invalid.violations().iter().filter_map(fault).collect()
    }
}

fn path(out: &mut String, parameter: &Parameter, raw: &str) -> Found {
    if parameter.is_passed {
        parameter.kind.push(out, raw);
        return Ok(true);
    }
    single(out, parameter, raw)
}

fn single(out: &mut String, parameter: &Parameter, raw: &str) -> Found {
    if plain::push_text(out, parameter, raw) { Ok(true) } else { push_text(out, parameter, raw) }
}

fn header(out: &mut String, parameter: &Parameter, lines: &GetAll<'_, HeaderValue>) -> Found {
    let mut values = lines.iter();
    let Some(first) = values.next() else { return Ok(false) };
    if parameter.is_set_cookie() {
        return set_cookie(out, parameter, lines);
    }
    let first = std::str::from_utf8(first.as_bytes()).map_err(|_| error_text::parameter::UTF_8)?;
    let Some(second) = values.next() else { return single(out, parameter, first) };
    if parameter.kind.is_scalar()
        && !LISTS.iter().any(|name| name.eq_ignore_ascii_case(parameter.name))
    {
        return Err(Malformed::Repeated);
    }
    // a list may be spread over several lines
    let mut joined = first.to_owned();
    for value in std::iter::once(second).chain(values) {
        joined.push(',');
        joined.push_str(
            std::str::from_utf8(value.as_bytes()).map_err(|_| error_text::parameter::UTF_8)?,
        );
    }
    push_text(out, parameter, &joined)
}

/// Returns the value of an object header that was sent as JSON, although its style is a list with
/// commas.
#[cfg(feature = "client")]
#[inline]
pub(crate) fn json_object<'h>(parameter: &Parameter, headers: &'h HeaderMap) -> Option<&'h str> {
    if !matches!(parameter.kind, super::Kind::Object(..)) || parameter.place != Place::Header {
        return None;
    }
    let mut lines = headers.get_all(parameter.name).into_iter();
    let first = lines.next().filter(|first| lines.all(|other| other == *first))?;
    let text = std::str::from_utf8(first.as_bytes()).ok()?;
    (text.starts_with('{') && super::kind::is_json(text)).then_some(text)
}

/// All fields with cookies as a list, or the first one if the contract declares a single cookie.
fn set_cookie(out: &mut String, parameter: &Parameter, lines: &GetAll<'_, HeaderValue>) -> Found {
    let cookies = lines.iter().map(|value| std::str::from_utf8(value.as_bytes()));
    let cookies =
        cookies.collect::<Result<Vec<_>, _>>().map_err(|_| error_text::parameter::UTF_8)?;
    let Some(items) = parameter.kind.items() else {
        return cookies.first().map_or(Ok(false), |cookie| push_text(out, parameter, cookie));
    };
    for (index, cookie) in cookies.into_iter().enumerate() {
        out.push(if index == 0 { '[' } else { ',' });
        items.push(out, cookie);
    }
    out.push(']');
    Ok(true)
}

/// All cookies in one text. HTTP/2 may send several `Cookie` fields.
///
/// Browsers also send the cookies of other applications on the domain, so one that is not UTF-8 is
/// skipped.
fn cookies(headers: &HeaderMap) -> String {
    let mut texts = Vec::new();
    for line in headers.get_all(http::header::COOKIE).iter().map(HeaderValue::as_bytes) {
        match std::str::from_utf8(line) {
            Ok(line) => texts.push(line),
            Err(_) => texts.extend(
                line.split(|byte| *byte == b';').filter_map(|one| std::str::from_utf8(one).ok()),
            ),
        }
    }
    texts.join("; ")
}

/// The value of a cookie, as it was sent. Browsers repeat a cookie that is set for several paths or
/// domains. If the values differ, none is used, because a neighboring site may have set one of
/// them.
#[cfg(feature = "server")]
pub(crate) fn cookie(headers: &HeaderMap, name: &str) -> Option<String> {
    let cookies = cookies(headers);
    let mut values =
        of_cookies(&cookies).into_iter().filter(|pair| pair.name == name).map(|pair| pair.value);
    let first = values.next()?;
    values.all(|value| value == first).then(|| first.to_owned())
}
