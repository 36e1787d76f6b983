//! The pagers of `constructs/paging.yaml`, against a server.

mod assumed_start;
mod counting;
mod headers;
mod model;
mod script;
mod sealed;

use counterpart::Decimal;
use counterpart::client::{ErrorKind, ListItems, PageErrorKind, Tolerance};
use script::{Prepared, Script, ok};
use strict::client::Client;
use strict::operations::{
    ByBodyRequest, ByCursorError, ByCursorRequest, ByCursorResponse, ByLinkRequest,
    ByNumberRequest, ByOffsetRequest,
};
use strict::types::{ByBodyBody, ByBracketedNumberPage, Pet};

macro_rules! generated {
    ($module:ident, $path:literal) => {
        #[allow(
            dead_code,
            unreachable_pub,
            unused_imports,
            clippy::enum_variant_names,
            reason = "a library in a test"
        )]
        mod $module {
            include!(concat!(env!("OUT_DIR"), $path));
        }
    };
}

generated!(strict, "/paging/mod.rs");
generated!(custom, "/paging-custom/mod.rs");
generated!(cursors, "/numbers/mod.rs");

async fn serve(responses: &[Prepared]) -> (Client, Script) {
    let script = Script::serve(responses).await;
    (Client::new(script.transport()), script)
}

fn ids(pets: &[Pet]) -> Vec<i64> {
    pets.iter().map(|pet| pet.id).collect()
}

fn texts(prices: &[Decimal]) -> Vec<String> {
    prices.iter().map(ToString::to_string).collect()
}

/// The number of items before the pager stops, and the kind of its error.
async fn stop<I, E>(mut items: ListItems<I, E>) -> (usize, PageErrorKind) {
    let mut count = 0;
    loop {
        match items.next().await.unwrap() {
            Ok(_) => count += 1,
            Err(error) => {
                assert!(items.next().await.is_none());
                return (count, error.page_error().unwrap().kind());
            }
        }
    }
}

