//! Objects and subjects of relationships.

use std::fmt;
use std::str::FromStr;

use crate::name;
use crate::relationship::SyntaxError;

/// The id that stands for every object of a type.
const WILDCARD: &str = "*";

/// An object, such as `folder:plans`.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Object {
    object_type: Box<str>,
    id: Box<str>,
}

impl Object {
    /// Fails if the type or the id does not follow SpiceDB's syntax.
    pub fn new(object_type: &str, id: &str) -> Result<Self, SyntaxError> {
        if !name::is_type(object_type) {
            return Err(SyntaxError::Type(object_type.to_owned()));
        }
        if !name::is_id(id) {
            return Err(SyntaxError::Id(id.to_owned()));
        }
        Ok(Self { object_type: object_type.into(), id: id.into() })
    }

    #[must_use]
    pub fn object_type(&self) -> &str {
        &self.object_type
    }

    #[must_use]
    pub fn id(&self) -> &str {
        &self.id
    }
}

impl fmt::Display for Object {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.object_type, self.id)
    }
}

impl FromStr for Object {
    type Err = SyntaxError;

    fn from_str(text: &str) -> Result<Self, SyntaxError> {
        let (object_type, id) = text.split_once(':').ok_or(SyntaxError::Shape)?;
        Self::new(object_type, id)
    }
}

/// A subject is one of three things: a single object (`user:ada`), a userset, which means everyone
/// in a relation to an object (`group:board#member`), or a wildcard, which means every object of a
/// type (`user:*`).
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Subject {
    object_type: Box<str>,
    id: Box<str>,
    relation: Option<Box<str>>,
}

impl Subject {
    /// A single object.
    pub fn new(object_type: &str, id: &str) -> Result<Self, SyntaxError> {
        Object::new(object_type, id).map(Self::from)
    }

    /// The userset of a relation.
    pub fn userset(object: &Object, relation: &str) -> Result<Self, SyntaxError> {
        if !name::is_relation(relation) {
            return Err(SyntaxError::Relation(relation.to_owned()));
        }
        Ok(Self { relation: Some(relation.into()), ..Self::from(object.clone()) })
    }

    /// The wildcard of a type.
    pub fn wildcard(object_type: &str) -> Result<Self, SyntaxError> {
        if !name::is_type(object_type) {
            return Err(SyntaxError::Type(object_type.to_owned()));
        }
        Ok(Self { object_type: object_type.into(), id: WILDCARD.into(), relation: None })
    }

    #[must_use]
    pub fn object_type(&self) -> &str {
        &self.object_type
    }

    /// The id of the object; `*` for a wildcard.
    #[must_use]
    pub fn id(&self) -> &str {
        &self.id
    }

    /// The relation of a userset.
    #[must_use]
    pub fn relation(&self) -> Option<&str> {
        self.relation.as_deref()
    }

    #[must_use]
    pub fn is_wildcard(&self) -> bool {
        &*self.id == WILDCARD
    }
}

impl From<Object> for Subject {
    fn from(object: Object) -> Self {
        Self { object_type: object.object_type, id: object.id, relation: None }
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.object_type, self.id)?;
        self.relation.iter().try_for_each(|relation| write!(f, "#{relation}"))
    }
}

impl FromStr for Subject {
    type Err = SyntaxError;

    fn from_str(text: &str) -> Result<Self, SyntaxError> {
        let (object, relation) =
            text.split_once('#').map_or((text, None), |(object, name)| (object, Some(name)));
        // SpiceDB also writes a single object as `user:ada#...`.
        let relation = relation.filter(|relation| *relation != "...");
        match (object.split_once(':'), relation) {
            (Some((object_type, WILDCARD)), None) => Self::wildcard(object_type),
            (Some((_, WILDCARD)), Some(_)) => Err(SyntaxError::WildcardRelation),
            (_, None) => object.parse::<Object>().map(Self::from),
            (_, Some(relation)) => Self::userset(&object.parse()?, relation),
        }
    }
}
