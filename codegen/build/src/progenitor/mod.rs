//! Clients with progenitor's interface, for teams that have call sites written for it.

mod files;

use std::fmt;
use std::panic::RefUnwindSafe;
use std::sync::Arc;

use counterpart_diagnostic::codes;
use counterpart_emit::{Layout, Options};
use counterpart_model::Contract;
use counterpart_progenitor::{
    GenerationSettings, InterfaceStyle, Output, ProgenitorOptions, Request,
};

use crate::build::{Build, Client};
use crate::product::Product;
use crate::rust_path::{self, Kind};
use crate::usage::{UsageError, without_effect};

/// All types have these, under other paths, so progenitor would derive them twice.
const DERIVED: [&str; 4] = ["Serialize", "Deserialize", "serde::Serialize", "serde::Deserialize"];

/// The choices of a [`Build`].
#[derive(Clone, Default)]
pub(crate) struct Choices {
    settings: Option<Arc<dyn Fn() -> GenerationSettings + Send + Sync + RefUnwindSafe>>,
    options: Option<ProgenitorOptions>,
}

impl fmt::Debug for Choices {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Choices").field("options", &self.options).finish_non_exhaustive()
    }
}

impl Build {
    /// Like [`progenitor`](Self::progenitor), but accepts any of progenitor's settings. They're
    /// passed as a function because they contain token streams, which, unlike a `Build`, can't be
    /// sent between threads.
    ///
    /// ```no_run
    /// use counterpart_build::{Build, GenerationSettings, InterfaceStyle, TagStyle};
    ///
    /// fn settings() -> GenerationSettings {
    ///     let mut settings = GenerationSettings::new();
    ///     settings.with_interface(InterfaceStyle::Builder).with_tag(TagStyle::Separate);
    ///     settings.with_inner_type("crate::Session".parse().unwrap());
    ///     settings
    /// }
    ///
    /// Build::new("openapi.json").progenitor_settings(settings).compile();
    /// ```
    #[must_use]
    pub fn progenitor_settings(
        mut self,
        settings: impl Fn() -> GenerationSettings + Send + Sync + RefUnwindSafe + 'static,
    ) -> Self {
        if !self.is_for_progenitor() {
            self.client = Client::Progenitor;
        }
        self.progenitor.settings = Some(Arc::new(settings));
        self
    }

    /// Configures a [progenitor-style client](Self::progenitor), like the `[progenitor]` table in
    /// `counterpart.toml`.
    ///
    /// When generating modules, `cli.rs` and `mock.rs` are written next to `mod.rs`, but aren't
    /// declared in it. Include each one in the crate that needs it.
    ///
    /// ```no_run
    /// use counterpart_build::{Build, InterfaceStyle, ProgenitorOptions};
    ///
    /// let options = ProgenitorOptions::new().cli().httpmock().client_path("crate::api");
    /// Build::new("openapi.json").progenitor(InterfaceStyle::Builder).progenitor_options(options).compile();
    /// ```
    ///
    /// A patch, replacement or conversion that matches nothing is an error here, whereas
    /// `GenerationSettings` ignores it. Conversions aren't checked if the client uses the target
    /// type anyway, as with `String`.
    #[must_use]
    pub fn progenitor_options(mut self, options: ProgenitorOptions) -> Self {
        self.progenitor.options = Some(options);
        self
    }
}

/// Refuses the options that have no effect on the client or the layout.
pub(crate) fn check_options(build: &Build) -> Result<(), UsageError> {
    let Some(options) = &build.progenitor.options else { return Ok(()) };
    match build.layout {
        _ if !build.is_for_progenitor() => Err(UsageError(
            "`[progenitor]` has no effect without `client = \"progenitor\"` or `client = \
             \"progenitor-builder\"`"
                .to_owned(),
        )),
        Layout::Modules if options.has_extra() => {
            Err(without_effect("extra", &"modules, which are part of your crate"))
        }
        Layout::Crate(_) if options.has_client_path() => Err(without_effect(
            "client-path",
            &"a generated crate, whose client is always at the root",
        )),
        _ => Ok(()),
    }
}

/// Returns the number of operations in the client. `expanded` is the document as one JSON text.
pub(crate) fn emit(
    build: &Build,
    contract: &Contract,
    expanded: Option<&str>,
    options: &Options,
    product: &mut Product,
) -> Result<usize, UsageError> {
    for path in &build.own.derives {
        rust_path::crates_of(path, Kind::Derive).map_err(UsageError)?;
    }
    let output = request(build, contract, expanded).generate().map_err(UsageError)?;
    if output.is_exact {
        // This client is made from the document, so it has the bodies and header parameters that
        // the model lacks.
        product
            .diagnostics
            .remove_codes(&[codes::operation::BODY_IGNORED, codes::operation::PARAMETER_RESERVED]);
    }
    if build.layout != Layout::Modules && !output.client.omitted.has_errors() {
        check_crates(build, &output)?;
    }
    product.files = files::all(build, &contract.name.wire, options, &output);
    product.diagnostics.extend(output.client.omitted);
    Ok(output.operations)
}

fn request<'a>(build: &Build, contract: &'a Contract, expanded: Option<&'a str>) -> Request<'a> {
    let is_builder = build.client == Client::ProgenitorBuilder;
    let style = if is_builder { InterfaceStyle::Builder } else { InterfaceStyle::Positional };
    let request = Request::new(contract, expanded, style)
        .options(build.progenitor.options.clone().unwrap_or_default());
    let mut settings = build.progenitor.settings.as_ref().map(|make| make());
    for derive in build.own.derives.iter().filter(|derive| !DERIVED.contains(&derive.as_str())) {
        settings.get_or_insert_default().with_derive(derive);
    }
    settings.into_iter().fold(request, Request::settings)
}

fn has_extra(build: &Build) -> bool {
    build.progenitor.options.as_ref().is_some_and(ProgenitorOptions::has_extra)
}

/// Checks that a generated crate can reach the paths in the options. Closures and the like are left
/// to the compiler.
fn check_crates(build: &Build, output: &Output) -> Result<(), UsageError> {
    let mut known: Vec<String> =
        files::dependencies(output).map(|one| one.name.replace('-', "_")).collect();
    known.extend(build.dependencies.keys().map(|name| name.replace('-', "_")));
    known.extend(["std", "core", "crate", "types"].map(str::to_owned));
    let options = build.progenitor.options.iter().flat_map(ProgenitorOptions::rust_paths);
    for path in options.chain(build.own.derives.iter().map(String::as_str)) {
        let is_reachable = path.starts_with("crate::types::")
            || path.starts_with("crate::extra::") && has_extra(build);
        if path.starts_with("crate::") && !is_reachable {
            return Err(UsageError(format!(
                "`{path}` is not in the generated crate; set `extra = true` in `[progenitor]`, \
                 define the item in `src/extra.rs`, and start its path with `crate::extra`"
            )));
        }
        let crates = rust_path::crates_of(path, Kind::Type).unwrap_or_default();
        if let Some(name) = crates.into_iter().find(|name| !known.iter().any(|known| known == name))
        {
            return Err(crate::own_types::missing_dependency(path, name));
        }
    }
    Ok(())
}
