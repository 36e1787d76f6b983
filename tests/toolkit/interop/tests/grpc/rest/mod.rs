//! The handlers of [`crate::library`] as REST.

mod guards;
mod guide;
mod memory;
mod requests;

fn http_client() -> reqwest::Client {
    reqwest::Client::builder().tls_certs_only([]).no_proxy().build().unwrap()
}
