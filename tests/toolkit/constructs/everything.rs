//! `because` of the contract `everything` takes the user's types, and fills values of them.

use construct_everything_own::problem::*;
use rust_decimal::Decimal;

fn ten() -> Decimal {
    "10".parse().unwrap()
}

#[test]
fn problems_take_the_types_of_their_fields() {
    let noon: chrono::DateTime<chrono::Utc> = "2030-01-01T12:00:00Z".parse().unwrap();
    assert_eq!(HasStamp::because("later", noon).stamp, noon);
    assert_eq!(SendsAmount::because("pay", ten()).x_amount, ten());
    assert_eq!(HasNullAmounts::because("pay", vec![None, Some(ten())]).value.len(), 2);
    assert_eq!(HasNullStamp::because("never").null_stamp, None);
    assert!(HasStamps::because("never").stamps.is_empty());
}
