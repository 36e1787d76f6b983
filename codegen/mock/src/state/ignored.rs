//! Names the query parameters without an effect, so that callers do not suspect their own code.

use std::collections::BTreeSet;

use serde_json::Value;

use super::Request;
use super::input::is_update_mask;
use crate::resources::{Kind, Role};

impl Request<'_, '_> {
    pub(super) fn note_ignored_parameters(&self, role: Option<(Role, &Kind)>) {
        let declared = self.declared_query_names();
        let used = match role {
            Some((Role::List, kind)) => {
                [self.filter_names(kind), self.page_parameters(kind)].concat()
            }
            Some((Role::Clear, kind)) => self.filter_names(kind),
            Some((role, kind)) => {
                let values = self.query_values(Some(kind));
                // Reading and deleting take only an id that the path lacks.
                let is_taken = |name: &str, value: &Value| {
                    let alone = Value::from_iter([(name, value.clone())]);
                    !matches!(role, Role::Read | Role::Delete)
                        || (self.ids.len() < kind.path.depth && kind.id_in(&alone).is_some())
                };
                let is_used = |name: &&String| {
                    (self.sent.body.is_none()
                        && values.get(name).is_some_and(|value| is_taken(name, value)))
                        || (role == Role::Update && is_update_mask(name))
                };
                declared.iter().filter(is_used).cloned().collect()
            }
            // Any parameter may have selected the example.
            None if self.examples.has_own() => return,
            None => vec!["stream".to_owned()],
        };

        let ignored: BTreeSet<String> = form_urlencoded::parse(self.visit.query.as_bytes())
            .filter(|(name, _)| is_among(name, &declared) && !is_among(name, &used))
            .map(|(name, _)| format!("`{name}`"))
            .collect();
        if !ignored.is_empty() {
            self.visit.note(format!("{} had no effect", Vec::from_iter(ignored).join(", ")));
        }
    }
}

/// `ids[]` and `ids[0]` belong to the parameter `ids`.
fn is_among(sent: &str, names: &[String]) -> bool {
    let mut rests = names.iter().filter_map(|name| sent.strip_prefix(name.as_str()));
    rests.any(|rest| rest.is_empty() || rest.starts_with('['))
}
