//! Completes the types after all schemas are lowered.

mod boxes;
mod circles;
mod direction;
mod finite;
mod walk;

pub(super) use walk::children;

use super::Schemas;

pub(super) fn finish(schemas: &mut Schemas<'_>) {
    circles::break_circles(schemas);
    circles::break_recursive_aliases(&mut schemas.types);
    circles::break_long_chains(&mut schemas.types);
    boxes::insert_boxes(&mut schemas.types);
    boxes::box_large_types(&mut schemas.types);
    direction::spread(&mut schemas.types, &schemas.roots);
    direction::weaken(&mut schemas.types);
    finite::report(schemas);
}
