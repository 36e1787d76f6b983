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

/// The authenticated caller. An authenticator creates it; authorization checks, audit entries and
/// handlers receive it.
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
#[derive(Clone, Default)]
pub struct Caller(Option<Arc<Inner>>);

impl Caller {
    /// A caller with a kind (`user`, `service_identity`) and an id.
    pub fn new(kind: impl Into<String>, subject: impl Into<String>) -> Self {
        Self(Some(Arc::new(Inner {
            kind: kind.into(),
            subject: subject.into(),
            ..Inner::default()
        })))
    }

    /// A caller that presented no valid credentials.
    pub fn anonymous() -> Self {
        Self::default()
    }

    /// Attaches a value, such as a tenant or a set of roles. There can be one value of each type.
    #[must_use]
    pub fn with<T: Clone + Send + Sync + 'static>(self, value: T) -> Self {
        let mut inner = self.0.map(Arc::unwrap_or_clone).unwrap_or_default();
        inner.more.insert(value);
        Self(Some(Arc::new(inner)))
    }

    /// States the scopes that the credentials grant. If the operation requires another one, the
    /// response is 403.
    ///
    /// ```
    /// # use counterpart::server::Caller;
    /// let caller = Caller::new("user", "ada").with_scopes("orders.read orders.write".split(' '));
    /// assert!(caller.has_scope("orders.read") && !caller.has_scope("orders"));
    /// ```
    ///
    /// With the interface `v2` or a later one, a caller without `with_scopes` has no scopes, and
    /// the log explains its first 403.
    #[must_use]
    pub fn with_scopes(self, scopes: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        let mut inner = self.0.map(Arc::unwrap_or_clone).unwrap_or_default();
        inner
            .scopes
            .get_or_insert_default()
            .extend(scopes.into_iter().map(|scope| scope.as_ref().to_owned()));
        Self(Some(Arc::new(inner)))
    }

    /// Returns true if the authenticator has granted this scope with
    /// [`with_scopes`](Self::with_scopes).
    pub fn has_scope(&self, scope: &str) -> bool {
        self.scopes().is_some_and(|scopes| scopes.contains(scope))
    }

    pub(crate) fn scopes(&self) -> Option<&BTreeSet<String>> {
        self.0.as_ref()?.scopes.as_ref()
    }

    /// Whether the caller presented no valid credentials.
    pub fn is_anonymous(&self) -> bool {
        self.kind().is_empty()
    }

    /// The kind of caller; empty if it is anonymous.
    pub fn kind(&self) -> &str {
        self.0.as_ref().map_or("", |inner| &inner.kind)
    }

    /// The id of the caller; empty if it is anonymous.
    pub fn subject(&self) -> &str {
        self.0.as_ref().map_or("", |inner| &inner.subject)
    }

    /// A value that the authenticator attached with [`with`](Self::with).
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
