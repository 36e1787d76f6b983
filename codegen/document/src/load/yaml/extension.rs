//! YAML that JSON cannot express, in extensions for other tools.

use super::Reader;
use counterpart_diagnostic::{Diagnostic, codes};

/// Objects whose names the author chooses, so that `x-request-id` is no extension there.
const MAPS: [&str; 6] =
    ["definitions", "headers", "parameters", "properties", "schemas", "securitySchemes"];

/// The beginnings of the extensions that the generator reads.
const OF_THE_CONTRACT: [&str; 17] = [
    "x-class",
    "x-counterpart",
    "x-discriminator-value",
    "x-dropshot-pagination",
    "x-enum",
    "x-example",
    "x-extensible-enum",
    "x-isnullable",
    "x-kubernetes-",
    "x-ms-discriminator-value",
    "x-ms-pageable",
    "x-ms-paths",
    "x-ms-skip-url-encoding",
    "x-nullable",
    "x-speakeasy-pagination",
    "x-sunset",
    "x-webhooks",
];

impl Reader<'_> {
    /// Reports an error about the next node. It is a warning if it cannot change the contract.
    pub(super) fn report_unsupported(&mut self, error: Diagnostic) {
        let outer = self.open.iter().map(|open| self.builder.key(open.node));
        let names: Vec<&str> = outer.chain([self.builder.next_key()]).collect();
        let extension = names.iter().zip(names.iter().skip(1)).position(|(parent, name)| {
            name.starts_with("x-")
                && !MAPS.contains(parent)
                && !OF_THE_CONTRACT.iter().any(|start| name.starts_with(start))
        });
        // An alias or a reference can make a part of an extension a part of the contract.
        let extension = extension.and_then(|parent| {
            let name = *names.get(parent + 1)?;
            let is_anchored =
                self.has_anchor || self.open.iter().skip(parent + 1).any(|open| open.has_anchor);
            // AWS shares its integrations in both ways, but only among its own extensions.
            let is_shared = is_anchored || is_in_pointer(self.text, name);
            (name.starts_with("x-amazon-") || !is_shared).then_some(name)
        });
        let Some(extension) = extension else { return self.findings.push(error) };

        let mut warning =
            Diagnostic::warning(codes::load::YAML_IN_EXTENSION, error.message).help(format!(
                "the generated `openapi.json` can't preserve `{extension}`; give tools that need \
                 it the original YAML"
            ));
        warning.labels = error.labels;
        self.findings.push(warning);
    }
}

/// Returns true if a text has a pointer such as `#/x-shared/Kind` with this name. The text is
/// searched, since the reference may not have been read yet.
fn is_in_pointer(text: &str, name: &str) -> bool {
    text.match_indices(&format!("/{name}")).any(|(at, step)| {
        let (before, rest) = text.split_at(at);
        let after = rest.strip_prefix(step).unwrap_or_default();
        before.rsplit(char::is_whitespace).next().is_some_and(|start| start.contains('#'))
            && !after.starts_with(|next: char| next.is_alphanumeric() || next == '-')
    })
}
