//! Credentials in a runtime's URL, as in `https://ci:TOKEN@git.example/counterpart`.
//!
//! Cargo records the URL that the CLI was installed from, so a token can reach a project without
//! its owner ever typing it there. It stays in the manifests, which need it to build, but never
//! appears in a message.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use super::RuntimeSource;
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

/// Returns a warning if a runtime's URL in the workspace around `folder` contains credentials.
pub fn credentials_warning(folder: &Path, generator: &RuntimeSource) -> Option<String> {
    let pins = workspace_pins(folder)?;
    let origins: BTreeSet<_> = pins.iter().filter_map(|pin| secret_origin(&pin.source)).collect();
    if origins.is_empty() {
        return None;
    }

    let mut warning = "the runtime's URL contains credentials, which would be committed\n  \
                       help: revoke the token, and remove it from these files:"
        .to_owned();
    for file in searched_files(folder) {
        let text = fs::read_to_string(&file).unwrap_or_default();
        let hidden = hide_credentials(&text);
        if hidden != text && origins.iter().any(|origin| hidden.contains(origin)) {
            warning += &format!("\n    {}", shortened(&file).display());
        }
    }

    if secret_origin(generator).is_some() {
        let command = generator.install_command(folder).ok()?;
        warning += &format!(
            "\n  help: so that the CLI doesn't write it again, run `{}`",
            replace_credentials(&command, |_| String::new()).replace("://@", "://")
        );
    }
    warning += "\n  help: use a git credential helper instead; for CI and images, see \"Private git \
                dependencies\" in the deployment guide";
    Some(warning)
}

/// Returns `https://CREDENTIALS@host` if the source's URL contains credentials.
fn secret_origin(source: &RuntimeSource) -> Option<String> {
    let RuntimeSource::Git { url, .. } = source else { return None };
    let hidden = hide_credentials(url);
    (hidden != *url).then(|| hidden.split_inclusive('/').take(3).collect())
}

/// The workspace's files, including workflows and Cargo's configuration up to the repository root.
fn searched_files(folder: &Path) -> BTreeSet<PathBuf> {
    let Ok(Workspace { root, mut folders }) = Workspace::around(folder) else {
        return BTreeSet::new();
    };
    folders.extend(root.ancestors().find(|above| above.join(".git").exists()).map(Path::to_owned));

    let with_hidden =
        |folder| ["", ".cargo", ".github/workflows"].map(|name| Path::join(folder, name));
    let listings =
        folders.iter().map(PathBuf::as_path).flat_map(with_hidden).flat_map(fs::read_dir);
    let files = listings.flatten().flatten().filter(|entry| {
        entry.metadata().is_ok_and(|file| file.is_file() && file.len() <= MAX_SEARCHED_BYTES)
    });
    files.map(|entry| entry.path()).collect()
}

fn replace_credentials(text: &str, replacement: impl Fn(&str) -> String) -> String {
    let mut replaced = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("://") {
        replaced = replaced + before + "://";
        rest = after;

        let scheme = before.rsplit(|letter: char| !letter.is_ascii_alphabetic()).next();
        let scheme = scheme.unwrap_or_default().to_ascii_lowercase();
        // A color code before the URL ends with a letter.
        if (scheme.ends_with("http") || scheme.ends_with("https"))
            && let Some((credentials, _)) = authority(after).rsplit_once('@')
        {
            replaced += &replacement(credentials);
            rest = after.split_at(credentials.len()).1;
        }
    }
    replaced + rest
}

/// The start of what follows `://`, up to the path.
fn authority(text: &str) -> &str {
    let url = text.split(['"', '`', ' ', '\n']).next().unwrap_or_default();
    let authority = url.split('/').next().unwrap_or_default();
    // What looks like an invalid port is the start of a password with an unescaped slash.
    let port = authority.split_once(':').filter(|_| !authority.contains(['@', '[']));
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
            ("`http://a@x`, `http://b@y`", "`http://CREDENTIALS@x`, `http://CREDENTIALS@y`"),
            ("\u{1b}[1mhttps://a@x", "\u{1b}[1mhttps://CREDENTIALS@x"),
        ] {
            assert_eq!(hide_credentials(text), expected);
            assert_eq!(mask_credentials(text).len(), text.len());
        }
        for text in ["ssh://git@host/a", "https://host:80/@a", "https://host or a@b", "://@"] {
            assert_eq!(hide_credentials(text), text);
        }
    }
}
