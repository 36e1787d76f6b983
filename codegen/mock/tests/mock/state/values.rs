//! The properties of stored resources, and the envelopes around them.

use counterpart_mock::Mock;
use serde_json::{Value, json};

use super::{array, get, object, operation, pet, reading, todos, with_operations, write};
use crate::support::send;

/// Pets that are created with one schema, and shown with another.
fn pets(request: &Value, response: &Value) -> Mock {
    with_operations(json!({
        "POST /pets": operation(request, 201, response),
        "GET /pets/{id}": reading(response),
    }))
}

#[tokio::test]
async fn write_only_values_are_never_returned() {
    let secret = json!({ "type": "string", "writeOnly": true });
    let keys = array(&object(json!({ "name": { "type": "string" }, "secret": secret })));
    let request = object(json!({ "password": secret, "keys": keys }));
    let shown = object(json!({ "password": { "type": "string" }, "keys": array(&json!({})) }));

    for response in [request.clone(), shown, json!({ "type": "object" })] {
        let mock = pets(&request, &response);
        let body = json!({ "password": "hunter2", "keys": [{ "name": "a", "secret": "hunter2" }] });
        for pet in [write(&mock, "POST /pets", body).await.json(), get(&mock, "/pets/1").await] {
            assert_eq!(pet["keys"], json!([{ "name": "a" }]), "{response}");
            assert!(!pet.to_string().contains("hunter2"), "{pet}");
        }
    }
}

#[tokio::test]
async fn read_only_and_undeclared_values_are_ignored() {
    for created in ["1999-01-01T00:00:00Z", "not even valid"] {
        let todo = json!({ "id": 7, "title": "Tea", "createdAt": created, "admin": true });
        assert_eq!(
            write(&todos(), "POST /todos", todo).await.json(),
            json!({ "id": 1, "title": "Tea", "done": false, "createdAt": "2026-03-01T08:00:00Z" })
        );
    }
}

#[tokio::test]
async fn the_server_adds_only_what_the_caller_cannot_send() {
    let text = json!({ "type": "string" });
    let time = json!({ "type": ["string", "null"], "format": "date-time" });
    let request = object(json!({
        "name": text, "nickname": text, "bio": text, "size": { "type": "integer", "default": 3 },
    }));
    let mut response = object(json!({
        "name": text, "nickname": text, "bio": text, "size": { "type": "integer" },
        "owner": { "type": "string", "example": "ann" }, "sold": { "type": "boolean" },
        "photos": array(&text), "visitCount": { "type": "integer" }, "url": text,
        "createdAt": time, "soldAt": time,
    }));
    response["required"] = json!(["bio", "size"]);

    let created = write(
        &pets(&request, &response),
        "POST /pets\nHost: localhost:81",
        json!({ "name": "Rex" }),
    )
    .await;
    let expected = json!({
        "name": "Rex", "bio": "", "size": 3, "owner": "ann", "sold": false, "photos": [],
        "visitCount": 0, "url": "http://localhost:81/pets/1", "createdAt": "2026-01-31T12:30:00Z",
        "soldAt": null,
    });
    assert_eq!(created.json(), expected);
}

#[tokio::test]
async fn a_value_that_the_response_forbids_is_replaced_with_a_note() {
    let request = object(json!({ "name": { "type": "string" }, "kind": { "type": "string" } }));
    let mut response =
        object(json!({ "name": { "type": "string" }, "kind": { "enum": ["cat", "dog"] } }));
    response["example"] = json!({ "name": "Example", "kind": "dog" });

    let created =
        write(&pets(&request, &response), "POST /pets", json!({ "name": "Rex", "kind": "eel" }))
            .await;
    assert_eq!(created.json(), json!({ "name": "Rex", "kind": "cat" }));
    assert!(created.header("mock-note").contains("/kind"), "{created:?}");
}

#[tokio::test]
async fn a_resource_keeps_its_variant() {
    let variant = |kind: &str, own: &str| {
        let mut schema = object(json!({
            "id": { "type": "integer", "readOnly": true }, "kind": { "const": kind },
            own: { "type": "integer" },
        }));
        schema["required"] = json!(["id", "kind"]);
        schema
    };
    let pet = json!({ "oneOf": [variant("cat", "lives"), variant("dog", "tricks")] });
    let mock = pets(&pet, &pet);
    write(&mock, "POST /pets", json!({ "kind": "dog", "tricks": 2 })).await;
    assert_eq!(get(&mock, "/pets/1").await, json!({ "id": 1, "kind": "dog", "tricks": 2 }));
}

