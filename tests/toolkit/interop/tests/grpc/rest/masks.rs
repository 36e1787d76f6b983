//! The paths that a handler receives for a `FieldMask`, in requests of many shapes.

use bytes::Bytes;
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_grpc::RestBindings;
use counterpart_grpc::json::pool;
use counterpart_grpc::rest::RestLayer;
use counterpart_proto::{Documents, Model, Purpose, Request};
use http_body_util::{BodyExt as _, Full};
use prost_reflect::{DynamicMessage, ReflectMessage as _, Value};
use prost_types::FieldMask;
use tonic::Status;
use tonic::codegen::Service as _;
use tower_layer::Layer as _;

use super::strict::{outcome, request};

const PROTO: &str = r#"syntax = "proto3";
import "google/protobuf/any.proto";
import "google/protobuf/field_mask.proto";
import "google/protobuf/struct.proto";

service Shop {
  rpc Get(GetRequest) returns (Book);
  rpc List(GetRequest) returns (ListResponse);
  rpc Update(UpdateRequest) returns (Book);
  rpc UpdateFlat(FlatRequest) returns (ListResponse);
  rpc UpdateAll(BatchRequest) returns (ListResponse);
  rpc UpdateNotes(NotesRequest) returns (Book);
}

message Author { string given_name = 1; }
message Book {
  string name = 1;
  int32 page_count = 2;
  string ISBN = 3;
  string subtitle = 4 [json_name = "secondTitle"];
  map<string, string> user_labels = 5;
  map<string, Author> roles = 6;
  map<int32, string> pages = 7;
  repeated Author authors = 8;
  google.protobuf.Struct notes = 9;
  google.protobuf.Any extra = 10;
  google.protobuf.FieldMask update_mask = 11;
}
message ListResponse { repeated Book books = 1; string next_page_token = 2; }

message GetRequest {
  google.protobuf.FieldMask read_mask = 1;
  google.protobuf.FieldMask other = 2;
  map<int32, string> pages = 3;
  google.protobuf.Struct notes = 4;
}
message UpdateRequest { Book book = 1; google.protobuf.FieldMask update_mask = 2; bool force = 3; }
message FlatRequest {
  map<string, string> user_labels = 1;
  google.protobuf.FieldMask update_mask = 2;
}
message BatchRequest { repeated UpdateRequest requests = 1; }
message NotesRequest {
  google.protobuf.Struct notes = 1;
  google.protobuf.FieldMask update_mask = 2;
}
"#;

macro_rules! bindings {
    ($descriptors:ident) => {
        counterpart_grpc::rest_bindings! {
            $descriptors;
            "GET" "/book" => "/Shop/Get",
            "GET" "/books" => "/Shop/List",
            "PATCH" "/book" => "/Shop/Update" body "book",
            "PUT" "/book" => "/Shop/Update" body "book",
            "POST" "/whole" => "/Shop/Update" body "*",
            "PATCH" "/flat" => "/Shop/UpdateFlat" body "*",
            "POST" "/batch" => "/Shop/UpdateAll" body "*",
            "PATCH" "/notes" => "/Shop/UpdateNotes" body "notes",
        }
    };
}

fn descriptors() -> &'static [u8] {
    let documents = Documents::texts([("shop.proto", PROTO)]);
    let roots = ["shop.proto".to_owned()];
    let request = Request { name: "shop", version: "1.0.0", roots: &roots, documents };
    let mut diagnostics = Diagnostics::default();
    let model =
        Model::load(&request, Purpose::Comparison, &mut Sources::default(), &mut diagnostics);
    model.unwrap_or_else(|| panic!("{diagnostics:?}")).descriptors().to_vec().leak()
}

/// The paths of all masks in a value.
fn paths(value: &Value) -> Vec<String> {
    match value {
        Value::Message(mask) if mask.descriptor().name() == "FieldMask" => {
            let paths = mask.get_field_by_name("paths").unwrap();
            paths.as_list().unwrap().iter().map(|path| path.as_str().unwrap().to_owned()).collect()
        }
        Value::Message(message) => message.fields().flat_map(|(_, value)| paths(value)).collect(),
        Value::List(items) => items.iter().flat_map(paths).collect(),
        _ => Vec::new(),
    }
}

