//! Path parameters whose values have several segments. OpenAPI has none, but two generators of
//! documents describe them:
//!
//! - grpc-gateway writes the pattern of `google.api.http` into the path: `{parent=projects/*}`.
//! - `AutoRest` marks the parameter with `x-ms-skip-url-encoding`.

use super::super::context::Lowering;
use super::super::operation::Site;
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Node;
use counterpart_model::{Kind, Parameter, ParameterStyle, Place};

const SKIP_ENCODING: &str = "x-ms-skip-url-encoding";

/// Gives the parameters the patterns that their path has for them.
pub(super) fn apply_patterns(site: &Site<'_>, parameters: &mut [Parameter]) {
    for parameter in parameters.iter_mut().filter(|parameter| is_text_in_path(parameter)) {
        if let Some(pattern) = site.patterns.get(&parameter.name.wire) {
            parameter.segments = Some(pattern.clone());
        }
    }
}

/// Returns true if the name contains a pattern that isn't recognized as one.
///
/// For a progenitor-style client, `{parent=projects/*}` is a parameter with the name
/// `parent=projects/*`.
pub(super) fn is_unread_pattern(lowering: &Lowering<'_>, name: &str) -> bool {
    name.contains('=') && lowering.options.has_plain_types()
}

/// Lets a value keep its slashes and its escapes, if the parameter `node` asks for that.
pub(super) fn apply_extension<'a>(
    lowering: &mut Lowering<'a>,
    node: Node<'a>,
    parameter: &mut Parameter,
) {
    let Some(mark) = node.get(SKIP_ENCODING).filter(|mark| mark.as_bool() == Some(true)) else {
        return;
    };
    let help = if parameter.place == Place::Query {
        "pass the value without percent-encoding"
    } else if !is_text_in_path(parameter) {
        return;
    } else if lowering.options.has_plain_types() {
        "generate Counterpart's native client, which preserves slashes and escapes"
    } else {
        parameter.segments = Some("**".to_owned());
        parameter.allow_reserved = true;
        return;
    };

    let message = format!("`{}` is percent-encoded despite `{SKIP_ENCODING}`", parameter.name.wire);
    lowering.diagnostics.push(
        Diagnostic::unsupported(codes::operation::PATH_SEGMENTS, message)
            .at(mark.place(), "`/` is sent as `%2F`, and `%` as `%25`")
            .help(help),
    );
}

fn is_text_in_path(parameter: &Parameter) -> bool {
    parameter.place == Place::Path
        && parameter.kind == Kind::Text
        && matches!(parameter.style, ParameterStyle::Simple { .. })
}
