//! The README of an SDK.

use counterpart_model::Contract;
use counterpart_model::interface::Difference;

use super::program::example_program;
use crate::interface::Interface;
use crate::options::{File, Options, Package};
use crate::print::docs::one_line;

const CALLS: &str = "\
`Client` has a method for each operation, whose arguments are the required inputs.
It returns a call with a setter for each optional input, and `types` has the schemas.

- Awaiting the call gives the body of the response, and `.reply()` also its status and header fields.
- The call of a list in pages has `.items()`, a stream over the items of all pages.
- An error has the server's message, and `error.problem()` is the error that the operation documents.
- A call has up to three attempts after a temporary failure, if that cannot do the work twice.
";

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

pub(crate) fn readme_file(
    contract: &Contract,
    package: &Package,
    options: &Options,
    interface: Interface,
) -> File {
    // The name of the document must not end the comment.
    let header = options.header().replace('>', "&gt;");
    let mut sections = vec![
        format!("<!-- {header} To take this file over, delete this line. -->\n"),
        format!("# {}\n", literal_text(&package.name)),
        format!(
            "Rust client of {}, version {}.\n",
            literal_text(&contract.title),
            literal_text(&contract.version.text)
        ),
    ];
    if let Some(program) = example_program(contract, package, options, interface) {
        let name = one_line(&package.name);
        sections.extend([
            "## Example\n".to_owned(),
            format!(
                "```sh\ncargo add {name}\ncargo add tokio --features macros,rt-multi-thread\n```\n"
            ),
            format!("```rust,no_run\n{program}```\n"),
            if interface.has(Difference::OwnedCalls) { CALLS } else { LEGACY_CALLS }.to_owned(),
        ]);
    }
    sections.push(FEATURES.to_owned());
    File { path: "README.md".to_owned(), text: sections.join("\n") }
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
