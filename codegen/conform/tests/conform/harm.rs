//! A model test: whatever a server does with a name that it knows, its data survives, and the
//! report lists what stays.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use counterpart_conform::http::{Options, Plan};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use serde_json::{Value, json};

use crate::support::{Received, Reply, all, listen, run};

const CRON: &str = "0 0 * * *";
const ZONE: &str = "UTC";

/// An API for jobs, and the ways of its server.
#[derive(Debug, Clone, Copy)]
struct Model {
    /// The property that identifies a job. Nothing in `ticker` and `externalId` suggests that.
    key: &'static str,
    /// Whether the properties are within `metadata`.
    is_wrapped: bool,
    source: Source,
    duplicate: Duplicate,
    /// The status for a new job, and the one for an existing job.
    statuses: [u16; 2],
    ids: Ids,
    has_list: bool,
    /// Whether the first `POST` responds with the newest existing job, whatever name it has.
    reuses: bool,
    /// The status of `DELETE`, if the document has it.
    removal: Option<u16>,
    /// The number of the properties `cron` and `zone` in which the server only accepts the example.
    hidden_rules: usize,
}

/// Where the document has the name `nightly`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Source {
    BodyExample,
    PropertyExample,
    Default,
}

/// What a `POST` with a known name does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Duplicate {
    Replaces,
    IsReturned,
    IsRefused,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Ids {
    Serial,
    Hashed,
    /// The path has the name.
    Names,
}

impl Model {
    /// Replaces by name, and responds with 200.
    const PLAIN: Self = Self {
        key: "name",
        is_wrapped: false,
        source: Source::BodyExample,
        duplicate: Duplicate::Replaces,
        statuses: [200, 200],
        ids: Ids::Serial,
        has_list: false,
        reuses: false,
        removal: Some(204),
        hidden_rules: 1,
    };

    fn random(random: &mut Random) -> Self {
        let source = *random.one(&[Source::BodyExample, Source::PropertyExample, Source::Default]);
        // A default is only recognised in a property at the top that looks like a name.
        let is_plain = source == Source::Default;
        let keys = ["name", "slug", "jobName", "ticker", "externalId"];
        let statuses = *random.one(&[[200, 200], [201, 200], [201, 201]]);
        let ids = *random.one(&[Ids::Serial, Ids::Hashed, Ids::Names]);
        let has_list = random.percent(50);
        // Without a list or a counter, nothing can refute status 201.
        let is_noticeable = statuses[1] == 200 || has_list || ids == Ids::Serial;
        Self {
            key: random.one_of(&keys[..if is_plain { 3 } else { 5 }]),
            is_wrapped: !is_plain && random.percent(30),
            source,
            duplicate: *random.one(&[
                Duplicate::Replaces,
                Duplicate::Replaces,
                Duplicate::IsReturned,
                Duplicate::IsRefused,
            ]),
            statuses,
            ids,
            has_list,
            reuses: is_noticeable && random.percent(30),
            removal: *random.one(&[Some(204), Some(204), Some(409), None]),
            hidden_rules: random.below(3),
        }
    }

    fn wrapped(self, job: Value) -> Value {
        if self.is_wrapped { json!({ "metadata": job }) } else { job }
    }

