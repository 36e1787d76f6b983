//! JSON values without a schema, kept as validated text.

use crate::json::scan::same_bytes;
use crate::json::small_string::SmallString;
use crate::json::{
    Decode, DecodeError, Encode, Kind, Tape, Value, Writer, decode, encode_to_string, error_text,
    read,
};
use std::collections::HashSet;
use std::fmt;
use std::str::FromStr;

/// An arbitrary JSON value, stored as text.
///
/// The text is always valid: it's nested at most 128 levels deep and has no duplicate properties,
/// its numbers fit in a double, and its strings are valid Unicode.
#[derive(Clone)]
pub struct Json(SmallString<22>);

impl Json {
    /// Creates a JSON `null`.
    pub fn null() -> Self {
        Self("null".into())
    }

    /// Encodes a value as JSON.
    pub fn of(value: &(impl Encode + ?Sized)) -> Self {
        Self(encode_to_string(value).as_str().into())
    }

    /// Returns the raw JSON text.
    pub fn as_raw(&self) -> &str {
        self.0.as_str()
    }

    /// Decodes the value into a `T`.
    pub fn read<T: Decode>(&self) -> Result<T, DecodeError> {
        decode(self.as_raw().as_bytes())
    }

    /// Returns the value's JSON type.
    pub fn kind(&self) -> Kind {
        match self.as_raw().as_bytes().first() {
            Some(b'{') => Kind::Object,
            Some(b'[') => Kind::Array,
            Some(b'"') => Kind::String,
            Some(b't' | b'f') => Kind::Boolean,
            Some(b'n') | None => Kind::Null,
            Some(_) => Kind::Number,
        }
    }

    /// Returns `true` if the value is `null`.
    pub fn is_null(&self) -> bool {
        self.kind() == Kind::Null
    }

    /// Returns the value as a `bool`, or `None` if it isn't a boolean.
    pub fn as_bool(&self) -> Option<bool> {
        (self.kind() == Kind::Boolean).then(|| self.as_raw().starts_with('t'))
    }

    /// Returns the value as a `String`, or `None` if it isn't a string.
    pub fn as_str(&self) -> Option<String> {
        self.look(String::decode)
    }

    /// Returns the value as an `i64`, or `None` if it isn't an integer or is out of range.
    pub fn as_i64(&self) -> Option<i64> {
        self.look(|value| value.i64(i64::MIN, i64::MAX))
    }

    /// Returns the value as an `f64`, or `None` if it isn't a number.
    pub fn as_f64(&self) -> Option<f64> {
        self.look(f64::decode)
    }

    /// Looks up a property by name. Returns `None` if it's missing or the value isn't an object.
    pub fn get(&self, member: &str) -> Option<Self> {
        let tape = Tape::new(self.as_raw().as_bytes()).ok()?;
        Value::root(&tape).get(member).map(Self::copy)
    }

    /// Returns the object's properties in order, or an empty list if the value isn't an object.
    #[doc(alias = "properties", alias = "entries")]
    pub fn members(&self) -> Vec<(String, Self)> {
        let members = self.look(|value| {
            let members = value.properties();
            Some(members.map(|(name, value)| (name.into_owned(), Self::copy(value))).collect())
        });
        members.unwrap_or_default()
    }

    /// Returns the array's items, or an empty list if the value isn't an array.
    pub fn items(&self) -> Vec<Self> {
        let items = self.look(|value| Some(value.elements().map(Self::copy).collect()));
        items.unwrap_or_default()
    }

    fn look<T>(&self, look: fn(Value<'_>) -> Option<T>) -> Option<T> {
        read(self.as_raw().as_bytes(), look).ok()
    }

    /// Copies the text of a validated value.
    pub(crate) fn copy(value: Value<'_>) -> Self {
        let raw = value.tape.raw(value.node);
        // Text without line breaks can be used in line-based streams as it is. Searching the
        // smallest byte instead of the first line break has no early exit, so the compiler
        // vectorises the loop.
        let broken =
            matches!(value.byte(), b'{' | b'[') && raw.bytes().fold(u8::MAX, u8::min) < b' ';
        if broken { Self(compact(raw).as_str().into()) } else { Self(raw.into()) }
    }
}

/// Removes white space between tokens.
fn compact(raw: &str) -> String {
    let mut quoted = false;
    let mut escaped = false;
    let significant = |c: &char| {
        let kept = quoted || !matches!(c, ' ' | '\n' | '\r' | '\t');
        quoted ^= *c == '"' && !escaped;
        escaped = quoted && *c == '\\' && !escaped;
        kept
    };
    raw.chars().filter(significant).collect()
}

impl Value<'_> {
    /// Rejects duplicate properties and numbers that do not fit into a double.
    pub(crate) fn is_sound(self) -> bool {
        if matches!(self.kind(), Kind::Null | Kind::Boolean | Kind::String) {
            return true;
        }
        let before = self.tape.notes.faults();
        self.check_sound();
        self.tape.notes.faults() == before
    }

    fn check_sound(self) {
        match self.kind() {
            Kind::Number => self.check_number(),
            Kind::Array => {
                self.tape.elements(self.node).for_each(|item| self.at(item).check_sound());
            }
            Kind::Object => {
                self.check_names();
                self.tape.keys(self.node).for_each(|key| self.at(key + 1).check_sound());
            }
            Kind::Null | Kind::Boolean | Kind::String => {}
        }
    }

    fn check_number(self) {
        let digits = self.tape.scalar(self.node);
        let short = digits.len() < 300 && !digits.bytes().any(|byte| matches!(byte, b'e' | b'E'));
        if !short && digits.parse().is_ok_and(f64::is_infinite) && !self.ignores_limit() {
            let _: Option<()> = self.constraint(&error_text::OUT_OF_RANGE);
        }
    }

