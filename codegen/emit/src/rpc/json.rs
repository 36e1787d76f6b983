//! `proto-json.rs`: the traits of serde for messages and enums.
//!
//! A crate includes the file under its feature `serde`. The modules of a build script leave that to
//! the program, whose features mean something else, and which may implement the traits itself.

use counterpart_model::rpc::{PathSetting, TypeName, path_matches};
use prost_types::FileDescriptorSet;

use super::Input;
use super::descriptors::print_descriptor_set;
use super::folder::{feature_gate, file, is_compact};
use crate::options::{File, Layout};
use crate::print::Sheet;

/// The hyphen keeps the name apart from those of modules, which the contract decides.
const FILE: &str = "proto-json.rs";

/// For each item, since an included file cannot have the usual inner attribute.
const SKIP_FORMATTING: &str = "#[rustfmt::skip]";

pub(super) fn json_file(input: Input<'_>, set: &FileDescriptorSet) -> File {
    let contract = input.contract;
    let mut sheet = Sheet::default();
    sheet.line(format!("// {}", input.options.header()));
    sheet.blank();
    if is_compact(contract) {
        // These contracts have no module `descriptors`.
        sheet.line(SKIP_FORMATTING);
        print_descriptor_set(input, "const", set.clone(), &mut sheet);
        sheet.blank();
    }
    sheet.line(SKIP_FORMATTING);
    sheet.open("counterpart_grpc::proto_json! {");
    sheet.line("descriptors: FILE_DESCRIPTOR_SET,");
    let prost = &contract.prost;
    let lacks_serde = |name: &TypeName, own: &[PathSetting]| {
        !derives_serde(name, prost.type_attributes.iter().chain(own))
    };
    let messages = contract.messages.iter().map(|message| &message.name);
    print_list(
        "messages",
        messages.filter(|name| lacks_serde(name, &prost.message_attributes)),
        &mut sheet,
    );
    let enums = contract.enums.iter().map(|enumeration| &enumeration.name);
    print_list("enums", enums.filter(|name| lacks_serde(name, &prost.enum_attributes)), &mut sheet);
    sheet.close("}");
    file(input, FILE, sheet)
}

/// Prints the line of the root module that includes the file.
pub(super) fn print_include(input: Input<'_>, sheet: &mut Sheet) {
    if let Layout::Crate(_) = input.options.layout {
        sheet.blank();
        feature_gate(input, "serde", sheet);
        sheet.line(format!("include!(\"{FILE}\");"));
    }
}

/// Returns true if the user's attributes give a type one of the traits, which ours would conflict
/// with.
fn derives_serde<'a>(name: &TypeName, attributes: impl Iterator<Item = &'a PathSetting>) -> bool {
    let mut own = attributes.filter(|attribute| path_matches(&attribute.path, &name.wire));
    own.any(|attribute| {
        attribute.value.contains("Serialize") || attribute.value.contains("Deserialize")
    })
}

fn print_list<'n>(key: &str, names: impl Iterator<Item = &'n TypeName>, sheet: &mut Sheet) {
    sheet.open(format!("{key}: ["));
    for name in names {
        sheet.line(format!("types::{} = {:?},", name.rust, name.wire));
    }
    sheet.close("],");
}
