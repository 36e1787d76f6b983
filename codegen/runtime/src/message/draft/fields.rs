//! Writing the parameters and header fields of a message.

use super::overlap::add_once;
use super::{Direction, Draft, add};
use crate::json::encoding::written_into;
use crate::json::{Encode, Kind, Tape, Value, error_text};
use crate::message::percent::{Keep, Plus, decode, is_cookie_octet, push};
use crate::message::segments::{self, has_dot_segment};
use crate::message::unrepresentable::{dropped_null, objection};
use crate::message::write_style::{encoded, pairs, scalar, text};
use crate::message::{Parameter, Place, Style};
use counterpart_core::guards::dot_segments::DotSegment;
use http::{HeaderName, HeaderValue};
use std::borrow::Cow;

/// Most queries have fewer bytes, and so are never reallocated.
const USUAL_QUERY: usize = 128;

impl Draft {
    /// Writes the next parameter of a request.
    pub fn parameter(&mut self, value: &(impl Encode + ?Sized)) {
        let Some(parameter) = self.next_parameter() else { return };
        let w = written_into(std::mem::take(&mut self.buffer), value);
        if w.has_non_finite {
            return self.fault(parameter, error_text::NOT_FINITE);
        }
        if w.has_unfit {
            return self.fault(parameter, error_text::UNFIT);
        }
        let unsealed = w.unsealed;
        let json = w.into_bytes();
        // without the parameter, the request would ask for the first page
        if unsealed && json == b"null" {
            return self
                .fault(parameter, "contains a position instead of a cursor from the server");
        }
        // Only JSON has a `null`. In other styles, a required parameter's absence stands for it.
        if json != b"null" || parameter.style == Style::Json || parameter.place == Place::Path {
            self.field(parameter, &json);
        } else if !parameter.is_nullable {
            self.fault(parameter, "is `null`, which its style cannot represent");
        }
        self.buffer = json;
    }

    /// Like [`parameter`](Self::parameter), but skips a parameter that isn't set.
    pub fn optional_parameter(&mut self, value: Option<&impl Encode>) {
        match value {
            Some(value) => self.parameter(value),
            None => _ = self.next_parameter(),
        }
    }

