//! The handlers of the test contract.

use super::gate::{self, Gate, Refusal};
use super::operations::*;
use super::server::{Audit, Authenticator, Credentials, More, Pets, Router};
use super::{problem, types};
use counterpart::server::{
    AuditEntry, Call, Caller, Check, CursorKeys, EventEntry, Failure, Granted, Recorded, RowCheck,
    SecurityRequirement, Service, Transaction, Unauthenticated, Unavailable,
};
use counterpart::{Body, Cursor, Event, Events, Lines};
use futures_core::Stream;
use std::pin::Pin;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll};
use std::time::Duration;

/// A stream over an iterator.
pub struct Iter<I>(pub I);
impl<I: Iterator + Unpin> Stream for Iter<I> {
    type Item = I::Item;

    fn poll_next(mut self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<Option<I::Item>> {
        Poll::Ready(self.0.next())
    }
}

/// A stream over a channel.
pub struct Channel<T>(pub tokio::sync::mpsc::UnboundedReceiver<T>);
impl<T> Stream for Channel<T> {
    type Item = T;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<T>> {
        self.0.poll_recv(context)
    }
}

pub async fn next<S: Stream + Unpin>(stream: &mut S) -> Option<S::Item> {
    std::future::poll_fn(|context| Pin::new(&mut *stream).poll_next(context)).await
}

/// The recorded audit entries and events, and switches that change the behaviour of handlers.
#[derive(Default, Clone)]
pub struct Shop {
    pub log: Arc<Mutex<Vec<String>>>,
    pub overloads: Arc<AtomicU32>,
    pub polls: Arc<AtomicU32>,
    pub tick: Arc<Mutex<Option<tokio::sync::mpsc::UnboundedSender<types::Tick>>>>,
}

impl Shop {
    pub fn note(&self, line: impl Into<String>) {
        self.log.lock().unwrap().push(line.into());
    }

    fn note_caller(&self, call: &Call) {
        let scopes: Option<&&[&str]> = call.caller().get();
        self.note(format!("{} by {} {scopes:?}", call.operation(), call.caller()));
    }

    pub fn service(&self) -> Service {
        self.router().into_service()
    }

    pub fn router(&self) -> Router<Self, Self, Self, Self, Self> {
        Router {
            pets: self.clone(),
            more: self.clone(),
            authenticator: self.clone(),
            gate: self.clone(),
            cursors: CursorKeys::parse(&CursorKeys::generate("k1").unwrap()).unwrap(),
            audit: self.clone(),
        }
    }
}

impl Authenticator for Shop {
    async fn authenticate(
        &self,
        credentials: Credentials,
        demand: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        let name = match (&credentials.bearer, &credentials.key, &credentials.login) {
            (Some(token), ..) => token.reveal().to_owned(),
            (None, Some(key), Some(login))
                if key.reveal() == "k" && login.password.reveal() == "s:3" =>
            {
                login.user.clone()
            }
            _ => return Err(Unauthenticated::new("wrong key").into()),
        };
        assert_ne!(name, "panic", "the authenticator panics");
        let known = ["ada", "bob", "eve"].contains(&&*name);
        known
            .then(|| {
                Caller::new("user", &*name)
                    .with_scopes(demand.scopes.iter().copied())
                    .with(demand.scopes)
            })
            .ok_or_else(|| Unauthenticated::new("who?").into())
    }
}

impl Gate for Shop {
    async fn check(&self, caller: &Caller, check: Check<'_>) -> Result<(), Refusal> {
        self.note(format!("{caller} {} {}:{}", check.permission, check.object, check.id));
        match caller.subject() {
            "eve" => Err(problem::Permission::new("no").into()),
            "bob" if check.id == "500" => Err(problem::AuthzUnavailable::new("down").into()),
            _ => Ok(()),
        }
    }

