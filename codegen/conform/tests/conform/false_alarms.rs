//! Correct servers that look faulty at first sight.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::BTreeSet;
use std::io::Read;

use counterpart_conform::http::{Outcome, Plan, Report};
use flate2::Compression;
use flate2::read::{DeflateEncoder, GzEncoder, ZlibEncoder};
use serde_json::{Value, json};

use crate::support::{
    Received, Reply, all, body, complaints, document, has_succeeded, item, listen, object,
    operation, run, writing_operation,
};

fn check_post(post: &Value, accepts: impl Fn(&Received) -> bool + Send + 'static) -> Report {
    let url = listen(move |request| match (request.method.as_str(), request.target.as_str()) {
        ("POST", "/check") => Reply::json(if accepts(request) { 200 } else { 400 }, &json!({})),
        _ => Reply::empty(404),
    });
    run(&url, &document(&json!({ "/check": { "post": post } })), &[], Plan::new(all()))
}

#[test]
fn read_only_parts_are_left_out() {
    let properties = json!({
        "id": { "type": "integer", "readOnly": true },
        "owner": { "allOf": [{ "type": "integer" }, { "readOnly": true }] },
        "age": { "type": "integer", "readOnly": true },
        "title": { "type": "string" },
    });
    let schema = object(&properties, &["id", "owner", "title"]);
    let again = json!({ "properties": { "id": { "type": "integer" } } });

    for schema in [json!({ "allOf": [schema, again] }), schema] {
        let mut post = operation(200);
        post["requestBody"] = body("multipart/form-data", &schema);
        let report = check_post(&post, |request| {
            let text = String::from_utf8_lossy(&request.body);
            text.contains("name=\"title\"") && text.matches("form-data; name=").count() == 1
        });
        assert_eq!(complaints(&report), "");
        assert!(has_succeeded(&report, "POST /check"));
    }
}

/// The server takes a list of `tags` if `accepts` says so, and checks its schema with `is_valid`.
fn check_tags(
    schema: &Value,
    is_valid: fn(&Value) -> bool,
    accepts: fn(&[Value]) -> bool,
) -> Report {
    let post = writing_operation(200, &object(&json!({ "tags": schema }), &["tags"]));
    check_post(&post, move |request| {
        let body = request.json();
        body["tags"].as_array().is_some_and(|tags| tags.iter().all(is_valid) && accepts(tags))
    })
}

#[test]
fn a_list_with_an_unknown_id_may_be_refused() {
    let unbounded = json!({ "type": "integer" });
    let bounded = json!({ "type": "integer", "minimum": 1 });
    for items in [unbounded, bounded] {
        let schema = json!({ "type": "array", "items": items });
        let report = check_tags(&schema, Value::is_i64, |tags| tags.iter().all(|tag| tag == 1));
        let text = complaints(&report);
        assert_eq!(report.count(Outcome::Fail), 0, "{text}");
        assert!(text.contains("an undocumented constraint:\n- `/tags` is [1,"), "{text}");
    }
}

#[test]
fn a_mask_with_invented_paths_may_be_refused() {
    let complaints_for = |name: &'static str| {
        let post = writing_operation(200, &object(&json!({ name: { "type": "string" } }), &[]));
        complaints(&check_post(&post, move |request| {
            let body = request.json();
            body.is_object() && body.get(name).is_none()
        }))
    };
    assert_eq!(complaints_for("updateMask"), "");
    assert_eq!(complaints_for("read_mask"), "");
    assert!(complaints_for("title").contains("`/title` is"));
}

#[test]
fn a_list_that_is_refused_for_its_length_is_a_failure() {
    let schema = json!({ "type": "array", "items": { "type": "integer" }, "maxItems": 3 });
    let text = complaints(&check_tags(&schema, Value::is_i64, |tags| tags.len() < 3));
    assert!(
        text.contains("fail POST /check: valid requests were rejected:\n- `/tags` is ["),
        "{text}"
    );
}

