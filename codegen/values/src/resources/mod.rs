//! Finds the resources of an API in its contract.
//!
//! `conform` uses this to track a server's resources, and `mock --stateful` to store its own.
//! Given `POST /pets` and `GET /pets/{petId}`:
//!
//! | type or function | answers | example |
//! |---|---|---|
//! | [`ItemPath`] | which kind of resource a path addresses | `/pets/{}` |
//! | [`Kinds`] | which operations list and create that kind | `POST /pets` |
//! | [`resource_in`], [`items_in`] | where a body has the resource | `{"data": {"id": 7}}` |
//! | [`Identity`] | which properties the path may have | `id`, or else `name` |
//! | [`Address`] | where one resource is | `/pets/7` |

mod address;
mod envelope;
mod identity;
mod kinds;
mod paths;
mod rules;

pub use address::{Address, fits_in_path, percent_decoded};
pub use counterpart_core::formats::uri::percent_encoded;
pub use envelope::{ENVELOPES, items_in, lists_in, resource_in};
pub use identity::{Identifier, Identity, Key, find, id_in, key_names};
pub use kinds::Kinds;
pub use paths::{
    ItemPath, declares_created, is_reading, item_paths, json_response, last_segment, match_path,
    serial_number, template, title,
};
