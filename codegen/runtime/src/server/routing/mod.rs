//! Finds the operation of a request.
//!
//! `route.rs` matches a path against the tables of generated code, and `spanning.rs` does so for
//! parameters with slashes. `base_paths.rs` removes a prefix before that, and `captures.rs` has the
//! values that they find. `router.rs`, `layers.rs` and `shortcut.rs` connect the service to axum,
//! and `entrance.rs` and `nesting.rs` reject paths that the two would route differently.
//! `traversal.rs` rejects values such as `../a`.

pub(super) mod base_paths;
pub(super) mod captures;
pub(super) mod entrance;
pub(super) mod layers;
pub(super) mod nesting;
pub(super) mod route;
pub(super) mod router;
#[cfg(feature = "serve")]
pub(super) mod shortcut;
pub(super) mod spanning;
pub(super) mod traversal;
