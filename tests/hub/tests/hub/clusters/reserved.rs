//! Tokens with names that kcp reserves. No token here has a valid signature: the hub must not
//! depend on being able to verify what kcp can.

use super::{CONFIG_MAPS, restart_with};
use axum::routing::post;
use axum::{Json, Router};
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use counterpart_hub_tests::{Backend, World, catalogue_entry};
use counterpart_identity::RequiredClaim;
use http::{HeaderMap, Request, StatusCode};
use serde_json::{Value, json};

/// The issuer of the hub.
const OWN: &str = "tests";
const HUB_ACCOUNT: &str = "platform-robot";
const ADMIN: &str = "system:kcp:admin";
const ACCOUNT: &str = "system:serviceaccount:default:provider";

fn token_with(claims: impl AsRef<[u8]>) -> String {
    format!("e30.{}.c2ln", URL_SAFE_NO_PAD.encode(claims))
}

fn token(claims: &Value) -> String {
    token_with(claims.to_string())
}

fn administrator() -> String {
    token(&json!({ "iss": OWN, "sub": "eve", "groups": [ADMIN] }))
}

async fn accept_all(world: &mut World) -> Backend {
    accept_with_prefixes(world, "oidc:", "oidc:").await
}

/// Restarts the hub in front of a server that accepts any token.
async fn accept_with_prefixes(
    world: &mut World,
    user_prefix: &'static str,
    groups_prefix: &'static str,
) -> Backend {
    let review = move |headers: HeaderMap| {
        let token = headers["authorization"].to_str().unwrap();
        std::future::ready(review(token, user_prefix, groups_prefix))
    };
    let echo = async |headers: HeaderMap| {
        let values = headers.get_all("authorization").iter().map(|value| value.to_str().unwrap());
        Json(json!({ "headers": { "authorization": values.collect::<String>() } }))
    };
    let routes = Router::new()
        .route("/clusters/root/apis/authentication.k8s.io/v1/selfsubjectreviews", post(review))
        .fallback(echo);

    let plane = Backend::serve(routes).await;
    restart_with(world, json!({ "server": plane.url }), json!({ "token": "of-the-hub" })).await;
    plane
}

/// Names the owner of a token as kcp does. The claim `review` selects an empty response instead.
fn review(token: &str, user_prefix: &str, groups_prefix: &str) -> (StatusCode, Json<Value>) {
    let found =
        |user: Value| (StatusCode::CREATED, Json(json!({ "status": { "userInfo": user } })));
    let Some(claims) = token.split('.').nth(1) else {
        return found(json!({ "username": HUB_ACCOUNT }));
    };
    let claims: Value = serde_json::from_slice(&URL_SAFE_NO_PAD.decode(claims).unwrap()).unwrap();
    if let Some(code) = claims["review"].as_u64() {
        let status = StatusCode::from_u16(code.try_into().unwrap()).unwrap();
        return (status, Json(json!({ "code": code })));
    }

    let user = format!("{user_prefix}{}", claims["sub"].as_str().unwrap_or_default());
    let groups = claims["groups"].as_array().into_iter().flatten().filter_map(Value::as_str);
    let mut groups: Vec<_> = groups.map(|name| format!("{groups_prefix}{name}")).collect();
    groups.push("system:authenticated".to_owned());
    found(json!({ "username": user, "groups": groups }))
}

async fn is_passed_on(world: &World, token: &str) -> bool {
    let reply = world.get(&format!("/clusters/root/{CONFIG_MAPS}"), Some(token)).await;
    if reply.status == 200 {
        assert_eq!(reply.json()["headers"]["authorization"], format!("Bearer {token}"));
        return true;
    }
    assert_eq!((reply.status, &reply.json()["reason"]), (403, &json!("Forbidden")), "{reply:?}");
    false
}

