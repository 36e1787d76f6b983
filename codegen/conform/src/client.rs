//! A client that sends exactly what it is told to, and prints each request as a command line.
//!
//! If a request only fails when it is repeated, its `curl` line sends it twice.

use std::error::Error;
use std::io::{BufRead, BufReader, Read, Write as _};
use std::path::PathBuf;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

use counterpart_core::formats::ip_address::is_loopback;
use counterpart_core::media_type::lowercase_essence;
use counterpart_core::redaction::{redact, secret_forms};
use counterpart_model::{Contract, SchemeKind, Server};
use counterpart_values::names::is_secret;
use itertools::Itertools;
use reqwest::blocking;
use reqwest::header::{CONTENT_TYPE, HeaderMap, HeaderName, HeaderValue};
use reqwest::{Method, Url, redirect, retry};
use serde_json::Value;

use crate::content_coding;
use crate::shell::{self, quoted};

/// Maximum size of a response body, in bytes.
pub(crate) const MAX_BODY: u64 = 32 << 20;

/// A longer timeout could overflow the clock.
const MAX_TIMEOUT: Duration = Duration::from_hours(365 * 24);
/// Longer request bodies are written to a file, to which the command line refers.
const MAX_SHOWN_BODY: usize = 2_000;
/// The minimum length of a redacted secret, in bytes.
const MIN_SECRET: usize = 3;

/// A request to a path below the address of the server.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Request {
    /// For example `POST`.
    pub method: String,
    /// With its query, percent-encoded.
    pub path: String,
    /// Header fields besides those that the client adds to all requests.
    pub headers: Vec<(String, String)>,
    /// The request body, if there is one.
    pub body: Option<Vec<u8>>,
}

impl Request {
    /// A request without a body.
    pub fn new(method: &str, path: impl Into<String>) -> Self {
        Self { method: method.to_owned(), path: path.into(), ..Self::default() }
    }

    /// Adds a JSON body, which need not be valid.
    #[must_use]
    pub fn with_json(mut self, text: impl Into<String>) -> Self {
        self.headers.push(("Content-Type".to_owned(), "application/json".to_owned()));
        Self { body: Some(text.into().into_bytes()), ..self }
    }
}

/// A response with its whole body.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Response {
    /// The status code.
    pub status: u16,
    /// Names are in lower case.
    pub headers: Vec<(String, String)>,
    /// The body; empty if there is none.
    pub body: Vec<u8>,
}

impl Response {
    /// The first value of a header field, whose name is in lower case.
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }

    /// The body as JSON.
    pub fn json(&self) -> Option<Value> {
        serde_json::from_slice(&self.body).ok()
    }
}

/// The reason for which there is no response.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SendError {
    /// The server accepts no connection.
    Unreachable(String),
    /// The connection ended without a complete response, or the response took too long.
    Broken(String),
}

impl std::fmt::Display for SendError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let (Self::Unreachable(text) | Self::Broken(text)) = self;
        f.write_str(text)
    }
}

/// An error with its cause, for which the public type has no field.
pub(crate) struct Failure {
    pub(crate) breakdown: Breakdown,
    pub(crate) error: SendError,
}

/// The reason why a request has no response.
#[derive(Debug, Clone)]
pub(crate) enum Breakdown {
    Unsendable,
    Unreachable { base: String },
    Timeout(Duration),
    Closed,
    Incomplete { status: u16 },
    TooLarge { status: u16 },
}

impl Failure {
    fn new(breakdown: Breakdown, message: String) -> Self {
        let error = match breakdown {
            Breakdown::Unreachable { .. } => SendError::Unreachable(message),
            _ => SendError::Broken(message),
        };
        Self { breakdown, error }
    }
}

/// Sends requests to one server. Redirects are not followed, and nothing is repeated.
#[derive(Debug, Clone)]
pub struct Client {
    http: blocking::Client,
    /// Without a slash at its end.
    base: String,
    headers: Vec<(String, String)>,
    timeout: Duration,
    /// Every form of every secret.
    secrets: Vec<String>,
    /// Only the forms that contain a whole secret.
    whole_secrets: Vec<String>,
}

