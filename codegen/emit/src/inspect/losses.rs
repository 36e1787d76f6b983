//! Warnings about data that the types of an earlier interface lose. Other types would break the
//! programs that use them.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_diagnostic::{Code, Diagnostic, Diagnostics, codes};
use counterpart_model::interface::Difference;
use counterpart_model::references::{in_media, in_shape, in_type};
use counterpart_model::{Contract, Definition, Member, OneWay, Origin, Presence, TypeId};

use crate::arrange::{arrange_for, loose_objects};
use crate::custom_types::with_choices;
use crate::extern_types::shared;
use crate::operations::errors::fields_of;
use crate::options::{Settings, Sides};

/// The number of further places that a warning names.
const MOST_NAMED: usize = 8;

/// A property, as `Pet.name`, and where it is declared.
type Place = (String, Origin);

/// Reports each kind of data that the generated code loses, and that the present interface keeps.
pub fn lost_data(contract: &Contract, sides: Sides, settings: &Settings) -> Diagnostics {
    let mut diagnostics = Diagnostics::default();
    let lacks = |difference| !settings.interface.has(difference);
    let checks_requests = lacks(Difference::NestedRequestTypes);
    let checks_nulls = sides.server()
        && lacks(Difference::NullFromServers)
        && !lacks(Difference::ResponsesWithoutNull);
    // Generators of OpenAPI 3 mean an object by `type: object`, so nothing is lost there.
    let is_tolerant_client = settings.is_tolerant && !sides.server();
    let checks_objects =
        settings.is_swagger && is_tolerant_client && lacks(Difference::LooseObjects);
    if !(checks_requests || checks_nulls || checks_objects) {
        return diagnostics;
    }

    let contract = &*shared::with_shared(contract, settings);
    let contract = &*with_choices(contract, settings);
    let mut arranged = arrange_for(contract, settings.interface, sides);
    let mut report = |loss: &Loss, places: &[Place]| {
        loss.warning(places).into_iter().for_each(|warning| diagnostics.push(warning));
    };
    if checks_requests {
        let in_requests = request_parts(&mut arranged);
        report(&DROPPED, &dropped_properties(contract, &in_requests));
        report(&DEMANDED, &properties(&in_requests, is_demanded));
    }
    if checks_nulls {
        report(&NULL, &merged_nulls(&arranged));
    }
    if checks_objects {
        report(&OBJECT, &loose_objects::loosen(&mut arranged));
    }
    diagnostics
}

/// The texts of a warning.
struct Loss {
    code: &'static Code,
    /// The parts of the message before and behind the name.
    message: [&'static str; 2],
    label: &'static str,
    help: &'static str,
}

const DROPPED: Loss = Loss {
    code: codes::lint::RESPONSE_TYPE_IN_REQUEST,
    message: ["requests drop ", " because they use the response type"],
    label: "clients cannot send it, and handlers do not receive it",
    help: "use the `v4` interface, where requests use the request type",
};

const DEMANDED: Loss = Loss {
    message: ["requests require ", " despite `readOnly`, because they use the response type"],
    label: "valid requests that omit it are rejected",
    ..DROPPED
};

const NULL: Loss = Loss {
    code: codes::lint::NULL_NOT_SENT,
    message: ["the server cannot send `null` for ", ""],
    label: "`None` omits it",
    help: "use the `v4` interface, which generates `Option<Option<T>>` in crates with a server",
};

const OBJECT: Loss = Loss {
    code: codes::lint::TOLERANCE_LIMIT,
    message: [
        "the client only accepts objects in ",
        ", although Swagger 2.0 often means any value",
    ],
    label: "any other value makes the whole response fail to decode",
    help: "use the `v4` interface, which accepts any value, or remove `type` with an overlay",
};

impl Loss {
    fn warning(&self, places: &[Place]) -> Option<Diagnostic> {
        let ((name, origin), others) = places.split_first()?;
        let [before, behind] = self.message;
        let warning = Diagnostic::warning(self.code, format!("{before}`{name}`{behind}"))
            .at(origin.span, self.label)
            .help(self.help);

        let named = others.iter().take(MOST_NAMED).map(|(name, _)| format!("`{name}`"));
        let named = named.collect::<Vec<_>>().join(", ");
        Some(match others.len().saturating_sub(MOST_NAMED) {
            _ if others.is_empty() => warning,
            0 => warning.note(format!("the same applies to {named}")),
            more => warning.note(format!("the same applies to {named} and {more} more")),
        })
    }
}

/// All definitions that requests contain, at any depth.
fn request_parts(arranged: &mut Contract) -> Vec<Definition> {
    let mut waiting = Vec::new();
    let visit = &mut |id: &mut TypeId| waiting.push(*id);
    for operation in &mut arranged.operations {
        operation.parameters.iter_mut().for_each(|parameter| in_type(&mut parameter.ty, visit));
        in_media(operation.body.iter_mut().flat_map(|body| &mut body.media), visit);
    }

    let mut found = BTreeSet::new();
    while let Some(id) = waiting.pop() {
        if found.insert(id) {
            in_shape(&mut arranged.types.get_mut(id).shape, &mut |part| waiting.push(*part));
        }
    }
    found.into_iter().map(|id| arranged.types.get(id).clone()).collect()
}

/// The `writeOnly` properties that the contract has, and these definitions lack.
fn dropped_properties(contract: &Contract, in_requests: &[Definition]) -> Vec<Place> {
    let originals: BTreeMap<&str, &Definition> =
        contract.types.iter().map(|(_, one)| (one.name.rust.as_str(), one)).collect();
    let dropped = in_requests.iter().flat_map(|arranged| {
        let is_dropped = |member: &Member| {
            matches!(member.one_way, Some(OneWay::WriteOnly { .. }))
                && arranged.members().iter().all(|kept| kept.name != member.name)
        };
        properties(originals.get(arranged.name.rust.as_str()).copied(), is_dropped)
    });
    dropped.collect()
}

fn is_demanded(member: &Member) -> bool {
    member.one_way == Some(OneWay::ReadOnly) && member.presence == Presence::Required
}

fn merged_nulls(arranged: &Contract) -> Vec<Place> {
    let definitions = arranged.types.iter().map(|(_, definition)| definition);
    let mut places = properties(definitions, |member| member.null_is_absent);
    for problem in &arranged.problems {
        let merged = fields_of(problem).filter(|member| member.null_is_absent);
        places.extend(merged.map(|member| place(&problem.rust, member)));
    }
    places
}

fn properties<'d>(
    definitions: impl IntoIterator<Item = &'d Definition>,
    applies: impl Fn(&Member) -> bool,
) -> Vec<Place> {
    let mut places = Vec::new();
    for definition in definitions {
        let found = definition.members().iter().filter(|member| applies(member));
        places.extend(found.map(|member| place(&definition.name.rust, member)));
    }
    places
}

fn place(owner: &str, member: &Member) -> Place {
    (format!("{owner}.{}", member.name.wire), member.origin.clone())
}
