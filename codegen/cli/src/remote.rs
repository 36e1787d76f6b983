//! Documents at a URL that the user has typed as an argument.
//!
//! The paths of the server take the place of the file system, so a reference such as `/etc/hosts`
//! is a request to that server. No other origin is contacted.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::io;
use std::path::{Component, Path, PathBuf};
use std::sync::mpsc;
use std::time::{Duration, Instant};

use counterpart_build::LoadedDocument;
use counterpart_conform::http::{Client, Request, Response};
use counterpart_diagnostic::FileText;
use counterpart_document::load::{Disk, Files, MAX_BYTES, Workspace, with_base};
use counterpart_model::Server;
use itertools::Itertools;
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use url::{Position, Url};

use crate::temporary::write_with_folders;

/// The time for a document and all files that it refers to.
const TIME: Duration = Duration::from_secs(30);

const MAX_REDIRECTS: usize = 5;

const ACCEPT: &str = "application/json, application/yaml, */*;q=0.5";

/// The characters of a URL's path that would end a string of YAML.
const YAML_SIGNS: &AsciiSet = &CONTROLS.add(b',').add(b'[').add(b']').add(b'\'');

/// Header fields that are only sent to the origin of one server.
pub(crate) struct Credentials<'a> {
    pub(crate) server: &'a str,
    pub(crate) headers: &'a [(String, String)],
}

/// A document and the files that it refers to, in memory.
pub(crate) struct Download {
    /// The URL after redirects. Messages omit its query, which may contain a key.
    url: Url,
    /// The path of the document on the server.
    root: PathBuf,
    /// The files by their paths on the server.
    bodies: BTreeMap<PathBuf, Vec<u8>>,
    /// Why a file that the server may have could not be loaded.
    failure: Option<String>,
}

impl Download {
    /// Overlays can add references. The problems of the document are reported when it is read.
    pub(crate) fn new(
        url: &Url,
        overlays: &[PathBuf],
        credentials: Option<&Credentials<'_>>,
    ) -> Result<Self, String> {
        let is_own = |own: &&Credentials<'_>| {
            Url::parse(own.server).is_ok_and(|server| server.origin() == url.origin())
        };
        let headers = credentials.filter(is_own).map(|own| own.headers.to_vec());
        let origin = Origin::new(url, headers.unwrap_or_default())?;
        let Page { url, body } = origin.document(url).map_err(|error| error.to_string())?;

        let root = root_path(&url);
        let bodies = RefCell::new(BTreeMap::from([(root.clone(), body)]));
        let failure = RefCell::new(None::<String>);
        let fetch = |path: &Path| -> io::Result<Vec<u8>> {
            if let Some(body) = bodies.borrow().get(path) {
                return Ok(body.clone());
            }
            let body = origin.referenced(&with_path(&url, path)).inspect_err(|error| {
                // A reader of the download would call every file that it lacks missing.
                if error.kind() != io::ErrorKind::NotFound {
                    failure.borrow_mut().get_or_insert_with(|| error.to_string());
                }
            });
            let body = body.map_err(io::Error::other)?;
            bodies.borrow_mut().insert(path.to_owned(), body.clone());
            Ok(body)
        };
        let (mut sources, mut diagnostics) = Default::default();
        let files = with_overlays(overlays, &fetch);
        Workspace::load_unconverted(&root, overlays, &files, &mut sources, &mut diagnostics);
        drop(files);

