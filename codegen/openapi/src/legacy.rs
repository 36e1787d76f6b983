//! Earlier paths, functions and options. See `docs/upgrading.md`.
//!
//! The options `is_v3`, `knows_frameworks`, `has_webhooks` and `holds_all_values` have the
//! successor `differences`, from `Interface::differences`.

use counterpart_diagnostic::Diagnostics;
use counterpart_document::resolve::Resolver;
use counterpart_model::interface::Difference;

use crate::{Lowered, Options, Settings, lower_with_options};

// These modules were a part of this crate.
pub use counterpart_document::{load, resolve};

/// What `Options::is_v3` selects.
const V3: [Difference; 11] = [
    Difference::AllValidValues,
    Difference::CookieStyle,
    Difference::EnumNextToArray,
    Difference::EnumNextToReference,
    Difference::IgnoredSchemasReference,
    Difference::LargePatterns,
    Difference::NamedEvents,
    Difference::NamesWithoutQuery,
    Difference::OperationServers,
    Difference::PreferredJson,
    Difference::UnofficialJsonLines,
];

/// Adds the differences that the hidden flags of the options select.
pub(crate) fn with_differences(options: &Options) -> Options {
    let mut options = options.clone();
    if options.knows_frameworks {
        options.differences.insert(Difference::FrameworkConventions);
    }
    if options.has_webhooks {
        options.differences.insert(Difference::Webhooks);
    }
    if options.is_v3 {
        options.differences.extend(V3);
    }
    if options.holds_all_values {
        options.differences.extend(Options::WITHOUT_CODE);
    }
    options
}

/// Its successor is `lower_with_options`.
#[doc(hidden)]
pub fn lower<'w>(
    resolver: &'w Resolver<'w>,
    settings: &Settings,
) -> (Option<Lowered<'w>>, Diagnostics) {
    lower_with_options(resolver, settings, &Options::default())
}
