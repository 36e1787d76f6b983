//! Chromium submits the forms of `constructs/forms.html`, with its cookies, to a generated server.

use std::path::Path;
use std::process::Stdio;
use std::time::Duration;

use axum::http::HeaderValue;
use axum::http::header::{CONTENT_TYPE, SET_COOKIE};
use axum::response::{Html, IntoResponse, Response};
use axum::routing::get;
use counterpart::Body;
use counterpart::server::{Call, Caller, Failure, SecurityRequirement, Unauthenticated, serve};
use counterpart_test_support::chromium::browser;
use counterpart_test_support::components::component;
use counterpart_test_support::programs::Program;
use generated::operations::{SaveProfileBody, SaveProfileRequest, SaveProfileResult};
use generated::server::{Authenticator, Credentials, Forms, Router};
use tokio::net::TcpListener;
use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::large_enum_variant,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/forms/mod.rs"));
}

/// The two cookies of the contract are set for two paths. Of the others, one is not UTF-8, and one
/// has no name.
const COOKIES: [&[u8]; 6] = [
    b"sid=a; Path=/",
    b"sid=a; Path=/forms",
    b"theme=dark; Path=/",
    b"theme=dark; Path=/forms",
    b"other=K\xf6ln",
    b"sid",
];

/// Sends a line for each request.
#[derive(Clone)]
struct Recorder(UnboundedSender<String>);

/// The fields that both encodings have.
macro_rules! fields {
    ($form:ident) => {
        format!(
            "{:?} {:?}",
            (&$form.name, &$form.nickname, &$form.notes, $form.public),
            ($form.age, $form.newsletter, &$form.birthday, &$form.color)
        )
    };
}

impl Forms for Recorder {
    async fn save_profile(&self, _: Call, request: SaveProfileRequest) -> SaveProfileResult {
        let body = match &request.body {
            SaveProfileBody::Form(form) => format!("{} {:?}", fields!(form), form.sizes),
            SaveProfileBody::Multipart(form) => {
                let scans: Vec<_> = form.scans.iter().filter_map(Body::file_name).collect();
                let sent = form.scans.first().and_then(Body::unchecked_file_name);
                format!(
                    "{} {:?} {:?} {scans:?} {sent:?} {}",
                    fields!(form),
                    form.sizes,
                    form.photo,
                    form.crew.len()
                )
            }
        };
        self.0.send(format!("{:?} {body}", request.theme)).unwrap();
        Ok(())
    }
}

impl Authenticator for Recorder {
    async fn authenticate(
        &self,
        sent: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        let session = sent.session.filter(|session| session.reveal() == "a");
        session
            .map(|_| Caller::new("user", "ada"))
            .ok_or_else(|| Unauthenticated::new("another session").into())
    }
}

fn start_page() -> Response {
    let mut response =
        Html("<iframe src=/utf-8></iframe><iframe src=/latin-1></iframe>").into_response();
    for cookie in COOKIES {
        response.headers_mut().append(SET_COOKIE, HeaderValue::from_bytes(cookie).unwrap());
    }
    response
}

fn site(recorder: Recorder) -> axum::Router {
    const PAGE: &str = include_str!("../../constructs/forms.html");
    let service = Router::shared(recorder.clone()).into_service().on_refusal(move |refusal| {
        // The browser also asks for an icon.
        refusal.operation()?;
        recorder.0.send(format!("refused: {}", refusal.detail())).unwrap();
        None
    });
    axum::Router::from(service)
        .route("/", get(async || start_page()))
        .route("/utf-8", get(async || Html(PAGE)))
        .route("/latin-1", get(async || ([(CONTENT_TYPE, "text/html; charset=ISO-8859-1")], PAGE)))
}

#[tokio::test]
async fn forms_files_and_cookies_of_chromium_are_read() {
    let Some(chromium) = component("COUNTERPART_CHROMIUM") else { return };
    let (sender, mut receiver) = unbounded_channel();
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let server = serve(listener, site(Recorder(sender))).with_shutdown(std::future::pending());

    let profile = Path::new(env!("CARGO_TARGET_TMPDIR")).join("forms-profile");
    let mut command = browser(&chromium, &profile);
    command.arg(format!("http://{address}/"));
    let _browser = Program::start(command.stdout(Stdio::null()).stderr(Stdio::null()));

    let mut lines: Vec<String> = Vec::new();
    let submissions = async {
        while lines.len() < 4 {
            lines.push(receiver.recv().await.unwrap());
        }
    };
    tokio::select! {
        _ = server.into_future() => {}
        _ = tokio::time::timeout(Duration::from_mins(2), submissions) => {}
    }
    lines.sort();
    let fields =
        r#"Some("dark") ("Köln €", Some(""), Some("a\r\nb"), Some(true)) (None, None, None, None)"#;
    let encoded = format!("{fields} Some([2])");
    let parts = format!(
        r#"{fields} [2] None ["up.txt", "a\"b__.txt", "d", "ö;.txt", "empty.txt"] Some("../up.txt") 2"#
    );
    assert_eq!(lines, [&*encoded, &*encoded, &*parts, &*parts]);
}
