//! The example `portal`, with a real Gitea, and a billing service that checks tokens with
//! oidc-provider.

mod billing;
mod overlay;
mod served;

use std::path::Path;
use std::process::{Command, Stdio};

use counterpart_test_support::components::component;
use counterpart_test_support::gitea::{Gitea, USER};
use counterpart_test_support::issuer::{CLIENT, Issuer, SECRET};
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::{Program, program};
use serde_json::{Value, json};

use crate::billing::{Billing, Event};

/// Creating the repositories takes longer than all calls, so both documents share one test.
#[tokio::test(flavor = "multi_thread")]
async fn the_portal_works_with_our_document_of_gitea_and_with_the_served_one() {
    let Some(gitea) = component("COUNTERPART_GITEA") else { return };
    let Some(modules) = component("COUNTERPART_OIDC_PROVIDER") else { return };
    let folder = tempfile::tempdir().unwrap();
    let gitea = Gitea::start(&gitea, folder.path());
    let mut names = create_repositories(&gitea, 250).await;

    let response = http_client().get(gitea.url() + "/swagger.v1.json").send().await.unwrap();
    let document = response.error_for_status().unwrap().text().await.unwrap();
    for (label, program) in
        [("own", program("team-portal")), ("served", served::compile_portal(&document))]
    {
        let issuer = Issuer::start_with_short_first_token(&modules, reserve_address());
        let portal = Portal::start(&program, &gitea, &issuer).await;
        assert_eq!(portal.names().await, names, "{label}");
        portal.shows_the_messages_of_gitea(&names[0]).await;

        let ordered = [format!("{label}-first"), format!("{label}-second")];
        portal.charges_each_order_once(&gitea, &ordered).await;
        names.extend(ordered);
        names.sort();
        assert_eq!(portal.names().await, names, "{label}");
    }
}

struct Portal {
    /// The URL of its repositories.
    url: String,
    billing: Billing,
    _process: Program,
}

impl Portal {
    async fn start(program: &Path, gitea: &Gitea, issuer: &Issuer) -> Self {
        let billing = Billing::new(issuer);
        let mut command = Command::new(program);
        command.env("GITEA_URL", gitea.url()).env("GITEA_TOKEN", gitea.token());
        command.env("BILLING_URL", billing.serve().await).env("TOKEN_URL", issuer.token_url());
        command.env("CLIENT_ID", CLIENT).env("CLIENT_SECRET", SECRET);
        let mut process = Program::start(command.arg("127.0.0.1:0").stdout(Stdio::piped()));
        let url = format!("http://{}/repositories", process.read_address().unwrap());
        Self { url, billing, _process: process }
    }

    async fn shows_the_messages_of_gitea(&self, taken: &str) {
        assert_eq!(
            self.order("no spaces").await,
            (422, json!({ "message": "[Name]: AlphaDashDot" }))
        );
        let message = "The repository with the same name already exists.";
        assert_eq!(self.order(taken).await, (422, json!({ "message": message })));
        assert_eq!(self.billing.ledger().events, []);
    }

    async fn charges_each_order_once(&self, gitea: &Gitea, names: &[String; 2]) {
        for name in names {
            let clone_url = format!("{}/{USER}/{name}.git", gitea.url());
            assert_eq!(
                self.order(name).await,
                (201, json!({ "name": name, "clone_url": clone_url }))
            );
        }
        let ledger = self.billing.ledger();
        let first = [Event::ExpiredToken, Event::Throttled, Event::Charged];
        let second = [Event::ChargedWithoutConfirmation, Event::KnownKey];
        assert_eq!(ledger.events, [first.as_slice(), second.as_slice()].concat());
        let mut purposes: Vec<String> = ledger.charges.into_values().collect();
        purposes.sort();
        assert_eq!(purposes, names.each_ref().map(|name| format!("repository {name}")));
    }

    /// The sorted names of all repositories.
    async fn names(&self) -> Vec<String> {
        let (status, list) = send(http_client().get(&self.url)).await;
        assert_eq!(status, 200, "{list}");
        let name = |repository: &Value| repository["name"].as_str().unwrap().to_owned();
        let mut names: Vec<String> = list.as_array().unwrap().iter().map(name).collect();
        names.sort();
        names
    }

    async fn order(&self, name: &str) -> (u16, Value) {
        send(with_name(http_client().post(&self.url), name)).await
    }
}

/// Returns their sorted names.
async fn create_repositories(gitea: &Gitea, count: usize) -> Vec<String> {
    let names: Vec<String> = (0..count).map(|number| format!("repository-{number:03}")).collect();
    let client = http_client();
    for name in &names {
        let request = client.post(gitea.url() + "/api/v1/user/repos").bearer_auth(gitea.token());
        let (status, body) = send(with_name(request, name)).await;
        assert_eq!(status, 201, "{body}");
    }
    names
}

fn with_name(request: reqwest::RequestBuilder, name: &str) -> reqwest::RequestBuilder {
    request.header("Content-Type", "application/json").body(json!({ "name": name }).to_string())
}

/// Returns the status and the body, which is `null` if it is no JSON.
async fn send(request: reqwest::RequestBuilder) -> (u16, Value) {
    let response = request.send().await.unwrap();
    (
        response.status().as_u16(),
        serde_json::from_str(&response.text().await.unwrap()).unwrap_or_default(),
    )
}

fn http_client() -> reqwest::Client {
    reqwest::Client::builder().tls_certs_only([]).no_proxy().build().unwrap()
}
