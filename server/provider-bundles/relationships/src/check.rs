//! Decides whether a subject has a permission on an object.
//!
//! The search starts at the permission and follows the schema: through the expression of the
//! permission, along arrows to other objects, and from a relation to the members of a related
//! group. With
//!
//! ```text
//! definition folder {
//!     relation parent: folder
//!     relation owner: user | group#member
//!     permission view = owner + parent->view
//! }
//! ```
//!
//! a check of `view` on `folder:plans` looks at its owners, at the members of groups among them,
//! and then at the parent.
//!
//! Relationships can form cycles, so the search takes at most [`MAX_DEPTH`] steps, as SpiceDB does.
//! A permission that only renames another one takes no step. A part of an expression that lies
//! deeper is unknown, and the result is [`TooDeep`](Decision::TooDeep) only if it matters: one
//! granted part still decides a union, and one denied part still decides an intersection. For
//! `a - b`, only `a` can decide early.

use crate::graph::{Entry, Graph, Key, LARGEST};
use crate::object::{Object, Subject};
use crate::schema::{Expression, Member, MemberKind, Schema};

mod cache;
pub(crate) mod explain;

use cache::Cache;

/// Maximum number of steps of a check. It is SpiceDB's default.
pub const MAX_DEPTH: u8 = 50;

/// Key of an object that is in no relationship, and therefore not in the graph.
const UNKNOWN_OBJECT: Key = LARGEST + 1;
/// Key of a subject that is in no relationship.
const UNKNOWN_SUBJECT: Key = LARGEST + 2;

/// The result of a check.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[must_use]
pub enum Decision {
    /// The subject has the permission.
    Held,
    /// The subject does not have the permission.
    NotHeld,
    /// Undecided after [`MAX_DEPTH`] steps. The relationships are nested too deeply, or form a
    /// cycle.
    TooDeep,
}

impl Decision {
    /// Whether access may be granted. It may not be if the check was undecided.
    pub fn is_held(self) -> bool {
        self == Self::Held
    }
}

/// A check that does not fit the schema.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum InvalidCheck {
    #[error("the schema has no type `{0}`")]
    UnknownType(String),
    /// A relation or permission, as `type#name`.
    #[error("the schema has no relation or permission `{0}`")]
    UnknownPermission(String),
    /// `*` can be the subject of a relationship, but not of a check.
    #[error("the subject of a check cannot be `*`")]
    Wildcard,
}

/// Decides whether the subject has the permission, or is in the relation, on the object.
pub fn check(
    graph: &Graph,
    subject: &Subject,
    object: &Object,
    permission: &str,
) -> Result<Decision, InvalidCheck> {
    Search::new(graph, subject)?.decide(subject, object, permission)
}

/// Decides the same for several objects, and returns the decisions in their order. It is faster
/// than single checks, since results are reused.
pub fn check_bulk(
    graph: &Graph,
    subject: &Subject,
    objects: &[Object],
    permission: &str,
) -> Result<Vec<Decision>, InvalidCheck> {
    let mut search = Search::new(graph, subject)?;
    objects.iter().map(|object| search.decide(subject, object, permission)).collect()
}

/// The search for one subject.
struct Search<'a> {
    graph: &'a Graph,
    schema: &'a Schema,
    subject: Entry,
    /// The type of the subject's object.
    definition: u32,
    /// The wildcard of that type, if any relationship has it.
    wildcard: Option<Entry>,
    cache: Cache,
}

impl<'a> Search<'a> {
    fn new(graph: &'a Graph, subject: &Subject) -> Result<Self, InvalidCheck> {
        if subject.is_wildcard() {
            return Err(InvalidCheck::Wildcard);
        }
        let schema = &**graph.schema();
        let definition = definition(schema, subject.object_type())?;
        let relation = subject
            .relation()
            .map(|relation| member(schema, subject.object_type(), relation))
            .transpose()?;
        let object = graph.key(subject.object_type(), subject.id()).unwrap_or(UNKNOWN_SUBJECT);
        let wildcard = graph.wildcard(definition).map(|object| Entry { relation: None, object });
        Ok(Self {
            graph,
            schema,
            subject: Entry { relation, object },
            definition,
            wildcard,
            cache: Cache::default(),
        })
    }

    fn decide(
        &mut self,
        subject: &Subject,
        object: &Object,
        permission: &str,
    ) -> Result<Decision, InvalidCheck> {
        definition(self.schema, object.object_type())?;
        let permission = member(self.schema, object.object_type(), permission)?;
        let is_subject =
            subject.object_type() == object.object_type() && subject.id() == object.id();
        let unknown = if is_subject { UNKNOWN_SUBJECT } else { UNKNOWN_OBJECT };
        let key = self.graph.key(object.object_type(), object.id()).unwrap_or(unknown);
        Ok(self.member(key, permission, MAX_DEPTH))
    }

    /// Whether the subject is this very userset, such as `group:board#member`.
    fn is_subject(&self, object: Key, member: u32) -> bool {
        self.subject == Entry { relation: Some(member), object }
    }

