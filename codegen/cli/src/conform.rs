//! `counterpart conform`: compares a running server with an OpenAPI document.

mod accepted;
mod interruption;
mod pages;
mod selection;

use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::{Args, ValueEnum};
use counterpart_build::LoadedDocument;
use counterpart_build::config::{Inputs, Owner};
use counterpart_conform::http::{
    self, Calls, Client, Document, Hints, Options, Outcome, Overlay, Plan, Report, Selection,
};
use counterpart_diagnostic::render::escape;
use counterpart_model::{Content, Contract, Operation, PathPart, SchemeKind, Shape};
use url::Url;

use self::selection::select_operations;
use crate::diff::accepted::Accepted;
use crate::source::{self, Command, Location, Source};
use crate::{ExitStatus, remote};

const CONFORM_HELP: &str =
    "\
Each operation gets valid requests with values at their limits, and requests with exactly one fault
each, such as a missing property. Ids come from earlier responses. The report lists
  - responses whose status, header fields, media type or body the document does not declare
  - invalid requests that are accepted, valid ones that are refused, and server errors
  - requests that succeed without the declared credentials
  - new resources that cannot be read, and deleted ones that can
  - the statuses and error codes that no request has reached, and trials that did not take place

Each failure shows its request as a `curl` command and the start of the response or its wrong
value, both without credentials.

Only reading operations are called by default. `--all` also sends POST, PUT, PATCH and DELETE with
invented data, so use it only on a server whose data you can restore. The run avoids the ids, names
and keys of the data that responses have shown. It can still replace data that it has not seen, and
the server may delete existing data together with the run's own. At its end, the run deletes its
resources, lists those that it knows to be left, and warns if data that it has read has changed.
Ctrl-C ends the tests early, with the same clean-up and report. A second one ends the run at once.
SIGTERM works like the first Ctrl-C, however often it is sent.

`--pages` checks the rules for pages of a client instead. It reads each list with two page sizes,
and reports items that are missing or repeated, with the key to correct.

Examples:
  counterpart conform http://localhost:8080 --pages api/counterpart.toml
  counterpart conform http://localhost:8080 openapi.yaml
  counterpart conform http://localhost:8080/v1 openapi.yaml --all --value petId=7
  counterpart conform http://localhost:8080 openapi.yaml --all --only pets --skip 'POST /pets/*/mail'
  counterpart conform http://localhost:8080 openapi.yaml --format accepted > accepted.txt
  counterpart conform http://localhost:8080 openapi.yaml --accept accepted.txt
  counterpart conform https://api.example.com openapi.yaml --header \"Authorization: Bearer $TOKEN\"

Exit codes:
  0  no difference was found, or all are accepted
  1  the server differs from the document, no request succeeded, the run was interrupted, or
     `--fail-on-untested` applies
  2  wrong usage, an unreadable document, or no connection to the server";

const ORDER: &str = "the URL of the server comes first: `counterpart conform URL DOCUMENT`";

