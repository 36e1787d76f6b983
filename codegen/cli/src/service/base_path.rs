//! The path below which a new service has its operations.

use counterpart_document::load::ESCAPED_IN_FRAGMENT;
use counterpart_model::{Contract, Server};
use itertools::Itertools;
use percent_encoding::{AsciiSet, utf8_percent_encode};

/// The path of the first URL in `servers`, such as `/api/v1`; `None` for the root.
///
/// It can be written into a string literal, and axum takes no part of it for a parameter.
pub(super) fn base_path(contract: &Contract) -> Option<String> {
    path_of(contract.servers.first()?)
}

fn path_of(server: &Server) -> Option<String> {
    Some(server.base_path()?.split('/').map(encoded).join("/"))
}

fn encoded(segment: &str) -> String {
    /// The characters to escape in a path segment, including `*`, which axum treats as a wildcard.
    /// `%` isn't escaped, because the server URL may already be encoded.
    const ENCODED: &AsciiSet = &ESCAPED_IN_FRAGMENT.remove(b'%').add(b'/').add(b'?').add(b'*');

    let encoded = utf8_percent_encode(segment, ENCODED).to_string();
    // axum refuses segments that begin with `:`.
    match encoded.strip_prefix(':') {
        Some(rest) => format!("%3A{rest}"),
        None => encoded,
    }
}

#[cfg(test)]
mod tests {
    use counterpart_model::{Docs, Server};

    use super::path_of;

    #[test]
    fn urls_as_documents_write_them() {
        for (url, path) in [
            ("https://api.example/api/v1/", "/api/v1"),
            ("http://gateway/v1.2:beta?key=a/b", "/v1.2:beta"),
            ("//gateway/v1", "/v1"),
            ("/v1.0", "/v1.0"),
            ("v1.0/api", "/v1.0/api"),
            ("./api//v1", "/api/v1"),
            ("api/v1", "/api/v1"),
            ("localhost:8080/v1", "/v1"),
            ("{root}/v1", "/v1"),
            ("/a \"b\"/{c}/:d/*\u{e4}", "/a%20%22b%22/%7Bc%7D/%3Ad/%2A%C3%A4"),
            ("https://api.example", ""),
            ("api.example/", ""),
            ("/", ""),
        ] {
            let server =
                Server { url: url.to_owned(), variables: Vec::new(), docs: Docs::default() };
            assert_eq!(path_of(&server).unwrap_or_default(), path, "{url}");
        }
    }
}
