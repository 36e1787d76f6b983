//! Counterpart's additions to protos: the options of strict services, declared errors, events and
//! secret fields.

use std::collections::BTreeMap;

use counterpart_model::rpc::{
    self, Contract, Effect, Method, Output, StrictMethod, StrictService, Validation,
};
use prost_reflect::{MessageDescriptor, MethodDescriptor, ServiceDescriptor};

use super::difference::{Difference, Subject};
use super::field::Field;
use super::fields::subject_of;
use super::version::Version;
use super::{Comparison, rules};

pub(super) fn service_differences(
    Comparison { old, new, matching, .. }: &Comparison<'_>,
    subject: &Subject,
    [before, after]: [&ServiceDescriptor; 2],
) -> Vec<Difference> {
    let mut differences = Vec::new();
    match [strict_service(old.contract, before), strict_service(new.contract, after)] {
        [Some(old), Some(new)] => {
            let protocol = |property: &str, values: [String; 2]| {
                let [from, to] = values.clone();
                Some(
                    subject
                        .changed(&rules::PROTOCOL_CHANGED, property, values)?
                        .values(format!("{property} {from}"), to),
                )
            };
            let from = &old.problems;
            let to = &new.problems;
            differences.extend(versions(subject, [old.protocol, new.protocol]));
            differences.extend(protocol("error domain", [from.domain.clone(), to.domain.clone()]));
            // The name of the message is sent, in the URL of its type.
            differences.extend(protocol(
                "error detail",
                [from, to].map(|one| one.detail.message.wire.clone()),
            ));
            let codes =
                [matching.new_name(&from.code_enum.wire).to_owned(), to.code_enum.wire.clone()];
            differences.extend(protocol("enum of error codes", codes));
        }
        services => {
            differences.extend(subject.became(
                &rules::PROTOCOL_CHANGED,
                "strict",
                services.map(|one| one.is_some()),
            ));
        }
    }
    if before.full_name() == after.full_name() {
        let modules = [module(old.contract, before), module(new.contract, after)];
        differences.extend(subject.changed(&rules::RUST_PATH_CHANGED, "Rust module", modules));
    }
    differences
}

pub(super) fn method_differences(
    comparison: &Comparison<'_>,
    subject: &Subject,
    [before, after]: [&MethodDescriptor; 2],
) -> Vec<Difference> {
    let old = comparison.old.contract;
    let new = comparison.new.contract;
    let mut differences = Vec::new();
    let (timeouts, errors) = if let Some((from, to)) =
        strict_method(old, before).zip(strict_method(new, after))
    {
        differences.extend(strict_options(subject, [from.1, to.1]));
        differences.extend(validation(
            comparison,
            subject,
            [before, after],
            [from.1.validation, to.1.validation],
        ));
        let errors = [strict_errors(from, &comparison.old), strict_errors(to, &comparison.new)];
        ([Some(from.1.timeout), Some(to.1.timeout)], errors.map(Some))
    } else if let Some((from, to)) = standard_method(old, before).zip(standard_method(new, after)) {
        differences.extend(validation(
            comparison,
            subject,
            [before, after],
            [from.validation, to.validation],
        ));
        (
            [from.timeout, to.timeout],
            [standard_errors(old, from, subject), standard_errors(new, to, subject)],
        )
    } else {
        return differences;
    };
    let timeouts = timeouts.map(|timeout| {
        timeout.map_or("none".to_owned(), |timeout| format!("{} s", timeout.as_secs()))
    });
    differences.extend(subject.changed(&rules::DEADLINE_CHANGED, "deadline", timeouts));
    match errors {
        [Some(old), Some(new)] => differences.extend(error_differences(subject, &old, &new)),
        [Some(_), None] => {
            differences.push(subject.is(&rules::ERROR_ADDED, "can now fail with any status"));
        }
        [None, Some(_)] => {
            differences
                .push(subject.is(&rules::ERROR_REMOVED, "can now only fail with declared errors"));
        }
        [None, None] => {}
    }
    differences
}