    async fn check_rows(
        &self,
        caller: &Caller,
        rows: RowCheck<'_>,
    ) -> Result<Vec<bool>, Unavailable> {
        match caller.subject() {
            "eve" => Err(Unavailable::new("down")),
            "bob" => Ok(rows.ids.iter().map(|id| id != "2").collect()),
            _ => Ok(vec![true; rows.ids.len()]),
        }
    }
}

impl Audit for Shop {
    fn list_pets(&self, response: &ListPetsResponse) -> types::ListPetsAudit {
        let ListPetsResponse::Ok(page) = response;
        types::ListPetsAudit { item_count: i32::try_from(page.items.len()).unwrap() }
    }

    async fn append(&self, entry: AuditEntry) -> Result<(), Unavailable> {
        self.note(format!("{} {} {}", entry.relation, entry.caller, entry.context));
        Ok(())
    }
}

/// A transaction in memory.
struct Memory(Shop);
impl Transaction for Memory {
    type Error = String;

    async fn append(
        &mut self,
        audit: Option<AuditEntry>,
        event: Option<EventEntry>,
    ) -> Result<(), String> {
        let audit = audit.ok_or("no audit")?;
        let event = event.ok_or("no event")?;
        self.0.note(format!(
            "{} {} | {} {} {}",
            audit.relation, audit.context, event.name, event.aggregate, event.event
        ));
        Ok(())
    }
}

fn stored(id: u32) -> types::StoredPet {
    types::StoredPet { id, name: format!("pet {id}") }
}

/// With this `limit`, the handler returns a cursor that it invented.
pub const UNSEALED: u32 = 13;

impl Pets for Shop {
    async fn list_pets(
        &self,
        _call: Call,
        request: ListPetsRequest,
    ) -> Result<ListPetsResponse, Failure<ListPetsError>> {
        let limit = u32::try_from(request.limit())?;
        let ListPetsRequest { cursor, limit: _ } = request;
        let start = cursor.and_then(Cursor::into_position).unwrap_or(0);
        let items = (start..7).take(limit as usize).map(stored).collect();
        let next_cursor = match limit {
            UNSEALED => Some(Cursor::from_text("made up")),
            _ => (start + limit < 7).then(|| Cursor::at(start + limit)),
        };
        Ok(ListPetsResponse::Ok(types::PetPage { items, next_cursor }))
    }

    async fn create_pet(
        &self,
        call: Call,
        request: CreatePetRequest,
    ) -> Result<Recorded<CreatePetResponse>, Failure<CreatePetError>> {
        let CreatePetRequest { body: types::Pet { name, age: _, tags: _ } } = request;
        let body = types::StoredPet { id: 8, name: name.as_str().to_owned() };
        let response = CreatePetResponse::Created { location: "/v1/pets/8".to_owned(), body };
        let audit = types::CreatePetAudit { name: name.as_str().to_owned() };
        Ok(call
            .record(&mut Memory(self.clone()), response, audit, types::PetCreated { id: 8 })
            .await?)
    }

    async fn get_pet(
        &self,
        call: Call<Granted<gate::pet::Observe>>,
        request: GetPetRequest,
    ) -> Result<GetPetResponse, Failure<GetPetError>> {
        let GetPetRequest { id, if_none_match } = request;
        assert_eq!(call.witness().id(), id.to_string());
        if if_none_match.as_deref() == Some("v1") {
            return Ok(GetPetResponse::NotModified);
        }
        if id > 100 {
            return Err(problem::PetNotFound::new("no such pet").into());
        }
        Ok(GetPetResponse::Ok {
            etag: Some("v1".to_owned()),
            counts: Some(vec![1, 2]),
            body: stored(id),
        })
    }

    async fn patch_pet(
        &self,
        _call: Call<Granted<gate::pet::Manage>>,
        request: PatchPetRequest,
    ) -> Result<PatchPetResponse, Failure<PatchPetError>> {
        let PatchPetRequest { id, body } = request;
        if id > 100 {
            return Err(problem::PetNotFound::new("no such pet").into());
        }
        let types::PetPatch { name, age } = body.check()?;
        let name = format!("{:?} {age:?}", name.as_ref().map(types::PetName::as_str));
        Ok(PatchPetResponse::Ok(types::StoredPet { id, name }))
    }