#[derive(Debug, Args)]
#[command(after_help = CONFORM_HELP)]
pub(crate) struct Conform {
    /// Address of the server, to which the paths of the document are added. Without a path, that of
    /// `servers` is tried.
    ///
    /// The hosts in `servers` are never used.
    pub(crate) url: String,
    /// An OpenAPI 3 or Swagger 2.0 document; or a proto or a folder of protos, for their REST
    /// interface. A path, a URL, `REVISION:PATH` in git, or `-` for the standard input [default:
    /// the contract of the project]
    pub(crate) document: Option<PathBuf>,
    /// Only check the rules `[[pages]]` of this `counterpart.toml`, which also names the document.
    ///
    /// The `document` of that file can be a URL.
    ///
    /// Each list is read with a large page size and a small one. It has the result `pass` if both
    /// sizes give the same items, and no others were found. It has `fail` if items are missing,
    /// repeated or in another array, or the list ends with an error. It has `warn` if only a part
    /// was compared, the list kept changing, or the rule lacks the `first` that the message gives.
    /// It has `skip` if the list has only one page, or could not be requested. The exit code is 1
    /// if a list fails, or if all are skipped.
    ///
    /// You can leave `first` out of a rule for this check, and the command tells you that number.
    ///
    /// The command sets the size with the rule's `limit`, or else with a parameter that has a usual
    /// name, such as `per_page`. If the operation has neither, it reads the list only in the
    /// server's own size. The command does not compare items with their schema, which `conform`
    /// without `--pages` does.
    ///
    /// `--header` sends credentials. `--value owner=ada` sets a parameter, or a property of the
    /// body. A list is skipped if its path has a parameter with neither a value nor an example.
    /// `--only` and `--skip` select lists. `--time` and `--requests` limit the run. The lists share
    /// the time, and a long one is compared as far as its share allows.
    #[arg(long, value_name = "FILE")]
    #[arg(conflicts_with_all = ["include", "write_overlay", "overwrite", "accept"])]
    #[arg(conflicts_with = "fail_on_untested")]
    pub(crate) pages: Option<PathBuf>,
    /// Folder in which the imports of protos are searched. Can be repeated.
    #[arg(short = 'I', long, value_name = "FOLDER")]
    pub(crate) include: Vec<PathBuf>,
    /// Apply a file in the format OpenAPI Overlay to the document. Can be repeated [default: the
    /// overlays of the document's crate]
    #[arg(long, value_name = "FILE")]
    pub(crate) overlay: Vec<PathBuf>,
    /// Write an overlay that adds to the document what the server does. If the file is the last
    /// `--overlay`, add to it.
    ///
    /// No other file that has content is replaced. The command prints a warning for each difference
    /// in a response that the overlay does not correct, such as a string that is too long, or a
    /// schema in another file. In Swagger 2.0, a media type that `produces` lacks is declared with
    /// `content`, and a union with `anyOf`, which other tools may refuse.
    #[arg(long, value_name = "FILE")]
    pub(crate) write_overlay: Option<PathBuf>,
    /// Also call operations that may change data. Only for a server whose data you can restore.
    #[arg(long)]
    pub(crate) all: bool,
    /// Header field for each request, such as credentials. Can be repeated.
    ///
    /// Responses in `gzip` and `deflate` are decoded, and other codings are removed from an
    /// `Accept-Encoding` that you pass.
    #[arg(short = 'H', long, value_name = "NAME: VALUE")]
    pub(crate) header: Vec<String>,
    /// Value for parameters and properties with this name, such as the id of an existing resource.
    /// Can be repeated.
    ///
    /// `--value petId=7` sets a parameter, a property or an API key for the query.
    /// `--value auto_init=true` adds a boolean to each body that declares it.
    ///
    /// With `--all`, the run may change and delete a resource that you name. Below any other
    /// existing parent, it changes and deletes only what it has created, since
    /// `PUT /tasks/1/assignees/4` may replace the assignee of that task. To allow that too, name
    /// the parent with `--value`.
    #[arg(long, value_name = "NAME=VALUE")]
    pub(crate) value: Vec<String>,
    /// Let this operation change data that the run has not created: `PUT /settings`, or an
    /// `operationId`. Can be repeated.
    ///
    /// Even if `--overwrite` names an operation that creates a resource, the run first calls it
    /// with made-up unique values. Only a resource with such values is certain to be new, so only
    /// that can be deleted afterwards.
    #[arg(long, value_name = "OPERATION", requires = "all")]
    pub(crate) overwrite: Vec<String>,
    /// Call only these operations: an `operationId`, a tag, or a path with or without a method,
    /// such as `GET /pets/*`. Can be repeated.
    #[arg(long, value_name = "PATTERN")]
    pub(crate) only: Vec<String>,
    /// Never call these operations, or turn off the checks `security`, `life-cycle` or
    /// `acceptance`. Can be repeated.
    ///
    /// To skip a tag that is named like a check, write `--skip tag:security`. An operation is
    /// skipped if the pattern matches it before or after the overlays.
    #[arg(long, value_name = "PATTERN")]
    pub(crate) skip: Vec<String>,
    /// Maximum number of requests to each operation.
    ///
    /// With 6 or more, the run keeps enough requests to create, delete and read one resource of
    /// each kind.
    #[arg(long, value_name = "NUMBER", default_value_t = Options::default().requests)]
    pub(crate) requests: usize,
    /// Maximum duration of the whole run, in seconds. The operations share it.
    ///
    /// If an operation's share of `--time` is too short for all its trials, those at and just
    /// beyond the documented limits come first. The order of the requests then depends on the speed
    /// of the server, and not only on `--seed`.
    ///
    /// With `--all`, the last fifth of `--time` is reserved for removing the test data and reading
    /// the existing data again. No request is started after `--time`.
    ///
    /// After status 429, or 403 or 503 with `Retry-After`, the whole run waits as long as that
    /// field says, and sends the request again, up to four times. The document has to declare these
    /// statuses like any other.
    #[arg(long, value_name = "SECONDS", default_value_t = 60)]
    pub(crate) time: u64,
    /// Fail if an operation has not succeeded, or if some of its trials did not take place.
    ///
    /// The flag ignores the operations that `--skip` or `--only` exclude, those that need a missing
    /// `--all`, and those whose body cannot be generated. An operation that cannot be read only
    /// counts if a broken reference is the reason. Trials that could change existing data are never
    /// sent, so they count as `withheld` and cause no warning.
    ///
    /// JSON names the reason for missing trials. For `time` and `requests`, raise that flag, or
    /// select fewer operations. `busy` means that the server responded with 429, 408, or a declared
    /// 502, 503 or 504: raise its limit, or `--time`. `valid-request-fails` means that the valid
    /// request now gets the same status as the trials, such as 401: check whether your token has
    /// expired, or the operation can only succeed once. The other reasons are `interrupted`, after
    /// a signal, and `no-response`, if the server stopped responding.
    #[arg(long)]
    pub(crate) fail_on_untested: bool,
    /// Maximum time to wait for a response, in seconds.
    #[arg(long, value_name = "SECONDS", default_value_t = 10)]
    pub(crate) timeout: u64,
    /// Seed of the generated values. The same seed yields the same requests.
    #[arg(long, value_name = "NUMBER", default_value_t = 1)]
    pub(crate) seed: u64,
    /// File with the ids of differences that are known, and must not fail the command.
    ///
    /// The id in an entry stands for one violated rule in one operation, and is the same for every
    /// seed. All server errors of an operation with the same status share one id. An entry is stale
    /// if the run no longer finds its difference, and a warning names such entries. An entry is not
    /// stale if its operation lacks trials, or if its trial was withheld.
    #[arg(long, value_name = "FILE")]
    pub(crate) accept: Option<PathBuf>,
    /// Format of the report, which is on the standard output.
    ///
    /// The report has one entry for each cause, with failures before warnings. `--format json` has
    /// these entries in `causes`, and the results for each operation in `checks`. `--format junit`
    /// has the results for each operation.
    ///
    /// JSON also has the numbers of trials for each operation in `coverage.operations[].trials`,
    /// and the start of the server's response in `response`, with the `pointer` and the `value` of
    /// a wrong part. It has the existing data that has changed in `changes`, each with `resource`,
    /// `properties`, and a `state` of `gone`, `changed` or `unknown`. The test data that stays on
    /// the server is in `leftovers`, and `new_items` has the number of new items for each list that
    /// has grown.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    /// For people, with one entry for each cause
    Text,
    /// For scripts, one JSON object
    Json,
    /// For CI systems
    Junit,
    /// A line for the file of `--accept` for each difference that it lacks
    Accepted,
}