impl Client {
    /// Creates a client for the server at a URL. It adds the header fields, such as credentials, to
    /// each request, and waits for each response up to the timeout.
    pub fn new(
        url: &str,
        headers: Vec<(String, String)>,
        timeout: Duration,
    ) -> Result<Self, String> {
        // The messages omit the URL, which may contain a key or a password.
        if !url.contains(":/") {
            return Err("the URL must start with http:// or https://, as in http://localhost:8080"
                .to_owned());
        }
        let base = Url::parse(url).map_err(|error| {
            format!("invalid server URL (expected one like http://localhost:8080): {error}")
        })?;
        if !matches!(base.scheme(), "http" | "https")
            || base.query().is_some()
            || base.fragment().is_some()
        {
            return Err(
                "the URL must start with http:// or https://, and can't have a query or fragment"
                    .to_owned(),
            );
        }
        if !base.username().is_empty() || base.password().is_some() {
            return Err(
                "the URL must not contain a password; pass credentials in a header instead"
                    .to_owned(),
            );
        }
        for (name, value) in &headers {
            if HeaderName::try_from(name).is_err() || HeaderValue::try_from(value).is_err() {
                return Err(format!("invalid name or value for header `{name}`"));
            }
        }
        let timeout = timeout.min(MAX_TIMEOUT);
        let http = build(&base, timeout)
            .map_err(|error| format!("failed to create the HTTP client: {}", innermost(&error)))?;
        // A server may repeat the token of `Bearer 123` without its scheme.
        let private = headers.iter().filter(|(name, _)| !is_public(name));
        let values =
            private.flat_map(|(_, value)| [Some(value.as_str()), value.rsplit(' ').next()]);
        let cookies = headers
            .iter()
            .filter(|(name, _)| is_cookie(name))
            .flat_map(|(_, value)| value.split(';'));
        let cookies = cookies.filter_map(|cookie| Some(cookie.split_once('=')?.1.trim()));

        let mut client = Self {
            http,
            base: base.as_str().trim_end_matches('/').to_owned(),
            headers: Vec::new(),
            timeout,
            secrets: Vec::new(),
            whole_secrets: Vec::new(),
        };
        for secret in values.flatten().chain(cookies) {
            client.hide(secret);
        }
        Ok(Self { headers, ..client })
    }

    /// The address of the server, without a slash at its end.
    pub fn base(&self) -> &str {
        &self.base
    }

    /// A client for a path below the address.
    pub(crate) fn below(&self, path: &str) -> Self {
        Self { base: format!("{}{path}", self.base), ..self.clone() }
    }

    /// A client whose `Accept-Encoding` only has the codings that it can decode.
    pub(crate) fn accepting_only_decodable(mut self) -> Self {
        for (name, value) in &mut self.headers {
            if name.eq_ignore_ascii_case("accept-encoding") {
                *value = content_coding::only_decodable(value);
            }
        }
        self
    }

    /// The value of a header field that is added to each request.
    pub(crate) fn header(&self, name: &str) -> Option<&str> {
        self.headers
            .iter()
            .find(|(known, _)| known.eq_ignore_ascii_case(name))
            .map(|(_, value)| value.as_str())
    }

