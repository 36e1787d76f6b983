//! The safeguards that need control of the listener.

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tonic::Code;

use crate::call::Call;
use crate::call::Operation::{Download, Read};
use crate::client::{Client, Outcome};
use crate::safeguard::Cell::{Holds, Missing, NotApplicable};
use crate::safeguard::{Probe, Safeguard};
use crate::server::{Plan, Settings};
use crate::trial::{Trial, Verdict, soon};
use crate::way::Way::{Axum, Connect, Grpc, Rest, Serve, Strict, Web};
use crate::way::{Target, Version};

const AXUM_OWNS_CONNECTIONS: &str =
    "axum manages the connections, and has no such setting. Pass your router to `serve` instead.";

/// The client's preface, and an empty `SETTINGS` frame.
const HTTP_2_HANDSHAKE: &str = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0";

pub(crate) const LIMIT: Safeguard = Safeguard {
    name: "The number of connections is limited",
    probe: Probe::Parallel(|trial| Box::pin(limit(trial))),
    cell: |way| match way {
        Serve => Holds,
        Axum => Missing(AXUM_OWNS_CONNECTIONS),
        Grpc | Strict | Rest | Connect | Web => Missing(
            "tonic accepts connections until the process runs out of open files. Limit them at a \
             proxy.",
        ),
    },
};

async fn limit(trial: Trial) -> Verdict {
    let server = trial.start(Settings { connections: 1, ..Settings::default() }).await;
    // The server accepts connections in the order in which they were opened.
    let _first = TcpStream::connect(server.address).await.unwrap();
    server.call(&Call::new(Read("a"))).await.must_be(Code::Unavailable, "a second connection")
}

pub(crate) const SILENT_CONNECTIONS: Safeguard = Safeguard {
    name: "A new connection that stays silent is closed",
    probe: Probe::Parallel(|trial| Box::pin(silent_connections(trial))),
    cell: |way| match way {
        Serve | Grpc | Strict | Rest | Connect | Web => Holds,
        Axum => Missing(AXUM_OWNS_CONNECTIONS),
    },
};

async fn silent_connections(trial: Trial) -> Verdict {
    let first_line = match trial.target.version {
        Version::Http10 | Version::Http11 => "POST /entries HTTP/1.1\r\n",
        Version::Http2 => "PRI * HTTP/2.0\r\n",
    };
    is_closed_after(trial, "").await?;
    is_closed_after(trial, first_line).await
}

pub(crate) const IDLE_CONNECTIONS: Safeguard = Safeguard {
    name: "An idle HTTP/2 connection is closed",
    probe: Probe::Parallel(|trial| Box::pin(is_closed_after(trial, HTTP_2_HANDSHAKE))),
    cell: |way| match way {
        Serve => Holds,
        Axum => Missing(AXUM_OWNS_CONNECTIONS),
        Grpc | Strict | Rest | Connect | Web => {
            Missing("tonic has no idle timeout for HTTP/2. Set `max_connection_age` instead.")
        }
    },
};

async fn is_closed_after(trial: Trial, sent: &str) -> Verdict {
    let server = trial.start(Settings::default()).await;
    let mut socket = TcpStream::connect(server.address).await.unwrap();
    socket.write_all(sent.as_bytes()).await.unwrap();

    // A reset is as good as an orderly end.
    let closing = async { drop(socket.read_to_end(&mut Vec::new()).await) };
    trial.must_happen_in_time(&format!("it's closed after {sent:?}"), closing).await
}

pub(crate) const STALLED_READERS: Safeguard = Safeguard {
    name: "A caller that stops reading loses its response stream",
    probe: Probe::Parallel(|trial| Box::pin(stalled_readers(trial))),
    cell: |way| match way {
        // A strict call always has a deadline.
        Serve | Strict => Holds,
        Axum => Missing(AXUM_OWNS_CONNECTIONS),
        Grpc | Rest | Connect | Web => Missing(
            "There's no send timeout, so the handler runs until the caller disconnects or its \
             deadline expires.",
        ),
    },
};

async fn stalled_readers(trial: Trial) -> Verdict {
    let server = trial.start(Settings::default()).await;
    let download = Call::new(Download("a")).plan(Plan::EndlessDownload);
    let _unread = server.connect().await.start(&download).await;
    soon("the download begins", server.journal.until(|steps| steps.begun == 1)).await;

    let cancellation = server.journal.until(|steps| steps.cancelled == 1);
    trial.must_happen_in_time("the download is dropped", cancellation).await
}

pub(crate) const FAILED_DOWNLOADS: Safeguard = Safeguard {
    name: "A failed download doesn't look complete over HTTP/1.0",
    probe: Probe::Parallel(|trial| Box::pin(failed_downloads(trial))),
    cell: |way| match way {
        Serve | Rest | Connect | Web => Holds,
        Axum => Missing(
            "axum closes the connection normally, which is how an HTTP/1.0 response ends. Pass \
             your router to `serve`, or make your proxy use HTTP/1.1.",
        ),
        Grpc | Strict => NotApplicable("gRPC clients only use HTTP/2."),
    },
};

async fn failed_downloads(trial: Trial) -> Verdict {
    download_over_http_10(trial, Plan::Wait).await.assert_success();
    download_over_http_10(trial, Plan::FailDownload).await.must_fail("a failed download")
}

/// The handler only continues once the response has started, when it's too late for a status.
async fn download_over_http_10(trial: Trial, plan: Plan) -> Outcome {
    let server = trial.start(Settings::default()).await;
    let target = Target { version: Version::Http10, ..trial.target };
    let mut client = Client::connect(target, server.address).await;
    let mut exchange = client.start(&Call::new(Download("a")).plan(plan)).await;
    exchange.until_response_starts().await;

    tokio::join!(exchange.finish(), server.journal.open_gate()).0
}
