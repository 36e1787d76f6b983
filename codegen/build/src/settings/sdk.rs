//! SDKs: crates with a client that can be published.

use counterpart_emit::{Layout, Membership, Sides};
use counterpart_model::Contract;
use itertools::Itertools;

use super::{Settings, UsageError};
use crate::build::Build;
use crate::generate::manifest::text::ManifestText;
use crate::read::Language;

impl Build {
    /// Generates an SDK from an OpenAPI document: a publishable [crate](Layout::Crate) with a
    /// [tolerant](Self::tolerant) client. It uses the reqwest transport by default, and each tag gets
    /// its own Cargo feature.
    ///
    /// An SDK has two extra files that you can take over. [`write`](crate::write::write) never
    /// overwrites `src/extra.rs`, which is for handwritten code, and stops updating `README.md`
    /// once you delete its first line. `counterpart generate --check` ignores the contents of both.
    /// The handwritten module can also live in `src/extra/mod.rs`, and progenitor clients with the
    /// `extra` option have it too.
    ///
    /// ```no_run
    /// use counterpart_build::{Build, Layout, Membership, Package, Runtime, write};
    ///
    /// let runtime = Runtime::Version("0.3".to_owned());
    /// let package = Package { name: "pets".to_owned(), runtime, membership: Membership::Plain };
    /// let build = Build::new("pets.yaml").layout(Layout::Crate(package)).sdk();
    /// let build = build.package_key("license", r#""MIT""#);
    /// write::write("pets".as_ref(), &build.generate(&mut |_| ())?.product().files)?;
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    #[must_use]
    pub fn sdk(mut self) -> Self {
        self.settings.is_sdk = true;
        // Other choices are kept, so that `generate` refuses them.
        if self.settings.sides == Sides::default() {
            self.settings.sides = Sides::Client;
        }
        self.tolerant()
    }
}

/// Refuses the options that contradict an SDK.
pub(super) fn check_options(settings: &Settings, language: Language) -> Result<(), UsageError> {
    if !settings.is_sdk {
        return Ok(());
    }
    let conflict = if language != Language::OpenApi {
        format!(
            "only supports OpenAPI documents; remove it, and set `publish = true` in `[package]` \
             to publish {language}"
        )
    } else if settings.layout == Layout::Modules {
        "generates a whole crate, not modules; remove it, or use the crate layout".to_owned()
    } else if settings.is_for_progenitor() {
        "generates Counterpart's native client, not a progenitor-style client; remove `--client` \
         or the `client` key"
            .to_owned()
    } else if settings.sides != Sides::Client {
        "always generates a client without a server; remove `--only` or the `only` key".to_owned()
    } else {
        return Ok(());
    };
    Err(UsageError(format!("`--sdk` {conflict}")))
}

/// Makes the manifest that of an SDK. The user's keys of `[package]` replace these afterwards.
pub(crate) fn set_defaults(settings: &Settings, contract: &Contract, manifest: &mut ManifestText) {
    // Cargo refuses a manifest with a mark that changes the direction of text.
    let is_mark =
        |character| matches!(character, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let title = contract.title.replace(is_mark, "").split_whitespace().join(" ");
    manifest.set("package", "description", format!("Rust client for {title}"));
    let inherits = matches!(
        &settings.layout,
        Layout::Crate(package) if matches!(package.membership, Membership::Inheriting | Membership::Published)
    );
    if !inherits {
        if semver::Version::parse(&contract.version.text).is_ok() {
            manifest.set("package", "version", contract.version.text.as_str());
        }
        manifest.set("package", "publish", true);
    }
    manifest.set("features", "default", vec!["client", "reqwest", "full"]);

    // The README has an example, and handwritten code can have tests.
    manifest.set("lib", "test", true);
    manifest.set("lib", "doctest", true);
    manifest.set_toml(
        "dev-dependencies",
        "tokio",
        r#"{ version = "1", features = ["macros", "rt-multi-thread"] }"#,
    );
}
