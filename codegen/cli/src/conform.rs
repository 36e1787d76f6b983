//! `counterpart conform`: compares a running server with an OpenAPI document.

use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use counterpart_build::{Build, Language};
use counterpart_conform::http::{Calls, Client, Document, Options, Outcome, Plan, Report, Topic};

use crate::ExitStatus;

const CONFORM_HELP: &str = "\
Each operation gets valid requests with values at their limits, and requests with exactly one fault each, such as a missing
property or a text that is one character too long. Ids come from earlier responses. Reported are
  - responses whose status, header fields, media type or body the document does not declare
  - invalid requests that are accepted, valid ones that are refused, and server errors
  - requests that succeed without the declared credentials
  - new resources that cannot be read, and deleted ones that can
  - the statuses and error codes that no request has reached

Nothing that changes data is sent, unless you add `--all`. It also sends POST, PUT, PATCH and DELETE, with invented data: use
it on a server for tests. It changes and deletes only resources that it has created, or that you name. Each failure has a `curl`
command that shows it again; credentials are variables in it.

Examples:
  counterpart conform http://localhost:8080 openapi.yaml
  counterpart conform http://localhost:8080/v1 openapi.yaml --all --value petId=7
  counterpart conform https://api.example.com openapi.yaml --header \"Authorization: Bearer $TOKEN\"

Exit codes:
  0  no difference was found
  1  the server differs from the document, or no request succeeded
  2  wrong usage, an unreadable document, or no connection to the server";

#[derive(Debug, Args)]
#[command(after_help = CONFORM_HELP)]
pub(crate) struct Conform {
    /// Address of the server, to which the paths of the document are added. Without a path, that of `servers` is tried.
    pub(crate) url: String,
    /// OpenAPI 3 document, YAML or JSON.
    pub(crate) document: PathBuf,
    /// Also call operations that may change data.
    #[arg(long)]
    pub(crate) all: bool,
    /// Header field for each request, such as credentials. Can be repeated.
    #[arg(short = 'H', long, value_name = "NAME: VALUE", value_parser = header)]
    pub(crate) header: Vec<(String, String)>,
    /// Value for parameters and properties with this name, such as the id of an existing resource. Can be repeated.
    #[arg(long, value_name = "NAME=VALUE", value_parser = value)]
    pub(crate) value: Vec<(String, String)>,
    /// Let this operation change data that the run has not created: `PUT /settings`, or an `operationId`. Can be repeated.
    #[arg(long, value_name = "OPERATION", requires = "all")]
    pub(crate) overwrite: Vec<String>,
    /// Turn checks off: `security`, `life-cycle` or `acceptance`. Can be repeated.
    #[arg(long, value_name = "CHECKS")]
    pub(crate) skip: Vec<Topic>,
    /// Maximum number of requests to each operation.
    #[arg(long, value_name = "NUMBER", default_value_t = Options::default().requests)]
    pub(crate) requests: usize,
    /// Maximum duration of the whole run, in seconds.
    #[arg(long, value_name = "SECONDS", default_value_t = 60)]
    pub(crate) time: u64,
    /// Maximum time to wait for a response, in seconds.
    #[arg(long, value_name = "SECONDS", default_value_t = 10)]
    pub(crate) timeout: u64,
    /// Seed of the generated values. The same seed yields the same requests.
    #[arg(long, value_name = "NUMBER", default_value_t = 1)]
    pub(crate) seed: u64,
    /// Form of the report: `text`, `json` or `junit`.
    #[arg(long, default_value = "text", value_name = "FORMAT")]
    pub(crate) format: counterpart_conform::http::Format,
}

fn header(text: &str) -> Result<(String, String), &'static str> {
    split(text, ':').ok_or("expected a name, a colon and a value: `Authorization: Bearer 123`")
}

fn value(text: &str) -> Result<(String, String), &'static str> {
    split(text, '=').ok_or("expected a name, an equals sign and a value: `petId=7`")
}

fn split(text: &str, separator: char) -> Option<(String, String)> {
    let (name, value) = text.split_once(separator)?;
    Some((name.trim().to_owned(), value.trim().to_owned()))
}

pub(crate) fn run(arguments: &Conform) -> Result<ExitStatus, String> {
    let language = Build::new(&arguments.document).language()?;
    if language != Language::OpenApi {
        return Err(format!("`conform` needs an OpenAPI document, and does not support {language}"));
    }
    let (document, hints) = Document::read_with_hints(&arguments.document)
        .map_err(|errors| format!("the document is invalid\n{errors}"))?;
    #[expect(deprecated, reason = "ring has no post-quantum key exchange, which test requests can do without")]
    let provider = rustls::crypto::ring::default_provider();
    // Fails only if there is a provider already.
    let _ = provider.install_default();
    let client = Client::new(&arguments.url, arguments.header.clone(), Duration::from_secs(arguments.timeout))?;
    let contract = &document.contract;
    let title = format!("{} {}", contract.title, contract.version.text);
    let plan = plan(arguments, &document)?.hints(hints);
    anstream::eprintln!("comparing {} with {title}, seed {}", client.base(), arguments.seed);
    let mut report = Report::new(arguments.format);
    plan.check_server(&client, &document, &mut report).map_err(|error| error.to_string())?;
    let code = report.finish(&title);
    if !arguments.all && report.count(Outcome::Skip) > 0 {
        anstream::eprintln!("`--all` also calls operations that may change data");
    }
    Ok(if code == 0 { ExitStatus::Success } else { ExitStatus::Failure })
}

fn plan(arguments: &Conform, document: &Document) -> Result<Plan, String> {
    let options = Options {
        calls: if arguments.all { Calls::All } else { Calls::Reading },
        seed: arguments.seed,
        requests: arguments.requests,
        time: Duration::from_secs(arguments.time),
        values: arguments.value.clone(),
    };
    let mut plan = arguments.skip.iter().copied().fold(Plan::new(options), Plan::skip);
    for name in &arguments.overwrite {
        let operation = document.contract.operations.iter().find(|operation| {
            *name == operation.names.wire || *name == format!("{} {}", operation.method.as_str(), operation.path.text)
        });
        let unknown =
            || format!("the document has no operation `{name}`; write an `operationId`, or a method and a path");
        plan = plan.overwrite(operation.ok_or_else(unknown)?);
    }
    Ok(plan)
}
