//! Parsing the text of a parameter into JSON, according to its style.

use super::deep::Level;
use super::kind::{is_json, push_quoted};
use super::pairs::{Pair, grouped};
use super::percent::{Plus, decode};
use super::{Kind, Parameter, Place, Style, brackets};
use crate::json::error_text::parameter as parameter_text;
use crate::json::{Tape, Value, error_text};
use std::borrow::Cow;

/// Whether the parameter was present, or the reason why its text is malformed.
pub(crate) type Found = Result<bool, Malformed>;

/// The reason why a parameter's text can't be read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Malformed {
    /// The name of a single value occurs several times.
    Repeated,
    PercentEncoding,
    /// Any reason that only has to be reported, as its message.
    Other(&'static str),
}

impl Malformed {
    pub(crate) fn message(self) -> &'static str {
        match self {
            Self::Repeated => error_text::REPEATED,
            Self::PercentEncoding => parameter_text::PERCENT_ENCODING,
            Self::Other(message) => message,
        }
    }
}

impl From<&'static str> for Malformed {
    fn from(message: &'static str) -> Self {
        Self::Other(message)
    }
}

/// Writes the JSON of a path parameter, a header field, or a single pair.
pub(crate) fn push_text(out: &mut String, parameter: &Parameter, raw: &str) -> Found {
    let kind = parameter.kind;
    if parameter.style == Style::Json {
        let text = text_of(parameter, raw)?;
        let inner = parameter.json_kind;
        // A form sends the string of a field that may also be an object without quotes.
        if parameter.place == Place::Field
            && !inner.is_scalar()
            && inner.takes_instead_of_json(&text)
        {
            inner.push(out, &text);
            return Ok(true);
        }
        out.push_str(&text);
        return if is_json(&text) { Ok(true) } else { Err(parameter_text::JSON.into()) };
    }
    let (raw, separator) = match parameter.style {
        Style::Label => (
            raw.strip_prefix('.').ok_or(parameter_text::LABEL)?,
            if parameter.explode { "." } else { "," },
        ),
        Style::Matrix => return push_matrix(out, parameter, raw),
        Style::Spaces => (raw, " "),
        Style::Pipes => (raw, "|"),
        _ if matches!(parameter.place, Place::Query | Place::Field)
            && is_apart_where_encoded(kind, raw) =>
        {
            (raw, "%2C")
        }
        _ => (raw, ","),
    };
    if kind.is_scalar() {
        kind.push(out, &text_of(parameter, raw)?);
        return Ok(true);
    }
    push_one_or_several(out, parameter, &split(raw, separator))
}

/// Whether percent-encoded commas separate items, as some browsers send them. That is unambiguous
/// only for objects, and for items that cannot have a comma.
fn is_apart_where_encoded(kind: Kind, raw: &str) -> bool {
    match kind {
        Kind::Array(items) => items.excludes_commas(),
        Kind::Object(..) => !raw.contains(','),
        _ => false,
    }
}

/// Interprets a single text as a plain value if possible, and several as an array or object.
fn push_one_or_several(out: &mut String, parameter: &Parameter, texts: &[&str]) -> Found {
    if let [] | [_] = texts {
        let text = text_of(parameter, texts.first().copied().unwrap_or_default())?;
        if parameter.kind.takes(&text) {
            parameter.kind.push(out, &text);
            return Ok(true);
        }
    }
    push_several(out, parameter, texts)
}

/// Parses the `matrix` style: `;name=value`, `;name=a,b`, `;name=a;name=b`, `;a=1;b=2`.
fn push_matrix(out: &mut String, parameter: &Parameter, raw: &str) -> Found {
    let raw = raw.strip_prefix(';').ok_or(parameter_text::MATRIX)?;
    let own = |text| match str::strip_prefix(text, parameter.name) {
        Some("") => Ok(""),
        Some(rest) => rest.strip_prefix('=').ok_or(parameter_text::MATRIX),
        None => Err(parameter_text::MATRIX),
    };
    let kind = parameter.kind;
    if kind.is_scalar() {
        kind.push(out, &text_of(parameter, own(raw)?)?);
        return Ok(true);
    }
    match (kind.items(), parameter.explode) {
        (None, true) => push_several(out, parameter, &split(raw, ";")),
        (Some(_), true) => push_one_or_several(
            out,
            parameter,
            &raw.split(';').map(own).collect::<Result<Vec<_>, _>>()?,
        ),
        (_, false) => push_one_or_several(out, parameter, &split(own(raw)?, ",")),
    }
}

/// Splits a text. An empty text is an empty list, not a list with one empty item.
fn split<'r>(raw: &'r str, separator: &str) -> Vec<&'r str> {
    if raw.is_empty() {
        return Vec::new();
    }
    match separator {
        " " => raw.split("%20").flat_map(|part| part.split(['+', ' '])).collect(),
        "%2C" => raw
            .split("%2C")
            .flat_map(|part| part.split("%2c"))
            .flat_map(|part| part.split(','))
            .collect(),
        "|" => raw
            .split("%7C")
            .flat_map(|part| part.split("%7c"))
            .flat_map(|part| part.split('|'))
            .collect(),
        separator => raw.split(separator).collect(),
    }
}

