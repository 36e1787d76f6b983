//! Arguments of the command. Their comments are the text of `--help`.

use std::path::PathBuf;

use clap::{Arg, Args, Parser, Subcommand, ValueEnum};
use counterpart_build::config::{
    ClientInterface, EnumKind, Inputs, InterfaceName, RuntimeSource, Side,
};

use crate::conform::Conform;
use crate::coverage::Coverage;
use crate::diff::Diff;
use crate::flag_values::{self, Dependency, ExternPackage};
use crate::mock::Mock;
use crate::new::template::{self, Template};

const EXAMPLES: &str = "\
Examples:
  counterpart init openapi.yaml
  counterpart init openapi.yaml --only client
  counterpart init shop.proto -I protos
  counterpart generate --handlers
  counterpart check openapi.yaml
  counterpart diff main:openapi.yaml openapi.yaml
  counterpart mock openapi.yaml
  counterpart conform http://localhost:8080 openapi.yaml
  counterpart coverage -- cargo test
  counterpart explain CP1001

Exit codes:
  0  done
  1  the contract has errors, a change breaks callers, a server differs from it, or `--check` found outdated files
  2  wrong usage, or a file that cannot be read or written";

/// Generate a Rust server and a typed client from an OpenAPI document or protos, or types from
/// Kubernetes CRDs.
#[derive(Debug, Parser)]
#[command(name = "counterpart", version, after_help = EXAMPLES)]
pub(crate) struct Arguments {
    #[command(subcommand)]
    pub(crate) command: Command,
    /// When to colour the output.
    #[arg(long, global = true, value_enum, default_value_t = Color::Auto, value_name = "WHEN")]
    pub(crate) color: Color,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Add a crate for a contract to your cargo project, or create a whole service for it.
    Init(Init),
    /// Generate the code again after a change of the contract.
    Generate(Generate),
    /// Report problems of a contract, and whom the changes since its last published version break.
    #[command(aliases = ["lint", "validate"])]
    Check(Check),
    /// Publish the present version of a contract, so that later changes of the API are noticed.
    Publish(Publish),
    /// Compare two versions of a contract, and report whom each change breaks.
    Diff(Diff),
    /// Serve an OpenAPI document with its examples or with generated values.
    Mock(Mock),
    /// Check whether a running server keeps to an OpenAPI document.
    Conform(Conform),
    /// List the declared errors that no test provokes.
    Coverage(Coverage),
    /// Create a provider, plugin or provisioner from a template.
    New(New),
    /// Explain a diagnostic code, or list all codes.
    Explain {
        /// For example `CP0001`.
        code: Option<String>,
    },
    /// Print a completion script for a shell.
    Completions { shell: clap_complete::Shell },
}

const INIT_HELP: &str = "\
Examples:
  counterpart init openapi.yaml                 a server and a client
  counterpart init openapi.yaml --only client   a tolerant client of another party's API
  counterpart init openapi.yaml --sdk           a client that can be published
  counterpart init billing.yaml --name billing  a second contract, in the folder `billing`
  counterpart init a.proto b.proto -I protos    gRPC; also from a folder or a descriptor set
  counterpart init crds                         types for kube-rs

In a cargo project, it generates the crate `api` and adds it to `Cargo.toml`.

In a folder without a project, it creates a service that compiles and runs:
  api/              the generated crate
  contract/         a copy of the contract, unless that is in the same git repository or workspace
  overlays/         the same for its overlays
  src/handlers*     a handler for each operation or method, to fill in
  src/              the server, with health checks and graceful shutdown
  examples/, tests/ a client for HTTP, and tests without a network
  Dockerfile        an image
  .github/          checks for each change, with this release of `counterpart`
`examples/` and `tests/calls.rs` are omitted with `--only server`, if the contract has published
versions, and if `init` finds no call to write. A gRPC service also gets a test of its health check.

Where there is nothing to serve, the folder gets less:
  - With `--only client`, `main` makes a first call, if an operation reads without inputs.
  - For CRDs, and for protos with no service or with strict ones, `main` is empty.
  - With `--sdk` or `--only types`, the folder itself becomes the crate.

No file is replaced, and nothing is changed if the command fails.";

