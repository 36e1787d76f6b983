//! Finds declared errors that no test triggers. This is the library behind `counterpart coverage`.
//!
//! Servers built with debug assertions record the errors they send, in the directory given by the
//! [`VARIABLE`] environment variable. [`Coverage`] compares these records with the contracts:
//!
//! ```no_run
//! use counterpart_build::Build;
//! use counterpart_build::coverage::{Coverage, VARIABLE};
//!
//! let records = std::path::absolute("target/records")?;
//! std::process::Command::new("cargo").arg("test").env(VARIABLE, &records).status()?;
//! let report = Coverage::default().contract(&Build::new("openapi.yaml"))?.exempt("* 500").report(&records)?;
//! assert!(report.is_complete(), "{report}");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod declared;
mod handlers;
mod report;

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::Path;

pub use counterpart_core::coverage::VARIABLE;
use counterpart_core::coverage::{EXTENSION, Record};
use counterpart_model::wildcard;

use self::declared::{Declared, Operation};
use self::handlers::Handlers;
pub use self::report::{ContractReport, Pair, Report, State};
use crate::build::Build;
use crate::settings::UsageError;

/// The contracts whose errors must be triggered by tests, along with any exemptions.
#[derive(Debug, Clone, Default)]
pub struct Coverage {
    contracts: Vec<Declared>,
    handlers: Handlers,
    exemptions: Vec<String>,
}

impl Coverage {
    /// Adds a contract. Use the same name and options that its server was generated with. Builds
    /// without a server are skipped.
    ///
    /// # Errors
    ///
    /// Fails if the contract can't be read, or another OpenAPI contract has the same name.
    pub fn contract(mut self, build: &Build) -> Result<Self, UsageError> {
        let Some(contract) = Declared::load(build)? else { return Ok(self) };
        let name = &contract.recorded_name;
        if !name.is_empty() && self.contracts.iter().any(|other| other.recorded_name == *name) {
            return Err(UsageError(format!(
                "two contracts are named `{name}`, so their errors can't be told apart; call \
                 `.name(\"NAME\")` in one contract's build script, and pass that contract as \
                 `NAME=DOCUMENT`"
            )));
        }
        self.contracts.push(contract);
        Ok(self)
    }

    /// Counts the handlers in the given crate, module or type, such as `my_service::Calculator`.
    /// Once you've added a path, handlers outside the added paths are ignored.
    ///
    /// By default, all handlers count except test doubles: types defined in integration tests or in
    /// modules such as `tests` and `mocks`, and types whose name starts with the word `Mock`,
    /// `Fake` or `Stub`. The report lists them.
    #[must_use]
    pub fn handlers(mut self, path: impl Into<String>) -> Self {
        self.handlers.add(path.into());
        self
    }

    /// Exempts errors that can't be triggered. The pattern uses the report's format, as in
    /// `shop Buy 409 sold_out`, with `*` as a wildcard.
    #[must_use]
    pub fn exempt(mut self, pattern: impl Into<String>) -> Self {
        self.exemptions.push(pattern.into());
        self
    }

    /// Returns `true` if no contract with a server has been added.
    pub fn is_empty(&self) -> bool {
        self.contracts.is_empty()
    }

    /// Compares the records in a directory with the contracts.
    ///
    /// # Errors
    ///
    /// Fails if the directory can't be read, or no server has run.
    pub fn report(&self, folder: &Path) -> Result<Report, UsageError> {
        let records = read_records(folder)?;
        let contracts =
            self.contracts.iter().map(|contract| self.compare(contract, &records)).collect();
        let mut report =
            Report { contracts, notes: Vec::new(), has_handler_paths: self.handlers.has_paths() };
        report.notes = self.doubts(&report.contracts);
        if !report.is_complete() {
            if report.contracts.iter().any(|contract| !contract.ignored.is_empty()) {
                report.notes.extend(self.advice_on_ignored(&report.contracts));
            }
            report.notes.extend(self.other_contracts(&records).iter().map(|name| {
                format!(
                    "the tests ran a server for the `{name}` contract; to check it, pass \
                     `{name}=DOCUMENT`"
                )
            }));
        }
        let unused = self.unused_exemptions(&report);
        report.notes.extend(unused.iter().map(|pattern| format!("unused exemption `{pattern}`")));
        Ok(report)
    }

    fn compare(&self, contract: &Declared, records: &Records) -> ContractReport {
        let mut pairs = Vec::new();
        let mut counted = BTreeSet::new();
        let mut ignored = BTreeSet::new();
        for operation in &contract.operations {
            let mut sent = BTreeSet::new();
            let of_operation =
                records.get(&contract.recorded_name).and_then(|own| own.get(&operation.name));
            for record in of_operation.into_iter().flatten() {
                let handler = handlers::handler_type(&record.server, operation.service);
                if self.handlers.counts(handler, &record.test_crate) {
                    sent.insert(operation.declared_error(&record.error).unwrap_or(&record.error));
                    counted.insert(handler.to_owned());
                } else {
                    ignored.insert(handler.to_owned());
                }
            }
            pairs.extend(self.pairs(&contract.name, operation, sent));
        }
        ContractReport { name: contract.name.clone(), pairs, counted, ignored }
    }

