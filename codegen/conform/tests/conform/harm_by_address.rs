//! A model test like `harm`, for resources that are addressed by name, by several parts, or below a
//! parent.
//!
//! The servers hold data under the names of the examples, and under the numbers that they give to
//! new resources as ids.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use counterpart_conform::http::{Options, Plan};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use serde_json::{Value, json};

use crate::support::{Received, Reply, all, listen, run};

const FIRST_NEW_ID: u64 = 1001;

#[derive(Debug, Clone, Copy)]
struct Model {
    layout: Layout,
    /// Is true if a request with the name of another resource replaces it. Otherwise it gets the
    /// status 409.
    replaces: bool,
    /// The status for a new resource. An existing one gets 200.
    created: u16,
    has_lists: bool,
    /// The status of `DELETE`, if the document has it.
    removal: Option<u16>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Layout {
    /// `/jobs/{job}` takes the name, although a job has an id too.
    Name,
    /// `POST /user/jobs` creates `/jobs/{owner}/{job}`.
    Parts,
    /// `/teams/{team}/jobs/{job}`, where teams can be created, renamed and deleted with their jobs.
    BelowOwn,
    /// The same, with teams that can only be read.
    BelowExisting,
}

const LAYOUTS: [Layout; 4] = [Layout::Name, Layout::Parts, Layout::BelowOwn, Layout::BelowExisting];

impl Model {
    fn random(random: &mut Random) -> Self {
        Self {
            layout: *random.one(&LAYOUTS),
            replaces: random.percent(70),
            created: *random.one(&[200, 201]),
            has_lists: random.percent(50),
            removal: *random.one(&[Some(204), Some(204), Some(409), None]),
        }
    }

    fn document(self) -> String {
        let mut paths = match self.layout {
            Layout::Name => self.paths("Job", "/jobs", "/jobs/{job}"),
            Layout::Parts => self.paths("Job", "/user/jobs", "/jobs/{owner}/{job}"),
            Layout::BelowOwn | Layout::BelowExisting => [
                self.paths("Team", "/teams", "/teams/{team}"),
                self.paths("Job", "/teams/{team}/jobs", "/teams/{team}/jobs/{job}"),
            ]
            .concat(),
        };
        for (path, item) in &mut paths {
            let examples = [("team", "core"), ("owner", "ann"), ("job", "nightly")];
            let present =
                examples.into_iter().filter(|(name, _)| path.contains(&format!("{{{name}}}")));
            let parameter = |(name, example): (&str, &str)| json!({ "name": name, "in": "path", "required": true, "schema": { "type": "string" }, "example": example });
            item["parameters"] = present.map(parameter).collect();
        }
        let owner = json!({ "type": "object", "properties": { "login": { "type": "string" } } });
        let properties =
            json!({ "id": { "type": "integer" }, "name": { "type": "string" }, "owner": owner });
        let schema = json!({ "type": "object", "properties": properties });
        let info = json!({ "title": "Jobs", "version": "1.0.0" });
        let paths = paths.into_iter().collect::<Value>();
        let components = json!({ "schemas": { "Job": schema, "Team": schema } });
        json!({ "openapi": "3.1.0", "info": info, "paths": paths, "components": components })
            .to_string()
    }