    fn next_parameter(&mut self) -> Option<&'static Parameter> {
        // the body is written separately
        let mut unwritten = self.unwritten.iter();
        let next = unwritten.find(|field| field.place != Place::Body);
        self.unwritten = unwritten.as_slice();
        next
    }

    /// Writes a header field of a response. Null is skipped.
    pub fn header_field(&mut self, field: &'static Parameter, value: &(impl Encode + ?Sized)) {
        let w = written_into(std::mem::take(&mut self.buffer), value);
        if w.has_unfit {
            return self.fault(field, error_text::UNFIT);
        }
        let json = w.into_bytes();
        if json != b"null" {
            self.field(field, &json);
        }
        self.buffer = json;
    }

    /// Writes a field from its JSON. Most are scalars in the default style, which need no tape:
    /// that takes a quarter of the instructions.
    fn field(&mut self, parameter: &'static Parameter, json: &[u8]) {
        let is_scalar = parameter.kind.is_scalar() && !parameter.is_passed;
        let Some(text) = unquoted(json).filter(|_| is_scalar) else {
            return self.styled_field(parameter, json);
        };
        match (parameter.place, parameter.style) {
            (Place::Path, Style::Simple) if parameter.segments.is_none() => {
                let mut segment = String::with_capacity(text.len());
                encoded(&mut segment, parameter, text);
                self.path(parameter, Some(segment));
            }
            (Place::Query, Style::Form) if !self.may_overlap => {
                if self.query.is_empty() {
                    self.query = String::with_capacity(USUAL_QUERY);
                } else {
                    self.query.push('&');
                }
                push(&mut self.query, parameter.name, Keep::Unreserved);
                self.query.push('=');
                encoded(&mut self.query, parameter, text);
            }
            (Place::Header, Style::Simple) => self.header(parameter, Some(text.as_bytes())),
            _ => self.styled_field(parameter, json),
        }
    }

    fn styled_field(&mut self, parameter: &'static Parameter, json: &[u8]) {
        let Ok(tape) = Tape::new(json) else {
            return self.fault(parameter, error_text::TOO_DEEP);
        };
        let value = Value::root(&tape);
        if parameter.is_set_cookie() && value.kind() == Kind::Array {
            let cookies =
                value.tape.elements(value.node).map(|item| text(parameter, value.at(item)));
            return cookies
                .for_each(|cookie| self.header(parameter, cookie.as_deref().map(str::as_bytes)));
        }
        if let Some(objection) = self.objection(parameter, value) {
            return self.fault(parameter, &objection);
        }
        match parameter.place {
            Place::Path if parameter.is_passed => {
                self.rest(parameter, &scalar(value).unwrap_or_default());
            }
            Place::Path => match parameter.segments {
                Some(pattern) => {
                    self.segments(parameter, pattern, &scalar(value).unwrap_or_default());
                }
                None => self.path(parameter, text(parameter, value)),
            },
            Place::Header => {
                self.header(parameter, text(parameter, value).as_deref().map(str::as_bytes));
            }
            _ => self.add_pairs(parameter, value),
        }
    }

    /// Writes a query parameter or a cookie.
    fn add_pairs(&mut self, parameter: &Parameter, value: Value<'_>) {
        let mut pairs = pairs(parameter, value);
        let is_cookie = parameter.place == Place::Cookie;
        if is_cookie && self.keeps_percent_signs && !parameter.is_verbatim {
            for (_, text) in &mut pairs {
                let given = decode(text, Plus::Itself).map(Cow::into_owned);
                if let Some(given) = given.filter(|given| given.bytes().all(is_cookie_octet)) {
                    *text = given;
                }
            }
        }

        self.may_overlap |= value.kind() == Kind::Object;
        let (list, separator) =
            if is_cookie { (&mut self.cookies, "; ") } else { (&mut self.query, "&") };
        if self.may_overlap && !list.is_empty() {
            return add_once(list, separator, &pairs);
        }
        for (name, text) in &pairs {
            add(list, separator, name, text);
        }
    }

    /// The reason why a value can't be written. A request can't drop a property's `null` either,
    /// since that could widen a filter, or leave a value in place that should be cleared.
    pub(super) fn objection(&self, parameter: &Parameter, value: Value<'_>) -> Option<String> {
        if self.direction == Direction::Request
            && let Some(name) = dropped_null(parameter.style, value)
        {
            return Some(format!("has `null` in `{name}`, which its style cannot represent"));
        }
        objection(parameter, value).map(str::to_owned)
    }

    pub(super) fn fault(&mut self, parameter: &Parameter, message: &str) {
        self.faults.push(format!("{} `{}` {message}", parameter.place.noun(), parameter.name));
    }

    fn path(&mut self, parameter: &'static Parameter, text: Option<String>) {
        let text = text.unwrap_or_default();
        let keeps_slashes = parameter.reserved || parameter.segments.is_some();
        // these segments would change the path
        match &*text {
            "" => self.fault(parameter, "must not be empty"),
            "." | ".." => self.fault(parameter, "must not be a dot segment"),
            _ if keeps_slashes && has_dot_segment(&text) => {
                self.fault(parameter, "must not contain a dot segment");
            }
            _ => self.path.push((parameter.name, text)),
        }
    }

    fn segments(&mut self, parameter: &'static Parameter, pattern: &str, value: &str) {
        match segments::encode(parameter, pattern, value) {
            Ok(text) => self.path(parameter, Some(text)),
            Err(message) => self.fault(parameter, &message),
        }
    }

    /// The rest of a path is written as it is. It must not end the path, or leave it when a URL
    /// parser normalizes it.
    fn rest(&mut self, parameter: &'static Parameter, text: &str) {
        let is_dots = |segment| DotSegment::of_url(segment).is_some();
        if !text.bytes().all(|byte| byte.is_ascii_graphic() && !b"?#\\".contains(&byte)) {
            self.fault(parameter, "contains characters that must be percent-encoded");
        } else if text.split('/').any(is_dots) {
            self.fault(parameter, "must not contain a dot segment");
        } else {
            self.path.push((parameter.name, text.to_owned()));
        }
    }

    fn header(&mut self, parameter: &Parameter, text: Option<&[u8]>) {
        let Some(text) = text else { return };
        let name = HeaderName::from_bytes(parameter.name.as_bytes());
        match (name, HeaderValue::from_bytes(text)) {
            (Ok(name), Ok(value)) => {
                self.headers.append(name, value);
            }
            _ => self.fault(parameter, "contains characters that are not allowed in headers"),
        }
    }

    /// Writes a header field with a constant value.
    pub fn pinned_header(&mut self, name: &'static str, value: &'static str) {
        if let (Ok(name), Ok(value)) =
            (HeaderName::from_bytes(name.as_bytes()), HeaderValue::from_str(value))
        {
            self.headers.append(name, value);
        }
    }
}

