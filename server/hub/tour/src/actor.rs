//! Sends requests, and prints them with their responses.

use counterpart_process::Failure;
use http::{Method, Request, StatusCode};
use http_body_util::BodyExt;
use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::{Client, Config};
use serde_json::Value;
use std::time::{Duration, Instant};

const PATIENCE: Duration = Duration::from_mins(2);
const PAUSE: Duration = Duration::from_millis(100);

/// A user of the control plane or of the hub.
pub(crate) struct Actor(Client);

impl Actor {
    /// Paths begin with `/clusters/`, whichever workspace the kubeconfig names.
    pub(crate) async fn of_kubeconfig(text: &str) -> Result<Self, Failure> {
        let mut config = Config::from_custom_kubeconfig(
            Kubeconfig::from_yaml(text)?,
            &KubeConfigOptions::default(),
        )
        .await?;
        config.cluster_url =
            config.cluster_url.to_string().trim_end_matches("/clusters/root").parse()?;
        Self::connect(config)
    }

    pub(crate) fn with_token(url: &str, token: &str) -> Result<Self, Failure> {
        let mut config = Config::new(url.parse()?);
        config.auth_info.token = Some(token.into());
        Self::connect(config)
    }

    fn connect(mut config: Config) -> Result<Self, Failure> {
        config.default_retry = false;
        Ok(Self(config.try_into()?))
    }

    /// Repeats the request while its response may be due to kcp, where new kinds, roles and
    /// bindings take a moment.
    pub(crate) async fn post(&self, path: &str, body: Value) -> Result<(), Failure> {
        println!("> POST {path}\n  {body}");
        let began = Instant::now();
        loop {
            let (status, text) = self.send(Method::POST, path, body.to_string()).await?;
            match status.as_u16() {
                // The response repeats the object.
                201 => println!("< {status}"),
                200 => println!("< {status} {text}"),
                202 | 403 | 404 | 503 if began.elapsed() < PATIENCE => {
                    tokio::time::sleep(PAUSE).await;
                    continue;
                }
                _ => return Err(Failure::new(format!("the request failed with {status}: {text}"))),
            }
            return Ok(());
        }
    }

    /// Prints the part of a response at a JSON pointer, as soon as there is one.
    pub(crate) async fn show(&self, path: &str, pointer: &str) -> Result<(), Failure> {
        println!("> GET {path}");
        println!(
            "< {}: {}",
            pointer.trim_start_matches('/').replace('/', "."),
            self.wait_for(path, pointer).await?
        );
        Ok(())
    }

    pub(crate) async fn wait_for(&self, path: &str, pointer: &str) -> Result<Value, Failure> {
        self.wait_until(path, pointer, |_| true).await
    }

    pub(crate) async fn wait_until(
        &self,
        path: &str,
        pointer: &str,
        is_wanted: impl Fn(&Value) -> bool,
    ) -> Result<Value, Failure> {
        let began = Instant::now();
        loop {
            let (_, text) = self.send(Method::GET, path, String::new()).await?;
            let body: Value = serde_json::from_str(&text).unwrap_or_default();
            if let Some(found) = body.pointer(pointer).filter(|found| is_wanted(found)) {
                return Ok(found.clone());
            }
            if began.elapsed() > PATIENCE {
                return Err(Failure::new(format!(
                    "timed out waiting for `{pointer}` in `{path}`: {text}"
                )));
            }
            tokio::time::sleep(PAUSE).await;
        }
    }

    async fn send(
        &self,
        method: Method,
        path: &str,
        body: String,
    ) -> Result<(StatusCode, String), Failure> {
        let request =
            Request::builder().method(method).uri(path).header("content-type", "application/json");
        let response = self.0.send(request.body(body.into_bytes().into())?).await?;
        let status = response.status();
        let bytes = response.into_body().collect().await?.to_bytes();
        Ok((status, String::from_utf8_lossy(&bytes).into_owned()))
    }
}
