//! Files that many contracts import: those that are built in, and the origin of the others.

mod api;
mod rpc;

use heck::ToSnakeCase;
use prost_types::FileDescriptorProto;
use protox::file::{File, FileResolver as _, GoogleFileResolver};

/// `counterpart/v1/options.proto`, which contracts can import without a copy in their folder.
pub(crate) const OPTIONS: &str = include_str!("../../options/counterpart/v1/options.proto");

/// The files whose names begin with one of some prefixes.
pub(crate) struct Library {
    prefixes: &'static [&'static str],
    /// The repository on GitHub.
    pub(crate) repository: &'static str,
    /// The folder of the repository that imports are relative to.
    root: &'static str,
}

const LIBRARIES: &[Library] = &[
    Library {
        prefixes: &["google/protobuf/"],
        repository: "protocolbuffers/protobuf",
        root: "/src",
    },
    Library {
        prefixes: &[
            "google/api/",
            "google/iam/v1/",
            "google/longrunning/",
            "google/rpc/",
            "google/type/",
        ],
        repository: "googleapis/googleapis",
        root: "",
    },
    Library {
        prefixes: &["buf/validate/"],
        repository: "bufbuild/protovalidate",
        root: "/proto/protovalidate",
    },
    Library {
        prefixes: &["validate/validate.proto"],
        repository: "bufbuild/protoc-gen-validate",
        root: "",
    },
    Library {
        prefixes: &["protoc-gen-openapiv2/"],
        repository: "grpc-ecosystem/grpc-gateway",
        root: "",
    },
    Library { prefixes: &["gogoproto/"], repository: "gogo/protobuf", root: "" },
];

impl Library {
    pub(crate) fn of(name: &str) -> Option<&'static Self> {
        LIBRARIES
            .iter()
            .find(|library| library.prefixes.iter().any(|prefix| name.starts_with(prefix)))
    }

    /// How to get the files. A clone inside the project could be mistaken for part of the contract.
    pub(crate) fn advice(&self) -> String {
        let Self { repository, root, .. } = self;
        let folder = repository.rsplit('/').next().unwrap_or(repository);
        format!(
            "get it with `git clone https://github.com/{repository} ../{folder}`, and add \
             `-I ../{folder}{root}`"
        )
    }

    /// How to copy a file into `destination`, along with its siblings, which it may import.
    pub(crate) fn vendoring_advice(&self, name: &str, destination: &str) -> String {
        let Self { repository, root, .. } = self;
        let clone = repository.rsplit('/').next().unwrap_or(repository);
        let (directory, _) = name.rsplit_once('/').unwrap_or_default();
        format!(
            "to get it, run `git clone https://github.com/{repository}` outside your repository, \
             and copy `{clone}{root}/{directory}/*.proto` to `{destination}/{directory}`"
        )
    }
}

/// Whether a file belongs to another project even if it is among the user's files, like a vendored
/// `google/api/http.proto`.
pub(crate) fn is_shared(name: &str) -> bool {
    name == crate::documents::OPTIONS_NAME || Library::of(name).is_some()
}

/// The file that defines a well-known message or option.
pub(crate) fn file_of(full_name: &str) -> Option<String> {
    let file = match full_name.rsplit_once('.')? {
        ("buf.validate", _) => "buf/validate/validate",
        ("google.api", "http") => "google/api/annotations",
        ("google.api", "field_behavior") => "google/api/field_behavior",
        ("google.api", "HttpBody") => "google/api/httpbody",
        ("google.rpc", "Status") => "google/rpc/status",
        ("google.protobuf", "Struct" | "Value" | "ListValue" | "NullValue") => {
            "google/protobuf/struct"
        }
        ("google.protobuf", name) if name.ends_with("Value") => "google/protobuf/wrappers",
        ("google.protobuf", name) => {
            let file = format!("google/protobuf/{}.proto", name.to_snake_case());
            return well_known_file(&file).map(|_| file);
        }
        _ => return None,
    };
    Some(format!("{file}.proto"))
}

pub(crate) fn built_in_file(name: &str) -> Option<File> {
    well_known_file(name).or_else(|| fallback_file(name))
}

/// Returns a built-in file that's only used if the user doesn't have a copy.
pub(crate) fn fallback_file(name: &str) -> Option<File> {
    api::file(name).or_else(|| rpc::file(name))
}

/// Returns a [fallback file](fallback_file)'s imports, for which the user may still have copies.
pub(crate) fn fallback_imports(name: &str) -> Vec<String> {
    fallback_file(name).map_or_default(|file| FileDescriptorProto::from(file).dependency)
}

fn parse_declarations(name: &str, package: &str, declarations: &str) -> File {
    let source = format!("syntax = 'proto3'; package {package}; {declarations}");
    let parsed = File::from_source(name, &source).expect("the declarations are valid");

    // Positions in text that users can't see would only be misleading.
    FileDescriptorProto { source_code_info: None, ..parsed.into() }.into()
}

/// A file of `google/protobuf`. It wins over the user's copies, because its types are those of
/// `prost-types` in any case, and recent copies of `descriptor.proto` need a newer compiler.
pub(crate) fn well_known_file(name: &str) -> Option<File> {
    GoogleFileResolver::new().open_file(name).ok()
}
