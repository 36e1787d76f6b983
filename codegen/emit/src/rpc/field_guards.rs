//! The `FIELD_GUARDS` table in the `descriptors` module, which lists the fields that servers clear
//! or refuse.

use counterpart_model::rpc::{ClosedEnum, Filter, FilterAction, MethodGuards};

use super::Input;
use crate::print::literal::{joined, string};
use crate::print::{NO_WRAP, Sheet, template};

pub(super) fn has_field_guards(input: Input<'_>) -> bool {
    input.options.sides.server() && !input.contract.field_guards.is_empty()
}

pub(super) fn print_field_guards(input: Input<'_>, sheet: &mut Sheet) {
    let guards = &input.contract.field_guards;

    sheet.blank();
    template!(
        sheet,
        r#"
        #[allow(dead_code, reason = "a feature can disable the server")]
        pub(super) static FIELD_GUARDS: counterpart_grpc::__private::FieldGuards =
            counterpart_grpc::field_guards! {{
                input_only {{
                    {input_only}
                }}
                output_only {{
                    {output_only}
                }}
                {methods}
            }};
        "#,
        input_only => print_filter(&guards.input_only, sheet),
        output_only => print_filter(&guards.output_only, sheet),
        methods => for ((service, method), own) in &guards.methods {
            print_method(service, method, own, sheet);
        },
    );
}

/// Prints the call that passes the table to a service's `Server`, if there is a table. `shared` is
/// the path to the modules that all services share.
pub(super) fn print_setter(input: Input<'_>, shared: &str, service: &str, sheet: &mut Sheet) {
    if has_field_guards(input) {
        let service = string(service);
        template!(
            sheet,
            "
            .guard_fields({service}, &{shared}::descriptors::FIELD_GUARDS){NO_WRAP}
            "
        );
    }
}

/// Prints lines such as `"shop.Order" 2 => Enter("shop.Card"),`.
fn print_filter(filter: &Filter, sheet: &mut Sheet) {
    for ((message, number), action) in filter {
        let action = match action {
            FilterAction::Clear => "Clear".to_owned(),
            FilterAction::Reset(record) => format!("Reset(b\"{}\")", record.escape_ascii()),
            FilterAction::Enter(inner) => format!("Enter({})", string(inner)),
            FilterAction::Unpack => "Unpack".to_owned(),
        };
        sheet.line(format!("{} {number} => {action},", string(message)));
    }
}

fn print_method(service: &str, method: &str, guards: &MethodGuards, sheet: &mut Sheet) {
    let service = string(service);
    let method = string(method);
    template!(
        sheet,
        "
        {service} {method} {{
            {response}
            {request}
            {kept}
            {enums}
        }}
        ",
        response => if let Some(response) = &guards.response {
            sheet.line(format!("response {};", string(response)));
        },
        request => if let Some(request) = &guards.request {
            sheet.line(format!("request {};", string(request)));
        },
        kept => for path in &guards.kept {
            sheet.line(format!("keep {path:?};"));
        },
        enums => for ClosedEnum { number, name, values } in &guards.enums {
            let values = joined(values.iter().map(i32::to_string));
            sheet.line(format!("enum {number} {} [{values}];", string(name)));
        },
    );
}
