//! The server under test for `connectconformance`, which starts it once for each configuration.
//!
//! The runner writes a `ServerCompatRequest` to stdin, and reads the address from stdout. Each
//! message follows its length. The runner stops the server with a signal.

mod handlers;

use std::io::{Read as _, Write as _};

use api::grpc::{self, CompressionEncoding};
use api::types::connectrpc::conformance::v1::ServerCompatResponse;
use prost::Message as _;

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    // One server fits every configuration that the test declares.
    let mut length = [0; 4];
    std::io::stdin().read_exact(&mut length)?;
    std::io::stdin().read_exact(&mut vec![0; u32::from_be_bytes(length).try_into()?])?;

    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await?;
    let address = listener.local_addr()?;
    let response = ServerCompatResponse {
        host: address.ip().to_string(),
        port: address.port().into(),
        ..ServerCompatResponse::default()
    };
    let mut stdout = std::io::stdout();
    stdout.write_all(&u32::try_from(response.encoded_len())?.to_be_bytes())?;
    stdout.write_all(&response.encode_to_vec())?;
    stdout.flush()?;

    let service = api::conformance_service::service(handlers::Echo)
        .accept_compressed(CompressionEncoding::Gzip)
        .send_compressed(CompressionEncoding::Gzip);
    let router = grpc::rest::server(api::REST_BINDINGS).accept_connect().add_service(service);
    Ok(router.serve_with_incoming(grpc::incoming(listener)).await?)
}