    /// Follows permissions that only rename another one. If the subject has the same type, one of
    /// the names in between may be the subject itself, so each of them is visited.
    fn resolve_alias(&self, id: u32) -> Option<(u32, &'a Member)> {
        let found = self.schema.member(id)?;
        match found.alias.filter(|_| found.definition != self.definition) {
            Some(alias) => Some((alias, self.schema.member(alias)?)),
            None => Some((id, found)),
        }
    }

    /// Decides a relation or permission of an object.
    fn member(&mut self, object: Key, id: u32, depth: u8) -> Decision {
        if depth == 0 {
            return Decision::TooDeep;
        }
        let Some((id, member)) = self.resolve_alias(id) else { return Decision::NotHeld };
        if self.is_subject(object, id) {
            return Decision::Held;
        }
        match &member.kind {
            MemberKind::Relation(_) => self.relation(object, id, depth),
            MemberKind::Permission(expression) => self
                .cached(object, id, depth, |search| search.expression(object, expression, depth)),
        }
    }

    /// Decides a relation: the subject is in it directly, through the wildcard, or through a
    /// userset.
    fn relation(&mut self, object: Key, relation: u32, depth: u8) -> Decision {
        let Some(row) = self.graph.row(object, relation) else { return Decision::NotHeld };
        if row.contains(self.subject)
            || self.wildcard.is_some_and(|wildcard| row.contains(wildcard))
        {
            return Decision::Held;
        }
        if row.usersets().next().is_none() {
            return Decision::NotHeld;
        }
        self.cached(object, relation, depth, |search| {
            union(
                row.usersets().map(|(relation, object)| search.member(object, relation, depth - 1)),
            )
        })
    }

    fn cached(
        &mut self,
        object: Key,
        id: u32,
        depth: u8,
        decide: impl FnOnce(&mut Self) -> Decision,
    ) -> Decision {
        if let Some(decision) = self.cache.get(object, id, depth) {
            return decision;
        }
        let decision = decide(self);
        self.cache.put(object, id, depth, decision);
        decision
    }

    fn expression(&mut self, object: Key, expression: &Expression, depth: u8) -> Decision {
        match expression {
            Expression::Nil => Decision::NotHeld,
            Expression::Member(id) => self.step(object, *id, depth),
            Expression::Arrow { relation, targets } => {
                self.arrow(object, *relation, targets, depth)
            }
            Expression::Union(parts) => {
                union(parts.iter().map(|part| self.expression(object, part, depth)))
            }
            Expression::Intersection(parts) => {
                intersection(parts.iter().map(|part| self.expression(object, part, depth)))
            }
            Expression::Exclusion(parts) => {
                exclusion(parts.iter().map(|part| self.expression(object, part, depth)))
            }
        }
    }

    /// Takes one step. SpiceDB compares with the subject before it counts the step, so this does
    /// too.
    fn step(&mut self, object: Key, id: u32, depth: u8) -> Decision {
        if self.is_subject(object, id) {
            Decision::Held
        } else {
            self.member(object, id, depth - 1)
        }
    }

    fn arrow(&mut self, object: Key, relation: u32, targets: &[(u32, u32)], depth: u8) -> Decision {
        let Some(row) = self.graph.row(object, relation) else { return Decision::NotHeld };
        union(row.iter().map(|entry| match self.arrow_target(entry.object, targets) {
            Some(target) => self.step(entry.object, target, depth),
            None => Decision::NotHeld,
        }))
    }

    /// The relation or permission that an arrow leads to, which depends on the type of the object.
    fn arrow_target(&self, object: Key, targets: &[(u32, u32)]) -> Option<u32> {
        let definition = self.graph.type_of(object)?;
        targets.iter().find(|(of, _)| *of == definition).map(|(_, target)| *target)
    }
}

fn definition(schema: &Schema, name: &str) -> Result<u32, InvalidCheck> {
    schema.definition(name).ok_or_else(|| InvalidCheck::UnknownType(name.to_owned()))
}

fn member(schema: &Schema, object_type: &str, name: &str) -> Result<u32, InvalidCheck> {
    let found = schema.member_of(object_type, name);
    found.ok_or_else(|| InvalidCheck::UnknownPermission(format!("{object_type}#{name}")))
}

/// `a + b`: held if any part is.
fn union(decisions: impl Iterator<Item = Decision>) -> Decision {
    let mut result = Decision::NotHeld;
    for decision in decisions {
        match decision {
            Decision::Held => return Decision::Held,
            Decision::TooDeep => result = Decision::TooDeep,
            Decision::NotHeld => {}
        }
    }
    result
}

/// `a & b`: held if all parts are.
fn intersection(decisions: impl Iterator<Item = Decision>) -> Decision {
    let mut result = Decision::Held;
    for decision in decisions {
        match decision {
            Decision::NotHeld => return Decision::NotHeld,
            Decision::TooDeep => result = Decision::TooDeep,
            Decision::Held => {}
        }
    }
    result
}

/// `a - b - c`: held if the first part is, and no other.
fn exclusion(mut decisions: impl Iterator<Item = Decision>) -> Decision {
    match decisions.next() {
        Some(Decision::Held) => {}
        Some(other) => return other,
        None => return Decision::NotHeld,
    }
    match union(decisions) {
        Decision::Held => Decision::NotHeld,
        Decision::NotHeld => Decision::Held,
        Decision::TooDeep => Decision::TooDeep,
    }
}

#[cfg(test)]
mod tests;
