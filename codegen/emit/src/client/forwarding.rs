//! The client methods that forward a handler's deadline, token and request ID, for both HTTP and
//! gRPC.
//!
//! They're generated rather than provided by the runtimes' macros, so that an operation with the
//! same name keeps it.

use counterpart_model::{ApiKeyPlace, Scheme, SchemeKind};

use crate::print::free_name::with_suffix;
use crate::print::literal::{list, string};
use crate::print::{Sheet, template};

/// The kind of client that gets the methods.
#[derive(Clone, Copy)]
pub(crate) enum Protocol<'a> {
    /// `schemes` is the result of [`schemes_call`], or empty.
    Http {
        schemes: &'a str,
    },
    Grpc {
        has_response_streams: bool,
    },
}

pub(crate) fn print_forwarding_methods(
    protocol: Protocol<'_>,
    is_taken: impl Fn(&str) -> bool,
    sheet: &mut Sheet,
) {
    let (module, schemes) = match protocol {
        Protocol::Http { schemes } => ("counterpart::client", schemes),
        Protocol::Grpc { .. } => ("grpc::upstream", ""),
    };
    let has_streams = matches!(protocol, Protocol::Grpc { has_response_streams: true });
    let with_deadline_from = with_suffix("with_deadline_from", "_", &is_taken);
    let with_token_from = with_suffix("with_token_from", "_", &is_taken);

    sheet.blank();
    template!(
        sheet,
        "
        /// Returns a client whose calls all time out shortly before the deadline of a handler's
        /// `call`, if it has one. Shorter timeouts still apply.
        {stream_docs}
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
        stream_docs => if has_streams {
            sheet.line("/// **The deadline also ends a response stream**, even after the handler has returned.");
        } else if matches!(protocol, Protocol::Http { .. }) {
            sheet.line("/// For a streamed response, the deadline only covers opening the stream.");
        },
        key_docs => if !schemes.is_empty() {
            sheet.line("/// It omits its own API key if an operation accepts either a token or a key.");
        },
    );
}

/// Prints the forwarding methods that come from traits. An inherent method would collide with one
/// that the crate's owner has added under the same name.
pub(crate) fn print_forwarding_traits(protocol: Protocol<'_>, sheet: &mut Sheet) {
    let (generics, module, client) = match protocol {
        Protocol::Http { .. } => ("", "counterpart::client", "Client"),
        Protocol::Grpc { .. } => ("<T: grpc::Transport>", "grpc::upstream", "Client<T>"),
    };
    let mut traits = Vec::new();
    if matches!(protocol, Protocol::Grpc { has_response_streams: true }) {
        traits.push(("ForwardOpeningDeadline", "with_opening_deadline_from"));
    }
    traits.push(("ForwardRequestId", "with_request_id_from"));

    for (name, method) in traits {
        sheet.blank();
        template!(
            sheet,
            "
            impl{generics} {module}::forwarding::{name} for {client} {{
                fn {method}(&self, call: &impl {module}::IncomingCall) -> Self {{
                    Self(self.0.{method}(call))
                }}
            }}
            ",
        );
    }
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
