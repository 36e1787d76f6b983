//! Every shape of `security` in `constructs/security.yaml`, on every side that reads it. Only the
//! client-only crate has the malformed shapes.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::http::{Request, Response};
use counterpart::Body;
use counterpart::client::{Credential, IncomingCall, Transport, TransportFuture};
use counterpart::server::{Call, Caller, Failure, SecurityRequirement, Service, Unauthenticated};
use counterpart::webhooks::Subscriber;
use counterpart_build::{Build, Sides};

macro_rules! generated {
    ($module:ident, $path:literal) => {
        #[allow(clippy::pedantic, reason = "it is generated code")]
        mod $module {
            include!(concat!(env!("OUT_DIR"), $path));
        }
    };
}

generated!(both, "/vault/mod.rs");
generated!(client_only, "/vault-client/mod.rs");
generated!(server_only, "/vault-server/mod.rs");

/// The expected behavior for one shape.
struct Row {
    name: &'static str,
    /// The server's status for a request without credentials. A missing operation gets a 404.
    server: u16,
    /// The same for the webhook receiver, in a crate with both sides and in a client-only one.
    receivers: [u16; 2],
    /// What a client sends if it has `user`, `key` and `tenant`. `None` if it has no method.
    client: Option<&'static str>,
    /// The same for a webhook sender.
    sender: Option<&'static str>,
    /// What that client sends of its own when it forwards a token.
    forwarding: Option<&'static str>,
}

const ALL: Option<&str> = Some("user key tenant");

macro_rules! table {
    ($($name:ident: $server:expr, $receivers:expr, $client:expr, $sender:expr, $forwarding:expr;)*) => {
        &[$(Row {
            name: stringify!($name),
            server: $server,
            receivers: $receivers,
            client: $client,
            sender: $sender,
            forwarding: $forwarding,
        }),*]
    };
}

const TABLE: &[Row] = table! {
    // Valid shapes. A webhook doesn't inherit the document's requirement.
    unstated:    401, [204, 204], Some("user"),       ALL,                Some("");
    public:      204, [204, 204], Some(""),           Some(""),           Some("");
    anonymous:   204, [204, 204], Some(""),           Some(""),           Some("");
    optional:    204, [204, 204], Some("user"),       Some("user"),       Some("");
    token:       401, [401, 401], Some("user"),       Some("user"),       Some("");
    key:         401, [401, 401], Some("key"),        Some("key"),        Some("key");
    keys:        401, [401, 401], Some("key tenant"), Some("key tenant"), Some("key tenant");
    either:      401, [401, 401], Some("user key"),   Some("user key"),   Some("");
    reversed:    401, [401, 401], Some("key tenant"), Some("key tenant"), Some("");
    both:        401, [401, 401], Some("user key"),   Some("user key"),   Some("key");
    redundant:   401, [401, 401], Some("user key"),   Some("user key"),   Some("");
    pair:        401, [401, 401], ALL,                ALL,                Some("");
    half:        401, [401, 401], Some("user key"),   Some("user key"),   Some("key");
    overlapping: 401, [401, 401], ALL,                ALL,                Some("tenant");
    certified:   401, [401, 401], Some("user key"),   Some("user key"),   Some("");
    // A malformed scope isn't enforced, but its scheme is.
    scope:       404, [404, 401], Some("user"),       None,               Some("");
    // Clients treat a value that isn't an array like a missing one.
    nothing:     404, [404, 204], ALL,                None,               Some("key tenant");
    empty:       404, [404, 204], ALL,                None,               Some("key tenant");
    object:      404, [404, 404], ALL,                None,               Some("key tenant");
    text:        404, [404, 404], ALL,                None,               Some("key tenant");
    flag:        404, [404, 404], ALL,                None,               Some("key tenant");
    // An array with a bad entry is skipped.
    names:       404, [404, 404], None,               None,               None;
    nested:      404, [404, 404], None,               None,               None;
    hole:        404, [404, 404], None,               None,               None;
};

/// Accepts every request that gets past the router.
#[derive(Clone)]
struct Open;

/// Implements a handler trait, which doesn't compile if it has any other method.
macro_rules! handlers {
    ($($module:ident)::+, $operations:path, $name:ident { $($method:ident $request:ident $result:ident,)* }) => {
        const _: () = {
            use $operations as operations;

            impl $($module)::+::$name for Open {
                $(async fn $method(&self, _: Call, _: operations::$request) -> operations::$result {
                    Ok(())
                })*
            }

            impl $($module)::+::Authenticator for Open {
                async fn authenticate(
                    &self,
                    _: $($module)::+::Credentials,
                    _: SecurityRequirement,
                ) -> Result<Caller, Failure<Unauthenticated>> {
                    Ok(Caller::new("user", "ada"))
                }
            }
        };
    };
}

