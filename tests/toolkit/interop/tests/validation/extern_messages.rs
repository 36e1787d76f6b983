//! Messages of another crate are checked like the contract's own.

use counterpart_grpc::standard::{Call, Code, Failure};
use counterpart_interop_tests::validation::rules::types::rules::{
    Branch, Choice, Tag, Tree, choice,
};
use tonic::service::Routes;

use self::front::types::front::{Everything, everything};
use self::front::validation::{Extern, Validate, Violation};
use self::front::{desk, strict};

mod front {
    include!(concat!(env!("OUT_DIR"), "/front/mod.rs"));
}

/// What prost generates with `bytes`, `btree_map`, and the well-known types of pbjson.
pub(crate) mod configured {
    #![expect(unreachable_pub, reason = "generated code has them in public fields")]

    #[derive(Clone, PartialEq, prost::Message)]
    pub struct Parcel {
        #[prost(bytes = "bytes", tag = "1")]
        pub content: bytes::Bytes,
        #[prost(btree_map = "string, message", tag = "2")]
        pub counts: std::collections::BTreeMap<String, Int32Value>,
        #[prost(message, optional, tag = "3")]
        pub weight: Option<Int32Value>,
    }

    #[derive(Clone, Copy, PartialEq, prost::Message)]
    pub struct Int32Value {
        #[prost(int32, tag = "1")]
        pub value: i32,
    }
}

struct Echo;

impl desk::Handlers for Echo {
    async fn put(&self, _: Call, tag: Tag) -> Result<Tag, Failure<desk::PutError>> {
        Ok(tag)
    }
}

impl strict::server::Strict for Echo {
    async fn put(
        &self,
        _: counterpart_grpc::Call,
        tag: Tag,
    ) -> Result<Tag, strict::operations::PutError> {
        Ok(tag)
    }
}

fn tag() -> Tag {
    Tag { name: "tea".to_owned() }
}

#[tokio::test]
async fn servers_refuse_an_invalid_request_of_an_extern_type() {
    let client = desk::Client::new(desk::service(Echo));
    assert_eq!(client.put(tag()).await.unwrap().into_inner(), tag());
    let error = client.put(Tag::default()).await.unwrap_err();
    assert_eq!(
        (error.code(), error.message()),
        (Code::InvalidArgument, "invalid request: name: value is required")
    );

    let mut client = front::transport::strict_client::StrictClient::new(Routes::new(
        strict::server::strict(Echo),
    ));
    assert_eq!(client.put(tag()).await.unwrap().into_inner(), tag());
    assert_eq!(client.put(Tag::default()).await.unwrap_err().code(), Code::InvalidArgument);
}

#[test]
fn violations_are_those_that_the_other_crate_finds() {
    let side = Branch { tag: Some(Tag::default()), ..Branch::default() };
    let tree =
        Tree { branch: Some(Box::new(Branch { side: Some(Box::new(side)), ..Branch::default() })) };
    let choice = Choice { a: "a".to_owned(), b: vec![1], kind: Some(choice::Kind::Count(0)) };
    assert_eq!(
        Extern(&choice).validate().unwrap_err().to_string(),
        choice.validate().unwrap_err().to_string()
    );

    let outer = Everything { kind: Some(everything::Kind::Tree(tree)), ..Everything::default() };
    assert_eq!(
        outer.validate().unwrap_err().to_string(),
        "tree.branch.side.tag.name: value is required"
    );
}

#[test]
fn messages_of_another_configuration_of_prost_are_checked() {
    let wrapped = |value| configured::Int32Value { value };
    let parcel = |content: &'static str, key: &str, count, weight| configured::Parcel {
        content: content.into(),
        counts: [(key.to_owned(), wrapped(count))].into(),
        weight: Some(wrapped(weight)),
    };
    assert!(Extern(&parcel("tea", "cups", 1, 9)).validate().is_ok());
    let violations = Extern(&parcel("coffee", "", 0, 10)).validate().unwrap_err();
    let rules: Vec<_> = violations.iter().map(Violation::rule_id).collect();
    assert_eq!(rules, ["bytes.max_len", "string.min_len", "int32.gt", "int32.lte"]);
}
