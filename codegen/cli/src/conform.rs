//! `counterpart conform`: compares a running server with an OpenAPI document.

mod accepted;
mod document_choice;
mod dry_run;
mod interruption;
mod overlay;
mod pages;
mod repair;
mod saved_response;
mod selection;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use clap::{Args, ValueEnum};
use counterpart_build::LoadedDocument;
use counterpart_build::config::{Inputs, Owner, is_same_file};
use counterpart_conform::http::{
    self, Calls, Client, Document, Options, Outcome, Overlay, Plan, Report, Selection,
};
use counterpart_conform::{Side, Validator};
use counterpart_diagnostic::codes;
use counterpart_diagnostic::render::escape;
use counterpart_model::{Content, Contract, SchemeKind};
use url::Url;

use self::repair::{Repair, Subject};
use self::selection::select_operations;
use crate::diagnostics::print_diagnostics;
use crate::diff::accepted::Accepted;
use crate::exit_status::ExitStatus;
use crate::remote;
use crate::source::{self, Command, Location, Source};

const CONFORM_HELP: &str =
    "\
Each operation is tested with valid requests that use boundary values, and with requests that have
exactly one error, such as a missing property. IDs come from earlier responses. The report lists:
  - responses whose status, headers, media type or body don't match the document
  - invalid requests that were accepted, valid requests that were rejected, and server errors
  - requests that succeeded without the declared credentials
  - newly created resources that can't be read, and deleted ones that still can
  - statuses and error codes that were never triggered, and test cases that didn't run

Each failure includes the request as a `curl` command, and either the start of the response or the
offending value. Credentials are removed from both.

By default, only read-only methods such as GET are sent. `--all` adds creations, and updates and
deletions of the run's own resources. It also sends other POSTs, such as an import, and those can
change existing data, so only use it on a server whose data you can restore. `conform` controls
which requests it sends, not what the server does with them; `--dry-run` lists the operations.
Afterward, the run deletes its resources, lists known leftovers, and reports data that changed.
Press Ctrl-C once to stop testing, clean up and print the report, or twice to exit immediately.
SIGTERM always acts like the first Ctrl-C, no matter how many times it's sent.

`--pages` tests a client's pagination rules instead. It fetches each list with two page sizes and
reports missing or duplicate items, along with the setting to fix.

Examples:
  counterpart conform http://localhost:8080 --pages api/counterpart.toml
  counterpart conform --write-overlay observed.yaml --only 'POST /query' --response response.txt
  counterpart conform http://localhost:8080 openapi.yaml
  counterpart conform http://localhost:8080 openapi.yaml --all --dry-run
  counterpart conform http://localhost:8080/v1 openapi.yaml --all --value petId=7
  counterpart conform http://localhost:8080 openapi.yaml --all --only pets --skip 'POST /pets/*/mail'
  counterpart conform http://localhost:8080 openapi.yaml --format accepted > accepted.txt
  counterpart conform http://localhost:8080 openapi.yaml --accept accepted.txt
  counterpart conform https://api.example.com openapi.yaml --header \"Authorization: Bearer $TOKEN\"

Exit codes:
  0  no mismatches were found, or all are accepted, or `--write-overlay` repaired them all
  1  the server doesn't match the document, no request succeeded, the run was interrupted, or
     `--fail-on-untested` or `--fail-on-changes` was triggered
  2  usage error, unreadable document, or the server could not be reached";

const ORDER: &str = "the server URL must come first: `counterpart conform URL DOCUMENT`";

