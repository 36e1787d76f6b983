//! Handlers of `tests/toolkit/grpc/rest/library.proto`, and a server that offers them as gRPC and
//! REST.
//!
//! They store nothing. Most return what they have received, and the last segment of a name selects
//! an error.

use std::net::SocketAddr;

use counterpart_grpc::RestBindings;
use counterpart_interop_tests::library::grpc::{
    self, Call, Failure, Receiver, Responses, Status, StatusError,
};
use counterpart_interop_tests::library::library::{
    self, CreateBookError, GetBookError, LendBookError, WatchBooksError,
};
use counterpart_interop_tests::library::types::google::api::HttpBody;
use counterpart_interop_tests::library::types::library::v1::{
    Book, BookName, Count, CreateBookRequest, FilePath, Fine, ListBooksRequest, ListBooksResponse,
    Loan, Page, TagBookRequest, Update, UpdateBookRequest, WatchBooksRequest, WriteFileRequest,
};
use counterpart_interop_tests::library::{REST_BINDINGS, problem};
use tonic::transport::server::TcpIncoming;

pub(crate) struct Library;

/// Serves [`Library`] on loopback, until the runtime of the test ends.
pub(crate) fn serve() -> SocketAddr {
    serve_service(REST_BINDINGS, library::service(Library))
}

/// Like [`serve`], but ignores unknown input, as grpc-gateway does.
pub(crate) fn serve_leniently() -> SocketAddr {
    let (incoming, address) = listen();
    let server = grpc::rest::server(REST_BINDINGS).lenient();
    tokio::spawn(server.add_service(library::service(Library)).serve_with_incoming(incoming));
    address
}

pub(crate) fn serve_service(
    bindings: RestBindings,
    service: grpc::Server<library::Routes<Library>>,
) -> SocketAddr {
    let (incoming, address) = listen();
    tokio::spawn(grpc::rest::server(bindings).add_service(service).serve_with_incoming(incoming));
    address
}

fn listen() -> (TcpIncoming, SocketAddr) {
    let incoming = TcpIncoming::bind(([127, 0, 0, 1], 0).into()).unwrap().with_nodelay(Some(true));
    let address = incoming.local_addr().unwrap();
    (incoming, address)
}

fn last_segment(name: &str) -> &str {
    name.rsplit('/').next().unwrap_or_default()
}

fn text(data: &str) -> HttpBody {
    HttpBody { content_type: "text/plain".to_owned(), data: data.into() }
}

impl library::Handlers for Library {
    async fn get_book(&self, call: Call, request: BookName) -> Result<Book, Failure<GetBookError>> {
        call.edit_headers(|headers| headers.insert("shelf", "first".parse().unwrap()));
        call.edit_trailers(|trailers| trailers.insert("copies", "2".parse().unwrap()));
        let title = match last_segment(&request.name) {
            "missing" => return Err(problem::NotFound::new("there is no such book").into()),
            "forever" => std::future::pending().await,
            "mine" => call.caller::<String>().cloned().unwrap_or_default(),
            _ => "Emma".to_owned(),
        };
        Ok(Book { name: request.name, title, ..Book::default() })
    }

    async fn list_books(
        &self,
        _: Call,
        request: ListBooksRequest,
    ) -> Result<ListBooksResponse, Failure<StatusError>> {
        Ok(ListBooksResponse {
            titles: vec!["Emma".to_owned(), "Ulysses".to_owned()],
            request: Some(request),
        })
    }

    async fn create_book(
        &self,
        _: Call,
        request: CreateBookRequest,
    ) -> Result<Book, Failure<CreateBookError>> {
        if request.book_id == "taken" {
            return Err(problem::AlreadyExists::new("the ID is taken").into());
        }
        Ok(Book {
            name: format!("{}/books/{}", request.parent, request.book_id),
            ..request.book.unwrap_or_default()
        })
    }

    async fn update_book(
        &self,
        _: Call,
        request: UpdateBookRequest,
    ) -> Result<Update, Failure<StatusError>> {
        Ok(Update {
            book: request.book,
            changed_fields: request.update_mask.unwrap_or_default().paths,
        })
    }

    async fn tag_book(
        &self,
        _: Call,
        request: TagBookRequest,
    ) -> Result<Update, Failure<StatusError>> {
        let book = Book { name: request.name, tags: request.tags, ..Book::default() };
        Ok(Update { book: Some(book), changed_fields: vec!["tags".to_owned()] })
    }

    /// The ID `code-5` fails with the status 5.
    async fn delete_book(&self, _: Call, request: BookName) -> Result<(), Failure<StatusError>> {
        match last_segment(&request.name)
            .strip_prefix("code-")
            .and_then(|code| code.parse::<i32>().ok())
        {
            Some(code) => Err(Status::new(code.into(), "refused").into()),
            None => Ok(()),
        }
    }

    async fn lend_book(&self, _: Call, request: Loan) -> Result<Loan, Failure<LendBookError>> {
        Err(match last_segment(&request.name) {
            "lent" => problem::Lent::new("another reader has it").into(),
            "overdue" => problem::Overdue::new("pay the fine first", Fine { cents: 250 }).into(),
            "closed" => problem::Closed::new().into(),
            "missing" => problem::NotFound::new("there is no such book").into(),
            _ => return Ok(request),
        })
    }

    async fn get_page(&self, _: Call, request: Page) -> Result<Page, Failure<StatusError>> {
        Ok(request)
    }

    async fn watch_books(
        &self,
        _: Call,
        request: WatchBooksRequest,
        responses: Responses<'_, Book>,
    ) -> Result<(), Failure<WatchBooksError>> {
        let responses = responses.open();
        for number in 0..request.count {
            responses
                .send(Book {
                    name: format!("{}/books/{number}", request.parent),
                    ..Book::default()
                })
                .await?;
        }
        match last_segment(&request.parent) {
            "closed" => Err(problem::Closed::new().into()),
            "forever" => std::future::pending().await,
            _ => Ok(()),
        }
    }

    async fn import_books(
        &self,
        _: Call,
        mut requests: Receiver<Book>,
    ) -> Result<Count, Failure<StatusError>> {
        let mut books = 0;
        while requests.message().await?.is_some() {
            books += 1;
        }
        Ok(Count { books })
    }

    async fn read_file(
        &self,
        _: Call,
        request: FilePath,
    ) -> Result<HttpBody, Failure<StatusError>> {
        Ok(text(&request.path))
    }

    async fn download_file(
        &self,
        _: Call,
        request: FilePath,
        responses: Responses<'_, HttpBody>,
    ) -> Result<(), Failure<StatusError>> {
        let responses = responses.open();
        for segment in request.path.split('/') {
            if segment == "damaged" {
                return Err(Status::data_loss("the file is damaged").into());
            }
            responses.send(text(segment)).await?;
        }
        Ok(())
    }

    async fn write_file(
        &self,
        _: Call,
        request: WriteFileRequest,
    ) -> Result<HttpBody, Failure<StatusError>> {
        Ok(request.content.unwrap_or_default())
    }

    async fn count_books(&self, _: Call, request: Count) -> Result<Count, Failure<StatusError>> {
        Ok(request)
    }
}
