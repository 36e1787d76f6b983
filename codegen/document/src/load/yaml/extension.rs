//! YAML that JSON cannot express, in extensions for other tools.

use super::Reader;
use counterpart_diagnostic::{Diagnostic, codes};

/// Objects whose names the author chooses, so that `x-request-id` is no extension there.
const MAPS: [&str; 6] =
    ["definitions", "headers", "parameters", "properties", "schemas", "securitySchemes"];

/// The beginnings of the extensions that hold operations or rules.
const OF_THE_CONTRACT: [&str; 5] =
    ["x-counterpart", "x-kubernetes-", "x-ms-paths", "x-nullable", "x-webhooks"];

impl Reader<'_> {
    /// Reports an error about the next node. Where that cannot change the contract, it is a warning.
    pub(super) fn report_unsupported(&mut self, error: Diagnostic) {
        let outer = self.open.iter().map(|open| self.builder.key(open.node));
        let names: Vec<&str> = outer.chain([self.builder.next_key()]).collect();
        let extension = names.iter().zip(names.iter().skip(1)).find(|(parent, name)| {
            name.starts_with("x-")
                && !MAPS.contains(parent)
                && !OF_THE_CONTRACT.iter().any(|start| name.starts_with(start))
        });
        let Some((_, extension)) = extension else { return self.findings.push(error) };

        let mut warning =
            Diagnostic::warning(codes::load::YAML_IN_EXTENSION, error.message).help(format!(
                "`{extension}` differs in the JSON of the document; give other tools this file"
            ));
        warning.labels = error.labels;
        self.findings.push(warning);
    }
}
