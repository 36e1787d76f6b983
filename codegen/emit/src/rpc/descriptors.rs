//! The module `descriptors`: the compiled protos, for server reflection, and the routes of REST.

use counterpart_model::interface::Difference;
use counterpart_model::runtime::Capability;
use prost::encoding::{WireType, decode_key};
use prost::{Message, decode_length_delimiter};
use prost_types::{FileDescriptorProto, FileDescriptorSet};

use super::Input;
use super::folder::{file, sheet};
use crate::interface::Interface;
use crate::options::{File, Layout};
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::string;

/// The field numbers of `FileDescriptorSet.file` and `FileDescriptorProto.service`.
const SPLIT_FIELDS: [u32; 2] = [1, 6];
/// Bytes per line in the literal for older runtimes. Each takes up to four columns.
const BYTES_PER_LINE: usize = 64;
/// The path of the sizes, from a file of a service.
const MESSAGE_SIZES: &str = "super::super::descriptors::MESSAGE_SIZES";

pub(super) fn descriptors_file(
    input: Input<'_>,
    set: FileDescriptorSet,
    interface: Interface,
) -> File {
    let mut sheet = sheet(input, "The compiled protos.");
    sheet.docs(&Paragraphs::sentence(
        "The protos and their imports, encoded as a `google.protobuf.FileDescriptorSet` for server \
         reflection.",
    ));
    print_descriptor_set(input, "pub const", set, &mut sheet);
    if serves_rest(input) {
        print_bindings(input, interface, &mut sheet);
    }
    if lists_services(input) {
        print_services(input, &mut sheet);
    }
    if message_sizes(interface).is_some() && !input.contract.standard_services.is_empty() {
        print_message_sizes(&mut sheet);
    }
    file(input, "descriptors.rs", sheet)
}

/// The value with which servers and clients limit decoded messages, if they do.
pub(super) fn message_sizes(interface: Interface) -> Option<&'static str> {
    interface.has(Difference::DecodedMessageLimit).then_some(MESSAGE_SIZES)
}

fn print_message_sizes(sheet: &mut Sheet) {
    let ty = "counterpart_grpc::standard::__private::MessageSizes";
    sheet.blank();
    sheet.line("#[allow(dead_code, reason = \"features can disable both sides\")]");
    sheet.line(format!("pub(super) static MESSAGE_SIZES: {ty} ="));
    sheet.line(format!("    {ty}::new(FILE_DESCRIPTOR_SET);"));
}

/// Prints `FILE_DESCRIPTOR_SET` after these keywords.
pub(super) fn print_descriptor_set(
    input: Input<'_>,
    keywords: &str,
    mut set: FileDescriptorSet,
    sheet: &mut Sheet,
) {
    // Comments and positions are most of the bytes, and would change the file with every edit.
    set.file.iter_mut().for_each(|file| file.source_code_info = None);
    // Give files such as `timestamp.proto` a fixed position, whichever proto imports them first.
    // Otherwise, merging two branches that add the same import would include it twice.
    let is_standalone = |file: &mut FileDescriptorProto| {
        file.dependency.is_empty() && file.name().starts_with("google/")
    };
    let mut files: Vec<_> = set.file.extract_if(.., is_standalone).collect();
    files.sort_by(|one, other| one.name.cmp(&other.name));
    files.append(&mut set.file);

    let head = format!("{keywords} FILE_DESCRIPTOR_SET: &[u8] =");
    if input.contract.runtime.has(Capability::DescriptorParts) {
        sheet.open_unbroken(format!("{head} counterpart_grpc::descriptor_set! {{"));
        print_parts(&FileDescriptorSet { file: files }.encode_to_vec(), &SPLIT_FIELDS, sheet);
        sheet.close("};");
        return;
    }

    sheet.line(format!("{head} b\"\\"));
    for file in files {
        let encoded = FileDescriptorSet { file: vec![file] }.encode_to_vec();
        for bytes in encoded.chunks(BYTES_PER_LINE) {
            // Rust would skip spaces at the start of a line.
            sheet.line(format!("{}\\", bytes.escape_ascii().to_string().replace(' ', "\\x20")));
        }
    }
    sheet.line("\";");
}

/// Prints each field of an encoded message on its own line, descending into the `split` path.
///
/// Lines are never wrapped, so git can't merge changes that affect the same length prefix. The
/// blank lines let it merge changes to neighboring fields.
fn print_parts(mut encoded: &[u8], split: &[u32], sheet: &mut Sheet) {
    let mut rest = encoded;
    while let Ok((number, wire_type)) = decode_key(&mut rest) {
        // The descriptors only contain varints and length-delimited fields.
        let varint = decode_length_delimiter(&mut rest).expect("prost encoded the field");
        let length = if wire_type == WireType::LengthDelimited { varint } else { 0 };
        let (field, after) = encoded.split_at(encoded.len() - rest.len() + length);

        if let [first, inner @ ..] = split
            && *first == number
        {
            sheet.open_unbroken(format!("Message({number}, &["));
            print_parts(&rest[..length], inner, sheet);
            sheet.close("]),");
        } else {
            sheet.line(format!("Field(b\"{}\"),", field.escape_ascii()));
        }
        if !after.is_empty() {
            sheet.blank();
        }
        encoded = after;
        rest = after;
    }
}

pub(super) fn serves_rest(input: Input<'_>) -> bool {
    input.options.sides.server() && !input.contract.standard_services.is_empty()
}

/// Returns true if `SERVICE_CONSTRUCTORS` is generated. Only crates have it, because included code
/// shares its module with the user's own items.
pub(super) fn lists_services(input: Input<'_>) -> bool {
    serves_rest(input) && matches!(input.options.layout, Layout::Crate(_))
}

/// Prints `SERVICE_CONSTRUCTORS`. The descriptors can't replace it, since they include imported
/// services.
fn print_services(input: Input<'_>, sheet: &mut Sheet) {
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(
        "Each service's full name, and the path of the function in this crate that creates it.",
    ));
    sheet.open("pub const SERVICE_CONSTRUCTORS: &[(&str, &str)] = &[");
    for service in &input.contract.standard_services {
        sheet.line(format!(
            "({}, \"{}::service\"),",
            string(&service.name.wire),
            service.name.rust
        ));
    }
    for service in &input.contract.services {
        let module = &service.snake;
        sheet.line(format!("({}, \"{module}::server::{module}\"),", string(&service.name.wire)));
    }
    sheet.close("];");
}

/// The runtime cannot read the rules from the descriptors, since the types of `prost-types` drop
/// custom options.
fn print_bindings(input: Input<'_>, interface: Interface, sheet: &mut Sheet) {
    let part = |keyword: &str, field: &str| match field {
        "" => String::new(),
        _ => format!(" {keyword} {}", string(field)),
    };
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(
        "The services' REST routes, based on their `google.api.http` options.",
    ));
    sheet.open(
        "pub const REST_BINDINGS: counterpart_grpc::RestBindings = \
         counterpart_grpc::rest_bindings! {",
    );
    let defaults = if interface.has(Difference::StrictRest) { ", Strict" } else { "" };
    sheet.line(format!("FILE_DESCRIPTOR_SET{defaults};"));
    for service in &input.contract.standard_services {
        for method in &service.methods {
            let path = string(&format!("/{}/{}", service.name.wire, method.name.wire));
            for binding in &method.bindings {
                let request =
                    format!("{} {}", string(&binding.http_method), string(&binding.template));
                let body = part("body", &binding.body);
                let response = part("response", &binding.response_body);
                sheet.line(format!("{request} => {path}{body}{response},"));
            }
        }
    }
    sheet.close("};");
}