/// Arguments of `counterpart init`.
#[derive(Debug, Args)]
#[command(
    after_help = INIT_HELP,
    mut_arg("documents", |documents| documents.required(true).value_name("CONTRACT").help(
        "An OpenAPI 3 or Swagger 2.0 document; `.proto` files, a folder of them or a descriptor \
         set; or files or folders with CustomResourceDefinitions"
    )),
    mut_arg("output", |output| output.help(
        "Folder of the generated crate [default: `api`, or the value of `--name`]"
    )),
    mut_arg("interface", |interface| interface.hide(true)),
)]
pub(crate) struct Init {
    #[command(flatten)]
    pub(crate) options: CrateOptions,
    /// Write nothing; list the files that would be created or changed.
    #[arg(long)]
    pub(crate) dry_run: bool,
    /// Format of diagnostics.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    pub(crate) format: Format,
}

const NEW_HELP: &str = "\
Examples:
  counterpart new my-postgres --template provisioner
  counterpart new my-cloud --template plugin

For a service, run `counterpart init CONTRACT` in an empty folder.";

/// Arguments of `counterpart new`.
#[derive(Debug, Args)]
#[command(after_help = NEW_HELP)]
pub(crate) struct New {
    /// Folder of the project, which is new or has no Rust package yet. The package gets its name.
    pub(crate) folder: PathBuf,
    /// Without `--template`, create a service with an earlier interface for this OpenAPI 3 or
    /// Swagger 2.0 document, or for a `.proto` file, a folder of them or a descriptor set. Can be
    /// repeated for protos [default: a small OpenAPI example]
    #[arg(long, value_name = "DOCUMENT", hide_short_help = true)]
    pub(crate) from: Vec<PathBuf>,
    /// Folder in which the imports of protos are looked up. Can be repeated.
    #[arg(short = 'I', long, value_name = "FOLDER", requires = "from", hide_short_help = true)]
    pub(crate) include: Vec<PathBuf>,
    /// The kind of project.
    #[arg(long, value_name = "KIND", value_parser = template::parser(), conflicts_with = "from")]
    pub(crate) template: Option<&'static Template>,
    /// Source of the dependency `counterpart`, as for `counterpart init`.
    #[arg(long, value_name = "SOURCE")]
    pub(crate) runtime: Option<RuntimeSource>,
    /// Format of diagnostics.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    pub(crate) format: Format,
}

const GENERATE_EXAMPLES: &str = "\
Examples:
  counterpart generate                all crates of the project; in the folder of one, only that
  counterpart generate --handlers     the same, and add the handlers that your code lacks
  counterpart generate --check        in CI: fail if a crate is outdated
  counterpart generate --output api   one crate
  counterpart generate --workspace    all crates, from any folder of the workspace

The options of a crate are in its `counterpart.toml`. Edit that file to change them.

`counterpart init` creates a crate.";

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
    "interface",
    "runtime",
];

/// Sets the options that `generate` shares with `init` apart, and omits them from `-h`.
fn set_apart(argument: Arg) -> Arg {
    let id = argument.get_id().as_str();
    if id == "output" || !FOR_ONE_CRATE.contains(&id) {
        return argument;
    }
    let heading = "Options for one run, or for a new crate with an earlier interface";
    argument.hide_short_help(true).help_heading(heading)
}