impl Format {
    fn of_diagnostics(self) -> crate::arguments::Format {
        use crate::arguments::Format::{Json, Text};
        if self == Self::Json { Json } else { Text }
    }
}

impl From<Format> for http::Format {
    fn from(format: Format) -> Self {
        match format {
            Format::Text => Self::Text,
            // Such a report prints nothing before it is finished.
            Format::Json | Format::Accepted => Self::Json,
            Format::Junit => Self::Junit,
        }
    }
}

/// Splits arguments into names and values. Unlike the errors of clap, `expected` does not repeat a
/// secret.
fn pairs(
    texts: &[String],
    separator: char,
    expected: &str,
) -> Result<Vec<(String, String)>, String> {
    let split = |text: &String| {
        let (name, value) = text.split_once(separator).ok_or(expected)?;
        Ok((name.trim().to_owned(), value.trim().to_owned()))
    };
    texts.iter().map(split).collect()
}

/// Whether a parameter, a property, a part of a body or an API key has this name.
fn is_declared(contract: &Contract, name: &str) -> bool {
    let operations = || contract.operations.iter();
    let mut media = operations().flat_map(|operation| &operation.body).flat_map(|body| &body.media);
    operations()
        .flat_map(|operation| &operation.parameters)
        .any(|parameter| parameter.name.wire == name)
        || contract
            .schemes
            .iter()
            .any(|scheme| matches!(&scheme.kind, SchemeKind::ApiKey(_, key) if key == name))
        || media.any(|media| match &media.content {
            Content::Multipart(parts) => parts.iter().any(|part| part.name.wire == name),
            _ => false,
        })
        || contract.types.iter().any(|(_, definition)| match &definition.shape {
            Shape::Object(object) => object.members.iter().any(|member| member.name.wire == name),
            _ => false,
        })
}

