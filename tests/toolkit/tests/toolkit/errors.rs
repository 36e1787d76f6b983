//! Errors with codes, in the code of `constructs/errors.yaml`: those that handlers create, those that
//! the server sends by itself, and the conversions between their enums.

use std::collections::BTreeMap;

use axum::body::{Body, to_bytes};
use axum::http::Request;
use counterpart_build::{Build, Generation};
use counterpart_test_support::drift::write_if_changed;
use generated::prelude::*;
use serde_json::{Value, json};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::enum_variant_names,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/grocery/mod.rs"));
}

#[derive(Clone)]
struct App;

impl Authenticator for App {
    async fn authenticate(
        &self,
        credentials: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        let scopes = credentials.login.map(|token| token.reveal().to_owned());
        Ok(Caller::new("member", "ada").with_scopes(scopes))
    }
}

impl Grocery for App {
    async fn order(&self, _: Call, request: OrderRequest) -> OrderResult {
        match request.body.item.as_str() {
            "kale" => {
                let problem = problem::OutOfStock::because("sold out");
                Err(problem.with_substitutes(vec!["chard".to_owned()]).into())
            }
            "caviar" => Err(problem::OutOfCredit::because("top up", 30).into()),
            other => Ok(other.parse::<u8>().map(drop)?),
        }
    }

    async fn a(&self, _: Call, _: ARequest) -> AResult {
        Ok(())
    }

    async fn b(&self, _: Call, _: BRequest) -> BResult {
        Ok(())
    }

    async fn c(&self, _: Call, _: CRequest) -> CResult {
        Ok(())
    }
}

/// The body of the response to an order by a caller with one scope.
async fn order(scope: &str, body: &'static str) -> Value {
    let request = Request::post("/orders")
        .header("authorization", format!("Bearer {scope}"))
        .header("content-type", "application/json");
    let service = Router::shared(App).into_service();
    let Ok(response) = service.handle(request.body(Body::from(body)).unwrap()).await;
    serde_json::from_slice(&to_bytes(response.into_body(), 1000).await.unwrap()).unwrap()
}

#[tokio::test]
async fn a_handler_creates_a_standard_problem_in_one_call() {
    let expected = json!({
        "type": "about:blank", "title": "Bad Request", "status": 400, "errorCode": "OUT_OF_STOCK",
        "detail": "sold out", "substitutes": ["chard"],
    });
    assert_eq!(order("buy", r#"{"item": "kale"}"#).await, expected);
    assert_eq!(order("buy", r#"{"item": "caviar"}"#).await["balance"], 30);
}

#[tokio::test]
async fn an_invalid_request_gets_the_general_code_and_its_violations() {
    let expected = json!({
        "type": "about:blank", "title": "Bad Request", "status": 400, "errorCode": "VALIDATION_FAILED",
        "detail": "/item is required", "errors": [{ "pointer": "/item", "detail": "is required" }],
    });
    assert_eq!(order("buy", "{}").await, expected);
}

#[tokio::test]
async fn a_missing_scope_and_an_internal_error_get_general_codes() {
    assert_eq!(order("buy", r#"{"item": "no number"}"#).await["errorCode"], "INTERNAL");

    let client = Client::new(Router::shared(App).into_service()).with_login("look");
    let error = client.order(types::OrderBody::new("7")).await.unwrap_err();
    assert!(matches!(error.problem(), Some(OrderError::Forbidden(_))), "{error}");
}

#[test]
fn methods_give_way_to_properties() {
    let odd = problem::Odd::because_("odd").with_detail_("odder").with_null_note();
    assert_eq!((odd.because(), odd.with_detail()), ("why", false));
    assert_eq!((odd.detail.as_deref(), &odd.note), (Some("odder"), &Some(None)));
}

#[test]
fn a_trait_of_the_user_may_have_the_same_methods() {
    trait Explain {
        fn because(text: &str) -> Self;
        fn with_detail(self, text: &str) -> Self;
    }

    impl Explain for problem::NotAMember {
        fn because(text: &str) -> Self {
            let r#type = "about:blank".parse().unwrap();
            let fields = Self::new("Forbidden", r#type);
            Explain::with_detail(fields, text)
        }

        fn with_detail(self, text: &str) -> Self {
            Self { detail: Some(text.to_owned()), ..self }
        }
    }

    let own = <problem::NotAMember as Explain>::because("join");
    assert_eq!(problem::NotAMember::because("later").with_detail("join"), own);
}

#[test]
fn enums_convert_within_their_group_and_into_wider_ones() {
    let problem = problem::NotAMember::because("join");
    let first = AError::from(problem.clone());
    let forth = AError::from(CError::from(BError::from(first.clone())));
    let back = AError::from(BError::from(CError::from(first.clone())));
    assert_eq!((&forth, &back), (&first, &first));
    assert_eq!(OrderError::from(CError::from(first)), OrderError::NotAMember(problem));
}

/// Generates operations in four tags that have the same code.
fn generate(operations: usize) -> Generation {
    let schema = json!({ "required": ["code"], "properties": { "code": { "const": "gone" } } });
    let gone =
        json!({ "description": "Gone.", "content": { "application/json": { "schema": schema } } });
    let path = |number: usize| {
        let operation = json!({
            "operationId": format!("Get{number}"),
            "tags": [format!("tag{}", number % 4)],
            "responses": { "204": { "description": "Done." }, "410": gone },
        });
        (format!("/p{number}"), json!({ "get": operation }))
    };
    let paths: BTreeMap<String, Value> = (0..operations).map(path).collect();
    let info = json!({ "title": "Many", "version": "1.0.0" });
    let document = json!({ "openapi": "3.1.0", "info": info, "paths": paths });

    let file = format!("{}/errors/{operations}.json", env!("CARGO_TARGET_TMPDIR"));
    write_if_changed(file.as_ref(), &document.to_string());
    Build::new(&file).name("many").generate(&mut |_| ()).unwrap()
}

#[test]
fn the_text_grows_in_proportion_to_the_operations() {
    let lines = |operations| -> usize {
        let product = generate(operations).into_product();
        let files = product.files.iter().filter(|file| file.path.starts_with("operations"));
        files.map(|file| file.text.lines().count()).sum()
    };
    assert_eq!(lines(49) - lines(48), lines(9) - lines(8));
}

#[test]
fn a_note_names_the_way_out_where_conversions_end() {
    assert!(generate(50).notes().is_empty());
    let beyond = generate(51);
    assert!(beyond.product().diagnostics.is_empty());
    assert!(beyond.notes().concat().contains("Failure::widen"), "{:?}", beyond.notes());
}
