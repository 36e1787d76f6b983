//! Public functions that have a successor.

use counterpart_diagnostic::Diagnostics;
use counterpart_model::Contract;

use crate::driver::{emit_with_settings, only_types};
use crate::interface::Interface;
use crate::options::{File, Options, Settings};
use crate::rpc;
use crate::types::Serde;

/// Its successor is `emit_with_settings`.
#[doc(hidden)]
pub fn emit(contract: &Contract, options: &Options) -> Vec<File> {
    emit_with_settings(contract, options, &Settings::default())
}

#[doc(hidden)]
pub fn emit_rpc(input: rpc::Input<'_>, diagnostics: &mut Diagnostics) -> Vec<File> {
    rpc::emit_with_interface(input, Interface::default(), diagnostics)
}

#[doc(hidden)]
pub fn emit_types(contract: &Contract, header: &str) -> Vec<File> {
    only_types(contract, header, Serde::Feature)
}
