//! Scopes, challenges, cookies and public operations.

use super::client::{Client, calls};
use super::harness::logged;
use super::ping::{PingError, PingResponse};
use super::wire::exchange;
use counterpart::client::{AccessToken, Credential, TestDouble, TokenSource};
use counterpart::server::{
    ApiKeyPlace, AuthenticationFuture, Call, Caller, Exchange, Failure, Fault, Handler,
    HandlerFuture, Operation, Options, Phase, PreparedResponse, PresentedCredentials, Scheme,
    SchemeKind, Service, Surface, Unauthenticated,
};
use counterpart::{problems, request};
use fastrand::Rng;
use std::time::Duration;

request! { pub struct Admin: GET "/admin" {} }
request! { pub struct Either: GET "/either" {} }
request! { pub struct Health: GET "/health" [[]] {} }
request! { pub struct Expired: GET "/expired" {} }
request! {
    pub struct Session: GET "/session" [["session"]] {
        pub note: Option<String> = cookie("note") => optional string,
    }
}
problems! { pub enum ExpiredError { 401 Unauthorized, } }
calls! {
    HealthCall: Health => PingResponse | PingError;
    SessionCall: Session => PingResponse | PingError;
}

const ADMIN: Operation = Operation {
    security: &[&[(0, &["admin", "read"])]],
    faults: &[(Fault::Denied, 0)],
    ..Operation::of::<Admin, PingResponse>()
};

static SURFACE: Surface = Surface {
    contract: "the \"club\"",
    version: "1.0.0",
    phases: &[Phase::Unauthenticated],
    schemes: &[
        Scheme { name: "oauth", kind: SchemeKind::Bearer },
        Scheme { name: "login", kind: SchemeKind::Basic },
        Scheme { name: "session", kind: SchemeKind::ApiKey(ApiKeyPlace::Cookie, "sid") },
    ],
    responses: &[PreparedResponse {
        status: 403,
        code: None,
        media_type: None,
        members: &[],
        headers: &[("x-own", "1")],
    }],
    service_errors: &[],
    operations: &[
        ADMIN,
        Operation {
            security: &[&[(0, &["a"])], &[(0, &["b"])], &[(1, &[])]],
            ..Operation::of::<Either, PingResponse>()
        },
        Operation { security: &[&[]], ..Operation::of::<Health, PingResponse>() },
        Operation { id: "expired", ..Operation::of::<Expired, PingResponse>() },
        Operation {
            id: "session",
            security: &[&[(2, &[])]],
            ..Operation::of::<Session, PingResponse>()
        },
    ],
};

const KEYS: [&str; 4] = ["YWJj+/8=", "s%3Aabc", "100%", "a b;c"];

/// A bearer token is the list of its scopes.
struct Club;

impl Handler for Club {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        let refuse = async |_: Call, _: Health| {
            Err::<PingResponse, Failure<ExpiredError>>(ExpiredError::Unauthorized.into())
        };
        match exchange.operation() {
            "expired" => exchange.respond(refuse),
            "session" => exchange.respond(async |call: Call, request: Session| {
                assert_eq!(request.note.as_deref(), Some(call.caller().subject()));
                Ok::<_, Failure<PingError>>(PingResponse::NoContent)
            }),
            _ => exchange.respond(async |_: Call, _: Health| {
                Ok::<_, Failure<PingError>>(PingResponse::NoContent)
            }),
        }
    }

    fn authenticate<'a>(
        &'a self,
        credentials: PresentedCredentials<'a>,
    ) -> AuthenticationFuture<'a> {
        Box::pin(async move {
            if let Some(key) =
                credentials.token("session").filter(|key| KEYS.contains(&key.reveal()))
            {
                return Ok(Caller::new("key", key.reveal()));
            }
            match credentials
                .token("oauth")
                .ok_or_else(|| Unauthenticated::new("unknown"))?
                .reveal()
            {
                "broken" => Err("the database is down")?,
                "slow" => std::future::pending().await,
                "unstated" => Ok(Caller::new("user", "ada")),
                scopes => Ok(Caller::new("user", "ada").with_scopes(scopes.split(','))),
            }
        })
    }
}

fn service() -> Service {
    Service::new(&SURFACE, Club)
}

/// The status, and the challenges.
async fn get(service: &Service, path: &str, token: &str) -> String {
    let response = exchange(service, &format!("GET {path}\nauthorization: Bearer {token}")).await;
    let challenges = response.lines().filter_map(|line| line.strip_prefix("www-authenticate: "));
    response.lines().take(1).chain(challenges).collect::<Vec<_>>().join(" | ")
}

#[tokio::test]
async fn a_missing_scope_gets_the_documented_403() {
    let forbidden = r#"403 | Bearer error="insufficient_scope", scope="admin read""#;
    assert_eq!(get(&service(), "/admin", "read,admin").await, "204");
    assert_eq!(get(&service(), "/admin", "read,Admin").await, forbidden);
    assert!(
        exchange(&service(), "GET /admin\nauthorization: Bearer read").await.contains("x-own: 1")
    );
    assert_eq!(get(&service(), "/either", "b").await, "204");
    assert_eq!(get(&service(), "/admin", "unstated").await, forbidden);
}

