//! Properties without a field: those that a server skips, and those that a client sends back.

#![allow(unreachable_pub, reason = "the macros declare public types")]
#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::{BTreeMap, HashSet};

use counterpart::{
    Decode, Json, JsonObject, UndeclaredProperties, decode, decode_tolerantly, encode_to_string,
    object, tagged_union, untagged_union,
};

object! {
    pub struct Signup, closed, skips("admin") {
        pub name: String = required "name" string,
    }
}

object! {
    pub struct Account, open, skips("password") {
        pub name: String = required "name" string,
        ..
        pub additional: BTreeMap<String, Json> = rest,
    }
}

object! {
    pub struct Mail, open {
        pub mail: Option<String> = optional "mail" string_if,
        ..
        pub additional: UndeclaredProperties = undeclared,
    }
}

object! {
    pub struct Phone, closed {
        pub phone: Option<String> = optional "phone" string_if,
        ..
        pub additional: UndeclaredProperties = undeclared,
    }
}

object! {
    pub struct Fax, open {
        pub number: Option<String> = optional "fax" string_if,
        pub reply: Option<Mail> = optional "reply" value_if,
        ..
        pub additional: UndeclaredProperties = undeclared,
    }
}

untagged_union! {
    pub enum Contact any_of or Several {
        Mail(Mail) = value,
        Fax(Fax) = value,
    }
}

tagged_union! {
    pub enum Channel by "kind" {
        Mail(Mail) adds "mail",
    }
}

counterpart::eq_by_json!(Mail);
counterpart::hash_by_json!(Mail);
counterpart::without_undeclared!("these have no such field", Signup, Account, Contact);

fn read<T: Decode>(text: &str) -> T {
    decode(text.as_bytes()).unwrap()
}

#[test]
fn a_skipped_property_is_accepted_and_never_kept() {
    for admin in ["true", "null", r#"{"a":[1]}"#] {
        let signup: Signup = read(&format!(r#"{{"admin":{admin},"name":"a"}}"#));
        assert_eq!(encode_to_string(&signup), r#"{"name":"a"}"#);
    }
    assert!(decode::<Signup>(br#"{"name":"a","other":1}"#).is_err());

    let mut account: Account = read(r#"{"pass\u0077ord":"x","name":"a","new":1}"#);
    assert!(account.additional.keys().eq(["new"]));
    account.additional.insert("password".to_owned(), Json::of("x"));
    assert_eq!(encode_to_string(&account), r#"{"name":"a","new":1}"#);
    assert!(decode::<Account>(br#"{"name":"a","password":1,"password":2}"#).is_err());
}

#[test]
fn undeclared_properties_are_sent_back_as_they_came() {
    for text in [
        r#"{"fax":"a","reply":{"deep":[{}]},"big":123456789012345678901234567890.10,"none":null}"#,
        r#"{"huge":1e999,"twice":{"a":1,"a":2}}"#,
    ] {
        assert_eq!(encode_to_string(&read::<Fax>(text)), text);
    }
    let text = r#"{"kind":"mail","mail":"a","new":1}"#;
    assert_eq!(encode_to_string(&read::<Channel>(text)), text);
}

#[test]
fn only_tolerant_decoding_fills_a_closed_object() {
    let text = r#"{"phone":"a","new":1}"#;
    assert!(decode::<Phone>(text.as_bytes()).is_err());
    assert_eq!(encode_to_string(&decode_tolerantly::<Phone>(text.as_bytes()).unwrap()), text);
}

#[test]
fn comparisons_and_logs_ignore_undeclared_properties() {
    let [with, without] = [r#"{"mail":"a","token":"x"}"#, r#"{"mail":"a"}"#].map(read::<Mail>);
    assert_eq!(format!("{with:?}"), r#"Mail {"mail":"a"}"#);
    assert_ne!(with.additional, without.additional);
    assert_eq!(with, without);
    assert_eq!(HashSet::from([with, without]).len(), 1);
}

#[test]
fn a_union_chooses_the_variant_that_declares_most_and_shows_it() {
    let contact: Contact = read(r#"{"fax":"a","new":1}"#);
    assert_eq!(format!("{contact:?}"), r#"Contact::Fax {"fax":"a"}"#);
    let channel: Channel = read(r#"{"kind":"mail"}"#);
    assert_eq!(format!("{channel:?}"), r#"Channel::Mail {"kind":"mail"}"#);
}

#[test]
fn no_variant_keeps_a_stale_copy_of_what_another_one_declares() {
    let mut contact: Contact = read(r#"{"mail":"a","fax":"b","reply":{"mail":"c","x":1},"new":2}"#);
    let Contact::Several(variants) = &mut contact else { panic!("{contact:?}") };
    for variant in variants {
        match variant {
            Contact::Mail(mail) => mail.mail = None,
            Contact::Fax(fax) => fax.number = Some("changed".to_owned()),
            Contact::Several(_) => panic!("the variants are nested"),
        }
    }
    let expected: Json = read(r#"{"fax":"changed","reply":{"mail":"c","x":1},"new":2}"#);
    assert_eq!(Json::of(&contact), expected);
}

#[test]
fn only_an_object_converts_to_a_json_object() {
    let mut object = JsonObject::try_from(read::<Json>(r#"{"b":1.10,"a":1}"#)).unwrap();
    assert_eq!(object.insert("a", "x"), Some(Json::of(&1)));
    assert_eq!(object.insert("\"", true), None);
    assert_eq!(object.to_string(), r#"{"b":1.10,"a":"x","\"":true}"#);

    for other in ["null", "[]", "1"] {
        assert!(JsonObject::try_from(read::<Json>(other)).is_err(), "{other}");
    }
}
