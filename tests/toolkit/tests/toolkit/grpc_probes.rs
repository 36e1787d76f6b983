//! Calls that a proxy's defaults would break. [`crate::grpc_proxies`] runs them.

use std::io::{Read as _, Write as _};
use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

use futures_util::StreamExt as _;
use prost::Message as _;
use tonic_prost::ProstCodec;

/// Services for the end of a proto. For prost, a `String` is a `Text` without names.
pub(crate) const SERVICES: &str = "
service Echo { rpc Call(Text) returns (Text); }
service Quiet { rpc Call(Text) returns (stream Text); }
service Upload { rpc Call(stream Text) returns (Text); }

message Text {
  string text = 1;
  repeated string names = 2 [(buf.validate.field).repeated.items.string.min_len = 1];
}
";

/// The file and the body of each service's handler.
pub(crate) const HANDLERS: [(&str, &str); 3] = [
    (
        "src/handlers/echo.rs",
        r#"if request.text == "fail" {
            let detail = "x".repeat(5900);
            let info = grpc::details::DebugInfo { detail, ..Default::default() };
            let problem = grpc::Problem::new("é".repeat(1000)).with_detail(&info);
            return Err(grpc::StatusError::Aborted(problem).into());
        }
        Ok(types::shop::v1::Text { text: format!("{:?}", _call.metadata()), ..request })"#,
    ),
    (
        "src/handlers/quiet.rs",
        "tokio::time::sleep(std::time::Duration::from_secs(65)).await;
        Ok(_responses.open().send(request).await?)",
    ),
    (
        "src/handlers/upload.rs",
        "let mut requests = _requests;
        let mut text = String::new();
        while let Some(next) = requests.message().await? {
            text += &next.text;
        }
        Ok(types::shop::v1::Text { text, ..Default::default() })",
    ),
];

/// Longer than the timeouts of nginx and Traefik, which are a minute.
const LONG_CALL_SECONDS: usize = 65;

/// gRPC-Web sends the violations in the response's headers.
pub(crate) fn invalid_requests_get_their_error(proxy: SocketAddr) {
    let empty_names = [0x12, 0].repeat(100);
    // Two failures would take both servers out of rotation.
    for _ in 0..3 {
        assert_status(&web_call(proxy, "Echo", "", &empty_names), 3);
    }
}

pub(crate) fn the_largest_error_arrives(proxy: SocketAddr) {
    let response = web_call(proxy, "Echo", "", &text("fail"));
    assert_status(&response, 10);
    assert!(response.len() > 10_000, "{response}");
}

pub(crate) fn the_largest_request_arrives(proxy: SocketAddr) {
    assert_status(&web_call(proxy, "Echo", "", &text(&"x".repeat((4 << 20) - 5))), 0);
}

pub(crate) fn metadata_arrives_but_a_forged_address_does_not(proxy: SocketAddr) {
    let headers = "x_tenant: acme\r\nX-Forwarded-For: forged\r\n";
    let response = web_call(proxy, "Echo", headers, &text(""));
    assert!(response.contains(r#""x_tenant": "acme""#), "{response}");
    assert!(response.contains(r#""x-forwarded-for": "127."#), "{response}");
    assert!(!response.contains("forged"), "{response}");
}

pub(crate) fn a_quiet_stream_stays_open(proxy: SocketAddr) {
    let response = web_call(proxy, "Quiet", "", &text("finally"));
    assert_status(&response, 0);
    assert!(response.contains("finally"), "{response}");
}

/// Sends a message every second, over native gRPC.
pub(crate) async fn a_long_request_stream_finishes(proxy: SocketAddr) {
    let messages = futures_util::stream::iter(0..LONG_CALL_SECONDS).then(|_| async {
        tokio::time::sleep(Duration::from_secs(1)).await;
        "x".to_owned()
    });
    let mut request = tonic::Request::new(messages);
    request.metadata_mut().insert("authorization", "Bearer secret".parse().unwrap());

    let channel = counterpart_grpc::standard::connect(format!("http://{proxy}")).await.unwrap();
    let mut client = tonic::client::Grpc::new(channel);
    client.ready().await.unwrap();
    let path = "/shop.v1.Upload/Call".parse().unwrap();
    let joined = client.client_streaming(request, path, ProstCodec::<_, String>::default()).await;
    assert_eq!(joined.unwrap().into_inner().len(), LONG_CALL_SECONDS);
}

fn text(text: &str) -> Vec<u8> {
    text.to_owned().encode_to_vec()
}

/// Calls a service over gRPC-Web, and returns the whole response.
fn web_call(proxy: SocketAddr, service: &str, headers: &str, message: &[u8]) -> String {
    let head = format!(
        "POST /shop.v1.{service}/Call HTTP/1.1\r\nHost: shop\r\nAuthorization: Bearer secret\r\n\
         Connection: close\r\nContent-Type: application/grpc-web\r\nContent-Length: {}\r\n\
         {headers}\r\n",
        5 + message.len()
    );
    let length = u32::try_from(message.len()).unwrap().to_be_bytes();
    let mut connection = TcpStream::connect(proxy).unwrap();
    connection.write_all(&[head.as_bytes(), &[0], &length, message].concat()).unwrap();

    let mut response = Vec::new();
    connection.read_to_end(&mut response).unwrap();
    String::from_utf8_lossy(&response).into_owned()
}

/// The status is in the headers, or in the trailers at the end of the body.
#[track_caller]
fn assert_status(response: &str, code: u8) {
    let status = format!("grpc-status:{code}\r\n");
    assert!(response.to_lowercase().replace(' ', "").contains(&status), "{response}");
}
