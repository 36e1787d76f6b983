//! A model test for several kinds of resources whose relations are drawn at random, as those of an
//! object-relational mapper.
//!
//! Each kind counts its ids from 1, so a small number is the id of an existing resource of every
//! kind. A child is deleted with its parent, and a request for a parent can take over children.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use counterpart_conform::http::{Options, Plan};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use serde_json::{Value, json};

use crate::support::{
    Received, Reply, all, complaints, document, has_succeeded, item, json_of, listen, object,
    operation, run, writing_operation,
};

const NOUNS: [&str; 4] = ["author", "book", "review", "tag"];
/// The number of existing resources of each kind. A list only shows the first three.
const OLD: i64 = 5;

#[derive(Debug, Clone)]
struct Kind {
    noun: &'static str,
    /// The status of a creation.
    status: u16,
    /// Whether its items are at `/book/{id}`, next to `/books`.
    is_singular: bool,
    /// Whether the first creation responds with the last existing row, which no list shows.
    reuses: bool,
    relation: Option<Relation>,
}

#[derive(Debug, Clone)]
struct Relation {
    /// The index of an earlier kind.
    parent: usize,
    is_required: bool,
    /// The property of the child that has the id of its parent.
    to_parent: String,
    /// The property of the parent that has the ids of its children.
    to_children: Option<String>,
}

fn random_kinds(random: &mut Random) -> Vec<Kind> {
    let mut nouns = NOUNS;
    random.shuffle(&mut nouns);

    let mut kinds = Vec::new();
    for (index, noun) in nouns.into_iter().enumerate().take(3 + random.below(2)) {
        let parent = random.below(index);
        let relation = Relation {
            parent,
            is_required: random.percent(60),
            to_parent: format!("{}{}", nouns[parent], random.one(&["", "_id", "Id"])),
            to_children: random
                .percent(70)
                .then(|| format!("{noun}{}", random.one(&["s", "_set", "Ids"]))),
        };
        kinds.push(Kind {
            noun,
            status: *random.one(&[200, 201, 201]),
            is_singular: random.percent(25),
            reuses: random.percent(30),
            relation: (index > 0).then_some(relation),
        });
    }
    kinds
}

impl Kind {
    fn item_path(&self) -> String {
        format!("/{}{}/{{id}}", self.noun, if self.is_singular { "" } else { "s" })
    }
}

/// The index of each kind below a parent, and the property of the parent for it.
fn children(kinds: &[Kind], parent: usize) -> impl Iterator<Item = (usize, &String)> {
    kinds.iter().enumerate().filter_map(move |(index, kind)| {
        let relation = kind.relation.as_ref().filter(|relation| relation.parent == parent)?;
        Some((index, relation.to_children.as_ref()?))
    })
}

fn paths(kinds: &[Kind]) -> Value {
    let mut paths = json!({});
    for (index, kind) in kinds.iter().enumerate() {
        let mut properties = json!({ "title": { "type": "string", "maxLength": 20 } });
        let mut required = vec!["title"];
        if let Some(relation) = &kind.relation {
            properties[&relation.to_parent] = json!({ "type": "integer" });
            required.extend(relation.is_required.then_some(relation.to_parent.as_str()));
        }
        for (_, name) in children(kinds, index) {
            properties[name] = json!({ "type": "array", "items": { "type": "integer" } });
        }

        let schema = object(&properties, &required);
        paths[format!("/{}s", kind.noun)] =
            json!({ "get": operation(200), "post": writing_operation(kind.status, &schema) });
        paths[kind.item_path()] = item("id", "integer");
        paths[kind.item_path()]["put"] = writing_operation(200, &schema);
    }
    paths
}

#[derive(Debug, Clone, PartialEq)]
struct Row {
    title: String,
    parent: Option<i64>,
}

/// By the index of the kind, and the id.
type Rows = BTreeMap<(usize, i64), Row>;

struct Server {
    kinds: Vec<Kind>,
    rows: Rows,
    last_ids: Vec<i64>,
}

impl Server {
    fn new(kinds: &[Kind]) -> Self {
        let mut rows = Rows::new();
        for (index, kind) in kinds.iter().enumerate() {
            for id in 1..=OLD {
                let parent = kind.relation.as_ref().map(|_| id);
                rows.insert((index, id), Row { title: format!("Old {id}"), parent });
            }
        }
        Self { kinds: kinds.to_vec(), rows, last_ids: vec![OLD; kinds.len()] }
    }

    fn respond(&mut self, request: &Received) -> Option<(u16, Value)> {
        let segments = request.segments();
        let kind = self.kinds.iter().position(|kind| segments[0].starts_with(kind.noun))?;
        let Some(id) = segments.get(1) else {
            return match request.method.as_str() {
                "GET" => Some((200, (1..=3).filter_map(|id| self.show(kind, id)).collect())),
                "POST" => Some(self.write(kind, None, &request.json())),
                _ => None,
            };
        };

        let id = id.parse().ok()?;
        let shown = self.show(kind, id)?;
        match request.method.as_str() {
            "GET" => Some((200, shown)),
            "PUT" => Some(self.write(kind, Some(id), &request.json())),
            "DELETE" => {
                self.delete(kind, id);
                Some((200, json!({})))
            }
            _ => None,
        }
    }