/// Each row has a request, its body, and the paths that the service receives, separated by ` + `.
/// For a refusal, it has `400` and a part of the message. A full stop stands for its end.
async fn check(bindings: RestBindings, options: fn(RestLayer) -> RestLayer, rows: &str) {
    let shop = pool(bindings.file_descriptor_set).unwrap().get_service_by_name("Shop").unwrap();
    let report = move |uri: http::Uri, body: axum::body::Body| async move {
        let status = match axum::body::to_bytes(body, usize::MAX).await {
            Ok(frame) => {
                let name = uri.path().rsplit('/').next().unwrap();
                let method = shop.methods().find(|method| method.name() == name).unwrap();
                let message = DynamicMessage::decode(method.input(), &frame[5..]).unwrap();
                Status::aborted(paths(&Value::Message(message)).join(" + "))
            }
            Err(error) => Status::from_error(error.into_inner()),
        };
        status.into_http::<tonic::body::Body>()
    };
    let mut server = options(RestLayer::new(bindings)).layer(axum::Router::new().fallback(report));

    for row in rows.lines().map(str::trim).filter(|row| !row.is_empty()) {
        let cells: Vec<&str> = row.split(" | ").collect();
        let [line, body, expected] = cells[..] else { panic!("{row}") };
        let request = request(&line.replace('`', "%60"), body);
        let (status, text) = outcome(server.call(request).await.unwrap()).await;

        let json: serde_json::Value = serde_json::from_str(&text).unwrap();
        let message = json["message"].as_str().unwrap();
        match expected.strip_prefix("400 ") {
            Some(part) => {
                assert!(status == 400 && format!("{message}.").contains(part), "{row}: {text}");
            }
            None => assert_eq!((status, message), (409, expected), "{row}"),
        }
    }
}

#[tokio::test]
async fn only_the_names_of_fields_are_converted() {
    let rows = r#"
        PATCH /book?updateMask=userLabels.myKey,user_labels.my_key | {} | user_labels.myKey + user_labels.my_key
        PATCH /book?updateMask=roles.firstEditor.givenName,roles.*.givenName | {} | roles.firstEditor.given_name + roles.*.given_name
        PATCH /book?updateMask=userLabels.`a.B,c`,userLabels.`a``B`,pageCount, | {} | user_labels.`a.B,c` + user_labels.`a``B` + page_count
        PATCH /book?updateMask=notes.myKey.innerKey,extra.pageCount,pages.-1 | {} | notes.myKey.innerKey + extra.page_count + pages.-1
        PATCH /book?updateMask=ISBN,secondTitle,authors.*.givenName,* | {} | ISBN + subtitle + authors.*.given_name + *
        PUT /book?updateMask=userLabels.myKey | {} | user_labels.myKey
        PATCH /notes?updateMask=myKey | {} | myKey
        GET /book?readMask=userLabels.myKey | {} | user_labels.myKey
        GET /book?other=userLabels.myKey,noField | {} | user_labels.myKey + no_field
        GET /books?readMask=userLabels.myKey,books.pageCount,nextPageToken | {} | user_labels.myKey + books.page_count + next_page_token
        POST /whole | {"updateMask":"userLabels.myKey,page_count"} | user_labels.myKey + page_count
        PATCH /flat | {"updateMask":"userLabels.myKey"} | user_labels.myKey
        POST /batch | {"requests":[{"updateMask":"userLabels.myKey"}]} | user_labels.myKey
        POST /whole | {"book":{"updateMask":"storedText.asData"}} | stored_text.as_data
        PATCH /book | {"notes":{"a.b":{"myKey":1},"*":1,"a`":1,"x-y":1}} | notes.`*` + notes.`a.b`.myKey + notes.`a``` + notes.x-y
        PATCH /notes | {"":1} | ``
    "#;
    let descriptors = descriptors();
    check(bindings!(descriptors), |layer| layer, rows).await;
    check(bindings!(descriptors), RestLayer::lenient, rows).await;
}

#[tokio::test]
async fn an_inferred_mask_has_the_last_of_several_properties_with_one_name() {
    let rows = r#"
        PATCH /notes | {"b":{"x":1},"a":0,"\u0062":{"y":1},"a-b":{"c":1},"a":{"z":{}},"a-b":0} | a.z + a-b + b.y
        PATCH /book | {"notes":{"a":1},"name":"x","notes":{"b":{"c":{"d":1},"c":1}}} | name + notes.b.c
    "#;
    let descriptors = descriptors();
    check(bindings!(descriptors), RestLayer::lenient, rows).await;
}

