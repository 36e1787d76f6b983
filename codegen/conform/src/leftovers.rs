//! The test data that is still on the server after a run.

use std::collections::BTreeMap;

use counterpart_diagnostic::render::escape;
use serde_json::{Value, json};

use crate::listing::abridged;

/// Maximum number of resources that the text lists for one reason.
const LISTED: usize = 20;

/// Resources by the reason for which they were not removed.
#[derive(Debug, Default)]
pub(crate) struct Leftovers {
    paths: BTreeMap<String, Vec<String>>,
    /// For resources without a path. The text only counts them.
    descriptions: BTreeMap<String, Vec<String>>,
    /// The number of new items by the request for their list. They may include the other entries.
    growth: BTreeMap<String, usize>,
}

impl Leftovers {
    pub(crate) fn add(&mut self, reason: String, path: String) {
        self.paths.entry(reason).or_default().push(path);
    }

    pub(crate) fn add_pathless(&mut self, reason: String, description: String) {
        self.descriptions.entry(reason).or_default().push(description);
    }

    pub(crate) fn add_growth(&mut self, list: String, count: usize) {
        self.growth.insert(list, count);
    }

    /// Empty if nothing is left.
    pub(crate) fn text(&self) -> String {
        let mut text = match self.entries().count() {
            0 => String::new(),
            count => format!("\nleft behind {}\n", counted(count)),
        };
        for (reason, paths) in &self.paths {
            text += &format!("        {}:\n", escape(reason));
            for line in abridged(paths.iter().map(|path| format!("- {}", escape(path))), LISTED) {
                text += &format!("        {line}\n");
            }
        }
        for (reason, descriptions) in &self.descriptions {
            text += &format!("        {}:\n", escape(reason));
            let count = counted(descriptions.len());
            text += &format!("        - {count} (use `--format json` for details)\n");
        }

        if !self.growth.is_empty() {
            text += "\nitems were added to these lists, either by this run or by another client\n";
        }
        for (list, count) in &self.growth {
            let noun = if *count == 1 { "item" } else { "items" };
            text += &format!("        - `{}` has {count} new {noun}\n", escape(list));
        }
        text
    }

    /// The properties `leftovers` and `new_items` of the report.
    pub(crate) fn json(&self) -> [(String, Value); 2] {
        let entry = |(resource, reason)| json!({ "resource": resource, "reason": reason });
        [
            ("leftovers".to_owned(), self.entries().map(entry).collect()),
            ("new_items".to_owned(), json!(self.growth)),
        ]
    }

    /// Names and values for the `properties` of a JUnit test suite.
    pub(crate) fn properties(&self) -> impl Iterator<Item = (String, String)> {
        let entry =
            |(resource, reason): (_, &String)| (format!("left behind {resource}"), reason.clone());
        let growth = self.growth.iter();
        let growth = growth.map(|(list, count)| (format!("{list} new items"), count.to_string()));
        self.entries().map(entry).chain(growth)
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
