//! The one error of all calls.

use std::time::Duration;

use axum::http::{Request, Response, Uri};
use counterpart::Body;
use counterpart::client::{ErrorKind, Tolerance, Transport, TransportFuture, Verdict};

use super::kennel::prelude::*;
use super::{Dog, client, json};

#[tokio::test]
async fn an_error_keeps_the_problem_of_its_operation_when_it_is_converted() {
    async fn get_and_add(client: &Client) -> Result<Dog, client::Error> {
        let dog = client.get_dog("ada", 7, "north").await?;
        Ok(client.add_dog("key", dog).await?)
    }

    let (client, double) = client();
    double.succeed::<GetDogRequest>(Dog::new("Rex"));
    double.respond_with_http::<AddDogRequest>(json(409, r#"{"message":"Rex is taken."}"#));

    let error = get_and_add(&client).await.unwrap_err();
    assert_eq!(error.problem::<AddDogError>(), Some(&AddDogError::Conflict));
    assert_eq!(error.problem::<GetDogError>(), None);
    assert_eq!((error.kind(), error.verdict()), (ErrorKind::Problem, Verdict::Final));
    assert_eq!(error.server_message(), Some("Rex is taken."));
    assert_eq!(
        error.to_string(),
        "kennel: AddDog (POST /dogs) failed: the server responded with 409 Conflict: Rex is taken."
    );

    let error = client.add_dog("key", Dog::new("Rex")).await.unwrap_err();
    assert_eq!(error.into_problem().unwrap(), AddDogError::Conflict);
}

#[tokio::test]
async fn other_failures_have_a_kind_and_their_response() {
    let (client, double) = client();
    double.respond_with_http::<GetDogRequest>(json(200, "{}"));
    let busy = Response::builder().status(429).header("retry-after", "120.5").body("").unwrap();
    double.respond_with_http::<GetDogRequest>(busy);

    let invalid = client.get_dog("ada", 7, "north").await.unwrap_err();
    assert_eq!(invalid.kind(), ErrorKind::InvalidResponse);
    assert_eq!(invalid.body().unwrap(), "{}");
    assert!(invalid.violations()[0].contains("name"), "{invalid}");

    // The delay is longer than the client waits by itself.
    let busy = client.get_dog("ada", 7, "north").await.unwrap_err().into_problem().unwrap_err();
    assert_eq!((busy.kind(), busy.verdict()), (ErrorKind::Undocumented, Verdict::Repeat));
    assert_eq!(busy.retry_after(), Some(Duration::from_millis(120_500)));
}

/// The error of `list_dogs` for a response.
async fn error_for(
    tolerance: Tolerance,
    status: u16,
    label: &str,
    body: &'static str,
) -> client::Error {
    let (client, double) = client();
    let response = Response::builder().status(status).header("content-type", label);
    double.respond_with_http::<ListDogsRequest>(response.body(body).unwrap());
    client.with_tolerance(tolerance).list_dogs().await.unwrap_err().erase()
}

#[tokio::test]
async fn an_invalid_response_names_the_type_that_arrived() {
    for (body, expected) in [
        ("[]", "the body must be an object, but is an array"),
        (r#"{"dogs":{}}"#, "/dogs must be an array, but is an object"),
        (
            r#"{"dogs":[{"name":"Rex"},{"name":null}]}"#,
            "/dogs/1/name must be a string, but is null",
        ),
        (r#"{"dogs":[true]}"#, "/dogs/0 must be an object, but is a boolean"),
        (r#"{"dogs":[],"next":7}"#, "/next must be a string, but is a number"),
        (r#"{"dogs":[{}]}"#, "/dogs/0/name is required"),
    ] {
        let error = error_for(Tolerance::Strict, 200, "application/json", body).await;
        assert_eq!(error.violations()[0], expected);
    }
}

#[tokio::test]
async fn an_undocumented_response_is_blamed_on_what_the_client_cannot_accept() {
    use Tolerance::{Strict, Tolerant};
    const INVALID: &str = r#"{"dogs":"none"}"#;
    const VIOLATION: &str = "violates the contract: /dogs must be an array, but is a string";

    for (tolerance, status, label, body, end) in [
        (Tolerant, 200, "*", INVALID, VIOLATION),
        (Tolerant, 201, "application/json", INVALID, VIOLATION),
        (Tolerant, 200, "text/html", "<html>", "response 200 OK with the media type `text/html`"),
        (Strict, 200, "*", INVALID, "response 200 OK with the media type `*`"),
        (Strict, 201, "application/json", INVALID, "does not document the response 201 Created"),
        (Tolerant, 409, "application/json", "{}", "does not document the response 409 Conflict)"),
    ] {
        let error = error_for(tolerance, status, label, body).await;
        assert_eq!(error.kind(), ErrorKind::Undocumented, "{error}");
        let text = error.to_string();
        let reason = text.split("; to repair the document").next().unwrap_or_default();
        assert!(reason.ends_with(end), "{error}");
        assert_eq!(reason != text, end == VIOLATION, "{error}");
        assert_eq!(error.violations().len(), usize::from(end == VIOLATION));
    }
}

#[tokio::test]
async fn a_url_selects_reqwest_and_an_invalid_one_fails_each_call() {
    let error = Client::new("kennel.example").clone_().await.unwrap_err();
    assert!(error.is_not_done() && error.kind() == ErrorKind::InvalidRequest);
    assert!(error.to_string().contains("`kennel.example` is not a valid base URL"), "{error}");
}

#[tokio::test]
async fn the_error_of_a_service_in_this_process_has_its_internal_cause() {
    use super::kennel::webhooks::receiver::{Router, Webhooks};
    use super::kennel::webhooks::{operations, sender::Sender};
    use counterpart::webhooks::{Receiver, Subscriber};

    struct Broken;
    impl Webhooks for Broken {
        async fn dog_added(
            &self,
            _: Call,
            _: operations::DogAddedRequest,
        ) -> operations::DogAddedResult {
            Err(std::io::Error::other("the disk is full").into())
        }
    }

    let service = Router { webhooks: Broken }.into_service();
    let receiver = Receiver::one::<operations::DogAddedRequest>(service).without_signature_check();
    let app = axum::Router::new().fallback_service(receiver);
    let sender = Sender::new(Subscriber::with_transport(app, "http://shop/hook"));
    let text = sender.dog_added(Dog::new("Rex")).await.unwrap_err().to_string();
    assert!(text.contains("the server logged: ") && text.contains("the disk is full"), "{text}");
}

#[tokio::test]
async fn a_refusal_names_the_credentials_that_the_client_lacks() {
    let (client, double) = client();
    double.respond::<GetDogRequest>(403, &());
    let text =
        async |client: Client| client.get_dog("ada", 7, "north").await.unwrap_err().to_string();

    let other = text(client.clone().with_login("secret")).await;
    assert!(other.ends_with("; the client has no credential for `header` or `token`"), "{other}");
    let wrong = text(client.with_token("secret")).await;
    assert!(!wrong.contains("credential"), "{wrong}");
}

#[tokio::test]
async fn a_missing_page_names_the_path_that_the_base_url_lacks() {
    struct Empty(&'static str);
    impl Transport for Empty {
        fn send(&self, _: Request<Body>) -> TransportFuture<'_> {
            let response = Response::builder().status(404).body(Body::empty());
            Box::pin(std::future::ready(Ok(response.unwrap())))
        }

        fn base_url(&self) -> Option<Uri> {
            self.0.parse().ok()
        }
    }

    for (base, is_named) in [("http://staging/s3cret", true), ("http://proxy/a/api/v1/", false)] {
        let text = Client::new(Empty(base)).clone_().await.unwrap_err().to_string();
        assert_eq!(text.contains("the base URL lacks the path `/api/v1`"), is_named, "{text}");
        assert!(!text.contains("s3cret"), "{text}");
    }
}

#[tokio::test]
async fn a_response_beyond_a_limit_is_too_large_and_is_not_requested_again() {
    let (client, double) = client();
    let dogs = format!(r#"{{"dogs":[{}]}}"#, [r#"{"name":""}"#; 1000].join(","));
    double.respond_with_http::<ListDogsRequest>(json(200, dogs.leak()));
    assert_eq!(client.list_dogs().items().collect_all().await.unwrap().len(), 1000);

    let small = client.clone().with_decoded_limit(10_000);
    let error = small.list_dogs().await.unwrap_err();
    assert_eq!((error.kind(), error.verdict()), (ErrorKind::TooLarge, Verdict::Final));
    assert_eq!(
        error.to_string(),
        "kennel: ListDogs (GET /dogs) failed: the response 200 OK is too large: its decoded values \
         need more than 10000 bytes of memory, the limit that `with_decoded_limit` sets"
    );

    let of_list = small.list_dogs().items().collect_all().await.unwrap_err();
    assert_eq!(of_list.to_string(), error.to_string());
    let of_body = client.with_body_limit(100).list_dogs().await.unwrap_err();
    assert_eq!(of_body.kind(), ErrorKind::TooLarge);
    assert_eq!(double.requests::<ListDogsRequest>().len(), 4);
}

#[tokio::test]
async fn a_redirect_is_named_without_secrets() {
    struct Moved(&'static str);
    impl Transport for Moved {
        fn send(&self, _: Request<Body>) -> TransportFuture<'_> {
            let response = Response::builder().status(308).header("location", self.0);
            Box::pin(std::future::ready(Ok(response.body(Body::empty()).unwrap())))
        }

        fn base_url(&self) -> Option<Uri> {
            "http://kennel.example/s3cret/api/v1".parse().ok()
        }
    }

    for (location, shown) in [
        ("https://ada:s3cret@new.example/clones?key=s3cret#s3cret", "https://new.example/clones"),
        ("/s3cret/api/v1/clones/", "/…/clones/"),
    ] {
        let text = Client::new(Moved(location)).clone_().await.unwrap_err().to_string();
        assert!(text.ends_with(&format!("; it redirects to `{shown}`")), "{text}");
    }
}
