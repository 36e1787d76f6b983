//! The documentation at `/docs`, and the document that it displays.

use std::sync::OnceLock;

use axum::body::{Body, Bytes};
use axum::response::{IntoResponse, Redirect};
use counterpart::server::ViewerFile;
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::{Format, parse};
use counterpart_model::{ApiKeyPlace, Contract, Literal, SchemeKind};
use http::header::{AUTHORIZATION, CACHE_CONTROL, CONTENT_TYPE, COOKIE, HeaderName};
use http::{HeaderMap, HeaderValue, Method, Response};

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

/// Turns the headers that [stand in](stand_in) for credentials into those credentials.
pub(crate) fn restore_credentials(contract: &Contract, headers: &mut HeaderMap) {
    for (index, scheme) in contract.schemes.iter().enumerate() {
        if let Some((name, prefix)) = unsendable(&scheme.kind)
            && let Some(value) = headers.remove(stand_in(index))
            && let Ok(value) = HeaderValue::try_from([prefix.as_bytes(), value.as_bytes()].concat())
        {
            headers.append(name, value);
        }
    }
}

/// The header and the start of its value, for a credential that the viewer can't send.
fn unsendable(kind: &SchemeKind) -> Option<(HeaderName, String)> {
    match kind {
        SchemeKind::Http(scheme) => Some((AUTHORIZATION, format!("{scheme} "))),
        SchemeKind::ApiKey(ApiKeyPlace::Cookie, name) => Some((COOKIE, format!("{name}="))),
        SchemeKind::ApiKey(ApiKeyPlace::Header, name) if COOKIE == **name => {
            Some((COOKIE, String::new()))
        }
        _ => None,
    }
}

fn stand_in(scheme: usize) -> String {
    format!("Mock-Credential-{scheme}")
}

/// Shows each scheme as a value to type. An OAuth flow would leave the mock, and a page can't send
/// a cookie of its choice.
fn simplify_schemes(contract: &Contract, root: &mut Literal) -> Option<()> {
    let written = member(member(root, "components")?, "securitySchemes")?;
    for (index, scheme) in contract.schemes.iter().enumerate() {
        let Some(written) = member(written, &scheme.name.wire) else { continue };
        let header = stand_in(index);
        let fields: &[(&str, &str)] = match scheme.kind {
            SchemeKind::Bearer => &[("type", "http"), ("scheme", "bearer")],
            ref kind if unsendable(kind).is_some() => {
                &[("type", "apiKey"), ("in", "header"), ("name", &header)]
            }
            _ => continue,
        };
        let description = member(written, "description").cloned();
        let fields = fields.iter().map(|&(name, text)| (name.into(), Literal::String(text.into())));
        let description = description.map(|text| ("description".to_owned(), text));
        *written = Literal::Object(fields.chain(description).collect());
    }
    Some(())
}

fn member<'l>(object: &'l mut Literal, name: &str) -> Option<&'l mut Literal> {
    let Literal::Object(members) = object else { return None };
    members.iter_mut().find(|(own, _)| own == name).map(|(_, value)| value)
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
    simplify_schemes(&document.contract, &mut root);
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