/// The server takes a `title` of up to 20 characters unless `refuses` says so.
fn check_title(
    reason: &'static str,
    mut refuses: impl FnMut(&str) -> bool + Send + 'static,
) -> String {
    let title = json!({ "type": "string", "minLength": 1, "maxLength": 20 });
    let post = writing_operation(200, &object(&json!({ "title": title }), &["title"]));
    let url = listen(move |request| {
        let body = request.json();
        let title = body["title"].as_str().filter(|text| (1..=20).contains(&text.chars().count()));
        match title {
            _ if request.method != "POST" || request.target != "/check" => Reply::empty(404),
            Some(title) if refuses(title) => Reply::json(400, &json!({ "title": [reason] })),
            Some(_) => Reply::json(200, &json!({})),
            None => Reply::json(400, &json!({})),
        }
    });
    let paths = json!({ "/check": { "post": post } });
    complaints(&run(&url, &document(&paths), &[], Plan::new(all())))
}

#[test]
fn a_value_that_another_resource_has_may_be_refused() {
    let mut taken = None;
    let text = check_title("existiert bereits", move |title| {
        title.len() == 1 && taken.get_or_insert_with(|| title.to_owned()) == title
    });
    assert_eq!(text, "");

    let text = check_title("book with this title already exists.", |title| title.len() == 1);
    assert!(text.starts_with("warn POST /check: the server enforces an undocumented"), "{text}");

    let text = check_title("is too short", |title| title.len() == 1);
    assert!(text.starts_with("fail POST /check: valid requests were rejected"), "{text}");
}

fn compressed(mut encoder: impl Read) -> Vec<u8> {
    let mut body = Vec::new();
    encoder.read_to_end(&mut body).unwrap();
    body
}

/// The server prefers Brotli, which the run must therefore not offer.
fn check_coding(coding: &'static str, encode: fn(&[u8]) -> Vec<u8>, name: Value) -> Report {
    let content = json!({ "application/json": { "schema": { "type": "string" } } });
    let responses = json!({ "200": { "description": "A name.", "content": content } });
    let paths = json!({ "/name": { "get": { "responses": responses } } });

    let url = listen(move |request| match (request.method.as_str(), request.target.as_str()) {
        ("GET", "/name") if request.header("accept-encoding") == Some("gzip, deflate;q=0.5") => {
            Reply::json(200, &name).map_body(encode).with("Content-Encoding", coding)
        }
        ("GET", "/name") => Reply::text(200, "Brotli").with("Content-Encoding", "br"),
        _ => Reply::empty(404),
    });
    let headers = [("Accept-Encoding", "br, gzip, deflate;q=0.5, *")];
    run(&url, &document(&paths), &headers, Plan::new(all()))
}

#[test]
fn a_compressed_body_is_decoded_and_checked() {
    type Encode = fn(&[u8]) -> Vec<u8>;
    let codings: [(&str, Encode); 3] = [
        ("gzip", |body| compressed(GzEncoder::new(body, Compression::fast()))),
        ("deflate", |body| compressed(ZlibEncoder::new(body, Compression::fast()))),
        ("Deflate", |body| compressed(DeflateEncoder::new(body, Compression::fast()))),
    ];
    for (coding, encode) in codings {
        assert_eq!(complaints(&check_coding(coding, encode, json!("Ann"))), "");

        let text = complaints(&check_coding(coding, encode, json!(7)));
        assert!(text.ends_with("the body must be a string, not a number"), "{text}");
    }
}

