//! A provider with the fault whose name was appended to its executable.
//!
//! With `FAULT@FILE`, it first writes its process ID and the folder of its socket to the file.

mod appended;
mod control;
mod description;

use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, abort, exit};
use std::sync::Arc;
use std::time::Duration;
use std::{env, thread};

use counterpart_plugin_protocol::{Address, Certificate, Handshake, Identity, environment};
use counterpart_plugin_tests::handler::Scripted;
use counterpart_plugin_tests::script::{Act, Script};
use hyper::server::conn::http2;
use hyper::service::service_fn;
use hyper_util::rt::{TokioExecutor, TokioIo};
use plugin::types::{ApplyEvent, Check, Progress, StatusResponse, apply_event};
use prost::Message;
use tokio::net::UnixListener;
use tokio_rustls::TlsAcceptor;
use tonic::service::Routes;
use tower_service::Service;

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let text = appended::appended_text()?;
    let (fault, record) = text.split_once('@').unwrap_or((&text, "/dev/null"));
    std::fs::write(
        record,
        format!("{} {}", std::process::id(), env::var(environment::SOCKET_FOLDER)?),
    )?;
    let fault = fault.to_owned();
    start_badly(&fault);

    let host = Certificate::from_pem(&env::var(environment::CLIENT_CERTIFICATE)?)?;
    let identity = Identity::generate()?;
    let socket = PathBuf::from(env::var(environment::SOCKET_FOLDER)?).join("plugin-faulty");
    let listener = UnixListener::bind(&socket)?;
    let certificate = match &*fault {
        "no certificate" => None,
        "foreign certificate" => Some(Identity::generate()?.certificate().clone()),
        _ => Some(identity.certificate().clone()),
    };
    let address =
        Address::Unix(if fault == "no socket" { socket.with_file_name("other") } else { socket });
    let protocol_version = if fault == "interface 7" { 7 } else { 1 };
    // After a wrong first line, the host closes the pipe. `println!` would then add a panic to the
    // log.
    let _ = writeln!(std::io::stdout(), "{}", Handshake { protocol_version, address, certificate });

    let (connection, _) = listener.accept().await?;
    let connection =
        TlsAcceptor::from(Arc::new(identity.server_config(&host)?)).accept(connection).await?;
    let script = Arc::new(Script::default());
    prepare(&fault, &script);
    let provider = Routes::new(plugin::server::provider(Scripted { script: Arc::clone(&script) }));
    let routes = control::add_services(provider, &fault);
    let service = service_fn(move |request: hyper::Request<hyper::body::Incoming>| {
        misbehave(&fault, request.uri().path(), &script);
        let mut routes = routes.clone();
        async move { routes.call(request).await }
    });
    http2::Builder::new(TokioExecutor::new())
        .serve_connection(TokioIo::new(connection), service)
        .await?;
    Ok(())
}

/// Faults before the handshake.
fn start_badly(fault: &str) {
    match fault {
        "crash at start" => {
            (1..8).for_each(|number| eprintln!("line {number} password=hunter2"));
            exit(3);
        }
        "silence" => thread::sleep(Duration::from_mins(10)),
        "greeting" => println!("Welcome!"),
        "endless line" => {
            let mut output = std::io::stdout();
            while output.write_all(&[b'x'; 4096]).is_ok() {}
        }
        "empty line" => println!(),
        _ => {}
    }
}

/// Prepares responses: first the one to `Describe`, then those for the fault.
fn prepare(fault: &str, script: &Script) {
    script.prepare(description::describe(fault).encode_to_vec());
    match fault {
        "hang in describe" => script.act(Act::Wait),
        "error in describe" => script.act(Act::Fail("INTERNAL")),
        "large response" => {
            let detail = "x".repeat(5_000_000);
            let checks = vec![Check { detail, ..Check::default() }];
            script.prepare(StatusResponse { checks, ..StatusResponse::default() }.encode_to_vec());
        }
        "many events" => {
            for _ in 0..100_000 {
                let event = apply_event::Event::Progress(Progress::default());
                script.prepare(
                    ApplyEvent { event: Some(event), ..ApplyEvent::default() }.encode_to_vec(),
                );
            }
        }
        _ => {}
    }
}

/// Faults during operations.
fn misbehave(fault: &str, path: &str, script: &Arc<Script>) {
    let Some(method) =
        path.strip_prefix("/provider.v1.Provider/").filter(|method| *method != "Describe")
    else {
        return;
    };
    eprintln!("called {method}");
    if let Some(file) = fault.strip_prefix("run ") {
        eprintln!("{:?}", Command::new("sh").arg(file).status());
    }
    match fault {
        "crash" => {
            eprintln!("panicked with token=hunter2");
            abort();
        }
        "crash later" if method == "Apply" => script.act(Act::Hold),
        "crash later" => abort(),
        "hang" => {
            script.act(Act::Wait);
            let script = Arc::clone(script);
            tokio::spawn(async move {
                script.until_cancelled().await;
                eprintln!("cancelled");
            });
        }
        "endless log" => {
            for (text, mut stream) in [
                ("out", Box::new(std::io::stdout()) as Box<dyn Write + Send>),
                ("err", Box::new(std::io::stderr())),
            ] {
                thread::spawn(
                    move || while writeln!(stream, "{text} {}", "x".repeat(500)).is_ok() {},
                );
            }
        }
        "children" => {
            let child = Command::new("sleep").arg("600").spawn();
            eprintln!("child {}", child.map_or(0, |child| child.id()));
        }
        _ => {}
    }
}
