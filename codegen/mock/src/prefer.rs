//! The header `Prefer` (RFC 7240), with which a caller selects a response. The syntax is that of
//! Prism.

use counterpart_diagnostic::nearest_name;
use http::{HeaderMap, Uri};
use itertools::Itertools;

const NAMES: [&str; 5] = ["code", "example", "problem", "dynamic", "seed"];

#[derive(Debug, Default)]
pub(crate) struct Preferences {
    pub(crate) status: Option<u16>,
    pub(crate) example: Option<String>,
    pub(crate) problem: Option<String>,
    /// True if values are generated even where the document has examples.
    pub(crate) is_dynamic: bool,
    pub(crate) seed: Option<String>,
    /// Notes about unknown preferences that resemble known ones.
    pub(crate) typos: Vec<String>,
}

impl Preferences {
    /// Reads the header, and query parameters such as `__code`. Unknown preferences are ignored,
    /// since they may be meant for the API itself.
    pub(crate) fn of(headers: &HeaderMap, uri: &Uri) -> Result<Self, String> {
        let mut preferences = Self::default();
        for (name, value) in form_urlencoded::parse(uri.query().unwrap_or_default().as_bytes()) {
            if let Some(name) = name.strip_prefix("__") {
                preferences.set(name, value.into_owned())?;
            }
        }
        for line in headers.get_all("prefer") {
            for (name, value) in pairs(&String::from_utf8_lossy(line.as_bytes())) {
                preferences.set(&name.to_ascii_lowercase(), value)?;
            }
        }
        Ok(preferences)
    }

    fn set(&mut self, name: &str, value: String) -> Result<(), String> {
        match name {
            "code" => {
                let status = value.parse().ok().filter(|status| (200..600).contains(status));
                self.status =
                    Some(status.ok_or("the `code` preference must be a status from 200 to 599")?);
            }
            "dynamic" => {
                self.is_dynamic =
                    value.parse().map_err(|_| "the `dynamic` preference must be true or false")?;
            }
            "example" => self.example = Some(value),
            "problem" => self.problem = Some(value),
            "seed" => self.seed = Some(value),
            unknown => {
                let known =
                    if unknown == "status" { Some("code") } else { nearest_name(unknown, NAMES) };
                let note = |known| {
                    format!("ignoring unknown preference `{unknown}`; did you mean `{known}`?")
                };
                self.typos.extend(known.map(note));
            }
        }
        Ok(())
    }
}

/// A query without preferences, which a parameter with free-form properties would otherwise
/// receive.
pub(crate) fn without_preferences(query: &str) -> String {
    let is_preference = |pair: &str| {
        let name = pair.split('=').next().and_then(|name| name.strip_prefix("__"));
        name.is_some_and(|name| NAMES.contains(&name))
    };
    query.split('&').filter(|pair| !is_preference(pair)).join("&")
}

/// A value as it is written in the header.
pub(crate) fn quoted(value: &str) -> String {
    if !value.contains([',', ';', '"']) {
        return value.to_owned();
    }
    format!("\"{}\"", value.replace('\\', "\\\\").replace('"', "\\\""))
}

/// Splits `code=404, example="a, b"`. Semicolons separate pairs too.
fn pairs(line: &str) -> Vec<(String, String)> {
    let mut pieces = Vec::new();
    let mut piece = String::new();
    let mut is_quoted = false;
    let mut characters = line.chars();
    while let Some(character) = characters.next() {
        match character {
            '"' => is_quoted = !is_quoted,
            '\\' if is_quoted => piece.extend(characters.next()),
            ',' | ';' if !is_quoted => pieces.push(std::mem::take(&mut piece)),
            other => piece.push(other),
        }
    }
    pieces.push(piece);
    let pairs = pieces.iter().map(|piece| piece.split_once('=').unwrap_or((piece, "")));
    pairs.map(|(name, value)| (name.trim().to_owned(), value.trim().to_owned())).collect()
}
