//! Second looks at a value, which find out why a variant of a union does not match.
//!
//! The decoder refuses some values that their schema allows: objects with a repeated name, and
//! numbers that 64 bits cannot hold. Such a limit must not select another variant, which would drop
//! the property. So once a text has met a limit, each union that drops something tries its variants
//! again as if there were no limits.

use crate::json::{Value, ViolationKind, error_text};
use std::cell::Cell;

/// The faults that do not count while a value is probed. Decoded values then contain substitutes,
/// and are discarded.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum Probe {
    #[default]
    Off,
    WithoutLimits,
    /// The limits, and all faults inside a variant of an open union that a discriminator selects.
    ByDiscriminators,
}

#[derive(Default)]
pub(crate) struct Probes {
    pub(super) current: Cell<Probe>,
    pub(super) has_met_limit: Cell<bool>,
}

impl Value<'_> {
    /// Records that the value exceeds a limit of the decoder, and returns true if that is no
    /// violation.
    #[cold]
    pub(crate) fn ignores_limit(self) -> bool {
        let probes = &self.tape.probes;
        probes.has_met_limit.set(true);
        probes.current.get() != Probe::Off
    }

    /// Records that an earlier property has the name of this one.
    #[cold]
    pub(crate) fn note_repeated(self) {
        if !self.ignores_limit() {
            self.note(ViolationKind::Shape, None, &error_text::REPEATED);
        }
    }

    pub(super) fn probe<R>(self, probe: Probe, look: impl FnOnce() -> R) -> R {
        let current = &self.tape.probes.current;
        let outer = current.replace(probe);
        let (outcome, _) = self.trial(look);
        current.set(outer);
        outcome
    }
}
