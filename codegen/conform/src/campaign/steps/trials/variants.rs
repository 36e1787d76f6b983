//! Lists the variants of an operation's baseline, with the response that each must get.

use std::collections::HashSet;

use counterpart_model::{Content, Kind, Method, ParameterStyle, PathPart, Place, Status, Types};
use counterpart_values::Validator;
use counterpart_values::json::scalar;
use counterpart_values::resources::{Address, is_reading, item_paths};
use serde_json::Value;

use super::Tester;
use crate::campaign::probe::{Edit, Probe, Purpose};
use crate::campaign::sender::Sender;
use crate::campaign::session::Session;
use crate::draft::{Carrier, Draft, Encoding, Input, Spot};
use crate::id::Case;
use crate::report::Outcome;
use crate::resources::State;
use crate::values::{Fill, Recipe};
use crate::variation::{Change, Intent, Variator};
use crate::wire::{self, has_valid_reading};

/// Maximum length of a string in a parameter. Servers limit the request line and the header to a
/// few kilobytes.
const LONGEST_PARAMETER: u64 = 1_024;
const LONGEST_TEXT: u64 = 100_000;
/// Maximum number of own and of found resources that a reading operation is called for.
const RESOURCES: usize = 20;

const REFUSED: Expectation = Expectation::Refused(Outcome::Fail);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Expectation {
    /// The server must accept the request. The outcome is reported if it refuses.
    Accepted(Outcome),
    /// The server must refuse the request. The outcome is reported if it accepts.
    Refused(Outcome),
    /// Any response that the document declares.
    Declared,
}

#[derive(Debug, Clone)]
pub(super) struct Trial<'c> {
    pub(super) probe: Probe<'c>,
    pub(super) expectation: Expectation,
    /// Selects the id of the difference, if the response is not as expected.
    pub(super) case: Case,
    /// The part in which the request differs from the baseline.
    pub(super) spot: Option<Spot>,
    /// Whether the trial adds an optional part. If that fails, the changes within the part prove
    /// nothing.
    pub(super) is_addition: bool,
}

impl<'c> Trial<'c> {
    pub(super) fn new(probe: Probe<'c>, expectation: Expectation, case: Case) -> Self {
        Self { probe, expectation, case, spot: None, is_addition: false }
    }

    fn malformed(draft: &Draft<'c>, description: &str, edits: Vec<Edit>) -> Self {
        let probe = edited(draft, Purpose::Malformed, description, edits);
        Self::new(probe, Expectation::Declared, Case::without_id(description))
    }
}

fn edited<'c>(
    draft: &Draft<'c>,
    purpose: Purpose,
    description: &str,
    edits: Vec<Edit>,
) -> Probe<'c> {
    Probe { purpose, edits, ..Probe::valid(draft.clone(), description) }
}

