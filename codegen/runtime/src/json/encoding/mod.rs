//! Encoding JSON.

mod merge;
pub(crate) mod selector;

use crate::json::{Json, Kind, Pin, Tape, UndeclaredProperties, Value};
use counterpart_core::json_text::strings;
use std::collections::BTreeMap;
use std::fmt;

/// A type that can be written as JSON with [`encode`]. Implemented by all generated types.
///
/// Clients and servers always write compact JSON. A struct's required `const` properties come
/// first, then its other properties in document order, and finally any undeclared ones.
///
/// | Value | JSON |
/// |---|---|
/// | `None` in an optional field | omitted |
/// | `None` in a required and nullable field | `null` |
/// | `Some(None)` | `null` |
/// | an empty `Vec` or map | `[]` or `{}` |
/// | an enum variant | the value listed in the document, not the variant's name |
/// | a union variant | the inner value, plus the discriminator if there is one |
/// | an integer | every digit, even beyond JavaScript's 53-bit precision |
/// | a whole `f64` | no fractional part, as in `300` |
/// | NaN or infinity | `null`, but clients won't send such a request |
/// | `Base64` | the standard alphabet, with padding |
/// | `DateTime`, `Decimal` and `Json` | the stored text |
///
/// XML is only used for request and response bodies: `encode` and `decode` always use JSON.
pub trait Encode {
    /// Writes the value without white space.
    #[doc(hidden)]
    fn encode(&self, w: &mut Writer);
}

/// Encodes a value as JSON.
///
/// JSON arrays can't skip a position, so clients, servers and serde reject a tuple with a gap. This
/// function is infallible, and shifts the later items to close the gap instead.
pub fn encode(value: &(impl Encode + ?Sized)) -> Vec<u8> {
    written(value).into_bytes()
}

/// Encodes a value as a `String` of JSON.
pub fn encode_to_string(value: &(impl Encode + ?Sized)) -> String {
    written(value).into_text()
}

pub(crate) fn written(value: &(impl Encode + ?Sized)) -> Writer {
    written_into(Vec::new(), value)
}

/// Encodes a value into a buffer that was used before.
#[inline]
pub(crate) fn written_into(mut buffer: Vec<u8>, value: &(impl Encode + ?Sized)) -> Writer {
    buffer.clear();
    if buffer.capacity() == 0 {
        // large enough for most bodies, because reallocating costs more than unused capacity
        buffer = Vec::with_capacity(256);
    }
    let mut w = Writer { out: buffer, ..Writer::default() };
    value.encode(&mut w);
    w
}

fn text_of(bytes: Vec<u8>) -> String {
    String::from_utf8(bytes).expect("a writer appends only whole characters")
}

/// Formats a value for `Debug` output: the name of the type and its JSON, without secrets.
pub fn debug(name: &str, value: &dyn Encode, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let mut w = Writer { redacts: true, omits_undeclared: true, ..Writer::default() };
    value.encode(&mut w);
    write!(f, "{name} {}", w.into_text())
}

/// Whether two values have the same encoding. Free-form JSON is compared by value.
pub fn same(left: &dyn Encode, right: &dyn Encode) -> bool {
    let (left, right) = (comparable(left), comparable(right));
    left.out == right.out
        || left.free_form && crate::json::untyped::same_texts(&left.out, &right.out)
}

/// Writes the part of a value that `==` and `Hash` look at.
pub(crate) fn comparable(value: &dyn Encode) -> Writer {
    let mut w = Writer { omits_undeclared: true, ..Writer::default() };
    value.encode(&mut w);
    w
}

/// A JSON text that is being written.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts about the text")]
pub struct Writer {
    /// UTF-8. Unlike a `String`, bytes can be overwritten, which short strings use.
    out: Vec<u8>,
    /// Whether secrets are omitted, for `Debug` output.
    pub(crate) redacts: bool,
    /// Whether [`UndeclaredProperties`] are omitted, for `Debug` output and comparisons.
    omits_undeclared: bool,
    /// Whether it contains free-form JSON, whose spelling can vary.
    free_form: bool,
    /// Whether it contains a cursor that this server has not sealed.
    pub(crate) unsealed: bool,
    /// True if null replaces a number that JSON does not have.
    pub(crate) has_non_finite: bool,
    /// True if a value differs from what its schema describes, as when a type of the user gives
    /// `1,5` for a number.
    pub(crate) has_unfit: bool,
    /// True if it contains a number of a type of the user, which must not be rounded.
    pub(crate) has_exact_number: bool,
    /// True if an item of the present tuple was absent.
    has_gap: bool,
    /// The discriminator to write at the start of the next object.
    first: Option<(&'static str, Pin)>,
}

impl Writer {
    #[inline]
    pub(crate) fn raw(&mut self, text: &str) {
        self.out.extend_from_slice(text.as_bytes());
    }