#[tokio::test]
async fn a_path_that_no_value_has_is_refused() {
    let rows = r#"
        PATCH /book?updateMask=book.name | {} | 400 `updateMask`: `Book` has no field `book.name`
        PATCH /book?updateMask=force | {} | 400 `Book` has no field `force`
        PATCH /book?updateMask=roles.editor.name | {} | 400 no field `roles.editor.name`
        PATCH /book?updateMask=userLabels.a.b | {} | 400 no field `userLabels.a.b`; a key with a dot needs backticks
        PATCH /book?updateMask=userLabels. | {} | 400 no field `userLabels.`
        PATCH /book?updateMask=userLabels.`a,name | {} | 400 no field `userLabels.`a,name`
        PATCH /book?updateMask=name.a,name | {} | 400 no field `name.a`.
        PATCH /book?updateMask=pages.01 | {} | 400 no field `pages.01`
        PATCH /book?updateMask=authors.0 | {} | 400 no field `authors.0`
        PATCH /book?updateMask=*.name | {} | 400 no field `*.name`
        PATCH /book?updateMask=, | {} | 400 no field ``
        PATCH /book?updateMask.paths=titel | {} | 400 a mask is one parameter
        PUT /book?updateMask=titel | {} | 400 no field `titel`
        GET /book?readMask=titel | {} | 400 `readMask`: `Book` has no field `titel`
        GET /book?readMask=givenName | {} | 400 no field `givenName`
        GET /books?readMask=titel | {} | 400 no field `titel`
        POST /whole | {"updateMask":"force"} | 400 updateMask: `Book` has no field `force`
        PATCH /flat | {"updateMask":"labels"} | 400 no field `labels`
        POST /batch | {"requests":[{"updateMask":"titel"}]} | 400 requests.0.updateMask: `Book` has no
    "#;
    let descriptors = descriptors();
    check(bindings!(descriptors), |layer| layer, rows).await;

    let rows = "GET /book?readMask=noField,name | {} | no_field + name";
    check(bindings!(descriptors), RestLayer::lenient, rows).await;
}

/// The status and the body of a response whose book has a mask with these paths.
async fn returned(bindings: RestBindings, paths: &[&str]) -> (u16, serde_json::Value) {
    let mask = FieldMask { paths: paths.iter().map(|path| (*path).to_owned()).collect() };
    let mut book = Vec::new();
    prost::encoding::message::encode(11, &mask, &mut book);
    let frame = [&[0][..], &u32::try_from(book.len()).unwrap().to_be_bytes(), &book].concat();

    let respond = async move || {
        let mut trailers = http::HeaderMap::new();
        trailers.insert("grpc-status", 0.into());
        let body = Full::new(Bytes::from(frame)).with_trailers(async { Some(Ok(trailers)) });
        ([("content-type", "application/grpc")], axum::body::Body::new(body))
    };
    let mut server = RestLayer::new(bindings).layer(axum::Router::new().fallback(respond));
    let (status, text) = outcome(server.call(request("GET /book", "")).await.unwrap()).await;
    (status, serde_json::from_str(&text).unwrap())
}

#[tokio::test]
async fn a_response_has_the_paths_that_proto_json_cannot_write() {
    let paths = ["page_count", "user_labels.myKey", "ISBN", "notes.`a_1,b`", "authors.given_name"];
    let descriptors = descriptors();

    let (status, book) = returned(bindings!(descriptors), &paths).await;
    assert_eq!(status, 200, "{book}");
    let expected = "pageCount,user_labels.myKey,ISBN,notes.`a_1,b`,authors.givenName";
    assert_eq!(book["updateMask"], expected);
}

#[tokio::test]
async fn a_key_in_the_query_is_given_once() {
    let rows = r"
        GET /book?pages[1]=a&pages[2]=b&readMask=name | {} | name
        GET /book?pages[1]=a&pages[1]=b | {} | 400 `pages[1]`: it is given more than once
        GET /book?pages[1]=a&pages[01]=b | {} | 400 `pages[01]`: it is given more than once
        GET /book?pages[0]=&pages[-0]=b | {} | 400 `pages[-0]`: it is given more than once
        GET /book?notes=%7B%22a%22:1,%22a%22:2%7D | {} | 400 `notes`: a: it is given more than once
    ";
    let descriptors = descriptors();
    check(bindings!(descriptors), |layer| layer, rows).await;
}
