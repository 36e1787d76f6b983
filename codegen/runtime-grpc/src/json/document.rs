//! Parsed JSON in about as much memory as its text.
//!
//! A `serde_json::Value` takes up to 90 times as much. A [`Document`] is one buffer with a record
//! of protobuf's encoding for each name and value, whose number is its type. So a value that is not
//! needed is skipped in one step, and the rest can be read in any order.

use std::fmt;

use counterpart_core::formats::decimal::Decimal;
use counterpart_core::json_numbers;
use serde::de::{self, DeserializeSeed, IntoDeserializer as _, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::Number;

use super::USUAL_SIZE;
use super::wire::{Content, OpenRecord, take_delimited, take_varint};

// The numbers of records.
const NULL: u32 = 1;
const BOOLEAN: u32 = 2;
const UNSIGNED: u32 = 3;
/// It has the complement of the number, which is short.
const NEGATIVE: u32 = 4;
const FLOAT: u32 = 5;
/// The text of a number.
const DIGITS: u32 = 6;
const STRING: u32 = 7;
const ARRAY: u32 = 8;
/// It has a string and a value for each property.
const OBJECT: u32 = 9;
const ROUNDED: u32 = 10;

/// From here on, an `f64` can't tell neighboring integers apart.
pub(super) const IMPRECISE: f64 = 9_007_199_254_740_992.0;

/// The fewest digits with which a fraction can be too close to a whole number for an `f64`.
const ROUNDED_DIGITS: usize = 16;

/// How many properties an object can have before a list of them has to grow.
pub(super) const USUAL_PROPERTIES: usize = 16;

/// From this many bytes on, an object's properties are counted before they are listed, because a
/// list that has doubled would waste much memory.
const LARGE_OBJECT: usize = 1000;

pub(crate) struct Document(Vec<u8>);

/// A value in a document.
#[derive(Clone)]
pub(crate) enum Json<'d> {
    Null,
    Bool(bool),
    Number(Number),
    /// The whole number that is nearest to a different one, such as `1.00000000000000000001`.
    Rounded(f64),
    /// Valid UTF-8. Most strings are only copied, so [`as_str`](Self::as_str) checks it on demand.
    String(&'d [u8]),
    Array(Array<'d>),
    Object(Object<'d>),
}

#[derive(Clone, Copy)]
pub(crate) struct Array<'d>(&'d [u8]);

#[derive(Clone, Copy)]
pub(crate) struct Object<'d>(&'d [u8]);

/// The properties that are left of an object.
struct Unsorted<'d>(&'d [u8]);

pub(crate) struct Properties<'d> {
    object: Object<'d>,
    places: std::vec::IntoIter<Place>,
    /// The first name that the object has more than once.
    pub(crate) repeated: Option<&'d str>,
}

/// A property's offset in its object, below the first three bytes of its name. Those decide most
/// comparisons, and a separate field would double the memory for sorting.
#[derive(Clone, Copy)]
struct Place(u64);

impl Document {
    /// Parses a JSON text. Unlike `Deserialize`, this sees the digits that serde_json rounds away.
    #[cfg(any(feature = "rest", test))]
    pub(crate) fn parse(json: &[u8]) -> serde_json::Result<Self> {
        // Checking the UTF-8 of the whole text saves 6% of a large call, compared with checking
        // each string. If it's invalid, serde_json finds the first error and its position.
        match str::from_utf8(json) {
            Ok(text) => Self::read_to_end(serde_json::Deserializer::from_str(text), json),
            Err(_) => Self::read_to_end(serde_json::Deserializer::from_slice(json), json),
        }
    }

