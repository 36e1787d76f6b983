//! Adds the allocator mimalloc to a new service.

use counterpart_build::write::File;

use super::Service;

/// The comment on the allocator in an HTTP service. `docs/measurements.md` has the figures.
pub(super) const HTTP_COMMENT: &str = "\
/// With mimalloc, a large request takes fewer instructions than with glibc's allocator.
/// It requires a C compiler and uses more memory under sustained load.";

/// The comment on the allocator in a gRPC service.
pub(super) const GRPC_COMMENT: &str = "\
/// In a client and server benchmark, mimalloc uses less CPU time than glibc's allocator.
/// It requires a C compiler and uses more memory.";

const CRATE: &str = "mimalloc";

/// The lines that follow either comment.
const ITEM: &str = "\
/// To opt out, delete this comment and the two lines below, then run `cargo remove mimalloc`.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;";

/// Adds the allocator to the program and the manifest among the `files` of a service.
///
/// Does nothing if the service or its generated crate has the allocator's name: a program cannot
/// use two crates of one name.
pub(super) fn add(project: &Service, comment: &str, files: &mut [File]) {
    if project.name == CRATE || project.api == CRATE {
        return;
    }

    for file in files {
        let (added, next_line) = match file.path.as_str() {
            "Cargo.toml" => (format!("{CRATE} = \"3\""), "\ntokio = "),
            "src/main.rs" => (format!("{comment}\n{ITEM}\n"), "\n#[tokio::main]"),
            _ => continue,
        };
        file.text = file.text.replacen(next_line, &format!("\n{added}{next_line}"), 1);
    }
}
