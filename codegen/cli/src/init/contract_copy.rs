//! The copy of the contract in a new project.

use std::collections::BTreeSet;
use std::io;
use std::path::PathBuf;

use counterpart_build::write::with_relative_paths;
use counterpart_build::{ContractFile, Generation, Language, Role};

use crate::project::normalized;

pub(super) struct ContractCopy {
    /// Paths in the project, and contents.
    pub(super) files: Vec<(String, Vec<u8>)>,
    /// The files or folders to generate from, in the project.
    pub(super) inputs: Vec<PathBuf>,
    /// The folders to search for imports, in the project.
    pub(super) includes: Vec<PathBuf>,
}

impl ContractCopy {
    pub(super) fn new(generation: &Generation, inputs: &[PathBuf]) -> io::Result<Self> {
        let files = generation.contract_files();
        if generation.language() == Language::OpenApi {
            Self::of_document(&generation.product().documents)
        } else if generation.language() == Language::Crd {
            Ok(Self::of_definitions(files, inputs))
        } else if inputs.iter().all(|input| input.is_dir()) {
            // Every proto in the folder is an entry file, so the others need a folder of their own.
            let folder = |file: &ContractFile| {
                if belongs_to_import(file, files) { "imports" } else { "contract" }
            };
            Ok(Self::of_protos(files, folder, vec!["contract".into()]))
        } else {
            let entries = files.iter().filter(|file| file.role == Role::Entry);
            Ok(Self::of_protos(
                files,
                |_| "contract",
                entries.map(|file| format!("contract/{}", file.path).into()).collect(),
            ))
        }
    }

    fn of_document(documents: &[PathBuf]) -> io::Result<Self> {
        let documents = with_relative_paths(documents)?;
        let root = documents.first().map_or("", |document| &document.path);
        Ok(Self {
            inputs: vec![format!("contract/{root}").into()],
            includes: Vec::new(),
            files: documents
                .into_iter()
                .map(|file| (format!("contract/{}", file.path), file.text.into()))
                .collect(),
        })
    }

    /// Generated files name the input, so a single file or folder keeps its name.
    fn of_definitions(definitions: &[ContractFile], inputs: &[PathBuf]) -> Self {
        let folder = match inputs {
            [input] if input.is_dir() => {
                let name = normalized(input).file_name().unwrap_or_default().to_owned();
                Some(format!("contract/{}", name.to_string_lossy()))
            }
            _ => None,
        };
        let place = folder.as_deref().unwrap_or("contract");
        let files: Vec<(String, Vec<u8>)> = definitions
            .iter()
            .map(|file| (format!("{place}/{}", file.path), file.bytes.clone()))
            .collect();

        let inputs = match folder {
            Some(folder) => vec![folder.into()],
            None => files.iter().map(|(path, _)| path.into()).collect(),
        };
        Self { files, inputs, includes: Vec::new() }
    }

    fn of_protos(
        protos: &[ContractFile],
        folder: impl Fn(&ContractFile) -> &'static str,
        inputs: Vec<PathBuf>,
    ) -> Self {
        let folders: BTreeSet<&str> = protos.iter().map(&folder).collect();
        Self {
            files: protos
                .iter()
                .map(|file| (format!("{}/{}", folder(file), file.path), file.bytes.clone()))
                .collect(),
            inputs,
            includes: folders.into_iter().map(PathBuf::from).collect(),
        }
    }
}

/// Returns true for an imported proto and for its `.counterpart.toml`.
fn belongs_to_import(file: &ContractFile, all: &[ContractFile]) -> bool {
    let proto = file.path.strip_suffix(".counterpart.toml").map(|stem| format!("{stem}.proto"));
    let path = proto.as_ref().unwrap_or(&file.path);
    all.iter().any(|other| other.role == Role::Import && other.path == *path)
}