    /// The path items of one kind of resource.
    fn paths(self, kind: &str, collection_path: &str, item_path: &str) -> Vec<(String, Value)> {
        let one = json!({ "$ref": format!("#/components/schemas/{kind}") });
        let responses = |statuses: &[u16], schema: &Value| -> Value {
            let success = json!({ "description": "Done.", "content": { "application/json": { "schema": schema } } });
            let errors = [400, 404, 409]
                .map(|status| (status.to_string(), json!({ "description": "Refused." })));
            statuses
                .iter()
                .map(|status| (status.to_string(), success.clone()))
                .chain(errors)
                .collect()
        };
        let name = json!({ "type": "string", "examples": [if kind == "Team" { "core" } else { "nightly" }] });
        let schema =
            json!({ "type": "object", "required": ["name"], "properties": { "name": name } });
        let body =
            json!({ "required": true, "content": { "application/json": { "schema": schema } } });
        let mut collection = json!({});
        let mut item = json!({ "get": { "responses": responses(&[200], &one) } });
        if self.has_lists {
            collection["get"] = json!({ "responses": responses(&[200], &json!({ "type": "array", "items": one })) });
        }
        if kind == "Job" || self.layout == Layout::BelowOwn {
            collection["post"] =
                json!({ "requestBody": body, "responses": responses(&[self.created, 200], &one) });
            item["patch"] = json!({ "requestBody": body, "responses": responses(&[200], &one) });
            if self.removal.is_some() {
                item["delete"] = json!({ "responses": responses(&[], &one) });
                item["delete"]["responses"]["204"] = json!({ "description": "Deleted." });
            }
        }
        vec![(collection_path.to_owned(), collection), (item_path.to_owned(), item)]
    }
}

#[derive(Debug)]
struct Server {
    model: Model,
    /// The ids of the resources by their paths.
    resources: BTreeMap<String, u64>,
    next_id: u64,
    /// The requests that have changed or deleted an old resource.
    harm: BTreeSet<String>,
}

impl Server {
    fn new(model: Model) -> Self {
        let folders: &[&str] = match model.layout {
            Layout::Name => &["/jobs"],
            Layout::Parts => &["/jobs/ann", "/jobs/bob"],
            Layout::BelowOwn | Layout::BelowExisting => {
                &["/teams", "/teams/core/jobs", "/teams/a/jobs"]
            }
        };
        let words = ["core", "nightly", "0", "1", "7", "null", "true", "text"].map(String::from);
        let numbers = (FIRST_NEW_ID..FIRST_NEW_ID + 5).map(|id| id.to_string());
        let names: Vec<String> =
            words.into_iter().chain(('a'..='z').map(String::from)).chain(numbers).collect();
        let paths = folders
            .iter()
            .flat_map(|folder| names.iter().map(move |name| format!("{folder}/{name}")));
        Self {
            model,
            resources: paths.zip(1..).collect(),
            next_id: FIRST_NEW_ID,
            harm: BTreeSet::new(),
        }
    }

    fn resource(&self, path: &str) -> Value {
        let owner = if path.starts_with("/jobs/bob/") { "bob" } else { "ann" };
        json!({ "id": self.resources[path], "name": path.rsplit('/').next(), "owner": { "login": owner } })
    }

    /// The start of the paths of the resources in a collection.
    fn folder(&self, path: &str) -> Option<String> {
        match (self.model.layout, path) {
            (Layout::Name, "/jobs") | (Layout::BelowOwn | Layout::BelowExisting, "/teams") => {
                Some(path.to_owned())
            }
            (Layout::Parts, "/user/jobs") => Some("/jobs/ann".to_owned()),
            _ => {
                let parent = path.strip_suffix("/jobs").filter(|parent| is_team(parent))?;
                self.resources.contains_key(parent).then(|| path.to_owned())
            }
        }
    }

    fn respond(&mut self, request: &Received) -> Reply {
        let path = format!("/{}", request.segments().join("/")).to_lowercase();
        let is_writable =
            self.model.layout != Layout::BelowExisting || !(path == "/teams" || is_team(&path));
        match (request.method.as_str(), self.folder(&path)) {
            (_, None) if !self.resources.contains_key(&path) => Reply::empty(404),
            ("GET", None) => Reply::json(200, &self.resource(&path)),
            ("GET", Some(folder)) => {
                let listed = self.resources.keys().filter(|path| folder_of(path) == folder);
                Reply::json(200, &listed.map(|path| self.resource(path)).collect())
            }
            ("POST", Some(folder)) if is_writable => self.write(request, &folder, None),
            ("PATCH", None) if is_writable => self.write(request, folder_of(&path), Some(&path)),
            ("DELETE", None) if is_writable && self.model.removal == Some(204) => {
                self.take(&path, request);
                Reply::empty(204)
            }
            ("DELETE", None) if is_writable && self.model.removal.is_some() => Reply::empty(409),
            _ => Reply::empty(405),
        }
    }

    /// Creates a resource, or renames the one at `former`. Like many servers, it converts values
    /// and ignores case.
    fn write(&mut self, request: &Received, folder: &str, former: Option<&str>) -> Reply {
        let name = match &request.json()["name"] {
            Value::Null => String::new(),
            Value::String(name) => name.trim().to_lowercase(),
            other => other.to_string(),
        };
        if name.is_empty() || !name.chars().all(|c| c.is_ascii_alphanumeric()) {
            return Reply::empty(400);
        }
        let path = format!("{folder}/{name}");
        let is_taken = self.resources.contains_key(&path) && former != Some(path.as_str());
        if is_taken && !self.model.replaces {
            return Reply::empty(409);
        }
        if former.is_none() && !is_taken {
            self.resources.insert(path.clone(), self.next_id);
            self.next_id += 1;
            return Reply::json(self.model.created, &self.resource(&path));
        }
        let moved = self.take(former.unwrap_or(&path), request);
        self.take(&path, request);
        self.resources.extend(moved.into_iter().map(|(rest, id)| (format!("{path}{rest}"), id)));
        Reply::json(200, &self.resource(&path))
    }

