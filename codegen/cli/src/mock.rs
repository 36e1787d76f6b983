//! `counterpart mock`: serves an OpenAPI document.

use std::io::ErrorKind;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use counterpart_build::config::Inputs;
use counterpart_mock::{AllowedOrigin, Server};

use crate::arguments::Format;
use crate::exit_status::ExitStatus;
use crate::source::{self, Command, Location, Source};

const MOCK_HELP: &str = "\
The mock validates requests like a generated server does, but accepts any credentials.
It responds with the document's examples, or with valid, deterministic generated data.
API docs are served at /docs, and local files are reloaded when they change.

A request that exactly matches a named example gets the response example with the same name.
Set `stream` to true in the body or query to get the streaming response.

With --stateful, you can read, list, update and delete the resources you create.
`DELETE /_mock/state` resets the state.

Use the `Prefer` header to choose a different response:
  Prefer: code=404        the response with this status
  Prefer: example=NAME    the example with this name
  Prefer: problem=CODE    the problem with this code
  Prefer: dynamic=true    freshly generated data instead of examples
  Prefer: seed=TEXT       reproducible data generated from this seed

Examples:
  counterpart mock openapi.yaml
  counterpart mock openapi.yaml --stateful
  counterpart mock https://api.example.com/openapi.json --delay 300
  counterpart mock protos/shop.proto -I protos
  counterpart mock openapi.yaml --listen 0.0.0.0:8080 --allow-origin https://app.example.com

Exit codes:
  0  stopped by Ctrl-C or SIGTERM
  2  usage error, invalid document, or the address could not be bound";

#[derive(Debug, Args)]
#[command(after_help = MOCK_HELP)]
pub(crate) struct Mock {
    /// An OpenAPI 3 or Swagger 2.0 document, or a proto file or directory (to mock its REST API).
    /// Accepts a path, a URL, a git `REVISION:PATH`, or `-` for stdin [default: the project's
    /// contract]
    document: Option<PathBuf>,
    /// Directory to search for proto imports. Can be repeated.
    #[arg(short = 'I', long, value_name = "FOLDER")]
    include: Vec<PathBuf>,
    /// Apply an OpenAPI Overlay file to the document. Can be repeated [default: the overlays
    /// configured for the document's crate]
    #[arg(long, value_name = "FILE")]
    overlay: Vec<PathBuf>,
    /// Address and port to listen on, or just a port to use 127.0.0.1. Port 0 picks a free port.
    ///
    /// On a loopback address, the mock only serves the document if `Host` is `localhost`, a
    /// loopback address or an allowed origin's host. Other hosts get a 403, because any site can
    /// point its domain at your machine (DNS rebinding). Operations accept any host, so you can
    /// still put a proxy in front of the mock.
    // The aliases are Prism's flags.
    #[arg(long, alias = "port", short_alias = 'p', value_name = "ADDRESS", default_value = "127.0.0.1:4010", value_parser = address)]
    listen: SocketAddr,
    /// Allow cross-origin (CORS) requests from this origin as well as local ones, or `*` for any
    /// origin. Can be repeated.
    ///
    /// Use `null` to allow pages opened from local files.
    #[arg(long, value_name = "ORIGIN")]
    allow_origin: Vec<AllowedOrigin>,
    /// Delay every response by this long.
    #[arg(long, value_name = "MILLISECONDS", default_value_t = 0)]
    delay: u32,
    /// Treat invalid requests and requests without credentials as valid.
    #[arg(long)]
    no_checks: bool,
    /// Keep created resources in memory until the mock stops.
    #[arg(long)]
    stateful: bool,
    /// Maximum number of resources to keep in memory. Requests to create more get a 507.
    ///
    /// Stored JSON is also capped at 64 MiB. Nothing is evicted to make room.
    #[arg(long, value_name = "NUMBER", default_value_t = 10_000, requires = "stateful")]
    max_resources: usize,
}

fn address(text: &str) -> Result<SocketAddr, &'static str> {
    let port = text.trim_prefix("localhost:").parse::<u16>();
    let address = port.map(|port| (Ipv4Addr::LOCALHOST, port).into()).or_else(|_| text.parse());
    address.map_err(|_| "expected a port, or an IP address and port such as `127.0.0.1:4010`")
}

pub(crate) fn run(arguments: &Mock) -> Result<ExitStatus, String> {
    // The mock watches its files, so a temporary copy has to stay until the end.
    let (mock, source) = read(arguments)?;
    let mock = mock.with_delay(Duration::from_millis(arguments.delay.into()));
    let mock = if arguments.no_checks { mock.without_checks() } else { mock };
    let mock = if arguments.stateful { mock.with_state(arguments.max_resources) } else { mock };
    let listener = TcpListener::bind(arguments.listen).map_err(|error| match error.kind() {
        ErrorKind::AddrInUse => {
            format!(
                "{} is already in use; choose another port with `--listen`, or use 0 to pick a \
                 free one",
                arguments.listen
            )
        }
        _ => format!("failed to listen on {}: {error}", arguments.listen),
    })?;
    let address = listener.local_addr().map_err(|error| error.to_string())?;
    // Browsers refuse 0.0.0.0.
    let host = if address.ip().is_unspecified() {
        format!("localhost:{}", address.port())
    } else {
        address.to_string()
    };
    let summary = source.shown(&mock.to_string());
    eprintln!("{summary}\ndocumentation at http://{host}{}", mock.docs_path());
    anstream::println!("listening on http://{address}");
    let server = Server::new(mock).with_origins(arguments.allow_origin.clone());
    server
        .on_event(|event| eprintln!("{event}"))
        .run(listener)
        .map_err(|error| error.to_string())?;
    Ok(ExitStatus::Success)
}

fn read(arguments: &Mock) -> Result<(counterpart_mock::Mock, Source), String> {
    let Mock { document, include, overlay, .. } = arguments;
    let inputs = Inputs { documents: document.as_slice(), include, overlay };
    let source = Source::find(Location::new(Command::Mock, inputs, Format::Text))?;
    source::print_note(&[&source]);

    let mock = match source.download() {
        Some(_) => counterpart_mock::Mock::from_loaded(source.load()?),
        None => counterpart_mock::Mock::open(source.input()?),
    };
    Ok((mock.map_err(|errors| source.refusal(&errors))?, source))
}
