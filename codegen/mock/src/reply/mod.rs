//! The response to a valid request.

mod content;
mod headers;
mod location;
mod offer;
mod pairing;
mod stateful;

use counterpart::message::{Draft, Read, Reader, Response, ResponseSpec, Write};
use counterpart::server::Call;
use counterpart_document::resolve::Resolver;
use counterpart_model::{Operation, Place};
use counterpart_values::json::literal;
use serde_json::json;

use crate::prefer::Preferences;
use crate::resources::proto_names::Naming;
use crate::sent::Sent;
use crate::state::Effect;
use crate::statics::{lock, text};
use crate::surface::Route;
use crate::values::{Composer, Context, Examples, is_page_size};
use crate::visit::Visit;
use content::Payload;
pub(crate) use offer::has_final_response;
use offer::{Implied, Offer, OfferedBody, Unmet};
use pairing::Pairing;

/// The number of items in a generated list, unless the request asks for fewer.
const LIST_LENGTH: usize = 2;

pub(crate) struct Reply {
    status: u16,
    payload: Option<Payload>,
}

/// A valid request with the responses that its operation declares.
struct Responder<'r, 'd> {
    visit: &'d Visit,
    call: &'r Call,
    resolver: &'r Resolver<'d>,
    /// The index of the operation in the contract.
    index: usize,
    operation: &'d Operation,
    offers: &'r [Offer<'d>],
    preferences: &'r Preferences,
    implied: &'r Implied<'d>,
    sent: &'r Sent,
}

impl Reply {
    pub(crate) fn to(visit: &Visit, call: &Call) -> Self {
        let (Some(Route::Operation(index)), Some(operation)) = (visit.route, visit.operation())
        else {
            let gap = if let Some(Route::Gap(index)) = visit.route {
                visit.document.gaps.get(index)
            } else {
                None
            };
            return Self::unavailable(visit, gap.map_or("", |gap| &gap.reason));
        };

        let resolver = &visit.document.resolver();
        let offers = &offer::offers(&visit.document, resolver, operation);
        let preferences = match &visit.preferences {
            Ok(preferences) => preferences,
            Err(detail) => return Self::unmet(visit, &Unmet::new(detail.clone(), offers)),
        };
        let sent = &std::mem::take(&mut *lock(&visit.sent));
        let implied = &Implied {
            pairing: Pairing::of(&visit.document, resolver, operation, sent),
            is_stream: sent.asks_for_stream(&visit.query),
        };
        let offer = match offer::choose(offers, preferences, implied, call) {
            Ok(offer) => offer,
            Err(unmet) => return Self::unmet(visit, &unmet),
        };

        let responder = Responder {
            visit,
            call,
            resolver,
            index,
            operation,
            offers,
            preferences,
            implied,
            sent,
        };
        match &visit.store {
            Some(store) => responder.with_state(store, &offer),
            None => responder.offered(&offer, preferences, None),
        }
    }

    fn unavailable(visit: &Visit, reason: &str) -> Self {
        let detail = format!("the operation cannot be mocked: {reason}");
        Self::own_problem(visit, 501, "Not Implemented", &Unmet { detail, choices: Vec::new() })
    }

    fn unmet(visit: &Visit, unmet: &Unmet) -> Self {
        Self::own_problem(visit, 400, "Bad Request", unmet)
    }

    /// An error of the mock, which is not a response of the API.
    fn own_problem(
        visit: &Visit,
        status: u16,
        title: &str,
        Unmet { detail, choices }: &Unmet,
    ) -> Self {
        visit.note(detail.clone());
        let mut problem =
            json!({ "type": "about:blank", "title": title, "status": status, "detail": detail });
        if !choices.is_empty() {
            problem["choices"] = json!(choices);
        }
        Self {
            status,
            payload: Some(Payload::bytes(
                "application/problem+json",
                problem.to_string().into_bytes(),
            )),
        }
    }
}

