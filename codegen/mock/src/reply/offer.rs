//! The responses that an operation declares, and the choice among them.

use counterpart::server::Call;
use counterpart_document::load::Node;
use counterpart_document::resolve::Resolver;
use counterpart_model::{
    Content, ErrorKind, HeaderField, Media, Operation, Origin, Problem, Status, Type,
};
use itertools::Itertools;

use super::pairing::{Pairing, is_placeholder};
use crate::document::Document;
use crate::prefer::{Preferences, quoted};
use crate::statics::text;
use crate::values::{Example, examples_of};

/// One response with one media type.
#[derive(Clone)]
pub(super) struct Offer<'d> {
    pub(super) status: Status,
    pub(super) is_success: bool,
    /// The response object.
    pub(super) node: Option<Node<'d>>,
    pub(super) headers: &'d [HeaderField],
    pub(super) body: OfferedBody<'d>,
    pub(super) examples: Vec<Example<'d>>,
}

#[derive(Clone, Copy)]
pub(super) enum OfferedBody<'d> {
    Nothing,
    Media(&'d Media),
    Problem(&'d Problem),
}

/// The choices that the values of a request imply. They yield to its preferences.
pub(super) struct Implied<'d> {
    pub(super) pairing: Pairing<'d>,
    pub(super) is_stream: bool,
}

/// A preference that the operation cannot satisfy.
pub(super) struct Unmet {
    pub(super) detail: String,
    /// The preferences that it can satisfy, such as `code=404`.
    pub(super) choices: Vec<String>,
}

impl Unmet {
    pub(super) fn new(detail: String, offers: &[Offer<'_>]) -> Self {
        Self { detail, choices: choices(offers) }
    }
}

pub(crate) fn has_final_response(operation: &Operation) -> bool {
    let has_only_errors = operation.responses.is_empty() && !operation.errors.is_empty();
    has_only_errors || operation.responses.iter().any(|response| is_final(response.status))
}

fn is_final(status: Status) -> bool {
    !matches!(status, Status::Exact(..200) | Status::Range(..2))
}

/// All responses. The one for requests without preferences is first.
pub(super) fn offers<'d>(
    document: &'d Document,
    resolver: &Resolver<'d>,
    operation: &'d Operation,
) -> Vec<Offer<'d>> {
    let bare = |status, is_success, origin: &Origin| Offer {
        status,
        is_success,
        node: document.node(origin),
        headers: &[],
        body: OfferedBody::Nothing,
        examples: Vec::new(),
    };
    let mut offers = Vec::new();
    for response in operation.responses.iter().filter(|response| is_final(response.status)) {
        let offer =
            Offer { headers: &response.headers, ..bare(response.status, true, &response.origin) };
        offers.extend(offer.for_each_media(&response.media));
    }
    for case in &operation.errors {
        let offer = bare(case.status, false, &case.origin);
        match &case.kind {
            ErrorKind::Bare { headers } => offers.push(Offer { headers, ..offer }),
            ErrorKind::Codeless { headers, media, .. } => {
                offers.extend(Offer { headers, ..offer }.for_each_media(media));
            }
            ErrorKind::Coded(id) => {
                offers.extend(document.contract.problems.get(id.0 as usize).map(|problem| Offer {
                    headers: &problem.headers,
                    body: OfferedBody::Problem(problem),
                    ..offer
                }));
            }
        }
    }
    for offer in &mut offers {
        offer.examples = offer.media_node().map_or_default(|node| examples_of(resolver, node));
        if let OfferedBody::Problem(problem) = offer.body {
            let code = |example: &Example<'d>| example.value.get(&problem.discriminator)?.as_str();
            offer.examples.retain(|example| code(example) == Some(&problem.code));
        }
    }
    offers.sort_by_key(|offer| (!offer.is_success, offer.default_status(), !offer.is_json()));
    offers
}

/// The offer for a request. If an example was selected by its name, the offer has no other.
pub(super) fn choose<'d>(
    all: &[Offer<'d>],
    preferences: &Preferences,
    implied: &Implied<'d>,
    call: &Call,
) -> Result<Offer<'d>, Unmet> {
    let mut offers: Vec<&Offer<'d>> = all.iter().collect();
    let unmet = |detail: String| Unmet::new(detail, all);
    if let Some(code) = &preferences.problem {
        offers.retain(|offer| offer.code() == Some(code));
        offers
            .first()
            .ok_or_else(|| unmet(format!("the operation doesn't declare problem `{code}`")))?;
    }
    let subject = if preferences.problem.is_some() { "the problem" } else { "the operation" };
    if let Some(status) = preferences.status {
        let best = offers.iter().filter_map(|offer| offer.fit(status)).max();
        best.ok_or_else(|| unmet(format!("{subject} has no {status} response")))?;
        offers.retain(|offer| offer.fit(status) == best);
    }
    if let Some(name) = &preferences.example {
        offers.retain(|offer| offer.has_example(name));
        let subject = if preferences.status.is_some() { "the response" } else { subject };
        offers.first().ok_or_else(|| unmet(format!("{subject} has no example named `{name}`")))?;
    }
    let names = offers.iter().copied().flat_map(Offer::paired_names);
    let paired = implied.pairing.best(names).filter(|_| !preferences.is_dynamic);
    let name = preferences.example.as_deref().or(paired);
    offers.sort_by_key(|offer| !name.is_some_and(|name| offer.has_example(name)));
    let first =
        *offers.first().ok_or_else(|| unmet("the operation declares no responses".to_owned()))?;
    // `Accept` selects another status only if the first one has no acceptable media type, and never
    // an error.
    let same_status =
        acceptable(offers.iter().copied().filter(|offer| offer.status == first.status), call);
    let is_alike =
        |offer: &&Offer<'d>| offer.default_status() / 100 == first.default_status() / 100;
    let other_status = || {
        acceptable(offers.iter().copied().filter(is_alike), call)
            .filter(|_| first.media_type().is_some())
    };
    // A stream wins over `Accept`: OpenAI's SDK asks for one, and still accepts only
    // `application/json`.
    let mut streams = offers
        .iter()
        .copied()
        .filter(is_alike)
        .filter(|offer| implied.is_stream && offer.is_stream());
    let stream = acceptable(streams.clone(), call).or(streams.next());
    let mut chosen = stream.or(same_status).or_else(other_status).unwrap_or(first).clone();
    if name.is_some_and(|name| chosen.has_example(name)) {
        chosen.examples.retain(|example| example.name == name);
    }
    Ok(chosen)
}

