//! The server behind the generated client of a test.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};

use counterpart::client::ReqwestTransport;

use crate::HttpMessage;
use crate::message::{read, write};
use crate::tcp::{listen, transport};

/// A server that records requests and sends responses that the test has chosen.
#[derive(Debug, Clone)]
pub struct Origin {
    address: SocketAddr,
    requests: Arc<Mutex<Vec<HttpMessage>>>,
}

impl Origin {
    /// Computes the response to each request.
    pub fn new(respond: impl Fn(&HttpMessage) -> HttpMessage + Send + Sync + 'static) -> Self {
        let requests = Arc::<Mutex<Vec<HttpMessage>>>::default();
        let recorded = requests.clone();
        let respond = Arc::new(respond);
        let address = listen(|listener| async move {
            while let Ok((mut stream, _)) = listener.accept().await {
                let recorded = recorded.clone();
                let respond = respond.clone();
                tokio::spawn(async move {
                    let Ok(request) = read(&mut stream).await else { return };
                    let response = respond(&request);
                    recorded.lock().unwrap_or_else(PoisonError::into_inner).push(request);
                    let _ = write(&mut stream, &response).await;
                });
            }
        });
        Self { address, requests }
    }

    /// Sends the same response to every request.
    #[must_use]
    pub fn always(response: HttpMessage) -> Self {
        Self::new(move |_| response.clone())
    }

    #[must_use]
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// All requests so far.
    #[must_use]
    pub fn requests(&self) -> Vec<HttpMessage> {
        self.requests.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// A client transport to this server.
    #[must_use]
    pub fn transport(&self) -> ReqwestTransport {
        transport(self.address)
    }
}
