//! The module `problem`: a type for each coded problem.

use counterpart_model::{
    Contract, HeaderField, Literal, Member, MemberSource, Presence, Problem, ProblemId, Retry,
    RetryWhen, Type,
};

use super::constructors::{print_because, print_setters};
use crate::context::features::{Grouping, print_groups};
use crate::context::layout::Modules;
use crate::context::scope::Scope;
use crate::operations::parameter;
use crate::options::File;
use crate::print::Sheet;
use crate::print::declaration::{Declaration, Entry};
use crate::print::docs::Paragraphs;
use crate::print::literal::{integer, string};
use crate::types;
use crate::types::named_arguments::{Kind, fields_struct};

const LEAD: &str = "One problem type for each error code in the `{}` contract.";

/// `problem.rs`, and the files below it if features select among the problems. There are none
/// without coded problems.
pub(crate) fn problem_files(contract: &Contract, modules: &Modules<'_>) -> Vec<File> {
    let root = &modules.root(1);
    if contract.problems.is_empty() {
        return Vec::new();
    }
    let path = "problem.rs".to_owned();
    let Some(features) = modules.features else {
        let problems = Vec::from_iter(&contract.problems);
        return vec![File { path, text: file_text(contract, &problems, root, modules) }];
    };

    let grouping: Grouping<&Problem> =
        Grouping { most: usize::MAX, size: |_| 1, name: |one| &one.rust };
    let conditions = (0..).map(|index| features.of_problem(ProblemId(index)));
    let groups = grouping.groups(conditions.zip(&contract.problems));
    let mut sheet = modules.new_sheet(LEAD);
    print_groups(&groups, |problem| vec![&problem.rust], &mut sheet);

    // Only a crate has features, so `root` is the same at every depth.
    let files = groups.iter().map(|group| File {
        path: format!("problem/{}.rs", group.module),
        text: file_text(contract, &group.items, root, modules),
    });
    files.chain([File { path, text: sheet.finish() }]).collect()
}

fn file_text(
    contract: &Contract,
    problems: &[&Problem],
    root: &str,
    modules: &Modules<'_>,
) -> String {
    let declared = contract.problems.iter().map(|problem| problem.rust.as_str()).collect();
    let mut scope = Scope::beside_types(contract, declared);
    scope.is_sdk = modules.options.is_sdk;
    scope.import_macro("problem");
    let mut sheet = Sheet::default();
    for problem in problems {
        scope.name_patterns_after(&problem.rust);
        declare_problem(problem, &mut scope).print(&mut sheet);
        print_constructor(problem, &mut scope, &mut sheet);
        print_because(problem, &mut scope, &mut sheet);
        print_setters(problem, &mut scope, &mut sheet);
    }
    if modules.has_features() {
        print_serde(problems, &mut sheet);
    }
    scope.import_used_types(root);
    scope.file_text(&modules.file_docs(LEAD), sheet)
}

/// The traits of serde cover the body. A problem with a required header field cannot be made from
/// that.
fn print_serde(problems: &[&Problem], sheet: &mut Sheet) {
    let is_needed = |header: &HeaderField| {
        header.presence == Presence::Required && !matches!(header.ty, Type::Literal(_))
    };
    let readable =
        problems.iter().copied().filter(|problem| !problem.headers.iter().any(is_needed));
    let lists: [(&str, Vec<&Problem>); 2] =
        [("serialize_problems", problems.to_vec()), ("deserialize_problems", readable.collect())];
    for (name, problems) in lists.into_iter().filter(|(_, problems)| !problems.is_empty()) {
        let names = problems.iter().map(|problem| &problem.rust);
        sheet.blank();
        sheet.line("#[cfg(feature = \"serde\")]");
        sheet.list(format!("counterpart::{name}! {{"), names, "}");
    }
}

fn declare_problem(problem: &Problem, scope: &mut Scope<'_>) -> Declaration {
    let mut head = format!(
        "pub struct {}: {} {} {}",
        problem.rust,
        problem.status,
        string(&problem.code),
        string(&problem.media_type)
    );
    let says = message_member(problem);
    let shows = explanation(problem)
        .filter(|member| says.is_none_or(|says| says.name.wire != member.name.wire));
    head.push_str(&says.map_or_default(|member| format!(" says {}", member.name.rust)));
    head.push_str(&shows.map_or_default(|member| format!(" shows {}", member.name.rust)));
    head.push_str(
        &problem.retry.as_ref().map_or_default(|retry| format!(", retry {}", self::retry(retry))),
    );
    head.push_str(&problem.effect.map_or_default(|effect| format!(", effect {effect:?}")));
    let mut entries = Vec::new();
    for member in &problem.members {
        entries.push(self::member(problem, &member.wire, &member.source, scope));
    }
    Declaration {
        keyword: "problem",
        docs: Paragraphs::labelled(&status_and_code(problem), &problem.docs),
        attributes: scope.non_exhaustive().into_iter().collect(),
        head,
        entries: Some(entries),
        clauses: problem.headers.iter().map(|header| self::header(header, scope)).collect(),
        ..Declaration::default()
    }
}

