//! Reads single objects, and lists with pages and selectors.

use crate::controllers::tenants;
use crate::failure::Failure;
use crate::json::ValueExt as _;
use crate::request::{Options, not_found};
use crate::scope::{Route, Scope};
use crate::state::{State, random_text};
use crate::store::{Key, parse};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The number of lists that can be read page by page at the same time. The oldest one is dropped.
const MAX_SNAPSHOTS: usize = 64;

/// A list as it was when the client read the first page.
#[derive(Debug)]
pub(crate) struct Snapshot {
    id: String,
    version: u64,
    objects: Vec<Arc<str>>,
}

impl State {
    pub(crate) fn find(&self, scope: &Scope) -> Result<Value, Failure> {
        let object = self.store.get(&scope.key);
        let is_found = !object.is_null() && self.reaches(scope, &scope.key.cluster, &object);
        if is_found {
            scope.present(object)
        } else {
            Err(not_found(&scope.kind.group, scope.kind.plural(), &scope.key.name))
        }
    }

    pub(crate) fn list(&mut self, scope: &Scope, options: &Options) -> Result<Value, Failure> {
        let (snapshot, start) = self.snapshot(scope, &options.r#continue)?;
        let rest = snapshot.objects.get(start..).unwrap_or_default();
        let (page, rest) = rest
            .split_at_checked(options.limit)
            .filter(|_| options.limit > 0)
            .unwrap_or((rest, &[]));
        let mut metadata = json!({"resourceVersion": snapshot.version.to_string()});
        metadata.set("continue", scope.kind.is_custom.then_some(""));
        if !rest.is_empty() {
            metadata.set("continue", format!("{}.{}", snapshot.id, start + page.len()));
            metadata
                .set("remainingItemCount", options.label_selector.is_empty().then_some(rest.len()));
            self.snapshots.retain(|other| other.id != snapshot.id);
            self.snapshots.push_front(snapshot.clone());
            self.snapshots.truncate(MAX_SNAPSHOTS);
        }
        let mut list =
            json!({"apiVersion": scope.kind.api_version(), "kind": scope.kind.names["listKind"]});
        list["items"] =
            page.iter().map(|text| scope.present(parse(text))).collect::<Result<_, _>>()?;
        // As in kcp, an export without tenants has no version to watch from.
        if !matches!(&scope.route, Route::Exported(export) if !self.has_tenants(export)) {
            list["metadata"] = metadata;
        }
        Ok(list)
    }

    /// Visits the objects of a list in order.
    pub(crate) fn selected<'s>(
        &'s self,
        scope: &'s Scope,
    ) -> impl Iterator<Item = (&'s Key, &'s Arc<str>)> {
        let clusters: BTreeSet<&String> = match &scope.route {
            Route::Workspace => [&scope.key.cluster].into(),
            Route::Exported(export) | Route::Claimed(export, _) | Route::Bindings(export) => self
                .store
                .below(tenants(export, &scope.key.cluster))
                .map(|(entry, _)| &entry.namespace)
                .collect(),
        };
        let prefixes = clusters
            .into_iter()
            .map(|cluster| Key { cluster: cluster.clone(), ..scope.key.clone() });
        prefixes
            .flat_map(|prefix| self.store.below(prefix))
            .filter(|(key, text)| self.selects(scope, key, text))
    }

    /// Parses the object only if its content matters.
    pub(crate) fn selects(&self, scope: &Scope, key: &Key, text: &str) -> bool {
        let is_limited = matches!(scope.route, Route::Claimed(..) | Route::Bindings(_));
        scope.key.contains(key)
            && scope.selector.matches(key, text)
            && (!is_limited || self.reaches(scope, &key.cluster, &parse(text)))
    }

    /// Returns the list and the position that a `continue` token refers to, or a new list for an
    /// empty token.
    fn snapshot(&self, scope: &Scope, token: &str) -> Result<(Arc<Snapshot>, usize), Failure> {
        if token.is_empty() {
            let objects = self.selected(scope).map(|(_, text)| text.clone()).collect();
            return Ok((
                Arc::new(Snapshot { id: random_text(32), version: self.changes.version, objects }),
                0,
            ));
        }
        let parts = token.split_once('.').and_then(|(id, start)| Some((id, start.parse().ok()?)));
        let (id, start) = parts.ok_or_else(|| Failure::bad_request("invalid continue token"))?;
        let expired = || {
            Failure::new(
                410,
                "Expired",
                "the continue token is too old: start a new list without it",
            )
        };
        Ok((
            self.snapshots.iter().find(|snapshot| snapshot.id == id).ok_or_else(expired)?.clone(),
            start,
        ))
    }
}
