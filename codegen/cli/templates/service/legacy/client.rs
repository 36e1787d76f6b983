//! Calls the service. Run it with `cargo run --example client`, optionally passing a base URL.
//!
//! To call an `https://` URL, enable the `reqwest` feature of `my-service-api` in `Cargo.toml`,
//! which adds a TLS library.

use my_service_api::client::Client;
use my_service_api::counterpart::client::ReqwestTransport;
use my_service_api::operations::*;

#[tokio::main]
async fn main() {
    let url = std::env::args().nth(1).unwrap_or_else(|| "http://127.0.0.1:8080".to_owned());
    let client = Client::new(ReqwestTransport::new(url));
    match client.list_entries().await {
        Ok(response) => println!("{response:?}"),
        Err(error) => println!("{error}"),
    }
}