#[derive(Debug, Args)]
#[command(after_help = GENERATE_EXAMPLES, mut_args(set_apart))]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag")]
pub(crate) struct Generate {
    #[command(flatten)]
    pub(crate) options: CrateOptions,
    /// Add the handlers that your code lacks, as `async fn` to fill in. They are printed if it has
    /// none yet, and with `--dry-run`.
    ///
    /// The handler of a new operation goes to the end of each `impl` of its trait, also in tests. A
    /// new trait, such as for a new tag, goes to a new file in `src/handlers/` of a service from
    /// `init`, and in another project to the end of a file with other handlers. For a project
    /// without any handler, the printed code has a type `App` to begin with. The code for an `impl`
    /// whose closing brace is not on a line of its own is printed too.
    ///
    /// The command only inserts text, and parses the result before it writes a file. It leaves
    /// alone a file with a syntax error, and an `impl` that calls a macro.
    #[arg(long, conflicts_with = "check")]
    pub(crate) handlers: bool,
    /// Generate every crate that has a `counterpart.toml` in the cargo workspace, with the options
    /// of that file.
    ///
    /// The search skips hidden folders, build output, symbolic links, other git repositories, what
    /// git ignores, and the folders in `exclude` of `[workspace.metadata.counterpart]`.
    ///
    /// A crate without the key `runtime` keeps the folder or git revision of the runtime that its
    /// `Cargo.toml` has. That way, members of a team with different installations do not keep
    /// changing the manifest. Only a plain version is replaced, with that of the generator.
    #[arg(long, conflicts_with_all = FOR_ONE_CRATE)]
    pub(crate) workspace: bool,
    /// Write nothing; list outdated files, and fail if there are any.
    #[arg(long, conflicts_with = "dry_run")]
    pub(crate) check: bool,
    /// Write nothing; list the files that would be written or removed.
    #[arg(long)]
    pub(crate) dry_run: bool,
    /// Format of diagnostics.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    pub(crate) format: Format,
}

/// The options that `init` and `generate` save in `counterpart.toml`.
#[derive(Debug, Clone, Default, PartialEq, Args)]
pub(crate) struct CrateOptions {
    #[command(flatten)]
    pub(crate) input: Input,
    /// Folder of the generated crate [default: the current folder, if it has a `counterpart.toml`]
    #[arg(short, long, value_name = "FOLDER")]
    pub(crate) output: Option<PathBuf>,
    /// Name of the crate and the contract [default: the folder's name]
    #[arg(long)]
    pub(crate) name: Option<String>,
    /// Generate an SDK: a tolerant client with a README and a module for your own
    /// code, in a crate that can be published. Its metadata is `[package]` in `counterpart.toml`.
    ///
    /// The users of an SDK can turn its tolerance off with `with_tolerance`.
    #[arg(long)]
    pub(crate) sdk: bool,
    /// Generate only the client, only the server, or only the types of a file of schemas that
    /// contracts share.
    #[arg(long, value_parser = flag_values::sides(), value_name = "SIDE")]
    pub(crate) only: Option<Side>,
    /// Interface of the client [default: counterpart]
    #[arg(long, value_parser = flag_values::clients(), value_name = "INTERFACE", conflicts_with = "only")]
    pub(crate) client: Option<ClientInterface>,
    /// Values that an enumeration of the document does not list [default: closed; open with
    /// `--tolerant`]
    #[arg(long, value_parser = flag_values::enum_kinds(), value_name = "KIND")]
    pub(crate) enums: Option<EnumKind>,
    /// Make the client accept responses that break formats and constraints of the document. The
    /// server stays strict.
    #[arg(long)]
    pub(crate) tolerant: bool,
    /// Generate only the operations with this tag, and the types that they use. Can be repeated.
    #[arg(long)]
    pub(crate) tag: Vec<String>,
    /// Generate only the operation with this `operationId` or method name. Can be repeated, and
    /// combined with `--tag`.
    #[arg(long, value_name = "NAME")]
    pub(crate) operation: Vec<String>,
    /// Take the types of a package of protos from another crate:
    /// `google.type=::google_types::r#type`. Can be repeated.
    #[arg(long, value_name = "PACKAGE=PATH")]
    pub(crate) extern_package: Vec<ExternPackage>,
    /// The crate of an extern package, a type or a derive, with a version, a git repository or a
    /// folder: `google-types=0.3`. Can be repeated.
    #[arg(long, value_name = "CRATE=SOURCE")]
    pub(crate) dependency: Vec<Dependency>,
    /// Shapes and names of the generated code [default: that in `counterpart.toml`; for a new crate
    /// v2, for protos v1, and with `--sdk` v3]
    #[arg(long, value_parser = flag_values::interfaces(), value_name = "NAME")]
    pub(crate) interface: Option<InterfaceName>,
    /// Source of the dependency `counterpart`, and of `counterpart-grpc` and `counterpart-kube`: a
    /// version (`0.1`), a git repository (`https://…`, or `https://…#REVISION`), or the folder of
    /// that crate [default: the source that this command was installed from]
    ///
    /// A copy of the program, such as one from an archive, may not know its source. It then writes
    /// its version, and warns that crates.io may not have it. A version that you name is taken as
    /// your choice of a registry, so there is no warning that crates.io may lack it. You are warned
    /// once `Cargo.lock` names an earlier version than that of the generator.
    #[arg(long, value_name = "SOURCE")]
    pub(crate) runtime: Option<RuntimeSource>,
}