#[test]
fn a_string_with_the_format_of_a_number_gets_digits() {
    let document = "
openapi: 3.1.0
info: { title: Rates, version: 1.0.0 }
paths:
  /rates:
    post:
      parameters:
        - { name: amount, in: query, required: true, schema: { type: string, format: decimal } }
        - { name: account, in: query, required: true, schema: { $ref: '#/components/schemas/Long' } }
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [fee, limits]
              properties:
                fee: { type: string, format: double, minLength: 6, maxLength: 8 }
                limits: { type: array, items: { $ref: '#/components/schemas/Long' } }
      responses: { '204': { description: Done. }, 4XX: { description: Refused. } }
components: { schemas: { Long: { type: string, format: int64 } } }
";
    let is_number = |text: Option<&str>| text.is_some_and(|text| text.parse::<i64>().is_ok());
    let url = listen(move |request| {
        let body = request.json();
        let (fee, limits) = (body["fee"].as_str(), body["limits"].as_array());
        let is_valid = is_number(request.query("amount"))
            && is_number(request.query("account"))
            && is_number(fee.filter(|fee| (6..=8).contains(&fee.len())))
            && limits.is_some_and(|all| all.iter().all(|limit| is_number(limit.as_str())));
        Reply::empty(match request.method.as_str() {
            "POST" if is_valid => 204,
            "POST" => 400,
            _ => 404,
        })
    });
    assert_eq!(complaints(&run(&url, document, &[], Plan::new(all()))), "");
}

#[test]
fn a_plain_string_gets_words_although_another_operation_has_a_number_of_its_name() {
    let path = |format: &str| {
        format!(
            "{{ post: {{ requestBody: {{ required: true, content: {{ application/json: {{ schema: {{
               required: [value], properties: {{ value: {{ type: string, {format} }} }} }} }} }} }},
               responses: {{ '204': {{ description: Done. }}, 4XX: {{ description: Refused. }} }} }} }}"
        )
    };
    let document = format!(
        "{{ openapi: 3.1.0, info: {{ title: Values, version: 1.0.0 }},
           paths: {{ /counter: {}, /notes: {} }} }}",
        path("format: int64"),
        path("")
    );
    let url = listen(move |request| {
        let body = request.json();
        let is_number = body["value"].as_str().map(|text| text.parse::<i64>().is_ok());
        Reply::empty(if is_number == Some(request.target == "/counter") { 204 } else { 400 })
    });

    let report = run(&url, &document, &[], Plan::new(all()));
    assert!(has_succeeded(&report, "POST /counter") && has_succeeded(&report, "POST /notes"));
}

#[test]
fn an_update_may_rename_its_resource() {
    let name = json!({ "type": "string", "pattern": "^[a-z0-9]{3,30}$" });
    let user = object(&json!({ "username": name }), &["username"]);
    let is_valid = |name: &&str| {
        (3..=30).contains(&name.len()) && name.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9'))
    };

    for (method, shows_user) in [("put", false), ("put", true), ("patch", false)] {
        let mut users = BTreeSet::new();
        let url = listen(move |request| {
            let sent = request.json();
            let is_json = request.header("content-type") == Some("application/json");
            let new = sent["username"].as_str().filter(is_valid).filter(|_| is_json);
            let bare = |status| Reply::json(status, &json!({}));
            match (request.method.to_lowercase().as_str(), request.segments().as_slice(), new) {
                (_, ["users", old], _) if !users.contains(*old) => bare(404),
                ("get", ["users", old], _) => Reply::json(200, &json!({ "username": old })),
                ("delete", ["users", old], _) if users.remove(*old) => bare(200),
                ("post", ["users"], Some(new)) if users.insert(new.to_owned()) => {
                    Reply::json(201, &sent)
                }
                (verb, ["users", old], Some(new))
                    if verb == method && (new == *old || !users.contains(new)) =>
                {
                    users.remove(*old);
                    users.insert(new.to_owned());
                    if shows_user { Reply::json(200, &sent) } else { bare(200) }
                }
                (_, _, Some(_)) => bare(409),
                _ => bare(400),
            }
        });
        let mut item = item("username", "string");
        item[method] = writing_operation(200, &user);
        let post = writing_operation(201, &user);
        let paths = json!({ "/users": { "post": post }, "/users/{username}": item });

        let report = run(&url, &document(&paths), &[], Plan::new(all()).fail_on_untested());
        assert_eq!(report.count(Outcome::Fail), 0, "{method}: {}", complaints(&report));
    }
}
