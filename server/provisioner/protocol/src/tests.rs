//! Tests for lenient decoding and the text forms.

use std::time::Duration;

use serde_json::json;

use crate::sensitive::{SensitiveList, add_list, parse_list, without_list};
use crate::types::{Details, Effect, InspectedSettings, PlanOutputs};
use crate::{DAMAGE, decode, fingerprint, inspection_limit};

/// The struct literals are exhaustive, so a new property must be added here.
#[test]
fn every_property_has_a_placeholder() {
    let details = Details {
        text: Some(String::new()),
        warnings: Some(Vec::new()),
        losses: Some(Vec::new()),
        missing: Some(Vec::new()),
        forgotten: Some(Vec::new()),
        secret_addresses: Some(Vec::new()),
        unchanged_outputs: "{}".parse().ok(),
    };
    let outputs = PlanOutputs {
        x_effect: Some(Effect::AsDescribed),
        x_sensitive: Some(Vec::new()),
        x_fingerprint: Some(String::new()),
        x_details: Some(details),
    };
    let mut wrong = json!(outputs);
    for value in wrong.as_object_mut().unwrap().values_mut() {
        match value.as_object_mut() {
            Some(nested) => nested.values_mut().for_each(|value| *value = json!(7)),
            None => *value = json!(7),
        }
    }
    assert_eq!(decode::<PlanOutputs>(&wrong).malformed, outputs);

    let settings = InspectedSettings { x_damage: Some(String::new()) };
    assert_eq!(decode::<InspectedSettings>(&json!({ DAMAGE: 7 })).malformed, settings);
}

#[test]
fn only_malformed_properties_cause_warnings() {
    let decoded = decode::<PlanOutputs>(&json!({
        "x-later": 1, "x-effect": null,
        "x-details": {"new": 1, "text": null, "losses": ["a", 1], "unchangedOutputs": {"b": null}},
    }));
    assert_eq!(json!(decoded.valid), json!({"x-details": {"unchangedOutputs": {"b": null}}}));
    assert_eq!(json!(decoded.malformed), json!({"x-details": {"losses": ["a"]}}));
    assert_eq!(
        decoded.warnings,
        ["the provisioner sent a malformed `x-details.losses`: expected a list of strings"]
    );
}

#[test]
fn deep_nesting_and_large_numbers_cause_no_warnings() {
    let nested = |depth| (0..depth).fold(json!([1e300, u64::MAX]), |inner, _| json!([inner]));
    let details = json!({"unchangedOutputs": {"a": nested(123)}});
    let decoded = decode::<PlanOutputs>(&json!({"x-details": details, "x-later": nested(200)}));
    assert_eq!(json!(decoded.valid), json!({"x-details": details}));
    assert_eq!(decoded.warnings, [""; 0]);
}

#[test]
fn text_forms_keep_their_released_spelling() {
    let fingerprints = [Some("9f3a"), None];
    assert_eq!(fingerprint::to_header(&fingerprints).unwrap(), "9f3a,-");
    assert_eq!(fingerprint::from_header("9f3a, -"), fingerprints);

    let limit = Duration::from_mins(5);
    assert_eq!(inspection_limit::to_reason(limit), "x-inspection-limit=300");
    assert_eq!(inspection_limit::from_reason("x-inspection-limit=300"), Some(Ok(limit)));

    assert_eq!(add_list(Some(&["a".into(), "b".into()]), "no"), "[x-sensitive: a, b] no");
    assert_eq!(add_list(Some(&["a] b".into()]), "no"), "[x-sensitive: *] no");
    assert_eq!(add_list(Some(&[]), "no"), "no");
    assert_eq!(parse_list("[x-sensitive: *] no"), Some(SensitiveList::Any));
    assert_eq!(without_list("db: [x-sensitive: a] no").unwrap(), "db: no");
}
