//! A model test: an operation that can change or remove a whole collection leaves its existing
//! items as they were, and the report counts the new ones.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use counterpart_conform::http::{Options, Plan, Report};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use serde_json::{Value, json};

use crate::support::{
    Received, Reply, all, body, document, has_succeeded, item, json_of, listen, object, operation,
    run,
};

/// An API for movies, with one operation on the whole collection.
#[derive(Debug, Clone, Copy)]
struct Model {
    method: &'static str,
    path: &'static str,
    /// The name of that operation's query parameter, or with `X-` that of a header field.
    filter: Option<&'static str>,
    result: Outcome,
    /// Whether the document repeats the schema of a movie instead of referring to it.
    is_inline: bool,
    addition: Option<Addition>,
    order: Order,
}

/// An operation that adds movies, and does not respond with one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Addition {
    /// `POST /movies/batch` responds with 200 and a list.
    Batch,
    /// `PATCH /movies/{id}/settings` adds an unknown movie, and responds with 202.
    Settings,
}

/// The items that the list shows without a `limit`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Order {
    All,
    OldestThree,
    NewestThree,
}

/// The response of the operation on the collection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Movie,
    List,
    Envelope,
    Count,
    /// An envelope without a schema for its content, which `GET` declares too.
    Untyped,
    Nothing,
}

impl Model {
    /// Like `PUT /pet` of the Petstore.
    const SINGLE: Self = Self {
        method: "PUT",
        path: "/movies",
        filter: None,
        result: Outcome::Movie,
        is_inline: false,
        addition: None,
        order: Order::All,
    };

    fn random(random: &mut Random) -> Self {
        let (method, path) = *random.one(&[
            ("PUT", "/movies"),
            ("PATCH", "/movies"),
            ("DELETE", "/movies"),
            ("POST", "/movies/update"),
            ("POST", "/movies/delete"),
        ]);
        let filters = [None, Some("fromYear"), Some("where.id.eq"), Some("id"), Some("untilId")];
        Self {
            method,
            path,
            filter: *random.one(&filters),
            result: *random.one(&[
                Outcome::Movie,
                Outcome::List,
                Outcome::Envelope,
                Outcome::Count,
                Outcome::Nothing,
            ]),
            is_inline: random.percent(30),
            addition: *random.one(&[None, Some(Addition::Batch), Some(Addition::Settings)]),
            order: *random.one(&[Order::All, Order::OldestThree, Order::NewestThree]),
        }
    }

    /// Whether the server takes the id in the body for that of the movie to change.
    fn selects_by_body(self) -> bool {
        self.filter.is_none() && self.result == Outcome::Movie
    }

    fn document(self) -> String {
        let integer = json!({ "type": "integer" });
        let schema = object(&json!({ "id": integer, "title": { "type": "string" } }), &["title"]);
        let reference = json!({ "$ref": "#/components/schemas/Movie" });
        let movie = if self.is_inline { &schema } else { &reference };
        let movies = json!({ "type": "array", "items": movie });
        let untyped = object(&json!({ "code": integer, "data": {} }), &[]);
        let responding = |status: u16, schema: &Value| {
            let mut operation = operation(status);
            operation["responses"][status.to_string()]["content"] =
                json!({ "application/json": { "schema": schema } });
            operation
        };

        let mut bulk = match self.result {
            Outcome::Movie => responding(200, movie),
            Outcome::List => responding(200, &movies),
            Outcome::Envelope => responding(200, &object(&json!({ "data": movies }), &[])),
            Outcome::Count => responding(200, &object(&json!({ "count": integer }), &[])),
            Outcome::Untyped => responding(200, &untyped),
            Outcome::Nothing => operation(204),
        };
        bulk["requestBody"] = body("application/json", movie);
        let filter = |name: &str| {
            let place = if name.starts_with("X-") { "header" } else { "query" };
            json!({ "name": name, "in": place, "schema": integer })
        };
        bulk["parameters"] = self.filter.into_iter().map(filter).collect();

        let mut paths = json!({
            "/movies": { "get": responding(200, &movies), "post": responding(201, movie) },
            "/movies/{id}": item("id", "integer"),
        });
        paths["/movies"]["post"]["requestBody"] = body("application/json", movie);
        paths["/movies/{id}"]["get"] =
            responding(200, if self.result == Outcome::Untyped { &untyped } else { movie });
        paths[self.path][self.method.to_lowercase()] = bulk;
        if self.order != Order::All {
            let schema = json!({ "type": "integer", "minimum": 1, "maximum": 10_000 });
            paths["/movies"]["get"]["parameters"] =
                json!([{ "name": "limit", "in": "query", "schema": schema }]);
        }
        match self.addition {
            Some(Addition::Batch) => {
                paths["/movies/batch"]["post"] = responding(200, &movies);
                paths["/movies/batch"]["post"]["requestBody"] = body("application/json", &movies);
            }
            Some(Addition::Settings) => {
                let mut patch = operation(202);
                patch["parameters"] = item("id", "integer")["parameters"].take();
                paths["/movies/{id}/settings"]["patch"] = patch;
            }
            None => {}
        }

        let mut document: Value = document(&paths).parse().unwrap();
        document["components"] = json!({ "schemas": { "Movie": schema } });
        document.to_string()
    }
}

