//! The router of a new service.

use counterpart_emit::router_outline;
use counterpart_model::Contract;
use itertools::Itertools;

/// An expression for the router of the generated crate, in which `app` handles everything.
pub(crate) fn router(contract: &Contract, api: &str, app: &str) -> String {
    let router = router_outline(contract);
    let path = format!("{api}::server::{}", router.name);
    let cursor_keys = format!(
        r#"{api}::counterpart::server::CursorKeys::from_env("CURSOR_KEYS").expect("invalid CURSOR_KEYS")"#
    );

    // With this constructor, the service needs no change for a further trait.
    if router.has_shared {
        let cursor_keys = router.cursor_keys.map(|_| format!(", {cursor_keys}"));
        return format!("{path}::shared({app}{})", cursor_keys.unwrap_or_default());
    }
    let fields = router.implementations.iter().map(|field| format!("{field}: {app}"));
    let mut fields =
        fields.chain(router.cursor_keys.map(|field| format!("{field}: {cursor_keys}")));
    format!("{path} {{ {} }}", fields.join(", "))
}
