//! Every documented problem of every operation occurs, and has the documented form.

use counterpart_build::Build;
use counterpart_build::coverage::{Coverage, State};
use counterpart_provider_bundles_tests::service::check_problem;
use counterpart_test_support::records::Records;
use counterpart_test_support::root;

use crate::draft::{Draft, OPERATIONS};
use crate::samples::Samples;
use crate::troubles::troubles;

#[tokio::test]
async fn every_problem_of_every_operation() {
    let Some(records) = Records::of("pairs::every_problem_of_every_operation", provoke).await
    else {
        return;
    };
    let contract =
        Build::new(root().join("contracts/provider-bundles/openapi.yaml")).name("provider-bundles");
    let report = Coverage::default().contract(&contract).unwrap().report(records.folder()).unwrap();
    assert!(report.is_complete(), "{report}");
    assert_eq!(report.lines(State::Undeclared), [""; 0]);
    let of_clouds = OPERATIONS.iter().filter(|operation| operation.is_of_clouds()).count();
    assert_eq!((report.lines(State::Provoked).len(), of_clouds), (67 + 51, 5));
}

async fn provoke() {
    let samples = Samples::new().await;
    for operation in OPERATIONS {
        for trouble in troubles(operation) {
            let mut draft = Draft::new(operation, &samples);
            (trouble.spoil)(&mut draft, &samples);
            let answer = samples.exchange(&draft).await;
            let name = format!("{} where {}", operation.name, trouble.name);
            check_problem(&name, &answer, &draft.path(), trouble.code);
            let detail = answer.json()["detail"].as_str().unwrap_or_default().to_owned();
            assert!(detail.contains(trouble.says), "{name}: {detail}");
        }
    }
}
