//! Inserts `Box` into recursive types, and into types that contain large ones.

use super::walk::{by_value, insert_boxes as insert, type_by_value};
use counterpart_model::graph::{circles, contained_first};
use counterpart_model::{Shape, Type, TypeId, Types};

/// In larger cycles, every reference is boxed, since choosing the best one takes quadratic time.
const LARGEST: usize = 1_000;

/// Breaks all cycles of types that contain each other by value.
///
/// In each cycle, one type is chosen, preferably a union, and boxed wherever the cycle contains it.
/// This is repeated for the remaining cycles. A type is therefore boxed in all places or in none,
/// and few types are boxed.
pub(super) fn insert_boxes(types: &mut Types) {
    let edges = edges(types);
    let all: Vec<usize> = (0..edges.len()).collect();
    let mut waiting = circles(&all, &edges);
    while let Some(circle) = waiting.pop() {
        if circle.len() > LARGEST {
            for node in &circle {
                put_boxes(types, *node, |found| circle.binary_search(&(found.0 as usize)).is_ok());
            }
            continue;
        }
        let Some(head) = head(types, &circle) else { continue };
        for node in &circle {
            if edges.get(*node).is_some_and(|edges| edges.contains(&head)) {
                put_boxes(types, *node, |found| found == id(head));
            }
        }
        let rest: Vec<usize> = circle.into_iter().filter(|node| *node != head).collect();
        waiting.extend(circles(&rest, &edges));
    }
}

/// A type that contains more values than this, without boxes and heap memory, is boxed wherever
/// another type contains it.
///
/// A value is a string or a number, 8 to 24 bytes. Without this limit, types of large APIs grow to
/// hundreds of kilobytes, and decoding a few that are nested exceeds the stack of a thread.
const MOST_VALUES: usize = 32;

/// Boxes large types. There must be no cycles left.
pub(super) fn box_large_types(types: &mut Types) {
    let edges = edges(types);
    let mut values = vec![0; edges.len()];
    for node in contained_first(&edges) {
        let count = count_values(types, id(node), &values);
        if let Some(value) = values.get_mut(node) {
            *value = count;
        }
    }
    for (node, inner) in edges.iter().enumerate() {
        if inner.iter().any(|inner| is_large(&values, id(*inner))) {
            put_boxes(types, node, |found| is_large(&values, found));
        }
    }
}

fn is_large(values: &[usize], id: TypeId) -> bool {
    values.get(id.0 as usize).is_some_and(|count| *count > MOST_VALUES)
}

/// The values that a type contains, given those of the types inside it. A union is as large as its
/// largest variant.
fn count_values(types: &Types, id: TypeId, values: &[usize]) -> usize {
    let shape = &types.get(id).shape;
    let counts = shape.parts().into_iter().map(|ty| {
        let mut inner = None;
        type_by_value(ty, &mut |id| {
            *inner.get_or_insert(0) += values_inside(types.original(id), values);
        });
        inner.unwrap_or(1)
    });
    match shape {
        Shape::Tagged(_) | Shape::Untagged(_) => counts.max().unwrap_or(0),
        Shape::Enum(_) => 1,
        _ => counts.sum(),
    }
}

fn values_inside(id: TypeId, values: &[usize]) -> usize {
    if is_large(values, id) { 1 } else { values.get(id.0 as usize).copied().unwrap_or(0) }
}

fn id(node: usize) -> TypeId {
    TypeId(u32::try_from(node).unwrap_or(u32::MAX))
}

/// For each type, the types that it contains by value, with aliases resolved.
fn edges(types: &Types) -> Vec<Vec<usize>> {
    let of = |shape: &Shape| {
        let mut held = Vec::new();
        by_value(shape, &mut |id| held.push(types.original(id).0 as usize));
        held.sort_unstable();
        held.dedup();
        held
    };
    types
        .iter()
        .map(|(_, definition)| match &definition.shape {
            Shape::Alias(_) => Vec::new(),
            shape => of(shape),
        })
        .collect()
}

fn head(types: &Types, circle: &[usize]) -> Option<usize> {
    let is_union = |node: &&usize| {
        matches!(types.get(id(**node)).shape, Shape::Tagged(_) | Shape::Untagged(_))
    };
    circle.iter().find(is_union).or_else(|| circle.first()).copied()
}

fn put_boxes(types: &mut Types, node: usize, is_boxed: impl Fn(TypeId) -> bool) {
    let mut shape = std::mem::replace(&mut types.get_mut(id(node)).shape, Shape::Alias(Type::Json));
    // The placeholder is not visible to `original`, since this type is not an alias.
    insert(&mut shape, &|found| is_boxed(types.original(found)));
    types.get_mut(id(node)).shape = shape;
}
