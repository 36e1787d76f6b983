//! Lists the operations that a path item declares, whether or not they're supported.

use counterpart_document::load::Node;
use counterpart_document::load::place::ADDITIONAL_OPERATIONS;
use counterpart_model::Method;

pub(super) const QUERY_HELP: &str =
    "set `query-method = true` in `counterpart.toml`, or call `Build::query_method`";

/// What becomes of `QUERY` operations.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum QueryMethod {
    /// They're skipped, and the diagnostic names the setting that adds them. This is the default,
    /// because a new operation would break existing handlers.
    #[default]
    Optional,
    /// They're lowered like any other operation.
    Lowered,
    /// They're skipped, and no setting adds them.
    Unsupported,
}

/// Returns each operation with its method, spelled as it's sent. References aren't followed.
pub fn declared_operations(item: Node<'_>) -> Vec<(String, Node<'_>)> {
    let mut found = Vec::new();
    for member in item.members() {
        if ADDITIONAL_OPERATIONS.contains(&member.name) {
            let operations = member.value.members().filter(|one| one.name != "$ref");
            found.extend(operations.map(|one| (one.name.to_owned(), one.value)));
        } else if member.name == "query" || Method::KEYS.contains(&member.name) {
            found.push((member.name.to_ascii_uppercase(), member.value));
        }
    }
    found
}
