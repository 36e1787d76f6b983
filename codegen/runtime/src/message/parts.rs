//! Multipart bodies: the description of their parts, and how they are read.

use super::brackets::extends;
use super::deep::{self, Branch};
use super::fields::Fields;
use super::kind::is_json;
use super::media::{self, essence};
use super::notation::Notation;
use super::read_style::{Found, Malformed};
use super::splitter::{Piece, Splitter};
use super::{Format, Kind, Parameter, Style, charset, controls, disposition};
use crate::json::error_text::parameter as parameter_text;
use crate::message::body::Body;
use bytes::Bytes;
use encoding_rs::{Encoding, UTF_8};
use std::borrow::Cow;

/// The description of a part.
#[derive(Debug, Clone, Copy)]
#[expect(clippy::struct_excessive_bools, reason = "generated code sets each one by its name")]
pub struct PartRule {
    pub(crate) name: &'static str,
    pub(crate) format: Format,
    /// For [`Format::Json`]: the kind of the value in one part.
    json_kind: &'static Kind,
    pub(crate) repeated: bool,
    is_never_empty: bool,
    is_nullable: bool,
    takes_lists: bool,
    /// The fewest and the most bytes of a file.
    length: (u64, u64),
    /// Set for [`NO_OTHERS`](Self::NO_OTHERS), which describes no part.
    refuses_others: bool,
    /// The parts that such a rule ignores instead.
    skipped: &'static [&'static str],
}

impl PartRule {
    /// Follows the rules of a body in which a server refuses undeclared parts.
    pub const NO_OTHERS: Self = Self { refuses_others: true, ..Self::new("", Format::Empty) };

    /// A required part with this name and format.
    pub const fn new(name: &'static str, format: Format) -> Self {
        Self {
            name,
            format,
            json_kind: &Kind::Guess,
            repeated: false,
            is_never_empty: false,
            is_nullable: false,
            takes_lists: false,
            length: (0, u64::MAX),
            refuses_others: false,
            skipped: &[],
        }
    }

    /// Makes [`NO_OTHERS`](Self::NO_OTHERS) ignore the parts with these names.
    #[must_use]
    pub const fn except(self, skipped: &'static [&'static str]) -> Self {
        Self { skipped, ..self }
    }

    /// Returns true if this rule refuses an undeclared part with this name.
    pub fn refuses(&self, name: &str) -> bool {
        let is_skipped = |skipped: &&str| name == *skipped || extends(name, skipped);
        self.refuses_others && !self.skipped.iter().any(is_skipped)
    }

    /// Allows the part to occur several times.
    #[must_use]
    pub const fn repeated(self) -> Self {
        Self { repeated: true, ..self }
    }

    /// Reads the empty text as absent, because the format or the enumeration of the string excludes
    /// it.
    #[must_use]
    pub const fn never_empty(self) -> Self {
        Self { is_never_empty: true, ..self }
    }

    /// Refuses a file whose length in bytes is outside this range.
    #[must_use]
    pub const fn length(self, bytes: std::ops::RangeInclusive<u64>) -> Self {
        Self { length: (*bytes.start(), *bytes.end()), ..self }
    }

    /// Reads a missing text part as `null`.
    #[must_use]
    pub const fn nullable(self) -> Self {
        Self { is_nullable: true, ..self }
    }

    /// Reads a JSON array in a repeated part as several items, because an item cannot be an array.
    #[must_use]
    pub const fn or_list(self) -> Self {
        Self { takes_lists: true, ..self }
    }

    /// Describes the value in a part with JSON, for callers that send it as texts instead. Without
    /// this, the types of those are guessed.
    #[must_use]
    pub const fn json_kind(self, json_kind: &'static Kind) -> Self {
        Self { json_kind, ..self }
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

    fn takes_brackets(&self) -> bool {
        self.repeated
            || matches!(self.format, Format::Json) && !deep::shaped(*self.json_kind).is_scalar()
    }
}

