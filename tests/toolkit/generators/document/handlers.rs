//! Book 1 is available, book 2 is lent and book 3 is reserved. Other handlers echo their input.

use api::prelude::*;

use crate::App;

impl Api for App {
    async fn borrow_book(&self, _: Call, request: BorrowBookRequest) -> BorrowBookResult {
        match request.id {
            1 => Ok(types::Book { serial: "9007199254740993".to_owned() }),
            2 => Err(problem::Lent::because("it's lent", 3).into()),
            3 => Err(problem::Reserved::because("it's reserved").into()),
            _ => Err(problem::NoSuchBook::because("it's unknown").into()),
        }
    }

    async fn find_books(&self, _: Call, request: FindBooksRequest) -> FindBooksResult {
        let FindBooksRequest { tags, author, ids, after } = request;
        let is_right = after == "2026-03-01T10:00:00+02:00".parse()?;
        Ok(types::Echo { received: format!("{tags:?} {author} {ids:?} {is_right}") })
    }

    async fn tag_books(&self, _: Call, request: TagBooksRequest) -> TagBooksResult {
        Ok(types::Echo { received: format!("{:?}", request.body.tags) })
    }

    async fn change_books(&self, _: Call, request: ChangeBooksRequest) -> ChangeBooksResult {
        Ok(types::Echo { received: request.body.shelf })
    }
}