        Ok(Self { url, root, bodies: bodies.take(), failure: failure.take() })
    }

    pub(crate) fn failure(&self) -> Option<&str> {
        self.failure.as_deref()
    }

    /// Writes the files to their paths below a directory, and returns the document's path.
    ///
    /// Fails if a file is missing for any reason other than that it doesn't exist.
    pub(crate) fn save(&self, folder: &Path) -> Result<PathBuf, String> {
        if let Some(reason) = &self.failure {
            return Err(reason.clone());
        }
        for (path, body) in self.bodies.iter().filter(|(path, _)| **path != self.root) {
            write_with_folders(&below(folder, path), body)
                .map_err(|error| format!("failed to save `{}`: {error}", path.display()))?;
        }

        let mut file = below(folder, &self.root);
        // A server can have both `/api` and `/api/pet.yaml`, but a disk cannot.
        if file.is_dir() {
            file.as_mut_os_string().push("-document");
        }
        let body = self.bodies.get(&self.root).expect("the document is downloaded first");
        write_with_folders(&file, body)
            .map_err(|error| format!("failed to save the document: {error}"))?;
        Ok(file)
    }

    /// Reads the files for a tool, which does without the parts whose files are missing.
    pub(crate) fn load(&self, overlays: &[PathBuf]) -> Result<LoadedDocument, String> {
        let downloaded = |path: &Path| -> io::Result<Vec<u8>> {
            self.bodies.get(path).cloned().ok_or_else(|| io::ErrorKind::NotFound.into())
        };
        let files = with_overlays(overlays, &downloaded);
        let mut loaded = LoadedDocument::read_openapi(&self.root, overlays, &files)?;
        loaded.contract.servers.iter_mut().for_each(|server| resolve(server, &self.url));
        Ok(loaded)
    }
}

/// Adds the overlays on the disk to the files of a server.
///
/// The loader reads the document, then each overlay once, and then the targets of references. So a
/// reference cannot reach the disk even if it has the path of an overlay.
fn with_overlays<'a>(overlays: &'a [PathBuf], server: &'a dyn Files) -> impl Files + 'a {
    let unread = RefCell::new(overlays.iter().peekable());
    move |path: &Path| match unread.borrow_mut().next_if(|overlay| overlay.as_path() == path) {
        Some(_) => Disk.read(path, MAX_BYTES),
        None => server.read(path, MAX_BYTES),
    }
}

/// A [`Client`] can only be created after this call.
pub(crate) fn install_tls_provider() {
    #[expect(
        deprecated,
        reason = "ring has no post-quantum key exchange, which downloads and tests can do without"
    )]
    let provider = rustls::crypto::ring::default_provider();
    // Fails only if there is a provider already.
    let _ = provider.install_default();
}

pub(crate) fn is_url(argument: &Path) -> bool {
    let is_http =
        |scheme: &str| ["http", "https"].iter().any(|known| scheme.eq_ignore_ascii_case(known));
    argument.to_string_lossy().split_once("://").is_some_and(|(scheme, _)| is_http(scheme))
}

pub(crate) fn url_of(argument: &Path) -> Result<Option<Url>, String> {
    let text = argument.to_str().filter(|_| is_url(argument));
    let url = text
        .map(Url::parse)
        .transpose()
        .map_err(|error| format!("invalid document URL: {error}"))?;
    if url.as_ref().is_some_and(|url| !url.username().is_empty() || url.password().is_some()) {
        return Err(
            "the document URL must not contain a password; download the file and pass its path"
                .to_owned(),
        );
    }
    Ok(url)
}

/// The server of a document.
struct Origin {
    client: Client,
    deadline: Instant,
}

struct Page {
    /// The URL after redirects.
    url: Url,
    body: Vec<u8>,
}

impl Origin {
    fn new(url: &Url, headers: Vec<(String, String)>) -> Result<Self, String> {
        install_tls_provider();
        let client = Client::new(&url.origin().ascii_serialization(), headers, TIME)?;
        Ok(Self { client, deadline: Instant::now() + TIME })
    }

    /// The error's kind is `NotFound` for a 404.
    fn document(&self, url: &Url) -> io::Result<Page> {
        let failure = |kind, reason: String| {
            io::Error::new(kind, format!("failed to download `{}`: {reason}", shown(url)))
        };
        let (url, response) =
            self.get(url.clone()).map_err(|reason| failure(io::ErrorKind::Other, reason))?;
        let kind =
            if response.status == 404 { io::ErrorKind::NotFound } else { io::ErrorKind::Other };
        let body = body_of(response).map_err(|reason| failure(kind, reason))?;
        Ok(Page { url, body })
    }

    /// A file that a document refers to. After a redirect, its own references start at the new URL
    /// (RFC 3986, 5.1.3), although it is saved under the old path.
    fn referenced(&self, asked: &Url) -> io::Result<Vec<u8>> {
        let Page { url, body } = self.document(asked)?;
        let folder = |url: &Url| url.join(".").map(|folder| folder.path().to_owned()).ok();
        let moved = folder(&url).filter(|new| Some(new) != folder(asked).as_ref());
        let FileText { text, is_valid } = FileText::decode(&body);
        let Some(folder) = moved.filter(|_| is_valid) else { return Ok(body) };

        let folder = utf8_percent_encode(&folder, YAML_SIGNS).to_string();
        Ok(with_base(asked.path(), &text, &folder).into_bytes())
    }

