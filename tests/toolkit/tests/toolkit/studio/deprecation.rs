//! `#[deprecated]`. The lints are the assertions: this only compiles if exactly the expected items
//! are marked.

use counterpart::client::TestDouble;

use super::{both_sides, tolerant};

#[tokio::test]
async fn a_caller_is_warned_of_what_it_can_avoid() {
    use tolerant::operations::RecordRequest;
    use tolerant::types::RecordBody;

    let double = TestDouble::default();
    double.respond::<RecordRequest>(200, &both_sides::types::RecordOk { reel: 4 });
    let body = RecordBody { title: "a".to_owned(), ..RecordBody::new("") };
    let request = RecordRequest { room: 2, ..RecordRequest::new(1, body) };
    #[expect(deprecated, reason = "an optional parameter")]
    let tape = request.tape;
    #[expect(deprecated, reason = "an optional property")]
    let mono = request.body.mono;
    let client = tolerant::client::Client::new(double);
    #[expect(deprecated, reason = "an operation")]
    let call = client.record(1, request.body);
    let recording = call.await.unwrap();
    #[expect(deprecated, reason = "a property of a response")]
    let reel = recording.reel;
    assert_eq!((tape, mono, reel), (None, None, 4));
}

#[test]
fn a_crate_with_a_server_only_marks_the_methods_of_its_client() {
    let body = both_sides::types::RecordBody { title: "a".to_owned(), mono: Some(true) };
    let request = both_sides::operations::RecordRequest { tape: None, room: 2, body };
    let client = both_sides::client::Client::new(TestDouble::default());
    #[expect(deprecated, reason = "an operation")]
    let call = client.record(request.room, request.body.clone());
    drop(call);
    assert_eq!(request.tape(), 1);
}
