//! Finds the options that had no effect. progenitor ignores a misspelled name, and the type would
//! stay as it is.

use counterpart_diagnostic::nearest_name;
use openapiv3::OpenAPI;

use super::ProgenitorOptions;
use crate::client::Generated;
use crate::document::pascal;

impl ProgenitorOptions {
    /// The error has a line for each patch, replacement and conversion that matches nothing.
    pub(crate) fn check_effect(
        &self,
        document: &OpenAPI,
        generated: &Generated,
    ) -> Result<(), String> {
        let keys = document.components.iter().flat_map(|components| components.schemas.keys());
        let schemas: Vec<String> = keys.map(|key| pascal(key)).collect();
        let mut messages = Vec::new();
        for name in self.replace.keys().filter(|name| !schemas.contains(name)) {
            messages.push(unknown("replace", "schema", name, &schemas));
        }
        for (name, patch) in &self.patch {
            if !generated.types.contains(patch.rename.as_ref().unwrap_or(name)) {
                messages.push(unknown("patch", "type", name, &generated.types));
            }
        }
        for conversion in &self.convert {
            // The arguments of a generic type can be spread over several lines.
            let path = conversion.path.split('<').next().unwrap_or_default().replace(' ', "");
            if !generated.client.text.contains(&path) {
                messages.push(format!(
                    "`convert` in `[progenitor]`: no schema equals the `schema` for `{path}`"
                ));
            }
        }
        if messages.is_empty() { Ok(()) } else { Err(messages.join("\n")) }
    }
}

fn unknown(key: &str, noun: &str, name: &str, known: &[String]) -> String {
    let nearest = nearest_name(name, known.iter().map(String::as_str));
    let hint = nearest.map_or_default(|found| format!("; did you mean `{found}`?"));
    format!("`{key}` in `[progenitor]`: the client has no {noun} `{}`{hint}", name.escape_debug())
}
