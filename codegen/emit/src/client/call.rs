//! An operation's client method, and the call type that it returns.
//!
//! Required inputs are arguments, so adding one is a compile error until callers pass it. Optional
//! inputs are setters, so adding one doesn't affect callers:
//!
//! ```text
//! client.list_pets(owner).tag("cat").await
//! ```

use counterpart_model::{Operation, OperationNames};

use super::list::PagedList;
use super::method_docs::method_docs;
use super::names::{method_name, setter_name};
use super::wait::Polling;
use crate::context::deprecation;
use crate::context::scope::Scope;
use crate::operations::{Input, InputKind, Output, inputs, output, request_fields};
use crate::print::docs::one_line;
use crate::print::literal::joined;
use crate::print::{NO_WRAP, Sheet, template};

/// The limit for Clippy's `too_many_arguments` lint, including `self`.
const MAX_PARAMETERS: usize = 7;

/// Prints a method on `client` for each operation, followed by the call types.
pub(super) fn print_operations(
    client: &str,
    operations: &[&Operation],
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let all_inputs: Vec<_> = operations.iter().map(|operation| inputs(operation, scope)).collect();

    template!(
        sheet,
        "
        impl {client} {{
            {methods}
        }}
        {call_types}
        ",
        methods => for (operation, inputs) in operations.iter().zip(&all_inputs) {
            print_method(operation, inputs, scope, sheet);
        },
        call_types => for (operation, inputs) in operations.iter().zip(&all_inputs) {
            print_call_type(client, operation, inputs, scope, sheet);
            print_call_impl(operation, scope, sheet);
        },
    );
}

/// Returns a name like `GetPetCall`. None of an operation's other types use this suffix.
fn call_name(operation: &Operation) -> String {
    format!("{}Call", operation.names.stem)
}

/// Prints an operation's method.
///
/// It's `#[inline]` so that unused operations produce no machine code.
fn print_method(
    operation: &Operation,
    inputs: &[Input<'_>],
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let method = method_name(operation, scope.contract);
    let call = call_name(operation);
    let request_type = &operation.names.request;
    let mut parameters = vec!["&self".to_owned()];
    let request = if let Some(fields_struct) = request_fields(operation, scope) {
        parameters.push(format!("fields: {fields_struct}"));
        format!("{request_type}::new(fields)")
    } else if inputs.is_empty() {
        format!("{request_type} {{}}")
    } else {
        parameters.extend(inputs.iter().filter(|input| input.is_required).map(method_parameter));
        let fields = joined(inputs.iter().map(field_initializer));
        format!("{request_type} {{ {fields} }}")
    };

    let has_many_parameters = parameters.len() > MAX_PARAMETERS;
    // In a script without case, a parameter can have the same name as a variant of its enum.
    let may_match_variant = inputs.iter().any(|input| input.is_required && !input.field.is_ascii());
    let parameters = joined(parameters);

    sheet.blank();
    template!(
        sheet,
        "
        {docs}
        {deprecated}
        {allow_many_arguments}
        {allow_variant_name}
        #[inline]
        pub fn {method}({parameters}) -> {call} {{
            self.call({request})
        }}
        ",
        docs => sheet.docs(&method_docs(operation, inputs, scope)),
        deprecated => deprecation::print_for_method(operation, sheet),
        allow_many_arguments => if has_many_parameters {
            sheet.line("#[allow(clippy::too_many_arguments, reason = \"all are required\")]");
        },
        allow_variant_name => if may_match_variant {
            sheet.line(
                "#[allow(bindings_with_variant_name, reason = \"depends on the contract\")]",
            );
        },
    );
}

fn method_parameter(input: &Input<'_>) -> String {
    let Input { field, ty, .. } = input;
    if input.takes_text() {
        format!("{field}: impl Into<String>")
    } else {
        format!("{field}: {ty}")
    }
}

fn field_initializer(input: &Input<'_>) -> String {
    let field = input.field;
    if !input.is_required {
        return format!("{field}: None");
    }
    match input.kind {
        InputKind::Text | InputKind::Unchecked => format!("{field}: {field}.into()"),
        InputKind::Plain => field.to_owned(),
    }
}

fn print_call_type(
    client: &str,
    operation: &Operation,
    inputs: &[Input<'_>],
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let Output { ty: output, from_response } = output(operation, scope);
    let operation_id = one_line(&operation.names.wire);
    let call = call_name(operation);
    scope.import_macro("call");

    sheet.blank();
    template!(
        sheet,
        "
        call! {{
            /// A call to `{operation_id}`. Awaiting it sends the request and returns `{output}` on
            /// success.
            pub struct {call} for {client}:
            {types_and_setters}
            output {output} = {from_response};{NO_WRAP}
        }}
        ",
        types_and_setters => print_types_and_setters(operation, inputs, sheet),
    );
}

fn print_types_and_setters(operation: &Operation, inputs: &[Input<'_>], sheet: &mut Sheet) {
    let OperationNames { request, response, error, .. } = &operation.names;
    if inputs.iter().all(|input| input.is_required) {
        sheet.line(format!("{request} => {response} | {error} {{}}"));
        return;
    }

    template!(
        sheet,
        "
        {request} => {response} | {error} {{
            {setters}
        }}
        ",
        setters => for input in inputs.iter().filter(|input| !input.is_required) {
            print_setter(operation, input, sheet);
        },
    );
}

fn print_setter(operation: &Operation, input: &Input<'_>, sheet: &mut Sheet) {
    let Input { field, ty, .. } = input;
    let setter = setter_name(field, operation);
    let conversion = if input.kind == InputKind::Unchecked { " => Into::into" } else { "" };

    sheet.docs(&input.docs);
    if input.is_deprecated {
        sheet.line("#[deprecated]");
    }
    sheet.code(format!("{setter}({field}: {ty}{conversion}),"));
}

/// Prints a call's additional methods, if its operation is paginated or long-running.
fn print_call_impl(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let list = PagedList::for_operation(operation, scope);
    let polling = Polling::for_operation(operation, scope);
    if list.is_none() && polling.is_none() {
        return;
    }

    let call = call_name(operation);
    sheet.blank();
    template!(
        sheet,
        "
        impl {call} {{
            {items_and_pages}
            {wait}
        }}
        ",
        items_and_pages => if let Some(list) = &list {
            list.print_items_and_pages(scope, sheet);
        },
        wait => if let Some(polling) = &polling {
            polling.print_wait_method(scope, sheet);
        },
    );
}