fn acceptable<'o, 'd>(
    mut offers: impl Iterator<Item = &'o Offer<'d>> + Clone,
    call: &Call,
) -> Option<&'o Offer<'d>> {
    let media_types: Vec<&'static str> =
        offers.clone().filter_map(Offer::media_type).map(text).collect();
    let preferred = call.preferred(&media_types)?;
    offers.find(|offer| offer.media_type() == Some(preferred))
}

/// Preferences that can be sent as they are.
fn choices(offers: &[Offer<'_>]) -> Vec<String> {
    let mut choices = Vec::new();
    for offer in offers {
        let selects = |status: &u16| {
            offer.fit(*status).is_some()
                && offers.iter().all(|one| one.fit(*status) <= offer.fit(*status))
        };
        let Some(status) =
            [offer.default_status()].into_iter().chain(400..600).chain(200..400).find(selects)
        else {
            continue;
        };
        let code = format!("code={status}");
        let problem = offer.code().map(|problem| format!("problem={}", quoted(problem)));
        let names = offer.examples.iter().filter_map(|example| example.name);
        let examples = names.map(|name| format!("{code}, example={}", quoted(name)));
        choices.extend([code.clone()].into_iter().chain(problem).chain(examples));
    }
    choices.into_iter().unique().collect()
}

impl<'d> Offer<'d> {
    /// The status for requests that prefer none.
    pub(super) fn default_status(&self) -> u16 {
        match (self.status, self.body) {
            (Status::Exact(status), _) => status,
            (_, OfferedBody::Problem(problem)) => problem.status,
            (Status::Range(3), _) => 302,
            (Status::Range(digit), _) => u16::from(digit) * 100,
            (Status::Default, _) if self.is_success => 200,
            (Status::Default, _) => 500,
        }
    }

    pub(super) fn media_type(&self) -> Option<&'d str> {
        match self.body {
            OfferedBody::Nothing => None,
            OfferedBody::Media(media) => Some(&media.media_type),
            OfferedBody::Problem(problem) => Some(&problem.media_type),
        }
    }

    /// The type of the values in the body.
    pub(super) fn value_type(&self) -> Option<&'d Type> {
        if let OfferedBody::Media(media) = self.body { media.content.value_type() } else { None }
    }

    pub(super) fn media_node(&self) -> Option<Node<'d>> {
        self.node?.get("content")?.get(self.media_type()?)
    }

    pub(super) fn code(&self) -> Option<&'d str> {
        if let OfferedBody::Problem(problem) = self.body { Some(&problem.code) } else { None }
    }

    pub(super) fn is_stream(&self) -> bool {
        matches!(
            self.body,
            OfferedBody::Media(Media {
                content: Content::EventStream(_) | Content::JsonLines(_),
                ..
            })
        )
    }

    /// The names of the examples that the values of a request can select.
    fn paired_names(&self) -> impl Iterator<Item = &'d str> {
        let names = self.examples.iter().filter_map(|example| example.name);
        names.filter(move |name| self.is_success || !is_placeholder(name))
    }

    fn has_example(&self, name: &str) -> bool {
        self.examples.iter().any(|example| example.name == Some(name))
    }

    fn is_json(&self) -> bool {
        matches!(
            self.body,
            OfferedBody::Problem(_) | OfferedBody::Media(Media { content: Content::Json(_), .. })
        )
    }

    /// Greater for a more specific declaration of the status; `None` if this response does not
    /// cover it.
    fn fit(&self, status: u16) -> Option<u8> {
        match self.status {
            Status::Exact(own) => (own == status).then_some(2),
            Status::Range(digit) => (u16::from(digit) == status / 100).then_some(1),
            Status::Default => Some(0),
        }
    }

    fn for_each_media(self, media: &'d [Media]) -> Vec<Self> {
        if media.is_empty() {
            return vec![self];
        }
        media.iter().map(|media| Self { body: OfferedBody::Media(media), ..self.clone() }).collect()
    }
}
