//! Methods that set the credentials of a security scheme.

use counterpart_model::{ApiKeyPlace, Scheme, SchemeKind};

use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::string;
use crate::scope::Scope;

pub(super) fn print_credential_method(scheme: &Scheme, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let name = scheme.name.rust.trim_start_matches("r#");
    let wire = string(&scheme.name.wire);
    let mut source = || scope.import("counterpart::client::TokenSource");
    let (arguments, credential) = match &scheme.kind {
        SchemeKind::MutualTls => (String::new(), "mutual_tls()".to_owned()),
        SchemeKind::Bearer => (format!(", token: impl Into<{}>", source()), "bearer(token)".to_owned()),
        SchemeKind::Basic => (", user: &str, password: &str".to_owned(), "basic(user, password)".to_owned()),
        SchemeKind::Http(kind) => {
            (format!(", value: impl Into<{}>", source()), format!("http({}, value)", string(kind)))
        }
        SchemeKind::ApiKey(place, key) => {
            let (place, value) = match place {
                ApiKeyPlace::Query => ("query", "String".to_owned()),
                ApiKeyPlace::Header => ("header", source()),
                ApiKeyPlace::Cookie => ("cookie", "String".to_owned()),
            };
            (format!(", value: impl Into<{value}>"), format!("{place}({}, value)", string(key)))
        }
    };
    let ty = scope.import("counterpart::client::Credential");
    let lead = format!("Sends credentials of the security scheme `{}` with every request.", scheme.name.wire);
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(lead).and_docs(&scheme.docs));
    sheet.line("#[must_use]");
    sheet.open(format!("pub fn with_{name}(self{arguments}) -> Self {{"));
    sheet.code(format!("Self(self.0.with_credential({wire}, {ty}::{credential}))"));
    sheet.close("}");
}
