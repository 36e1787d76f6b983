//! All relationships, indexed by object.

use std::sync::Arc;

use crate::object::{Object, Subject};
use crate::relationship::Relationship;
use crate::schema::{InvalidRelationship, Schema};

mod objects;
mod row;

use objects::Objects;
pub(crate) use objects::{Key, LARGEST};
pub(crate) use row::{Entry, Row};

/// The relationships of one schema.
///
/// Each name is stored once, and a relationship takes some tens of bytes. To check and write from
/// several tasks, wrap the graph in a [`SharedGraph`](crate::SharedGraph).
#[derive(Debug, Clone)]
pub struct Graph {
    schema: Arc<Schema>,
    objects: Objects,
    len: usize,
}

impl Graph {
    /// Creates a graph without relationships.
    #[must_use]
    pub fn new(schema: Arc<Schema>) -> Self {
        let objects = Objects::new(schema.types());
        Self { schema, objects, len: 0 }
    }

    #[must_use]
    pub fn schema(&self) -> &Arc<Schema> {
        &self.schema
    }

    /// Number of relationships.
    #[must_use]
    pub fn len(&self) -> usize {
        self.len
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Adds a relationship, and returns whether it is new.
    pub fn touch(&mut self, relationship: &Relationship) -> Result<bool, InvalidRelationship> {
        self.schema.validate(relationship)?;
        let object = relationship.object();
        let subject = relationship.subject();
        let relation = self.schema.relation_of(object, relationship.relation())?;
        if self.find(relation, object, subject).is_some() {
            return Ok(false);
        }
        let key = self.add_reference(object.object_type(), object.id())?;
        let entry = Entry {
            relation: self.relation_of(subject),
            object: self.add_reference(subject.object_type(), subject.id())?,
        };
        self.objects.insert(key, relation, entry);
        self.len += 1;
        Ok(true)
    }

    /// Deletes a relationship, and returns whether it existed.
    pub fn delete(&mut self, relationship: &Relationship) -> bool {
        let object = relationship.object();
        let Ok(relation) = self.schema.relation_of(object, relationship.relation()) else {
            return false;
        };
        let Some((key, entry)) = self.find(relation, object, relationship.subject()) else {
            return false;
        };
        self.objects.remove(key, relation, entry);
        self.objects.remove_reference(key);
        self.objects.remove_reference(entry.object);
        self.len -= 1;
        true
    }

    /// Deletes all relationships of an object, and returns their number. Relationships in which it
    /// is the subject are kept.
    pub fn delete_object(&mut self, object: &Object) -> usize {
        let Some(key) = self.key(object.object_type(), object.id()) else { return 0 };
        let mut removed = 0;
        for (_, row) in self.objects.take_rows(key) {
            for entry in row.iter() {
                self.objects.remove_reference(key);
                self.objects.remove_reference(entry.object);
                removed += 1;
            }
        }
        self.len -= removed;
        removed
    }

    #[must_use]
    pub fn contains(&self, relationship: &Relationship) -> bool {
        let object = relationship.object();
        let relation = self.schema.relation_of(object, relationship.relation());
        relation.is_ok_and(|relation| self.find(relation, object, relationship.subject()).is_some())
    }

    /// All relationships, sorted by object, relation and subject.
    #[must_use]
    pub fn relationships(&self) -> Vec<Relationship> {
        let mut all: Vec<Relationship> =
            self.objects.keys().flat_map(|key| self.relationships_of(key)).collect();
        all.sort_unstable();
        all
    }

    fn relationships_of(&self, key: Key) -> impl Iterator<Item = Relationship> {
        let rows = self.objects.rows(key).iter();
        rows.flat_map(move |(relation, row)| {
            row.iter().filter_map(move |entry| self.to_relationship(key, *relation, entry))
        })
    }

    /// Converts a stored relationship back. Only valid ones are stored, so `None` does not occur.
    pub(crate) fn to_relationship(
        &self,
        object: Key,
        relation: u32,
        entry: Entry,
    ) -> Option<Relationship> {
        let relation = &self.schema.member(relation)?.name;
        Relationship::new(self.object(object)?, relation, self.subject(entry)?).ok()
    }

    pub(crate) fn object(&self, key: Key) -> Option<Object> {
        let (definition, id) = self.objects.get(key)?;
        Object::new(self.schema.type_name(definition), id).ok()
    }

    fn subject(&self, entry: Entry) -> Option<Subject> {
        let (definition, id) = self.objects.get(entry.object)?;
        if id == "*" {
            return Subject::wildcard(self.schema.type_name(definition)).ok();
        }
        let object = self.object(entry.object)?;
        match entry.relation {
            None => Some(object.into()),
            Some(relation) => Subject::userset(&object, &self.schema.member(relation)?.name).ok(),
        }
    }

    fn find(&self, relation: u32, object: &Object, subject: &Subject) -> Option<(Key, Entry)> {
        let key = self.key(object.object_type(), object.id())?;
        let object = self.key(subject.object_type(), subject.id())?;
        let entry = Entry { relation: self.relation_of(subject), object };
        self.row(key, relation)?.contains(entry).then_some((key, entry))
    }

    fn relation_of(&self, subject: &Subject) -> Option<u32> {
        subject
            .relation()
            .and_then(|relation| self.schema.member_of(subject.object_type(), relation))
    }

    /// The key of an object, with a new reference to it.
    fn add_reference(&mut self, object_type: &str, id: &str) -> Result<Key, InvalidRelationship> {
        let definition = self.schema.definition(object_type);
        let key = definition.and_then(|definition| self.objects.add_reference(definition, id));
        key.ok_or(InvalidRelationship::TooManyObjects)
    }

    /// The key of an object, if it is in any relationship.
    pub(crate) fn key(&self, object_type: &str, id: &str) -> Option<Key> {
        self.objects.key(self.schema.definition(object_type)?, id)
    }

    pub(crate) fn type_of(&self, key: Key) -> Option<u32> {
        self.objects.get(key).map(|(definition, _)| definition)
    }

    /// The subjects in a relation to an object, if there are any.
    pub(crate) fn row(&self, key: Key, relation: u32) -> Option<&Row> {
        self.objects.rows(key).iter().find(|(own, _)| *own == relation).map(|(_, row)| row)
    }

    /// The key of the wildcard of a type, if any relationship has it.
    pub(crate) fn wildcard(&self, definition: u32) -> Option<Key> {
        self.objects.key(definition, "*")
    }
}

#[cfg(test)]
mod tests;
