//! `Debug` output ends up in logs, so it has no credentials.

use super::client::Client;
use super::operations::ListPetsRequest;
use super::ping::{PingError, PingResponse};
use super::wire::exchange;
use counterpart::client::{ErrorKind, ReqwestTransport};
use counterpart::server::{
    AuthenticationFuture, Call, Caller, Exchange, Failure, Handler, HandlerFuture, Operation,
    Phase, PresentedCredentials, Scheme, SchemeKind, Service, Surface,
};
use counterpart::webhooks::{Subscriber, SubscriberPool};
use counterpart::{Body, passed_response, problems, request, responses};
use http::{HeaderMap, StatusCode};
use std::fmt::Debug;
use std::sync::{Arc, Mutex};

const SECRET: &str = "s3cret";

fn headers() -> HeaderMap {
    HeaderMap::from_iter([("x-session".parse().unwrap(), SECRET.parse().unwrap())])
}

#[track_caller]
fn check(value: &impl Debug, shown: &str) {
    let text = format!("{value:?}");
    assert!(text.contains(shown) && !text.contains(SECRET), "{text}");
}

#[test]
fn clients_show_neither_header_values_nor_more_of_a_url_than_its_origin() {
    check(&Client::new("http://shop.example").with_header("x-session", SECRET), "x-session");

    let builder = || super::harness::reqwest_builder().default_headers(headers());
    check(&SubscriberPool::trusted(builder()).unwrap(), "SubscriberPool");
    for rest in [
        "ada:s3cret@a.example",
        "s3cret@a.example",
        "a.example/s3cret",
        "a.example?s3cret",
        "a.example#s3cret",
    ] {
        let url = format!("http://{rest}");
        check(&ReqwestTransport::with_builder(builder(), &url).unwrap(), r#""http://a.example""#);
        check(&Subscriber::trusted(&url), "Subscriber");
        check(&ReqwestTransport::new(rest), "not a valid base URL");
        check(&ReqwestTransport::new(format!("ftp://{rest}")), "not a valid base URL");
    }
}

#[tokio::test]
async fn responses_that_the_contract_does_not_describe_show_names_and_lengths() {
    for (status, kind) in [
        (StatusCode::CREATED, ErrorKind::Undocumented),
        (StatusCode::OK, ErrorKind::InvalidResponse),
    ] {
        let json = [("content-type", "application/json")];
        let respond = move || async move { (status, headers(), json, SECRET) };
        let client = Client::new(axum::Router::new().fallback(respond));
        let error = client.call(ListPetsRequest { cursor: None, limit: None }).await.unwrap_err();
        assert_eq!(error.kind(), kind);
        check(&error, "x-session");
        check(&error, "body: 6 bytes");
    }

    let mut passed = http::Response::new(Body::from(SECRET.as_bytes().to_vec()));
    *passed.headers_mut() = headers();
    check(&Forwarded::Passed(passed), "x-session");
}

passed_response! { pub enum Forwarded; }
request! {
    pub struct SignIn: GET "/sign-in" {
        pub sid: String = cookie("sid") => required string,
        pub key: String = header("X-Api-Key") => required string,
        pub token: String = query("access_token") => required string,
        pub page: String = query("pageToken") => required string,
    }
}
responses! {
    pub enum SignedIn {
        200 Ok(String) = json("application/json") => string,
        201 Created {
            r#type: String = header("Type") => required string,
            set_cookie: String = header("Set-Cookie") => required string,
        },
        204 NoContent,
    }
}
problems! {
    pub enum Refused {
        401 Unauthorized { nonce: String = header("Nonce").secret() => required string, },
    }
}

#[test]
fn declared_parameters_and_header_fields_are_shown_unless_they_are_credentials() {
    let secret = || SECRET.to_owned();
    let request = SignIn { sid: secret(), key: secret(), token: secret(), page: "2".to_owned() };
    check(
        &request,
        r#"{ sid: [redacted], X-Api-Key: [redacted], access_token: [redacted], pageToken: "2" }"#,
    );
    let created = SignedIn::Created { r#type: "new".to_owned(), set_cookie: secret() };
    check(&created, r#"Created { type: "new", set_cookie: [redacted] }"#);
    check(&Refused::Unauthorized { nonce: secret() }, "Unauthorized { nonce: [redacted] }");
    assert_eq!(
        format!("{:?} {:?}", SignedIn::Ok("a".to_owned()), SignedIn::NoContent),
        r#"Ok("a") NoContent"#
    );
}

request! { pub struct Visit: GET "/visit" {} }

static SURFACE: Surface = Surface {
    contract: "club",
    version: "1.0.0",
    phases: &[Phase::Unauthenticated],
    schemes: &[Scheme { name: "login", kind: SchemeKind::Basic }],
    responses: &[],
    service_errors: &[],
    operations: &[Operation { security: &[&[(0, &[])]], ..Operation::of::<Visit, PingResponse>() }],
};

/// Records the `Debug` output of all that it receives.
#[derive(Clone, Default)]
struct Recorder(Arc<Mutex<String>>);

impl Recorder {
    fn record(&self, value: &impl Debug) {
        self.0.lock().unwrap().push_str(&format!("{value:?}\n"));
    }
}

impl Handler for Recorder {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        exchange.respond(async |call: Call, _: Visit| {
            self.record(&call);
            Ok::<_, Failure<PingError>>(PingResponse::NoContent)
        })
    }

    fn authenticate<'a>(
        &'a self,
        credentials: PresentedCredentials<'a>,
    ) -> AuthenticationFuture<'a> {
        self.record(&credentials);
        self.record(&credentials.basic("login").unwrap());
        Box::pin(async { Ok(Caller::new("user", "ada")) })
    }
}

#[tokio::test]
async fn servers_show_no_credentials_of_callers() {
    let recorder = Recorder::default();
    let login = "czNjcmV0OnMzY3JldA==";
    let request =
        format!("GET /visit?key={SECRET}\nauthorization: Basic {login}\ncookie: sid={SECRET}");
    assert!(exchange(&Service::new(&SURFACE, recorder.clone()), &request).await.starts_with("204"));
    let text = recorder.0.lock().unwrap().clone();
    assert!(text.contains(r#""authorization", "cookie"]"#), "{text}");
    assert!(!text.contains(SECRET) && !text.contains(login), "{text}");
}
