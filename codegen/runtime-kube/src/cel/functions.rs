//! The functions of the API server that the interpreter lacks, or defines in another way.

use std::sync::Arc;

use cel::common::value::CowVal;
use cel::objects::Opaque;
use cel::{ExecutionError, FunctionContext, ResolveResult, Value};
use chrono::{DateTime, SecondsFormat, TimeDelta};
use counterpart_core::cel::is_refused_by_go;
use counterpart_core::formats::go_url::{self, Url};
use counterpart_core::formats::{go_duration, kubernetes, re2};
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};

use super::library;
use super::program::ENVIRONMENT;
use super::unordered::ordered;
use crate::schema::compile_pattern;

/// The functions that only Kubernetes has.
pub(super) const ADDED: &str = "isSorted sum min max url isURL getScheme getHost getHostname \
                                getPort getEscapedPath getQuery format.uri format.uuid format.byte \
                                format.date format.datetime";

/// The functions of the interpreter that differ for some arguments.
pub(super) const CORRECTED: &str = "bool double duration string timestamp uint matches indexOf \
    lastIndexOf getFullYear getMonth getDate getDayOfMonth getDayOfWeek getDayOfYear getHours \
    getMinutes";

/// The ASCII characters that `getEscapedPath` encodes, as Go's `net/url` does.
const ESCAPED_IN_PATH: &AsciiSet = &CONTROLS
    .add(b' ')
    .add(b'"')
    .add(b'<')
    .add(b'>')
    .add(b'\\')
    .add(b'^')
    .add(b'`')
    .add(b'{')
    .add(b'|')
    .add(b'}');

/// The times that CEL has, from the year 1 to 9999.
const UNIX_TIMES: std::ops::Range<i64> = -62_135_596_800..253_402_300_800;

/// The text of a valid URL.
#[derive(Debug, PartialEq, Eq)]
struct UrlText(Arc<String>);

impl Opaque for UrlText {
    fn runtime_type_name(&self) -> &'static str {
        "kubernetes.URL"
    }
}

/// Calls a function of [`ADDED`], [`CORRECTED`] or [`library::FUNCTIONS`].
pub(super) fn call(name: &str, call: &FunctionContext<'_, '_>) -> ResolveResult {
    let is_method = call.this.is_some();
    let given: Vec<_> = call.this.iter().chain(&call.args).cloned().map(ordered).collect();
    let mut arguments: Vec<Value> =
        match given.iter().map(|value| value.as_ref().try_into()).collect() {
            Ok(arguments) => arguments,
            // An IP address, for example, cannot be converted.
            Err(error) => return call_interpreter(name, is_method, given).ok_or(error),
        };
    adapt(name, &mut arguments)?;

    let result = match (name, arguments.as_slice()) {
        // A format that schemas have too is represented by its name.
        ("validate", [Value::String(format), Value::String(text)]) => {
            let is_valid = kubernetes::allows(format, text) && !kubernetes::refuses(format, text);
            Some(library::optional((!is_valid).then(|| vec!["invalid"].into())))
        }
        ("format.named", [format @ Value::String(own)])
            if ADDED.split(' ').any(|added| added.strip_prefix("format.") == Some(own)) =>
        {
            Some(library::optional(Some(format.clone())))
        }
        _ if library::FUNCTIONS.split(' ').any(|other| other == name) => {
            library::call(name, is_method, &arguments).ok()
        }
        (_, []) => name.strip_prefix("format.").map(Value::from),
        ("bool", [Value::String(text)]) if ["T", "F"].contains(&text.as_str()) => {
            Some((**text == "T").into())
        }
        // The interpreter refuses an offset beyond the end.
        (
            "indexOf" | "lastIndexOf",
            [Value::String(text), Value::String(part), Value::Int(offset)],
        ) if !part.is_empty()
            && usize::try_from(*offset).is_ok_and(|offset| offset >= text.chars().count()) =>
        {
            Some(Value::Int(-1))
        }
        ("duration", [Value::String(text)]) => go_duration::nanoseconds(text).map(duration),
        ("timestamp", [Value::String(text)]) => timestamp(text),
        ("string", [Value::Timestamp(time)]) => {
            Some(time.to_rfc3339_opts(SecondsFormat::AutoSi, true).into())
        }
        ("matches", [Value::String(text), Value::String(pattern)]) => {
            compile_pattern(pattern).map(|pattern| pattern.is_match(text).into())
        }
        ("isURL", [Value::String(text)]) => Some(go_url::is_request_uri(text).into()),
        ("url", [Value::String(text)]) => {
            Url::new(text).map(|_| Value::Opaque(Arc::new(UrlText(Arc::clone(text)))))
        }
        (_, [Value::Opaque(opaque)]) if let Some(UrlText(text)) = opaque.downcast_ref() => {
            Url::new(text).and_then(|url| part_of_url(name, &url))
        }
        (_, [Value::List(items), rest @ ..]) => of_list(name, items, rest.first()),
        _ => {
            let adapted = arguments.into_iter().map(|value| value.try_into().map(CowVal::Owned));
            call_interpreter(name, is_method, adapted.collect::<Result<_, _>>()?)
        }
    };
    result.ok_or_else(|| invalid_arguments(name))
}

