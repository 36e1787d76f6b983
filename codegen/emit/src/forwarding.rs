//! The client methods that forward a handler's deadline and token, for both HTTP and gRPC.
//!
//! They're generated rather than provided by the runtimes' macros, so that an operation with the
//! same name keeps it.

use crate::print::free_name::with_suffix;
use crate::print::{Sheet, template};

/// Prints the methods. `module` is the runtime module that exports `IncomingCall`.
pub(crate) fn print_forwarding_methods(
    module: &str,
    is_taken: impl Fn(&str) -> bool,
    sheet: &mut Sheet,
) {
    let with_deadline_from = with_suffix("with_deadline_from", "_", &is_taken);
    let with_token_from = with_suffix("with_token_from", "_", &is_taken);

    sheet.blank();
    template!(
        sheet,
        "
        /// Returns a client whose calls all time out shortly before the deadline of a handler's
        /// `call`, if it has one. Shorter timeouts still apply.
        #[must_use]
        pub fn {with_deadline_from}(&self, call: &impl {module}::IncomingCall) -> Self {{
            Self(self.0.with_deadline_from(call))
        }}

        /// Returns a client that sends the `Authorization` header of a handler's `call` instead of
        /// its own. If the caller sent none, neither does the client.
        #[must_use]
        pub fn {with_token_from}(&self, call: &impl {module}::IncomingCall) -> Self {{
            Self(self.0.with_token_from(call))
        }}
        "
    );
}
