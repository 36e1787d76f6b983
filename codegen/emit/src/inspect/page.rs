//! A Markdown page about a contract: a table of its operations, and one of its errors.

use counterpart_model::{
    Contract, Docs, ErrorKind, Gate, GateId, Operation, OutsideAnswer, Problem, ProblemId, Served,
};
use itertools::Itertools;

/// Returns the page about a contract.
pub fn page(contract: &Contract) -> String {
    let title = format!("# {}", one_line(&contract.title));
    let version =
        format!("Version {} of the `{}` contract.", contract.version.text, contract.name.wire);
    let operations: Vec<_> = contract.operations.iter().map(operation_row).collect();
    let operations = table(
        &["Method", "Path", "Operation", "Permission", "Audit", "Event", "Body limit"],
        &operations,
    );
    let errors = table(&["Code", "Status", "Operations", "Meaning"], &error_rows(contract));
    format!(
        "{title}\n\n{version}\n\n## Operations\n\n{operations}\n{}## Errors\n\n{errors}",
        webhooks(contract)
    )
}

fn webhooks(contract: &Contract) -> String {
    let row = |webhook: &Operation| vec![webhook.method.as_str().to_owned(), name(webhook)];
    let rows: Vec<_> = contract.webhooks.operations.iter().map(row).collect();
    if rows.is_empty() {
        String::new()
    } else {
        format!("## Webhooks\n\n{}\n", table(&["Method", "Webhook"], &rows))
    }
}

/// A table without the columns that are empty in every row.
pub(crate) fn table(columns: &[&str], rows: &[Vec<String>]) -> String {
    let is_used =
        |column: usize| rows.iter().any(|row| row.get(column).is_some_and(|cell| !cell.is_empty()));
    let used: Vec<usize> = (0..columns.len()).filter(|column| is_used(*column)).collect();
    let line = |cell: &dyn Fn(usize) -> String| {
        let cells = used.iter().map(|column| cell(*column)).join(" | ");
        format!("| {cells} |\n")
    };
    if used.is_empty() {
        return "None.\n".to_owned();
    }
    let head = line(&|column| columns.get(column).copied().unwrap_or_default().to_owned());
    let rule = format!("|{}|\n", vec!["---"; used.len()].join("|"));
    let rows = rows.iter().map(|row| line(&|column| row.get(column).cloned().unwrap_or_default()));
    head + &rule + &rows.collect::<String>()
}

/// Text that stays in one cell.
pub(crate) fn one_line(text: &str) -> String {
    text.split_whitespace().join(" ").replace('|', "\\|").replace('<', "\\<")
}

fn code(text: &str) -> String {
    format!("`{}`", text.replace('|', "\\|"))
}

fn operation_row(operation: &Operation) -> Vec<String> {
    let policy = &operation.policy;
    vec![
        if operation.has_any_method() { "any" } else { operation.method.as_str() }.to_owned(),
        code(&operation.path.text),
        name(operation),
        policy.gate.as_ref().map_or_default(permission),
        policy.audit.as_ref().map_or_default(|audit| code(&audit.relation)),
        policy.event.as_ref().map_or_default(|event| code(&event.name.wire)),
        policy.body_limit.map_or_default(|limit| format!("{limit} bytes")),
    ]
}

fn name(operation: &Operation) -> String {
    let own = code(&operation.names.wire);
    if let Some(passing) = &operation.policy.pass_through {
        return format!("{own} (pass-through; {} is the rest of the path)", code(&passing.rest));
    }
    match &operation.served {
        Served::Itself => own,
        Served::By(other) => {
            format!("{own} (client only; servers call the {} handler)", code(other))
        }
    }
}

fn permission(gate: &Gate) -> String {
    let id = match &gate.id {
        GateId::Path(name) => format!("{{{name}}}"),
        GateId::Const(id) => id.clone(),
    };
    code(&format!("{}:{id}#{}", gate.object.wire, gate.permission.wire))
}

fn error_rows(contract: &Contract) -> Vec<Vec<String>> {
    let coded = contract.problems.iter().enumerate().map(|(index, problem)| {
        let meaning = meaning(&problem.docs)
            .or_else(|| problem.title.as_deref().map(one_line))
            .unwrap_or_default();
        vec![
            code(&problem.code),
            problem.status.to_string(),
            places(contract, index, problem),
            meaning,
        ]
    });
    let others = contract.all_operations().flat_map(|operation| {
        let others =
            operation.errors.iter().filter(|case| !matches!(case.kind, ErrorKind::Coded(_)));
        others.map(|case| {
            let meaning = meaning(&case.docs).unwrap_or_default();
            vec![String::new(), case.status.key(), code(&operation.names.wire), meaning]
        })
    });
    coded.chain(others).collect()
}

pub(crate) fn meaning(docs: &Docs) -> Option<String> {
    docs.description.as_deref().or(docs.summary.as_deref()).map(one_line)
}

/// The operations that document a problem.
fn places(contract: &Contract, index: usize, problem: &Problem) -> String {
    let documents = |operation: &&Operation| {
        let is_this = |id: ProblemId| id.0 as usize == index;
        operation.errors.iter().any(|case| matches!(case.kind, ErrorKind::Coded(id) if is_this(id)))
    };
    let names: Vec<String> = contract
        .all_operations()
        .filter(documents)
        .map(|operation| code(&operation.names.wire))
        .collect();
    let mut places = if names.len() > 1 && names.len() == contract.all_operations().count() {
        vec!["all".to_owned()]
    } else {
        names
    };
    if contract.outside.iter().any(|answer| answers_with(contract, answer, problem)) {
        places.push("requests that match no operation".to_owned());
    }
    places.join(", ")
}

fn answers_with(contract: &Contract, outside: &OutsideAnswer, problem: &Problem) -> bool {
    let answer = contract.answers.get(outside.answer.0 as usize);
    answer.is_some_and(|answer| {
        answer.status == problem.status && answer.code.as_ref() == Some(&problem.code)
    })
}