macro_rules! server {
    ($module:ident, $name:ident) => {
        handlers!($module::server, $module::operations, $name {
            unstated UnstatedRequest UnstatedResult,
            public PublicRequest PublicResult,
            anonymous AnonymousRequest AnonymousResult,
            optional OptionalRequest OptionalResult,
            token TokenRequest TokenResult,
            key KeyRequest KeyResult,
            keys KeysRequest KeysResult,
            either EitherRequest EitherResult,
            reversed ReversedRequest ReversedResult,
            both BothRequest BothResult,
            redundant RedundantRequest RedundantResult,
            pair PairRequest PairResult,
            half HalfRequest HalfResult,
            overlapping OverlappingRequest OverlappingResult,
            certified CertifiedRequest CertifiedResult,
        });
    };
}

macro_rules! receiver {
    ($module:ident, $($more:tt)*) => {
        handlers!($module::webhooks::receiver, $module::webhooks::operations, Webhooks {
            on_unstated OnUnstatedRequest OnUnstatedResult,
            on_public OnPublicRequest OnPublicResult,
            on_anonymous OnAnonymousRequest OnAnonymousResult,
            on_optional OnOptionalRequest OnOptionalResult,
            on_token OnTokenRequest OnTokenResult,
            on_key OnKeyRequest OnKeyResult,
            on_keys OnKeysRequest OnKeysResult,
            on_either OnEitherRequest OnEitherResult,
            on_reversed OnReversedRequest OnReversedResult,
            on_both OnBothRequest OnBothResult,
            on_redundant OnRedundantRequest OnRedundantResult,
            on_pair OnPairRequest OnPairResult,
            on_half OnHalfRequest OnHalfResult,
            on_overlapping OnOverlappingRequest OnOverlappingResult,
            on_certified OnCertifiedRequest OnCertifiedResult,
            $($more)*
        });
    };
}

server!(both, Vault);
server!(server_only, VaultServer);
receiver!(both,);
receiver!(
    client_only,
    on_scope OnScopeRequest OnScopeResult,
    on_nothing OnNothingRequest OnNothingResult,
    on_empty OnEmptyRequest OnEmptyResult,
);

async fn anonymous_status(service: &Service, name: &str) -> u16 {
    let request = Request::post(format!("/{name}")).body(Body::empty()).unwrap();
    service.send(request).await.unwrap().status().as_u16()
}

#[tokio::test]
async fn no_handler_admits_a_caller_by_mistake() {
    let servers = [
        both::server::Router::shared(Open).into_service(),
        server_only::server::Router::shared(Open).into_service(),
    ];
    let receivers = [
        both::webhooks::receiver::Router::shared(Open).into_service().without_signature_check(),
        client_only::webhooks::receiver::Router::shared(Open)
            .into_service()
            .without_signature_check(),
    ];
    for row in TABLE {
        for server in &servers {
            assert_eq!(anonymous_status(server, row.name).await, row.server, "{}", row.name);
        }
        for (receiver, expected) in receivers.iter().zip(row.receivers) {
            assert_eq!(anonymous_status(receiver, row.name).await, expected, "{}", row.name);
        }
    }
}

/// A peer that records the credentials of the last request, and responds with a fixed status.
#[derive(Clone)]
struct Peer {
    status: u16,
    received: Arc<Mutex<Option<String>>>,
}

impl Peer {
    fn responding(status: u16) -> Self {
        Self { status, received: Arc::default() }
    }

    fn take(&self) -> Option<String> {
        self.received.lock().unwrap().take()
    }

    fn subscriber(&self) -> Subscriber {
        Subscriber::with_transport(self.clone(), "http://subscriber.example/hooks")
    }
}

impl Transport for Peer {
    fn send(&self, request: Request<Body>) -> TransportFuture<'_> {
        // Each credential's value is its own name.
        let header = |name| request.headers().get(name)?.to_str().ok();
        let token = header("authorization").and_then(|value| value.strip_prefix("Bearer "));
        let tenant = request.uri().query().and_then(|query| query.strip_prefix("tenant="));
        let sent: Vec<&str> = [token, header("x-key"), tenant].into_iter().flatten().collect();
        *self.received.lock().unwrap() = Some(sent.join(" "));

        let response = Response::builder().status(self.status).body(Body::empty());
        Box::pin(async { Ok(response.unwrap()) })
    }
}

