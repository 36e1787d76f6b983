//! Functions that have a successor.

use crate::{BootstrapOptions, Error, Hub, Provider};
use axum::Router;
use tokio::net::TcpListener;

impl Provider {
    /// Its successor is `bootstrap_with`.
    #[doc(hidden)]
    pub async fn bootstrap(&self, report: impl FnMut(&str, &str)) -> Result<(), Error> {
        self.bootstrap_with(&BootstrapOptions::default(), report).await
    }

    /// Its successor is `serve_with`.
    #[doc(hidden)]
    pub async fn serve(
        &self,
        listener: TcpListener,
        routes: Router,
        hub_url: Option<&str>,
        shutdown: impl Future<Output = ()> + Send + 'static,
    ) -> Result<(), Error> {
        self.serve_with(listener, routes, hub_url.map(Hub::new), shutdown).await
    }
}