    pub(crate) fn free_form(&mut self, text: &str) {
        self.free_form = true;
        self.raw(text);
    }

    /// Writes NaN or an infinity.
    #[cold]
    fn not_finite(&mut self) {
        self.has_non_finite = true;
        self.raw("null");
    }

    /// The JSON text.
    pub fn into_text(self) -> String {
        text_of(self.out)
    }

    pub(crate) fn into_bytes(self) -> Vec<u8> {
        self.out
    }

    /// Starts an object.
    pub fn begin(&mut self) {
        self.out.push(b'{');
        if let Some((name, pin)) = self.first.take() {
            self.required(name, &pin);
        }
    }

    /// Whether the next object starts with a discriminator.
    pub(crate) fn is_tagged(&self) -> bool {
        self.first.is_some()
    }

    /// Ends an object.
    pub fn end(&mut self) {
        self.out.push(b'}');
    }

    /// Starts an array.
    pub fn begin_array(&mut self) {
        self.out.push(b'[');
    }

    /// Ends an array.
    pub fn end_array(&mut self) {
        self.out.push(b']');
    }

    /// Writes the separator before the next item.
    #[inline]
    pub(crate) fn next_item(&mut self) {
        if self.out.last() != Some(&b'[') {
            self.out.push(b',');
        }
    }

    /// Writes an item.
    pub fn item(&mut self, value: &(impl Encode + ?Sized)) {
        self.next_item();
        value.encode(self);
    }

    /// Writes an item of a tuple unless it is `None`.
    pub fn optional_item(&mut self, value: &Option<impl Encode>) {
        match value {
            Some(value) => self.late_item(value),
            None => self.has_gap = true,
        }
    }

    /// Writes the remaining items of a tuple.
    pub fn rest_items<T: Encode>(&mut self, values: &[T]) {
        values.iter().for_each(|value| self.late_item(value));
    }

    /// Writes an item that may follow an absent one. It would take that one's position, and so its
    /// meaning, which is why such a message is not sent.
    fn late_item(&mut self, value: &impl Encode) {
        self.has_unfit |= self.has_gap;
        self.item(value);
    }

    /// Ends a tuple.
    pub fn end_tuple(&mut self) {
        self.has_gap = false;
        self.end_array();
    }

    /// Writes the name of a property.
    #[inline]
    pub(crate) fn name(&mut self, name: &str) {
        strings::push_name(&mut self.out, name);
    }

    /// Writes a property of a map.
    pub(crate) fn member(&mut self, name: &str, value: &(impl Encode + ?Sized)) {
        self.name(name);
        value.encode(self);
    }

    /// Writes a required property. `None` becomes null.
    pub fn required(&mut self, name: &'static str, value: &(impl Encode + ?Sized)) {
        self.name(name);
        value.encode(self);
    }

    /// Writes an optional property unless it is `None`.
    pub fn optional(&mut self, name: &'static str, value: &Option<impl Encode>) {
        if let Some(value) = value {
            self.required(name, value);
        }
    }

    /// Writes a required property that `Debug` output hides.
    pub fn secret(&mut self, name: &'static str, value: &(impl Encode + ?Sized)) {
        self.name(name);
        self.hidden(value);
    }

    /// Writes an optional property that `Debug` output hides.
    pub fn optional_secret(&mut self, name: &'static str, value: &Option<impl Encode>) {
        if let Some(value) = value {
            self.secret(name, value);
        }
    }

    /// Writes a value that `Debug` output hides.
    pub fn hidden(&mut self, value: &(impl Encode + ?Sized)) {
        if self.redacts { self.raw("\"[redacted]\"") } else { value.encode(self) }
    }

    /// Writes the unrecognized variant of a union. No schema marks its secrets, so `Debug` output
    /// has only the names of its properties, and the value of the discriminator.
    #[doc(hidden)]
    pub fn unrecognized(&mut self, json: &Json, discriminator: Option<&str>) {
        if !self.redacts || json.kind() != Kind::Object {
            return self.hidden(json);
        }
        // The discriminator of an enclosing union is among the properties.
        self.first = None;
        self.begin();
        for (name, value) in json.members() {
            self.name(&name);
            if discriminator == Some(name.as_str()) {
                value.encode(self);
            } else {
                self.hidden(&value);
            }
        }
        self.end();
    }

    /// Writes a constant property.
    pub fn pinned(&mut self, name: &'static str, pin: impl Into<Pin>) {
        self.required(name, &pin.into());
    }

    /// Writes undeclared properties, except those whose name is declared.
    pub fn rest<T: Encode>(&mut self, named: &[&str], rest: &BTreeMap<String, T>) {
        for (name, value) in rest.iter().filter(|(name, _)| !named.contains(&name.as_str())) {
            self.member(name, value);
        }
    }

