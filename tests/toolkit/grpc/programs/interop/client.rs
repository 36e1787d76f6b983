//! The cases, as gRPC's description of its interoperability tests specifies them.

use std::time::Duration;

use api::grpc::tonic::metadata::MetadataValue;
use api::grpc::{self, CallError, Code, Messages, MetadataMap, Request, StatusError};
use api::test_service::Client;
use api::types::grpc::testing::*;
use api::unimplemented_service;
use tokio::sync::mpsc;
use tokio_stream::StreamExt;
use tokio_stream::wrappers::ReceiverStream;

use crate::{ECHO_INITIAL, ECHO_TRAILING, payload, size};

const REQUEST_SIZES: [i32; 4] = [27_182, 8, 1_828, 45_904];
const RESPONSE_SIZES: [i32; 4] = [31_415, 9, 2_653, 58_979];
const LARGE_REQUEST: i32 = 271_828;
const LARGE_RESPONSE: i32 = 314_159;

type Responses = Messages<StreamingOutputCallResponse, StatusError>;

pub async fn run(url: &str, case: &str) {
    let channel = grpc::connect(url).await.unwrap();
    let client = Client::new(channel.clone());
    match case {
        "empty_unary" => assert_eq!(client.empty_call(Empty {}).await.unwrap().into_inner(), Empty {}),
        "large_unary" => assert_eq!(size(client.unary_call(large()).await.unwrap().into_inner().payload), LARGE_RESPONSE),
        "client_streaming" => client_streaming(&client).await,
        "server_streaming" => {
            let responses = client.streaming_output_call(asking(0, &RESPONSE_SIZES)).await.unwrap().into_inner();
            assert_eq!(sizes(responses).await, RESPONSE_SIZES);
        }
        "ping_pong" => ping_pong(&client).await,
        "empty_stream" => {
            let responses = client.full_duplex_call(tokio_stream::empty()).await.unwrap().into_inner();
            assert!(sizes(responses).await.is_empty());
        }
        "timeout_on_sleeping_server" => {
            let error = duplex_error(&client.with_timeout(Duration::from_millis(1)), asking(27_182, &[])).await;
            assert_eq!(error.code(), Code::DeadlineExceeded);
        }
        "cancel_after_begin" => cancel_after_begin(&client).await,
        "cancel_after_first_response" => cancel_after_first_response(&client).await,
        "status_code_and_message" => status(&client, "test status message").await,
        "special_status_message" => status(&client, "\t\ntest with whitespace\r\nand Unicode BMP ☺ and non-BMP 😈\t\n").await,
        "custom_metadata" => custom_metadata(&client).await,
        "unimplemented_method" => {
            assert_eq!(client.unimplemented_call(Empty {}).await.unwrap_err().code(), Code::Unimplemented);
        }
        "unimplemented_service" => {
            let error = unimplemented_service::Client::new(channel).unimplemented_call(Empty {}).await.unwrap_err();
            assert_eq!(error.code(), Code::Unimplemented);
        }
        other => panic!("unknown case: {other}"),
    }
}

fn large() -> SimpleRequest {
    SimpleRequest { response_size: LARGE_RESPONSE, payload: payload(LARGE_REQUEST), ..Default::default() }
}

fn asking(request_size: i32, response_sizes: &[i32]) -> StreamingOutputCallRequest {
    let parameters = response_sizes.iter().map(|size| ResponseParameters { size: *size, ..Default::default() });
    StreamingOutputCallRequest { response_parameters: parameters.collect(), payload: payload(request_size), ..Default::default() }
}

async fn sizes(responses: Responses) -> Vec<i32> {
    responses.map(|response| size(response.unwrap().payload)).collect().await
}

/// Sends one message, keeps the request stream open, and expects an error in place of a response.
async fn duplex_error(client: &Client, request: StreamingOutputCallRequest) -> CallError<StatusError> {
    match client.full_duplex_call(tokio_stream::once(request).chain(tokio_stream::pending())).await {
        Ok(responses) => responses.into_inner().message().await.unwrap_err(),
        Err(error) => error,
    }
}

async fn client_streaming(client: &Client) {
    let requests = REQUEST_SIZES.map(|size| StreamingInputCallRequest { payload: payload(size), ..Default::default() });
    let response = client.streaming_input_call(tokio_stream::iter(requests)).await.unwrap();
    assert_eq!(response.into_inner().aggregated_payload_size, 74_922);
}

async fn ping_pong(client: &Client) {
    let (requests, sent) = mpsc::channel(1);
    let ping = |round: usize| requests.send(asking(REQUEST_SIZES[round], &RESPONSE_SIZES[round..=round]));
    // The server of grpc-go sends its headers with the first response.
    ping(0).await.unwrap();
    let mut responses = client.full_duplex_call(ReceiverStream::new(sent)).await.unwrap().into_inner();
    for (round, expected) in RESPONSE_SIZES.into_iter().enumerate() {
        if round > 0 {
            ping(round).await.unwrap();
        }
        assert_eq!(size(responses.message().await.unwrap().unwrap().payload), expected);
    }
    drop(requests);
    assert_eq!(responses.message().await.unwrap(), None);
}

async fn cancel_after_begin(client: &Client) {
    let mut request = Request::new(tokio_stream::pending());
    request.cancellation_handle().cancel();
    assert_eq!(client.streaming_input_call(request).await.unwrap_err().code(), Code::Cancelled);
}

async fn cancel_after_first_response(client: &Client) {
    let mut request = Request::new(tokio_stream::once(asking(27_182, &[31_415])).chain(tokio_stream::pending()));
    let handle = request.cancellation_handle();
    let mut responses = client.full_duplex_call(request).await.unwrap().into_inner();
    assert_eq!(size(responses.message().await.unwrap().unwrap().payload), 31_415);
    handle.cancel();
    assert_eq!(responses.message().await.unwrap_err().code(), Code::Cancelled);
}

async fn status(client: &Client, message: &str) {
    let response_status = Some(EchoStatus { code: Code::Unknown.into(), message: message.to_owned() });
    let unary = client.unary_call(SimpleRequest { response_status: response_status.clone(), ..Default::default() }).await;
    let duplex = duplex_error(client, StreamingOutputCallRequest { response_status, ..Default::default() }).await;
    for error in [unary.unwrap_err(), duplex] {
        assert!(matches!(&error, CallError::Problem(StatusError::Unknown(problem)) if problem.message() == message), "{error:?}");
    }
}

async fn custom_metadata(client: &Client) {
    const INITIAL: &str = "test_initial_metadata_value";
    const TRAILING: [u8; 3] = [0xab; 3];
    let mut sent = MetadataMap::new();
    sent.insert(ECHO_INITIAL, MetadataValue::from_static(INITIAL));
    sent.insert_bin(ECHO_TRAILING, MetadataValue::from_bytes(&TRAILING));
    let check = |headers: &MetadataMap, trailers: &MetadataMap| {
        assert_eq!(headers.get(ECHO_INITIAL).unwrap(), INITIAL);
        assert_eq!(trailers.get_bin(ECHO_TRAILING).unwrap().to_bytes().unwrap()[..], TRAILING);
    };

    let response = client.unary_call(Request::from_parts(sent.clone(), Default::default(), large())).await.unwrap();
    check(response.metadata(), response.metadata());
    let requests = tokio_stream::once(asking(LARGE_REQUEST, &[LARGE_RESPONSE]));
    let response = client.full_duplex_call(Request::from_parts(sent, Default::default(), requests)).await.unwrap();
    let (headers, mut responses, _) = response.into_parts();
    check(&headers, &responses.trailers().await.unwrap().unwrap());
}
