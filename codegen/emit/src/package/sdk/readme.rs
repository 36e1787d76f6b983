//! The README of an SDK.

use counterpart_model::Contract;

use super::program::{example_operation, example_program};
use crate::client::credential_setter_name;
use crate::context::features::{FULL, Features, OTHER_TYPES, WEBHOOKS};
use crate::context::layout::Modules;
use crate::options::{File, Package};
use crate::print::docs::one_line;

const CALLS: &str = "\
`Client` has a method for each operation, which takes the required inputs as arguments.
Use the setters on the returned call for optional inputs. Schema types are in the `types` module.

- Awaiting a call returns the response body. Use `.reply()` to get the status and headers too.
- Errors include the server's message. Use `error.problem()` to match on documented errors.
- Transient failures are retried up to twice, as long as a retry can't duplicate the operation.
";

const LISTS: &str = "- For paginated operations, `.items()` streams the items from every page.\n";

const FEATURES: &str = "\
## Features

| Feature | Default | Enables |
|---|---|---|
| `reqwest` | yes | `ReqwestTransport`, with HTTPS via rustls |
| `reqwest-no-tls` | no | The same transport, using the TLS library that you enable in reqwest |
| `plain-http` | no | `PlainHttpTransport`, which compiles faster but only supports `http://` |
| `reqwest-middleware` | no | `MiddlewareTransport`, built on reqwest-middleware |
| `oauth2` | no | `OAuth2`, for client credentials and refresh tokens |
| `serde` | no | `Serialize` and `Deserialize` for schema types |
";

pub(crate) fn readme_file(modules: &Modules<'_>, package: &Package) -> File {
    let Modules { contract, options, features, .. } = *modules;
    // The name of the document must not end the comment.
    let header = options.header().replace('>', "&gt;");
    let version = match literal_text(&contract.version.text) {
        text if text.is_empty() => text,
        text => format!(", version {text}"),
    };
    let mut sections = vec![
        format!("<!-- {header} To maintain this file yourself, delete this line. -->\n"),
        format!("# {}\n", literal_text(&package.name)),
        format!("Rust client for {}{version}.\n", literal_text(&contract.title)),
    ];
    if let Some(program) = example_program(contract, package, options) {
        let name = one_line(&package.name);
        sections.extend([
            "## Example\n".to_owned(),
            format!(
                "```sh\ncargo add {name}\ncargo add tokio --features macros,rt-multi-thread\n```\n"
            ),
            format!("```rust,no_run\n{program}```\n"),
            about_calls(contract),
        ]);
    }
    if !contract.schemes.is_empty() {
        sections.push(credentials_section(contract));
    }
    sections.push(FEATURES.to_owned());
    sections.extend(features.map(|features| parts_section(features, contract, &package.name)));
    File { path: "README.md".to_owned(), text: sections.join("\n") }
}

fn about_calls(contract: &Contract) -> String {
    let mut policies = contract.operations.iter().map(|operation| &operation.policy);
    let has_lists = policies.any(|policy| policy.page.is_some() || policy.paging.is_some());
    format!("{CALLS}{}", if has_lists { LISTS } else { "" })
}

fn credentials_section(contract: &Contract) -> String {
    let head = "## Credentials\n\n| Client method | Security scheme |\n|---|---|\n";
    let rows = contract.schemes.iter().map(|scheme| {
        let setter = credential_setter_name(scheme, contract);
        format!("| `{setter}` | {} |\n", literal_text(&scheme.name.wire).replace('|', "\\|"))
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
        format!("The default `{FULL}` feature enables the entire API."),
        "To speed up compilation, enable only the parts you need:\n".to_owned(),
        format!(
            "```sh\ncargo add {package} --no-default-features --features reqwest,{example}\n```\n"
        ),
        "If you use a disabled part, the compiler tells you which feature to enable.\n".to_owned(),
        "| Feature | Enables |\n|---|---|".to_owned(),
    ];

    for feature in features.tags() {
        lines.push(format!("| `{feature}` | This tag's operations and their types |"));
    }
    if features.has_webhooks() {
        lines.push(format!("| `{WEBHOOKS}` | The webhook receiver and its types |"));
    }
    lines.push(format!("| `{OTHER_TYPES}` | Types that no other feature uses |\n"));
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
