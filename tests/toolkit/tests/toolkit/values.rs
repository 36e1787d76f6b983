//! The types in the generated code of `constructs/values.yaml`.

use both::operations::{UpdateTaskRequest, UploadBodyMultipart};
use both::types::{Integers, Names, Rate, Task, TaskPatch, Title};
use counterpart::{Body, Decimal, decode, encode_to_string};
use counterpart_build::{Build, Layout, Membership, Package, Runtime};
use counterpart_test_support::root;

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod both {
    include!(concat!(env!("OUT_DIR"), "/values/mod.rs"));
}

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::module_inception,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod client {
    include!(concat!(env!("OUT_DIR"), "/values-client/mod.rs"));
}

/// All files of a crate for the document, as one text.
fn generated(choose: impl FnOnce(Build) -> Build) -> String {
    let runtime = Runtime::Version(env!("CARGO_PKG_VERSION").to_owned());
    let package = Package { name: "values".to_owned(), runtime, membership: Membership::Plain };
    let build = Build::new(root().join("tests/toolkit/constructs/values.yaml"));
    let build = choose(build.layout(Layout::Crate(package)));

    let generation = build.generate(&mut |_| ()).unwrap();
    generation.product().files.iter().map(|file| file.text.as_str()).collect()
}

#[test]
fn a_minimum_is_only_a_check() {
    let integers =
        Integers { bare: i64::MAX, formatted: u64::MAX, large: u64::MAX, narrow: i32::MAX };
    let json = encode_to_string(&integers);
    assert_eq!(decode::<Integers>(json.as_bytes()).unwrap(), integers);

    for negative in [Integers { bare: -1, ..integers }, Integers { narrow: -1, ..integers }] {
        assert!(decode::<Integers>(encode_to_string(&negative).as_bytes()).is_err());
    }
}

