//! Serves Conduit: `conduit [ADDRESS] [DATABASE]`.

use std::error::Error;

use conduit::App;
use conduit_api::prelude::serve;
use tower_http::cors::CorsLayer;

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    tracing_subscriber::fmt::init();
    let mut arguments = std::env::args().skip(1);
    let address = arguments.next().unwrap_or_else(|| "127.0.0.1:8080".to_owned());
    let database = arguments.next().unwrap_or_else(|| "conduit.db".to_owned());

    let service = App::open(database).await?.into_service();
    // Frontends are loaded from other origins.
    let router = axum::Router::new().nest_service("/api", service).layer(CorsLayer::permissive());
    let listener = tokio::net::TcpListener::bind(address).await?;
    tracing::info!("listening on http://{}/api", listener.local_addr()?);
    serve(listener, router).with_docs(include_str!("../api/openapi.json")).await?;
    Ok(())
}
