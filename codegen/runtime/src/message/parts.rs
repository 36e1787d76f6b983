//! Multipart bodies: the description of their parts, and how they are read.

use super::fields::Fields;
use super::kind::is_json;
use super::media::essence;
use super::splitter::{Piece, Splitter};
use super::{Format, Kind, Parameter, disposition};
use crate::body::Body;
use crate::error_text::{self, parameter as parameter_text};
use bytes::Bytes;
use std::borrow::Cow;

/// The description of a part.
#[derive(Debug, Clone, Copy)]
pub struct PartRule {
    pub(crate) name: &'static str,
    pub(crate) format: Format,
    pub(crate) repeated: bool,
}

impl PartRule {
    /// A required part with this name and format.
    pub const fn new(name: &'static str, format: Format) -> Self {
        Self { name, format, repeated: false }
    }
    /// Allows the part to occur several times.
    #[must_use]
    pub const fn repeated(self) -> Self {
        Self { repeated: true, ..self }
    }
    /// Interprets the text as an integer.
    #[must_use]
    pub const fn whole(self) -> Self {
        self.kind(Kind::Whole)
    }
    /// Interprets the text as a number or boolean.
    #[must_use]
    pub const fn bare(self) -> Self {
        self.kind(Kind::Bare)
    }
    /// Interprets the text as a string, number, boolean or null.
    #[must_use]
    pub const fn guess(self) -> Self {
        self.kind(Kind::Guess)
    }
    const fn kind(self, kind: Kind) -> Self {
        Self { format: Format::Text(kind), ..self }
    }
}

/// The rule for the part with this name. Some clients append `[]` to the name of each item of a list.
pub(crate) fn rule_of(name: &str, rules: &'static [PartRule]) -> Option<&'static PartRule> {
    let named = |name: &str| rules.iter().find(|rule| rule.name == name);
    named(name).or_else(|| named(name.strip_suffix("[]")?).filter(|rule| rule.repeated))
}

/// A type that is sent as a multipart body.
pub trait Multipart {
    /// The parts, in the order of the type's fields.
    const PARTS: &'static [PartRule];
}

impl<T: Multipart> Multipart for Option<T> {
    const PARTS: &'static [PartRule] = T::PARTS;
}

/// A part as received.
#[derive(Debug)]
pub(crate) struct Raw {
    pub(crate) name: String,
    file_name: Option<String>,
    media_type: Option<String>,
    pub(crate) bytes: Bytes,
    /// Takes the place of `bytes` in a file that a server has received.
    pub(crate) file: Option<Body>,
}

/// Reads a complete multipart body.
pub(super) fn read(body: &Bytes, media_type: &str, rules: &'static [PartRule]) -> Result<Fields, String> {
    let (mut splitter, mut raws) = (Splitter::new(media_type)?, Vec::new());
    splitter.push(body.clone());
    while let Some(piece) = splitter.next_piece()? {
        match piece {
            Piece::Head(head) => raws.push(part(&head)?),
            // the content of a complete part is a single piece
            Piece::Content(bytes) => raws.last_mut().into_iter().for_each(|raw| raw.bytes = bytes.clone()),
        }
    }
    splitter.finish()?;
    Ok(fields_of(raws, rules))
}

/// Assigns parts to their rules. Those without one are ignored.
pub(crate) fn fields_of(mut raws: Vec<Raw>, rules: &'static [PartRule]) -> Fields {
    let parameters: Vec<Parameter> = rules.iter().map(|rule| Parameter::part(rule.name)).collect();
    let mut fields = Fields::with(Cow::Owned(parameters));
    for raw in raws.iter_mut().filter(|raw| raw.name.ends_with("[]")) {
        if let Some(rule) = rule_of(&raw.name, rules) {
            rule.name.clone_into(&mut raw.name);
        }
    }
    for rule in rules {
        let own: Vec<Raw> = raws.extract_if(.., |raw| raw.name == rule.name).collect();
        if matches!(rule.format, Format::Bytes) {
            fields.push_bytes(own.into_iter().map(body_of).collect());
        } else {
            fields.push(|out| push(out, rule, &own));
        }
    }
    fields.close();
    fields
}

fn body_of(raw: Raw) -> Body {
    let mut body = raw.file.unwrap_or_else(|| Body::from(raw.bytes));
    if let Some(media_type) = raw.media_type {
        body = body.with_media_type(media_type);
    }
    match raw.file_name {
        Some(file_name) => body.with_file_names(disposition::base_name(&file_name).map(Into::into), file_name.into()),
        None => body,
    }
}

fn push(out: &mut String, rule: &PartRule, own: &[Raw]) -> Result<bool, &'static str> {
    if own.is_empty() {
        return Ok(false);
    }
    if !rule.repeated {
        let [raw] = own else { return Err(error_text::REPEATED) };
        return push_one(out, rule, raw).map(|()| true);
    }
    out.push('[');
    for (index, raw) in own.iter().enumerate() {
        out.push_str(if index > 0 { "," } else { "" });
        push_one(out, rule, raw)?;
    }
    out.push(']');
    Ok(true)
}

