//! Cursors of `x-counterpart.page` whose property allows `null`.

use counterpart::Cursor;
use counterpart::server::{Call, CursorKeys};

use super::cursors::client::Client;
use super::cursors::operations::{
    ListOptionalRequest, ListOptionalResult, ListRequiredRequest, ListRequiredResult,
};
use super::cursors::server::{Numbers, Router};
use super::cursors::types::{OptionalPage, RequiredPage};

/// Has the numbers from 0 to 2, one on each page.
struct Counter;

fn page(cursor: Option<Cursor<i64>>) -> (Vec<i64>, Option<Cursor<i64>>) {
    let number = cursor.and_then(Cursor::into_position).unwrap_or(0);
    (vec![number], (number < 2).then(|| Cursor::at(number + 1)))
}

impl Numbers for Counter {
    async fn list_optional(&self, _: Call, request: ListOptionalRequest) -> ListOptionalResult {
        let (items, next) = page(request.cursor);
        Ok(OptionalPage { items, next: Some(next) })
    }

    async fn list_required(&self, _: Call, request: ListRequiredRequest) -> ListRequiredResult {
        let (items, next) = page(request.cursor);
        Ok(RequiredPage { items, next })
    }
}

#[tokio::test]
async fn null_ends_the_list() {
    let keys = CursorKeys::parse(&CursorKeys::generate("test").unwrap()).unwrap();
    let client = Client::new(Router { numbers: Counter, cursors: keys }.into_service());
    let mut optional = client.list_optional().items();
    let mut required = client.list_required().items();
    for expected in [Some(0), Some(1), Some(2), None] {
        assert_eq!(optional.next().await.transpose().unwrap(), expected);
        assert_eq!(required.next().await.transpose().unwrap(), expected);
    }
}
