//! Completes the types after all schemas are lowered.

// How the files fit together:
//
// This file runs the passes in this order, and `walk.rs` has the functions with which they visit
// nested types.
//
// 1. `circles.rs` replaces a schema that only refers to itself with any JSON value, and turns
//    recursive or very deep aliases into newtypes.
// 2. `boxes.rs` adds `Box` to recursive and large types.
// 3. `direction.rs` marks the types that requests and responses use, and applies `readOnly` and
//    `writeOnly`.
// 4. `finite.rs` reports types with no finite value, such as an object that requires itself.

mod boxes;
mod circles;
mod direction;
mod finite;
mod walk;

use super::Schemas;

pub(super) fn finish(schemas: &mut Schemas<'_>) {
    circles::break_circles(schemas);
    circles::break_recursive_aliases(&mut schemas.types);
    circles::break_long_chains(&mut schemas.types);
    boxes::insert_boxes(&mut schemas.types);
    boxes::box_large_types(&mut schemas.types);
    direction::spread(&mut schemas.types, &schemas.roots);
    direction::weaken(&mut schemas.types);
    direction::keep_selecting_properties(&mut schemas.types);
    if schemas.reader.has_server {
        schemas.types.omit_read_only();
    }
    finite::report(schemas);
}
