//! What each command does with each key of `counterpart.toml`.

use super::{Config, Side, custom_types};
use crate::{Build, Enums, Sides};

/// The reason for reading a contract. Each purpose follows more keys than the one before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// `diff`, which needs the crate's names. `conform --only` looks up names this way too.
    Compare,
    /// Like `Inspect`, for a document that's read without its crate's overlays.
    InspectUnpatched,
    /// `check` and `publish`, which judge the whole contract strictly.
    Inspect,
    /// `generate` and `init`, and whatever needs their exact result, such as `conform --pages`.
    Generate,
}

impl Config {
    /// Applies the keys that `purpose` follows. Most of them replace the value in `build`, so add
    /// flags such as `--accept` afterwards.
    ///
    /// This reads from top to bottom, and each purpose returns once it has all of its keys.
    pub fn apply(&self, mut build: Build, purpose: Purpose) -> Result<Build, String> {
        // There's no `..`, so that a new key doesn't compile until it has a place below.
        let Self {
            // `Contract::new` finds the files. Only `Inspect` and `Generate` borrow types.
            document: _,
            include: _,
            overlay: _,
            extern_schemas: _,
            // These two make up the `Package` that `for_crate` takes.
            name: _,
            runtime: _,
            // `with_client` applies these two.
            client: _,
            progenitor: _,
            // These have no effect; see `retired_keys.rs`.
            interface: _,
            merge_files: _,
            portable_openapi: _,
            query_method: _,
            recursive_types: _,
            accept,
            dependencies,
            derive,
            enums,
            extern_package,
            formats,
            idempotent,
            keep_repeated_ids,
            keep_undeclared_properties,
            kubernetes_version,
            only,
            operation,
            package,
            pages,
            prost,
            schemas,
            sdk,
            tag,
            tolerant,
            words,
        } = self;

        // `diff`, `check`, `publish` and `generate` follow the keys that choose names.
        build.settings.naming.words.clone_from(&words.0);
        build.settings.naming.keep_repeated_ids.clone_from(keep_repeated_ids);
        if purpose == Purpose::Compare {
            return Ok(build);
        }

        // `check`, `publish` and `generate` follow the keys that shape types and diagnostics.
        build.settings.sides = self.sides();
        build.settings.only_types = *only == Some(Side::Types);
        build.settings.keeps_undeclared = *keep_undeclared_properties;
        build.settings.accepted.clone_from(&accept.0);
        build = derive.0.iter().fold(build, Build::derive);
        if purpose == Purpose::InspectUnpatched {
            // What these keys refer to may only exist after the overlays.
            build.settings.ignored_keys.extend(set_keys([
                ("formats", !formats.is_empty()),
                ("pages", !pages.is_empty()),
                ("schemas", !schemas.is_empty()),
            ]));
        } else {
            build = custom_types::apply(build, formats, schemas)?;
            build.settings.pages.rules.clone_from(pages);
        }
        if purpose != Purpose::Generate {
            // List each key below this block that can change the diagnostics or the summary.
            // `check` only compares its report with `generate`'s if one of these keys is set.
            build.settings.ignored_keys.extend(set_keys([
                ("client", !self.has_own_client()),
                ("enums", enums.is_some()),
                ("extern-package", !extern_package.is_empty()),
                ("operation", !operation.is_empty()),
                ("prost", prost.is_some()),
                ("sdk", *sdk),
                ("tag", !tag.is_empty()),
                ("tolerant", *tolerant),
            ]));
            return Ok(self.with_partial_keys(build));
        }

        // Only `generate` follows the rest.
        build.settings.is_sdk = *sdk;
        build.settings.is_tolerant = *tolerant || *sdk;
        build.settings.enums = enums.map(Enums::from);
        build = self.select(build);
        build.settings.idempotent.clone_from(&idempotent.0);
        build.settings.kubernetes_version = *kubernetes_version;
        build = prost.iter().cloned().fold(build, Build::prost);
        build = extern_package.iter().fold(build, |all, (name, to)| all.extern_package(name, to));
        build = package.iter().fold(build, |all, (key, to)| all.package_key(key, to.to_string()));
        for (name, value) in dependencies {
            build = build.dependency(name, value.to_string());
        }
        self.with_client(build)
    }

    fn with_client(&self, mut build: Build) -> Result<Build, String> {
        #[cfg(feature = "progenitor")]
        if let Some(options) = &self.progenitor {
            build = build.progenitor_options(options.clone());
        }
        if self.has_own_client() {
            return Ok(build);
        }

        if !cfg!(feature = "progenitor") {
            return Err("progenitor-style clients require the `progenitor` feature of \
                        `counterpart-build`"
                .to_owned());
        }
        // These clients are not closed either, so the library's default is no choice here.
        if build.settings.enums.is_some() {
            return Err("`--enums` has no effect on progenitor-style clients; remove it".to_owned());
        }
        build.settings.client = self.client.unwrap_or_default();
        Ok(build)
    }

    /// Limits a build to the operations that these options select.
    pub fn select(&self, mut build: Build) -> Build {
        build.settings.selection.tags.clone_from(&self.tag.0);
        build.settings.selection.operations.clone_from(&self.operation.0);
        build.settings.serves_selection = self.has_server();
        build
    }

    pub(super) fn has_server(&self) -> bool {
        self.sides() != Sides::Client && self.only != Some(Side::Types) && self.has_own_client()
    }

    /// Gives `check` and `publish` the side effects of the keys that they don't follow.
    fn with_partial_keys(&self, mut build: Build) -> Build {
        // The whole document is checked, but a rule has to fit an operation that the crate has.
        build.settings.pages.generated.tags.clone_from(&self.tag.0);
        build.settings.pages.generated.operations.clone_from(&self.operation.0);
        // The rest of tolerance would hide the document's mistakes and changes.
        build.settings.reconciles_properties = self.is_tolerant_client();
        // An overlay that misses has to fail here too, since it would fail `generate`.
        build.settings.has_sdk_overlays = self.sdk;
        // Progenitor-style clients have no pagers.
        if self.has_own_client() { build.suggest_pages() } else { build }
    }
}

/// Returns the keys that are set and can affect a report, but that `check` doesn't follow in this
/// build.
pub fn ignored_keys(build: &Build) -> &[&'static str] {
    &build.settings.ignored_keys
}

fn set_keys<const N: usize>(keys: [(&'static str, bool); N]) -> impl Iterator<Item = &'static str> {
    keys.into_iter().filter(|(_, is_set)| *is_set).map(|(key, _)| key)
}
