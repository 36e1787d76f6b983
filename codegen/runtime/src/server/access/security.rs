//! Security schemes, and the credentials that requests contain for them.

use super::caller::Caller;
use super::cross_site::is_automatic;
use crate::message::Parameter;
use crate::message::fields::cookie;
use crate::message::percent::{Plus, decode};
use crate::message::show::HeaderNames;
use crate::server::handling::failure::Failure;
use crate::server::phase_groups::Plan;
use crate::server::surface::{Fault, Operation, Surface};
use base64::Engine;
use http::HeaderMap;
use http::header::AUTHORIZATION;
use std::collections::BTreeSet;
use std::fmt;
use std::pin::Pin;
use std::sync::{Mutex, PoisonError};

/// The location of an API key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ApiKeyPlace {
    /// A query parameter.
    Query,
    /// A header field.
    Header,
    /// A cookie.
    Cookie,
}

/// The type of a security scheme.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SchemeKind {
    /// `Authorization: Bearer …`
    Bearer,
    /// `Authorization: Basic …`
    Basic,
    /// `Authorization: <scheme> …`
    Http(&'static str),
    /// An API key with this name.
    ApiKey(ApiKeyPlace, &'static str),
    /// A client certificate. The server that terminates TLS adds a [`Token`] to the extensions of
    /// the request.
    MutualTls,
}

/// A security scheme.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Scheme {
    /// The name in the contract.
    pub name: &'static str,
    /// The type.
    pub kind: SchemeKind,
}

/// A secret sent by a caller, such as a bearer token or password. It's redacted in `Debug` output.
#[derive(Clone, PartialEq, Eq)]
pub struct Token(String);

impl Token {
    /// Wraps a secret.
    pub fn new(token: impl Into<String>) -> Self {
        Self(token.into())
    }

    /// Returns the secret as plain text.
    #[doc(alias = "expose_secret")]
    pub fn reveal(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Token([redacted])")
    }
}

/// The username and password from an `Authorization: Basic` header. Both are redacted in `Debug`
/// output, since many APIs use a key as the username.
#[derive(Clone, PartialEq, Eq)]
pub struct Basic {
    /// The username.
    pub user: String,
    /// The password.
    pub password: Token,
}

impl fmt::Debug for Basic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Basic([redacted])")
    }
}

/// The operation and scopes that a caller is being authenticated for.
#[derive(Debug, Clone, Copy)]
pub struct SecurityRequirement {
    /// The operation ID.
    pub operation: &'static str,
    /// The scopes required by the contract, combined across all schemes whose credentials are
    /// presented together. The service checks them against [`Caller::with_scopes`].
    pub scopes: &'static [&'static str],
}

/// The error returned when credentials are invalid. The reason is logged at the `DEBUG` level, but
/// not sent to the caller.
#[derive(Clone, Eq)]
pub struct Unauthenticated {
    reason: String,
    /// The `error` parameter of the bearer challenge. Equality and `Debug` ignore it, so that tests
    /// can compare any rejection with one from [`new`](Self::new).
    pub(crate) bearer_error: Option<&'static str>,
}

impl Unauthenticated {
    /// Creates the error with a reason to log.
    pub fn new(reason: impl Into<String>) -> Self {
        Self { reason: reason.into(), bearer_error: None }
    }

    /// Creates the error for a token that `counterpart-oidc` has rejected. The bearer challenge
    /// then has `error="invalid_token"` (RFC 6750, 3.1).
    #[doc(hidden)]
    pub fn invalid_token(reason: impl Into<String>) -> Self {
        Self { reason: reason.into(), bearer_error: Some("invalid_token") }
    }
}

impl PartialEq for Unauthenticated {
    fn eq(&self, other: &Self) -> bool {
        self.reason == other.reason
    }
}

impl fmt::Debug for Unauthenticated {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Unauthenticated").field(&self.reason).finish()
    }
}

impl fmt::Display for Unauthenticated {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.reason)
    }
}

#[diagnostic::do_not_recommend]
impl<E: From<Unauthenticated>> From<Unauthenticated> for Failure<E> {
    fn from(reason: Unauthenticated) -> Self {
        Self::Problem(reason.into())
    }
}

/// The future of an authentication.
pub type AuthenticationFuture<'a> =
    Pin<Box<dyn Future<Output = Result<Caller, Failure<Unauthenticated>>> + Send + 'a>>;

