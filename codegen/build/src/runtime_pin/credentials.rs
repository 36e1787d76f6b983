//! Credentials in a runtime's URL, as in `https://ci:TOKEN@git.example/counterpart`.
//!
//! Cargo records the URL that the CLI was installed from, so a token can reach a project without
//! its owner ever typing it there. It stays in the manifests, which need it to build, but never
//! appears in a message.

use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};

use super::RuntimeSource;
use super::source::canonical_url;
use super::workspace_pins::{shortened, workspace_pins};
use crate::config::Workspace;

/// Larger files are data, and would take long to search.
const MAX_SEARCHED_BYTES: u64 = 8 << 20;

/// Replaces the user name and password of each HTTP(S) URL in a text with `CREDENTIALS`.
///
/// A user name alone counts, because GitHub accepts a token there. In `ssh://git@host`, it doesn't.
pub fn hide_credentials(text: &str) -> String {
    replace_credentials(text, |_| "CREDENTIALS".to_owned())
}

/// Like [`hide_credentials`], but keeps all byte offsets, so that spans still fit the text.
pub(crate) fn mask_credentials(text: &str) -> String {
    replace_credentials(text, |credentials| "*".repeat(credentials.len()))
}

/// Returns a warning if the workspace around `folder` has credentials in a URL of its runtime.
///
/// The warning doesn't stop with the manifests, but lasts until the lock file and the workflows are
/// clean too.
pub fn credentials_warning(folder: &Path, generator: &RuntimeSource) -> Option<String> {
    let pins = workspace_pins(folder)?;
    let repositories: Vec<_> = pins.iter().filter_map(|pin| repository(&pin.source)).collect();
    if repositories.is_empty() {
        return None;
    }

    let files = searched_files(folder)?;
    let secrets: BTreeSet<_> =
        files.iter().flat_map(|file| secrets_in(file, &repositories)).collect();
    if secrets.is_empty() {
        return None;
    }

    let mut warning = "the runtime's URL contains credentials, which would be committed\n  \
                       help: revoke the token, and remove it from these files:"
        .to_owned();
    for file in files {
        let text = fs::read_to_string(&file).unwrap_or_default();
        if secrets.iter().any(|secret| text.contains(secret)) {
            warning += &format!("\n    {}", shortened(&file).display());
        }
    }

    warning += "\n  help: use a git credential helper instead; for CI and images, see \
                \"Private git dependencies\" in the deployment guide";
    let command = generator.install_command(folder).unwrap_or_default();
    if let Some((before, _, after)) = split_credentials(&command) {
        warning += &format!(
            "\n  help: so that the CLI doesn't write the token again, run `{before}{after}`"
        );
    }
    Some(warning)
}

/// Splits a text around the first HTTP(S) URL's credentials, dropping the `@` that follows them.
pub(super) fn split_credentials(text: &str) -> Option<(&str, &str, &str)> {
    text.match_indices("://").find_map(|(index, separator)| {
        let (before, rest) = text.split_at(index + separator.len());
        // A color code before the URL ends with a letter, so only compare the end.
        let word = before.rsplit([' ', '"']).next()?.to_ascii_lowercase();
        if !word.ends_with("http://") && !word.ends_with("https://") {
            return None;
        }
        let (credentials, after) = rest.split_at(authority(rest).rfind('@')?);
        Some((before, credentials, after.strip_prefix('@')?))
    })
}

/// A git source's host and path, which stay the same if its credentials or its scheme change.
fn repository(source: &RuntimeSource) -> Option<&str> {
    let RuntimeSource::Git { url, .. } = source else { return None };
    let location = split_credentials(url).map(|(.., after)| after).or(url.rsplit("://").next())?;
    location.trim_start_matches("git@").split('?').next().map(canonical_url)
}

/// Returns `//CREDENTIALS@` for each URL of `repositories` in a manifest, lock file or workflow.
/// Other files don't count, since a README may show a placeholder there.
fn secrets_in(file: &Path, repositories: &[&str]) -> Vec<String> {
    let is_workflow = match file.extension().and_then(OsStr::to_str) {
        Some("yml" | "yaml") => true,
        Some("toml" | "lock") => false,
        _ => return Vec::new(),
    };

    let text = fs::read_to_string(file).unwrap_or_default();
    let mut secrets = Vec::new();
    let mut rest = text.as_str();
    while let Some((_, credentials, after)) = split_credentials(rest) {
        let is_variable = is_workflow && credentials.contains('$');
        if !is_variable && repositories.iter().any(|repository| after.starts_with(repository)) {
            secrets.push(format!("//{credentials}@"));
        }
        rest = after;
    }
    secrets
}

/// The workspace's files, including workflows and Cargo's configuration up to the repository root.
fn searched_files(folder: &Path) -> Option<BTreeSet<PathBuf>> {
    let Workspace { root, mut folders } = Workspace::around(folder).ok()?;
    folders.extend(root.ancestors().find(|above| above.join(".git").exists()).map(Path::to_owned));

    let with_hidden =
        |folder| ["", ".cargo", ".github/workflows"].map(|name| Path::join(folder, name));
    let listings =
        folders.iter().map(PathBuf::as_path).flat_map(with_hidden).flat_map(fs::read_dir);
    let files = listings.flatten().flatten().filter(|entry| {
        entry.metadata().is_ok_and(|file| file.is_file() && file.len() <= MAX_SEARCHED_BYTES)
    });
    Some(files.map(|entry| entry.path()).collect())
}

fn replace_credentials(text: &str, replacement: impl Fn(&str) -> String) -> String {
    let mut replaced = String::new();
    let mut rest = text;
    while let Some((before, credentials, after)) = split_credentials(rest) {
        replaced = replaced + before + &replacement(credentials) + "@";
        rest = after;
    }
    replaced + rest
}

/// The start of what follows `://`, up to the path, query or fragment.
fn authority(text: &str) -> &str {
    let url = text.split(['"', '`', ' ', '\n']).next().unwrap_or_default();
    let authority = url.split(['/', '?', '#']).next().unwrap_or_default();
    // What looks like an invalid port is the start of a password with one of those characters,
    // unless it's part of an IPv6 address or a server variable.
    let port = authority.split_once(':').filter(|_| !authority.contains(['@', '[', '{']));
    if port.is_some_and(|(_, port)| port.parse::<u16>().is_err()) { url } else { authority }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_credentials_of_http_urls_are_hidden() {
        for (text, expected) in [
            ("https://ci:token@host/a#b", "https://CREDENTIALS@host/a#b"),
            ("git+HTTP://token@host:80", "git+HTTP://CREDENTIALS@host:80"),
            ("https://a@b.example:t'ö@host/a@b", "https://CREDENTIALS@host/a@b"),
            ("https://ci:to/ken@host/a", "https://CREDENTIALS@host/a"),
            ("https://ci:to#k?en@host/a", "https://CREDENTIALS@host/a"),
            ("“http://a@x", "“http://CREDENTIALS@x"),
            ("`http://a@x`, `http://b@y`", "`http://CREDENTIALS@x`, `http://CREDENTIALS@y`"),
            ("\u{1b}[1mhttps://a@x", "\u{1b}[1mhttps://CREDENTIALS@x"),
        ] {
            assert_eq!(hide_credentials(text), expected);
            assert_eq!(mask_credentials(text).len(), text.len());
        }
        for text in [
            "ssh://git@host/a",
            "https://host:80/@a",
            "https://host or a@b",
            "://@",
            "https://host?to=a@b.example",
            "https://host#a@b",
            "https://host:{port}/users/@me",
        ] {
            assert_eq!(hide_credentials(text), text);
        }
    }
}
