//! Rules that don't state the first number. Generated code has none, but `counterpart conform`
//! accepts them, since a server can show that number.

use counterpart::client::{Client, ListItems, PageErrorKind, PageInput, Paging, PendingCall};

use super::counting::responses;
use super::script::{Prepared, Script, ok};
use super::stop;
use super::strict::operations::{ModelError, ModelRequest};

const POSITION: PageInput = PageInput::Query("position");

fn items(script: &Script, position: Option<i64>, rule: Paging) -> ListItems<i64, ModelError> {
    let client = Client::for_server(script.transport(), "/", &[]).without_repetition();
    let call = PendingCall::new(&client, ModelRequest { position, size: None });
    call.into_items(rule.items(&["items"]), counterpart::Decode::decode)
}

#[tokio::test]
async fn a_request_beyond_the_total_may_be_refused_or_repeat_the_last_item() {
    let all = ok(r#"{"items":[2,3],"total":3}"#);
    for (beyond, is_complete) in [
        (Prepared { status: 416, ..ok("") }, true),
        (ok(r#"{"items":[3],"total":3}"#), true),
        (Prepared { status: 500, ..ok("") }, false),
    ] {
        let script = Script::serve(&[all, beyond]).await;
        let list = items(&script, Some(1), Paging::offset(POSITION).total(&["total"]));
        assert_eq!(list.collect_all().await.ok(), is_complete.then(|| vec![2, 3]));
    }
}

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
        let list = items(&script, None, Paging::page_number(POSITION, 1).page_count(&["pages"]));
        assert_eq!(stop(list).await, (delivered, PageErrorKind::Miscounted), "{bodies:?}");

        let requests = ["/v1/model", "/v1/model?position=2", "/v1/model?position=1"];
        assert_eq!(script.requests(), requests[..bodies.len()]);
    }
}
