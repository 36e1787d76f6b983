//! The handlers of [`crate::library`] and [`crate::archive`] as REST.

mod connect;
mod evolution;
mod guards;
mod guide;
mod masks;
mod memory;
mod metrics;
mod nginx;
mod port;
mod requests;
mod strict;

pub(crate) fn http_client() -> reqwest::Client {
    reqwest::Client::builder().tls_certs_only([]).no_proxy().build().unwrap()
}
