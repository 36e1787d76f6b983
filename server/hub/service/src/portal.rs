//! Serves the portal: the page on which tenants enable providers and open their user interfaces.
//!
//! The files are in the folder `portal` of this crate. They need no build step, and only use the
//! public operations.

use crate::settings::Settings;
use axum::body::Body;
use axum::response::IntoResponse;
use http::header::{
    CACHE_CONTROL, CONTENT_SECURITY_POLICY, CONTENT_TYPE, REFERRER_POLICY, X_CONTENT_TYPE_OPTIONS,
};
use http::{Method, Request, Response};

const POLICY: &str =
    "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
const SCRIPT: &str = "text/javascript; charset=utf-8";

#[derive(Debug)]
pub(crate) struct PortalFiles {
    /// The module that tells the other scripts about the settings of the hub.
    settings: &'static str,
}

impl PortalFiles {
    pub(crate) fn new(settings: &Settings) -> Self {
        let settings = if settings.pass_through {
            "export const hasPassThrough = true;\n"
        } else {
            "export const hasPassThrough = false;\n"
        };
        Self { settings }
    }

    /// Returns `None` if the request is not for a file of the portal.
    pub(crate) fn response(&self, request: &Request<Body>) -> Option<Response<Body>> {
        if !matches!(*request.method(), Method::GET | Method::HEAD) {
            return None;
        }
        let (media_type, text) = match request.uri().path() {
            "/" => ("text/html; charset=utf-8", include_str!("../portal/index.html")),
            "/portal.css" => ("text/css; charset=utf-8", include_str!("../portal/portal.css")),
            "/portal.js" => (SCRIPT, include_str!("../portal/portal.js")),
            "/portal/catalogue.js" => (SCRIPT, include_str!("../portal/catalogue.js")),
            "/portal/dialogs.js" => (SCRIPT, include_str!("../portal/dialogs.js")),
            "/portal/dom.js" => (SCRIPT, include_str!("../portal/dom.js")),
            "/portal/kubectl.js" => (SCRIPT, include_str!("../portal/kubectl.js")),
            "/portal/pages.js" => (SCRIPT, include_str!("../portal/pages.js")),
            "/portal/session.js" => (SCRIPT, include_str!("../portal/session.js")),
            "/portal/settings.js" => (SCRIPT, self.settings),
            "/portal/sign-in.js" => (SCRIPT, include_str!("../portal/sign-in.js")),
            "/portal/workspaces.js" => (SCRIPT, include_str!("../portal/workspaces.js")),
            "/portal/icon.svg" => ("image/svg+xml", include_str!("../portal/icon.svg")),
            _ => return None,
        };
        let headers = [
            (CONTENT_TYPE, media_type),
            (CONTENT_SECURITY_POLICY, POLICY),
            (CACHE_CONTROL, "no-cache"),
            // The address can contain the code of the issuer.
            (REFERRER_POLICY, "no-referrer"),
            (X_CONTENT_TYPE_OPTIONS, "nosniff"),
        ];
        Some((headers, text).into_response())
    }
}
