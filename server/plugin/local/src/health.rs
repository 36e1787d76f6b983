//! Whether an application works.

use std::io;
use std::net::Ipv4Addr;
use std::time::Duration;

use counterpart_plugin_sdk::types::Health;
use serde::{Deserialize, Serialize};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::timeout;

use crate::site::Site;

/// Time that the application has to respond.
const RESPONSE: Duration = Duration::from_secs(10);

/// The setting `health`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Probe {
    /// It is enough that the process runs.
    Process,
    /// The port accepts connections.
    Port,
    /// `GET` of this path has a status below 400.
    Http(String),
}

impl Probe {
    pub(crate) fn new(setting: &str) -> Self {
        match setting {
            "process" => Self::Process,
            "port" => Self::Port,
            path => Self::Http(path.to_owned()),
        }
    }

    /// Returns the reason if the application does not work.
    pub(crate) async fn check(&self, port: u16) -> Result<(), String> {
        match timeout(RESPONSE, self.request(port)).await {
            Ok(Ok(checked)) => checked,
            Ok(Err(error)) => Err(format!(
                "the application does not accept requests on 127.0.0.1:{port}: {error}"
            )),
            Err(_) => Err("the application does not respond in time".to_owned()),
        }
    }

    async fn request(&self, port: u16) -> io::Result<Result<(), String>> {
        if *self == Self::Process {
            return Ok(Ok(()));
        }
        let mut connection = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).await?;
        let Self::Http(path) = self else { return Ok(Ok(())) };
        let request =
            format!("GET {path} HTTP/1.1\r\nHost: 127.0.0.1:{port}\r\nConnection: close\r\n\r\n");
        connection.write_all(request.as_bytes()).await?;
        let mut line = [0; "HTTP/1.1 200".len()];
        connection.read_exact(&mut line).await?;
        // Servers log an error if the connection is closed before they have sent the rest.
        let _ = timeout(
            Duration::from_secs(1),
            tokio::io::copy(&mut connection, &mut tokio::io::sink()),
        )
        .await;
        let line = String::from_utf8_lossy(&line);
        let status =
            line.strip_prefix("HTTP/").and_then(|rest| rest.split(' ').nth(1)?.parse::<u16>().ok());
        Ok(match status {
            Some(200..400) => Ok(()),
            Some(status) => Err(format!("`GET {path}` has the status {status}")),
            None => Err(format!("the response to `GET {path}` is not HTTP")),
        })
    }
}

impl Site {
    /// The application's health, with an explanation.
    pub(crate) async fn health(&self) -> io::Result<(Health, String)> {
        let Some(process) = self.running()? else {
            return Ok((Health::Unavailable, "the application is not running".to_owned()));
        };
        let command = self.started_with()?.and_then(|settings| settings.command);
        let missing =
            if command.is_some() { !self.data().is_dir() } else { !self.database().is_file() };
        let probe = command.map_or_else(|| Probe::new("/health"), |command| command.probe);
        Ok(match probe.check(process.port).await {
            _ if missing => {
                (Health::Unhealthy, "the data of the application is missing".to_owned())
            }
            Ok(()) if probe == Probe::Process => {
                (Health::Healthy, "its process is running".to_owned())
            }
            Ok(()) => (Health::Healthy, format!("it responds on port {}", process.port)),
            Err(reason) => (Health::Unhealthy, reason),
        })
    }
}
