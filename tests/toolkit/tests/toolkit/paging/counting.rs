//! The first number of a list, and responses that are no pages.

use counterpart::client::PageErrorKind;

use super::script::{Prepared, ok};
use super::strict::operations::{ByNumberRequest, ByStartIndexRequest};
use super::{ids, serve, stop, texts};

pub(super) fn responses(bodies: &[&'static str]) -> Vec<Prepared> {
    bodies.iter().copied().map(ok).collect()
}

#[tokio::test]
async fn offsets_follow_the_default_of_their_parameter() {
    for start_index in [None, Some(1)] {
        let (client, script) = serve(&responses(&[
            r#"{"totalResults":7,"Resources":[1,2,3]}"#,
            r#"{"totalResults":7,"Resources":[4,5,6]}"#,
            r#"{"totalResults":7,"Resources":[7]}"#,
        ]))
        .await;
        let pager = client.call(ByStartIndexRequest { start_index }).items();
        assert_eq!(pager.collect_all().await.unwrap(), [1, 2, 3, 4, 5, 6, 7]);
        assert_eq!(script.requests(), [1, 4, 7].map(|at| format!("/v1/users?startIndex={at}")));
    }
}

#[tokio::test]
async fn a_start_below_the_first_page_neither_skips_nor_repeats_one() {
    let from_zero = [r#"[{"id":1}]"#, r#"[{"id":2}]"#, r#"[{"id":3}]"#, "[]"];
    let from_one = [r#"[{"id":1}]"#, r#"[{"id":1}]"#, r#"[{"id":2},{"id":3}]"#, "[]"];
    for bodies in [from_zero, from_one] {
        let (client, script) = serve(&responses(&bodies)).await;
        let pets = client.call(ByNumberRequest { page: Some(0) }).items().collect_all().await;
        assert_eq!(ids(&pets.unwrap()), [1, 2, 3]);
        assert_eq!(script.requests(), [0, 1, 2, 3].map(|page| format!("/v1/number?page={page}")));
    }
}

#[tokio::test]
async fn equal_neighbors_differ_from_offsets_that_count_from_one() {
    let first = r#"{"prices":[1,2]}"#;
    let second = r#"{"prices":[2,3]}"#;
    let (client, script) =
        serve(&responses(&[first, second, r#"{"prices":[2,2]}"#, second, "{}"])).await;
    let prices = client.by_offset().items().collect_all().await.unwrap();
    assert_eq!(texts(&prices), ["1", "2", "2", "3"]);
    assert_eq!(script.requests(), [0, 2, 1, 2, 4].map(|at| format!("/v1/offset?%24skip={at}")));

    let (client, _) = serve(&responses(&[first, second, first, first])).await;
    let stopped = stop(client.by_offset().items()).await;
    assert_eq!(stopped, (2, PageErrorKind::Miscounted));

    // An item that is inserted at the front looks the same, until the offset 0 is read again.
    let moved = r#"{"prices":[0,1]}"#;
    let (client, _) = serve(&responses(&[first, second, first, moved, second, "{}"])).await;
    let prices = client.by_offset().items().collect_all().await.unwrap();
    assert_eq!(texts(&prices), ["1", "2", "2", "3"]);
}

#[tokio::test]
async fn a_count_that_is_too_high_is_no_error() {
    let first = ok(r#"{"totalResults":3,"Resources":[1,2]}"#);
    let last = ok(r#"{"totalResults":3,"Resources":[]}"#);
    // The ways in which a server that counts from 1 treats the position 0.
    for before_first in [first, last, Prepared { status: 400, ..ok("") }] {
        let (client, script) = serve(&[first, last, before_first]).await;
        let pager = client.by_start_index().items();
        assert_eq!(pager.collect_all().await.unwrap(), [1, 2]);
        assert_eq!(script.requests(), [1, 3, 0].map(|at| format!("/v1/users?startIndex={at}")));
    }
}

#[tokio::test]
async fn a_page_that_a_count_has_announced_cannot_be_missing() {
    let first = ok(r#"{"pages":4,"result":{"rows":["a"]}}"#);
    for second in [r#"{"error":"try again"}"#, r#"{"result":{}}"#, "{}"] {
        let (client, _) = serve(&[first, ok(second)]).await;
        let stopped = stop(client.by_page_count().items()).await;
        assert_eq!(stopped, (1, PageErrorKind::NotAPage), "{second}");
    }
    // The list may have become shorter in the meantime.
    for second in [r#"{"pages":0,"result":{"rows":[]}}"#, r#"{"pages":1}"#] {
        let (client, _) = serve(&[first, ok(second)]).await;
        let pager = client.by_page_count().items();
        assert_eq!(pager.collect_all().await.unwrap(), ["a"], "{second}");
    }
}

#[tokio::test]
async fn only_what_is_plainly_no_page_is_an_error() {
    for (body, is_page) in [
        ("{}", true),
        (r#"{"data":[]}"#, true),
        (r#"{"data":null,"error":null}"#, true),
        (r#"{"kind":"list"}"#, true),
        (r#"{"kind":"list","request":7,"errors":[]}"#, true),
        (r#"{"meta":{},"request":7}"#, true),
        (r#"{"message":"try again"}"#, false),
        (r#"{"kind":"list","error":"try again"}"#, false),
        (r#"{"data":null,"success":false}"#, false),
    ] {
        let (client, _) = serve(&[ok(body)]).await;
        let pager = client.by_cursor().items();
        if is_page {
            assert!(pager.collect_all().await.unwrap().is_empty(), "{body}");
        } else {
            assert_eq!(stop(pager).await, (0, PageErrorKind::NotAPage), "{body}");
        }
    }
}