#[derive(Debug, Args)]
#[command(after_help = CONFORM_HELP)]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent flag")]
pub(crate) struct Conform {
    /// The server's base URL. If it has no path, the path from `servers` is tried.
    ///
    /// The hosts in `servers` are never used. With `--response`, there's no URL.
    #[arg(required_unless_present = "response")]
    pub(crate) url: Option<String>,
    /// An OpenAPI 3 or Swagger 2.0 document, or a proto file or directory (to test its REST API).
    /// Accepts a path, a URL, a git `REVISION:PATH`, or `-` for stdin [default: the project's
    /// contract, or the one that matches `--only`]
    pub(crate) document: Option<PathBuf>,
    /// Test only the `[[pages]]` pagination rules in this `counterpart.toml`, using the document it
    /// specifies.
    ///
    /// The file's `document` can be a URL.
    ///
    /// Each list is fetched with a large and a small page size. The result is `pass` if both return
    /// the same items and no others turn up. It's `fail` if items are missing, duplicated or in a
    /// different array, or if the list ends with an error. It's `warn` if only part of the list was
    /// compared, the list kept changing, or the rule is missing `first`. It's `skip` if the list
    /// has only one page or couldn't be requested. The exit code is 1 if any list fails or all are
    /// skipped.
    ///
    /// If you omit `first` from a rule, this check tells you which value to use.
    ///
    /// The page size is set through the rule's `limit`, falling back to a parameter with a common
    /// name such as `per_page`. If the operation has neither, the list is only fetched at the
    /// server's default page size. Items aren't validated against their schema; run `conform`
    /// without `--pages` for that.
    ///
    /// Use `--header` to send credentials, and `--value owner=ada` to set a parameter or body
    /// property. A list is skipped if one of its path parameters has no value or example. `--only`
    /// and `--skip` select lists, and `--time` and `--requests` limit the run. The time is split
    /// between the lists, so a long one may only be partly compared.
    #[arg(long, value_name = "FILE")]
    #[arg(conflicts_with_all = ["include", "write_overlay", "overwrite", "accept"])]
    #[arg(conflicts_with = "fail_on_untested")]
    pub(crate) pages: Option<PathBuf>,
    /// Directory to search for proto imports. Can be repeated.
    #[arg(short = 'I', long, value_name = "FOLDER")]
    pub(crate) include: Vec<PathBuf>,
    /// Apply an OpenAPI Overlay file to the document. Can be repeated [default: the overlays
    /// configured for the document's crate]
    #[arg(long, value_name = "FILE")]
    pub(crate) overlay: Vec<PathBuf>,
    /// Write an overlay that adds the server's actual behavior to the document. Append to the file
    /// if `conform` wrote it, or if it's the crate's last overlay or the last `--overlay`.
    ///
    /// Other non-empty files are never overwritten. The report only lists what was repaired, what a
    /// tolerant client reads anyway, what wasn't repaired (such as a schema in another file), and the
    /// operations that never succeeded. The exit code is 1 unless the last two lists are empty.
    ///
    /// For Swagger 2.0, the overlay uses `content` for media types missing from `produces`, and
    /// `anyOf` for unions. Other tools may reject these keywords.
    #[arg(long, value_name = "FILE", conflicts_with = "accept")]
    pub(crate) write_overlay: Option<PathBuf>,
    /// Repair the operation that `--only` names from this saved response, and send nothing.
    ///
    /// The file has what `curl -i` prints or a client's `Error::save_response` writes, or a bare
    /// JSON body for the operation's only success. Pass `-` for stdin.
    #[arg(long, value_name = "FILE", requires_all = ["write_overlay", "only"])]
    #[arg(conflicts_with_all = ["all", "value", "overwrite", "skip"])]
    pub(crate) response: Option<PathBuf>,
    /// Also call operations that may modify data. Only use this on a server whose data you can
    /// restore.
    #[arg(long)]
    pub(crate) all: bool,
    /// List each operation as called, withheld, or only called on own or unused IDs, and exit.
    ///
    /// Own IDs are those of resources that the run creates or that you pass with `--value`. Nothing
    /// is sent to the server, except to download the document if you pass its URL. Supports
    /// `--format text` and `--format json`.
    #[arg(long, conflicts_with_all = ["pages", "write_overlay"])]
    pub(crate) dry_run: bool,
    /// Header to send with every request, for example to authenticate. Can be repeated.
    ///
    /// `gzip` and `deflate` responses are decompressed. If you pass `Accept-Encoding`, any other
    /// encodings are removed from it.
    #[arg(short = 'H', long, value_name = "NAME: VALUE")]
    pub(crate) header: Vec<String>,
    /// Value to use for parameters and properties with this name, such as an existing resource's
    /// ID. Can be repeated.
    ///
    /// `--value petId=7` sets a parameter, a property or a query string API key.
    /// A boolean, or a JSON object or array, is added to every body that declares it.
    ///
    /// With `--write-overlay`, a name can have several values. The tests then run once with each
    /// name's first value, once with its second, and so on, each time with the full `--time`.
    ///
    /// With `--all`, the run may modify or delete any resource you specify here. Under other
    /// existing parents, it only modifies or deletes what it created, because a request like
    /// `PUT /tasks/1/assignees/4` could replace that task's assignee. To allow such requests, pass
    /// the parent with `--value`.
    #[arg(long, value_name = "NAME=VALUE")]
    pub(crate) value: Vec<String>,
    /// Allow this operation to modify data the run didn't create. Takes an `operationId` or a route
    /// such as `PUT /settings`. Can be repeated.
    ///
    /// This also sends an operation that's withheld because of its name, and optional parameters
    /// such as `clear`. It requires `--all`, except for a read-only method such as `GET`.
    ///
    /// Even with `--overwrite`, an operation that creates a resource is first called with unique
    /// generated values. That's the only way to be sure a resource is new and safe to delete
    /// afterward.
    #[arg(long, value_name = "OPERATION")]
    pub(crate) overwrite: Vec<String>,
    /// Call only the operations that match an `operationId`, a tag, or a path with an optional
    /// method, such as `GET /pets/*`. Can be repeated.
    #[arg(long, value_name = "PATTERN")]
    pub(crate) only: Vec<String>,
    /// Never call these operations, or disable the `security`, `life-cycle` or `acceptance` check.
    /// Can be repeated.
    ///
    /// To skip a tag with the same name as a check, use `--skip tag:security`. An operation is
    /// skipped if the pattern matches it either before or after overlays are applied.
    #[arg(long, value_name = "PATTERN")]
    pub(crate) skip: Vec<String>,
    /// Maximum number of requests per operation.
    ///
    /// If this is at least 6, the run reserves enough requests to create, delete and read one
    /// resource of each kind.
    #[arg(long, value_name = "NUMBER", default_value_t = Options::default().requests)]
    pub(crate) requests: usize,
    /// Time limit for the tests, in seconds, shared between all operations.
    ///
    /// If an operation's share of `--time` is too short for all of its test cases, values at and
    /// just past the documented limits are tested first. Request order then depends on the server's
    /// speed as well as `--seed`.
    ///
    /// With `--all`, the last fifth of `--time` is reserved for removing test data. Reading
    /// existing data before and after the tests takes additional time, and doesn't count toward
    /// `--requests`.
    ///
    /// After a 429, or a 403 or 503 with `Retry-After`, the whole run pauses for as long as that
    /// header specifies, then retries the request up to four times. The document still has to
    /// declare these statuses.
    #[arg(long, value_name = "SECONDS", default_value_t = 60)]
    pub(crate) time: u64,
    /// Fail if an operation never succeeded, or if some of its test cases didn't run.
    ///
    /// This ignores operations that are excluded by `--skip` or `--only`, need `--all` when you
    /// haven't passed it, have a body that can't be generated, or are counted in the warning about
    /// withheld operations. It also ignores those whose status, such as 404 or 409, a withheld
    /// operation may explain. An operation that can't be parsed only counts if the cause is a
    /// broken reference. Test cases that are skipped to protect existing data count as `withheld`
    /// and don't cause a warning.
    ///
    /// The JSON report says why test cases didn't run. For `time` or `requests`, raise the
    /// corresponding flag or select fewer operations. `busy` means the server returned 429, 408, or
    /// a declared 502, 503 or 504: raise its limit or `--time`. `valid-request-fails` means the
    /// valid request now gets the same status as the test cases, such as 401: check whether your
    /// token expired or the operation can only succeed once. `interrupted` means the run received a
    /// signal, and `no-response` means the server stopped responding.
    #[arg(long)]
    pub(crate) fail_on_untested: bool,
    /// Fail if existing data is gone or changed after the run.
    ///
    /// Use this if no other client writes to the server. Data that couldn't be rechecked also
    /// fails the run.
    #[arg(long, conflicts_with = "pages")]
    pub(crate) fail_on_changes: bool,
    /// Maximum time to wait for a response, in seconds.
    #[arg(long, value_name = "SECONDS", default_value_t = 10)]
    pub(crate) timeout: u64,
    /// Seed for generated values. The same seed produces the same requests.
    #[arg(long, value_name = "NUMBER", default_value_t = 1)]
    pub(crate) seed: u64,
    /// File listing the IDs of known mismatches that shouldn't cause a failure.
    ///
    /// Each ID identifies one violated rule in one operation, and doesn't depend on the seed.
    /// Server errors with the same operation and status share an ID. If the run no longer finds an
    /// entry's mismatch, it warns that the entry is stale. An entry isn't considered stale if some
    /// of its operation's test cases didn't run, or if its own test case was withheld.
    #[arg(long, value_name = "FILE")]
    pub(crate) accept: Option<PathBuf>,
    /// Format of the report printed to stdout.
    ///
    /// The report has one entry per cause, with failures before warnings. `--format json` puts
    /// these entries in `causes` and per-operation results in `checks`. `--format junit` reports
    /// per-operation results.
    ///
    /// In JSON, `coverage.operations[].trials` counts each operation's test cases. `response` holds
    /// the start of the server's response, with the `pointer` and `value` of the offending part.
    /// `changes` lists existing data that changed, each entry with `resource`, `properties`, and a
    /// `state` of `gone`, `changed` or `unknown`. `compared` says which data was checked.
    /// `leftovers` lists test data left on the server, and `new_items` counts the new items in each
    /// list that grew.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
}