    async fn delete_pet(
        &self,
        _call: Call,
        request: DeletePetRequest,
    ) -> Result<DeletePetResponse, Failure<DeletePetError>> {
        match request.id {
            1 => Ok(DeletePetResponse::NoContent),
            2 => Err(problem::PetBusy { detail: "busy".to_owned(), jobs: Some(3) }.into()),
            3 => Err(DeletePetError::Gone.into()),
            _ if self.overloads.fetch_add(1, Ordering::SeqCst) < request.id => {
                Err(problem::Overloaded { detail: "later".to_owned(), retry_after: Some(0) }.into())
            }
            _ => Ok(DeletePetResponse::NoContent),
        }
    }
}

fn echo(text: impl Into<String>) -> types::Echo {
    types::Echo { text: text.into() }
}

impl More for Shop {
    async fn styles(
        &self,
        _call: Call,
        request: StylesRequest,
    ) -> Result<StylesResponse, Failure<StylesError>> {
        Ok(StylesResponse::Ok(echo(format!("{request:?}"))))
    }

    async fn upload(
        &self,
        call: Call,
        request: UploadRequest,
    ) -> Result<UploadResponse, Failure<UploadError>> {
        let UploadRequest { accept: _, body } = request;
        let text =
            match body {
                None => "none".to_owned(),
                Some(UploadBody::Json(pet) | UploadBody::Form(pet)) => format!("{pet:?}"),
                Some(UploadBody::Counts(counts)) => format!("{counts:?}"),
                Some(UploadBody::Order(order)) => format!("{order:?}"),
                Some(UploadBody::Text(text)) => text,
                Some(UploadBody::Image(body) | UploadBody::Mixed(body)) => {
                    let media_type = body.media_type().unwrap_or_default().to_owned();
                    match body.bytes(5000).await {
                        Ok(bytes) => format!("{media_type} {}", bytes.len()),
                        Err(error) => error.to_string(),
                    }
                }
                Some(UploadBody::Multipart(parts)) => multipart(parts).await,
                Some(UploadBody::Events(mut events)) => {
                    let mut seen = Vec::new();
                    while let Some(event) = next(&mut events).await {
                        seen.push(event.map_or_else(
                            |error| error.to_string(),
                            |event| event.data.n.to_string(),
                        ));
                    }
                    seen.join(",")
                }
                Some(UploadBody::Lines(mut lines)) => {
                    let mut sum = 0;
                    while let Some(Ok(tick)) = next(&mut lines).await {
                        sum += tick.n;
                    }
                    sum.to_string()
                }
                Some(UploadBody::Empty) => "empty".to_owned(),
            };
        Ok(UploadResponse::Ok(match call.preferred(&["application/json", "text/plain"]) {
            Some("text/plain") => UploadOk::Text(text),
            _ => UploadOk::Json(echo(text)),
        }))
    }

    async fn stream(
        &self,
        _call: Call,
        request: StreamRequest,
    ) -> Result<StreamResponse, Failure<StreamError>> {
        let (sender, receiver) = tokio::sync::mpsc::unbounded_channel();
        let ticks = Channel(receiver);
        *self.tick.lock().unwrap() = Some(sender);
        Ok(match &*request.how {
            "events" => StreamResponse::Events(Events::new(Mapped(ticks, |tick: types::Tick| {
                Event { id: Some(tick.n.to_string()), ..Event::from(tick) }
            }))),
            "plain" => StreamResponse::Plain(Events::new(Iter(
                ["a\nb", "[DONE]", ""].into_iter().map(|text| text.to_owned().into()),
            ))),
            "lines" => StreamResponse::Lines(Lines::new(ticks)),
            _ => StreamResponse::Bytes {
                disposition: Some("inline".to_owned()),
                body: Body::from_stream(Mapped(ticks, |tick: types::Tick| {
                    Ok::<_, String>(tick.n.to_string().into())
                }))
                .with_media_type("image/gif"),
            },
        })
    }