    /// Follows redirects within the origin.
    fn get(&self, mut url: Url) -> Result<(Url, Response), String> {
        for _ in 0..=MAX_REDIRECTS {
            let response = self.send(&url)?;
            let Some(location) =
                response.header("location").filter(|_| (300..400).contains(&response.status))
            else {
                return Ok((url, response));
            };
            let target = url
                .join(location)
                .map_err(|error| format!("it redirects to an invalid URL: {error}"))?;
            if target.origin() != url.origin() {
                let target = shown(&target);
                return Err(format!(
                    "it redirects to another origin, `{target}`; pass that URL if it's the document"
                ));
            }
            url = target;
        }
        Err(format!("it redirects more than {MAX_REDIRECTS} times"))
    }

    /// The client limits the size, but its timeout starts again with each byte of a body. So it
    /// runs on another thread.
    fn send(&self, url: &Url) -> Result<Response, String> {
        let late = || format!("timed out after {} s", TIME.as_secs());
        let left = self.deadline.checked_duration_since(Instant::now()).ok_or_else(late)?;
        let mut request = Request::new("GET", &url[Position::BeforePath..Position::AfterQuery]);
        request.headers.push(("Accept".to_owned(), ACCEPT.to_owned()));
        let client = self.client.clone();
        let (sender, receiver) = mpsc::channel();
        std::thread::spawn(move || drop(sender.send(client.download(&request))));
        receiver.recv_timeout(left).map_err(|_| late())?.map_err(|error| error.to_string())
    }
}

/// The media type decides nothing, since servers label YAML as anything, even as HTML.
fn body_of(response: Response) -> Result<Vec<u8>, String> {
    let FileText { text, is_valid } = FileText::decode(&response.body);
    let is_markup = text.trim_start().starts_with('<');
    match response.status {
        200 if is_markup => {
            Err("it is a web page, such as a login form or viewer; pass the raw JSON or YAML URL"
                .to_owned())
        }
        200 => match response.header("content-encoding") {
            Some(coding) if !is_valid => Err(format!(
                "failed to decode the response (`Content-Encoding: {}`); expected UTF-8 text, \
                 optionally compressed with gzip or deflate",
                coding.escape_debug()
            )),
            _ => Ok(response.body),
        },
        status @ (401 | 403) => Err(format!(
            "the server requires a login (status {status}); download the document and pass its \
             path"
        )),
        status => Err(format!("the server responded with status {status}")),
    }
}

/// Without a last segment, references would start in the folder above.
fn root_path(document: &Url) -> PathBuf {
    let path = document.path();
    format!("{path}{}", if path.ends_with('/') { "index" } else { "" }).into()
}

fn names(path: &Path) -> impl Iterator<Item = Component<'_>> {
    path.components().filter(|component| matches!(component, Component::Normal(_)))
}

/// The place in a folder for a path of the server.
fn below(folder: &Path, path: &Path) -> PathBuf {
    folder.components().chain(names(path)).collect()
}

/// The URL of a file that the document refers to. The query of the document does not apply to it.
fn with_path(document: &Url, path: &Path) -> Url {
    let names = names(path).map(|name| name.as_os_str().to_string_lossy()).join("/");
    let mut url = document.clone();
    url.set_path(&format!("/{names}"));
    url.set_query(None);
    url
}

/// Makes a server such as `v1` or `../api` relative to the document. `api.example/v1` only lacks
/// its scheme.
fn resolve(server: &mut Server, document: &Url) {
    let written = server.default_url();
    let first = written.split('/').next().unwrap_or_default();
    let is_relative = matches!(first, "." | "..")
        || server.base_path().is_some_and(|path| path.split('/').nth(1) == Some(first));
    if let Some(url) = document.join(&written).ok().filter(|_| is_relative) {
        url.path().clone_into(&mut server.url);
    }
}

/// The URL without its query, which may contain an API key.
pub(crate) fn shown(url: &Url) -> String {
    format!("{}://{}", url.scheme(), &url[Position::BeforeHost..Position::AfterPath])
}