struct Server {
    model: Model,
    /// The titles by their ids.
    movies: BTreeMap<i64, Value>,
    last_id: i64,
}

impl Server {
    fn existing() -> BTreeMap<i64, Value> {
        (1..).zip(["Alien", "Brazil", "Casablanca"].map(Value::from)).collect()
    }

    fn movie(&self, id: i64) -> Value {
        json!({ "id": id, "title": self.movies[&id] })
    }

    fn add(&mut self, movie: &Value) -> Value {
        self.last_id += 1;
        self.movies.insert(self.last_id, movie["title"].clone());
        self.movie(self.last_id)
    }

    fn respond(&mut self, request: &Received) -> Reply {
        let path = request.target.split('?').next().unwrap();
        let id = path.strip_prefix("/movies/").and_then(|id| id.parse().ok());
        let body = request.json();
        match (request.method.as_str(), path, id.filter(|id| self.movies.contains_key(id))) {
            (method, ..) if (method, path) == (self.model.method, self.model.path) => {
                self.change_many(request)
            }
            ("GET", "/movies", _) => Reply::json(200, &self.list(request)),
            ("POST", "/movies/batch", _) if body.is_array() => {
                let movies = body.as_array().unwrap().iter();
                Reply::json(200, &movies.map(|movie| self.add(movie)).collect())
            }
            ("PATCH", ..) if path.ends_with("/settings") => {
                let Ok(id) = request.segments()[1].parse() else { return Reply::empty(400) };
                self.movies.entry(id).or_insert(Value::Null);
                Reply::json(202, &json!({}))
            }
            ("POST", "/movies", _) if body["title"].is_string() => {
                Reply::json(201, &self.add(&body))
            }
            ("GET", _, Some(id)) => Reply::json(200, &self.movie(id)),
            ("DELETE", _, Some(id)) => Reply::json(200, &self.movies.remove(&id).unwrap()),
            _ => Reply::json(404, &json!({})),
        }
    }

    fn list(&self, request: &Received) -> Value {
        let limit = request.query("limit").and_then(|limit| limit.parse().ok()).unwrap_or(3);
        let movies = self.movies.keys().map(|id| self.movie(*id));
        match self.model.order {
            Order::All => movies.collect(),
            Order::OldestThree => movies.take(limit).collect(),
            Order::NewestThree => movies.rev().take(limit).collect(),
        }
    }

