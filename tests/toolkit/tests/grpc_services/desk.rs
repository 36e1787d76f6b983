//! Handlers that were written for tonic: they are in an `Arc`, and send details of their own.

use std::sync::Arc;

use crate::generated::office::desk::{self, AskError, ReadError};
use crate::generated::office::grpc::{Call, CallError, Code, Failure, Status};
use crate::generated::office::types::desk::v1::Note;

/// Fails with the data of the note as details.
struct Desk;

fn failure(note: Note) -> Status {
    let code = if note.text == "gone" { Code::NotFound } else { Code::Aborted };
    Status::with_details(code, note.text, note.data.into())
}

impl desk::Handlers for Desk {
    async fn ask(&self, _: Call, note: Note) -> Result<Note, Failure<AskError>> {
        Err(failure(note).into())
    }

    async fn read(&self, _: Call, note: Note) -> Result<Note, Failure<ReadError>> {
        Err(failure(note).into())
    }
}

fn note(text: &str, data: &[u8]) -> Note {
    Note { text: text.to_owned(), data: data.to_vec() }
}

#[tokio::test]
async fn a_status_keeps_details_of_any_form() {
    let client = desk::Client::new(desk::service(Arc::new(Desk)));
    let json: &[u8] = br#"{"id":7}"#;
    let Err(CallError::Status(asked)) = client.ask(note("gone", json)).await else {
        panic!("another variant")
    };
    let Err(CallError::Status(read)) = client.read(note("gone", json)).await else {
        panic!("another variant")
    };
    for status in [asked, read] {
        assert_eq!(
            (status.code(), status.message(), status.details()),
            (Code::NotFound, "gone", json)
        );
    }
    assert_eq!(client.read(note("undeclared", json)).await.unwrap_err().code(), Code::Internal);
    assert_eq!(
        client.ask(note("gone", &vec![0xff; 50_000])).await.unwrap_err().code(),
        Code::NotFound
    );
}

#[tokio::test]
async fn details_that_resemble_a_standard_status_are_kept_too() {
    // A message with the number 7 in its first field also decodes as a `google.rpc.Status`.
    let own: &[u8] = &[8, 7];
    let mut plain = tonic::client::Grpc::new(desk::service(Desk));
    let path = "/desk.v1.Desk/Ask".parse().unwrap();
    let codec = tonic_prost::ProstCodec::<Note, Note>::default();
    let status =
        plain.unary(tonic::Request::new(note("gone", own)), path, codec).await.unwrap_err();
    assert_eq!(status.details(), own);
}
