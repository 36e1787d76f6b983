//! Compiles `.proto` files without `protoc`.

use counterpart_diagnostic::{Diagnostics, SourceId, Sources};
use counterpart_model::rpc::ExternPackage;
use prost_reflect::{DescriptorPool, FileDescriptor};
use protox::Compiler;
use protox::file::{File, FileResolver};

use crate::documents::{Documents, Files, OPTIONS_NAME};
use crate::place::Places;
use crate::{editions, failure, library, readable};

pub(crate) struct Compiled {
    /// All files, including their options.
    pub(crate) pool: DescriptorPool,
    /// The encoded `FileDescriptorSet`. Kept as bytes because the types of `prost-types` drop
    /// custom options.
    pub(crate) encoded: Vec<u8>,
    pub(crate) places: Places,
    /// Names of the entry files in `pool`. Other files contribute only the types that these use.
    pub(crate) roots: Vec<String>,
    pub(crate) declarations: Vec<DeclarationFile>,
    pub(crate) extern_packages: Vec<ExternPackage>,
}

/// A TOML file next to the protos.
pub(crate) struct DeclarationFile {
    pub(crate) source: SourceId,
    pub(crate) text: String,
    pub(crate) is_imported: bool,
}

impl Compiled {
    /// The files of the contract, without well-known types and `options.proto`.
    pub(crate) fn own(&self) -> impl Iterator<Item = FileDescriptor> + '_ {
        self.pool.files().filter(|file| is_own(file.name()))
    }
}

pub(crate) fn is_own(name: &str) -> bool {
    name != OPTIONS_NAME && !name.starts_with("google/protobuf/")
}

/// Compiles the files and their imports. Continues after an error, so that one run reports the
/// errors of all files.
pub(crate) fn compile(
    roots: &[String],
    documents: &Documents,
    sources: &mut Sources,
    diagnostics: &mut Diagnostics,
) -> Option<Compiled> {
    let files = documents.with_imports(roots);
    let places = Places::new(&files, sources);
    readable::check(roots, &files, documents, &places, diagnostics);
    if diagnostics.has_errors() {
        return None;
    }
    let mut compiler = Compiler::with_file_resolver(Resolver { files: files.clone() });
    compiler.include_imports(true).include_source_info(true);
    let failures: Vec<_> = roots.iter().filter_map(|root| compiler.open_file(root).err()).collect();
    for failure in &failures {
        failure::report(failure, &places, diagnostics);
    }
    if !failures.is_empty() {
        return None;
    }
    let encoded = if files.values().any(|file| file.edition.is_some()) {
        editions::lower(&compiler.descriptor_pool(), &files, &places, diagnostics)?.encode_to_vec()
    } else {
        compiler.encode_file_descriptor_set()
    };
    // The compiler's own pool decides whether a field is packed before it has read the options.
    let Ok(pool) = DescriptorPool::decode(encoded.as_slice()) else {
        diagnostics.push(failure::undecodable());
        return None;
    };
    let declarations = documents.declarations.iter().map(|file| DeclarationFile {
        source: sources.add(file.shown.clone(), file.text.as_str()),
        text: file.text.clone(),
        is_imported: file.is_imported,
    });
    let declarations = declarations.collect();
    let extern_packages = documents.extern_packages.clone();
    Some(Compiled { pool, encoded, places, roots: roots.to_vec(), declarations, extern_packages })
}

/// Hands files to the compiler.
struct Resolver {
    files: Files,
}

impl FileResolver for Resolver {
    fn open_file(&self, name: &str) -> Result<File, protox::Error> {
        let own = self.files.get(name).and_then(|document| document.file().cloned());
        own.or_else(|| library::built_in_file(name))
            .ok_or_else(|| protox::Error::file_not_found(name))
    }
}
