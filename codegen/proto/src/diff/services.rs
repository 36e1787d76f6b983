//! Services and methods, as the protos define them.

use std::collections::BTreeSet;

use prost_reflect::{
    DynamicMessage, Kind, MessageDescriptor, MethodDescriptor, ServiceDescriptor, Value,
};

use super::difference::{Difference, Effect, Subject};
use super::field_types::{Fit, fit};
use super::matching::pair_methods;
use super::usage::Usage;
use super::version::Version;
use super::{Comparison, declared, rules};
use crate::declarations::method_key;
use crate::http::{http_rules, method_and_path};
use crate::options::{choice, flag};

/// Groups of differences, each with the direction in which its data is sent.
pub(super) fn differences(comparison: &Comparison<'_>) -> Vec<(Usage, Vec<Difference>)> {
    let Comparison { old, new, matching, .. } = comparison;
    let mut groups = Vec::new();
    let mut kept = BTreeSet::new();
    for before in &old.services {
        let usage = Usage {
            methods: before.methods().map(|method| method_key(&method)).collect(),
            ..Usage::unknown()
        };
        let Some(after) = matching.service(before, new) else {
            groups.push((
                usage,
                vec![service_subject(before, old).is(&rules::SERVICE_REMOVED, "was removed")],
            ));
            continue;
        };
        kept.insert(after.full_name());
        groups.push((
            usage,
            declared::service_differences(
                comparison,
                &service_subject(after, new),
                [before, after],
            ),
        ));
        groups.extend(methods(comparison, before, after));
    }
    let added = new.services.iter().filter(|service| !kept.contains(service.full_name()));
    let added =
        added.map(|service| service_subject(service, new).is(&rules::SERVICE_ADDED, "was added"));
    groups.push((Usage::unknown(), added.collect()));
    groups
}

fn methods(
    comparison: &Comparison<'_>,
    old: &ServiceDescriptor,
    new: &ServiceDescriptor,
) -> Vec<(Usage, Vec<Difference>)> {
    let mut groups = Vec::new();
    for (before, after) in pair_methods(old, new) {
        let usage = Usage::of_method(&method_key(&before));
        let Some(after) = after else {
            groups.push((
                usage,
                vec![
                    method_subject(&before, &comparison.old)
                        .is(&rules::METHOD_REMOVED, "was removed"),
                ],
            ));
            continue;
        };
        let subject = method_subject(&after, &comparison.new);
        let request = message(comparison, &subject, "request", [before.input(), after.input()]);
        groups
            .push((Usage { in_responses: false, ..usage.clone() }, request.into_iter().collect()));
        let response = message(comparison, &subject, "response", [before.output(), after.output()]);
        groups
            .push((Usage { in_requests: false, ..usage.clone() }, response.into_iter().collect()));
        let mut differences = options(&subject, [&before, &after]);
        differences.extend(route_differences(comparison, &subject, [&before, &after]));
        differences.extend(declared::method_differences(comparison, &subject, [&before, &after]));
        groups.push((usage, differences));
    }
    for added in
        new.methods().filter(|after| old.methods().all(|before| before.name() != after.name()))
    {
        let difference =
            method_subject(&added, &comparison.new).is(&rules::METHOD_ADDED, "was added");
        groups.push((Usage::of_method(&method_key(&added)), vec![difference]));
    }
    groups
}

fn service_subject(service: &ServiceDescriptor, version: &Version<'_>) -> Subject {
    let position = version.position(&service.parent_file(), service.path());
    Subject { noun: "service", name: service.full_name().to_owned(), position }
}

fn method_subject(method: &MethodDescriptor, version: &Version<'_>) -> Subject {
    Subject {
        noun: "method",
        name: method_key(method),
        position: version.position(&method.parent_file(), method.path()),
    }
}