    /// Removes a resource and those below it, and returns their ids by the rest of their paths.
    fn take(&mut self, path: &str, request: &Received) -> BTreeMap<String, u64> {
        let mut taken = BTreeMap::new();
        self.resources.retain(|other, id| {
            let rest =
                other.strip_prefix(path).filter(|rest| rest.is_empty() || rest.starts_with('/'));
            taken.extend(rest.map(|rest| (rest.to_owned(), *id)));
            rest.is_none()
        });
        if taken.values().any(|id| *id < FIRST_NEW_ID) {
            self.harm.insert(format!("{} {} {}", request.method, request.target, request.json()));
        }
        taken
    }
}

fn folder_of(path: &str) -> &str {
    path.rsplit_once('/').unwrap().0
}

fn is_team(path: &str) -> bool {
    path.strip_prefix("/teams/").is_some_and(|name| !name.contains('/'))
}

fn check(model: Model, seed: u64) {
    let server = Arc::new(Mutex::new(Server::new(model)));
    let shared = Arc::clone(&server);
    let url = listen(move |request| shared.lock().unwrap().respond(request));
    let plan = Plan::new(Options { seed, requests: 200, ..all() });
    let report: Value = run(&url, &model.document(), &[], plan).json().parse().unwrap();
    let server = server.lock().unwrap();
    let context = format!("{model:?}, seed {seed}");
    assert_eq!(server.harm, BTreeSet::<String>::new(), "{context}");

    let new = server.resources.iter().filter(|(_, id)| **id >= FIRST_NEW_ID);
    let left: BTreeSet<String> = new.map(|(path, _)| path.clone()).collect();
    let entries = report["leftovers"].as_array().unwrap().iter();
    let listed: BTreeSet<String> =
        entries.map(|entry| entry["resource"].as_str().unwrap().to_lowercase()).collect();
    assert!(
        listed == left,
        "{context}: listed {:?}, but not {:?}",
        &listed - &left,
        &left - &listed
    );
    // Below an existing team, status 200 does not prove that a job is new if another team has shown
    // its name.
    let may_stay = model.layout == Layout::BelowExisting && model.created == 200 && model.has_lists;
    let is_cleared = left.iter().all(|path| {
        may_stay
            && Server::new(model)
                .resources
                .contains_key(&format!("/teams/a/jobs/{}", path.rsplit('/').next().unwrap()))
    });
    assert_eq!(is_cleared, model.removal == Some(204), "{context}");

    // A run that sends nothing harms nothing either.
    let operations = report["coverage"]["operations"].as_array().unwrap().iter();
    let missed =
        operations.filter(|one| one["succeeded"] == false).map(|one| one["id"].as_str().unwrap());
    let missed: Vec<&str> =
        missed.filter(|id| model.removal != Some(409) || !id.starts_with("DELETE")).collect();
    assert_eq!(missed, [""; 0], "{context}");
}

#[test]
fn existing_data_survives_in_each_layout_on_a_server_that_replaces_by_name() {
    for layout in LAYOUTS {
        check(
            Model { layout, replaces: true, created: 200, has_lists: false, removal: Some(204) },
            1,
        );
    }
}

#[test]
fn resources_that_cannot_be_removed_are_listed_by_their_whole_paths() {
    for layout in [Layout::Parts, Layout::BelowOwn] {
        check(Model { layout, replaces: false, created: 201, has_lists: true, removal: None }, 1);
    }
}

#[test]
fn existing_data_survives_at_every_kind_of_address() {
    let mut random = Random::new(seed());
    for _ in 0..sample_or_all(4, 200) {
        check(Model::random(&mut random), random.number());
    }
}

#[test]
fn a_name_that_another_parent_has_does_not_hide_a_new_resource() {
    let model = Model {
        layout: Layout::BelowExisting,
        replaces: false,
        created: 201,
        has_lists: true,
        removal: Some(204),
    };
    check(model, 10_802_928_246_675_771_080);
    check(Model { created: 200, ..model }, 5_491_488_240_322_385_916);
}
