//! Classifies and describes the errors of kube-rs.

use kube::core::Status;
use std::error::Error;
use std::io;

/// A proxy in front of the control plane can respond with a whole page.
const MAX_CHARACTERS: usize = 500;

/// Whether the control plane is to blame for an error, and the same request may succeed later.
///
/// This includes 401: the control plane rejects the credentials of this program until they are
/// replaced.
pub fn is_unavailable(error: &kube::Error) -> bool {
    match error {
        // kcp sets the labels of permission claims in one step and checks them in another. It
        // refuses the write if a binding of the workspace has changed in between.
        kube::Error::Api(status) if status.code == 403 => {
            status.message.contains("[claimed.internal.apis.kcp.io/")
        }
        kube::Error::Api(status) => status.code >= 500 || matches!(status.code, 401 | 429),
        kube::Error::HyperError(_)
        | kube::Error::Service(_)
        | kube::Error::ReadEvents(_)
        | kube::Error::Auth(_) => true,
        _ => false,
    }
}

/// One line with an error and its causes, for logs and conditions.
///
/// The `Display` of kube-rs contains the `Debug` output of the response. This takes its errors, and
/// any that wrap them, such as those of watches and controllers.
///
/// ```
/// use counterpart_hub_protocol::error_text;
/// use kube::core::Status;
///
/// let status = Status::failure("the name is invalid", "Invalid").with_code(422);
/// assert_eq!(error_text(&kube::Error::Api(status.boxed())), "the name is invalid (422)");
/// ```
pub fn error_text(error: &(dyn Error + 'static)) -> String {
    let parts: Vec<_> =
        std::iter::successors(Some(error), |error| (*error).source()).map(own_text).collect();
    let parts: Vec<_> = parts.into_iter().filter(|part| !part.is_empty()).collect();
    let line = parts.join(": ").split_whitespace().collect::<Vec<_>>().join(" ");
    line.chars().take(MAX_CHARACTERS).collect()
}

/// Whether either side has refused the certificate of the other, so that the request has not been
/// handled.
pub(crate) fn is_tls_failure(error: &(dyn Error + 'static)) -> bool {
    match error.downcast_ref::<io::Error>() {
        // The errors of rustls have this kind. `source` skips the error inside of an `io::Error`.
        Some(error) => {
            error.kind() == io::ErrorKind::InvalidData
                || error.get_ref().is_some_and(|inner| is_tls_failure(inner))
        }
        None => error.source().is_some_and(is_tls_failure),
    }
}

/// Returns true if the connection closed before the request was written. hyper reports a refused
/// client certificate in this way if the refusal arrives first.
pub(crate) fn is_unsent(error: &(dyn Error + 'static)) -> bool {
    error.downcast_ref().is_some_and(hyper::Error::is_canceled)
        || error.source().is_some_and(is_unsent)
}

pub(crate) fn invalid_uri(error: http::uri::InvalidUri) -> kube::Error {
    kube::Error::HttpError(error.into())
}

/// What an error adds to its source.
fn own_text(error: &(dyn Error + 'static)) -> String {
    let status = error
        .downcast_ref::<Status>()
        .or_else(|| error.downcast_ref::<Box<Status>>().map(Box::as_ref));
    if let Some(status) = status {
        return status_text(status);
    }
    if let Some(kube::Error::Api(_) | kube::Error::Service(_) | kube::Error::HyperError(_)) =
        error.downcast_ref()
    {
        return String::new();
    }
    let text = error.to_string();
    let source = error.source().map_or_default(ToString::to_string);
    text.trim_suffix(&source).trim_end_matches([':', ' ']).to_owned()
}

fn status_text(status: &Status) -> String {
    let message = match status.message.trim() {
        _ if status.code == 401 => "the control plane rejects the credentials",
        "" => "the request failed",
        message => message,
    };
    format!("{message} ({})", status.code)
}

#[cfg(test)]
mod tests {
    use super::*;
    use kube::runtime::watcher;

    fn status(code: u16, message: &str) -> Box<Status> {
        Status::failure(message, "Reason").with_code(code).boxed()
    }

    #[test]
    fn errors_become_one_line_without_debug_output() {
        let listing =
            watcher::Error::InitialListFailed(kube::Error::Api(status(403, "access\n  denied")));
        assert_eq!(
            error_text(&listing),
            "failed to perform initial object list: access denied (403)"
        );
        let event = watcher::Error::WatchError(status(500, ""));
        assert_eq!(
            error_text(&event),
            "error returned by apiserver during watch: the request failed (500)"
        );
        assert_eq!(error_text(&kube::Error::Service("no response".into())), "no response");
        let rejected = kube::Error::Api(status(401, "Unauthorized"));
        assert_eq!(error_text(&rejected), "the control plane rejects the credentials (401)");
        assert_eq!(
            error_text(&kube::Error::Api(status(502, &"ä".repeat(999)))).chars().count(),
            MAX_CHARACTERS
        );
    }

    #[test]
    fn only_the_refusal_of_a_claim_label_passes_by_itself() {
        let refusal = |text| kube::Error::Api(status(403, text));
        let label = r#"forbidden: metadata.labels[claimed.internal.apis.kcp.io/29a]: Invalid value: "": must be "Lst""#;
        assert!(is_unavailable(&refusal(label)));
        assert!(!is_unavailable(&refusal("forbidden: access denied")));
    }
}
