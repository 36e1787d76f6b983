//! Keeps the page route from exposing a backend.
//!
//! Browsers send no token for a page's files, so the route is open to everyone. A page often shares
//! its address with the backend, where `/api/export.csv` would look like just another file.

use super::public_paths::is_public;
use crate::catalogue::Address;
use http::Uri;
use percent_encoding::percent_decode_str;

/// HTML, scripts, source maps, WebAssembly, style sheets, images and fonts.
const ASSET_EXTENSIONS: &str = "html htm js mjs cjs map wasm css \
    apng avif bmp gif ico jpeg jpg png svg webp eot otf ttf woff woff2";

/// Returns true if anyone may fetch `file`, a URL under the page's address.
pub(in crate::handlers) fn may_be_fetched(
    file: &Uri,
    backend: &Address,
    public_paths: &str,
) -> bool {
    if !file.authority().is_some_and(|server| backend.is_at(server)) {
        return true;
    }
    if backend.strip_from(file.path()).is_some_and(|path| is_public(public_paths, path)) {
        return true;
    }

    let (Some(file), Some(base)) = (segments(file.path()), segments(backend.path())) else {
        return false;
    };
    !file.starts_with(&base) || file.last().is_some_and(|name| is_asset(name))
}

/// Splits a path as the most lenient server would read it. Returns `None` if servers could disagree
/// about where a segment ends, as they do for `export.csv;.js`.
fn segments(path: &str) -> Option<Vec<String>> {
    let is_ambiguous = |character: char| character.is_control() || "/\\;?#%".contains(character);
    let mut segments = Vec::new();
    for segment in path.split('/') {
        let segment = percent_decode_str(segment).decode_utf8_lossy().to_lowercase();
        if segment == ".." || segment.contains(is_ambiguous) {
            return None;
        }
        if !segment.is_empty() && segment != "." {
            segments.push(segment);
        }
    }
    Some(segments)
}

fn is_asset(name: &str) -> bool {
    name.rsplit_once('.')
        .is_some_and(|(_, extension)| ASSET_EXTENSIONS.split(' ').any(|known| known == extension))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::AddressPolicy;

    /// Checks paths of a page at `http://localhost`.
    fn check(backend: &str, allowed: &[&str], refused: &[&str]) {
        let backend = AddressPolicy::new(["localhost".to_owned()]).parse(backend).unwrap();
        for path in allowed.iter().chain(refused) {
            let file = format!("http://localhost{path}").parse().unwrap();
            assert_eq!(may_be_fetched(&file, &backend, "/i18n"), allowed.contains(path), "{path}");
        }
    }

    #[test]
    fn a_shared_address_only_serves_assets_and_public_paths() {
        let allowed =
            ["/main.js?v=1", "/a/Logo.PNG", "/%5B...slug%5D.js", "/a%20b.woff2", "/i18n/de.json"];
        let refused = [
            "/api/export.csv",
            "/users/ada@example.com",
            "/export.csv?.js",
            "/export.csv;.js",
            "/export.csv%3F.js",
            "/export.csv%00.js",
            "/export.csv%253B.js",
            "/i18n/..%2Fexport.csv",
            "/export.",
        ];
        check("http://LOCALHOST:80/", &allowed, &refused);
    }

    #[test]
    fn two_spellings_of_a_host_share_its_address() {
        let hosts = ["localhost", "127.0.0.1", "::1", "*.svc", "*.svc.cluster.local"];
        let policy = AddressPolicy::new(hosts.map(str::to_owned));
        for (page, backend, is_shared) in [
            ("localhost", "127.0.0.1", true),
            ("[::1]", "LOCALHOST", true),
            ("a.b.svc", "a.b.svc.cluster.local", true),
            ("a.b.svc.cluster.local", "a.b.svc", true),
            ("a.b.svc", "c.b.svc.cluster.local", false),
        ] {
            let file = format!("http://{page}:81/api/export.csv").parse().unwrap();
            let address = policy.parse(&format!("http://{backend}:81")).unwrap();
            assert_eq!(may_be_fetched(&file, &address, ""), !is_shared, "{page} {backend}");
        }
    }

    #[test]
    fn files_outside_of_the_backend_are_not_restricted() {
        check("http://localhost:81", &["/data.json", "/a;b.json"], &[]);

        let allowed = ["/data.json", "/api-docs/openapi.json", "/api/i18n/de.json"];
        let refused = [
            "/api/export.csv",
            "/API/export.csv",
            "/%61pi/export.csv",
            "/./api/export.csv",
            "/api//export.csv",
            "/static/..;/api/export.csv",
            "/static/..%2Fapi/export.csv",
        ];
        check("http://localhost/api", &allowed, &refused);
    }
}