#[tokio::test]
async fn a_cursor_replaces_that_of_the_request_and_passes_empty_pages() {
    for last in [
        r#"{"meta":{"next":null}}"#,
        r#"{"meta":{"next":""}}"#,
        "{}",
        r#"{"done":true,"meta":{"next":"z"}}"#,
    ] {
        let (client, script) = serve(&[
            ok(r#"{"data":[{"id":1},{"id":2}],"meta":{"next":"a+b&c=\u00e9"}}"#),
            ok(r#"{"data":null,"meta":{"next":"y"},"done":false}"#),
            ok(r#"{"data":[{"id":3}],"meta":{"next":"z"}}"#),
            ok(last),
        ])
        .await;
        let request = ByCursorRequest { after: Some("x".to_owned()), q: Some("cat".to_owned()) };
        assert_eq!(ids(&client.call(request).items().collect_all().await.unwrap()), [1, 2, 3]);
        let later =
            ["a%2Bb%26c%3D%C3%A9", "y", "z"].map(|after| format!("/v1/cursor?q=cat&after={after}"));
        assert_eq!(script.requests()[0], "/v1/cursor?after=x&q=cat");
        assert_eq!(script.requests()[1..], later);
    }
}

#[tokio::test]
async fn a_number_in_a_deep_object_is_replaced_and_the_other_properties_stay() {
    for (number, first) in [(None, 1), (Some(4), 4)] {
        let (client, script) = serve(&[ok(r#"[{"id":1},{"id":2}]"#), ok(r#"[{"id":3}]"#)]).await;
        let page = ByBracketedNumberPage { number, size: Some(2) };
        let pets = client.by_bracketed_number().page(page).items().collect_all().await.unwrap();
        assert_eq!(ids(&pets), [1, 2, 3]);

        assert_eq!(script.requests().len(), 2, "a page below `page[size]` is the last one");
        for (request, number) in script.requests().iter().zip(first..) {
            let mut pairs: Vec<&str> = request.split(['?', '&']).skip(1).collect();
            pairs.sort_unstable();
            assert_eq!(pairs, [&format!("page%5Bnumber%5D={number}"), "page%5Bsize%5D=2"]);
        }
    }
}

#[tokio::test]
async fn a_cycle_of_cursors_is_an_error() {
    let [a, b] = [
        r#"{"data":[{"id":1}],"meta":{"next":"a"}}"#,
        r#"{"data":[{"id":2}],"meta":{"next":"b"}}"#,
    ]
    .map(ok);
    let (client, script) = serve(&[a, b, a, b]).await;
    assert_eq!(stop(client.by_cursor().items()).await, (3, PageErrorKind::Repeated));
    assert_eq!(script.requests().len(), 3);
}

#[tokio::test]
async fn more_items_without_a_cursor_are_an_error() {
    let (client, _) = serve(&[ok(r#"{"data":[{"id":1}],"done":false}"#)]).await;
    assert_eq!(stop(client.by_cursor().items()).await, (1, PageErrorKind::NoPosition));
}

#[tokio::test]
async fn pages_have_their_responses_and_a_failed_call_has_its_problem() {
    let first = Prepared {
        link: "</about>; rel=help",
        ..ok(r#"{"data":[{"id":1}],"meta":{"next":"a"},"done":false}"#)
    };
    let (client, script) = serve(&[first, Prepared { status: 410, ..ok("") }]).await;
    let mut pages = client.by_cursor().with_header("x-tenant", "acme").pages();

    let page = pages.next().await.unwrap().unwrap();
    assert_eq!((page.status().as_u16(), ids(page.items())), (200, vec![1]));
    assert_eq!(page.headers()["link"], "</about>; rel=help");
    let ByCursorResponse::Ok(body) = page.reply().value();
    assert_eq!(body.done, Some(false));
    assert_eq!(script.requests().len(), 1, "the next page is requested when it is needed");

    let error = pages.next().await.unwrap().unwrap_err();
    assert!(matches!(error.problem(), Some(ByCursorError::Gone)), "{error}");
    assert!(pages.next().await.is_none());
    assert_eq!(script.headers("x-tenant"), ["acme", "acme"]);
}

#[tokio::test]
async fn a_cursor_in_the_body_keeps_its_json_and_the_other_properties() {
    let text = ByBodyBody { text: Some("cat".to_owned()), page: None };
    for (body, expected) in [
        (None, ["/v1/search", r#"/v1/search {"page":{"after":{"id":1.50}}}"#]),
        (
            Some(text),
            [
                r#"/v1/search {"text":"cat"}"#,
                r#"/v1/search {"page":{"after":{"id":1.50}},"text":"cat"}"#,
            ],
        ),
    ] {
        let (client, script) =
            serve(&[ok(r#"{"hits":[{"id":1}],"last":{"id":1.50}}"#), ok(r#"{"hits":[{"id":2}]}"#)])
                .await;
        assert_eq!(
            ids(&client.call(ByBodyRequest { body }).items().collect_all().await.unwrap()),
            [1, 2]
        );
        assert_eq!(script.requests(), expected);
        assert_eq!(script.headers("content-type")[1], "application/json");
    }
}

#[tokio::test]
async fn the_last_item_selects_the_next_page() {
    let first = ok(r#"{"data":[{"kind":"cat","id":1},{"kind":"dog","id":2}],"has_more":true}"#);
    let (client, script) =
        serve(&[first, ok(r#"{"data":[{"kind":"cat","id":3}],"has_more":false}"#)]).await;
    assert_eq!(client.by_last_item().items().collect_all().await.unwrap().len(), 3);
    assert_eq!(script.requests(), ["/v1/last", "/v1/last?starting_after=2"]);

    for (second, expected) in [
        (first, (2, PageErrorKind::Repeated)),
        (ok(r#"{"data":[{"kind":"cat"}]}"#), (3, PageErrorKind::NoPosition)),
        (ok(r#"{"data":[],"has_more":true}"#), (2, PageErrorKind::NoPosition)),
    ] {
        let (client, _) = serve(&[first, second]).await;
        assert_eq!(stop(client.by_last_item().items()).await, expected);
    }
}

#[tokio::test]
async fn numbered_pages_end_with_an_empty_one_and_not_with_a_short_one() {
    for last in [ok("[]"), Prepared { status: 204, ..ok("") }] {
        let (client, script) =
            serve(&[ok(r#"[{"id":1},{"id":2}]"#), ok(r#"[{"id":3}]"#), ok(r#"[{"id":4}]"#), last])
                .await;
        let pets =
            client.call(ByNumberRequest { page: Some(7) }).items().collect_all().await.unwrap();
        assert_eq!(ids(&pets), [1, 2, 3, 4]);
        assert_eq!(script.requests(), [7, 8, 9, 10].map(|page| format!("/v1/number?page={page}")));
        assert_eq!(script.headers("accept"), ["application/json"; 4]);
    }
}

#[tokio::test]
async fn a_server_that_ignores_the_number_is_noticed_before_an_item_is_repeated() {
    let (client, script) =
        serve(&[ok(r#"[{"id":1,"seen":1},{"id":2}]"#), ok(r#"[{"id":2},{"id":1,"seen":2}]"#)])
            .await;
    assert_eq!(stop(client.by_number().items()).await, (2, PageErrorKind::Repeated));
    assert_eq!(script.requests(), ["/v1/number?page=1", "/v1/number?page=2"]);
}

#[tokio::test]
async fn a_documented_redirect_is_not_the_end_of_the_list() {
    let (client, _) = serve(&[Prepared { status: 301, ..ok("{}") }]).await;
    let error = client.by_number().items().collect_all().await.unwrap_err();
    assert_eq!(
        error.to_string(),
        "the pages of `GET /number` cannot be followed: the response 301 Moved Permanently has no \
         array of items"
    );
}

#[tokio::test]
async fn a_count_of_pages_leads_past_empty_ones() {
    let bodies = [
        r#"{"pages":3,"result":{"rows":["a"]}}"#,
        r#"{"pages":3}"#,
        r#"{"pages":3,"result":{"rows":["b"]}}"#,
    ];
    let (client, script) = serve(&bodies.map(ok)).await;
    let pages = client.by_page_count().pages().collect_all().await.unwrap();
    assert_eq!(pages.iter().map(|page| page.items().concat()).collect::<Vec<_>>(), ["a", "", "b"]);
    assert_eq!(script.requests(), [0, 1, 2].map(|index| format!("/v1/count?index={index}")));
}

#[tokio::test]
async fn an_offset_grows_by_the_items_that_arrive() {
    let totals: &[&str] = &[r#"{"prices":[1,2],"total":13}"#, r#"{"prices":[3],"total":13}"#];
    let wrong_totals: &[&str] =
        &[r#"{"prices":[1,2],"total":0}"#, r#"{"prices":[3],"total":0}"#, "{}"];
    let short: &[&str] = &[r#"{"prices":[1,2]}"#, r#"{"prices":[3]}"#];
    for (bodies, top, last) in [
        (totals, None, "%24skip=12"),
        (wrong_totals, None, "%24skip=13"),
        (short, Some(2), "top=2&%24skip=12"),
    ] {
        let (client, script) = serve(&bodies.iter().copied().map(ok).collect::<Vec<_>>()).await;
        let prices = client
            .call(ByOffsetRequest { skip: Some(10), top })
            .items()
            .collect_all()
            .await
            .unwrap();
        assert_eq!(texts(&prices), ["1", "2", "3"]);
        assert_eq!(script.requests().last(), Some(&format!("/v1/offset?{last}")));
    }
}

#[tokio::test]
async fn a_list_continues_while_the_most_direct_statement_says_so() {
    let capped = [r#"{"prices":[1],"total":2}"#, r#"{"prices":[2],"total":2}"#];
    let flagged = [r#"{"prices":[1],"total":1,"more":true}"#, r#"{"prices":[2],"more":false}"#];
    for bodies in [capped, flagged] {
        let (client, _) = serve(&bodies.map(ok)).await;
        let prices = client
            .call(ByOffsetRequest { skip: None, top: Some(9) })
            .items()
            .collect_all()
            .await
            .unwrap();
        assert_eq!(texts(&prices), ["1", "2"]);
    }
}

#[tokio::test]
async fn a_count_of_pages_that_is_too_low_does_not_end_the_list() {
    let bodies = [
        r#"{"pages":0,"result":{"rows":["a"]}}"#,
        r#"{"pages":0,"result":{"rows":["b"]}}"#,
        r#"{"pages":0}"#,
    ];
    let (client, _) = serve(&bodies.map(ok)).await;
    assert_eq!(client.by_page_count().items().collect_all().await.unwrap(), ["a", "b"]);
}

#[tokio::test]
async fn links_are_followed_with_the_credentials() {
    let (client, script) = serve(&[
        Prepared {
            link: r#"<ORIGIN/v1/lists/7?page=2&key=secret>; rel="next""#,
            ..ok(r#"[{"id":1}]"#)
        },
        Prepared { link: r#"<?page=1>; rel="prev", <?page=3>; rel="next""#, ..ok("[]") },
        Prepared { link: r#"<?page=2>; rel="prev""#, ..ok(r#"[{"id":2}]"#) },
    ])
    .await;
    let client = client.with_key("secret");
    let pets = client
        .call(ByLinkRequest { q: Some("cat".to_owned()) })
        .items()
        .collect_all()
        .await
        .unwrap();
    assert_eq!(ids(&pets), [1, 2]);
    assert_eq!(
        script.requests(),
        [
            "/v1/link?q=cat&key=secret",
            "/v1/lists/7?page=2&key=secret",
            "/v1/lists/7?page=3&key=secret"
        ]
    );
}

#[tokio::test]
async fn a_link_to_another_server_is_not_requested() {
    let other = Script::serve(&[ok("[]")]).await;
    let link = format!("<{}/v1/link?page=2>; rel=next", other.origin).leak();
    let (client, script) = serve(&[Prepared { link, ..ok(r#"[{"id":1}]"#) }]).await;
    let client = client.with_key("secret");
    assert_eq!(stop(client.by_link().items()).await, (1, PageErrorKind::ForeignUrl));
    assert_eq!((script.requests().len(), other.requests().len()), (1, 0));
}

#[tokio::test]
async fn urls_in_the_body_are_followed_until_one_repeats() {
    let first = ok(r#"{"value":["2026-01-02",null],"nextLink":"ORIGIN/v1/url?$filter=a eq b"}"#);
    let (client, script) = serve(&[first, ok(r#"{"value":["2026-01-03"]}"#), first, first]).await;
    let dates = client.by_url().items().collect_all().await.unwrap();
    assert_eq!(dates.iter().map(Option::is_some).collect::<Vec<_>>(), [true, false, true]);
    assert_eq!(script.requests(), ["/v1/url", "/v1/url?$filter=a%20eq%20b"]);
    assert_eq!(stop(client.by_url().items()).await, (4, PageErrorKind::Repeated));
}

#[tokio::test]
async fn items_have_the_tolerance_and_the_types_of_the_client() {
    let beyond = ok(r#"[{"id":101}]"#);
    let (client, _) =
        serve(&[beyond, beyond, ok(r#"{"prices":[0.10000000000000000001],"total":1}"#)]).await;
    let error = client.by_link().items().collect_all().await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidResponse);

    let client = client.with_tolerance(Tolerance::Tolerant);
    assert_eq!(ids(&client.by_link().items().collect_all().await.unwrap()), [101]);
    let prices = client.by_offset().items().collect_all().await.unwrap();
    assert_eq!(texts(&prices), ["0.10000000000000000001"]);
}

#[tokio::test]
async fn items_have_the_tolerance_and_the_custom_types_of_the_crate() {
    let pages = [r#"[{"id":101}]"#, r#"{"prices":[0.10000000000000000001],"total":1}"#].map(ok);
    let client = custom::client::Client::new(Script::serve(&pages).await.transport());

    // A task needs a pager that can move between threads.
    let task = tokio::spawn(async move {
        let pets = client.by_link().items().collect_all().await.unwrap();
        let prices: Vec<rust_decimal::Decimal> =
            client.by_offset().items().collect_all().await.unwrap();
        (pets[0].id, prices[0].to_string())
    });
    assert_eq!(task.await.unwrap(), (101, "0.10000000000000000001".to_owned()));
}
