//! Assigns a number to each object that a relationship refers to. Checks then compare numbers
//! instead of strings.

use std::collections::HashMap;
use std::sync::Arc;

use super::Entry;
use super::row::Row;

/// The number of an object.
pub(crate) type Key = u32;

/// The largest number that is assigned. Checks use numbers above it for objects that are in no
/// relationship.
pub(crate) const LARGEST: Key = u32::MAX - 16;

#[derive(Debug, Clone)]
pub(super) struct Objects {
    /// Keys by id, one map per type.
    keys: Vec<HashMap<Arc<str>, Key>>,
    all: Vec<StoredObject>,
    /// Numbers of removed objects, to be assigned again.
    free: Vec<Key>,
}

#[derive(Debug, Clone)]
struct StoredObject {
    definition: u32,
    id: Arc<str>,
    /// Number of relationships that refer to this object, as object or as subject. At zero the
    /// object is removed.
    references: u32,
    /// Subjects by relation. A type has few relations, so a list is enough.
    rows: Vec<(u32, Row)>,
}

impl Objects {
    pub(super) fn new(types: usize) -> Self {
        Self { keys: vec![HashMap::new(); types], all: Vec::new(), free: Vec::new() }
    }

    pub(super) fn key(&self, definition: u32, id: &str) -> Option<Key> {
        self.keys.get(definition as usize)?.get(id).copied()
    }

    /// Counts a new reference to an object, and adds the object if this is the first. Returns
    /// `None` if the type is unknown or no number is left.
    pub(super) fn add_reference(&mut self, definition: u32, id: &str) -> Option<Key> {
        let keys = self.keys.get_mut(definition as usize)?;
        if let Some(key) = keys.get(id) {
            let stored = self.all.get_mut(*key as usize)?;
            stored.references += 1;
            return Some(*key);
        }
        let id: Arc<str> = id.into();
        let stored =
            StoredObject { definition, id: Arc::clone(&id), references: 1, rows: Vec::new() };
        let key = self
            .free
            .pop()
            .or_else(|| Key::try_from(self.all.len()).ok().filter(|key| *key <= LARGEST))?;
        keys.insert(id, key);
        match self.all.get_mut(key as usize) {
            Some(free) => *free = stored,
            None => self.all.push(stored),
        }
        Some(key)
    }

    /// The type and id of an object.
    pub(super) fn get(&self, key: Key) -> Option<(u32, &str)> {
        self.all
            .get(key as usize)
            .filter(|stored| stored.references > 0)
            .map(|stored| (stored.definition, &*stored.id))
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = Key> {
        (0..).zip(&self.all).filter(|(_, stored)| stored.references > 0).map(|(key, _)| key)
    }

    pub(super) fn rows(&self, key: Key) -> &[(u32, Row)] {
        self.all.get(key as usize).map_or(&[], |stored| &stored.rows)
    }

    /// Adds a subject to a relation of an object.
    pub(super) fn insert(&mut self, key: Key, relation: u32, entry: Entry) {
        let Some(stored) = self.all.get_mut(key as usize) else { return };
        if let Some((_, row)) = stored.rows.iter_mut().find(|(own, _)| *own == relation) {
            return row.insert(entry);
        }
        let mut row = Row::new();
        row.insert(entry);
        stored.rows.reserve_exact(1);
        stored.rows.push((relation, row));
    }

    pub(super) fn remove(&mut self, key: Key, relation: u32, entry: Entry) {
        let Some(stored) = self.all.get_mut(key as usize) else { return };
        stored
            .rows
            .iter_mut()
            .filter(|(own, _)| *own == relation)
            .for_each(|(_, row)| row.remove(entry));
        stored.rows.retain(|(_, row)| !row.is_empty());
    }

    pub(super) fn take_rows(&mut self, key: Key) -> Vec<(u32, Row)> {
        self.all.get_mut(key as usize).map_or_default(|stored| std::mem::take(&mut stored.rows))
    }

    /// Removes a reference. The last one removes the object, so that its number can be assigned
    /// again.
    pub(super) fn remove_reference(&mut self, key: Key) {
        let Some(stored) = self.all.get_mut(key as usize) else { return };
        stored.references = stored.references.saturating_sub(1);
        if stored.references > 0 {
            return;
        }
        let id = std::mem::replace(&mut stored.id, "".into());
        if let Some(keys) = self.keys.get_mut(stored.definition as usize) {
            keys.remove(&id);
        }
        self.free.push(key);
    }
}
