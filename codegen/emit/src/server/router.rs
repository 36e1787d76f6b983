//! The router: a struct with everything that serves the contract.

use counterpart_model::interface::Difference;
use counterpart_model::{Contract, Service};

use super::dispatch::{self, Targets, has_audit_context};
use super::{Needs, credentials, free_name, has_trait, mapping, own_name, server_scope, service};
use crate::interface::Interface;
use crate::layout::Modules;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::{joined, string};
use crate::scope::Scope;
use crate::served::served;

/// The router of a generated server, for code that constructs one.
#[derive(Debug)]
pub struct RouterOutline {
    /// Its name in the module `server`.
    pub name: String,
    /// The fields for implementations of traits.
    pub implementations: Vec<String>,
    /// The field for `CursorKeys`, if an operation has pages.
    pub cursor_keys: Option<String>,
    /// Set if it has the constructor `shared`, for a value that implements all traits.
    pub has_shared: bool,
    /// The name of the `Authenticator` trait.
    pub authenticator: String,
    /// The name of the `Credentials` struct.
    pub credentials: String,
}

/// Describes the router that is generated for a contract.
pub fn router_outline(contract: &Contract, interface: Interface) -> RouterOutline {
    let contract = &served(contract);
    let fields = fields(contract, |service| service.rust.clone(), &mut server_scope(contract));
    let has_shared = has_shared(&fields, interface);
    let (implementations, keys): (Vec<Field>, Vec<Field>) =
        fields.into_iter().partition(|field| field.bound.is_some());
    RouterOutline {
        name: own_name("Router", contract),
        implementations: implementations.into_iter().map(|field| field.name).collect(),
        cursor_keys: keys.into_iter().next().map(|field| field.name),
        has_shared,
        authenticator: own_name("Authenticator", contract),
        credentials: own_name("Credentials", contract),
    }
}

struct Field {
    name: String,
    ty: String,
    /// The trait that the type implements. Without one it is a type of the runtime.
    bound: Option<String>,
    docs: String,
}

/// Prints the traits of policies, the router, and its implementation of the runtime's `Handler`.
pub(super) fn print_router(
    modules: &Modules<'_>,
    leniency: &str,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let contract = modules.contract;
    let needs = Needs::new(contract);
    if needs.authenticator {
        credentials::print_credentials(contract, scope, sheet);
    }
    if needs.audit {
        print_audit(contract, &modules.root(1), scope, sheet);
    }
    if needs.gate.any() {
        let alias =
            has_trait("Gate", contract).then(|| format!("Gate as {}", free_name("Gate", contract)));
        scope.module(&format!("{}::gate", modules.root(1)), alias.as_deref().unwrap_or("Gate"));
    }
    let bound = |service: &Service| {
        if modules.is_split() { dispatcher_name(service, contract) } else { service.rust.clone() }
    };
    let fields = fields(contract, bound, scope);
    let router = own_name("Router", contract);
    sheet.blank();
    sheet.docs(&Paragraphs::sentence("Holds your handlers. Call `into_service` to serve them."));
    sheet.line("#[derive(Debug)]");
    sheet.open(format!("pub struct {router}{} {{", type_parameters(&fields)));
    for field in &fields {
        sheet.docs(&Paragraphs::sentence(&field.docs));
        sheet.line(format!("pub {}: {},", field.name, field.ty));
    }
    sheet.close("}");
    scope.module(&format!("{}::surface", modules.root(1)), "SURFACE");
    let service = scope.import("counterpart::server::Service");
    sheet.blank();
    print_impl("", &router, &fields, sheet);
    sheet.docs(&Paragraphs::sentence(
        "Converts the router into a tower service, which you can also turn into an `axum::Router`.",
    ));
    sheet.open(format!("pub fn into_service(self) -> {service} {{"));
    // Authenticators that were written for earlier interfaces check scopes themselves, if at all.
    let has_scopes = contract.operations.iter().any(|operation| operation.security.has_scopes());
    let scopes = if has_scopes && modules.interface.has(Difference::RequiredScopes) {
        ".require_scopes()"
    } else {
        ""
    };
    let is_limited = modules.interface.has(Difference::DecodedRequestLimit);
    let limit = if is_limited { ".limit_decoded_size()" } else { "" };
    sheet.line(format!("{service}::new(&SURFACE, self){scopes}{limit}{leniency}"));
    sheet.close("}");
    mapping::print_map_error(contract, scope, sheet);
    if needs.authenticator && modules.interface.has(Difference::HandlerResults) {
        print_with_authenticator(&router, &fields, contract, sheet);
    }
    sheet.close("}");
    if has_shared(&fields, modules.interface) {
        print_shared(&router, &fields, scope.contract, sheet);
    }
    sheet.blank();
    let handler = scope.import("counterpart::server::Handler");
    print_impl(&format!("{handler} for "), &router, &fields, sheet);
    print_call(contract, modules, scope, sheet);
    if needs.authenticator {
        credentials::print_authenticate(contract, scope, sheet);
    }
    print_policies(contract, needs, scope, sheet);
    sheet.close("}");
}

