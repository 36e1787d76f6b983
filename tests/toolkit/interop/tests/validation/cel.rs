//! Rules in CEL, from their diagnostics to the response over gRPC and REST.

use counterpart_build::{Build, Layout, Membership, Package, Runtime};
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_diff::evolution::{Versioned, sentences};
use counterpart_grpc::standard::rest::RestLayer;
use counterpart_grpc::standard::{Call, Code, Failure, Receiver};
use counterpart_grpc::validation::Validate;
use counterpart_proto::{CelRules, Documents, Request};
use counterpart_test_support::root;
use futures::FutureExt as _;
use http_body_util::BodyExt as _;
use insta::assert_snapshot;
use prost_types::Timestamp;
use tonic::codegen::Service as _;
use tower_layer::Layer as _;

use self::booking::hotel;
use self::booking::types::booking::booking::Contact;
use self::booking::types::booking::{Booking, Guest};
use crate::extern_messages::configured::{Int32Value, Parcel};
use crate::{VALIDATE, documents, load};

mod booking {
    include!(concat!(env!("OUT_DIR"), "/booking/mod.rs"));
}

struct Hotel;

impl hotel::Handlers for Hotel {
    async fn book(&self, _: Call, booking: Booking) -> Result<Booking, Failure<hotel::BookError>> {
        Ok(booking)
    }

    /// For each booking, `days` has the number of times that the handler had to wait for it.
    async fn book_all(
        &self,
        _: Call,
        mut bookings: Receiver<Booking>,
    ) -> Result<Booking, Failure<hotel::BookAllError>> {
        let mut days = vec![0];
        loop {
            match bookings.message().now_or_never().transpose()? {
                None => *days.last_mut().unwrap() += 1,
                Some(Some(_)) => days.push(0),
                Some(None) => return Ok(Booking { days, ..Booking::default() }),
            }
        }
    }
}

fn guest(name: &str, age: i32) -> Guest {
    Guest { name: name.to_owned(), age }
}

/// A message of another crate, in which a wrapper is a struct.
fn parcel(content: &'static str, weight: i32) -> Parcel {
    let weight = Some(Int32Value { value: weight });
    Parcel { content: content.into(), weight, ..Parcel::default() }
}

fn violations(booking: &Booking) -> String {
    let all = booking.validate().unwrap_err();
    let lines =
        all.iter().map(|one| format!("{} [{}] {}", one.field(), one.rule_id(), one.message()));
    lines.collect::<Vec<_>>().join("\n")
}

/// A contract that declares the predefined rule `(buf.validate.above)` with this expression.
fn with_predefined(expression: &str, declarations: &str) -> Documents {
    let validate = format!(
        "{VALIDATE}extend Int32Rules {{ optional int32 above = 1000 \
         [(predefined).cel = {{ expression: '{expression}' }}]; }}"
    );
    documents(declarations, &validate).with_cel_rules(CelRules::Enforced)
}

#[test]
fn a_valid_message_passes_every_kind_of_rule() {
    assert_eq!(Booking::default().validate(), Ok(()));
    let booking = Booking {
        start: Some(Timestamp { seconds: 1, nanos: 0 }),
        end: Some(Timestamp { seconds: 1, nanos: 1 }),
        guests: vec![guest("Ada", 36), guest("Emmy", 0)],
        rooms: [("suite".to_owned(), 5)].into(),
        minutes: Some(30),
        code: "ABC".to_owned(),
        token: Some(vec![0xff].into()),
        contact: Some(Contact::Email("ada@example.com".to_owned())),
        days: vec![1, 2],
        parcel: Some(parcel("tea", 1)),
    };
    assert_eq!(booking.validate(), Ok(()));
}

