//! Settings of a service that the contract does not specify.

use std::time::Duration;

/// 64 times the default `body_limit`, and a quarter of what `serve` has for all requests.
pub(super) const DECODED_LIMIT: usize = 128 << 20;

/// Settings of a service that the contract does not specify.
///
/// ```
/// use std::time::Duration;
/// use counterpart::server::Options;
///
/// let mut options = Options::default();
/// options.deadline = Some(Duration::from_secs(10));
/// ```
///
/// If an operation does not document the status for a request beyond a limit, the request gets a
/// documented response that fits, such as the 400.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Options {
    /// The maximum size of request bodies in bytes, for operations whose contract sets none.
    ///
    /// It includes uploads. Beyond the limit, the status is 413. Default: 2 MiB.
    pub body_limit: u64,
    /// The maximum memory in bytes for the arrays, maps and boxes of one decoded request, or of one
    /// item of a stream. A short text can need much: each `{}` in a list takes the size of its Rust
    /// type. Beyond the limit, the status is 413.
    ///
    /// For example, 2 MiB of `[{},{},…]` would take 487 MiB if the items have 30 optional strings.
    /// Such a request gets 413 when it reaches `decoded_limit`, on any server, and the response
    /// names the limit. With `maxItems: 100`, it gets 400 before any item is decoded.
    ///
    /// With `None`, the limit is 128 MiB. Code with an interface before `v4` then has no limit.
    pub decoded_limit: Option<usize>,
    /// The time in which a request body must arrive. For streamed and multipart bodies it is the
    /// longest pause between two chunks.
    ///
    /// A signed request, such as a webhook, is always held in memory, and must arrive whole within
    /// that time. Time in which the process is suspended does not count against a caller.
    ///
    /// Beyond the limit, the status is 408. Default: 30 s.
    pub body_timeout: Duration,
    /// The pause after which an event stream gets a comment, so that proxies keep it open and
    /// vanished callers are noticed. Default: 15 s.
    ///
    /// The server also sends events with `Cache-Control: no-cache` and `X-Accel-Buffering: no`, so
    /// that nginx does not hold them back.
    pub heartbeat: Option<Duration>,
    /// The time from the arrival of a request until its handler has returned, including the
    /// authenticator and the authorization check; unlimited if `None`. It does not apply to the
    /// handler of a pass-through operation.
    ///
    /// Beyond the limit, the status is 503. Default: `None`.
    pub deadline: Option<Duration>,
    /// Whether to keep the `X-Request-Id` that a caller sends, instead of generating one.
    ///
    /// Default: `true`. The server keeps the `X-Request-Id` of a request if it has up to 128
    /// letters, digits and characters of `-_.:+/=`. For any other request, the server generates one
    /// of 32 hexadecimal digits. The name of the field is fixed, so to use another, such as
    /// `X-Correlation-Id`, let a layer copy its value.
    pub accepts_request_ids: bool,
    /// The maximum length of the request target in bytes.
    ///
    /// The target is the path and the query. Beyond the limit, the status is 414. Default: 8 KiB.
    pub target_limit: usize,
    /// Whether to check the responses of handlers against their schemas, as clients do. A violation
    /// is logged, and the caller receives the contract's response for internal errors. By default,
    /// only debug builds check responses, because it takes as long as checking a request of the
    /// same size.
    pub checks_responses: bool,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            body_limit: 2 << 20,
            decoded_limit: None,
            body_timeout: Duration::from_secs(30),
            heartbeat: Some(Duration::from_secs(15)),
            deadline: None,
            accepts_request_ids: true,
            target_limit: 8 << 10,
            checks_responses: cfg!(debug_assertions),
        }
    }
}