    /// Like [`rest`](Self::rest), for properties that are only kept to be sent back.
    pub fn undeclared(&mut self, named: &[&str], properties: &UndeclaredProperties) {
        if !self.omits_undeclared && !properties.is_empty() {
            self.rest(named, &**properties);
        }
    }

    /// Writes an object with a discriminator that its type does not declare.
    pub fn tagged(
        &mut self,
        tag: &'static str,
        pin: impl Into<Pin>,
        value: &(impl Encode + ?Sized),
    ) {
        self.first = Some((tag, pin.into()));
        value.encode(self);
        self.first = None;
    }

    /// Writes an object whose discriminator is a field. Unless the field has one of the values, the
    /// first one replaces it.
    pub fn retagged(
        &mut self,
        tag: &'static str,
        values: &[&'static str],
        value: &(impl Encode + ?Sized),
    ) {
        let text = self.aside(value);
        let tape = Tape::new(text.as_bytes()).ok();
        let found = tape.as_ref().and_then(|tape| Value::root(tape).get(tag));
        let is_right = |found: Value<'_>| {
            found.byte() == b'"' && values.iter().any(|value| *value == found.tape.str(found.node))
        };
        match (tape.as_ref(), values.first()) {
            (Some(tape), Some(first)) if !found.is_some_and(is_right) => {
                self.begin();
                self.required(tag, *first);
                for key in tape.keys(0).filter(|key| !tape.key_is(*key, tag)) {
                    self.name(&tape.str(key));
                    self.raw(tape.raw(key + 1));
                }
                self.end();
            }
            _ => self.raw(&text),
        }
    }

    /// Returns the text of a value instead of writing it.
    pub(crate) fn aside(&mut self, value: &(impl Encode + ?Sized)) -> String {
        let start = self.out.len();
        value.encode(self);
        text_of(self.out.split_off(start))
    }

    /// Writes a whole number without `.0`, which servers with a stricter type than their document
    /// refuse.
    fn number(&mut self, text: &str) {
        self.raw(text.trim_suffix(".0"));
    }

    /// Writes a constant JSON text.
    pub fn literal(&mut self, json: &'static str) {
        self.raw(json);
    }

    /// Writes a string.
    #[inline]
    pub fn string(&mut self, text: &str) {
        strings::push_value(&mut self.out, text.as_bytes());
    }
}

macro_rules! encode {
    ($($(#[$inline:meta])? $type:ty, [$($g:ident)?], ($value:ident, $w:ident) => $body:expr;)*) => { $(
        impl$(<$g: Encode + ?Sized>)? Encode for $type {
            $(#[$inline])?
            fn encode(&self, $w: &mut Writer) {
                let $value = self;
                $body
            }
        }
    )* };
}

// Only what passes the value on is inlined. The others would be compiled again for each property of
// each type.
encode! {
    #[inline] str, [], (v, w) => w.string(v);
    #[inline] String, [], (v, w) => w.string(v);
    i32, [], (v, w) => w.raw(itoa::Buffer::new().format(*v));
    i64, [], (v, w) => w.raw(itoa::Buffer::new().format(*v));
    u32, [], (v, w) => w.raw(itoa::Buffer::new().format(*v));
    u64, [], (v, w) => w.raw(itoa::Buffer::new().format(*v));
    f64, [], (v, w) => if v.is_finite() { w.number(zmij::Buffer::new().format_finite(*v)) } else { w.not_finite() };
    f32, [], (v, w) => if v.is_finite() { w.number(zmij::Buffer::new().format_finite(*v)) } else { w.not_finite() };
    bool, [], (v, w) => w.raw(if *v { "true" } else { "false" });
    (), [], (v, w) => { let () = v; w.raw("null") };
    #[inline] Box<T>, [T], (v, w) => (**v).encode(w);
    #[inline] &T, [T], (v, w) => (**v).encode(w);
    Json, [], (v, w) => w.free_form(v.as_raw());
}
impl<T: Encode> Encode for Option<T> {
    fn encode(&self, w: &mut Writer) {
        match self {
            Some(value) => value.encode(w),
            None => ().encode(w),
        }
    }
}

impl<T: Encode> Encode for [T] {
    fn encode(&self, w: &mut Writer) {
        w.begin_array();
        self.iter().for_each(|value| w.item(value));
        w.end_array();
    }
}

impl<T: Encode> Encode for Vec<T> {
    fn encode(&self, w: &mut Writer) {
        self.as_slice().encode(w);
    }
}

impl<T: Encode> Encode for BTreeMap<String, T> {
    fn encode(&self, w: &mut Writer) {
        w.begin();
        self.iter().for_each(|(name, value)| w.member(name, value));
        w.end();
    }
}
