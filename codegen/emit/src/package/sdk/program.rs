//! The example in the README of an SDK: a program that calls one operation.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use counterpart_model::{Contract, Method, Operation, Presence, Scheme, SchemeKind, Server};

use crate::client::example::{example_arguments, example_value};
use crate::client::{credential_setter_name, method_name};
use crate::context::scope::Scope;
use crate::operations::{inputs, request_fields};
use crate::options::{Membership, Options, Package};
use crate::print::Sheet;
use crate::print::constant::constant_name;
use crate::print::identifier::identifier;
use crate::print::literal::{joined, string};

const MAIN: &str = "async fn main() -> Result<(), Box<dyn std::error::Error>> {";

/// The source of the program, unless the contract has no operations.
pub(super) fn example_program(
    contract: &Contract,
    package: &Package,
    options: &Options,
) -> Option<String> {
    let operation = example_operation(contract)?;
    let library = library_name(contract, package);
    let version = options
        .evolution
        .as_ref()
        .map(|_| format!(", {library}::version::{}", contract.version.rust));
    let schemes = schemes_of(contract, operation, &scheme_counts(contract)).into_iter();
    let credentials: String = schemes
        .filter_map(|index| contract.schemes.get(index))
        .map(|scheme| credential_call(scheme, &credential_setter_name(scheme, contract), &library))
        .collect();
    let base_url = base_url(contract, &library);
    let version = version.unwrap_or_default();

    let mut sheet = Sheet::default();
    sheet.line(format!("use {library}::prelude::*;"));
    sheet.blank();
    sheet.line("#[tokio::main]");
    sheet.open(MAIN);
    sheet.line(format!("let client = Client::new({base_url}{version}){credentials};"));
    sheet.code(format!("let output = client.{}.await?;", call_or_outline(contract, operation)));
    sheet.line(r#"println!("{output:?}");"#);
    sheet.line("Ok(())");
    sheet.close("}");
    Some(sheet.finish())
}

/// The operation that suits an example best.
pub(crate) fn example_operation(contract: &Contract) -> Option<&Operation> {
    let counts = scheme_counts(contract);
    contract.operations.iter().min_by_key(|operation| Drawbacks::of(contract, operation, &counts))
}

/// For each security scheme, the number of operations that name it.
fn scheme_counts(contract: &Contract) -> Vec<usize> {
    let names = |operation: &Operation, index: usize| {
        let mut all = operation.security.alternatives.iter().flat_map(|one| &one.schemes);
        all.any(|(id, _)| id.0 as usize == index)
    };
    let count = |index| contract.operations.iter().filter(|one| names(one, index)).count();
    (0..contract.schemes.len()).map(count).collect()
}

/// The call of an operation, with `todo!()` in place of inputs that need knowledge of the API.
pub(crate) fn call_or_outline(contract: &Contract, operation: &Operation) -> String {
    let mut scope = Scope::beside_types(contract, BTreeSet::new());
    let fields = request_fields(operation, &scope);
    let text = if fields.is_some() { r#""example".to_owned()"# } else { r#""example""# };

    let required = inputs(operation, &mut scope).into_iter().filter(|input| input.is_required);
    let arguments = required.map(|input| {
        let field = input.field;
        let parameter = operation.parameters.iter().find(|one| one.name.rust == field);
        let value = parameter.and_then(|one| example_value(scope.resolved(&one.ty), text));
        let value = value.or_else(|| input.takes_text().then(|| text.to_owned()));
        (field, value.unwrap_or_else(|| format!("todo!({})", string(field))))
    });
    let arguments = match fields {
        Some(fields) => {
            let named = arguments.map(|(field, value)| format!("{field}: {value}"));
            format!("{fields} {{ {} }}", joined(named))
        }
        None => joined(arguments.map(|(_, value)| value)),
    };
    format!("{}({arguments})", method_name(operation, contract))
}

/// The reasons against an operation as the example, the most serious first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent keys of an order")]
struct Drawbacks {
    always_fails: bool,
    /// Readers run the example with their real credentials.
    may_change_data: bool,
    deletes: bool,
    is_deprecated: bool,
    lacks_arguments: bool,
    /// The server is unlikely to know a value that the example makes up.
    needs_values: bool,
    /// The reader's next call should work with the credentials of the example.
    rarity_of_credentials: Reverse<Option<usize>>,
    required_parameters: usize,
}

impl Drawbacks {
    fn of(contract: &Contract, operation: &Operation, counts: &[usize]) -> Self {
        let required = operation
            .parameters
            .iter()
            .filter(|parameter| parameter.presence == Presence::Required)
            .count();
        Self {
            always_fails: operation.responses.is_empty(),
            may_change_data: operation.method != Method::Get,
            deletes: operation.method == Method::Delete,
            is_deprecated: operation.deprecated,
            lacks_arguments: example_arguments(contract, operation).is_none(),
            needs_values: required > 0,
            rarity_of_credentials: rarity(&schemes_of(contract, operation, counts), counts),
            required_parameters: required,
        }
    }
}

/// The name of the crate in a path.
pub(crate) fn library_name(contract: &Contract, package: &Package) -> String {
    let name = if package.membership == Membership::Published {
        &contract.name.wire
    } else {
        &package.name
    };
    identifier(&name.replace('-', "_"))
}

/// An expression for the first absolute URL in `servers`. Without one, the environment has the URL.
fn base_url(contract: &Contract, library: &str) -> String {
    let is_usable = |url: &String| {
        (url.starts_with("https://") || url.starts_with("http://")) && !url.contains('{')
    };
    if let Some(url) = contract.servers.iter().map(Server::default_url).find(is_usable) {
        return string(&url);
    }
    let origin = variable(library, "URL");
    let relative = contract.servers.iter().find(|server| server.url.starts_with('/'));
    match relative.and_then(Server::base_path) {
        Some(path) => format!("{origin} + {}", string(&path)),
        None => origin,
    }
}

/// The indexes of the schemes in the alternative that most operations can use. Many documents
/// declare a scheme without requiring it anywhere.
fn schemes_of(contract: &Contract, operation: &Operation, counts: &[usize]) -> Vec<usize> {
    let security = &operation.security;
    let mut choices: Vec<Vec<usize>> = security
        .alternatives
        .iter()
        .filter(|alternative| !alternative.schemes.is_empty())
        .map(|alternative| alternative.schemes.iter().map(|(id, _)| id.0 as usize).collect())
        .collect();
    if choices.is_empty() && !security.ignores_credentials {
        choices.extend((0..contract.schemes.len()).map(|index| vec![index]));
    }
    choices.into_iter().min_by_key(|schemes| rarity(schemes, counts)).unwrap_or_default()
}

/// Sorts the schemes that most operations name first, and no schemes last.
fn rarity(schemes: &[usize], counts: &[usize]) -> Reverse<Option<usize>> {
    Reverse(schemes.iter().filter_map(|index| counts.get(*index).copied()).min())
}

/// A call such as `.with_token(std::env::var("PETS_TOKEN")?)`.
fn credential_call(scheme: &Scheme, setter: &str, library: &str) -> String {
    let name = scheme.name.rust.trim_start_matches("r#");
    let arguments = match scheme.kind {
        SchemeKind::MutualTls => String::new(),
        SchemeKind::Basic => {
            format!("&{}, &{}", variable(library, "USER"), variable(library, "PASSWORD"))
        }
        _ => variable(library, name),
    };
    format!(".{setter}({arguments})")
}

/// An expression that reads a variable of the environment, whose name begins with that of the
/// crate.
fn variable(library: &str, name: &str) -> String {
    format!("std::env::var(\"{}_{}\")?", constant_name(library), constant_name(name))
}
