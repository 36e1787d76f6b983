//! Handlers of `tests/toolkit/grpc/rest/archive.proto`. They store nothing, and return what they
//! have received.

use std::time::Duration;

use counterpart_interop_tests::archive::grpc::{
    Call, Failure, Receiver, Responses, Status, StatusError,
};
use counterpart_interop_tests::archive::types::archive::v1::{
    Action, Book, BookName, CreateBookRequest, Parcel, Update, UpdateBookRequest,
};
use counterpart_interop_tests::archive::{REST_BINDINGS, archive, grpc};
use tonic::transport::server::TcpIncoming;

type Outcome<T> = Result<T, Failure<StatusError>>;

pub(crate) struct Archive;

/// Returns a listener on loopback, and its URL.
pub(crate) fn listen() -> (TcpIncoming, String) {
    let incoming = TcpIncoming::bind(([127, 0, 0, 1], 0).into()).unwrap().with_nodelay(Some(true));
    let url = format!("http://{}", incoming.local_addr().unwrap());
    (incoming, url)
}

/// Serves [`Archive`] until the runtime of the test ends, and returns its URL.
pub(crate) fn serve() -> String {
    let (incoming, url) = listen();
    let router = grpc::rest::server(REST_BINDINGS).add_service(archive::service(Archive));
    tokio::spawn(router.serve_with_incoming(incoming));
    url
}

impl archive::Handlers for Archive {
    async fn get_book(&self, call: Call, request: BookName) -> Outcome<Book> {
        call.edit_headers(|headers| {
            headers.insert("cache-control", "max-age=60".parse().unwrap());
            headers.append("set-cookie", "a=1".parse().unwrap());
            headers.append("set-cookie", "b=2".parse().unwrap());
            if matches!(request.name.as_str(), "books/missing" | "books/framed") {
                headers.insert("content-encoding", "gzip".parse().unwrap());
                headers.insert("content-length", "1".parse().unwrap());
                headers.insert("transfer-encoding", "gzip".parse().unwrap());
            }
        });
        match request.name.as_str() {
            "books/missing" => Err(Status::not_found("there is no such book").into()),
            "books/remote" => {
                let mut received = Status::unauthenticated("the session has ended");
                received.metadata_mut().insert("content-type", "application/grpc".parse().unwrap());
                Err(received.into())
            }
            _ => Ok(Book { name: request.name, title: "Emma".to_owned(), ..Book::default() }),
        }
    }

    async fn create_book(&self, _: Call, request: CreateBookRequest) -> Outcome<Book> {
        Ok(request.book.unwrap_or_default())
    }

    async fn update_book(&self, _: Call, request: UpdateBookRequest) -> Outcome<Update> {
        let changed_fields = request.update_mask.unwrap_or_default().paths;
        Ok(Update { book: request.book, changed_fields })
    }

    async fn delete_book(&self, _: Call, request: Action) -> Outcome<Action> {
        Ok(request)
    }

    async fn lend_book(&self, _: Call, request: Action) -> Outcome<Action> {
        Ok(request)
    }

    /// The stream is quiet, unless the name selects an error after some time.
    async fn watch_book(
        &self,
        _: Call,
        request: BookName,
        books: Responses<'_, Book>,
    ) -> Outcome<()> {
        if request.name != "books/delayed" {
            books.open();
        }
        let delay = match request.name.as_str() {
            "books/early" => Duration::from_millis(100),
            "books/late" | "books/delayed" => Duration::from_secs(5),
            _ => std::future::pending().await,
        };
        tokio::time::sleep(delay).await;
        Err(Status::not_found("there is no such book").into())
    }

    async fn import_books(&self, _: Call, mut requests: Receiver<Book>) -> Outcome<Action> {
        while requests.message().await?.is_some() {}
        Ok(Action::default())
    }

    async fn pack(&self, _: Call, request: Parcel) -> Outcome<Parcel> {
        Ok(request)
    }
}