/// Returns the text of a boolean, a number, or a string without escapes.
fn unquoted(json: &[u8]) -> Option<&str> {
    let text = match json {
        [b'"', text @ .., b'"'] if !text.contains(&b'\\') => text,
        [b't' | b'f' | b'-' | b'0'..=b'9', ..] => json.trim_suffix(b".0"),
        _ => return None,
    };
    str::from_utf8(text).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::message::Kind as ParameterKind;

    #[test]
    fn overlapping_parameters_send_equal_values_once() {
        const TEXT: &ParameterKind = &ParameterKind::Text;
        const WORD: &Parameter = &Parameter::query("w");
        const WORDS: &Parameter = &Parameter::query("w").array(TEXT);
        const FILTER: &Parameter =
            &Parameter::query("f").object(&[("w", ParameterKind::Array(TEXT))], Some(TEXT));
        const DEEP: &Parameter = &Parameter::query("f").object(&[], Some(TEXT)).deep();
        const BRACKETS: &Parameter = &Parameter::query("f[w]");
        const COOKIE: &Parameter = &Parameter::cookie("w");
        const COOKIES: &Parameter = &Parameter::cookie("f").object(&[], Some(TEXT));

        for (inputs, sent) in [
            ([(FILTER, r#"{"w":"a"}"#), (WORD, r#""a""#)], "w=a"),
            ([(WORD, r#""a b""#), (FILTER, r#"{"w":"a b","x":1}"#)], "w=a%20b&x=1"),
            ([(FILTER, r#"{"w":"a"}"#), (WORD, r#""b""#)], "w=a&w=b"),
            ([(WORDS, "[1,1]"), (FILTER, r#"{"w":[1,1]}"#)], "w=1&w=1"),
            ([(FILTER, r#"{"x":1}"#), (WORDS, "[1,1]")], "x=1&w=1&w=1"),
            ([(BRACKETS, "1"), (DEEP, r#"{"w":1}"#)], "f%5Bw%5D=1"),
            ([(COOKIES, r#"{"w":1}"#), (COOKIE, "1")], "w=1"),
        ] {
            let mut draft = Draft::default();
            for (parameter, json) in inputs {
                draft.field(parameter, json.as_bytes());
            }
            assert_eq!(draft.faults, [""; 0]);
            assert_eq!(draft.query + &draft.cookies, sent);
        }
    }

    #[test]
    fn scalars_are_written_as_by_the_general_code() {
        static PARAMETERS: &[Parameter] = &[
            Parameter::path("a b"),
            Parameter::path("a").reserved(),
            Parameter::path("a").label(),
            Parameter::path("a").matrix(),
            Parameter::query("a[]"),
            Parameter::query("a").reserved(),
            Parameter::query("a").spaces(),
            Parameter::query("a").content("application/json"),
            Parameter::header("X-A"),
            Parameter::header("X-A").array(&ParameterKind::Text),
            Parameter::cookie("a"),
        ];
        let strings = [
            r#""""#,
            r#""a""#,
            r#""..""#,
            r#""1.0""#,
            r#""a b,c/ü%&=""#,
            r#""a/../b?c#d:e@f+g""#,
            r#""a\"b\\""#,
            r#""a\nb""#,
            "\"\u{7f}\"",
        ];
        for parameter in PARAMETERS {
            for json in
                strings.into_iter().chain(["true", "false", "null", "-7", "1.0", "1e+30", "[1]"])
            {
                let mut quick = Draft::default();
                let mut general = Draft::default();
                for _ in 0..2 {
                    quick.field(parameter, json.as_bytes());
                    general.styled_field(parameter, json.as_bytes());
                }
                assert_eq!(format!("{quick:?}"), format!("{general:?}"), "{parameter:?} {json}");
            }
        }
    }
}