impl Conform {
    fn server(&self) -> &str {
        self.url.as_deref().unwrap_or_default()
    }

    /// The document that the user has named. With `--response`, it takes the place of the URL.
    fn named_document(&self) -> Option<PathBuf> {
        let first = self.url.as_ref().filter(|_| self.response.is_some());
        first.map(PathBuf::from).or_else(|| self.document.clone())
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    /// Human-readable text, with one entry per cause
    Text,
    /// A single JSON object, for scripts
    Json,
    /// An XML test report, for CI systems
    Junit,
    /// An `--accept` file entry for each mismatch that isn't accepted yet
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
        || contract.types.all_members().any(|member| member.name.wire == name)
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
    let credentials = remote::Credentials { server: arguments.server(), headers: &headers };

    let documents = document.map_or_default(std::slice::from_ref);
    let inputs = Inputs { documents, include: &arguments.include, overlay: &arguments.overlay };
    let format = arguments.format.of_diagnostics();
    let location = Location {
        inputs,
        owner,
        command: Command::Conform,
        credentials: Some(&credentials),
        format,
    };
    let mut source = Source::find(location)?;
    // New actions go last, so they have to build on the client's overlays.
    if let Some(path) = &arguments.write_overlay {
        source.apply_client_overlays();
        let overlays = &mut source.files.overlays;
        if Overlay::has_written(path) && !overlays.iter().any(|one| is_same_file(one, path)) {
            overlays.push(path.clone());
        }
    }
    source::print_note(&[&source]);
    let loaded = source.load()?;
    let mut refusals = loaded.diagnostics.clone();
    refusals.retain(|found| found.code == codes::load::UNRELATED_FILE);
    print_diagnostics(&refusals, &loaded.sources, &str::to_owned, crate::arguments::Format::Text);
    Ok((loaded, source))
}

pub(crate) fn run(arguments: &Conform) -> Result<ExitStatus, String> {
    let headers = pairs(
        &arguments.header,
        ':',
        "invalid `--header`: expected `NAME: VALUE`, such as `X-Api-Key: 123`",
    )?;
    if let Some(file) = &arguments.pages {
        return pages::run(arguments, file, headers);
    }
    if arguments.response.is_some() && arguments.document.is_some() {
        return Err("`--response` sends no request; remove the server's URL".to_owned());
    }
    let path = arguments.named_document();
    let path = path.as_ref();
    if Path::new(arguments.server()).is_file() && !path.is_some_and(|path| path.exists()) {
        return Err(ORDER.to_owned());
    }
    let owner = document_choice::owner_of_selection(arguments)?;
    let (loaded, source) = read(arguments, path, owner.as_ref(), &headers).map_err(|error| {
        let is_swapped = path.is_some_and(|path| has_swapped_urls(arguments.server(), path));
        if is_swapped { format!("{error}\n{ORDER}") } else { error }
    })?;
    let former_contracts = arguments.accept.as_ref().map(|_| loaded.former_contracts());
    let (document, hints) = Document::from_loaded(loaded);
    let contract = &document.contract;
    let selection = select_operations(arguments, &source, (&document, &hints))?;
    if let Some(path) = &arguments.write_overlay {
        let repair = Repair { arguments, source: &source, path };
        return repair.run(Subject { document, hints, selection }, headers);
    }

    let client = client(arguments, headers)?;
    let plan = plan(arguments, &document, options(arguments, &document)?)?;
    let plan = plan.select(selection.clone()).hints(hints);
    if arguments.dry_run {
        return dry_run::print(&plan.dry_run(&document), arguments.format);
    }
    let plan = plan.accept_ids_of(former_contracts.unwrap_or_default());
    let known = arguments.accept.as_deref().map(Accepted::read_ids).transpose()?;
    let plan = known
        .iter()
        .fold(plan, |plan, file| accepted::add_to_plan(plan, file, &contract.version.text));
    let plan = plan.interrupt_on(begin(arguments, &client, contract)?);
    let mut report = Report::new(arguments.format.into());
    plan.check_server(&client, &document, &mut report).map_err(|error| error.to_string())?;
    let stale =
        known.and_then(|file| accepted::stale_entries(&report, &file, &contract.version.text));
    let code = if arguments.format == Format::Accepted {
        stale.iter().for_each(|check| eprintln!("warning: {}", check.message));
        eprint!("{}", report.remarks());
        anstream::print!("{}", accepted::entries(&report));
        u8::from(report.count(Outcome::Fail) > 0)
    } else {
        stale.into_iter().for_each(|check| report.add(check));
        report.finish(&title(contract))
    };
    advise_on_missing_parameter(&report, contract, &selection);
    if plan.omits_writes(contract) {
        eprintln!("pass `--all` to also call operations that may modify data");
    }
    Ok(if code == 0 { ExitStatus::Success } else { ExitStatus::Failure })
}

fn client(arguments: &Conform, headers: Vec<(String, String)>) -> Result<Client, String> {
    remote::install_tls_provider();
    Client::new(arguments.server(), headers, Duration::from_secs(arguments.timeout))
}

fn title(contract: &Contract) -> String {
    format!("{} {}", contract.title, contract.version.text)
}

/// Announces the tests, and returns the flag that interrupts them.
fn begin(
    arguments: &Conform,
    client: &Client,
    contract: &Contract,
) -> Result<Arc<AtomicBool>, String> {
    let title = title(contract);
    eprintln!("testing {} against {} (seed {})", client.base(), escape(&title), arguments.seed);
    interruption::listen().map_err(|error| format!("failed to install the Ctrl-C handler: {error}"))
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

/// Names a path parameter that can explain why a run has failed with 404: each selected operation
/// needs one, so none supplies it.
fn advise_on_missing_parameter(report: &Report, contract: &Contract, selection: &Selection) {
    let selected = contract.operations.iter().filter(|operation| selection.contains(operation));
    let names: Option<Vec<&str>> =
        selected.map(|operation| operation.path.parameters().next()).collect();
    if let Some([name, ..]) = names.as_deref().filter(|_| report.has_found_nothing()) {
        let name = escape(name);
        eprintln!(
            "if the base path is correct, an existing `{name}` is needed: pass `--value \
             {name}=VALUE`, or also select the operation that lists them"
        );
    }
}

/// The options for a single run.
fn options(arguments: &Conform, document: &Document) -> Result<Options, String> {
    let values = named_values(arguments, document)?;
    if let Some((name, _)) = values.iter().find(|(_, values)| values.len() > 1) {
        return Err(format!(
            "`--value` sets `{name}` more than once, which only works with `--write-overlay`; run \
             `conform` once for each value"
        ));
    }
    Ok(options_of_run(arguments, &values, 0))
}

/// The options for the run with each name's value at `index`, or else its last one.
fn options_of_run(arguments: &Conform, values: &NamedValues, index: usize) -> Options {
    let values = values.iter().filter_map(|(name, values)| {
        Some((name.clone(), values.get(index).or(values.last())?.clone()))
    });
    Options {
        calls: if arguments.all { Calls::All } else { Calls::Reading },
        seed: arguments.seed,
        requests: arguments.requests,
        time: Duration::from_secs(arguments.time),
        values: values.collect(),
    }
}

/// The values of `--value` for each name, in the order of the arguments.
type NamedValues = BTreeMap<String, Vec<String>>;

fn named_values(arguments: &Conform, document: &Document) -> Result<NamedValues, String> {
    let expected = "invalid `--value`: expected `NAME=VALUE`, such as `petId=7`";
    let mut values = NamedValues::new();
    for (name, value) in pairs(&arguments.value, '=', expected)? {
        check_json(&document.contract, &name, &value)?;
        values.entry(name).or_default().push(value);
    }
    for name in values.keys().filter(|name| !is_declared(&document.contract, name)) {
        eprintln!("warning: `--value` has no effect: no parameter or property is named `{name}`");
    }
    Ok(values)
}

/// Refuses a JSON object or array that no parameter or property of its name takes, since the run
/// would send something else.
fn check_json(contract: &Contract, name: &str, text: &str) -> Result<(), String> {
    let parameters = contract.operations.iter().flat_map(|operation| &operation.parameters);
    let members = contract.types.all_members().map(|member| (&member.name, &member.ty));
    let named = parameters.map(|one| (&one.name, &one.ty)).chain(members);
    let types: Vec<_> = named.filter(|(own, _)| own.wire == name).map(|(_, ty)| ty).collect();

    let validator = Validator::new(&contract.types, Side::Request);
    let is_taken = types.iter().any(|ty| validator.check(ty, &text.into()).is_ok());
    let Some(first) = types.first().filter(|_| text.starts_with(['{', '[']) && !is_taken) else {
        return Ok(());
    };
    let refusal = |reason: String| format!("invalid `--value` for `{}`: {reason}", escape(name));
    let value = serde_json::from_str(text).map_err(|error| refusal(error.to_string()))?;
    if types.iter().any(|ty| validator.check(ty, &value).is_ok()) {
        return Ok(());
    }
    validator.check(first, &value).map_err(|violation| refusal(violation.to_string()))
}

fn plan(arguments: &Conform, document: &Document, options: Options) -> Result<Plan, String> {
    let mut plan = arguments
        .skip
        .iter()
        .filter_map(|name| name.parse().ok())
        .fold(Plan::new(options), Plan::skip);
    if arguments.fail_on_untested {
        plan = plan.fail_on_untested();
    }
    if arguments.fail_on_changes {
        plan = plan.fail_on_changes();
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
            format!("operation `{name}` not found; expected an `operationId`, or a method and path")
        };
        let operation = operation.ok_or_else(unknown)?;
        if !counterpart_values::resources::is_reading(operation) && !arguments.all {
            return Err(format!(
                "`{name}` may modify data, so `--overwrite` also requires `--all`"
            ));
        }
        plan = plan.overwrite(operation);
    }
    Ok(plan)
}
