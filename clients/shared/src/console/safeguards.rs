//! The rule for changes that may lose data.

use std::fmt;
use std::str::FromStr;

use crate::console::confirm::has_terminal;

/// How a change may lose data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Risk {
    /// Nothing states what the change does to the data.
    Unknown,
    /// Nothing states it, and a text for people suggests a loss.
    Suspected,
    /// The change is stated to delete data.
    Loss,
    /// A resource that the state knows was not found, and would be forgotten or created again
    /// without its data.
    Missing,
}

/// Whether the operator has to agree to a change. The strictest value is the greatest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Agreement {
    Needless,
    /// A script goes on after a warning.
    OnTerminal,
    /// A script needs `--yes`.
    Required,
}

/// The setting that decides what a script does with an unknown effect on data that is not
/// protected.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum UnknownEffects {
    Warn,
    #[default]
    Stop,
}

/// The flags for risks that `--yes` does not cover under protection.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, clap::Args)]
pub struct RiskFlags {
    /// Allow changes with unknown effects, even if they may delete protected data
    ///
    /// With this flag, scripts don't need `--yes` for unknown effects. `counterpart-control` still
    /// requires `--yes` if the provisioner's output suggests data loss.
    #[arg(long)]
    pub allow_unknown_effect: bool,
    /// Allow recreating missing resources without their data, even if they're protected
    ///
    /// With this flag, scripts don't need `--yes` to recreate missing resources.
    #[arg(long)]
    pub allow_missing: bool,
}

/// What the operator has specified for a resource or a stack.
///
/// | risk | without protection | with protection |
/// |---|---|---|
/// | [`Risk::Unknown`] | agreement; with [`UnknownEffects::Warn`], only a terminal asks | `--allow-unknown-effect` |
/// | [`Risk::Suspected`] | agreement | `--allow-unknown-effect`, and agreement |
/// | [`Risk::Loss`] | agreement | refused |
/// | [`Risk::Missing`] | agreement | `--allow-missing` |
///
/// A script that passes the flag of a risk has agreed to that risk, and to no other.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Safeguards {
    pub is_protected: bool,
    pub unknown_effects: UnknownEffects,
    pub flags: RiskFlags,
}

/// Protection refuses a change with this risk. It is printed as the reason, with the flag that
/// helps if there is one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Refusal(pub Risk);

impl Safeguards {
    /// Returns the agreement that the operator must give for a change with this risk.
    ///
    /// # Errors
    ///
    /// If no agreement is enough.
    pub fn judge(self, risk: Risk) -> Result<Agreement, Refusal> {
        let has_flag = match risk {
            Risk::Unknown | Risk::Suspected => self.flags.allow_unknown_effect,
            Risk::Missing => self.flags.allow_missing,
            Risk::Loss => false,
        };
        if self.is_protected && !has_flag {
            return Err(Refusal(risk));
        }
        let script_goes_on = match risk {
            Risk::Unknown => has_flag || self.unknown_effects == UnknownEffects::Warn,
            Risk::Missing => has_flag,
            Risk::Suspected | Risk::Loss => false,
        };
        Ok(if script_goes_on { Agreement::OnTerminal } else { Agreement::Required })
    }
}

impl Agreement {
    /// Whether this process has to [confirm](crate::console::YesFlag::confirm) the change.
    pub fn needs_question(self) -> bool {
        self == Self::Required || self == Self::OnTerminal && has_terminal()
    }
}

impl FromStr for UnknownEffects {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text {
            "warn" => Ok(Self::Warn),
            "stop" => Ok(Self::Stop),
            _ => Err("expected `warn` or `stop`"),
        }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self.0 {
            Risk::Unknown | Risk::Suspected => {
                "it is protected, and the change may delete data; if you're sure that it won't, \
                 pass `--allow-unknown-effect`"
            }
            Risk::Missing => {
                "it is protected, and was not found; check the account and the server, and if its \
                 data is gone for good, pass `--allow-missing`"
            }
            Risk::Loss => "it is protected",
        })
    }
}

#[cfg(test)]
mod tests {
    use super::Agreement::{OnTerminal, Required};
    use super::*;

    #[test]
    fn each_flag_covers_only_its_own_risk() {
        let none = RiskFlags::default();
        let unknown = RiskFlags { allow_unknown_effect: true, ..none };
        let missing = RiskFlags { allow_missing: true, ..none };
        let warn = UnknownEffects::Warn;
        let stop = UnknownEffects::Stop;
        for (is_protected, unknown_effects, flags, expected) in [
            (false, warn, none, [Some(OnTerminal), Some(Required), Some(Required), Some(Required)]),
            (false, stop, none, [Some(Required), Some(Required), Some(Required), Some(Required)]),
            (
                false,
                stop,
                unknown,
                [Some(OnTerminal), Some(Required), Some(Required), Some(Required)],
            ),
            (true, warn, none, [None, None, None, None]),
            (true, stop, unknown, [Some(OnTerminal), Some(Required), None, None]),
            (true, warn, missing, [None, None, None, Some(OnTerminal)]),
        ] {
            let safeguards = Safeguards { is_protected, unknown_effects, flags };
            let risks = [Risk::Unknown, Risk::Suspected, Risk::Loss, Risk::Missing];
            assert_eq!(risks.map(|risk| safeguards.judge(risk).ok()), expected, "{safeguards:?}");
        }
    }
}