    #[cfg(any(feature = "rest", test))]
    fn read_to_end<'de>(
        mut deserializer: serde_json::Deserializer<impl serde_json::de::Read<'de>>,
        json: &[u8],
    ) -> serde_json::Result<Self> {
        let mut records = Vec::with_capacity(super::first_capacity(json.len()));
        Append(&mut records, &mut Spellings::new(json)).deserialize(&mut deserializer)?;
        deserializer.end()?;
        Ok(Self(records))
    }

    /// Parses a sequence of JSON texts. Stop at the first error.
    #[cfg(feature = "rest")]
    pub(crate) fn parse_each(json: &[u8]) -> impl Iterator<Item = serde_json::Result<Self>> {
        let mut deserializer = serde_json::Deserializer::from_slice(json);
        let mut spellings = Spellings::new(json);
        // Asking the deserializer for the end would compute a position each time that it fails.
        let texts = serde_json::Deserializer::from_slice(json).into_iter::<de::IgnoredAny>();
        texts.map(move |text| text.and_then(|_| Self::read(&mut deserializer, &mut spellings)))
    }

    fn read<'de, D: Deserializer<'de>>(
        deserializer: D,
        spellings: &mut Spellings<'_>,
    ) -> Result<Self, D::Error> {
        let mut records = Vec::with_capacity(USUAL_SIZE);
        Append(&mut records, spellings).deserialize(deserializer)?;
        Ok(Self(records))
    }

    pub(crate) fn root(&self) -> Json<'_> {
        Json::take(&mut self.0.as_slice()).unwrap_or(Json::Null)
    }
}

impl<'d> Json<'d> {
    /// Takes the value at the start of `records`. Its number implies its wire type.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn take(records: &mut &'d [u8]) -> Option<Self> {
        let double =
            |records: &mut &[u8]| Some(f64::from_le_bytes(*records.split_off(..8)?.first_chunk()?));
        Some(match u32::from(records.split_off_first()? >> 3) {
            STRING => Self::String(take_delimited(records)?),
            ARRAY => Self::Array(Array(take_delimited(records)?)),
            OBJECT => Self::Object(Object(take_delimited(records)?)),
            BOOLEAN => Self::Bool(take_varint(records)? != 0),
            UNSIGNED => Self::Number(take_varint(records)?.into()),
            NEGATIVE => Self::Number((!take_varint(records)?).cast_signed().into()),
            FLOAT => Number::from_f64(double(records)?).map_or(Self::Null, Self::Number),
            ROUNDED => Self::Rounded(double(records)?),
            DIGITS => {
                checked_text(take_delimited(records)?).parse().map_or(Self::Null, Self::Number)
            }
            _ => take_varint(records).map(|_| Self::Null)?,
        })
    }

    pub(crate) fn as_str(&self) -> Option<&'d str> {
        if let Self::String(bytes) = self { Some(checked_text(bytes)) } else { None }
    }
}

impl<'d> Array<'d> {
    pub(crate) fn items(mut self) -> impl Iterator<Item = Json<'d>> {
        std::iter::from_fn(move || Json::take(&mut self.0))
    }
}

impl<'d> Object<'d> {
    pub(crate) fn is_empty(self) -> bool {
        self.0.is_empty()
    }

    /// The last property with this name.
    pub(crate) fn get(self, name: &str) -> Option<Json<'d>> {
        self.unsorted()
            .filter(|(other, _)| *other == name.as_bytes())
            .last()
            .map(|(_, value)| value)
    }

    /// The properties in the order of the text, including repeated names. The names stay bytes,
    /// which saves checking their UTF-8 again.
    pub(crate) fn unsorted(self) -> impl Iterator<Item = (&'d [u8], Json<'d>)> {
        Unsorted(self.0)
    }

    /// The properties, sorted by name. Of several with the same name, the last one counts.
    pub(crate) fn properties(self) -> Properties<'d> {
        let is_large = self.0.len() >= LARGE_OBJECT;
        let capacity = if is_large { self.unsorted().count() } else { USUAL_PROPERTIES };
        let mut places = Vec::with_capacity(capacity);
        let mut rest = Unsorted(self.0);
        let mut offset = 0;
        while let Some((name, _)) = rest.next() {
            places.push(Place::new(name, offset));
            offset = self.0.len() - rest.0.len();
        }

        let compare = |left: &Place, right: &Place| {
            let by_name = || self.name_at(left.offset()).cmp(self.name_at(right.offset()));
            left.prefix().cmp(&right.prefix()).then_with(by_name)
        };
        places.sort_unstable_by(|left, right| compare(left, right).then(right.0.cmp(&left.0)));

        let mut repeated = None;
        places.dedup_by(|earlier, kept| {
            let is_repeated = compare(earlier, kept).is_eq();
            repeated = repeated.or(is_repeated.then(|| checked_text(self.name_at(kept.offset()))));
            is_repeated
        });
        Properties { object: self, places: places.into_iter(), repeated }
    }

    #[inline(never)]
    fn name_at(self, offset: usize) -> &'d [u8] {
        self.0.get(offset + 1..).and_then(|mut name| take_delimited(&mut name)).unwrap_or_default()
    }
}

