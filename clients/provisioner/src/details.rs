//! What a provisioner tells about a change besides its description, in the output [`DETAILS`].

use counterpart_clients::console::{AllowedLosses, printable};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::control_plane::ControlPlane;
use crate::extension::{Malformed, STRINGS};
use crate::plan::PlannedChange;
use crate::reference::{references, visit_texts};
use crate::remote::Provisioner;
use crate::resource::{ResourceKey, Settings};
use crate::secrets::is_withheld;

const DETAILS: &str = "x-details";
pub(crate) const LOSSES: &str = "x-details.losses";
pub(crate) const MISSING: &str = "x-details.missing";
pub(crate) const FORGOTTEN: &str = "x-details.forgotten";

/// The details of a planned change. The lists have the addresses of parts of the resource, such as
/// `postgresql_database.this`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
#[non_exhaustive]
pub struct Details {
    /// Lines for a reviewer, such as OpenTofu's plan with its values.
    pub text: String,
    pub warnings: Vec<String>,
    /// The parts that are deleted or replaced.
    pub losses: Vec<String>,
    /// The parts that have vanished.
    pub missing: Vec<String>,
    /// The parts that continue to exist, and no longer belong to the resource.
    pub forgotten: Vec<String>,
    /// It is there if the provisioner would use the address of a secret as if it were the secret,
    /// and has the settings in which it has found one.
    #[serde(skip_serializing)]
    secret_addresses: Option<Vec<String>>,
    /// The outputs that the change leaves as they are, with their values.
    #[serde(skip_serializing)]
    pub(crate) unchanged_outputs: Settings,
}

impl Details {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Decodes each property separately, so that a malformed one doesn't affect the others.
    pub(crate) fn decode(outputs: &Value, malformed: &mut Malformed) -> Self {
        if malformed.decode::<Settings>(outputs, DETAILS, "an object").is_none() {
            return Self::default();
        }

        Self {
            text: malformed.decode(outputs, "x-details.text", "a string").unwrap_or_default(),
            warnings: malformed.decode(outputs, "x-details.warnings", STRINGS).unwrap_or_default(),
            losses: malformed.decode(outputs, LOSSES, STRINGS).unwrap_or_default(),
            missing: malformed.decode(outputs, MISSING, STRINGS).unwrap_or_default(),
            forgotten: malformed.decode(outputs, FORGOTTEN, STRINGS).unwrap_or_default(),
            secret_addresses: malformed.decode(outputs, "x-details.secretAddresses", STRINGS),
            unchanged_outputs: malformed
                .decode(outputs, "x-details.unchangedOutputs", "an object")
                .unwrap_or_default(),
        }
    }

    /// Returns whether releases up to 0.1.7 could read these details. They discarded the whole
    /// object if one property was malformed or `null`.
    pub(crate) fn are_strictly_valid(outputs: &Value) -> bool {
        Self::deserialize(&outputs[DETAILS]).is_ok()
    }
}

/// The addresses that the operator has not named, neither alone nor after their resource, as in
/// `prod/shop:terraform_data.migrate`.
pub(crate) fn not_allowed<'a>(
    addresses: &'a [String],
    key: &ResourceKey,
    allowed: &AllowedLosses,
) -> Vec<&'a String> {
    let is_named =
        |address: &str| allowed.covers(address) || allowed.covers(&format!("{key}:{address}"));
    addresses.iter().filter(|address| !is_named(address)).collect()
}

impl Provisioner {
    /// Hides the secrets in a change's details, and makes them safe for a terminal.
    pub(crate) fn redact_details(&self, change: &PlannedChange, mut details: Details) -> Details {
        let clean = |line: &str| printable(&self.secrets.redact_known(line), usize::MAX);
        details.text = details.text.lines().map(clean).collect::<Vec<_>>().join("\n");
        for warning in &mut details.warnings {
            *warning = self.printable(warning);
        }
        let names = details.secret_addresses.iter_mut().flatten();
        let parts = [&mut details.losses, &mut details.missing, &mut details.forgotten];
        for name in parts.into_iter().flatten().chain(names) {
            *name = clean(name);
        }

        if let Some(setting) = self.replaced_secret(change).filter(|_| !details.text.is_empty()) {
            details.text.clear();
            details.warnings.push(format!(
                "the provisioner's plan is not shown, since it can have the earlier value of `{}`, \
                 which the provisioner does not know to be sensitive",
                printable(setting, 255)
            ));
        }
        details
    }

    /// A setting whose earlier value neither side can hide, since only its digest is left.
    fn replaced_secret<'c>(&self, change: &'c PlannedChange) -> Option<&'c String> {
        let earlier = change
            .differences
            .iter()
            .filter_map(|difference| Some((&difference.setting, difference.from.as_ref()?)));
        let mut values = earlier.chain(&change.resolved);
        let (name, _) = values.find(|(name, value)| {
            !change.sensitive.contains(*name)
                && !is_withheld(value)
                && self.secrets.reveal(value).is_none()
        })?;
        Some(name)
    }
}

impl ControlPlane {
    /// A sensitive output is the address of a secret. Only the catalogue tells that before the
    /// output has a value, and only the provisioner knows whether it would fetch the secret.
    pub(crate) fn warn_of_secret_addresses(&self, change: &mut PlannedChange) {
        let Some(found) = change.details.secret_addresses.take() else { return };
        for (name, value) in &change.settings {
            let mut has_address = found.contains(name);
            visit_texts(value, "", &mut |_, text| {
                for reference in references(text).unwrap_or_default() {
                    let source = change.uses.iter().find(|key| key.id == reference.id);
                    let source = source.and_then(|key| self.provisioner(&key.pair).ok());
                    has_address |=
                        source.is_some_and(|it| it.known.has_sensitive_output(reference.output));
                }
            });

            if has_address {
                change.details.warnings.push(format!(
                    "`{}` gets the address of a secret, not its value; if it needs the value, \
                     pass that with `!env` or `!file`",
                    printable(name, 255)
                ));
            }
        }
    }
}
