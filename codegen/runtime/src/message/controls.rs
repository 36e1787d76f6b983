//! The texts that the controls of HTML forms send, where they differ from the serialization of
//! OpenAPI.
//!
//! A browser sends each input, also one that was left empty, and `on` for a checkbox without a
//! `value`.

use super::pairs::Pair;
use super::{Kind, Parameter, Style, deep};

/// The text of a control's value; `None` if it was left empty, and the empty text is no value of
/// its kind.
pub(super) fn value(kind: Kind, text: &str) -> Option<&str> {
    match text {
        "" if kind.is_scalar() && !kind.takes(text) => None,
        "on" if !kind.takes(text) && kind.takes("true") && kind.is_unquoted("true") => Some("true"),
        _ => Some(text),
    }
}

/// Applies [`value`] to the pairs of a form.
pub(super) fn adapt(pairs: &mut Vec<Pair<'_>>, fields: &[Parameter]) {
    pairs.retain_mut(|pair| {
        if !matches!(pair.value, "" | "on") {
            return true;
        }
        let is_never_empty = |field: &Parameter| field.is_never_empty || field.style == Style::Json;
        if pair.value.is_empty()
            && fields.iter().any(|field| field.name == pair.name && is_never_empty(field))
        {
            return false;
        }
        let kind = fields.iter().find_map(|field| kind_in(field, &pair.name)).unwrap_or(Kind::Text);
        let Some(text) = value(kind, pair.value) else { return false };
        pair.value = text;
        true
    });
}

/// The kind of the pair with this name, if it belongs to the field.
fn kind_in(field: &Parameter, name: &str) -> Option<Kind> {
    if name == field.name {
        return Some(field.kind);
    }
    if field.stem(name) == Some(field.name) {
        return deep::kind_at(field.kind_in_brackets(), name.get(field.name.len()..)?);
    }
    field.has_pair_for(name).then(|| field.kind.member(name))
}

#[cfg(test)]
mod tests {
    use super::super::received::Received;
    use super::super::{Format, Media};
    use super::*;

    const POINT: Kind = Kind::Object(&[("x", Kind::Whole), ("y", Kind::Bare)], None);
    const FIELDS: &[Parameter] = &[
        Parameter::field("age").whole(),
        Parameter::field("public").bare(),
        Parameter::field("day").never_empty(),
        Parameter::field("json").content("application/json"),
        Parameter::field("sizes").array(&Kind::Whole),
        Parameter::field("unset").either(&[Kind::Whole, Kind::Words(&[""])]),
        Parameter::field("deep").kind(POINT).deep(),
        Parameter::field("flat").kind(POINT),
    ];

    fn read(parameters: &str, form: &'static str) -> String {
        match Received::whole(
            form.into(),
            &Media::new("", Format::Form(FIELDS)),
            &format!("a/b{parameters}"),
        ) {
            Ok(received) => String::from_utf8_lossy(received.json().unwrap()).into_owned(),
            Err(reason) => reason,
        }
    }

    #[test]
    fn empty_controls_are_absent_unless_the_empty_text_is_a_value() {
        for (form, json) in [
            ("age=&public=&day=&json=&deep[x]=&x=", "{}"),
            ("name=&unset=&sizes=", r#"{"sizes":[],"unset":"","name":""}"#),
            ("sizes=&sizes=2&sizes=", r#"{"sizes":[2]}"#),
            (
                "public=on&name=on&age=on&deep[y]=on",
                r#"{"age":"on","public":true,"deep":{"y":true},"name":"on"}"#,
            ),
        ] {
            assert_eq!(read("", form), json, "{form}");
        }
    }

    #[test]
    fn a_form_can_name_its_character_set() {
        assert_eq!(
            read("", "%F6=%80+%26,&_charset_=windows-1252"),
            r#"{"ö":"€ &,","_charset_":"windows-1252"}"#
        );
        assert_eq!(read("; charset=ISO-8859-1", "a=%F6"), r#"{"a":"ö"}"#);
        assert_eq!(read("; charset=ISO-8859-1", "a=%C3%B6"), r#"{"a":"Ã¶"}"#);
        assert_eq!(
            read("", "a=%F6"),
            "is not a valid form: a field is not valid percent-encoded UTF-8"
        );
        assert_eq!(read("", "_charset_=Shift_JIS&a=%82"), "is not valid Shift_JIS");
    }
}
