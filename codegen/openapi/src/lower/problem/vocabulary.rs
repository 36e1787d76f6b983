//! Finds error schemas that list every code of an API.
//!
//! Such a list does not say which codes a response has: taken literally, every operation would have
//! every code with every status. It is recognised by its use with several statuses.

use super::super::context::Lowering;
use super::super::operation::Site;
use super::super::status;
use counterpart_document::load::Identity;
use counterpart_document::resolve::Position;
use counterpart_model::Status;
use std::collections::{BTreeMap, BTreeSet};

/// Error schemas that are used with more than one status.
pub(in super::super) fn scan<'a>(
    lowering: &mut Lowering<'a>,
    sites: &[Site<'a>],
) -> BTreeSet<Identity> {
    let mut statuses: BTreeMap<Identity, BTreeSet<Status>> = BTreeMap::new();
    for site in sites {
        for member in site.operation.members_of("responses") {
            let Some(status) =
                status::parse(member.name).filter(|status| status::is_error(*status) == Some(true))
            else {
                continue;
            };
            let Some(answer) = lowering.survey(member.value, Position::Object) else { continue };
            for media in answer.node.members_of("content") {
                let Some(schema) = media.value.get("schema") else { continue };
                if let Some(schema) = lowering.survey(schema, Position::Schema) {
                    statuses.entry(schema.node.identity()).or_default().insert(status);
                }
            }
        }
    }
    statuses
        .into_iter()
        .filter(|(_, statuses)| statuses.len() > 1)
        .map(|(schema, _)| schema)
        .collect()
}
