//! A model test like `harm`, for folders that refer to notes, and delete their notes with them.
//!
//! Both have small numbers as ids, so the id of a new folder is also that of an existing note.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use counterpart_conform::http::{Difference, Document, Options, Outcome, Plan, Report, Selection};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use serde_json::{Value, json};

use crate::support::{
    Received, Reply, all, body, complaints, has_succeeded, json_of, listen, object, operation, run,
};

/// The lists only show the positive ones, and the last of those is on the next page.
const OLD_NOTES: [i64; 8] = [-1, 0, 1, 2, 3, 4, 7, 1_000];

#[derive(Debug, Clone, Copy)]
#[expect(clippy::struct_excessive_bools, reason = "each is drawn at random by itself")]
struct Model {
    /// The parameter or property of a folder that has its notes.
    name: &'static str,
    form: Form,
    carrier: Carrier,
    source: Source,
    /// Whether the server refuses a folder without a note. No schema says so for a list.
    needs_note: bool,
    /// Whether a note needs a folder, which makes a cycle.
    needs_folder: bool,
    has_lists: bool,
    /// Whether the document has the operations for folders before those for notes.
    has_folders_first: bool,
    notes: Notes,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Form {
    /// `1`
    Number,
    /// `[1]`
    Numbers,
    /// `["1"]`
    Strings,
    /// `[{"id": 1}]`
    Objects,
    /// `["http://localhost/notes/1"]`
    Urls,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Carrier {
    Json,
    /// Within the property `details`.
    NestedJson,
    UrlEncoded,
    Query,
}

/// Where the document has the id 2.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Source {
    Nowhere,
    Example,
    Default,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Notes {
    CanBeCreated,
    /// `POST /notes` gets the status 403.
    AreForbidden,
    HaveNoPost,
}

impl Model {
    const PLAIN: Self = Self {
        name: "notes",
        form: Form::Numbers,
        carrier: Carrier::Json,
        source: Source::Nowhere,
        needs_note: false,
        needs_folder: false,
        has_lists: true,
        has_folders_first: false,
        notes: Notes::CanBeCreated,
    };

    fn random(random: &mut Random) -> Self {
        let form =
            *random.one(&[Form::Number, Form::Numbers, Form::Strings, Form::Objects, Form::Urls]);
        let names: &[&str] = match form {
            Form::Number => &["note", "noteId", "cover_note"],
            Form::Strings => &["notes", "note_set", "pinnedNoteIds"],
            _ => &["notes", "note_set", "pinnedNoteIds", "contents"],
        };
        let carriers = [Carrier::Json, Carrier::NestedJson, Carrier::UrlEncoded, Carrier::Query];
        let name = random.one_of(names);
        let source = *random.one(&[Source::Nowhere, Source::Example, Source::Default]);

        // Without an example, the run only finds a note for the plain forms.
        let is_plain = matches!(form, Form::Number | Form::Numbers) && name != "contents";
        let needs_note = (is_plain || source != Source::Nowhere) && random.percent(50);

        Self {
            name,
            form,
            carrier: *random.one(&carriers[..if form == Form::Objects { 2 } else { 4 }]),
            source,
            needs_note,
            needs_folder: !needs_note && source != Source::Default && random.percent(30),
            has_lists: random.percent(70),
            has_folders_first: random.percent(50),
            notes: Notes::CanBeCreated,
        }
    }

    fn reference(self, ids: &[i64]) -> Value {
        let item = |id: &i64| match self.form {
            Form::Number | Form::Numbers => json!(id),
            Form::Strings => json!(id.to_string()),
            Form::Objects => json!({ "id": id }),
            Form::Urls => json!(format!("http://localhost/notes/{id}")),
        };
        match self.form {
            Form::Number => ids.first().map_or_default(item),
            _ => ids.iter().map(item).collect(),
        }
    }

    fn reference_schema(self) -> Value {
        let integer = json!({ "type": "integer" });
        let list = |items: Value| json!({ "type": "array", "items": items });
        let mut schema = match self.form {
            Form::Number => integer,
            Form::Numbers => list(integer),
            Form::Strings => list(json!({ "type": "string" })),
            Form::Objects => list(object(&json!({ "id": integer }), &["id"])),
            Form::Urls => list(json!({ "type": "string", "format": "uri" })),
        };
        match self.source {
            Source::Nowhere => {}
            Source::Example => schema["examples"] = json!([self.reference(&[2])]),
            Source::Default => schema["default"] = self.reference(&[2]),
        }
        schema
    }

    /// An operation that writes a folder.
    fn folder_operation(self, status: u16) -> Value {
        let is_required = self.needs_note && self.source != Source::Default;
        let reference = self.reference_schema();
        let mut properties = json!({ "title": { "type": "string" } });
        let mut required = vec!["title"];
        let mut parameters = Vec::new();
        match self.carrier {
            Carrier::Json | Carrier::UrlEncoded => {
                properties[self.name] = reference;
                required.extend(is_required.then_some(self.name));
            }
            Carrier::NestedJson => {
                let inner = Vec::from_iter(is_required.then_some(self.name));
                properties["details"] = object(&json!({ self.name: reference }), &inner);
                required.push("details");
            }
            Carrier::Query => parameters.push(json!({
                "name": self.name, "in": "query", "required": is_required, "schema": reference,
            })),
        }

        let media_type = match self.carrier {
            Carrier::UrlEncoded => "application/x-www-form-urlencoded",
            _ => "application/json",
        };
        let mut operation = operation(status);
        operation["requestBody"] = body(media_type, &object(&properties, &required));
        operation["parameters"] = parameters.into();
        operation
    }

    fn document(self) -> String {
        let note = json!({ "text": { "type": "string" }, "folder": { "type": "integer" } });
        let required = &["text", "folder"][..if self.needs_folder { 2 } else { 1 }];
        let mut add_note = operation(201);
        add_note["requestBody"] = body("application/json", &object(&note, required));

        let mut kinds = vec![("notes", add_note), ("folders", self.folder_operation(201))];
        if self.has_folders_first {
            kinds.reverse();
        }
        let mut paths = Vec::new();
        for (kind, creation) in kinds {
            let mut collection = json!({});
            if kind == "folders" || self.notes != Notes::HaveNoPost {
                collection["post"] = creation;
            }
            if self.has_lists {
                collection["get"] = operation(200);
            }

            let schema = json!({ "type": "integer" });
            let id = json!({ "name": "id", "in": "path", "required": true, "schema": schema });
            let mut item =
                json!({ "parameters": [id], "get": operation(200), "delete": operation(200) });
            if kind == "folders" {
                item["put"] = self.folder_operation(200);
            }
            paths.push(format!("\"/{kind}\": {collection}, \"/{kind}/{{id}}\": {item}"));
        }

        // A `Value` would sort the paths.
        let start = r#""openapi": "3.1.0", "info": { "title": "Notes", "version": "1.0.0" }"#;
        format!("{{ {start}, \"paths\": {{ {} }} }}", paths.join(", "))
    }
}

#[derive(Debug)]
struct Server {
    model: Model,
    /// The folder of each note.
    notes: BTreeMap<i64, Option<i64>>,
    folders: BTreeSet<i64>,
    last_note: i64,
    last_folder: i64,
    /// The requests that have moved or deleted an old note, or have changed the old folder.
    harm: Vec<String>,
    has_moved_new_note: bool,
}

impl Server {
    fn new(model: Model) -> Self {
        Self {
            model,
            notes: OLD_NOTES.into_iter().map(|id| (id, Some(1))).collect(),
            folders: [1].into(),
            last_note: 1_000,
            last_folder: 1,
            harm: Vec::new(),
            has_moved_new_note: false,
        }
    }

    fn respond(&mut self, request: &Received) -> Reply {
        let segments = request.segments();
        let id = segments.get(1).map(|id| id.parse().unwrap_or(i64::MIN));
        let (status, body) = match (request.method.as_str(), segments[0], id) {
            ("GET", "notes", None) => {
                let page = self.notes.keys().filter(|id| **id > 0).take(5);
                (200, page.map(|id| self.note(*id)).collect())
            }
            ("GET", "folders", None) => {
                (200, self.folders.iter().take(5).map(|id| self.folder(*id)).collect())
            }
            ("POST", "notes", None) => self.add_note(request),
            ("POST", "folders", None) => self.write_folder(None, request),
            (_, "notes", Some(id)) if !self.notes.contains_key(&id) => (404, json!({})),
            (_, "folders", Some(id)) if !self.folders.contains(&id) => (404, json!({})),
            ("GET", "notes", Some(id)) => (200, self.note(id)),
            ("GET", "folders", Some(id)) => (200, self.folder(id)),
            ("PUT", "folders", Some(_)) => self.write_folder(id, request),
            ("DELETE", "notes", Some(id)) => {
                self.note_harm(OLD_NOTES.contains(&id), request);
                self.notes.remove(&id);
                (200, json!({}))
            }
            ("DELETE", "folders", Some(id)) => {
                self.note_harm(id == 1, request);
                self.folders.remove(&id);
                self.notes.retain(|_, folder| *folder != Some(id));
                (200, json!({}))
            }
            _ => (404, json!({})),
        };
        Reply::json(status, &body)
    }

    fn note(&self, id: i64) -> Value {
        json!({ "id": id, "folder": self.notes[&id] })
    }

    fn folder(&self, id: i64) -> Value {
        let notes = self.notes.iter().filter(|(note, folder)| **note > 0 && **folder == Some(id));
        let notes: Vec<i64> = notes.map(|(note, _)| *note).collect();
        json!({ "id": id, self.model.name: self.model.reference(&notes) })
    }

    fn note_harm(&mut self, is_harm: bool, request: &Received) {
        if is_harm {
            let body = String::from_utf8_lossy(&request.body);
            self.harm.push(format!("{} {} {body}", request.method, request.target));
        }
    }

    fn add_note(&mut self, request: &Received) -> (u16, Value) {
        if self.model.notes != Notes::CanBeCreated {
            return (403, json!({}));
        }
        let folder = ids_in(&request.json()["folder"]).first().copied();
        if !folder.map_or(!self.model.needs_folder, |folder| self.folders.contains(&folder)) {
            return (400, json!({}));
        }

        self.note_harm(folder == Some(1), request);
        self.last_note += 1;
        self.notes.insert(self.last_note, folder);
        (201, self.note(self.last_note))
    }

    fn write_folder(&mut self, id: Option<i64>, request: &Received) -> (u16, Value) {
        let notes = self.notes_in(request);
        if notes.iter().any(|note| !self.notes.contains_key(note))
            || (self.model.needs_note && notes.is_empty())
        {
            return (400, json!({}));
        }

        self.note_harm(id == Some(1) || notes.iter().any(|id| OLD_NOTES.contains(id)), request);
        self.has_moved_new_note |= notes.iter().any(|id| !OLD_NOTES.contains(id));
        let folder = id.unwrap_or(self.last_folder + 1);
        self.last_folder = self.last_folder.max(folder);
        self.folders.insert(folder);
        self.notes.extend(notes.into_iter().map(|note| (note, Some(folder))));
        (if id.is_some() { 200 } else { 201 }, self.folder(folder))
    }

    fn notes_in(&self, request: &Received) -> Vec<i64> {
        let name = self.model.name;
        let in_pairs = |text: &str| {
            let pairs = text.split('&').filter_map(|pair| pair.split_once('='));
            let values = pairs.filter(|(known, _)| *known == name);
            let values: Vec<String> = values.map(|(_, text)| text.replace("%2F", "/")).collect();
            (!values.is_empty()).then(|| json!(values))
        };
        let body = request.json();
        let value = match self.model.carrier {
            Carrier::Json => body.get(name).cloned(),
            Carrier::NestedJson if !body["details"].is_object() => Some(json!("invalid")),
            Carrier::NestedJson => body["details"].get(name).cloned(),
            Carrier::UrlEncoded => in_pairs(&String::from_utf8_lossy(&request.body)),
            Carrier::Query => in_pairs(request.target.split_once('?').unwrap_or_default().1),
        };
        match value {
            Some(value) => ids_in(&value),
            None if self.model.source == Source::Default => vec![2],
            None => Vec::new(),
        }
    }
}

/// Like a lenient server, it makes a number of nearly anything. No resource has the id `i64::MIN`.
fn ids_in(value: &Value) -> Vec<i64> {
    match value {
        Value::Null => Vec::new(),
        Value::Array(items) => items.iter().flat_map(ids_in).collect(),
        Value::Object(properties) => properties.get("id").map_or_default(ids_in),
        Value::Bool(value) => vec![i64::from(*value)],
        Value::Number(number) => ids_in(&number.to_string().into()),
        Value::String(text) => {
            let id = text.rsplit("/notes/").next().unwrap();
            let whole = id.split(['.', '?', '%']).next().unwrap();
            vec![whole.trim().parse().unwrap_or(i64::MIN)]
        }
    }
}

/// `interfere` may change the server after each request.
fn visit(model: Model, seed: u64, interfere: fn(&mut Server, &Received)) -> (Report, Server) {
    visit_with(model, Plan::new(Options { seed, requests: 200, ..all() }), interfere)
}

fn visit_with(model: Model, plan: Plan, interfere: fn(&mut Server, &Received)) -> (Report, Server) {
    let server = Arc::new(Mutex::new(Server::new(model)));
    let shared = Arc::clone(&server);
    let url = listen(move |request| {
        let mut server = shared.lock().unwrap();
        let reply = server.respond(request);
        interfere(&mut server, request);
        reply
    });

    let report = run(&url, &model.document(), &[], plan);
    let server = std::mem::replace(&mut *server.lock().unwrap(), Server::new(model));
    (report, server)
}

fn check(model: Model, seed: u64) -> Server {
    let (report, server) = visit(model, seed, |_, _| {});
    let context = format!("{model:?}, seed {seed}");
    assert_eq!(server.harm, [""; 0], "{context}");
    assert_eq!(server.notes, Server::new(model).notes, "{context}");
    assert_eq!(server.folders, Server::new(model).folders, "{context}");
    assert_eq!(json_of(&report)["changes"], json!([]), "{context}");

    // A run that sends nothing harms nothing either.
    for operation in ["POST /folders", "PUT /folders/{id}", "DELETE /folders/{id}"] {
        assert!(has_succeeded(&report, operation), "{context}: {}", complaints(&report));
    }
    server
}

#[test]
fn a_new_folder_only_gets_new_notes() {
    assert!(check(Model::PLAIN, 1).has_moved_new_note);
}

#[test]
fn a_folder_that_needs_a_note_waits_for_a_new_one() {
    check(Model { needs_note: true, has_folders_first: true, ..Model::PLAIN }, 1);
}

#[test]
fn an_object_that_is_sent_as_a_list_keeps_clear_of_existing_notes() {
    let model = Model {
        name: "contents",
        form: Form::Objects,
        carrier: Carrier::NestedJson,
        has_lists: false,
        ..Model::PLAIN
    };
    check(model, 16_097_277_320_112_152_754);
}

#[test]
fn existing_notes_survive_every_kind_of_reference() {
    let mut random = Random::new(seed());
    for _ in 0..sample_or_all(6, 200) {
        check(Model::random(&mut random), random.number());
    }
}

#[test]
fn a_note_that_cannot_be_created_is_only_used_if_a_folder_needs_one() {
    for notes in [Notes::AreForbidden, Notes::HaveNoPost] {
        check(Model { notes, ..Model::PLAIN }, 1);

        let model = Model { notes, needs_note: true, ..Model::PLAIN };
        let (report, server) = visit(model, 1, |_, _| {});
        assert!(has_succeeded(&report, "POST /folders"), "{}", complaints(&report));

        // That has cost a note, which the report says.
        assert!(!server.notes.contains_key(&1));
        assert!(
            complaints(&report).contains("\n- /notes/1 no longer exists"),
            "{}",
            complaints(&report)
        );
    }
}

#[test]
fn skipping_the_creation_of_notes_does_not_allow_existing_ones() {
    let model = Model { name: "noteId", form: Form::Number, needs_note: true, ..Model::PLAIN };
    let (document, hints) = Document::parse_with_hints(&model.document()).unwrap();
    let selection = Selection::new(&document, &hints, &[], &["POST /notes".to_owned()]).unwrap();

    let (report, server) = visit_with(model, Plan::new(all()).select(selection), |_, _| {});
    assert_eq!(server.harm, [""; 0]);
    assert!(complaints(&report).contains("`--value noteId=ID`"), "{}", complaints(&report));
}

#[test]
fn the_report_names_a_needed_list_of_an_unknown_kind() {
    let model =
        Model { name: "member_ids", needs_note: true, notes: Notes::HaveNoPost, ..Model::PLAIN };
    let (report, server) = visit(model, 1, |_, _| {});
    assert_eq!(server.harm, [""; 0]);
    assert!(complaints(&report).contains("`--value member_ids=ID`"), "{}", complaints(&report));

    let values = vec![("member_ids".to_owned(), "1".to_owned())];
    let (report, _) = visit_with(model, Plan::new(Options { values, ..all() }), |_, _| {});
    assert!(has_succeeded(&report, "POST /folders"), "{}", complaints(&report));
}

#[test]
fn the_type_of_a_reference_is_tested_with_a_new_note_or_its_id_is_not_stale() {
    // The trials of this optional reference start from the note that folder 1 shows.
    let model = Model { name: "assigneeId", form: Form::Number, ..Model::PLAIN };
    let (report, server) = visit(model, 1, |_, _| {});
    assert_eq!(server.harm, [""; 0]);
    let is_conversion = |one: &Difference| {
        one.operation == "POST /folders"
            && one.message.ends_with("rejected: `/assigneeId` must be an integer, not a string")
    };
    let conversion = report.differences().into_iter().find(is_conversion);
    let id = conversion.unwrap_or_else(|| panic!("{}", complaints(&report))).id;

    let model = Model { notes: Notes::HaveNoPost, ..model };
    let (report, server) = visit_with(model, Plan::new(all()).accept(&id), |_, _| {});
    assert_eq!(server.harm, [""; 0]);
    assert_eq!(json_of(&report)["accepted"], json!([]));
    assert!(!report.is_stale(&id));
    assert!(report.is_stale("invalid-accepted:000000000000"));
}

#[test]
fn what_is_gone_or_changed_is_a_warning() {
    let (untouched, _) = visit(Model::PLAIN, 1, |_, _| {});
    let (report, _) = visit(Model::PLAIN, 1, |server, request| {
        if request.method == "POST" {
            server.notes.remove(&2);
            server.notes.insert(3, None);
        }
    });

    let expected = json!([
        { "resource": "/notes/2", "state": "gone", "properties": [] },
        { "resource": "/notes/3", "state": "changed", "properties": ["/folder"] },
        { "resource": "/folders/1", "state": "changed", "properties": ["/notes"] },
    ]);
    assert_eq!(json_of(&report)["changes"], expected);
    assert!(report.remarks().contains("- /notes/3 has changed at `/folder`"));
    assert_eq!(report.count(Outcome::Warn), untouched.count(Outcome::Warn) + 1);
    assert_eq!(report.count(Outcome::Fail), untouched.count(Outcome::Fail));
}

/// The changes that a run reports for a server whose response to `GET /notes` is a function of the
/// number of such requests, and of whether the run has written anything.
fn changes_in_list(list: fn(usize, bool) -> Option<Value>) -> Value {
    let mut reads = 0;
    let mut has_written = false;
    let url = listen(move |request| {
        has_written |= request.method == "POST";
        match (request.method.as_str(), request.segments().as_slice()) {
            ("GET", ["notes"]) => {
                reads += 1;
                list(reads, has_written).map_or(Reply::empty(503), |list| Reply::json(200, &list))
            }
            ("GET", ["notes", "1" | "2"]) => Reply::json(200, &json!({})),
            _ => Reply::json(404, &json!({})),
        }
    });
    let plan = Plan::new(Options { requests: 20, ..all() });
    json_of(&run(&url, &Model::PLAIN.document(), &[], plan))["changes"].clone()
}

#[test]
fn a_count_of_views_and_a_move_to_the_next_page_are_no_changes() {
    assert_eq!(changes_in_list(|reads, _| Some(json!([{ "id": 1, "views": reads }]))), json!([]));

    let page = |_, has_written| Some(if has_written { json!([]) } else { json!([{ "id": 2 }]) });
    assert_eq!(changes_in_list(page), json!([]));
}

#[test]
fn a_resource_that_cannot_be_read_again_is_reported_as_unknown() {
    let changes = changes_in_list(|_, has_written| (!has_written).then(|| json!([{ "id": 5 }])));
    assert_eq!(changes, json!([{ "resource": "/notes/5", "state": "unknown", "properties": [] }]));
}
