//! The test data that is still on the server after a run.

use std::collections::BTreeMap;

use counterpart_diagnostic::render::escape;
use serde_json::{Value, json};

/// Maximum number of resources that the text lists for one reason.
const LISTED: usize = 20;

/// Paths or descriptions of resources, by the reason for which they were not removed.
#[derive(Debug, Default)]
pub(super) struct Leftovers(BTreeMap<String, Vec<String>>);

impl Leftovers {
    pub(super) fn add(&mut self, reason: String, resource: String) {
        self.0.entry(reason).or_default().push(resource);
    }

    /// Empty if nothing is left.
    pub(super) fn text(&self) -> String {
        let mut text = match self.0.values().map(Vec::len).sum::<usize>() {
            0 => return String::new(),
            1 => "\nleft behind 1 resource\n".to_owned(),
            count => format!("\nleft behind {count} resources\n"),
        };
        for (reason, resources) in &self.0 {
            text += &format!("        {}:\n", escape(reason));
            resources
                .iter()
                .take(LISTED)
                .for_each(|resource| text += &format!("        - {}\n", escape(resource)));
            if resources.len() > LISTED {
                text += &format!(
                    "        and {} more, which `--format json` lists\n",
                    resources.len() - LISTED
                );
            }
        }
        text
    }

    pub(super) fn json(&self) -> Value {
        self.entries()
            .map(|(resource, reason)| json!({ "resource": resource, "reason": reason }))
            .collect()
    }

    /// Names and values for the `properties` of a JUnit test suite.
    pub(super) fn properties(&self) -> impl Iterator<Item = (String, String)> {
        self.entries().map(|(resource, reason)| (format!("left behind {resource}"), reason.clone()))
    }

    fn entries(&self) -> impl Iterator<Item = (&String, &String)> {
        self.0.iter().flat_map(|(reason, resources)| {
            resources.iter().map(move |resource| (resource, reason))
        })
    }
}