    /// A missing filter selects all movies.
    fn change_many(&mut self, request: &Received) -> Reply {
        let Model { method, path, filter, result, .. } = self.model;
        let body = request.json();
        let Ok(number) =
            filter.and_then(|name| request.query(name)).map(str::parse::<i64>).transpose()
        else {
            return Reply::json(400, &json!({}));
        };
        let is_selected = |id: &i64| match (filter, number) {
            _ if self.model.selects_by_body() => body["id"] == *id,
            (Some("id" | "where.id.eq"), Some(wanted)) => *id == wanted,
            (Some("untilId"), Some(last)) => *id <= last,
            _ => true,
        };

        let ids: Vec<i64> = self.movies.keys().copied().filter(is_selected).collect();
        let movies: Vec<Value> = ids.iter().map(|id| self.movie(*id)).collect();
        for id in ids {
            if method == "DELETE" || path.ends_with("/delete") {
                self.movies.remove(&id);
            } else {
                self.movies.insert(id, body["title"].to_string().into());
            }
        }

        match (result, movies.first()) {
            (Outcome::Movie, Some(movie)) => Reply::json(200, movie),
            (Outcome::Movie, None) => Reply::json(404, &json!({})),
            (Outcome::List, _) => Reply::json(200, &json!(movies)),
            (Outcome::Envelope | Outcome::Untyped, _) => {
                Reply::json(200, &json!({ "data": movies }))
            }
            (Outcome::Count, _) => Reply::json(200, &json!({ "count": movies.len() })),
            (Outcome::Nothing, _) => Reply::empty(204),
        }
    }
}

fn check(model: Model, seed: u64) -> Report {
    let server = Arc::new(Mutex::new(Server { model, movies: Server::existing(), last_id: 3 }));
    let shared = Arc::clone(&server);
    let url = listen(move |request| shared.lock().unwrap().respond(request));
    let plan = Plan::new(Options { seed, requests: 100, ..all() });
    let report = run(&url, &model.document(), &[], plan);

    let context = format!("{model:?}, seed {seed}");
    let mut movies = server.lock().unwrap().movies.clone();
    let new = movies.extract_if(.., |id, _| !(1..=3).contains(id)).count();
    assert_eq!(movies, Server::existing(), "{context}");
    let expected = if new == 0 { json!({}) } else { json!({ "GET /movies": new }) };
    assert_eq!(json_of(&report)["new_items"], expected, "{context}");
    assert!(has_succeeded(&report, "POST /movies"), "{context}");
    report
}

#[test]
fn an_id_in_the_body_does_not_limit_an_operation_that_may_select_more() {
    let patch = Model { method: "PATCH", ..Model::SINGLE };
    for model in [
        Model { filter: Some("fromYear"), result: Outcome::List, ..patch },
        Model { filter: Some("fromYear"), ..patch },
        Model { filter: Some("X-From-Year"), ..patch },
        Model { result: Outcome::List, ..patch },
        Model { result: Outcome::Envelope, is_inline: true, ..patch },
        Model { result: Outcome::Count, ..patch },
        Model { result: Outcome::Untyped, ..patch },
        Model { result: Outcome::Nothing, ..patch },
    ] {
        let report = check(model, 1);
        let check = report.checks().iter().find(|check| check.id == "PATCH /movies").unwrap();
        assert!(check.message.ends_with("`--overwrite 'PATCH /movies'`"), "{model:?}: {check:?}");
    }
}

#[test]
fn an_id_in_a_filter_of_another_name_does_not_limit_a_removal() {
    check(Model { method: "DELETE", filter: Some("untilId"), ..Model::SINGLE }, 1);
}

#[test]
fn an_update_of_one_movie_is_tested_at_the_path_of_the_collection() {
    for model in [
        Model::SINGLE,
        Model { is_inline: true, ..Model::SINGLE },
        Model { filter: Some("id"), result: Outcome::List, ..Model::SINGLE },
    ] {
        assert!(has_succeeded(&check(model, 1), "PUT /movies"), "{model:?}");
    }
}

#[test]
fn a_list_is_named_whatever_has_added_to_it() {
    for addition in [Addition::Batch, Addition::Settings] {
        for order in [Order::All, Order::OldestThree, Order::NewestThree] {
            let report = check(Model { addition: Some(addition), order, ..Model::SINGLE }, 1);
            assert!(report.remarks().contains("- `GET /movies` has "), "{addition:?}, {order:?}");
            assert!(report.junit("Test").contains("\"GET /movies new items\""));
        }
    }
}

#[test]
fn existing_data_survives_every_operation_on_a_collection() {
    let mut random = Random::new(seed());
    for _ in 0..sample_or_all(16, 400) {
        check(Model::random(&mut random), random.number());
    }
}
