//! Uses an empty etcd through a generated client, and prints what happens.

use std::error::Error;

use etcd_api::auth::{self, AuthenticateError};
use etcd_api::grpc::{self, CallError, Channel};
use etcd_api::kv::{self, PutError};
use etcd_api::types::etcdserverpb::*;
use etcd_api::watch;
use tokio_stream::StreamExt;

/// etcd allows 128 operations in a transaction.
const BATCH: usize = 100;
const CHANGES: usize = 20_000;

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    let channel = grpc::connect(std::env::args().nth(1).ok_or("name the URL of etcd")?).await?;
    let token = log_in(channel.clone()).await?;
    let kv = kv::Client::new(channel.clone()).with_metadata("token", &token)?;

    kv.put(put("tea", "green")).await?;
    let found = kv.range(RangeRequest { key: "tea".into(), ..Default::default() }).await?.into_inner();
    for entry in found.kvs {
        println!("read {} = {}", String::from_utf8(entry.key)?, String::from_utf8(entry.value)?);
    }
    if let Err(CallError::Problem(PutError::LeaseNotFound(error))) = kv.put(PutRequest { lease: 7, ..put("a", "b") }).await {
        println!("with an unknown lease: {error}");
    }
    watch_changes(&kv, &watch::Client::new(channel).with_metadata("token", &token)?).await
}

fn put(key: &str, value: &str) -> PutRequest {
    PutRequest { key: key.into(), value: value.into(), ..Default::default() }
}

async fn log_in(channel: Channel) -> Result<String, Box<dyn Error>> {
    let auth = auth::Client::new(channel.clone());
    auth.user_add(AuthUserAddRequest { name: "root".into(), password: "secret".into(), ..Default::default() }).await?;
    auth.user_grant_role(AuthUserGrantRoleRequest { user: "root".into(), role: "root".into() }).await?;
    auth.auth_enable(AuthEnableRequest {}).await?;

    if let Err(CallError::Status(status)) = kv::Client::new(channel).put(put("a", "b")).await {
        println!("without a token: {:?}: {}", status.code(), status.message());
    }
    let login = |password: &str| AuthenticateRequest { name: "root".into(), password: password.into() };
    if let Err(CallError::Problem(AuthenticateError::AuthFailed(_))) = auth.authenticate(login("guess")).await {
        println!("with a wrong password: AuthFailed");
    }
    let token = auth.authenticate(login("secret")).await?.into_inner().token;
    println!("logged in with {:?}", login("secret"));
    Ok(token)
}

/// Reads the stream only after all changes are made, so that etcd has to wait.
async fn watch_changes(kv: &kv::Client, watch: &watch::Client) -> Result<(), Box<dyn Error>> {
    let create = WatchCreateRequest { key: "n/".into(), range_end: "n0".into(), ..Default::default() };
    let request = WatchRequest { request_union: Some(watch_request::RequestUnion::CreateRequest(create)) };
    let mut responses = watch.watch(tokio_stream::once(request).chain(tokio_stream::pending())).await?.into_inner();
    assert!(responses.message().await?.is_some_and(|response| response.created));

    for first in (0..CHANGES).step_by(BATCH) {
        let puts = (first..first + BATCH).map(|number| put(&format!("n/{number}"), &number.to_string()));
        let success = puts.map(|put| RequestOp { request: Some(request_op::Request::RequestPut(put)) }).collect();
        kv.txn(TxnRequest { success, ..Default::default() }).await?;
    }
    let mut seen = 0;
    while seen < CHANGES {
        for event in responses.message().await?.ok_or("the stream has ended")?.events {
            assert_eq!(event.kv.ok_or("an event without a key")?.value, seen.to_string().into_bytes());
            seen += 1;
        }
    }
    println!("watched {seen} changes in order");
    Ok(())
}
