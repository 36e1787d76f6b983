//! The `Router` struct, which holds the user's trait implementations, and its inherent methods.

use counterpart_model::{Contract, Service};

use super::fields::{
    Field, field_name, generic_fields, print_impl, router_fields, type_parameters,
};
use super::{Needs, dispatch, free_name, handler_impl, own_name, problem_name, server_scope};
use crate::arrange::served::served;
use crate::context::layout::Modules;
use crate::context::scope::Scope;
use crate::print::docs::Paragraphs;
use crate::print::literal::joined;
use crate::print::{NO_WRAP, Sheet, template};

/// The state of a webhook router's service. It's qualified, so that no trait's name can shadow it.
const NEEDS_SIGNATURE_CHECK: &str = "::counterpart::server::NeedsSignatureCheck";

/// A description of the generated router, for code that constructs one.
#[derive(Debug)]
pub struct RouterOutline {
    /// The struct's name in the `server` module.
    pub name: String,
    /// The fields that hold trait implementations.
    pub implementations: Vec<String>,
    /// The `CursorKeys` field, if any operation is paginated.
    pub cursor_keys: Option<String>,
    /// Whether there's a `shared` constructor, which takes one value that implements every trait.
    pub has_shared: bool,
    /// The name of the `Authenticator` trait.
    pub authenticator: String,
    /// The name of the `Credentials` struct.
    pub credentials: String,
}

/// Describes the router that is generated for a contract.
pub fn router_outline(contract: &Contract) -> RouterOutline {
    let contract = &served(contract);
    let fields = router_fields(|service| service.rust.clone(), &mut server_scope(contract));
    RouterOutline {
        name: own_name("Router", contract),
        implementations: generic_fields(&fields).map(|field| field.name.clone()).collect(),
        cursor_keys: Needs::new(contract).cursors.then(|| field_name("cursors", contract)),
        has_shared: has_shared(&fields),
        authenticator: own_name("Authenticator", contract),
        credentials: own_name("Credentials", contract),
    }
}

pub(super) fn print_router(
    modules: &Modules<'_>,
    receiver_leniency: Option<&str>,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let contract = modules.contract;
    let router = own_name("Router", contract);
    let fields = router_fields(|service| service_bound(service, modules), scope);
    let parameters = type_parameters(&fields);
    let handler = scope.server_item("Handler");

    sheet.blank();
    template!(
        sheet,
        "
        /// Holds your handlers. Call `into_service` to serve them.
        #[derive(Debug)]
        pub struct {router}<{parameters}> {{
            {fields}
        }}

        {inherent_impl}

        {shared_impl}

        {handler_impl}
        ",
        fields => for Field { name, ty, docs, .. } in &fields {
            sheet.docs(&Paragraphs::sentence(docs));
            sheet.line(format!("pub {name}: {ty},"));
        },
        inherent_impl => print_impl(&router, &fields, sheet, |sheet| {
            print_into_service(modules, receiver_leniency, scope, sheet);
            print_map_error(receiver_leniency.map(|_| NEEDS_SIGNATURE_CHECK), scope, sheet);
            print_with_authenticator(&fields, contract, sheet);
        }),
        shared_impl => if has_shared(&fields) {
            print_shared(&fields, contract, sheet);
        },
        handler_impl => print_impl(&format!("{handler} for {router}"), &fields, sheet, |sheet| {
            handler_impl::print_methods(modules, scope, sheet);
        }),
    );
}

/// Returns the trait that a service's field must implement: `Pets`, or `PetsHandlers` if each
/// service has its own file.
fn service_bound(service: &Service, modules: &Modules<'_>) -> String {
    if modules.is_split() {
        dispatch::dispatcher_name(service, modules.contract)
    } else {
        service.rust.clone()
    }
}

fn print_into_service(
    modules: &Modules<'_>,
    receiver_leniency: Option<&str>,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    scope.module(&format!("{}::surface", modules.root(1)), "SURFACE");
    let service = scope.server_item("Service");

    if let Some(leniency) = receiver_leniency {
        template!(
            sheet,
            "
            /// Converts the router into a service. To serve it, pass it to a `Receiver`, and choose
            /// whether that verifies signatures.
            pub fn into_service(self) -> {service}<{NEEDS_SIGNATURE_CHECK}> {{
                {service}::new(&SURFACE, self){leniency}.for_webhooks(){NO_WRAP}
            }}
            "
        );
        return;
    }
    template!(
        sheet,
        "
        /// Converts the router into a tower service, which you can also turn into an
        /// `axum::Router`.
        pub fn into_service(self) -> {service} {{
            {service}::new(&SURFACE, self){NO_WRAP}
        }}
        "
    );
}

