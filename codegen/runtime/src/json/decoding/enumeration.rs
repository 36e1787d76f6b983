//! Decoding enumerations.

use crate::json::scan::same_bytes;
use crate::json::{Mode, Rules, Value, error_text};

/// True if the values of open enumerations in a response have to be listed ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Listing {
    Optional,
    /// While the variant of a union is selected.
    Required,
    /// Like `Required`, after another value was found.
    Missed,
}

/// A string of an open enumeration.
enum Name {
    Listed { index: usize },
    Other(Box<str>),
}

/// Returns the index of `text` among the first `values` names.
#[inline]
fn position(names: &[&str], values: usize, text: &str) -> Option<usize> {
    names
        .iter()
        .position(|name| same_bytes(name.as_bytes(), text.as_bytes()))
        .filter(|index| *index < values)
}

// A large API has hundreds of enumerations of strings, so their generic functions only turn an
// index into a value.
impl Value<'_> {
    /// A value of an enumeration of strings.
    #[inline]
    pub fn string_enum<T: Copy>(self, names: &[&str], values: &[T]) -> Option<T> {
        values.get(self.index_among(names, values.len())?).copied()
    }

    fn index_among(self, names: &[&str], values: usize) -> Option<usize> {
        position(names, values, &self.str()?).or_else(|| self.unlisted(&[0], names))
    }

    /// A value of an enumeration of strings to which servers may add values.
    #[inline]
    pub fn open_string_enum<T: Clone>(
        self,
        names: &[&str],
        values: &[T],
        other: fn(Box<str>) -> T,
    ) -> Option<T> {
        match self.open_name(names, values.len())? {
            Name::Listed { index } => values.get(index).cloned(),
            Name::Other(text) => Some(other(text)),
        }
    }

    fn open_name(self, names: &[&str], values: usize) -> Option<Name> {
        let text = self.str()?;
        match position(names, values, &text) {
            Some(index) => Some(Name::Listed { index }),
            None if self.accepts_unlisted() => Some(Name::Other(text.into())),
            None => self.refuse_unlisted(names),
        }
    }

    /// A listed string, or any other one.
    pub fn any_string<T: Clone>(
        self,
        names: &[&str],
        values: &[T],
        other: fn(Box<str>) -> T,
    ) -> Option<T> {
        let text = self.str()?;
        match position(names, values.len(), &text) {
            Some(index) => values.get(index).cloned(),
            None => Some(other(text.into())),
        }
    }

    /// A value of an enumeration of integers.
    pub fn integer_enum<T: Copy>(self, numbers: &[i64], values: &[T]) -> Option<T> {
        let number = self.i64(i64::MIN, i64::MAX)?;
        let found =
            numbers.iter().position(|other| *other == number).and_then(|index| values.get(index));
        if let Some(value) = found {
            return Some(*value);
        }
        let numbers: Vec<String> = numbers.iter().map(ToString::to_string).collect();
        self.unlisted(values, &numbers.iter().map(String::as_str).collect::<Vec<_>>())
    }

    /// A value of an enumeration of integers to which servers may add values.
    pub fn open_integer_enum<T: Copy>(
        self,
        numbers: &[i64],
        values: &[T],
        other: fn(i64) -> T,
    ) -> Option<T> {
        let number = self.i64(i64::MIN, i64::MAX)?;
        let is_listed = numbers.contains(&number);
        if is_listed || !self.accepts_unlisted() {
            self.integer_enum(numbers, values)
        } else {
            Some(other(number))
        }
    }

    /// A value of an enumeration of JSON values.
    pub fn literal_enum<T: Copy>(self, texts: &[&str], values: &[T]) -> Option<T> {
        let is_respelled =
            |text: &&str| text.parse().is_ok_and(|own: bool| self.respelled_boolean() == Some(own));
        let index = texts.iter().position(|text| self.is_text(text));
        let index = index.or_else(|| texts.iter().position(is_respelled));
        if let Some(value) = index.and_then(|index| values.get(index)) {
            return Some(*value);
        }
        let content = |text: &&str| {
            crate::json::decode(text.as_bytes()).unwrap_or_else(|_| (*text).to_owned())
        };
        self.record_list(&mut texts.iter().map(content));
        self.constraint(&error_text::enumeration(texts.iter().copied()))
    }

    /// Evaluates the assertions of an enumeration, except in a response. Its type holds the
    /// excluded values, and programs rely on receiving them, as well as the unlisted values of an
    /// open enumeration.
    #[doc(hidden)]
    pub fn assert_in_request(self, rules: Rules) -> bool {
        !self.tape.mode.get().is_for_requests() || self.assert(rules)
    }

    /// A value that a closed enumeration does not list.
    #[cold]
    fn unlisted<T: Copy>(self, values: &[T], names: &[&str]) -> Option<T> {
        if self.tape.mode.get() == Mode::Trial && self.accepts_unlisted() {
            return values.first().copied();
        }
        self.refuse_unlisted(names)
    }

    /// Records that the value is none of these.
    #[cold]
    pub(crate) fn refuse_unlisted<T>(self, names: &[&str]) -> Option<T> {
        self.record_list(&mut names.iter().map(|name| (*name).to_owned()));
        self.constraint(&error_text::enumeration(names.iter().copied()))
    }

    /// Whether the value may be one that its enumeration or union does not list.
    pub(crate) fn accepts_unlisted(self) -> bool {
        let listing = &self.tape.listing;
        if listing.get() == Listing::Required {
            listing.set(Listing::Missed);
        }
        !self.tape.mode.get().is_for_requests() && listing.get() == Listing::Optional
    }

    /// Selects the variant of a union by listed values, and by others only if there is no such
    /// variant. The values of enumerations often distinguish the variants.
    pub(crate) fn listed_first<T>(self, select: impl Fn() -> Option<T>) -> Option<T> {
        let listing = &self.tape.listing;
        if self.tape.mode.get().is_for_requests() || listing.get() != Listing::Optional {
            return select();
        }
        listing.set(Listing::Required);
        let selected = select();
        let has_unlisted = listing.replace(Listing::Optional) == Listing::Missed;
        if selected.is_none() && has_unlisted { select() } else { selected }
    }
}

