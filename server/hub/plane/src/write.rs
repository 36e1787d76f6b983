//! Creates, updates, patches and deletes objects for requests.

use crate::failure::{Failure, cause};
use crate::json::ValueExt as _;
use crate::kind::Kind;
use crate::ownership::Owners;
use crate::patch::{check_shape, patched};
use crate::request::{Address, Options, Request};
use crate::scope::Scope;
use crate::state::{State, random_text, uid};
use crate::store::Key;
use crate::table;
use crate::versions::convert;
use axum::Json;
use axum::http::StatusCode;
use axum::response::{AppendHeaders, IntoResponse, Response};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use serde_json::{Value, json};

pub(crate) const APPLY: &str = "application/apply-patch+yaml";

impl State {
    pub(crate) fn write(
        &mut self,
        mut scope: Scope,
        mut request: Request,
    ) -> Result<Response, Failure> {
        let is_apply = request.verb == "patch" && request.content_type == APPLY;
        let mut old = Value::Null;
        if request.verb == "create" {
            scope.key.name = new_name(&request.body["metadata"]);
            request.address.name.clone_from(&scope.key.name);
        } else if is_apply && request.address.subresource.is_empty() && !self.store.has(&scope.key)
        {
            if !request.body["metadata"]["uid"].text().is_empty() {
                return Err(request.address.failure(
                    409,
                    "Conflict",
                    "has a uid, and no existing object was found",
                ));
            }
            scope = self.scope(&request, "create")?;
        } else {
            old = self.find(&scope)?;
        }
        if scope.key.table == table::SECRETS {
            encode_strings(&mut request.body);
        }
        let kind = &scope.kind;
        let mut owners = Owners::new(&old, &scope, &request);
        let mut new = if request.verb == "patch" && !is_apply {
            patched(old.clone(), kind, &request)?
        } else {
            check_body(kind, &request).map(|()| request.body.clone())?
        };
        check_shape(&new)?;
        check_target(kind, &request, &new["metadata"], &old)?;
        if is_apply {
            check_declared(kind, &new)?;
            new = owners.apply(&old, &request)?;
            check_shape(&new)?;
        }
        keep_other_parts(kind, &request.address.subresource, &old, &mut new);
        let warnings = self.admit(&scope, &request, &old, &mut new)?;
        if !is_apply {
            owners.update(&old, &new);
        }
        new["metadata"].set("managedFields", owners.to_json());
        new["apiVersion"] = kind.api_version().into();
        let mut new = convert(new, &scope.versions.storage);
        if old.is_null() {
            self.initialize(&scope.key, &mut new);
        }
        let new =
            if request.options.dry_run.is_some() { new } else { self.commit(&scope.key, new) };
        let code = if old.is_null() { StatusCode::CREATED } else { StatusCode::OK };
        let warnings = warnings.iter().map(|warning| ("warning", format!("299 - {warning:?}")));
        Ok((code, AppendHeaders(warnings), Json(scope.present(new)?)).into_response())
    }

    pub(crate) fn delete_one(
        &mut self,
        scope: &Scope,
        request: &Request,
    ) -> Result<Value, Failure> {
        let old = self.find(scope)?;
        check_preconditions(&request.address, &request.body["preconditions"], &old)
            .map_err(|failure| failure.details(&json!({"kind": scope.kind.name()})))?;
        if scope.key.table == table::NAMESPACES && scope.key.name == "default" {
            return Err(request.address.forbidden("this namespace may not be deleted"));
        }
        let object =
            if is_dry_deletion(request) { old } else { scope.present(self.delete(&scope.key))? };
        if self.store.has(&scope.key) {
            return Ok(object);
        }
        let mut details = request.address.details();
        details["uid"] = uid(&object).into();
        Ok(
            json!({"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Success", "details": details}),
        )
    }

    /// Deletes the objects of a list, and returns the list.
    pub(crate) fn delete_selected(
        &mut self,
        scope: &Scope,
        request: &Request,
    ) -> Result<Value, Failure> {
        let list = self.list(scope, &Options::default())?;
        let keys: Vec<Key> = self.selected(scope).map(|(key, _)| key.clone()).collect();
        for key in keys.iter().filter(|_| !is_dry_deletion(request)) {
            self.delete(key);
        }
        Ok(list)
    }
}

fn is_dry_deletion(request: &Request) -> bool {
    request.options.dry_run.is_some() || !request.body["dryRun"].items().is_empty()
}

