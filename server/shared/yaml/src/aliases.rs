//! Anchors, aliases and merge keys.

use std::collections::{BTreeMap, BTreeSet};

use crate::reader::MAX_DEPTH;
use crate::{Entry, Node, Position, Problem, Value};

pub(crate) const MERGE_KEY: &str = "<<";

/// The bytes that the aliases of a document can repeat.
const MAX_REPEATED: usize = 8 << 20;

/// The bytes that are kept for anchors. Nested anchors each have a copy of the inner value.
const MAX_REMEMBERED: usize = 4 * MAX_REPEATED;

/// About the memory that a value needs without its text.
const VALUE_BYTES: usize = 64;

#[derive(Default)]
pub(crate) struct Anchors {
    /// `None` for values that are too large to be repeated.
    values: BTreeMap<usize, Option<(Value, Size)>>,
    remembered: usize,
    repeated: usize,
}

#[derive(Clone, Copy)]
struct Size {
    bytes: usize,
    depth: usize,
}

impl Anchors {
    pub(crate) fn remember(&mut self, anchor: usize, node: &Node) {
        let size = measure(&node.value);
        let fits = size.bytes <= MAX_REPEATED && self.remembered + size.bytes <= MAX_REMEMBERED;
        self.remembered += if fits { size.bytes } else { 0 };
        self.values.insert(anchor, fits.then(|| (node.value.clone(), size)));
    }

    /// The value of an alias that is inside of `depth` lists and mappings.
    ///
    /// # Errors
    ///
    /// The problem, unless it was returned for an earlier alias.
    pub(crate) fn repeat(
        &mut self,
        anchor: Option<usize>,
        depth: usize,
    ) -> Result<Value, Option<&'static str>> {
        if self.repeated > MAX_REPEATED {
            return Err(None);
        }
        let anchor = anchor.ok_or("this alias refers to an anchor that isn't defined yet")?;
        let known = self.values.get(&anchor).ok_or("an alias cannot be inside its own anchor")?;
        self.repeated += known.as_ref().map_or(MAX_REPEATED + 1, |(_, size)| size.bytes);
        match known {
            Some((_, size)) if depth + size.depth > MAX_DEPTH => {
                Err(Some("the alias nests values more than 64 levels deep"))
            }
            Some((value, _)) if self.repeated <= MAX_REPEATED => Ok(value.clone()),
            _ => Err(Some("the aliases expand to more than 8 MiB")),
        }
    }
}

/// Replaces the merge key at a position by the entries of its mappings. Own entries win, and then
/// earlier mappings.
pub(crate) fn merge(entries: &mut Vec<Entry>, key: Position) -> Result<(), Problem> {
    let Some(index) = entries.iter().position(|entry| entry.at == key) else { return Ok(()) };
    let merged = entries.remove(index).node;
    let sources = if let Value::List(items) = merged.value { items } else { vec![merged] };
    let mut names: BTreeSet<String> = entries.iter().map(|entry| entry.name.clone()).collect();
    for source in sources {
        let Value::Map(inherited) = source.value else {
            return Err(Problem::error(source.at, "`<<` needs a mapping or a list of mappings"));
        };
        entries.extend(inherited.into_iter().filter(|entry| names.insert(entry.name.clone())));
    }
    Ok(())
}

fn measure(value: &Value) -> Size {
    let empty = Size { bytes: VALUE_BYTES, depth: 1 };
    let add = |outer: Size, name: &str, node: &Node| {
        let inner = measure(&node.value);
        Size {
            bytes: outer.bytes + name.len() + inner.bytes,
            depth: outer.depth.max(inner.depth + 1),
        }
    };
    match value {
        Value::List(items) => items.iter().fold(empty, |size, item| add(size, "", item)),
        Value::Map(entries) => {
            entries.iter().fold(empty, |size, entry| add(size, &entry.name, &entry.node))
        }
        Value::Text(text) => Size { bytes: VALUE_BYTES + text.len(), depth: 0 },
        Value::Null | Value::Flag(_) | Value::Number(_) => Size { bytes: VALUE_BYTES, depth: 0 },
    }
}
