//! Every method can succeed, and can fail with every code that it lists.

use std::collections::BTreeMap;
use std::time::Duration;

use counterpart_build::Build;
use counterpart_build::coverage::{Coverage, State};
use counterpart_grpc::{Effect, Outcome};
use counterpart_plugin_tests::dispatch::{Failure, call};
use counterpart_plugin_tests::rig::Rig;
use counterpart_plugin_tests::script::Act;
use counterpart_test_support::records::Records;
use counterpart_test_support::root;
use plugin::method::{METHODS, TAXONOMY, TIMEOUTS};

#[tokio::test]
async fn every_method_succeeds() {
    let rig = Rig::start().await;
    assert_eq!(METHODS.len(), 16);
    for method in METHODS {
        call(&rig.client, method.name)
            .await
            .unwrap_or_else(|failure| panic!("{}: {failure:?}", method.name));
        assert_eq!(rig.script.take_requests().len(), 1, "{}", method.name);
    }
}

#[tokio::test]
async fn every_code_of_every_method_arrives() {
    let Some(records) = Records::of("taxonomy::every_code_of_every_method_arrives", provoke).await
    else {
        return;
    };
    let protos = root().join("contracts/plugin");
    let contract = Build::new(protos.join("provider/v1/provider.proto")).include(&protos);
    let coverage = Coverage::default()
        .contract(&contract)
        .unwrap()
        .handlers("counterpart_plugin_tests::handler");
    let report = coverage.report(records.folder()).unwrap();
    assert!(report.is_complete(), "{report}");
    assert_eq!((report.lines(State::Provoked).len(), TAXONOMY.len()), (126, 126));
}

async fn provoke() {
    let rig = Rig::start().await;
    for (method, code) in TAXONOMY {
        rig.script.act(Act::Fail(code.name));
        let failure = call(&rig.client, method.name).await.expect_err("the script says so");
        let retryable = code.name == "TIMEOUT" && method.effect != Effect::Mutate;
        let Failure::Problem { code: arrived, outcome, retryable: may, detail } = failure else {
            panic!("{} {}: {failure:?}", method.name, code.name)
        };
        assert_eq!(
            (arrived, outcome, may),
            (code.name, Outcome::NothingChanged, retryable),
            "{}",
            method.name
        );
        assert_eq!(
            (detail.reference.as_str(), detail.recent_log),
            ("request-7", vec!["one line".to_owned()])
        );
    }
}

#[test]
fn deadlines_are_those_of_the_contract() {
    let timeouts: BTreeMap<&str, Duration> = TIMEOUTS.iter().copied().collect();
    let minutes = |count: u64| Duration::from_secs(count * 60);
    let expected = [
        ("describe", Duration::from_secs(15)),
        ("validate-config", Duration::from_secs(15)),
        ("plan", minutes(5)),
        ("preview", minutes(10)),
        ("apply", minutes(60)),
        ("destroy", minutes(60)),
        ("refresh", minutes(10)),
        ("outputs", minutes(2)),
        ("redacted-outputs", minutes(2)),
        ("status", minutes(1)),
        ("logs", minutes(1)),
        ("exec", minutes(10)),
        ("backup", minutes(15)),
        ("restore", minutes(15)),
        ("teardown", minutes(10)),
        ("refresh-credentials", minutes(1)),
    ];
    assert_eq!(timeouts, BTreeMap::from(expected));
}

#[test]
fn codes_are_sent_with_the_status_of_the_contract() {
    let statuses: Vec<_> = plugin::code::ALL.iter().map(|code| (code.name, code.status)).collect();
    let expected = [
        ("INVALID", 3),
        ("NOT_FOUND", 5),
        ("CONFLICT", 10),
        ("CREDENTIAL", 16),
        ("COMPATIBILITY", 12),
        ("INTEGRITY", 15),
        ("UPSTREAM", 14),
        ("TIMEOUT", 4),
        ("CANCELLED", 1),
        ("INTERNAL", 13),
    ];
    assert_eq!(statuses, expected);
}
