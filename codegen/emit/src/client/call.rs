//! The method of an operation, and the type of its call.
//!
//! Required inputs are arguments, so that a new one does not compile until callers pass it.
//! Optional inputs are setters, so that a new one changes nothing:
//!
//! ```text
//! client.list_pets(owner).tag("cat").await
//! ```

use counterpart_model::Operation;

use super::list::List;
use super::method_docs::method_docs;
use super::names::{method_name, setter_name};
use super::wait::Work;
use crate::operations::{Input, inputs, output, request_fields};
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::joined;
use crate::scope::Scope;

/// Clippy's limit, without `self`.
const MOST_ARGUMENTS: usize = 6;

/// Prints the methods of `client` for these operations, and then their call types.
pub(super) fn print_operations(
    client: &str,
    operations: &[&Operation],
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let all_inputs: Vec<_> = operations.iter().map(|operation| inputs(operation, scope)).collect();

    sheet.open(format!("impl {client} {{"));
    for (operation, inputs) in operations.iter().zip(&all_inputs) {
        print_method(operation, inputs, scope, sheet);
    }
    sheet.close("}");

    for (operation, inputs) in operations.iter().zip(&all_inputs) {
        print_call_type(client, operation, inputs, scope, sheet);
        print_further_methods(operation, scope, sheet);
    }
}

/// `GetPetCall`. No other type of an operation has this suffix.
fn call_name(operation: &Operation) -> String {
    format!("{}Call", operation.names.stem)
}

fn print_method(
    operation: &Operation,
    inputs: &[Input<'_>],
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let Arguments { parameters, request } = Arguments::new(operation, inputs, scope);

    sheet.blank();
    sheet.docs(&method_docs(operation, inputs, scope));
    crate::deprecation::print_for_method(operation, scope, sheet);
    if parameters.len() - 1 > MOST_ARGUMENTS {
        sheet.line("#[allow(clippy::too_many_arguments, reason = \"all are required\")]");
    }
    // In a script without case, a parameter can have the same name as a variant of its enum.
    if inputs.iter().any(|input| input.is_required && !input.field.is_ascii()) {
        sheet.line("#[allow(bindings_with_variant_name, reason = \"depends on the contract\")]");
    }
    // Only the operations that a program calls get machine code then.
    sheet.line("#[inline]");
    let name = method_name(operation, scope.contract);
    sheet.open(format!("pub fn {name}({}) -> {} {{", joined(parameters), call_name(operation)));
    sheet.code(format!("self.call({request})"));
    sheet.close("}");
}

/// The arguments of an operation's method.
struct Arguments {
    /// Their declarations, beginning with `&self`.
    parameters: Vec<String>,
    /// The expression that makes the request of them.
    request: String,
}

impl Arguments {
    fn new(operation: &Operation, inputs: &[Input<'_>], scope: &Scope<'_>) -> Self {
        let request = &operation.names.request;
        let mut parameters = vec!["&self".to_owned()];
        if let Some(fields) = request_fields(operation, scope) {
            parameters.push(format!("fields: {fields}"));
            return Self { parameters, request: format!("{request}::new(fields)") };
        }

        let mut fields = Vec::new();
        for input in inputs {
            let Input { field, ty, is_required, is_unchecked, .. } = input;
            let takes_text = input.takes_text();
            if *is_required {
                let ty = if takes_text { "impl Into<String>" } else { ty };
                parameters.push(format!("{field}: {ty}"));
            }
            fields.push(match (is_required, takes_text || *is_unchecked) {
                (false, _) => format!("{field}: None"),
                (true, true) => format!("{field}: {field}.into()"),
                (true, false) => (*field).to_owned(),
            });
        }

        let request = if fields.is_empty() {
            format!("{request} {{}}")
        } else {
            format!("{request} {{ {} }}", joined(fields))
        };
        Self { parameters, request }
    }
}

fn print_call_type(
    client: &str,
    operation: &Operation,
    inputs: &[Input<'_>],
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let names = &operation.names;
    let output = output(operation, scope);
    scope.import_macro("call");

    sheet.blank();
    sheet.open("call! {");
    sheet.docs(&Paragraphs::sentence(format!(
        "A call to `{}`. Awaiting it sends the request and returns `{}` on success.",
        names.wire, output.ty
    )));
    sheet.line(format!("pub struct {} for {client}:", call_name(operation)));
    let types = format!("{} => {} | {}", names.request, names.response, names.error);
    let optional: Vec<_> = inputs.iter().filter(|input| !input.is_required).collect();
    if optional.is_empty() {
        sheet.line(format!("{types} {{}}"));
    } else {
        sheet.open_unbroken(format!("{types} {{"));
        optional.into_iter().for_each(|input| print_setter(operation, input, sheet));
        sheet.close("}");
    }
    sheet.line(format!("output {} = {};", output.ty, output.from_response));
    sheet.close("}");
}

fn print_setter(operation: &Operation, input: &Input<'_>, sheet: &mut Sheet) {
    let Input { field, ty, .. } = input;
    let conversion = if input.is_unchecked { " => Into::into" } else { "" };
    sheet.docs(&input.docs);
    if input.is_deprecated {
        sheet.line("#[deprecated]");
    }
    sheet.code(format!("{}({field}: {ty}{conversion}),", setter_name(field, operation)));
}

/// The methods for a list and for long-running work.
fn print_further_methods(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let list = List::of(operation, scope);
    let work = Work::of(operation, scope);
    if list.is_none() && work.is_none() {
        return;
    }

    sheet.blank();
    sheet.open(format!("impl {} {{", call_name(operation)));
    if let Some(list) = list {
        list.print_methods(scope, sheet);
    }
    if let Some(work) = work {
        work.print_method(scope, sheet);
    }
    sheet.close("}");
}
