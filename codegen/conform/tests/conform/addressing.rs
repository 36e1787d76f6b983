//! Resources that are addressed by name, by several parts, or below a parent. The servers here are
//! correct.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::sync::{Arc, Mutex};
use std::time::Duration;

use counterpart_conform::http::{Calls, Options, Plan};
use serde_json::{Map, Value, json};

use crate::support::{Received, Reply, all, complaints, listen, parse, run};

/// A server for one kind of resource. Its ids start at 1, and some existing resources have numbers
/// as their names.
#[derive(Clone, Copy)]
struct Api {
    /// Each route, with the pointers to the values of a resource that its parameters stand for.
    routes: &'static [(&'static str, &'static [&'static str])],
    /// The status for a new resource.
    created: u16,
    /// True if the response to a request that writes is `{}`.
    is_silent: bool,
    has_uuids: bool,
}

const TEAMS: Api = Api {
    routes: &[
        ("POST /teams", &[]),
        ("GET /teams/{team}", &["/name"]),
        ("DELETE /teams/{team}", &["/name"]),
    ],
    created: 201,
    is_silent: false,
    has_uuids: false,
};

impl Api {
    fn document(self) -> String {
        let content = |schema: Value| json!({ "application/json": { "schema": schema } });
        let response = json!({ "description": "Any.", "content": content(json!({ "$ref": "#/components/schemas/Any" })) });
        let mut paths = json!({});
        for (route, _) in self.routes {
            let (method, path) = route.split_once(' ').unwrap();
            let names =
                path.split('/').filter_map(|segment| segment.strip_prefix('{')?.strip_suffix('}'));
            let parameter = |name| json!({ "name": name, "in": "path", "required": true, "schema": { "type": "string" } });
            let success =
                if method == "POST" && !path.ends_with("/rename") { self.created } else { 200 };
            let responses: Value = [success, 400, 404, 409]
                .map(|status| (status.to_string(), response.clone()))
                .into_iter()
                .collect();
            let mut operation = json!({ "parameters": names.map(parameter).collect::<Value>(), "responses": responses });
            if method == "POST" {
                let name = if path.ends_with("/rename") { "newName" } else { "name" };
                let text = json!({ "type": "string", "pattern": "^[a-z0-9]{1,20}$" });
                let schema =
                    json!({ "type": "object", "required": [name], "properties": { name: text } });
                operation["requestBody"] = json!({ "required": true, "content": content(schema) });
            }
            paths[path][method.to_lowercase()] = operation;
        }
        let info = json!({ "title": "Test", "version": "1.0.0" });
        let any = json!({ "type": "object" });
        json!({ "openapi": "3.1.0", "info": info, "paths": paths, "components": { "schemas": { "Any": any } } })
            .to_string()
    }
}

struct Server {
    api: Api,
    resources: Vec<Value>,
    count: u64,
}

impl Server {
    fn new(api: Api) -> Self {
        let mut server = Self { api, resources: Vec::new(), count: 0 };
        for name in ["notes", "a", "0", "5", "6", "7", "8", "9"] {
            server.add(name);
        }
        server
    }

    fn add(&mut self, name: &str) -> Value {
        self.count += 1;
        let uuid = format!("{:x}", self.count.wrapping_mul(0x9E37_79B9_7F4A_7C15));
        let id = if self.api.has_uuids { json!(uuid) } else { json!(self.count) };
        // The id of the first new resource is its number too, and that of each later one is the
        // number of an old one.
        let number = if self.count <= 8 {
            self.count + 9
        } else if self.count == 9 {
            9
        } else {
            self.count + 100
        };
        let resource = json!({ "id": id, "number": number, "name": name, "owner": { "id": 4, "login": "ann" } });
        self.resources.push(resource.clone());
        resource
    }

    fn respond(&mut self, request: &Received) -> Reply {
        let refusal = |status| Reply::json(status, &json!({}));
        let Some((route, wanted)) =
            self.api.routes.iter().find_map(|route| selected(*route, request))
        else {
            return refusal(404);
        };
        let has = |resource: &Value, (pointer, text): &(&str, &str)| {
            resource
                .pointer(pointer)
                .is_some_and(|value| value.to_string().trim_matches('"') == *text)
        };
        let position =
            self.resources.iter().position(|resource| wanted.iter().all(|one| has(resource, one)));
        match (request.method.as_str(), position) {
            ("GET", _) if wanted.is_empty() => {
                Reply::json(200, &json!({ "items": self.resources }))
            }
            (_, None) => refusal(404),
            ("GET", Some(at)) => Reply::json(200, &self.resources[at]),
            ("DELETE", Some(at)) => Reply::json(200, &self.resources.remove(at)),
            (_, Some(at)) => self.write(request, route.ends_with("/rename").then_some(at)),
        }
    }

