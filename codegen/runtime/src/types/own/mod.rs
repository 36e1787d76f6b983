//! Rust types that the user chose for a format or a schema, such as `rust_decimal::Decimal`.
//!
//! They belong to other crates, so they cannot implement [`Decode`](crate::Decode) and [`Encode`].
//! A declaration therefore names both conversions: a method of [`Value`](crate::Value), and after
//! `as` a [`View`] with the same shape as the type.
//!
//! ```
//! use counterpart::own::AsNumber;
//!
//! counterpart::object! {
//!     /// Distances in metres.
//!     pub struct Distances, closed {
//!         /// Each has more digits than an `f64`.
//!         pub all: Vec<u128> as Vec<AsNumber> = required "all"
//!             with(|v| v.array(0, 9, |v| v.parsed_number(|v| v.exact(&counterpart::Number::ANY)))),
//!     }
//! }
//! let distances: Distances = counterpart::decode(br#"{"all":[1e26]}"#)?;
//! assert_eq!(distances.all, [10_u128.pow(26)]);
//! # Ok::<(), counterpart::DecodeError>(())
//! ```

mod read;
mod secrets;

#[cfg(any(feature = "client", feature = "server"))]
pub(crate) use secrets::Redacted;
pub use secrets::{Hidden, Secrecy, shown};

use std::collections::BTreeMap;
use std::fmt::Display;
use std::str::FromStr;

use counterpart_core::formats::Format;

use crate::json::scan::number_len;
use crate::json::{Encode, Writer};

/// A type that is converted from and to the text of a string or a number.
#[diagnostic::on_unimplemented(
    message = "`{Self}` does not implement both `FromStr` and `Display`",
    note = "to convert it with serde, write `{{ type = \"…\", via = \"serde\" }}` in \
            `counterpart.toml`"
)]
pub trait Textual: FromStr + Display {}
#[diagnostic::do_not_recommend]
impl<T: FromStr + Display> Textual for T {}

/// A way to encode a `T`.
pub trait View<T> {
    /// The value in the same containers, which the methods of [`Writer`] look into.
    type Encoded<'v>: Encode
    where
        T: 'v;

    /// Borrows a value for encoding.
    fn view(value: &T) -> Self::Encoded<'_>;
}

/// A value with the function that writes it.
pub struct Viewed<'v, T>(&'v T, fn(&T, &mut Writer));

impl<T> Encode for Viewed<'_, T> {
    fn encode(&self, w: &mut Writer) {
        self.1(self.0, w);
    }
}

macro_rules! view {
    ($(#[$meta:meta])* $name:ident: [$($bound:tt)*] = $write:ident) => {
        $(#[$meta])*
        pub struct $name;
        impl Secrecy for $name {}
        impl<T: $($bound)*> View<T> for $name {
            type Encoded<'v> = Viewed<'v, T> where T: 'v;
            fn view(value: &T) -> Viewed<'_, T> {
                Viewed(value, $write)
            }
        }
    };
}

view! {
    /// Writes a type that needs no conversion, inside of [`Hidden`].
    AsItself: [Encode] = write_itself
}
view! {
    /// Writes the output of `Display` as a string.
    AsString: [Textual] = write_string
}
view! {
    /// Writes the output of `Display` as a string of RFC 3339.
    AsDateTime: [Textual] = write_date_time
}
view! {
    /// Writes the output of `Display` as a number, with all of its digits.
    AsNumber: [Textual] = write_number
}
#[cfg(feature = "via-serde")]
view! {
    /// Writes the output of `Serialize`.
    AsSerde: [serde::Serialize + std::fmt::Debug] = write_serialized
}

impl<T, V: View<T>> View<Option<T>> for Option<V> {
    type Encoded<'v>
        = Option<V::Encoded<'v>>
    where
        T: 'v;

    fn view(value: &Option<T>) -> Self::Encoded<'_> {
        value.as_ref().map(V::view)
    }
}

impl<T, V: View<T>> View<Vec<T>> for Vec<V> {
    type Encoded<'v>
        = Vec<V::Encoded<'v>>
    where
        T: 'v;

    fn view(items: &Vec<T>) -> Self::Encoded<'_> {
        items.iter().map(V::view).collect()
    }
}

impl<T, V: View<T>> View<BTreeMap<String, T>> for BTreeMap<String, V> {
    type Encoded<'v>
        = BTreeMap<String, V::Encoded<'v>>
    where
        T: 'v;

    fn view(map: &BTreeMap<String, T>) -> Self::Encoded<'_> {
        map.iter().map(|(name, value)| (name.clone(), V::view(value))).collect()
    }
}

fn write_itself<T: Encode>(value: &T, w: &mut Writer) {
    value.encode(w);
}

fn write_string<T: Display>(value: &T, w: &mut Writer) {
    w.string(&value.to_string());
}

/// The `Display` of chrono has spaces and names the zone: `2030-01-01 12:00:00 UTC`,
/// `2030-01-01 12:00:00 +02:00`.
fn write_date_time<T: Display>(value: &T, w: &mut Writer) {
    let shown = value.to_string();
    let text = match shown.split(' ').collect::<Vec<_>>().as_slice() {
        [date, time, "UTC"] => format!("{date}T{time}Z"),
        [date, time, offset] => format!("{date}T{time}{offset}"),
        [date, time] => format!("{date}T{time}"),
        _ => shown.clone(),
    };
    if Format::DateTime.is_match(&text) { w.string(&text) } else { write_unfit(&shown, w) }
}

fn write_number<T: Display>(value: &T, w: &mut Writer) {
    let text = value.to_string();
    w.has_exact_number = true;
    if is_number(&text) { w.raw(&text) } else { write_unfit(&text, w) }
}

/// In `Debug` output the type decides what it reveals. If its schema has a secret, the declaration
/// hides the whole value.
#[cfg(feature = "via-serde")]
fn write_serialized<T: serde::Serialize + std::fmt::Debug>(value: &T, w: &mut Writer) {
    if w.redacts {
        return w.string(&format!("{value:?}"));
    }
    match serde_json::to_string(value).ok().and_then(|text| text.parse::<crate::json::Json>().ok())
    {
        Some(json) => json.encode(w),
        None => write_unfit("", w),
    }
}

/// Keeps the JSON well-formed, and makes clients and servers refuse to send it.
#[cold]
fn write_unfit(text: &str, w: &mut Writer) {
    w.has_unfit = true;
    w.string(text);
}

pub(super) fn is_number(text: &str) -> bool {
    number_len(text.as_bytes()) == Some(text.len())
}
