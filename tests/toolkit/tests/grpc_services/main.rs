//! Generated gRPC servers and clients that call each other. The tests with other implementations,
//! with REST and with validation are in `tests/toolkit/interop`.

mod abandoned;
mod backends;
mod calls;
mod client_failures;
mod connections;
mod coverage;
mod decoded_size;
mod desk;
mod error_mapping;
mod errors;
mod generated;
#[cfg(feature = "full")]
mod http1;
#[cfg(feature = "full")]
mod lifecycle;
#[cfg(unix)]
mod listener;
mod logs;
#[cfg(feature = "full")]
mod metrics;
mod migration;
mod receiving;
mod relay;
mod resending;
mod restarts;
mod retries;
mod shop;
mod spans;
mod streams;
mod strict;
#[cfg(feature = "full")]
mod tls;
mod upstreams;
