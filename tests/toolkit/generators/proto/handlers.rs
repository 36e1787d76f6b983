//! Book 1 is available, book 2 is lent and the others are reserved.

use api::library::{BorrowBookError, Handlers};
use api::types::library::v1::{Book, BorrowBookRequest, Genre};
use api::{grpc, problem};

use crate::App;

impl Handlers for App {
    async fn borrow_book(
        &self,
        _: grpc::Call,
        request: BorrowBookRequest,
    ) -> Result<Book, grpc::Failure<BorrowBookError>> {
        let (genre, serial) = (Genre::Poetry.into(), 9_007_199_254_740_993);
        match request.id {
            1 => Ok(Book { genre, serial, ..Book::default() }),
            2 => Err(problem::Lent::because("it's lent").into()),
            _ => Err(problem::Reserved::because("it's reserved").into()),
        }
    }
}
