//! The position of a violation in a message.

use prost_types::field_descriptor_proto::Type;

/// Keys come from the request, so they can be of any size.
const LONGEST_KEY: usize = 64;

/// A field of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Field {
    pub(super) number: i32,
    pub(super) name: &'static str,
    /// For a map, the type of its values.
    pub(super) kind: Type,
    pub(super) key: Option<Type>,
    pub(super) is_secret: bool,
}

impl Field {
    pub const fn new(number: i32, name: &'static str, kind: Type) -> Self {
        Self { number, name, kind, key: None, is_secret: false }
    }

    #[must_use]
    pub const fn by_key(self, key: Type) -> Self {
        Self { key: Some(key), ..self }
    }

    /// Keeps the keys of maps in this field out of paths.
    #[must_use]
    pub const fn secret(self) -> Self {
        Self { is_secret: true, ..self }
    }
}

/// Selects an item of a list or an entry of a map.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, prost::Oneof)]
pub enum Subscript {
    #[prost(uint64, tag = "6")]
    Index(u64),
    #[prost(bool, tag = "7")]
    Bool(bool),
    #[prost(int64, tag = "8")]
    Signed(i64),
    #[prost(uint64, tag = "9")]
    Unsigned(u64),
    #[prost(string, tag = "10")]
    Text(String),
}

/// A type that the keys of a map can have.
pub trait Key {
    fn subscript(&self) -> Subscript;
}

impl Key for String {
    fn subscript(&self) -> Subscript {
        Subscript::Text(shortened(self, LONGEST_KEY))
    }
}

macro_rules! keys {
    ($($key:ty => $variant:ident),*) => {$(
        impl Key for $key {
            fn subscript(&self) -> Subscript {
                Subscript::$variant((*self).into())
            }
        }
    )*};
}

keys!(bool => Bool, i32 => Signed, i64 => Signed, u32 => Unsigned, u64 => Unsigned);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Step {
    Field(Field),
    Oneof(&'static str),
    /// Applies to the field before it.
    Subscript(Subscript),
}

/// Steps from the violation outwards.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Path(Vec<Step>);

/// Whether the text of a path contains the keys of maps, which are data of the request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Keys {
    Shown,
    Hidden,
}

impl Path {
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn push(&mut self, outer: Step) {
        self.0.push(outer);
    }

    pub(super) fn enclose(&mut self, field: Field) {
        if field.is_secret {
            self.0.retain(
                |step| !matches!(step, Step::Subscript(key) if !matches!(key, Subscript::Index(_))),
            );
        }
        self.push(Step::Field(field));
    }

    /// The outermost step, if it is a subscript.
    pub(super) fn subscript(&self) -> Option<&Subscript> {
        match self.0.last()? {
            Step::Subscript(subscript) => Some(subscript),
            Step::Field(_) | Step::Oneof(_) => None,
        }
    }

    pub(super) fn inwards(&self) -> impl Iterator<Item = &Step> {
        self.0.iter().rev()
    }

    /// `users[0].labels["team"]`
    pub(super) fn text(&self, keys: Keys) -> String {
        let step = |step: &Step| match step {
            Step::Field(Field { name, .. }) | Step::Oneof(name) => format!(".{name}"),
            Step::Subscript(Subscript::Index(index)) => format!("[{index}]"),
            Step::Subscript(_) if keys == Keys::Hidden => "[...]".to_owned(),
            Step::Subscript(Subscript::Bool(key)) => format!("[{key}]"),
            Step::Subscript(Subscript::Signed(key)) => format!("[{key}]"),
            Step::Subscript(Subscript::Unsigned(key)) => format!("[{key}]"),
            Step::Subscript(Subscript::Text(key)) => format!("[{key:?}]"),
        };
        self.inwards().map(step).collect::<String>().trim_start_matches('.').to_owned()
    }
}

/// A text that is cut to at most `most` bytes, including the three dots that mark the cut.
pub(super) fn shortened(text: &str, most: usize) -> String {
    if text.len() <= most {
        return text.to_owned();
    }
    format!(
        "{}...",
        text.get(..text.floor_char_boundary(most.saturating_sub(3))).unwrap_or_default()
    )
}
