//! The contract `frameworks` has the types and names that its authors mean.

use construct_frameworks::client::Client;
use construct_frameworks::counterpart::client::Transport;
use construct_frameworks::counterpart::server::Call;
use construct_frameworks::counterpart::Body;
use construct_frameworks::operations::*;
use construct_frameworks::server::{Frameworks, Router};
use construct_frameworks::types::Truck;

struct Depot;

impl Frameworks for Depot {
    async fn upload(&self, _: Call, request: UploadRequest) -> UploadResult {
        let bytes = match request.body.file {
            Some(file) => Some(file.bytes(10).await?.to_vec()),
            None => None,
        };
        Ok(format!("{:?} {:?} {bytes:?}", request.limit, request.body.note))
    }

    async fn add_truck(&self, _: Call, request: AddTruckRequest) -> AddTruckResult {
        Ok(request.body)
    }
}

fn client() -> Client {
    Client::new(Router { frameworks: Depot }.into_service())
}

#[tokio::test]
async fn optional_files_are_bytes() {
    let body = UploadBodyMultipart { file: Some(Body::from(vec![0xff, 0])), note: Some("a".to_owned()) };
    let full = UploadRequest { folder_id: "f".to_owned(), limit: Some(7), body };
    let empty = UploadRequest { folder_id: "f".to_owned(), limit: None, body: UploadBodyMultipart { file: None, note: None } };
    for (request, expected) in [(full, r#"Some(7) Some("a") Some([255, 0])"#), (empty, "None None None")] {
        let arrived = client().call(request).await.unwrap();
        assert_eq!(arrived, expected);
    }
}

#[tokio::test]
async fn names_of_json_share_one_type() {
    let truck = Truck { id: 4_i32, load: Some(Some(0.5)) };
    assert_eq!(client().add_truck(truck.clone()).await.unwrap(), truck);
    for (media_type, sent, status) in [
        ("application/json", r#"{"id":"4","load":"0.5"}"#, 200),
        ("text/json", r#"{"id":4,"load":0.5}"#, 200),
        ("application/truck+json", r#"{"id":4,"load":"5e-1"}"#, 200),
        ("text/plain", r#"{"id":4}"#, 415),
        ("application/json", r#"{"id":"four"}"#, 400),
        ("application/json", r#"{"id":4,"other":1}"#, 400),
    ] {
        let request = http::Request::post("/trucks").header("content-type", media_type).body(Body::from(sent)).unwrap();
        let response = Transport::send(&Router { frameworks: Depot }.into_service(), request).await.unwrap();
        assert_eq!(response.status(), status, "{media_type} {sent}");
        assert_eq!(response.into_body().bytes(1_000).await.unwrap() == r#"{"id":4,"load":0.5}"#, status == 200);
    }
}