/// `409 kiln_full`, as Markdown code.
pub(super) fn status_and_code(problem: &Problem) -> String {
    types::code(&format!("{} {}", problem.status, problem.code))
}

/// The field that `new` takes, if a problem needs nothing but an explanation.
fn message_member(problem: &Problem) -> Option<&Member> {
    detail_member(problem).or_else(|| only_required_text(problem, "title"))
}

/// Gives the other problems a `new` with their required fields. In an SDK, nothing else can create
/// them.
fn print_constructor(problem: &Problem, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    if message_member(problem).is_some() {
        return;
    }
    let members = fields_of(problem).map(|one| (&one.name, &one.ty, &one.presence));
    let headers = problem.headers.iter().filter(|header| !is_pinned(header));
    let headers = headers.map(|one| (&one.name, &one.ty, &one.presence));

    let mut fields = Vec::new();
    let mut entries = Vec::new();
    let mut kinds = Vec::new();
    for (name, ty, presence) in members.chain(headers) {
        fields.push(format!("{} {}", parameter::presence(presence), name.rust));
        if *presence == Presence::Required {
            let left = parameter::left(&name.rust, ty, presence, scope);
            entries.push(Entry { left, required: true, ..Entry::default() });
            kinds.push(Kind::of(ty, scope));
        }
    }
    let named = fields_struct(&problem.rust, kinds, scope);

    sheet.blank();
    sheet.open("counterpart::constructor! {");
    sheet.code(format!("{} [{}]", problem.rust, fields.join(", ")));
    sheet.code(types::building::constructor(&entries, named, |_| ()));
    sheet.close("}");
}

/// Returns true for a header field with a constant value, which the struct lacks.
pub(super) fn is_pinned(header: &HeaderField) -> bool {
    matches!((&header.ty, &header.presence), (Type::Literal(_), Presence::Required))
}

fn retry(retry: &Retry) -> String {
    let when = match retry.when {
        RetryWhen::SameRequest => "same_request()",
        RetryWhen::FreshRead => "fresh_read()",
    };
    let after = retry.after_ms.map_or_default(|after| format!(".after({})", integer(after.into())));
    let most = retry.at_most.map_or_default(|most| format!(".at_most({most})"));
    format!("{when}{after}{most}")
}

fn member(problem: &Problem, wire: &str, source: &MemberSource, scope: &mut Scope<'_>) -> Entry {
    let name = string(wire);
    match source {
        MemberSource::Pinned(_) if wire == problem.discriminator => {
            Entry { left: format!("code {name}"), ..Entry::default() }
        }
        MemberSource::Pinned(value) => Entry {
            left: format!("pin {name}"),
            right: types::pinned_value(value),
            ..Entry::default()
        },
        MemberSource::Instance => Entry { left: format!("instance {name}"), ..Entry::default() },
        MemberSource::Field(member) => types::property(member, scope),
    }
}

/// `header "WWW-Authenticate" = "Bearer";`
fn header(header: &HeaderField, scope: &mut Scope<'_>) -> String {
    if let (Type::Literal(value), Presence::Required) = (&header.ty, &header.presence) {
        let text = match value {
            Literal::String(text) => text.clone(),
            other => other.to_json(),
        };
        return format!("header {} = {};", string(&header.name.wire), string(&text));
    }
    let entry = parameter::header(header, scope);
    format!("header pub {} = {};", entry.left, entry.right)
}

/// The fields of a problem's struct.
pub(crate) fn fields_of(problem: &Problem) -> impl Iterator<Item = &Member> {
    problem.members.iter().filter_map(|member| match &member.source {
        MemberSource::Field(member) => Some(&**member),
        _ => None,
    })
}

/// The field for a sentence about the error, if it is a `String` that may be missing or null.
pub(super) fn explanation(problem: &Problem) -> Option<&Member> {
    // The model names no property that may be null.
    let detail = problem.detail.as_deref().unwrap_or("detail");
    let member = fields_of(problem).find(|member| member.name.wire == detail)?;
    let ty = if let Type::Nullable(inner) = &member.ty { inner } else { &member.ty };
    matches!(ty, Type::Text(text) if text.is_string()).then_some(member)
}

/// The field for a sentence about the error, if no other one is required.
fn detail_member(problem: &Problem) -> Option<&Member> {
    only_required_text(problem, problem.detail.as_ref()?)
}

/// The field with this name, if it is a `String` and no other one is required.
fn only_required_text<'p>(problem: &'p Problem, wire: &str) -> Option<&'p Member> {
    let member = fields_of(problem).find(|member| member.name.wire == wire)?;
    let plain = matches!(&member.ty, Type::Text(text) if text.is_string());
    let others = fields_of(problem).filter(|other| other.name.wire != wire);
    let optional = others.into_iter().all(|member| member.presence != Presence::Required);
    let headers = problem.headers.iter().filter(|header| !matches!(header.ty, Type::Literal(_)));
    let free = headers.into_iter().all(|header| header.presence != Presence::Required);
    (plain && optional && free).then_some(member)
}
