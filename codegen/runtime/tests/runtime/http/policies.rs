//! Problems, authorization, row filters, cursors, audit, events, retries, pages and long-running
//! work.

use super::client::Client;
use super::harness::{everywhere, logged, run};
use super::operations::*;
use super::shop::{Shop, UNSEALED};
use super::types::{Pet, PetName, PetPatch};
use counterpart::Cursor;
use counterpart::client::{Error, ErrorKind, Repetition, WaitOutcome};
use counterpart::message::Response;
use std::fmt::Debug;

fn pet(name: &str) -> CreatePetRequest {
    CreatePetRequest { body: Pet { name: PetName::new(name).unwrap(), age: None, tags: None } }
}

fn log(shop: &Shop) -> String {
    shop.log.lock().unwrap().drain(..).collect::<Vec<_>>().join("\n")
}

fn list(cursor: Option<Cursor<u32>>, limit: Option<i32>) -> ListPetsRequest {
    ListPetsRequest { cursor, limit }
}

/// The documented error that a call has failed with.
#[track_caller]
fn problem<E: Response + 'static>(outcome: Result<impl Debug, Error<E>>) -> E {
    outcome.unwrap_err().into_problem().unwrap()
}

#[test]
fn authentication_is_required() {
    run(everywhere(async |client, _| {
        for client in [
            client.clone(),
            client.clone().with_bearer("mallory"),
            client.with_key_and_login("k", "ada", "wrong"),
        ] {
            let error = problem(client.call(GetPetRequest { id: 1, if_none_match: None }).await);
            assert!(matches!(error, GetPetError::Unauthenticated(_)), "{error:?}");
        }
    }));
}

#[tokio::test]
async fn a_tolerant_server_authorizes_the_number_that_the_handler_receives() {
    let shop = Shop::default();
    let request = http::Request::get("/v1/pets/001").header("authorization", "Bearer ada");
    let request = request.body(axum::body::Body::empty()).unwrap();

    let Ok(response) = shop.service().tolerant().handle(request).await;
    assert_eq!(response.status(), 200);
    assert_eq!(log(&shop), "user:ada observe pet:1");
}

#[test]
fn two_schemes_together() {
    run(everywhere(async |client, shop| {
        let client = client.with_key_and_login("k", "ada", "s:3");
        client.call(GetPetRequest { id: 1, if_none_match: None }).await.unwrap();
        assert_eq!(log(&shop), "user:ada observe pet:1");
    }));
}

