//! The files that turn the generated modules into a crate.
//!
//! | File | Prints |
//! |---|---|
//! | `manifest.rs` | `Cargo.toml` |
//! | `root_file.rs` | `lib.rs`, or `mod.rs` for a build script |
//! | `front_page.rs` | The "getting started" section of the crate's docs |
//! | `crate_root/` | Attributes such as `recursion_limit`, which dependent crates need too |
//! | `prelude.rs`, `version.rs` | The `prelude` and `version` modules |
//! | `sdk/` | An SDK's README and `extra.rs` |

pub mod crate_root;
mod front_page;
pub(crate) mod manifest;
pub(crate) mod prelude;
pub(crate) mod root_file;
pub(crate) mod sdk;
pub(crate) mod version;