    /// The client's header fields for a request. Those of the request replace them, except that
    /// cookies add up.
    fn added<'a>(
        &'a self,
        request: &'a Request,
        without: &'a [String],
    ) -> impl Iterator<Item = &'a (String, String)> {
        self.headers.iter().filter(move |(name, _)| {
            let replaced =
                request.headers.iter().map(|(name, _)| name).filter(|name| !is_cookie(name));
            !without.iter().chain(replaced).any(|other| other.eq_ignore_ascii_case(name))
        })
    }

    /// Hides a text in everything that [`curl`](Self::curl) and [`redact`](Self::redact) return.
    pub fn hide(&mut self, secret: &str) {
        self.secrets.extend(secret_forms(secret, MIN_SECRET));
        self.whole_secrets.extend(secret_forms(secret, usize::MAX));
    }

    /// Replaces secrets in a text.
    pub fn redact(&self, text: &str) -> String {
        redact_forms(text, &self.secrets)
    }

    /// Replaces secrets in text that's hashed into a finding's ID. Parts of secrets stay: one may
    /// match a property name, and the IDs in users' accept files must not change.
    pub(crate) fn redact_for_id(&self, text: &str) -> String {
        redact_forms(text, &self.whole_secrets)
    }

    /// Sends a request and reads the response.
    pub fn send(&self, request: &Request) -> Result<Response, SendError> {
        self.send_without(request, &[]).map_err(|failure| failure.error)
    }

    /// Like [`send`](Self::send), but decompresses a gzip or deflate body. The size limit also
    /// applies to the decompressed body.
    #[doc(hidden)]
    pub fn download(self, request: &Request) -> Result<Response, SendError> {
        self.accepting_only_decodable().send_decoding(request, &[]).map_err(|failure| failure.error)
    }

    /// Like [`send_without`](Self::send_without), but decompresses the body.
    pub(crate) fn send_decoding(
        &self,
        request: &Request,
        without: &[String],
    ) -> Result<Response, Failure> {
        let mut response = self.send_without(request, without)?;
        content_coding::decode(&mut response);
        within_limit(response)
    }

    /// Sends a request without some of the client's header fields.
    fn send_without(&self, request: &Request, without: &[String]) -> Result<Response, Failure> {
        let method = Method::from_bytes(request.method.as_bytes()).map_err(|error| {
            Failure::new(Breakdown::Unsendable, format!("failed to send the request: {error}"))
        })?;
        let mut builder = self.http.request(method, format!("{}{}", self.base, request.path));
        let (cookies, others): (Vec<_>, Vec<_>) = self
            .added(request, without)
            .chain(&request.headers)
            .partition(|(name, _)| is_cookie(name));
        for (name, value) in others {
            builder = builder.header(name, value);
        }
        if !cookies.is_empty() {
            let cookies = cookies.iter().map(|(_, value)| value.as_str()).join("; ");
            builder = builder.header("Cookie", cookies);
        }
        builder = request.body.iter().fold(builder, |builder, body| builder.body(body.clone()));
        let response = builder.send().map_err(|error| self.describe(&error))?;
        let headers = header_pairs(response.headers());
        let status = response.status().as_u16();
        let body = self.read_body(response);
        let body = body.map_err(|error| {
            let message = format!("the {status} response is incomplete: {error}");
            Failure::new(Breakdown::Incomplete { status }, message)
        })?;
        within_limit(Response { status, headers, body })
    }

    /// A stream need not end. Events are not checked, so none are read, and lines only until the
    /// timeout.
    fn read_body(&self, response: blocking::Response) -> std::io::Result<Vec<u8>> {
        let media_type = response
            .headers()
            .get(CONTENT_TYPE)
            .and_then(|value| value.to_str().ok())
            .unwrap_or_default();
        let essence = lowercase_essence(media_type);
        let mut body = Vec::new();
        if essence == "text/event-stream" {
            return Ok(body);
        }
        if !["jsonl", "ndjson", "jsonlines", "json-seq"]
            .iter()
            .any(|suffix| essence.ends_with(suffix))
        {
            return response.take(MAX_BODY + 1).read_to_end(&mut body).map(|_| body);
        }
        let since = Instant::now();
        let mut lines = BufReader::new(response.take(MAX_BODY + 1));
        // Half of the limit leaves room for the last line.
        while since.elapsed() < self.timeout && (body.len() as u64) < MAX_BODY / 2 {
            let mut line = Vec::new();
            match lines.read_until(b'\n', &mut line) {
                Ok(0) => break,
                Ok(_) => body.append(&mut line),
                Err(error) if since.elapsed() < self.timeout => return Err(error),
                Err(_) => break,
            }
        }
        Ok(body)
    }

    fn describe(&self, error: &reqwest::Error) -> Failure {
        if error.is_connect() {
            let message = format!("failed to connect to {}: {}", self.base, innermost(error));
            Failure::new(Breakdown::Unreachable { base: self.base.clone() }, message)
        } else if error.is_timeout() {
            let message =
                format!("timed out after {} s waiting for a response", self.timeout.as_secs_f32());
            Failure::new(Breakdown::Timeout(self.timeout), message)
        } else {
            let message = format!("the connection closed without a response: {}", innermost(error));
            Failure::new(Breakdown::Closed, message)
        }
    }

    /// A command line that sends the same request again. Credentials are variables of the shell,
    /// such as `$AUTHORIZATION`.
    pub fn curl(&self, request: &Request) -> String {
        self.curl_without(request, &[])
    }

    /// The command line for [`send_without`](Self::send_without).
    pub(crate) fn curl_without(&self, request: &Request, without: &[String]) -> String {
        let mut line = "curl -i".to_owned();
        match (request.method.as_str(), &request.body) {
            ("GET", None) | ("POST", Some(_)) => {}
            ("HEAD", None) => line += " --head",
            (method, _) if shell::is_plain(method) => line += &format!(" -X {method}"),
            (method, _) => line += &format!(" -X {}", quoted(method)),
        }
        if self.header("accept-encoding").is_some_and(|codings| codings != "identity") {
            line += " --compressed";
        }
        // The request was sent to the parsed URL, in which spaces and the like are percent-encoded.
        let url = self.redact(&format!("{}{}", self.base, request.path));
        let url = Url::parse(&url).map_or(url, String::from);
        if url.contains(['[', ']', '{', '}']) {
            line += " --globoff";
        }
        line += &format!(" {}", quoted(&url));
        self.curl_fields(request, without).iter().for_each(|field| line += &format!(" -H {field}"));
        let Some(body) = request.body.as_deref().map(|body| self.redact_bytes(body)) else {
            return line;
        };
        let file = if body.len() > MAX_SHOWN_BODY { write_body(&body) } else { None };
        match (file, std::str::from_utf8(&body)) {
            (Some(path), _) => format!("{line} --data-binary @{}", quoted(&path.to_string_lossy())),
            (None, Ok(text)) if shell::is_printable(text) => {
                format!("{line} --data-raw {}", quoted(text))
            }
            (None, _) => format!("{} | {line} --data-binary @-", shell::printf(&body)),
        }
    }

    /// The arguments of `-H`, as words for the shell.
    fn curl_fields(&self, request: &Request, without: &[String]) -> Vec<String> {
        let (public, private): (Vec<_>, Vec<_>) =
            self.added(request, without).partition(|(name, _)| is_public(name));
        let (cookies, others): (Vec<_>, Vec<_>) =
            request.headers.iter().partition(|(name, _)| is_cookie(name));
        let mut cookies: Vec<&str> = cookies.into_iter().map(|(_, value)| value.as_str()).collect();
        let mut words = Vec::new();
        for (name, _) in &private {
            let variable = shell::variable(name);
            let mut word = if shell::is_plain(name) {
                format!("\"{name}: ${variable}\"")
            } else {
                format!("{}\"${variable}\"", quoted(&format!("{name}: ")))
            };
            if is_cookie(name) && !cookies.is_empty() {
                word += &quoted(
                    &self.redact(&format!("; {}", std::mem::take(&mut cookies).join("; "))),
                );
            }
            words.push(word);
        }
        let cookie = (!cookies.is_empty()).then(|| ("Cookie".to_owned(), cookies.join("; ")));
        let shown: Vec<&(String, String)> =
            others.into_iter().chain(&cookie).chain(public).collect();
        for (name, value) in &shown {
            // With a colon, curl would omit an empty field.
            let field = if value.is_empty() {
                format!("{name};")
            } else {
                format!("{name}: {}", self.redact(value))
            };
            words.push(quoted(&field));
        }
        if request.body.is_some()
            && !shown.iter().any(|(name, _)| name.eq_ignore_ascii_case("content-type"))
        {
            // This keeps curl from adding the media type of a form.
            words.push(quoted("Content-Type:"));
        }
        words
    }

    fn redact_bytes(&self, body: &[u8]) -> Vec<u8> {
        body.utf8_chunks()
            .flat_map(|chunk| [self.redact(chunk.valid()).as_bytes(), chunk.invalid()].concat())
            .collect()
    }
}

