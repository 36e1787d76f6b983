//! `cargo xtask dist`: packs the optimised command into an archive, with a checksum.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::workspace::{self, Outcome, cargo, git, root, target};

/// The variable with which a build of the command gets the default of `--runtime`.
const RUNTIME_VARIABLE: &str = "COUNTERPART_DEFAULT_RUNTIME";

const PROFILE: &str = "dist";
const PROGRAM: &str = "counterpart";
const DOCUMENTS: [&str; 4] = ["README.md", "CHANGELOG.md", "LICENSE-APACHE", "LICENSE-MIT"];

#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    /// The platform of an archive, as cargo names it. Can be repeated [default: this machine]
    #[arg(long, value_name = "TRIPLE")]
    target: Vec<String>,
    /// Where generated crates get the runtime: `https://…#COMMIT`, or a version if the crates are published
    /// [default: this clone, at its present commit]
    #[arg(long, value_name = "SOURCE", value_parser = runtime_source)]
    runtime: Option<String>,
}

/// Writes `target/archives/counterpart-VERSION-TRIPLE.tar.gz`, and its checksum next to it.
pub(crate) fn run(arguments: &Arguments) -> Outcome {
    let runtime = arguments.runtime.clone().map_or_else(this_clone, Ok)?;
    let platforms = if arguments.target.is_empty() { vec![this_platform()?] } else { arguments.target.clone() };
    let folder = target().join("archives");
    for platform in &platforms {
        let program = build(platform, &runtime)?;
        let name = format!("{PROGRAM}-{}-{platform}", env!("CARGO_PKG_VERSION"));
        println!("wrote {}", pack(&program, &name, &folder)?.display());
    }
    println!("crates that this command generates get their runtime from {runtime}");
    Ok(())
}

/// A folder would not exist on the machines of the users.
fn runtime_source(text: &str) -> Outcome<String> {
    let version = env!("CARGO_PKG_VERSION");
    let is_valid = text == version || text.contains("://");
    is_valid.then(|| text.to_owned()).ok_or_else(|| format!("expected the URL of a git repository, or {version}"))
}

fn this_clone() -> Outcome<String> {
    if !workspace::output(git().args(["status", "--porcelain", "--", "codegen"]))?.is_empty() {
        return Err("commit your changes of `codegen` first: generated crates depend on the present commit".to_owned());
    }
    let commit = workspace::output(git().args(["rev-parse", "HEAD"]))?;
    Ok(format!("file://{}#{}", root().display(), commit.trim()))
}

fn this_platform() -> Outcome<String> {
    Ok(workspace::output(Command::new("rustc").args(["--print", "host-tuple"]))?.trim().to_owned())
}

/// Returns the path of the program.
fn build(platform: &str, runtime: &str) -> Outcome<PathBuf> {
    let mut build = cargo();
    build.args(["build", "--locked", "--package", "counterpart-cli", "--profile", PROFILE, "--target", platform]);
    workspace::run(build.env(RUNTIME_VARIABLE, runtime))?;
    let file = if platform.contains("windows") { format!("{PROGRAM}.exe") } else { PROGRAM.to_owned() };
    Ok(target().join(platform).join(PROFILE).join(file))
}

/// Writes an archive with one folder of its own name, and a checksum for `sha256sum --check`. Returns the archive.
fn pack(program: &Path, name: &str, folder: &Path) -> Outcome<PathBuf> {
    let content = folder.join(name);
    let fault = |error: std::io::Error| format!("{}: {error}", content.display());
    // A run that was interrupted may have left files.
    let _ = std::fs::remove_dir_all(&content);
    std::fs::create_dir_all(&content).map_err(fault)?;
    for file in DOCUMENTS.iter().map(|document| root().join(document)).chain([program.to_owned()]) {
        std::fs::copy(&file, content.join(file.file_name().unwrap_or_default())).map_err(fault)?;
    }

    let archive_name = format!("{name}.tar.gz");
    let archive = folder.join(&archive_name);
    // Otherwise, an administrator who unpacks it would give the files to the user ID of the builder.
    let owner = ["--owner=0", "--group=0", "--numeric-owner"];
    workspace::run(Command::new("tar").args(owner).arg("-czf").arg(&archive).arg("-C").arg(folder).arg(name))?;
    std::fs::remove_dir_all(&content).map_err(fault)?;

    let line = workspace::output(Command::new("sha256sum").arg(&archive))?;
    let checksum = line.split_whitespace().next().unwrap_or_default().trim_start_matches('\\');
    std::fs::write(folder.join(format!("{archive_name}.sha256")), format!("{checksum}  {archive_name}\n"))
        .map_err(fault)?;
    Ok(archive)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_archive_has_the_program_and_the_licences_and_matches_its_checksum() {
        let folder = std::env::temp_dir().join(format!("counterpart-dist-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        std::fs::write(folder.join(PROGRAM), "program").unwrap();

        let archive = pack(&folder.join(PROGRAM), "a-1", &folder).unwrap();
        let listing = workspace::output(Command::new("tar").arg("-tzf").arg(archive)).unwrap();
        let mut files: Vec<&str> = listing.lines().filter_map(|line| line.strip_prefix("a-1/")).collect();
        files.sort_unstable();
        assert_eq!(files, ["", "CHANGELOG.md", "LICENSE-APACHE", "LICENSE-MIT", "README.md", PROGRAM]);
        let check = Command::new("sha256sum").args(["--check", "a-1.tar.gz.sha256"]).current_dir(&folder).output();
        assert_eq!(check.unwrap().stdout, b"a-1.tar.gz: OK\n");
        std::fs::remove_dir_all(folder).unwrap();
    }
}
