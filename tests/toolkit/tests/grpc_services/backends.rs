//! What callers and logs see of an error that a handler got from another call.

use crate::generated::services::grpc::{self, Call, CallError, Code, Failure, Responses, Status};
use crate::generated::services::shop::{self, GetError, ListError};
use crate::generated::services::types::shop::v1::Item;
use http::uri::PathAndQuery;
use tonic::Request;
use tonic::service::Routes;
use tonic::transport::Channel;
use tonic_prost::ProstCodec;

use crate::shop::{item, serve};

fn refusal() -> Status {
    let mut status = Status::unauthenticated("the session has ended");
    status.metadata_mut().insert("x-session", "s3cret".parse().unwrap());
    status
}

struct Backend;

impl shop::PartialHandlers for Backend {
    async fn get(&self, _: Call, _: Item) -> Result<Item, Failure<GetError>> {
        Err(refusal().into())
    }

    async fn list(
        &self,
        _: Call,
        request: Item,
        responses: Responses<'_, Item>,
    ) -> Result<(), Failure<ListError>> {
        responses.open().send(Item::default()).await?;
        let mut closed = Status::failed_precondition("the shop is closed");
        if request.name != "no trailers" {
            *closed.metadata_mut() = refusal().metadata().clone();
        }
        Err(closed.into())
    }
}

/// Calls the backend in the way that the count of the item selects.
struct Front(Channel);

impl shop::PartialHandlers for Front {
    async fn get(&self, _: Call, request: Item) -> Result<Item, Failure<GetError>> {
        let ours = shop::Client::new(self.0.clone());
        let mut plain = tonic::client::Grpc::new(self.0.clone());
        let path = PathAndQuery::from_static;
        let codec = ProstCodec::<Item, Item>::default();
        match request.count {
            TONIC => {
                plain.ready().await?;
                Ok(plain
                    .unary(Request::new(request), path("/shop.v1.Shop/Get"), codec)
                    .await?
                    .into_inner())
            }
            TONIC_STREAM => {
                plain.ready().await?;
                let call = plain.server_streaming(
                    Request::new(request),
                    path("/shop.v1.Shop/List"),
                    codec,
                );
                let mut items = call.await?.into_inner();
                while items.message().await?.is_some() {}
                Ok(Item::default())
            }
            OUR_PROBLEM => match ours.get(request).await {
                Err(CallError::Problem(problem)) => Err(problem.into()),
                other => Ok(other?.into_inner()),
            },
            OUR_STREAM => match ours.list(request).await?.into_inner().trailers().await {
                Err(CallError::Problem(ListError::Closed(closed))) => Err(closed.into()),
                other => Ok(other.map(|_| Item::default())?),
            },
            BROKEN_CONNECTION => {
                Err(Status::from_error(Box::new(std::io::Error::other("10.0.0.7 is down"))).into())
            }
            OWN_METADATA => Err(refusal().into()),
            _ => Err(Status::not_found("no tea").into()),
        }
    }
}

const TONIC: i32 = 1;
const TONIC_STREAM: i32 = 2;
const OUR_PROBLEM: i32 = 3;
const OUR_STREAM: i32 = 4;
const BROKEN_CONNECTION: i32 = 5;
const OWN_METADATA: i32 = 6;
const OWN: i32 = 7;

async fn backend() -> Channel {
    grpc::connect(format!(
        "http://{}",
        serve(Routes::new(shop::service(Backend).forward_backend_statuses()))
    ))
    .await
    .unwrap()
}

/// The code, and whether the trailer of the backend has arrived.
async fn outcome(front: &grpc::Server<shop::Routes<Front>>, name: &str, way: i32) -> (Code, bool) {
    match shop::Client::new(front.clone()).get(item(name, way)).await {
        Err(CallError::Problem(error)) => {
            (error.code(), error.metadata().contains_key("x-session"))
        }
        other => panic!("{other:?}"),
    }
}

#[tokio::test]
async fn the_trailers_of_another_call_are_not_passed_on() {
    let front = shop::service(Front(backend().await)).forward_backend_statuses();
    assert_eq!(outcome(&front, "", TONIC).await, (Code::Unauthenticated, false));
    assert_eq!(outcome(&front, "", OUR_PROBLEM).await, (Code::Unauthenticated, false));
    assert_eq!(outcome(&front, "", OUR_STREAM).await, (Code::FailedPrecondition, false));
    assert_eq!(outcome(&front, "", OWN_METADATA).await, (Code::Unauthenticated, true));
}

#[tokio::test]
async fn each_status_of_another_call_is_hidden() {
    let front = shop::service(Front(backend().await));
    for way in [TONIC, TONIC_STREAM, BROKEN_CONNECTION] {
        assert_eq!(outcome(&front, "", way).await, (Code::Internal, false), "{way}");
    }
    assert_eq!(outcome(&front, "no trailers", TONIC_STREAM).await, (Code::Internal, false));
    assert_eq!(outcome(&front, "", OUR_PROBLEM).await, (Code::Unauthenticated, false));
    assert_eq!(outcome(&front, "", OWN).await, (Code::NotFound, false));
}

#[tokio::test]
async fn debug_output_of_errors_has_no_values_of_metadata() {
    let texts = [
        format!("{:?}", shop::Client::new(backend().await).get(Item::default()).await),
        format!("{:?}", CallError::<GetError>::Status(refusal())),
        format!("{:?}", CallError::<GetError>::Transport(refusal())),
        format!("{:?}", Failure::<GetError>::from(refusal())),
    ];
    for text in texts {
        assert!(
            text.contains("session has ended")
                && text.contains("x-session")
                && !text.contains("s3cret"),
            "{text}"
        );
    }
}