/// The rule for the part with this name. A list or an object also takes its name with
/// [brackets](super::brackets).
pub(crate) fn rule_of(name: &str, rules: &'static [PartRule]) -> Option<&'static PartRule> {
    let rules = of_parts(rules);
    rules.iter().find(|rule| rule.name == name).or_else(|| {
        let stems = rules.iter().filter(|rule| extends(name, rule.name) && rule.takes_brackets());
        stems.max_by_key(|rule| rule.name.len())
    })
}

/// The rules without [`PartRule::NO_OTHERS`].
fn of_parts(rules: &'static [PartRule]) -> &'static [PartRule] {
    match rules {
        [parts @ .., last] if last.refuses_others => parts,
        all => all,
    }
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
    /// The end of the name that was sent, once `name` is that of its rule.
    brackets: String,
    file_name: Option<String>,
    media_type: Option<String>,
    pub(crate) bytes: Bytes,
    /// Takes the place of `bytes` in a file that a server has received, unless it is empty.
    pub(crate) file: Option<Body>,
}

impl Raw {
    /// Returns true for the part that a browser sends for a file input in which nothing was chosen.
    fn is_unchosen_file(&self) -> bool {
        self.file_name.as_deref() == Some("") && self.bytes.is_empty() && self.file.is_none()
    }

    /// Returns true if the part names the character set of the others.
    pub(crate) fn is_charset(&self) -> bool {
        self.name == charset::FIELD
    }
}

/// The character set that one of the parts names for all of them.
fn form_charset(raws: &[Raw]) -> Option<&'static Encoding> {
    charset::of_field(&raws.iter().find(|raw| raw.is_charset())?.bytes)
}

/// Reads a complete multipart body.
pub(super) fn read(
    body: &Bytes,
    media_type: &str,
    rules: &'static [PartRule],
) -> Result<Fields, String> {
    let mut splitter = Splitter::new(media_type)?;
    let mut raws = Vec::new();
    splitter.push(body.clone());
    while let Some(piece) = splitter.next_piece()? {
        match piece {
            Piece::Head(head) => raws.push(part(&head, &raws)?),
            // the content of a complete part is a single piece
            Piece::Content(bytes) => {
                raws.last_mut().into_iter().for_each(|raw| raw.bytes = bytes.clone());
            }
        }
    }
    splitter.finish()?;
    Ok(fields_of(raws, rules))
}

/// Assigns parts to their rules. Those without one are ignored.
pub(crate) fn fields_of(mut raws: Vec<Raw>, rules: &'static [PartRule]) -> Fields {
    let rules = of_parts(rules);
    let parameter =
        |rule: &PartRule| Parameter { is_nullable: rule.is_nullable, ..Parameter::part(rule.name) };
    let parameters: Vec<Parameter> = rules.iter().map(parameter).collect();
    let mut fields = Fields::with(Cow::Owned(parameters));
    let encoding = form_charset(&raws);
    for raw in raws.iter_mut().filter(|raw| raw.name.contains('[')) {
        if let Some(rule) = rule_of(&raw.name, rules) {
            raw.brackets = raw.name.split_off(rule.name.len());
            if rule.repeated && raw.brackets == "[]" {
                raw.brackets.clear();
            }
        }
    }
    for (index, rule) in rules.iter().enumerate() {
        let mut own: Vec<Raw> = raws.extract_if(.., |raw| raw.name == rule.name).collect();
        if own.iter().any(|raw| !raw.brackets.is_empty()) {
            let is_nested = !rule.repeated || own.iter().any(|raw| raw.brackets.contains("]["));
            if is_nested && matches!(rule.format, Format::Json) {
                fields.push(|out| push_nested(out, rule, &own, encoding));
                continue;
            }
            let Some(items) = by_number(own) else {
                fields.push(|_| Err(parameter_text::NUMBERING.into()));
                continue;
            };
            own = items;
        }
        own.retain(|raw| !raw.is_unchosen_file());
        if let (Format::Json, Some(part)) = (rule.format, fields.parameters.to_mut().get_mut(index))
        {
            part.style = Style::Json;
        }
        if matches!(rule.format, Format::Bytes) {
            fields.push_bytes(own.into_iter().map(body_of).collect(), rule.length);
        } else {
            fields.push(|out| push(out, rule, &own, encoding));
        }
    }
    fields.close();
    fields
}

/// Sorts the parts `name[0]`, `name[1]` and so on; `None` if they have other names.
fn by_number(own: Vec<Raw>) -> Option<Vec<Raw>> {
    deep::numbered(own.into_iter().map(|raw| {
        let number = raw.brackets.strip_circumfix('[', ']');
        (number.unwrap_or_default().to_owned().into(), raw)
    }))
}

/// Writes a value that was sent as a part for each of its texts, such as `name[property]`.
fn push_nested(
    out: &mut String,
    rule: &PartRule,
    own: &[Raw],
    encoding: Option<&'static Encoding>,
) -> Found {
    let kind =
        if rule.repeated { Kind::Array(rule.json_kind) } else { deep::shaped(*rule.json_kind) };
    let mut root = Branch::default();
    for raw in own.iter().filter(|raw| !raw.is_unchosen_file()) {
        let text = text_of(raw, encoding).map_err(|_| parameter_text::UTF_8)?;
        let control = deep::kind_at(kind, &raw.brackets).unwrap_or(Kind::Text);
        if let Some(text) = controls::value(control, &text) {
            root.insert(None, &raw.brackets, text.to_owned())?;
        }
    }

    let mut json = String::new();
    let is_sent = root.push_root(&mut json, kind)?;
    let respelled = if kind.has_objects() { None } else { Notation::Html.value(kind, &json) };
    out.push_str(&respelled.unwrap_or(json));
    Ok(is_sent)
}

fn body_of(raw: Raw) -> Body {
    let mut body = raw.file.unwrap_or_else(|| Body::from(raw.bytes));
    if let Some(media_type) = raw.media_type {
        body = body.with_media_type(media_type);
    }
    match raw.file_name {
        Some(file_name) => body
            .with_file_names(disposition::base_name(&file_name).map(Into::into), file_name.into()),
        None => body,
    }
}

fn push(
    out: &mut String,
    rule: &PartRule,
    own: &[Raw],
    encoding: Option<&'static Encoding>,
) -> Found {
    let mut values: Vec<String> = Vec::new();
    for raw in own {
        let text = text_of(raw, encoding).map_err(|_| parameter_text::UTF_8)?;
        values.extend(json_of(format_of(rule, raw, &text), rule, &text)?);
    }
    match &*values {
        [] => return Ok(false),
        _ if rule.repeated => {
            let items: Vec<&str> = values.iter().filter_map(|json| items_of(rule, json)).collect();
            // Handlers rely on a required list having an item.
            if items.is_empty() {
                return Ok(false);
            }
            out.extend(["[", &items.join(","), "]"]);
        }
        [json] => out.push_str(json),
        _ => return Err(Malformed::Repeated),
    }
    Ok(true)
}

/// The character set of the form applies to fields, which browsers send without a media type.
fn text_of<'r>(raw: &'r Raw, encoding: Option<&'static Encoding>) -> Result<Cow<'r, str>, String> {
    match &raw.media_type {
        Some(media_type) => charset::decode(&raw.bytes, media_type),
        None => charset::decode_field(&raw.bytes, encoding.unwrap_or(UTF_8)),
    }
}

/// A part that may be a string or an object is described as JSON, but its string is sent as plain
/// text, unless the part's media type says otherwise.
fn format_of(rule: &PartRule, raw: &Raw, text: &str) -> Format {
    let kind = *rule.json_kind;
    let is_text = || {
        let has_json_type = raw.media_type.as_deref().map(essence).is_some_and(media::is_json);
        !has_json_type && kind.takes_instead_of_json(text)
    };
    match rule.format {
        Format::Json if is_text() => Format::Text(kind),
        format => format,
    }
}

/// The JSON of a part; `None` for a control that was left empty.
fn json_of(format: Format, rule: &PartRule, text: &str) -> Result<Option<String>, &'static str> {
    match format {
        Format::Text(_) if rule.is_never_empty && text.is_empty() => Ok(None),
        Format::Text(kind) => Ok(controls::value(kind, text).map(|text| {
            let mut json = String::new();
            kind.push(&mut json, Notation::Html.number(kind, text).as_deref().unwrap_or(text));
            json
        })),
        _ if text.is_empty() => Ok(None),
        _ if is_json(text) => Ok(Some(text.to_owned())),
        _ => Err(parameter_text::JSON),
    }
}

