//! A registry of crates on loopback, with a sparse index, that refuses uploads as crates.io does.

use std::collections::{BTreeMap, VecDeque};
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Arc, Mutex};

use serde_json::{Value, json};

use crate::output;

/// The outcome of an upload.
#[derive(Clone, Copy)]
pub(crate) enum Reply {
    Accept,
    /// 429, with a time ten minutes ahead.
    Limit,
    Refuse(u16),
}

pub(crate) struct Registry {
    pub(crate) url: String,
    state: Arc<Mutex<State>>,
}

struct State {
    folder: PathBuf,
    replies: VecDeque<Reply>,
    /// The responses to `GET`, by path.
    files: BTreeMap<String, Vec<u8>>,
    /// The metadata of the accepted uploads.
    published: Vec<Value>,
}

impl Registry {
    /// Uploads get these replies in order, and are accepted after them.
    pub(crate) fn start(folder: &Path, replies: &[Reply]) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let config = json!({ "dl": format!("{url}/crates"), "api": url }).to_string();
        let state = Arc::new(Mutex::new(State {
            folder: folder.to_owned(),
            replies: replies.iter().copied().collect(),
            files: [("/config.json".to_owned(), config.into_bytes())].into(),
            published: Vec::new(),
        }));

        let shared = Arc::clone(&state);
        std::thread::spawn(move || {
            for connection in listener.incoming() {
                let state = Arc::clone(&shared);
                std::thread::spawn(move || serve(&connection?, &state));
            }
        });
        Self { url, state }
    }

    pub(crate) fn published(&self) -> Vec<Value> {
        self.state.lock().unwrap().published.clone()
    }
}

fn serve(mut connection: &TcpStream, state: &Mutex<State>) -> std::io::Result<()> {
    let mut reader = BufReader::new(connection);
    let lines = reader.by_ref().lines().map_while(Result::ok);
    let head: Vec<String> =
        lines.take_while(|line| !line.is_empty()).map(|line| line.to_lowercase()).collect();
    if head.iter().any(|line| line == "expect: 100-continue") {
        connection.write_all(b"HTTP/1.1 100 Continue\r\n\r\n")?;
    }
    let length = head.iter().find_map(|line| line.strip_prefix("content-length: "));
    let mut body = vec![0; length.map_or(0, |length| length.parse().unwrap())];
    reader.read_exact(&mut body)?;

    let mut state = state.lock().unwrap();
    let (status, body) = match head.first().and_then(|line| line.split(' ').nth(1)) {
        Some("/api/v1/crates/new") => state.upload(&body),
        Some(path) => state.files.get(path).map_or((404, Vec::new()), |file| (200, file.clone())),
        None => return Ok(()),
    };
    let fields = format!("content-length: {}\r\nconnection: close", body.len());
    write!(connection, "HTTP/1.1 {status} \r\n{fields}\r\n\r\n")?;
    connection.write_all(&body)
}

impl State {
    fn upload(&mut self, body: &[u8]) -> (u16, Vec<u8>) {
        let (status, detail) = match self.replies.pop_front().unwrap_or(Reply::Accept) {
            Reply::Accept => {
                self.store(body);
                return (200, b"{}".to_vec());
            }
            Reply::Limit => {
                let mut date = Command::new("date");
                date.args(["--utc", "--date=10 minutes", "+%a, %d %b %Y %T GMT"]);
                let time = output(date.env("LC_ALL", "C"));
                (
                    429,
                    format!("Too many new crates. Please try again after {} or ask.", time.trim()),
                )
            }
            Reply::Refuse(status) => (status, "refused".to_owned()),
        };
        (status, json!({ "errors": [{ "detail": detail }] }).to_string().into_bytes())
    }

    /// The body has the metadata and the archive, each after its length in four bytes.
    fn store(&mut self, body: &[u8]) {
        let (length, rest) = body.split_first_chunk().unwrap();
        let (metadata, rest) = rest.split_at(u32::from_le_bytes(*length) as usize);
        let metadata: Value = serde_json::from_slice(metadata).unwrap();
        let archive = &rest[4..];

        let file = self.folder.join("upload.crate");
        fs::write(&file, archive).unwrap();
        let checksum = output(Command::new("sha256sum").arg(file));
        let mut entry = metadata.clone();
        entry["cksum"] = json!(checksum[..64]);
        for dependency in entry["deps"].as_array_mut().unwrap() {
            dependency["req"] = dependency["version_req"].take();
        }

        let name = metadata["name"].as_str().unwrap();
        let version = metadata["vers"].as_str().unwrap();
        self.files
            .insert(format!("/{}/{}/{name}", &name[..2], &name[2..4]), entry.to_string().into());
        self.files.insert(format!("/crates/{name}/{version}/download"), archive.to_vec());
        self.published.push(metadata);
    }
}
