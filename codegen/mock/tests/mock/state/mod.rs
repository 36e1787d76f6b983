//! The mock with state.

mod ids;
mod life_cycle;
mod lists;
mod values;

use counterpart_mock::Mock;
use serde_json::{Value, json};

use crate::support::{Reply, send};

pub(crate) fn todos() -> Mock {
    Mock::parse(include_str!("todos.yaml")).unwrap().with_state(100)
}

/// A mock with these operations, whose keys are like `GET /pets/{id}`. Their path parameters are
/// strings, unless they have `parameters`.
fn with_operations(operations: Value) -> Mock {
    let mut paths = json!({});
    let Value::Object(operations) = operations else { unreachable!() };
    for (title, operation) in operations {
        let (method, path) = title.split_once(' ').unwrap();
        let names = path.split(['{', '}']).skip(1).step_by(2);
        paths[path]["parameters"] =
            names.map(|name| in_path(name, json!({ "type": "string" }))).collect();
        paths[path][method.to_lowercase()] = operation;
    }

    let info = json!({ "title": "Pets", "version": "1.0.0" });
    let document = json!({ "openapi": "3.1.0", "info": info, "paths": paths });
    Mock::parse(&document.to_string()).unwrap().with_state(100)
}

/// An operation with JSON bodies of these schemas; `null` stands for no body. It also declares 404.
fn operation(request: &Value, status: u16, response: &Value) -> Value {
    let content = |schema| json!({ "application/json": { "schema": schema } });
    let mut success = json!({ "description": "" });
    if !response.is_null() {
        success["content"] = content(response);
    }

    let mut operation = json!({ "responses": { "404": { "description": "" } } });
    operation["responses"][status.to_string()] = success;
    if !request.is_null() {
        operation["requestBody"] = json!({ "content": content(request) });
    }
    operation
}

fn reading(response: &Value) -> Value {
    operation(&Value::Null, 200, response)
}

fn deleting() -> Value {
    operation(&Value::Null, 204, &Value::Null)
}

fn in_path(name: &str, schema: Value) -> Value {
    let mut parameter = json!({ "name": name, "in": "path", "required": true });
    parameter["schema"] = schema;
    parameter
}

fn object(properties: Value) -> Value {
    let mut schema = json!({ "type": "object" });
    schema["properties"] = properties;
    schema
}

fn array(items: &Value) -> Value {
    json!({ "type": "array", "items": items })
}

/// The schema of an object with a string `name`, and an integer `id` that the server assigns.
fn pet() -> Value {
    object(json!({ "id": { "type": "integer", "readOnly": true }, "name": { "type": "string" } }))
}

/// Sends a request such as `POST /pets` with a JSON body.
async fn write(mock: &Mock, request: &str, body: Value) -> Reply {
    send(mock, &format!("{request}\nContent-Type: application/json\n\n{body}")).await
}

async fn get(mock: &Mock, target: &str) -> Value {
    let reply = send(mock, &format!("GET {target}")).await;
    assert_eq!(reply.status, 200, "{target}: {:?}", reply.notes());
    reply.json()
}

/// One property of each item of a list.
fn column(items: &Value, name: &str) -> Value {
    items.as_array().unwrap().iter().map(|item| item[name].clone()).collect()
}
