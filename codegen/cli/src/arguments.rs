//! The arguments of `init`, `generate`, `check` and `publish`, and those that commands share.
//! Their comments are the text of `--help`.

use std::path::PathBuf;

use clap::{Arg, Args, ValueEnum};
use counterpart_build::config::{ClientInterface, EnumKind, Inputs, RuntimeSource, Side};

use crate::flag_values::{self, Dependency, ExternPackage};

const INIT_HELP: &str = "\
Examples:
  counterpart init openapi.yaml                 a server and a client
  counterpart init openapi.yaml --only client   a tolerant client for a third-party API
  counterpart init openapi.yaml --sdk           a publishable client crate
  counterpart init billing.yaml --name billing  a second contract, in the `billing` directory
  counterpart init a.proto b.proto -I protos    gRPC (a directory or descriptor set also works)
  counterpart init crds                         types for kube-rs

In a Cargo project, `init` generates the `api` crate and adds it to `Cargo.toml`.

In a directory with no project, it scaffolds a service that's ready to run:
  api/              the generated crate
  contract/         a copy of the contract, unless it's in the same git repository or workspace
  overlays/         copies of its overlays, with the same exception
  imports/          copies of imported protos, with the same exception
  src/handlers*     a handler stub for each operation or method
  src/              the server, with health checks and graceful shutdown
  examples/, tests/ an example HTTP client, and in-process tests
  Dockerfile        a container image build
  .github/          a CI workflow that uses this release of `counterpart`
`examples/` and `tests/calls.rs` are omitted if you pass `--only server`, the contract has published
versions, or `init` can't find a suitable call. One test fails if `api/` is out of date, and a gRPC
service also gets a health check test.

If there's nothing to serve, you get a smaller project:
  - With `--only client`, `main` makes an example call if there's a read-only operation that needs
    no input.
  - For CRDs, and for protos with strict services or none at all, `main` is empty.
  - With `--sdk` or `--only types`, the directory itself becomes the crate.

`init` never overwrites a file, and changes nothing if it fails.";

/// Arguments of `counterpart init`.
#[derive(Debug, Args)]
#[command(
    after_help = INIT_HELP,
    mut_arg("documents", |documents| documents.required(true).value_name("CONTRACT").help(
        "An OpenAPI 3 or Swagger 2.0 document; `.proto` files, a proto directory or a descriptor \
         set; or CRD files or directories"
    )),
    mut_arg("output", |output| output.help(
        "Directory for the generated crate [default: `api`, or the value of `--name`]"
    )),
)]
pub(crate) struct Init {
    #[command(flatten)]
    pub(crate) options: CrateOptions,
    /// List the files that would be created or changed, without writing anything.
    #[arg(long)]
    pub(crate) dry_run: bool,
    /// Output format for diagnostics.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    pub(crate) format: Format,
}

const GENERATE_EXAMPLES: &str = "\
Examples:
  counterpart generate                all generated crates in the project, or just the one you're in
  counterpart generate --handlers     also add stubs for missing handlers
  counterpart generate --check        in CI: fail if a crate is out of date
  counterpart generate --output api   a single crate
  counterpart generate --workspace    all crates, from anywhere in the workspace

To change a crate's options, edit its `counterpart.toml`.

`counterpart init` creates a crate and adds it to your project. To create one without editing
`Cargo.toml`, run `counterpart generate CONTRACT --output DIRECTORY`.";

/// The arguments of `generate` that describe a single crate.
const FOR_ONE_CRATE: [&str; 16] = [
    "documents",
    "include",
    "overlay",
    "output",
    "name",
    "sdk",
    "only",
    "client",
    "enums",
    "tolerant",
    "tag",
    "operation",
    "extern_package",
    "dependency",
    "accept",
    "runtime",
];

/// Sets the options that `generate` shares with `init` apart, and omits them from `-h`.
fn set_apart(argument: Arg) -> Arg {
    let id = argument.get_id().as_str();
    if id == "output" || !FOR_ONE_CRATE.contains(&id) {
        return argument;
    }
    let heading = "Options for a single run, or for a new crate";
    argument.hide_short_help(true).help_heading(heading)
}

