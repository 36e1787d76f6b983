//! A client with the calls and the defaults of the interface `v4`, for all test contracts.

use super::bank::{BankError, CancelRequest, ChargeRequest, TransferRequest};
use super::operations::*;
use super::ping::{PingError, PingRequest, PingResponse};
use super::types::StoredPet;
use counterpart::client::{Credential, IntoTransport, ListItems, PageInput, Paging, Polling, Wait};

counterpart::generated_client! {
    pub struct Client;
}

/// Besides `new`, these set what a generated client knows from its contract.
impl Client {
    pub fn new(server: impl IntoTransport) -> Self {
        Self(counterpart::client::Client::for_server(server, "/", &[]))
    }

    pub fn tolerant(self) -> Self {
        Self(self.0.tolerant())
    }

    pub fn with_secrets(self, names: &'static [&'static str]) -> Self {
        Self(self.0.with_secret_properties(names))
    }

    pub fn with_scheme(self, scheme: &'static str, credential: Credential) -> Self {
        Self(self.0.with_credential(scheme, credential))
    }

    pub fn with_idempotent_requests(self, names: &'static [&'static str]) -> Self {
        Self(self.0.with_idempotent_requests(names))
    }
}

/// Declares call types for `Client::call`. Each gives its whole response enum.
macro_rules! calls {
    ($($call:ident: $request:ident => $response:ident | $error:ident;)*) => {$(
        counterpart::call! {
            pub struct $call for Client: $request => $response | $error {}
            output $response = std::convert::identity;
        }
    )*};
}
pub(super) use calls;

calls! {
    PingCall: PingRequest => PingResponse | PingError;

    CancelCall: CancelRequest => PingResponse | BankError;
    ChargeCall: ChargeRequest => PingResponse | BankError;
    TransferCall: TransferRequest => PingResponse | BankError;

    FailCall: FailRequest => FailResponse | FailError;
    GetJobCall: GetJobRequest => GetJobResponse | GetJobError;
    GetPetCall: GetPetRequest => GetPetResponse | GetPetError;
    HeadersCall: HeadersRequest => HeadersResponse | HeadersError;
    ListPetsCall: ListPetsRequest => ListPetsResponse | ListPetsError;
    OddCall: OddRequest => OddResponse | OddError;
    StartJobCall: StartJobRequest => StartJobResponse | StartJobError;
    StreamCall: StreamRequest => StreamResponse | StreamError;
    UploadCall: UploadRequest => UploadResponse | UploadError;
}

impl ListPetsCall {
    pub fn items(self) -> ListItems<StoredPet, ListPetsError> {
        let paging = Paging::cursor(PageInput::Query("cursor"), &["next_cursor"]).items(&["items"]);
        self.0.into_items(paging, counterpart::Decode::decode)
    }
}

impl StartJobCall {
    pub fn wait(self) -> Wait<StartJobRequest, GetJobRequest> {
        self.0.into_wait(
            Polling { interval_ms: 5, wait_ms: 200 },
            |response| match response {
                StartJobResponse::Accepted(job) => Some(GetJobRequest { id: job.id }),
                StartJobResponse::Ok(_) => None,
            },
            |response| matches!(response, GetJobResponse::Ok(job) if job.running),
        )
    }
}
