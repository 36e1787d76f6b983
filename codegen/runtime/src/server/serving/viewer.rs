//! The pages of the documentation: the document, and the files of its viewer at `/docs`.

use axum::body::Body;
use axum::response::{IntoResponse, Redirect};
use http::header::{CACHE_CONTROL, CONTENT_SECURITY_POLICY, CONTENT_TYPE, X_CONTENT_TYPE_OPTIONS};
use http::{HeaderValue, Response};

/// Lets the viewer load its own files and the document, and nothing from other hosts.
const POLICY: HeaderValue = HeaderValue::from_static(
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src \
     'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
);

/// An API documentation page, for servers built on [`serve_connections`](super::serve_connections).
///
/// ```
/// let page = counterpart::server::DocsPage::find("/openapi.json").unwrap();
/// assert_eq!(page.response("{}").headers()["content-type"], "application/json");
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DocsPage(Content);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Content {
    Document,
    /// The viewer has relative links, which would break at `/docs/`.
    Redirect,
    Viewer(&'static ViewerFile),
}

impl DocsPage {
    /// Looks up the page for a path: `/openapi.json`, `/docs` or one of its subpaths.
    pub fn find(path: &str) -> Option<Self> {
        match path {
            "/openapi.json" => Some(Self(Content::Document)),
            "/docs/" => Some(Self(Content::Redirect)),
            _ => ViewerFile::find(path).map(|file| Self(Content::Viewer(file))),
        }
    }

    /// Returns the page as an HTTP response. `document` is the OpenAPI document as JSON.
    pub fn response(self, document: &'static str) -> Response<Body> {
        match self.0 {
            Content::Document => uncached("application/json", document),
            Content::Redirect => Redirect::permanent("../docs").into_response(),
            Content::Viewer(file) => file.response(),
        }
    }
}

pub(super) fn uncached(media_type: &'static str, body: impl IntoResponse) -> Response<Body> {
    ([(CONTENT_TYPE, media_type), (CACHE_CONTROL, "no-store")], body).into_response()
}

/// A static file used by the viewer for `/openapi.json`.
#[derive(Debug, PartialEq, Eq)]
pub struct ViewerFile {
    path: &'static str,
    media_type: &'static str,
    content: &'static [u8],
}

macro_rules! file {
    ($path:literal, $media_type:literal, $file:literal) => {
        ViewerFile {
            path: $path,
            media_type: $media_type,
            content: include_bytes!(concat!("../../../assets/", $file)),
        }
    };
}

static FILES: [ViewerFile; 6] = [
    file!("/docs", "text/html; charset=utf-8", "docs.html"),
    file!("/docs/start.js", "text/javascript; charset=utf-8", "start.js"),
    file!("/docs/page.css", "text/css; charset=utf-8", "page.css"),
    file!(
        "/docs/swagger-ui-bundle.js",
        "text/javascript; charset=utf-8",
        "swagger-ui/swagger-ui-bundle.js"
    ),
    file!("/docs/swagger-ui.css", "text/css; charset=utf-8", "swagger-ui/swagger-ui.css"),
    file!("/docs/LICENSE", "text/plain; charset=utf-8", "swagger-ui/LICENSE"),
];

impl ViewerFile {
    /// Looks up the file for a path: `/docs` or one of its subpaths.
    pub fn find(path: &str) -> Option<&'static Self> {
        FILES.iter().find(|file| file.path == path)
    }

    /// Returns the file as an HTTP response.
    pub fn response(&self) -> Response<Body> {
        let mut response = Response::new(Body::from(self.content));
        let headers = response.headers_mut();
        headers.insert(CONTENT_TYPE, HeaderValue::from_static(self.media_type));
        headers.insert(CONTENT_SECURITY_POLICY, POLICY);
        headers.insert(X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
        headers.insert(CACHE_CONTROL, HeaderValue::from_static("public, max-age=3600"));
        response
    }
}