#[derive(Debug, Args)]
#[command(after_help = GENERATE_EXAMPLES, mut_args(set_apart))]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag")]
pub(crate) struct Generate {
    #[command(flatten)]
    pub(crate) options: CrateOptions,
    /// Add an `async fn` stub for each missing handler. With `--dry-run`, or if the project has no
    /// handlers yet, print the stubs instead.
    ///
    /// A new operation's handler is appended to every `impl` of its trait, including those in
    /// tests. If the trait itself is new (for a new tag, say), its `impl` goes in a new file under
    /// `src/handlers/` in a service created by `init`. In other projects, it's appended to a file
    /// that already contains handlers. If there are no handlers yet, the printed code includes an
    /// `App` type to start from. Stubs are also printed instead of inserted when an `impl`'s
    /// closing brace isn't on its own line.
    ///
    /// This only ever inserts text, and the result is parsed before it's written. Files with syntax
    /// errors and `impl` blocks that invoke a macro are left untouched.
    #[arg(long, conflicts_with = "check")]
    pub(crate) handlers: bool,
    /// Regenerate every crate in the Cargo workspace that has a `counterpart.toml`, using the
    /// options in that file.
    ///
    /// The search skips hidden directories, build output, symlinks, other git repositories,
    /// git-ignored paths, and directories listed under `exclude` in
    /// `[workspace.metadata.counterpart]`.
    ///
    /// If a crate doesn't set `runtime`, it keeps the runtime path or git revision already in its
    /// `Cargo.toml`, so teammates with different installations don't keep rewriting the manifest.
    /// Only a plain version is updated to match the generator.
    #[arg(long, conflicts_with_all = FOR_ONE_CRATE)]
    pub(crate) workspace: bool,
    /// List out-of-date files and fail if there are any, without writing anything.
    #[arg(long, conflicts_with = "dry_run")]
    pub(crate) check: bool,
    /// List the files that would be written or removed, without changing anything.
    #[arg(long)]
    pub(crate) dry_run: bool,
    /// Output format for diagnostics.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    pub(crate) format: Format,
}

/// The options that `init` and `generate` save in `counterpart.toml`.
#[derive(Debug, Clone, Default, PartialEq, Args)]
pub(crate) struct CrateOptions {
    #[command(flatten)]
    pub(crate) input: Input,
    /// Directory for the generated crate [default: the current directory, if it contains a
    /// `counterpart.toml`]
    #[arg(short, long, value_name = "FOLDER")]
    pub(crate) output: Option<PathBuf>,
    /// Name of the crate and the contract [default: the directory name]
    #[arg(long)]
    pub(crate) name: Option<String>,
    /// Generate an SDK: a publishable crate with a tolerant client, a README and a module for your
    /// own code. Set its metadata under `[package]` in `counterpart.toml`.
    ///
    /// SDK users can turn tolerance off by calling `with_tolerance`.
    #[arg(long)]
    pub(crate) sdk: bool,
    /// Generate only the client, only the server, or only the types (for a schema file shared
    /// between contracts).
    #[arg(long, value_parser = flag_values::sides(), value_name = "SIDE")]
    pub(crate) only: Option<Side>,
    /// Client API style [default: counterpart]
    #[arg(long, value_parser = flag_values::clients(), value_name = "INTERFACE", conflicts_with = "only")]
    pub(crate) client: Option<ClientInterface>,
    /// How to handle enum values that the document doesn't list [default: closed; open with
    /// `--tolerant`]
    #[arg(long, value_parser = flag_values::enum_kinds(), value_name = "KIND")]
    pub(crate) enums: Option<EnumKind>,
    /// Make the client accept responses that violate the document's formats and constraints. The
    /// server stays strict.
    #[arg(long)]
    pub(crate) tolerant: bool,
    /// Generate only the operations with this tag and the types they use. `!TAG` excludes them
    /// instead. Can be repeated.
    #[arg(long)]
    pub(crate) tag: Vec<String>,
    /// Generate only the operations with this `operationId` or method name, in which `*` is a
    /// wildcard. `!NAME` excludes them instead. Can be repeated or combined with `--tag`.
    #[arg(long, value_name = "NAME")]
    pub(crate) operation: Vec<String>,
    /// Use another crate's types for a proto package, as in `google.type=::google_types::r#type`.
    /// Can be repeated.
    #[arg(long, value_name = "PACKAGE=PATH")]
    pub(crate) extern_package: Vec<ExternPackage>,
    /// Depend on the crate that provides an extern package, custom type or derive, as in
    /// `google-types=0.3`. The source is a version, git URL or path. Can be repeated.
    #[arg(long, value_name = "CRATE=SOURCE")]
    pub(crate) dependency: Vec<Dependency>,
    /// Suppress the diagnostics with this code, such as `CP1111`. Can be repeated.
    #[arg(long, value_name = "CODE", value_delimiter = ',')]
    pub(crate) accept: Vec<String>,
    /// Where to get the `counterpart`, `counterpart-grpc` and `counterpart-kube` dependencies: a
    /// version (`0.3`), a git URL (`https://…` or `https://…#REVISION`), or the path to the
    /// `counterpart` crate [default: the source this CLI was installed from]
    ///
    /// A copied binary, such as one from an archive, may not know its source. In that case it uses
    /// its own version and warns that this may not be on crates.io. If you pass a version
    /// explicitly, it assumes your registry has it and skips that warning.
    ///
    /// Cargo refuses a runtime that's older than the generator.
    #[arg(long, value_parser = flag_values::runtime, value_name = "SOURCE")]
    pub(crate) runtime: Option<RuntimeSource>,
}