/// The credentials that a request contains for one alternative of `security`.
pub struct PresentedCredentials<'a> {
    tokens: Vec<(&'static str, Token)>,
    requirement: SecurityRequirement,
    /// True if the operation lists these credentials, and a browser could have attached them all.
    pub(crate) is_automatic: bool,
    /// The header fields of the request.
    pub headers: &'a HeaderMap,
}

impl PresentedCredentials<'_> {
    /// The secret for a scheme.
    pub fn token(&self, scheme: &str) -> Option<Token> {
        self.tokens.iter().find(|(own, _)| *own == scheme).map(|(_, token)| token.clone())
    }

    /// The user name and password for a scheme.
    pub fn basic(&self, scheme: &str) -> Option<Basic> {
        let decoded =
            base64::engine::general_purpose::STANDARD.decode(self.token(scheme)?.reveal()).ok()?;
        let decoded = String::from_utf8(decoded).ok()?;
        let (user, password) = decoded.split_once(':')?;
        Some(Basic { user: user.to_owned(), password: Token::new(password) })
    }

    /// The requirement of the operation.
    pub fn requirement(&self) -> SecurityRequirement {
        self.requirement
    }
}

impl fmt::Debug for PresentedCredentials<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("PresentedCredentials")
            .field("tokens", &self.tokens)
            .field("requirement", &self.requirement)
            .field("headers", &HeaderNames(self.headers))
            .finish_non_exhaustive()
    }
}

/// Schemes that are required together, as indexes of [`Surface::schemes`], each with its scopes.
type Alternative = &'static [(usize, &'static [&'static str])];

/// An alternative with the scopes that one operation requires of it.
#[derive(Debug)]
pub(crate) struct ScopedAlternative {
    schemes: Alternative,
    scopes: &'static [&'static str],
    /// See [`PresentedCredentials::is_automatic`].
    is_automatic: bool,
}

/// The credentials that an operation evaluates.
#[derive(Debug)]
pub(crate) struct Access {
    /// Each of them is enough.
    pub(crate) alternatives: Vec<ScopedAlternative>,
    pub(crate) need: Need,
}

impl Access {
    /// The API keys in the query and in cookies, where a free-form parameter would take them for
    /// its entries. No parameter takes a header field other than its own.
    pub(crate) fn keys_among_pairs(&self, surface: &Surface) -> Vec<Parameter> {
        let schemes = self.alternatives.iter().flat_map(|alternative| alternative.schemes);
        let key = |(index, _): &(usize, _)| match surface.schemes.get(*index)?.kind {
            SchemeKind::ApiKey(ApiKeyPlace::Query, name) => Some(Parameter::query(name)),
            SchemeKind::ApiKey(ApiKeyPlace::Cookie, name) => Some(Parameter::cookie(name)),
            _ => None,
        };
        schemes.filter_map(key).collect()
    }
}

/// The response to a request without valid credentials.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Need {
    /// It is rejected.
    Required,
    /// It is rejected if it has credentials, and otherwise anonymous.
    Optional,
    /// It is anonymous.
    None,
}

/// The credentials that an operation evaluates. Without `security`, they are those of all other
/// operations, because many contracts describe optional authentication only in prose. A public
/// operation has a single empty alternative, and evaluates none.
pub(crate) fn access(surface: &Surface, operation: &Operation) -> Access {
    let own: Vec<Alternative> =
        operation.security.iter().copied().filter(|schemes| !schemes.is_empty()).collect();
    if operation.security.is_empty() {
        // an operation requires no scopes of the alternatives of others
        let others = all_alternatives(surface).into_iter().map(|schemes| ScopedAlternative {
            schemes,
            scopes: &[],
            is_automatic: false,
        });
        return Access { alternatives: others.collect(), need: Need::None };
    }
    let is_optional = own.len() < operation.security.len();
    let need = match operation.response_for(Fault::Unauthenticated) {
        _ if !is_optional => Need::Required,
        Some(_) => Need::Optional,
        // the contract has no response for invalid credentials
        None => Need::None,
    };
    let own = own.into_iter().map(|schemes| {
        let mut kinds = schemes.iter().filter_map(|(index, _)| surface.schemes.get(*index));
        let is_automatic = kinds.all(|scheme| is_automatic(scheme.kind));
        ScopedAlternative { schemes, scopes: all_scopes(schemes), is_automatic }
    });
    Access { alternatives: own.collect(), need }
}

