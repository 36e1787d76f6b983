//! Decoding the properties of an object by name.

use crate::error_text;
use crate::pin::Pin;
use crate::value::Value;
use crate::violation::ViolationKind;
use std::borrow::Cow;
use std::collections::{BTreeMap, HashMap, HashSet};

/// The number of properties above which an index replaces the linear search.
const MAX_SEARCHED: usize = 32;

/// The properties of an object. Reading them in the order of the text needs no search.
pub struct Members<'t> {
    pub(crate) object: Value<'t>,
    /// The key after the one that was read last.
    next: u32,
    /// The node after the object; 0 if the value is not an object.
    end: u32,
    taken: Taken,
    /// The index of `next` among the keys, once a property was read out of order.
    jumped: Option<usize>,
    faults: u32,
    index: Option<HashMap<Cow<'t, str>, (u32, usize)>>,
}

/// The keys that were read, by index.
#[derive(Default)]
struct Taken {
    /// The number of keys that were read in order from the start.
    in_order: usize,
    /// The other keys that were read, and their number.
    others: usize,
    early: u64,
    late: HashSet<usize>,
}

impl Taken {
    fn insert(&mut self, ordinal: usize) {
        if self.contains(ordinal) {
            return;
        }
        self.others += 1;
        if ordinal < 64 {
            self.early |= 1 << ordinal;
        } else {
            self.late.insert(ordinal);
        }
    }
    fn contains(&self, ordinal: usize) -> bool {
        let is_other = if ordinal < 64 { self.early >> ordinal & 1 == 1 } else { self.late.contains(&ordinal) };
        ordinal < self.in_order || is_other
    }
    fn count(&self) -> usize {
        self.in_order + self.others
    }
}

impl<'t> Value<'t> {
    /// Starts decoding an object.
    pub fn object(self) -> Members<'t> {
        let faults = self.tape.notes.faults();
        let (next, end) = match self.byte() {
            b'{' => (self.node + 1, self.tape.end(self.node)),
            _ => (0, 0),
        };
        if end == 0 {
            let _: Option<()> = self.shape(&error_text::OBJECT);
        }
        let (taken, jumped) = (Taken::default(), None);
        let mut members = Members { object: self, next, end, taken, jumped, faults, index: None };
        if let Some((node, name)) = self.tape.set_aside.get()
            && node == self.node
        {
            members.find(name);
        }
        members
    }
}

impl<'t> Members<'t> {
    /// A property, if it is present.
    pub fn find(&mut self, name: &'static str) -> Option<Value<'t>> {
        let tape = self.object.tape;
        if tape.notes.has_failed(self.faults) {
            return None;
        }
        let key = self.next;
        let (found, after) = if key < self.end { tape.member_at(key, name) } else { (false, key) };
        if !found || self.jumped.is_some() {
            return self.find_elsewhere(name, found);
        }
        self.next = after;
        self.taken.in_order += 1;
        Some(self.object.at(key + 1))
    }

    /// A property that is not at the expected position.
    #[inline(never)]
    fn find_elsewhere(&mut self, name: &'static str, found: bool) -> Option<Value<'t>> {
        let (key, ordinal) = match self.jumped {
            Some(ordinal) if found => (self.next, ordinal),
            None if self.next >= self.end => return None,
            _ => self.search(name)?,
        };
        self.taken.insert(ordinal);
        (self.next, self.jumped) = (self.object.tape.after(key + 1), Some(ordinal + 1));
        Some(self.object.at(key + 1))
    }

    /// Searches a key: linearly in small objects, with an index in large ones.
    #[inline(never)]
    fn search(&mut self, name: &str) -> Option<(u32, usize)> {
        if self.index.is_none() {
            for (ordinal, key) in self.keys().enumerate() {
                if self.object.tape.key_is(key, name) {
                    return Some((key, ordinal));
                }
                if ordinal == MAX_SEARCHED {
                    self.index = Some(self.make_index());
                    break;
                }
            }
        }
        self.index.as_ref()?.get(name).copied()
    }

    #[cold]
    fn make_index(&self) -> HashMap<Cow<'t, str>, (u32, usize)> {
        let mut index = HashMap::new();
        for (ordinal, key) in self.keys().enumerate() {
            index.entry(self.object.tape.str(key)).or_insert((key, ordinal));
        }
        index
    }

    fn keys(&self) -> impl Iterator<Item = u32> + use<'t> {
        let (tape, node) = (self.object.tape, self.object.node);
        tape.keys(node).take_while({
            let end = self.end;
            move |_| end != 0
        })
    }