fn push_one(out: &mut String, rule: &PartRule, raw: &Raw) -> Result<(), &'static str> {
    let media_type = raw.media_type.as_deref().unwrap_or_default();
    let text = &*super::charset::decode(&raw.bytes, media_type).map_err(|_| parameter_text::UTF_8)?;
    if let Format::Text(kind) = rule.format {
        kind.push(out, text);
        return Ok(());
    }
    out.push_str(text);
    if is_json(text) { Ok(()) } else { Err(parameter_text::JSON) }
}

/// A part with this header section, still without content.
pub(crate) fn part(head: &[u8]) -> Result<Raw, String> {
    let head = std::str::from_utf8(head).map_err(|_| parameter_text::UNNAMED_PART)?;
    let (mut name, mut file_name, mut media_type) = (None, None, None);
    for line in head.split("\r\n") {
        let Some((field, value)) = line.split_once(':') else { continue };
        if field.eq_ignore_ascii_case("content-disposition") {
            name = disposition::parameter(value, "name");
            file_name = disposition::file_name(value);
        } else if field.eq_ignore_ascii_case("content-type") {
            media_type = Some(value.trim().to_owned());
        }
    }
    let media_type = media_type.filter(|media_type| !essence(media_type).is_empty());
    Ok(Raw { name: name.ok_or(parameter_text::UNNAMED_PART)?, file_name, media_type, bytes: Bytes::new(), file: None })
}

#[cfg(test)]
mod tests {
    use super::*;

    const RULES: &[PartRule] = &[
        PartRule::new("meta", Format::Json),
        PartRule::new("tag", Format::Text(Kind::Text)).repeated(),
        PartRule::new("file", Format::Bytes),
        PartRule::new("age", Format::Text(Kind::Text)).whole(),
    ];
    const BODY: &str = "preamble\r\n--b\r\nContent-Disposition: form-data; name=\"meta\"\r\n\r\n{\"a\":1}\r\n--b \r\n\
        content-disposition: form-data; name=tag\r\n\r\none\r\n--b\r\nContent-Disposition: form-data; name=\"tag\"\r\n\r\n\
        \r\n--b\r\nContent-Type: image/png\r\nContent-Disposition: form-data; filename=\"a \\\"b%22.png\"; name=\"file\"\r\n\r\n\
        \0\r\n--bx\r\n--b--\r\nepilogue";

    fn fields(body: &str) -> Result<Fields, String> {
        read(&Bytes::copy_from_slice(body.as_bytes()), "multipart/form-data; boundary=\"b\"", RULES)
    }

    #[test]
    fn parts_are_told_apart() {
        let fields = fields(&BODY.replace("--bx", "x")).unwrap();
        assert_eq!(fields.text, r#"[{"a":1},["one",""]]"#);
        let bodies = fields.bodies.lock().unwrap();
        assert_eq!((bodies[0].0, bodies[0].1.file_name()), (2, Some("a \"b\".png")));
        assert_eq!(bodies[0].1.media_type(), Some("image/png"));
    }

    #[test]
    fn items_of_a_list_may_have_brackets() {
        const BOTH: &[PartRule] = &[PartRule::new("a", Format::Bytes).repeated(), PartRule::new("a[]", Format::Bytes)];
        let body = BODY.replace("--bx", "x").replace("name=tag", "name=\"tag[]\"");
        assert_eq!(fields(&body).unwrap().text, r#"[{"a":1},["one",""]]"#);
        assert!(rule_of("file[]", RULES).is_none());
        assert_eq!(rule_of("a[]", BOTH).unwrap().name, "a[]");
    }

    #[test]
    fn broken_bodies_are_refused() {
        for body in
            ["", "--b", "--b\r\n", "--b\r\n\r\n--b--", &BODY[..BODY.len() - 20], "--b\r\nX: y\r\n\r\n\r\n--b--", BODY]
        {
            assert!(fields(body).is_err(), "{body}");
        }
        assert!(read(&Bytes::new(), "multipart/form-data", RULES).is_err());
    }
}