fn within_limit(response: Response) -> Result<Response, Failure> {
    if response.body.len() as u64 <= MAX_BODY {
        return Ok(response);
    }
    let status = response.status;
    let message = format!("the {status} response is larger than 32 MiB");
    Err(Failure::new(Breakdown::TooLarge { status }, message))
}

/// Writes a body to a new file in the folder for temporary files.
fn write_body(body: &[u8]) -> Option<PathBuf> {
    static NUMBER: AtomicU32 = AtomicU32::new(1);
    let number = NUMBER.fetch_add(1, Ordering::Relaxed);
    let path = std::env::temp_dir()
        .join(format!("counterpart-request-{}-{number}.json", std::process::id()));
    // An existing file is never overwritten.
    std::fs::File::create_new(&path).ok()?.write_all(body).ok()?;
    Some(path)
}

fn redact_forms(text: &str, forms: &[String]) -> String {
    redact(text, forms.iter().filter(|form| form.len() >= MIN_SECRET), "***")
}

/// Whether a header field is known to hold no secret. Hiding its value would garble the same text
/// elsewhere.
fn is_public(name: &str) -> bool {
    let public = [
        "accept",
        "accept-encoding",
        "accept-language",
        "content-type",
        "host",
        "origin",
        "user-agent",
    ];
    public.iter().any(|known| name.eq_ignore_ascii_case(known))
}

