//! The client methods that forward a handler's deadline and token, for both HTTP and gRPC.
//!
//! They're generated rather than provided by the runtimes' macros, so that an operation with the
//! same name keeps it.

use counterpart_model::{ApiKeyPlace, Scheme, SchemeKind};

use crate::print::free_name::with_suffix;
use crate::print::literal::{list, string};
use crate::print::{Sheet, template};

/// Prints the methods. `module` is the runtime module that exports `IncomingCall`, and `schemes` is
/// the result of [`schemes_call`], or empty.
pub(crate) fn print_forwarding_methods(
    module: &str,
    schemes: &str,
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
        {key_docs}
        #[must_use]
        pub fn {with_token_from}(&self, call: &impl {module}::IncomingCall) -> Self {{
            Self(self.0.with_token_from(call){schemes})
        }}
        ",
        key_docs => if !schemes.is_empty() {
            sheet.line("/// It omits its own API key if an operation accepts either a token or a key.");
        },
    );
}

/// Returns the call that tells an HTTP client which schemes a forwarded token can satisfy. It's
/// empty unless the client also has a key that could take the token's place.
pub(crate) fn schemes_call(schemes: &[Scheme]) -> String {
    let mut tokens = Vec::new();
    let mut certificates = Vec::new();
    let mut has_key = false;
    for scheme in schemes {
        let name = string(&scheme.name.wire);
        match &scheme.kind {
            SchemeKind::Bearer | SchemeKind::Basic | SchemeKind::Http(_) => tokens.push(name),
            SchemeKind::ApiKey(ApiKeyPlace::Header, header)
                if header.eq_ignore_ascii_case("authorization") =>
            {
                tokens.push(name);
            }
            SchemeKind::ApiKey(..) => has_key = true,
            SchemeKind::MutualTls => certificates.push(name),
        }
    }

    if tokens.is_empty() || !has_key {
        return String::new();
    }
    format!(".with_forwarding_schemes({}, {})", list(tokens), list(certificates))
}
