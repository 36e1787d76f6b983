//! The test data that is still on the server after a run.

use std::collections::BTreeMap;

use counterpart_diagnostic::render::escape;
use serde_json::{Value, json};

/// Maximum number of resources that the text lists for one reason.
const LISTED: usize = 20;

/// Resources by the reason for which they were not removed.
#[derive(Debug, Default)]
pub(super) struct Leftovers {
    paths: BTreeMap<String, Vec<String>>,
    /// For resources without a path. The text only counts them.
    descriptions: BTreeMap<String, Vec<String>>,
}

impl Leftovers {
    pub(super) fn add(&mut self, reason: String, path: String) {
        self.paths.entry(reason).or_default().push(path);
    }

    pub(super) fn add_pathless(&mut self, reason: String, description: String) {
        self.descriptions.entry(reason).or_default().push(description);
    }

    /// Empty if nothing is left.
    pub(super) fn text(&self) -> String {
        let mut text = match self.entries().count() {
            0 => return String::new(),
            count => format!("\nleft behind {}\n", counted(count)),
        };
        for (reason, paths) in &self.paths {
            text += &format!("        {}:\n", escape(reason));
            for path in paths.iter().take(LISTED) {
                text += &format!("        - {}\n", escape(path));
            }
            if paths.len() > LISTED {
                let count = paths.len() - LISTED;
                text += &format!("        and {count} more, which `--format json` lists\n");
            }
        }
        for (reason, descriptions) in &self.descriptions {
            text += &format!("        {}:\n", escape(reason));
            let count = counted(descriptions.len());
            text += &format!("        - {count}, which `--format json` describes\n");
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
        self.paths.iter().chain(&self.descriptions).flat_map(|(reason, resources)| {
            resources.iter().map(move |resource| (resource, reason))
        })
    }
}

fn counted(resources: usize) -> String {
    format!("{resources} resource{}", if resources == 1 { "" } else { "s" })
}
