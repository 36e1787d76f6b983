//! Hides the secrets that the state stores in plain text, before records are printed.
//!
//! Those are the settings that only a provisioner has called sensitive, which become digests for
//! [`mask_secrets`](crate::mask_secrets) to mask, and [suspected secrets](crate::secrets).

use std::collections::BTreeSet;

use serde_json::Value;

use super::{ControlPlane, Inspected};
use crate::files::SensitiveSettings;
use crate::protocol::inspect::{DAMAGE, Inspection};
use crate::resource::Pair;
use crate::state::Record;

impl ControlPlane {
    /// Prepares a record for printing. Don't store the result.
    pub fn conceal(&self, record: &mut Record) {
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
