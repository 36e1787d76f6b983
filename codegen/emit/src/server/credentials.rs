//! Authentication: the `Credentials` struct, and the `Authenticator` trait that checks it.

use counterpart_model::{Scheme, SchemeKind};

use super::fields::field_name;
use super::{has_scopes, own_name};
use crate::context::outline::{FieldOutline, TypeOutline};
use crate::context::scope::Scope;
use crate::print::docs::Paragraphs;
use crate::print::literal::{joined, string};
use crate::print::{NO_WRAP, Sheet, template};

pub(super) fn print_credentials(scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let credentials = own_name("Credentials", scope.contract);

    sheet.blank();
    sheet.record_name("self", &credentials);
    let names = scope.contract.schemes.iter().map(|scheme| scheme.name.rust.clone());
    let fields = names.map(|name| FieldOutline { name, ..FieldOutline::default() });
    sheet.record_type(&credentials, TypeOutline::Struct(fields.collect()));
    template!(
        sheet,
        "
        /// The credentials sent with a request, for each security scheme.
        #[derive(Debug)]
        pub struct {credentials} {{
            {fields}
        }}
        ",
        fields => for scheme in &scope.contract.schemes {
            let field = &scheme.name.rust;
            let ty = scope.server_item(if is_basic(scheme) { "Basic" } else { "Token" });
            sheet.docs(&Paragraphs::of(&scheme.docs));
            sheet.line(format!("pub {field}: Option<{ty}>,"));
        },
    );
}

pub(super) fn print_authenticator_trait(scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let authenticator = own_name("Authenticator", scope.contract);
    let credentials = own_name("Credentials", scope.contract);
    let requirement = scope.server_item("SecurityRequirement");
    let caller = scope.server_item("Caller");
    let unauthenticated = scope.server_item("Unauthenticated");
    let error = format!("{}<{unauthenticated}>", scope.server_item("Failure"));

    sheet.blank();
    sheet.record_trait(&authenticator);
    sheet.trait_docs(Paragraphs::sentence("Authenticates callers."));
    template!(
        sheet,
        "
        pub trait {authenticator}: Send + Sync + 'static {{
            {authenticate}
        }}
        ",
        authenticate => sheet.required_method(
            &authenticate_docs(scope),
            format!(
                "fn authenticate(&self, credentials: {credentials}, requirement: {requirement}) \
                 -> impl Future<Output = Result<{caller}, {error}>> + Send"
            ),
        ),
    );
}

/// Prints the router's `Handler::authenticate` method.
pub(super) fn print_authenticate(scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let presented = scope.server_item("PresentedCredentials");
    let future = scope.server_item("AuthenticationFuture");
    let credentials = own_name("Credentials", scope.contract);
    let fields = joined(scope.contract.schemes.iter().map(field_initializer));
    let authenticator = field_name("authenticator", scope.contract);
    let authenticate =
        format!("self.{authenticator}.authenticate(credentials, presented.requirement())");

    sheet.blank();
    template!(
        sheet,
        "
        fn authenticate<'a>(&'a self, presented: {presented}<'a>) -> {future}<'a> {{
            Box::pin(async move {{
                let credentials = {credentials} {{ {fields} }};
                {authenticate}.await{NO_WRAP}
            }})
        }}
        "
    );
}

fn authenticate_docs(scope: &Scope<'_>) -> Paragraphs {
    let docs = Paragraphs::sentence("Returns the caller that the credentials belong to.");
    if !has_scopes(scope.contract) {
        return docs;
    }
    docs.and(
        "Use `Caller::with_scopes` to list the scopes that they grant. If a required scope is \
         missing, the server responds with 403.",
    )
}

/// Returns a `Credentials` field initializer, such as `api_key: presented.token("apiKey")`.
fn field_initializer(scheme: &Scheme) -> String {
    let field = &scheme.name.rust;
    let getter = if is_basic(scheme) { "basic" } else { "token" };
    let name = string(&scheme.name.wire);
    format!("{field}: presented.{getter}({name})")
}

fn is_basic(scheme: &Scheme) -> bool {
    matches!(scheme.kind, SchemeKind::Basic)
}
