//! Where a file of a release is: at a path, or at a URL that may be downloaded.

use std::ffi::{OsStr, OsString};
use std::fmt;
use std::path::{Path, PathBuf};

use counterpart_core::formats::ip_address::is_loopback;
use counterpart_files::directory;
use counterpart_secret_names::is_secret_name;
use itertools::Itertools;
use reqwest::Url;

use super::TOKENS_VARIABLE;
use crate::error::Reason;

/// Parts of the names of query parameters with credentials, besides those of secret settings.
const CREDENTIAL_WORDS: [&str; 7] = ["auth", "hmac", "jwt", "key", "pass", "pwd", "sig"];
/// So many letters and digits in a row look random. Names such as `x86_64-unknown-linux-gnu` have
/// shorter words.
const RANDOM_LENGTH: usize = 16;
/// Query parameters with which servers select a file or its revision, so that their values may look
/// random.
const SELECTORS: &str = "at checksum commit digest file filename generation id job name path ref \
                         rev sha sha256 tag version versionid";

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Location {
    Path(PathBuf),
    Url(Url),
}

impl Location {
    /// A relative path begins at `folder`. The error does not quote a URL, which may contain a
    /// password.
    pub(crate) fn parse(text: &OsStr, folder: &Path) -> Result<Self, String> {
        let Some(url) = text.to_str().filter(|text| text.contains("://")) else {
            return Ok(Self::Path(folder.join(text)));
        };
        let url = Url::parse(url.trim()).map_err(|error| format!("invalid URL: {error}"))?;
        check_url(&url).map(|()| Self::Url(url))
    }

    /// The text for a lock file in `folder`. Paths are relative where that can work in another
    /// checkout.
    ///
    /// The file is committed, so URLs lose their credentials.
    pub(crate) fn for_lock_file(&self, folder: &Path) -> Option<String> {
        let path = match self {
            Self::Path(path) => path,
            Self::Url(url) => return Some(without_credentials(url).into()),
        };
        // The file itself may be a link to the latest build, which is not resolved.
        let file = directory(path).canonicalize().ok()?.join(path.file_name()?);
        let folder = folder.canonicalize().ok()?;
        if path.is_absolute() && !file.starts_with(&folder) {
            return path.to_str().map(str::to_owned);
        }
        let relative = pathdiff::diff_paths(file, folder)?;
        relative.into_os_string().into_string().ok()
    }

    pub(crate) fn has_credentials(&self) -> bool {
        matches!(self, Self::Url(url) if has_credentials(url))
    }

    pub(crate) fn name(&self) -> String {
        match self {
            Self::Path(path) => path.file_name().unwrap_or_default().to_string_lossy().into_owned(),
            Self::Url(url) => url.path().rsplit('/').next().unwrap_or_default().to_owned(),
        }
    }

    /// Another file in the same folder.
    pub(crate) fn sibling(&self, name: &str) -> Self {
        match self {
            Self::Path(path) => Self::Path(path.with_file_name(name)),
            Self::Url(url) => {
                let mut sibling = url.clone();
                sibling.set_path(&format!(
                    "{}/{name}",
                    url.path().rsplit_once('/').unwrap_or_default().0
                ));
                Self::Url(sibling)
            }
        }
    }

    pub(crate) fn with_suffix(&self, suffix: &str) -> Self {
        match self {
            Self::Path(path) => {
                Self::Path(OsString::from_iter([path.as_os_str(), suffix.as_ref()]).into())
            }
            Self::Url(_) => self.sibling(&(self.name() + suffix)),
        }
    }

    /// For errors, which name files by their paths.
    pub(crate) fn to_path(&self) -> PathBuf {
        match self {
            Self::Path(path) => path.clone(),
            Self::Url(url) => url.as_str().split(['?', '#']).next().unwrap_or_default().into(),
        }
    }

    /// The problem may quote the file, so control characters are replaced.
    pub(crate) fn problem(&self, problem: impl fmt::Display) -> Reason {
        Reason::file(self.to_path(), problem.to_string().replace(char::is_control, " "))
    }
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_path().display().fmt(f)
    }
}

/// A source of the lock file as comparisons show it. Earlier hosts have locked URLs with their
/// credentials.
pub(crate) fn shown_source(source: &str) -> String {
    match Url::parse(source) {
        Ok(url) if has_credentials(&url) => {
            format!("{} with credentials", without_credentials(&url))
        }
        _ => source.to_owned(),
    }
}

fn has_credentials(url: &Url) -> bool {
    url.query().is_some_and(|query| query.split('&').any(is_credential))
}

/// The other parameters stay as they were written.
fn without_credentials(url: &Url) -> Url {
    let parameters = url.query().into_iter().flat_map(|query| query.split('&'));
    let query = parameters.filter(|parameter| !is_credential(parameter)).join("&");
    let mut public = url.clone();
    public.set_query(Some(query.as_str()).filter(|query| !query.is_empty()));
    public.set_fragment(None);
    public
}

