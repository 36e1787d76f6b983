//! Credentials that a client sends.

use super::error::Cause;
use super::renewal::{Renewable, Scopes};
use super::settings::Settings;
use super::token_source::{Source, TokenSource};
use crate::message::Draft;
use crate::message::cookies::keeping_cookies;
use crate::message::draft::add;
use crate::message::percent::{Keep, is_cookie_octet, push};
use base64::Engine;
use http::header::{AUTHORIZATION, COOKIE};
use http::{HeaderMap, HeaderName, HeaderValue};
use std::fmt;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::sync::Arc;

/// The credential that the document doesn't describe is kept under this name, which OpenAPI doesn't
/// allow for a security scheme.
pub(super) const WITHOUT_SCHEME: &str = "(undocumented)";

#[derive(Clone)]
enum Kind {
    /// The value, or the reason why it can't be sent. Converting it once saves each call 600
    /// instructions for a token of 40 bytes.
    Header(HeaderName, Result<HeaderValue, String>),
    RenewableHeader(RenewableHeader, OAuth2Flows),
    Query(String, String),
    Cookie(String, String),
    /// The transport presents a client certificate.
    Transport,
}

/// A credential for a security scheme. It's redacted in `Debug` output.
///
/// A call sends every configured credential that appears in any of the operation's `security`
/// alternatives. Some documents rely on this: Gitea, for example, lists `Sudo` as an alternative,
/// although that scheme only works together with a token. If an operation has no `security`, all
/// credentials are sent.
///
/// Two credentials may need the same header, such as `Authorization`. The client then prefers the
/// first alternative whose credentials are all configured, followed by the others in `security`
/// order.
#[derive(Clone)]
pub struct Credential(Kind);

// A renewal that panics leaves the previous token in place.
impl UnwindSafe for Credential {}
impl RefUnwindSafe for Credential {}

/// The URLs and scopes in the OAuth flows of a security scheme. Only generated code uses it.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, Default)]
pub struct OAuth2Flows {
    /// The URL for client credentials.
    pub token_url: Option<&'static str>,
    /// The scopes to request with client credentials.
    pub scopes: &'static [&'static str],
    /// The URL for refresh tokens.
    pub refresh_url: Option<&'static str>,
}

impl Credential {
    /// Sends a token as `Authorization: Bearer ...`.
    pub fn bearer(token: impl Into<TokenSource>) -> Self {
        Self::http("Bearer", token)
    }

    /// Like [`bearer`](Self::bearer), with the defaults for tokens from an authorization server.
    #[doc(hidden)]
    pub fn oauth2(token: impl Into<TokenSource>, flows: OAuth2Flows) -> Self {
        match Self::bearer(token).0 {
            Kind::RenewableHeader(header, _) => Self(Kind::RenewableHeader(header, flows)),
            fixed => Self(fixed),
        }
    }

    /// Makes each call ask for its own scopes. The table has the names of request types; any other
    /// call asks for none.
    #[doc(hidden)]
    #[must_use]
    pub fn with_scopes_by_request(mut self, table: &'static [(&'static str, Scopes)]) -> Self {
        if let Kind::RenewableHeader(header, _) = &mut self.0 {
            header.scopes_by_request = Some(table);
        }
        self
    }

    /// Sends a username and password as `Authorization: Basic ...`.
    pub fn basic(user: &str, password: &str) -> Self {
        Self::http(
            "Basic",
            base64::engine::general_purpose::STANDARD.encode(format!("{user}:{password}")),
        )
    }

    /// Sends an `Authorization` header with a custom scheme.
    pub fn http(scheme: &str, value: impl Into<TokenSource>) -> Self {
        Self::in_header(AUTHORIZATION, format!("{scheme} "), value.into())
    }

    /// Sends an API key in a header.
    ///
    /// # Panics
    ///
    /// Panics if `name` isn't a valid header name.
    pub fn header(name: &'static str, value: impl Into<TokenSource>) -> Self {
        let name = HeaderName::from_bytes(name.as_bytes()).expect("contracts name header fields");
        Self::in_header(name, String::new(), value.into())
    }

    /// Sends an API key as a query parameter.
    pub fn query(name: &str, value: impl Into<String>) -> Self {
        Self(Kind::Query(name.to_owned(), encoded(&value.into(), Keep::Unreserved)))
    }

    /// Sends an API key in a cookie. The value is only percent-encoded if it contains characters
    /// that aren't allowed in cookies, such as `;`.
    ///
    /// To send a cookie that isn't in the document, pass this to the client's `with_credential`
    /// method. It's sent alongside any cookie parameters.
    pub fn cookie(name: &str, value: impl Into<String>) -> Self {
        let value = value.into();
        let value =
            if value.bytes().all(is_cookie_octet) { value } else { encoded(&value, Keep::Cookie) };
        Self(Kind::Cookie(name.to_owned(), value))
    }

    /// Indicates that the transport presents a client certificate.
    pub fn mutual_tls() -> Self {
        Self(Kind::Transport)
    }

    fn in_header(name: HeaderName, prefix: String, token: TokenSource) -> Self {
        Self(match token.0 {
            Source::Fixed(text) => {
                let value = sensitive(&name, &(prefix + &text));
                Kind::Header(name, value)
            }
            Source::Renewable(tokens) => Kind::RenewableHeader(
                RenewableHeader {
                    name,
                    prefix,
                    tokens,
                    scopes_by_request: None,
                    sent: String::new(),
                    call_cookies: Vec::new(),
                },
                OAuth2Flows::default(),
            ),
        })
    }

    /// Returns true if both need the same header field, query parameter or cookie.
    pub(super) fn competes_with(&self, other: &Self) -> bool {
        match (&self.0, &other.0) {
            (
                Kind::Header(ours, _)
                | Kind::RenewableHeader(RenewableHeader { name: ours, .. }, _),
                Kind::Header(theirs, _)
                | Kind::RenewableHeader(RenewableHeader { name: theirs, .. }, _),
            ) => ours == theirs,
            (Kind::Query(ours, _), Kind::Query(theirs, _))
            | (Kind::Cookie(ours, _), Kind::Cookie(theirs, _)) => ours == theirs,
            _ => false,
        }
    }

    /// Adds the credential to a request. A renewable one is returned instead, because its value may
    /// not be known yet.
    pub(super) fn apply(&self, draft: &mut Draft) -> Option<RenewableHeader> {
        match &self.0 {
            Kind::Header(name, Ok(value)) => drop(draft.headers.insert(name, value.clone())),
            Kind::Header(_, Err(fault)) => draft.faults.push(fault.clone()),
            Kind::RenewableHeader(header, _) => return Some(header.clone()),
            Kind::Query(name, value) => add_key(&mut draft.query, "&", name, value),
            Kind::Cookie(name, value) => add_key(&mut draft.cookies, "; ", name, value),
            Kind::Transport => {}
        }
        None
    }
}

