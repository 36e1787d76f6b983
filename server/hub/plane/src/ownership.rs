//! The owners of an object's fields: `managedFields`, and server-side apply.
//!
//! A field is the path to it. The steps are members of objects (`f:size`), and items of those lists
//! that the schema declares as sets (`v:"a"`) or maps (`k:{"name":"web"}`). Any other list is a
//! single value.

use crate::failure::{Failure, cause};
use crate::json::ValueExt as _;
use crate::kind::Kind;
use crate::request::Request;
use crate::schema::{item_step, property};
use crate::scope::Scope;
use crate::table;
use crate::write::APPLY;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::rc::Rc;

type Path = Vec<Rc<str>>;
type Fields = BTreeSet<Path>;
/// The operation, the manager and the subresource of an entry in `managedFields`.
type Owner = [String; 3];

/// The owners of an object while a client writes it.
pub(crate) struct Owners<'k> {
    kind: &'k Kind,
    /// The storage version, so that clients of different versions do not cause writes for each
    /// other.
    api_version: String,
    writer: Owner,
    fields: BTreeMap<Owner, Fields>,
}

impl<'k> Owners<'k> {
    pub(crate) fn new(old: &Value, scope: &'k Scope, request: &Request) -> Self {
        let operation = if request.content_type == APPLY { "Apply" } else { "Update" };
        let mut fields = BTreeMap::new();
        for entry in old["metadata"]["managedFields"].items() {
            let owner =
                ["operation", "manager", "subresource"].map(|name| entry[name].text().to_owned());
            let mut paths = Fields::new();
            decode(&entry["fieldsV1"], &Path::new(), &mut paths);
            let is_export = scope.key.table == table::EXPORTS;
            fields.insert(
                owner,
                if is_export { paths.iter().map(without_identity).collect() } else { paths },
            );
        }
        let writer = [operation, &request.manager, &request.address.subresource].map(str::to_owned);
        Self {
            kind: &scope.kind,
            api_version: scope.versions.storage.api_version(),
            writer,
            fields,
        }
    }

    /// Gives the changed fields to the writer of an update or a patch.
    pub(crate) fn update(&mut self, old: &Value, new: &Value) {
        let (changed, _) = self.disown_changes(old, new);
        self.fields.entry(self.writer.clone()).or_default().extend(changed);
    }

    /// Returns the object with the fields that the writer applies, and without those that only it
    /// applied before.
    pub(crate) fn apply(&mut self, old: &Value, request: &Request) -> Result<Value, Failure> {
        if request.options.field_manager.is_none() {
            let causes = [cause("Required", "fieldManager", "is required for apply")];
            let failure = request.address.invalid("PatchOptions", &causes);
            return Err(failure.details(&json!({"group": "meta.k8s.io", "name": null})));
        }
        let schema = &self.kind.schema.root;
        let is_applied = |name: &str| {
            !self.kind.has_status || (name == "status") == (request.address.subresource == "status")
        };
        let members = request.body.members().filter(|(name, _)| is_applied(name));
        let applied: Value = members.map(|(name, value)| (name, value.clone())).collect();
        // An apply owns values and items, but not the objects and lists around them.
        let mut own: Fields = values(&applied, schema).into_keys().collect();
        let parents: Fields =
            own.iter().filter_map(|path| Some(path.split_last()?.1.to_vec())).collect();
        own.retain(|path| {
            !parents.contains(path) || path.last().is_some_and(|step| !step.starts_with("f:"))
        });

        let before = self.fields.remove(&self.writer).unwrap_or_default();
        let kept = self.fields.values().flatten().chain(&own).cloned().collect();
        let mut new = old.clone();
        merge(&mut new, &applied, schema);
        retire(&mut new, schema, &Path::new(), (&before, &kept));
        let (_, conflicts) = self.disown_changes(old, &new);
        if !conflicts.is_empty() && !request.options.force {
            return Err(
                Failure::new(409, "Conflict", "Apply failed with conflicts").causes(&conflicts)
            );
        }
        self.fields.insert(self.writer.clone(), own);
        Ok(new)
    }

    pub(crate) fn to_json(&self) -> Value {
        let owners = self.fields.iter().filter(|(_, fields)| !fields.is_empty());
        let entries = owners.map(|([operation, manager, subresource], fields)| {
            let mut entry = json!({
                "manager": manager, "operation": operation, "apiVersion": self.api_version,
                "fieldsType": "FieldsV1", "fieldsV1": encode(fields),
            });
            entry.set("subresource", (!subresource.is_empty()).then_some(subresource.as_str()));
            entry
        });
        entries.collect()
    }

