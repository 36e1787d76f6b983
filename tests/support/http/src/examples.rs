//! The examples of a contract as HTTP messages.

use counterpart_test_support::examples::{Example, examples};

use crate::HttpMessage;

/// All examples of a contract.
#[derive(Debug)]
pub struct Examples(pub Vec<Example>);

impl Examples {
    /// Reads the examples of `contracts/<contract>`.
    #[must_use]
    pub fn read(contract: &str) -> Self {
        Self(examples(contract))
    }

    /// The example `contracts/<contract>/examples/<operation>/<case>.yaml`.
    ///
    /// # Panics
    ///
    /// If there is no such file.
    #[must_use]
    pub fn get(&self, operation: &str, case: &str) -> &Example {
        let found = self.0.iter().find(|own| own.operation == operation && own.case == case);
        found.unwrap_or_else(|| panic!("there is no example {operation}/{case}"))
    }

    /// An example in which the operation succeeds. If the operation has pages, a full page.
    ///
    /// # Panics
    ///
    /// If the operation has no example with a status below 300.
    #[must_use]
    pub fn success(&self, operation: &str) -> &Example {
        let mut all = self.0.iter().filter(|own| own.operation == operation && own.status < 300);
        let page = all.clone().find(|own| own.case == "page");
        page.or_else(|| all.next()).unwrap_or_else(|| panic!("no example of {operation} succeeds"))
    }

    /// Runs two checks on every example: one sends its request to the server, the other has the
    /// client read its response.
    ///
    /// # Panics
    ///
    /// If a check fails. All examples are tried first, and the message lists the ones that fail.
    pub async fn check_both_directions<S, C>(
        &'static self,
        check_server: impl Fn(&'static Example) -> S,
        check_client: impl Fn(&'static Example) -> C,
    ) where
        S: Future<Output = ()> + Send + 'static,
        C: Future<Output = ()> + Send + 'static,
    {
        let mut failed = Vec::new();
        for example in &self.0 {
            let server = tokio::spawn(check_server(example)).await;
            let client = tokio::spawn(check_client(example)).await;
            if server.is_err() || client.is_err() {
                failed.push(format!("{}/{}", example.operation, example.case));
            }
        }
        assert!(
            failed.is_empty(),
            "{} of {} examples fail: {}",
            failed.len(),
            self.0.len(),
            failed.join(", ")
        );
    }
}

/// The request of an example.
#[must_use]
pub fn example_request(example: &Example) -> HttpMessage {
    let Example { method, path, request, .. } = example;
    HttpMessage {
        headers: request.headers.clone(),
        body: request.body.clone(),
        ..HttpMessage::request(method, path)
    }
}

/// The response of an example.
#[must_use]
pub fn example_response(example: &Example) -> HttpMessage {
    let Example { status, response, .. } = example;
    HttpMessage {
        headers: response.headers.clone(),
        body: response.body.clone(),
        ..HttpMessage::response(*status)
    }
}
