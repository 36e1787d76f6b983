//! The differences of [`Interface::Legacy`](crate::Interface::Legacy), and the [`entry_points`]
//! that have a successor.
//!
//! The handlers of that interface return their error enum without `Failure`. For `?` to work, that
//! enum has to convert from internal errors and from violated constraints, into the variants that
//! the contract specifies for these faults.

pub(crate) mod entry_points;

use counterpart_model::interface::Difference;
use counterpart_model::{
    Contract, ErrorKind, Fault, FaultSource, Member, OneWay, Operation, PreparedAnswer, Presence,
    Problem, Shape, Status, Type, TypeId, ViolationForm,
};

use crate::context::scope::Scope;
use crate::operations::errors::{detail_member, fields_of};
use crate::types::owned_value;

/// The last clause of `problem!`, and of a `problems!` without conversions.
pub(crate) fn problem_clause(scope: &Scope<'_>) -> Option<String> {
    (!scope.interface.has(Difference::HandlerFailures)).then(|| "legacy {}".to_owned())
}

/// The last clause of `problems!`: `legacy { internal => Self::InternalServerError; }`.
pub(crate) fn errors_clause(operation: &Operation, scope: &mut Scope<'_>) -> Option<String> {
    if scope.interface.has(Difference::HandlerFailures) {
        return None;
    }
    let mut conversions = String::new();
    if let Some(variant) = variant_for(Fault::Panic, operation, scope) {
        conversions.push_str(&format!(" internal => {variant};"));
    }
    if operation.policy.defer_constraints
        && let Some(variant) = variant_for(Fault::Constraint, operation, scope)
    {
        conversions.push_str(&format!(" violated(_violations) => {variant};"));
    }
    Some(format!("legacy {{{conversions} }}"))
}

/// Names the field for `ETag` `e_tag`, and keeps `readOnly` from splitting a type: such a field
/// stays optional.
pub(crate) fn restore_fields(contract: &mut Contract) {
    let ids: Vec<TypeId> = contract.types.iter().map(|(id, _)| id).collect();
    for id in ids {
        let Shape::Object(object) = &mut contract.types.get_mut(id).shape else { continue };
        for member in &mut object.members {
            member.one_way.take_if(|way| *way == OneWay::ReadOnly);
        }
    }
    for response in contract.operations.iter_mut().flat_map(|operation| &mut operation.responses) {
        if response.headers.iter().all(|header| header.name.rust != "e_tag") {
            let names = response.headers.iter_mut().map(|header| &mut header.name);
            names
                .filter(|name| name.wire == "ETag")
                .for_each(|name| "e_tag".clone_into(&mut name.rust));
        }
    }
}

/// An expression for the variant that is the response to a fault; `None` if a part of it is not
/// known in advance.
fn variant_for(fault: Fault, operation: &Operation, scope: &mut Scope<'_>) -> Option<String> {
    let contract = scope.contract;
    let found = operation.faults.iter().find(|found| found.fault == fault)?;
    // Releases had no conversion for such a response, so a program may have its own.
    if found.is_last_resort {
        return None;
    }
    let response = contract.answers.get(found.answer.0 as usize)?;
    let case = operation.errors.iter().find(|case| match (&case.kind, response.problem) {
        (ErrorKind::Coded(id), Some(problem)) => *id == problem,
        (ErrorKind::Bare { headers }, None) => {
            headers.is_empty()
                && response.media_type.is_none()
                && case.status == Status::Exact(response.status)
        }
        _ => false,
    })?;
    let ErrorKind::Coded(id) = case.kind else { return Some(format!("Self::{}", case.rust)) };
    let problem = FaultProblem { fault, response, problem: contract.problems.get(id.0 as usize)? };
    Some(format!("Self::{}({})", case.rust, problem.expression(scope)?))
}

/// The coded problem that is the response to a fault.
struct FaultProblem<'a> {
    fault: Fault,
    response: &'a PreparedAnswer,
    problem: &'a Problem,
}

impl FaultProblem<'_> {
    fn expression(&self, scope: &mut Scope<'_>) -> Option<String> {
        let path = format!("problem::{}", self.problem.rust);
        let is_list = |source: &FaultSource| matches!(source, FaultSource::Violations(form) if *form != ViolationForm::Joined);
        let has_list = self.response.members.iter().any(|(_, source)| is_list(source));
        let has_headers =
            self.problem.headers.iter().any(|one| !matches!(one.ty, Type::Literal(_)));
        if detail_member(self.problem).is_some() && (has_headers || !has_list) {
            return Some(format!("{path}::new({})", self.detail()));
        }
        if has_headers {
            return None;
        }
        let field =
            |member: &Member| Some(format!("{}: {}", member.name.rust, self.value(member, scope)?));
        let fields: Vec<String> = fields_of(self.problem).map(field).collect::<Option<_>>()?;
        Some(format!("{path} {{ {} }}", fields.join(", ")))
    }

    fn detail(&self) -> &'static str {
        if self.fault == Fault::Constraint {
            "_violations.to_string()"
        } else {
            "\"the server failed\".to_owned()"
        }
    }

    fn value(&self, member: &Member, scope: &mut Scope<'_>) -> Option<String> {
        let is_required = member.presence == Presence::Required;
        let is_string = matches!(scope.resolved(&member.ty), Type::Text(text) if text.is_string());
        let holds_strings = matches!(scope.resolved(&member.ty), Type::Array(array)
            if matches!(scope.resolved(&array.items), Type::Text(text) if text.is_string()));
        let source = self.response.members.iter().find(|(wire, _)| *wire == member.name.wire);
        let value = match source.map(|(_, source)| source) {
            _ if is_string && self.problem.detail.as_ref() == Some(&member.name.wire) => {
                self.detail().to_owned()
            }
            Some(FaultSource::Violations(ViolationForm::Sentences))
                if self.fault == Fault::Constraint && holds_strings =>
            {
                "_violations.sentences()".to_owned()
            }
            Some(FaultSource::Literal(value)) => owned_value(value, &member.ty, scope),
            _ => return (!is_required).then(|| "None".to_owned()),
        };
        Some(if is_required { value } else { format!("Some({value})") })
    }
}
