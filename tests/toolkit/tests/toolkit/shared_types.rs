//! Contracts that take their types from one file of schemas, in the generated code of
//! `constructs/shared`.

use common::types::{Cash, Country, Currency, Money, MoneyRounding, Payment, User, UserRequest};
use counterpart::{decode, encode_to_string};
use counterpart_build::Build;
use counterpart_test_support::root;

macro_rules! generated {
    ($module:ident, $path:literal) => {
        #[allow(
            dead_code,
            unreachable_pub,
            unused_imports,
            clippy::enum_variant_names,
            clippy::pedantic,
            reason = "the test uses a part of the generated code"
        )]
        mod $module {
            include!(concat!(env!("OUT_DIR"), $path));
        }
    };
}

generated!(common, "/shared-common/mod.rs");
generated!(orders, "/shared-orders/mod.rs");
generated!(billing, "/shared-billing/mod.rs");

const INVOICE: &str =
    r#"{"due":{"cents":5,"currency":"USD","rounding":"up"},"payer":{"id":"7"},"country":"DE"}"#;

#[test]
fn a_value_from_the_response_of_one_contract_goes_into_the_request_of_another() {
    let invoice: billing::types::Invoice = decode(INVOICE.as_bytes()).unwrap();
    let payer: Option<User> = invoice.payer;
    assert_eq!(payer.unwrap().id, "7");

    let country: Option<Country> = invoice.country;
    let buyer = UserRequest { country, ..UserRequest::new("secret") };
    let mut order = orders::types::Order::new(buyer, invoice.due);
    // This contract has an inline schema with the same values.
    order.tip = Some(MoneyRounding::Down);
    let expected = r#"{"buyer":{"password":"secret","country":"DE"},"total":{"cents":5,"currency":"USD","rounding":"up"},"tip":"down"}"#;
    assert_eq!(encode_to_string(&order), expected);
}

#[test]
fn the_subtypes_in_the_file_are_the_variants_of_a_shared_schema() {
    let text = r#"{"buyer":{"password":"a"},"total":{"cents":1,"currency":"EUR"},
        "payment":{"kind":"Cash","paid":{"cents":2,"currency":"EUR"}}}"#;
    let order: orders::types::Order = decode(text.as_bytes()).unwrap();
    let cash = Cash { kind: "Cash".to_owned(), paid: Some(Money::new(2, Currency::Eur)) };
    assert_eq!(order.payment, Some(Payment::Cash(cash)));
}

#[test]
fn shared_types_check_their_values() {
    for (valid, invalid) in [("USD", "GBP"), (":5", ":-5"), ("DE", "DEU")] {
        assert!(
            decode::<billing::types::Invoice>(INVOICE.replace(valid, invalid).as_bytes()).is_err(),
            "{invalid}"
        );
    }
}

#[test]
fn a_server_implements_no_conversion_for_a_shared_error_body() {
    let folder = root().join("tests/toolkit/constructs/shared");
    let has_conversion = |build: Build| {
        let product = build.generate(&mut |_| ()).unwrap().into_product();
        let server = product.files.iter().find(|file| file.path == "server.rs").unwrap();
        server.text.contains("problem_bodies!")
    };

    let orders = Build::new(folder.join("orders.yaml"));
    for module in ["::common", "crate::common"] {
        let sharing = orders.clone().extern_schemas(folder.join("common.yaml"), module);
        assert!(!has_conversion(sharing), "{module}");
    }
    assert!(has_conversion(orders.accept("CP1175")));
}
