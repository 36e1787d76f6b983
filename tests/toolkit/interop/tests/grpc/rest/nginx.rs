//! Downloads and streams behind nginx, which buffers responses and speaks HTTP/1.0.

use std::sync::Arc;

use counterpart_interop_tests::library::grpc::{self, Call, Failure, Responses, StatusError};
use counterpart_interop_tests::library::types::google::api::HttpBody;
use counterpart_interop_tests::library::types::library::v1::{FilePath, WatchBooksRequest};
use counterpart_interop_tests::library::{REST_BINDINGS, library};
use counterpart_test_support::components::component;
use counterpart_test_support::nginx::Nginx;
use counterpart_test_support::wait::PATIENCE;
use prost::Message as _;
use tempfile::TempDir;
use tokio::net::TcpListener;
use tokio::sync::Notify;

use super::http_client;
use crate::library::Library;

/// Larger than a socket's buffers, so a needless reset would lose the end.
const FILE_SIZE: usize = 3 << 20;

/// Sends one byte of a file, and waits for a notification before it continues or fails.
struct Files(Arc<Notify>);

impl library::PartialHandlers for Files {
    async fn download_file(
        &self,
        _: Call,
        request: FilePath,
        chunks: Responses<'_, HttpBody>,
    ) -> Result<(), Failure<StatusError>> {
        let chunks = chunks.open();
        chunks.send(HttpBody { data: vec![0], ..HttpBody::default() }).await?;
        self.0.notified().await;
        if request.path == "damaged" {
            return Err(StatusError::Unavailable("the disk failed".into()).into());
        }
        Ok(chunks.send(HttpBody { data: vec![0; FILE_SIZE], ..HttpBody::default() }).await?)
    }
}

/// Returns a listener with nginx in front of it.
async fn listen() -> Option<(TcpListener, Nginx, TempDir)> {
    let program = component("COUNTERPART_NGINX")?;
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let directory = tempfile::tempdir().unwrap();
    let nginx = Nginx::in_front_of(&program, directory.path(), listener.local_addr().unwrap());
    Some((listener, nginx, directory))
}

/// Waits for the first chunk of a response that hasn't ended.
async fn open(request: reqwest::RequestBuilder) -> reqwest::Response {
    let mut response = request.timeout(PATIENCE).send().await.unwrap().error_for_status().unwrap();
    assert!(response.chunk().await.unwrap().is_some());
    response
}

fn endless_web_call(nginx: &Nginx) -> reqwest::RequestBuilder {
    let request = WatchBooksRequest { parent: "shelves/forever".to_owned(), count: 1 };
    let length = u32::try_from(request.encoded_len()).unwrap().to_be_bytes();
    http_client()
        .post(format!("http://{}/library.v1.Library/WatchBooks", nginx.address))
        .header("content-type", "application/grpc-web+proto")
        .body([&[0][..], &length, &request.encode_to_vec()].concat())
}

#[tokio::test]
async fn only_a_complete_download_looks_complete() {
    let Some((listener, nginx, _directory)) = listen().await else { return };
    let resume = Arc::new(Notify::new());
    let service = library::service(Files(Arc::clone(&resume)));
    let router = grpc::rest::server(REST_BINDINGS).add_service(service);
    tokio::spawn(router.serve_with_incoming(grpc::incoming(listener)));

    for (file, expected) in [("damaged", None), ("intact", Some(FILE_SIZE))] {
        let url = format!("http://{}/v1/files/{file}:download", nginx.address);
        let response = open(http_client().get(url)).await;
        resume.notify_one();
        assert_eq!(response.bytes().await.ok().map(|rest| rest.len()), expected);
    }
}

#[tokio::test]
async fn rest_and_grpc_web_streams_are_not_buffered() {
    let Some((listener, nginx, _directory)) = listen().await else { return };
    let router = grpc::rest::server(REST_BINDINGS).add_service(library::service(Library));
    tokio::spawn(router.serve_with_incoming(grpc::incoming(listener)));

    let url = format!("http://{}/v1/shelves/forever/books:watch?count=1", nginx.address);
    open(http_client().get(url)).await;
    open(endless_web_call(&nginx)).await;
}

#[tokio::test]
async fn streams_through_tonics_grpc_web_layer_are_not_buffered() {
    let Some((listener, nginx, _directory)) = listen().await else { return };
    let mut server = grpc::server().accept_http1(true).layer(tonic_web::GrpcWebLayer::new());
    let router = server.add_service(library::service(Library));
    tokio::spawn(router.serve_with_incoming(grpc::incoming(listener)));

    open(endless_web_call(&nginx)).await;
}
