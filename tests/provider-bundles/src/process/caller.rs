//! A client that uses plain HTTP and none of this repository's code.

use std::time::Duration;

use reqwest::header::HeaderMap;
use serde_json::Value;

use crate::process::known::Known;

/// A complete response.
#[derive(Debug, Clone)]
pub struct Answer {
    pub status: u16,
    pub headers: HeaderMap,
    /// The body.
    pub text: String,
}

impl Answer {
    /// The body as JSON, or null if it is not JSON.
    #[must_use]
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.text).unwrap_or_default()
    }

    /// The code of a problem, or an empty string.
    #[must_use]
    pub fn code(&self) -> String {
        self.json()["code"].as_str().unwrap_or_default().to_owned()
    }

    /// The ID of the object in the body.
    #[must_use]
    pub fn id(&self) -> String {
        self.json()["id"].as_str().unwrap_or_default().to_owned()
    }

    #[must_use]
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name).and_then(|value| value.to_str().ok())
    }

    /// Asserts status and problem code.
    ///
    /// # Panics
    ///
    /// If they differ.
    #[track_caller]
    pub fn check(&self, status: u16, code: &str) {
        assert_eq!((self.status, &*self.code()), (status, code), "{}", self.text);
    }
}

/// A client with the token of one user.
#[derive(Debug, Clone)]
pub struct Caller {
    base: String,
    token: Option<String>,
    known: Known,
    http: reqwest::Client,
}

impl Caller {
    /// A client without a token.
    ///
    /// # Panics
    ///
    /// If the HTTP client cannot be built.
    #[must_use]
    pub fn new(address: &str, known: Known) -> Self {
        // Loading the certificates of the system takes longer than most tests.
        let http = reqwest::Client::builder()
            .tls_certs_only([])
            .timeout(Duration::from_mins(1))
            .no_proxy()
            .build();
        Self {
            base: format!("http://{address}"),
            token: None,
            known,
            http: http.expect("a client"),
        }
    }

    #[must_use]
    pub fn with_token(&self, token: &str) -> Self {
        self.known.token(token);
        Self { token: Some(token.to_owned()), ..self.clone() }
    }

    /// Sends a request. `id` is the request ID unless it is empty, and a null body is not sent.
    ///
    /// Fails if there is no response.
    pub async fn send(
        &self,
        method: &str,
        target: &str,
        id: &str,
        body: &Value,
    ) -> Result<Answer, reqwest::Error> {
        let method = method.parse().unwrap_or_default();
        let mut request = self.http.request(method, format!("{}{target}", self.base));
        if let Some(token) = &self.token {
            request = request.header("Authorization", format!("Bearer {token}"));
        }
        if !id.is_empty() {
            request = request.header("X-Request-Id", id);
        }
        if !body.is_null() {
            self.known.body(body);
            request = request.header("Content-Type", "application/json").body(body.to_string());
        }
        let response = request.send().await?;
        let status = response.status().as_u16();
        let headers = response.headers().clone();
        let answer = Answer { status, headers, text: response.text().await? };
        self.known.cursor(target, &answer.json());
        Ok(answer)
    }

    /// Sends a request with a body unless it is null.
    ///
    /// # Panics
    ///
    /// If there is no response.
    pub async fn ask(&self, method: &str, target: &str, body: Value) -> Answer {
        let answer = self.send(method, target, "", &body).await;
        answer.unwrap_or_else(|error| panic!("no answer to {method} {target}: {error:?}"))
    }

    /// Sends a GET request.
    pub async fn get(&self, target: &str) -> Answer {
        self.ask("GET", target, Value::Null).await
    }

    /// Creates an object, waits until it can be read, and returns its ID.
    ///
    /// # Panics
    ///
    /// If the request fails.
    pub async fn create(&self, path: &str, body: Value) -> String {
        let created = self.ask("POST", path, body).await;
        assert_eq!(created.status, 201, "{}", created.text);
        let id = created.id();
        crate::process::eventually("it can be read", async || {
            self.get(&format!("{path}/{id}")).await.status == 200
        })
        .await;
        id
    }
}