/// The contract of `init`, `generate`, `check` and `publish`.
#[derive(Debug, Clone, Default, PartialEq, Args)]
pub(crate) struct Input {
    /// An OpenAPI 3 or Swagger 2.0 document; `.proto` files, a folder of them or a descriptor set;
    /// or files or folders with CustomResourceDefinitions [default: those in `counterpart.toml`]
    #[arg(value_name = "DOCUMENT")]
    pub(crate) documents: Vec<PathBuf>,
    /// Folder in which the imports of protos are looked up. Can be repeated [default: the folder of
    /// the proto, and those above it]
    #[arg(short = 'I', long, value_name = "FOLDER", aliases = ["proto_path", "proto-path"])]
    pub(crate) include: Vec<PathBuf>,
    /// Change the OpenAPI document with a file in the format OpenAPI Overlay, without editing it.
    /// Can be repeated.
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
  counterpart check                               all contracts of the project
  counterpart check openapi.yaml
  counterpart check main:openapi.yaml             in a git revision
  counterpart check https://example.com/api.json
  counterpart check -                             from the standard input";

#[derive(Debug, Args)]
#[command(after_help = CHECK_HELP)]
pub(crate) struct Check {
    #[command(flatten)]
    pub(crate) input: Input,
    /// Also fail for warnings, skipped parts and unsupported features.
    #[arg(long)]
    pub(crate) fail_on_warnings: bool,
    /// Do not report the warnings and unsupported features with this code, such as `CP2901`. Can be
    /// repeated.
    #[arg(long, value_name = "CODE", value_delimiter = ',')]
    pub(crate) accept: Vec<String>,
    /// Format of diagnostics.
    ///
    /// An object in JSON has `code`, `severity`, `message`, `file`, `line`, `column`, `end_line`,
    /// `end_column`, `labels`, `notes` and `help`.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    pub(crate) format: Format,
}

const PUBLISH_HELP: &str =
    "\
The document is copied to `published/VERSION.yaml` next to it, with the version from `info.version`. Commit the copy. It \
never changes: later changes of the document need a new version. A document with another name than `openapi`, such as \
`orders.yaml`, uses `published/orders/`.

Protos are copied with their imports and declarations: `shop.proto` or the folder `shop` to `published/shop/VERSION/`. Their \
version is `version = \"1.0.0\"` in `shop.counterpart.toml`. CustomResourceDefinitions are copied in the same way.

Several inputs use the place of the first one, and find it later in any order. A folder that is the root of a repository or a \
crate has `published/1.0.0/` inside it. If you rename an input, move its versions too. A version of protos has `.proto` files, \
so exclude it in `buf.yaml` if it is inside a module.

From then on, trait implementations and clients name the version that they were written for. After a change that concerns \
them, the compiler rejects the old version and lists the changes.

A warning is given if the version takes a smaller step than the changes need, or is lower than a published one.";

#[derive(Debug, Args)]
#[command(after_help = PUBLISH_HELP)]
pub(crate) struct Publish {
    #[command(flatten)]
    pub(crate) input: Input,
    /// Version of CustomResourceDefinitions [default: their label `app.kubernetes.io/version`]
    #[arg(long)]
    pub(crate) version: Option<String>,
    /// Format of diagnostics.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    pub(crate) format: Format,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum Format {
    /// For people, with excerpts of the document, on the error stream
    Text,
    /// For editors and scripts, one JSON object per line, on the standard output
    Json,
    /// For GitHub Actions, annotations on the standard output
    Github,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum Color {
    /// In terminals that support it
    Auto,
    Always,
    Never,
}

impl Color {
    /// Sets the choice for everything that is printed.
    pub(crate) fn apply(self) {
        let choice = match self {
            Self::Auto => anstream::ColorChoice::Auto,
            Self::Always => anstream::ColorChoice::Always,
            Self::Never => anstream::ColorChoice::Never,
        };
        choice.write_global();
    }
}
