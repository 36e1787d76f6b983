//! The conventions of protos for names and pages.

use counterpart_mock::{DocumentInput, Mock};
use serde_json::{Value, json};

use crate::support::send;

const BOOKS: &str = "/v1/shelves/1/books";

fn library() -> Mock {
    let imports = counterpart_test_support::root().join("tests/toolkit/protos");
    Mock::open(DocumentInput::new("tests/mock/library.proto").includes([imports])).unwrap()
}

/// Sends a request to a path that continues that of the books.
async fn call(mock: &Mock, method: &str, rest: &str, body: &str) -> Value {
    let request = format!("{method} {BOOKS}{rest}\nContent-Type: application/json\n\n{body}");
    send(mock, &request).await.json()
}

#[tokio::test]
async fn a_list_ends_with_an_empty_token() {
    assert_eq!(call(&library(), "GET", "", "").await["nextPageToken"], "");
}

#[tokio::test]
async fn a_wrong_method_gets_the_allowed_ones() {
    let mock = library();
    for (method, rest, allowed) in
        [("PUT", "/a", "PATCH"), ("GET", "/a:lend", "POST"), ("DELETE", "/a:lend", "POST")]
    {
        let reply = send(&mock, &format!("{method} {BOOKS}{rest}")).await;
        assert_eq!((reply.status, &reply.json()["code"]), (405, &json!(12)), "{method} {rest}");
        assert!(reply.header("allow").contains(allowed), "{method} {rest}");
    }
    assert_eq!(send(&mock, &format!("GET {BOOKS}/a:other")).await.status, 200);
}

#[tokio::test]
async fn a_name_repeats_the_path() {
    let mock = library();
    for (method, rest) in
        [("GET", "/a"), ("PATCH", "/a"), ("POST", "/a:lend"), ("POST", "?bookId=a")]
    {
        assert_eq!(call(&mock, method, rest, "{}").await["name"], "shelves/1/books/a", "{rest}");
    }

    let listed = call(&mock, "GET", "", "").await;
    for book in [&listed["books"][0], &listed["books"][1], &call(&mock, "POST", "", "{}").await] {
        let id = book["name"].as_str().unwrap().strip_prefix("shelves/1/books").unwrap();
        assert_eq!(call(&mock, "GET", id, "").await["name"], book["name"]);
    }
}

#[tokio::test]
async fn books_are_kept_under_their_names() {
    let mock = library().with_state(10);
    call(&mock, "POST", "?bookId=a", r#"{"title": "Emma", "author": "Austen"}"#).await;
    call(&mock, "POST", "", r#"{"title": "Kim"}"#).await;
    call(&mock, "PATCH", "/a?updateMask=title", r#"{"title": "Sanditon", "author": "x"}"#).await;

    let first = call(&mock, "GET", "?pageSize=1", "").await;
    let book = json!({ "name": "shelves/1/books/a", "title": "Sanditon", "author": "Austen" });
    assert_eq!(first["books"], json!([book]));
    let rest = format!("?pageSize=1&pageToken={}", first["nextPageToken"].as_str().unwrap());
    let book = json!({ "name": "shelves/1/books/1", "title": "Kim", "author": "" });
    assert_eq!(
        call(&mock, "GET", &rest, "").await,
        json!({ "books": [book], "nextPageToken": "" })
    );

    assert_eq!(call(&mock, "DELETE", "/a", "").await, json!({}));
    assert_eq!(call(&mock, "GET", "/a", "").await["code"], 5);
    assert_eq!(call(&mock, "POST", "/a:lend", "{}").await["code"], 5);
    assert_eq!(call(&mock, "POST", "?bookId=1", "{}").await["code"], 6);
}