impl<'d> Iterator for Unsorted<'d> {
    type Item = (&'d [u8], Json<'d>);

    #[inline(always)]
    fn next(&mut self) -> Option<Self::Item> {
        // The key of a name's record is always the same byte.
        self.0.split_off_first()?;
        Some((take_delimited(&mut self.0)?, Json::take(&mut self.0)?))
    }
}

impl<'d> Properties<'d> {
    /// Like `next`, without checking the name's UTF-8 again.
    #[inline(always)]
    pub(super) fn next_raw(&mut self) -> Option<(&'d [u8], Json<'d>)> {
        Unsorted(self.object.0.get(self.places.next()?.offset()..)?).next()
    }
}

impl<'d> Iterator for Properties<'d> {
    type Item = (&'d str, Json<'d>);

    fn next(&mut self) -> Option<Self::Item> {
        self.next_raw().map(|(name, value)| (checked_text(name), value))
    }
}

impl<'de> Deserialize<'de> for Document {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Self::read(deserializer, &mut Spellings::new(&[]))
    }
}

/// Follows the deserializer through the numbers of its text, and only scans as far as it's asked.
struct Spellings<'j> {
    unscanned: &'j [u8],
    /// How many numbers the deserializer has read from `unscanned`.
    visited: usize,
    /// The result of [`may_round_to_whole`], once it was needed.
    may_round: Option<bool>,
}

impl<'j> Spellings<'j> {
    fn new(json: &'j [u8]) -> Self {
        Self { unscanned: json, visited: 0, may_round: None }
    }

    /// Returns false if no fraction from here on is rounded to a whole number.
    fn may_round(&mut self) -> bool {
        *self.may_round.get_or_insert_with(|| may_round_to_whole(self.unscanned))
    }

    /// Returns the text of the number that was visited last, if it is known.
    fn last(&mut self) -> Option<&'j str> {
        let index = std::mem::take(&mut self.visited).checked_sub(1)?;
        let (offset, text) = json_numbers::find(self.unscanned).nth(index)?;
        self.unscanned = self.unscanned.get(offset + text.len()..)?;
        Some(text)
    }
}

/// Returns false if JSON has no fraction whose `f64` is whole. Such a fraction has a negative
/// exponent, or a point and many digits. For speed, this doesn't tell strings from numbers.
#[expect(clippy::needless_bitwise_bool, reason = "without branches, the loop is vectorized")]
#[inline(never)]
fn may_round_to_whole(json: &[u8]) -> bool {
    let has_negative_exponent = json.windows(3).fold(false, |found, bytes| {
        found | (bytes[0].is_ascii_digit() & (bytes[1] | 0x20 == b'e') & (bytes[2] == b'-'))
    });

    let is_in_decimal = |byte: &&u8| matches!(byte, b'0'..=b'9' | b'.');
    let is_in_long_decimal = |index: usize| {
        let (before, after) = json.split_at(index);
        let start =
            index - before.iter().rev().take(ROUNDED_DIGITS).take_while(is_in_decimal).count();
        let end = index + after.iter().take(ROUNDED_DIGITS).take_while(is_in_decimal).count();
        end - start >= ROUNDED_DIGITS && json[start..end].contains(&b'.')
    };
    // Steps of this size can't pass over a long decimal.
    let mut samples = (0..json.len()).step_by(ROUNDED_DIGITS);
    has_negative_exponent
        || samples.any(|index| is_in_decimal(&&json[index]) && is_in_long_decimal(index))
}