/// Prepares arguments that libraries in Rust would read in another way than those in Go.
fn adapt(name: &str, arguments: &mut [Value]) -> Result<(), ExecutionError> {
    match (name, arguments) {
        // In the syntax of Go, `\d` and `\w` only match ASCII.
        ("matches" | "find" | "findAll", [_, Value::String(pattern), ..]) => {
            *pattern = re2::translate(pattern).map_err(|_| invalid_arguments(name))?.into();
        }
        // Without a time zone, `getHours()` and its like are in UTC.
        (_, [Value::Timestamp(time)]) if name.starts_with("get") => {
            *time = time.to_utc().fixed_offset();
        }
        ("double" | "uint", [Value::String(text)]) if is_refused_by_go(name, text) => {
            return Err(invalid_arguments(name));
        }
        // The library ignores spaces around a quantity. It refuses the empty text.
        ("quantity" | "isQuantity", [Value::String(text)]) if text.trim() != text.as_str() => {
            *text = Arc::default();
        }
        ("semver" | "isSemver", [Value::String(text), _]) if go_cannot_normalise(text) => {
            *text = Arc::default();
        }
        _ => {}
    }
    Ok(())
}

/// The library would also normalise the versions `1.2.3.4` and `1.2-rc1`.
fn go_cannot_normalise(version: &str) -> bool {
    let (numbers, suffix) = version.split_at(version.find(['-', '+']).unwrap_or(version.len()));
    let count = numbers.split('.').count();
    count > 3 || count < 3 && !suffix.is_empty()
}

fn call_interpreter(name: &str, is_method: bool, arguments: Vec<CowVal<'_, '_>>) -> Option<Value> {
    let overload = ENVIRONMENT.function(name)?.find_overload(is_method, &arguments)?;
    overload(arguments).ok()?.as_ref().try_into().ok()
}

pub(super) fn duration(nanoseconds: i64) -> Value {
    Value::Duration(TimeDelta::nanoseconds(nanoseconds))
}

pub(super) fn timestamp(text: &str) -> Option<Value> {
    // Go also accepts a comma before the fraction.
    let text = text.replace(',', ".");
    let time = DateTime::parse_from_rfc3339(&text).ok()?;
    let is_valid = !is_refused_by_go("timestamp", &text) && UNIX_TIMES.contains(&time.timestamp());
    is_valid.then_some(Value::Timestamp(time))
}

fn of_list(name: &str, items: &[Value], wanted: Option<&Value>) -> Option<Value> {
    let mut all = items.iter().cloned();
    let is_wanted = |item: Value| Some(&item) == wanted;
    let index = |found: Option<usize>| found.map_or(Some(-1), |index| i64::try_from(index).ok());
    match name {
        "isSorted" => Some(items.is_sorted().into()),
        "min" => all.reduce(|least, item| if item < least { item } else { least }),
        "max" => all.reduce(|most, item| if item > most { item } else { most }),
        "sum" => {
            let first = all.next().unwrap_or(Value::Int(0));
            all.try_fold(first, |sum, item| sum + item).ok()
        }
        "indexOf" => index(all.position(is_wanted)).map(Value::Int),
        "lastIndexOf" => index(all.rposition(is_wanted)).map(Value::Int),
        _ => None,
    }
}

fn part_of_url(name: &str, url: &Url<'_>) -> Option<Value> {
    Some(match name {
        "getScheme" => url.scheme.to_ascii_lowercase().into(),
        "getHost" => url.host.into(),
        "getHostname" => url.hostname.into(),
        "getPort" => url.port.into(),
        "getEscapedPath" => utf8_percent_encode(url.path, ESCAPED_IN_PATH).to_string().into(),
        "getQuery" => {
            let parsed = library::call("url", false, &[format!("/?{}", url.query).into()]).ok()?;
            library::call(name, true, &[parsed]).ok()?
        }
        _ => return None,
    })
}

fn invalid_arguments(function: &str) -> ExecutionError {
    ExecutionError::function_error(function, "the arguments are invalid")
}
