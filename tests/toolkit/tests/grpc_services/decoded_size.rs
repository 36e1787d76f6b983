//! A message that would take too much memory is refused before it is decoded.

use crate::generated::sizes::grpc::tonic::codegen::{Service as _, http};
use crate::generated::sizes::grpc::{
    Call, Code, Failure, Receiver, Responses, Status, StatusError,
};
use crate::generated::sizes::types::sizes::{Load, Wide, load};
use crate::generated::sizes::{clash, mirror};
use prost::Message;
use prost_types::{ListValue, Value};

const COUNT: usize = 1000;

struct Mirror;

impl mirror::Handlers for Mirror {
    async fn echo(&self, _: Call, load: Load) -> Result<Load, Failure<StatusError>> {
        Ok(load)
    }

    async fn echo_all(
        &self,
        _: Call,
        mut requests: Receiver<Load>,
        responses: Responses<'_, Load>,
    ) -> Result<(), Failure<StatusError>> {
        let responses = responses.open();
        while let Some(load) = requests.message().await? {
            responses.send(load).await?;
        }
        Ok(())
    }
}

impl clash::PartialHandlers for Mirror {}

fn items(count: usize) -> Load {
    Load { items: vec![Wide::default(); count], ..Load::default() }
}

fn lists(item: Load) -> Load {
    Load { lists: vec![item; COUNT], ..Load::default() }
}

/// A message for each way in which values take memory, with the bytes that they take.
fn large_when_decoded() -> Vec<(Load, usize)> {
    let empty = Load::default;
    let boxed = |load| Load { inner: Some(Box::new(load)), ..empty() };
    let entries = (0..).zip(items(COUNT).items).collect();
    let values = Some(ListValue { values: vec![Value::default(); COUNT] });
    let row = vec![load::Row { cells: items(COUNT).items }];
    let sizes = [
        (items(COUNT), size_of::<Wide>()),
        (boxed(boxed(items(COUNT))), size_of::<Wide>()),
        (Load { row, ..empty() }, size_of::<Wide>()),
        (Load { entries, ..empty() }, 2 * size_of::<(i32, Wide)>()),
        (lists(boxed(boxed(empty()))), 3 * size_of::<Load>()),
        // A list makes room for four items at once.
        (lists(items(1)), size_of::<Load>() + 4 * size_of::<Wide>()),
        (Load { texts: vec![String::new(); COUNT], ..empty() }, size_of::<String>()),
        (Load { numbers: vec![300; COUNT], ..empty() }, size_of::<i64>()),
        (Load { values, ..empty() }, size_of::<Value>()),
    ];
    sizes.into_iter().map(|(load, size)| (load, COUNT * size)).collect()
}

/// The status with which the server responds to an encoding, unless it is `OK`.
async fn refusal(encoded: &[u8]) -> Option<Status> {
    let length = u32::try_from(encoded.len()).ok()?.to_be_bytes();
    let body = axum::body::Body::from([&[0], length.as_slice(), encoded].concat());
    let request = http::Request::post("/sizes.Mirror/Echo");
    let request = request.header("content-type", "application/grpc").body(body).ok()?;
    let Ok(response) = mirror::service(Mirror).call(request).await;
    Status::from_header_map(response.headers())
}

#[tokio::test]
async fn both_sides_count_about_the_memory_that_a_message_takes() {
    for (index, (load, size)) in large_when_decoded().into_iter().enumerate() {
        let server = |limit| mirror::Client::new(mirror::service(Mirror).decoded_limit(limit));
        let client = |limit| mirror::Client::new(mirror::service(Mirror)).with_decoded_limit(limit);
        // The estimate takes every map for a `HashMap`, which is larger than that of a `Value`.
        let enough = size + size / 2;
        for accepting in [server(enough), client(enough)] {
            let echo = accepting.echo(load.clone()).await;
            assert!(echo.is_ok_and(|echo| *echo.get_ref() == load), "{index}");
        }

        let less = size - size / 4;
        for (refusing, setting) in [(server(less), "server's"), (client(less), "client's")] {
            let error = refusing.echo(load.clone()).await.map(drop).unwrap_err();
            assert_eq!(error.code(), Code::OutOfRange, "{index}");
            assert!(error.to_string().contains(&format!("{less} bytes, the {setting}")), "{error}");
        }
    }
}

#[tokio::test]
async fn the_default_refuses_empty_items_but_no_long_data() {
    let status = refusal(&items(1).encode_to_vec().repeat(400_000)).await.unwrap();
    assert_eq!(
        status.message(),
        "the decoded request would take more than 134217728 bytes, the server's `decoded_limit`"
    );

    let data = Load { data: Some(vec![0; 4_000_000]), ..Load::default() };
    assert!(refusal(&data.encode_to_vec()).await.is_none());
}

#[tokio::test]
async fn each_message_of_a_stream_has_the_whole_limit() {
    let service = mirror::service(Mirror).decoded_limit(15 * size_of::<Wide>());
    let requests = tokio_stream::iter([10, 10, 20].map(items));
    let mut echoes = mirror::Client::new(service).echo_all(requests).await.unwrap().into_inner();
    for _ in 0..2 {
        assert_eq!(echoes.message().await.unwrap(), Some(items(10)));
    }
    assert_eq!(echoes.message().await.unwrap_err().code(), Code::OutOfRange);
}

/// prost would decode all items, and only then notice that they are outside of their holder.
#[tokio::test]
async fn items_cannot_hide_behind_a_wrong_length() {
    let many = items(1).encode_to_vec().repeat(400_000);
    let mut overrunning = vec![0x1a, 4, 0x1a];
    prost::encode_length_delimiter(many.len(), &mut overrunning).unwrap();
    let open_group = vec![0x1a, 1, 0x43];

    for start in [overrunning, open_group] {
        let status = refusal(&[start, many.clone()].concat()).await.unwrap();
        assert_eq!(status.message(), "failed to decode Protobuf message");
    }
}

#[tokio::test]
async fn a_method_keeps_the_name_of_the_setter() {
    let client = clash::Client::new(clash::service(Mirror)).with_decoded_limit_(0);
    let error = client.with_decoded_limit(Load::default()).await.unwrap_err();
    assert_eq!(error.code(), Code::Unimplemented);
}