    /// Takes changed and removed fields from their owners. Returns the changed fields, and a
    /// conflict for each owned one.
    fn disown_changes(&mut self, old: &Value, new: &Value) -> (Fields, Vec<Value>) {
        let [old, new] = [old, new].map(|object| values(object, &self.kind.schema.root));
        let changed: Fields =
            new.keys().filter(|path| old.get(*path) != new.get(*path)).cloned().collect();
        let mut conflicts = Vec::new();
        for ([_, manager, _], fields) in &mut self.fields {
            for path in fields.intersection(&changed).take(20) {
                let field: String = path.iter().map(|step| step.replacen("f:", ".", 1)).collect();
                let message = format!("conflict with {manager:?}");
                conflicts.push(
                    json!({"reason": "FieldManagerConflict", "message": message, "field": field}),
                );
            }
            fields.retain(|path| old.get(path) == new.get(path));
        }
        (changed, conflicts)
    }
}

fn join(path: &Path, step: &str) -> Path {
    [path.as_slice(), &[step.into()]].concat()
}

/// Data files of earlier releases have `identityHash` in the keys of an export's claims.
fn without_identity(path: &Path) -> Path {
    let rekey = |step: &Rc<str>| -> Option<Rc<str>> {
        let mut key: Value = serde_json::from_str(step.strip_prefix("k:")?).ok()?;
        key.as_object_mut()?.retain(|name, _| name != "identityHash");
        Some(format!("k:{key}").into())
    };
    path.iter().map(|step| rekey(step).unwrap_or_else(|| step.clone())).collect()
}

/// Reads a tree in the format `FieldsV1`, where `.` marks the inner nodes that are fields
/// themselves.
fn decode(node: &Value, path: &Path, fields: &mut Fields) {
    if node.get(".").is_some() || node.members().next().is_none() {
        fields.insert(path.clone());
    }
    for (step, child) in node.members().filter(|(step, _)| *step != ".") {
        decode(child, &join(path, step), fields);
    }
}

fn encode(fields: &Fields) -> Value {
    let mut tree = Value::Null;
    // In reverse order, children come before their parents.
    for path in fields.iter().rev() {
        match path.iter().fold(&mut tree, |node, step| &mut node[&**step]) {
            leaf @ Value::Null => *leaf = json!({}),
            parent => parent["."] = json!({}),
        }
    }
    tree
}

/// Lists the fields that can have an owner. Objects, sets and maps have no value of their own.
fn values<'v>(object: &'v Value, schema: &Value) -> BTreeMap<Path, Option<&'v Value>> {
    let mut fields = BTreeMap::new();
    let mut open = vec![(Path::new(), object, schema)];
    while let Some((path, value, schema)) = open.pop() {
        match path.iter().map(|step| &**step).take(2).collect::<Vec<_>>()[..] {
            [] | ["f:metadata"] => {}
            ["f:apiVersion" | "f:kind"] => continue,
            ["f:metadata", step]
                if !matches!(
                    step,
                    "f:annotations" | "f:finalizers" | "f:labels" | "f:ownerReferences"
                ) =>
            {
                continue;
            }
            _ => {
                let scalar = (!value.is_object() && !has_keys(schema)).then_some(value);
                fields.insert(path.clone(), scalar);
            }
        }
        for (name, member) in value.members() {
            open.push((join(&path, &format!("f:{name}")), member, property(schema, name)));
        }
        for item in value.items() {
            open.extend(
                item_step(item, schema).map(|step| (join(&path, &step), item, &schema["items"])),
            );
        }
    }
    fields
}

fn has_keys(schema: &Value) -> bool {
    matches!(schema["x-kubernetes-list-type"].text(), "set" | "map")
}

fn merge(live: &mut Value, applied: &Value, schema: &Value) {
    match (live, applied) {
        (Value::Object(live), Value::Object(applied)) => {
            for (name, value) in applied {
                merge(live.entry(name).or_insert(Value::Null), value, property(schema, name));
            }
        }
        (Value::Array(live), Value::Array(applied)) if has_keys(schema) => {
            let places: HashMap<_, usize> =
                live.iter().map(|item| item_step(item, schema)).zip(0..).collect();
            for item in applied {
                match places.get(&item_step(item, schema)) {
                    Some(index) => merge(&mut live[*index], item, &schema["items"]),
                    None => live.push(item.clone()),
                }
            }
        }
        (live, applied) => *live = applied.clone(),
    }
}

/// Removes the fields of `before` that are not in `kept`, and the containers that become empty.
/// Returns true if the value stays.
fn retire(
    value: &mut Value,
    schema: &Value,
    path: &Path,
    (before, kept): (&Fields, &Fields),
) -> bool {
    let stays = |step: String, child: &mut Value, schema: &Value| {
        retire(child, schema, &join(path, &step), (before, kept))
    };
    match value {
        Value::Object(members) => {
            members.retain(|name, it| stays(format!("f:{name}"), it, property(schema, name)));
        }
        Value::Array(items) => {
            items.retain_mut(|item| {
                item_step(item, schema).is_none_or(|step| stays(step, item, &schema["items"]))
            });
        }
        _ => {}
    }
    let reaches_here = |fields: &Fields| {
        fields.range(path.clone()..).next().is_some_and(|next| next.starts_with(path))
    };
    let is_emptied = reaches_here(before) && (*value == json!({}) || *value == json!([]));
    reaches_here(kept) || !before.contains(path) && !is_emptied
}
