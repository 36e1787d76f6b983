//! The files of the documentation viewer at `/docs`.

use axum::body::Body;
use http::header::{CACHE_CONTROL, CONTENT_SECURITY_POLICY, CONTENT_TYPE, X_CONTENT_TYPE_OPTIONS};
use http::{HeaderValue, Response};

/// Lets the viewer load its own files and the document, and nothing from other hosts.
const POLICY: HeaderValue = HeaderValue::from_static(
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; \
     base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
);

/// A file of the viewer that displays `/openapi.json`.
#[derive(Debug, PartialEq, Eq)]
pub struct ViewerFile {
    path: &'static str,
    media_type: &'static str,
    content: &'static [u8],
}

macro_rules! file {
    ($path:literal, $media_type:literal, $file:literal) => {
        ViewerFile { path: $path, media_type: $media_type, content: include_bytes!(concat!("../../../assets/", $file)) }
    };
}

static FILES: [ViewerFile; 6] = [
    file!("/docs", "text/html; charset=utf-8", "docs.html"),
    file!("/docs/start.js", "text/javascript; charset=utf-8", "start.js"),
    file!("/docs/page.css", "text/css; charset=utf-8", "page.css"),
    file!("/docs/swagger-ui-bundle.js", "text/javascript; charset=utf-8", "swagger-ui/swagger-ui-bundle.js"),
    file!("/docs/swagger-ui.css", "text/css; charset=utf-8", "swagger-ui/swagger-ui.css"),
    file!("/docs/LICENSE", "text/plain; charset=utf-8", "swagger-ui/LICENSE"),
];

impl ViewerFile {
    /// The file with this path: `/docs`, or one below it.
    pub fn find(path: &str) -> Option<&'static Self> {
        FILES.iter().find(|file| file.path == path)
    }

    /// The response with the file.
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