#[tokio::test]
async fn the_first_403_for_a_caller_without_reported_scopes_is_explained() {
    let hints = async |service: Service, token| {
        let log = logged(async {
            get(&service, "/admin", token).await;
            get(&service.clone(), "/either", token).await;
        });
        log.await.matches("`Caller::with_scopes`").count()
    };
    assert_eq!(hints(service(), "unstated").await, 1);
    assert_eq!(hints(service(), "read").await, 0);
}

#[tokio::test]
async fn a_caller_passes_exactly_if_it_has_all_scopes_of_an_alternative() {
    let mut random = Rng::with_seed(3);
    let some = |random: &mut Rng| -> Vec<&'static str> {
        ["a", "b", "ab"].into_iter().filter(|_| random.bool()).collect()
    };
    for _ in 0..300 {
        let alternative =
            |_| &*vec![(0, &*some(&mut random).leak()), (0, &*some(&mut random).leak())].leak();
        let security = &*(0..2).map(alternative).collect::<Vec<_>>().leak();
        let operations = vec![Operation { security, ..ADMIN }].leak();
        let service = Service::new(Box::leak(Box::new(Surface { operations, ..SURFACE })), Club);
        let granted = some(&mut random);
        let has = |scopes: &[&str]| scopes.iter().all(|scope| granted.contains(scope));
        let passes = security.iter().any(|schemes| schemes.iter().all(|(_, scopes)| has(scopes)));
        let response = get(&service, "/admin", &format!("x,{}", granted.join(","))).await;
        assert_eq!(&response[..3], if passes { "204" } else { "403" }, "{security:?} {granted:?}");
    }
}

#[tokio::test]
async fn every_401_has_challenges() {
    assert_eq!(
        get(&service(), "/either", "").await,
        r#"401 | Basic realm="the club", charset="UTF-8" | Bearer"#
    );
    assert_eq!(get(&service(), "/expired", "a").await, "401 | Bearer");
}

#[tokio::test(start_paused = true)]
async fn the_deadline_includes_the_authenticator() {
    let mut options = Options::default();
    options.deadline = Some(Duration::from_secs(3));
    assert_eq!(get(&service().with_options(options), "/admin", "slow").await, "503");
}

#[tokio::test]
async fn a_public_operation_depends_on_no_credentials() {
    assert_eq!(get(&service(), "/health", "broken").await, "204");
    assert_eq!(get(&service(), "/expired", "broken").await, "500");
    let source = TokenSource::renewable(|| async { Err::<AccessToken, _>("no network") });
    let client = Client::new(service()).with_scheme("oauth", Credential::bearer(source));
    client.call(Health {}).await.unwrap();
}

#[tokio::test]
async fn cookies_keep_the_characters_that_they_allow() {
    let sent = [
        "note=YWJj+/8=; sid=YWJj+/8=",
        "note=s%253Aabc; sid=s%3Aabc",
        "note=100%; sid=100%",
        "note=a%20b%3Bc; sid=a%20b%3Bc",
    ];
    for (key, sent) in KEYS.into_iter().zip(sent) {
        let double = TestDouble::default();
        double.respond::<Session>(204, &());
        for client in [Client::new(double.clone()), Client::new(service())] {
            let client = client.with_scheme("session", Credential::cookie("sid", key));
            client.call(Session { note: Some(key.to_owned()) }).await.unwrap();
        }
        assert_eq!(double.requests::<Session>()[0].headers()["cookie"], sent);
    }
}

#[tokio::test]
async fn cookies_from_all_sources_are_merged() {
    let double = TestDouble::default();
    double.respond::<Session>(204, &());
    let client = Client::new(double.clone())
        .with_header("cookie", "region=eu;note=client; sid=client")
        .with_scheme("session", Credential::cookie("sid", "key"));
    let call = || client.call(Session { note: Some("parameter".to_owned()) });
    call().await.unwrap();
    call().with_header("cookie", "sid=call; trace=1").await.unwrap();

    let requests = double.requests::<Session>();
    assert_eq!(requests[0].headers()["cookie"], "region=eu; note=parameter; sid=key");
    assert_eq!(requests[1].headers()["cookie"], "region=eu; note=parameter; sid=call; trace=1");
}

#[tokio::test]
async fn a_calls_cookies_are_merged_with_a_renewable_cookie_header() {
    let double = TestDouble::default();
    double.respond::<Session>(204, &());
    let source =
        TokenSource::renewable(|| async { Ok::<_, &str>(AccessToken::new("sid=key; region=eu")) });
    let client =
        Client::new(double.clone()).with_scheme("session", Credential::header("cookie", source));
    client.call(Session { note: None }).with_header("cookie", "region=us; trace=1").await.unwrap();

    let requests = double.requests::<Session>();
    assert_eq!(requests[0].headers()["cookie"], "sid=key; region=us; trace=1");
}

#[tokio::test]
async fn other_cookies_do_not_log_a_user_out() {
    for (cookies, status) in [
        (&b"sid=100%; other=K\xf6ln; note=100%"[..], 204),
        (b"sid=100%; note=100%; sid=100%; note=100%", 204),
        (b"sid; note; sid=100%; note=100%", 204),
        (b"sid=100%; sid=other; note=100%", 401),
        (b"sid=100%; note=100%; note=other", 400),
    ] {
        let request = http::Request::get("/session")
            .header("cookie", cookies)
            .body(axum::body::Body::empty());
        let response = service().handle(request.unwrap()).await.unwrap();
        assert_eq!(response.status(), status, "{}", cookies.escape_ascii());
    }
}