impl<'c> Tester<'_, 'c> {
    /// The variants of a request in one media type. The inputs before `first` are not varied, so
    /// that the parameters are only tested with one media type.
    pub(super) fn trials(&mut self, base: &Draft<'c>, first: usize) -> Vec<Trial<'c>> {
        let mut trials = Vec::new();
        for (index, input) in base.layout.inputs.iter().enumerate().skip(first) {
            if !self.session.builder.is_supplied(input) {
                trials.extend(self.input_trials(base, index, input));
            } else if input.is_required
                && input.is_in(Place::Header)
                && !is_null_when_omitted(&self.session.known.contract.types, input)
            {
                let description = format!("{} is missing", input.subject(""));
                let edit = Edit::RemoveHeader(input.name.to_owned());
                let probe = edited(base, Purpose::Invalid, &description, vec![edit]);
                trials.push(Trial::new(probe, REFUSED, Case::missing(input)));
            }
        }

        trials.extend(malformed_bodies(base));
        let mut seen = HashSet::new();
        trials.retain(|Trial { probe, spot, .. }| {
            let key = format!("{:?}{:?}{spot:?}", probe.draft.values, probe.edits);
            seen.insert(key) && wire::request(&probe.draft).is_some()
        });
        trials
    }

    fn input_trials(
        &mut self,
        base: &Draft<'c>,
        index: usize,
        input: &Input<'c>,
    ) -> Vec<Trial<'c>> {
        let Session { known, builder, .. } = &mut *self.session;
        let recipe = known.baseline(self.at).map_or_default(|baseline| baseline.recipe);
        let examples = input.origin.map_or_default(|origin| known.plan.hints.examples(origin));
        let mut builder = builder.values(known, self.at, Recipe { fill: Fill::Least, ..recipe });
        let Some(value) = base.value(index).cloned().or_else(|| builder.input(input)) else {
            return Vec::new();
        };

        let addition = Change {
            is_opaque: builder.opaque > 0,
            ..Change::new(Intent::Structure, value.clone())
        };
        let mut changes = if base.value(index).is_none() { vec![addition] } else { Vec::new() };
        let longest = if input.is_parameter() { LONGEST_PARAMETER } else { LONGEST_TEXT };
        changes.extend(
            Variator::new(&mut builder, input.encoding(), longest)
                .changes(input.name, &input.ty, &value),
        );
        changes
            .extend(examples.iter().map(|example| Change::new(Intent::Unusual, example.clone())));
        let types = &self.session.known.contract.types;
        changes.retain(|change| !omits_nullable_field(types, input, &change.value));
        let mut trials: Vec<Trial<'c>> = changes
            .into_iter()
            .filter_map(|change| self.classify(base, index, input, change))
            .collect();
        let method = base.layout.operation.method;
        if !is_empty_when_omitted(&self.session.known.validator, method, input)
            && !is_null_when_omitted(types, input)
        {
            trials.extend(omission(base, index, input));
        }
        self.relax_for_protos(input, &mut trials);
        if input.is_in(Place::Query) && scalar(&value).is_some() {
            let draft = base.with(index, Some(value));
            let edit = Edit::RepeatQuery(input.name.to_owned());
            trials.push(Trial::malformed(
                &draft,
                &format!("{} is sent twice", input.subject("")),
                vec![edit],
            ));
        }
        trials
    }

    /// Decides whether a changed value is valid, and how sure that is.
    fn classify(
        &self,
        base: &Draft<'c>,
        index: usize,
        input: &Input<'c>,
        change: Change,
    ) -> Option<Trial<'c>> {
        let Change { value, pointer, intent, is_opaque } = change;
        let validator = &self.session.known.validator;
        let part = value.pointer(&pointer);
        let is_text = input.encoding() == Encoding::Text;

        // Many frameworks treat an empty text like a missing one, and an unknown property is just
        // another parameter.
        let is_unknown = input.is_parameter() && pointer.ends_with("/unknownProperty");
        let is_ambiguous = is_text && (part.is_some_and(|part| *part == "") || is_unknown);
        // A server may read an array in a repeated part as several items.
        let is_list_in_part = matches!(input.carrier, Carrier::Part(own) if own.takes_lists(validator.types()))
            && value.as_array().is_some_and(|items| items.iter().any(Value::is_array));
        let shown =
            part.map_or_else(|| "omitted".to_owned(), |part| described(part, &self.session.sender));
        let mut description = format!("{} is {shown}", input.subject(&pointer));
        let mut case = Case::valid(input, &pointer, part);
        let expectation = match (validator.find_fault(&input.ty, &value), intent) {
            (_, Intent::Beyond) => Expectation::Declared,
            (Err(_), Intent::Promised | Intent::Implied | Intent::Unusual) => return None,
            _ if is_ambiguous || is_list_in_part || has_separator(base, input, &value) => {
                Expectation::Declared
            }
            (Err(_), _) if is_text && has_valid_reading(validator, &input.ty, &value, &pointer) => {
                Expectation::Declared
            }
            (Err(fault), _) => {
                description =
                    format!("{} {}", input.subject(&fault.pointer), fault.violation().message);
                case = Case::invalid(input, &fault);
                Expectation::Refused(if intent == Intent::Convertible {
                    Outcome::Warn
                } else {
                    Outcome::Fail
                })
            }
            // A server may take an unknown property in a parameter for a misspelled filter.
            _ if is_opaque || is_unknown => Expectation::Declared,
            (Ok(()), Intent::Promised | Intent::Structure) => Expectation::Accepted(Outcome::Fail),
            (Ok(()), Intent::Implied) => Expectation::Accepted(Outcome::Warn),
            (Ok(()), _) => Expectation::Declared,
        };

        let purpose = if matches!(expectation, Expectation::Refused(_)) {
            Purpose::Invalid
        } else {
            Purpose::Valid
        };
        let is_addition =
            intent == Intent::Structure && purpose == Purpose::Valid && part.is_some();
        let probe = Probe { purpose, ..Probe::valid(base.with(index, Some(value)), &description) };
        let spot = Some(Spot { input: index, pointer });
        Some(Trial { probe, expectation, case, spot, is_addition })
    }

    /// Requests for other resources and for other media types of the response.
    pub(super) fn further_reads(&mut self, base: &Draft<'c>) -> Vec<Probe<'c>> {
        let operation = base.layout.operation;
        let mut probes = Vec::new();
        for media in operation
            .responses
            .iter()
            .filter(|response| response.media.len() > 1)
            .flat_map(|response| &response.media)
        {
            let edits = vec![Edit::AddHeader("Accept".to_owned(), media.media_type.clone())];
            let draft = self.session.renewed(self.at, base.clone(), None);
            probes.push(Probe {
                edits,
                ..Probe::valid(draft, &format!("`Accept` is `{}`", media.media_type))
            });
        }

        if let Some(path) = item_paths(operation).pop().filter(|_| is_reading(operation)) {
            let known = [State::Found, State::Own]
                .into_iter()
                .flat_map(|state| self.session.known.resources.at(&path, state).take(RESOURCES));
            for address in known.cloned().collect::<Vec<Address>>() {
                probes.extend(
                    self.session
                        .valid_draft_for(self.at, &address)
                        .map(|draft| Probe::valid(draft, "an existing resource is fetched")),
                );
            }
        }
        probes
    }
}