fn message(
    comparison: &Comparison<'_>,
    subject: &Subject,
    role: &str,
    [old, new]: [MessageDescriptor; 2],
) -> Option<Difference> {
    let from = old.full_name().to_owned();
    let to = new.full_name().to_owned();
    let fit = fit(comparison, &Kind::Message(old), &Kind::Message(new));
    if matches!(fit, Fit::Same) {
        return None;
    }
    let difference =
        subject.has(&rules::METHOD_TYPE_CHANGED, format!("{role} changed from `{from}` to `{to}`"));
    Some(fit.add_to(difference.values(format!("{role} {from}"), to).on_data(Effect::NONE)))
}

fn options(subject: &Subject, methods: [&MethodDescriptor; 2]) -> Vec<Difference> {
    let mut differences = Vec::new();
    let requests = methods.map(MethodDescriptor::is_client_streaming);
    let responses = methods.map(MethodDescriptor::is_server_streaming);
    for (role, [old, new]) in [("request", requests), ("response", responses)] {
        let clause = format!("{role} is {} a stream", if new { "now" } else { "no longer" });
        differences.extend(
            (old != new).then(|| subject.has(&rules::STREAMING_CHANGED, clause).values(role, new)),
        );
    }

    let [(old_rank, old_level), (new_rank, new_level)] = methods.map(idempotency);
    let rule =
        if new_rank < old_rank { &rules::IDEMPOTENCY_LOWERED } else { &rules::IDEMPOTENCY_RAISED };
    differences.extend(subject.changed(rule, "idempotency level", [old_level, new_level]));

    let deprecated = methods.map(|method| {
        flag(&method.options(), "deprecated")
            || flag(&method.parent_service().options(), "deprecated")
    });
    differences.extend(subject.became(&rules::DEPRECATION_CHANGED, "deprecated", deprecated));
    differences
}

fn route_differences(
    comparison: &Comparison<'_>,
    subject: &Subject,
    methods: [&MethodDescriptor; 2],
) -> Vec<Difference> {
    let [mut old, mut new] = methods.map(routes);
    // The first option replaces the default route. Between two default routes, only a name can
    // differ, which has a rule of its own.
    if old.is_empty() != new.is_empty() {
        let [before, after] = methods;
        let (routes, method, version) = if old.is_empty() {
            (&mut old, before, &comparison.old)
        } else {
            (&mut new, after, &comparison.new)
        };
        routes.extend(default_route(method, version));
    }

    let change = |rule, route: &String, verb| {
        subject.has(rule, format!("route `{route}` was {verb}")).values(route, "")
    };
    let removed =
        old.difference(&new).map(|one| change(&rules::HTTP_ROUTE_REMOVED, one, "removed"));
    let added = new.difference(&old).map(|one| change(&rules::HTTP_ROUTE_ADDED, one, "added"));
    removed.chain(added).collect()
}

/// Strict services have none, because they are not served as REST.
fn default_route(method: &MethodDescriptor, version: &Version<'_>) -> Option<String> {
    let mut services = version.contract.services.iter();
    let is_served = services.any(|one| one.name.wire == method.parent_service().full_name());
    is_served.then(|| format!("POST /{}, body: *", method_key(method)))
}

/// The level, and a rank that grows with what it promises.
fn idempotency(method: &MethodDescriptor) -> (u8, &'static str) {
    match choice(&method.options(), "idempotency_level") {
        1 => (2, "NO_SIDE_EFFECTS"),
        2 => (1, "IDEMPOTENT"),
        _ => (0, "IDEMPOTENCY_UNKNOWN"),
    }
}

/// The routes of `google.api.http`: `POST /v1/orders, body: *`.
fn routes(method: &MethodDescriptor) -> BTreeSet<String> {
    http_rules(method).iter().map(route).collect()
}

fn route(rule: &DynamicMessage) -> String {
    let mut route =
        method_and_path(rule).map_or_default(|(method, path)| format!("{method} {path}"));
    for (field, value) in rule.fields() {
        if let (name @ ("body" | "response_body"), Value::String(body)) = (field.name(), value) {
            route.push_str(&format!(", {name}: {body}"));
        }
    }
    route
}
