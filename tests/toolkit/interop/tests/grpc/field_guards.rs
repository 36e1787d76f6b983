//! `INPUT_ONLY` fields in responses, `OUTPUT_ONLY` fields in requests, and unknown enum numbers.

use std::collections::HashMap;

use counterpart_build::{Build, Sides};
use counterpart_interop_tests::accounts::accounts::{self, Client, GetUserError};
use counterpart_interop_tests::accounts::grpc::{
    self, Call, CallError, Failure, Receiver, Responses, StatusError,
};
use counterpart_interop_tests::accounts::locks::types::locks::{Key, Lock, lock::Dial};
use counterpart_interop_tests::accounts::registry::{self, operations};
use counterpart_interop_tests::accounts::types::accounts::{
    CreateUserRequest, Name, Profile, PurgeRequest, Received, Sample, UpdateUserRequest, User,
    purge_request::Limit, user::Login,
};
use counterpart_interop_tests::accounts::validation::Validate as _;
use counterpart_interop_tests::accounts::{REST_BINDINGS, problem};
use prost::Message;
use prost_types::Any;
use serde_json::{Value, json};

use crate::archive::listen;
use crate::projects::{folder, write_files};
use crate::rest::http_client;

const SECRET: &str = "hunter2";
const UNKNOWN: i32 = 7;

type Outcome<T> = Result<T, Failure<StatusError>>;

/// Returns stored users with their secrets, and reports the requests that it receives.
struct Store;

impl accounts::Handlers for Store {
    async fn get_user(&self, _: Call, request: Name) -> Result<User, Failure<GetUserError>> {
        match request.name.as_str() {
            "taken" => Err(problem::Taken::new("taken", stored(SECRET)).into()),
            "broken" => Ok(broken()),
            "taken and broken" => Err(problem::Taken::new("taken", broken()).into()),
            _ => Ok(stored(SECRET)),
        }
    }

    async fn watch_user(&self, _: Call, _: Name, users: Responses<'_, User>) -> Outcome<()> {
        let users = users.open();
        users.send(stored(SECRET)).await?;
        users.send(stored(SECRET)).await?;
        Err(problem::Taken::new("taken", stored(SECRET)).into())
    }

    async fn create_user(&self, _: Call, request: CreateUserRequest) -> Outcome<Received> {
        Ok(received(&request))
    }

    async fn batch_create_users(
        &self,
        _: Call,
        mut requests: Receiver<CreateUserRequest>,
    ) -> Outcome<Received> {
        Ok(received(&requests.message().await?.unwrap()))
    }

    async fn create_or_update_user(
        &self,
        _: Call,
        request: CreateUserRequest,
    ) -> Outcome<Received> {
        Ok(received(&request))
    }

    async fn create_named_user(&self, _: Call, request: CreateUserRequest) -> Outcome<Received> {
        Ok(received(&request))
    }

    async fn update_user(&self, _: Call, request: UpdateUserRequest) -> Outcome<Received> {
        Ok(Received {
            mask: request.update_mask.unwrap().paths,
            ..received(&request.user.unwrap())
        })
    }

    async fn purge(&self, _: Call, request: PurgeRequest) -> Outcome<Received> {
        Ok(received(&request))
    }

    async fn purge_leniently(&self, _: Call, request: PurgeRequest) -> Outcome<Received> {
        Ok(received(&request))
    }

    async fn report(&self, _: Call, mut samples: Receiver<Sample>) -> Outcome<Received> {
        Ok(received(&samples.message().await?.unwrap()))
    }

    async fn restore(&self, _: Call, request: Profile) -> Outcome<Received> {
        Ok(received(&request))
    }
}

impl registry::server::Registry for Store {
    async fn create_user(
        &self,
        _: counterpart_grpc::Call,
        request: CreateUserRequest,
    ) -> Result<User, operations::CreateUserError> {
        Ok(request.user.unwrap())
    }

    async fn purge(
        &self,
        _: counterpart_grpc::Call,
        _: PurgeRequest,
        users: counterpart_grpc::Sender<User>,
    ) -> Result<(), operations::PurgeError> {
        users.send(stored(SECRET)).await.unwrap();
        Ok(())
    }
}

fn received(request: &impl Message) -> Received {
    Received { request: request.encode_to_vec(), mask: Vec::new() }
}

