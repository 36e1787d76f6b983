//! The router's implementation of the runtime's `Handler` trait, which forwards to its fields.

use super::fields::field_name;
use super::{Needs, credentials, dispatch};
use crate::context::layout::Modules;
use crate::context::scope::Scope;
use crate::print::{Sheet, template};

/// Prints `call`, and a method for each policy that the contract uses.
pub(super) fn print_methods(modules: &Modules<'_>, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let needs = Needs::new(modules.contract);
    dispatch::print_call(modules, scope, sheet);
    if needs.authenticator {
        credentials::print_authenticate(scope, sheet);
    }
    if needs.gate.calls {
        print_check(scope, sheet);
    }
    if needs.gate.rows {
        print_check_rows(scope, sheet);
    }
    if needs.audit {
        print_audit(scope, sheet);
    }
    if needs.cursors {
        print_cursors(scope, sheet);
    }
}

fn print_check(scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let caller = scope.server_item("Caller");
    let check = scope.server_item("Check");
    let future = scope.server_item("CheckFuture");
    let deny = scope.server_item("deny");
    let gate = field_name("gate", scope.contract);

    sheet.blank();
    template!(
        sheet,
        "
        fn check<'a>(&'a self, caller: &'a {caller}, check: {check}<'a>) -> {future}<'a> {{
            Box::pin(async move {{ self.{gate}.check(caller, check).await.map_err({deny}) }})
        }}
        "
    );
}

fn print_check_rows(scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let caller = scope.server_item("Caller");
    let row_check = scope.server_item("RowCheck");
    let future = scope.server_item("RowCheckFuture");
    let gate = field_name("gate", scope.contract);

    sheet.blank();
    template!(
        sheet,
        "
        fn check_rows<'a>(&'a self, caller: &'a {caller}, rows: {row_check}<'a>) -> {future}<'a> {{
            Box::pin(self.{gate}.check_rows(caller, rows))
        }}
        "
    );
}

fn print_audit(scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let audit_entry = scope.server_item("AuditEntry");
    let future = scope.server_item("AuditFuture");
    let audit = field_name("audit", scope.contract);

    sheet.blank();
    template!(
        sheet,
        "
        fn audit(&self, entry: {audit_entry}) -> {future}<'_> {{
            Box::pin(self.{audit}.append(entry))
        }}
        "
    );
}

fn print_cursors(scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let cursor_keys = scope.server_item("CursorKeys");
    let cursors = field_name("cursors", scope.contract);

    sheet.blank();
    template!(
        sheet,
        "
        fn cursors(&self) -> Option<&{cursor_keys}> {{
            Some(&self.{cursors})
        }}
        "
    );
}
