//! Media types: matching `Content-Type` and `Accept` against those of the contract.

use super::Parameter;
use super::parts::PartRule;
pub(crate) use counterpart_core::media_type::essence;
use std::cmp::Reverse;

/// How the content of a media type is read and written.
#[derive(Debug, Clone, Copy)]
pub enum Format {
    /// JSON.
    Json,
    /// `application/x-www-form-urlencoded`, with the fields that are not plain text.
    Form(&'static [Parameter]),
    /// `multipart/*`, with its parts.
    Multipart(&'static [PartRule]),
    /// XML, with its elements and attributes.
    #[cfg(feature = "xml")]
    Xml(&'static super::xml::Document),
    /// Text, with the way to interpret it.
    Text(super::Kind),
    /// Bytes, streamed in both directions.
    Bytes,
    /// Server-sent events.
    Events {
        /// Whether `data` is plain text instead of JSON.
        plain: bool,
    },
    /// One JSON value on each line.
    Lines,
    /// An empty body.
    Empty,
}

impl Format {
    /// A string.
    pub const fn text() -> Self {
        Self::Text(super::Kind::Text)
    }

    /// Changes text content to an integer.
    #[must_use]
    pub const fn whole(self) -> Self {
        Self::Text(super::Kind::Whole)
    }

    /// Changes text content to a number or boolean.
    #[must_use]
    pub const fn bare(self) -> Self {
        Self::Text(super::Kind::Bare)
    }

    /// Changes text content to a string, number, boolean or null.
    #[must_use]
    pub const fn guess(self) -> Self {
        Self::Text(super::Kind::Guess)
    }

    /// Whether no bytes are a value of this format. Otherwise they mean that there is no body.
    pub(crate) fn has_empty_value(&self) -> bool {
        match self {
            Self::Json | Self::Multipart(_) => false,
            #[cfg(feature = "xml")]
            Self::Xml(_) => false,
            Self::Text(kind) => kind.takes(""),
            Self::Form(_) | Self::Bytes | Self::Events { .. } | Self::Lines | Self::Empty => true,
        }
    }

    /// Whether the content is passed on while it is still arriving.
    pub(crate) fn is_streamed(&self) -> bool {
        matches!(self, Self::Bytes | Self::Events { .. } | Self::Lines)
    }
}

/// Which strings a JSON body can be. Servers often send a string without JSON's quotes, and a
/// client needs this to tell such a body from an error page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum BodyKind {
    /// It's never a string, or it can be any object, as untyped JSON and an open union can.
    Other,
    /// A string without a format.
    PlainString,
    /// An enum, or a string with a format.
    CheckedString,
    Base64,
    /// A closed union that has a string among its variants.
    StringUnion,
}

/// A media type and the format of its content.
#[derive(Debug, Clone, Copy)]
pub struct Media {
    /// The media type as written in the contract, possibly with a wildcard.
    pub media_type: &'static str,
    /// The format of the content.
    pub format: Format,
    #[cfg_attr(not(feature = "client"), allow(dead_code, reason = "only clients read it"))]
    pub(crate) kind: BodyKind,
    /// The fewest and the most bytes of a request's file.
    #[cfg_attr(not(feature = "server"), allow(dead_code, reason = "only servers read it"))]
    pub(crate) length: (u64, u64),
}

impl Media {
    /// Combines a media type with the format of its content.
    pub const fn new(media_type: &'static str, format: Format) -> Self {
        Self { media_type, format, kind: BodyKind::Other, length: (0, u64::MAX) }
    }

    /// Makes a server refuse a file whose length in bytes is outside this range.
    #[must_use]
    pub const fn length(self, bytes: std::ops::RangeInclusive<u64>) -> Self {
        Self { length: (*bytes.start(), *bytes.end()), ..self }
    }

    /// States that the JSON is a string without a format.
    #[must_use]
    pub const fn plain_string(self) -> Self {
        Self { kind: BodyKind::PlainString, ..self }
    }

    /// States that the JSON is an enum, or a string with a format.
    #[must_use]
    pub const fn checked_string(self) -> Self {
        Self { kind: BodyKind::CheckedString, ..self }
    }

    /// States that the JSON is a Base64 string.
    #[must_use]
    pub const fn base64(self) -> Self {
        Self { kind: BodyKind::Base64, ..self }
    }

    /// States that the JSON is a closed union that has a string among its variants.
    #[must_use]
    pub const fn string_union(self) -> Self {
        Self { kind: BodyKind::StringUnion, ..self }
    }

    /// The media type to send. A wildcard is replaced by a concrete type.
    pub(crate) fn written(&self) -> &'static str {
        if !self.media_type.contains('*') || !essence(self.media_type).contains('*') {
            return self.media_type;
        }
        match self.format {
            Format::Json => "application/json",
            Format::Form(_) => "application/x-www-form-urlencoded",
            Format::Multipart(_) => "multipart/form-data",
            #[cfg(feature = "xml")]
            Format::Xml(_) => "application/xml",
            Format::Text(_) => "text/plain; charset=utf-8",
            Format::Events { .. } => "text/event-stream",
            Format::Lines => "application/jsonl",
            Format::Bytes | Format::Empty => "application/octet-stream",
        }
    }
}

/// The text of a `Content-Type`. It ends before a parameter that is not UTF-8, such as the `name`
/// of a file.
pub(crate) fn field_text(field: &http::HeaderValue) -> Option<&str> {
    field.to_str().ok().or_else(|| {
        let start = field.as_bytes().utf8_chunks().next()?;
        if start.invalid().is_empty() {
            Some(start.valid())
        } else {
            Some(start.valid().rsplit_once(';')?.0)
        }
    })
}

/// The names and values of the parameters, without quotes around values.
fn parameters(media_type: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut is_quoted = false;
    let mut is_escaped = false;
    // Skipping the type, in which nothing is quoted, saves a small form 600 instructions.
    let pieces = media_type.split_once(';').unwrap_or_default().1.split(move |character| {
        is_quoted ^= character == '"' && !is_escaped;
        is_escaped = is_quoted && !is_escaped && character == '\\';
        character == ';' && !is_quoted
    });
    let pairs = pieces.filter_map(|parameter| parameter.split_once('='));
    pairs.map(|(name, value)| (name.trim(), value.trim().trim_matches('"')))
}

/// The value of a parameter, such as `charset`.
pub(crate) fn parameter<'m>(media_type: &'m str, name: &str) -> Option<&'m str> {
    parameters(media_type).find(|(own, _)| own.eq_ignore_ascii_case(name)).map(|(_, value)| value)
}