/// The scopes of all schemes, each once, in the order of the contract.
fn all_scopes(schemes: Alternative) -> &'static [&'static str] {
    // Authenticators receive a static list. Each distinct one is allocated once, however many
    // services are created.
    static LISTS: Mutex<BTreeSet<&'static [&'static str]>> = Mutex::new(BTreeSet::new());
    if let [(_, scopes)] = schemes {
        return scopes;
    }
    let mut seen = BTreeSet::new();
    let scopes = schemes.iter().flat_map(|(_, scopes)| *scopes).copied();
    let scopes: Vec<&'static str> = scopes.filter(|scope| seen.insert(*scope)).collect();
    let mut lists = LISTS.lock().unwrap_or_else(PoisonError::into_inner);
    let list = lists.get(scopes.as_slice()).copied().unwrap_or_else(|| scopes.leak());
    lists.insert(list);
    list
}

/// The alternatives of all operations, without those that differ only in their scopes.
fn all_alternatives(surface: &Surface) -> Vec<Alternative> {
    let mut all: Vec<Alternative> = Vec::new();
    for schemes in surface.operations.iter().flat_map(|operation| operation.security) {
        let is_known =
            all.iter().any(|known| known.iter().map(index).eq(schemes.iter().map(index)));
        if !schemes.is_empty() && !is_known {
            all.push(schemes);
        }
    }
    all
}

fn index((index, _): &(usize, &'static [&'static str])) -> usize {
    *index
}

/// The two readings of an API key in a cookie. No standard says whether clients percent-encode it.
#[derive(Clone, Copy)]
enum Cookies {
    Decoded,
    AsSent,
}

/// The credentials for each alternative that the request has all credentials for.
pub(crate) fn presented_credentials<'a>(
    surface: &Surface,
    plan: &Plan,
    parts: &'a http::request::Parts,
) -> Vec<PresentedCredentials<'a>> {
    let mut presented = Vec::new();
    for &ScopedAlternative { schemes, scopes, is_automatic } in &plan.access.alternatives {
        let schemes = schemes.iter().map(|(index, _)| surface.schemes.get(*index));
        let tokens = |cookies| -> Option<Vec<_>> {
            schemes
                .clone()
                .map(|scheme| Some((scheme?.name, token(scheme?, parts, cookies)?)))
                .collect()
        };
        let is_cookie =
            |scheme: &Scheme| matches!(scheme.kind, SchemeKind::ApiKey(ApiKeyPlace::Cookie, _));
        let decoded = tokens(Cookies::Decoded);
        let as_sent =
            if schemes.clone().flatten().any(is_cookie) { tokens(Cookies::AsSent) } else { None };
        let as_sent = as_sent.filter(|as_sent| Some(as_sent) != decoded.as_ref());
        let requirement = SecurityRequirement { operation: plan.operation.id, scopes };
        let credentials = |tokens| PresentedCredentials {
            tokens,
            requirement,
            is_automatic,
            headers: &parts.headers,
        };
        presented.extend(decoded.into_iter().chain(as_sent).map(credentials));
    }
    presented
}

fn token(scheme: &Scheme, parts: &http::request::Parts, cookies: Cookies) -> Option<Token> {
    match scheme.kind {
        SchemeKind::Bearer => authorization(&parts.headers, "Bearer"),
        SchemeKind::Basic => authorization(&parts.headers, "Basic"),
        SchemeKind::Http(name) => authorization(&parts.headers, name),
        SchemeKind::ApiKey(ApiKeyPlace::Header, name) => only(&parts.headers, name).map(Token::new),
        SchemeKind::ApiKey(ApiKeyPlace::Cookie, name) => {
            let value = cookie(&parts.headers, name)?;
            match cookies {
                Cookies::Decoded => decode(&value, Plus::Itself).map(Token::new),
                Cookies::AsSent => Some(Token::new(value)),
            }
        }
        SchemeKind::ApiKey(ApiKeyPlace::Query, name) => {
            crate::message::query_value(parts.uri.query()?, name).map(Token::new)
        }
        SchemeKind::MutualTls => parts.extensions.get::<Token>().cloned(),
    }
}

/// The value of a header field that occurs once.
fn only<'h>(headers: &'h HeaderMap, name: &str) -> Option<&'h str> {
    let mut values = headers.get_all(name).iter();
    let value = values.next().filter(|_| values.next().is_none())?;
    value.to_str().ok()
}

fn authorization(headers: &HeaderMap, scheme: &str) -> Option<Token> {
    let (own, token) = only(headers, AUTHORIZATION.as_str())?.split_once(' ')?;
    let token = token.trim_start_matches(' ');
    (own.eq_ignore_ascii_case(scheme) && !token.is_empty()).then(|| Token::new(token))
}
