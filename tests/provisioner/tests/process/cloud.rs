//! A provisioner of disks in memory, and an operator's folder that uses it.
//!
//! Each disk gets data when it is created: a number that no other disk ever has, and that is also
//! its output `data`. Another `engine` replaces a disk, and the plan says so. A negative `size` is
//! refused.

use std::collections::BTreeMap;
use std::process::Child;
use std::sync::{Arc, Mutex, MutexGuard};

use counterpart_provisioner_tests::World;
use counterpart_test_http::{HttpMessage, Origin};
use serde_json::{Value, json};

pub(crate) const APPLICATION: &str = "9b1e6f0a-3c58-4d27-8f41-6a0d2be7c913";

const CATALOGUE: &str = "types:
- kind: managed-resource
  type: disk
  provisioner: http://ADDRESS
  settings: {type: object, properties: {password: {x-sensitive: true}}}
  outputs: {type: object, properties: {data: {}, host: {}}}
- {kind: managed-resource, type: tape, provisioner: 'http://ADDRESS', settings: true}
- {kind: tool, type: robot, provisioner: 'http://ADDRESS', settings: true, outputs: {properties: {host: {}}}}
";

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Disk {
    pub(crate) data: u64,
    pub(crate) spec: Value,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fault {
    /// Requests whose paths begin like this get this status.
    Status(&'static str, u16),
    /// The changes with this action fail in requests to this path.
    Failure(&'static str, &'static str),
    /// The control plane is killed when a request to `apply` arrives.
    KillBefore,
    /// The control plane is killed after the work, and before the response.
    KillAfter,
}

#[derive(Debug, Default)]
pub(crate) struct Cloud {
    /// By application, environment and ID, as JSON.
    pub(crate) disks: BTreeMap<String, Disk>,
    pub(crate) created: u64,
    pub(crate) host: String,
    pub(crate) fault: Option<Fault>,
    /// Whether the fault has happened.
    pub(crate) has_struck: bool,
    /// The process that faults kill.
    pub(crate) control: Option<Child>,
    /// Replaces the text of plans.
    pub(crate) text: Option<&'static str>,
    /// Whether plans have the output `x-effect`.
    pub(crate) states_effects: bool,
    /// The ID of a disk that has lost parts. Only a plan without placeholders states that.
    pub(crate) incomplete: Option<&'static str>,
    /// Requests without this `Authorization` get 401.
    pub(crate) authorization: Option<&'static str>,
}

impl Cloud {
    fn respond(&mut self, request: &HttpMessage) -> HttpMessage {
        let path = request.path();
        let body = request.json();
        match self.fault {
            _ if !["/plan", "/apply", "/inspect"].contains(&path) => {
                return HttpMessage::response(404);
            }
            _ if request.header("authorization") != self.authorization => {
                return HttpMessage::response(401);
            }
            Some(Fault::Status(prefix, status)) if path.starts_with(prefix) => {
                self.has_struck = true;
                return HttpMessage::response(status);
            }
            Some(Fault::KillBefore) if path == "/apply" => return self.kill(),
            _ => {}
        }
        let response = if path == "/inspect" {
            let results = body["resources"]
                .as_array()
                .unwrap()
                .iter()
                .map(|resource| self.inspect(&body, resource));
            json!({ "results": results.collect::<Value>() })
        } else {
            let changes = body["changes"].as_array().unwrap().iter();
            let results: Vec<Value> =
                changes.map(|change| self.change(path, &body, change)).collect();
            let outcome = if results.iter().all(|result| result["outcome"] == "succeeded") {
                "succeeded"
            } else {
                "failed"
            };
            json!({ "outcome": outcome, "description": results[0]["description"], "results": results })
        };
        if self.fault == Some(Fault::KillAfter) && path == "/apply" {
            return self.kill();
        }
        HttpMessage::response(200).with_json("application/json", &response)
    }

    fn kill(&mut self) -> HttpMessage {
        let control = self.control.as_mut().unwrap();
        control.kill().unwrap();
        control.wait().unwrap();
        self.has_struck = true;
        HttpMessage::response(500)
    }

    fn inspect(&self, request: &Value, resource: &Value) -> Value {
        let name = json!([
            request["applicationId"],
            resource["resourceType"],
            request["environment"],
            resource["id"]
        ]);
        let spec = self.disks.get(&name.to_string()).map(|disk| &disk.spec);
        let state = if spec.is_some() { "present" } else { "absent" };
        json!({ "id": resource["id"], "state": state, "spec": spec, "reason": null })
    }

    fn change(&mut self, path: &str, request: &Value, change: &Value) -> Value {
        let name = json!([
            request["applicationId"],
            request["resourceType"],
            change["environment"],
            change["id"]
        ]);
        let name = name.to_string();
        let spec = &change["spec"];
        let present = self.disks.get(&name).cloned();
        let is_known = !change["unresolvedFields"].as_array().unwrap().contains(&json!("engine"));
        let kept =
            present.as_ref().filter(|disk| !is_known || disk.spec["engine"] == spec["engine"]);
        let is_faulty = matches!(self.fault, Some(Fault::Failure(at, action)) if at == path && change["action"] == action);
        self.has_struck |= is_faulty;
        let (outcome, description, outputs) =
            if is_faulty || spec["size"].as_i64().is_some_and(|size| size < 0) {
                ("failed", format!("cannot use {spec}"), Value::Null)
            } else if path == "/plan" {
                let text = match (&present, kept) {
                    _ if spec.is_null() => "The disk goes away.".to_owned(),
                    (Some(_), None) => "The disk is replaced; its data is lost.".to_owned(),
                    (Some(disk), Some(_)) => format!("{} becomes {spec}", disk.spec),
                    (None, _) => "A new disk.".to_owned(),
                };
                let is_incomplete = change["id"].as_str() == self.incomplete
                    && change["unresolvedFields"] == json!([]);
                let effect = match (&present, kept) {
                    (Some(_), None) => "may-delete-data",
                    _ if is_incomplete => "creates-missing",
                    _ => "keep-data",
                };
                let outputs =
                    if self.states_effects { json!({ "x-effect": effect }) } else { Value::Null };
                ("succeeded", self.text.map_or(text, str::to_owned), outputs)
            } else if spec.is_null() {
                self.disks.remove(&name);
                ("succeeded", "done".to_owned(), Value::Null)
            } else {
                self.created += u64::from(kept.is_none());
                let data = kept.map_or(self.created, |disk| disk.data);
                self.disks.insert(name, Disk { data, spec: spec.clone() });
                ("succeeded", "done".to_owned(), json!({ "data": data, "host": self.host }))
            };
        let id = &change["id"];
        let environment = &change["environment"];
        json!({ "id": id, "environment": environment, "outcome": outcome, "description": description, "outputs": outputs })
    }
}

/// A checkout with its own files and its own default state.
pub(crate) struct Site {
    pub(crate) world: World,
    pub(crate) origin: Origin,
    cloud: Arc<Mutex<Cloud>>,
}

impl Site {
    pub(crate) fn new() -> Self {
        let cloud = Arc::<Mutex<Cloud>>::default();
        let served = cloud.clone();
        Self::with(Origin::new(move |request| served.lock().unwrap().respond(request)), cloud)
    }

    /// A site whose environment `prod` has these disks already.
    pub(crate) fn applied(disks: &[&str]) -> Self {
        let site = Self::new();
        site.declare(disks, "");
        site.expect(0, "apply", "");
        site
    }

    /// Another checkout of the same files.
    pub(crate) fn colleague(&self) -> Self {
        let site = Self::with(self.origin.clone(), self.cloud.clone());
        site.world.write("application.yaml", &self.world.read("application.yaml"));
        site
    }

    fn with(origin: Origin, cloud: Arc<Mutex<Cloud>>) -> Self {
        let world = World::new("");
        world.write("catalogue.yaml", &CATALOGUE.replace("ADDRESS", &origin.address().to_string()));
        Self { world, origin, cloud }
    }

    pub(crate) fn cloud(&self) -> MutexGuard<'_, Cloud> {
        self.cloud.lock().unwrap()
    }

    /// Writes the application file. A disk is its ID with further properties, as in
    /// `db, protected: true`.
    ///
    /// This cloud usually declares no effects, so `unknown-effects` is `warn` unless `rest` sets it.
    pub(crate) fn declare(&self, disks: &[&str], rest: &str) {
        let disks: Vec<String> = disks
            .iter()
            .map(|disk| format!("{{kind: managed-resource, type: disk, id: {disk}}}"))
            .collect();
        let environments =
            if rest.contains("environments:") { "" } else { "environments: [prod]\n" };
        let effects =
            if rest.contains("unknown-effects:") { "" } else { "unknown-effects: warn\n" };
        let text = format!(
            "id: {APPLICATION}\n{environments}resources: [{}]\n{rest}\n{effects}",
            disks.join(",\n  ")
        );
        self.world.write("application.yaml", &text);
    }

    pub(crate) fn edit(&self, file: &str, from: &str, to: &str) {
        let text = self.world.read(file);
        assert!(text.contains(from), "{text}");
        self.world.write(file, &text.replace(from, to));
    }

    /// Runs a command that must end with this code and print this text. Returns all that it has
    /// printed.
    #[track_caller]
    pub(crate) fn expect(&self, code: i32, command: &str, text: &str) -> String {
        let (found, output, errors) = self.world.run(&command.split(' ').collect::<Vec<_>>());
        let printed = output + &errors;
        assert!(
            found == code && printed.contains(text),
            "`{command}` should print `{text}` and end with {code}, not {found}:\n{printed}"
        );
        printed
    }

    /// The data behind each recorded name, as in `prod/db=1`.
    pub(crate) fn names(&self) -> Vec<String> {
        let name = |record: &Value| {
            format!("{}/{}={}", record["environment"], record["id"], record["outputs"]["data"])
        };
        self.world
            .json(&["status"])
            .as_array()
            .unwrap()
            .iter()
            .map(|record| name(record).replace('"', ""))
            .collect()
    }

    /// The data that exists.
    pub(crate) fn data(&self) -> Vec<u64> {
        let mut data: Vec<u64> = self.cloud().disks.values().map(|disk| disk.data).collect();
        data.sort_unstable();
        data
    }

    /// Changes a setting of all disks behind the back of the control plane.
    pub(crate) fn tamper(&self, setting: &str, value: &Value) {
        self.cloud().disks.values_mut().for_each(|disk| disk.spec[setting] = value.clone());
    }
}
