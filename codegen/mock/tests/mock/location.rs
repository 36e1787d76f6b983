//! The header field `Location` of a mock without state.

use counterpart_mock::Mock;

use crate::support::{mock, send};

/// `POST /owners/{owner}/pets` responds with this declaration of `Location`, and this schema.
fn creating(location: &str, schema: &str) -> Mock {
    let owner = "{ name: owner, in: path, required: true, schema: { type: string } }";
    let id = "{ name: petId, in: path, required: true, schema: { type: integer, minimum: 10 } }";
    mock(&format!(
        "servers: [{{ url: /v1 }}]
paths:
  /owners/{{owner}}/pets:
    parameters: [{owner}]
    post:
      responses:
        201:
          description: ''
          headers: {{ Location: {location} }}
          content: {{ application/json: {{ schema: {schema} }} }}
  /owners/{{owner}}/pets/{{petId}}:
    parameters: [{owner}, {id}]
    delete: {{ responses: {{ 204: {{ description: '' }} }} }}"
    ))
}

#[tokio::test]
async fn it_is_the_path_of_the_resource_in_the_body() {
    let text = "{ schema: { type: string } }";
    let pet = "{ type: object, properties: { id: { type: integer, example: 77 } } }";
    let wrapped = format!("{{ type: object, properties: {{ data: {pet} }} }}");
    for (location, schema, expected) in [
        (text, pet, "/v1/owners/a%20b/pets/77"),
        (text, &wrapped, "/v1/owners/a%20b/pets/77"),
        (text, "{ type: object }", "/v1/owners/a%20b/pets/10"),
        (
            "{ schema: { type: string, format: uri } }",
            pet,
            "http://localhost:81/v1/owners/a%20b/pets/77",
        ),
        ("{ schema: { type: string }, example: /given }", pet, "/given"),
    ] {
        let request = "POST /v1/owners/a%20b/pets\nHost: localhost:81";
        let reply = send(&creating(location, schema), request).await;
        assert_eq!(reply.header("location"), expected, "{location} {schema}");
    }
}

#[tokio::test]
async fn it_continues_the_collection_if_the_resource_has_no_operation() {
    let response = "{ description: '', headers: { Location: { schema: { type: string } } } }";
    let mock = mock(&format!(
        "paths: {{ /pets: {{ post: {{ responses: {{ 201: {response} }} }},
            put: {{ responses: {{ 201: {response} }} }} }} }}"
    ));
    assert_eq!(send(&mock, "POST /pets").await.header("location"), "/pets/1");
    assert_eq!(send(&mock, "PUT /pets").await.header("location"), "/pets");
}
