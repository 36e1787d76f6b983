//! Implements the methods that the cases call. The others must respond with `UNIMPLEMENTED`.

use api::grpc::tonic::transport::server::TcpIncoming;
use api::grpc::{self, Call, Failure, Receiver, Responses, Sender, StatusError};
use api::test_service;
use api::types::grpc::testing::*;

use crate::{ECHO_INITIAL, ECHO_TRAILING, payload, size};

type Outcome<T> = Result<T, Failure<StatusError>>;

pub async fn serve() {
    let incoming = TcpIncoming::bind(([127, 0, 0, 1], 0).into()).unwrap();
    println!("listening on http://{}", incoming.local_addr().unwrap());
    grpc::server().add_service(test_service::service(Tests)).serve_with_incoming(incoming).await.unwrap();
}

struct Tests;

impl test_service::PartialHandlers for Tests {
    async fn empty_call(&self, _: Call, request: Empty) -> Outcome<Empty> {
        Ok(request)
    }

    async fn unary_call(&self, call: Call, request: SimpleRequest) -> Outcome<SimpleResponse> {
        echo_metadata(&call);
        echo_status(request.response_status)?;
        Ok(SimpleResponse { payload: payload(request.response_size), ..SimpleResponse::default() })
    }

    async fn streaming_output_call(
        &self,
        _: Call,
        request: StreamingOutputCallRequest,
        responses: Responses<'_, StreamingOutputCallResponse>,
    ) -> Outcome<()> {
        respond(request, &responses.open()).await
    }

    async fn streaming_input_call(
        &self,
        _: Call,
        mut requests: Receiver<StreamingInputCallRequest>,
    ) -> Outcome<StreamingInputCallResponse> {
        let mut aggregated_payload_size = 0;
        while let Some(request) = requests.message().await? {
            aggregated_payload_size += size(request.payload);
        }
        Ok(StreamingInputCallResponse { aggregated_payload_size })
    }

    async fn full_duplex_call(
        &self,
        call: Call,
        mut requests: Receiver<StreamingOutputCallRequest>,
        responses: Responses<'_, StreamingOutputCallResponse>,
    ) -> Outcome<()> {
        echo_metadata(&call);
        let responses = responses.open();
        while let Some(request) = requests.message().await? {
            respond(request, &responses).await?;
        }
        Ok(())
    }
}

async fn respond(request: StreamingOutputCallRequest, responses: &Sender<'_, StreamingOutputCallResponse>) -> Outcome<()> {
    echo_status(request.response_status)?;
    for parameters in request.response_parameters {
        responses.send(StreamingOutputCallResponse { payload: payload(parameters.size), ..Default::default() }).await?;
    }
    Ok(())
}

fn echo_status(status: Option<EchoStatus>) -> Result<(), StatusError> {
    status.filter(|status| status.code != 0).map_or(Ok(()), |status| Err(StatusError::new(status.code.into(), status.message)))
}

fn echo_metadata(call: &Call) {
    if let Some(value) = call.metadata().get(ECHO_INITIAL) {
        call.edit_headers(|headers| headers.insert(ECHO_INITIAL, value.clone()));
    }
    if let Some(value) = call.metadata().get_bin(ECHO_TRAILING) {
        call.edit_trailers(|trailers| trailers.insert_bin(ECHO_TRAILING, value.clone()));
    }
}