fn has_shared(fields: &[Field], interface: Interface) -> bool {
    // With one trait too, so that a program keeps its router when the contract gains a tag.
    let least = if interface.has(Difference::HandlerResults) { 1 } else { 2 };
    fields.iter().filter(|field| field.bound.is_some()).count() >= least
}

/// `bound` gives the trait that the field of a service has to implement.
fn fields(
    contract: &Contract,
    bound: impl Fn(&Service) -> String,
    scope: &mut Scope<'_>,
) -> Vec<Field> {
    let needs = Needs::new(contract);
    let several = contract.services.len() > 1;
    let mut fields: Vec<Field> = Vec::new();
    for (index, service) in contract.services.iter().enumerate() {
        let parameter = if several { format!("S{}", index + 1) } else { "S".to_owned() };
        fields.push(Field {
            name: service.field.clone(),
            ty: free_name(&parameter, contract),
            bound: Some(bound(service)),
            docs: format!("Your implementation of [`{}`].", service.rust),
        });
    }
    let field = |name: &str, ty: &str, bound: Option<String>, docs: &str| Field {
        name: field_name(name, contract),
        ty: free_name(ty, contract),
        bound,
        docs: docs.to_owned(),
    };
    if needs.authenticator {
        fields.push(field(
            "authenticator",
            "I",
            Some(own_name("Authenticator", contract)),
            "Authenticates callers.",
        ));
    }
    if needs.gate.any() {
        fields.push(field("gate", "G", Some(free_name("Gate", contract)), "Checks permissions."));
    }
    if needs.cursors {
        let keys = scope.import("counterpart::server::CursorKeys");
        fields.push(field(
            "cursors",
            &keys,
            None,
            "The keys used to encrypt and authenticate pagination cursors.",
        ));
    }
    if needs.audit {
        fields.push(field(
            "audit",
            "A",
            Some(own_name("Audit", contract)),
            "Stores audit records.",
        ));
    }
    fields
}

/// The name of a field that is not a service, unless a service has that name.
pub(super) fn field_name(name: &str, contract: &Contract) -> String {
    if contract.services.iter().any(|service| service.field == name) {
        format!("{name}_")
    } else {
        name.to_owned()
    }
}

fn type_parameters(fields: &[Field]) -> String {
    let names =
        joined(fields.iter().filter(|field| field.bound.is_some()).map(|field| field.ty.clone()));
    if names.is_empty() { names } else { format!("<{names}>") }
}

/// Prints the head of an `impl` block of the router, with a `where` clause if there are more than
/// two bounds.
fn print_impl(of: &str, router: &str, fields: &[Field], sheet: &mut Sheet) {
    let names = type_parameters(fields);
    let bounds =
        fields.iter().filter_map(|field| Some(format!("{}: {}", field.ty, field.bound.as_ref()?)));
    let bounds: Vec<String> = bounds.collect();
    if bounds.is_empty() {
        sheet.open(format!("impl {of}{router} {{"));
    } else if bounds.len() <= 2 {
        sheet.open(format!("impl<{}> {of}{router}{names} {{", joined(bounds)));
    } else {
        sheet.code(format!("impl{names} {of}{router}{names}"));
        sheet.line("where");
        bounds.iter().for_each(|bound| sheet.line(format!("    {bound},")));
        sheet.open("{");
    }
}

/// Prints the method that swaps the authenticator. Unlike a struct literal, a call to it still
/// compiles after the contract gains a tag.
fn print_with_authenticator(
    router: &str,
    fields: &[Field],
    contract: &Contract,
    sheet: &mut Sheet,
) {
    let replaced = field_name("authenticator", contract);
    let ty = free_name("T", contract);
    let generic = fields.iter().filter(|field| field.bound.is_some());
    let types = joined(
        generic.map(|field| if field.name == replaced { ty.clone() } else { field.ty.clone() }),
    );
    let kept = fields.iter().filter(|field| field.name != replaced);
    let kept = joined(kept.map(|field| format!("{0}: self.{0}", field.name)));

    sheet.blank();
    sheet.docs(&Paragraphs::sentence("Replaces the authenticator, for example in a test."));
    sheet.open(format!(
        "pub fn with_authenticator<{ty}>(self, {replaced}: {ty}) -> {router}<{types}> {{"
    ));
    sheet.code(format!("{router} {{ {replaced}, {kept} }}"));
    sheet.close("}");
}

