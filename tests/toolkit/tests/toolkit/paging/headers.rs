//! Cursors and URLs in header fields, and lists whose last page still has one.

use axum::http::Response;
use counterpart::client::{PageErrorKind, TestDouble};

use super::strict::client::Client;
use super::strict::operations::{ByHeaderRequest, ByHeaderUrlRequest};
use super::{ids, stop};

fn page(header: &str, value: &str, body: &'static str) -> Response<&'static str> {
    let response = Response::builder().header("content-type", "application/json");
    response.header(header, value).body(body).unwrap()
}

fn with_cursors(pages: &[(&str, &'static str)]) -> (Client, TestDouble) {
    let double = TestDouble::default();
    for (cursor, body) in pages {
        double.respond_with_http::<ByHeaderRequest>(page("x-continuation", cursor, body));
    }
    (Client::new(double.clone()), double)
}

#[tokio::test]
async fn a_cursor_goes_back_in_a_header_field_until_it_repeats() {
    let token = r#"{"token":"a+b"}"#;
    for last in ["c", ""] {
        let (client, double) =
            with_cursors(&[(token, r#"[{"id":1}]"#), ("c", "[]"), (last, r#"[{"id":2}]"#)]);
        let pets = client.by_header().items().collect_all().await;
        assert_eq!(ids(&pets.unwrap()), [1, 2]);

        let requests = double.requests::<ByHeaderRequest>();
        let sent = requests.iter().map(|request| request.headers().get("x-continuation"));
        let sent: Vec<_> = sent.map(|value| value.map(|value| value.to_str().unwrap())).collect();
        assert_eq!(sent, [None, Some(token), Some("c")]);
    }
}

#[tokio::test]
async fn an_ignored_cursor_and_a_cycle_are_not_the_end() {
    let [one, two, three] = [r#"[{"id":1}]"#, r#"[{"id":2}]"#, r#"[{"id":3}]"#];
    let ignored = [("a", one), ("a", one)];
    let cycle = [("a", one), ("b", two), ("a", three)];
    for (pages, delivered) in [(&ignored[..], 1), (&cycle[..], 3)] {
        let (client, _) = with_cursors(pages);
        let outcome = stop(client.by_header().items()).await;
        assert_eq!(outcome, (delivered, PageErrorKind::Repeated));
    }
}

#[tokio::test]
async fn urls_get_the_required_parameters_until_a_page_is_empty() {
    let double = TestDouble::default();
    let pages =
        [("?at=1", r#"[{"id":1}]"#), ("?at=2&api-version=8", r#"[{"id":2}]"#), ("?at=3", "[]")];
    for (url, body) in pages {
        double.respond_with_http::<ByHeaderUrlRequest>(page("next-page", url, body));
    }

    let request = ByHeaderUrlRequest { api_version: "7".to_owned(), q: Some("cat".to_owned()) };
    let client = Client::new(double.clone());
    assert_eq!(ids(&client.call(request).items().collect_all().await.unwrap()), [1, 2]);

    let requests = double.requests::<ByHeaderUrlRequest>();
    let queries: Vec<_> = requests.iter().map(|request| request.uri().query().unwrap()).collect();
    assert_eq!(queries, ["api-version=7&q=cat", "at=1&api-version=7", "at=2&api-version=8"]);
}