/// Appends the record of one value. Like `serde_json::Value`, it also reads other formats.
struct Append<'r, 'j>(&'r mut Vec<u8>, &'r mut Spellings<'j>);

impl Append<'_, '_> {
    #[expect(clippy::unnecessary_wraps, reason = "each method of the visitor ends with it")]
    #[inline(always)]
    fn push<E>(self, number: u32, content: Content<'_>) -> Result<(), E> {
        content.push(number, self.0);
        Ok(())
    }

    fn push_digits<E>(self, number: &Number) -> Result<(), E> {
        self.1.visited += 1;
        self.push(DIGITS, Content::Delimited(number.to_string().as_bytes()))
    }

    fn push_integer<E>(self, integer: i128) -> Result<(), E> {
        match (u64::try_from(integer), u64::try_from(!integer)) {
            (Ok(unsigned), _) => self.push(UNSIGNED, Content::Varint(unsigned)),
            (_, Ok(complement)) if complement <= i64::MAX.cast_unsigned() => {
                self.push(NEGATIVE, Content::Varint(complement))
            }
            _ => self.push(DIGITS, Content::Delimited(integer.to_string().as_bytes())),
        }
    }
}

impl<'de> DeserializeSeed<'de> for Append<'_, '_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Append<'_, '_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("any valid JSON value")
    }

    fn visit_unit<E: de::Error>(self) -> Result<(), E> {
        self.push(NULL, Content::Varint(0))
    }

    fn visit_none<E: de::Error>(self) -> Result<(), E> {
        self.visit_unit()
    }

    fn visit_some<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        self.deserialize(deserializer)
    }

    fn visit_bool<E: de::Error>(self, value: bool) -> Result<(), E> {
        self.push(BOOLEAN, Content::Varint(value.into()))
    }

    fn visit_u64<E: de::Error>(self, value: u64) -> Result<(), E> {
        self.1.visited += 1;
        self.push_integer(value.into())
    }

    fn visit_i64<E: de::Error>(self, value: i64) -> Result<(), E> {
        self.1.visited += 1;
        self.push_integer(value.into())
    }

    fn visit_u128<E: de::Error>(self, value: u128) -> Result<(), E> {
        self.push_digits(&Number::deserialize(value.into_deserializer())?)
    }

    fn visit_i128<E: de::Error>(self, value: i128) -> Result<(), E> {
        self.push_digits(&Number::deserialize(value.into_deserializer())?)
    }

    fn visit_f64<E: de::Error>(self, value: f64) -> Result<(), E> {
        self.1.visited += 1;
        let bits = Content::Fixed64(value.to_bits());
        // An integer field would accept a whole number, so its digits matter.
        // Python writes `12.0`, which is exact unless it's large.
        let is_small = value.abs() < IMPRECISE;
        let needs_digits = value.fract() == 0.0 && (!is_small || self.1.may_round());
        let text = if needs_digits { self.1.last() } else { None };
        let doubtful = text.filter(|text| !(is_small && text.ends_with(".0")));
        match doubtful.map(|text| Decimal::parse(text).to_integer()) {
            Some(Some(integer)) if !is_small => self.push_integer(integer),
            Some(None) => self.push(ROUNDED, bits),
            _ => self.push(FLOAT, bits),
        }
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<(), E> {
        self.push(STRING, Content::Delimited(text.as_bytes()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<(), A::Error> {
        let array = OpenRecord::delimited(ARRAY, self.0);
        while items.next_element_seed(Append(self.0, self.1))?.is_some() {}
        array.close(self.0);
        Ok(())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut properties: A) -> Result<(), A::Error> {
        let start = self.0.len();
        let object = OpenRecord::delimited(OBJECT, self.0);
        let first_name = self.0.len();
        let name = AppendName { records: self.0, expected: "a string key" };
        let mut has_name = properties.next_key_seed(name)?.is_some();
        if self.0.get(first_name..).is_some_and(is_name_of_number) {
            let digits = properties.next_value::<String>()?;
            self.0.truncate(start);
            return self.push_digits(&digits.parse().map_err(de::Error::custom)?);
        }

        while has_name {
            properties.next_value_seed(Append(self.0, self.1))?;
            let name = AppendName { records: self.0, expected: "a string" };
            has_name = properties.next_key_seed(name)?.is_some();
        }
        object.close(self.0);
        Ok(())
    }
}

/// Appends the record of a property's name. It asks for a string, so YAML's `1: a` is named `1`.
struct AppendName<'r> {
    records: &'r mut Vec<u8>,
    /// What an error says was expected, in the words of `serde_json::Value`.
    expected: &'static str,
}

impl<'de> DeserializeSeed<'de> for AppendName<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_str(self)
    }
}

