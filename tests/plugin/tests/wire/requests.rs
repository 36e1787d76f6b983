//! A new field in a request fails the build of each bundled provider.
//!
//! `drift.rs` shows that an exhaustive pattern has this effect, so it's enough to find one for each
//! request.

use counterpart_test_support::root;

#[test]
fn the_bundled_providers_destructure_each_request_that_they_read() {
    for provider in ["local", "tofu"] {
        let path = root().join(format!("server/plugin/{provider}/src/provider.rs"));
        let source = std::fs::read_to_string(path).unwrap();
        let handlers = source.split("async fn ").filter_map(|handler| {
            let request = handler.split_once("request: types::")?.1.split_once(',')?.0;
            // This one passes its request on to `outputs`.
            (!handler.starts_with("redacted_outputs")).then_some((handler, request))
        });

        let handlers: Vec<_> = handlers.collect();
        assert!(handlers.len() > 10, "{provider}");
        for (handler, request) in handlers {
            let rest = handler.split_once(&format!("let types::{request} {{"));
            let fields = rest.and_then(|(_, rest)| rest.split_once('}'));
            assert!(fields.is_some_and(|(fields, _)| !fields.contains("..")), "{handler}");
        }
    }
}