/// The items in a repeated part, separated by commas; `None` for an empty list. Many clients send a
/// list in one part.
fn items_of<'j>(rule: &PartRule, json: &'j str) -> Option<&'j str> {
    let listed = json.trim_ascii().strip_circumfix('[', ']');
    Some(listed.filter(|_| rule.takes_lists).unwrap_or(json))
        .filter(|items| !items.trim_ascii().is_empty())
}

/// A part with this header section, still without content. Bytes of its names that are invalid in
/// the character set of the `earlier` parts are replaced.
pub(crate) fn part(head: &[u8], earlier: &[Raw]) -> Result<Raw, String> {
    let (head, _) = form_charset(earlier).unwrap_or(UTF_8).decode_without_bom_handling(head);
    let mut name = None;
    let mut file_name = None;
    let mut media_type = None;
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
    Ok(Raw {
        name: name.ok_or(parameter_text::UNNAMED_PART)?,
        brackets: String::new(),
        file_name,
        media_type,
        bytes: Bytes::new(),
        file: None,
    })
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
        const BOTH: &[PartRule] =
            &[PartRule::new("a", Format::Bytes).repeated(), PartRule::new("a[]", Format::Bytes)];
        let body = BODY.replace("--bx", "x").replace("name=tag", "name=\"tag[]\"");
        assert_eq!(fields(&body).unwrap().text, r#"[{"a":1},["one",""]]"#);
        assert!(rule_of("file[]", RULES).is_none());
        assert_eq!(rule_of("a[]", BOTH).unwrap().name, "a[]");
    }

    /// Each part is written as the end of its `Content-Disposition`, and its content.
    fn form(rules: &'static [PartRule], parts: &[(&[u8], &[u8])]) -> Fields {
        let mut body: Vec<u8> = Vec::new();
        for (name, content) in parts.iter().copied() {
            body.extend(
                [
                    &b"--b\r\nContent-Disposition: form-data; name="[..],
                    name,
                    b"\r\n\r\n",
                    content,
                    b"\r\n",
                ]
                .concat(),
            );
        }
        body.extend(b"--b--");
        read(&Bytes::from(body), "multipart/form-data; boundary=b", rules).unwrap()
    }

    #[test]
    fn controls_that_were_left_empty_are_absent() {
        let fields = form(
            RULES,
            &[(b"meta", b""), (b"tag", b""), (b"age", b""), (b"file; filename=\"\"", b"")],
        );
        assert_eq!((&*fields.text, fields.faults.len()), (r#"[[""]]"#, 0));
        assert!(fields.bodies.lock().unwrap().is_empty());
        let chosen = form(RULES, &[(b"file; filename=a", b""), (b"file; filename=\"\"", b"x")]);
        assert_eq!(chosen.bodies.lock().unwrap().len(), 2);
    }

    #[test]
    fn a_list_may_be_in_one_part_unless_its_items_can_be_lists() {
        const LISTS: &[PartRule] = &[
            PartRule::new("a", Format::Json).repeated().or_list(),
            PartRule::new("b", Format::Json).repeated(),
        ];
        let fields = form(
            LISTS,
            &[(b"a", b" [1,2]\n"), (b"a", b"[ ]"), (b"a", b"3"), (b"b", b"[1,2]"), (b"b", b"[]")],
        );
        assert_eq!(fields.text, "[[1,2,3],[[1,2],[]]]");
        assert_eq!(form(LISTS, &[(b"a", b"[]")]).text, form(LISTS, &[(b"other", b"1")]).text);
    }

    #[test]
    fn a_form_can_name_its_character_set() {
        let before = b"file; filename=K\xf6ln";
        let after = b"file; filename=\"\x95\\\"";
        let fields = form(
            RULES,
            &[(b"tag", b"\x82\xa0"), (before, b""), (b"_charset_", b"Shift_JIS"), (after, b"")],
        );
        assert_eq!(fields.text, r#"[["あ"]]"#);
        let bodies = fields.bodies.lock().unwrap();
        assert_eq!(
            [bodies[0].1.file_name(), bodies[1].1.file_name()],
            [Some("K\u{fffd}ln"), Some("表")]
        );
    }

    #[test]
    fn broken_bodies_are_refused() {
        for body in [
            "",
            "--b",
            "--b\r\n",
            "--b\r\n\r\n--b--",
            &BODY[..BODY.len() - 20],
            "--b\r\nX: y\r\n\r\n\r\n--b--",
            BODY,
        ] {
            assert!(fields(body).is_err(), "{body}");
        }
        assert!(read(&Bytes::new(), "multipart/form-data", RULES).is_err());
    }
}
