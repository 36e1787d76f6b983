//! The syntax of the paths in a `FieldMask`, with the extensions of AIP-161.
//!
//! ProtoJSON converts each capital letter of a path, and would turn `labels.myKey` into
//! `labels.my_key`, which is another entry. Here a path is followed through its message, so that
//! only the names of fields are converted:
//!
//! | the caller writes | the handler receives |
//! |---|---|
//! | `author.givenName` | `author.given_name` |
//! | `authorsByRole.firstEditor.givenName` | `authors_by_role.firstEditor.given_name` |
//! | ``labels.`example.com/Team` `` | the same |

use std::borrow::Cow;

use prost_reflect::{FieldDescriptor, Kind, MessageDescriptor};

use super::routes::find_field;
use crate::json::{is_reserved_name, snake_case};
use crate::validation::update_mask::{QUOTE, WILDCARD, split};

/// What the next segment of a path can name.
#[derive(Debug, Clone)]
pub(super) enum Scope {
    Fields(MessageDescriptor),
    /// The keys of a map, with the message of its entries.
    Keys(MessageDescriptor),
    /// The items of a list, with their kind.
    Items(Kind),
    /// Any keys, as in a `Struct`.
    Free,
    /// The fields of a message whose type is not known, as in an `Any`.
    Unknown,
    /// A scalar.
    Nothing,
}

impl Scope {
    pub(super) fn of_field(field: &FieldDescriptor) -> Self {
        match field.kind() {
            Kind::Message(entry) if field.is_map() => Self::Keys(entry),
            kind if field.is_list() => Self::Items(kind),
            kind => Self::of_kind(kind),
        }
    }

    pub(super) fn of_message(message: MessageDescriptor) -> Self {
        match message.full_name() {
            "google.protobuf.Struct" | "google.protobuf.Value" => Self::Free,
            "google.protobuf.Any" => Self::Unknown,
            _ => Self::Fields(message),
        }
    }

    /// Returns the path with the names of the proto, or `None` if no value can have it.
    pub(super) fn resolve(&self, path: &str) -> Option<String> {
        let mut scope = self.clone();
        let mut resolved = String::with_capacity(path.len());
        for segment in split(path, '.') {
            if !is_well_formed(segment) {
                return None;
            }
            if !resolved.is_empty() {
                resolved.push('.');
            }
            scope = scope.enter(segment, &mut resolved)?;
        }
        Some(resolved)
    }

    /// Returns true if the path leads to or through a field name that its message reserves.
    pub(super) fn is_retired(&self, path: &str) -> bool {
        let mut scope = self.clone();
        for segment in split(path, '.') {
            match scope.clone().enter(segment, &mut String::new()) {
                Some(inner) => scope = inner,
                None => return scope.reserves(segment) && split(path, '.').all(is_well_formed),
            }
        }
        false
    }

    fn reserves(&self, name: &str) -> bool {
        match self {
            Self::Fields(message) | Self::Items(Kind::Message(message)) => {
                is_reserved_name(message, name)
            }
            _ => false,
        }
    }

    /// Whether an invalid path goes on after the key of a scalar, as `labels.example.com` does.
    pub(super) fn may_lack_backticks(&self, path: &str) -> bool {
        let mut scope = self.clone();
        let mut is_after_key = false;
        for segment in split(path, '.') {
            if is_after_key && matches!(scope, Self::Nothing) {
                return !path.contains(QUOTE);
            }
            is_after_key = matches!(scope, Self::Keys(_));
            let Some(inner) = scope.enter(segment, &mut String::new()) else { return false };
            scope = inner;
        }
        false
    }

    fn of_kind(kind: Kind) -> Self {
        if let Kind::Message(message) = kind { Self::of_message(message) } else { Self::Nothing }
    }

    /// Appends the segment as the handler receives it, and returns the scope inside it.
    fn enter(self, segment: &str, out: &mut String) -> Option<Self> {
        let inner = match self {
            Self::Fields(_) if segment == WILDCARD => Self::Nothing,
            Self::Fields(message) => {
                let field = find_field(&message, segment)
                    .or_else(|| message.get_field_by_name(&snake_case(segment)))?;
                out.push_str(field.name());
                return Some(Self::of_field(&field));
            }
            Self::Keys(entry) if is_key(&entry.map_entry_key_field().kind(), segment) => {
                Self::of_field(&entry.map_entry_value_field())
            }
            Self::Keys(_) | Self::Nothing => return None,
            Self::Items(kind) if segment == WILDCARD => Self::of_kind(kind),
            // Many APIs write `books.title` for `books.*.title`. An index is no field.
            Self::Items(kind) => return Self::of_kind(kind).enter(segment, out),
            Self::Unknown if !segment.starts_with(QUOTE) => {
                out.push_str(&snake_case(segment));
                return Some(self);
            }
            Self::Free | Self::Unknown => self,
        };
        out.push_str(segment);
        Some(inner)
    }
}

/// The paths in the text of a mask, which can end with a comma.
pub(super) fn paths(text: &str) -> impl Iterator<Item = &str> {
    let text = (!text.is_empty()).then(|| text.trim_suffix(','));
    text.into_iter().flat_map(|text| split(text, ','))
}

/// A key as a segment of a path. A backtick inside of backticks is doubled.
pub(super) fn quoted(key: &str) -> Cow<'_, str> {
    let is_plain = |letter: char| letter.is_alphanumeric() || matches!(letter, '_' | '-');
    if !key.is_empty() && key.chars().all(is_plain) {
        return Cow::Borrowed(key);
    }
    Cow::Owned(format!("`{}`", key.replace(QUOTE, "``")))
}

fn is_well_formed(segment: &str) -> bool {
    match segment.strip_circumfix(QUOTE, QUOTE) {
        Some(inside) => inside.split("``").all(|part| !part.contains(QUOTE)),
        None => !segment.is_empty() && !segment.contains(QUOTE),
    }
}

/// A handler compares texts, so it would not find the key 1 under `01`.
fn is_key(kind: &Kind, segment: &str) -> bool {
    if segment == WILDCARD {
        return true;
    }
    let key = segment.trim_matches(QUOTE);
    match kind {
        Kind::String => true,
        Kind::Bool => key.parse::<bool>().is_ok(),
        _ => key.parse::<i128>().is_ok_and(|number| number.to_string() == key),
    }
}
