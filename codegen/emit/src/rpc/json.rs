//! `proto-json.rs`, which implements serde's traits for messages and enums.
//!
//! A generated crate includes the file behind its `serde` feature. With a build script, including
//! it is up to the user's crate, which has its own features and may implement the traits itself.

use counterpart_model::rpc::{Contract, PathSetting, TypeName, path_matches};

use super::Input;
use super::folder::{file, has_only_strict_services, included_sheet, print_feature_gate};
use crate::options::{File, Layout};
use crate::print::{Sheet, template};

/// The file's name. The hyphen prevents a collision with modules named by the contract.
const FILE: &str = "proto-json.rs";

pub(super) fn json_file(input: Input<'_>) -> File {
    let Contract { messages, enums, prost, .. } = input.contract;

    // These contracts don't export their descriptors.
    let module = if has_only_strict_services(input.contract) { "self::descriptors::" } else { "" };

    let mut sheet = included_sheet(input);
    template!(
        sheet,
        "
        #[rustfmt::skip]
        counterpart_grpc::proto_json! {{
            descriptors: {module}FILE_DESCRIPTOR_SET,
            messages: [
                {messages}
            ],
            enums: [
                {enums}
            ],
        }}
        ",
        messages => for message in messages {
            let attributes = prost.type_attributes.iter().chain(&prost.message_attributes);
            print_entry(&message.name, attributes, &mut sheet);
        },
        enums => for enumeration in enums {
            let attributes = prost.type_attributes.iter().chain(&prost.enum_attributes);
            print_entry(&enumeration.name, attributes, &mut sheet);
        },
    );
    file(input, FILE, sheet)
}

/// Prints the `include!` for a generated crate's root module.
pub(super) fn print_include(input: Input<'_>, sheet: &mut Sheet) {
    if let Layout::Crate(_) = input.options.layout {
        sheet.blank();
        print_feature_gate(input, "serde", sheet);
        sheet.line(format!("include!(\"{FILE}\");"));
    }
}

/// Prints an entry such as `types::Order = "shop.Order",`, unless the user's `attributes` already
/// derive a serde trait for the type.
fn print_entry<'a>(
    name: &TypeName,
    mut attributes: impl Iterator<Item = &'a PathSetting>,
    sheet: &mut Sheet,
) {
    let TypeName { rust, wire } = name;
    if !attributes.any(|setting| path_matches(&setting.path, wire) && derives_serde(setting)) {
        sheet.line(format!("types::{rust} = {wire:?},"));
    }
}

fn derives_serde(attribute: &PathSetting) -> bool {
    attribute.value.contains("Serialize") || attribute.value.contains("Deserialize")
}
