//! Calls the API. Pass its base URL as the first argument.

use my_api::prelude::Client;

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let url = std::env::args().nth(1).ok_or("missing API URL; usage: `cargo run -- URL`")?;
    let client = Client::new(url);
    println!("{:#?}", client.list_entries().await?);
    Ok(())
}
