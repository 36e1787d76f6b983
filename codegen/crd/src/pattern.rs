//! Regular expressions, which have the syntax of Go (RE2) in Kubernetes.

/// Returns a pattern in the syntax of the crate `regex`, or the reason why it is invalid.
pub(crate) fn translate(go: &str) -> Result<String, String> {
    let rust = counterpart_core::formats::re2::translate(go)?;
    match regex_syntax::parse(&rust) {
        Ok(_) => Ok(rust),
        Err(regex_syntax::Error::Parse(error)) => Err(error.kind().to_string()),
        Err(regex_syntax::Error::Translate(error)) => Err(error.kind().to_string()),
        Err(other) => Err(other.to_string()),
    }
}
