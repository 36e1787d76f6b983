//! `ConformanceService`, as the comments in the suite's `service.proto` specify it. The first
//! request of a call defines the response, which also reports what the handler has received.

use std::time::Duration;

use api::conformance_service::PartialHandlers;
use api::grpc::tonic::codegen::http::{HeaderMap, HeaderName};
use api::grpc::{Call, Failure, MetadataMap, Receiver, Responses, Status, StatusError};
use api::types::connectrpc::conformance::v1::conformance_payload::RequestInfo;
use api::types::connectrpc::conformance::v1::unary_response_definition::Response;
use api::types::connectrpc::conformance::v1::*;
use prost::{Message as _, Name};
use prost_types::Any;

type Outcome<T> = Result<T, Failure<StatusError>>;

pub struct Echo;

impl PartialHandlers for Echo {
    async fn unary(&self, call: Call, request: UnaryRequest) -> Outcome<UnaryResponse> {
        let mut report = Report::new(&call);
        report.record(&request);
        let payload = respond_once(&call, report, request.response_definition).await?;
        Ok(UnaryResponse { payload: Some(payload) })
    }

    async fn idempotent_unary(
        &self,
        call: Call,
        request: IdempotentUnaryRequest,
    ) -> Outcome<IdempotentUnaryResponse> {
        let mut report = Report::new(&call);
        report.record(&request);
        let payload = respond_once(&call, report, request.response_definition).await?;
        Ok(IdempotentUnaryResponse { payload: Some(payload) })
    }

    async fn client_stream(
        &self,
        call: Call,
        mut requests: Receiver<ClientStreamRequest>,
    ) -> Outcome<ClientStreamResponse> {
        let mut report = Report::new(&call);
        let first = report.receive(&mut requests).await?.unwrap_or_default();
        while report.receive(&mut requests).await?.is_some() {}
        let payload = respond_once(&call, report, first.response_definition).await?;
        Ok(ClientStreamResponse { payload: Some(payload) })
    }

    async fn server_stream(
        &self,
        call: Call,
        request: ServerStreamRequest,
        responses: Responses<'_, ServerStreamResponse>,
    ) -> Outcome<()> {
        let mut report = Report::new(&call);
        report.record(&request);
        let definition = request.response_definition.unwrap_or_default();
        set_metadata(&call, &definition.response_headers, &definition.response_trailers);
        let responses = responses.open();

        for data in definition.response_data {
            delay(definition.response_delay_ms).await;
            responses.send(ServerStreamResponse { payload: Some(report.payload(data)) }).await?;
        }
        definition.error.map_or(Ok(()), |error| Err(report.failure(error)))
    }

    async fn bidi_stream(
        &self,
        call: Call,
        mut requests: Receiver<BidiStreamRequest>,
        responses: Responses<'_, BidiStreamResponse>,
    ) -> Outcome<()> {
        let mut report = Report::new(&call);
        let first = report.receive(&mut requests).await?.unwrap_or_default();
        while !first.full_duplex && report.receive(&mut requests).await?.is_some() {}
        let definition = first.response_definition.unwrap_or_default();
        set_metadata(&call, &definition.response_headers, &definition.response_trailers);
        let responses = responses.open();

        for data in definition.response_data {
            delay(definition.response_delay_ms).await;
            responses.send(BidiStreamResponse { payload: Some(report.payload(data)) }).await?;
            if first.full_duplex {
                report.receive(&mut requests).await?;
            }
        }
        definition.error.map_or(Ok(()), |error| Err(report.failure(error)))
    }
}

/// What the handler has received since its last response.
struct Report {
    info: Option<RequestInfo>,
    has_responded: bool,
}

impl Report {
    fn new(call: &Call) -> Self {
        let headers: &HeaderMap = call.metadata().as_ref();
        let request_headers = headers.keys().map(|name| {
            let values = headers.get_all(name).iter();
            let value = values.map(|value| value.to_str().unwrap().to_owned()).collect();
            Header { name: name.to_string(), value }
        });
        let info = RequestInfo {
            request_headers: request_headers.collect(),
            timeout_ms: call.time_left().map(|time| time.as_millis().try_into().unwrap()),
            ..RequestInfo::default()
        };
        Self { info: Some(info), has_responded: false }
    }

    fn record(&mut self, request: &impl Name) {
        self.info.get_or_insert_default().requests.push(pack(request));
    }

    async fn receive<Q: Name>(&mut self, requests: &mut Receiver<Q>) -> Outcome<Option<Q>> {
        Ok(requests.message().await?.inspect(|request| self.record(request)))
    }

    fn payload(&mut self, data: Vec<u8>) -> ConformancePayload {
        self.has_responded = true;
        ConformancePayload { data, request_info: self.info.take() }
    }

    /// An error only carries the report if no response has.
    fn failure(self, error: Error) -> Failure<StatusError> {
        let Error { code, message, mut details } = error;
        details.extend(self.info.as_ref().filter(|_| !self.has_responded).map(pack));
        let status =
            tonic_types::pb::Status { code, message: message.unwrap_or_default(), details };
        Status::with_details(code.into(), &status.message, status.encode_to_vec().into()).into()
    }
}

async fn respond_once(
    call: &Call,
    mut report: Report,
    definition: Option<UnaryResponseDefinition>,
) -> Outcome<ConformancePayload> {
    let definition = definition.unwrap_or_default();
    set_metadata(call, &definition.response_headers, &definition.response_trailers);
    delay(definition.response_delay_ms).await;
    match definition.response {
        Some(Response::Error(error)) => Err(report.failure(error)),
        Some(Response::ResponseData(data)) => Ok(report.payload(data)),
        None => Ok(report.payload(Vec::new())),
    }
}

fn set_metadata(call: &Call, headers: &[Header], trailers: &[Header]) {
    call.edit_headers(|metadata| *metadata = to_metadata(headers));
    call.edit_trailers(|metadata| *metadata = to_metadata(trailers));
}

/// Binary values are already in base64, so they bypass `MetadataMap`'s own encoding.
fn to_metadata(headers: &[Header]) -> MetadataMap {
    let fields = headers.iter().flat_map(|Header { name, value }| {
        value.iter().map(move |value| (HeaderName::try_from(name).unwrap(), value.parse().unwrap()))
    });
    MetadataMap::from_headers(fields.collect())
}

fn pack<M: Name>(message: &M) -> Any {
    let type_url = format!("type.googleapis.com/{}", M::full_name());
    Any { type_url, value: message.encode_to_vec() }
}

async fn delay(milliseconds: u32) {
    if milliseconds > 0 {
        tokio::time::sleep(Duration::from_millis(milliseconds.into())).await;
    }
}
