//! Sends requests, and prints them with their responses.

use counterpart_process::Failure;
use reqwest::{Client, Method, RequestBuilder};
use serde_json::Value;
use std::time::Duration;

/// A user of the control plane or of the hub.
pub(crate) struct Actor {
    pub(crate) url: String,
    token: String,
    client: Client,
}

impl Actor {
    pub(crate) fn new(url: &str, token: &str) -> Self {
        Self { url: url.to_owned(), token: token.to_owned(), client: Client::new() }
    }

    pub(crate) async fn post(&self, path: &str, body: Value) -> Result<(), Failure> {
        println!("> POST {path}\n  {body}");
        let response = self.request(Method::POST, path).json(&body).send().await?;
        let (status, text) = (response.status(), response.text().await?);
        match status.as_u16() {
            // The response repeats the object.
            201 => println!("< {status}"),
            200 | 202 => println!("< {status} {text}"),
            _ => return Err(Failure::new(format!("the request failed with {status}: {text}"))),
        }
        Ok(())
    }

    /// Prints the part of a response at a JSON pointer, as soon as there is one.
    pub(crate) async fn show(&self, path: &str, pointer: &str) -> Result<(), Failure> {
        println!("> GET {path}");
        println!("< {}: {}", pointer.trim_start_matches('/').replace('/', "."), self.wait_for(path, pointer).await?);
        Ok(())
    }

    pub(crate) async fn wait_for(&self, path: &str, pointer: &str) -> Result<Value, Failure> {
        let mut body = Value::Null;
        for _ in 0..600 {
            body = self.request(Method::GET, path).send().await?.json().await?;
            if let Some(found) = body.pointer_mut(pointer) {
                return Ok(found.take());
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        Err(Failure::new(format!("`{path}` has no `{pointer}` after a minute: {body}")))
    }

    fn request(&self, method: Method, path: &str) -> RequestBuilder {
        let request = self.client.request(method, format!("{}{path}", self.url)).bearer_auth(&self.token);
        request.header("x-kedge-org", "acme").header("x-kedge-workspace", "shop")
    }
}
