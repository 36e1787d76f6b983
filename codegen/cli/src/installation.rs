//! The source that this command was installed from, and the other crates from the same source.

use std::path::Path;
use std::sync::Once;

use counterpart_build::config::{
    RuntimeSource, credentials_warning, is_runtime, is_source_of_generator, mixed_runtimes_warning,
    relative,
};
use url::Url;

/// The methods of [`RuntimeSource`] that only the command needs.
pub(crate) trait Installation {
    /// The source that this command was installed from, so that a generated crate and the command
    /// fit. If that is unknown, it is the version of the command, with a warning.
    fn of_this_command() -> Self;

    /// The shell command that installs `counterpart` from the same source, for a file in `folder`.
    fn installation(&self, folder: &Path) -> Result<String, String>;

    /// Replaces each `folder = "codegen/cli"` in the manifest of a crate in `folder` with the
    /// source of that crate of this repository: `path = "…"`, `version = "…"` or `git = "…"`.
    fn fill_in(&self, manifest: &str, folder: &Path) -> Result<String, String>;
}

impl Installation for RuntimeSource {
    fn of_this_command() -> Self {
        known_source().unwrap_or_else(|| {
            warn_unless_published();
            Self::of_this_version()
        })
    }

    fn installation(&self, folder: &Path) -> Result<String, String> {
        match self {
            // A later release may lay out the code differently, which fails `generate --check`.
            Self::Version(_) => Self::of_this_version().install_command(folder),
            // Only the CLI's own commit is known to have the profile. A branch, another commit or
            // a fork may not.
            Self::Git { .. } if is_source_of_generator(self, &generator()) => {
                Ok(self.install_command(folder)? + " --profile quick")
            }
            _ => self.install_command(folder),
        }
    }

    fn fill_in(&self, manifest: &str, folder: &Path) -> Result<String, String> {
        let mut parts = manifest.split("folder = \"");
        let mut filled = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let (path, rest) = part.split_once('"').unwrap_or((part, ""));
            let source = match self {
                Self::Version(requirement) => {
                    format!("version = \"{}\"", requirement.to_string().trim_start_matches('^'))
                }
                Self::Git { url, revision: None } => format!("git = \"{url}\""),
                Self::Git { url, revision: Some(revision) } => {
                    format!("git = \"{url}\", rev = \"{revision}\"")
                }
                Self::Folder(runtime) => {
                    format!("path = \"{}\"", relative(&runtime.join("../..").join(path), folder)?)
                }
            };
            filled = filled + &source + rest;
        }
        Ok(filled)
    }
}

/// The source that this command was installed from; `None` for a copy of the program.
pub(crate) fn known_source() -> Option<RuntimeSource> {
    let program = std::env::current_exe().unwrap_or_default();
    of_archive().or_else(|| of_checkout(&program)).or_else(|| of_installation(&program))
}

/// Like [`known_source`], but falls back to the CLI's version.
pub(crate) fn generator() -> RuntimeSource {
    known_source().unwrap_or_else(RuntimeSource::of_this_version)
}

/// Warns if the workspace around `folder` has several runtime sources, or one with credentials.
/// Call it once all files are written, because the pins disagree while a run is moving them.
pub(crate) fn warn_of_runtime_pins(folder: &Path) {
    let generator = generator();
    let mixed = mixed_runtimes_warning(folder, &generator, &[]);
    for warning in mixed.into_iter().chain(credentials_warning(folder, &generator)) {
        eprintln!("warning: {warning}");
    }
}

/// For a crate that takes the runtime from the registry although the user has not asked for that.
/// Whoever registers the name there would supply the code.
pub(crate) fn warn_unless_published() {
    static WARNING: Once = Once::new();
    let reason = match known_source() {
        Some(RuntimeSource::Version(_)) => return,
        Some(_) => "this CLI wasn't installed from there",
        None => "this CLI's installation source is unknown",
    };
    WARNING.call_once(|| {
        eprintln!(
            "warning: the crate depends on runtime version {}, which may not be on crates.io: \
             {reason}\n  \
             help: set `runtime = \"URL#COMMIT\"` or `runtime = \"DIR\"` in the crate's \
             `counterpart.toml` and regenerate, or pass that value to `init` as `--runtime`; DIR \
             is `codegen/runtime` in a clone of Counterpart",
            env!("CARGO_PKG_VERSION")
        );
    });
}

/// For a program that `cargo xtask dist` built. Users copy it anywhere, so the source is a part of
/// it.
fn of_archive() -> Option<RuntimeSource> {
    option_env!("COUNTERPART_DEFAULT_RUNTIME")?.parse().ok()
}

