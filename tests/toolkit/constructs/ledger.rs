//! The contract `ledger` has types of other crates wherever a value can be, and the usual traits.

use std::collections::HashSet;

use construct_ledger::client::Client;
use construct_ledger::counterpart::server::Call;
use construct_ledger::counterpart::{Body, decode, decode_tolerantly, encode_to_string};
use construct_ledger::operations::*;
use construct_ledger::problem::Overdrawn;
use construct_ledger::server::{Ledger, Router};
use construct_ledger::types::*;
use rust_decimal::Decimal;

const LONG: &str = "12345678901234567.89";

fn decimal(text: &str) -> Decimal {
    text.parse().unwrap()
}

fn noon() -> chrono::DateTime<chrono::Utc> {
    "2030-01-01T12:00:00.5Z".parse().unwrap()
}

struct Bank;

impl Ledger for Bank {
    async fn book(&self, _: Call, request: BookRequest) -> BookResult {
        let sum = request.steps.iter().flatten().chain(&request.x_fee).sum::<Decimal>() + request.limit();
        match request.body.count {
            Some(2) => Err(Overdrawn { missing: sum, x_until: Some(request.day) }.into()),
            Some(3) => Err(BookError::Conflict(sum).into()),
            Some(4) => Ok(BookResponse::Ok { x_sum: None, body: Entry { weight: Some(f32::NAN), ..request.body } }),
            _ => Ok(BookResponse::Ok { x_sum: Some(sum), body: request.body }),
        }
    }

    async fn sum(&self, _: Call, request: SumRequest) -> SumResult {
        Ok(match request.body {
            SumBody::Json(all) => all.iter().sum(),
            SumBody::Text(one) => one,
            SumBody::Form(form) => form.amount,
            SumBody::Multipart(parts) => parts.first + parts.others.iter().chain(&parts.second).sum::<Decimal>(),
        })
    }

    async fn scan(&self, _: Call, request: ScanRequest) -> ScanResult {
        Ok(Body::from(format!("{:?}", request.body).into_bytes()))
    }
}

fn client() -> Client {
    Client::new(Router { ledger: Bank }.into_service())
}

