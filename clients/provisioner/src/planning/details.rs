//! Prepares a plan's [`Details`] for its reviewer.

use counterpart_clients::console::{AllowedLosses, printable};

use super::plan::PlannedChange;
use crate::protocol::extension::Details;
use crate::protocol::remote::Provisioner;
use crate::resource::ResourceKey;
use crate::secrets::is_withheld;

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
    ///
    /// Addresses and names aren't redacted, since they're compared: one `--allow-loss` would cover
    /// every part whose masked address is the same.
    pub(crate) fn redact_details(&self, change: &PlannedChange, mut details: Details) -> Details {
        let clean = |line: &str| printable(&self.secrets.redact_known(line), usize::MAX);
        details.text = details.text.lines().map(clean).collect::<Vec<_>>().join("\n");
        for warning in &mut details.warnings {
            *warning = self.printable(warning);
        }
        let names = details.secret_addresses.iter_mut().flatten();
        let parts = [&mut details.losses, &mut details.missing, &mut details.forgotten];
        for name in parts.into_iter().flatten().chain(names) {
            *name = printable(name, usize::MAX);
        }

        if let Some(setting) = self.replaced_secret(change).filter(|_| !details.text.is_empty()) {
            details.text.clear();
            details.warnings.push(format!(
                "the provisioner's plan is hidden because it may contain the previous value of \
                 `{}`, which the provisioner doesn't treat as sensitive",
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
