//! The server of the test contract, written like generated code.

use super::gate::{self, Gate};
use super::operations::*;
use super::surface::SURFACE;
use super::types;
use counterpart::server::{
    self, AuditEntry, AuditFuture, AuthenticationFuture, Basic, Call, Caller, Check, CheckFuture,
    CursorKeys, Exchange, Failure, Granted, HandlerFuture, PresentedCredentials, Record, Recorded,
    RowCheck, RowCheckFuture, SecurityRequirement, Service, Token, Unauthenticated, Unavailable,
};

#[derive(Debug)]
pub struct Credentials {
    pub bearer: Option<Token>,
    pub key: Option<Token>,
    pub login: Option<Basic>,
}

pub trait Authenticator: Send + Sync + 'static {
    fn authenticate(
        &self,
        credentials: Credentials,
        demand: SecurityRequirement,
    ) -> impl Future<Output = Result<Caller, Failure<Unauthenticated>>> + Send;
}

pub trait Audit: Send + Sync + 'static {
    fn list_pets(&self, response: &ListPetsResponse) -> types::ListPetsAudit;

    fn append(&self, entry: AuditEntry) -> impl Future<Output = Result<(), Unavailable>> + Send;
}

impl Record for CreatePetResponse {
    type Audit = types::CreatePetAudit;
    type Event = types::PetCreated;
}

type Outcome<R, E> = Result<R, Failure<E>>;

pub trait Pets: Send + Sync + 'static {
    fn list_pets(
        &self,
        call: Call,
        request: ListPetsRequest,
    ) -> impl Future<Output = Outcome<ListPetsResponse, ListPetsError>> + Send;

    fn create_pet(
        &self,
        call: Call,
        request: CreatePetRequest,
    ) -> impl Future<Output = Outcome<Recorded<CreatePetResponse>, CreatePetError>> + Send;

    fn get_pet(
        &self,
        call: Call<Granted<gate::pet::Observe>>,
        request: GetPetRequest,
    ) -> impl Future<Output = Outcome<GetPetResponse, GetPetError>> + Send;

    fn patch_pet(
        &self,
        call: Call<Granted<gate::pet::Manage>>,
        request: PatchPetRequest,
    ) -> impl Future<Output = Outcome<PatchPetResponse, PatchPetError>> + Send;

    fn delete_pet(
        &self,
        call: Call,
        request: DeletePetRequest,
    ) -> impl Future<Output = Outcome<DeletePetResponse, DeletePetError>> + Send;
}

pub trait More: Send + Sync + 'static {
    fn styles(
        &self,
        call: Call,
        request: StylesRequest,
    ) -> impl Future<Output = Outcome<StylesResponse, StylesError>> + Send;

    fn upload(
        &self,
        call: Call,
        request: UploadRequest,
    ) -> impl Future<Output = Outcome<UploadResponse, UploadError>> + Send;

    fn stream(
        &self,
        call: Call,
        request: StreamRequest,
    ) -> impl Future<Output = Outcome<StreamResponse, StreamError>> + Send;

    fn start_job(
        &self,
        call: Call,
        request: StartJobRequest,
    ) -> impl Future<Output = Outcome<StartJobResponse, StartJobError>> + Send;

    fn get_job(
        &self,
        call: Call,
        request: GetJobRequest,
    ) -> impl Future<Output = Outcome<GetJobResponse, GetJobError>> + Send;

    fn odd(
        &self,
        call: Call,
        request: OddRequest,
    ) -> impl Future<Output = Outcome<OddResponse, OddError>> + Send;

    fn headers(
        &self,
        call: Call,
        request: HeadersRequest,
    ) -> impl Future<Output = Outcome<HeadersResponse, HeadersError>> + Send;

    fn fail(
        &self,
        call: Call,
        request: FailRequest,
    ) -> impl Future<Output = Outcome<FailResponse, FailError>> + Send;
}

pub struct Router<P, M, A, G, L> {
    pub pets: P,
    pub more: M,
    pub authenticator: A,
    pub gate: G,
    pub cursors: CursorKeys,
    pub audit: L,
}

impl<P: Pets, M: More, A: Authenticator, G: Gate, L: Audit> Router<P, M, A, G, L> {
    pub fn into_service(self) -> Service {
        Service::new(&SURFACE, self)
    }
}

impl<P: Pets, M: More, A: Authenticator, G: Gate, L: Audit> server::Handler
    for Router<P, M, A, G, L>
{
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        match exchange.service() {
            "pets" => pets(&self.pets, &self.audit, exchange),
            _ => more(&self.more, exchange),
        }
    }

    fn authenticate<'a>(&'a self, presented: PresentedCredentials<'a>) -> AuthenticationFuture<'a> {
        let credentials = Credentials {
            bearer: presented.token("bearer"),
            key: presented.token("key"),
            login: presented.basic("login"),
        };
        Box::pin(self.authenticator.authenticate(credentials, presented.requirement()))
    }

    fn check<'a>(&'a self, caller: &'a Caller, check: Check<'a>) -> CheckFuture<'a> {
        Box::pin(async move { self.gate.check(caller, check).await.map_err(server::deny) })
    }

    fn check_rows<'a>(&'a self, caller: &'a Caller, rows: RowCheck<'a>) -> RowCheckFuture<'a> {
        Box::pin(self.gate.check_rows(caller, rows))
    }

    fn audit(&self, entry: AuditEntry) -> AuditFuture<'_> {
        Box::pin(self.audit.append(entry))
    }

    fn cursors(&self) -> Option<&CursorKeys> {
        Some(&self.cursors)
    }
}

fn pets<'a, S: Pets, L: Audit>(
    service: &'a S,
    audit: &'a L,
    exchange: Exchange<'a>,
) -> HandlerFuture<'a> {
    match exchange.operation() {
        "ListPets" => exchange.respond_then(
            |call, request| service.list_pets(call, request),
            move |mut response, finish| async move {
                let ListPetsResponse::Ok(page) = &mut response;
                finish.rows(&mut page.items, |row| row.id.to_string()).await?;
                finish.seal(&mut page.next_cursor)?;
                finish.audit(audit.list_pets(&response)).await?;
                Ok(response)
            },
        ),
        "CreatePet" => exchange.respond(|call, request| service.create_pet(call, request)),
        "GetPet" => exchange.respond(|call, request| service.get_pet(call, request)),
        "PatchPet" => exchange.respond(|call, request| service.patch_pet(call, request)),
        "DeletePet" => exchange.respond(|call, request| service.delete_pet(call, request)),
        _ => exchange.unknown(),
    }
}

fn more<'a, S: More>(service: &'a S, exchange: Exchange<'a>) -> HandlerFuture<'a> {
    match exchange.operation() {
        "Styles" => exchange.respond(|call, request| service.styles(call, request)),
        "Upload" => exchange.respond(|call, request| service.upload(call, request)),
        "Stream" => exchange.respond(|call, request| service.stream(call, request)),
        "StartJob" => exchange.respond(|call, request| service.start_job(call, request)),
        "GetJob" => exchange.respond(|call, request| service.get_job(call, request)),
        "Odd" => exchange.respond(|call, request| service.odd(call, request)),
        "Headers" => exchange.respond(|call, request| service.headers(call, request)),
        "Fail" => exchange.respond(|call, request| service.fail(call, request)),
        _ => exchange.unknown(),
    }
}
