//! The clocks and the timers of clients. In a browser, those of the standard library and of tokio
//! panic.

#[cfg(all(feature = "client", target_arch = "wasm32", target_os = "unknown"))]
mod browser;
#[cfg(any(feature = "client", feature = "server"))]
mod peer_timeout;

#[cfg(all(feature = "client", target_arch = "wasm32", target_os = "unknown"))]
pub(crate) use browser::*;
#[cfg(not(all(feature = "client", target_arch = "wasm32", target_os = "unknown")))]
pub(crate) use native::*;
#[cfg(any(feature = "client", feature = "server"))]
pub(crate) use peer_timeout::PeerTimeout;

#[cfg(not(all(feature = "client", target_arch = "wasm32", target_os = "unknown")))]
mod native {
    use std::time::SystemTime;
    #[cfg(feature = "client")]
    pub(crate) use tokio::time::timeout;
    #[cfg(any(feature = "client", feature = "server"))]
    pub(crate) use tokio::time::{Instant, Sleep, sleep};

    pub(crate) fn system_time() -> SystemTime {
        SystemTime::now()
    }
}
