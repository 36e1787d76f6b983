//! The errors that the generated server of `constructs/coverage.yaml` records, and the report about
//! them.

use std::path::Path;

use axum::body::Body;
use axum::http::Request;
use counterpart::server::Call;
use counterpart_build::Build;
use counterpart_build::coverage::{Coverage, State, VARIABLE};
use counterpart_test_support::records::Records;
use counterpart_test_support::root;
use generated::operations::{BuyError, BuyRequest, BuyResult, LookError, LookRequest, LookResult};
use generated::server::{Orders, Router, Stock};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::enum_variant_names,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/market/mod.rs"));
}

const REAL: &str = "toolkit::coverage::Till";

struct Till;

impl Orders for Till {
    async fn buy(&self, _: Call, request: BuyRequest) -> BuyResult {
        if request.count > 1 { Err(BuyError::Conflict.into()) } else { Ok(()) }
    }
}

struct EmptyShelf;

impl Stock for EmptyShelf {
    async fn look(&self, _: Call, _: LookRequest) -> LookResult {
        Err(LookError::NotFound.into())
    }
}

fn coverage(name: &str) -> Coverage {
    let build = Build::new(root().join("tests/toolkit/constructs/coverage.yaml")).name(name);
    Coverage::default().contract(&build).unwrap()
}

async fn provoke() {
    let service = Router { orders: Till, stock: EmptyShelf }.into_service();
    for (method, target, status) in [
        ("POST", "/orders?count=1", 204),
        ("POST", "/orders?count=2", 409),
        ("POST", "/orders?count=many", 400),
        ("GET", "/stock?count=1", 404),
        ("GET", "/stock?count=many", 400),
    ] {
        let request = Request::builder().method(method).uri(target).body(Body::empty()).unwrap();
        assert_eq!(service.handle(request).await.unwrap().status().as_u16(), status, "{target}");
    }
    // Nothing waits for the end of the process, so a server that is killed loses no record.
    let folder = std::env::var_os(VARIABLE).unwrap();
    let report = coverage("market").handlers(REAL).report(Path::new(&folder)).unwrap();
    assert_eq!(report.lines(State::Provoked), ["market Buy 400", "market Buy 409"]);
}

#[tokio::test]
async fn errors_count_for_their_own_contract_and_for_real_handlers() {
    let test = "coverage::errors_count_for_their_own_contract_and_for_real_handlers";
    let Some(records) = Records::of(test, provoke).await else { return };
    let report = |coverage: Coverage| coverage.report(records.folder()).unwrap();

    assert_eq!(
        report(coverage("market").handlers(REAL)).to_string(),
        "missing: market Buy 500\n\
         missing: market Look 404\n\
         ignored as outside `--handlers`: market toolkit::coverage::EmptyShelf\n\
         market: 2 of 4 declared errors triggered\n"
    );

    let all = report(coverage("market").handlers("toolkit").exempt("market * 500"));
    assert!(all.is_complete(), "{all}");
    assert_eq!(all.lines(State::Undeclared), ["market Look 400"]);

    // Both types belong to an integration test.
    let doubles = report(coverage("market"));
    assert_eq!(doubles.lines(State::Missing).len(), 4);
    assert!(doubles.contracts[0].ignored.contains(REAL), "{doubles}");

    let other = report(coverage("bazaar").handlers("toolkit"));
    assert_eq!(other.lines(State::Missing).len(), 4);
    assert_eq!(
        other.notes,
        ["the tests ran a server for the `market` contract; to check it, pass `market=DOCUMENT`"]
    );
}
