//! Creation, changes and deletion; the limits of the store.

use counterpart_mock::Mock;
use counterpart_test_support::components::soak_tests;
use serde_json::{Value, json};

use super::{
    array, column, deleting, get, object, operation, pet, reading, todos, with_operations, write,
};
use crate::support::send;

const CREATED: &str = "2026-03-01T08:00:00Z";

#[tokio::test]
async fn a_resource_is_created_read_listed_changed_and_deleted() {
    let mock = todos();
    assert_eq!(get(&mock, "/todos").await, json!([]));

    let created = write(&mock, "POST /api/todos", json!({ "title": "Tea", "note": "Green" })).await;
    assert_eq!((created.status, created.header("location")), (201, "/api/todos/1"));
    let expected =
        format!(r#"{{"id":1,"title":"Tea","done":false,"note":"Green","createdAt":"{CREATED}"}}"#);
    assert_eq!((created.text(), created.notes()), (&*expected, vec![]));
    assert_eq!(get(&mock, "/todos/1").await, created.json());

    write(&mock, "POST /todos", json!({ "title": "Rice" })).await;
    let patched = write(&mock, "PATCH /todos/1", json!({ "done": true })).await.json();
    assert_eq!((&patched["done"], &patched["note"]), (&json!(true), &json!("Green")));
    let replaced = write(&mock, "PUT /todos/1", json!({ "id": 5, "title": "Coffee" })).await.json();
    assert_eq!(
        replaced,
        json!({ "id": 1, "title": "Coffee", "done": false, "createdAt": CREATED })
    );
    assert_eq!(column(&get(&mock, "/todos").await, "title"), json!(["Coffee", "Rice"]));

    assert_eq!(send(&mock, "DELETE /todos/1").await.status, 204);
    for method in ["GET", "PUT", "PATCH", "DELETE"] {
        let reply = write(&mock, &format!("{method} /todos/1"), json!({ "title": "Tea" })).await;
        assert_eq!((reply.status, reply.json()), (404, json!({ "message": "No such to-do." })));
        assert_eq!(
            reply.notes(),
            ["`/todos/1` does not exist; create a resource with `POST /todos` first"]
        );
    }

    write(&mock, "POST /todos", json!({ "title": "Salt" })).await;
    assert_eq!(column(&get(&mock, "/todos").await, "id"), json!([2, 3]));
}

#[tokio::test]
async fn patches_merge_remove_and_fail_as_a_whole() {
    let mock = todos();
    let todo = json!({ "title": "Tea", "note": "Green", "labels": { "a": "1", "b": "2" } });
    write(&mock, "POST /todos", todo).await;
    let changes = json!({ "note": null, "labels": { "a": null, "c": "3" } });
    let merged = write(&mock, "PATCH /todos/1", changes).await.json();
    assert_eq!((merged.get("note"), &merged["labels"]), (None, &json!({ "b": "2", "c": "3" })));

    let patch = async |steps: Value| {
        let head = "PATCH /todos/1\nContent-Type: application/json-patch+json";
        send(&mock, &format!("{head}\n\n{steps}")).await
    };
    let rename = |title: &str| json!({ "op": "replace", "path": "/title", "value": title });
    let id = json!({ "op": "replace", "path": "/id", "value": 7 });
    let renamed = patch(json!([rename("Rice"), id])).await.json();
    assert_eq!((&renamed["id"], &renamed["title"]), (&json!(1), &json!("Rice")));

    let failure = patch(json!([rename("Salt"), { "op": "remove", "path": "/nothing" }])).await;
    assert_eq!(failure.status, 409);
    let doubling =
        (0..60).map(|n| json!({ "op": "copy", "from": "/labels", "path": format!("/labels/{n}") }));
    let large = json!({ "op": "add", "path": "/labels/large", "value": "x".repeat(500_000) });
    assert_eq!(patch([large].into_iter().chain(doubling).collect()).await.status, 409);
    assert_eq!(get(&mock, "/todos/1").await, renamed);
}

#[tokio::test]
async fn a_selected_or_rejected_request_changes_nothing() {
    let mock = todos();
    let todo = || json!({ "title": "Tea" });
    assert_eq!(write(&mock, "POST /todos?__code=503", todo()).await.status, 503);
    assert_eq!(write(&mock, "POST /todos?__code=418", todo()).await.status, 400);
    assert_eq!(write(&mock, "POST /todos?__dynamic=true", todo()).await.status, 201);
    assert_eq!(write(&mock, "POST /todos", json!({ "title": 1 })).await.status, 400);
    assert_eq!(get(&mock, "/todos").await, json!([]));
    assert_eq!(get(&mock, "/todos/1?__example=milk").await["title"], "Milk");

    assert_eq!(write(&mock, "POST /todos?__code=201", todo()).await.json()["id"], 1);
    assert_eq!(send(&mock, "DELETE /todos/1\nPrefer: code=404").await.status, 404);
    assert_eq!(get(&mock, "/todos/1").await["title"], "Tea");
}

#[tokio::test]
async fn a_full_store_refuses_more_and_starts_again_on_request() {
    let mock = Mock::parse(include_str!("todos.yaml")).unwrap().with_state(2);
    let add = async || write(&mock, "POST /todos", json!({ "title": "Tea" })).await;
    let first = add().await.json();
    add().await;

    let refused = add().await;
    assert!(
        refused.status == 507 && refused.text().contains("limit of 2 resources"),
        "{refused:?}"
    );
    assert_eq!(write(&mock, "PATCH /todos/1", json!({ "done": true })).await.status, 200);
    send(&mock, "DELETE /todos/2").await;
    assert_eq!(add().await.json()["id"], 3);
    assert_eq!(column(&get(&mock, "/todos").await, "id"), json!([1, 3]));

    assert_eq!(send(&mock, "DELETE /_mock/state").await.status, 204);
    assert_eq!(get(&mock, "/todos").await, json!([]));
    assert_eq!(add().await.json(), first);

    let stateless = Mock::parse(include_str!("todos.yaml")).unwrap();
    assert_eq!(send(&stateless, "DELETE /_mock/state").await.status, 404);
}

#[tokio::test]
async fn the_size_of_all_resources_is_limited() {
    // Filling the store takes several seconds.
    if !soak_tests() {
        return;
    }
    let mock = todos();
    let todo = json!({ "title": "x".repeat(2_000_000) });
    let request = format!("POST /todos\nContent-Type: application/json\n\n{todo}");
    for _ in 0..33 {
        assert_eq!(send(&mock, &request).await.status, 201);
    }

    assert!(send(&mock, &request).await.text().contains("limit of 64 MiB"));
    send(&mock, "DELETE /todos/1").await;
    assert_eq!(send(&mock, &request).await.status, 201);
}

#[tokio::test]
async fn resources_exist_only_below_their_parent() {
    let text = json!({ "type": "string" });
    let note = object(json!({ "id": text, "petId": { "type": "integer" }, "text": text }));
    let mock = with_operations(json!({
        "POST /pets": operation(&pet(), 201, &pet()),
        "DELETE /pets/{id}": deleting(),
        "GET /pets/{id}/weight": reading(&json!({ "type": "number" })),
        "POST /pets/{id}/feed": reading(&pet()),
        "POST /pets/{id}/notes": operation(&note, 201, &note),
        "GET /pets/{id}/notes": reading(&array(&note)),
        "GET /pets/{id}/notes/{noteId}": reading(&note),
    }));
    assert_eq!(write(&mock, "POST /pets/1/notes", json!({})).await.status, 404);
    for (pet, name) in [(1, "Rex"), (2, "Tom")] {
        write(&mock, "POST /pets", json!({ "name": name })).await;
        write(&mock, &format!("POST /pets/{pet}/notes"), json!({ "text": name })).await;
    }

    assert_eq!(
        get(&mock, "/pets/2/notes").await,
        json!([{ "id": "2", "petId": 2, "text": "Tom" }])
    );
    assert_eq!(send(&mock, "GET /pets/1/notes/2").await.status, 404);
    assert_eq!(send(&mock, "POST /pets/2/feed").await.json(), json!({ "id": 2, "name": "Tom" }));
    assert!(get(&mock, "/pets/2/weight").await.is_number());

    send(&mock, "DELETE /pets/2").await;
    for target in ["/pets/2/notes", "/pets/2/notes/2", "/pets/2/weight"] {
        assert_eq!(send(&mock, &format!("GET {target}")).await.status, 404, "{target}");
    }
    assert_eq!(get(&mock, "/pets/1/notes/1").await["text"], "Rex");
}

#[tokio::test]
async fn what_no_operation_creates_exists_and_keeps_its_changes() {
    let settings = object(json!({ "theme": { "type": "string" }, "rows": { "type": "integer" } }));
    let mock = with_operations(json!({
        "GET /settings": reading(&settings),
        "PATCH /settings": operation(&settings, 200, &settings),
        "GET /pets": reading(&array(&pet())),
        "GET /pets/{id}": reading(&pet()),
        "PATCH /pets/{id}": operation(&pet(), 200, &pet()),
        "DELETE /pets/{id}": deleting(),
    }));
    let mut expected = get(&mock, "/settings").await;
    expected["theme"] = json!("dark");
    write(&mock, "PATCH /settings", json!({ "theme": "dark" })).await;
    assert_eq!(get(&mock, "/settings").await, expected);

    assert_eq!(get(&mock, "/pets").await.as_array().unwrap().len(), 2);
    write(&mock, "PATCH /pets/7", json!({ "name": "Rex" })).await;
    assert_eq!(get(&mock, "/pets/7").await, json!({ "id": 7, "name": "Rex" }));
    send(&mock, "DELETE /pets/7").await;
    assert_eq!(send(&mock, "GET /pets/7").await.status, 404);
}

#[tokio::test]
async fn a_missing_resource_is_404_even_if_the_document_lacks_that_status() {
    let only = |mut operation: Value| {
        operation["responses"].as_object_mut().unwrap().remove("404");
        operation
    };
    let mock = with_operations(json!({
        "POST /pets": operation(&pet(), 201, &pet()),
        "GET /pets/{id}": only(reading(&pet())),
        "DELETE /pets/{id}": only(deleting()),
    }));
    let missing = send(&mock, "GET /pets/1").await;
    assert_eq!((missing.status, missing.header("content-type")), (404, "application/problem+json"));
    assert_eq!(send(&mock, "DELETE /pets/1").await.status, 204);
}

#[tokio::test]
async fn the_state_is_also_below_the_path_of_a_server() {
    let mock = todos();
    assert_eq!(write(&mock, "POST /api/todos", json!({ "title": "a" })).await.status, 201);

    assert_eq!(send(&mock, "DELETE /other/_mock/state").await.status, 404);
    assert_eq!(send(&mock, "DELETE /api/_mock/state").await.status, 204);
    assert_eq!(get(&mock, "/api/todos").await, json!([]));
}