/// Appends an API key, unless a parameter has already supplied the same name and value.
fn add_key(list: &mut String, separator: &str, name: &str, value: &str) {
    if !list.split(separator).any(|pair| pair.split_once('=') == Some((name, value))) {
        add(list, separator, name, value);
    }
}

impl Settings {
    pub(super) fn set_credential(&mut self, scheme: &'static str, credential: Credential) {
        if let Kind::RenewableHeader(header, flows) = &credential.0 {
            header.tokens.source.attach(&*self.transport, *flows);
        }
        self.credentials.insert(scheme, credential);
    }
}

fn encoded(value: &str, keep: Keep) -> String {
    let mut out = String::new();
    push(&mut out, value, keep);
    out
}

fn sensitive(name: &HeaderName, value: &str) -> Result<HeaderValue, String> {
    let fault = |_| {
        format!("the credential in `{name}` contains characters that are not allowed in headers")
    };
    let mut value = HeaderValue::from_str(value).map_err(fault)?;
    value.set_sensitive(true);
    Ok(value)
}

/// A header field with a token that may have to be requested first.
#[derive(Clone)]
pub(super) struct RenewableHeader {
    pub(super) name: HeaderName,
    prefix: String,
    tokens: Arc<Renewable>,
    /// `None` if all calls share one token.
    scopes_by_request: Option<&'static [(&'static str, Scopes)]>,
    /// The token of the previous attempt.
    sent: String,
    /// The call's own `Cookie` headers, which win over a token's cookies with the same names.
    call_cookies: Vec<HeaderValue>,
}

impl RenewableHeader {
    /// Selects the tokens with the scopes that the request of this name needs.
    pub(super) fn narrow_to(&mut self, request: &str) {
        if let Some(table) = self.scopes_by_request {
            let own = table.iter().find(|(name, _)| *name == request);
            self.tokens = self.tokens.for_scopes(own.map_or(&[], |(_, scopes)| scopes));
        }
    }

    /// Returns true if the token of the previous attempt has only just replaced a rejected one.
    pub(super) fn is_untried_replacement(&self) -> bool {
        self.tokens.is_untried_replacement(&self.sent)
    }

    /// Notes that the server has accepted the token of the previous attempt.
    pub(super) fn confirm(&self) {
        self.tokens.confirm();
    }

    /// Makes sure that the token of the previous attempt is not sent again.
    pub(super) fn discard(&self) {
        self.tokens.discard(&self.sent);
    }

    /// Takes note of a header that is set for one call. Returns false if it replaces this one.
    pub(super) fn coexists_with(&mut self, name: &HeaderName, value: &HeaderValue) -> bool {
        if self.name == COOKIE && name == COOKIE {
            self.call_cookies.push(value.clone());
            return true;
        }
        self.name != name
    }

    /// Sets the header field of a request.
    pub(super) async fn set(&mut self, headers: &mut HeaderMap) -> Result<(), Cause> {
        self.sent = self.tokens.token().await.map_err(Cause::Transport)?;
        let value = sensitive(&self.name, &format!("{}{}", self.prefix, self.sent));
        let value = value.map_err(|fault| Cause::InvalidRequest(vec![fault]))?;
        for value in [value].into_iter().chain(self.call_cookies.iter().cloned()) {
            keeping_cookies(headers, |headers| drop(headers.insert(&self.name, value)));
        }
        Ok(())
    }
}

impl fmt::Debug for Credential {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Credential([redacted])")
    }
}