/// Writes an array or an object whose texts are already separated.
fn push_several(out: &mut String, parameter: &Parameter, texts: &[&str]) -> Found {
    if parameter.kind.items().is_some() {
        let texts =
            texts.iter().map(|text| text_of(parameter, text)).collect::<Result<Vec<_>, _>>()?;
        let item = parameter
            .kind
            .items_of(&texts.iter().map(|text| &**text))
            .ok_or(parameter_text::PAIRS)?;
        out.push('[');
        for (index, text) in texts.iter().enumerate() {
            comma(out, index);
            item.push(out, text);
        }
        out.push(']');
        return Ok(true);
    }
    let exploded = parameter.explode && !matches!(parameter.style, Style::Spaces | Style::Pipes);
    let split = |text: &&'_ str| {
        text.split_once('=')
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .ok_or(parameter_text::PAIRS)
    };
    let pairs: Vec<(String, String)> = if exploded {
        texts.iter().map(split).collect::<Result<_, _>>()?
    } else {
        let (pairs, odd) = texts.as_chunks::<2>();
        if !odd.is_empty() {
            return Err(parameter_text::PAIRS.into());
        }
        pairs.iter().map(|[name, value]| ((*name).to_owned(), (*value).to_owned())).collect()
    };
    out.push('{');
    for (index, (name, value)) in pairs.iter().enumerate() {
        comma(out, index);
        push_member(out, parameter, &text_of(parameter, name)?, value)?;
    }
    out.push('}');
    Ok(true)
}

fn push_member(
    out: &mut String,
    parameter: &Parameter,
    name: &str,
    raw: &str,
) -> Result<(), Malformed> {
    push_quoted(out, name);
    out.push(':');
    parameter.kind.member(name).push(out, &text_of(parameter, raw)?);
    Ok(())
}

fn comma(out: &mut String, index: usize) {
    if index > 0 {
        out.push(',');
    }
}

/// Decodes the text.
fn text_of<'r>(parameter: &Parameter, raw: &'r str) -> Result<Cow<'r, str>, Malformed> {
    match parameter.place {
        Place::Header | Place::Part | Place::Body | Place::Status => {
            Ok(Cow::Borrowed(raw.trim_matches([' ', '\t'])))
        }
        Place::Query | Place::Field => decode(raw, Plus::Space).ok_or(Malformed::PercentEncoding),
        Place::Path => decode(raw, Plus::Itself).ok_or(Malformed::PercentEncoding),
        Place::Cookie if parameter.is_verbatim => Ok(Cow::Borrowed(raw)),
        // cookies may contain `%`, and need not be encoded
        Place::Cookie => Ok(decode(raw, Plus::Itself).unwrap_or(Cow::Borrowed(raw))),
    }
}