    fn write(&mut self, request: &Received, renamed: Option<usize>) -> Reply {
        let body = request.json();
        let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
        let name = body[if renamed.is_some() { "newName" } else { "name" }].as_str();
        let Some(name) =
            name.filter(|name| (1..=20).contains(&name.len()) && name.chars().all(is_plain))
        else {
            return Reply::json(400, &json!({}));
        };
        if self.resources.iter().any(|resource| resource["name"] == name) {
            return Reply::json(409, &json!({}));
        }
        if let Some(at) = renamed {
            self.resources[at]["name"] = name.into();
            return Reply::json(200, &json!({}));
        }
        let resource = self.add(name);
        Reply::json(
            self.api.created,
            &if self.api.is_silent { Map::new().into() } else { resource },
        )
    }
}

/// If a request has a route, returns the route, and the values that the request asks for by their
/// pointers.
fn selected<'r>(
    (route, pointers): (&'r str, &[&'r str]),
    request: &'r Received,
) -> Option<(&'r str, Vec<(&'r str, &'r str)>)> {
    let wanted: Vec<&str> = route.strip_prefix(&request.method)?.split('/').skip(1).collect();
    let sent = request.segments();
    let (parameters, literals): (Vec<_>, Vec<_>) =
        wanted.iter().zip(&sent).partition(|(one, _)| one.starts_with('{'));
    let values = pointers.iter().copied().zip(parameters.into_iter().map(|(_, value)| *value));
    (wanted.len() == sent.len() && literals.iter().all(|(wanted, sent)| wanted == sent))
        .then(|| (route, values.collect()))
}

/// Checks that each operation succeeds, nothing fails, and the server has the same resources
/// afterwards.
fn check_with(api: Api, plan: Plan) {
    let server = Arc::new(Mutex::new(Server::new(api)));
    let shared = Arc::clone(&server);
    let url = listen(move |request| shared.lock().unwrap().respond(request));
    let report: Value = run(&url, &api.document(), &[], plan).json().parse().unwrap();
    let operations = report["coverage"]["operations"].as_array().unwrap();
    assert!(operations.iter().all(|operation| operation["succeeded"] == true), "{report:#}");
    assert!(
        report["checks"].as_array().unwrap().iter().all(|check| check["result"] != "fail"),
        "{report:#}"
    );
    assert_eq!(report["leftovers"], json!([]));
    assert_eq!(server.lock().unwrap().resources, Server::new(api).resources);
}

fn check(api: Api) {
    check_with(api, Plan::new(all()));
}

#[test]
fn a_path_may_have_the_name_of_a_resource_with_an_id() {
    check(TEAMS);
}

#[test]
fn only_the_request_may_have_the_name() {
    check(Api { created: 200, is_silent: true, ..TEAMS });
}

#[test]
fn a_resource_that_cannot_be_read_is_deleted_by_a_unique_name() {
    let routes: &[(&str, &[&str])] = &[("POST /teams", &[]), ("DELETE /teams/{team}", &["/name"])];
    let server = Arc::new(Mutex::new(Server::new(Api { routes, ..TEAMS })));
    let shared = Arc::clone(&server);
    let url = listen(move |request| shared.lock().unwrap().respond(request));
    let report: Value = run(&url, &Api { routes, ..TEAMS }.document(), &[], Plan::new(all()))
        .json()
        .parse()
        .unwrap();
    let left = &server.lock().unwrap().resources;
    let old = Server::new(TEAMS).resources;
    assert!(left.starts_with(&old), "{left:?}");
    assert_eq!(report["coverage"]["operations"][1]["succeeded"], true);
    assert_eq!(report["leftovers"].as_array().unwrap().len(), left.len() - old.len(), "{report:#}");
}

#[test]
fn a_listed_resource_is_read_by_its_owner_and_its_name() {
    let routes: &[(&str, &[&str])] =
        &[("GET /user/repos", &[]), ("GET /repos/{owner}/{repo}", &["/owner/login", "/name"])];
    check_with(Api { routes, ..TEAMS }, Plan::new(Options { calls: Calls::Reading, ..all() }));
}

#[test]
fn resources_with_two_parts_are_created_at_other_paths_and_deleted() {
    const BOTH: &[&str] = &["/owner/login", "/name"];
    let routes: &[(&str, &[&str])] = &[
        ("POST /user/repos", &[]),
        ("GET /repos/{owner}/{repo}", BOTH),
        ("DELETE /repos/{owner}/{repo}", BOTH),
    ];
    check(Api { routes, ..TEAMS });
}

#[test]
fn an_id_that_was_equal_to_the_number_once_is_not_taken_for_it() {
    let routes: &[(&str, &[&str])] = &[
        ("POST /issues", &[]),
        ("GET /issues/{issue}", &["/number"]),
        ("DELETE /issues/{issue}", &["/number"]),
    ];
    check(Api { routes, ..TEAMS });
}

#[test]
fn operations_on_one_path_may_take_different_values() {
    let routes: &[(&str, &[&str])] = &[
        ("POST /teams", &[]),
        ("GET /teams/{teamId}", &["/name"]),
        ("GET /teams/{teamId}/size", &["/id"]),
        ("POST /teams/{teamId}/rename", &["/id"]),
        ("DELETE /teams/{teamId}", &["/name"]),
    ];
    check(Api { routes, has_uuids: true, ..TEAMS });
}

