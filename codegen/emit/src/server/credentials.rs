//! Authentication: the credentials of the contract's security schemes, and the trait that checks
//! them.

use counterpart_model::interface::Difference;
use counterpart_model::{Contract, Scheme, SchemeKind};

use super::own_name;
use crate::legacy;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::{joined, string};
use crate::scope::Scope;

pub(super) fn print_credentials(contract: &Contract, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let credentials = own_name("Credentials", contract);
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(
        "The credentials sent with a request, for each security scheme.",
    ));
    sheet.line("#[derive(Debug)]");
    sheet.open(format!("pub struct {credentials} {{"));
    for scheme in &contract.schemes {
        let ty = scope.import(&format!("counterpart::server::{}", kind(scheme).0));
        sheet.docs(&Paragraphs::of(&scheme.docs));
        sheet.line(format!("pub {}: Option<{ty}>,", scheme.name.rust));
    }
    sheet.close("}");
    sheet.record_name("self", &credentials);
    print_authenticator(contract, &credentials, scope, sheet);
}

/// The type of a scheme's credentials, and the method of the runtime that returns them.
fn kind(scheme: &Scheme) -> (&'static str, &'static str) {
    match scheme.kind {
        SchemeKind::Basic => ("Basic", "basic"),
        _ => ("Token", "token"),
    }
}

fn print_authenticator(
    contract: &Contract,
    credentials: &str,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let requirement = scope.import("counterpart::server::SecurityRequirement");
    let caller = scope.import("counterpart::server::Caller");
    let unauthenticated = scope.import("counterpart::server::Unauthenticated");
    sheet.blank();
    sheet.open_trait(
        Paragraphs::sentence("Authenticates callers."),
        &own_name("Authenticator", contract),
    );
    let docs = Paragraphs::sentence("Returns the caller that the credentials belong to.");
    let has_scopes = contract.operations.iter().any(|operation| operation.security.has_scopes());
    let scopes = if scope.interface.has(Difference::RequiredScopes) {
        "Use `Caller::with_scopes` to list the scopes that they grant. If a required scope is \
         missing, the server responds with 403."
    } else {
        "Use `Caller::with_scopes` to list the scopes that they grant. If a scope in `requirement` \
         is missing, the server responds with 403. **Scopes aren't checked if you omit \
         `with_scopes`**, unless you call `Service::require_scopes`."
    };
    let docs = if has_scopes { docs.and(scopes) } else { docs };
    let failure = legacy::handler_error(&unauthenticated, scope);
    let outcome = format!("impl Future<Output = Result<{caller}, {failure}>> + Send");
    sheet.required_method(
        &docs,
        format!(
            "fn authenticate(&self, credentials: {credentials}, requirement: {requirement}) -> \
         {outcome}"
        ),
    );
    sheet.close("}");
}

/// Prints the method of the runtime's `Handler` that authenticates a request.
pub(super) fn print_authenticate(contract: &Contract, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let presented = scope.import("counterpart::server::PresentedCredentials");
    let future = scope.import("counterpart::server::AuthenticationFuture");
    sheet.blank();
    sheet.open(format!(
        "fn authenticate<'a>(&'a self, presented: {presented}<'a>) -> {future}<'a> {{"
    ));
    sheet.open("Box::pin(async move {");
    let fields = contract.schemes.iter().map(|scheme| {
        format!("{}: presented.{}({})", scheme.name.rust, kind(scheme).1, string(&scheme.name.wire))
    });
    sheet.code(format!(
        "let credentials = {} {{ {} }};",
        own_name("Credentials", contract),
        joined(fields)
    ));
    let field = super::router::field_name("authenticator", contract);
    let call = format!("self.{field}.authenticate(credentials, presented.requirement())");
    sheet.line(format!("{}.await", legacy::handler_call(call, scope)));
    sheet.close("})");
    sheet.close("}");
}
