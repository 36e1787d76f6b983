//! Earlier paths, functions and options. See `docs/upgrading.md`.

use counterpart_diagnostic::Diagnostics;
use counterpart_document::resolve::Resolver;

use crate::{Lowered, Options, Settings, lower_with_options};

// These modules were a part of this crate.
pub use counterpart_document::{load, resolve};

/// Its successor is `lower_with_options`.
#[doc(hidden)]
pub fn lower<'w>(
    resolver: &'w Resolver<'w>,
    settings: &Settings,
) -> (Option<Lowered<'w>>, Diagnostics) {
    lower_with_options(resolver, settings, &Options::default())
}
