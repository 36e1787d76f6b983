//! The `FILE_DESCRIPTOR_SET` constant, laid out so that git can merge changes to it.

use prost::encoding::{WireType, decode_key};
use prost::{Message, decode_length_delimiter};
use prost_types::{FileDescriptorProto, FileDescriptorSet};

use crate::print::{Sheet, template};

/// The field numbers of `FileDescriptorSet.file` and `FileDescriptorProto.service`.
const SPLIT_FIELDS: [u32; 2] = [1, 6];

/// Prints `FILE_DESCRIPTOR_SET`. `keywords` is `const` with its visibility.
pub(super) fn print_descriptor_set(keywords: &str, mut set: FileDescriptorSet, sheet: &mut Sheet) {
    // Comments and positions are most of the bytes, and would change the file with every edit.
    set.file.iter_mut().for_each(|file| file.source_code_info = None);
    // Give files such as `timestamp.proto` a fixed position, whichever proto imports them first.
    // Otherwise, merging two branches that add the same import would include it twice.
    let mut files: Vec<_> = set.file.extract_if(.., |file| is_standalone_import(file)).collect();
    files.sort_by(|one, other| one.name.cmp(&other.name));
    files.append(&mut set.file);

    let encoded = FileDescriptorSet { file: files }.encode_to_vec();
    template!(
        sheet,
        "
        {keywords} FILE_DESCRIPTOR_SET: &[u8] = counterpart_grpc::descriptor_set! {{
            {parts}
        }};
        ",
        parts => print_parts(&encoded, &SPLIT_FIELDS, sheet),
    );
}

fn is_standalone_import(file: &FileDescriptorProto) -> bool {
    file.dependency.is_empty() && file.name().starts_with("google/")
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
            template!(
                sheet,
                "
                Message({number}, &[
                    {parts}
                ]),
                ",
                parts => print_parts(&rest[..length], inner, sheet),
            );
        } else {
            let bytes = field.escape_ascii();
            sheet.line(format!("Field(b\"{bytes}\"),"));
        }
        if !after.is_empty() {
            sheet.blank();
        }
        encoded = after;
        rest = after;
    }
}