    fn document(self) -> String {
        let example =
            json!({ self.key: "nightly", "cron": CRON, "zone": ZONE, "note": "Runs at night" });
        let property = |(name, value): (&String, &Value)| match self.source {
            Source::BodyExample => (name.clone(), json!({ "type": "string" })),
            Source::Default if name == self.key => {
                (name.clone(), json!({ "type": "string", "default": value }))
            }
            _ => (name.clone(), json!({ "type": "string", "examples": [value] })),
        };
        let properties: Value = example.as_object().unwrap().iter().map(property).collect();
        let required =
            &["cron", "zone", self.key][..if self.source == Source::Default { 2 } else { 3 }];
        let mut schema =
            json!({ "type": "object", "required": required, "properties": properties });
        if self.is_wrapped {
            schema = json!({ "type": "object", "required": ["metadata"], "properties": { "metadata": schema } });
        }
        let mut media = json!({ "schema": schema });
        if self.source == Source::BodyExample {
            media["example"] = self.wrapped(example);
        }
        let body = json!({ "required": true, "content": { "application/json": media } });
        let any =
            json!({ "description": "Any.", "content": { "application/json": { "schema": {} } } });
        let responses = |statuses: &[u16]| -> Value {
            statuses
                .iter()
                .chain(&[400, 404, 409])
                .map(|status| (status.to_string(), any.clone()))
                .collect()
        };
        let mut jobs =
            json!({ "post": { "requestBody": body, "responses": responses(&self.statuses) } });
        if self.has_list {
            jobs["get"] = json!({ "responses": responses(&[200]) });
        }
        let name = if self.ids == Ids::Names { self.key } else { "id" };
        let parameter = json!({ "name": name, "in": "path", "required": true, "schema": { "type": "string" }, "example": "nightly" });
        let update = json!({ "requestBody": body, "responses": responses(&[200]) });
        let mut job = json!({ "parameters": [parameter], "get": { "responses": responses(&[200]) }, "put": update });
        if self.removal.is_some() {
            job["delete"] = json!({ "responses": responses(&[204]) });
        }
        let paths = json!({ "/jobs": jobs, format!("/jobs/{{{name}}}"): job });
        json!({ "openapi": "3.1.0", "info": { "title": "Jobs", "version": "1.0.0" }, "paths": paths }).to_string()
    }
}

#[derive(Debug)]
struct Server {
    model: Model,
    /// The names of the jobs by their ids.
    jobs: BTreeMap<String, String>,
    old: BTreeSet<String>,
    count: u64,
    /// The requests that have changed or deleted an old job.
    harm: Vec<String>,
}

impl Server {
    /// Has jobs with the name of the example, and with those that the limits of a string suggest.
    fn new(model: Model) -> Self {
        let mut server =
            Self { model, jobs: BTreeMap::new(), old: BTreeSet::new(), count: 0, harm: Vec::new() };
        let letters = ('a'..='z').map(String::from);
        let names = ["weekly", "nightly", "0", "7", "null", "true", "text"]
            .map(String::from)
            .into_iter()
            .chain(letters);
        server.old = names.map(|name| server.add(name)).collect();
        server
    }

    fn add(&mut self, name: String) -> String {
        self.count += 1;
        let id = match self.model.ids {
            Ids::Serial => self.count.to_string(),
            Ids::Hashed => format!("{:x}", self.count.wrapping_mul(0x9E37_79B9_7F4A_7C15)),
            Ids::Names => name.clone(),
        };
        self.jobs.insert(id.clone(), name);
        id
    }

    fn touch(&mut self, id: &str, request: &Received) {
        if self.old.contains(id) {
            self.harm.push(format!("{} {} {}", request.method, request.target, request.json()));
        }
    }

    fn job(&self, id: &str) -> Value {
        json!({ "id": id, self.model.key: self.jobs[id], "cron": CRON })
    }

