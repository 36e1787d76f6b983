//! Lists of the kinds that a workspace serves, for `kubectl` and client libraries.

use crate::controllers::exported_table;
use crate::failure::{Failure, PAGE_NOT_FOUND};
use crate::json::ValueExt as _;
use crate::kind::Kind;
use crate::plane::Shared;
use crate::request::Address;
use crate::store::Key;
use crate::table;
use axum::extract::{Path, State};
use axum::http::HeaderMap;
use axum::routing::{MethodRouter, get};
use axum::{Json, Router};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

pub(crate) fn router() -> Router<Shared> {
    Router::new()
        .route("/api", describe(|_| json!({"kind": "APIVersions", "versions": ["v1"]})))
        .route("/apis", describe(groups))
        .route("/api/{version}", describe(resources))
        .route("/apis/{group}/{version}", describe(resources))
        .route("/openapi/v3", describe(openapi_index))
        .route("/openapi/v3/all", describe(openapi))
}

/// Responds with a document about the kinds at an address. The user needs access to the workspace.
fn describe(document: fn(&[&Kind]) -> Value) -> MethodRouter<Shared> {
    get(
        move |State(shared): State<Shared>, Path(address): Path<Address>, headers: HeaderMap| async move {
            let state = shared.lock();
            let user = state.authenticate(&headers)?;
            let is_visible = |id: &String| state.may_enter(&user, id);
            let cluster =
                state.resolve(&address.cluster).filter(is_visible).ok_or(PAGE_NOT_FOUND)?;
            let mut tables = state.tables(&cluster);
            if !address.export.is_empty() {
                let key = Key::new(table::EXPORTS, &cluster, "", &address.export);
                let export = state.store.get(&key);
                let exported = state.exported_resources(&key);
                tables = exported
                    .iter()
                    .chain(export["spec"]["permissionClaims"].items())
                    .map(exported_table)
                    .collect();
            }
            let served = tables
                .iter()
                .filter_map(|table| state.kinds.get(table))
                .flat_map(|versions| versions.served());
            let mut kinds: Vec<&Kind> = served.map(|kind| &**kind).collect();
            kinds.retain(|kind| {
                address.version.is_empty()
                    || kind.group == address.group && kind.version == address.version
            });
            if kinds.is_empty() {
                Err::<_, Failure>(PAGE_NOT_FOUND)
            } else {
                Ok(Json(document(&kinds)))
            }
        },
    )
}

fn groups(kinds: &[&Kind]) -> Value {
    let mut groups: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for kind in kinds.iter().filter(|kind| !kind.group.is_empty()) {
        groups.entry(&kind.group).or_default().insert(&kind.version);
    }
    let groups = groups.into_iter().map(|(name, versions)| {
        let describe = |version| json!({"groupVersion": format!("{name}/{version}"), "version": version});
        let stable = versions.iter().rfind(|version| !version.contains("alpha") && !version.contains("beta"));
        let preferred = stable.or(versions.last()).map(describe);
        json!({"name": name, "preferredVersion": preferred, "versions": versions.iter().map(describe).collect::<Value>()})
    });
    json!({"kind": "APIGroupList", "apiVersion": "v1", "groups": groups.collect::<Value>()})
}

fn resources(kinds: &[&Kind]) -> Value {
    let mut resources = Vec::new();
    for kind in kinds {
        let mut resource = json!({
            "name": kind.plural(), "singularName": kind.names["singular"],
            "namespaced": kind.is_namespaced, "kind": kind.name(),
            "verbs": ["create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"],
        });
        if kind.id() == table::REVIEWS {
            resource["verbs"] = json!(["create"]);
        }
        resource.set("shortNames", kind.names["shortNames"].clone());
        resources.push(resource);
        resources.extend(kind.has_status.then_some(json!({
            "name": format!("{}/status", kind.plural()), "singularName": "",
            "namespaced": kind.is_namespaced, "kind": kind.name(), "verbs": ["get", "patch", "update"],
        })));
    }
    let version = kinds.first().map(|kind| kind.api_version());
    json!({"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": version, "resources": resources})
}

fn openapi_index(kinds: &[&Kind]) -> Value {
    let path = |kind: &Kind| {
        format!("api{}/{}", if kind.group.is_empty() { "" } else { "s" }, kind.api_version())
    };
    let paths =
        kinds.iter().map(|kind| (path(kind), json!({"serverRelativeURL": "/openapi/v3/all"})));
    json!({"paths": paths.collect::<Value>()})
}

/// As much of OpenAPI as `kubectl apply` needs to leave the validation to the server.
fn openapi(kinds: &[&Kind]) -> Value {
    let mut document =
        json!({"openapi": "3.0.0", "info": {"title": "Kubernetes", "version": "v1.34.0"}});
    for kind in kinds {
        document["paths"][format!("/{}/{}", kind.id(), kind.version)]["patch"] = json!({
            "parameters": [{"name": "fieldValidation", "in": "query"}],
            "x-kubernetes-group-version-kind": {"group": kind.group, "version": kind.version, "kind": kind.name()},
        });
    }
    document
}
