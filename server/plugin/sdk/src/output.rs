//! Outputs of a stack.

use counterpart_grpc::Outcome;
use plugin::problem::NotFound;
use plugin::types::{
    Output, OutputsRequest, OutputsResponse, Redacted, RedactedOutput, RedactedOutputsResponse,
    SecretOutput, Value, output, redacted_output, value,
};

use crate::secret::Secret;

/// An output that stacks can have, for [`Profile::outputs`](crate::Profile::outputs).
#[derive(Debug, Clone, Copy)]
pub struct Declaration {
    /// The name, such as `url`.
    pub key: &'static str,
    /// Whether the value is built with [`secret`].
    pub secret: bool,
    /// A short explanation for users.
    pub description: &'static str,
}

/// The response to `Outputs`: the outputs that the request names, or all if it names none.
pub fn select<'k>(
    request: &OutputsRequest,
    all: impl IntoIterator<Item = (&'k str, Output)>,
) -> Result<OutputsResponse, NotFound> {
    let all = all.into_iter().map(|(key, output)| (key.to_owned(), output));
    let outputs =
        all.filter(|(key, _)| request.keys.is_empty() || request.keys.contains(key)).collect();
    let response = OutputsResponse { outputs };
    match request.keys.iter().find(|key| !response.outputs.contains_key(*key)) {
        Some(key) => {
            Err(NotFound::new(Outcome::NothingChanged, format!("there is no output `{key}`")))
        }
        None => Ok(response),
    }
}

/// A text that everyone may see.
pub fn plain(text: impl Into<String>) -> Output {
    Output { value: Some(output::Value::Plain(self::text(text))) }
}

/// A text that hosts show only on request.
pub fn secret(secret: &Secret) -> Output {
    Output {
        value: Some(output::Value::Secret(SecretOutput { value: Some(text(secret.reveal())) })),
    }
}

fn text(text: impl Into<String>) -> Value {
    Value { kind: Some(value::Kind::Text(text.into())) }
}

/// The response to `RedactedOutputs`, from the one to `Outputs`.
pub fn redacted(response: OutputsResponse) -> RedactedOutputsResponse {
    let redacted = |output: Output| {
        let value = output.value.map(|value| match value {
            output::Value::Plain(value) => redacted_output::Value::Plain(value),
            output::Value::Secret(secret) => {
                redacted_output::Value::Redacted(Redacted { present: secret.value.is_some() })
            }
        });
        RedactedOutput { value }
    };
    let outputs =
        response.outputs.into_iter().map(|(key, output)| (key, redacted(output))).collect();
    RedactedOutputsResponse { outputs }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_selects_outputs() {
        let count = |keys: &[&str]| {
            let request = OutputsRequest {
                keys: keys.iter().map(ToString::to_string).collect(),
                ..Default::default()
            };
            select(&request, [("a", plain("1")), ("b", plain("2"))])
                .ok()
                .map(|response| response.outputs.len())
        };
        assert_eq!([count(&[]), count(&["b"]), count(&["b", "c"])], [Some(2), Some(1), None]);
    }
}
