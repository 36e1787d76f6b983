//! Notices that axum's `nest` has stripped a prefix which is part of an operation's path.
//!
//! Nested under `/admin`, a service sees `/admin/tickets` as `/tickets`. If the document has both
//! paths, it would run the wrong handler.

use super::route::{Found, Routes};
use crate::message::percent::{Plus, decode};
use crate::server::context::sent_path;
use crate::server::surface::Operation;
use axum::extract::NestedPath;
use http::request::Parts;

/// Returns an operation with the request's full path, if its template spells out the prefix. A
/// template such as `/{owner}/{repo}` doesn't count, since it would match any prefix.
pub(crate) fn hidden_operation(
    routes: &Routes,
    operations: &'static [Operation],
    parts: &Parts,
) -> Option<&'static Operation> {
    let mut prefix = parts.extensions.get::<NestedPath>()?.as_str().trim_end_matches('/');
    let mut path = sent_path(parts);
    let query = parts.uri.query().unwrap_or_default();

    // The document may omit the outer prefixes, such as `/api` in `/api/admin`.
    loop {
        let if_spelled_out = |found| {
            let Found::Operation(index, _) = found else { return None };
            operations.get(index).filter(|operation| spells_out(operation.request.path, prefix))
        };
        let hidden = match routes.find(parts.method.as_str(), path, query) {
            Found::OtherMethods(allowed) => {
                allowed.iter().find_map(|method| if_spelled_out(routes.find(method, path, query)))
            }
            found => if_spelled_out(found),
        };
        if hidden.is_some() {
            return hidden;
        }
        prefix = without_first_segment(prefix)?;
        path = without_first_segment(path)?;
    }
}

/// Returns true if the prefix has literal segments, and the template starts with the same ones.
fn spells_out(template: &str, prefix: &str) -> bool {
    let template = template.split('?').next().unwrap_or_default();
    let declared = template.split('/').map(Some).chain(std::iter::repeat(None));
    let mut literals =
        prefix.split('/').zip(declared).skip(1).filter(|(own, _)| !own.contains('{')).peekable();
    let decoded = |segment| decode(segment, Plus::Itself);
    literals.peek().is_some()
        && literals.all(|(own, declared)| decoded(own) == declared.and_then(decoded))
}

fn without_first_segment(path: &str) -> Option<&str> {
    let rest = path.strip_prefix('/')?;
    rest.get(rest.find('/')?..)
}
