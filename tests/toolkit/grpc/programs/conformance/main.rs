//! Answers the JSON cases of Google's conformance runner with generated types.
//!
//! Requests arrive on stdin and responses go to stdout, each after its length.

use std::error::Error;
use std::io::{Read as _, Write as _};
use std::sync::LazyLock;

use api::counterpart_grpc::json::prost_reflect::DescriptorPool;
use api::counterpart_grpc::json::serde::Serialize;
use api::counterpart_grpc::json::serde::de::DeserializeOwned;
use api::counterpart_grpc::json::{Unknown, pool, read_message};
use api::types::conformance::conformance_request::Payload;
use api::types::conformance::conformance_response::Result as Outcome;
use api::types::conformance::{ConformanceRequest, ConformanceResponse, TestCategory, WireFormat};
use api::types::protobuf_test_messages::{editions, proto2, proto3};
use prost::Message;

static TYPES: LazyLock<DescriptorPool> = LazyLock::new(|| pool(api::FILE_DESCRIPTOR_SET).unwrap());

fn main() -> std::io::Result<()> {
    let mut input = std::io::stdin().lock();
    let mut output = std::io::stdout().lock();
    let mut length = [0; 4];
    while input.read_exact(&mut length).is_ok() {
        let mut request = vec![0; u32::from_le_bytes(length) as usize];
        input.read_exact(&mut request)?;

        let result = Some(answer(&ConformanceRequest::decode(request.as_slice())?));
        let response = ConformanceResponse { result }.encode_to_vec();
        output.write_all(&(response.len() as u32).to_le_bytes())?;
        output.write_all(&response)?;
        output.flush()?;
    }
    Ok(())
}

fn answer(request: &ConformanceRequest) -> Outcome {
    let convert = match request.message_type.trim_start_matches("protobuf_test_messages.") {
        "proto2.TestAllTypesProto2" => convert::<proto2::TestAllTypesProto2>,
        "proto3.TestAllTypesProto3" => convert::<proto3::TestAllTypesProto3>,
        "editions.proto3.TestAllTypesProto3" => convert::<editions::proto3::TestAllTypesProto3>,
        _ => return Outcome::Skipped("the message has `DELIMITED` fields".to_owned()),
    };
    convert(request)
}

fn convert<M>(request: &ConformanceRequest) -> Outcome
where
    M: Message + Default + Serialize + DeserializeOwned,
{
    let writes_json = request.requested_output_format() == WireFormat::Json;
    let read: Result<M, Box<dyn Error>> = match &request.payload {
        Some(Payload::JsonPayload(json))
            if request.test_category() == TestCategory::JsonIgnoreUnknownParsingTest =>
        {
            read_ignoring_unknown(&request.message_type, json)
        }
        Some(Payload::JsonPayload(json)) => serde_json::from_str(json).map_err(Into::into),
        Some(Payload::ProtobufPayload(bytes)) if writes_json => {
            M::decode(bytes.as_slice()).map_err(Into::into)
        }
        _ => return Outcome::Skipped("the case has no JSON".to_owned()),
    };

    match read {
        Err(error) => Outcome::ParseError(error.to_string()),
        Ok(message) if writes_json => match serde_json::to_string(&message) {
            Ok(json) => Outcome::JsonPayload(json),
            Err(error) => Outcome::SerializeError(error.to_string()),
        },
        Ok(message) => Outcome::ProtobufPayload(message.encode_to_vec()),
    }
}

/// Reads as a lenient REST server does. `Deserialize` always rejects unknown names.
fn read_ignoring_unknown<M: Message + Default>(
    name: &str,
    json: &str,
) -> Result<M, Box<dyn Error>> {
    let descriptor = TYPES.get_message_by_name(name).unwrap();
    Ok(read_message(&descriptor, &serde_json::from_str(json)?, Unknown::Ignore)?.transcode_to()?)
}