fn is_cookie(name: &str) -> bool {
    name.eq_ignore_ascii_case("cookie")
}

pub(crate) fn header_pairs(headers: &HeaderMap) -> Vec<(String, String)> {
    headers
        .iter()
        .map(|(name, value)| {
            (name.to_string(), String::from_utf8_lossy(value.as_bytes()).into_owned())
        })
        .collect()
}

fn build(base: &Url, timeout: Duration) -> reqwest::Result<blocking::Client> {
    let once = retry::never().max_retries_per_request(0);
    let agent = concat!("counterpart-conform/", env!("CARGO_PKG_VERSION"));
    let builder = blocking::Client::builder()
        .redirect(redirect::Policy::none())
        .retry(once)
        .user_agent(agent);
    let builder =
        if base.host_str().is_some_and(is_loopback) { builder.no_proxy() } else { builder };
    // Only `https` needs certificates. Reading those of the operating system takes time, and many
    // containers have none.
    let builder = if base.scheme() == "https" { builder } else { builder.tls_certs_only([]) };
    // Many servers close the connection after an invalid request, which must not be blamed on the
    // next one.
    builder.pool_max_idle_per_host(0).timeout(timeout).build()
}

/// The cause that the operating system or the HTTP library reports.
fn innermost(mut error: &dyn Error) -> String {
    while let Some(cause) = error.source() {
        error = cause;
    }
    error.to_string()
}

/// A client that also hides the secrets among the user's values.
pub(crate) fn hiding_keys(
    client: &Client,
    contract: &Contract,
    values: &[(String, String)],
) -> Client {
    let is_key = |name: &str| {
        contract
            .schemes
            .iter()
            .any(|scheme| matches!(&scheme.kind, SchemeKind::ApiKey(_, key) if key == name))
    };
    let mut client = client.clone();

    for (_, value) in values.iter().filter(|(name, _)| is_key(name) || is_secret(name)) {
        client.hide(value);
    }
    client
}

/// The paths in `servers` that may be added to a URL: none if it has a path already. A path with a
/// variable that has no default can't be requested.
pub(crate) fn base_paths(url: &str, contract: &Contract) -> Vec<String> {
    let has_path = url.matches('/').count() > 2;
    let mut paths: Vec<String> = contract.servers.iter().filter_map(Server::base_path).collect();
    paths
        .retain(|path| !has_path && !path.contains(['{', '}']) && !path.contains(char::is_control));
    paths.dedup();
    paths
}

#[cfg(test)]
mod tests {
    use super::{Client, Duration};

    #[test]
    fn parts_of_secrets_are_hidden_without_changing_ids() {
        let headers = vec![("X-Session".to_owned(), r#"{"role":"admin"}"#.to_owned())];
        let mut client = Client::new("http://api.test", headers, Duration::ZERO).unwrap();
        client.hide("a/b");

        let text = r#"`/admin` {"role":"admin"} a%2Fb"#;
        assert_eq!(client.redact(text), "`/***` *** ***");
        assert_eq!(client.redact_for_id(text), "`/admin` *** ***");
    }
}
