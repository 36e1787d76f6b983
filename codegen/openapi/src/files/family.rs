//! The values of a discriminator, which the expanded document has to preserve.

use counterpart_document::load::Node;

/// A union or a parent schema, and the schemas that its discriminator selects.
#[derive(Debug, Clone)]
pub(crate) struct Family<'a> {
    /// The schema that becomes an enum.
    pub(crate) owner: Node<'a>,
    pub(crate) discriminator: Node<'a>,
    pub(crate) members: Vec<FamilyMember<'a>>,
}

/// A discriminator value, and the named schema that it selects.
#[derive(Debug, Clone)]
pub(crate) struct FamilyMember<'a> {
    pub(crate) value: String,
    pub(crate) schema: Node<'a>,
    /// The schema's name if files are merged.
    pub(crate) name: Option<&'a str>,
}
