//! Operations that have a server of their own, such as uploads.
//!
//! A transport knows one server, so the client keeps a copy of itself with another transport for
//! each further one.

use super::settings::Settings;
use super::{Client, Transport};
use std::sync::Arc;

/// A server that the contract specifies for particular operations. The generated `client` module
/// has a constant for each one.
///
/// A client created with `Client::new(url)` uses the first server listed for the operation, as
/// follows:
///
/// | The operation's server | Where the request goes |
/// |---|---|
/// | a relative URL | that URL, resolved against `url` |
/// | an absolute URL, if `url` is the document's first server, `SERVERS[0]` | that URL |
/// | an absolute URL, with any other `url` | `url` |
///
/// All servers receive the same credentials, which is why a client pointed at a staging host or a
/// mock doesn't switch hosts. A client created from a transport sends every operation through that
/// transport.
///
/// To override this, pass the server's constant to `with_server`, as in
/// `client.with_server(SERVER_UPLOADS_GITHUB_COM, transport)`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OperationServer(&'static str);

impl OperationServer {
    #[doc(hidden)]
    pub const fn new(url: &'static str) -> Self {
        Self(url)
    }

    /// Returns the URL from the contract, with variables replaced by their defaults. It may be
    /// relative.
    pub const fn url(self) -> &'static str {
        self.0
    }

    /// The URL for a client of `base`; `None` if the operations have to stay at `base`.
    ///
    /// Other hosts belong to `main`, the first server of the contract. A client of a staging host
    /// or a mock must not send its data and credentials to them.
    fn url_for(self, base: &str, main: &str) -> Option<String> {
        let url = self.0;
        let (scheme, rest) = base.split_once("://")?;
        let is_main = base.trim_end_matches('/') == main.trim_end_matches('/');
        if url.starts_with("//") {
            return is_main.then(|| format!("{scheme}:{url}"));
        }
        if url.split('/').next().is_some_and(|first| first.contains(':')) {
            return is_main.then(|| url.to_owned());
        }
        // As in RFC 3986, a path replaces the whole path of the base, or its last segment. The
        // query can hold an API key.
        let (location, query) = rest.split_at(rest.find(['?', '#']).unwrap_or(rest.len()));
        let parts =
            if url.starts_with('/') { location.split_once('/') } else { location.rsplit_once('/') };
        let kept = parts.map_or(location, |(kept, _)| kept);
        Some(format!("{scheme}://{kept}/{}{query}", url.trim_start_matches('/')))
    }
}

/// The client that sends the operations of one server.
#[derive(Clone)]
pub(super) struct Route {
    server: OperationServer,
    client: Client,
}

impl Client {
    /// Sends the operations of `server` over `transport`, with this client's settings.
    #[must_use]
    pub fn with_server(self, server: OperationServer, transport: impl Transport + 'static) -> Self {
        let transport = Arc::new(transport);
        let client = Self(Arc::new(Settings { transport, ..Settings::clone(&self.0) }));
        self.change(|settings| {
            settings.routes.retain(|route| route.server != server);
            settings.routes.push(Route { server, client });
        })
    }

    /// Creates a transport for each of the `servers` that a client of `base` may use. `main` is the
    /// URL of the contract's first server.
    pub(super) fn with_servers<T: Transport + 'static>(
        self,
        base: &str,
        main: &str,
        servers: &[OperationServer],
        transport: impl Fn(String) -> T,
    ) -> Self {
        servers.iter().fold(self, |client, server| match server.url_for(base, main) {
            Some(url) => client.with_server(*server, transport(url)),
            None => client,
        })
    }

    /// The client for the operations of the server with this URL.
    pub(crate) fn routed_to(&self, url: &str) -> &Self {
        self.0.routes.iter().find(|route| route.server.0 == url).map_or(self, |route| &route.client)
    }
}

impl Settings {
    /// Gives the clients of other servers everything that this one has, except for its transport.
    pub(super) fn update_routes(&mut self) {
        let mut routes = std::mem::take(&mut self.routes);
        for route in &mut routes {
            let transport = Arc::clone(&route.client.0.transport);
            route.client = Client(Arc::new(Self { transport, ..self.clone() }));
        }
        self.routes = routes;
    }
}

#[cfg(test)]
mod tests {
    use super::OperationServer;

    fn url(own: &'static str, base: &str) -> Option<String> {
        OperationServer::new(own).url_for(base, "https://api.example/v1")
    }

    #[test]
    fn only_a_client_of_the_main_server_uses_other_hosts() {
        for own in ["https://files.example/up", "//files.example/up"] {
            assert_eq!(
                url(own, "https://api.example/v1/").as_deref(),
                Some("https://files.example/up")
            );
            for base in [
                "https://staging.example/v1",
                "https://api.example/v1-test",
                "http://api.example/v1",
                "",
            ] {
                assert_eq!(url(own, base), None, "{own} {base}");
            }
            assert_eq!(OperationServer::new(own).url_for("", ""), None);
        }
    }

    #[test]
    fn relative_urls_stay_on_the_host_of_the_base() {
        for (own, base, expected) in [
            ("/v2", "http://localhost:8080/api/v1", "http://localhost:8080/v2"),
            ("/", "http://localhost/v1", "http://localhost/"),
            ("v2", "http://localhost/api/v1", "http://localhost/api/v2"),
            ("v2", "http://localhost/api/v1/", "http://localhost/api/v1/v2"),
            ("@files.example", "http://localhost", "http://localhost/@files.example"),
            ("/a:b", "http://ada:pw@localhost?key=c/d", "http://ada:pw@localhost/a:b?key=c/d"),
        ] {
            assert_eq!(url(own, base).as_deref(), Some(expected));
        }
    }
}
