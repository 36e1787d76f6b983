//! The options for progenitor-style clients.

use std::fmt;
use std::panic::RefUnwindSafe;
use std::sync::Arc;

use counterpart_emit::Layout;
use counterpart_progenitor::{GenerationSettings, ProgenitorOptions};

use super::{Settings, UsageError, without_effect};
use crate::build::Build;
use crate::config::ClientInterface;

/// The choices of a [`Build`].
#[derive(Clone, Default)]
pub(crate) struct Choices {
    pub(crate) settings: Option<Arc<dyn Fn() -> GenerationSettings + Send + Sync + RefUnwindSafe>>,
    pub(crate) options: Option<ProgenitorOptions>,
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
        if !self.settings.is_for_progenitor() {
            self.settings.client = ClientInterface::Progenitor;
        }
        self.settings.progenitor.settings = Some(Arc::new(settings));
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
        self.settings.progenitor.options = Some(options);
        self
    }
}

/// Refuses the options that have no effect on the client or the layout.
pub(super) fn check_options(settings: &Settings) -> Result<(), UsageError> {
    let Some(options) = &settings.progenitor.options else { return Ok(()) };
    match settings.layout {
        _ if !settings.is_for_progenitor() => Err(UsageError(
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
