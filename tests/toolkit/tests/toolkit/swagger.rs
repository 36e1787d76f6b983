//! The requests of a client that was generated from Swagger 2.0.

use axum::body::Bytes;
use axum::http::Request;
use counterpart::Body;
use counterpart::UndeclaredProperties;
use counterpart::client::TestDouble;
use generated::client::Client;
use generated::operations::{
    ClearsRequest, DownloadError, DownloadRequest, FormRequest, InheritsRequest, ListsRequest,
    ReplacesRequest, UploadBodyMultipart, UploadRequest,
};
use generated::types::{Cat, Dog, FormBody, Message, Pet, PetBase};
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
    include!(concat!(env!("OUT_DIR"), "/swagger/mod.rs"));
}

fn items() -> Vec<String> {
    vec!["a".to_owned(), "b".to_owned()]
}

fn header<'r>(request: &'r Request<Bytes>, name: &str) -> &'r str {
    request.headers()[name].to_str().unwrap()
}

#[test]
fn servers_combine_schemes_host_and_base_path() {
    assert_eq!(generated::SERVERS, ["https://kennel.example/v1", "http://kennel.example/v1"]);
}

#[tokio::test]
async fn arrays_in_parameters_have_their_collection_format() {
    let double = TestDouble::default();
    double.respond::<ListsRequest>(204, &());
    let request = ListsRequest {
        ids: items(),
        commas: items(),
        spaces: items(),
        pipes: items(),
        many: items(),
        tags: items(),
    };
    Client::new(double.clone()).call(request).await.unwrap();
    let sent = double.requests::<ListsRequest>().remove(0);
    assert_eq!(
        sent.uri().to_string(),
        "/lists/a,b?commas=a,b&spaces=a%20b&pipes=a%7Cb&many=a&many=b"
    );
    assert_eq!(header(&sent, "tags"), "a,b");
}

#[tokio::test]
async fn arrays_in_forms_have_their_collection_format() {
    let double = TestDouble::default();
    double.respond::<FormRequest>(204, &());
    Client::new(double.clone())
        .form(FormBody { commas: items(), pipes: items(), many: items() })
        .await
        .unwrap();
    let sent = double.requests::<FormRequest>().remove(0);
    assert_eq!(header(&sent, "content-type"), "application/x-www-form-urlencoded");
    assert_eq!(String::from_utf8_lossy(sent.body()), "commas=a,b&pipes=a%7Cb&many=a&many=b");
}

#[tokio::test]
async fn a_form_with_a_file_is_multipart() {
    let double = TestDouble::default();
    double.respond::<UploadRequest>(204, &());
    let parts = UploadBodyMultipart { photo: Body::from("pixels"), many: items() };
    Client::new(double.clone()).upload(parts).await.unwrap();
    let sent = double.requests::<UploadRequest>().remove(0);
    assert!(header(&sent, "content-type").starts_with("multipart/form-data; boundary="));
    let body = String::from_utf8_lossy(sent.body());
    let file = "name=\"photo\"; filename=\"photo\"\r\nContent-Type: application/octet-stream\r\n\r\npixels\r\n";
    assert!(body.contains(file), "{body}");
    assert_eq!(body.matches("name=\"many\"").count(), 2, "{body}");
}

#[tokio::test]
async fn the_error_of_a_download_is_json() {
    let double = TestDouble::default();
    double.respond::<DownloadRequest>(404, &Message::new("No photo."));
    let error = Client::new(double.clone()).download().await.unwrap_err();
    assert_eq!(error.problem(), Some(&DownloadError::NotFound(Message::new("No photo."))));
    assert_eq!(
        header(&double.requests::<DownloadRequest>()[0], "accept"),
        "image/png, application/json"
    );
}

#[tokio::test]
async fn media_types_of_an_operation_apply_to_shared_bodies_and_responses() {
    let double = TestDouble::default();
    let none = Vec::<Pet>::new();
    double.respond::<InheritsRequest>(200, &none);
    double.respond::<ReplacesRequest>(200, &none);
    double.respond::<ClearsRequest>(200, &none);
    let client = Client::new(double.clone());
    let pet = || Pet::Pet(PetBase::default());
    client.inherits(pet()).await.unwrap();
    client.replaces(pet()).await.unwrap();
    client.clears(pet()).await.unwrap();
    for (sent, expected) in [
        (
            double.requests::<InheritsRequest>(),
            ["application/vnd.kennel+json", "application/vnd.kennel+json"],
        ),
        (
            double.requests::<ReplacesRequest>(),
            ["application/merge-patch+json", "application/json"],
        ),
        (double.requests::<ClearsRequest>(), ["application/json", "*/*"]),
    ] {
        assert_eq!([header(&sent[0], "content-type"), header(&sent[0], "accept")], expected);
    }
}

#[tokio::test]
async fn a_discriminator_names_the_schema_and_nullable_properties_are_null() {
    let double = TestDouble::default();
    double.respond::<ReplacesRequest>(200, &Vec::<Pet>::new());
    let client = Client::new(double.clone());
    for pet in [
        Pet::Dog(Dog { owner: None, note: None, additional: UndeclaredProperties::default() }),
        Pet::Cat(Cat::new("Ada")),
        Pet::Pet(PetBase::default()),
    ] {
        client.replaces(pet).await.unwrap();
    }
    let sent = double.requests::<ReplacesRequest>();
    let bodies: Vec<Value> =
        sent.iter().map(|request| serde_json::from_slice(request.body()).unwrap()).collect();
    let expected = [
        json!({ "kind": "Dog", "owner": null, "note": null }),
        json!({ "kind": "cat", "owner": "Ada" }),
        json!({ "kind": "Pet" }),
    ];
    assert_eq!(bodies, expected);
}
