//! The authenticated caller of a request.

use http::Extensions;
use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;

#[derive(Clone, Default)]
struct Inner {
    kind: String,
    subject: String,
    /// `None` if the authenticator has not stated them.
    scopes: Option<BTreeSet<String>>,
    more: Extensions,
}

/// The authenticated caller. It's created by an authenticator, and passed to authorization checks,
/// audit entries and handlers.
///
/// ```
/// use counterpart::server::Caller;
///
/// #[derive(Clone, PartialEq, Debug)]
/// struct Tenant(&'static str);
///
/// let caller = Caller::new("user", "ada").with(Tenant("acme"));
/// assert_eq!(caller.subject(), "ada");
/// assert_eq!(caller.get::<Tenant>(), Some(&Tenant("acme")));
/// ```
#[doc(alias = "Principal")]
#[derive(Clone, Default)]
pub struct Caller(Option<Arc<Inner>>);

impl Caller {
    /// Creates a caller from a kind, such as `user` or `service_identity`, and an ID.
    pub fn new(kind: impl Into<String>, subject: impl Into<String>) -> Self {
        Self(Some(Arc::new(Inner {
            kind: kind.into(),
            subject: subject.into(),
            ..Inner::default()
        })))
    }

    /// Creates an anonymous caller, for requests without valid credentials.
    pub fn anonymous() -> Self {
        Self::default()
    }

    /// Attaches a value, such as a tenant or a set of roles. Only one value of each type is stored.
    #[must_use]
    pub fn with<T: Clone + Send + Sync + 'static>(self, value: T) -> Self {
        let mut inner = self.0.map_or_default(Arc::unwrap_or_clone);
        inner.more.insert(value);
        Self(Some(Arc::new(inner)))
    }

    /// Adds the scopes granted by the caller's credentials. If a scope that the operation requires
    /// is missing, the server responds with 403.
    ///
    /// ```
    /// # use counterpart::server::Caller;
    /// let caller = Caller::new("user", "ada").with_scopes("orders.read orders.write".split(' '));
    /// assert!(caller.has_scope("orders.read") && !caller.has_scope("orders"));
    /// ```
    ///
    /// A caller has no scopes unless you call `with_scopes`. The first time this causes a 403, the
    /// server logs an explanation.
    #[must_use]
    pub fn with_scopes(self, scopes: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        let mut inner = self.0.map_or_default(Arc::unwrap_or_clone);
        inner
            .scopes
            .get_or_insert_default()
            .extend(scopes.into_iter().map(|scope| scope.as_ref().to_owned()));
        Self(Some(Arc::new(inner)))
    }

    /// Returns `true` if the authenticator granted this scope using
    /// [`with_scopes`](Self::with_scopes).
    pub fn has_scope(&self, scope: &str) -> bool {
        self.scopes().is_some_and(|scopes| scopes.contains(scope))
    }

    pub(crate) fn scopes(&self) -> Option<&BTreeSet<String>> {
        self.0.as_ref()?.scopes.as_ref()
    }

    /// Returns `true` if the caller didn't present valid credentials.
    pub fn is_anonymous(&self) -> bool {
        self.kind().is_empty()
    }

    /// Returns the kind of caller, or an empty string for anonymous callers.
    pub fn kind(&self) -> &str {
        self.0.as_ref().map_or("", |inner| &inner.kind)
    }

    /// Returns the caller's ID, or an empty string for anonymous callers.
    pub fn subject(&self) -> &str {
        self.0.as_ref().map_or("", |inner| &inner.subject)
    }

    /// Returns a value that the authenticator attached using [`with`](Self::with).
    pub fn get<T: Send + Sync + 'static>(&self) -> Option<&T> {
        self.0.as_ref()?.more.get()
    }
}

impl fmt::Debug for Caller {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Caller({self})")
    }
}

impl fmt::Display for Caller {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_anonymous() {
            f.write_str("anonymous")
        } else {
            write!(f, "{}:{}", self.kind(), self.subject())
        }
    }
}
