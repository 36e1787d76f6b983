//! Notes that help a caller to correct a request. The runtime's responses omit these details on
//! purpose.

use counterpart_diagnostic::nearest_name;
use counterpart_model::{Alternative, ApiKeyPlace, Contract, Operation, SchemeKind};
use itertools::Itertools;

/// The credentials that an operation accepts, such as "send the cookie `sid`".
pub(crate) fn credentials(contract: &Contract, operation: &Operation) -> Option<String> {
    let together = |alternative: &Alternative| {
        let schemes =
            alternative.schemes.iter().filter_map(|(id, _)| contract.schemes.get(id.0 as usize));
        schemes.map(|scheme| credential(&scheme.kind)).join(" and ")
    };
    let mut alternatives: Vec<String> = operation
        .security
        .alternatives
        .iter()
        .map(together)
        .filter(|text| !text.is_empty())
        .collect();
    alternatives.dedup();
    (!alternatives.is_empty())
        .then(|| format!("send {}; any value is accepted", alternatives.join(", or ")))
}

fn credential(kind: &SchemeKind) -> String {
    match kind {
        SchemeKind::Bearer => "`Authorization: Bearer TOKEN`".to_owned(),
        SchemeKind::Basic => "`Authorization: Basic BASE64`".to_owned(),
        SchemeKind::Http(scheme) => format!("`Authorization: {scheme} VALUE`"),
        SchemeKind::ApiKey(ApiKeyPlace::Header, name) => format!("the `{name}` header"),
        SchemeKind::ApiKey(ApiKeyPlace::Query, name) => format!("the `{name}` query parameter"),
        SchemeKind::ApiKey(ApiKeyPlace::Cookie, name) => format!("the `{name}` cookie"),
        SchemeKind::MutualTls => "a client certificate".to_owned(),
    }
}

/// The path of the document that differs from an unknown one only in its prefix, its slashes, or by
/// typos.
pub(crate) fn similar_path<'c>(contract: &'c Contract, sent: &str) -> Option<&'c str> {
    let paths = contract.operations.iter().map(|operation| operation.path.text.as_str());
    let rated = paths.filter_map(|path| Some((likeness(path, sent)?, path)));
    rated.max_by_key(|(likeness, _)| *likeness).map(|(_, path)| path)
}

/// Greater for a template that explains more of a path. The last segments are compared, because the
/// prefix may be wrong.
fn likeness(template: &str, sent: &str) -> Option<usize> {
    let mut sent = sent.rsplit('/').filter(|segment| !segment.is_empty());
    let mut fixed = 0;
    let mut parameters = 0;
    for own in template.rsplit('/').filter(|segment| !segment.is_empty()) {
        match sent.next()? {
            _ if own.contains('{') => parameters += 1,
            segment if segment == own => fixed += 3,
            segment => fixed += nearest_name(segment, [own]).map(|_| 2)?,
        }
    }
    (fixed > 0).then_some(fixed + parameters)
}
