//! Lowers arrays.

use super::shape::LoweredSchema;
use crate::lower::schema::reading::facts::{All, Facts};
use crate::lower::schema::{Hint, Schemas};
use counterpart_model::{Array, Assertion, Shape, Tuple, Type};

/// Arrays with more items in `prefixItems` become a `Vec` of JSON values instead of a tuple.
const LONGEST: usize = 64;

impl<'a> Schemas<'a> {
    pub(crate) fn array(&mut self, facts: &Facts<'a>, hint: &Hint) -> LoweredSchema {
        let array = &facts.array;
        if array.min.zip(array.max).is_some_and(|(min, max)| min > max) {
            self.reader.report_empty_range(facts, "`minItems` is greater than `maxItems`");
            return LoweredSchema::never();
        }
        let length = array.parts.iter().map(|part| part.prefix.len()).max().unwrap_or_default();
        let length =
            array.max.map_or(length, |max| length.min(usize::try_from(max).unwrap_or(usize::MAX)));
        if length == 0 {
            return self.list(facts, hint);
        }
        if length > LONGEST {
            let sources = facts.sources.clone();
            let assertions =
                sources.into_iter().flat_map(|source| self.assert_own(source)).collect();
            let list = array_of(facts, Type::Json);
            return LoweredSchema { assertions, ..LoweredSchema::ty(list) };
        }
        self.tuple(facts, length, hint)
    }

    fn list(&mut self, facts: &Facts<'a>, hint: &Hint) -> LoweredSchema {
        let items = items_at(facts, usize::MAX);
        if items.iter().any(|node| node.as_bool() == Some(false)) {
            let mut empty = array_of(facts, Type::Json);
            if let Type::Array(array) = &mut empty {
                array.max_items = Some(0);
            }
            return LoweredSchema::ty(empty);
        }
        let mut items = self.lower_all(&items, &hint.then("Item"));
        narrow_float(&mut items);
        LoweredSchema::ty(array_of(facts, items))
    }

    fn tuple(&mut self, facts: &Facts<'a>, length: usize, hint: &Hint) -> LoweredSchema {
        let array = &facts.array;
        let mut prefix = Vec::with_capacity(length);
        for at in 0..length {
            let all = items_at(facts, at);
            if all.iter().any(|node| node.as_bool() == Some(false)) {
                break;
            }
            prefix.push(self.lower_all(&all, &hint.then(&format!("Item{}", at + 1))));
        }
        let rest = items_at(facts, usize::MAX);
        let closed = prefix.len() < length
            || rest.iter().any(|node| node.as_bool() == Some(false))
            || array.max.is_some_and(|max| usize::try_from(max).is_ok_and(|max| max <= length));
        let rest = (!closed).then(|| self.lower_all(&rest, &hint.then("Item")));
        let min = usize::try_from(array.min.unwrap_or_default()).unwrap_or(usize::MAX);
        let mut assertions = Vec::new();
        if min > prefix.len() {
            assertions.push(Assertion::MinItems(array.min.unwrap_or_default()));
        }
        if array.unique {
            assertions.push(Assertion::UniqueItems);
        }
        if !array.unique_by.is_empty() {
            assertions.push(Assertion::UniqueBy(
                array.unique_by.iter().map(|name| (*name).to_owned()).collect(),
            ));
        }
        let required = min.min(prefix.len());
        let max_items = if closed { None } else { array.max };
        let tuple = Tuple { prefix, required, rest, max_items };
        LoweredSchema {
            assertions,
            ..LoweredSchema::shape(Shape::Newtype(Type::Tuple(Box::new(tuple))))
        }
    }
}

/// Reads items with `format: float` as `f32`, since an embedding would otherwise double in size.
fn narrow_float(items: &mut Type) {
    match items {
        Type::Number(number) => number.single = number.is_float,
        Type::Nullable(inner) => narrow_float(inner),
        _ => {}
    }
}

/// The schemas that apply to the item at an index.
fn items_at<'a>(facts: &Facts<'a>, at: usize) -> All<'a> {
    let of_part = |part: &crate::lower::schema::reading::facts::ArrayPart<'a>| {
        if at < part.skip {
            return None;
        }
        part.prefix.get(at).copied().or(part.rest)
    };
    facts.array.parts.iter().filter_map(of_part).collect()
}

fn array_of(facts: &Facts<'_>, items: Type) -> Type {
    Type::Array(Box::new(Array {
        items,
        min_items: facts.array.min.filter(|min| *min > 0),
        max_items: facts.array.max,
        unique: facts.array.unique,
        unique_by: facts.array.unique_by.iter().map(|name| (*name).to_owned()).collect(),
    }))
}
