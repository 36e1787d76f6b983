//! Reads the keywords of schemas into [`facts`], before there are any types.

// How the files fit together:
//
// 1. Reading one schema. `read.rs` does that, with the state in `reader.rs`.
//    - `keywords.rs` lists the keywords and the supported `x-` extensions.
//    - `values.rs` reads `enum` and `const`, and the extensions that name and describe their
//      values, such as `x-enum-varnames`. `literal.rs` reads a single value, such as a default.
//    - `lenient.rs` reads common mistakes as their authors meant them, and `conventions.rs` the
//      ways in which frameworks write `readOnly`, `writeOnly` and some formats.
// 2. Combining it with others. `gather.rs` follows `$ref` and `allOf`, and `conjunction.rs` merges
//    the schemas that must all be satisfied.
// 3. The result. `facts.rs` holds it, with the allowed JSON types in `type_set.rs`.
//
// `null.rs` finds whether a schema allows `null`, and `pointed.rs` whether it only refers to
// another one.

pub(super) mod conjunction;
pub(super) mod conventions;
pub(super) mod facts;
pub(super) mod gather;
pub(super) mod keywords;
pub(super) mod lenient;
pub(super) mod literal;
pub(super) mod null;
pub(super) mod pointed;
pub(super) mod read;
pub(super) mod reader;
pub(super) mod type_set;
pub(super) mod values;