/// Whether a server may divide a segment of the path in another way, as for the page `1.5` in
/// `/{page}.{format}`.
fn has_separator(base: &Draft<'_>, input: &Input<'_>, value: &Value) -> bool {
    let Some(text) = scalar(value).filter(|_| input.is_in(Place::Path)) else { return false };
    let is_input =
        |part: &PathPart| matches!(part, PathPart::Parameter(name) if name == input.name);
    let segments = base.layout.operation.path.segments.iter();
    let own_segments = segments.filter(|segment| segment.parts.iter().any(is_input));
    let mut triples = own_segments.flat_map(|segment| segment.parts.windows(3));
    triples.any(|parts| matches!(parts, [_, PathPart::Literal(separator), _] if text.contains(separator.as_str())))
}

/// Returns true if a required input is an object in the query that is valid without properties. The
/// default style writes that value as nothing, which a server only accepts with a safe method.
fn is_empty_when_omitted(validator: &Validator<'_>, method: Method, input: &Input<'_>) -> bool {
    let Carrier::Parameter(parameter) = input.carrier else { return false };
    input.is_required
        && matches!(method, Method::Get | Method::Head | Method::Options | Method::Query)
        && input.is_in(Place::Query)
        && parameter.style == (ParameterStyle::Form { explode: true })
        && matches!(parameter.kind, Kind::Object(..))
        && validator.check(&input.ty, &Value::Object(serde_json::Map::new())).is_ok()
}

/// Returns true if a server may read a missing input as `null`.
fn is_null_when_omitted(types: &Types, input: &Input<'_>) -> bool {
    match input.carrier {
        Carrier::Parameter(parameter) => parameter.is_null_if_missing(types),
        Carrier::Part(part) => part.is_null_if_missing(types),
        Carrier::Body(_) => false,
    }
}

/// Like [`is_null_when_omitted`], for a field that a form's value is missing.
fn omits_nullable_field(types: &Types, input: &Input<'_>, value: &Value) -> bool {
    let Carrier::Body(media) = input.carrier else { return false };
    let Content::Form { ty, fields, .. } = &media.content else { return false };
    fields
        .iter()
        .any(|field| value.get(&field.wire).is_none() && field.is_null_if_missing(types, ty))
}

