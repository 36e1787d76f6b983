//! Compiled protos: a `google.protobuf.FileDescriptorSet` of `protoc`, or an image of `buf`.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use counterpart_diagnostic::{Diagnostic, Sources, Span, codes};
use prost::Message;
use prost_types::FileDescriptorProto;
use protox::file::File;

use super::{InputFile, Role};
use crate::documents::{Content, Document, Files};
use crate::editions::Edition;
use crate::library;
use crate::text::Text;

pub(super) const EXTENSIONS: &[&str] = &["binpb", "pb", "desc", "protoset"];

pub(crate) struct DescriptorSet {
    pub(crate) files: Files,
    /// The names of the entry files.
    pub(crate) roots: Vec<String>,
    pub(super) file: InputFile,
}

/// The set with its files still encoded, because the types of `prost-types` drop custom options.
#[derive(Message)]
struct EncodedSet {
    #[prost(bytes = "vec", repeated, tag = "1")]
    files: Vec<Vec<u8>>,
}

/// The part of `buf.alpha.image.v1.ImageFile` that a descriptor lacks.
#[derive(Message)]
struct ImageFile {
    #[prost(message, optional, tag = "8042")]
    extension: Option<ImageExtension>,
}

#[derive(Message)]
struct ImageExtension {
    #[prost(bool, tag = "1")]
    is_import: bool,
}

pub(crate) fn decode(
    path: &Path,
    bytes: Vec<u8>,
    sources: &mut Sources,
) -> Result<DescriptorSet, Box<Diagnostic>> {
    let shown = path.display().to_string();
    let mut encoded = EncodedSet::decode(bytes.as_slice()).unwrap_or_default().files;
    let editions: Vec<_> = encoded.iter_mut().map(Edition::of_descriptor).collect();
    let decoded =
        encoded.iter().map(|file| File::decode_file_descriptor_proto(file.as_slice()).ok());
    let decoded: Vec<File> = decoded.collect::<Option<_>>().unwrap_or_default();
    if decoded.is_empty() || decoded.iter().any(|file| file.name().is_empty()) {
        let diagnostic = Diagnostic::error(
            codes::proto::DESCRIPTOR_SET,
            format!("`{shown}` is not a descriptor set"),
        )
        .at(
            Span::at(sources.add(shown, ""), 0),
            "expected a binary `FileDescriptorSet` with at least one file",
        )
        .help(
            "create it with `protoc --descriptor_set_out` or `buf build --output`, or pass the \
             `.proto` files",
        );
        return Err(Box::new(diagnostic));
    }
    let roots = entries_of_image(&decoded, &encoded).unwrap_or_else(|| likely_entries(&decoded));
    let files = decoded.into_iter().zip(editions).map(|(file, edition)| {
        let name = file.name().to_owned();
        let shown = format!("{shown}: {name}");
        (
            name,
            Arc::new(Document {
                shown,
                text: Text::default(),
                content: Content::Parsed(file.into()),
                edition,
            }),
        )
    });
    let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let file = InputFile { name, path: Some(path.to_owned()), bytes, role: Role::Entry };
    Ok(DescriptorSet { files: files.collect(), roots, file })
}

/// buf records which files are only imported.
fn entries_of_image(files: &[File], encoded: &[Vec<u8>]) -> Option<Vec<String>> {
    let extensions = encoded.iter().map(|file| ImageFile::decode(file.as_slice()).ok()?.extension);
    let extensions: Vec<ImageExtension> = extensions.collect::<Option<_>>()?;
    let own = files.iter().zip(extensions).filter(|(_, extension)| !extension.is_import);
    Some(without_libraries(own.map(|(file, _)| file).collect())).filter(|names| !names.is_empty())
}

/// protoc does not record its arguments. They were probably the files that no other imports, the
/// rest of their packages, and the files with services.
fn likely_entries(files: &[File]) -> Vec<String> {
    let descriptors = || files.iter().map(File::file_descriptor_proto);
    let imported: BTreeSet<&str> =
        descriptors().flat_map(|file| &file.dependency).map(String::as_str).collect();
    let packages: BTreeSet<&str> = descriptors()
        .filter(|file| !imported.contains(file.name()))
        .map(FileDescriptorProto::package)
        .collect();
    let is_entry = |file: &&File| {
        let file = file.file_descriptor_proto();
        // Without a file at the top, the imports form a cycle, which the compiler reports.
        packages.is_empty() || packages.contains(file.package()) || !file.service.is_empty()
    };
    without_libraries(files.iter().filter(is_entry).collect())
}

/// The names of the user's own files. If there are none, the user means the library.
fn without_libraries(files: Vec<&File>) -> Vec<String> {
    let (shared, own): (Vec<&File>, Vec<&File>) =
        files.into_iter().partition(|file| library::is_shared(file.name()));
    let entries = if own.is_empty() { shared } else { own };
    entries.into_iter().map(|file| file.name().to_owned()).collect()
}