fn new_name(metadata: &Value) -> String {
    match (metadata["name"].text(), metadata["generateName"].text()) {
        ("", prefix) if !prefix.is_empty() => format!("{prefix}{}", random_text(12)),
        (name, _) => name.to_owned(),
    }
}

/// Moves the `stringData` of a secret to `data`.
fn encode_strings(secret: &mut Value) {
    for (name, value) in secret["stringData"].clone().members() {
        secret["data"].set(name, BASE64_STANDARD.encode(value.text()));
    }
    secret.set("stringData", Value::Null);
}

/// Checks that a complete object fits the address and the verb.
fn check_body(kind: &Kind, Request { address, body, verb, .. }: &Request) -> Result<(), Failure> {
    for (field, expected) in [("apiVersion", &*kind.api_version()), ("kind", kind.name())] {
        if body[field] != expected {
            return Err(address.invalid(
                body["kind"].text(),
                &[cause("Invalid", field, &format!("must be {expected}"))],
            ));
        }
    }
    let namespace = body["metadata"]["namespace"].text();
    if kind.is_namespaced && !namespace.is_empty() && namespace != address.namespace {
        return Err(Failure::bad_request(
            "the namespace of the object does not match the namespace in the URL",
        ));
    }
    if *verb == "create" && !body["metadata"]["resourceVersion"].text().is_empty() {
        return Err(Failure::new(
            500,
            "InternalError",
            "resourceVersion should not be set on objects to be created",
        ));
    }
    if *verb == "update" && body["metadata"]["name"] != address.name {
        return Err(Failure::bad_request(
            "the name of the object does not match the name in the URL",
        ));
    }
    if *verb == "update" && kind.is_custom && body["metadata"]["resourceVersion"].text().is_empty()
    {
        let cause = cause("Invalid", "metadata.resourceVersion", "must be specified for an update");
        return Err(address.invalid(kind.plural(), &[cause]));
    }
    Ok(())
}

/// An apply with unknown fields fails whatever `fieldValidation` specifies, and Kubernetes reports
/// it as its own error.
fn check_declared(kind: &Kind, applied: &Value) -> Result<(), Failure> {
    let unknown = kind.schema.prune(&mut applied.clone());
    let message = format!(
        "failed to create typed patch object: field not declared in schema: {}",
        unknown.join(", ")
    );
    if unknown.is_empty() { Ok(()) } else { Err(Failure::new(500, "", &message)) }
}

/// In an update the uid is a precondition, but in a patch it is a field that cannot change.
fn check_target(
    kind: &Kind,
    Request { address, verb, .. }: &Request,
    metadata: &Value,
    old: &Value,
) -> Result<(), Failure> {
    check_preconditions(address, &json!({"resourceVersion": metadata["resourceVersion"]}), old)?;
    check_preconditions(address, metadata, old).map_err(|conflict| match *verb {
        "patch" => {
            address.invalid(kind.name(), &[cause("Invalid", "metadata.uid", "field is immutable")])
        }
        _ => conflict,
    })
}

fn check_preconditions(address: &Address, expected: &Value, old: &Value) -> Result<(), Failure> {
    let differs =
        |name: &str| !expected[name].text().is_empty() && expected[name] != old["metadata"][name];
    if !old.is_null() && (differs("uid") || differs("resourceVersion")) {
        return Err(address.failure(
            409,
            "Conflict",
            "has been modified; apply your changes to the latest version",
        ));
    }
    Ok(())
}

/// Takes everything from the old object that a request to this subresource cannot change.
fn keep_other_parts(kind: &Kind, subresource: &str, old: &Value, new: &mut Value) {
    if subresource == "status" {
        let status = std::mem::replace(new, old.clone())["status"].take();
        return new.set("status", status);
    }
    for name in ["apiVersion", "kind"].into_iter().chain(kind.has_status.then_some("status")) {
        new.set(name, old[name].clone());
    }
    let given = std::mem::replace(&mut new["metadata"], old["metadata"].clone());
    for name in ["annotations", "finalizers", "generateName", "labels", "ownerReferences"] {
        new["metadata"].set(name, given.get(name).filter(|value| **value != json!({})).cloned());
    }
    for name in ["kcp.io/cluster", "kcp.io/path"] {
        new["metadata"]["annotations"].set(name, old["metadata"]["annotations"][name].clone());
    }
}
