//! XML content. A table that is derived from the contract's `xml` objects maps elements and
//! attributes to JSON.
//!
//! Received XML is converted to JSON text and then decoded like any other content; sent content is
//! encoded as JSON first.

mod encoding;
mod events;
mod names;
mod read;
#[cfg(test)]
mod tests;
mod write;

use super::Kind;
pub(crate) use encoding::decode;
pub(crate) use read::read;
pub(crate) use write::write;

/// The maximum depth of elements, so that the resulting JSON stays within the limit of a tape.
const MAX_DEPTH: usize = 100;

/// The namespace of `xsi:nil`.
const INSTANCE: &str = "http://www.w3.org/2001/XMLSchema-instance";

/// The name of an element or attribute.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Name {
    local: &'static str,
    namespace: &'static str,
    prefix: &'static str,
}

impl Name {
    /// A name without a namespace.
    pub const fn new(local: &'static str) -> Self {
        Self { local, namespace: "", prefix: "" }
    }

    /// Sets the namespace. The prefix is only used for writing; any prefix is accepted.
    #[must_use]
    pub const fn of(self, namespace: &'static str, prefix: &'static str) -> Self {
        Self { namespace, prefix, ..self }
    }
}

/// The content of an element or attribute. Nested content refers to other forms by index, so that
/// types can be recursive.
#[derive(Debug, Clone, Copy)]
pub enum Form {
    /// Text, with the way to interpret it.
    Text(Kind),
    /// A list with an element for each item.
    Items(Name, usize),
    /// An object with an element or attribute for each property.
    Object(&'static [Member], Others),
}

/// The treatment of elements and attributes that an object does not declare.
#[derive(Debug, Clone, Copy)]
pub enum Others {
    /// They are passed on to the type, which rejects them.
    Closed,
    /// They are skipped.
    Ignored,
    /// Elements become properties with this form.
    Kept(usize),
}

/// The location of a property.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Place {
    Element,
    Attribute,
    /// An element for each item, without an element around them.
    Repeated {
        required: bool,
    },
}

/// A property of an object.
#[derive(Debug, Clone, Copy)]
pub struct Member {
    wire: &'static str,
    name: Name,
    form: usize,
    place: Place,
}

impl Member {
    /// An element with the name of the property.
    pub const fn new(wire: &'static str, form: usize) -> Self {
        Self { wire, name: Name::new(wire), form, place: Place::Element }
    }

    /// Sets a different name.
    #[must_use]
    pub const fn named(self, name: Name) -> Self {
        Self { name, ..self }
    }

    /// Makes it an attribute.
    #[must_use]
    pub const fn attribute(self) -> Self {
        Self { place: Place::Attribute, ..self }
    }

    /// Makes it an optional list with an element for each item; the form is that of an item.
    #[must_use]
    pub const fn repeated(self) -> Self {
        Self { place: Place::Repeated { required: false }, ..self }
    }

    /// Makes it a required list with an element for each item; the form is that of an item.
    #[must_use]
    pub const fn items(self) -> Self {
        Self { place: Place::Repeated { required: true }, ..self }
    }

    fn is_attribute(&self) -> bool {
        self.place == Place::Attribute
    }
}

/// The root element, and all forms, starting with that of the root.
#[derive(Debug, Clone, Copy)]
pub struct Document(pub Name, pub &'static [Form]);

impl Document {
    /// The form with this index. Generated tables only contain valid indexes.
    fn form(&self, index: usize) -> Form {
        self.1.get(index).copied().unwrap_or(Form::Object(&[], Others::Closed))
    }
}
