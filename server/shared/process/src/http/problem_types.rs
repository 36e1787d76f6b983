//! Moves the `type` of problems from the placeholder in the contracts to an address of the
//! operator.
//!
//! Generated code writes `type` as a constant, so finished responses are changed. Generated clients
//! select a problem by its `code`, and do not read `type`.

use axum::body::{Body, to_bytes};
use counterpart::Uri;
use counterpart::server::ProblemCode;
use http::Response;
use http::header::CONTENT_LENGTH;

/// The `type-base` of the contracts.
const PLACEHOLDER: &str = "https://errors.example.com/";

/// The beginning of the `type` of each problem, which its code follows in kebab case.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProblemTypeBase(String);

impl ProblemTypeBase {
    /// Parses `COUNTERPART_PROBLEM_TYPE_BASE`, such as `https://docs.example.org/problems/` or
    /// `urn:shop:problem:`.
    pub fn parse(value: &str) -> Result<Self, String> {
        // A URI has no character that JSON would have to escape.
        if value.ends_with(['/', '#', ':', '='])
            && format!("{value}some-code").parse::<Uri>().is_ok()
        {
            return Ok(Self(value.to_owned()));
        }
        Err("COUNTERPART_PROBLEM_TYPE_BASE (--problem-type-base) must be a URI that ends with `/`, `#`, `:` or `=`, such as \
             `https://docs.example.org/problems/`; the code of each problem is appended to it, with `-` for `_`"
            .to_owned())
    }

    pub(super) fn apply_to_document(&self, json: &str) -> String {
        json.replace(&format!("\"{PLACEHOLDER}"), &format!("\"{}", self.0))
    }

    /// Only the problems that the service wrote itself have a [`ProblemCode`], so responses of a
    /// backend are not changed.
    pub(super) async fn apply_to_response(&self, response: Response<Body>) -> Response<Body> {
        if response.extensions().get::<ProblemCode>().is_none() {
            return response;
        }
        let (mut parts, body) = response.into_parts();
        // The body is already in memory, so this neither waits nor fails.
        let json = to_bytes(body, usize::MAX).await.unwrap_or_default();
        // Quotes within strings are escaped, so text from the caller cannot match.
        let old = format!(r#""type":"{PLACEHOLDER}"#);
        let new = format!(r#""type":"{}"#, self.0);
        parts.headers.remove(CONTENT_LENGTH);
        Response::from_parts(parts, String::from_utf8_lossy(&json).replacen(&old, &new, 1).into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_base_is_a_uri_to_which_a_code_can_be_appended() {
        for valid in [
            "https://a.example/problems/",
            "https://a.example/errors#",
            "https://a.example/?code=",
            "urn:a:",
        ] {
            assert!(ProblemTypeBase::parse(valid).is_ok(), "{valid}");
        }
        for invalid in [
            "",
            "/problems/",
            "https://a.example",
            "https://a.example:",
            "urn:a b:",
            "urn:\"a:",
            "urn:\\:",
        ] {
            assert!(
                ProblemTypeBase::parse(invalid).unwrap_err().contains("--problem-type-base"),
                "{invalid}"
            );
        }
    }

    async fn sent(json: &'static str, code: Option<ProblemCode>) -> String {
        let mut response = Response::new(Body::from(json));
        if let Some(code) = code {
            response.extensions_mut().insert(code);
        }
        let response = ProblemTypeBase::parse("urn:a:").unwrap().apply_to_response(response).await;
        String::from_utf8(to_bytes(response.into_body(), usize::MAX).await.unwrap().into()).unwrap()
    }

    #[tokio::test]
    async fn only_the_type_of_an_own_problem_changes() {
        let json = r#"{"detail":"\"type\":\"https://errors.example.com/","type":"https://errors.example.com/gone"}"#;
        let changed = r#"{"detail":"\"type\":\"https://errors.example.com/","type":"urn:a:gone"}"#;
        assert_eq!(sent(json, Some(ProblemCode("gone"))).await, changed);
        assert_eq!(sent(json, None).await, json);
    }
}
