//! A model test like `harm`, for servers that save the body of a request under a key in it, as
//! `repository.save(body)` does in Spring Data.
//!
//! The names of the key, of the paths and of their parameter are random, so only responses can show
//! what identifies a record.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use counterpart_conform::http::{Options, Plan, Report};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use serde_json::{Value, json};

use crate::support::{
    Received, Reply, all, document, has_succeeded, item, json_of, listen, object, operation, run,
    writing_operation,
};

const DAYS: [&str; 5] = ["mon", "tue", "wed", "thu", "fri"];

#[derive(Debug, Clone)]
struct Model {
    key: String,
    collection: String,
    /// The path of the `POST`, if it is not that of the collection.
    action: Option<String>,
    /// `None` if the records have no path of their own.
    parameter: Option<String>,
    values: Values,
    list: List,
    saving: Saving,
    status: u16,
    /// The number of existing records.
    count: usize,
    is_key_required: bool,
    /// Set if responses also have the key as `id`, which requests cannot set.
    shows_id: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Values {
    Numbers,
    /// The schema allows 1 to 500.
    SmallNumbers,
    /// The schema allows any number, but the server only those up to 500.
    HiddenLimit,
    Digits,
    Days,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum List {
    Whole,
    /// Only the two records with the highest keys.
    Page,
    /// Only the two with the lowest keys.
    FirstPage,
    Missing,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Saving {
    Plain,
    /// A record with an unknown key gets the next number instead.
    AssignsKeys,
    /// A request is refused if a record has its `name`.
    RefusesKnownNames,
}

impl Model {
    fn students() -> Self {
        Self {
            key: "rollNo".to_owned(),
            collection: "students".to_owned(),
            action: None,
            parameter: Some("id".to_owned()),
            values: Values::Numbers,
            list: List::Whole,
            saving: Saving::Plain,
            status: 200,
            count: 3,
            is_key_required: false,
            shows_id: false,
        }
    }

    fn random(random: &mut Random) -> Self {
        use Values::{Days, Digits, HiddenLimit, Numbers, SmallNumbers};
        let values = *random.one(&[Numbers, Numbers, SmallNumbers, HiddenLimit, Digits, Days]);
        let parameter = random.percent(70).then(|| word(random));
        let action = random.percent(25).then(|| word(random));

        // Without a list, only a path shows the records. A page of days does not suggest the others.
        let can_look_up = parameter.is_some() && action.is_none() && values != Days;
        let list = match random.below(4) {
            0 if can_look_up => List::Missing,
            1 if values != Days => *random.one(&[List::Page, List::FirstPage]),
            _ => List::Whole,
        };
        let savings = [Saving::Plain, Saving::RefusesKnownNames, Saving::AssignsKeys];
        Self {
            key: word(random) + random.one_of(&["", "", "No", "Id"]),
            collection: word(random),
            action,
            parameter,
            values,
            list,
            saving: *random.one(&savings[..if values == Numbers { 3 } else { 2 }]),
            status: *random.one(&[200, 201]),
            count: if values == Days { 2 } else { *random.one(&[1, 3, 9]) },
            is_key_required: random.percent(50),
            shows_id: random.percent(25),
        }
    }

    fn creation(&self) -> String {
        format!("/{}", self.action.as_ref().unwrap_or(&self.collection))
    }

    fn document(&self) -> String {
        let key = match self.values {
            Values::Numbers | Values::HiddenLimit => json!({ "type": "integer" }),
            Values::SmallNumbers => json!({ "type": "integer", "minimum": 1, "maximum": 500 }),
            Values::Digits => json!({ "type": "string", "examples": ["1"] }),
            Values::Days => json!({ "type": "string", "enum": DAYS }),
        };
        let ty = key["type"].as_str().unwrap();
        let properties = json!({ &self.key: key, "name": { "type": "string" } });
        let required = ["name", &self.key];
        let record = object(&properties, &required[..if self.is_key_required { 2 } else { 0 }]);

        let mut paths = json!({});
        if self.list != List::Missing {
            paths[format!("/{}", self.collection)]["get"] = operation(200);
        }
        paths[self.creation()]["post"] = writing_operation(self.status, &record);
        if let Some(parameter) = &self.parameter {
            let mut path = item(parameter, ty);
            path["put"] = writing_operation(200, &record);
            paths[format!("/{}/{{{parameter}}}", self.collection)] = path;
        }
        document(&paths)
    }
}

fn word(random: &mut Random) -> String {
    (0..7).map(|_| char::from(*random.one(b"bcdfghklmnprtvwz"))).collect()
}

struct Server {
    model: Model,
    /// The names of the records by their keys. A day is its number, from 1.
    records: BTreeMap<i64, Value>,
    last_key: i64,
}

impl Server {
    fn new(model: Model) -> Self {
        let records = (1..).map(|key| (key, json!(format!("Ann {key}")))).take(model.count);
        Self { model, records: records.collect(), last_key: 100 }
    }

    /// Converts values as Jackson does.
    fn key_in(&self, value: &Value) -> Option<i64> {
        let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        let key = match self.model.values {
            Values::Days => (1..).zip(DAYS).find(|(_, day)| *day == text)?.0,
            _ if text == "true" => 1,
            _ => text.trim().split('.').next()?.parse().ok()?,
        };
        let is_limited = matches!(self.model.values, Values::SmallNumbers | Values::HiddenLimit);
        (!is_limited || (1..=500).contains(&key)).then_some(key)
    }

    fn record(&self, key: i64) -> Value {
        let shown = match self.model.values {
            Values::Days => json!(DAYS[usize::try_from(key - 1).unwrap()]),
            Values::Digits => json!(key.to_string()),
            _ => json!(key),
        };
        let mut record = json!({ &self.model.key: shown, "name": self.records[&key], "year": 1 });
        if self.model.shows_id {
            record["id"] = shown;
        }
        record
    }

    fn save(&mut self, body: &Value, status: u16) -> Reply {
        let mut key = self.key_in(&body[&self.model.key]);
        let is_known = key.is_some_and(|key| self.records.contains_key(&key));
        if self.model.saving == Saving::AssignsKeys && !is_known {
            self.last_key += 1;
            key = Some(self.last_key);
        }
        let Some(key) = key else { return Reply::json(400, &json!({})) };

        let name = &body["name"];
        let is_taken = name.is_string() && self.records.values().any(|known| known == name);
        if self.model.saving == Saving::RefusesKnownNames && is_taken {
            return Reply::json(409, &json!({}));
        }
        self.records.insert(key, name.clone());
        Reply::json(status, &self.record(key))
    }

    fn respond(&mut self, request: &Received) -> Reply {
        let segments = request.segments();
        let key = segments.get(1).and_then(|id| self.key_in(&json!(id)));
        let key = key.filter(|key| self.records.contains_key(key));
        let is_list = segments == [&self.model.collection];
        let records = self.records.keys().map(|key| self.record(*key));

        match (request.method.as_str(), key) {
            ("POST", _) if request.target == self.model.creation() => {
                self.save(&request.json(), self.model.status)
            }
            ("GET", _) if is_list && self.model.list == List::Page => {
                Reply::json(200, &json!({ "content": records.rev().take(2).collect::<Value>() }))
            }
            ("GET", _) if is_list && self.model.list == List::FirstPage => {
                Reply::json(200, &json!({ "content": records.take(2).collect::<Value>() }))
            }
            ("GET", _) if is_list => Reply::json(200, &records.collect()),
            ("GET", Some(key)) => Reply::json(200, &self.record(key)),
            ("PUT", Some(_)) => self.save(&request.json(), 200),
            ("DELETE", Some(key)) => Reply::json(200, &json!(self.records.remove(&key))),
            _ => Reply::json(404, &json!({})),
        }
    }
}

/// Returns the report, and the number of records that the run has left.
fn check(model: &Model, seed: u64) -> (Report, usize) {
    let server = Arc::new(Mutex::new(Server::new(model.clone())));
    let before = server.lock().unwrap().records.clone();
    let shared = Arc::clone(&server);
    let harm = Arc::new(Mutex::new(None));
    let first_harm = Arc::clone(&harm);
    let url = listen(move |request| {
        let mut server = shared.lock().unwrap();
        let reply = server.respond(request);
        if before.iter().any(|(key, name)| server.records.get(key) != Some(name)) {
            let line = format!("{} {} {}", request.method, request.target, request.json());
            first_harm.lock().unwrap().get_or_insert(line);
        }
        reply
    });

    let plan = Plan::new(Options { seed, requests: 100, ..all() });
    let report = run(&url, &model.document(), &[], plan);
    let context = format!("{model:?}, seed {seed}");
    assert_eq!(*harm.lock().unwrap(), None, "{context}");

    // A run that sends nothing harms nothing either. But if the name of the key suggests a
    // reference, or a small number cannot be looked up, it only makes up large numbers.
    let has_lookup = model.parameter.is_some() && model.action.is_none();
    let is_page = matches!(model.list, List::Page | List::FirstPage);
    let needs_large = model.key.ends_with("Id") || (is_page && !has_lookup);
    let lacks_values = model.values != Values::Numbers && needs_large;
    let has_created = has_succeeded(&report, &format!("POST {}", model.creation()));
    assert!(has_created || lacks_values, "{context}");
    let left = server.lock().unwrap().records.len() - model.count;
    (report, left)
}

#[test]
fn students_survive_if_the_path_does_not_name_their_key() {
    for list in [List::Whole, List::Page, List::Missing] {
        let (report, left) = check(&Model { list, ..Model::students() }, 1);
        assert!(has_succeeded(&report, "PUT /students/{id}"), "{list:?}");
        assert!(has_succeeded(&report, "DELETE /students/{id}"), "{list:?}");
        assert_eq!((left, &json_of(&report)["changes"]), (0, &json!([])), "{list:?}");
    }
}

#[test]
fn a_repeated_request_does_not_show_that_a_key_is_harmless() {
    for saving in [Saving::AssignsKeys, Saving::RefusesKnownNames] {
        for parameter in [None, Some("id".to_owned())] {
            check(&Model { saving, parameter, is_key_required: true, ..Model::students() }, 1);
        }
    }
}

#[test]
fn a_key_is_not_taken_for_a_reference_that_the_operation_needs() {
    let model = Model {
        key: "rollId".to_owned(),
        action: Some("enrol".to_owned()),
        values: Values::HiddenLimit,
        ..Model::students()
    };
    check(&model, 1);
}

#[test]
fn a_small_number_that_another_page_may_have_is_withheld() {
    let paged = Model { list: List::Page, count: 9, is_key_required: true, ..Model::students() };
    for values in [Values::SmallNumbers, Values::HiddenLimit] {
        check(&Model { values, parameter: None, ..paged.clone() }, 1);
        check(&Model { values, action: Some("enrol".to_owned()), ..paged.clone() }, 1);
    }
}

#[test]
fn a_small_key_stays_above_the_records_of_other_pages() {
    let paged = Model { count: 60, status: 201, is_key_required: true, ..Model::students() };
    for list in [List::Page, List::FirstPage] {
        for shows_id in [false, true] {
            let model = Model { list, shows_id, values: Values::SmallNumbers, ..paged.clone() };
            check(&model, 1);
        }
    }
}

#[test]
fn a_put_that_responds_with_another_record_does_not_clear_the_key() {
    let paged = Model { list: List::FirstPage, count: 9, shows_id: true, ..Model::students() };
    let model = Model { values: Values::Digits, status: 201, is_key_required: true, ..paged };
    check(&model, 8_193_256_978_372_593_599);
}

#[test]
fn records_without_a_path_are_listed_by_their_key() {
    let mut days = BTreeSet::from([0, 1, 2, 3, 4]);
    let url = listen(move |request| match request.json()["weekday"].as_i64() {
        _ if request.method == "GET" => {
            Reply::json(200, &days.iter().map(|day| json!({ "weekday": day })).collect())
        }
        Some(day @ 0..7) => {
            days.insert(day);
            Reply::json(201, &json!({ "weekday": day }))
        }
        _ => Reply::json(400, &json!({})),
    });

    let weekday = json!({ "type": "integer", "minimum": 0, "maximum": 6 });
    let hours = object(&json!({ "weekday": weekday }), &["weekday"]);
    let paths =
        json!({ "/hours": { "get": operation(200), "post": writing_operation(201, &hours) } });
    let report = json_of(&run(&url, &document(&paths), &[], Plan::new(all())));
    let leftovers = report["leftovers"].as_array().unwrap().iter();
    let names: BTreeSet<&str> = leftovers.map(|one| one["resource"].as_str().unwrap()).collect();
    let expected = ["a resource where `weekday` is 5", "a resource where `weekday` is 6"];
    assert_eq!(names, BTreeSet::from(expected));
    assert_eq!(report["leftovers"].as_array().unwrap().len(), 2);
}

#[test]
fn naming_one_key_does_not_spare_the_others_that_a_put_creates() {
    let flags = Arc::new(Mutex::new(BTreeSet::from(["beta".to_owned()])));
    let shared = Arc::clone(&flags);
    let url = listen(move |request| {
        let mut flags = shared.lock().unwrap();
        let ["flags", key] = request.segments()[..] else { return Reply::json(404, &json!({})) };
        let exists = match request.method.as_str() {
            "PUT" => {
                flags.insert(key.to_owned());
                true
            }
            "DELETE" => flags.remove(key),
            _ => flags.contains(key),
        };
        Reply::json(if exists { 200 } else { 404 }, &json!({}))
    });

    let mut flag = item("key", "string");
    flag["put"] = writing_operation(200, &object(&json!({ "on": { "type": "boolean" } }), &[]));
    let values = vec![("key".to_owned(), "beta".to_owned())];
    let plan = Plan::new(Options { values, ..all() });
    let report = run(&url, &document(&json!({ "/flags/{key}": flag })), &[], plan);
    assert!(has_succeeded(&report, "PUT /flags/{key}"));
    assert!(flags.lock().unwrap().iter().all(|key| key == "beta"), "{flags:?}");
}

#[test]
fn existing_records_survive_whatever_their_key_is_called() {
    let mut random = Random::new(seed());
    for _ in 0..sample_or_all(10, 300) {
        check(&Model::random(&mut random), random.number());
    }
}

#[test]
fn a_key_of_two_numbers_is_not_sent() {
    let seats =
        [(1, 1), (1, 2), (2, 1), (2, 2)].map(|(row, seat)| json!({ "row": row, "seat": seat }));
    let list = json!(seats);
    let (sender, bodies) = std::sync::mpsc::channel();
    let url = listen(move |request| {
        sender.send(request.json()).unwrap();
        Reply::json(200, &list)
    });

    let number = json!({ "type": "integer" });
    let seat = object(&json!({ "row": number, "seat": number }), &["row", "seat"]);
    let paths =
        json!({ "/seats": { "get": operation(200), "post": writing_operation(200, &seat) } });
    let report = run(&url, &document(&paths), &[], Plan::new(all()));
    assert!(has_succeeded(&report, "POST /seats"));
    assert_eq!(bodies.try_iter().find(|body| seats.contains(body)), None);
}
