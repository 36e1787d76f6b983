//! The files of a release: tiny executables, archives and checksum files.

use std::io::{Cursor, Write};

use flate2::Compression;
use flate2::write::GzEncoder;
use zip::write::SimpleFileOptions;

use crate::{hex, sha256};

/// The key of this platform in lock files.
pub const PLATFORM: &str = match (cfg!(target_os = "macos"), cfg!(target_arch = "x86_64")) {
    (false, true) => "linux/amd64",
    (false, false) => "linux/arm64",
    (true, true) => "darwin/amd64",
    (true, false) => "darwin/arm64",
};

/// The name and the content of a file.
pub type File<'f> = (&'f str, &'f [u8]);

/// A file that begins like an executable for Linux, and cannot run.
pub fn for_linux(text: &str) -> Vec<u8> {
    [b"\x7fELF", text.as_bytes()].concat()
}

/// A file that begins like an executable for `darwin/arm64`.
pub fn for_darwin(text: &str) -> Vec<u8> {
    [b"\xcf\xfa\xed\xfe\x0c\0\0\x01", text.as_bytes()].concat()
}

/// The SHA-256 digest in hexadecimal digits.
pub fn digest(content: &[u8]) -> String {
    hex(&sha256(content))
}

/// What `sha256sum` prints.
pub fn checksums(files: &[File<'_>]) -> String {
    files
        .iter()
        .map(|(name, content)| format!("{}  {name}\n", digest(content)))
        .collect::<Vec<_>>()
        .concat()
}

/// A `.tar.gz` archive. A name such as `link -> target` adds a symbolic link.
pub fn tar_gz(files: &[File<'_>]) -> Vec<u8> {
    let mut archive = tar::Builder::new(GzEncoder::new(Vec::new(), Compression::fast()));
    for (name, content) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(content.len() as u64);
        let added = if let Some((link, target)) = name.split_once(" -> ") {
            header.set_entry_type(tar::EntryType::Symlink);
            archive.append_link(&mut header, link, target)
        } else {
            archive.append_data(&mut header, name, *content)
        };
        added.expect("the name is valid");
    }
    archive.into_inner().and_then(GzEncoder::finish).expect("memory can be written")
}

/// A `.zip` archive.
pub fn zip(files: &[File<'_>]) -> Vec<u8> {
    let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        archive.start_file(name, SimpleFileOptions::default()).expect("the name is valid");
        archive.write_all(content).expect("memory can be written");
    }
    archive.finish().expect("memory can be written").into_inner()
}
