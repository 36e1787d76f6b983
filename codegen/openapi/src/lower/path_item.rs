//! Lists the operations that a path item declares, whether or not they're supported.

use counterpart_document::load::Node;
use counterpart_document::load::place::ADDITIONAL_OPERATIONS;
use counterpart_model::Method;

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
