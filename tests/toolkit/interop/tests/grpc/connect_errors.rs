//! `Retries::on_connect_error`, with real connections. `Edit` isn't idempotent.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use counterpart_interop_tests::chat::chat::{self, Client};
use counterpart_interop_tests::chat::grpc::upstream::Retries;
use counterpart_interop_tests::chat::grpc::{self, Call, Code, Failure, Status, StatusError};
use counterpart_interop_tests::chat::types::chat::v1::{EditRequest, Line};
use futures::future::join;
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::sync::Notify;
use tokio::time::advance;

use crate::archive::listen;

/// Counts its calls. A call without a line never ends, and a call with one is `UNAVAILABLE`.
#[derive(Clone, Default)]
struct Editor {
    calls: Arc<AtomicUsize>,
    started: Arc<Notify>,
}

impl chat::PartialHandlers for Editor {
    async fn edit(&self, _: Call, request: EditRequest) -> Result<Line, Failure<StatusError>> {
        self.calls.fetch_add(1, Ordering::SeqCst);
        self.started.notify_one();
        if request.line.is_none() {
            std::future::pending::<()>().await;
        }
        Err(Status::unavailable("tcp connect error").into())
    }
}

impl Editor {
    /// Returns the server's URL.
    fn serve(&self) -> String {
        let (incoming, url) = listen();
        let router = grpc::server().add_service(chat::service(self.clone()));
        tokio::spawn(router.serve_with_incoming(incoming));
        url
    }
}

fn retries() -> Retries {
    Retries::default().attempts(3).backoff(Duration::ZERO, Duration::ZERO)
}

#[tokio::test(start_paused = true)]
async fn a_failure_to_connect_is_only_retried_with_the_setting() {
    // A blocking task keeps the paused clock from advancing while a call waits for its socket.
    let (_sender, receiver) = std::sync::mpsc::channel::<()>();
    tokio::task::spawn_blocking(move || receiver.recv());

    // A socket that is bound but doesn't listen refuses connections.
    let socket = TcpSocket::new_v4().unwrap();
    socket.bind(([127, 0, 0, 1], 0).into()).unwrap();
    let endpoint = grpc::endpoint(format!("http://{}", socket.local_addr().unwrap())).unwrap();
    let attempts = Arc::new(AtomicUsize::new(0));
    let counter = Arc::clone(&attempts);
    let count = move |request| {
        counter.fetch_add(1, Ordering::SeqCst);
        Ok(request)
    };
    let channel =
        tonic::service::interceptor::InterceptedService::new(endpoint.connect_lazy(), count);
    let client = Client::new(channel);

    // An error that arrives at once may be an earlier call's, so it gets a transparent retry.
    for (delay, transparent) in [(Duration::ZERO, 1), (Duration::from_secs(1), 0)] {
        for (retries, expected) in [(retries(), 1), (retries().on_connect_error(), 3)] {
            let client = client.with_retries(retries);
            let (result, ()) = join(client.edit(EditRequest::default()), advance(delay)).await;
            assert_eq!(result.unwrap_err().code(), Code::Unavailable);
            assert_eq!(attempts.swap(0, Ordering::SeqCst), expected + transparent, "{delay:?}");

            let lines = tokio_stream::iter([Line::default()]);
            join(client.dictate(lines), advance(delay)).await.0.unwrap_err();
            assert_eq!(attempts.swap(0, Ordering::SeqCst), 1 + transparent, "{delay:?}");
        }
    }
}

#[tokio::test]
async fn a_connection_that_is_cut_after_the_handler_starts_is_not_retried() {
    let editor = Editor::default();
    let upstream = editor.serve().replace("http://", "");
    let relay = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", relay.local_addr().unwrap());
    let started = Arc::clone(&editor.started);
    tokio::spawn(async move {
        while let Ok((mut client, _)) = relay.accept().await {
            let mut server = TcpStream::connect(&upstream).await.unwrap();
            tokio::select! {
                _ = tokio::io::copy_bidirectional(&mut client, &mut server) => {}
                () = started.notified() => {}
            }
        }
    });

    let client = Client::new(grpc::connect(url).await.unwrap());
    let client = client.with_retries(retries().on_connect_error());
    client.edit(EditRequest::default()).await.unwrap_err();
    assert_eq!(editor.calls.load(Ordering::SeqCst), 1);
}

#[tokio::test]
async fn a_handlers_own_unavailable_is_not_retried() {
    let editor = Editor::default();
    let client = Client::new(grpc::connect(editor.serve()).await.unwrap());
    let request = EditRequest { line: Some(Line::default()), update_mask: None };
    client.with_retries(retries().on_connect_error()).edit(request).await.unwrap_err();
    assert_eq!(editor.calls.load(Ordering::SeqCst), 1);
}
