//! The argument that names the file of an archive or a backup.

use clap::builder::{PathBufValueParser, TypedValueParser};
use std::path::{Path, PathBuf};

/// Refuses the names of streams. A command cannot make their content durable, and a file named `-`
/// in the folder of a job ends with that job.
pub(super) fn parser() -> impl TypedValueParser<Value = PathBuf> {
    PathBufValueParser::new().try_map(|path| refuse_stream(&path).map(|()| path))
}

fn refuse_stream(path: &Path) -> Result<(), &'static str> {
    if path.as_os_str() == "-" {
        return Err("the command cannot write to standard output, because it has to know that \
                    the copy is stored; name a new file, or `./-` for a file with this name");
    }

    if path.metadata().is_ok_and(|found| !found.is_file() && !found.is_dir()) {
        return Err("the command cannot write to a pipe or a device, because it has to know that \
                    the copy is stored; name a new file");
    }
    Ok(())
}
