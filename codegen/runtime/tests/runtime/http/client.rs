//! The client for all test contracts, written like generated code.

use super::bank::{BalanceRequest, BankError, CancelRequest, ChargeRequest, TransferRequest};
use super::operations::*;
use super::ping::{PingError, PingRequest, PingResponse};
use super::types::StoredPet;
use counterpart::client::{
    Conversions, Credential, Error, IntoTransport, ListItems, Operation, PageInput, Paging,
    PendingCall, Polling, Wait,
};
use counterpart::message::{Draft, Read, Reader, Request, RequestSpec, Response, Write};
use std::convert::identity;
use std::marker::PhantomData;

counterpart::generated_client! {
    pub struct Client;
}

/// Besides `new`, these set what a generated client knows from its contract.
impl Client {
    pub fn new(server: impl IntoTransport) -> Self {
        Self(counterpart::client::Client::for_server(server, "/", &[]))
    }

    pub fn named(self, contract: &'static str) -> Self {
        Self(self.0.named(contract))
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

    pub fn with_bearer(self, token: &str) -> Self {
        self.with_scheme("bearer", Credential::bearer(token))
    }

    pub fn with_key_and_login(self, key: &str, user: &str, password: &str) -> Self {
        self.with_scheme("key", Credential::header("X-Key", key))
            .with_scheme("login", Credential::basic(user, password))
    }

    pub fn with_idempotent_requests(self, names: &'static [&'static str]) -> Self {
        Self(self.0.with_idempotent_requests(names))
    }
}

impl Client {
    /// Sends a request as if its operation had the responses `R` and the errors `E`.
    pub async fn call_as<R, E>(
        &self,
        request: impl Request + Write + Send + 'static,
    ) -> Result<R, Error<E>>
    where
        R: Response + Read + 'static,
        E: Response + Read + Send + Sync + 'static,
    {
        let mut call = self.call(AnyOperation::<_, R, E>(request, PhantomData));
        std::future::poll_fn(|context| call.poll(context)).await
    }
}

/// An operation with the request `Q`, the responses `R` and the errors `E`.
struct AnyOperation<Q, R, E>(Q, PhantomData<fn() -> (R, E)>);

impl<Q: Request, R, E> Request for AnyOperation<Q, R, E> {
    const SPEC: &'static RequestSpec = Q::SPEC;

    fn check(reader: &mut Reader<'_>) {
        Q::check(reader);
    }
}

impl<Q: Write, R, E> Write for AnyOperation<Q, R, E> {
    fn write(&self, draft: &mut Draft) {
        self.0.write(draft);
    }
}

impl<Q, R, E> Operation for AnyOperation<Q, R, E>
where
    Q: Request + Write + Send + 'static,
    R: Response + Read + 'static,
    E: Response + Read + Send + Sync + 'static,
{
    type Client = Client;
    type Call = PendingCall<Self>;
    type Response = R;
    type Problem = E;
    type Output = R;
    const CONVERSIONS: Conversions<Self> =
        Conversions { into_call: identity, into_output: identity };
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

    BalanceCall: BalanceRequest => PingResponse | BankError;
    CancelCall: CancelRequest => PingResponse | BankError;
    ChargeCall: ChargeRequest => PingResponse | BankError;
    TransferCall: TransferRequest => PingResponse | BankError;

    CreatePetCall: CreatePetRequest => CreatePetResponse | CreatePetError;
    DeletePetCall: DeletePetRequest => DeletePetResponse | DeletePetError;
    FailCall: FailRequest => FailResponse | FailError;
    GetJobCall: GetJobRequest => GetJobResponse | GetJobError;
    GetPetCall: GetPetRequest => GetPetResponse | GetPetError;
    HeadersCall: HeadersRequest => HeadersResponse | HeadersError;
    ListPetsCall: ListPetsRequest => ListPetsResponse | ListPetsError;
    OddCall: OddRequest => OddResponse | OddError;
    PatchPetCall: PatchPetRequest => PatchPetResponse | PatchPetError;
    StartJobCall: StartJobRequest => StartJobResponse | StartJobError;
    StreamCall: StreamRequest => StreamResponse | StreamError;
    StylesCall: StylesRequest => StylesResponse | StylesError;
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
