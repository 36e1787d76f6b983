//! The provisioner of a pair, as the control plane sees it.

use std::fmt;
use std::sync::{Arc, OnceLock};

use counterpart::client::ReqwestTransport;
use counterpart_clients::console::{Line, Progress, printable};
use http::header::AUTHORIZATION;
use provisioner::client::Client;
use provisioner::types::{ApplicationId, Description, OperationId};
use provisioner::version::V0_2_0;

use super::call::{self, LONGEST_TEXT, Outcome, Polling};
use crate::files::{ResourceType, is_loopback_url};
use crate::resource::{Pair, ResourceKey, Settings};
use crate::secrets::Secrets;

/// Settings that no file contains.
pub struct Options {
    pub polling: Polling,
    pub progress: Progress,
    /// Creates the client of a provisioner from its base URL.
    pub connect: Box<dyn Fn(&str) -> Client>,
}

impl Default for Options {
    fn default() -> Self {
        let connect = |address: &str| Client::new(transport(address), V0_2_0);
        Self {
            polling: Polling::default(),
            progress: Progress::silent(),
            connect: Box::new(connect),
        }
    }
}

impl fmt::Debug for Options {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Options").field("polling", &self.polling).finish_non_exhaustive()
    }
}

/// The client of a provisioner, and the line that shows its progress.
#[derive(Debug)]
pub(crate) struct Provisioner {
    pub(crate) application: ApplicationId,
    pub(crate) pair: Pair,
    pub(crate) client: Client,
    pub(crate) known: ResourceType,
    pub(crate) secrets: Arc<Secrets>,
    polling: Polling,
    progress: Progress,
    line: OnceLock<Line>,
}

impl Provisioner {
    pub(crate) fn new(
        application: ApplicationId,
        (pair, known): (Pair, ResourceType),
        secrets: Arc<Secrets>,
        options: &Options,
    ) -> Self {
        let mut client = (options.connect)(&known.provisioner);
        let polling = options.polling;
        let progress = options.progress.clone();
        if let Some(Ok(token)) = &known.token {
            // The client follows no redirects, so no other server gets the token. This one could
            // repeat it in a text.
            secrets.seal_value(&token.reveal().into());
            if let Some(header) = token.header() {
                client = client.with_header(AUTHORIZATION, header);
            }
        }
        Self { application, pair, client, known, secrets, polling, progress, line: OnceLock::new() }
    }

    pub(crate) fn show(&self, text: &str) {
        self.line().update(text);
    }

    pub(crate) fn finish(&self, text: &str) {
        self.line().finish(text);
    }

    pub(crate) fn warn(&self, key: &ResourceKey, warning: &str) {
        self.progress.print(&format!("warning: `{key}`: {warning}"));
    }

    pub(crate) fn seal(&self, key: &ResourceKey, settings: &Settings) -> Settings {
        self.secrets.seal(&self.known.sensitive, key, settings)
    }

    /// Waits for an operation and shows its progress.
    pub(crate) async fn wait(&self, operation: OperationId) -> Result<Outcome, String> {
        let show = |text: &str| self.show(&printable(&self.secrets.redact(text), 200));
        call::wait(&self.client, operation, self.polling, &show).await
    }

    /// Hides sensitive settings in the texts of a response.
    pub(crate) fn redact(&self, outcome: Result<Outcome, String>) -> Result<Outcome, String> {
        let mut outcome = outcome.map_err(|reason| self.secrets.redact(&reason))?;
        outcome.description = self.secrets.redact(&outcome.description);
        for result in &mut outcome.results {
            let text = self.printable(result.description.as_str());
            result.description = Description::new(text).map_err(|error| error.to_string())?;
        }
        Ok(outcome)
    }

    pub(crate) fn printable(&self, text: &str) -> String {
        printable(&self.secrets.redact(text), LONGEST_TEXT)
    }

    fn line(&self) -> &Line {
        self.line.get_or_init(|| self.progress.line(&self.pair.to_string()))
    }
}

/// Bypasses `HTTP_PROXY` for loopback addresses. A proxy would see the token, and would connect to
/// its own machine.
fn transport(address: &str) -> ReqwestTransport {
    if !is_loopback_url(address) {
        return ReqwestTransport::new(address);
    }

    let agent = concat!("counterpart/", env!("CARGO_PKG_VERSION"));
    let mut builder = reqwest::Client::builder().user_agent(agent).no_proxy();
    if address.starts_with("http://") {
        // Loading the system's certificates is slow, and many containers have none.
        builder = builder.tls_certs_only([]);
    }
    // Only missing certificates can fail this. The default transport reports that on each call.
    ReqwestTransport::with_builder(builder, address)
        .unwrap_or_else(|_| ReqwestTransport::new(address))
}
