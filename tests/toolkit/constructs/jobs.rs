//! Both sides of the contract `jobs` understand each other, and neither can send what it must not.

use construct_jobs::client::Client;
use construct_jobs::counterpart::server::Call;
use construct_jobs::counterpart::{decode, encode_to_string};
use construct_jobs::operations::*;
use construct_jobs::server::{Jobs, Router};
use construct_jobs::types::{Failed, Fetch, Finished, Job, Step, User, UserRequest, Wait};

const COOKIES: [&str; 2] = ["a=1; Expires=Wed, 21 Oct 2026 07:28:00 GMT", "b=2"];

struct Office;

impl Jobs for Office {
    async fn get_job(&self, _: Call, request: GetJobRequest) -> GetJobResult {
        Ok(match request.id.as_str() {
            "failed" => Job::Failed(Failed { error: "full".to_owned() }),
            _ => Job::Finished(Finished { size: Some(7) }),
        })
    }

    async fn get_log(&self, _: Call, request: GetLogRequest) -> GetLogResult {
        Ok(GetLogResponse::Ok {
            content_length: Some(999),
            set_cookie: Some(COOKIES.map(str::to_owned).to_vec()),
            x_request_id: "own".to_owned(),
            body: request.id,
        })
    }

    async fn add_step(&self, _: Call, request: AddStepRequest) -> AddStepResult {
        Ok(request.body)
    }

    async fn add_fetch(&self, _: Call, request: AddFetchRequest) -> AddFetchResult {
        assert_eq!(request.body.kind, "any");
        Ok(())
    }

    async fn add_user(&self, _: Call, request: AddUserRequest) -> AddUserResult {
        let UserRequest { name, password, manager } = request.body;
        assert_eq!(password, "secret");
        assert_eq!(manager.unwrap().password, "nested");
        Ok(User { id: 1, name, manager: None })
    }
}

fn client() -> Client {
    Client::new(Router { jobs: Office }.into_service())
}

#[tokio::test]
async fn responses_may_match_two_schemas() {
    let job = async |id: &str| client().get_job(id).await.unwrap();
    assert!(matches!(job("failed").await, Job::Failed(_)));
    assert!(matches!(job("finished").await, Job::Finished(_)));
}

#[tokio::test]
async fn discriminators_follow_from_the_variant() {
    let wait = Step::Wait(Wait { seconds: Some(1) });
    assert_eq!(encode_to_string(&wait), r#"{"kind":"Wait","seconds":1}"#);
    let fetch = Fetch { kind: "any".to_owned(), from: "a".to_owned() };
    client().add_fetch(fetch.clone()).await.unwrap();
    assert_eq!(encode_to_string(&Step::Fetch(fetch.clone())), r#"{"kind":"Fetch","from":"a"}"#);
    for step in [wait, Step::Fetch(fetch)] {
        assert_eq!(client().add_step(step.clone()).await.unwrap(), step);
    }
}

#[tokio::test]
async fn passwords_are_only_in_requests() {
    let body = UserRequest::new(None, "secret").with_manager(UserRequest::new(None, "nested"));
    let user = client().add_user(body).await.unwrap();
    assert_eq!(encode_to_string(&user), r#"{"id":1,"name":null}"#);
    assert!(decode::<UserRequest>(br#"{"name":"Ada"}"#).is_err());
    assert!(decode::<User>(br#"{"id":1,"name":"Ada","password":"ignored"}"#).is_ok());
    assert!(decode::<User>(br#"{"id":1,"name":"Ada","other":1}"#).is_err());
}

#[tokio::test]
async fn a_path_value_never_selects_another_operation() {
    let result = client().get_job("7:log").await;
    assert!(matches!(result, Ok(Job::Finished(_))), "{result:?}");
}

#[tokio::test]
async fn declared_header_fields_arrive() {
    let response = client().get_log("7").reply().await.unwrap().into_value();
    let GetLogResponse::Ok { content_length, set_cookie, x_request_id, body } = response;
    assert_eq!(body, "7");
    assert_eq!(content_length, Some(3));
    assert_eq!(set_cookie.unwrap(), COOKIES);
    assert_eq!(x_request_id, "own");
}
