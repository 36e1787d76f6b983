//! What a reviewer needs besides the one line of a description.
//!
//! A control plane that asks for [effects](crate::effect) gets it in the output `x-details`. Any
//! other gets the texts at the end of the description, as far as they fit.

use counterpart_process::Failure;
use counterpart_provisioner_protocol::types as wire;
use serde::Serialize;
use serde_json::{Map, Value};

use crate::resource_type::Success;
use crate::settings::to_outputs;

/// In bytes. The results of all changes in a request must fit into one response.
const LONGEST_TEXT: usize = 256 << 10;

/// The details of a plan, for [`Target::report_details`](crate::Target::report_details).
///
/// The lists have the addresses of a resource's parts, such as `postgresql_database.this`.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Details {
    /// Lines for a reviewer, without secrets.
    pub text: String,
    /// One line each, without secrets.
    pub warnings: Vec<String>,
    /// All parts that are deleted or replaced. An operator who names each of them can change a
    /// protected resource, so leave it empty if anything else may lose data.
    pub losses: Vec<String>,
    /// All parts that have vanished. An operator can agree to them in the same way.
    pub missing: Vec<String>,
    /// The parts that continue to exist, and no longer belong to the resource.
    pub forgotten: Vec<String>,
    /// Set it if the address of a secret would be used as if it were the secret. It lists the
    /// settings that are known to have such an address; the control plane adds those that refer to
    /// a sensitive output. It refuses a change if such a setting is sensitive, and warns otherwise.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub secret_addresses: Option<Vec<String>>,
    /// The outputs that an update is certain to leave as they are, with the values that it will
    /// return. The resources that refer only to these need no change.
    #[serde(skip_serializing_if = "Map::is_empty")]
    pub unchanged_outputs: Map<String, Value>,
}

impl Details {
    pub(crate) fn into_wire(mut self) -> Result<wire::Details, Failure> {
        let end = self.text.floor_char_boundary(LONGEST_TEXT);
        let omitted = self.text.split_off(end).lines().count();
        if omitted > 0 {
            self.warnings.push(format!("the last {omitted} lines of the plan are not shown"));
        }

        let Self {
            text,
            warnings,
            losses,
            missing,
            forgotten,
            secret_addresses,
            unchanged_outputs,
        } = self;
        Ok(wire::Details {
            text: Some(text),
            warnings: Some(warnings),
            losses: Some(losses),
            missing: Some(missing),
            forgotten: Some(forgotten),
            secret_addresses,
            unchanged_outputs: to_outputs(&unchanged_outputs)?,
        })
    }

    pub(crate) fn add_to_description(self, planned: Success) -> Success {
        let addresses = self.secret_addresses.into_iter().flatten();
        let addresses =
            addresses.map(|name| format!("`{name}` gets the address of a secret, not its value"));
        let warnings = addresses.chain(self.warnings).map(|text| format!("Warning: {text}"));
        let words: Vec<&str> = self.text.split_whitespace().collect();

        let mut parts = vec![planned.description];
        parts.extend(warnings);
        parts.extend((!words.is_empty()).then(|| words.join(" ")));
        Success { description: parts.join(". "), ..planned }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::Details;

    /// Releases up to 0.1.7 sent the output of the derived `Serialize`.
    #[test]
    fn details_keep_their_released_bytes() {
        let outputs =
            json!({"a": [1.0, -0.0, 1e300, 1e16, 0.1 + 0.2, u64::MAX, i64::MIN], "b": null});
        let full = Details {
            text: "\u{1b}\u{8}\u{2028}é\n".to_owned(),
            warnings: vec!["w".to_owned()],
            losses: vec!["l".to_owned()],
            missing: vec!["m".to_owned()],
            forgotten: vec!["f".to_owned()],
            secret_addresses: Some(Vec::new()),
            unchanged_outputs: outputs.as_object().unwrap().clone(),
        };
        for details in [Details::default(), full] {
            let released = json!(details).to_string();
            assert_eq!(json!(details.into_wire().unwrap()).to_string(), released);
        }
    }
}
