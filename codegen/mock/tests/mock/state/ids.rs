//! The ids that the mock assigns, and those that callers choose.

use counterpart_mock::Mock;
use serde_json::{Value, json};

use super::{
    array, column, deleting, get, in_path, object, operation, pet, reading, with_operations, write,
};
use crate::support::{mock, send};

/// Pets at `/pets/{parameter}`, which have a `name` and these further properties.
fn pets(parameter: &str, schema: &Value, mut properties: Value) -> Mock {
    properties["name"] = json!({ "type": "string" });
    let pet = object(properties);
    let mut create = operation(&pet, 201, &pet);
    create["responses"]["409"] = json!({ "description": "" });
    let mut read = reading(&pet);
    read["parameters"] = json!([in_path(parameter, schema.clone())]);

    with_operations(json!({
        "POST /pets": create,
        "GET /pets": reading(&array(&pet)),
        format!("GET /pets/{{{parameter}}}"): read,
        format!("PATCH /pets/{{{parameter}}}"): operation(&pet, 200, &pet),
    }))
}

#[tokio::test]
async fn assigned_ids_differ_and_satisfy_the_path_and_the_property() {
    for schema in [
        json!({ "type": "integer", "minimum": 1000, "multipleOf": 7 }),
        json!({ "type": "string", "example": "pet_1" }),
        json!({ "type": "string", "format": "uuid" }),
        json!({ "type": "string", "pattern": "^pet_[a-z0-9]{8}$" }),
        json!({ "type": "string", "minLength": 24, "maxLength": 24 }),
    ] {
        let validator = jsonschema::options().should_validate_formats(true).build(&schema).unwrap();
        let mock = pets("petId", &schema, json!({ "id": schema }));
        for name in ["Rex", "Tom", "Kim"] {
            let created = write(&mock, "POST /pets", json!({ "name": name })).await;
            assert!(validator.is_valid(&created.json()["id"]), "{schema}: {}", created.text());
            assert_eq!(get(&mock, created.header("location")).await, created.json(), "{schema}");
        }
        assert_eq!(column(&get(&mock, "/pets").await, "name"), json!(["Rex", "Tom", "Kim"]));
    }
}

#[tokio::test]
async fn a_kind_without_a_free_id_is_full() {
    let schema = json!({ "type": "integer", "minimum": 1, "maximum": 1 });
    let mock = pets("id", &schema, json!({ "id": schema }));
    assert_eq!(write(&mock, "POST /pets", json!({})).await.status, 201);
    assert_eq!(write(&mock, "POST /pets", json!({})).await.status, 507);
}

#[tokio::test]
async fn a_chosen_id_is_kept_and_cannot_be_taken_twice() {
    let integer = json!({ "type": "integer" });
    let mock = pets("id", &integer, json!({ "id": integer }));
    for pet in [json!({ "id": 2, "name": "Rex" }), json!({}), json!({ "id": 0 })] {
        write(&mock, "POST /pets", pet).await;
    }
    assert_eq!(column(&get(&mock, "/pets").await, "id"), json!([2, 1, 3]));

    let twice = write(&mock, "POST /pets", json!({ "id": 2, "name": "Tom" })).await;
    assert_eq!((twice.status, twice.notes()), (409, vec!["`/pets/2` already exists"]));
    assert_eq!(get(&mock, "/pets/2").await["name"], "Rex");
}

#[tokio::test]
async fn a_name_in_the_path_moves_with_a_change() {
    let id = json!({ "type": "integer", "readOnly": true, "example": 5 });
    let mock = pets("pet", &json!({ "type": "string" }), json!({ "id": id }));
    let created = write(&mock, "POST /pets", json!({ "name": "Zoë / 1" })).await;
    assert_eq!(created.header("location"), "/pets/Zo%C3%AB%20%2F%201");
    write(&mock, "POST /pets", json!({ "name": "Tom" })).await;

    let rename = format!("PATCH {}", created.header("location"));
    assert_eq!(write(&mock, &rename, json!({ "name": "Tom" })).await.status, 409);
    assert_eq!(write(&mock, &rename, json!({ "name": "Rex" })).await.status, 200);
    assert_eq!(write(&mock, &rename, json!({})).await.status, 404);
    assert_eq!(get(&mock, "/pets/Rex").await["id"], 1);
    assert_eq!(column(&get(&mock, "/pets").await, "id"), json!([1, 2]));
}

#[tokio::test]
async fn put_creates_a_resource_at_its_path() {
    let setting = object(json!({ "key": { "type": "string" }, "value": { "type": "string" } }));
    let mut put = operation(&setting, 201, &setting);
    put["responses"]["200"] = put["responses"]["201"].clone();
    let mock = with_operations(json!({
        "PUT /settings/{key}": put,
        "GET /settings/{key}": reading(&setting),
        "DELETE /settings/{key}": deleting(),
        "GET /settings": reading(&array(&setting)),
    }));

    assert_eq!(send(&mock, "GET /settings/theme").await.status, 404);
    assert_eq!(write(&mock, "PUT /settings/theme", json!({ "value": "dark" })).await.status, 201);
    let again = write(&mock, "PUT /settings/theme", json!({ "key": "x", "value": "pale" })).await;
    assert_eq!(again.status, 200);
    assert_eq!(get(&mock, "/settings").await, json!([{ "key": "theme", "value": "pale" }]));
}

