//! The `gate` module: permissions as types, and the trait that checks them.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::{Contract, Fault, Name, PreparedAnswer, PreparedId, Problem};

use crate::context::layout::Modules;
use crate::context::outline::Outline;
use crate::context::scope::Scope;
use crate::options::File;
use crate::print::declaration::{Declaration, Entry};
use crate::print::docs::Paragraphs;
use crate::print::literal::string;
use crate::print::{Sheet, template};

/// The checks that a contract asks for.
#[derive(Debug, Clone, Copy)]
pub(crate) struct GateChecks {
    /// Some operations need a permission.
    pub calls: bool,
    /// Some operations omit rows for which the caller has no permission.
    pub rows: bool,
}

impl GateChecks {
    pub(crate) fn new(contract: &Contract) -> Self {
        let operations = &contract.operations;
        Self {
            calls: operations.iter().any(|operation| operation.policy.gate.is_some()),
            rows: operations.iter().any(|operation| operation.policy.rows.is_some()),
        }
    }

    pub(crate) fn any(self) -> bool {
        self.calls || self.rows
    }
}

/// Returns `gate.rs`, if any operation checks a permission.
pub(crate) fn gate_file(
    contract: &Contract,
    modules: &Modules<'_>,
    outline: &mut Outline,
) -> Option<File> {
    let checks = GateChecks::new(contract);
    if !checks.any() {
        return None;
    }
    let mut scope = Scope::beside_types(contract, ["Gate", "Refusal"].into_iter().collect());
    let mut sheet = Sheet::default();
    print_permissions(contract, &mut scope, &mut sheet);
    if checks.calls {
        let refusal = declare_refusal(&modules.root(1), &mut scope);
        scope.import_macro(refusal.keyword);
        refusal.print(&mut sheet);
        sheet.record_name("self", "Refusal");
    }
    print_gate_trait(checks, &mut scope, &mut sheet);
    let docs =
        modules.file_docs("The `{}` contract's permissions, and the trait that checks them.");
    let mut sheet = scope.file_sheet(&docs, sheet);
    outline.add("gate", &mut sheet);
    Some(File { path: "gate.rs".to_owned(), text: sheet.finish() })
}

/// Prints a module for each type of object, with a marker type for each permission.
fn print_permissions(contract: &Contract, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let mut objects: BTreeMap<&Name, BTreeSet<&Name>> = BTreeMap::new();
    for operation in &contract.operations {
        let policy = &operation.policy;
        let gate = policy.gate.iter().map(|gate| (&gate.object, &gate.permission));
        let rows = policy.rows.iter().map(|rows| (&rows.object, &rows.permission));
        for (object, permission) in gate.chain(rows) {
            objects.entry(object).or_default().insert(permission);
        }
    }
    for (object, permissions) in objects {
        let entry = |permission: &&Name| {
            Entry::new(Paragraphs::default(), permission.rust.clone(), string(&permission.wire))
        };
        let declaration = Declaration {
            keyword: "permissions",
            docs: Paragraphs::sentence(format!("Permissions on `{}` objects.", object.wire)),
            head: format!("pub mod {} = {}", object.rust, string(&object.wire)),
            entries: Some(permissions.iter().map(entry).collect()),
            ..Declaration::default()
        };
        scope.import_macro(declaration.keyword);
        declaration.print(sheet);
    }
}

/// Declares the responses for a missing permission, and for a check that could not be made.
fn declare_refusal(root: &str, scope: &mut Scope<'_>) -> Declaration {
    let contract = scope.contract;
    let mut entries = Vec::new();
    let mut discriminator = None;
    for (fault, word) in [(Fault::Denied, "Denied"), (Fault::GateUnavailable, "Unavailable")] {
        let answers = answers(contract, fault);
        for (answer, problem) in answers.iter().map(|answer| (answer, problem_of(contract, answer)))
        {
            let variant = match problem {
                Some(problem) if answers.len() > 1 => &problem.rust,
                _ => word,
            };
            let left = match problem {
                Some(problem) => {
                    scope.module(root, "problem");
                    discriminator = Some(&problem.discriminator);
                    let code = string(&problem.code);
                    format!("{} {code} {variant}(problem::{})", answer.status, problem.rust)
                }
                None => format!("{} {variant}", answer.status),
            };
            entries.push(Entry::new(Paragraphs::default(), left, String::new()));
        }
    }
    let by = discriminator.map_or_default(|name| format!(" by {}", string(name)));
    Declaration {
        keyword: "problems",
        docs: Paragraphs::sentence("The error type for [`Gate::check`]."),
        head: format!("pub enum Refusal{by}"),
        entries: Some(entries),
        ..Declaration::default()
    }
}

/// Returns the distinct responses to `fault` among the operations that require a permission.
fn answers(contract: &Contract, fault: Fault) -> Vec<&PreparedAnswer> {
    let mut ids: Vec<PreparedId> = Vec::new();
    for operation in contract.operations.iter().filter(|operation| operation.policy.gate.is_some())
    {
        ids.extend(
            operation
                .faults
                .iter()
                .filter(|answer| answer.fault == fault)
                .map(|answer| answer.answer),
        );
    }
    let mut found: Vec<&PreparedAnswer> = Vec::new();
    for answer in ids.iter().filter_map(|id| contract.answers.get(id.0 as usize)) {
        if !found.iter().any(|other| (other.status, &other.code) == (answer.status, &answer.code)) {
            found.push(answer);
        }
    }
    found
}

fn problem_of<'a>(contract: &'a Contract, answer: &PreparedAnswer) -> Option<&'a Problem> {
    answer.problem.and_then(|id| contract.problems.get(id.0 as usize))
}

fn print_gate_trait(checks: GateChecks, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    sheet.blank();
    sheet.record_trait("Gate");
    sheet.trait_docs(Paragraphs::sentence("Checks permissions."));
    template!(
        sheet,
        "
        pub trait Gate: Send + Sync + 'static {{
            {check}
            {check_rows}
        }}
        ",
        check => if checks.calls {
            print_check(scope, sheet);
        },
        check_rows => if checks.rows {
            print_check_rows(scope, sheet);
        },
    );
}

fn print_check(scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let caller = scope.server_item("Caller");
    let check = scope.server_item("Check");

    sheet.required_method(
        &Paragraphs::sentence("Returns an error unless the caller has the permission."),
        format!(
            "fn check(&self, caller: &{caller}, check: {check}<'_>) \
             -> impl Future<Output = Result<(), Refusal>> + Send"
        ),
    );
}

fn print_check_rows(scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let caller = scope.server_item("Caller");
    let row_check = scope.server_item("RowCheck");
    let unavailable = scope.server_item("Unavailable");

    sheet.blank();
    sheet.required_method(
        &Paragraphs::sentence("Checks whether the caller has the permission on each object."),
        format!(
            "fn check_rows(&self, caller: &{caller}, rows: {row_check}<'_>) \
             -> impl Future<Output = Result<Vec<bool>, {unavailable}>> + Send"
        ),
    );
}
