//! The two servers that the pod of a hub reaches over TLS, on one port and with a private
//! authority.
//!
//! The issuer publishes a key. The API server of the cluster enforces the Role of a release, and
//! passes what that allows on to the workspace that stands in for the cluster.

use axum::body::Body;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use axum::serve::Listener;
use axum::{Json, Router};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use counterpart_test_support::charts::helm::{Release, items, text};
use http::StatusCode;
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_FIXED_SIGNING as ES256, EcdsaKeyPair, KeyPair};
use serde_json::json;
use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};
use std::time::UNIX_EPOCH;
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::pki_types::PrivatePkcs8KeyDer;
use tokio_rustls::rustls::{ServerConfig, crypto};

pub(crate) struct Front {
    pub(crate) port: u16,
    pub(crate) issuer: String,
    /// PEM.
    pub(crate) certificate: String,
    key: EcdsaKeyPair,
    api: Arc<ApiServer>,
}

struct ApiServer {
    cluster: kube::Client,
    /// The release whose Role is in force.
    release: Mutex<Release>,
    verbs: Mutex<BTreeSet<String>>,
}

struct TlsListener(TcpListener, TlsAcceptor);

impl Front {
    pub(crate) async fn start(cluster: kube::Client) -> Self {
        let identity = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap();
        let tls =
            ServerConfig::builder_with_provider(Arc::new(crypto::aws_lc_rs::default_provider()));
        let tls = tls.with_safe_default_protocol_versions().unwrap().with_no_client_auth();
        let private = PrivatePkcs8KeyDer::from(identity.signing_key.serialize_der());
        let tls = tls.with_single_cert(vec![identity.cert.der().clone()], private.into()).unwrap();
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();

        let issuer = format!("https://127.0.0.1:{port}");
        let random = SystemRandom::new();
        let key = EcdsaKeyPair::generate_pkcs8(&ES256, &random).unwrap();
        let key = EcdsaKeyPair::from_pkcs8(&ES256, key.as_ref(), &random).unwrap();
        let (x, y) = key.public_key().as_ref()[1..].split_at(32);
        let keys = json!({ "keys": [{ "kty": "EC", "crv": "P-256", "kid": "1", "x": encode(x), "y": encode(y) }] });
        let configuration = json!({ "issuer": issuer, "jwks_uri": format!("{issuer}/keys") });

        let api =
            Arc::new(ApiServer { cluster, release: Mutex::default(), verbs: Mutex::default() });
        let router = Router::new()
            .route("/.well-known/openid-configuration", get(Json(configuration)))
            .route("/keys", get(Json(keys)))
            .fallback(pass_on)
            .with_state(api.clone());
        let listener = TlsListener(listener, TlsAcceptor::from(Arc::new(tls)));
        tokio::spawn(async move { axum::serve(listener, router).await });
        Self { port, issuer, certificate: identity.cert.pem(), key, api }
    }

    /// A token of the issuer.
    pub(crate) fn token(&self, user: &str) -> String {
        let expiry = UNIX_EPOCH.elapsed().unwrap().as_secs() + 600;
        let claims = json!({ "iss": self.issuer, "aud": "hub", "sub": user, "exp": expiry });
        let signed =
            format!("{}.{}", encode(r#"{"alg":"ES256","kid":"1"}"#), encode(claims.to_string()));
        format!(
            "{signed}.{}",
            encode(self.key.sign(&SystemRandom::new(), signed.as_bytes()).unwrap())
        )
    }

    pub(crate) fn enforce_role_of(&self, release: &Release) {
        release.clone_into(&mut self.api.release.lock().unwrap());
    }

    /// The verbs of all requests to the API server, allowed or not.
    pub(crate) fn requested_verbs(&self) -> BTreeSet<String> {
        self.api.verbs.lock().unwrap().clone()
    }
}

impl ApiServer {
    /// The token of an account is its namespace and its name.
    fn allows(&self, request: &Request) -> bool {
        let Some(path) = request.uri().path().strip_prefix("/api/v1/namespaces/") else {
            return false;
        };
        let parts: Vec<_> = path.split('/').collect();
        let verb = match request.method().as_str() {
            "GET" if request.uri().query().is_some_and(|query| query.contains("watch=true")) => {
                "watch".to_owned()
            }
            "GET" if parts.len() == 2 => "list".to_owned(),
            "POST" => "create".to_owned(),
            "PUT" => "update".to_owned(),
            method => method.to_lowercase(),
        };
        self.verbs.lock().unwrap().insert(verb.clone());
        let release = self.release.lock().unwrap();
        let role = release.find("Role").unwrap();
        let binding = release.find("RoleBinding").unwrap();
        let permission = &role["rules"][0];
        let subject = &binding["subjects"][0];
        let token = format!("Bearer {}/{}", text(&subject["namespace"]), text(&subject["name"]));
        request.headers().get("authorization").is_some_and(|sent| *sent == token)
            && binding["roleRef"]["name"] == role["metadata"]["name"]
            && [role, binding].iter().all(|object| object["metadata"]["namespace"] == parts[0])
            && items(&permission["resources"]).contains(&parts[1].into())
            && items(&permission["verbs"]).contains(&verb.into())
    }
}

async fn pass_on(State(api): State<Arc<ApiServer>>, request: Request) -> Response {
    if !api.allows(&request) {
        return StatusCode::FORBIDDEN.into_response();
    }
    let (mut parts, body) = request.into_parts();
    parts.headers.remove("host");
    parts.headers.remove("authorization");
    let body = axum::body::to_bytes(body, usize::MAX).await.unwrap();
    match api.cluster.send(Request::from_parts(parts, body.into())).await {
        Ok(response) => response.map(Body::new),
        Err(_) => StatusCode::BAD_GATEWAY.into_response(),
    }
}

impl Listener for TlsListener {
    type Io = tokio_rustls::server::TlsStream<TcpStream>;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (Self::Io, SocketAddr) {
        loop {
            let (stream, address) = Listener::accept(&mut self.0).await;
            if let Ok(stream) = self.1.accept(stream).await {
                return (stream, address);
            }
        }
    }

    fn local_addr(&self) -> std::io::Result<SocketAddr> {
        self.0.local_addr()
    }
}

fn encode(bytes: impl AsRef<[u8]>) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}