#[test]
fn authentication_can_be_optional() {
    run(everywhere(async |client, shop| {
        let ada = client.clone().with_bearer("ada");
        let both = client.clone().with_key_and_login("k", "ada", "s:3");
        let mallory = client.clone().with_bearer("mallory");
        let check = async |client: &Client, expected: [&str; 3]| {
            // without `security`, with an optional scheme, and with a response to invalid
            // credentials as well
            let _ = client.call(FailRequest { how: "not".to_owned() }).await.unwrap();
            let _ = client.call(GetJobRequest { id: 1 }).await.unwrap();
            let started = client.call(StartJobRequest { body: "now".to_owned() }).await;
            let rejected = started.is_err_and(|error| error.status().unwrap() == 401);
            let log = log(&shop) + if rejected { "\n401" } else { "" };
            assert_eq!(log.lines().collect::<Vec<_>>(), expected);
        };
        let anonymous =
            ["Fail by anonymous None", "GetJob by anonymous None", "StartJob by anonymous None"];
        check(&client, anonymous).await;
        check(&mallory, [anonymous[0], anonymous[1], "401"]).await;
        check(&both, ["Fail by user:ada Some([])", anonymous[1], anonymous[2]]).await;
        let jobs = r#"GetJob by user:ada Some(["jobs"])"#;
        check(&ada, ["Fail by user:ada Some([])", jobs, r#"StartJob by user:ada Some(["jobs"])"#])
            .await;
    }));
}

#[test]
fn authorization_decides() {
    run(everywhere(async |client, shop| {
        let get = async |who: &str, id: u32| {
            let request = GetPetRequest { id, if_none_match: None };
            client.clone().with_bearer(who).call(request).await
        };
        let response = get("ada", 7).await.unwrap();
        assert!(
            matches!(response, GetPetResponse::Ok { etag: Some(_), counts: Some(counts), .. } if counts == [1, 2])
        );
        assert!(matches!(problem(get("eve", 7).await), GetPetError::Permission(_)));
        assert!(matches!(problem(get("bob", 500).await), GetPetError::AuthzUnavailable(_)));
        assert!(matches!(problem(get("bob", 501).await), GetPetError::PetNotFound(_)));
        assert!(log(&shop).contains("user:eve observe pet:7"));
        let request = GetPetRequest { id: 7, if_none_match: Some("v1".to_owned()) };
        let response = client.clone().with_bearer("ada").call(request).await.unwrap();
        assert!(matches!(response, GetPetResponse::NotModified));
    }));
}

#[test]
fn a_change_is_recorded() {
    run(everywhere(async |client, shop| {
        let response = client.with_bearer("ada").call(pet(" Rex ")).await.unwrap();
        let CreatePetResponse::Created { location, body } = response;
        assert_eq!((&*location, body.id, &*body.name), ("/v1/pets/8", 8, "Rex"));
        assert_eq!(log(&shop), r#"pet.create {"name":"Rex"} | PetCreated 8 {"id":8}"#);
    }));
}

#[test]
fn pages_follow_one_another() {
    run(everywhere(async |client, shop| {
        let client = client.with_bearer("bob");
        let mut pages = client.call(list(None, Some(3))).items();
        let mut ids = Vec::new();
        while let Some(item) = pages.next().await {
            ids.push(item.unwrap().id);
        }
        assert_eq!(ids, [0, 1, 3, 4, 5, 6]);
        let counts =
            ["2", "3", "1"].map(|count| format!("pet.list user:bob {{\"item_count\":{count}}}"));
        assert_eq!(log(&shop), counts.join("\n"));
        let error = client.clone().with_bearer("eve").call(list(None, None)).await.unwrap_err();
        assert!(matches!(error.problem(), Some(ListPetsError::AuthzUnavailable(_))));
    }));
}

#[test]
fn cursors_are_bound_to_their_caller() {
    run(everywhere(async |client, _| {
        let first = client.clone().with_bearer("ada").call(list(None, Some(1))).await.unwrap();
        let ListPetsResponse::Ok(page) = first;
        let cursor = page.next_cursor.unwrap();
        let turn = async |who: &str, cursor: Cursor<u32>| {
            client.clone().with_bearer(who).call(list(Some(cursor), Some(2))).await
        };
        let ListPetsResponse::Ok(page) = turn("ada", cursor.clone()).await.unwrap();
        assert_eq!(page.items.iter().map(|pet| pet.id).collect::<Vec<_>>(), [1, 2]);
        assert!(matches!(
            problem(turn("bob", cursor.clone()).await),
            ListPetsError::ForeignCursor(_)
        ));
        let text = cursor.as_str().unwrap();
        let tampered =
            [&text[1..], &text[..text.len() - 1], "", "7", "{\"at\":3}", &"x".repeat(600), "%00"];
        for text in tampered {
            let error = problem(turn("ada", Cursor::from_text(text)).await);
            assert!(matches!(error, ListPetsError::InvalidCursor(_)), "{text} {error:?}");
        }
    }));
}

#[test]
fn clients_cannot_send_positions() {
    run(everywhere(async |client, shop| {
        let error =
            client.with_bearer("ada").call(list(Some(Cursor::at(3)), None)).await.unwrap_err();
        assert_eq!(
            error.violations(),
            ["query parameter `cursor` contains a position instead of a cursor from the server"]
        );
        assert_eq!(log(&shop), "", "nothing was sent");
    }));
}

#[test]
fn invented_cursors_are_not_sent() {
    run(everywhere(async |client, _| {
        let limit = i32::try_from(UNSEALED).unwrap();
        let error =
            client.clone().with_bearer("ada").call(list(None, Some(limit))).await.unwrap_err();
        assert!(matches!(error.problem(), Some(ListPetsError::Internal(_))), "{error:?}");
    }));
}

async fn patch(client: &Client, id: u32, patch: PetPatch) -> Result<String, String> {
    let request = PatchPetRequest { id, body: patch.into() };
    match client.call(request).await {
        Ok(PatchPetResponse::Ok(pet)) => Ok(pet.name),
        Err(error) => Err(error.problem().unwrap().to_string()),
    }
}

#[test]
fn patches() {
    run(everywhere(async |client, _| {
        let client = client.with_bearer("ada");
        let some = |age| PetPatch { name: None, age };
        assert_eq!(patch(&client, 1, some(Some(None))).await.unwrap(), "None Some(None)");
        assert_eq!(
            patch(&client, 1, some(None)).await.unwrap_err(),
            "empty_patch (400): the request body must set at least one property"
        );
        // constraints come after the load
        let load = "pet_not_found (404): no such pet";
        assert_eq!(patch(&client, 101, some(Some(Some(31)))).await.unwrap_err(), load);
        let sentence = "invalid_pet (400): /age must be an integer from 0 to 30";
        assert_eq!(patch(&client, 1, some(Some(Some(31)))).await.unwrap_err(), sentence);
    }));
}

#[test]
fn problems_are_distinguished_by_code() {
    run(everywhere(async |client, _| {
        let delete = async |id: u32| client.call(DeletePetRequest { id }).await;
        assert!(matches!(delete(1).await, Ok(DeletePetResponse::NoContent)));
        let busy = delete(2).await;
        assert!(
            matches!(problem(busy), DeletePetError::PetBusy(problem) if problem.jobs == Some(3))
        );
        assert!(matches!(problem(delete(3).await), DeletePetError::Gone));
    }));
}

#[test]
fn retries_only_as_often_as_the_contract_says() {
    run(everywhere(async |client, shop| {
        let client = client.with_repetition(Repetition::default().attempts(9));
        // refused eight times, of which each call sees three
        for tries in [3, 6] {
            let error = problem(client.call(DeletePetRequest { id: 8 }).await);
            assert!(matches!(error, DeletePetError::Overloaded(_)), "{error:?}");
            assert_eq!(shop.overloads.load(std::sync::atomic::Ordering::SeqCst), tries);
        }
        client.call(DeletePetRequest { id: 8 }).await.unwrap();
    }));
}

#[test]
fn long_running_work() {
    run(everywhere(async |client, _| {
        let start =
            async |body: &str| client.call(StartJobRequest { body: body.to_owned() }).wait().await;
        assert!(matches!(start("now").await, Ok(WaitOutcome::Immediate(_))));
        let finished = start("later").await.unwrap();
        assert!(matches!(finished, WaitOutcome::Finished(GetJobResponse::Ok(job)) if !job.running));
        let lost = start("lost").await.unwrap_err().erase();
        assert!(matches!(lost.problem(), Some(GetJobError::NotFound)), "{lost:?}");
        assert_eq!(start("never").await.unwrap_err().kind(), ErrorKind::TimedOut);
    }));
}

#[test]
fn statuses_by_range_and_default() {
    run(everywhere(async |client, _| {
        let odd =
            async |base: u32| client.call(OddRequest { base, head: "a.b...c".to_owned() }).await;
        let text = |body: &super::types::BasicError| body.message == "a.b...c";
        assert!(matches!(odd(207).await, Ok(OddResponse::Success { status: 207, .. })));
        assert!(matches!(problem(odd(404).await), OddError::NotFound(body) if text(&body)));
        let conflict = odd(409).await;
        assert!(
            matches!(problem(conflict), OddError::Conflict { retry_after: Some(7), body } if text(&body))
        );
        assert!(matches!(problem(odd(410).await), OddError::Gone));
        assert!(matches!(problem(odd(418).await), OddError::ClientError { status: 418, .. }));
        let OddError::Other { status: 502, body } = problem(odd(502).await) else {
            panic!("other")
        };
        assert_eq!(body.bytes(100).await.unwrap(), "a.b...c");
    }));
}

#[test]
fn internal_failures_get_a_response() {
    run(everywhere(async |client, _| {
        let fail = async |how: &str| client.call(FailRequest { how: how.to_owned() }).await;
        fail("not").await.unwrap();
        for how in ["panic", "internal", "answer"] {
            let error = problem(fail(how).await);
            assert!(matches!(error, FailError::Internal(_)), "{how} {error:?}");
        }
        let error = client.clone().with_bearer("panic").call(list(None, None)).await.unwrap_err();
        assert!(matches!(error.problem(), Some(ListPetsError::Internal(_))));
    }));
}

#[tokio::test]
async fn an_internal_failure_is_logged_once_with_its_place() {
    let client = Client::new(Shop::default().service());
    let log = logged(client.call(FailRequest { how: "internal".to_owned() })).await;
    let errors: Vec<&str> = log.lines().filter(|line| line.contains("ERROR")).collect();
    assert_eq!(errors.len(), 1, "{log}");
    assert!(errors[0].contains("tests/runtime/http/shop.rs:"), "{log}");
    assert_eq!(errors[0].matches("cause=").count(), 1, "{log}");
}
