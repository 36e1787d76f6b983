//! What inspections and outputs tell about a resource.
//!
//! Descriptions name settings and outputs, and never their values, which can be secrets.

use counterpart_provisioner_protocol::is_same;
use serde_json::Value;

use crate::change::{Change, Settings};

#[derive(Debug, Clone, PartialEq)]
pub(crate) enum State {
    Absent,
    /// With the settings that were both requested and reported.
    Present(Settings),
}

impl State {
    /// `None` if the result does not tell.
    pub(crate) fn read(asked: &Change, result: &Value) -> Option<Self> {
        if result["state"] == "absent" {
            return Some(Self::Absent);
        }
        let mut settings =
            result["spec"].as_object().filter(|_| result["state"] == "present")?.clone();
        settings.retain(|name, _| asked.spec.as_ref().is_some_and(|spec| spec.contains_key(name)));
        Some(Self::Present(settings))
    }

    /// How the resource has changed, as the end of a sentence.
    ///
    /// A setting that appears or disappears may only have become readable or unreadable. But one
    /// that appears although it is not among the `applied` ones has been set.
    pub(crate) fn change_since(&self, before: &Self, applied: Option<&Settings>) -> Option<String> {
        match (before, self) {
            (Self::Absent, Self::Absent) => None,
            (Self::Absent, Self::Present(_)) => Some("is now present".to_owned()),
            (Self::Present(_), Self::Absent) => Some("is now absent".to_owned()),
            (Self::Present(before), Self::Present(after)) => {
                let has_changed = |(name, value): &(&String, &Value)| match before.get(*name) {
                    Some(earlier) => earlier != *value,
                    None => {
                        !value.is_null()
                            && applied.is_some_and(|applied| !applied.contains_key(*name))
                    }
                };
                after
                    .iter()
                    .find(has_changed)
                    .map(|(name, _)| format!("has a different value for `{name}`"))
            }
        }
    }

    /// How this state contradicts a change that has succeeded, as the end of a sentence.
    pub(crate) fn contradiction(&self, change: &Change) -> Option<String> {
        match (self, &change.spec) {
            (Self::Absent, None) => None,
            (Self::Absent, Some(_)) => Some("is absent".to_owned()),
            (Self::Present(_), None) => Some("is still present".to_owned()),
            (Self::Present(found), Some(applied)) => {
                let differs = |(name, value): &(&String, &Value)| {
                    found.get(*name).is_some_and(|found| !is_same(value, found))
                };
                applied
                    .iter()
                    .find(differs)
                    .map(|(name, _)| format!("does not have the applied value for `{name}`"))
            }
        }
    }
}

/// The names of the outputs that both results have, with different values.
pub(crate) fn differing_outputs(one: &Settings, other: &Settings) -> Vec<String> {
    let differing =
        one.iter().filter(|(name, value)| other.get(*name).is_some_and(|other| other != *value));
    differing.map(|(name, _)| name.clone()).collect()
}