/// Writes the JSON of a parameter in a query, cookie or form. `others` are the parameters that
/// pairs may belong to as well.
pub(crate) fn push_pairs(
    out: &mut String,
    parameter: &Parameter,
    pairs: &[Pair<'_>],
    others: &[Parameter],
) -> Found {
    let has_brackets =
        |pair: &Pair<'_>| brackets::stem_among(others, parameter, &pair.name).is_some();
    if parameter.style == Style::Deep
        || parameter.takes_brackets() && pairs.iter().any(has_brackets)
    {
        return brackets::push(out, parameter, pairs, others);
    }
    if parameter.exploded_properties().is_none() {
        return push_named(out, parameter, pairs);
    }

    let members = grouped(pairs, |name| parameter.takes_as_property(name, others));
    let has_members = push_exploded_object(out, parameter, members)?;
    let mut named = pairs.iter().filter(|pair| pair.name == parameter.name);
    let is_named = match parameter.kind {
        // The style does not use this name, but a value under it is meant for the object.
        Kind::Object(..) => {
            let is_property = |other: &Parameter| {
                other.place == parameter.place && other.has_pair_for(parameter.name)
            };
            parameter.place != Place::Cookie
                && named.any(|pair| !pair.value.is_empty())
                && !others.iter().any(is_property)
        }
        // alternatives other than the object use the name of the parameter itself
        _ => named.next().is_some(),
    };
    match (has_members, is_named) {
        (true, true) => Err(parameter_text::MIXED.into()),
        (false, true) => push_named(out, parameter, pairs),
        (_, false) => Ok(has_members),
    }
}

/// Like [`push_pairs`], for a parameter in the query of a request with this method.
///
/// The default style writes the empty object as nothing, so a required object may be empty or
/// missing if none of its properties is sent. It is only taken for empty if the method is safe,
/// since a `DELETE` with an empty filter may delete everything. For the same reason, other
/// methods refuse an object in any style if it only has undeclared properties.
pub(crate) fn push_query(
    out: &mut String,
    parameter: &Parameter,
    pairs: &[Pair<'_>],
    others: &[Parameter],
    method: &str,
) -> Found {
    let start = out.len();
    let is_sent = push_pairs(out, parameter, pairs, others)?;
    let is_safe = || matches!(method, "GET" | "HEAD" | "OPTIONS" | "QUERY");
    let json = out.split_at(start).1;
    if is_sent && !is_safe() && is_misspelled(parameter.kind_in_brackets(), json) {
        return Err(error_text::FOREIGN.into());
    }

    let is_object =
        matches!(parameter.kind, Kind::Object(..)) && parameter.exploded_properties().is_some();
    if !is_object || !parameter.required || parameter.is_nullable && !is_sent {
        return Ok(is_sent);
    }
    if !is_safe() {
        return Ok(is_sent && !is_read_as_empty(parameter, json));
    }
    if !is_sent {
        out.push_str("{}");
    }
    Ok(true)
}

/// Whether the JSON is an object without any property that the parameter takes.
fn is_read_as_empty(parameter: &Parameter, json: &str) -> bool {
    let Ok(tape) = Tape::new(json.as_bytes()) else { return false };
    let root = Value::root(&tape);
    let is_taken = |key| parameter.takes_as_property(&tape.str(key), &[]);
    root.byte() == b'{' && !tape.keys(root.node).any(is_taken)
}

/// Whether the JSON has values, but only in undeclared properties, as for `filter[stauts]=done` or
/// `filter[owner][nmae]=ada`.
fn is_misspelled(kind: Kind, json: &str) -> bool {
    kind.has_objects()
        && Tape::new(json.as_bytes())
            .is_ok_and(|tape| is_all_undeclared(Level::root(kind), Value::root(&tape)))
}

/// The tape's depth limits the recursion.
fn is_all_undeclared(level: Level<'_>, value: Value<'_>) -> bool {
    let (tape, node) = (value.tape, value.node);
    let holds_for = |kind: Kind, inner: u32| is_all_undeclared(level.inner(kind), value.at(inner));
    match (value.byte(), level.kind.sole_items(), level.kind.object()) {
        _ if value.nodes() == 1 => false,
        (b'[', Some(items), _) => tape.elements(node).all(|item| holds_for(items, item)),
        (b'{', _, Some((named, rest))) if !named.is_empty() || rest.is_some() => {
            tape.keys(node).all(|key| {
                let name = tape.str(key);
                let is_declared = rest.is_some() || level.kind.names(&name);
                !is_declared || holds_for(level.kind.member(&name), key + 1)
            })
        }
        _ => false,
    }
}

/// Writes the values that use the name of the parameter.
fn push_named(out: &mut String, parameter: &Parameter, pairs: &[Pair<'_>]) -> Found {
    let mut named = pairs.iter().filter(|pair| pair.name == parameter.name).map(|pair| pair.value);
    let Some(first) = named.next() else { return Ok(false) };
    if parameter.explode && parameter.kind.items().is_some() {
        let mut texts: Vec<_> = std::iter::once(first).chain(named).collect();
        if let (Place::Field, Kind::Array(item)) = (parameter.place, parameter.kind) {
            texts =
                texts.into_iter().filter_map(|text| super::controls::value(*item, text)).collect();
        }
        return push_one_or_several(out, parameter, if texts == [""] { &[] } else { &texts });
    }
    // Browsers repeat a cookie that is set for several paths or domains.
    if named.any(|other| parameter.place != Place::Cookie || other != first) {
        return Err(Malformed::Repeated);
    }
    if parameter.is_absent(first) {
        return Ok(false);
    }
    if parameter.explode && !parameter.kind.is_scalar() {
        // an alternative to an object, whose properties are sent under their own names
        parameter.kind.push(out, &text_of(parameter, first)?);
        return Ok(true);
    }
    push_text(out, parameter, first)
}

pub(super) fn push_exploded_object(
    out: &mut String,
    parameter: &Parameter,
    members: Vec<(&str, Vec<&str>)>,
) -> Found {
    if members.is_empty() {
        return Ok(false);
    }
    out.push('{');
    for (index, (name, mut values)) in members.into_iter().enumerate() {
        comma(out, index);
        let kind = match (parameter.kind.member(name), parameter.kind) {
            // A group of checkboxes that the document lacks. The type ignores, keeps or refuses it.
            (kind, Kind::Object(_, Some(item)))
                if values.len() > 1 && parameter.is_others() && kind.items().is_none() =>
            {
                Kind::Array(item)
            }
            (kind, _) => kind,
        };
        if kind.items().is_some() {
            push_quoted(out, name);
            out.push(':');
            push_one_or_several(
                out,
                &parameter.kind(kind),
                if values == [""] { &[] } else { &values },
            )?;
            continue;
        }
        if parameter.place == Place::Cookie {
            values.dedup();
        }
        // the type rejects duplicate properties, as in JSON
        for (again, value) in values.into_iter().enumerate() {
            comma(out, again);
            push_member(out, parameter, name, value)?;
        }
    }
    out.push('}');
    Ok(true)
}