#[tokio::test]
async fn a_change_at_the_collection_has_the_id_in_its_body() {
    let pet = object(json!({ "id": { "type": "integer" }, "name": { "type": "string" } }));
    let mock = with_operations(json!({
        "POST /pet": operation(&pet, 200, &pet),
        "PUT /pet": operation(&pet, 200, &pet),
        "GET /pet/{petId}": reading(&pet),
        "GET /pet/findAll": reading(&array(&pet)),
    }));
    write(&mock, "POST /pet", json!({ "id": 7, "name": "Rex" })).await;
    assert_eq!(write(&mock, "PUT /pet", json!({ "id": 8, "name": "Tom" })).await.status, 404);
    write(&mock, "PUT /pet", json!({ "id": 7, "name": "Kim" })).await;
    assert_eq!(get(&mock, "/pet/findAll").await, json!([{ "id": 7, "name": "Kim" }]));
}

#[tokio::test]
async fn a_creation_that_responds_without_the_resource_names_its_id() {
    for (response, expected) in [
        (Value::Null, ""),
        (json!({ "type": "integer" }), "1"),
        (object(json!({ "petId": { "type": "string" } })), r#"{"petId":"1"}"#),
    ] {
        let mock = with_operations(json!({
            "POST /pets/": operation(&pet(), 201, &response),
            "GET /pets/{id}/": reading(&pet()),
        }));
        let created = write(&mock, "POST /pets/", json!({ "name": "Rex" })).await;
        assert_eq!((created.text(), created.header("location")), (expected, "/pets/1/"));
        assert_eq!(get(&mock, "/pets/1/").await, json!({ "id": 1, "name": "Rex" }));
    }
}

#[tokio::test]
async fn a_path_can_have_the_owner_and_the_name() {
    let repo = "{ description: '', content:
        { application/json: { schema: { $ref: '#/components/schemas/Repo' } } } }";
    let text = "in: path, required: true, schema: { type: string }";
    let mock = mock(&format!(
        "paths:
  /user/repos: {{ post: {{ requestBody: {repo}, responses: {{ 201: {repo} }} }} }}
  /repos/{{owner}}/{{repo}}:
    parameters: [{{ name: owner, {text} }}, {{ name: repo, {text} }}]
    get: {{ responses: {{ 200: {repo} }} }}
components:
  schemas:
    Repo:
      type: object
      properties:
        id: {{ type: integer, readOnly: true }}
        name: {{ type: string }}
        owner: {{ type: object, readOnly: true,
          properties: {{ login: {{ type: string, example: ann }} }} }}"
    ))
    .with_state(10);
    let created = write(&mock, "POST /user/repos", json!({ "name": "notes" })).await;
    assert_eq!(get(&mock, "/repos/ann/notes").await, created.json());
}

#[tokio::test]
async fn the_name_may_be_in_the_metadata() {
    let text = json!({ "type": "string" });
    let pod = object(json!({ "metadata": object(json!({ "name": text })), "kind": text }));
    let mock = with_operations(
        json!({ "POST /pods": operation(&pod, 201, &pod), "GET /pods/{name}": reading(&pod) }),
    );
    let web = json!({ "metadata": { "name": "web" } });
    write(&mock, "POST /pods", web.clone()).await;
    assert_eq!(get(&mock, "/pods/web").await, web);
}

#[tokio::test]
async fn a_resource_without_declared_properties_gets_an_id() {
    let any = json!({ "type": "object" });
    let mock = with_operations(
        json!({ "POST /pages": operation(&any, 200, &any), "GET /pages/{pageId}": reading(&any) }),
    );
    let created = write(&mock, "POST /pages", json!({ "text": "a" })).await.json();
    assert_eq!(created, json!({ "id": "1", "text": "a" }));
    assert_eq!(get(&mock, "/pages/1").await, created);
}

/// Pets whose own path takes any string, and the path of whose toys has this schema.
fn pets_with_toys(schema: Value) -> Mock {
    let pet = object(json!({ "id": { "type": "string", "readOnly": true } }));
    let mut toys = reading(&array(&json!({ "type": "string" })));
    toys["parameters"] = json!([in_path("id", schema)]);

    with_operations(json!({
        "POST /pets": operation(&pet, 201, &pet),
        "GET /pets/{id}": reading(&pet),
        "GET /pets/{id}/toys": toys,
    }))
}

#[tokio::test]
async fn assigned_ids_satisfy_the_paths_below_the_resource() {
    for schema in [
        json!({ "type": "string", "format": "uuid" }),
        json!({ "type": "string", "pattern": "^pet_[a-z]{8}$" }),
        json!({ "type": "integer", "minimum": 1000 }),
    ] {
        let mock = pets_with_toys(schema);
        let created = write(&mock, "POST /pets", json!({})).await;
        get(&mock, &format!("{}/toys", created.header("location"))).await;
    }
}

#[tokio::test]
async fn a_path_below_the_resource_does_not_limit_the_number_of_ids() {
    let mock = pets_with_toys(json!({ "type": "string", "enum": ["mine"] }));
    for id in ["mine", "2"] {
        assert_eq!(write(&mock, "POST /pets", json!({})).await.json()["id"], id);
    }
}