impl<'r, 'd> Responder<'r, 'd> {
    /// Builds a response. Without an effect, it has only examples and generated values.
    fn offered(
        &self,
        offer: &Offer<'d>,
        preferences: &Preferences,
        effect: Option<&Effect<'_>>,
    ) -> Reply {
        let visit = self.visit;
        media_note(offer, self.implied, self.call).into_iter().for_each(|note| visit.note(note));

        let mut composer = self.composer(offer, preferences);
        if matches!(effect, Some(Effect::Listed(..))) {
            composer.context.list_length = 0;
        }
        let payload = match offer.body {
            OfferedBody::Nothing => Ok(None),
            OfferedBody::Media(media) => {
                content::media(&mut composer, media, offer, effect).map(Some)
            }
            OfferedBody::Problem(problem) => {
                content::problem(&mut composer, problem, offer, &visit.path).map(Some)
            }
        };
        let payload = match payload {
            Ok(payload) => payload,
            Err(reason) => return Reply::unavailable(visit, &reason),
        };

        let mut headers = headers::declared(&mut composer, offer);
        for field in offer.headers {
            if let Some(lines) = effect.and_then(|effect| effect.header(&composer, field)) {
                headers::replace(&mut headers, &field.name.wire, &lines);
            }
        }
        self.add_location(&mut composer, offer, (effect, payload.as_ref()), &mut headers);

        let mut remarks = lock(&visit.remarks);
        remarks.headers = headers;
        remarks.code = offer.code().map(str::to_owned);
        remarks.notes.append(&mut composer.notes);
        Reply { status: composer.context.status, payload }
    }

    fn composer(&self, offer: &Offer<'_>, preferences: &Preferences) -> Composer<'r, 'd> {
        let context = context(self.visit, self.operation, offer, preferences, self.sent);
        Composer::new(&self.visit.document, self.resolver, context)
    }
}

/// The note for a response in another media type than the request asks for.
fn media_note(offer: &Offer<'_>, implied: &Implied<'_>, call: &Call) -> Option<String> {
    let media_type = offer.media_type()?;
    if implied.is_stream && offer.default_status() < 300 {
        return (!offer.is_stream())
            .then(|| format!("`stream` is true, but the response is `{media_type}`"));
    }
    let is_refused = call.preferred(&[text(media_type)]).is_none();
    is_refused.then(|| {
        format!("no available media type matches `Accept`; responding with `{media_type}`")
    })
}

fn context(
    visit: &Visit,
    operation: &Operation,
    offer: &Offer<'_>,
    preferences: &Preferences,
    sent: &Sent,
) -> Context {
    let in_place = |place: Place| {
        sent.parameters_of(operation).filter(move |(parameter, _)| parameter.place == place)
    };
    let mut known: Vec<_> = in_place(Place::Path)
        .map(|(parameter, value)| (parameter.name.wire.clone(), literal(value.clone())))
        .collect();
    // The last segment of `/pets/{petId}` identifies the resource.
    let ends_with =
        |name: &str| operation.path.text.trim_end_matches('/').ends_with(&format!("/{{{name}}}"));
    let id = known
        .iter()
        .find(|(name, _)| ends_with(name))
        .map(|(_, value)| ("id".to_owned(), value.clone()));
    known.splice(0..0, id);
    let page_size = in_place(Place::Query)
        .filter(|(parameter, _)| is_page_size(&parameter.name.wire))
        .find_map(|(_, value)| usize::try_from(value.as_u64()?).ok());
    let is_dynamic = preferences.is_dynamic && preferences.example.is_none();
    Context {
        seed: visit.seed,
        status: preferences.status.unwrap_or_else(|| offer.default_status()),
        examples: if is_dynamic { Examples::Ignored } else { Examples::Used },
        known,
        naming: Naming::new(&visit.document, operation, sent),
        // For many APIs, 0 means no limit.
        list_length: page_size
            .filter(|size| *size > 0)
            .map_or(LIST_LENGTH, |size| size.min(LIST_LENGTH)),
    }
}

impl Write for Reply {
    fn write(&self, draft: &mut Draft) {
        draft.status(self.status);
        if let Some(payload) = &self.payload {
            payload.write(draft);
        }
    }
}

impl Response for Reply {
    /// Allows every status.
    const SPECS: &'static [ResponseSpec] = &[ResponseSpec::plain("default", &[])];
}

impl Read for Reply {
    /// The service does not read responses back, since their values were validated when they were
    /// generated.
    fn read(_: &mut Reader<'_>) -> Option<Self> {
        None
    }
}
