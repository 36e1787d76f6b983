//! The client methods that forward a handler's deadline and token, for both HTTP and gRPC.
//!
//! They're generated rather than provided by the runtimes' macros, so that an operation with the
//! same name keeps it.

use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::free_name::with_suffix;

/// Each method's name and documentation.
const METHODS: [(&str, &str); 2] = [
    (
        "with_deadline_from",
        "Returns a client whose calls all time out shortly before the deadline of a handler's \
         `call`, if it has one. Shorter timeouts still apply.",
    ),
    (
        "with_token_from",
        "Returns a client that sends the `Authorization` header of a handler's `call` instead of \
         its own. If the caller sent none, neither does the client.",
    ),
];

/// Prints the methods. `module` is the runtime module that exports `IncomingCall`.
pub(crate) fn print_forwarding_methods(
    module: &str,
    is_taken: impl Fn(&str) -> bool,
    sheet: &mut Sheet,
) {
    for (method, docs) in METHODS {
        let name = with_suffix(method, "_", &is_taken);
        sheet.blank();
        sheet.docs(&Paragraphs::sentence(docs));
        sheet.line("#[must_use]");
        sheet.open(format!("pub fn {name}(&self, call: &impl {module}::IncomingCall) -> Self {{"));
        sheet.line(format!("Self(self.0.{method}(call))"));
        sheet.close("}");
    }
}
