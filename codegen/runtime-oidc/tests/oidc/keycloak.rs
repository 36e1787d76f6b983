//! The guide's advice on Keycloak, and the rotation of a realm's keys, against a real server.

use std::collections::BTreeSet;
use std::fs::File;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use counterpart_oidc::{Oidc, Roles};
use counterpart_test_support::components::soak_component;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;
use serde_json::{Value, json};
use tokio::task::JoinSet;

use crate::{Log, caller, grpc, request_tokens};

const CALLERS: usize = 4;
/// The first start compiles the server, which takes minutes on a busy machine.
const STARTUP: Duration = Duration::from_mins(15);

const AS_MACHINE: &str = "grant_type=client_credentials&client_id=web&client_secret=secret";
const AS_ADA: &str = "grant_type=password&username=ada&password=secret&client_secret=secret";

struct Keycloak {
    url: String,
    _process: Program,
}

impl Keycloak {
    async fn start(home: &Path, log: &Path) -> Self {
        let address = reserve_address();
        let mut command = Command::new(home.join("bin/kc.sh"));
        command.args(["start-dev", "--db=dev-mem", "--cache=local", "--http-host=127.0.0.1"]);
        command.arg(format!("--http-port={}", address.port()));
        command.env("KC_BOOTSTRAP_ADMIN_USERNAME", "admin");
        command.env("KC_BOOTSTRAP_ADMIN_PASSWORD", "admin");
        command.env("JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1");
        let mut process = Program::start(command.stdout(File::create(log).unwrap()));

        let url = format!("http://{address}");
        let since = std::time::Instant::now();
        loop {
            let said = std::fs::read_to_string(log).unwrap();
            if said.contains(&format!("Listening on: {url}")) && said.contains("temporary admin") {
                return Self { url, _process: process };
            }
            assert!(process.try_wait().unwrap().is_none() && since.elapsed() < STARTUP, "{said}");
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
    }

    async fn token(&self, realm: &str, form: &str, kind: &str) -> String {
        let url = format!("{}/realms/{realm}/protocol/openid-connect/token", self.url);
        request_tokens(&url, form).await[kind].as_str().unwrap().to_owned()
    }

    /// Posts to the admin API.
    async fn create(&self, path: &str, body: Value) {
        let form = "grant_type=password&client_id=admin-cli&username=admin&password=admin";
        let token = self.token("master", form, "access_token").await;
        let client = reqwest::Client::builder().no_proxy().build().unwrap();
        let request = client.post(format!("{}/admin/{path}", self.url)).bearer_auth(token);
        let request = request.header("Content-Type", "application/json").body(body.to_string());
        let response = request.send().await.unwrap();
        assert_eq!(response.status(), 201, "{}", response.text().await.unwrap());
    }
}

/// A realm whose client `web` has an audience mapper, while the client `shop` only has the name of
/// the audience.
fn realm() -> Value {
    let client = |id: &str, mappers: Value| {
        json!({
            "clientId": id, "secret": "secret", "protocolMappers": mappers,
            "serviceAccountsEnabled": true, "directAccessGrantsEnabled": true,
        })
    };
    let mapper = json!({
        "name": "shop", "protocol": "openid-connect", "protocolMapper": "oidc-audience-mapper",
        "config": {"included.custom.audience": "shop", "access.token.claim": "true"},
    });
    json!({
        "realm": "acme", "enabled": true,
        "roles": {"realm": [{"name": "board"}]},
        "clients": [client("web", json!([mapper])), client("shop", json!([]))],
        "users": [{
            "username": "ada", "enabled": true, "realmRoles": ["board", "default-roles-acme"],
            "email": "ada@example.com", "firstName": "Ada", "lastName": "Lovelace",
            "credentials": [{"type": "password", "value": "secret"}],
        }],
    })
}

#[tokio::test]
async fn a_realm_admits_its_callers_and_rotates_its_keys_without_losing_a_call() {
    let Some(home) = soak_component("COUNTERPART_KEYCLOAK") else { return };
    let folder = tempfile::tempdir().unwrap();
    let keycloak = Arc::new(Keycloak::start(&home, &folder.path().join("log")).await);
    keycloak.create("realms", realm()).await;
    let builder = Oidc::builder(format!("{}/realms/acme", keycloak.url), "shop");
    let builder = builder.roles_from("/realm_access/roles").require_claim("typ", "Bearer");
    let oidc = builder.start().await.unwrap();

    only_access_tokens_with_the_audience_pass(&keycloak, &oidc).await;

    let is_done = Arc::new(AtomicBool::new(false));
    let mut callers = JoinSet::new();
    for _ in 0..CALLERS {
        callers.spawn(call_until(keycloak.clone(), oidc.clone(), is_done.clone()));
    }
    for priority in ["200", "300"] {
        // A second rotation within five seconds would meet the pause between reloads.
        tokio::time::sleep(Duration::from_secs(8)).await;
        let key = json!({
            "name": priority, "providerId": "rsa-generated", "config": {"priority": [priority]},
            "providerType": "org.keycloak.keys.KeyProvider",
        });
        keycloak.create("realms/acme/components", key).await;
    }
    is_done.store(true, Ordering::Relaxed);

    let headers = callers.join_all().await.concat();
    println!("{} tokens passed", headers.len());
    assert_eq!(BTreeSet::from_iter(headers).len(), 3, "each key has signed tokens");
}

async fn only_access_tokens_with_the_audience_pass(keycloak: &Keycloak, oidc: &Oidc) {
    let (log, _guard) = Log::capture();
    let token = async |client: &str, kind: &str| {
        keycloak.token("acme", &format!("{AS_ADA}&client_id={client}&scope=openid"), kind).await
    };

    let ada = caller(oidc, &token("web", "access_token").await).await.unwrap();
    assert!(ada.has_scope("profile") && !ada.has_scope("board"));
    assert!(ada.get::<Roles>().unwrap().contains("board"));

    assert!(caller(oidc, &token("shop", "access_token").await).await.is_err());
    let line = log.take();
    assert!(line.contains(r#"received="account" expected="shop""#), "{line}");

    let id_token = caller(oidc, &token("shop", "id_token").await).await;
    assert_eq!(id_token.unwrap_err(), "the token's claim `typ` is missing or invalid");
}

/// Verifies new tokens for HTTP and gRPC, and returns their headers, which name their keys.
async fn call_until(keycloak: Arc<Keycloak>, oidc: Oidc, is_done: Arc<AtomicBool>) -> Vec<String> {
    let mut headers = Vec::new();
    loop {
        let is_last = is_done.load(Ordering::Relaxed);
        let token = keycloak.token("acme", AS_MACHINE, "access_token").await;
        let entries = [format!("Bearer {token}")];
        let (http, grpc) = tokio::join!(caller(&oidc, &token), grpc::subject(&oidc, &entries));
        assert_eq!(http.unwrap().subject(), grpc.unwrap());

        headers.extend(token.split('.').next().map(str::to_owned));
        if is_last {
            return headers;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}
