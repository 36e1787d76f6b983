//! The module `surface`: static data that drives the server.
//!
//! The runtime routes requests, checks them and answers errors by this table alone. Only calls of
//! handlers need code of their own, which is in the module `server`.

mod tables;

use std::collections::BTreeSet;

use counterpart_model::{
    Aggregate, Audit, Contract, Cursor, ErrorKind, Fault, GateId, Operation, Outside, Policy,
    RejectRule, Status,
};

use self::tables::Tables;
use crate::context::layout::{Modules, Part};
use crate::context::scope::Scope;
use crate::options::File;
use crate::print::docs::Paragraphs;
use crate::print::literal::{integer, list, string, string_list};
use crate::print::{Sheet, template};

/// A field of a struct literal: its name and its value.
type Field = (&'static str, String);

/// `surface.rs`, and a file for each part if there are many operations.
pub(crate) fn surface_files(contract: &Contract, modules: &Modules<'_>) -> Vec<File> {
    let docs = modules.file_docs("Static data that drives the `{}` contract's server.");
    let tables = Tables::new(contract);
    let mut scope = surface_scope(contract);
    let mut sheet = Sheet::default();
    if modules.is_split() {
        modules.print_modules(&mut sheet);
        sheet.blank();
    }
    sheet.docs(&Paragraphs::sentence("Describes the contract to the runtime."));
    sheet.open("pub(crate) static SURFACE: Surface = Surface {");
    contract_fields(contract, &tables)
        .iter()
        .for_each(|(name, value)| sheet.code(format!("{name}: {value},")));
    if modules.is_split() {
        print_joined_operations(modules, &mut sheet);
    } else {
        sheet.open("operations: &[");
        modules.whole(|part, root| print_operations(&tables, part, root, &mut scope, &mut sheet));
        sheet.close("],");
    }
    sheet.close("};");
    tables.print(&mut scope, &mut sheet);
    let root = File { path: "surface.rs".to_owned(), text: scope.file_text(&docs, sheet) };
    let parts = if modules.is_split() {
        modules.part_files("surface", &docs, |part, root| part_text(contract, &tables, part, root))
    } else {
        Vec::new()
    };
    std::iter::once(root).chain(parts).collect()
}

/// Prints the `operations` field of a split module.
///
/// The compiler computes the total. If it were a literal, two branches that each add an operation
/// would make the same edit to it, and git would merge them into the wrong number.
fn print_joined_operations(modules: &Modules<'_>, sheet: &mut Sheet) {
    template!(
        sheet,
        "
        operations: &joined::<{{
            {total_length}
        }}>(&[
            {parts}
        ]),
        ",
        total_length => for (index, name) in modules.names().enumerate() {
            let plus = if index == 0 { "" } else { "+ " };
            sheet.line(format!("{plus}{name}::OPERATIONS.len()"));
        },
        parts => for name in modules.names() {
            sheet.line(format!("{name}::OPERATIONS,"));
        },
    );
}

fn surface_scope(contract: &Contract) -> Scope<'_> {
    let mut scope = Scope::beside_types(contract, BTreeSet::new());
    scope.glob("counterpart::server");
    scope
}

fn part_text(contract: &Contract, tables: &Tables, part: &Part<'_, '_>, root: &str) -> String {
    let mut scope = surface_scope(contract);
    let mut body = Sheet::default();
    body.open("pub(super) const OPERATIONS: &[Operation] = &[");
    print_operations(tables, part, root, &mut scope, &mut body);
    body.close("];");
    if part
        .operations
        .iter()
        .any(|operation| !operation.faults.is_empty() || !operation.policy.reject.is_empty())
    {
        scope.module("super", tables::RESPONSES);
    }
    let mut alternatives =
        part.operations.iter().flat_map(|operation| &operation.security.alternatives);
    if alternatives.any(|alternative| !alternative.schemes.is_empty()) {
        scope.module("super", tables::SCHEMES);
    }
    scope.file_text(&part.docs, body)
}