/// How the parameters of a media type of the contract compare with those that were sent. Greater is
/// better.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Agreement {
    /// True if no parameter has another value. `charset` does not count, because it does not change
    /// the meaning.
    is_compatible: bool,
    equal: usize,
    others: Reverse<usize>,
}

impl Agreement {
    fn of(sent: &str, declared: &str) -> Self {
        let mut agreement = Self { is_compatible: true, ..Self::default() };
        for (name, value) in parameters(declared) {
            match parameter(sent, name) {
                Some(own) if own.eq_ignore_ascii_case(value) => agreement.equal += 1,
                Some(_) if !name.eq_ignore_ascii_case("charset") => agreement.is_compatible = false,
                _ => agreement.others.0 += 1,
            }
        }
        agreement
    }
}

const fn same(left: u8, right: u8) -> bool {
    left.eq_ignore_ascii_case(&right)
}

/// Whether the media type is `application/json`, `text/json`, or has the suffix `+json`.
pub(crate) const fn is_json(media_type: &str) -> bool {
    let bytes = media_type.as_bytes();
    let mut end = 0;
    while end < bytes.len() && bytes[end] != b';' && bytes[end] != b' ' {
        end += 1;
    }
    let json = b"json";
    if end < 5 || (bytes[end - 5] != b'/' && bytes[end - 5] != b'+') {
        return false;
    }
    let mut i = 0;
    while i < 4 {
        if !same(bytes[end - 4 + i], json[i]) {
            return false;
        }
        i += 1;
    }
    true
}

