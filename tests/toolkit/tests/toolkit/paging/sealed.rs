//! Cursors of `x-counterpart.page`: their keys, and properties that allow `null`.

use std::process::Command;

use counterpart::Cursor;
use counterpart::server::{Call, CursorKeys};

use super::cursors::client::Client;
use super::cursors::operations::{
    ListOptionalRequest, ListOptionalResult, ListRequiredRequest, ListRequiredResult,
};
use super::cursors::server::{Numbers, Router};
use super::cursors::types::{OptionalPage, RequiredPage};

/// Makes the test below a server for one request. The value is the cursor to send, if any.
const CHILD: &str = "RESTARTED_WITH_CURSOR";
const NEXT: &str = "next cursor: ";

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

#[tokio::test]
async fn a_cursor_survives_a_restart_if_the_keys_are_set() {
    if let Ok(cursor) = std::env::var(CHILD) {
        return print_next_cursor(cursor).await;
    }

    let keys = CursorKeys::generate("first").unwrap();
    for (keys, survives) in [(Some(keys.as_str()), true), (None, false)] {
        let cursor = next_cursor_of_new_process(keys, "").unwrap();
        assert_eq!(next_cursor_of_new_process(keys, &cursor).is_some(), survives);
    }
}

/// Returns `None` if the process refuses `cursor`.
fn next_cursor_of_new_process(keys: Option<&str>, cursor: &str) -> Option<String> {
    let test = "paging::sealed::a_cursor_survives_a_restart_if_the_keys_are_set";
    let mut child = Command::new(std::env::current_exe().unwrap());
    child.args(["--exact", test, "--nocapture"]).env(CHILD, cursor).env_remove("CURSOR_KEYS");
    let output = child.envs(keys.map(|keys| ("CURSOR_KEYS", keys))).output().unwrap();
    assert!(output.status.success(), "{output:?}");

    let printed = String::from_utf8(output.stdout).unwrap();
    printed.lines().find_map(|line| Some(line.split_once(NEXT)?.1.to_owned()))
}

async fn print_next_cursor(cursor: String) {
    let keys = CursorKeys::from_env("CURSOR_KEYS").unwrap();
    let client = Client::new(Router { numbers: Counter, cursors: keys }.into_service());
    let mut call = client.list_required();
    if !cursor.is_empty() {
        call = call.cursor(Cursor::<i64>::from_text(cursor));
    }
    if let Ok(page) = call.await {
        println!("{NEXT}{}", page.next.unwrap().as_str().unwrap());
    }
}
