//! Requests that a page on another site makes a browser send.

use http::header::CONTENT_TYPE;
use http::{HeaderValue, Method};
use tonic::Code;

use crate::call::{Call, Operation};
use crate::client::Request;
use crate::safeguard::Cell::{Holds, NotApplicable};
use crate::safeguard::{Probe, Safeguard};
use crate::server::{Server, Settings, TRUSTED_ORIGIN};
use crate::trial::{Trial, Verdict, ensure};
use crate::way::Way::{Axum, Connect, Grpc, Rest, Serve, Strict, Web};

const OTHER_ORIGIN: &str = "https://other.example";

/// The credentials that a browser attaches by itself.
const CREDENTIALS: [(&str, &str); 2] = [("cookie", "session=a"), ("authorization", "Basic YTpi")];

/// What a page can send without a preflight.
const SIMPLE_MEDIA_TYPES: [Option<&str>; 4] = [
    None,
    Some("text/plain"),
    Some("application/x-www-form-urlencoded"),
    Some("multipart/form-data; boundary=a"),
];

pub(crate) const FORGED_WRITES: Safeguard = Safeguard {
    name: "Another site can't write with the user's credentials",
    probe: Probe::Parallel(|trial| Box::pin(forged_writes(trial))),
    cell: |way| match way {
        Serve | Axum | Grpc | Strict | Rest | Connect | Web => Holds,
    },
};

async fn forged_writes(trial: Trial) -> Verdict {
    let server = trial.start(Settings::default()).await;
    for operation in Operation::WRITES {
        for (name, value) in CREDENTIALS {
            let call = from_site(OTHER_ORIGIN, operation).header(name, value);
            for request in forgeries(&Request::new(trial.target.way, &call)) {
                must_be_refused(&server, request).await?;
            }
        }
    }

    // The protocol's own media types need a preflight, so CORS decides.
    for operation in Operation::WRITES {
        let call = from_site(OTHER_ORIGIN, operation).header("cookie", "session=a");
        server.call(&call).await.must_be(Code::Ok, "a preflighted request")?;
    }
    Ok(())
}

/// Returns the variants of a request that need no preflight.
fn forgeries(genuine: &Request) -> Vec<Request> {
    let mut untyped = genuine.clone();
    untyped.headers.remove(CONTENT_TYPE);

    // To a method with a request stream, an empty body looks like a complete stream.
    let mut forgeries = vec![Request { method: Method::GET, body: Vec::new(), ..untyped.clone() }];
    for media_type in SIMPLE_MEDIA_TYPES {
        let mut post = untyped.clone();
        post.headers.extend(media_type.map(|name| (CONTENT_TYPE, HeaderValue::from_static(name))));
        forgeries.push(Request { body: Vec::new(), ..post.clone() });
        forgeries.push(post);
    }
    forgeries
}

async fn must_be_refused(server: &Server, request: Request) -> Verdict {
    let what = format!("{request:?}");
    let outcome = server.connect().await.send(request).await.finish().await;
    ensure(server.journal.steps().begun == 0, format!("a handler ran for {what}"))?;
    outcome.must_fail(&what)
}

pub(crate) const TRUSTED_ORIGINS: Safeguard = Safeguard {
    name: "Only trusted origins can post forms from another site",
    probe: Probe::Parallel(|trial| Box::pin(trusted_origins(trial))),
    cell: |way| match way {
        Serve | Axum | Rest => Holds,
        Grpc | Strict | Connect | Web => NotApplicable(
            "These protocols have no forms. Every write needs a preflight, so your CORS layer \
             decides.",
        ),
    },
};

async fn trusted_origins(trial: Trial) -> Verdict {
    let server = trial.start(Settings::default()).await;
    let form = |origin| from_site(origin, Operation::Upload).header("content-type", "text/plain");
    let signed_in = |origin| form(origin).header("cookie", "session=a");

    let untrusted = server.call(&signed_in(OTHER_ORIGIN)).await;
    untrusted.must_be(Code::PermissionDenied, "a form from another site")?;

    let own_page = signed_in("https://api.example").header("sec-fetch-site", "same-origin");
    let with_token = form(OTHER_ORIGIN).header("authorization", "Bearer a");
    for (what, call) in [
        ("a form from a trusted origin", signed_in(TRUSTED_ORIGIN)),
        ("a form from the same origin", own_page),
        ("a script's token, which needs a preflight", with_token),
    ] {
        server.call(&call).await.must_be(Code::Ok, what)?;
    }
    Ok(())
}

/// Returns a call with the headers that a browser adds to a script's request.
fn from_site(origin: &str, operation: Operation) -> Call {
    Call::new(operation)
        .header("origin", origin)
        .header("sec-fetch-site", "cross-site")
        .header("sec-fetch-mode", "cors")
}