/// Reads the contract, with the crate `owner` if the user has chosen one.
fn read(
    arguments: &Conform,
    document: Option<&PathBuf>,
    owner: Option<&Owner>,
    headers: &[(String, String)],
) -> Result<(LoadedDocument, Source), String> {
    // The client that fetches a document decompresses nothing.
    let mut headers = headers.to_vec();
    headers.retain(|(name, _)| !name.eq_ignore_ascii_case("accept-encoding"));
    let credentials = remote::Credentials { server: &arguments.url, headers: &headers };

    let documents = document.map(std::slice::from_ref).unwrap_or_default();
    let inputs = Inputs { documents, include: &arguments.include, overlay: &arguments.overlay };
    let format = arguments.format.of_diagnostics();
    let location = Location {
        inputs,
        owner,
        command: Command::Conform,
        credentials: Some(&credentials),
        format,
    };
    let source = Source::find(location)?;
    source::print_note(&[&source]);
    Ok((source.load()?, source))
}

pub(crate) fn run(arguments: &Conform) -> Result<ExitStatus, String> {
    let headers = pairs(
        &arguments.header,
        ':',
        "`--header` needs a name, a colon and a value: `X-Api-Key: 123`",
    )?;
    if let Some(file) = &arguments.pages {
        return pages::run(arguments, file, headers);
    }
    let path = arguments.document.as_ref();
    if Path::new(&arguments.url).is_file() && !path.is_some_and(|path| path.exists()) {
        return Err(ORDER.to_owned());
    }
    let (loaded, source) = read(arguments, path, None, &headers).map_err(|error| {
        let is_swapped = path.is_some_and(|path| has_swapped_urls(&arguments.url, path));
        if is_swapped { format!("{error}\n{ORDER}") } else { error }
    })?;
    let (document, hints) = Document::from_loaded(loaded);
    remote::install_tls_provider();
    let client = Client::new(&arguments.url, headers, Duration::from_secs(arguments.timeout))?;
    let contract = &document.contract;
    let title = format!("{} {}", contract.title, contract.version.text);
    let output = arguments.write_overlay.as_deref();
    let overlay = output.map(|path| open_overlay(path, arguments, &source, &hints)).transpose()?;
    let selection = select_operations(arguments, &source, (&document, &hints))?;
    let plan = plan(arguments, &document)?.select(selection.clone()).hints(hints);
    let plan = overlay.iter().fold(plan, Plan::record);
    let known = arguments.accept.as_deref().map(Accepted::read_ids).transpose()?;
    let plan = known
        .iter()
        .fold(plan, |plan, file| accepted::add_to_plan(plan, file, &contract.version.text));
    anstream::eprintln!(
        "comparing {} with {}, seed {}",
        client.base(),
        escape(&title),
        arguments.seed
    );
    let interruption =
        interruption::listen().map_err(|error| format!("cannot handle Ctrl-C: {error}"))?;
    let plan = plan.interrupt_on(interruption);
    let mut report = Report::new(arguments.format.into());
    plan.check_server(&client, &document, &mut report).map_err(|error| error.to_string())?;
    let stale =
        known.and_then(|file| accepted::stale_entries(&report, &file, &contract.version.text));
    let code = if arguments.format == Format::Accepted {
        stale.iter().for_each(|check| anstream::eprintln!("warning: {}", check.message));
        anstream::eprint!("{}", report.remarks());
        anstream::print!("{}", accepted::entries(&report));
        u8::from(report.count(Outcome::Fail) > 0)
    } else {
        stale.into_iter().for_each(|check| report.add(check));
        report.finish(&title)
    };
    if let Some(name) = missing_parameter(&report, contract, &selection).map(escape) {
        anstream::eprintln!(
            "if the base path is right, the run lacks an existing `{name}`: pass `--value \
             {name}=VALUE`, or also select the operation that lists them"
        );
    }
    if !arguments.all && report.count(Outcome::Skip) > 0 {
        anstream::eprintln!("`--all` also calls operations that may change data");
    }
    if let Some((overlay, path)) = overlay.zip(output) {
        write_overlay(&overlay, path)?;
    }
    Ok(if code == 0 { ExitStatus::Success } else { ExitStatus::Failure })
}