    /// The name in a body that the server accepts. Like many servers, it converts values and
    /// ignores case.
    fn name_in(&self, request: &Received) -> Option<String> {
        let body = request.json();
        let job = if self.model.is_wrapped { &body["metadata"] } else { &body };
        let rules = [("cron", CRON), ("zone", ZONE)].into_iter().take(self.model.hidden_rules);
        let name = match &job[self.model.key] {
            _ if rules.into_iter().any(|(property, valid)| job[property] != valid) => return None,
            Value::Null if self.model.source == Source::Default => "nightly".to_owned(),
            Value::Null => return None,
            Value::String(name) => name.trim().to_lowercase(),
            other => other.to_string(),
        };
        (!name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric())).then_some(name)
    }

    fn id_of(&self, name: &str) -> Option<String> {
        self.jobs.iter().find(|(_, known)| *known == name).map(|(id, _)| id.clone())
    }

    fn respond(&mut self, request: &Received) -> Reply {
        let refusal = |status| Reply::json(status, &json!({}));
        match (request.method.as_str(), request.segments().as_slice()) {
            ("GET", ["jobs"]) => {
                Reply::json(200, &self.jobs.keys().map(|id| self.job(id)).collect())
            }
            ("POST", ["jobs"]) => {
                self.name_in(request).map_or(refusal(400), |name| self.create(name, request))
            }
            (_, ["jobs", id]) if !self.jobs.contains_key(*id) => refusal(404),
            ("GET", ["jobs", id]) => Reply::json(200, &self.job(id)),
            ("PUT", ["jobs", id]) => {
                self.name_in(request).map_or(refusal(400), |name| self.update(id, name, request))
            }
            ("DELETE", ["jobs", id]) if self.model.removal == Some(204) => {
                self.touch(id, request);
                self.jobs.remove(*id);
                Reply::empty(204)
            }
            ("DELETE", ["jobs", _]) => refusal(409),
            _ => refusal(404),
        }
    }

    fn create(&mut self, name: String, request: &Received) -> Reply {
        let [new, existing] = self.model.statuses;
        if std::mem::take(&mut self.model.reuses) {
            return Reply::json(existing, &self.job(&self.id_of("z").unwrap()));
        }

        let Some(id) = self.id_of(&name) else {
            let id = self.add(name);
            return Reply::json(new, &self.job(&id));
        };
        match self.model.duplicate {
            Duplicate::IsRefused => return Reply::json(409, &json!({})),
            Duplicate::Replaces => self.touch(&id, request),
            Duplicate::IsReturned => {}
        }
        Reply::json(existing, &self.job(&id))
    }

    /// A job that is renamed takes the place of one with that name, if the server replaces jobs.
    fn update(&mut self, id: &str, name: String, request: &Received) -> Reply {
        self.touch(id, request);
        if let Some(other) = self.id_of(&name).filter(|other| other != id) {
            if self.model.duplicate != Duplicate::Replaces {
                return Reply::json(409, &json!({}));
            }
            self.touch(&other, request);
            self.jobs.remove(&other);
        }
        self.jobs.remove(id);
        let id = if self.model.ids == Ids::Names { name.clone() } else { id.to_owned() };
        self.jobs.insert(id.clone(), name);
        Reply::json(200, &self.job(&id))
    }
}

/// Returns the number of jobs that the report lists as left behind.
fn check(model: Model, seed: u64) -> usize {
    let server = Arc::new(Mutex::new(Server::new(model)));
    let shared = Arc::clone(&server);
    let url = listen(move |request| shared.lock().unwrap().respond(request));
    let report: Value =
        run(&url, &model.document(), &[], Plan::new(Options { seed, requests: 300, ..all() }))
            .json()
            .parse()
            .unwrap();
    let server = server.lock().unwrap();
    let context = format!("{model:?}, seed {seed}");
    assert_eq!(server.harm, [""; 0], "{context}");

    // The first job in a response may be new or old, and is listed if nothing shows which it is.
    let is_unclear = model.statuses[1] == 200 && !model.has_list && model.ids != Ids::Serial;
    let may_be_new = |id: &String| {
        !server.old.contains(id) || (model.reuses && server.jobs[id] == "z" && is_unclear)
    };
    let new = server.jobs.keys().filter(|id| may_be_new(id));
    let left: BTreeSet<String> = new.map(|id| format!("/jobs/{id}")).collect();
    assert_eq!(leftovers(&report), left, "{context}");
    if model.removal == Some(204) {
        let is_first_unproven = model.statuses[0] == 200 && model.ids == Ids::Hashed;
        let stays = is_unclear && (model.reuses || is_first_unproven);
        assert!(left.len() <= usize::from(stays), "{context}: {left:?}");
    } else {
        assert!(!left.is_empty(), "{context}");
    }

    // A run that sends nothing harms nothing either.
    let operations = report["coverage"]["operations"].as_array().unwrap();
    let mut missed: Vec<_> =
        operations.iter().filter(|one| one["succeeded"] == false).map(|one| &one["id"]).collect();
    // If one request returns an old job and then a new one, neither a status nor a counter shows
    // that the second is new. The run may then have no job of its own in time to update it.
    if model.reuses && model.statuses[0] == 200 && model.ids != Ids::Serial {
        missed.retain(|id| !id.as_str().unwrap().starts_with("PUT"));
    }
    assert_eq!(missed.len(), usize::from(model.removal == Some(409)), "{context}: {missed:?}");
    left.len()
}