fn pack(user: Vec<u8>) -> Any {
    Any { type_url: "type.googleapis.com/accounts.User".to_owned(), value: user }
}

fn broken() -> User {
    User { attachment: Some(pack(b"\x1a\x09cut".into())), ..stored(SECRET) }
}

/// Returns a user with `secret` in every kind of `INPUT_ONLY` field, or in none if it's empty.
fn stored(secret: &str) -> User {
    let is_set = !secret.is_empty();
    let plain = User { title: "Dr".to_owned(), password: secret.to_owned(), ..User::default() };
    let with_token =
        User { login: is_set.then(|| Login::Token(secret.to_owned())), ..plain.clone() };
    User {
        admin: true,
        manager: Some(Box::new(User { manager: Some(Box::new(plain.clone())), ..plain.clone() })),
        reports: vec![plain.clone(), with_token],
        contacts: HashMap::from([("bo".to_owned(), plain.clone())]),
        answers: is_set.then(|| ("pet".to_owned(), secret.to_owned())).into_iter().collect(),
        login: Some(Login::Delegate(Box::new(plain.clone()))),
        lock: Some(Lock {
            label: Some("door".to_owned()),
            key: Key { cut: secret.to_owned() },
            dial: Some(Dial { turns: Some(3), code: is_set.then_some(1234) }),
        }),
        attachment: Some(pack(plain.encode_to_vec())),
        ..plain
    }
}

/// Returns a user who has set every `OUTPUT_ONLY` field, or none.
fn applicant(is_bold: bool) -> CreateUserRequest {
    let plain = User {
        name: if is_bold { "root" } else { "" }.to_owned(),
        password: SECRET.to_owned(),
        admin: is_bold,
        login: is_bold.then(|| Login::Badge("gold".to_owned())),
        profile: Some(Profile { state: 1, visits: is_bold.into(), earlier: None }),
        ..User::default()
    };
    let contacts = HashMap::from([("bo".to_owned(), plain.clone())]);
    CreateUserRequest { user: Some(User { reports: vec![plain.clone()], contacts, ..plain }) }
}

fn client() -> Client<grpc::Server<accounts::Routes<Store>>> {
    Client::new(accounts::service(Store))
}

fn name(name: &str) -> Name {
    Name { name: name.to_owned(), pin: String::new() }
}

fn request_in<M: Message + Default>(response: grpc::Response<Received>) -> M {
    M::decode(response.into_inner().request.as_slice()).unwrap()
}

/// Serves every protocol until the test's runtime ends, and returns the URL.
fn serve() -> String {
    let (incoming, url) = listen();
    let server = grpc::rest::server(REST_BINDINGS).accept_connect();
    let router = server.add_service(accounts::service(Store));
    tokio::spawn(
        router.add_service(registry::server::registry(Store)).serve_with_incoming(incoming),
    );
    url
}

async fn send_json(method: &str, url: String, body: Value) -> (u16, Value) {
    let request = http_client().request(method.parse().unwrap(), url).body(body.to_string());
    let response = request.send().await.unwrap();
    (response.status().as_u16(), serde_json::from_str(&response.text().await.unwrap()).unwrap())
}

fn frame(message: &[u8]) -> Vec<u8> {
    [&[0][..], &u32::try_from(message.len()).unwrap().to_be_bytes(), message].concat()
}

async fn post(url: String, content_type: &str, body: Vec<u8>) -> Vec<u8> {
    let request = http_client().post(url).header("content-type", content_type);
    let response = request.header("connect-protocol-version", "1").body(body).send().await.unwrap();
    response.bytes().await.unwrap().into()
}

fn contains(bytes: &[u8], part: &[u8]) -> bool {
    bytes.windows(part.len()).any(|window| window == part)
}

#[tokio::test]
async fn responses_and_error_details_have_no_input_only_field_at_any_depth() {
    assert_eq!(client().get_user(name("al")).await.unwrap().into_inner(), stored(""));

    let Err(CallError::Problem(GetUserError::Taken(taken))) =
        client().get_user(name("taken")).await
    else {
        panic!("expected `Taken`");
    };
    assert_eq!(*taken.detail(), stored(""));

    let mut users = client().watch_user(name("al")).await.unwrap().into_inner();
    for _ in 0..2 {
        assert_eq!(users.message().await.unwrap(), Some(stored("")));
    }
    let Err(CallError::Problem(error)) = users.message().await else { panic!("expected an error") };
    assert_eq!(error.details()[0], pack(stored("").encode_to_vec()));
}