/// `state` is the type argument of the service, if it has one.
fn print_map_error(state: Option<&str>, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let problem = problem_name(scope.contract);
    let mapped_router = scope.server_item("MappedRouter");
    let arguments = joined([problem.as_str()].into_iter().chain(state).map(str::to_owned));

    sheet.blank();
    template!(
        sheet,
        "
        /// Maps errors of type `E`, which handlers propagate with `?`, to the contract's documented
        /// errors.
        ///
        /// If `map` returns `None` or a problem that the operation doesn't declare, the error is
        /// treated as an internal error. Call this once for each error type.
        pub fn map_error<E: ::std::error::Error + 'static>(
            self,
            map: impl Fn(&E) -> Option<{problem}> + Send + Sync + 'static,
        ) -> {mapped_router}<{arguments}> {{
            {mapped_router}::new(self.into_service()).map_error(map)
        }}
        "
    );
}

/// Prints the method that swaps the authenticator, if there is one. Unlike a struct literal, a call
/// to it still compiles after the contract gains a tag.
fn print_with_authenticator(fields: &[Field], contract: &Contract, sheet: &mut Sheet) {
    if !Needs::new(contract).authenticator {
        return;
    }
    let router = own_name("Router", contract);
    let authenticator = field_name("authenticator", contract);
    let t = free_name("T", contract);
    let types = joined(
        generic_fields(fields)
            .map(|field| if field.name == authenticator { t.clone() } else { field.ty.clone() }),
    );
    let others = fields.iter().filter(|field| field.name != authenticator);
    let other_fields = joined(others.map(|Field { name, .. }| format!("{name}: self.{name}")));

    sheet.blank();
    template!(
        sheet,
        "
        /// Replaces the authenticator, for example in a test.
        pub fn with_authenticator<{t}>(self, {authenticator}: {t}) -> {router}<{types}> {{
            {router} {{ {authenticator}, {other_fields} }}
        }}
        "
    );
}

fn has_shared(fields: &[Field]) -> bool {
    // A single trait is enough, so that a program still compiles when the contract gains a tag.
    generic_fields(fields).next().is_some()
}

/// Prints the `shared` constructor, which returns, for example,
/// `Self { pets: all.clone(), gate: all, cursors }`.
fn print_shared(fields: &[Field], contract: &Contract, sheet: &mut Sheet) {
    let router = own_name("Router", contract);
    let t = free_name("T", contract);
    let types = joined(generic_fields(fields).map(|_| t.clone()));
    let traits: Vec<_> = fields.iter().filter_map(|field| field.bound.as_deref()).collect();
    let traits = traits.join(" + ");

    // A handler named `clone` would make the method call ambiguous.
    let has_clone = contract.operations.iter().any(|operation| operation.names.method == "clone");
    let clone = if has_clone { "Clone::clone(&all)" } else { "all.clone()" };
    let last_generic = fields.iter().rposition(|field| field.bound.is_some());
    let mut other_parameters = String::new();
    let mut values = Vec::new();
    for (index, Field { name, ty, bound, .. }) in fields.iter().enumerate() {
        if bound.is_some() {
            let value = if Some(index) == last_generic { "all" } else { clone };
            values.push(format!("{name}: {value}"));
        } else {
            other_parameters += &format!(", {name}: {ty}");
            values.push(name.clone());
        }
    }
    let values = joined(values);

    template!(
        sheet,
        "
        impl<{t}> {router}<{types}>
        where
            {t}: Clone + {traits},
        {{
            /// Creates a router from a single value that implements all the traits.
            ///
            /// The value is cloned for each trait, so keep shared state in an `Arc`.
            pub fn shared(all: {t}{other_parameters}) -> Self {{
                Self {{ {values} }}
            }}
        }}
        "
    );
}
