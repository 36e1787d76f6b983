//! The response to a valid request.

mod content;
mod headers;
mod offer;

use counterpart::message::{Draft, Read, Reader, Response, ResponseSpec, Write};
use counterpart::server::Call;
use counterpart_model::Operation;
use serde_json::json;

use crate::check::CheckedRequest;
use crate::prefer::Preferences;
use crate::statics::{lock, text};
use crate::surface::Route;
use crate::values::{Composer, Context, Examples, parse};
use crate::visit::Visit;
use content::Payload;
pub(crate) use offer::has_final_response;
use offer::{Offer, OfferedBody, Unmet};

/// The number of items in a generated list, unless the request asks for fewer.
const LIST_LENGTH: usize = 2;

pub(crate) struct Reply {
    status: u16,
    payload: Option<Payload>,
}

impl Reply {
    pub(crate) fn to(visit: &Visit, call: &Call, request: &CheckedRequest) -> Self {
        let Some(operation) = visit.operation() else {
            let gap = if let Some(Route::Gap(index)) = visit.route { visit.document.gaps.get(index) } else { None };
            return Self::unavailable(visit, gap.map_or("", |gap| &gap.reason));
        };
        let resolver = visit.document.resolver();
        let offers = offer::offers(&visit.document, &resolver, operation);
        let preferences = match &visit.preferences {
            Ok(preferences) => preferences,
            Err(detail) => return Self::unmet(visit, &Unmet::new(detail.clone(), &offers)),
        };
        match offer::choose(&offers, preferences, call) {
            Ok(offer) => {
                let context = context(visit, operation, &offer, preferences, request);
                Self::offered(visit, call, offer, Composer::new(&visit.document, &resolver, context))
            }
            Err(unmet) => Self::unmet(visit, &unmet),
        }
    }

    fn offered<'d>(visit: &Visit, call: &Call, mut offer: Offer<'d>, mut composer: Composer<'_, 'd>) -> Self {
        let status = composer.context.status;
        if let Ok(Preferences { example: Some(name), .. }) = &visit.preferences {
            offer.examples.retain(|example| example.name == Some(name));
        }
        if let Some(media_type) = offer.media_type().filter(|own| call.preferred(&[text(own)]).is_none()) {
            visit.note(format!("no media type that `Accept` allows can be sent, so the response is `{media_type}`"));
        }
        let payload = match offer.body {
            OfferedBody::Nothing => Ok(None),
            OfferedBody::Media(media) => content::media(&mut composer, media, &offer).map(Some),
            OfferedBody::Problem(problem) => content::problem(&mut composer, problem, &offer, &visit.path).map(Some),
        };
        let payload = match payload {
            Ok(payload) => payload,
            Err(reason) => return Self::unavailable(visit, &reason),
        };
        let headers = headers::declared(&mut composer, &offer);
        let mut remarks = lock(&visit.remarks);
        (remarks.headers, remarks.code) = (headers, offer.code().map(str::to_owned));
        remarks.notes.append(&mut composer.notes);
        Self { status, payload }
    }

    fn unavailable(visit: &Visit, reason: &str) -> Self {
        let detail = format!("the operation cannot be mocked: {reason}");
        Self::own_problem(visit, 501, "Not Implemented", &Unmet { detail, choices: Vec::new() })
    }

    fn unmet(visit: &Visit, unmet: &Unmet) -> Self {
        Self::own_problem(visit, 400, "Bad Request", unmet)
    }

    /// An error of the mock, which is not a response of the API.
    fn own_problem(visit: &Visit, status: u16, title: &str, Unmet { detail, choices }: &Unmet) -> Self {
        visit.note(detail.clone());
        let mut problem = json!({ "type": "about:blank", "title": title, "status": status, "detail": detail });
        if !choices.is_empty() {
            problem["choices"] = json!(choices);
        }
        Self { status, payload: Some(Payload::bytes("application/problem+json", problem.to_string().into_bytes())) }
    }
}

fn context(
    visit: &Visit,
    operation: &Operation,
    offer: &Offer<'_>,
    preferences: &Preferences,
    request: &CheckedRequest,
) -> Context {
    let mut known: Vec<_> = request.path.iter().filter_map(|(name, json)| Some((name.clone(), parse(json)?))).collect();
    // The last segment of `/pets/{petId}` identifies the resource.
    let ends_with = |name: &str| operation.path.text.trim_end_matches('/').ends_with(&format!("/{{{name}}}"));
    let id = known.iter().find(|(name, _)| ends_with(name)).map(|(_, value)| ("id".to_owned(), value.clone()));
    known.splice(0..0, id);
    let is_dynamic = preferences.is_dynamic && preferences.example.is_none();
    Context {
        seed: visit.seed,
        status: preferences.status.unwrap_or_else(|| offer.default_status()),
        examples: if is_dynamic { Examples::Ignored } else { Examples::Used },
        known,
        // For many APIs, 0 means no limit.
        list_length: request.page_size.filter(|size| *size > 0).map_or(LIST_LENGTH, |size| size.min(LIST_LENGTH)),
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
    /// The service does not read responses back, since their values were validated when they were generated.
    fn read(_: &mut Reader<'_>) -> Option<Self> {
        None
    }
}