#[tokio::test]
async fn a_response_that_cannot_be_cleared_is_not_sent() {
    let error = client().get_user(name("broken")).await.unwrap_err();
    assert_eq!(error.code(), grpc::Code::Internal);

    let error = client().get_user(name("taken and broken")).await.unwrap_err();
    let CallError::Status(status) = error else { panic!("expected a bare status: {error}") };
    assert_eq!((status.message(), status.details()), ("taken", &[][..]));
}

#[tokio::test]
async fn every_protocol_sends_the_cleared_encoding() {
    let url = serve();
    // This includes the default of a proto2 `required` field, without which Go and Java refuse it.
    let cleared = stored("").encode_to_vec();
    for (method, content_type, body) in [
        ("GetUser", "application/grpc-web+proto", frame(b"")),
        ("WatchUser", "application/grpc-web+proto", frame(b"")),
        ("GetUser", "application/proto", Vec::new()),
        ("WatchUser", "application/connect+proto", frame(b"")),
    ] {
        let response = post(format!("{url}/accounts.Accounts/{method}"), content_type, body).await;
        assert!(contains(&response, &cleared), "{method} as {content_type}");
        assert!(!contains(&response, SECRET.as_bytes()), "{method} as {content_type}");
    }
}

#[tokio::test]
async fn json_has_no_key_for_an_input_only_field() {
    let url = serve();
    let mut texts = Vec::new();
    for path in ["al", "al:watch", "taken"] {
        let response = http_client().get(format!("{url}/users/{path}")).send().await.unwrap();
        texts.push(response.text().await.unwrap());
    }
    let connect = post(format!("{url}/accounts.Accounts/GetUser"), "application/json", "{}".into());
    texts.push(String::from_utf8(connect.await).unwrap());

    for text in &texts {
        assert!(text.contains(r#""dial":{"turns":3}"#), "{text}");
        for hidden in [SECRET, "password", "answers", "token"] {
            assert!(!text.contains(hidden), "{hidden}: {text}");
        }
    }
    assert!(texts[0].contains(r#""name":"""#), "other defaults stay: {}", texts[0]);
}

#[tokio::test]
async fn only_create_methods_clear_output_only_fields() {
    let created = client().create_user(applicant(true)).await.unwrap();
    assert_eq!(request_in::<CreateUserRequest>(created), applicant(false));

    let batch = client().batch_create_users(tokio_stream::once(applicant(true))).await.unwrap();
    assert_eq!(request_in::<CreateUserRequest>(batch), applicant(false));

    let upserted = client().create_or_update_user(applicant(true)).await.unwrap();
    assert_eq!(request_in::<CreateUserRequest>(upserted), applicant(true));

    let named = client().create_named_user(applicant(true)).await.unwrap();
    let user = request_in::<CreateUserRequest>(named).user.unwrap();
    assert_eq!((user.name.as_str(), user.admin), ("root", false));
    assert_eq!(user.reports[0].name, "");
}

#[tokio::test]
async fn a_request_is_validated_as_it_was_sent() {
    // `visits` must be positive, which the test above shows that a caller can satisfy.
    let error = client().create_user(applicant(false)).await.unwrap_err();
    assert!(error.to_string().contains("visits: must be greater than 0"), "{error}");

    // Clearing `badge` mustn't bring back the invalid `alias` that it replaced.
    let logins = [Login::Alias("too long".to_owned()), Login::Badge("gold".to_owned())];
    let body = logins.map(|login| {
        let user = Some(User { login: Some(login), ..User::default() });
        CreateUserRequest { user }.encode_to_vec()
    });
    let url = format!("{}/accounts.Accounts/CreateUser", serve());
    let response = post(url, "application/proto", body.concat()).await;
    let expected = received(&CreateUserRequest { user: Some(User::default()) });
    assert_eq!(Received::decode(response.as_slice()).unwrap(), expected);
}

#[tokio::test]
async fn rest_infers_no_mask_path_for_an_output_only_field() {
    let url = format!("{}/users/al", serve());
    let body = json!({ "admin": true, "password": "a", "manager": { "admin": true, "title": "" } });
    let (_, response) = send_json("PATCH", url.clone(), body).await;
    assert_eq!(response["mask"], json!(["manager.title", "password"]));

    let (status, response) = send_json("PATCH", url.clone(), json!({ "admin": true })).await;
    let message = "invalid request body: it only has output-only fields, and `updateMask` is empty";
    assert_eq!((status, &response["message"]), (400, &json!(message)));

    let masked = format!("{url}?updateMask=admin");
    let (_, response) = send_json("PATCH", masked, json!({ "admin": true })).await;
    assert_eq!(response["mask"], json!(["admin"]));
}

#[tokio::test]
async fn an_unknown_enum_number_directly_in_a_request_is_refused() {
    let empty = PurgeRequest::default;
    for (field, request) in [
        ("state", PurgeRequest { state: UNKNOWN, ..empty() }),
        ("also", PurgeRequest { also: vec![1, -2], ..empty() }),
        ("except", PurgeRequest { limit: Some(Limit::Except(UNKNOWN)), ..empty() }),
    ] {
        assert!(request.validate().is_ok());
        let error = client().purge(request.clone()).await.unwrap_err();
        assert_eq!(error.code(), grpc::Code::InvalidArgument);
        let violation = format!("{field}: value must be one of the defined enum values");
        assert!(error.to_string().contains(&violation), "{error}");

        client().purge_leniently(request).await.unwrap();
    }

    let url = format!("{}/users:purge", serve());
    assert_eq!(send_json("POST", url, json!({ "state": UNKNOWN })).await.0, 400);
}

#[tokio::test]
async fn an_unknown_enum_number_in_nested_streamed_or_echoed_data_is_accepted() {
    let sample = Sample { state: UNKNOWN };
    let request =
        PurgeRequest { state: -1, also: vec![0, 1], sample: Some(sample), ..Default::default() };
    assert_eq!(request_in::<PurgeRequest>(client().purge(request.clone()).await.unwrap()), request);

    let reported = client().report(tokio_stream::once(sample)).await.unwrap();
    assert_eq!(request_in::<Sample>(reported), sample);

    let profile = Profile { state: UNKNOWN, visits: 1, earlier: None };
    assert_eq!(request_in::<Profile>(client().restore(profile.clone()).await.unwrap()), profile);
}

#[tokio::test]
async fn a_strict_service_has_the_same_guards() {
    let client = registry::client::Client::new(grpc::connect(serve()).await.unwrap());
    let created = client.create_user(applicant(true)).await.unwrap();
    assert_eq!((created.admin, created.password.as_str()), (false, ""));

    let mut users = client.purge(PurgeRequest::default()).await.unwrap();
    assert_eq!(users.message().await.unwrap().unwrap(), stored(""));

    let refused = client.purge(PurgeRequest { state: UNKNOWN, ..PurgeRequest::default() }).await;
    let Err(counterpart_grpc::CallError::Problem(operations::PurgeError::Invalid(_))) = refused
    else {
        panic!("expected `INVALID`");
    };
}

#[test]
fn the_openapi_document_agrees_and_its_client_redacts_secrets() {
    let build = Build::new("../grpc/guards/accounts.proto").include("../grpc/guards");
    let text = build.include("../protos").rest_document().unwrap();
    let document: Value = serde_json::from_str(&text).unwrap();
    let schemas = &document["components"]["schemas"];
    for field in ["password", "answers", "token"] {
        assert!(schemas["User"]["properties"].get(field).is_none(), "{field}");
        assert!(schemas["User-Input"]["properties"].get(field).is_some(), "{field}");
    }
    let secret = json!({ "type": "string", "x-counterpart": { "secret": true } });
    assert_eq!(schemas["User-Input"]["properties"]["password"], secret);
    assert_eq!(document["paths"]["/users/{name}"]["get"]["parameters"][1]["schema"], secret);

    let directory = folder("field-guards");
    write_files(&directory, [("openapi.json", text.as_str())]);
    let client = Build::new(directory.join("openapi.json")).sides(Sides::Client);
    let product = client.generate(&mut |_| ()).unwrap().into_product();
    assert!(!product.has_errors(), "{:?}", product.diagnostics);
    let code: String = product.files.into_iter().map(|file| file.text).collect();
    for mark in
        ["optional_secret \"password\"", "optional_secret \"earlier\"", "(\"pin\").secret()"]
    {
        assert!(code.contains(mark), "{mark}");
    }
}
