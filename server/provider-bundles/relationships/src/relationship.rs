//! A relationship, and its text form.

use std::fmt;
use std::str::FromStr;

use crate::name;
use crate::object::{Object, Subject};

/// States that a subject is in a relation to an object: `folder:plans#owner@user:ada`.
///
/// ```
/// use counterpart_relationships::Relationship;
///
/// let relationship: Relationship = "folder:plans#viewer@group:board#member".parse()?;
/// assert_eq!(relationship.object().id(), "plans");
/// assert_eq!(relationship.subject().relation(), Some("member"));
/// assert_eq!(relationship.to_string(), "folder:plans#viewer@group:board#member");
/// # Ok::<(), counterpart_relationships::SyntaxError>(())
/// ```
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Relationship {
    object: Object,
    relation: Box<str>,
    subject: Subject,
}

impl Relationship {
    /// Fails if the relation is not a valid name. Whether it exists, only a schema knows.
    pub fn new(object: Object, relation: &str, subject: Subject) -> Result<Self, SyntaxError> {
        if !name::is_relation(relation) {
            return Err(SyntaxError::Relation(relation.to_owned()));
        }
        Ok(Self { object, relation: relation.into(), subject })
    }

    #[must_use]
    pub fn object(&self) -> &Object {
        &self.object
    }

    #[must_use]
    pub fn relation(&self) -> &str {
        &self.relation
    }

    #[must_use]
    pub fn subject(&self) -> &Subject {
        &self.subject
    }
}

impl fmt::Display for Relationship {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}#{}@{}", self.object, self.relation, self.subject)
    }
}

impl FromStr for Relationship {
    type Err = SyntaxError;

    fn from_str(text: &str) -> Result<Self, SyntaxError> {
        if text.ends_with(']') {
            return Err(SyntaxError::Caveat);
        }
        let (resource, subject) = text.split_once('@').ok_or(SyntaxError::Shape)?;
        let (object, relation) = resource.split_once('#').ok_or(SyntaxError::Shape)?;
        Self::new(object.parse()?, relation, subject.parse()?)
    }
}

/// Why a text is not a valid object, subject or relationship.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum SyntaxError {
    /// A part is missing.
    #[error("expected `type:id#relation@type:id` or `type:id#relation@type:id#relation`")]
    Shape,
    /// The relationship has a caveat or an expiration, which are not supported.
    #[error("caveats and expirations are not supported")]
    Caveat,
    /// A wildcard is combined with a relation, as in `user:*#member`.
    #[error("`*` cannot be combined with a relation")]
    WildcardRelation,
    /// The text is not a valid type.
    #[error("`{}` is not a valid object type", shorten(.0))]
    Type(String),
    /// The text is not a valid id.
    #[error(
        "`{}` is not a valid id; use 1 to 1024 characters of `a-z`, `A-Z`, `0-9` and `/_|-=+`",
        shorten(.0)
    )]
    Id(String),
    /// The text is not a valid relation.
    #[error("`{}` is not a valid relation", shorten(.0))]
    Relation(String),
}

/// Shortens text for an error message.
fn shorten(text: &str) -> String {
    let mut characters = text.chars();
    let mut out: String = characters.by_ref().take(64).collect();
    if characters.next().is_some() {
        out.push('…');
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> Result<String, SyntaxError> {
        text.parse::<Relationship>().map(|relationship| relationship.to_string())
    }

    #[test]
    fn relationships_are_printed_as_they_are_parsed() {
        for text in [
            "folder:a#viewer@user:b",
            "acme/folder:a|b=#viewer@acme/group:b/c#member",
            "folder:a#viewer@user:*",
        ] {
            assert_eq!(parse(text).as_deref(), Ok(text));
        }
        assert_eq!(parse("folder:a#viewer@user:b#...").as_deref(), Ok("folder:a#viewer@user:b"));
    }

    #[test]
    fn invalid_relationships_are_rejected() {
        let cases = [
            ("", SyntaxError::Shape),
            ("folder:a#viewer", SyntaxError::Shape),
            ("folder:a@user:b", SyntaxError::Shape),
            ("folder#viewer@user:b", SyntaxError::Shape),
            ("folder:a#viewer@user", SyntaxError::Shape),
            ("Folder:a#viewer@user:b", SyntaxError::Type("Folder".into())),
            ("folder:*#viewer@user:b", SyntaxError::Id("*".into())),
            ("folder:a b#viewer@user:b", SyntaxError::Id("a b".into())),
            ("folder:a#viewer@user:", SyntaxError::Id(String::new())),
            ("folder:a#viewer@user:b@c", SyntaxError::Id("b@c".into())),
            ("folder:a#v@user:b", SyntaxError::Relation("v".into())),
            ("folder:a#viewer@group:b#m", SyntaxError::Relation("m".into())),
            ("folder:a#viewer@group:*#member", SyntaxError::WildcardRelation),
            ("folder:a#viewer@user:b[hours]", SyntaxError::Caveat),
        ];
        for (text, expected) in cases {
            assert_eq!(parse(text), Err(expected), "{text}");
        }
    }
}
