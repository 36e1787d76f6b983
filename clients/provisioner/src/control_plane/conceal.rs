//! Hides the secrets that the state stores in plain text, before records are printed.
//!
//! Those are the settings that only a provisioner has called sensitive, which become digests for
//! [`mask_secrets`](crate::mask_secrets) to mask, [suspected secrets](crate::secrets),
//! and the outputs that contain a secret.

use std::collections::BTreeSet;

use serde_json::Value;

use super::{ControlPlane, Inspected};
use crate::files::{SensitiveSettings, is_reference_to_secret};
use crate::protocol::inspect::{DAMAGE, Inspection};
use crate::reference::{join, replace_texts};
use crate::resource::{MASK, Pair};
use crate::secrets::{Secrets, is_sealed};
use crate::state::Record;

impl ControlPlane {
    /// Prepares a record for printing. Don't store the result.
    pub fn conceal(&self, record: &mut Record) {
        self.conceal_outputs(record);
        let earlier = record.earlier.iter_mut().flat_map(|earlier| &mut earlier.settings);
        let settings = record.settings.iter_mut().chain(earlier);
        self.conceal_settings(&record.key.pair, &record.sensitive, settings);
    }

    /// Like [`conceal`](Self::conceal), including the values that the inspection found.
    pub fn conceal_inspected(&self, inspected: &mut Inspected) {
        let Inspected { record, inspection, drift } = inspected;
        self.conceal(record);
        self.conceal_settings(&record.key.pair, &record.sensitive, drift);
        if let Inspection::Present(actual) = inspection {
            self.conceal_settings(&record.key.pair, &record.sensitive, actual);
        }
    }

    fn conceal_outputs(&self, record: &mut Record) {
        let without_schema = SensitiveSettings::default();
        let known = self.provisioners.get(&record.key.pair).map(|it| &it.known);
        let secrets = self.secrets_of(record, known.map_or(&without_schema, |it| &it.sensitive));
        let marks = known.map_or(&without_schema, |it| &it.sensitive_outputs);

        for (name, output) in &mut record.outputs {
            replace_texts(output, |pointer, text| {
                let pointer = format!("{}{pointer}", join("", name));
                let is_secret = marks.is_marked(name)
                    || marks.has_secret_name(&pointer)
                    || text.contains("PRIVATE KEY-----");
                // A marked output is a secret's address. Under a mere name, a URL can be the secret
                // itself, as a webhook's is.
                let is_address =
                    marks.is_marked(name) && is_reference_to_secret(text) && !text.contains('?');
                if is_secret && !is_address && !text.is_empty() {
                    MASK.to_owned()
                } else if is_address || marks.is_exempt(&pointer, 0) {
                    secrets.redact_output(text, Vec::new())
                } else {
                    secrets.redact_output(text, self.secrets.find_copies(text))
                }
            });
        }
    }

    /// The secrets among a resource's settings. Coming from `!env` or `!file` isn't enough here,
    /// since a region or a host name can come from there too.
    fn secrets_of(&self, record: &Record, sensitive: &SensitiveSettings) -> Secrets {
        let secrets = Secrets::new(self.application.get().to_string());
        let declared = self.resources.iter().filter(|resource| resource.key == record.key);
        let earlier = record.earlier.iter().map(|earlier| &earlier.sent);
        let all = declared.map(|resource| &resource.settings).chain(earlier).chain([&record.sent]);
        for (name, value) in all.flatten() {
            let is_named = is_sealed(value) && sensitive.has_secret_name(&join("", name));
            if is_named || sensitive.is_marked(name) || record.sensitive.contains(name) {
                secrets.seal_value(value);
            } else {
                secrets.learn_named(sensitive, name, value);
            }
        }
        secrets
    }

    fn conceal_settings<'s>(
        &self,
        pair: &Pair,
        reported: &BTreeSet<String>,
        settings: impl IntoIterator<Item = (&'s String, &'s mut Value)>,
    ) {
        // A record can outlive its type's catalog entry.
        let without_schema = SensitiveSettings::default();
        let sensitive =
            self.provisioners.get(pair).map_or(&without_schema, |it| &it.known.sensitive);
        for (name, value) in settings {
            if let Some(damage) = value.as_str().filter(|_| name == DAMAGE) {
                *value = self.secrets.redact_known(damage).into();
            } else if reported.contains(name) {
                *value = self.secrets.seal_value(value);
            } else {
                self.secrets.mask_suspected(sensitive, name, value);
            }
        }
    }
}
