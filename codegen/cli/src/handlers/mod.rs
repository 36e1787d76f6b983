//! Handlers to fill in: for a new service, and for the operations that a project still lacks.
//!
//! They are made from the emitter's outline instead of the contract, so that they always fit the
//! generated code.
//!
//! | file | job |
//! |---|---|
//! | `declared` | has the traits of that outline, with their paths for the user |
//! | `scope` | knows the imports of a module, and how an item is written there |
//! | `stub` | writes an implementation for such a module |
//! | `patterns` | destructures a stub's input |
//! | `oidc` | tells the author of an authenticator how to verify tokens |
//! | `files` | lays out the handlers of a new service |
//! | `sources` | finds the user's packages and files |
//! | `outline` | finds the implementations in those files |
//! | `trait_index` | tells which trait each of them is for |
//! | `missing` | compares them with the traits |
//! | `moved` | finds the handlers that now belong to another trait |
//! | `insert` | adds code to a file of the user |
//! | `unserved` | warns about gRPC handlers that no server uses |

mod declared;
mod files;
mod insert;
mod missing;
mod moved;
mod oidc;
mod outline;
mod patterns;
mod router;
mod scope;
mod sources;
mod stub;
mod trait_index;
mod unserved;

pub(crate) use self::files::{new_files, new_grpc_files};
pub(crate) use self::missing::{Mode, add_missing, note_missing};
pub(crate) use self::router::router;
pub(crate) use self::sources::Surveys;
pub(crate) use self::unserved::warn_of_unserved;
