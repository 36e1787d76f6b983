//! An object without the discriminator is the only variant that accepts it.

#![allow(unreachable_pub, reason = "the macros declare public types")]

use counterpart::{decode, encode_to_string, object, tagged_union};

object! {
    pub struct Failed, open {
        pub error: String = required "error" string,
    }
}
object! {
    pub struct Message, open {
        pub kind: Option<String> = optional "kind" string_if,
        pub text: String = required "text" string,
    }
}
object! {
    pub struct Call, open {
        pub name: String = required "name" string,
    }
}
tagged_union! {
    pub enum Input by "kind" {
        Failed(Failed) adds "failed",
        Message(Message) sets "message",
        Call(Call) implies "call",
    }
}

#[test]
fn variants_that_do_not_require_the_discriminator_are_tried() {
    for (text, expected) in [
        (r#"{"text":"hi"}"#, r#"{"kind":"message","text":"hi"}"#),
        (r#"{"name":"a"}"#, r#"{"kind":"call","name":"a"}"#),
        (r#"{"name":"a","text":"hi","kind":"call"}"#, r#"{"kind":"call","name":"a"}"#),
        (r#"{"error":"a"}"#, "/kind is required"),
        (r#"{"name":"a","text":"hi"}"#, "/kind is required"),
    ] {
        let outcome = decode::<Input>(text.as_bytes());
        assert_eq!(
            outcome.map_or_else(|error| error.to_string(), |input| encode_to_string(&input)),
            expected
        );
    }
}