/// Ranks how specifically a media type of the contract matches the one that was sent; 0 if it does
/// not match.
fn fit(offered: &str, media: &Media) -> u8 {
    let offered = essence(offered);
    let wanted = essence(media.media_type);
    let (Some((main, sub)), Some((wanted_main, wanted_sub))) =
        (offered.split_once('/'), wanted.split_once('/'))
    else {
        return 0;
    };
    let same_main = main.eq_ignore_ascii_case(wanted_main);
    if same_main && sub.eq_ignore_ascii_case(wanted_sub) {
        return 5;
    }
    let suffix = wanted_sub.strip_prefix('*').filter(|suffix| suffix.starts_with('+'));
    if same_main
        && suffix
            .is_some_and(|suffix| sub.to_ascii_lowercase().ends_with(&suffix.to_ascii_lowercase()))
    {
        return 4;
    }
    match (same_main, wanted_main, wanted_sub) {
        (true, _, "*") => 3,
        (_, "*", "*") => 2,
        // Such a range is sent as `application/json`.
        (_, _, "*+json") if sub.eq_ignore_ascii_case("json") => 1,
        _ => 0,
    }
}

/// The index of the most specific media type that matches the one that was sent.
pub(crate) fn choose(offered: &str, media: &[Media]) -> Option<usize> {
    if let [only] = media
        && only.media_type == offered
    {
        return Some(0);
    }
    // Where only parameters tell media types apart, an unknown value such as a new version is none
    // of them.
    let has_twin = |own: &Media| {
        media
            .iter()
            .filter(|other| essence(other.media_type).eq_ignore_ascii_case(essence(own.media_type)))
            .count()
            > 1
    };
    let ranks = media.iter().enumerate().filter_map(|(index, own)| {
        let fit = fit(offered, own);
        let agreement = Agreement::of(offered, own.media_type);
        (fit > 0 && (agreement.is_compatible || !has_twin(own))).then_some((
            fit,
            agreement,
            Reverse(index),
        ))
    });
    ranks.max().map(|(.., Reverse(index))| index)
}

/// Like [`choose`], but also accepts JSON with a different JSON media type, because servers vary in
/// how they label problems.
pub(crate) fn choose_lenient(offered: Option<&str>, media: &[Media]) -> Option<usize> {
    let Some(offered) = offered else { return (!media.is_empty()).then_some(0) };
    let json = |media: &Media| matches!(media.format, Format::Json);
    let is_other_label = || is_json(offered) && media.iter().all(|media| fit(offered, media) == 0);
    choose(offered, media)
        .or_else(|| if is_other_label() { media.iter().position(json) } else { None })
}

/// The quality of a media type according to an `Accept` header, in thousandths.
#[cfg(feature = "server")]
pub(crate) fn quality(accept: &str, media_type: &str) -> u16 {
    let (main, sub) = essence(media_type).split_once('/').unwrap_or_default();
    let mut best = (0_u8, 0);
    let mut quality = 0;
    for range in accept.split(',') {
        let (range_main, range_sub) = essence(range).split_once('/').unwrap_or_default();
        let main_fits = range_main.eq_ignore_ascii_case(main) || main == "*";
        let fit = match (range_main, range_sub) {
            ("*", "*") => 1,
            (_, "*") if main_fits => 2,
            (_, range_sub) if main_fits && (range_sub.eq_ignore_ascii_case(sub) || sub == "*") => 3,
            _ => 0,
        };
        let agreement = Agreement::of(range, media_type);
        if fit > 0 && agreement.is_compatible && (fit, agreement.equal) > best {
            best = (fit, agreement.equal);
            quality = parameter(range, "q").map_or(1000, thousandths);
        }
    }
    quality
}