async fn check(world: &World, expected: bool, cases: &[Value]) {
    for claims in cases {
        assert_eq!(is_passed_on(world, &token(claims)).await, expected, "{claims}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn only_service_accounts_have_reserved_names() {
    let mut world = World::without_hub().await;
    let _plane = accept_all(&mut world).await;
    let bound = json!({ "clusterName": "abc", "namespace": "default" });

    let refused = [
        json!({ "iss": OWN, "sub": "eve", "groups": ["staff", ADMIN] }),
        json!({ "iss": OWN, "sub": "eve", "groups": "system:masters" }),
        json!({ "iss": OWN, "sub": "eve", "groups": [null, ADMIN] }),
        json!({ "iss": OWN, "sub": "eve", "groups": [" system:kcp:admin"] }),
        json!({ "iss": OWN, "sub": "eve", "groups": ["apis.kcp.io:binding:system:kcp:admin"] }),
        json!({ "iss": OWN, "sub": "eve", "_claim_names": { "groups": "elsewhere" } }),
        json!({ "iss": OWN, "sub": "system:admin" }),
        json!({ "iss": OWN, "sub": "kcp-admin" }),
        json!({ "iss": OWN, "sub": "shard-admin " }),
        json!({ "iss": OWN, "sub": HUB_ACCOUNT }),
        json!({ "iss": OWN, "sub": "eve", "groups": ["system:authenticated", ADMIN] }),
        json!({ "iss": "other", "sub": "kcp-admin" }),
        json!({ "iss": "other", "sub": HUB_ACCOUNT }),
        json!({ "iss": OWN, "sub": ACCOUNT, "kubernetes.io": bound }),
        json!({ "iss": "other", "sub": "eve", "groups": [ADMIN] }),
        json!({ "iss": "other", "sub": ACCOUNT }),
        json!({ "iss": "other", "sub": "system:admin", "kubernetes.io": bound }),
        json!({ "iss": "other", "sub": ACCOUNT, "kubernetes.io": bound, "groups": [ADMIN] }),
        json!({ "ISS": OWN, "sub": "eve", "groups": [ADMIN] }),
    ];
    check(&world, false, &refused).await;

    let passed = [
        json!({ "iss": OWN, "sub": "ada", "groups": ["system:authenticated"] }),
        json!({ "iss": "other", "sub": "kcp-admin2", "groups": "system:authenticated" }),
        json!({ "iss": OWN, "sub": "ada", "groups": ["staff", "my-system:a", "System:a"] }),
        json!({ "iss": OWN, "sub": "ada", "groups": [], "_claim_names": { "groups": "a" } }),
        json!({ "iss": OWN, "sub": "ada", "name": "system:ada" }),
        json!({ "iss": "other", "sub": "ada", "groups": ["staff"] }),
        json!({ "iss": "kubernetes/serviceaccount", "sub": ACCOUNT }),
        json!({ "iss": "https://kcp.default.svc", "sub": ACCOUNT, "kubernetes.io": bound }),
        json!({ "iss": "https://kcp.example.com", "sub": ACCOUNT, "kubernetes.io": bound }),
    ];
    check(&world, true, &passed).await;
    for opaque in ["0b5c7f1e", "abcdef.0123456789abcdef", "some.random.text"] {
        assert!(is_passed_on(&world, opaque).await, "{opaque}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn names_are_read_with_the_claims_and_prefixes_of_the_settings() {
    let mut world = World::without_hub().await;
    world.settings.username_claim = Some("login".to_owned());
    world.settings.groups_claim = "teams".to_owned();
    world.settings.groups_prefix = "oidc:".to_owned();
    world.settings.token_rules.issuer_aliases = vec!["alias".to_owned()];
    let _plane = accept_all(&mut world).await;

    let prefixed = [
        json!({ "iss": OWN, "sub": ACCOUNT, "login": "system:a", "teams": [ADMIN] }),
        json!({ "iss": "alias", "login": "ada", "teams": ADMIN, "groups": [ADMIN] }),
        json!({ "iss": OWN, "login": "ada", "_claim_names": { "teams": "elsewhere" } }),
        json!({ "iss": "kubernetes/serviceaccount", "sub": ACCOUNT }),
    ];
    check(&world, true, &prefixed).await;

    let of_other_issuers = [
        json!({ "iss": "other", "teams": [ADMIN] }),
        json!({ "iss": "other", "groups": [ADMIN] }),
        json!({ "iss": "other", "login": "system:a" }),
        json!({ "iss": "other", "sub": "system:a" }),
    ];
    check(&world, false, &of_other_issuers).await;

    world.settings.username_prefix = Some("-".to_owned());
    world.settings.groups_prefix = "system".to_owned();
    world.restart().await;
    let completed = [
        json!({ "iss": OWN, "login": "system:a" }),
        json!({ "iss": OWN, "login": "eve", "teams": [":masters"] }),
        json!({ "iss": OWN, "login": "eve", "_claim_names": { "teams": "elsewhere" } }),
    ];
    check(&world, false, &completed).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_prefix_only_counts_if_the_control_plane_has_it() {
    let mut world = World::without_hub().await;
    world.settings.username_prefix = Some("oidc:".to_owned());
    world.settings.groups_prefix = "oidc:".to_owned();
    let ordinary = [json!({ "iss": OWN, "sub": "ada", "groups": ["staff"] })];
    let groups = [ADMIN, "system:masters"]
        .map(|group| json!({ "iss": OWN, "sub": "eve", "groups": ["staff", group] }));
    let users = ["kcp-admin", "shard-admin", HUB_ACCOUNT, ACCOUNT]
        .map(|user| json!({ "iss": OWN, "sub": user }));

    for (user_prefix, groups_prefix) in [("oidc:", "oidc:"), ("oidc:", ""), ("", "oidc:")] {
        let _plane = accept_with_prefixes(&mut world, user_prefix, groups_prefix).await;
        check(&world, true, &ordinary).await;
        check(&world, !user_prefix.is_empty(), &users).await;
        check(&world, !groups_prefix.is_empty(), &groups).await;
    }

    let _plane = accept_all(&mut world).await;
    for (review, expected) in [(401, 401), (403, 403), (404, 403), (200, 403), (500, 503)] {
        let token = token(&json!({ "iss": OWN, "sub": "kcp-admin", "review": review }));
        let reply = world.get(&format!("/clusters/root/{CONFIG_MAPS}"), Some(&token)).await;
        assert_eq!(reply.status, expected, "{review}: {reply:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_operations_of_the_hub_ignore_a_user_named_like_an_administrator() {
    let world = World::start().await;
    for (user, expected) in [("ada", 200), ("kcp-admin", 403), ("shard-admin", 403)] {
        world.add_tenant(("acme", user), user).await;
        let path = format!("/api/orgs/acme/workspaces/{user}/providers/enabled");
        let reply = world.get(&path, Some(&counterpart_hub_tests::token(user))).await;
        assert_eq!(reply.status, expected, "{user}: {reply:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn no_spelling_hides_a_reserved_name() {
    let mut world = World::without_hub().await;
    let _plane = accept_all(&mut world).await;

    for claims in [
        &br#"{"iss":"tests","\u0067roups":["\u0073ystem:masters"]}"#[..],
        br#"{"iss":"tests","groups":[],"groups":["system:masters"]}"#,
        br#"{"iss":"tests","groups":["system:masters"],"a":"\ud800"}"#,
        br#"{"iss":"tests","groups":["system:masters"],"a":1e400}"#,
        b"{\"iss\":\"tests\",\"groups\":[\"system:masters\"],\"a\":\"\xff\"}",
        b" \n{\"iss\":\"tests\",\"groups\":[\"system:masters\"]}",
    ] {
        let text = String::from_utf8_lossy(claims);
        assert!(!is_passed_on(&world, &token_with(claims)).await, "{text}");
    }

    let exact = token_with(r#"{"groups":"system:ab"}"#);
    assert!(exact.ends_with("fQ.c2ln"), "the last character has four unused bits");
    assert!(!is_passed_on(&world, &exact.replace("fQ.", "fR.")).await);
}

#[tokio::test(flavor = "multi_thread")]
async fn no_route_and_no_header_field_leads_around_the_check() {
    let mut world = World::without_hub().await;
    let _plane = accept_all(&mut world).await;
    let token = administrator();
    let export = "/services/apiexport/root/widgets/clusters/*/api/v1/secrets";

    for path in [export.to_owned(), format!("/shards/127.0.0.1:1{export}")] {
        assert_eq!(world.get(&path, Some(&token)).await.status, 403, "{path}");
    }

    let password = format!("Basic {}", STANDARD.encode(format!("eve:{token}")));
    let encoded = URL_SAFE_NO_PAD.encode(&token);
    let protocols = format!("v5.channel.k8s.io, base64url.bearer.authorization.k8s.io.{encoded}");
    let harmless = ("authorization", "Bearer wrong");
    let ordinary_protocol = ("sec-websocket-protocol", "v5.channel.k8s.io");
    for (fields, expected) in [
        (vec![("authorization", password.as_str())], 403),
        (vec![harmless, ordinary_protocol, ("sec-websocket-protocol", &protocols)], 403),
        (vec![harmless, ("impersonate-group", ADMIN)], 403),
        (vec![harmless, ordinary_protocol], 200),
    ] {
        let mut request = Request::post(export);
        for (name, value) in &fields {
            request = request.header(*name, *value);
        }
        let reply = world.send(request.body(String::new()).unwrap()).await;
        assert_eq!(reply.status, expected, "{fields:?}");
    }

    let second = Request::get(export)
        .header("authorization", "Bearer wrong")
        .header("authorization", format!("Bearer {token}"));
    let seen = world.send(second.body(String::new()).unwrap()).await;
    assert!(seen.status == 200 && !seen.text.contains(&token), "{seen:?}");
}

/// The control plane verifies the token of a heartbeat, and would respond with 401 to both.
#[tokio::test(flavor = "multi_thread")]
async fn a_heartbeat_does_not_take_a_reserved_name_to_the_control_plane() {
    let world = World::start().await;
    world.add_provider("one", catalogue_entry("one", "http://127.0.0.1")).await;

    let ordinary = token(&json!({ "iss": OWN, "sub": "eve" }));
    for (token, code) in [(ordinary, "unauthenticated"), (administrator(), "not_this_provider")] {
        let reply = world.heartbeat("one", &token, "{}").await;
        assert_eq!(reply.code(), code, "{reply:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_required_claim_counts_even_if_the_control_plane_does_not_ask_for_it() {
    let mut world = World::without_hub().await;
    world.settings.token_rules.required_claims = vec![RequiredClaim::new("hd", "example.com")];
    world.settings.token_rules.issuer_aliases = vec!["https://accounts.google.com".to_owned()];
    let _plane = accept_all(&mut world).await;

    for (claims, expected) in [
        (json!({ "iss": OWN, "sub": "ada", "hd": "example.com" }), 200),
        (json!({ "iss": OWN, "sub": "eve", "hd": "other.example" }), 401),
        (json!({ "iss": OWN, "sub": "eve" }), 401),
        (json!({ "iss": "https://accounts.google.com", "sub": "eve" }), 401),
        // kcp takes this spelling for the previous one.
        (json!({ "iss": "accounts.google.com", "sub": "eve" }), 401),
        (json!({ "iss": "accounts.google.com", "sub": "ada", "hd": "example.com" }), 200),
        (json!({ "iss": "kubernetes/serviceaccount", "sub": ACCOUNT }), 200),
    ] {
        let reply =
            world.get(&format!("/clusters/root/{CONFIG_MAPS}"), Some(&token(&claims))).await;
        assert_eq!(reply.status, expected, "{claims}");
    }
}