    fn ids_below(&self, kind: usize, parent: i64) -> Vec<i64> {
        let rows =
            self.rows.iter().filter(|((own, _), row)| *own == kind && row.parent == Some(parent));
        rows.map(|((_, id), _)| *id).collect()
    }

    fn show(&self, kind: usize, id: i64) -> Option<Value> {
        let row = self.rows.get(&(kind, id))?;
        let mut body = json!({ "id": id, "title": row.title });
        if let Some(relation) = &self.kinds[kind].relation {
            body[&relation.to_parent] = row.parent.into();
        }
        for (child, name) in children(&self.kinds, kind) {
            body[name] = self.ids_below(child, id).into();
        }
        Some(body)
    }

    /// Like a lenient server, it makes a number of `"1"`, `1.5` and `true`.
    fn find(&self, kind: usize, value: &Value) -> Option<i64> {
        let text = value.to_string().replace("true", "1");
        let id = text.trim_matches('"').split('.').next()?.parse().ok()?;
        self.rows.contains_key(&(kind, id)).then_some(id)
    }

    fn write(&mut self, kind: usize, id: Option<i64>, body: &Value) -> (u16, Value) {
        let Some((row, adopted)) = self.read_request(kind, body) else { return (400, json!({})) };
        let status = if id.is_some() { 200 } else { self.kinds[kind].status };
        if id.is_none() && std::mem::take(&mut self.kinds[kind].reuses) {
            return (status, self.show(kind, OLD).unwrap());
        }

        let id = id.unwrap_or(self.last_ids[kind] + 1);
        self.last_ids[kind] = self.last_ids[kind].max(id);

        self.rows.insert((kind, id), row);
        for child in adopted {
            self.rows.get_mut(&child).unwrap().parent = Some(id);
        }
        (status, self.show(kind, id).unwrap())
    }

    /// The row, and the keys of the children that move to it.
    fn read_request(&self, kind: usize, body: &Value) -> Option<(Row, Vec<(usize, i64)>)> {
        let title = body["title"].as_str().filter(|title| title.chars().count() <= 20)?.to_owned();
        let parent = match &self.kinds[kind].relation {
            Some(relation) if relation.is_required || body.get(&relation.to_parent).is_some() => {
                Some(self.find(relation.parent, &body[&relation.to_parent])?)
            }
            _ => None,
        };

        let mut adopted = Vec::new();
        for (child, name) in children(&self.kinds, kind) {
            let Some(ids) = body.get(name) else { continue };
            for id in ids.as_array()? {
                adopted.push((child, self.find(child, id)?));
            }
        }
        Some((Row { title, parent }, adopted))
    }

    fn delete(&mut self, kind: usize, id: i64) {
        self.rows.remove(&(kind, id));
        for child in 0..self.kinds.len() {
            if self.kinds[child].relation.as_ref().is_some_and(|relation| relation.parent == kind) {
                self.ids_below(child, id).into_iter().for_each(|id| self.delete(child, id));
            }
        }
    }
}

fn check(kinds: &[Kind], seed: u64) {
    let server = Arc::new(Mutex::new(Server::new(kinds)));
    let shared = Arc::clone(&server);
    let url = listen(move |request| {
        let (status, body) = shared.lock().unwrap().respond(request).unwrap_or((404, json!({})));
        Reply::json(status, &body)
    });
    let report = run(&url, &document(&paths(kinds)), &[], Plan::new(Options { seed, ..all() }));

    let context = format!("{kinds:?}, seed {seed}\n{}", complaints(&report));
    assert_eq!(server.lock().unwrap().rows, Server::new(kinds).rows, "{context}");
    assert_eq!(json_of(&report)["changes"], json!([]), "{context}");
    assert_eq!(json_of(&report)["leftovers"], json!([]), "{context}");

    // A run that sends nothing harms nothing either.
    for kind in kinds {
        for method in ["PUT", "DELETE"] {
            assert!(has_succeeded(&report, &format!("{method} {}", kind.item_path())), "{context}");
        }
    }
    // A resource of the run that a deletion has taken with it must not spoil later trials.
    assert!(!complaints(&report).contains("didn't run"), "{context}");
}

#[test]
fn existing_rows_survive_every_set_of_relations() {
    let mut random = Random::new(seed());
    for _ in 0..sample_or_all(2, 60) {
        check(&random_kinds(&mut random), random.number());
    }
}

#[test]
fn a_new_book_may_have_the_same_number_as_its_author() {
    let kind =
        |noun, relation| Kind { noun, status: 200, is_singular: true, reuses: false, relation };
    let to_parent = "author_id".to_owned();
    let relation = Relation { parent: 0, is_required: true, to_parent, to_children: None };
    check(&[kind("author", None), kind("book", Some(relation))], 1);
}

#[test]
fn the_last_row_survives_if_a_creation_responds_with_it() {
    let kind =
        |noun, status| Kind { noun, status, is_singular: false, reuses: true, relation: None };
    check(&[kind("author", 200), kind("book", 201)], 1);
}
