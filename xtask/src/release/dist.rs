//! `cargo xtask dist`: packs an optimised program into an archive, with a checksum.

use std::path::{Path, PathBuf};
use std::process::Command;

use super::tag::{Product, Release, TOOLKIT};
use crate::workspace::{self, Outcome, cargo, git, root, target};

/// The variable with which a build of the command gets the default of `--runtime`.
const RUNTIME_VARIABLE: &str = "COUNTERPART_DEFAULT_RUNTIME";

const PROFILE: &str = "dist";
const DOCUMENTS: [&str; 4] = ["README.md", "CHANGELOG.md", "LICENSE-APACHE", "LICENSE-MIT"];

#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    /// The tag of the release, such as `plugin-host-v0.1.3` or `provider-local-v0.1.0`. It must
    /// have the version of the manifest [default: the command `counterpart`]
    #[arg(long)]
    tag: Option<String>,
    /// Only check the tag, and print `kind=` with `toolkit`, `host`, `sdk` or `provider`
    #[arg(long, requires = "tag")]
    check: bool,
    /// The platform of an archive, as cargo names it. Can be repeated [default: this machine]
    #[arg(long, value_name = "TRIPLE")]
    target: Vec<String>,
    /// Pack this executable, which was built for this machine, instead of building one
    #[arg(long, value_name = "FILE", conflicts_with_all = ["target", "runtime"])]
    program: Option<PathBuf>,
    /// Where generated crates get the runtime: `https://…#COMMIT`, or a version if the crates are
    /// published [default: this clone, at its present commit]
    #[arg(long, value_name = "SOURCE", value_parser = runtime_source)]
    runtime: Option<String>,
}

/// Writes `target/archives/PROGRAM-VERSION-TRIPLE.tar.gz`, and its checksum next to it.
pub(crate) fn run(arguments: &Arguments) -> Outcome {
    let Release { product, version } = match &arguments.tag {
        Some(tag) => Release::of_tag(tag, &workspace::packages()?)?,
        None => Release { product: &TOOLKIT, version: env!("CARGO_PKG_VERSION").to_owned() },
    };
    if arguments.check {
        println!("kind={}", product.kind);
        return Ok(());
    }
    let program = product
        .program
        .ok_or_else(|| format!("{} is a library, and has no archive", product.package))?;
    let platforms =
        if arguments.target.is_empty() { vec![this_platform()?] } else { arguments.target.clone() };
    let folder = target().join("archives");
    for platform in &platforms {
        let file = match &arguments.program {
            Some(file) => file.clone(),
            None => build(product, platform, arguments.runtime.as_deref())?
                .join(file_name(program, platform)),
        };
        println!(
            "wrote {}",
            pack(&file, &format!("{program}-{version}-{platform}"), &folder)?.display()
        );
    }
    Ok(())
}

/// A folder would not exist on the machines of the users.
fn runtime_source(text: &str) -> Outcome<String> {
    let version = env!("CARGO_PKG_VERSION");
    let is_valid = text == version || text.contains("://");
    is_valid
        .then(|| text.to_owned())
        .ok_or_else(|| format!("expected the URL of a git repository, or {version}"))
}

fn this_clone() -> Outcome<String> {
    if !workspace::output(git().args(["status", "--porcelain", "--", "codegen"]))?.is_empty() {
        return Err(
            "commit your changes of `codegen` first: generated crates depend on the present commit"
                .to_owned(),
        );
    }
    let commit = workspace::output(git().args(["rev-parse", "HEAD"]))?;
    Ok(format!("file://{}#{}", root().display(), commit.trim()))
}

fn this_platform() -> Outcome<String> {
    Ok(workspace::output(Command::new("rustc").args(["--print", "host-tuple"]))?.trim().to_owned())
}

/// Returns the folder of the program.
fn build(product: &Product, platform: &str, runtime: Option<&str>) -> Outcome<PathBuf> {
    let mut build = cargo();
    build.args([
        "build",
        "--locked",
        "--package",
        product.package,
        "--profile",
        PROFILE,
        "--target",
        platform,
    ]);
    if product.package == TOOLKIT.package {
        let runtime = runtime.map(str::to_owned).map_or_else(this_clone, Ok)?;
        println!("crates that this command generates get their runtime from {runtime}");
        build.env(RUNTIME_VARIABLE, runtime);
    }
    workspace::run(&mut build)?;
    Ok(target().join(platform).join(PROFILE))
}

fn file_name(program: &str, platform: &str) -> String {
    if platform.contains("windows") { format!("{program}.exe") } else { program.to_owned() }
}

/// Writes an archive with one folder of its own name, and a checksum for `sha256sum --check`.
/// Returns the archive.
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
    // Otherwise, an administrator who unpacks it would give the files to the user ID of the
    // builder.
    let is_gnu = workspace::output(Command::new("tar").arg("--version"))?.contains("GNU tar");
    let owner = if is_gnu { ["--owner=0", "--group=0"] } else { ["--uid=0", "--gid=0"] };
    let mut tar = Command::new("tar");
    // GNU tar takes the drive in a path of Windows for a host.
    tar.args(is_gnu.then_some("--force-local")).args(owner).arg("--numeric-owner");
    workspace::run(tar.arg("-czf").arg(&archive).arg("-C").arg(folder).arg(name))?;
    std::fs::remove_dir_all(&content).map_err(fault)?;

    // macOS has only the second one.
    let line = workspace::output(Command::new("sha256sum").arg(&archive))
        .or_else(|_| workspace::output(Command::new("shasum").args(["-a", "256"]).arg(&archive)))?;
    let checksum = line.split_whitespace().next().unwrap_or_default().trim_start_matches('\\');
    std::fs::write(
        folder.join(format!("{archive_name}.sha256")),
        format!("{checksum}  {archive_name}\n"),
    )
    .map_err(fault)?;
    Ok(archive)
}

#[cfg(test)]
mod tests {
    use super::*;

    const PROGRAM: &str = "counterpart";

    #[test]
    fn an_archive_has_the_program_and_the_licences_and_matches_its_checksum() {
        let folder = std::env::temp_dir().join(format!("counterpart-dist-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        std::fs::write(folder.join(PROGRAM), "program").unwrap();

        let archive = pack(&folder.join(PROGRAM), "a-1", &folder).unwrap();
        let listing = workspace::output(Command::new("tar").arg("-tzf").arg(archive)).unwrap();
        let mut files: Vec<&str> =
            listing.lines().filter_map(|line| line.strip_prefix("a-1/")).collect();
        files.sort_unstable();
        assert_eq!(
            files,
            ["", "CHANGELOG.md", "LICENSE-APACHE", "LICENSE-MIT", "README.md", PROGRAM]
        );
        let check = Command::new("sha256sum")
            .args(["--check", "a-1.tar.gz.sha256"])
            .current_dir(&folder)
            .output();
        assert_eq!(check.unwrap().stdout, b"a-1.tar.gz: OK\n");
        std::fs::remove_dir_all(folder).unwrap();
    }
}
