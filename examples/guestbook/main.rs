//! Serves the guestbook, and calls it.

use std::sync::Mutex;

use guestbook::client::Client;
use guestbook::counterpart::client::{CallError, PlainHttpTransport};
use guestbook::counterpart::server::{Call, Failure, serve};
use guestbook::operations::*;
use guestbook::server::{self, Router};
use guestbook::{problem, types};

struct Book(Mutex<Vec<types::Entry>>);

impl server::Guestbook for Book {
    async fn list_entries(&self, _: Call, _: ListEntriesRequest) -> Result<ListEntriesResponse, Failure<ListEntriesError>> {
        Ok(ListEntriesResponse::Ok(self.0.lock().unwrap().clone()))
    }

    async fn sign(&self, _: Call, request: SignRequest) -> Result<SignResponse, Failure<SignError>> {
        let entry = request.body;
        let mut entries = self.0.lock().unwrap();
        if entries.iter().any(|earlier| earlier.name == entry.name) {
            return Err(problem::AlreadySigned::new("one entry per guest").into());
        }
        entries.push(entry.clone());
        Ok(SignResponse::Created(entry))
    }
}

#[tokio::main]
async fn main() {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    let service = Router { guestbook: Book(Mutex::default()) }.into_service();
    tokio::spawn(serve(listener, service).into_future());

    let client = Client::new(PlainHttpTransport::new(address));
    let body = types::Entry { name: "Ada".to_owned(), words: "Lovely.".to_owned() };
    for _ in 0..2 {
        match client.sign(&SignRequest { body: body.clone() }).await {
            Ok(SignResponse::Created(entry)) => println!("{} signed", entry.name),
            Err(CallError::Problem(problem)) => match problem {
                SignError::AlreadySigned(problem) => println!("rejected: {}", problem.message),
            },
            Err(other) => println!("{other}"),
        }
    }
    let ListEntriesResponse::Ok(entries) = client.list_entries(&ListEntriesRequest {}).await.unwrap();
    println!("{} entry in the book", entries.len());
}