/// Prints the constructor for a type that implements all traits.
fn print_shared(router: &str, fields: &[Field], contract: &Contract, sheet: &mut Sheet) {
    let bounds: Vec<&String> = fields.iter().filter_map(|field| field.bound.as_ref()).collect();
    let others = fields.iter().filter(|field| field.bound.is_none());
    let ty = free_name("T", contract);
    let parameters = std::iter::once(format!("all: {ty}"))
        .chain(others.map(|field| format!("{}: {}", field.name, field.ty)));
    // A handler of this name would make the method ambiguous.
    let has_clone = contract.operations.iter().any(|operation| operation.names.method == "clone");
    let copy = if has_clone { "Clone::clone(&all)" } else { "all.clone()" };
    let mut left = bounds.len();
    let values = fields.iter().map(|field| {
        left -= usize::from(field.bound.is_some());
        match &field.bound {
            None => field.name.clone(),
            Some(_) if left == 0 => format!("{}: all", field.name),
            Some(_) => format!("{}: {copy}", field.name),
        }
    });
    let values = joined(values);
    sheet.blank();
    sheet.code(format!("impl<{ty}> {router}<{}>", joined(bounds.iter().map(|_| ty.clone()))));
    sheet.line("where");
    sheet.code(format!(
        "    {ty}: Clone + {},",
        bounds.iter().map(|bound| bound.as_str()).collect::<Vec<_>>().join(" + ")
    ));
    sheet.open("{");
    sheet.docs(
        &Paragraphs::sentence(
            "Creates a router from a single value that implements all the traits.",
        )
        .and("The value is cloned for each trait, so keep shared state in an `Arc`."),
    );
    sheet.open(format!("pub fn shared({}) -> Self {{", joined(parameters)));
    sheet.code(format!("Self {{ {values} }}"));
    sheet.close("}");
    sheet.close("}");
}

/// Prints the trait that stores audit records, and adds what the contract wants in them.
fn print_audit(contract: &Contract, root: &str, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    sheet.blank();
    sheet.open_trait(Paragraphs::sentence("Stores audit records."), &own_name("Audit", contract));
    for operation in contract.operations.iter().filter(|operation| has_audit_context(operation)) {
        let context = crate::operations::audit_context_name(operation);
        scope.glob(&format!("{root}::operations"));
        let names = &operation.names;
        let docs = format!("Returns the context for an audit record from `{}`.", names.wire);
        sheet.required_method(
            &Paragraphs::sentence(docs),
            format!("fn {}(&self, response: &{}) -> {context}", names.method, names.response),
        );
        sheet.blank();
    }
    let entry = scope.import("counterpart::server::AuditEntry");
    let unavailable = scope.import("counterpart::server::Unavailable");
    let docs =
        Paragraphs::sentence("Stores an audit record. This is called before the response is sent.");
    let outcome = format!("impl Future<Output = Result<(), {unavailable}>> + Send");
    sheet.required_method(&docs, format!("fn append(&self, entry: {entry}) -> {outcome}"));
    sheet.close("}");
}

/// Prints the method that calls handlers. If services have files of their own, it calls the
/// function in each file.
fn print_call(
    contract: &Contract,
    modules: &Modules<'_>,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let exchange = scope.import("counterpart::server::Exchange");
    let future = scope.import("counterpart::server::HandlerFuture");
    let audit = format!("self.{}", field_name("audit", contract));
    sheet.open(format!("fn call<'a>(&'a self, exchange: {exchange}<'a>) -> {future}<'a> {{"));
    if modules.is_split() {
        sheet.open("match exchange.service() {");
        for (index, service) in contract.services.iter().enumerate() {
            let audit =
                if takes_audit(contract, index) { format!("&{audit}, ") } else { String::new() };
            let call = format!("self.{}.dispatch({audit}exchange)", service.field);
            sheet.code(format!("{} => {call},", string(&service.wire)));
        }
        sheet.line("_ => exchange.unknown(),");
        sheet.close("}");
    } else {
        let handlers = contract
            .services
            .first()
            .map_or_else(String::new, |service| format!("self.{}", service.field));
        let targets = Targets { handlers: &handlers, audit: &audit, root: &modules.root(1) };
        dispatch::print_match(contract.operations.iter(), &targets, scope, sheet);
    }
    sheet.close("}");
}

