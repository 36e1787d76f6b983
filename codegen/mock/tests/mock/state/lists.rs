//! Filters and pages.

use counterpart_mock::Mock;
use serde_json::{Value, json};

use super::{
    array, column, deleting, get, object, operation, pet, reading, todos, with_operations, write,
};
use crate::support::send;

/// Five pets, in a list with these query parameters, properties and header fields.
async fn five_pets(query: Value, mut page: Value, headers: Value) -> Mock {
    page["items"] = array(&pet());
    let mut list = reading(&object(page));
    let parameters = query.as_object().unwrap().iter();
    list["parameters"] = parameters
        .map(|(name, schema)| json!({ "name": name, "in": "query", "schema": schema }))
        .collect();
    list["responses"]["200"]["headers"] = headers;

    let mock = with_operations(json!({
        "POST /pets": operation(&pet(), 201, &pet()),
        "GET /pets": list,
        "DELETE /pets/{id}": deleting(),
    }));
    for _ in 0..5 {
        write(&mock, "POST /pets", json!({})).await;
    }
    mock
}

/// A page with the ids in place of its items.
async fn page(mock: &Mock, target: &str) -> Value {
    let mut page = get(mock, target).await;
    page["items"] = column(&page["items"], "id");
    page
}

#[tokio::test]
async fn numbered_pages_agree_with_their_counts() {
    let integer = json!({ "type": "integer" });
    let meta = object(json!({
        "total": integer, "count": integer, "page": integer, "per_page": integer,
        "total_pages": integer, "has_more": { "type": "boolean" },
        "next_page": { "type": ["integer", "null"] },
    }));
    let query = json!({ "page": integer, "per_page": { "type": "integer", "default": 2 } });
    let mock = five_pets(query, json!({ "meta": meta }), json!({})).await;

    for (query, ids, number, next) in [
        ("", vec![1, 2], 1, Some(2)),
        ("page=2", vec![3, 4], 2, Some(3)),
        ("page=3", vec![5], 3, None),
        ("page=4", vec![], 4, None),
        ("page=9223372036854775807", vec![], i64::MAX, None),
    ] {
        let meta = json!({
            "total": 5, "count": ids.len(), "page": number, "per_page": 2, "total_pages": 3,
            "has_more": next.is_some(), "next_page": next,
        });
        assert_eq!(
            page(&mock, &format!("/pets?{query}")).await,
            json!({ "items": ids, "meta": meta })
        );
    }
}

#[tokio::test]
async fn the_document_decides_the_first_page_and_offset() {
    let size = json!({ "type": "integer", "default": 2 });
    for (name, schema, ids) in [
        ("page", json!({ "type": "integer" }), json!([1, 2])),
        ("page", json!({ "type": "integer", "default": 0 }), json!([3, 4])),
        ("offset", json!({ "type": "integer" }), json!([2, 3])),
        ("startIndex", json!({ "type": "integer", "default": 1 }), json!([1, 2])),
    ] {
        let mock = five_pets(json!({ name: schema, "size": size }), json!({}), json!({})).await;
        assert_eq!(page(&mock, &format!("/pets?{name}=1")).await["items"], ids, "{name}: {schema}");
    }
}

#[tokio::test]
async fn cursors_lead_through_all_items_while_these_are_deleted() {
    let text = json!({ "type": "string" });
    for (parameter, property) in [
        ("cursor", "next_cursor"),
        ("pageToken", "nextPageToken"),
        ("after", "next"),
        ("after", "last_id"),
    ] {
        let query = json!({ parameter: text, "limit": { "type": "integer" } });
        let mock = five_pets(query, json!({ property: text }), json!({})).await;
        let mut seen = Vec::new();
        let mut cursor = Some(String::new());
        while let Some(next) = cursor.filter(|_| seen.len() < 10) {
            let page = page(&mock, &format!("/pets?limit=2&{parameter}={next}")).await;
            for id in page["items"].as_array().unwrap() {
                send(&mock, &format!("DELETE /pets/{id}")).await;
                seen.push(id.clone());
            }
            cursor = page[property].as_str().map(str::to_owned);
        }
        assert_eq!(seen, [1, 2, 3, 4, 5], "{property}");
    }
}

