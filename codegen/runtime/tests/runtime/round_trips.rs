//! Values keep their variant, their declared properties and their notation.

counterpart::object! {
    pub struct Failed, open {
        pub error: String = required "error" string,
    }
}
counterpart::object! {
    pub struct Finished, open {
        pub size: Option<i64> = optional "size" i64_if(0, 9),
        pub parts: Option<i64> = optional "parts" i64_if(0, 9),
    }
}
counterpart::untagged_union! {
    pub enum Measured one_of by(counterpart::Selector::closed("size", &[&["1", "big"], &["2"]])) {
        Small(Finished) = value,
        Large(Finished) = value,
    }
}
counterpart::untagged_union! {
    pub enum Report any_of or Several {
        Failed(Failed) = value,
        Finished(Finished) = value,
        Other(counterpart::JsonObject) = value,
    }
}

#[test]
fn a_property_selects_the_variant() {
    assert!(matches!(counterpart::decode(br#"{"size":1}"#), Ok(Measured::Small(_))));
    assert!(matches!(counterpart::decode(br#"{"size":2.0}"#), Ok(Measured::Large(_))));
    for invalid in [r#"{"size":3}"#, r#"{"size":"1"}"#, "{}", "[]"] {
        assert!(counterpart::decode::<Measured>(invalid.as_bytes()).is_err(), "{invalid}");
    }
}

#[test]
fn several_variants_only_keep_what_one_would_drop() {
    for (text, is_several, written) in [
        (r#"{"size":1,"error":"a","new":0}"#, true, r#"{"error":"a","size":1}"#),
        (r#"{"error":"a","new":0}"#, false, r#"{"error":"a"}"#),
    ] {
        // In a request, the free object would take these values.
        let report: Report = counterpart::decode_tolerantly(text.as_bytes()).expect("it is valid");
        assert_eq!(
            (matches!(report, Report::Several(_)), &*counterpart::encode_to_string(&report)),
            (is_several, written)
        );
    }
}

#[test]
fn whole_numbers_have_no_fraction() {
    assert_eq!(counterpart::encode_to_string(&vec![300.0, -0.0, 0.5, 10.05]), "[300,-0,0.5,10.05]");
    assert_eq!(counterpart::encode_to_string(&300.0_f32), "300");
}
