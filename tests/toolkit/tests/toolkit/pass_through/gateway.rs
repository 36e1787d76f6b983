//! The generated code of `constructs/gateway.yaml`, and its handlers.

use std::time::Duration;

use axum::body::Body;
use axum::http::{Response, StatusCode};
use counterpart::server::{
    Call, Caller, Failure, OriginalRequest, SecurityRequirement, Service, Unauthenticated,
};
use hyper_util::rt::TokioIo;
use whole::operations::{
    self, GetHealthRequest, GetHealthResult, OriginalResult, ProxyRequest, ProxyResult,
};
use whole::server::{Authenticator, Backends, Credentials, Router};

macro_rules! generated {
    ($module:ident, $path:literal) => {
        #[allow(
            dead_code,
            unreachable_pub,
            unused_imports,
            clippy::enum_variant_names,
            reason = "a library in a test"
        )]
        pub(super) mod $module {
            include!(concat!(env!("OUT_DIR"), $path));
        }
    };
}

generated!(whole, "/gateway/mod.rs");
generated!(one_tag, "/gateway-files/mod.rs");

pub(super) const SLOW: Duration = Duration::from_hours(1);

#[derive(Clone)]
struct Gateway;

pub(super) fn service() -> Service {
    Router::shared(Gateway).into_service()
}

/// Serves only the `files` tag. With a single tag, generated code has another layout.
pub(super) fn files_service() -> Service {
    one_tag::server::Router { files: Gateway }.into_service()
}

/// Returns the body of the request, and tells the rest of the path and the request line in header
/// fields.
fn echo(rest: &str, original: OriginalRequest) -> Response<Body> {
    let line = format!("{} {}", original.method(), original.uri());
    let status =
        original.headers().get("x-status").map_or("200", |status| status.to_str().unwrap());
    let mut response =
        Response::builder().status(status).header("x-rest", rest).header("x-line", line);
    if let Some(length) = original.headers().get("x-length") {
        response = response.header("content-length", length);
    }
    response.body(original.into_body()).unwrap()
}

/// Switches to a protocol that returns all bytes.
fn upgrade(original: OriginalRequest) -> Response<Body> {
    tokio::spawn(async {
        let (mut from, mut to) =
            tokio::io::split(TokioIo::new(hyper::upgrade::on(original).await.unwrap()));
        tokio::io::copy(&mut from, &mut to).await
    });
    let response = Response::builder().status(StatusCode::SWITCHING_PROTOCOLS);
    response.header("connection", "upgrade").header("upgrade", "echo").body(Body::empty()).unwrap()
}

impl Backends for Gateway {
    async fn proxy(
        &self,
        call: Call,
        request: ProxyRequest,
        original: OriginalRequest,
    ) -> ProxyResult {
        assert_eq!((call.caller().subject(), call.deadline()), ("ada", None));
        match request.name.as_str() {
            "gone" => return Err(whole::problem::NoBackend::new("there is no such backend").into()),
            "socket" => return Ok(upgrade(original).into()),
            "slow" => tokio::time::sleep(SLOW).await,
            _ => {}
        }
        Ok(echo(&request.path, original).into())
    }

    async fn get_health(&self, _: Call, request: GetHealthRequest) -> GetHealthResult {
        if request.name == "slow" {
            tokio::time::sleep(SLOW).await;
        }
        Ok(())
    }

    async fn original(&self, _: Call, _: operations::OriginalRequest) -> OriginalResult {
        Ok(())
    }
}

impl Authenticator for Gateway {
    async fn authenticate(
        &self,
        credentials: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        let token = credentials.bearer.unwrap();
        if token.reveal() == "slow" {
            tokio::time::sleep(SLOW).await;
        }
        Ok(Caller::new("user", token.reveal()))
    }
}

/// Implements a module's `Files` trait.
macro_rules! files {
    ($module:ident) => {
        impl $module::server::Files for Gateway {
            async fn get_asset(
                &self,
                _: Call,
                request: $module::operations::GetAssetRequest,
                original: OriginalRequest,
            ) -> $module::operations::GetAssetResult {
                Ok(echo(&request.path, original).into())
            }

            async fn get_file(
                &self,
                _: Call,
                request: $module::operations::GetFileRequest,
                original: OriginalRequest,
            ) -> $module::operations::GetFileResult {
                Ok(echo(&request.path, original).into())
            }
        }
    };
}

files!(whole);
files!(one_tag);
