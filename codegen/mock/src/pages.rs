//! The documentation at `/docs`, and the document that it displays.

use std::sync::OnceLock;

use axum::body::{Body, Bytes};
use axum::response::{IntoResponse, Redirect};
use counterpart::server::ViewerFile;
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::{Format, parse};
use counterpart_model::{Contract, Literal};
use http::header::{CACHE_CONTROL, CONTENT_TYPE};
use http::{Method, Response};

use crate::document::Document;

/// The pages are always below this path too.
const ASIDE: &str = "/_mock";

pub(crate) struct Pages {
    /// Set if an operation has the path of a page. One that only matches through a parameter does
    /// not count.
    is_displaced: bool,
    document: OnceLock<Option<Bytes>>,
}

impl Pages {
    pub(crate) fn new(contract: &Contract) -> Self {
        let is_displaced =
            contract.operations.iter().any(|operation| is_page(&operation.path.text));
        Self { is_displaced, document: OnceLock::new() }
    }

    pub(crate) fn docs_path(&self) -> String {
        format!("{}/docs", if self.is_displaced { ASIDE } else { "" })
    }

    pub(crate) fn contains(&self, method: &Method, path: &str) -> bool {
        self.own_path(method, path).is_some_and(is_page)
    }

    pub(crate) fn respond(
        &self,
        document: &Document,
        method: &Method,
        path: &str,
    ) -> Option<Response<Body>> {
        match self.own_path(method, path)? {
            "/openapi.json" => {
                let json =
                    self.document.get_or_init(|| for_viewer(document).map(Bytes::from)).clone()?;
                Some(
                    ([(CONTENT_TYPE, "application/json"), (CACHE_CONTROL, "no-store")], json)
                        .into_response(),
                )
            }
            "/docs/" => Some(Redirect::temporary("../docs").into_response()),
            other => ViewerFile::find(other).map(ViewerFile::response),
        }
    }

    /// The path without [`ASIDE`], if the request can be for a page.
    fn own_path<'p>(&self, method: &Method, path: &'p str) -> Option<&'p str> {
        let path = path.strip_prefix(ASIDE).or((!self.is_displaced).then_some(path));
        path.filter(|_| matches!(*method, Method::GET | Method::HEAD))
    }
}

fn is_page(path: &str) -> bool {
    ["/openapi.json", "/docs/"].contains(&path) || ViewerFile::find(path).is_some()
}

/// The document with the mock as its only server, so that the viewer sends its requests there.
fn for_viewer(document: &Document) -> Option<String> {
    let mut sources = Sources::default();
    let id = sources.add("openapi.json", document.expanded()?);
    let parsed = parse(id, sources.get(id), Format::Json, &mut Diagnostics::default())?;
    let mut root = counterpart_openapi::literal(parsed.root());
    for (_, paths) in without_servers(&mut root).filter(|(name, _)| name == "paths") {
        for (_, item) in without_servers(paths) {
            for (_, operation) in without_servers(item) {
                let _ = without_servers(operation);
            }
        }
    }
    let Literal::Object(members) = &mut root else { return None };
    let server = Literal::Object(vec![("url".to_owned(), Literal::String("/".to_owned()))]);
    members.push(("servers".to_owned(), Literal::Array(vec![server])));
    Some(root.to_json())
}

/// Removes `servers` from an object, and returns its other members.
fn without_servers(object: &mut Literal) -> std::slice::IterMut<'_, (String, Literal)> {
    let Literal::Object(members) = object else { return [].iter_mut() };
    members.retain(|(name, _)| name != "servers");
    members.iter_mut()
}
