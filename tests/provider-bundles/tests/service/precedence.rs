//! A request with several problems gets the response of the first phase that fails.

use crate::draft::{Draft, OPERATIONS};
use crate::samples::Samples;
use crate::troubles::{Trouble, troubles};

/// Sends a request with all these problems and expects the response of the first one.
async fn check(samples: &Samples, draft: &Draft, spoilt: &[&Trouble]) -> Result<(), String> {
    let mut draft = draft.clone();
    // The operation of a cursor is checked as soon as the path is known.
    let by_cursor = |trouble: &&&Trouble| trouble.name.contains("cursor");
    for trouble in
        spoilt.iter().filter(|trouble| !by_cursor(trouble)).chain(spoilt.iter().filter(by_cursor))
    {
        (trouble.spoil)(&mut draft, samples);
    }
    let answer = samples.send(&draft).await;
    let [first, ..] = spoilt else { return Ok(()) };
    let detail = answer.json()["detail"].as_str().unwrap_or_default().to_owned();
    if answer.code() == first.code && detail.contains(first.says) {
        return Ok(());
    }
    let names: Vec<_> = spoilt.iter().map(|trouble| trouble.name).collect();
    Err(format!(
        "{} where {}: {} {}: {detail}",
        draft.operation.name,
        names.join(", "),
        answer.status(),
        answer.code()
    ))
}

#[tokio::test]
async fn the_first_of_two_problems_is_reported() {
    let samples = Samples::new().await;
    let mut pairs = 0;
    let mut wrong = Vec::new();
    for operation in OPERATIONS {
        let draft = Draft::new(operation, &samples);
        let troubles = troubles(operation);
        for (index, earlier) in troubles.iter().enumerate() {
            let rest = troubles.get(index + 1..).unwrap_or_default();
            for later in rest.iter().filter(|later| earlier.goes_with(later)) {
                wrong.extend(check(&samples, &draft, &[earlier, later]).await.err());
                pairs += 1;
            }
        }
    }
    assert!(wrong.is_empty(), "{} of {pairs} pairs:\n{}", wrong.len(), wrong.join("\n"));
    assert!(pairs > 900, "{pairs}");
}

#[tokio::test]
async fn the_first_of_many_problems_is_reported() {
    let samples = Samples::new().await;
    let mut wrong = Vec::new();
    for operation in OPERATIONS {
        let draft = Draft::new(operation, &samples);
        let troubles = troubles(operation);
        for index in 0..troubles.len() {
            let mut spoilt: Vec<&Trouble> = Vec::new();
            for trouble in troubles.iter().skip(index) {
                if spoilt.iter().all(|own| own.goes_with(trouble)) {
                    spoilt.push(trouble);
                }
            }
            wrong.extend(check(&samples, &draft, &spoilt).await.err());
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[tokio::test]
async fn requests_without_problems_succeed() {
    for operation in OPERATIONS {
        let samples = Samples::new().await;
        let answer = samples.send(&Draft::new(operation, &samples)).await;
        assert!(answer.status() < 300, "{}: {answer:?}", operation.name);
    }
}