fn is_credential(parameter: &str) -> bool {
    let (name, value) = parameter.split_once('=').unwrap_or((parameter, parameter));
    let name = name.to_ascii_lowercase();
    let is_named = is_secret_name(&name) || CREDENTIAL_WORDS.iter().any(|word| name.contains(word));
    is_named || (looks_random(value) && !SELECTORS.split(' ').any(|selector| selector == name))
}

fn looks_random(value: &str) -> bool {
    let is_uuid =
        value.len() == 36 && value.bytes().all(|byte| byte == b'-' || byte.is_ascii_hexdigit());
    is_uuid
        || value
            .split(|character: char| !character.is_ascii_alphanumeric())
            .any(|word| word.len() >= RANDOM_LENGTH)
}

/// The target of a redirect, if it may be followed.
pub(super) fn redirect(from: &Url, target: &str) -> Result<Url, String> {
    let refused = |problem| format!("refusing to follow a redirect: {problem}");
    let target = from.join(target).map_err(|error| refused(error.to_string()))?;
    check_url(&target).map_err(refused)?;
    if from.scheme() == "https" && target.scheme() != "https" {
        return Err(refused("it redirects from https to http".to_owned()));
    }
    Ok(target)
}

pub(super) fn check_url(url: &Url) -> Result<(), String> {
    if !url.username().is_empty() || url.password().is_some() {
        return Err(format!(
            "a URL must not contain credentials; put the server's token in `{TOKENS_VARIABLE}`"
        ));
    }
    match url.scheme() {
        "https" => Ok(()),
        "http" if url.host_str().is_some_and(is_loopback) => Ok(()),
        scheme => Err(format!(
            "the URL starts with `{scheme}:`; downloads need https, or http on a loopback address"
        )),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> Result<Location, String> {
        Location::parse(text.as_ref(), Path::new(""))
    }

    fn locked(location: &Location) -> String {
        location.for_lock_file(Path::new("")).unwrap()
    }

    #[test]
    fn credentials_are_neither_locked_nor_shown() {
        for (query, kept) in [
            ("?private_token=a", ""),
            (
                "?ref=0123456789abcdef01234567&Job_Token=a&os=a%20b",
                "?ref=0123456789abcdef01234567&os=a%20b",
            ),
            ("?X-Amz-Credential=a&X-Amz-Signature=b&sig=c&key=d", ""),
            ("?t=0123456789abcdef&0123456789abcdef&raw#token=a", "?raw"),
            (
                "?t=123e4567-e89b-12d3-a456-426614174000&target=x86_64-linux-gnu",
                "?target=x86_64-linux-gnu",
            ),
        ] {
            let location = parse(&format!("https://releases.test/a{query}")).unwrap();
            assert_eq!(locked(&location), format!("https://releases.test/a{kept}"));
            assert_eq!(location.to_string(), "https://releases.test/a");
        }
    }

    #[test]
    fn sources_that_differ_in_their_query_are_shown_differently() {
        for source in ["https://releases.test/a?ref=v2", "dist/a"] {
            assert_eq!(shown_source(source), source);
        }
        let shown = shown_source("https://releases.test/a?ref=v2&token=hunter2");
        assert_eq!(shown, "https://releases.test/a?ref=v2 with credentials");
    }

    #[test]
    fn only_https_and_loopback_are_accepted() {
        for url in [
            "https://releases.test/a",
            "http://localhost:1/a",
            "http://127.0.0.2/a",
            "http://[::1]/a",
        ] {
            assert_eq!(parse(url).unwrap().to_string(), url);
        }
        for url in [
            "http://releases.test/a",
            "http://localhost.test/a",
            "http://127.0.0.1.test/",
            "file:///a",
        ] {
            assert!(parse(url).unwrap_err().contains("downloads need https"), "{url}");
        }
        let problem = parse("https://me:hunter2@releases.test/a").unwrap_err();
        assert!(problem.contains("must not contain credentials") && !problem.contains("hunter2"));
    }

    #[test]
    fn redirects_stay_encrypted() {
        let from = Url::parse("https://releases.test/v1/a").unwrap();
        assert_eq!(redirect(&from, "../b?c").unwrap().as_str(), "https://releases.test/b?c");
        assert!(
            redirect(&from, "http://releases.test/a").unwrap_err().contains("downloads need https")
        );
        assert!(redirect(&from, "http://localhost/a").unwrap_err().contains("from https to http"));
    }

    #[test]
    fn names_are_changed_before_the_query() {
        let file = parse("https://releases.test/v1/a%2Bb?ref=main").unwrap();
        assert_eq!(
            locked(&file.with_suffix(".sig")),
            "https://releases.test/v1/a%2Bb.sig?ref=main"
        );
        assert_eq!(locked(&file.sibling("c d#")), "https://releases.test/v1/c%20d%23?ref=main");
    }
}
