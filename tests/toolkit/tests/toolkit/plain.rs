//! Types without needless wrappers, in the generated code of `constructs/plain.yaml`.

use counterpart::server::Call;
use counterpart::{decode, encode_to_string};
use generated::client::Client;
use generated::operations::{AddTaskRequest, AddTaskResult, GetReportRequest, GetReportResult};
use generated::server::{Plain, Router};
use generated::types::{
    Draft, Report, ReportCounted, ReportEdge, ReportEdgeEnd, ReportEither, Size, State, Task,
};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::enum_variant_names,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/plain/mod.rs"));
}

#[allow(clippy::pedantic, reason = "generated code")]
mod without_server {
    include!(concat!(env!("OUT_DIR"), "/plain-client/mod.rs"));
}

struct Planner;

impl Plain for Planner {
    /// The owner of the task is the request's `Accept`.
    async fn add_task(&self, call: Call, request: AddTaskRequest) -> AddTaskResult {
        let owner =
            call.headers().get("accept").and_then(|accept| accept.to_str().ok()).map(str::to_owned);
        let Draft { size, note } = request.body;
        let note = note.map(|note| note.or_else(|| Some("cleared".to_owned())));
        Ok(Task { size, owner, phase: Some(State::Idle), note, tries: None, limit: None })
    }

    async fn get_report(&self, _: Call, _: GetReportRequest) -> GetReportResult {
        Ok(Report {
            counted: Some(ReportCounted { total: Some(None) }),
            either: Some(ReportEither { error: Some(None), result: None }),
            edge: Some(ReportEdge::End(ReportEdgeEnd { end: Some(None) })),
        })
    }
}

fn client() -> Client {
    Client::new(Router { plain: Planner }.into_service())
}

#[tokio::test]
async fn bodies_are_their_json_and_only_requests_tell_null_from_absent() {
    let draft = Draft { size: Size::OtherValue("tall".into()), note: Some(None) };
    let task = client().add_task(draft).await.unwrap();
    let expected = r#"{"size":"tall","owner":"application/json","phase":"idle","note":"cleared"}"#;
    assert_eq!(encode_to_string(&task), expected);
}

#[test]
fn null_in_a_response_is_no_value_unless_there_is_another_default() {
    use without_server::types::Task;

    let task: Task =
        decode(br#"{"size":"small","owner":null,"note":null,"tries":null,"limit":null}"#).unwrap();
    assert_eq!((&task.note, task.tries, task.limit), (&None, None, Some(None)));
    assert_eq!(encode_to_string(&task), r#"{"size":"small","owner":null,"limit":null}"#);

    let with = |property: &str| {
        decode::<Task>(format!(r#"{{"size":"small","owner":null,{property}}}"#).as_bytes())
    };
    assert_eq!(with(r#""tries":9"#).unwrap().tries, Some(9));
    for invalid in [r#""tries":10"#, r#""note":1"#, r#""phase":null"#] {
        assert!(with(invalid).is_err(), "{invalid}");
    }
}

#[tokio::test]
async fn servers_can_send_null_where_a_missing_property_would_be_invalid() {
    let report = client().get_report().await.unwrap();
    let expected = r#"{"counted":{"total":null},"either":{"error":null},"edge":{"end":null}}"#;
    assert_eq!(encode_to_string(&report), expected);
}

#[test]
fn listed_strings_are_variants_without_data() {
    assert_eq!(Size::VALUES, [Size::Small, Size::Large, Size::Other]);
    assert_eq!(decode::<Size>(br#""large""#).unwrap(), Size::Large);
    assert_eq!(decode::<Size>(br#""tall""#).unwrap(), Size::OtherValue("tall".into()));
    assert!(decode::<Size>(b"7").is_err());
}

#[test]
fn listed_strings_with_an_assertion_stay_a_union() {
    assert!(matches!(decode(br#""rare""#), Ok(generated::types::Label::String(_))));
    assert!(decode::<generated::types::Label>(br#""old""#).is_err());
}
