//! Reads small text files.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::Path;

/// Largest lock file, signature, key or checksum file, in bytes.
pub(crate) const MAX_TEXT_SIZE: u64 = 1 << 20;

/// Reads a text file of at most 1 MiB.
pub(crate) fn read_small_file(path: &Path) -> io::Result<String> {
    if !fs::metadata(path)?.is_file() {
        return Err(io::Error::other("not a regular file"));
    }
    read_text(File::open(path)?)
}

/// Reads at most 1 MiB of text.
pub(crate) fn read_text(source: impl Read) -> io::Result<String> {
    counterpart_files::decode_text(&counterpart_files::read_at_most(source, MAX_TEXT_SIZE >> 20)?)
}