impl Visitor<'_> for AppendName<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.expected)
    }

    fn visit_str<E: de::Error>(self, name: &str) -> Result<(), E> {
        Content::Delimited(name.as_bytes()).push(STRING, self.records);
        Ok(())
    }
}

impl Place {
    const OFFSET_BITS: u32 = 40;

    fn new(name: &[u8], offset: usize) -> Self {
        let byte = |index: usize| u64::from(name.get(index).copied().unwrap_or(0));
        Self((byte(0) << 16 | byte(1) << 8 | byte(2)) << Self::OFFSET_BITS | offset as u64)
    }

    fn prefix(self) -> u64 {
        self.0 >> Self::OFFSET_BITS
    }

    fn offset(self) -> usize {
        usize::try_from(self.0 & ((1 << Self::OFFSET_BITS) - 1)).unwrap_or(usize::MAX)
    }
}

/// The text of bytes that are known to be UTF-8, such as a name or a string in a document.
pub(super) fn checked_text(bytes: &[u8]) -> &str {
    str::from_utf8(bytes).unwrap_or_default()
}

/// If any crate of the program enables serde_json's feature `arbitrary_precision`, a number can
/// arrive as an object with this one property.
fn is_name_of_number(record: &[u8]) -> bool {
    let has_arbitrary_precision = || "1e999".parse::<Number>().is_ok();
    record.get(2..) == Some(b"$serde_json::private::Number") && has_arbitrary_precision()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_whole_numbers_are_not_scanned_in_any_place() {
        let texts = [
            r#"[{"x":12.0}]"#,
            "[[1.0,2.0],[3.0,4.0]]",
            "[12.5,12.0]",
            r#"{"time-out":0.0,"id":"1735689600104729000"}"#,
        ];
        for json in texts {
            let mut spellings = Spellings::new(json.as_bytes());
            Document::read(&mut serde_json::Deserializer::from_str(json), &mut spellings).unwrap();
            assert_eq!(spellings.unscanned, json.as_bytes(), "{json}");
        }
    }

    #[test]
    fn a_rounded_fraction_is_noticed_at_any_offset() {
        let cases = [
            ("1.00000000000000000001", true),
            ("-0.99999999999999999", true),
            ("4503599627370496.5", true),
            ("1.2000000000000000001e1", true),
            ("100000000000000000001e-20", true),
            ("1E-400", true),
            ("1.00000000000000000000", false),
            ("1.2e1", false),
            ("120e-1", false),
            ("-0", false),
            ("9007199254740993.0", false),
        ];
        for (number, is_rounded) in cases {
            for padding in 0..=2 * ROUNDED_DIGITS {
                let json = format!("[12.0,{}{number}]", " ".repeat(padding));
                let document = Document::parse(json.as_bytes()).unwrap();
                let Json::Array(array) = document.root() else { unreachable!() };
                let rounded = array.items().map(|item| matches!(item, Json::Rounded(_)));
                assert_eq!(rounded.collect::<Vec<_>>(), [false, is_rounded], "{json}");
            }
        }
    }
}