    /// A property. Records a violation if it is missing.
    pub fn require(&mut self, name: &'static str) -> Option<Value<'t>> {
        let found = self.find(name);
        if found.is_none() && self.end != 0 {
            self.object.note(ViolationKind::Constraint, Some(name), &error_text::REQUIRED);
        }
        found
    }

    /// A required property that may be null, unless it is. A tolerant client reads a missing one as null.
    pub(crate) fn require_unless_null(&mut self, name: &'static str) -> Option<Value<'t>> {
        let found = self.find(name);
        if found.is_none() && self.end != 0 && !self.object.tolerates() {
            self.object.note(ViolationKind::Constraint, Some(name), &error_text::REQUIRED);
        }
        found.filter(|value| !value.is_null())
    }

    /// Checks a constant property. Returns `false` if decoding can stop.
    pub fn pinned(&mut self, name: &'static str, pin: impl Into<Pin>) -> bool {
        let pinned = self.require(name).is_some_and(|value| pin.into().holds(value));
        pinned || !self.object.tape.notes.is_quiet()
    }

    /// Ends an object that allows undeclared properties.
    pub fn open(&self) -> bool {
        self.ends(true)
    }
    /// Ends an object that allows no undeclared properties.
    pub fn closed(&self) -> bool {
        self.ends(false)
    }
    /// If every property was read in order, there is nothing left to check.
    fn ends(&self, open: bool) -> bool {
        if (self.jumped.is_some() || self.next != self.end) && self.keys().count() != self.taken.count() {
            self.look_over(open || self.object.is_tolerant());
        }
        self.object.tape.notes.faults() == self.faults
    }

    /// Checks the number of properties.
    pub fn count(&self, min: usize, max: usize) {
        if self.end != 0 && !(min..=max).contains(&self.keys().count()) {
            self.object.tolerates_or_notes(&error_text::properties(min, max));
        }
    }

    /// Records undeclared properties of closed objects, and duplicate names.
    #[cold]
    fn look_over(&self, open: bool) {
        let tape = self.object.tape;
        let mut seen: HashSet<_> = self.those(true).map(|key| tape.str(key)).collect();
        for key in self.those(false) {
            tape.notes.count_undeclared(tape.after(key + 1) - key);
            let known = open || seen.contains(&tape.str(key));
            let first = seen.insert(tape.str(key));
            if !known || !first {
                let message = if known { error_text::REPEATED } else { error_text::UNDECLARED };
                let _: Option<()> = self.object.at(key + 1).shape(&message);
            }
        }
    }

    /// The keys that were read, or those that were not.
    fn those(&self, read: bool) -> impl Iterator<Item = u32> {
        self.keys().enumerate().filter(move |(ordinal, _)| self.taken.contains(*ordinal) == read).map(|(_, key)| key)
    }

    /// All undeclared properties, decoded by `read`.
    pub fn rest_with<T>(&mut self, read: fn(Value<'t>) -> Option<T>) -> BTreeMap<String, T> {
        let tape = self.object.tape;
        let mut rest = BTreeMap::new();
        let mut seen: HashSet<_> = self.those(true).map(|key| tape.str(key)).collect();
        for key in self.those(false) {
            tape.notes.count_undeclared(1);
            let (name, value) = (tape.str(key), self.object.at(key + 1));
            if !seen.insert(name.clone()) {
                let _: Option<()> = value.shape(&error_text::REPEATED);
                continue;
            }
            let _excuse = value.excuse_null();
            if let Some(value) = read(value) {
                rest.insert(name.into_owned(), value);
            }
        }
        self.finish();
        rest
    }

    /// Marks every property as read.
    fn finish(&mut self) {
        (self.jumped, self.next) = (None, self.end);
    }
}

#[cfg(test)]
mod tests {
    use crate::value::Value;

    const NAMES: [&str; 6] = ["a", "b", "unresolvedFields", "d", "environment", "f"];

    /// The pointers of the violations when names are read in this order, after some undeclared properties.
    fn wrong(asked: &[&'static str], others: usize, text: &str) -> Vec<String> {
        let mut members: Vec<String> = (0..others).map(|n| format!(r#""other-{n}":0"#)).collect();
        members.push(text.to_owned());
        let text = format!("{{{}}}", members.join(","));
        let tape = crate::tape::Tape::new(text.as_bytes()).expect("it is JSON");
        let object = &mut Value::root(&tape).object();
        let known: Vec<String> = (0..others).map(|n| format!("other-{n}")).collect();
        for name in known.into_iter().rev() {
            assert!(object.find(name.leak()).is_some());
        }
        for name in asked {
            object.require(name);
        }
        object.closed();
        tape.finish(Some(())).err().map_or_else(Vec::new, |invalid| {
            invalid.violations().iter().map(|violation| violation.pointer.clone()).collect()
        })
    }

    #[test]
    fn the_order_of_asking_changes_nothing() {
        let reversed: Vec<_> = NAMES.into_iter().rev().collect();
        let turned = ["d", "environment", "f", "a", "b", "unresolvedFields"];
        let all = r#""a":1,"b":{"x":[]},"unresolvedFields":[[]],"d":"","environment":null,"f":0"#;
        for asked in [&NAMES[..], &reversed, &turned] {
            for others in [0, 1, 40, 63, 70] {
                let check =
                    |text: &str, expected: &[&str]| assert_eq!(wrong(asked, others, text), expected, "{others} {text}");
                check(all, &[]);
                check(&format!(r#"{all},"b":2"#), &["/b"]);
                check(&format!(r#""else":{{}},{all}"#), &["/else"]);
                check(&all.replace(r#""d":"","#, ""), &["/d"]);
                check(&all.replace(r#""d""#, r#""\u0064""#), &[]);
                check(&all.replace(r#""d""#, r#""\u0064":1,"d""#), &["/d"]);
            }
        }
    }
}
