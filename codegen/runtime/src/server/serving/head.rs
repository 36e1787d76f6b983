//! The rules for a header section that hyper leaves to the server.

use super::limits::ConnectionLimits;
use super::refusal::plain_problem;
use axum::body::Body;
use http::header::{COOKIE, HOST, TRANSFER_ENCODING};
use http::{HeaderValue, Request, Response, StatusCode, Version};

/// The size of a header section, beyond which it gets the status 431.
#[derive(Clone, Copy)]
pub(super) struct HeaderLimit {
    pub(super) bytes: u32,
    /// It only applies to HTTP/1.
    pub(super) fields: usize,
}

impl HeaderLimit {
    /// hyper's default, for which it uses the stack. With any other limit, it fills 64 bytes for
    /// each field that it could read, in each request: about 10 instructions a field.
    pub(super) const FIELDS_ON_STACK: usize = 100;
    const BYTES: u32 = 64 << 10;
    /// The shortest field, `a:` and a line break, has four bytes.
    const MOST_FIELDS: usize = Self::BYTES as usize / 4;
    /// Every request pays for the margin too. A margin of 100 would add 1 to 2 % to the CPU time of
    /// a small request.
    const FIELD_MARGIN: usize = 10;

    pub(super) fn accepted(limits: &ConnectionLimits) -> Self {
        Self { bytes: Self::BYTES, fields: limits.header_fields.min(Self::MOST_FIELDS) }
    }

    /// hyper's own 431 has no body. It has to read a header section for that to get the response of
    /// the contract.
    pub(super) fn with_margin(self) -> Self {
        let fields = if self.fields <= Self::FIELDS_ON_STACK {
            Self::FIELDS_ON_STACK
        } else {
            self.fields + Self::FIELD_MARGIN
        };
        Self { bytes: 2 * self.bytes, fields }
    }
}

pub(super) struct Head {
    /// The size of the target and the header fields.
    pub(super) bytes: usize,
    pub(super) is_too_large: bool,
}

/// A request that a proxy might understand differently than this server.
#[derive(Clone, Copy)]
pub(super) enum HeadFault {
    /// RFC 9112, 3.2.
    Host,
    /// RFC 9112, 6.1. hyper would remove the chunks, and pass on a body that is still encoded.
    TransferCoding,
}

impl HeadFault {
    pub(super) fn response(self) -> Response<Body> {
        match self {
            Self::Host => {
                plain_problem(StatusCode::BAD_REQUEST, "the request must have exactly one `Host`")
            }
            Self::TransferCoding => plain_problem(
                StatusCode::NOT_IMPLEMENTED,
                "`chunked` is the only supported `Transfer-Encoding`",
            ),
        }
    }
}

/// Makes all checks in one pass over the fields.
pub(super) fn inspect(request: &Request<Body>, limit: HeaderLimit) -> Result<Head, HeadFault> {
    let mut hosts = 0_usize;
    let mut codings = 0_usize;
    let mut bytes = request.uri().path_and_query().map_or(0, |target| target.as_str().len());
    for (name, value) in request.headers() {
        bytes += name.as_str().len() + value.len() + ": \r\n".len();
        if *name == HOST {
            hosts += 1;
        } else if *name == TRANSFER_ENCODING {
            let listed = value.as_bytes().split(|byte| *byte == b',');
            codings += listed.filter(|coding| !coding.trim_ascii().is_empty()).count();
        }
    }
    if hosts > 1 || (hosts == 0 && request.version() == Version::HTTP_11) {
        return Err(HeadFault::Host);
    }
    // hyper has checked that the last one is `chunked`.
    if codings > 1 {
        return Err(HeadFault::TransferCoding);
    }
    let has_too_many =
        request.version() < Version::HTTP_2 && request.headers().len() > limit.fields;
    Ok(Head { bytes, is_too_large: has_too_many || bytes > limit.bytes as usize })
}

/// Gives a request of HTTP/2 the `Host` and the single `Cookie` that applications expect (RFC 9113,
/// 8.2.3 and 8.3.1).
pub(super) fn restore_header_fields(request: &mut Request<Body>) {
    if let Some(host) =
        request.uri().authority().and_then(|host| HeaderValue::from_str(host.as_str()).ok())
    {
        request.headers_mut().insert(HOST, host);
    }
    let cookies: Vec<&[u8]> =
        request.headers().get_all(COOKIE).iter().map(HeaderValue::as_bytes).collect();
    if cookies.len() > 1
        && let Ok(joined) = HeaderValue::from_bytes(&cookies.join(&b"; "[..]))
    {
        request.headers_mut().insert(COOKIE, joined);
    }
}
