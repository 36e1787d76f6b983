//! The errors that a contract declares, with the names that records and reports have for them.

use counterpart_emit::Sides;
use counterpart_model::{Contract, ErrorCase, ErrorKind, FaultAnswer, rpc};

use crate::build::Build;
use crate::read::{Language, Subject, read};
use crate::settings::UsageError;

#[derive(Debug, Clone)]
pub(super) struct Declared {
    pub(super) name: String,
    /// The contract in the records of its servers, which is empty for gRPC.
    pub(super) recorded_name: String,
    pub(super) operations: Vec<Operation>,
}

#[derive(Debug, Clone)]
pub(super) struct Operation {
    pub(super) name: String,
    /// The position of its handlers among the type arguments of the server.
    pub(super) service: usize,
    pub(super) errors: Vec<String>,
    /// Those of them that the runtime sends without a handler.
    pub(super) rejections: Vec<String>,
}

impl Declared {
    /// Returns `None` if the build generates no server.
    pub(super) fn load(build: &Build) -> Result<Option<Self>, UsageError> {
        let settings = &build.settings.located();
        if settings.sides == Sides::Client || settings.only_types || settings.is_for_progenitor() {
            return Ok(None);
        }
        let language = build.language()?;
        if language == Language::Crd {
            return Ok(None);
        }
        let reading = read(settings, language, Subject::Current, &mut |_| ());
        let name = settings.contract_name();
        if reading.has_errors() {
            let text = reading.diagnostics_text();
            return Err(UsageError(format!(
                "the `{name}` contract has errors\n{}",
                text.trim_end()
            )));
        }
        Ok(match reading.http_contract() {
            Some(contract) => Some(Self {
                name,
                recorded_name: contract.name.wire.clone(),
                operations: http_operations(contract),
            }),
            None => reading.grpc_contract().map(|contract| Self {
                name,
                recorded_name: String::new(),
                operations: grpc_operations(contract),
            }),
        })
    }
}

impl Operation {
    /// Finds the declaration of a recorded error. A status without a code can also fall under a
    /// range, or `default`.
    pub(super) fn declared_error(&self, recorded: &str) -> Option<&str> {
        let find = |name: &str| self.errors.iter().map(String::as_str).find(|error| *error == name);
        find(recorded).or_else(|| {
            let status: u16 = recorded.parse().ok()?;
            find(&format!("{}XX", status / 100)).or_else(|| find("default"))
        })
    }
}

fn http_operations(contract: &Contract) -> Vec<Operation> {
    let served = contract.operations.iter().filter(|operation| operation.is_served());
    let operations = served.map(|operation| Operation {
        name: operation.names.wire.clone(),
        service: operation.service.0 as usize,
        errors: operation.errors.iter().map(|error| http_error(contract, error)).collect(),
        rejections: operation
            .faults
            .iter()
            .filter_map(|fault| rejection(contract, fault))
            .collect(),
    });
    operations.collect()
}

fn http_error(contract: &Contract, error: &ErrorCase) -> String {
    if let ErrorKind::Coded(id) = &error.kind
        && let Some(problem) = contract.problems.get(id.0 as usize)
    {
        return format!("{} {}", problem.status, problem.code);
    }
    error.status.key()
}

/// A status of 500 or more is also that of a handler that fails.
fn rejection(contract: &Contract, fault: &FaultAnswer) -> Option<String> {
    let answer = contract.answers.get(fault.answer.0 as usize).filter(|own| own.status < 500)?;
    let problem = answer.problem.and_then(|id| contract.problems.get(id.0 as usize));
    let status = answer.status;
    Some(problem.map_or_else(|| status.to_string(), |problem| format!("{status} {}", problem.code)))
}

fn grpc_operations(contract: &rpc::Contract) -> Vec<Operation> {
    let operation = |service: &str, method: &str, errors| Operation {
        name: format!("{service}/{method}"),
        service: 0,
        errors,
        rejections: Vec::new(),
    };
    let mut operations = Vec::new();
    for service in &contract.services {
        for method in &service.methods {
            let errors =
                method.errors.iter().flatten().filter_map(|index| contract.errors.get(*index));
            let names: Vec<String> = errors.map(|error| error.name.clone()).collect();
            operations.push(operation(&service.name.wire, &method.name.wire, names));
        }
    }
    for service in &contract.strict_services {
        for method in &service.methods {
            let names: Vec<String> =
                service.codes(method).map(|code| code.name.wire.clone()).collect();
            operations.push(operation(&service.name.wire, &method.name.wire, names));
        }
    }
    operations
}

#[cfg(test)]
mod tests {
    use super::Operation;

    #[test]
    fn a_status_falls_under_its_most_exact_declaration() {
        let errors = ["404", "409 taken", "4XX", "default"].map(str::to_owned).to_vec();
        let operation =
            Operation { name: "Buy".to_owned(), service: 0, errors, rejections: Vec::new() };
        let found = ["404", "409 taken", "410", "500", "409 other"]
            .map(|sent| operation.declared_error(sent));
        assert_eq!(found, [Some("404"), Some("409 taken"), Some("4XX"), Some("default"), None]);
    }
}
