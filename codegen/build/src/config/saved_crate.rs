//! A crate of a workspace, which is generated only from its `counterpart.toml`.

use std::path::{Path, PathBuf};

use super::{Config, Contract, FILE, Inputs, Purpose, for_crate, package_name, relative};
use crate::runtime_pin::{RUNTIMES, check_requirement};
use crate::write::path_below;
use crate::{Build, Membership, Package, Runtime};

/// A folder with a `counterpart.toml`.
#[derive(Debug, Clone)]
pub struct SavedCrate {
    /// The folder relative to the current one, so that messages are short.
    pub folder: PathBuf,
    /// The folder below the root of the workspace, with `/` between names. It is empty for the root
    /// itself.
    pub(crate) place: String,
    /// The name of the package, unless the file has one.
    default_name: String,
}

impl SavedCrate {
    pub(super) fn new(absolute: &Path, root: &Path) -> Self {
        let folder =
            relative(absolute, Path::new(".")).map_or_else(|_| absolute.to_owned(), PathBuf::from);
        let place = path_below(absolute, root);
        Self { folder, place, default_name: package_name(absolute) }
    }

    /// Reads the options. The result does not depend on the program that calls this.
    pub fn build(&self) -> Result<Build, String> {
        let folder = &self.folder;
        let saved = Config::read(folder)?.unwrap_or_default();
        let contract = Contract::new(Inputs::default(), &saved, folder);
        let mut build =
            contract.ok_or_else(|| format!("`{FILE}` is missing the `document` key"))?.build();
        build.settings.regenerated_workspace = super::search::root_around(folder);

        let language = build.language()?;
        let runtime = match saved.runtime.clone() {
            Some(source) => source.in_folder(folder).dependency(folder, language)?,
            None => present_runtime(folder, &saved)?,
        };
        let name = saved.name.as_ref().unwrap_or(&self.default_name).clone();
        let package = Package { name, runtime, membership: Membership::Plain };
        for_crate(saved.apply(build, Purpose::Generate)?, package)
    }

    /// Fails if the crate asks for an earlier interface or runtime. Invalid options pass, since
    /// [`build`](Self::build) reports them.
    fn check_upgraded(&self) -> Result<(), String> {
        let Ok(build) = self.build() else { return Ok(()) };
        let saved = Config::read(&self.folder)?.unwrap_or_default();

        saved.check_interface(build.language()?, &self.folder)?;
        check_requirement(&build, &saved, &self.folder)
    }
}

/// Fails if any crate asks for an earlier interface or runtime. Call it before writing any, since
/// crates that share types have to be regenerated together.
pub fn check_upgraded(crates: &[SavedCrate]) -> Result<(), String> {
    let refusals: Vec<String> =
        crates.iter().filter_map(|saved| saved.check_upgraded().err()).collect();
    if refusals.is_empty() { Ok(()) } else { Err(refusals.join("\n")) }
}

/// The source of the runtime in the crate's manifest.
///
/// The default of `counterpart generate` is the source that the command was installed from. The
/// library has no such source, and it differs between the members of a team, so every run would
/// change the manifest.
fn present_runtime(folder: &Path, saved: &Config) -> Result<Runtime, String> {
    let manifest = std::fs::read_to_string(folder.join("Cargo.toml")).unwrap_or_default();
    match runtime_in(&manifest) {
        Some(Runtime::Version(_)) => Ok(own_version()),
        Some(runtime) => Ok(runtime),
        // A client of progenitor does not depend on the runtime.
        None if !saved.has_own_client() => Ok(own_version()),
        None => Err(format!(
            "neither `{FILE}` nor `Cargo.toml` specifies the runtime's source; set `runtime`, or \
             run `counterpart generate` in that directory once"
        )),
    }
}

fn runtime_in(manifest: &str) -> Option<Runtime> {
    let manifest = super::git::parse_our_side(manifest).ok()?;
    let dependencies = manifest.get("dependencies")?;
    let (suffix, entry) =
        RUNTIMES.iter().find_map(|(name, suffix)| Some((*suffix, dependencies.get(*name)?)))?;
    let text = |key: &str| entry.get(key).and_then(toml::Value::as_str).map(str::to_owned);
    // A directory or a repository has a version next to it.
    let folder = text("path")
        .and_then(|path| path.strip_suffix(suffix).map(str::to_owned))
        .map(Runtime::Path);
    let repository = text("git").map(|url| Runtime::Git { url, revision: text("rev") });
    folder.or(repository).or_else(|| text("version").map(Runtime::Version))
}

/// Generated code needs the runtime of its generator, so the version in a manifest rises with an
/// update.
pub(super) fn own_version() -> Runtime {
    Runtime::Version(env!("CARGO_PKG_VERSION").to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_source_of_the_runtime_is_read_from_a_generated_manifest() {
        let folder = Some(Runtime::Path("../runtime".to_owned()));
        let git = Some(Runtime::Git {
            url: "https://git.example/a".to_owned(),
            revision: Some("3f2a".to_owned()),
        });
        let cases = [
            ("counterpart = { version = '0.1.0' }", Some(Runtime::Version("0.1.0".to_owned()))),
            ("counterpart = { version = '0.1', path = '../runtime' }", folder.clone()),
            ("counterpart-grpc = { path = '../runtime-grpc' }", folder),
            ("counterpart-kube = { git = 'https://git.example/a', rev = '3f2a' }", git),
            ("serde = '1'", None),
        ];
        for (line, expected) in cases {
            assert_eq!(runtime_in(&format!("[dependencies]\n{line}\n")), expected, "{line}");
        }
    }
}
