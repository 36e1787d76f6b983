//! The types of `constructs/entries.yaml` tell an empty list from one under another name.

use counterpart::Json;
use counterpart::client::{PageError, PageErrorKind, TestDouble};
use generated::client::Client;
use generated::operations::ListEntriesRequest;

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/entries/mod.rs"));
}

#[tokio::test]
async fn only_an_undeclared_list_in_place_of_the_items_is_an_error() {
    for (body, is_page) in [
        (r#"{"kind":"list","rows":[1]}"#, false),
        (r#"{"kind":"list","log":{"rows":[{"id":1}]}}"#, false),
        (r#"{"kind":"list","rows":[],"warnings":["old"]}"#, true),
        (r#"{"kind":"list","facets":[{"name":"a","new":[]},{"new":1}]}"#, true),
        (r#"{"kind":"list","log":{"entries":[]},"rows":[1]}"#, true),
    ] {
        let server = TestDouble::default();
        server.respond::<ListEntriesRequest>(200, &body.parse::<Json>().unwrap());

        let list = Client::new(server).list_entries().items().collect_all().await;
        let outcome = list.map_err(|error| error.page_error().map(PageError::kind));
        let expected = if is_page { Ok(Vec::new()) } else { Err(Some(PageErrorKind::NotAPage)) };
        assert_eq!(outcome, expected, "{body}");
    }
}
