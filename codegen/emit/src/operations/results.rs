//! What the handler of an operation returns.

use counterpart_model::{Operation, Response};

use super::{content, has_named_fields, is_recorded, status};
use crate::context::layout::Modules;
use crate::context::scope::Scope;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;

/// `SignResult`. No other type of an operation has this suffix.
pub(crate) fn result_name(operation: &Operation) -> String {
    format!("{}Result", operation.names.stem)
}

/// The only successful response, if the handler returns just its body, because there is nothing
/// else to choose.
pub(crate) fn plain_success(operation: &Operation) -> Option<&Response> {
    let [response] = operation.responses.as_slice() else { return None };
    let is_plain = !has_named_fields(response);
    // The types of the audit record and the event belong to the response enum.
    let needs_enum = is_recorded(operation) || operation.policy.pass_through.is_some();
    (is_plain && !needs_enum).then_some(response)
}

/// Prints the alias for the result of the handler, if the operation has one.
pub(super) fn print_result(
    operation: &Operation,
    modules: &Modules<'_>,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    if !modules.has_handlers || !operation.is_served() {
        return;
    }

    let names = &operation.names;
    let mut docs =
        Paragraphs::sentence(format!("The return type of the `{}` handler.", names.wire));
    let success = if let Some(response) = plain_success(operation) {
        docs = docs.and(format!(
            "Returning `Ok` sends a `{}` response.",
            status::sentence(response.status)
        ));
        let stem = format!("{}{}", names.stem, response.rust);
        let body = content::body_type(&response.media, response.choice.as_ref(), &stem, scope);
        body.unwrap_or_else(|| "()".to_owned())
    } else if is_recorded(operation) {
        format!("counterpart::server::Recorded<{}>", names.response)
    } else {
        names.response.clone()
    };

    sheet.blank();
    sheet.docs(&docs);
    if modules.has_features() {
        sheet.line("#[cfg(feature = \"server\")]");
    }
    // An import would be unused without the feature.
    let failure = format!("counterpart::server::Failure<{}>", names.error);
    sheet.code(format!("pub type {} = Result<{success}, {failure}>;", result_name(operation)));
}