#[cfg(feature = "server")]
fn thousandths(quality: &str) -> u16 {
    let (whole, fraction) = quality.split_once('.').unwrap_or((quality, ""));
    let fraction = format!("{fraction:0<3}");
    let fraction = fraction.get(..3).and_then(|digits| digits.parse().ok()).unwrap_or(0);
    if whole == "1" { 1000 } else { fraction }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chosen(offered: &str, types: &[&'static str]) -> Option<usize> {
        let media: Vec<_> =
            types.iter().map(|media_type| Media::new(media_type, Format::Bytes)).collect();
        choose(offered, &media)
    }

    #[test]
    fn the_most_specific_one_is_chosen() {
        let types = ["*/*", "image/*", "image/png", "application/*+json", "application/json"];
        assert_eq!(chosen("image/png; q=1", &types), Some(2));
        assert_eq!(chosen("IMAGE/GIF", &types), Some(1));
        assert_eq!(chosen("application/problem+json", &types), Some(3));
        assert_eq!(chosen("application/json; charset=utf-8", &types), Some(4));
        assert_eq!(chosen("text/html", &types), Some(0));
        assert_eq!(chosen("text/html", &types[1..]), None);
        assert_eq!(chosen("nonsense", &types), None);
        assert_eq!(chosen("a/b;v=2", &["a/b", "a/b;v=2"]), Some(1));
    }

    #[test]
    fn parameters_are_compared_by_name_and_value() {
        let types = ["a/b;v=1", "a/b; v=2", "a/b;v=2;mode=\"x;v=1\""];
        for offered in [
            "a/b;v=2",
            "a/b ; v=2 ",
            "A/B; V=\"2\"",
            "a/b; charset=utf-8; v=2",
            "a/b;v=2;",
            "a/b;n=\"\\\";v=1\";v=2",
        ] {
            assert_eq!(chosen(offered, &types), Some(1), "{offered}");
        }
        assert_eq!(chosen("a/b; mode=\"x;v=1\"; v=2", &types), Some(2));
        assert_eq!(chosen("a/b;v=3", &types), None);
        assert_eq!(chosen("a/b;v=3", &["a/b;v=2", "a/b"]), Some(1));
        assert_eq!(chosen("a/b; charset=utf-8", &["a/b;v=2", "a/b"]), Some(1));
        assert_eq!(chosen("a/b;v=3", &["a/b;v=2"]), Some(0));
    }

    #[cfg(feature = "client")]
    #[test]
    fn an_unknown_version_is_not_read_as_other_json() {
        let media = ["application/json;v=1", "application/json;v=2"]
            .map(|name| Media::new(name, Format::Json));
        assert_eq!(choose_lenient(Some("application/json; v=2"), &media), Some(1));
        assert_eq!(choose_lenient(Some("application/json; v=3"), &media), None);
    }

    #[test]
    fn json_types() {
        for media_type in ["application/json", "application/vnd.x+JSON; a=b", "text/json"] {
            assert!(is_json(media_type), "{media_type}");
        }
        for media_type in ["application/jsonl", "json", "", "application/xjson"] {
            assert!(!is_json(media_type), "{media_type}");
        }
    }

    #[cfg(feature = "server")]
    #[test]
    fn qualities() {
        assert_eq!(quality("text/*;q=0.3, text/html;q=0.7, */*;q=0.5", "text/html"), 700);
        assert_eq!(quality("text/*;q=0.3, */*;q=0.5", "text/plain"), 300);
        assert_eq!(quality("text/*;q=0.3, */*;q=0.5", "image/png"), 500);
        assert_eq!(quality("text/html", "image/png"), 0);
        assert_eq!(quality("image/png;q=0", "image/png"), 0);
        assert_eq!(quality("image/png", "image/*"), 1000);
        assert_eq!(quality("a/b; v=2", "a/b;v=1"), 0);
        assert_eq!(quality("a/b;q=0.1, a/b; v=2", "a/b;v=2"), 1000);
    }
}
