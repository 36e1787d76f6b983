//! Measures a REST call against the same call through grpc-gateway to our gRPC server.
//!
//! The server runs on this thread and the caller on another, whose time is not counted. That of the
//! gateway is added.

mod generated {
    include!(concat!(env!("OUT_DIR"), "/library/mod.rs"));
}

use std::error::Error;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use tokio::runtime::Runtime;
use tonic::transport::server::TcpIncoming;

use self::generated::grpc::{self, Call, Failure};
use self::generated::library::{self, CreateBookError};
use self::generated::types::library::v1::{Book, CreateBookRequest};
use crate::measure::{Budget, Comparison, compare, cpu};
use crate::{Case, Outcome};

type Fallible<T = ()> = Result<T, Box<dyn Error + Send + Sync>>;

const BOOK: &str = r#"{"title":"Emma","pageCount":474,"genre":"GENRE_NOVEL","tags":["old","long"],"author":{"givenName":"Jane","born":1775}}"#;

struct Library;

impl library::PartialHandlers for Library {
    async fn create_book(
        &self,
        _: Call,
        request: CreateBookRequest,
    ) -> Result<Book, Failure<CreateBookError>> {
        Ok(Book {
            name: format!("{}/books/{}", request.parent, request.book_id),
            ..request.book.unwrap_or_default()
        })
    }
}

pub(crate) fn case() -> Option<Case> {
    let program = std::env::var_os("COUNTERPART_GRPC_GATEWAY")?;
    let measure =
        move |budget| measure(Path::new(&program), budget).map_err(|error| error.to_string());
    Some((
        "REST call, against grpc-gateway and our gRPC server".to_owned(),
        Some(0.5),
        Box::new(measure),
    ))
}

fn measure(program: &Path, budget: Budget) -> Fallible<Comparison> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let _entered = runtime.enter();
    let incoming = TcpIncoming::bind(([127, 0, 0, 1], 0).into())?.with_nodelay(Some(true));
    let address = incoming.local_addr()?.to_string();
    let router =
        grpc::rest::server(generated::REST_BINDINGS).add_service(library::service(Library));
    runtime.spawn(router.serve_with_incoming(incoming));

    // The gateway gets one thread, like our server. With more, idle threads of Go's scheduler spin
    // between the calls.
    let mut gateway = Command::new(program);
    let mut gateway =
        Gateway(gateway.arg(&address).env("GOMAXPROCS", "1").stdout(Stdio::piped()).spawn()?);
    let gateway_address = gateway.address()?;
    let mut through_gateway = |times: u32| -> Outcome<Duration> {
        let before = gateway.cpu()?;
        let of_server = serve_calls(&runtime, &gateway_address, times)?;
        Ok(of_server + gateway.cpu()?.saturating_sub(before))
    };
    Ok(compare(budget, &mut |times| serve_calls(&runtime, &address, times), &mut through_gateway)?)
}

/// Returns the CPU time of the server.
fn serve_calls(runtime: &Runtime, address: &str, times: u32) -> Outcome<Duration> {
    let address = address.to_owned();
    let before = cpu()?;
    let called = runtime.block_on(runtime.spawn_blocking(move || call(&address, times)));
    called.map_err(|error| error.to_string())?.map_err(|error| error.to_string())?;
    Ok(cpu()?.saturating_sub(before))
}

/// Sends the requests one after another, on one connection.
fn call(address: &str, times: u32) -> Fallible {
    let head = "POST /v1/shelves/1/books?bookId=emma HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json";
    let request = format!("{head}\r\nContent-Length: {}\r\n\r\n{BOOK}", BOOK.len());
    let mut connection = BufReader::new(TcpStream::connect(address)?);
    for _ in 0..times {
        connection.get_mut().write_all(request.as_bytes())?;
        let mut head = String::new();
        while connection.read_line(&mut head)? > "\r\n".len() {}
        let head = head.to_ascii_lowercase();
        let length = head.lines().find_map(|line| line.strip_prefix("content-length: "));
        let length = length
            .filter(|_| head.starts_with("http/1.1 200"))
            .ok_or_else(|| format!("unexpected: {head}"))?;
        connection.read_exact(&mut vec![0; length.parse::<usize>()?])?;
    }
    Ok(())
}

struct Gateway(Child);

impl Gateway {
    fn address(&mut self) -> Fallible<String> {
        let mut line = String::new();
        BufReader::new(self.0.stdout.as_mut().ok_or("the output is not piped")?)
            .read_line(&mut line)?;
        Ok(line
            .trim()
            .strip_prefix("listening on http://")
            .ok_or("the gateway did not start")?
            .to_owned())
    }

    /// The time of all threads so far. Only Linux has these files.
    fn cpu(&self) -> Outcome<Duration> {
        let threads = std::fs::read_dir(format!("/proc/{}/task", self.0.id()))
            .map_err(|error| error.to_string())?;
        let times = threads.map(|thread| {
            let statistics = std::fs::read_to_string(thread.ok()?.path().join("schedstat")).ok()?;
            statistics.split(' ').next()?.parse().ok().map(Duration::from_nanos)
        });
        times
            .sum::<Option<Duration>>()
            .ok_or_else(|| "the CPU time of the gateway cannot be read".to_owned())
    }
}

impl Drop for Gateway {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