/// The request without an input.
fn omission<'c>(base: &Draft<'c>, index: usize, input: &Input<'c>) -> Option<Trial<'c>> {
    base.value(index).filter(|_| !input.is_in(Place::Path))?;
    let draft = base.with(index, None);
    let is_body = matches!(input.carrier, Carrier::Body(_));
    let (purpose, expectation) = match input.encoding() {
        // An empty form, text or file is indistinguishable from a missing one.
        Encoding::Text | Encoding::Bytes if is_body => (Purpose::Malformed, Expectation::Declared),
        _ if !input.is_parameter()
            && !is_body
            && draft.present().all(|(other, _)| other.is_parameter()) =>
        {
            let is_required = input.is_required
                && base.layout.operation.body.as_ref().is_some_and(|body| body.required);
            (Purpose::Malformed, if is_required { REFUSED } else { Expectation::Declared })
        }
        _ if input.is_required => (Purpose::Invalid, REFUSED),
        // Many documents forget `required: true` for a body.
        _ => (
            Purpose::Valid,
            Expectation::Accepted(if is_body { Outcome::Warn } else { Outcome::Fail }),
        ),
    };

    let probe =
        Probe { purpose, ..Probe::valid(draft, &format!("{} is missing", input.subject(""))) };
    Some(Trial {
        spot: Some(Spot::root(index)),
        ..Trial::new(probe, expectation, Case::missing(input))
    })
}

/// Bodies that cannot be parsed, or that have another media type.
fn malformed_bodies<'c>(base: &Draft<'c>) -> Vec<Trial<'c>> {
    let operation = base.layout.operation;
    let Some(media) = base.layout.media else { return Vec::new() };
    let Some((_, body)) = base.present().find(|(input, _)| !input.is_parameter()) else {
        return Vec::new();
    };
    let labelled = |media_type: &str| {
        vec![
            Edit::RemoveHeader("Content-Type".to_owned()),
            Edit::AddHeader("Content-Type".to_owned(), media_type.to_owned()),
        ]
    };

    let malformed = |description: &str, edits| Trial::malformed(base, description, edits);
    let mut undeclared =
        malformed("the body has an undeclared media type", labelled("application/x-undeclared"));
    let takes_any = operation.request_media().iter().any(|media| media.media_type.contains('*'));
    if !takes_any && operation.errors.iter().any(|error| error.status == Status::Exact(415)) {
        undeclared.expectation = REFUSED;
        undeclared.case = Case::undeclared_media_type();
    }

    let mut trials = vec![
        undeclared,
        malformed(
            "the request has no `Content-Type`",
            vec![Edit::RemoveHeader("Content-Type".to_owned())],
        ),
        malformed(
            "the body is `multipart/form-data` without a boundary",
            labelled("multipart/form-data"),
        ),
        malformed("the body is empty", vec![Edit::EmptyBody]),
        malformed("the body is not valid UTF-8", vec![Edit::InvalidUtf8Body]),
    ];
    if matches!(media.content, Content::Json(_)) && (body.is_object() || body.is_array()) {
        let description = "the JSON body is truncated";
        let probe = edited(base, Purpose::Invalid, description, vec![Edit::CutLastByte]);
        trials.push(Trial::new(probe, REFUSED, Case::truncated_json()));
    }
    trials
}

/// A value, or its size if it is long.
fn described(value: &Value, sender: &Sender) -> String {
    // A secret would not be recognised after it is cut.
    let text = sender.redact(&value.to_string());
    match value {
        _ if text.chars().count() <= 40 => text,
        Value::String(text) if text.is_ascii() => format!("a string of {} characters", text.len()),
        Value::String(text) => {
            format!("a string of {} characters ({} bytes)", text.chars().count(), text.len())
        }
        Value::Array(items) => format!("an array of length {}", items.len()),
        _ => format!("{}…", text.chars().take(60).collect::<String>()),
    }
}
