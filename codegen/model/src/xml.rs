//! The XML form of a value.
//!
//! The runtime converts XML to JSON and back with a table of elements and attributes. The rows of
//! the table are [`XmlForm`]s, which refer to each other by index.

use crate::Kind;

/// The name of an element or attribute.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct XmlName {
    pub local: String,
    /// The URI of the namespace, and a prefix, which may be empty.
    pub namespace: Option<(String, String)>,
}

/// XML content. The form at index 0 is that of the root element.
#[derive(Debug, Clone, PartialEq)]
pub struct Xml {
    pub root: XmlName,
    pub forms: Vec<XmlForm>,
}

/// The content of an element or attribute.
#[derive(Debug, Clone, PartialEq)]
pub enum XmlForm {
    Text(Kind),
    /// An array: an element with this name for each item, whose form has this index.
    Items(XmlName, usize),
    /// An object: an element or attribute for each property.
    Object(Vec<XmlMember>, XmlOthers),
}

/// The treatment of elements and attributes that an object does not name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum XmlOthers {
    /// They are rejected.
    Closed,
    /// They are skipped.
    Ignored,
    /// They are properties with the form at this index.
    Kept(usize),
}

/// A property of an object in XML.
#[derive(Debug, Clone, PartialEq)]
pub struct XmlMember {
    /// The name of the property in JSON.
    pub wire: String,
    pub name: XmlName,
    /// The index of its form.
    pub form: usize,
    pub place: XmlPlace,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum XmlPlace {
    Element,
    Attribute,
    /// An element for each item, without an element around them.
    Repeated {
        /// Whether the JSON array is always present. XML cannot distinguish a missing array from an
        /// empty one.
        required: bool,
    },
}