/// Returns true if handlers of the service are called together with the implementation of `Audit`.
fn takes_audit(contract: &Contract, index: usize) -> bool {
    service::operations(contract, index).any(has_audit_context)
}

/// The name of the trait that calls the handlers of a service.
fn dispatcher_name(service: &Service, contract: &Contract) -> String {
    free_name(&format!("{}Handlers", service.rust), contract)
}

/// Prints the trait that calls the handlers of one service. `Unimplemented` implements it too.
pub(super) fn print_dispatcher(
    contract: &Contract,
    index: usize,
    root: &str,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let Some(service) = contract.services.get(index) else { return };
    let [exchange, future, unimplemented] = ["Exchange", "HandlerFuture", "Unimplemented"]
        .map(|name| scope.import(&format!("counterpart::server::{name}")));
    let name = &service.rust;
    let dispatcher = dispatcher_name(service, contract);
    let mut lifetimes = "'a".to_owned();
    let mut audit = "";
    if takes_audit(contract, index) {
        let bound = own_name("Audit", contract);
        scope.module("super", &bound);
        lifetimes = format!("'a, A: {bound}");
        audit = "audit: &'a A, ";
    }
    let signature = |audit: &str| {
        format!(
            "fn dispatch<{lifetimes}>(&'a self, {audit}exchange: {exchange}<'a>) -> {future}<'a>"
        )
    };
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(format!(
        "An implementation of [`{name}`], or [`{unimplemented}`]."
    )));
    sheet.code(format!(
        "#[diagnostic::on_unimplemented(message = \"the trait `{name}` is not implemented for \
         `{{Self}}`\")]"
    ));
    sheet.open(format!("pub trait {dispatcher}: Send + Sync + 'static {{"));
    sheet.line("#[doc(hidden)]");
    sheet.code(format!("{};", signature(audit)));
    sheet.close("}");
    sheet.blank();
    let ty = free_name("S", contract);
    sheet.open(format!("impl<{ty}: {name}> {dispatcher} for {ty} {{"));
    sheet.open(format!("{} {{", signature(audit)));
    let targets = Targets { handlers: "self", audit: "audit", root };
    dispatch::print_match(service::operations(contract, index), &targets, scope, sheet);
    sheet.close("}");
    sheet.close("}");
    sheet.blank();
    sheet.open(format!("impl {dispatcher} for {unimplemented} {{"));
    sheet.open(format!("{} {{", signature(&audit.replace("audit", "_"))));
    sheet.line("exchange.unimplemented()");
    sheet.close("}");
    sheet.close("}");
}

/// Prints the methods that check permissions, store audit records and return the keys of cursors.
fn print_policies(contract: &Contract, needs: Needs, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let mut method = |signature: String, body: String| {
        sheet.blank();
        sheet.open(format!("fn {signature} {{"));
        sheet.code(body);
        sheet.close("}");
    };
    let field = |name: &str| format!("self.{}", field_name(name, contract));
    if needs.gate.calls {
        let [caller, check, future, deny] = ["Caller", "Check", "CheckFuture", "deny"]
            .map(|name| scope.import(&format!("counterpart::server::{name}")));
        method(
            format!(
                "check<'a>(&'a self, caller: &'a {caller}, check: {check}<'a>) -> {future}<'a>"
            ),
            format!(
                "Box::pin(async move {{ {}.check(caller, check).await.map_err({deny}) }})",
                field("gate")
            ),
        );
    }
    if needs.gate.rows {
        let [caller, rows, future] = ["Caller", "RowCheck", "RowCheckFuture"]
            .map(|name| scope.import(&format!("counterpart::server::{name}")));
        method(
            format!(
                "check_rows<'a>(&'a self, caller: &'a {caller}, rows: {rows}<'a>) -> {future}<'a>"
            ),
            format!("Box::pin({}.check_rows(caller, rows))", field("gate")),
        );
    }
    if needs.audit {
        let [entry, future] = ["AuditEntry", "AuditFuture"]
            .map(|name| scope.import(&format!("counterpart::server::{name}")));
        method(
            format!("audit(&self, entry: {entry}) -> {future}<'_>"),
            format!("Box::pin({}.append(entry))", field("audit")),
        );
    }
    if needs.cursors {
        let keys = scope.import("counterpart::server::CursorKeys");
        method(
            format!("cursors(&self) -> Option<&{keys}>"),
            format!("Some(&{})", field("cursors")),
        );
    }
}
