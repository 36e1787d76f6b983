//! HTTP statuses as literals and as text.

use counterpart_model::Status;

/// `201`, `"4XX"` or `"default"`
pub(crate) fn literal(status: Status) -> String {
    match status {
        Status::Exact(number) => number.to_string(),
        Status::Range(_) | Status::Default => format!("\"{}\"", status.key()),
    }
}

/// `201 Created`, `4XX` or `default`
pub(crate) fn sentence(status: Status) -> String {
    match status {
        Status::Exact(number) => {
            phrase(number).map_or(number.to_string(), |phrase| format!("{number} {phrase}"))
        }
        Status::Range(_) | Status::Default => status.key(),
    }
}

/// The type for an error status in the runtime's module `server::status`: `UriTooLong`.
pub(crate) fn runtime_type(status: Status) -> Option<String> {
    let Status::Exact(number @ 400..) = status else { return None };
    let capitalized = |word: &str| {
        let (first, rest) = word.split_at_checked(1).unwrap_or_default();
        format!("{first}{}", rest.to_lowercase())
    };
    Some(phrase(number)?.split(' ').map(capitalized).collect())
}

const PHRASES: &[(u16, &str)] = &[
    (100, "Continue"),
    (101, "Switching Protocols"),
    (200, "OK"),
    (201, "Created"),
    (202, "Accepted"),
    (203, "Non-Authoritative Information"),
    (204, "No Content"),
    (205, "Reset Content"),
    (206, "Partial Content"),
    (207, "Multi-Status"),
    (300, "Multiple Choices"),
    (301, "Moved Permanently"),
    (302, "Found"),
    (303, "See Other"),
    (304, "Not Modified"),
    (307, "Temporary Redirect"),
    (308, "Permanent Redirect"),
    (400, "Bad Request"),
    (401, "Unauthorized"),
    (402, "Payment Required"),
    (403, "Forbidden"),
    (404, "Not Found"),
    (405, "Method Not Allowed"),
    (406, "Not Acceptable"),
    (408, "Request Timeout"),
    (409, "Conflict"),
    (410, "Gone"),
    (411, "Length Required"),
    (412, "Precondition Failed"),
    (413, "Content Too Large"),
    (414, "URI Too Long"),
    (415, "Unsupported Media Type"),
    (416, "Range Not Satisfiable"),
    (417, "Expectation Failed"),
    (421, "Misdirected Request"),
    (422, "Unprocessable Content"),
    (423, "Locked"),
    (424, "Failed Dependency"),
    (425, "Too Early"),
    (426, "Upgrade Required"),
    (428, "Precondition Required"),
    (429, "Too Many Requests"),
    (431, "Request Header Fields Too Large"),
    (451, "Unavailable For Legal Reasons"),
    (500, "Internal Server Error"),
    (501, "Not Implemented"),
    (502, "Bad Gateway"),
    (503, "Service Unavailable"),
    (504, "Gateway Timeout"),
    (507, "Insufficient Storage"),
];

pub(crate) fn phrase(number: u16) -> Option<&'static str> {
    PHRASES.iter().find(|(known, _)| *known == number).map(|(_, phrase)| *phrase)
}
