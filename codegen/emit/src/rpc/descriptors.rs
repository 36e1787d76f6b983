//! The module `descriptors`: the compiled protos, for server reflection.

use prost::Message;
use prost_types::FileDescriptorSet;

use super::Input;
use super::folder::{file, sheet};
use crate::options::File;
use crate::print::docs::Paragraphs;

/// Bytes in a line of the literal. Each takes up to four columns.
const BYTES_PER_LINE: usize = 64;

pub(super) fn descriptors_file(input: Input<'_>, mut set: FileDescriptorSet) -> File {
    // Comments and positions are most of the bytes, and would change the file with every edit.
    set.file.iter_mut().for_each(|file| file.source_code_info = None);
    let mut sheet = sheet(input, "The compiled protos.");
    sheet.docs(&Paragraphs::sentence(
        "An encoded `google.protobuf.FileDescriptorSet` of the protos and their imports, as server reflection needs it.",
    ));
    sheet.line("pub const FILE_DESCRIPTOR_SET: &[u8] = b\"\\");
    for bytes in set.encode_to_vec().chunks(BYTES_PER_LINE) {
        // Rust would skip spaces at the start of a line.
        sheet.line(format!("{}\\", bytes.escape_ascii().to_string().replace(' ', "\\x20")));
    }
    sheet.line("\";");
    file(input, "descriptors.rs", sheet)
}
