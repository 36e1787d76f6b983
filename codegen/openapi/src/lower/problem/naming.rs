//! Names of problems, of their fields, and of the variants that carry them.

use super::super::names::{Claim, PROBLEMS, Scope, pascal, snake};
use super::super::{Options, status};
use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_model::{
    ErrorCase, ErrorKind, MemberSource, Name, Operation, OperationNames, Problem, Type,
};

/// The characters between the segments of a code that's a URI.
const SEPARATORS: [char; 3] = ['/', '#', ':'];

/// Names the problems by their codes. If that's ambiguous, a name gains the status, or else more
/// segments of its code.
///
/// Those from the index `of_webhooks` on get the names that the others leave.
pub(in super::super) fn problems(problems: &mut [Problem], of_webhooks: usize, options: &Options) {
    let (first, second) = problems.split_at(of_webhooks.min(problems.len()));
    let mut scope = Scope::avoiding(&PROBLEMS);
    // Numbers are assigned even where a longer name replaces them. Code that uses a short or
    // numbered name then stops compiling, rather than meaning another problem.
    let mut names = [first, second].map(|part| short_names(&mut scope, part));
    if !options.is_literal() {
        for (part, names) in [first, second].into_iter().zip(&mut names) {
            lengthen(&mut scope, part, names);
        }
    }

    for (problem, name) in problems.iter_mut().zip(names.into_iter().flatten()) {
        problem.rust = name.rust;
        fields(problem);
    }
}

struct ProblemName {
    rust: String,
    /// True if neither the code's last segment nor the status is unique.
    is_ambiguous: bool,
}

/// Names problems by the last segment of their codes, with a number if necessary.
fn short_names(scope: &mut Scope, problems: &[Problem]) -> Vec<ProblemName> {
    let claims: Vec<Claim> = problems.iter().map(short_claim).collect();
    let unique = scope.assign_spellings(&claims);
    let names = scope.number(&claims, unique.clone()).into_iter().zip(unique);
    names.map(|(rust, unique)| ProblemName { rust, is_ambiguous: unique.is_none() }).collect()
}

/// Replaces the ambiguous names that more segments can tell apart.
fn lengthen(scope: &mut Scope, problems: &[Problem], names: &mut [ProblemName]) {
    let ambiguous = problems.iter().zip(names).filter(|(_, name)| name.is_ambiguous);
    let (claims, names): (Vec<Claim>, Vec<&mut ProblemName>) =
        ambiguous.map(|(problem, name)| (long_claim(problem), name)).unzip();
    for (name, longer) in names.into_iter().zip(scope.assign_spellings(&claims)) {
        if let Some(longer) = longer {
            name.rust = longer;
        }
    }
}

fn short_claim(problem: &Problem) -> Claim {
    let code = word(&problem.code);
    let mut members: Vec<&str> =
        problem.members.iter().map(|member| member.wire.as_str()).collect();
    members.sort_unstable();
    let order = format!("{} {} {}", problem.code, problem.status, members.join(" "));
    Claim::variant(code).or(format!("{}{}", pascal(code), problem.status)).ordered_by(&order)
}

/// `/problems/card/expired` wants `CardExpired`, then `ProblemsCardExpired`. A code that runs out
/// of segments adds its status.
fn long_claim(problem: &Problem) -> Claim {
    let segments: Vec<&str> =
        problem.code.split(SEPARATORS).filter(|one| !one.is_empty()).collect();
    let ends = (0..segments.len()).rev().skip(1).filter_map(|start| segments.get(start..));
    let whole = Claim::identifier(format!("{}{}", pascal(&segments.join(" ")), problem.status));
    let names: Vec<String> = ends.map(|end| pascal(&end.join(" "))).collect();
    names.iter().rev().fold(whole, |claim, name| claim.preferring(name))
}

/// Returns the name of a problem that has no rival.
pub(in super::super) fn short_name(code: &str) -> String {
    Scope::avoiding(&PROBLEMS).assign(&[Claim::variant(word(code))]).concat()
}

/// A warning for each problem whose name has a number, unless a published version fixes that name.
pub(in super::super) fn numbered(problems: &[Problem], published: &[Problem]) -> Diagnostics {
    let is_new = |problem: &&Problem| published.iter().all(|other| other.rust != problem.rust);
    let mut diagnostics = Diagnostics::default();
    for problem in problems.iter().filter(is_new) {
        if let Some(warning) = number_warning(problem, problems) {
            diagnostics.push(warning);
        }
    }
    diagnostics
}