/// The contract of `init`, `generate`, `check` and `publish`.
#[derive(Debug, Clone, Default, PartialEq, Args)]
pub(crate) struct Input {
    /// An OpenAPI 3 or Swagger 2.0 document; `.proto` files, a proto directory or a descriptor set;
    /// or CRD files or directories [default: from `counterpart.toml`]
    #[arg(value_name = "DOCUMENT")]
    pub(crate) documents: Vec<PathBuf>,
    /// Directory to search for proto imports. Can be repeated [default: the proto's directory and
    /// its ancestors]
    #[arg(short = 'I', long, value_name = "FOLDER", aliases = ["proto_path", "proto-path"])]
    pub(crate) include: Vec<PathBuf>,
    /// Apply an OpenAPI Overlay file to the document, leaving the original unchanged. Can be
    /// repeated.
    #[arg(long, value_name = "FILE")]
    pub(crate) overlay: Vec<PathBuf>,
}

impl Input {
    pub(crate) fn paths(&self) -> Inputs<'_> {
        Inputs { documents: &self.documents, include: &self.include, overlay: &self.overlay }
    }
}

const CHECK_HELP: &str = "\
Examples:
  counterpart check                               every contract in the project
  counterpart check openapi.yaml
  counterpart check main:openapi.yaml             from a git revision
  counterpart check https://example.com/api.json
  counterpart check -                             from stdin";

#[derive(Debug, Args)]
#[command(after_help = CHECK_HELP)]
pub(crate) struct Check {
    #[command(flatten)]
    pub(crate) input: Input,
    /// Also fail on warnings, skipped parts and unsupported features.
    #[arg(long)]
    pub(crate) fail_on_warnings: bool,
    /// Suppress warnings and unsupported-feature diagnostics with this code, such as `CP2901`. Can
    /// be repeated.
    #[arg(long, value_name = "CODE", value_delimiter = ',')]
    pub(crate) accept: Vec<String>,
    /// Output format for diagnostics.
    ///
    /// Each JSON object contains `code`, `severity`, `message`, `file`, `line`, `column`,
    /// `end_line`, `end_column`, `labels`, `notes` and `help`.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    pub(crate) format: Format,
}

const PUBLISH_HELP: &str = "\
The document is copied to `published/VERSION.yaml` next to the original, where VERSION is its
`info.version`. Commit this snapshot. Later edits need a new version, or `--replace` if the
contract has no releases.
A document that isn't named `openapi` gets a subdirectory: `orders.yaml` uses `published/orders/`.

Protos are copied along with their imports and declarations: `shop.proto` or a `shop` directory goes
to `published/shop/VERSION/`. Set the version with `version = \"1.0.0\"` in `shop.counterpart.toml`.
CRDs are copied the same way.

With multiple inputs, the first one determines where snapshots go. After that, you can list them in
any order. If the input is a repository or crate root, `published/1.0.0/` is created inside it.
If you rename an input, move its snapshots too. Proto snapshots contain `.proto` files, so exclude
them in `buf.yaml` if they're inside a module.

Once you've published, trait implementations and clients declare which version they were written
for. When a change affects them, the compiler rejects the old version and lists what changed.

You get a warning if the version bump is too small for the changes, or if the version is lower than
one that's already published.";

#[derive(Debug, Args)]
#[command(after_help = PUBLISH_HELP)]
pub(crate) struct Publish {
    #[command(flatten)]
    pub(crate) input: Input,
    /// Version to publish CRDs under [default: their `app.kubernetes.io/version` label]
    #[arg(long)]
    pub(crate) version: Option<String>,
    /// Print the changes and replace the contract's only snapshot, which must have the current
    /// version.
    #[arg(long)]
    pub(crate) replace: bool,
    /// Output format for diagnostics.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    pub(crate) format: Format,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum Format {
    /// Human-readable text with source snippets, on stderr
    Text,
    /// One JSON object per line on stdout, for editors and scripts
    Json,
    /// GitHub Actions annotations, on stdout
    Github,
}