#[tokio::test]
async fn envelopes_are_opened_and_closed() {
    let summary = object(json!({ "id": { "type": "integer" } }));
    let embedded = object(json!({ "pets": array(&summary) }));
    let wrapped = object(json!({ "pet": pet() }));
    let mock = with_operations(json!({
        "POST /pets": operation(&wrapped, 201, &wrapped),
        "GET /pets/{id}": reading(&object(json!({ "ok": { "type": "boolean" }, "data": pet() }))),
        "GET /pets": reading(&object(json!({ "_embedded": embedded }))),
    }));
    let rex = json!({ "id": 1, "name": "Rex" });
    assert_eq!(
        write(&mock, "POST /pets", json!({ "pet": { "name": "Rex" } })).await.json(),
        json!({ "pet": rex })
    );
    assert_eq!(get(&mock, "/pets/1").await, json!({ "ok": true, "data": rex }));
    assert_eq!(get(&mock, "/pets").await, json!({ "_embedded": { "pets": [{ "id": 1 }] } }));
}

#[tokio::test]
async fn a_property_named_data_is_no_envelope() {
    let data = object(json!({ "age": { "type": "integer" } }));
    let pet = object(json!({ "name": { "type": "string" }, "data": data }));
    let mock = pets(&pet, &pet);
    let rex = json!({ "name": "Rex", "data": { "age": 3 } });
    write(&mock, "POST /pets", rex.clone()).await;
    assert_eq!(get(&mock, "/pets/1").await, rex);
}

#[tokio::test]
async fn forms_are_stored_too() {
    let mut pet = pet();
    pet["properties"]["tags"] = json!({ "type": "array", "items": { "type": "string" } });
    let part = |(name, text): (&str, &str)| {
        format!("--b\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{text}\r\n")
    };
    let parts = [("name", "Rex"), ("tags", "a"), ("tags", "b")].map(part).concat() + "--b--\r\n";
    for (media_type, parameter, body) in [
        ("application/x-www-form-urlencoded", "", "name=Rex&tags=a&tags=b"),
        ("multipart/form-data", "; boundary=b", parts.as_str()),
    ] {
        let mut create = operation(&Value::Null, 201, &pet);
        create["requestBody"] = json!({ "content": { media_type: { "schema": pet } } });
        let mock =
            with_operations(json!({ "POST /pets": create, "GET /pets/{id}": reading(&pet) }));
        send(&mock, &format!("POST /pets\nContent-Type: {media_type}{parameter}\n\n{body}")).await;
        let stored = json!({ "id": 1, "name": "Rex", "tags": ["a", "b"] });
        assert_eq!(get(&mock, "/pets/1").await, stored, "{media_type}");
    }
}

#[tokio::test]
async fn other_operations_repeat_the_values_that_fit() {
    let text = json!({ "type": "string" });
    let request = object(
        json!({ "user": text, "age": text, "token": { "type": "string", "writeOnly": true } }),
    );
    let response = object(json!({
        "user": text, "age": { "type": "integer", "example": 3 },
        "token": { "type": "string", "example": "t" },
    }));
    let mock = with_operations(json!({ "POST /login": operation(&request, 200, &response) }));
    let reply =
        write(&mock, "POST /login", json!({ "user": "ann", "age": "old", "token": "x" })).await;
    assert_eq!(reply.json(), json!({ "user": "ann", "age": 3, "token": "t" }));
}

