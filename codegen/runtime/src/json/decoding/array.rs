//! Decoding arrays and tuples.

use crate::json::{Decode, Value, ViolationKind, error_text};

/// The rule for duplicate items.
#[derive(Debug, Clone, Copy)]
pub enum Unique {
    /// Duplicates are allowed.
    Nothing,
    /// No two items are equal.
    Items,
    /// No two items have equal values for all these properties.
    By(&'static [&'static str]),
}

/// The constraints of an array.
#[derive(Debug, Clone, Copy)]
pub struct Items {
    /// The minimum number of items.
    pub min: usize,
    /// The maximum number of items.
    pub max: usize,
    /// The rule for duplicate items.
    pub unique: Unique,
}

impl Items {
    /// No constraints.
    pub const ANY: Self = Self { min: 0, max: usize::MAX, unique: Unique::Nothing };
}

impl<'t> Value<'t> {
    /// An array of a named type, with limits for its length.
    pub fn items<T: Decode>(self, min: usize, max: usize) -> Option<Vec<T>> {
        self.array(min, max, T::decode)
    }

    /// An array of a named type, with constraints.
    pub fn items_where<T: Decode>(self, items: &Items) -> Option<Vec<T>> {
        self.array_where(items, T::decode)
    }

    /// An array whose items `read` decodes, with limits for its length.
    #[inline]
    pub fn array<T>(self, min: usize, max: usize, read: fn(Self) -> Option<T>) -> Option<Vec<T>> {
        let count = self.counted(min, max)?;
        // A small text can contain many items of a large type, so the capacity is bounded by the
        // length of the text.
        let affordable = || 8 * self.tape.raw_len(self.node) / size_of::<T>().max(1);
        let capacity = if count <= 4 { count } else { count.min(affordable().max(4)) };
        self.spend_memory(capacity * size_of::<T>())?;
        let mut items = Vec::with_capacity(capacity);

        let mut node = self.node + 1;
        for _ in 0..count {
            // Between `read` and `push`, this step would cost each item a further copy, which is up
            // to 1.2 % of the instructions for the bodies of public documents.
            if items.len() == items.capacity() {
                let more = items.len().min(count - items.len());
                self.reserve(&mut items, more)?;
            }
            if let Some(item) = read(self.at(node)) {
                items.push(item);
            }
            node = self.tape.after(node);
        }
        Some(items)
    }

    /// An array whose items `read` decodes, with constraints.
    pub fn array_where<T>(self, items: &Items, read: fn(Self) -> Option<T>) -> Option<Vec<T>> {
        let read = self.array(items.min, items.max, read)?;
        let unique = match items.unique {
            Unique::Nothing => true,
            // A tolerated `null` has no items to compare. The length spares other arrays the look
            // at their text.
            _ if read.is_empty() && self.is_null() => true,
            Unique::Items => self.is_unique(),
            Unique::By(members) => self.is_unique_by(members),
        };
        if unique { Some(read) } else { None }
    }

    /// The length of an array; `None` if the value is not an array or is too long.
    #[inline]
    fn counted(self, min: usize, max: usize) -> Option<usize> {
        if self.byte() != b'[' {
            return if self.is_tolerated_null() { Some(0) } else { self.shape(&error_text::ARRAY) };
        }
        let count = self.tape.elements(self.node).count();
        ((min..=max).contains(&count) || self.reads_despite_length(count, min, max))
            .then_some(count)
    }

    #[cold]
    fn reads_despite_length(self, count: usize, min: usize, max: usize) -> bool {
        self.tolerates_or_notes(&error_text::items(min, max)) || count <= max
    }

    /// Starts decoding a tuple.
    pub fn tuple(self) -> Positions<'t> {
        let faults = self.tape.notes.faults();
        let (next, end) = match self.byte() {
            b'[' if !self.tape.limits.has_stack() => self.give_up().unwrap_or((0, 0)),
            b'[' => (self.node + 1, self.tape.end(self.node)),
            _ => (0, 0),
        };
        if end == 0 {
            let _: Option<()> = self.shape(&error_text::ARRAY);
        }
        Positions { array: self, next, end, index: 0, faults }
    }
}

/// The items of a tuple, read one after the other.
pub struct Positions<'t> {
    array: Value<'t>,
    next: u32,
    end: u32,
    index: usize,
    faults: u32,
}

impl<'t> Positions<'t> {
    /// The next item, if there is one.
    pub fn optional(&mut self) -> Option<Value<'t>> {
        let found = (self.next < self.end).then(|| self.array.at(self.next))?;
        (self.next, self.index) = (self.array.tape.after(self.next), self.index + 1);
        Some(found)
    }

    /// The next item. Records a violation if it is missing.
    pub fn required(&mut self) -> Option<Value<'t>> {
        let found = self.optional();
        if found.is_none() && self.end != 0 {
            let member = self.index.to_string();
            self.index += 1;
            self.array.note(ViolationKind::Constraint, Some(&member), &error_text::REQUIRED);
        }
        found
    }

    /// All remaining items, decoded by `read`.
    pub fn rest_with<T>(&mut self, read: fn(Value<'t>) -> Option<T>) -> Vec<T> {
        let mut rest = Vec::new();
        while let Some(value) = self.optional() {
            let Some(item) = read(value) else { continue };
            let more = rest.len().max(1);
            if rest.len() < rest.capacity() || value.reserve(&mut rest, more).is_some() {
                rest.push(item);
            }
        }
        rest
    }

    /// All remaining items of a named type.
    pub fn rest<T: Decode>(&mut self) -> Vec<T> {
        self.rest_with(T::decode)
    }

    /// Ends a tuple that allows additional items.
    pub fn open(&self) -> bool {
        self.array.tape.notes.faults() == self.faults
    }

    /// Ends a tuple that allows no additional items.
    pub fn closed(&self) -> bool {
        if self.next < self.end {
            self.array.tolerates_or_notes(&error_text::items(0, self.index));
        }
        self.open()
    }
}