#[test]
fn an_invalid_message_violates_every_kind_of_rule() {
    let booking = Booking {
        start: None,
        end: Some(Timestamp::default()),
        guests: vec![guest("nobody", 1), guest("Ada", -1), guest("Ada", 1)],
        rooms: [("Suite".to_owned(), 6), ("attic".to_owned(), 0)].into(),
        minutes: Some(20),
        code: "A1".to_owned(),
        token: Some(Vec::new().into()),
        contact: Some(Contact::Email("ada".to_owned())),
        days: Vec::new(),
        parcel: Some(parcel("", 7)),
    };
    assert_snapshot!(violations(&booking), @r#"
     [booking.order] must end after its start
    guests [guests.names] names must differ
    guests[0] [this.name != 'nobody'] "this.name != 'nobody'" returned false
    guests[1] [guest.age] must be born
    rooms [!('attic' in this)] "!('attic' in this)" returned false
    rooms["Suite"] [this.lowerAscii() == this] "this.lowerAscii() == this" returned false
    rooms["Suite"] [10u / this > 1u] "10u / this > 1u" returned false
    rooms["attic"] [10u / this > 1u] cannot be checked: division by zero
    minutes [int32.multiple_of] must be a multiple of 15 above 10
    code [string.one_of_patterns] must match a pattern
    token [this.startsWith(b'\xff')] "this.startsWith(b'\\xff')" returned false
    email [email] ada is no address
    parcel [parcel.empty] must have content
    parcel.weight [parcel.weight] must not be 7
    "#);
}

#[test]
fn computed_messages_stay_out_of_logs_and_secrets_out_of_everything() {
    let with = |contact| Booking { contact: Some(contact), ..Booking::default() };
    let email = with(Contact::Email("ada".to_owned())).validate().unwrap_err();
    assert_eq!(email.to_string(), "email: violates the rule `email`");
    assert!(!format!("{email:?}").contains("ada"));

    let password = with(Contact::Password("hunter2".to_owned()));
    assert_eq!(violations(&password), "password [weak] violates the rule `weak`");
}

#[test]
fn all_rules_of_a_message_share_one_budget() {
    let quadratic = Booking { days: (0..2000).collect(), ..Booking::default() };
    assert_eq!(
        quadratic.validate().unwrap_err().to_string(),
        "days: cannot be checked: the request is too large for its rules"
    );

    let guests = (0..20).map(|number| guest(&number.to_string(), 1)).collect();
    let booking = Booking { guests, ..Booking::default() };
    assert_eq!(booking.validate_with_budget(10_000), Ok(()));
    let unchecked = booking.validate_with_budget(100).unwrap_err();
    assert!(unchecked.iter().any(|violation| violation.is_within("days")), "{unchecked}");
}

#[tokio::test]
async fn a_server_refuses_the_request_over_grpc_and_rest() {
    let message = "invalid request: guests[0]: must be born";
    let client = hotel::Client::new(hotel::service(Hotel));
    let booking = Booking { guests: vec![guest("Ada", -1)], ..Booking::default() };
    let error = client.book(booking).await.unwrap_err();
    assert_eq!((error.code(), error.message()), (Code::InvalidArgument, message));

    let mut rest = RestLayer::new(booking::REST_BINDINGS).layer(hotel::service(Hotel));
    for (age, status) in [(1, 200), (-1, 400)] {
        let request = http::Request::post("/bookings").header("content-type", "application/json");
        let request = request.body(format!(r#"{{"guests":[{{"age":{age}}}]}}"#)).unwrap();
        let response = rest.call(request).await.unwrap();
        assert_eq!(response.status(), status);

        let body = response.into_body().collect().await.unwrap().to_bytes();
        assert_eq!(String::from_utf8_lossy(&body).contains(message), status == 400);
    }
}

#[tokio::test]
async fn a_stream_lets_other_tasks_run_after_an_expensive_message() {
    let expensive = serde_json::json!({ "days": (0..120).collect::<Vec<_>>() });
    let body = format!("{{}} {{}} {expensive} {expensive} {{}}");
    let request = http::Request::post("/bookings:all").body(body).unwrap();
    let mut rest = RestLayer::new(booking::REST_BINDINGS).layer(hotel::service(Hotel));

    let body = rest.call(request).await.unwrap().into_body().collect().await.unwrap().to_bytes();
    let text = String::from_utf8_lossy(&body);
    assert!(text.contains(r#""days":[0,0,0,1,1,0]"#), "{text}");
}

#[test]
fn only_a_crate_with_such_rules_has_the_feature() {
    let has_feature = |file: &str| {
        let protos = root().join("tests/toolkit/validation/protos");
        let runtime = Runtime::Version("0.3".to_owned());
        let package = Package { name: "api".to_owned(), runtime, membership: Membership::Plain };
        let build = Build::new(protos.join(file)).include(protos);
        let build =
            build.include(root().join("tests/toolkit/protos")).layout(Layout::Crate(package));
        let files = build.generate(&mut |_| ()).unwrap().into_product().files;
        let manifest = files.iter().find(|file| file.path == "Cargo.toml").unwrap();
        manifest.text.contains(r#"counterpart-grpc = { version = "0.3", features = ["cel"] }"#)
    };
    assert!(has_feature("booking.proto"));
    assert!(!has_feature("old.proto"));
}

#[test]
fn a_fault_is_reported_at_its_expression() {
    let declarations = r#"message A {
        option (buf.validate.message).cel = { expression: "this.b > 0" };
        option (buf.validate.message).cel = {
          id: "this.b"
          expression: "this.b > 0 && "
            "this.z"
        };
        map<string, int32> a = 1 [
          (buf.validate.field).map.values.cel_expression = "this > 0",
          (buf.validate.field).map.keys.cel_expression = "this > 1"
        ];
        int32 b = 2 [(buf.validate.field).int32 = { [buf.validate.above]: 1 }];
        int32 c = 3 [(buf.validate.field).int32 = { [buf.validate.above]: 2 }];
        A d = 4 [(buf.validate.field).cel_expression = "this != shop.A{}"];
    }"#;
    let documents = with_predefined("this > rules.above", declarations);
    let request =
        Request { name: "shop", version: "1.0.0", roots: &["shop.proto".to_owned()], documents };
    let (mut sources, mut diagnostics) = (Sources::default(), Diagnostics::default());
    assert!(counterpart_proto::load(&request, &mut sources, &mut diagnostics).is_none());

    let lines = diagnostics.iter().map(|one| {
        let span = one.labels[0].span;
        let text = &sources.get(span.source).text()[span.start as usize..span.end as usize];
        format!("{} {}: {} at `{text}`", one.severity, one.code, one.message)
    });
    assert_snapshot!(lines.collect::<Vec<_>>().join("\n"), @r"
    error CP5065: failed to compile a rule on `buf.validate.above`: `buf.validate.Int32Rules` has no field `above` at `this > rules.above`
    error CP5065: failed to compile a rule on `shop.A`: `shop.A` has no field `z` at `this.b > 0 && `
    error CP5065: failed to compile a rule on `shop.A.a`: `>` cannot be called with (string, int) at `this > 1`
    unsupported CP5065: CEL rules with message literals are not enforced at `this != shop.A{}`
    ");
}

#[test]
fn another_value_of_a_predefined_rule_is_a_change() {
    let [old, new] = [1, 2].map(|value| {
        let declarations = format!(
            "service S {{ rpc Get(A) returns (B); }} message B {{}} message A {{ \
             int32 a = 1 [(buf.validate.field).int32 = {{ [buf.validate.above]: {value} }}]; }}"
        );
        load(with_predefined("this > rule", &declarations)).0.unwrap()
    });
    assert_snapshot!(sentences(&new.changes_since(&old)).join("; "), @"Get: request field `A.a`: CEL rule changed from `(buf.validate.above) = 1: this > rule` to `(buf.validate.above) = 2: this > rule`");
}