#[tokio::test]
async fn links_lead_to_the_neighbouring_pages() {
    let integer = json!({ "type": "integer" });
    let url = json!({ "type": ["string", "null"], "format": "uri" });
    let properties = json!({ "count": integer, "next": url, "previous": url });
    let headers = json!({
        "Link": { "schema": { "type": "string" } },
        "X-Total-Count": { "schema": integer },
    });
    let mock = five_pets(json!({ "limit": integer, "offset": integer }), properties, headers).await;

    let at = |offset: u8| format!("http://localhost/pets?limit=2&offset={offset}");
    assert_eq!(
        page(&mock, &at(2)).await,
        json!({ "count": 5, "next": at(4), "previous": at(0), "items": [3, 4] })
    );
    assert_eq!(page(&mock, &at(4)).await["next"], Value::Null);

    let first = send(&mock, "GET /pets?limit=2").await;
    let links =
        format!(r#"<{}>; rel="next", <{}>; rel="first", <{}>; rel="last""#, at(2), at(0), at(4));
    assert_eq!((first.header("link"), first.header("x-total-count")), (&*links, "5"));
    assert_eq!(send(&mock, "GET /pets").await.header("link"), "");
}

#[tokio::test]
async fn a_next_link_needs_no_declared_parameter() {
    let links = object(json!({ "next": object(json!({ "href": { "type": "string" } })) }));
    let query = json!({ "limit": { "type": "integer", "default": 3 } });
    let mock = five_pets(query, json!({ "_links": links }), json!({})).await;
    let first = page(&mock, "/pets").await;
    let last = page(&mock, first["_links"]["next"]["href"].as_str().unwrap()).await;
    assert_eq!(last, json!({ "items": [4, 5], "_links": {} }));
}

#[tokio::test]
async fn parameters_with_the_names_of_properties_filter() {
    let mock = todos();
    for done in [true, false, true] {
        write(&mock, "POST /todos", json!({ "title": "Tea", "done": done })).await;
    }
    assert_eq!(column(&get(&mock, "/todos?done=true").await, "id"), json!([1, 3]));
    for done in [false, true] {
        write(&mock, "PATCH /todos/3", json!({ "done": done })).await;
        let ids = column(&get(&mock, "/todos?done=true").await, "id");
        assert_eq!(ids, if done { json!([1, 3]) } else { json!([1]) });
    }

    // The mock cannot tell which ones are older.
    send(&mock, "DELETE /todos?older=7").await;
    send(&mock, "DELETE /todos?done=true").await;
    assert_eq!(column(&get(&mock, "/todos").await, "id"), json!([2]));
    send(&mock, "DELETE /todos").await;
    assert_eq!(get(&mock, "/todos").await, json!([]));
}

#[tokio::test]
async fn a_list_below_a_parent_has_its_resources_from_elsewhere() {
    let task = object(json!({ "id": { "type": "integer" }, "projectId": { "type": "integer" } }));
    let mock = with_operations(json!({
        "POST /projects/{id}/tasks": operation(&task, 201, &task),
        "GET /projects/{id}/tasks": reading(&array(&task)),
        "PATCH /tasks/{id}": operation(&task, 200, &task),
        "GET /tasks": reading(&array(&task)),
    }));
    for project in [7, 8, 7] {
        write(&mock, &format!("POST /projects/{project}/tasks"), json!({})).await;
    }
    assert_eq!(column(&get(&mock, "/projects/8/tasks").await, "id"), json!([2]));
    write(&mock, "PATCH /tasks/3", json!({ "projectId": 8 })).await;
    assert_eq!(column(&get(&mock, "/projects/8/tasks").await, "id"), json!([2, 3]));
    assert_eq!(column(&get(&mock, "/tasks").await, "projectId"), json!([7, 8, 8]));
}

#[tokio::test]
async fn the_path_does_not_overwrite_a_reference_to_another_resource() {
    let integer = json!({ "type": "integer" });
    let post = object(json!({ "userId": integer, "reviewerUserId": integer }));
    let mock = with_operations(json!({
        "POST /users/{id}/posts": operation(&post, 201, &post),
        "GET /users/{id}/posts": reading(&array(&post)),
    }));
    write(&mock, "POST /users/7/posts", json!({ "userId": 1, "reviewerUserId": 8 })).await;
    assert_eq!(get(&mock, "/users/7/posts").await, json!([{ "userId": 7, "reviewerUserId": 8 }]));
}

#[tokio::test]
async fn items_without_a_path_are_listed() {
    let list = object(json!({ "pets": array(&pet()), "petsCount": { "type": "integer" } }));
    let mock = with_operations(json!({
        "POST /pets": operation(&pet(), 201, &pet()),
        "GET /pets": reading(&list),
    }));
    assert_eq!(write(&mock, "POST /pets", json!({ "name": "Rex" })).await.header("location"), "");
    assert_eq!(
        get(&mock, "/pets").await,
        json!({ "pets": [{ "id": 1, "name": "Rex" }], "petsCount": 1 })
    );
}

#[tokio::test]
async fn singular_and_plural_filter_and_other_parameters_get_a_note() {
    let [text, integer] = ["string", "integer"].map(|name| json!({ "type": name }));
    let item = object(json!({
        "id": { "type": "integer", "readOnly": true },
        "tags": array(&text), "status": text, "sizes": array(&integer), "state": text,
    }));
    let query = json!({
        "tag": text, "ids": array(&integer), "statuses": text, "q": text, "size": integer,
        "sort": { "type": "string", "default": "id" }, "stats": text, "state": text,
    });
    let parameters = query.as_object().unwrap().iter();
    let parameters: Value = parameters
        .map(|(name, schema)| json!({ "name": name, "in": "query", "schema": schema }))
        .collect();
    let mut operations = json!({
        "GET /items": reading(&array(&item)),
        "GET /items/{id}": reading(&item),
        "DELETE /items": deleting(),
    });
    for operation in operations.as_object_mut().unwrap().values_mut() {
        operation["parameters"] = parameters.clone();
    }
    operations["POST /items"] = operation(&item, 201, &item);
    let mock = with_operations(operations);
    for (tags, status) in [(vec!["a"], "new"), (vec!["a", "b"], "open"), (vec![], "done")] {
        write(&mock, "POST /items", json!({ "tags": tags, "status": status })).await;
    }

    for (query, ids, note) in [
        ("tag=b", vec![2], ""),
        ("ids=1&ids=3", vec![1, 3], ""),
        ("statuses=new,done", vec![1, 3], ""),
        ("size=2&undeclared=1", vec![1, 2], ""),
        ("stats=full", vec![1, 2, 3], "`stats` had no effect"),
        ("tag=a&sort=status&q=x", vec![1, 2], "`q`, `sort` had no effect"),
    ] {
        let reply = send(&mock, &format!("GET /items?{query}")).await;
        assert_eq!((column(&reply.json(), "id"), reply.header("mock-note")), (json!(ids), note));
    }
    assert_eq!(send(&mock, "GET /items/1?state=closed").await.notes(), ["`state` had no effect"]);
    assert_eq!(send(&mock, "GET /items/1?q=x").await.notes(), ["`q` had no effect"]);
    assert_eq!(
        send(&mock, "DELETE /items?q=x").await.notes(),
        ["`q` had no effect", "nothing was deleted because a parameter isn't a recognized filter"]
    );
}
