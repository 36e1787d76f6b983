//! The `WWW-Authenticate` header of an HTTP service whose authenticator uses `Oidc`.

use axum::body::Body;
use axum::http::Request;
use counterpart::server::{
    ApiKeyPlace, AuthenticationFuture, Call, Exchange, Failure, Handler, HandlerFuture, Operation,
    Phase, PresentedCredentials, Scheme, SchemeKind, Service, Surface, Token, Unauthenticated,
};
use counterpart::{problems, request, responses};
use counterpart_oidc::Oidc;

request! { pub struct Any: GET "/any" {} }
request! { pub struct Robotic: GET "/robotic" {} }
request! { pub struct Keyed: GET "/keyed" {} }
request! { pub struct Both: GET "/both" {} }
responses! { pub enum Done { 204 NoContent, } }
problems! { pub enum Never {} }

static SURFACE: Surface = Surface {
    contract: "shop",
    version: "1.0.0",
    phases: &[Phase::Unauthenticated],
    schemes: &[
        Scheme { name: "login", kind: SchemeKind::Bearer },
        Scheme { name: "password", kind: SchemeKind::Basic },
        Scheme { name: "robot", kind: SchemeKind::Bearer },
        Scheme { name: "key", kind: SchemeKind::ApiKey(ApiKeyPlace::Header, "x-key") },
    ],
    responses: &[],
    service_errors: &[],
    operations: &[
        Operation {
            id: "any",
            security: &[&[(0, &[])], &[(1, &[])], &[(2, &[])]],
            ..Operation::of::<Any, Done>()
        },
        Operation { id: "robotic", security: &[&[(2, &[])]], ..Operation::of::<Robotic, Done>() },
        Operation { id: "keyed", security: &[&[(3, &[])]], ..Operation::of::<Keyed, Done>() },
        Operation {
            id: "both",
            security: &[&[(3, &[]), (0, &[])]],
            ..Operation::of::<Both, Done>()
        },
    ],
};

/// Tries two issuers for every scheme but `robot`, whose tokens it rejects by itself.
struct Shop([Oidc; 2]);

impl Handler for Shop {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        exchange.respond(async |_: Call, _: Any| Ok::<_, Failure<Never>>(Done::NoContent))
    }

    fn authenticate<'a>(&'a self, sent: PresentedCredentials<'a>) -> AuthenticationFuture<'a> {
        Box::pin(async move {
            if sent.token("robot").is_some() {
                return Err(Unauthenticated::new("unknown robot").into());
            }
            let token = sent.token("login").or(sent.token("key"));
            match self.0[0].caller(token.as_ref()).await {
                Ok(caller) => Ok(caller),
                Err(_) => Ok(self.0[1].caller(token.as_ref()).await?),
            }
        })
    }
}

/// Returns the status and the challenges.
async fn get(service: &Service, path: &str, headers: &[(&str, &str)]) -> String {
    let mut request = Request::get(path);
    for &(name, value) in headers {
        request = request.header(name, value);
    }

    let response = service.handle(request.body(Body::empty()).unwrap()).await.unwrap();
    let status = response.status();
    let challenges = response.headers().get_all("www-authenticate").iter();
    let challenges = challenges.map(|value| value.to_str().unwrap());
    std::iter::once(status.as_str()).chain(challenges).collect::<Vec<_>>().join(" | ")
}

#[tokio::test]
async fn only_the_bearer_challenge_for_a_rejected_token_has_an_error() {
    let (first, _) = Oidc::builder("https://first.example", "shop").for_tests();
    let (second, issuer) = Oidc::builder("https://second.example", "shop").for_tests();
    let service = Service::new(&SURFACE, Shop([first, second]));
    let valid = format!("Bearer {}", issuer.token("ada").sign());
    let expired = format!("Bearer {}", issuer.token("ada").claim("exp", 0).sign());

    let plain = r#"401 | Bearer | Basic realm="shop", charset="UTF-8""#;
    let invalid = r#"401 | Bearer error="invalid_token" | Basic realm="shop", charset="UTF-8""#;
    for (path, header, expected) in [
        ("/any", ("authorization", valid.as_str()), "204"),
        ("/any", ("authorization", &expired), invalid),
        ("/any", ("authorization", "Bearer nonsense"), invalid),
        ("/any", ("authorization", "Basic YTpi"), plain),
        ("/any", ("accept", "*/*"), plain),
        ("/robotic", ("authorization", &expired), "401 | Bearer"),
        ("/keyed", ("x-key", "nonsense"), "401 | ApiKey"),
    ] {
        assert_eq!(get(&service, path, &[header]).await, expected, "{header:?}");
    }
}

#[tokio::test]
async fn a_token_that_is_required_together_with_a_key_gets_the_error_too() {
    let service = Service::new(&SURFACE, Shop(Default::default()));
    let (key, token) = (("x-key", "secret"), ("authorization", "Bearer nonsense"));

    let invalid = r#"401 | ApiKey | Bearer error="invalid_token""#;
    assert_eq!(get(&service, "/both", &[key, token]).await, invalid);
    assert_eq!(get(&service, "/both", &[key]).await, "401 | ApiKey");
}

#[tokio::test]
async fn a_rejection_compares_and_prints_like_any_other() {
    let (oidc, _) = Oidc::builder("https://id.example", "shop").for_tests();
    let error = oidc.caller(Some(&Token::new("nonsense"))).await.unwrap_err();

    assert_eq!(error, Unauthenticated::new("the token is malformed"));
    assert_ne!(error, Unauthenticated::new("another reason"));
    assert_eq!(format!("{error:?}"), r#"Unauthenticated("the token is malformed")"#);
}