fn entry(properties: &str) -> Result<Entry, String> {
    decode(format!(r#"{{"amount":{LONG},{properties}}}"#).as_bytes()).map_err(|error| error.to_string())
}

#[test]
fn values_keep_their_digits_and_their_json_types() {
    let properties = [
        r#""price":99.999999999999999999"#,
        r#""text":"0.10""#,
        r#""tax":null"#,
        r#""at":"2030-01-01T12:00:00.500Z""#,
        r#""rates":{"a":[1.50,null]}"#,
        r#""either":"1.5""#,
        r#""either":"2030-01-01T12:00:00Z""#,
        r#""pair":[0.1,"10.0.0.1","0.2"]"#,
        r#""grade":"b""#,
        r#""pages":{"start":1,"end":3}"#,
        r#""other":-0.000000000000000000001"#,
    ];
    for property in properties {
        assert_eq!(encode_to_string(&entry(property).unwrap()), format!(r#"{{"amount":{LONG},{property}}}"#));
    }
}

#[test]
fn other_notations_are_read() {
    let read = r#""price":125e-2,"quoted":"0.5","at":"2030-01-01t14:00:00.5+02:00","count":2.0,"weight":0.10000000001"#;
    let read = entry(read).unwrap();
    assert_eq!(read.price, Some(Price::new(decimal("1.25")).unwrap()));
    assert_eq!((read.quoted, read.at, read.count, read.weight), (Some(decimal("0.5")), Some(noon()), Some(2), Some(0.1)));
    assert_eq!(read.tax(), Some(decimal(LONG)));
}

#[test]
fn tolerance_reaches_the_conversions() {
    let sent = br#"{"amount":1,"price":100.000000000000000001,"at":"2030-01-01T12:00:00.5"}"#;
    let read: Entry = decode_tolerantly(sent).unwrap();
    assert_eq!((read.at, read.price.map(Price::into_inner)), (Some(noon()), Some(decimal("100.000000000000000001"))));
    assert!(decode::<Entry>(sent).is_err());
}

#[test]
fn checks_come_first_and_failed_conversions_have_a_pointer() {
    let cases = [
        (r#""price":100.000000000000000001"#, "/price must be at most 100"),
        (r#""price":"1""#, "/price must be a number"),
        (r#""text":"abc""#, "/text is not a supported value"),
        (r#""text":"0.1234567890123456789012345678901""#, "/text has more digits than are supported"),
        (r#""rates":{"a":[0.1234567890123456789012345678901]}"#, "/rates/a/0 has more digits than are supported"),
        (r#""tax":1e30"#, "/tax is not a supported value"),
        (r#""tax":1e-999999999"#, "/tax is out of range"),
        (r#""at":"2030-01-01 12:00:00 UTC""#, "/at must be "),
        (r#""count":0"#, "/count must be an integer from 1 to "),
        (r#""count":256"#, "/count is not a supported value"),
        (r#""host":"10.10.10.10""#, "/host must hold "),
        (r#""host":"localhost""#, "/host is not a supported value"),
        (r#""grade":"c""#, "/grade must be one of "),
        (r#""pages":{"start":0,"end":3}"#, "/pages/start must be an integer from 1 to "),
        (r#""pages":{"start":1,"end":-1}"#, "/pages is not a supported value"),
        (r#""notPages":{"start":1,"end":3}"#, "/notPages "),
    ];
    for (property, expected) in cases {
        let error = entry(property).unwrap_err();
        assert!(error.starts_with(expected) && !error.contains(';'), "{property}: {error}");
    }
    assert_eq!(Price::new(Decimal::ZERO).unwrap_err().to_string(), "must be greater than 0");
}

#[tokio::test]
async fn parameters_headers_and_errors_arrive() {
    let (steps, x_fee) = (Some(vec![decimal(LONG), Decimal::ONE]), Some(decimal("0.001")));
    let request = |count| {
        let body = Entry { count, ..Entry::new(decimal(LONG)) };
        BookRequest { steps: steps.clone(), x_fee, ..BookRequest::new(noon(), body) }
    };
    let sum = decimal("12345678901234568.991");
    let response = client().call(request(None).clone()).reply().await.unwrap().into_value();
    assert_eq!(response, BookResponse::Ok { x_sum: Some(sum), body: request(None).body });
    assert_eq!(response.clone().into_inner().amount, decimal(LONG));

    let Ok(BookError::Overdrawn(problem)) = client().call(request(Some(2))).await.unwrap_err().into_problem() else { panic!() };
    assert_eq!((problem.missing, problem.x_until), (sum, Some(noon())));
    let Ok(error) = client().call(request(Some(3))).await.unwrap_err().into_problem() else { panic!() };
    assert_eq!(error, BookError::Conflict(sum));
}

#[tokio::test]
async fn bodies_arrive() {
    let (long, zero) = (decimal(LONG), Decimal::ZERO);
    let parts = SumBodyMultipart { first: Decimal::ONE, second: Some(-Decimal::ONE), others: vec![long, zero] };
    let form = SumBody::Form(decode(format!(r#"{{"amount":{LONG}}}"#).as_bytes()).unwrap());
    for body in [SumBody::Json(vec![long, zero]), SumBody::Text(long), form, SumBody::Multipart(parts)] {
        assert_eq!(client().call(SumRequest { body }).await.unwrap(), long);
    }
    let scan = client().call(ScanRequest { body: Some(2..5) }).await.unwrap();
    assert_eq!(scan.bytes(99).await.unwrap(), "Some(2..5)");
}

#[tokio::test]
async fn a_value_without_the_format_is_not_sent() {
    let body = Entry::new(Decimal::ONE);
    let far = BookRequest::new(chrono::DateTime::<chrono::Utc>::MAX_UTC, body.clone());
    let nan = BookRequest::new(noon(), Entry { weight: Some(f32::NAN), ..body.clone() });
    for request in [far, nan] {
        let error = client().call(request).await.unwrap_err();
        assert!(error.is_not_done() && error.to_string().contains("cannot be written in the format"), "{error}");
    }
    let error = client().call(BookRequest::new(noon(), Entry { count: Some(4), ..body })).await.unwrap_err();
    assert!(error.to_string().contains("500"), "{error}");
}

#[test]
fn equal_values_have_equal_hashes() {
    let values = [r#""free":{"a":1,"b":[]}"#, r#""free":{"b":[],"a":1.0}"#, r#""free":{"a":2}"#, r#""ratio":0.5"#];
    assert_eq!(values.map(|value| entry(value).unwrap()).into_iter().collect::<HashSet<_>>().len(), 3);
    assert_eq!(HashSet::from([0.0, -0.0, 0.5].map(|value| Ratio::new(value).unwrap())).len(), 2);
}

#[test]
fn types_have_an_order_and_the_chosen_derives() {
    assert!(Side::Debit < Side::Credit);
    assert_eq!(Level::VALUES.iter().max().map(|level| level.as_i64()), Some(10));
    assert!(Version::default() < Version { major: Some(1) });
    assert_eq!(HashSet::from(["1.0", "1.00"].map(|text| Price::new(decimal(text)).unwrap())).len(), 1);
}

#[test]
fn serde_never_rounds_and_covers_problems() {
    assert_eq!(serde_json::to_string(&Entry::new(decimal("0.10"))).unwrap(), r#"{"amount":0.1}"#);
    assert!(serde_json::to_string(&Entry::new(decimal(LONG))).unwrap_err().to_string().contains("would round"));

    let (problem, json) = (Overdrawn { missing: Decimal::TEN, x_until: None }, r#"{"code":"overdrawn","missing":10}"#);
    assert_eq!(serde_json::to_string(&problem).unwrap(), json);
    assert_eq!(serde_json::from_str::<Overdrawn>(json).unwrap(), problem);
    assert!(serde_json::from_str::<Overdrawn>(r#"{"code":"other","missing":10}"#).is_err());
    let nil = serde_json::to_string(&construct_ledger::counterpart::Uuid::nil()).unwrap();
    assert_eq!(nil, r#""00000000-0000-0000-0000-000000000000""#);
}
