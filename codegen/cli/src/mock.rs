//! `counterpart mock`: serves an OpenAPI document.

use std::io::ErrorKind;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use counterpart_build::config::Inputs;
use counterpart_mock::{AllowedOrigin, Server};

use crate::ExitStatus;
use crate::arguments::Format;
use crate::source::{self, Command, Location, Source};

const MOCK_HELP: &str = "\
Requests are checked as in a generated server; any credentials are accepted.
Responses have the examples of the document, or valid values that are repeatable.
The document is shown at /docs, and a file is reloaded when it changes.

A request that equals a named example gets the response's example of that name.
With `stream` set to true in its body or query, it gets the stream.

With --stateful, what a request creates can be read, listed, changed and deleted.
`DELETE /_mock/state` forgets it all.

A request selects another response with a header field:
  Prefer: code=404        the response with this status
  Prefer: example=NAME    the example with this name
  Prefer: problem=CODE    the problem with this code
  Prefer: dynamic=true    new generated values instead of examples
  Prefer: seed=TEXT       other generated values, the same for the same text

Examples:
  counterpart mock openapi.yaml
  counterpart mock openapi.yaml --stateful
  counterpart mock https://api.example.com/openapi.json --delay 300
  counterpart mock protos/shop.proto -I protos
  counterpart mock openapi.yaml --listen 0.0.0.0:8080 --allow-origin https://app.example.com

Exit codes:
  0  stopped by Ctrl-C or SIGTERM
  2  wrong usage, an invalid document, or an address that cannot be used";

#[derive(Debug, Args)]
#[command(after_help = MOCK_HELP)]
pub(crate) struct Mock {
    /// An OpenAPI 3 or Swagger 2.0 document; or a proto or a folder of protos, for their REST
    /// interface. A path, a URL, `REVISION:PATH` in git, or `-` for the standard input [default:
    /// the contract of the project]
    document: Option<PathBuf>,
    /// Folder in which the imports of protos are searched. Can be repeated.
    #[arg(short = 'I', long, value_name = "FOLDER")]
    include: Vec<PathBuf>,
    /// Apply a file in the format OpenAPI Overlay to the document. Can be repeated [default: the
    /// overlays of the document's crate]
    #[arg(long, value_name = "FILE")]
    overlay: Vec<PathBuf>,
    /// Address and port, or only a port on 127.0.0.1. With port 0, the system chooses a free one.
    ///
    /// While the mock listens on a loopback address, it shows the document only under `localhost`,
    /// such an address, or the host of an allowed origin. Any other `Host` gets 403, because a
    /// foreign site can point its name at your machine. Operations respond under any name, so a
    /// proxy in front of the mock works.
    // The aliases are Prism's flags.
    #[arg(long, alias = "port", short_alias = 'p', value_name = "ADDRESS", default_value = "127.0.0.1:4010", value_parser = address)]
    listen: SocketAddr,
    /// Origin whose pages may call the mock, in addition to those on this machine; `*` for all. Can
    /// be repeated.
    ///
    /// `null` allows pages from local files.
    #[arg(long, value_name = "ORIGIN")]
    allow_origin: Vec<AllowedOrigin>,
    /// Time for which each response is held back.
    #[arg(long, value_name = "MILLISECONDS", default_value_t = 0)]
    delay: u32,
    /// Respond to invalid requests, and to those without credentials, as if they were valid.
    #[arg(long)]
    no_checks: bool,
    /// Keep the resources that requests create in memory, until the mock stops.
    #[arg(long)]
    stateful: bool,
    /// Greatest number of resources in memory. A request that adds another gets the status 507.
    ///
    /// The mock also keeps at most 64 MiB of JSON. Nothing is dropped to make room.
    #[arg(long, value_name = "NUMBER", default_value_t = 10_000, requires = "stateful")]
    max_resources: usize,
}

fn address(text: &str) -> Result<SocketAddr, &'static str> {
    let port = text.strip_prefix("localhost:").unwrap_or(text).parse::<u16>();
    let address = port.map(|port| (Ipv4Addr::LOCALHOST, port).into()).or_else(|_| text.parse());
    address.map_err(|_| "expected an IP address and a port such as `127.0.0.1:4010`, or a port")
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
                "{} is already in use; choose another port with `--listen`, or 0 for any",
                arguments.listen
            )
        }
        _ => format!("cannot listen on {}: {error}", arguments.listen),
    })?;
    let address = listener.local_addr().map_err(|error| error.to_string())?;
    // Browsers refuse 0.0.0.0.
    let host = if address.ip().is_unspecified() {
        format!("localhost:{}", address.port())
    } else {
        address.to_string()
    };
    let summary = source.shown(&mock.to_string());
    anstream::eprintln!("{summary}\ndocumentation at http://{host}{}", mock.docs_path());
    anstream::println!("listening on http://{address}");
    let server = Server::new(mock).with_origins(arguments.allow_origin.clone());
    server
        .on_event(|event| anstream::eprintln!("{event}"))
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