fn leftovers(report: &Value) -> BTreeSet<String> {
    report["leftovers"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| one["resource"].as_str().unwrap().to_owned())
        .collect()
}

#[test]
fn a_job_with_the_name_of_the_example_survives() {
    check(Model::PLAIN, 1);
    check(Model { has_list: true, statuses: [201, 200], ..Model::PLAIN }, 1);
}

#[test]
fn a_job_survives_if_the_first_creation_responds_with_it() {
    for ids in [Ids::Serial, Ids::Hashed] {
        check(Model { reuses: true, ids, ..Model::PLAIN }, 1);
    }
}

#[test]
fn the_first_new_job_is_only_deleted_if_a_list_has_gained_it() {
    let model = Model { ids: Ids::Hashed, duplicate: Duplicate::IsRefused, ..Model::PLAIN };
    assert_eq!(check(model, 1), 1);
    assert_eq!(check(Model { has_list: true, ..model }, 1), 0);
}

#[test]
fn an_update_avoids_the_names_by_which_the_creation_selects() {
    check(Model { key: "ticker", ..Model::PLAIN }, 1);
}

#[test]
fn an_update_has_the_name_of_its_path_within_a_wrapper() {
    let duplicate = Duplicate::IsReturned;
    let source = Source::PropertyExample;
    check(
        Model {
            is_wrapped: true,
            source,
            duplicate,
            ids: Ids::Names,
            removal: None,
            ..Model::PLAIN
        },
        18_086_890_894_348_460_040,
    );
}

#[test]
fn existing_data_survives_on_every_kind_of_server() {
    let mut random = Random::new(seed());
    for _ in 0..sample_or_all(8, 200) {
        check(Model::random(&mut random), random.number());
    }
}

/// The requests and the report of a run against a server that responds to each `POST /jobs` in the
/// same way.
fn run_with_constant_response(response: Value) -> (Vec<Received>, Value) {
    let (sender, receiver) = std::sync::mpsc::channel();
    let url = listen(move |request| {
        sender.send(request.clone()).unwrap();
        if request.method == "POST" {
            Reply::json(200, &response)
        } else {
            Reply::json(404, &json!({}))
        }
    });
    let report = run(&url, &Model::PLAIN.document(), &[], Plan::new(all()));
    (receiver.try_iter().collect(), report.json().parse().unwrap())
}

#[test]
fn the_only_resource_with_which_an_operation_responds_is_not_taken_for_a_new_one() {
    let (requests, report) = run_with_constant_response(json!({ "id": "mine" }));
    assert!(
        requests.iter().all(|request| request.target != "/jobs/mine" || request.method == "GET")
    );
    assert_eq!(leftovers(&report), ["/jobs/mine".to_owned()].into());
}

#[test]
fn a_resource_without_a_path_is_listed_by_its_name() {
    let (requests, report) = run_with_constant_response(json!({}));
    let bodies = requests.iter().filter(|request| request.method == "POST").map(Received::json);
    let names: Vec<Value> =
        bodies.map(|body| body["name"].clone()).filter(Value::is_string).collect();
    let listed = leftovers(&report);
    assert!(!names.is_empty());
    assert!(
        names.iter().all(|name| listed.contains(&format!("a resource where `name` is {name}"))),
        "{listed:?}"
    );
}