/// The rules themselves are compared with their messages, since a handler may enforce all of them.
fn validation(
    Comparison { old, new, .. }: &Comparison<'_>,
    subject: &Subject,
    [before, after]: [&MethodDescriptor; 2],
    validations: [Validation; 2],
) -> Option<Difference> {
    match validations {
        [Validation::Server, Validation::Handler]
            if old.contract.has_rules(before.input().full_name()) =>
        {
            Some(
                subject
                    .is(&rules::VALIDATION_WIDENED, "now leaves request validation to its handler"),
            )
        }
        [Validation::Handler, Validation::Server]
            if new.contract.has_rules(after.input().full_name()) =>
        {
            Some(subject.is(
                &rules::VALIDATION_NARROWED,
                "no longer leaves request validation to its handler",
            ))
        }
        _ => None,
    }
}

pub(super) fn field_differences(
    comparison: &Comparison<'_>,
    [before, after]: [&MessageDescriptor; 2],
    fields: [&Field; 2],
) -> Vec<Difference> {
    let old = lowered(&comparison.old, before, fields[0]);
    let new = lowered(&comparison.new, after, fields[1]);
    let Some((old, new)) = old.zip(new) else { return Vec::new() };
    let subject = subject_of(fields[1]);
    let keeps_type =
        fields[0].written_type() == fields[1].written_type() && fields[0].label == fields[1].label;
    let secrecy = subject.became(&rules::HANDLING_CHANGED, "secret", [old.secret, new.secret]);
    let differences = [
        secrecy.map(|found| if old.secret { found.unprotecting() } else { found }),
        subject.became(&rules::HANDLING_CHANGED, "opaque", [old.opaque, new.opaque]),
        subject
            .became(&rules::BOXING_CHANGED, "in a `Box`", [old.boxed, new.boxed])
            .filter(|_| keeps_type),
    ];
    differences.into_iter().flatten().collect()
}

/// A new field of a message, if it is a kind of event.
pub(super) fn added_event(
    comparison: &Comparison<'_>,
    message: &MessageDescriptor,
    field: &Field,
) -> Option<Difference> {
    let mut methods =
        comparison.old.contract.strict_services.iter().flat_map(|service| &service.methods);
    let sends_it = |method: &StrictMethod| matches!(&method.output, Output::Events(events) if events.message.wire == message.full_name());
    (field.oneof.is_some() && methods.any(sends_it))
        .then(|| subject_of(field).is(&rules::EVENT_ADDED, "is a new event type").only_backward())
}

fn lowered<'m>(
    version: &Version<'m>,
    message: &MessageDescriptor,
    field: &Field,
) -> Option<&'m rpc::Field> {
    version
        .messages
        .get(message.full_name())?
        .fields
        .iter()
        .find(|lowered| lowered.number == field.number)
}

fn strict_service<'c>(
    contract: &'c Contract,
    service: &ServiceDescriptor,
) -> Option<&'c StrictService> {
    contract.strict_services.iter().find(|strict| strict.name.wire == service.full_name())
}

fn strict_method<'c>(
    contract: &'c Contract,
    method: &MethodDescriptor,
) -> Option<(&'c StrictService, &'c StrictMethod)> {
    let service = strict_service(contract, method.parent_service())?;
    Some((service, service.methods.iter().find(|strict| strict.name.wire == method.name())?))
}

fn standard_method<'c>(contract: &'c Contract, method: &MethodDescriptor) -> Option<&'c Method> {
    let service = contract
        .services
        .iter()
        .find(|one| one.name.wire == method.parent_service().full_name())?;
    service.methods.iter().find(|standard| standard.name.wire == method.name())
}

fn module<'c>(contract: &'c Contract, service: &ServiceDescriptor) -> &'c str {
    let standard = contract.services.iter().find(|one| one.name.wire == service.full_name());
    let strict = || strict_service(contract, service).map(|strict| strict.snake.as_str());
    standard.map(|standard| standard.name.rust.as_str()).or_else(strict).unwrap_or_default()
}

fn versions(subject: &Subject, versions @ [old, new]: [(u32, u32); 2]) -> Option<Difference> {
    let rule =
        if old.0 == new.0 { &rules::MINOR_VERSION_CHANGED } else { &rules::PROTOCOL_CHANGED };
    subject.changed(rule, "version", versions.map(|(major, minor)| format!("{major}.{minor}")))
}

