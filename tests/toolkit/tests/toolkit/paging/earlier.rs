//! Tests the differences before `v4`: the type `Pager`, and rules that leave the first number open.

use counterpart::client::{Client, PageErrorKind, PageInput, Pager, Paging, PagingError};
use counterpart::message::{Read, Response};

use super::counting::responses;
use super::script::{Prepared, Script, ok};
use super::v3::client::Client as ListsClient;
use super::v3::operations::{
    ByCursorError, ByCursorRequest, ByLinkRequest, ByOffsetRequest, ByUrlRequest, ModelError,
    ModelRequest, ModelResponse,
};

/// The number of items before the pager stops, and the kind of its error.
async fn stop<R: Response + Read, E: Response + Read, I>(
    mut pager: Pager<'_, R, E, I>,
) -> (usize, PageErrorKind) {
    let mut count = 0;
    loop {
        match pager.next().await.unwrap() {
            Ok(_) => count += 1,
            Err(PagingError::Page(error)) => {
                assert!(pager.next().await.is_none());
                return (count, error.kind());
            }
            Err(error) => panic!("{error}"),
        }
    }
}

#[tokio::test]
async fn each_call_can_be_changed_and_a_failed_one_has_its_problem() {
    let first = ok(r#"{"data":[{"id":1}],"meta":{"next":"a"}}"#);
    let script = Script::serve(&[first, Prepared { status: 410, ..ok("") }]).await;
    let client = ListsClient::new(script.transport());
    let items = client.by_cursor_pager(&ByCursorRequest::default());
    let mut pages = items.with_each_call(|call| call.with_header("x-tenant", "acme")).pages();

    assert_eq!(pages.next().await.unwrap().unwrap().items()[0].id, 1);
    let error = pages.next().await.unwrap().unwrap_err();
    assert!(matches!(error.problem(), Some(ByCursorError::Gone)), "{error}");
    assert!(pages.next().await.is_none());
    assert_eq!(script.headers("x-tenant"), ["acme", "acme"]);
}

#[tokio::test]
async fn a_pager_gives_way_to_an_operation_with_its_name() {
    let page = ok(r#"{"value":["2026-01-02"],"nextLink":"ORIGIN/v1/url?page=2"}"#);
    let client = ListsClient::new(Script::serve(&[page, page]).await.transport());
    assert_eq!(stop(client.by_url_pager_2(&ByUrlRequest {})).await, (2, PageErrorKind::Repeated));
}

#[tokio::test]
async fn items_have_the_tolerance_and_the_types_of_the_client() {
    let bodies = [r#"[{"id":101}]"#, r#"{"prices":[0.10000000000000000001],"total":1}"#];
    let client = ListsClient::new(Script::serve(&responses(&bodies)).await.transport());
    // A task needs a pager that can move between threads.
    let task = tokio::spawn(async move {
        let pets = client.by_link_pager(&ByLinkRequest::default()).collect_all().await.unwrap();
        let prices = client.by_offset_pager(&ByOffsetRequest::default()).collect_all().await;
        (pets[0].id, prices.unwrap()[0].to_string())
    });
    assert_eq!(task.await.unwrap(), (101, "0.10000000000000000001".to_owned()));
}

#[tokio::test]
async fn a_request_beyond_the_total_may_be_refused_or_repeat_the_last_item() {
    let all = ok(r#"{"items":[2,3],"total":3}"#);
    for (beyond, is_complete) in [
        (Prepared { status: 416, ..ok("") }, true),
        (ok(r#"{"items":[3],"total":3}"#), true),
        (Prepared { status: 503, ..ok("") }, false),
    ] {
        let script = Script::serve(&[all, beyond]).await;
        let client = Client::new(script.transport());
        let pager = client.pager::<_, ModelResponse, ModelError, i64>(
            &ModelRequest { position: Some(1), size: None },
            Paging::offset(PageInput::Query("position")).items(&["items"]).total(&["total"]),
            counterpart::Decode::decode,
        );
        assert_eq!(pager.collect_all().await.ok(), is_complete.then(|| vec![2, 3]));
    }
}

/// Crates of earlier releases have this form of a rule too.
#[tokio::test]
async fn an_assumed_first_page_is_not_sent_and_counts_can_refute_it() {
    let counts_from_zero: &[&str] =
        &[r#"{"items":[1],"pages":2}"#, r#"{"items":[],"pages":2}"#, r#"{"items":[2],"pages":2}"#];
    let has_longer_pages: &[&str] = &[r#"{"items":[1]}"#, r#"{"items":[3,4],"pages":2}"#];
    let has_shorter_pages: &[&str] = &[r#"{"items":[1,2]}"#, r#"{"items":[2],"pages":2}"#];
    for (bodies, delivered) in
        [(counts_from_zero, 1), (has_longer_pages, 1), (has_shorter_pages, 2)]
    {
        let script = Script::serve(&responses(bodies)).await;
        let client = Client::new(script.transport());
        let rule = Paging::page_number(PageInput::Query("position"), 1);
        let pager = client.pager::<_, ModelResponse, ModelError, i64>(
            &ModelRequest::default(),
            rule.items(&["items"]).page_count(&["pages"]),
            counterpart::Decode::decode,
        );
        assert_eq!(stop(pager).await, (delivered, PageErrorKind::Miscounted), "{bodies:?}");
        let requests = ["/v1/model", "/v1/model?position=2", "/v1/model?position=1"];
        assert_eq!(script.requests(), requests[..bodies.len()]);
    }
}