/// The warning for a problem whose name has a number that a further code can change.
fn number_warning(problem: &Problem, all: &[Problem]) -> Option<Diagnostic> {
    let Problem { rust, code, status, .. } = problem;
    let plain = short_name(code);
    let is_number = |end: &&str| end.chars().all(|one| one.is_ascii_digit() || one == '_');
    let number = rust.strip_prefix(&plain).filter(|end| !end.is_empty()).filter(is_number)?;

    // The status is a stable part of a name. But a code that is spelled like the type takes the
    // plain name from the problem that had it.
    let rival = all.iter().find(|other| other.rust == plain);
    if number == status.to_string() && rival.is_none_or(|rival| word(&rival.code) != plain) {
        return None;
    }

    let message = format!("problem `{code}` was given the numbered name `{rust}`");
    let warning = Diagnostic::warning(codes::lint::NUMBERED_PROBLEM, message)
        .at(
            problem.origin.span,
            "this name could later move to another code without causing a compile error",
        )
        .help("run `counterpart publish` to keep names stable in later versions");
    Some(match rival {
        Some(rival) if rival.code == *code => {
            warning.note(format!("`{plain}` is taken by another response with this code"))
        }
        Some(rival) => warning.note(format!("`{plain}` is taken by problem `{}`", rival.code)),
        None => warning,
    })
}

/// Names the fields of a problem: properties of its body and header fields are in one struct.
fn fields(problem: &mut Problem) {
    let mut names: Vec<&mut Name> = Vec::new();
    let mut claims: Vec<Claim> = Vec::new();
    for member in &mut problem.members {
        if let MemberSource::Field(field) = &mut member.source {
            claims.push(Claim::field(&field.name.wire));
            names.push(&mut field.name);
        }
    }
    for header in problem.headers.iter_mut().filter(|header| !matches!(header.ty, Type::Literal(_)))
    {
        let wire = &header.name.wire;
        claims.push(Claim::field(wire).exact(false).or(snake(&format!("{wire} header"))));
        names.push(&mut header.name);
    }
    let assigned = Scope::new().assign(&claims);
    names.into_iter().zip(assigned).for_each(|(name, rust)| name.rust = rust);
}

/// Names the enums over media types, which are next to the other types of the operations.
pub(in super::super) fn choices(operations: &mut [Operation]) {
    let mut scope = Scope::new();
    for OperationNames { request, response, error, .. } in
        operations.iter().map(|operation| &operation.names)
    {
        for taken in [request, response, error] {
            scope.take(taken);
        }
    }
    let mut choices: Vec<&mut String> = Vec::new();
    for operation in operations {
        let responses = operation.responses.iter_mut().map(|response| &mut response.choice);
        let errors = operation.errors.iter_mut().filter_map(|case| match &mut case.kind {
            ErrorKind::Codeless { choice, .. } => Some(choice),
            ErrorKind::Coded(_) | ErrorKind::Bare { .. } => None,
        });
        let body = operation.body.iter_mut().map(|body| &mut body.choice);
        choices.extend(body.chain(responses).chain(errors).flatten());
    }
    let claims: Vec<Claim> =
        choices.iter().map(|choice| Claim::identifier(choice.as_str())).collect();
    choices.into_iter().zip(scope.assign(&claims)).for_each(|(choice, name)| *choice = name);
}

/// The part of a code that names a type: the last part of a URI, or any other code as a whole.
pub(in super::super) fn word(code: &str) -> &str {
    if !code.contains(':') && !code.contains('/') {
        return code;
    }
    let last = code.trim_end_matches(SEPARATORS).rsplit(SEPARATORS).next().unwrap_or_default();
    if last.is_empty() { code } else { last }
}

/// Names the error variants of an operation: with a code like the problem, without one by the
/// status.
pub(in super::super) fn variants(operation: &mut Operation, problems: &[Problem]) {
    let mut scope = Scope::new();
    let (coded, others): (Vec<&mut ErrorCase>, Vec<&mut ErrorCase>) =
        operation.errors.iter_mut().partition(|case| matches!(case.kind, ErrorKind::Coded(_)));
    let by_problem = |case: &ErrorCase| match case.kind {
        ErrorKind::Coded(id) => {
            Claim::identifier(problems.get(id.0 as usize).map_or("", |problem| &problem.rust))
        }
        ErrorKind::Codeless { .. } | ErrorKind::Bare { .. } => by_status(case),
    };
    name(&mut scope, coded, by_problem);
    name(&mut scope, others, by_status);
}

fn name(scope: &mut Scope, cases: Vec<&mut ErrorCase>, claim: impl Fn(&ErrorCase) -> Claim) {
    let names = scope.assign(&cases.iter().map(|case| claim(case)).collect::<Vec<_>>());
    cases.into_iter().zip(names).for_each(|(case, name)| case.rust = name);
}

fn by_status(case: &ErrorCase) -> Claim {
    let name = status::variant(case.status);
    let text = case.status.key();
    Claim::identifier(&name).or(format!("{name}{text}"))
}