struct Incoming(Option<&'static str>);

impl IncomingCall for Incoming {
    fn time_left(&self) -> Option<Duration> {
        None
    }

    fn authorization(&self) -> Option<&str> {
        self.0
    }
}

macro_rules! with_credentials {
    ($caller:expr) => {
        $caller.with_user("user").with_key("key").with_tenant("tenant")
    };
}

/// Calls the method for a row. Does nothing if it isn't among those listed.
macro_rules! call {
    ($caller:expr, $name:expr, [$($method:ident)*]) => {
        match $name {
            $(name if stringify!($method).trim_start_matches("on_") == name => {
                $caller.$method().await.unwrap();
            })*
            _ => {}
        }
    };
}

macro_rules! call_operation {
    ($client:expr, $name:expr $(, $more:ident)*) => {
        call!($client, $name, [
            unstated public anonymous optional token key keys either reversed both redundant pair
            half overlapping certified $($more)*
        ])
    };
}

macro_rules! send_webhook {
    ($sender:expr, $name:expr) => {
        call!($sender, $name, [
            on_unstated on_public on_anonymous on_optional on_token on_key on_keys on_either
            on_reversed on_both on_redundant on_pair on_half on_overlapping on_certified
        ])
    };
}

#[tokio::test]
async fn callers_send_the_same_credentials_whichever_sides_their_crate_has() {
    let peer = Peer::responding(204);
    let clients = (
        with_credentials!(both::client::Client::new(peer.clone())),
        with_credentials!(client_only::client::Client::new(peer.clone())),
    );
    let senders = (
        with_credentials!(both::webhooks::sender::Sender::new(peer.subscriber())),
        with_credentials!(server_only::webhooks::sender::Sender::new(peer.subscriber())),
    );
    for Row { name, server, client, sender, .. } in TABLE {
        call_operation!(clients.1, *name, scope, nothing, empty, object, text, flag);
        assert_eq!(peer.take().as_deref(), *client, "{name}");
        if *server == 404 {
            continue;
        }
        call_operation!(clients.0, *name);
        assert_eq!(peer.take().as_deref(), *client, "{name}");

        send_webhook!(senders.0, *name);
        assert_eq!(peer.take().as_deref(), *sender, "{name}");
        send_webhook!(senders.1, *name);
        assert_eq!(peer.take().as_deref(), *sender, "{name}");
    }
}

#[test]
fn callers_have_no_method_for_an_array_with_a_bad_entry() {
    let source = include_str!(concat!(env!("OUT_DIR"), "/vault-client/client.rs"));
    let methods = source.split("pub fn ").filter_map(|rest| Some(rest.split_once('(')?.0));
    let methods: BTreeSet<_> = methods.collect();
    for row in TABLE {
        assert_eq!(methods.contains(row.name), row.client.is_some(), "{}", row.name);
    }
}

/// This shape isn't in the compiled document, since it would make every build print a warning.
#[test]
fn an_undefined_scheme_only_skips_the_side_that_authenticates() {
    let document = include_str!("../../constructs/security.yaml");
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("undefined-scheme.yaml");
    std::fs::write(&path, document.replace("{ basic: [] }", "{ other: [] }")).unwrap();

    for sides in [Sides::Both, Sides::Client, Sides::Server] {
        let build = Build::new(&path).sides(sides);
        let contract = build.generate(&mut |_| ()).unwrap().into_product().contract.unwrap();
        let senders = [Sides::Client, Sides::Server];
        let lists = [contract.operations, contract.webhooks.operations];
        for (operations, sender) in lists.into_iter().zip(senders) {
            let has = |name| operations.iter().any(|one| one.names.wire.ends_with(name));
            assert!(has("either"), "{sides:?}");
            assert_eq!(has("reversed"), sides == sender, "{sides:?}");
        }
    }
}

#[tokio::test]
async fn a_forwarding_client_never_falls_back_to_its_own_key() {
    let peer = Peer::responding(204);
    let own = with_credentials!(client_only::client::Client::new(peer.clone()));
    for token in [Some("Bearer caller"), None] {
        let client = own.with_token_from(&Incoming(token));
        for Row { name, forwarding, .. } in TABLE {
            call_operation!(client, *name, scope, nothing, empty, object, text, flag);
            let Some(sent) = peer.take() else { continue };
            let is_public = ["public", "anonymous"].contains(name);
            assert_eq!(sent.starts_with("caller"), token.is_some() && !is_public, "{name}");
            assert_eq!(Some(sent.trim_start_matches("caller").trim()), *forwarding, "{name}");
        }
    }
}

#[tokio::test]
async fn a_401_names_the_way_to_send_an_omitted_key() {
    let peer = Peer::responding(401);
    let own = with_credentials!(both::client::Client::new(peer.clone()));
    let client = own.with_token_from(&Incoming(Some("Bearer caller")));
    let error = client.either().await.unwrap_err().to_string();
    assert!(error.contains("own credential for `key`") && error.contains("with_header"), "{error}");
    let error = client.both().await.unwrap_err().to_string();
    assert!(!error.contains("omitted"), "{error}");

    for client in [
        client.clone().with_header("x-key", "key"),
        client.with_credential(Credential::header("x-key", "key")),
    ] {
        client.either().await.unwrap_err();
        assert_eq!(peer.take().unwrap(), "caller key");
    }
}

#[tokio::test]
async fn a_sender_counts_any_2xx_as_delivered_but_a_client_does_not() {
    for (status, is_delivered) in
        [(200, true), (202, true), (299, true), (302, false), (409, false)]
    {
        let peer = Peer::responding(status);
        let sender = both::webhooks::sender::Sender::new(peer.subscriber());
        assert_eq!(sender.on_public().await.is_ok(), is_delivered, "{status}");
        assert!(both::client::Client::new(peer).public().await.is_err(), "{status}");
    }
}