/// For a program in the `target` folder of a checkout.
fn of_checkout(program: &Path) -> Option<RuntimeSource> {
    program
        .ancestors()
        .map(|folder| folder.join("codegen/runtime"))
        .find(|folder| is_runtime(folder))
        .map(RuntimeSource::Folder)
}

/// For a program that `cargo install` put into a `bin` folder. Cargo records the source of each one
/// next to it.
fn of_installation(program: &Path) -> Option<RuntimeSource> {
    let records = std::fs::read_to_string(program.parent()?.parent()?.join(".crates.toml")).ok()?;
    of_records(&records)
}

/// Finds `"counterpart-cli 0.1.0 (path+file:///home/me/counterpart/codegen/cli)" =
/// ["counterpart"]`. It is `None` if the folder no longer has the runtime.
fn of_records(records: &str) -> Option<RuntimeSource> {
    let records: toml::Table = records.parse().ok()?;
    let package = format!("{} {} (", env!("CARGO_PKG_NAME"), env!("CARGO_PKG_VERSION"));
    let mut sources =
        records.get("v1")?.as_table()?.keys().filter_map(|key| key.strip_prefix(&package));
    let (kind, location) = sources.next()?.strip_suffix(')')?.split_once('+')?;
    match kind {
        "path" => {
            let command = Url::parse(location).ok()?.to_file_path().ok()?;
            let folder = command.with_file_name("runtime");
            is_runtime(&folder).then_some(RuntimeSource::Folder(folder))
        }
        "git" => {
            let (url, revision) = location.split_once('#')?;
            let url = url.split_once('?').map_or(url, |(url, _)| url);
            Some(RuntimeSource::Git { url: url.to_owned(), revision: Some(revision.to_owned()) })
        }
        "registry" | "sparse" => Some(RuntimeSource::of_this_version()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_command_is_installed_from_the_same_source() {
        let check = |source: &str, command: &str| {
            let source: RuntimeSource = source.parse().unwrap();
            assert_eq!(
                source.installation(Path::new("service")).unwrap(),
                format!("cargo install --locked {command}")
            );
        };
        check(
            env!("CARGO_PKG_VERSION"),
            concat!("counterpart-cli --version ", env!("CARGO_PKG_VERSION")),
        );
        let git = "https://git.example/counterpart";
        check(git, &format!("counterpart-cli --git {git}"));
        check(&format!("{git}#3f2a"), &format!("counterpart-cli --git {git} --rev 3f2a"));
        check("codegen/runtime", "--path ../codegen/cli");
    }

    #[test]
    fn crates_of_a_manifest_have_the_same_source() {
        let check = |source: &str, expected: &str| {
            let source: RuntimeSource = source.parse().unwrap();
            let manifest =
                "[dependencies]\na = { folder = \"server/a\", optional = true }\nb = \"1\"\n";
            let expected =
                format!("[dependencies]\na = {{ {expected}, optional = true }}\nb = \"1\"\n");
            assert_eq!(source.fill_in(manifest, Path::new("project")), Ok(expected));
        };
        let version = env!("CARGO_PKG_VERSION");
        check(version, &format!("version = \"{version}\""));
        check("https://git.example/a", "git = \"https://git.example/a\"");
        check("https://git.example/a#3f2a", "git = \"https://git.example/a\", rev = \"3f2a\"");
        check("codegen/runtime", "path = \"../server/a\"");
    }

    #[test]
    fn the_default_is_the_source_of_the_installation() {
        let records = |source: &str| {
            let package = format!("{} {}", env!("CARGO_PKG_NAME"), env!("CARGO_PKG_VERSION"));
            format!(
                "[v1]\n\"ripgrep 14.1.1 (registry+https://x)\" = [\"rg\"]\n\"{package} ({source})\" = [\"counterpart\"]\n"
            )
        };
        let found = |source: &str| of_records(&records(source)).map(String::from);
        let version = found("registry+https://github.com/rust-lang/crates.io-index");
        assert_eq!(version.as_deref(), Some(concat!("^", env!("CARGO_PKG_VERSION"))));
        let git = found("git+https://git.example/counterpart?branch=main#3f2a");
        assert_eq!(git.as_deref(), Some("https://git.example/counterpart#3f2a"));
        let own = env!("CARGO_MANIFEST_DIR");
        let runtime = Path::new(own).with_file_name("runtime").display().to_string();
        assert_eq!(found(&format!("path+file://{own}")), Some(runtime));
        assert_eq!(found("path+file:///no/longer/there/codegen/cli"), None);
    }
}
