//! The keywords of JSON Schema that restrict values without changing their Rust type.
//!
//! Generated code states them as constants, and decoding checks them.
//! The common ones have a fast form of their own: `number.rs`, `pattern/` for strings,
//! `constant.rs` and `unique.rs`. All others, such as `not` and `if`, form a tree in `assertion/`.
//! For an array of strings, `unique.rs` first tries the index of `../tape/index.rs`.

pub(crate) mod assertion;
pub(crate) mod constant;
pub(crate) mod equality;
pub(crate) mod number;
pub(crate) mod pattern;
pub(crate) mod unique;