    fn advice_on_ignored(&self, contracts: &[ContractReport]) -> Vec<String> {
        let counted: Vec<&String> =
            contracts.iter().flat_map(|contract| &contract.counted).collect();
        let unmatched = self.handlers.unmatched(&counted);
        if unmatched.is_empty() {
            return vec![
                "if an ignored type isn't a test double, list all real handlers with `--handlers`"
                    .to_owned(),
            ];
        }
        unmatched
            .iter()
            .map(|path| {
                format!("`--handlers {path}` doesn't match any handler that returned an error")
            })
            .collect()
    }

    fn doubts(&self, contracts: &[ContractReport]) -> Vec<String> {
        let counted: BTreeSet<&String> =
            contracts.iter().flat_map(|contract| &contract.counted).collect();
        let doubtful = counted.into_iter().filter(|handler| self.handlers.is_doubtful(handler));
        let advice = "if it's a test double, list the real handlers with `--handlers`";
        doubtful
            .map(|handler| format!("errors from `{handler}` count toward coverage; {advice}"))
            .collect()
    }

    fn pairs(&self, contract: &str, operation: &Operation, mut sent: BTreeSet<&str>) -> Vec<Pair> {
        let new_pair = |error: &str, state| Pair {
            operation: operation.name.clone(),
            error: error.to_owned(),
            state,
            is_rejection: operation.rejections.iter().any(|own| own == error),
        };
        let mut pairs = Vec::new();
        for error in &operation.errors {
            let mut pair = new_pair(error, State::Missing);
            let line = pair.line(contract);
            if sent.remove(error.as_str()) {
                pair.state = State::Provoked;
            } else if self.exemptions.iter().any(|pattern| wildcard::is_match(pattern, &line)) {
                pair.state = State::Exempt;
            }
            pairs.push(pair);
        }
        pairs.extend(sent.into_iter().map(|error| new_pair(error, State::Undeclared)));
        pairs
    }

    /// The likely reason why a whole contract is missing is that its server has another name.
    fn other_contracts<'r>(&self, records: &'r Records) -> Vec<&'r str> {
        let is_checked =
            |name: &str| self.contracts.iter().any(|contract| contract.recorded_name == name);
        let counts = |record: &Record| {
            self.handlers.counts(handlers::handler_type(&record.server, 0), &record.test_crate)
        };
        let others = records.iter().filter(|(name, _)| !name.is_empty() && !is_checked(name));
        others
            .filter(|(_, own)| own.values().flatten().any(counts))
            .map(|(name, _)| name.as_str())
            .collect()
    }

    fn unused_exemptions(&self, report: &Report) -> Vec<&str> {
        let exempt = report.lines(State::Exempt);
        let patterns = self.exemptions.iter().map(String::as_str);
        patterns
            .filter(|pattern| !exempt.iter().any(|line| wildcard::is_match(pattern, line)))
            .collect()
    }
}

/// The records by contract and operation.
type Records = BTreeMap<String, BTreeMap<String, BTreeSet<Record>>>;

fn read_records(folder: &Path) -> Result<Records, UsageError> {
    let unreadable = |error: io::Error| UsageError(format!("`{}`: {error}", folder.display()));
    let mut files = Vec::new();
    if folder.exists() {
        for entry in std::fs::read_dir(folder).map_err(unreadable)? {
            files.push(entry.map_err(unreadable)?.path());
        }
    }
    files.retain(|file| file.extension().is_some_and(|extension| extension == EXTENSION));
    if files.is_empty() {
        return Err(UsageError(format!(
            "no coverage records found, because no generated server handled a request with \
             `{VARIABLE}` set to the records directory; run `counterpart coverage -- cargo test` \
             without `--release`, and forward the variable to any server that your tests start \
             with an empty environment"
        )));
    }
    let mut records = Records::new();
    for file in files {
        let bytes = std::fs::read(file).map_err(unreadable)?;
        let text = String::from_utf8_lossy(&bytes);
        for record in Record::parse_all(&text) {
            let of_contract = records.entry(record.contract.clone()).or_default();
            of_contract.entry(record.operation.clone()).or_default().insert(record);
        }
    }
    Ok(records)
}

#[cfg(test)]
mod tests {
    use super::wildcard;

    #[test]
    fn patterns_match_whole_lines() {
        for pattern in ["shop Buy 500", "shop * 500", "*", "shop *", "* Buy *", "s*B*y*0"] {
            assert!(wildcard::is_match(pattern, "shop Buy 500"), "{pattern}");
        }
        for pattern in ["", "shop Buy", "shop * 50", "Buy *", "shop Buy 500*0", "*y*B*"] {
            assert!(!wildcard::is_match(pattern, "shop Buy 500"), "{pattern}");
        }
    }
}
