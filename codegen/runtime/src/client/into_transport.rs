//! The first argument of a client's constructor.

use super::Transport;
use std::sync::Arc;

/// Where a client sends its requests: a base URL, or any [`Transport`].
///
/// A URL uses `ReqwestTransport` if the `reqwest` or `reqwest-no-tls` feature is enabled. Otherwise
/// it uses `PlainHttpTransport`, which requires the `plain-http` feature. An invalid URL causes an
/// error when you send a request.
#[diagnostic::on_unimplemented(
    message = "a client can't send requests to `{Self}`",
    label = "expected a URL as `&str` or `String`, or a transport",
    note = "to use a URL, enable the generated crate's `reqwest` or `plain-http` feature"
)]
pub trait IntoTransport {
    #[doc(hidden)]
    fn into_target(self) -> Target;
}

/// The place to which a client sends its requests.
#[doc(hidden)]
pub enum Target {
    /// The base URL, and the function that creates the transport for a URL.
    Url(String, fn(String) -> Arc<dyn Transport>),
    Transport(Arc<dyn Transport>),
}

#[diagnostic::do_not_recommend]
impl<T: Transport + 'static> IntoTransport for T {
    fn into_target(self) -> Target {
        Target::Transport(Arc::new(self))
    }
}

#[cfg(any(feature = "plain-http", feature = "reqwest-no-tls"))]
mod urls {
    use super::{Arc, IntoTransport, Target};
    #[cfg(not(feature = "reqwest-no-tls"))]
    use crate::client::PlainHttpTransport as DefaultTransport;
    #[cfg(feature = "reqwest-no-tls")]
    use crate::client::ReqwestTransport as DefaultTransport;

    impl IntoTransport for String {
        fn into_target(self) -> Target {
            Target::Url(self, |url| Arc::new(DefaultTransport::new(url)))
        }
    }

    impl IntoTransport for &String {
        fn into_target(self) -> Target {
            self.clone().into_target()
        }
    }

    impl IntoTransport for &str {
        fn into_target(self) -> Target {
            self.to_owned().into_target()
        }
    }
}
