//! The values that clients read from responses.

use counterpart_build::Sides;

use super::{check, check_warnings, json, outcome, sent};

#[tokio::test]
async fn an_error_page_is_no_item() {
    let rows = [
        (json(r#"{"name":"bolt"}"#), Ok(r#"{"name":"bolt"}"#)),
        (sent(200, "text/html", "<html>Sign in</html>"), Err("`text/html`")),
    ];
    check(async |client| outcome(client.get_item().await), &rows).await;
}

#[test]
fn a_plain_operation_has_no_warning() {
    let paths =
        "paths: { /a: { get: { operationId: a, responses: { 204: { description: A } } } } }";
    check_warnings(Sides::Client, &[(paths, &[])]);
}
