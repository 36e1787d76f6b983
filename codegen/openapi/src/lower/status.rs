//! Parses the keys of `responses`, and derives names from them.

use counterpart_model::{Status, reason_phrase};

pub(super) fn parse(key: &str) -> Option<Status> {
    if key == "default" {
        return Some(Status::Default);
    }
    let bytes = key.as_bytes();
    match bytes {
        [hundreds @ b'1'..=b'5', b'X' | b'x', b'X' | b'x'] => Some(Status::Range(hundreds - b'0')),
        [b'1'..=b'5', b'0'..=b'9', b'0'..=b'9'] => key.parse().ok().map(Status::Exact),
        _ => None,
    }
}

/// Returns `true` if the status is an error. `None` for `default`.
pub(super) fn is_error(status: Status) -> Option<bool> {
    match status {
        Status::Exact(status) => Some(status >= 400),
        Status::Range(hundreds) => Some(hundreds >= 4),
        Status::Default => None,
    }
}

/// The name of an enum variant for this status.
pub(super) fn variant(status: Status) -> String {
    let name = match status {
        Status::Exact(status) => {
            return reason_phrase(status).map_or_else(|| format!("Status{status}"), camel);
        }
        Status::Range(1) => "Informational",
        Status::Range(2) => "Success",
        Status::Range(3) => "Redirection",
        Status::Range(4) => "ClientError",
        Status::Range(_) => "ServerError",
        Status::Default => "Other",
    };
    name.to_owned()
}

/// Converts `Method Not Allowed` to `MethodNotAllowed`.
fn camel(reason: &str) -> String {
    let plain: String = reason.chars().filter(|character| *character != '\'').collect();
    let words = plain.split([' ', '-']).map(|word| {
        let mut characters = word.chars();
        let first = characters.next().map(|first| first.to_ascii_uppercase());
        first
            .into_iter()
            .chain(characters.map(|character| character.to_ascii_lowercase()))
            .collect::<String>()
    });
    words.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys() {
        assert_eq!(parse("200"), Some(Status::Exact(200)));
        assert_eq!(parse("4XX"), Some(Status::Range(4)));
        assert_eq!(parse("5xx"), Some(Status::Range(5)));
        assert_eq!(parse("default"), Some(Status::Default));
        for broken in ["20", "2000", "600", "XXX", "2X1", "ok", ""] {
            assert_eq!(parse(broken), None, "{broken}");
        }
    }

    #[test]
    fn variants() {
        let shown =
            [200, 203, 405, 418, 414, 299, 505].map(|status| variant(Status::Exact(status)));
        assert_eq!(
            shown.join(" "),
            "Ok NonAuthoritativeInformation MethodNotAllowed ImATeapot UriTooLong Status299 \
             HttpVersionNotSupported"
        );
    }
}