#[tokio::test]
async fn a_change_keeps_the_values_that_responses_require() {
    let text = json!({ "type": ["string", "null"] });
    let place = object(json!({ "shelf": text, "room": text }));
    let change = object(json!({ "title": text, "note": text, "place": place }));
    let mut item = change.clone();
    item["required"] = json!(["title"]);
    item["properties"]["title"] = json!({ "type": "string", "minLength": 1 });
    item["properties"]["place"]["required"] = json!(["room"]);
    let mock = with_operations(json!({
        "POST /items": operation(&item, 201, &item),
        "PUT /items/{id}": operation(&change, 200, &item),
        "PATCH /items/{id}": operation(&change, 200, &item),
    }));
    let mut stored = json!({ "title": "Milk", "note": "Old", "place": { "room": "Hall" } });
    write(&mock, "POST /items", stored.clone()).await;

    let patched = write(&mock, "PATCH /items/1", json!({ "title": null })).await;
    assert_eq!(patched.json(), stored);

    let replaced = write(&mock, "PUT /items/1", json!({ "place": { "shelf": "Top" } })).await;
    stored = json!({ "title": "Milk", "place": { "shelf": "Top", "room": "Hall" } });
    assert_eq!(replaced.json(), stored);
}

#[tokio::test]
async fn a_change_keeps_the_required_values_of_the_same_items() {
    let text = json!({ "type": "string" });
    let mut line = object(json!({ "id": { "type": "integer" }, "sku": text, "title": text }));
    let change = object(json!({ "lines": { "type": "array", "items": line } }));
    line["required"] = json!(["title"]);
    let order = object(json!({ "lines": { "type": "array", "items": line } }));
    let mock = with_operations(json!({
        "POST /orders": operation(&order, 201, &order),
        "PUT /orders/{id}": operation(&change, 200, &order),
    }));
    let lines = json!([{ "id": 4, "title": "Tea" }, { "id": 5, "title": "Milk" }]);
    write(&mock, "POST /orders", json!({ "lines": lines })).await;

    let replaced = write(&mock, "PUT /orders/1", json!({ "lines": [{ "id": 5 }] })).await;
    assert_eq!(replaced.json()["lines"], json!([{ "id": 5, "title": "Milk" }]));

    let lines = json!([{ "sku": "t", "title": "Tea" }, { "sku": "m", "title": "Milk" }]);
    write(&mock, "POST /orders", json!({ "lines": lines })).await;
    let replaced = write(&mock, "PUT /orders/2", json!({ "lines": [{ "sku": "m" }] })).await;
    assert_eq!(replaced.json()["lines"], json!([{ "sku": "m", "title": "Milk" }]));
}

#[tokio::test]
async fn long_numbers_keep_their_digits() {
    let document = "paths:
  /sums:
    post:
      requestBody: &body { description: '', content: { application/json: { schema: { $ref: '#/components/schemas/Sum' } } } }
      responses: { '201': *body, '400': { description: '' } }
    get:
      responses:
        '200': { description: '', content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Sum' } } } } }
  /sums/{id}:
    parameters: [{ name: id, in: path, required: true, schema: { type: integer } }]
    get: { responses: { '200': *body } }
    patch: { requestBody: *body, responses: { '200': *body } }
components:
  schemas:
    Sum:
      type: object
      properties:
        id: { type: integer, readOnly: true }
        note: { type: string }
        fee: { type: number, format: decimal, default: 2234567890123456.10 }
        amounts: { type: array, items: { type: number, format: decimal, maximum: 9999999999999999.99 } }
";
    let mock = crate::support::mock(document).with_state(10);
    let amounts = "[1234567890123456.10,9999999999999999.98,9999999999999999.99,0.5]";
    let with_body = |line, body| format!("{line}\nContent-Type: application/json\n\n{body}");

    for request in [
        with_body("POST /sums", format!(r#"{{"amounts":{amounts}}}"#)),
        with_body("PATCH /sums/1", r#"{"note":"paid"}"#.to_owned()),
        "GET /sums/1".to_owned(),
        "GET /sums".to_owned(),
    ] {
        let reply = send(&mock, &request).await;
        assert!(reply.text().contains(amounts), "{request}: {}", reply.text());
    }

    let stored = send(&mock, "GET /sums/1").await;
    // A default is rounded when the document is read, but mustn't be dropped.
    assert!(stored.text().contains(r#""fee":2234567890123456"#), "{}", stored.text());

    for note in ["\u{fdd0}123", "\u{fdd0}\u{fdd0}", "\u{fdd0}x"] {
        let request = with_body("PATCH /sums/1", json!({ "note": note }).to_string());
        assert_eq!(send(&mock, &request).await.json()["note"], note);
    }

    let too_large = with_body("POST /sums", r#"{"amounts":[10000000000000000.00]}"#.to_owned());
    assert_eq!(send(&mock, &too_large).await.status, 400);
}
