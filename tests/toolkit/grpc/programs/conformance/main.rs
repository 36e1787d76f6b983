//! Answers the JSON cases of Google's conformance runner with generated types.
//!
//! Requests arrive on stdin and responses go to stdout, each after its length. With
//! `INTERFACE=serde`, it uses serde's traits, and otherwise the reader and the writer that REST and
//! Connect servers call.

use std::error::Error;
use std::io::{Read as _, Write as _};
use std::sync::LazyLock;

use api::counterpart_grpc::json::serde::Serialize;
use api::counterpart_grpc::json::serde::de::DeserializeOwned;
use api::counterpart_grpc::json::{Tables, Unknown, Unset, pool};
use api::types::conformance::conformance_request::Payload;
use api::types::conformance::conformance_response::Result as Outcome;
use api::types::conformance::{ConformanceRequest, ConformanceResponse, TestCategory, WireFormat};
use api::types::protobuf_test_messages::{editions, proto2, proto3};
use prost::Message;

static TYPES: LazyLock<Tables> =
    LazyLock::new(|| Tables::new(&pool(api::FILE_DESCRIPTOR_SET).unwrap()));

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
    let uses_serde = std::env::var("INTERFACE").is_ok_and(|interface| interface == "serde");
    let name = &request.message_type;
    let read: Result<M, Box<dyn Error>> = match &request.payload {
        // `Deserialize` always rejects unknown names.
        Some(Payload::JsonPayload(json))
            if request.test_category() == TestCategory::JsonIgnoreUnknownParsingTest =>
        {
            read_text(name, json, Unknown::Ignore)
        }
        Some(Payload::JsonPayload(json)) if uses_serde => {
            serde_json::from_str(json).map_err(Into::into)
        }
        Some(Payload::JsonPayload(json)) => read_text(name, json, Unknown::Reject),
        Some(Payload::ProtobufPayload(bytes)) if writes_json => {
            M::decode(bytes.as_slice()).map_err(Into::into)
        }
        _ => return Outcome::Skipped("the case has no JSON".to_owned()),
    };

    match read {
        Err(error) => Outcome::ParseError(error.to_string()),
        Ok(message) if writes_json => {
            let written = if uses_serde {
                serde_json::to_string(&message).map_err(|error| error.to_string())
            } else {
                let text = TYPES.write(name, &message.encode_to_vec(), Unset::Omit);
                text.map_err(|error| error.to_string())
            };
            written.map_or_else(Outcome::SerializeError, Outcome::JsonPayload)
        }
        Ok(message) => Outcome::ProtobufPayload(message.encode_to_vec()),
    }
}

fn read_text<M: Message + Default>(
    name: &str,
    json: &str,
    unknown: Unknown,
) -> Result<M, Box<dyn Error>> {
    Ok(M::decode(TYPES.read(name, json.as_bytes(), unknown)?.as_slice())?)
}
