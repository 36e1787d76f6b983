//! Settings of a service that the contract does not specify.

use std::time::Duration;

/// 64 times the default `body_limit`, and a quarter of what `serve` has for all requests.
pub(super) const DECODED_LIMIT: usize = 128 << 20;

/// Service settings that aren't part of the contract.
///
/// ```
/// use std::time::Duration;
/// use counterpart::server::Options;
///
/// let mut options = Options::default();
/// options.deadline = Some(Duration::from_secs(10));
/// ```
///
/// If a request exceeds a limit and the operation doesn't document the corresponding status, the
/// server sends a suitable documented response instead, such as the 400.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Options {
    /// The maximum request body size in bytes, for operations that don't set their own limit in the
    /// contract.
    ///
    /// This also applies to uploads. Larger requests are rejected with 413. The default is 2 MiB.
    pub body_limit: u64,
    /// How many bytes a decoded request or stream item may allocate for arrays, maps and boxes.
    /// Small inputs can use a lot of memory, because each `{}` in a list takes up the full size of
    /// its Rust type. Requests over the limit are rejected with 413.
    ///
    /// For example, 2 MiB of `[{},{},…]` would take 487 MiB if each item has 30 optional strings.
    /// On any server, such a request is rejected as soon as it reaches `decoded_limit`, with a 413
    /// that states the limit. With `maxItems: 100`, it's rejected with 400 before any item is
    /// decoded.
    ///
    /// `None` means 128 MiB.
    pub decoded_limit: Option<usize>,
    /// The memory budget for request bodies and their decoded values, unless the service runs under
    /// `serve`, whose `ConnectionLimits::buffered_bytes` applies instead.
    ///
    /// A request is charged until its handler ends, and a line or event stream for one item at a
    /// time. While the budget is exhausted, requests that need more than 64 KiB get a 503. A body
    /// that announces at most that size isn't counted, only the values that are decoded from it.
    ///
    /// `None` means 512 MiB, shared with the other HTTP and gRPC services in the process.
    pub buffered_bytes: Option<usize>,
    /// The timeout for receiving a request body. For streaming and multipart bodies, it's the
    /// maximum gap between chunks.
    ///
    /// Signed requests, such as webhooks, are always buffered, and must arrive in full within the
    /// timeout. Time spent while the process is suspended doesn't count.
    ///
    /// Requests that time out are rejected with 408. The default is 30 seconds.
    pub body_timeout: Duration,
    /// How long an event stream can be idle before the server sends a keep-alive comment. This
    /// stops proxies from closing the stream, and detects clients that have gone away. The default
    /// is 15 seconds.
    ///
    /// Event streams are also sent with `Cache-Control: no-cache` and `X-Accel-Buffering: no`, so
    /// that nginx doesn't buffer them. JSON Lines responses only get the latter header.
    #[doc(alias = "keep_alive")]
    pub heartbeat: Option<Duration>,
    /// The time limit from when a request arrives until its handler returns, including
    /// authentication and authorization. `None` means no limit. It doesn't apply to pass-through
    /// handlers.
    ///
    /// Requests that miss the deadline get a 503. A `POST` or `PATCH` handler that has begun
    /// [keeps running](super::Service#when-a-caller-leaves), so if clients retry it with an
    /// `Idempotency-Key`, record that key first. **A `PUT` or `DELETE` handler is cancelled, even
    /// in the middle of a write**, because clients always retry these. The default is `None`.
    pub deadline: Option<Duration>,
    /// Whether to keep the `X-Request-Id` that a caller sends, instead of generating one.
    ///
    /// The default is `true`. An incoming `X-Request-Id` is kept if it's at most 128 characters
    /// long, and only contains letters, digits and `-_.:+/=`. Otherwise, the server generates a
    /// 32-digit hexadecimal ID. The header name isn't configurable, so to use another header such
    /// as `X-Correlation-Id`, copy its value in a layer.
    pub accepts_request_ids: bool,
    /// The maximum length of the request target in bytes.
    ///
    /// The target consists of the path and query. Longer targets are rejected with 414. The default
    /// is 8 KiB.
    pub target_limit: usize,
    /// Whether to validate handlers' responses against their schemas, as clients do. Violations are
    /// logged, and the caller receives the contract's internal error response. By default, this is
    /// only enabled in debug builds, because it costs as much as validating a request of the same
    /// size.
    pub checks_responses: bool,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            body_limit: 2 << 20,
            decoded_limit: None,
            buffered_bytes: None,
            body_timeout: Duration::from_secs(30),
            heartbeat: Some(Duration::from_secs(15)),
            deadline: None,
            accepts_request_ids: true,
            target_limit: 8 << 10,
            checks_responses: cfg!(debug_assertions),
        }
    }
}