fn print_operations(
    tables: &Tables,
    part: &Part<'_, '_>,
    root: &str,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    for operation in part.operations {
        sheet.open("Operation {");
        let fields = operation_fields(operation, tables, scope);
        fields.iter().for_each(|(name, value)| sheet.code(format!("{name}: {value},")));
        let request = &operation.names.request;
        let response = &operation.names.response;
        sheet.code(format!("..Operation::of::<operations::{request}, operations::{response}>()"));
        sheet.close("},");
    }
    if !part.operations.is_empty() {
        scope.module(root, "operations");
    }
    scope.import_used_types(root);
}

fn contract_fields(contract: &Contract, tables: &Tables) -> Vec<Field> {
    let outside = |answer: &counterpart_model::OutsideAnswer| {
        format!(
            "(ServiceError::{}, {})",
            outside_name(answer.outside),
            tables.response(answer.answer)
        )
    };
    vec![
        ("contract", string(&contract.name.wire)),
        ("version", string(&contract.version.text)),
        ("phases", list(contract.phases.iter().map(|phase| format!("Phase::{phase:?}")))),
        ("schemes", tables.all_schemes()),
        ("responses", tables.all_responses()),
        ("service_errors", list(contract.outside.iter().map(outside))),
    ]
}

fn operation_fields(operation: &Operation, tables: &Tables, scope: &mut Scope<'_>) -> Vec<Field> {
    let contract = scope.contract;
    let service = contract.services.get(operation.service.0 as usize);
    let mut fields = vec![
        ("id", string(&operation.names.wire)),
        ("service", string(service.map_or("", |service| &service.wire))),
    ];
    fields.extend(faults(operation, tables));
    if !operation.security.alternatives.is_empty() {
        fields.push(("security", security(operation, tables)));
    } else if operation.security.ignores_credentials && !contract.schemes.is_empty() {
        fields.push(("security", "&[&[]]".to_owned()));
    }
    fields.extend(policies(operation, scope));
    fields.extend(rejects(&operation.policy, tables));
    let problems: Vec<String> = coded_problems(contract, operation)
        .map(|(status, code)| format!("({status}, {})", string(code)))
        .collect();
    if !problems.is_empty() {
        fields.push(("problems", list(problems)));
    }
    fields
}

/// The status and the code of every coded problem that an operation documents.
pub(crate) fn coded_problems<'a>(
    contract: &'a Contract,
    operation: &'a Operation,
) -> impl Iterator<Item = (u16, &'a str)> {
    operation.errors.iter().filter_map(|case| {
        let ErrorKind::Coded(id) = case.kind else { return None };
        let problem = contract.problems.get(id.0 as usize)?;
        let status = if let Status::Exact(status) = case.status { status } else { problem.status };
        Some((status, problem.code.as_str()))
    })
}

/// The answer for each fault, and for each parameter that is invalid.
fn faults(operation: &Operation, tables: &Tables) -> Vec<Field> {
    let mut faults = Vec::new();
    let mut parameters = Vec::new();
    for answer in &operation.faults {
        if answer.fault == Fault::Parameter {
            let name = answer.parameter.as_deref().unwrap_or("*");
            parameters.push(format!("({}, {})", string(name), tables.response(answer.answer)));
        } else {
            faults.push(format!("(Fault::{:?}, {})", answer.fault, tables.response(answer.answer)));
        }
    }
    let fields = [("faults", faults), ("parameters", parameters)];
    fields
        .into_iter()
        .filter(|(_, items)| !items.is_empty())
        .map(|(name, items)| (name, list(items)))
        .collect()
}

fn security(operation: &Operation, tables: &Tables) -> String {
    list(operation.security.alternatives.iter().map(|alternative| {
        let scheme = |(id, scopes): &(counterpart_model::SchemeId, Vec<String>)| {
            format!("({}, {})", tables.scheme(*id), string_list(scopes))
        };
        list(alternative.schemes.iter().map(scheme))
    }))
}