#[test]
fn a_resource_that_is_read_by_its_id_may_be_deleted_by_its_name() {
    let routes: &[(&str, &[&str])] = &[
        ("POST /teams", &[]),
        ("GET /teams/{team}", &["/id"]),
        ("DELETE /teams/{team}", &["/name"]),
    ];
    let api = Api { routes, ..TEAMS };
    let server = Arc::new(Mutex::new(Server::new(api)));
    let shared = Arc::clone(&server);
    let url = listen(move |request| shared.lock().unwrap().respond(request));
    let report: Value = run(&url, &api.document(), &[], Plan::new(all())).json().parse().unwrap();
    let left = &server.lock().unwrap().resources;
    let old = Server::new(api).resources;
    assert!(left.starts_with(&old), "{left:?}");
    assert_eq!(report["coverage"]["operations"][2]["succeeded"], true);
    assert_eq!(report["leftovers"].as_array().unwrap().len(), left.len() - old.len(), "{report:#}");
}

#[test]
fn a_removal_by_id_is_found_whatever_the_server_says_to_a_name() {
    let routes: &[(&str, &[&str])] = &[
        ("POST /teams", &[]),
        ("GET /teams/{team}", &["/id"]),
        ("DELETE /teams/{team}", &["/id"]),
    ];
    let api = Api { routes, ..TEAMS };
    for (read, removal) in [(404, 404), (404, 200), (500, 500)] {
        let server = Arc::new(Mutex::new(Server::new(api)));
        let shared = Arc::clone(&server);
        let url = listen(move |request| match request.segments().as_slice() {
            ["teams", name] if name.parse::<u64>().is_err() => {
                Reply::json(if request.method == "GET" { read } else { removal }, &json!({}))
            }
            _ => shared.lock().unwrap().respond(request),
        });
        let report = run(&url, &api.document(), &[], Plan::new(Options { requests: 40, ..all() }));
        assert!(
            !complaints(&report).contains("deleted resource"),
            "{removal}: {}",
            complaints(&report)
        );
        assert_eq!(server.lock().unwrap().resources, Server::new(api).resources, "{removal}");
    }
}

#[test]
fn a_copy_that_is_created_below_its_original_is_deleted() {
    let routes: &[(&str, &[&str])] = &[
        ("POST /teams", &[]),
        ("GET /teams/{team}", &["/name"]),
        ("POST /teams/{team}/forks", &["/name"]),
        ("DELETE /teams/{team}", &["/name"]),
    ];
    check(Api { routes, ..TEAMS });
}

#[test]
fn a_post_that_may_overwrite_leaves_nothing_behind() {
    let routes: &[(&str, &[&str])] = &[
        ("POST /teams", &[]),
        ("GET /teams/{name}", &["/name"]),
        ("DELETE /teams/{name}", &["/name"]),
    ];
    for api in [Api { created: 200, ..TEAMS }, Api { routes, ..TEAMS }] {
        let document = parse(&api.document());
        let creator =
            document.contract.operations.iter().find(|one| one.method.as_str() == "POST").unwrap();
        check_with(api, Plan::new(all()).overwrite(creator));
    }
}

/// The allocations of a run in which 60 operations find nothing, while 100 resources of another
/// kind are known.
fn allocations(time: Duration) -> u64 {
    let get = |names: &[&str]| {
        let parameter = |name| json!({ "name": name, "in": "path", "required": true, "schema": { "type": "string" } });
        let responses =
            json!({ "200": { "description": "Found." }, "404": { "description": "Not found." } });
        json!({ "get": { "parameters": names.iter().map(parameter).collect::<Value>(), "responses": responses } })
    };
    let mut paths = json!({ "/licenses": get(&[]), "/licenses/{id}": get(&["id"]) });
    (0..60).for_each(|kind| {
        paths[format!("/repos/{{owner}}/{{repo}}/k{kind}s/{{key}}")] =
            get(&["owner", "repo", "key"]);
    });
    let text =
        json!({ "openapi": "3.1.0", "info": { "title": "Test", "version": "1.0.0" }, "paths": paths }).to_string();
    let url = listen(|request| match request.segments().as_slice() {
        ["licenses"] => {
            Reply::json(200, &(0..100).map(|id| json!({ "id": format!("license{id}") })).collect())
        }
        _ => Reply::empty(404),
    });
    let plan = Plan::new(Options { time, requests: 10, ..Options::default() });
    let mut report = None;
    let count =
        allocation_counter::measure(|| report = Some(run(&url, &text, &[], plan))).count_total;
    assert_eq!(
        complaints(&report.unwrap()).contains("the run ended before this operation"),
        time.is_zero()
    );
    count
}

#[test]
fn a_run_does_little_work_for_a_request_and_none_after_its_time() {
    let at_once = allocations(Duration::ZERO);
    let whole = allocations(all().time);
    // Reading the document takes 60,000, and each of the 600 requests about 1,000.
    assert!(at_once < 150_000 && whole < 2_000_000, "{at_once} and {whole} allocations");
}
