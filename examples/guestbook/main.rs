//! Serves the guestbook, and calls it.

use std::sync::Mutex;

use guestbook::prelude::*;

struct Book(Mutex<Vec<types::Entry>>);

impl Guestbook for Book {
    async fn list_entries(&self, _: Call, request: ListEntriesRequest) -> ListEntriesResult {
        let ListEntriesRequest {} = request;
        Ok(self.0.lock().unwrap().clone())
    }

    async fn sign(&self, _: Call, request: SignRequest) -> SignResult {
        // Without `..`, these patterns stop compiling when the contract adds an input.
        let SignRequest { body: entry } = request;
        let types::Entry { name, words: _ } = &entry;
        let mut entries = self.0.lock().unwrap();
        if entries.iter().any(|earlier| earlier.name == *name) {
            return Err(problem::AlreadySigned::new("one entry per guest").into());
        }
        entries.push(entry.clone());
        Ok(entry)
    }
}

#[tokio::main]
async fn main() {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    let service = Router { guestbook: Book(Mutex::default()) }.into_service();
    tokio::spawn(serve(listener, service).into_future());

    let client = Client::new(address);
    let entry = types::Entry { name: "Ada".to_owned(), words: "Lovely.".to_owned() };
    for _ in 0..2 {
        match client.sign(entry.clone()).await {
            Ok(entry) => println!("{} signed", entry.name),
            Err(error) => match error.problem() {
                Some(SignError::AlreadySigned(why)) => println!("rejected: {}", why.message),
                Some(SignError::BadRequest) | None => println!("{error}"),
            },
        }
    }
    println!("{} entry in the book", client.list_entries().await.unwrap().len());
}