fn policies(operation: &Operation, scope: &mut Scope<'_>) -> Vec<Field> {
    let policy = &operation.policy;
    let mut fields = Vec::new();
    fields.extend(policy.body_limit.map(|limit| ("body_limit", integer(limit.into()))));
    fields.extend(policy.gate.as_ref().map(|gate| {
        let id = match &gate.id {
            GateId::Path(name) => path_parameter("GateId", name, operation, scope),
            GateId::Const(id) => format!("GateId::Const({})", string(id)),
        };
        let object = string(&gate.object.wire);
        let permission = string(&gate.permission.wire);
        ("gate", format!("GateRule {{ object: {object}, id: {id}, permission: {permission} }}"))
    }));
    fields.extend(policy.rows.as_ref().map(|rows| {
        let object = string(&rows.object.wire);
        let permission = string(&rows.permission.wire);
        ("rows", format!("RowsRule {{ object: {object}, permission: {permission} }}"))
    }));
    fields.extend(policy.page.as_ref().map(|page| ("cursor", cursor(&page.cursor, scope))));
    fields.extend(policy.audit.as_ref().map(|audit| {
        let relation = string(&audit.relation);
        let Audit { when, place, .. } = audit;
        let rule = format!(
            "relation: {relation}, when: AuditWhen::{when:?}, place: AuditPlace::{place:?}"
        );
        ("audit", format!("AuditRule {{ {rule} }}"))
    }));
    fields.extend(policy.event.as_ref().map(|event| {
        let aggregate = match &event.aggregate {
            Aggregate::Path(name) => path_parameter("Aggregate", name, operation, scope),
            Aggregate::Const(id) => format!("Aggregate::Const({})", string(id)),
            Aggregate::Event(name) => format!("Aggregate::Event({})", string(&name.wire)),
        };
        (
            "event",
            format!("EventRule {{ name: {}, aggregate: {aggregate} }}", string(&event.name.wire)),
        )
    }));
    fields.into_iter().map(|(name, rule)| (name, format!("Some({rule})"))).collect()
}

/// An id that is taken from the path: as text, or as its type writes it if one value has several
/// spellings.
fn path_parameter(kind: &str, name: &str, operation: &Operation, scope: &mut Scope<'_>) -> String {
    let parameter = operation.parameters.iter().find(|parameter| parameter.name.wire == name);
    match parameter.map(|parameter| &parameter.ty).filter(|ty| !scope.is_string(ty)) {
        None => format!("{kind}::Path({})", string(name)),
        Some(ty) => format!("{kind}::Typed({}, canonical::<{}>)", string(name), scope.ty(ty)),
    }
}

fn rejects(policy: &Policy, tables: &Tables) -> Option<Field> {
    let reject = |reject: &counterpart_model::Reject| {
        let rule = match &reject.rule {
            RejectRule::Member(name) => format!("Member({})", string(name)),
            RejectRule::Empty => "Empty".to_owned(),
        };
        format!("(Reject::{rule}, {})", tables.rejection(reject.answer))
    };
    (!policy.reject.is_empty()).then(|| ("reject", list(policy.reject.iter().map(reject))))
}

/// The JSON of every position is padded to `length` bytes, so that the length of a cursor reveals
/// nothing about it.
fn cursor(cursor: &Cursor, scope: &Scope<'_>) -> String {
    const NUMBER: u64 = 64;
    let longest = scope.text_of(&cursor.position).and_then(|text| text.max_length);
    // Four bytes for each character, and two quotes.
    let length = longest.map_or(NUMBER, |max| max.saturating_mul(4).saturating_add(2));
    let parameter = string(&cursor.parameter.wire);
    let bind = list(cursor.bind.iter().map(|bind| format!("Bind::{bind:?}")));
    format!(
        "CursorRule {{ parameter: {parameter}, bind: {bind}, length: {} }}",
        integer(length.into())
    )
}

fn outside_name(outside: Outside) -> &'static str {
    match outside {
        Outside::NoPath => "PathNotFound",
        Outside::NoMethod => "MethodNotAllowed",
        Outside::SlowRequest => "RequestTimeout",
        Outside::LongTarget => "UriTooLong",
        Outside::LargeHeaders => "HeadersTooLarge",
        Outside::Overload => "Overloaded",
    }
}