#[test]
fn a_server_sends_null_and_a_client_reads_it_as_none() {
    let task = Task::new(1, "ada");
    assert_eq!(encode_to_string(&task), r#"{"owner":"ada","id":1}"#);

    let json = encode_to_string(&task.with_null_assignee());
    assert_eq!(json, r#"{"owner":"ada","id":1,"assignee":null}"#);

    let read: client::types::Task = decode(json.as_bytes()).unwrap();
    assert_eq!(read.assignee, None::<String>);
    assert_eq!(read, client::types::Task::new(1, "ada"));
}

#[test]
fn none_is_absent_and_null_has_its_own_setter() {
    let set = TaskPatch::new().with_size(5).with_remark("soon").with_next(TaskPatch::default());
    assert_eq!(encode_to_string(&set), r#"{"size":5,"remark":"soon","next":{}}"#);

    let erased = set.with_null_size().with_null_remark().with_null_next();
    assert_eq!(encode_to_string(&erased), r#"{"size":null,"remark":null,"next":null}"#);

    let absent = erased.with_size(None).with_remark(None).with_next(None);
    assert_eq!(encode_to_string(&absent), "{}");

    let typed = absent.with_type(Some("a@example.com".to_owned()));
    assert_eq!(encode_to_string(&typed), r#"{"type":"a@example.com"}"#);
}

#[test]
fn a_setter_whose_name_is_taken_gets_an_underscore() {
    assert_eq!(Names::new().with_tag(), 7);

    let names = Names::new().with_new(false).with_with_tag(1).with_tag_("a");
    let names = names.with_null_due(true).with_null_due_();
    assert_eq!(
        encode_to_string(&names),
        r#"{"new":false,"with_tag":1,"tag":"a","due":null,"null_due":true}"#
    );

    let request = UpdateTaskRequest::new("paint", TaskPatch::new());
    assert_eq!((request.new, request.limit()), (None, 20_i64));
}

#[test]
fn a_multipart_body_has_a_constructor_and_setters() {
    let body = UploadBodyMultipart::new(vec![Body::from("text")], "album");
    assert!(body.tags.is_empty() && body.cover.is_none() && body.note.is_none());

    let body = body.with_tags(vec!["a".to_owned()]).with_cover(Body::from("png")).with_note("new");
    assert_eq!(body.tags, ["a"]);
    assert_eq!(body.note.as_deref(), Some("new"));
    assert!(body.cover.is_some());
    assert!(body.with_tags(None).tags.is_empty());
}

#[tokio::test]
async fn arguments_that_could_be_swapped_have_names() {
    use client::operations::{
        CompareBodyMultipart, CompareBodyMultipartFields, CompareRequest, CompareRequestFields,
    };
    use client::types::{Login, LoginFields, LoginFields_};

    // One of the two is an alias of `String`, and the document has a schema `LoginFields`.
    let login = Login::new(LoginFields_ { user: "ada".into(), password: "secret".into() });
    assert_eq!(encode_to_string(&login), r#"{"user":"ada","password":"secret"}"#);
    assert_eq!(encode_to_string(&LoginFields::new(2, "a")), r#"{"name":"a","count":2}"#);

    let moved = client::problem::MovedFields { from: "a".into(), to: "b".into() };
    assert_eq!(client::problem::Moved::new(moved).to, "b");

    let files = CompareBodyMultipartFields { old: Body::from("1"), new: Body::from("2") };
    let body = CompareBodyMultipart::new(files);
    let double = counterpart::client::TestDouble::default();
    double.succeed::<CompareRequest>(login);
    let fields = CompareRequestFields { name: "paint".into(), since: 1, before: 2, body };
    client::client::Client::new(double.clone()).compare(fields).await.unwrap();

    let sent = double.requests::<CompareRequest>();
    assert_eq!(sent[0].uri(), "/tasks/paint/comparison?since=1&before=2");
}

#[test]
fn a_problem_has_a_constructor() {
    let locked = both::problem::Locked::new("ada", 5);
    assert_eq!(encode_to_string(&locked), r#"{"code":"locked","until":5,"holder":"ada"}"#);
    assert_eq!(both::problem::Archived::new().retry_after, None);
}

#[test]
fn a_newtype_is_used_as_a_string() {
    let title = Title::new("Paint").unwrap();
    assert!(title.starts_with("Pa"));
    assert_eq!(Task::new(1, title).owner, "Paint");
}

#[test]
fn only_an_sdk_is_non_exhaustive() {
    let is_marked = |code: &str, item: &str| {
        let (before, _) = code.split_once(item).unwrap();
        let lines = before.trim_end().lines().rev().map(str::trim);
        lines.take_while(|line| line.starts_with("#[")).any(|line| line == "#[non_exhaustive]")
    };
    let sdk = generated(Build::sdk);
    let application = generated(|build| build);

    for item in [
        "pub struct Task,",
        "pub struct UpdateTaskRequest:",
        "pub struct UploadBodyMultipart ",
        "pub struct Locked:",
        "pub enum UpdateTaskError ",
    ] {
        assert!(is_marked(&sdk, item), "{item}");
        assert!(!is_marked(&application, item), "{item}");
    }
}

#[test]
fn a_decimal_keeps_its_digits_and_its_limits() {
    let json = r#"{"owner":"ada","id":1,"budget":12345678901234567.890,"rates":[1e-30]}"#;
    let task: Task = decode(json.as_bytes()).unwrap();
    assert_eq!(encode_to_string(&task), json);
    assert_eq!(format!("{:>25.2}", task.budget()), "    12345678901234567.890");
    assert_eq!(Task::new(1, "ada").budget(), "0.1".parse().unwrap());

    let rate = |text: &str| text.parse::<Rate>();
    assert_eq!(rate("0.5").unwrap(), Rate::new("0.5".parse().unwrap()).unwrap());
    assert!(rate("half").is_err());
    assert_eq!(rate("0.50").unwrap().to_string(), "0.50");
    assert!(rate("0.5").unwrap() < rate("1.0").unwrap());
    assert!(rate("0").is_err() && rate("1.00000000000000000001").is_err());
    assert!(Decimal::try_from(f64::NAN).is_err() && "1,5".parse::<Decimal>().is_err());
}

#[test]
fn a_free_form_object_is_printed_as_json() {
    let text = r#"{"cores":2}"#;
    assert_eq!(text.parse::<counterpart::JsonObject>().unwrap().to_string(), text);
}

#[test]
fn comments_have_the_rules_of_the_contract() {
    let code = generated(|build| build);
    let code = code.lines().map(str::trim).collect::<Vec<_>>().join("\n");

    for expected in [
        "/// From 1 to 100. Default: `20`.\npub limit: Option<i64>",
        "/// From 1 to 100. Default: `20`.\nlimit(limit: i64)",
        "default i64 = 20 => \"`20`\"",
        "/// The heading of a task.\n///\n/// From 1 to 80 characters.\npub title:",
        "/// Format `email`.\npub r#type:",
        "/// A multiple of 5.\nwith_size(size: i64)",
        "/// At most 3 items. Each item: greater than 0; at most 1.\npub rates:",
        "/// Matches `^[A-Z] <[0-9]+>$`.\npub room:",
        "/// The type of the `place` property of `Task`.\npub struct TaskPlace",
        "/// The type of the `StreamRates` request body.\npub struct StreamRatesBody",
    ] {
        assert!(code.contains(expected), "{expected}\n\n{code}");
    }
    assert!(!code.contains("/// `schema`"));
}

#[test]
fn messages_of_protos_have_names() {
    let url = r#""type.googleapis.com/shop.Order""#;
    let path = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("named_messages.proto");
    std::fs::write(&path, "syntax = 'proto3'; package shop; message Order {}").unwrap();

    let generation = Build::new(&path).generate(&mut |_| ()).unwrap();
    assert!(generation.product().files.iter().any(|file| file.text.contains(url)));
}
