//! A Markdown page about a gRPC contract.

use counterpart_model::rpc::{Contract, Input, Method, Output, Service, StrictService};

use crate::inspect::page::{meaning, table};
use crate::print::literal::joined;

/// Returns the page about a contract.
pub fn page(contract: &Contract) -> String {
    let title = format!("# Contract `{}`", contract.name.wire);
    let mut lines = vec![title, String::new(), format!("Version {}.", contract.version.text)];
    for service in &contract.strict_services {
        lines.extend([String::new(), format!("## Service `{}`", service.name.wire), String::new()]);
        if let Some(text) = &service.docs.description {
            lines.extend([text.clone(), String::new()]);
        }
        let (major, minor) = service.protocol;
        lines.push(format!(
            "Protocol version {major}.{minor}. Errors use the `{}` domain.",
            service.problems.domain
        ));
        lines.extend([
            String::new(),
            "### Operations".to_owned(),
            String::new(),
            operations(service),
        ]);
        lines.extend(["### Errors".to_owned(), String::new(), errors(service)]);
    }
    for service in &contract.services {
        lines.extend([String::new(), format!("## Service `{}`", service.name.wire), String::new()]);
        lines
            .extend(service.docs.description.iter().flat_map(|text| [text.clone(), String::new()]));
        lines.push(standard_methods(contract, service));
    }
    lines.join("\n")
}

fn standard_methods(contract: &Contract, service: &Service) -> String {
    let rows = service.methods.iter().map(|method| {
        vec![
            format!("`{}`", method.name.wire),
            kind(&method.input, &method.output).to_owned(),
            short(&method.input.message().wire),
            short(&method.output.message().wire),
            declared_errors(contract, method),
        ]
    });
    table(&["Method", "Kind", "Request", "Response", "Errors"], &rows.collect::<Vec<_>>())
}

fn declared_errors(contract: &Contract, method: &Method) -> String {
    let Some(errors) = &method.errors else { return "any status".to_owned() };
    let errors = errors.iter().filter_map(|at| contract.errors.get(*at));
    joined(errors.map(|error| format!("`{}` ({})", error.name, error.status.wire)))
}

fn operations(service: &StrictService) -> String {
    let rows = service.methods.iter().map(|method| {
        let (major, minor) = method.version;
        let response = match &method.output {
            Output::One(message) | Output::Stream(message) => short(&message.wire),
            Output::Events(events) => short(&events.done.kind.to_string()),
        };
        vec![
            format!("`{}`", method.name.wire),
            format!("`{}`", method.operation),
            format!("{major}.{minor}"),
            kind(&method.input, &method.output).to_owned(),
            method.effect.word().to_owned(),
            format!("{} s", method.timeout.as_secs()),
            short(&method.input.message().wire),
            response,
        ]
    });
    let columns =
        ["Method", "Operation", "Version", "Kind", "Effect", "Deadline", "Request", "Response"];
    table(&columns, &rows.collect::<Vec<_>>())
}

fn kind(input: &Input, output: &Output) -> &'static str {
    match (input, output) {
        (Input::One(_), Output::One(_)) => "unary",
        (Input::One(_), Output::Stream(_)) => "server streaming",
        (Input::One(_), Output::Events(_)) => "events",
        (Input::Stream(_), Output::One(_)) => "client streaming",
        (Input::Stream(_), Output::Stream(_)) => "bidirectional streaming",
        (Input::Stream(_), Output::Events(_)) => "client streaming, events",
    }
}

fn short(full_name: &str) -> String {
    format!("`{}`", full_name.rsplit('.').next().unwrap_or(full_name))
}

fn errors(service: &StrictService) -> String {
    let rows = service.problems.codes.iter().enumerate().map(|(index, code)| {
        let methods = service.methods.iter().filter(|method| method.errors.contains(&index));
        let names: Vec<String> = methods.map(|method| format!("`{}`", method.name.wire)).collect();
        let is_everywhere = names.len() > 1 && names.len() == service.methods.len();
        vec![
            format!("`{}`", code.name.wire),
            code.status.to_string(),
            code.retry.word().to_owned(),
            if is_everywhere { "all".to_owned() } else { names.join(", ") },
            meaning(&code.docs).unwrap_or_default(),
        ]
    });
    table(&["Code", "gRPC status", "Retry", "Operations", "Meaning"], &rows.collect::<Vec<_>>())
}