    async fn start_job(
        &self,
        call: Call,
        request: StartJobRequest,
    ) -> Result<StartJobResponse, Failure<StartJobError>> {
        self.note_caller(&call);
        Ok(match &*request.body {
            "now" => StartJobResponse::Ok(types::Job { id: 1, running: false }),
            "lost" => StartJobResponse::Accepted(types::Job { id: 404, running: true }),
            "never" => StartJobResponse::Accepted(types::Job { id: 1000, running: true }),
            _ => StartJobResponse::Accepted(types::Job { id: 3, running: true }),
        })
    }

    async fn get_job(
        &self,
        call: Call,
        request: GetJobRequest,
    ) -> Result<GetJobResponse, Failure<GetJobError>> {
        self.note_caller(&call);
        if request.id == 404 {
            return Err(GetJobError::NotFound.into());
        }
        let polls = self.polls.fetch_add(1, Ordering::SeqCst) + 1;
        Ok(GetJobResponse::Ok(types::Job { id: request.id, running: polls < request.id }))
    }

    async fn odd(
        &self,
        _call: Call,
        request: OddRequest,
    ) -> Result<OddResponse, Failure<OddError>> {
        let OddRequest { base, head } = request;
        let status = u16::try_from(base).unwrap();
        let body = types::BasicError { message: head.clone() };
        match status {
            200..=299 => Ok(OddResponse::Success { status, body: echo(head) }),
            404 => Err(OddError::NotFound(body).into()),
            409 => Err(OddError::Conflict { retry_after: Some(7), body }.into()),
            410 => Err(OddError::Gone.into()),
            400..=499 => Err(OddError::ClientError { status, body }.into()),
            _ => Err(OddError::Other { status, body: head.into() }.into()),
        }
    }

    async fn headers(
        &self,
        _call: Call,
        request: HeadersRequest,
    ) -> Result<HeadersResponse, Failure<HeadersError>> {
        Ok(HeadersResponse::Ok {
            request_id: "own".to_owned(),
            length: Some(3),
            cookies: Some(vec![
                "a=1; Expires=Wed, 21 Oct 2015 07:28:00 GMT".to_owned(),
                "b=2".to_owned(),
            ]),
            body: echo(format!("{:?}", request.length)),
        })
    }

    async fn fail(
        &self,
        call: Call,
        request: FailRequest,
    ) -> Result<FailResponse, Failure<FailError>> {
        self.note_caller(&call);
        match &*request.how {
            "panic" => panic!("the handler panics"),
            "internal" => Err("a cause")?,
            "slow" => {
                tokio::time::sleep(Duration::from_secs(60)).await;
                Ok(FailResponse::NoContent)
            }
            "violation" => Ok(FailResponse::Tick(types::Tick { n: 1001 })),
            "answer" => Ok(FailResponse::Success { status: 404 }),
            _ => Ok(FailResponse::NoContent),
        }
    }
}

async fn multipart(parts: UploadParts) -> String {
    let UploadParts { meta, age, tags, file, more } = parts;
    let name = file.file_name().map(str::to_owned);
    let media_type = file.media_type().map(str::to_owned);
    let bytes = file.bytes(1000).await.unwrap();
    format!("{meta:?} {age:?} {tags:?} {name:?} {media_type:?} {} {}", bytes.len(), more.len())
}

pub struct Mapped<S, F>(pub S, pub F);
impl<S: Stream + Unpin, T, F: FnMut(S::Item) -> T + Unpin> Stream for Mapped<S, F> {
    type Item = T;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<T>> {
        let this = &mut *self;
        Pin::new(&mut this.0).poll_next(context).map(|item| item.map(&mut this.1))
    }
}