fn strict_options(subject: &Subject, methods @ [old, new]: [&StrictMethod; 2]) -> Vec<Difference> {
    let promise = |method: &StrictMethod| match method.effect {
        Effect::Mutate => 0,
        Effect::Read => 1,
        Effect::Negotiate => 2,
    };
    let effect = if promise(new) < promise(old) {
        &rules::IDEMPOTENCY_LOWERED
    } else {
        &rules::IDEMPOTENCY_RAISED
    };
    let are_streams = methods.iter().all(|method| !matches!(method.output, Output::One(_)));
    let events = methods.map(|method| matches!(method.output, Output::Events(_)));
    let differences = [
        subject.changed(
            &rules::PROTOCOL_CHANGED,
            "operation name",
            [&old.operation, &new.operation],
        ),
        versions(subject, [old.version, new.version]),
        subject.changed(effect, "effect", methods.map(|method| method.effect.word())),
        subject
            .became(&rules::STREAMING_CHANGED, "a stream of events", events)
            .filter(|_| are_streams),
    ];
    differences.into_iter().flatten().collect()
}

/// The errors of a method by name.
type Errors = BTreeMap<String, Error>;

struct Error {
    subject: Subject,
    /// The properties by which a client recognizes and treats the error. Those of all errors of a
    /// service have one order.
    properties: Vec<(&'static str, String)>,
}

fn strict_errors(
    (service, method): (&StrictService, &StrictMethod),
    version: &Version<'_>,
) -> Errors {
    let error = |code: &rpc::Code| {
        let name = format!("{}.{}", service.problems.code_enum.wire, code.name.wire);
        let subject =
            Subject { noun: "error", name, position: version.position_at(code.origin.span) };
        let properties = vec![
            ("gRPC status", code.status.to_string()),
            ("retry rule", code.retry.word().to_owned()),
        ];
        (code.name.wire.clone(), Error { subject, properties })
    };
    service.codes(method).map(error).collect()
}

/// `None` if the method allows every status.
fn standard_errors(contract: &Contract, method: &Method, subject: &Subject) -> Option<Errors> {
    let error = |rpc::DeclaredError { name, status, reason, domain, detail, message, docs: _ }: &rpc::DeclaredError| {
        let detail = detail.as_ref().map(|detail| detail.wire.clone());
        let optional = [("reason", reason), ("domain", domain), ("detail", &detail), ("message", message)];
        let optional = optional.map(|(property, value)| (property, value.clone().unwrap_or_default()));
        let properties = [("status", status.wire.to_owned())].into_iter().chain(optional).collect();
        (
            name.clone(),
            Error { subject: Subject { noun: "error", name: name.clone(), position: subject.position }, properties },
        )
    };
    Some(
        method
            .errors
            .as_ref()?
            .iter()
            .filter_map(|index| contract.errors.get(*index))
            .map(error)
            .collect(),
    )
}

fn error_differences(method: &Subject, old: &Errors, new: &Errors) -> Vec<Difference> {
    let mut added: Vec<(&String, &Error)> =
        new.iter().filter(|(name, _)| !old.contains_key(*name)).collect();
    let mut differences = Vec::new();
    for (name, before) in old {
        if let Some(after) = new.get(name) {
            for ((property, from), (_, to)) in before.properties.iter().zip(&after.properties) {
                let changed = after.subject.changed(&rules::ERROR_CHANGED, property, [from, to]);
                differences.extend(
                    changed.map(|changed| changed.values(format!("{property} {from}"), to)),
                );
            }
            continue;
        }
        // The name of a strict code is sent, so only declared errors can be renamed.
        let is_declared = before.subject.name == *name;
        match added
            .iter()
            .position(|(_, after)| is_declared && after.properties == before.properties)
        {
            Some(index) => {
                let (to, after) = added.remove(index);
                differences.push(
                    after
                        .subject
                        .is(&rules::ERROR_RENAMED, format!("was renamed from `{name}`"))
                        .values(name, to),
                );
            }
            None => differences.push(
                method
                    .is(&rules::ERROR_REMOVED, format!("can no longer fail with `{name}`"))
                    .values(name, ""),
            ),
        }
    }
    let added = added.into_iter().map(|(name, _)| {
        method.is(&rules::ERROR_ADDED, format!("can now fail with `{name}`")).values("", name)
    });
    differences.into_iter().chain(added).collect()
}
