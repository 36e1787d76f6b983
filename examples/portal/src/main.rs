//! A portal where a team orders repositories. Gitea keeps them, and a billing service charges for
//! them.
//!
//! Start it with `team-portal [ADDRESS]`. The README lists the variables that it reads.

mod handlers;
mod upstreams;

use std::error::Error;

use api::prelude::*;
use billing::counterpart::client::OAuth2;

use self::handlers::App;

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    tracing_subscriber::fmt().with_writer(std::io::stderr).init();

    let gitea = gitea::client::Client::new(variable("GITEA_URL")? + "/api/v1")
        .with_authorization_header_token(format!("token {}", variable("GITEA_TOKEN")?));

    let login = OAuth2::client_credentials(variable("CLIENT_ID")?, variable("CLIENT_SECRET")?)
        .with_token_url(variable("TOKEN_URL")?);
    let billing = billing::client::Client::new(variable("BILLING_URL")?).with_login(login);

    let service = Router { api: App { gitea, billing } }
        .map_error(upstreams::gitea_problem)
        .map_error(upstreams::billing_problem)
        .map_error(upstreams::outage_problem)
        .into_service();

    let address = std::env::args().nth(1).unwrap_or_else(|| "127.0.0.1:8080".to_owned());
    let listener = tokio::net::TcpListener::bind(address).await?;
    println!("listening on http://{}", listener.local_addr()?);
    serve(listener, service).await?;
    Ok(())
}

fn variable(name: &str) -> Result<String, String> {
    std::env::var(name).map_err(|error| format!("{name}: {error}"))
}
