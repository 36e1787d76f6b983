//! Schemas: the types of objects, their relations, and the permissions that follow from them.

use std::collections::HashMap;
use std::fmt;
use std::str::FromStr;

use crate::object::{Object, Subject};
use crate::relationship::Relationship;

mod parse;
mod resolve;
mod shared;
mod syntax;
mod token;
mod wildcards;

pub use shared::ConflictingDefinition;

/// A valid schema.
///
/// Two schemas are equal if they have the same meaning. Formatting, comments, and the order of
/// definitions do not matter.
#[derive(Debug, Clone)]
pub struct Schema {
    definitions: Vec<Definition>,
    by_name: HashMap<String, u32>,
    members: Vec<Member>,
    written: Vec<syntax::Definition>,
}

/// A type of objects.
#[derive(Debug, Clone)]
struct Definition {
    name: String,
    members: HashMap<String, u32>,
}

/// A relation or permission of a type.
#[derive(Debug, Clone)]
pub(crate) struct Member {
    pub(crate) name: String,
    /// The type that it belongs to.
    pub(crate) definition: u32,
    pub(crate) kind: MemberKind,
    /// The relation or permission that this permission only renames.
    pub(crate) alias: Option<u32>,
}

#[derive(Debug, Clone)]
pub(crate) enum MemberKind {
    Relation(Vec<AllowedSubject>),
    Permission(Expression),
}

/// A kind of subject that a relation allows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum AllowedSubject {
    /// Single objects of a type.
    Object(u32),
    /// Usersets of a relation.
    Userset(u32),
    /// The wildcard of a type.
    Wildcard(u32),
}

#[derive(Debug, Clone)]
pub(crate) enum Expression {
    Nil,
    Member(u32),
    Arrow {
        relation: u32,
        /// The relation or permission that the arrow leads to, by type.
        targets: Vec<(u32, u32)>,
    },
    Union(Vec<Expression>),
    Intersection(Vec<Expression>),
    Exclusion(Vec<Expression>),
}

impl Schema {
    /// Parses SpiceDB's schema language: definitions with relations and permissions, where
    /// permissions combine `+`, `&`, `-`, parentheses, arrows and `nil`. Other features, such as
    /// caveats, are rejected with an error that names them. Parentheses may be nested eight levels
    /// deep.
    pub fn parse(text: &str) -> Result<Self, SchemaError> {
        resolve::resolve(text, parse::parse(text)?)
    }

    /// Checks that a relationship has a known relation with an allowed subject.
    pub fn validate(&self, relationship: &Relationship) -> Result<(), InvalidRelationship> {
        let relation = self.relation_of(relationship.object(), relationship.relation())?;
        let taken = self.allowed_subject(relationship.subject())?;
        match self.member(relation).map(|member| &member.kind) {
            Some(MemberKind::Relation(all)) if all.contains(&taken) => Ok(()),
            _ => Err(InvalidRelationship::SubjectNotAllowed {
                relation: format!(
                    "{}#{}",
                    relationship.object().object_type(),
                    relationship.relation()
                ),
                subject: subject_kind(relationship.subject()),
            }),
        }
    }

    /// All types, in the order of the text.
    pub fn object_types(&self) -> impl Iterator<Item = &str> {
        self.definitions.iter().map(|definition| &*definition.name)
    }

    /// Relations and permissions of a type, in the order of the text.
    pub fn members(&self, object_type: &str) -> impl Iterator<Item = &str> {
        let definition = self.definition(object_type);
        let of_it = self.members.iter().filter(move |member| Some(member.definition) == definition);
        of_it.map(|member| &*member.name)
    }

    /// The subjects that a relation allows, such as `user`, `user:*` or `group#member`. Empty for a
    /// permission.
    pub fn subjects(&self, object_type: &str, relation: &str) -> Vec<String> {
        let found = self.member_of(object_type, relation).and_then(|found| self.member(found));
        let Some(MemberKind::Relation(taken)) = found.map(|member| &member.kind) else {
            return Vec::new();
        };
        taken.iter().map(|taken| self.allowed_subject_name(*taken)).collect()
    }

    fn allowed_subject_name(&self, taken: AllowedSubject) -> String {
        match taken {
            AllowedSubject::Object(definition) => self.type_name(definition).to_owned(),
            AllowedSubject::Wildcard(definition) => format!("{}:*", self.type_name(definition)),
            AllowedSubject::Userset(member) => self.member_name(member),
        }
    }

    pub(crate) fn definition(&self, name: &str) -> Option<u32> {
        self.by_name.get(name).copied()
    }

    pub(crate) fn type_name(&self, definition: u32) -> &str {
        self.definitions.get(definition as usize).map_or("", |definition| &definition.name)
    }

