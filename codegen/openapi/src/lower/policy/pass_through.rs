//! The policy `pass-through`: an operation whose handler receives the original request and returns
//! any response.

use super::super::context::Lowering;
use super::parameter;
use counterpart_diagnostic::{Diagnostic, Span, codes};
use counterpart_document::load::Node;
use counterpart_model::{
    GateId, Operation, Parameter, ParameterStyle, PassThrough, PassedMethods, PathPart, Place, Type,
};

/// `notation` is the `x-counterpart` of the operation, whose other policies have been lowered.
pub(super) fn lower<'a>(
    lowering: &mut Lowering<'a>,
    notation: Node<'a>,
    operation: &Operation,
) -> Option<PassThrough> {
    let node = lowering.x_object(notation.get("pass-through")?, &["rest", "methods"])?;
    let methods = lowering
        .x_choice(node, "methods", &["any"])
        .map_or(PassedMethods::Own, |_| PassedMethods::Any);
    check_messages(lowering, notation, operation);
    let named = lowering.x_member(node, "rest")?;
    let rest = parameter(lowering, operation, named, |parameter| parameter.place == Place::Path)?;
    check_rest(lowering, named, rest, operation);
    Some(PassThrough { rest: rest.name.wire.clone(), methods })
}

/// Reports what would need generated code to read the request body or the response.
fn check_messages(lowering: &mut Lowering<'_>, notation: Node<'_>, operation: &Operation) {
    let mut refuse = |what: &str, span: Span, help: &str| {
        let message =
            format!("pass-through operation `{}` cannot have {what}", operation.names.wire);
        let diagnostic = Diagnostic::error(codes::policy::PASS_THROUGH, message);
        lowering
            .diagnostics
            .push(diagnostic.at(span, "not allowed with `pass-through`").help(help));
    };
    if let Some(body) = &operation.body {
        refuse(
            "a `requestBody`",
            body.origin.span,
            "remove it; the handler receives the body without validation",
        );
    }
    for response in operation.responses.iter().filter(|response| !response.media.is_empty()) {
        let help = "remove `content`; the handler's response is sent without validation";
        refuse("`content` in a successful response", response.origin.span, help);
    }
    for policy in ["audit", "event"] {
        if let Some(node) = notation.get(policy) {
            refuse(
                &format!("`{policy}`"),
                node.place(),
                "remove it; only the handler knows whether a request succeeded",
            );
        }
    }
}

fn check_rest(
    lowering: &mut Lowering<'_>,
    named: Node<'_>,
    rest: &Parameter,
    operation: &Operation,
) {
    let name = &rest.name.wire;
    let path = &operation.path;
    let is_last =
        path.segments.last().is_some_and(|last| last.parts == [PathPart::Parameter(name.clone())]);
    let is_string =
        matches!(lowering.schemas.target(&rest.ty), Type::Text(text) if text.is_string());
    let is_object_id =
        operation.policy.gate.as_ref().is_some_and(|gate| gate.id == GateId::Path(name.clone()));
    let (reason, help) = if !is_last || !path.query.is_empty() {
        ("it is not the entire last segment", format!("end the path with `/{{{name}}}`"))
    } else if !is_string || !matches!(rest.style, ParameterStyle::Simple { .. }) {
        (
            "it is not a plain string",
            "use `schema: { type: string }` without `format`, `enum` or `style`".to_owned(),
        )
    } else if is_object_id {
        (
            "`gate` uses it as an ID",
            "use another parameter for `gate`, since the same path can be spelled in many ways"
                .to_owned(),
        )
    } else {
        return;
    };
    let message =
        format!("parameter `{name}` cannot capture the rest of the path, because {reason}");
    let diagnostic = Diagnostic::error(codes::policy::PASS_THROUGH, message)
        .at(named.span(), "unsuitable parameter");
    lowering.diagnostics.push(diagnostic.help(help));
}
