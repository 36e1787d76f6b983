//! What a provisioner tells about a change besides its description, in the output [`DETAILS`].

use counterpart_clients::console::{AllowedLosses, printable};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::control_plane::ControlPlane;
use crate::plan::PlannedChange;
use crate::reference::{references, visit_texts};
use crate::remote::Provisioner;
use crate::resource::{ResourceKey, Settings};

const DETAILS: &str = "x-details";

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
    /// Reads the details in the outputs of a plan, and hides the secrets in them.
    pub(crate) fn read_details(&self, change: &PlannedChange, outputs: &Value) -> Details {
        let mut details = Details::deserialize(&outputs[DETAILS]).unwrap_or_default();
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
            !change.sensitive.contains(*name) && self.secrets.reveal(value).is_none()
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