    fn check_names(self) {
        let tape = self.tape;
        if !tape.has_duplicate_keys(self.node) {
            return;
        }
        let mut seen = HashSet::new();
        for key in tape.keys(self.node) {
            if !seen.insert(tape.str(key)) {
                self.at(key + 1).note_repeated();
            }
        }
    }

    /// Whether the value equals that of a JSON text.
    pub(crate) fn is_text(self, text: &str) -> bool {
        // most names contain no escapes
        if self.byte() == b'"'
            && let Some(plain) = self.tape.plain_str(self.node)
        {
            let inside = text.as_bytes().get(1..text.len().saturating_sub(1)).unwrap_or_default();
            if same_bytes(plain.as_bytes(), inside) && text.starts_with('"') {
                return true;
            }
            if !text.contains('\\') {
                return false;
            }
        }
        Tape::new(text.as_bytes()).is_ok_and(|tape| self.is_same(Value::root(&tape)))
    }
}

pub(crate) fn same_texts(left: &[u8], right: &[u8]) -> bool {
    match (Tape::new(left), Tape::new(right)) {
        (Ok(left), Ok(right)) => Value::root(&left).is_same(Value::root(&right)),
        _ => false,
    }
}

impl Decode for Json {
    fn decode(value: Value<'_>) -> Option<Self> {
        value.tape.notes.count_undeclared(value.tape.after(value.node) - value.node - 1);
        value.is_sound().then(|| Self::copy(value))
    }
}

impl FromStr for Json {
    type Err = DecodeError;

    fn from_str(text: &str) -> Result<Self, DecodeError> {
        decode(text.as_bytes())
    }
}

impl PartialEq for Json {
    fn eq(&self, other: &Self) -> bool {
        self.as_raw() == other.as_raw()
            || same_texts(self.as_raw().as_bytes(), other.as_raw().as_bytes())
    }
}

impl fmt::Debug for Json {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_raw())
    }
}

impl fmt::Display for Json {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_raw())
    }
}

impl Default for Json {
    fn default() -> Self {
        Self::null()
    }
}

/// A JSON object without a schema.
#[derive(Clone, PartialEq)]
pub struct JsonObject(Json);

impl JsonObject {
    /// Creates an object from name-value pairs. If a name appears more than once, the last value
    /// wins.
    pub fn from_members(members: impl IntoIterator<Item = (String, Json)>) -> Self {
        let members: std::collections::BTreeMap<String, Json> = members.into_iter().collect();
        Self(Json::of(&members))
    }

    /// Looks up a property by name.
    pub fn get(&self, member: &str) -> Option<Json> {
        self.0.get(member)
    }

    /// Sets a property, and returns its previous value. A new property is added at the end.
    ///
    /// This rewrites the object's text, so use [`from_members`](Self::from_members) to build a large
    /// object.
    ///
    /// ```
    /// use counterpart::{Json, JsonObject};
    ///
    /// let fetched: Json = r#"{"size":1,"color":"red"}"#.parse()?;
    /// let mut object = JsonObject::try_from(fetched)?;
    /// assert_eq!(object.insert("size", 2), Some(Json::of(&1)));
    /// assert_eq!(object.insert("name", "ada"), None);
    /// assert_eq!(object.to_string(), r#"{"size":2,"color":"red","name":"ada"}"#);
    /// # Ok::<(), counterpart::DecodeError>(())
    /// ```
    pub fn insert(&mut self, name: &str, value: impl Encode) -> Option<Json> {
        let mut previous = None;
        let mut w = Writer::default();
        w.begin();
        for (other, old) in self.members() {
            if other == name {
                w.member(name, &value);
                previous = Some(old);
            } else {
                w.member(&other, &old);
            }
        }
        if previous.is_none() {
            w.member(name, &value);
        }
        w.end();

        self.0 = Json(w.into_text().as_str().into());
        previous
    }

    /// Returns the properties in order.
    #[doc(alias = "properties", alias = "entries")]
    pub fn members(&self) -> Vec<(String, Json)> {
        self.0.members()
    }

    /// Borrows the object as a [`Json`] value.
    pub fn as_json(&self) -> &Json {
        &self.0
    }

    /// Converts the object into a [`Json`] value.
    pub fn into_json(self) -> Json {
        self.0
    }
}

/// Fails unless the value is an object.
impl TryFrom<Json> for JsonObject {
    type Error = DecodeError;

    fn try_from(json: Json) -> Result<Self, DecodeError> {
        if json.kind() == Kind::Object { Ok(Self(json)) } else { json.read() }
    }
}

impl Decode for JsonObject {
    fn decode(value: Value<'_>) -> Option<Self> {
        if value.kind() != Kind::Object {
            return if value.is_tolerated_null() {
                Some(Self::default())
            } else {
                value.shape(&error_text::OBJECT)
            };
        }
        // the discriminator of a union is not a property of the variant
        if value.tag_set_aside().is_some() {
            let spent = value.spent_memory();
            let object = value.map().map(Self::from_members);
            // Only the text of the map remains.
            value.reset_memory(spent);
            object
        } else {
            Json::decode(value).map(Self)
        }
    }
}

impl Encode for JsonObject {
    fn encode(&self, w: &mut Writer) {
        if !w.is_tagged() {
            return self.0.encode(w);
        }
        w.begin();
        self.members().iter().for_each(|(name, value)| w.member(name, value));
        w.end();
    }
}

impl Default for JsonObject {
    fn default() -> Self {
        Self(Json("{}".into()))
    }
}

impl fmt::Debug for JsonObject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl fmt::Display for JsonObject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl FromStr for JsonObject {
    type Err = DecodeError;

    fn from_str(text: &str) -> Result<Self, DecodeError> {
        decode(text.as_bytes())
    }
}
