//! Strict services, which use Counterpart's proto options.
//!
//! `client`, `server`, `code`, `error`, `event`, `method` and `problem` each generate one of a
//! service's modules, and `folder` decides where they go. `transport` has tonic's client, which all
//! strict services share.

mod client;
mod code;
mod error;
mod event;
mod folder;
mod method;
mod problem;
mod server;
mod transport;

use counterpart_model::rpc::StrictService;

pub(super) use self::folder::ServiceFolder;
pub(super) use self::transport::transport_file;
use super::folder::{file, print_feature_gate, sheet};
use super::{Input, rust_type};
use crate::context::outline::Outline;
use crate::options::File;

pub(super) fn service_files(
    input: Input<'_>,
    service: &StrictService,
    outline: &mut Outline,
) -> Vec<File> {
    let folder = &ServiceFolder::new(input.contract, service);
    let sides = input.options.sides;
    let mut files = vec![
        code::code_file(input, folder),
        method::method_file(input, folder),
        problem::problem_file(input, folder),
        error::error_file(input, folder),
    ];
    files.extend(event::event_file(input, folder));
    files.extend(sides.server().then(|| server::server_file(input, folder, outline)));
    files.extend(sides.client().then(|| client::client_file(input, folder)));
    files
}