    /// Number of types.
    pub(crate) fn types(&self) -> usize {
        self.definitions.len()
    }

    pub(crate) fn member_of(&self, object_type: &str, name: &str) -> Option<u32> {
        let definition = self.definitions.get(self.definition(object_type)? as usize)?;
        definition.members.get(name).copied()
    }

    pub(crate) fn member(&self, member: u32) -> Option<&Member> {
        self.members.get(member as usize)
    }

    /// Formats a relation or permission as `type#name`.
    pub(crate) fn member_name(&self, member: u32) -> String {
        let found = self.member(member);
        found.map_or_default(|member| {
            format!("{}#{}", self.type_name(member.definition), member.name)
        })
    }

    /// Finds a relation of an object's type.
    pub(crate) fn relation_of(
        &self,
        object: &Object,
        relation: &str,
    ) -> Result<u32, InvalidRelationship> {
        self.known_type(object.object_type())?;
        let name = || format!("{}#{relation}", object.object_type());
        let member = self
            .member_of(object.object_type(), relation)
            .ok_or_else(|| InvalidRelationship::UnknownRelation(name()))?;
        match self.member(member).map(|member| &member.kind) {
            Some(MemberKind::Relation(_)) => Ok(member),
            _ => Err(InvalidRelationship::IsPermission(name())),
        }
    }

    fn known_type(&self, object_type: &str) -> Result<u32, InvalidRelationship> {
        self.definition(object_type)
            .ok_or_else(|| InvalidRelationship::UnknownType(object_type.to_owned()))
    }

    fn allowed_subject(&self, subject: &Subject) -> Result<AllowedSubject, InvalidRelationship> {
        let definition = self.known_type(subject.object_type())?;
        let Some(relation) = subject.relation() else {
            return Ok(if subject.is_wildcard() {
                AllowedSubject::Wildcard(definition)
            } else {
                AllowedSubject::Object(definition)
            });
        };
        let found = self.member_of(subject.object_type(), relation);
        found
            .map(AllowedSubject::Userset)
            .ok_or_else(|| InvalidRelationship::UnknownRelation(subject_kind(subject)))
    }
}

/// Formats the kind of a subject: `user`, `user:*` or `group#member`.
fn subject_kind(subject: &Subject) -> String {
    match (subject.relation(), subject.is_wildcard()) {
        (Some(relation), _) => format!("{}#{relation}", subject.object_type()),
        (None, true) => format!("{}:*", subject.object_type()),
        (None, false) => subject.object_type().to_owned(),
    }
}

impl PartialEq for Schema {
    fn eq(&self, other: &Self) -> bool {
        syntax::normalized(&self.written) == syntax::normalized(&other.written)
    }
}

impl FromStr for Schema {
    type Err = SchemaError;

    fn from_str(text: &str) -> Result<Self, SchemaError> {
        Self::parse(text)
    }
}

impl fmt::Display for Schema {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, definition) in self.written.iter().enumerate() {
            f.write_str(if index == 0 { "" } else { "\n" })?;
            writeln!(f, "{definition}")?;
        }
        Ok(())
    }
}

/// An error in the text of a schema.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("line {line}, column {column}: {message}")]
pub struct SchemaError {
    /// Line number, from 1.
    pub line: usize,
    /// Column in characters, from 1.
    pub column: usize,
    pub message: String,
}

impl SchemaError {
    /// Converts an offset in bytes to line and column.
    fn at(text: &str, offset: usize, message: String) -> Self {
        let before = text.get(..offset).unwrap_or(text);
        let line = before.rsplit('\n').next().unwrap_or_default();
        Self { line: before.matches('\n').count() + 1, column: line.chars().count() + 1, message }
    }
}

/// Why a relationship does not fit a schema.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum InvalidRelationship {
    #[error("the schema has no type `{0}`")]
    UnknownType(String),
    /// The type has no relation of this name, given as `type#relation`.
    #[error("the schema has no relation `{0}`")]
    UnknownRelation(String),
    /// The name, given as `type#name`, is a permission. Permissions follow from relations and
    /// cannot be written.
    #[error("`{0}` is a permission, and only relations can be written")]
    IsPermission(String),
    /// The relation does not allow such a subject.
    #[error("`{relation}` does not allow `{subject}`")]
    SubjectNotAllowed {
        /// As `type#relation`.
        relation: String,
        /// As `type`, `type:*` or `type#relation`.
        subject: String,
    },
    /// The graph cannot number more than about four billion objects.
    #[error("there are too many objects")]
    TooManyObjects,
}

#[cfg(test)]
mod tests;
