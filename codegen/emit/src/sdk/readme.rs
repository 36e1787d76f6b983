//! The README of an SDK.

use counterpart_model::Contract;
use counterpart_model::interface::Difference;

use super::program::{example_operation, example_program, scheme_counts};
use crate::client::credential_setter_name;
use crate::features::{FULL, Features, OTHER_TYPES, WEBHOOKS};
use crate::interface::Interface;
use crate::layout::Modules;
use crate::options::{File, Options, Package};
use crate::print::docs::one_line;

const CALLS: &str = "\
`Client` has a method for each operation, whose arguments are the required inputs.
It returns a call with a setter for each optional input, and `types` has the schemas.

- Awaiting the call gives the body of the response, and `.reply()` also its status and header fields.
- An error has the server's message, and `error.problem()` is the error that the operation documents.
- A call has up to three attempts after a temporary failure, if that cannot do the work twice.
";

const LISTS: &str =
    "- The call of a list in pages has `.items()`, a stream over the items of all pages.\n";

const LEGACY_CALLS: &str = "\
`client::Client` has a method for each operation.
The module `operations` has their requests, responses and errors, and `types` has the schemas.
With `.detailed()`, a reply or an error also has the status, the header fields and the body of the response.
";

const FEATURES: &str = "\
## Features

| feature | default | adds |
|---|---|---|
| `reqwest` | yes | `ReqwestTransport`, with HTTPS by rustls |
| `reqwest-no-tls` | no | the same transport, with the TLS library that your program enables in reqwest |
| `plain-http` | no | `PlainHttpTransport`, for `http://` only, which compiles faster |
| `reqwest-middleware` | no | `MiddlewareTransport`, over reqwest-middleware |
| `oauth2` | no | `OAuth2`, for client credentials and refresh tokens |
| `serde` | no | `Serialize` and `Deserialize` for the types of schemas |
";

pub(crate) fn readme_file(modules: &Modules<'_>, package: &Package, options: &Options) -> File {
    let Modules { contract, interface, features, .. } = *modules;
    // The name of the document must not end the comment.
    let header = options.header().replace('>', "&gt;");
    let version = match literal_text(&contract.version.text) {
        text if text.is_empty() => text,
        text => format!(", version {text}"),
    };
    let mut sections = vec![
        format!("<!-- {header} To take this file over, delete this line. -->\n"),
        format!("# {}\n", literal_text(&package.name)),
        format!("Rust client of {}{version}.\n", literal_text(&contract.title)),
    ];
    if let Some(program) = example_program(contract, package, options, interface) {
        let name = one_line(&package.name);
        sections.extend([
            "## Example\n".to_owned(),
            format!(
                "```sh\ncargo add {name}\ncargo add tokio --features macros,rt-multi-thread\n```\n"
            ),
            format!("```rust,no_run\n{program}```\n"),
            about_calls(contract, interface),
        ]);
    }
    if !contract.schemes.is_empty() {
        sections.push(credentials_section(contract, interface));
    }
    sections.push(FEATURES.to_owned());
    sections.extend(features.map(|features| parts_section(features, contract, &package.name)));
    File { path: "README.md".to_owned(), text: sections.join("\n") }
}

fn about_calls(contract: &Contract, interface: Interface) -> String {
    if !interface.has(Difference::OwnedCalls) {
        return LEGACY_CALLS.to_owned();
    }
    let mut policies = contract.operations.iter().map(|operation| &operation.policy);
    let has_lists = policies.any(|policy| policy.page.is_some() || policy.paging.is_some());
    format!("{CALLS}{}", if has_lists { LISTS } else { "" })
}

fn credentials_section(contract: &Contract, interface: Interface) -> String {
    let head =
        "## Credentials\n\n| method of the client | operations that name its scheme |\n|---|---|\n";
    let rows = contract.schemes.iter().zip(scheme_counts(contract)).map(|(scheme, count)| {
        format!("| `{}` | {count} |\n", credential_setter_name(scheme, contract, interface))
    });
    std::iter::once(head.to_owned()).chain(rows).collect()
}

/// The section about the features that select operations.
fn parts_section(features: &Features, contract: &Contract, package: &str) -> String {
    let example = example_operation(contract).and_then(|one| features.of_operation(one).first());
    let example = example.unwrap_or(OTHER_TYPES);
    let package = one_line(package);
    let mut lines = vec![
        "## Compile only what you use\n".to_owned(),
        format!("The default feature `{FULL}` enables all parts of the API."),
        "A program compiles faster if it names only those that it needs:\n".to_owned(),
        format!(
            "```sh\ncargo add {package} --no-default-features --features reqwest,{example}\n```\n"
        ),
        "If one is missing, the compiler names it.\n".to_owned(),
        "| feature | adds |\n|---|---|".to_owned(),
    ];

    lines.extend(features.tags().into_iter().map(|(feature, count)| match count {
        1 => format!("| `{feature}` | 1 operation, with its types |"),
        count => format!("| `{feature}` | {count} operations, with their types |"),
    }));
    if features.has_webhooks() {
        lines.push(format!("| `{WEBHOOKS}` | the receiver of webhooks, with their types |"));
    }
    lines.push(format!("| `{OTHER_TYPES}` | types that no other feature needs |\n"));
    lines.join("\n")
}

/// Escapes text for the middle of a line, so that Markdown shows it as it is.
fn literal_text(text: &str) -> String {
    let mut escaped = String::new();
    for character in one_line(text).trim().chars() {
        if "\\`*_~[]<>&$".contains(character) {
            escaped.push('\\');
        }
        escaped.push(character);
    }
    escaped
}
