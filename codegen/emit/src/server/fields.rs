//! The router's fields, and the generics that follow from them.

use counterpart_model::{Contract, Service};

use super::{Needs, free_name, own_name};
use crate::context::scope::Scope;
use crate::print::literal::joined;
use crate::print::{Sheet, template};

pub(super) struct Field {
    pub name: String,
    /// A type parameter such as `S1`, or a runtime type if there's no `bound`.
    pub ty: String,
    /// The trait that the type parameter must implement.
    pub bound: Option<String>,
    pub docs: String,
}

/// Returns a field for each service, followed by one for each policy that the contract uses.
pub(super) fn router_fields(
    service_bound: impl Fn(&Service) -> String,
    scope: &mut Scope<'_>,
) -> Vec<Field> {
    let contract = scope.contract;
    let mut fields = Vec::new();
    for (number, service) in (1..).zip(&contract.services) {
        let parameter = if contract.services.len() > 1 { &format!("S{number}") } else { "S" };
        fields.push(Field {
            name: service.field.clone(),
            ty: free_name(parameter, contract),
            bound: Some(service_bound(service)),
            docs: format!("Your implementation of [`{}`].", service.rust),
        });
    }

    let needs = Needs::new(contract);
    if needs.authenticator {
        fields.push(Field {
            name: field_name("authenticator", contract),
            ty: free_name("I", contract),
            bound: Some(own_name("Authenticator", contract)),
            docs: "Authenticates callers.".to_owned(),
        });
    }
    if needs.gate.any() {
        fields.push(Field {
            name: field_name("gate", contract),
            ty: free_name("G", contract),
            bound: Some(free_name("Gate", contract)),
            docs: "Checks permissions.".to_owned(),
        });
    }
    if needs.cursors {
        fields.push(Field {
            name: field_name("cursors", contract),
            ty: scope.server_item("CursorKeys"),
            bound: None,
            docs: "The keys used to encrypt and authenticate pagination cursors.".to_owned(),
        });
    }
    if needs.audit {
        fields.push(Field {
            name: field_name("audit", contract),
            ty: free_name("A", contract),
            bound: Some(own_name("Audit", contract)),
            docs: "Stores audit records.".to_owned(),
        });
    }
    fields
}

/// Returns a policy's field name, with a trailing underscore if a service already uses it.
pub(super) fn field_name(name: &str, contract: &Contract) -> String {
    if contract.services.iter().any(|service| service.field == name) {
        format!("{name}_")
    } else {
        name.to_owned()
    }
}

pub(super) fn generic_fields(fields: &[Field]) -> impl Iterator<Item = &Field> {
    fields.iter().filter(|field| field.bound.is_some())
}

/// Returns the router's type parameters, such as `S1, S2, I`. There's always at least one, because
/// every operation belongs to a service.
pub(super) fn type_parameters(fields: &[Field]) -> String {
    joined(generic_fields(fields).map(|field| field.ty.clone()))
}

/// Prints a generic `impl` block, whose `target` is `Router` or `Handler for Router`.
pub(super) fn print_impl(
    target: &str,
    fields: &[Field],
    sheet: &mut Sheet,
    mut print_methods: impl FnMut(&mut Sheet),
) {
    let parameters = type_parameters(fields);
    let bounds: Vec<String> = fields
        .iter()
        .filter_map(|Field { ty, bound, .. }| bound.as_ref().map(|bound| format!("{ty}: {bound}")))
        .collect();

    if bounds.len() <= 2 {
        let bounds = joined(bounds);
        template!(
            sheet,
            "
            impl<{bounds}> {target}<{parameters}> {{
                {methods}
            }}
            ",
            methods => print_methods(sheet),
        );
    } else {
        template!(
            sheet,
            "
            impl<{parameters}> {target}<{parameters}>
            where
                {bounds}
            {{
                {methods}
            }}
            ",
            bounds => for bound in &bounds {
                sheet.line(format!("{bound},"));
            },
            methods => print_methods(sheet),
        );
    }
}
