//! Call sites written for clients made by progenitor, compiled against `--client progenitor`.

use counterpart_interop_tests::progenitor::wire::{answer, sent};
use counterpart_interop_tests::progenitor::{keeper, keeper_builder, workers, workers_builder};
use futures::StreamExt;

const BASE: &str = "http://keeper.test";

#[tokio::test]
async fn positional_arguments() {
    let client = keeper::Client::new(BASE).expect("a client");
    answer(201, "");
    let body = keeper::types::EnrolBody { host: "ada".to_owned(), key: "secret".to_owned() };
    client.enrol("Bearer t", &body).await.expect("201 is documented");
    answer(201, r#"{"summary":[]}"#);
    let jobs = client.global_jobs("Bearer t").await.expect("201 is documented").into_inner();
    assert_eq!(jobs.summary.len(), 0);

    let requests = sent();
    assert_eq!(requests[0].header("authorization"), Some("Bearer t"));
    assert_eq!(
        (requests[0].path.as_str(), requests[0].body.as_str()),
        ("/enrol", r#"{"host":"ada","key":"secret"}"#)
    );
    assert_eq!(requests[1].path, "/global/jobs");
}

#[tokio::test]
async fn builders() {
    let client = keeper_builder::Client::new(BASE).expect("a client");
    answer(201, "");
    let body =
        keeper_builder::types::EnrolBody { host: "ada".to_owned(), key: "secret".to_owned() };
    client.enrol().authorization("Bearer t").body(body).send().await.expect("201 is documented");
    let client = workers_builder::Client::new(BASE).expect("a client");
    answer(201, r#"{"id":"c1"}"#);
    let chunk = client
        .worker_task_upload_chunk()
        .task("t 1")
        .body(vec![0])
        .send()
        .await
        .expect("201 is documented");
    assert_eq!(chunk.id, "c1");
    assert_eq!(sent()[1].path, "/v1/worker/task/t%201/chunk");
}

#[tokio::test]
async fn uploads_and_errors() {
    let client = workers::Client::new(BASE).expect("a client");
    answer(201, r#"{"id":"c1"}"#);
    assert_eq!(
        client.worker_task_upload_chunk("t1", vec![0]).await.expect("201 is documented").id,
        "c1"
    );
    client.whoami_put_name("ada".to_owned()).await.expect_err("201 is not documented");
    answer(404, r#"{"message":"no such task","request_id":"r1"}"#);
    let error = client.task_events_get("t1", Some(3)).await.expect_err("404 is an error");
    let workers::Error::ErrorResponse(response) = error else { panic!("{error:?}") };
    assert_eq!((response.status().as_u16(), response.message.as_str()), (404, "no such task"));
}

#[tokio::test]
async fn pages_as_a_stream() {
    let client = workers::Client::new(BASE).expect("a client");
    let disk = r#"{"id":"6a0e4f0a-6c5f-4a43-9f0d-0f4f6e0a9d11","name":"root","size":10}"#;
    answer(200, &format!(r#"{{"items":[{disk}]}}"#));
    let name = workers::types::Name::try_from("web").expect("it matches the pattern");
    let disks: Vec<_> = client.instance_disk_list_stream(&name, None, None).collect().await;
    assert_eq!(disks.len(), 1);
    assert_eq!(disks[0].as_ref().expect("a disk").name.as_str(), "root");
}
