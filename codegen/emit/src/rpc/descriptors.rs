//! The module `descriptors`: the compiled protos, for server reflection.

use prost::Message;
use prost_types::FileDescriptorSet;

use super::Input;
use super::folder::{file, sheet};
use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;

/// Bytes in a line of the literal. Each takes up to four columns.
const BYTES_PER_LINE: usize = 64;

pub(super) fn descriptors_file(input: Input<'_>, set: FileDescriptorSet) -> File {
    let mut sheet = sheet(input, "The compiled protos.");
    sheet.docs(&Paragraphs::sentence(
        "An encoded `google.protobuf.FileDescriptorSet` of the protos and their imports, as server reflection needs it.",
    ));
    print_descriptor_set("pub const", set, &mut sheet);
    file(input, "descriptors.rs", sheet)
}

/// Prints `FILE_DESCRIPTOR_SET` after these keywords.
pub(super) fn print_descriptor_set(keywords: &str, mut set: FileDescriptorSet, sheet: &mut Sheet) {
    // Comments and positions are most of the bytes, and would change the file with every edit.
    set.file.iter_mut().for_each(|file| file.source_code_info = None);
    sheet.line(format!("{keywords} FILE_DESCRIPTOR_SET: &[u8] = b\"\\"));
    for bytes in set.encode_to_vec().chunks(BYTES_PER_LINE) {
        // Rust would skip spaces at the start of a line.
        sheet.line(format!("{}\\", bytes.escape_ascii().to_string().replace(' ', "\\x20")));
    }
    sheet.line("\";");
}