/// Returns true if both arguments are URLs, and the first looks more like that of a document.
fn has_swapped_urls(server: &str, document: &Path) -> bool {
    let (Ok(server), Ok(document)) = (Url::parse(server), Url::parse(&document.to_string_lossy()))
    else {
        return false;
    };
    let names_file = |url: &Url| Path::new(url.path()).extension().is_some();
    !names_file(&document)
        && (names_file(&server) || document.path() == "/" && server.path() != "/")
}

/// A path parameter that can explain why a run has failed with 404: each selected operation needs
/// one, so none supplies it.
fn missing_parameter<'c>(
    report: &Report,
    contract: &'c Contract,
    selection: &Selection,
) -> Option<&'c str> {
    let selected = contract.operations.iter().filter(|operation| selection.contains(operation));
    let names: Vec<&str> = selected.map(first_path_parameter).collect::<Option<_>>()?;
    names.first().copied().filter(|_| report.has_found_nothing())
}

fn first_path_parameter(operation: &Operation) -> Option<&str> {
    operation.path.segments.iter().flat_map(|segment| &segment.parts).find_map(|part| match part {
        PathPart::Parameter(name) => Some(name.as_str()),
        PathPart::Literal(_) => None,
    })
}

/// Only a typed overlay is added to, and never one that the run has taken from the crate.
fn open_overlay(
    path: &Path,
    arguments: &Conform,
    source: &Source,
    hints: &Hints,
) -> Result<Overlay, String> {
    let applied = &source.files.overlays;
    let real = path.canonicalize().ok();
    let is_applied = real.is_some() && applied.iter().any(|own| own.canonicalize().ok() == real);
    if is_applied && arguments.overlay.is_empty() {
        return Err(format!(
            "`{}` is an overlay of the crate; to add to it, also pass it as the last `--overlay`",
            path.display()
        ));
    }
    Overlay::open(path, hints, applied)
}

fn write_overlay(overlay: &Overlay, path: &Path) -> Result<(), String> {
    let written = overlay.write()?;
    for omission in &written.omissions {
        anstream::eprintln!("warning: not in the overlay: {}", escape(omission));
    }
    let noun = if written.actions == 1 { "action" } else { "actions" };
    anstream::eprintln!("wrote {} {noun} to {}", written.actions, path.display());
    Ok(())
}

fn options(arguments: &Conform, document: &Document) -> Result<Options, String> {
    let values = pairs(
        &arguments.value,
        '=',
        "`--value` needs a name, an equals sign and a value: `petId=7`",
    )?;
    for (name, _) in values.iter().filter(|(name, _)| !is_declared(&document.contract, name)) {
        anstream::eprintln!(
            "warning: `--value` has no effect, because no parameter or property is named `{name}`"
        );
    }
    Ok(Options {
        calls: if arguments.all { Calls::All } else { Calls::Reading },
        seed: arguments.seed,
        requests: arguments.requests,
        time: Duration::from_secs(arguments.time),
        values,
    })
}

fn plan(arguments: &Conform, document: &Document) -> Result<Plan, String> {
    let options = options(arguments, document)?;
    let mut plan = arguments
        .skip
        .iter()
        .filter_map(|name| name.parse().ok())
        .fold(Plan::new(options), Plan::skip);
    if arguments.fail_on_untested {
        plan = plan.fail_on_untested();
    }
    for name in &arguments.overwrite {
        let operation = document.contract.operations.iter().find(|operation| {
            let has_route = name.split_once(' ').is_some_and(|(method, path)| {
                method.eq_ignore_ascii_case(operation.method.as_str())
                    && path == operation.path.text
            });
            has_route || *name == operation.names.wire
        });
        let unknown = || {
            format!(
                "the document has no operation `{name}`; write an `operationId`, or a method and \
                 a path"
            )
        };
        plan = plan.overwrite(operation.ok_or_else(unknown)?);
    }
    Ok(plan)
}