#[cfg(test)]
#[allow(unreachable_pub, reason = "the macros declare public types")]
mod tests {
    use crate::json::{Decode, Mode, Value};

    crate::open_string_enum! {
        pub enum State or Unrecognized {
            Open = "open",
            Closed = "closed",
        }
    }
    crate::open_integer_enum! {
        pub enum Level or Unrecognized {
            Low = 1,
        }
    }

    #[test]
    fn only_responses_can_contain_unlisted_values() {
        let unlisted = State::Unrecognized("lost".into());
        assert_eq!(Mode::Response.read(br#""lost""#, State::decode).unwrap(), unlisted);
        assert_eq!(Mode::Response.read(br#""open""#, State::decode).unwrap(), State::Open);
        assert_eq!(crate::json::encode(&unlisted), br#""lost""#);
        let error = crate::json::decode::<State>(br#""lost""#).unwrap_err().to_string();
        assert!(error.contains("open"), "{error}");
        assert!(Mode::Response.read(b"7", State::decode).is_err());

        assert_eq!(Mode::Response.read(b"7", Level::decode).unwrap(), Level::Unrecognized(7));
        assert_eq!(Mode::Response.read(b"1", Level::decode).unwrap(), Level::Low);
        assert!(crate::json::decode::<Level>(b"7").is_err());
    }

    crate::open_string_enum! {
        pub enum Size or Unrecognized where [crate::json::Assertion::MaxLength(1)] {
            S = "s",
            Xl = "xl",
        }
    }

    #[test]
    fn assertions_only_apply_to_requests() {
        assert_eq!(crate::json::decode::<Size>(br#""s""#).unwrap(), Size::S);
        assert!(crate::json::decode::<Size>(br#""xl""#).is_err());
        assert_eq!(Mode::Response.read(br#""xl""#, Size::decode).unwrap(), Size::Xl);
        assert_eq!(
            Mode::Response.read(br#""xxl""#, Size::decode).unwrap(),
            Size::Unrecognized("xxl".into())
        );
    }

    /// Reads the first matching type: `Level`, a list of either, or `State`.
    fn name(value: Value<'_>) -> Option<String> {
        value.anonymous_union(
            crate::__private::UnionRule::AnyOf,
            &[
                |value| Level::decode(value).map(|level| format!("{level:?}")),
                |value| {
                    value
                        .items(1, 1)
                        .and_then(|items: Vec<Name>| Some(format!("[{}]", items.first()?.0)))
                },
                |value| State::decode(value).map(|state| format!("{state:?}")),
            ],
        )
    }

    struct Name(String);
    impl Decode for Name {
        fn decode(value: Value<'_>) -> Option<Self> {
            name(value).map(Self)
        }
    }

    crate::open_string_enum! {
        pub enum Other or Unrecognized {
            Gone = "gone",
        }
    }

    #[test]
    fn listed_values_select_the_variant_of_a_union() {
        let either = |value: Value<'_>| {
            value.anonymous_union(
                crate::__private::UnionRule::AnyOf,
                &[
                    |value| State::decode(value).map(|state| format!("{state:?}")),
                    |value| Other::decode(value).map(|other| format!("{other:?}")),
                ],
            )
        };
        let read = |text: &str| Mode::Response.read(text.as_bytes(), either).unwrap();
        assert_eq!(read(r#""gone""#), "Gone");
        assert_eq!(read(r#""lost""#), r#"Unrecognized("lost")"#);
        let nested = Mode::Response.read(br#"[[["lost"]]]"#, name).unwrap();
        assert_eq!(nested, r#"[[[Unrecognized("lost")]]]"#);
    }
}
