//! Compares the embedded checks with SpiceDB on random graphs.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use counterpart_provider_bundles_tests::spicedb::cost::Cost;
use counterpart_provider_bundles_tests::spicedb::draw;
use counterpart_provider_bundles_tests::spicedb::mixed::mixes_up;
use counterpart_provider_bundles_tests::spicedb::model::Model;
use counterpart_provider_bundles_tests::spicedb::plain::{Answer, Plain, Rule};
use counterpart_provider_bundles_tests::spicedb::server::{Question, Server};
use counterpart_relationships::{Decision, Graph, Schema, check};
use counterpart_test_support::components::component;
use counterpart_test_support::random::Random;

/// The types of the random schemas. SpiceDB keeps their relationships when the schema changes, so
/// they are deleted.
const TYPES: [&str; 3] = ["group", "folder", "document"];

/// The number of random schemas.
const WORLDS: u64 = 80;

/// Checks with more steps are skipped, because SpiceDB might not finish them.
const STEPS: u64 = 2000;

/// SpiceDB 1.56 lets equal checks wait for each other, so two that enter a cycle at different
/// objects can block for ever. That depends on timing, so the model is repeated. The patience grows
/// with each attempt, in case the machine is busy.
const PATIENCE: Duration = Duration::from_secs(5);
const ATTEMPTS: u32 = 15;

/// The numbers of compared results.
#[derive(Debug, Default, Clone)]
struct Tally {
    /// Schemas, by whether both sides accept them.
    schemas: BTreeMap<&'static str, usize>,
    /// Relationships, by whether both sides accept them.
    relationships: BTreeMap<bool, usize>,
    /// Checks with this result on both sides.
    same: BTreeMap<Answer, usize>,
    /// Checks without a result of SpiceDB, because an irrelevant part exceeds the depth limit.
    spoiled: usize,
    /// Checks that SpiceDB denies with a result, and the embedded side because of the depth limit.
    denied_early: usize,
    /// Skipped checks.
    avoided: usize,
}

fn parts(lines: &[String]) -> Vec<Question> {
    let question = |line: &String| {
        let (resource, subject) = line.split_once('@')?;
        let (object, name) = resource.split_once('#')?;
        Some(Question {
            object: object.to_owned(),
            name: name.to_owned(),
            subject: subject.to_owned(),
        })
    };
    lines.iter().filter_map(question).collect()
}

#[tokio::test]
async fn spicedb_has_the_same_results() {
    let Some(program) = component("COUNTERPART_SPICEDB") else { return };
    let mut server = Server::start(&program).await;
    let mut tally = Tally::default();
    for seed in 0..WORLDS {
        let mut attempt = 0;
        tally = loop {
            attempt += 1;
            assert!(
                attempt <= ATTEMPTS,
                "seed {seed}: SpiceDB stopped responding in {ATTEMPTS} attempts"
            );
            let comparison = compare_world(&mut server, seed, tally.clone());
            if let Ok(tally) = tokio::time::timeout(PATIENCE * attempt, comparison).await {
                break tally;
            }
            eprintln!("seed {seed}: SpiceDB stopped responding; repeating with a new server");
            server = Server::start(&program).await;
        };
    }
    println!("{tally:?}");
    assert!(tally.denied_early * 5 < tally.same[&Answer::Deep], "{tally:?}");
    let enough = |answer| tally.same.get(&answer).is_some_and(|count| *count > 100);
    assert!(enough(Answer::Yes) && enough(Answer::No) && enough(Answer::Deep), "{tally:?}");
}

/// Returns the tally with the results of one random schema and graph added.
async fn compare_world(server: &mut Server, seed: u64, mut tally: Tally) -> Tally {
    let mut random = Random::new(seed);
    let types = draw::types(&mut random);
    let text = types.to_string();
    let ours = Schema::parse(&types.to_string());
    server.clear(&TYPES).await;
    let theirs = server.schema(&text).await;
    assert_eq!(ours.is_ok(), theirs.is_ok(), "seed {seed}: {ours:?}\n{theirs:?}\n{text}");
    let Ok(schema) = ours else {
        *tally.schemas.entry("refused").or_default() += 1;
        return tally;
    };
    *tally.schemas.entry("taken").or_default() += 1;
    if mixes_up(&types) {
        *tally.schemas.entry("mixed up").or_default() += 1;
        return tally;
    }
    let mut model = draw::fill(&mut random, types);
    let mut graph = Graph::new(Arc::new(schema));
    write(server, &mut random, &mut model, &mut graph, &mut tally).await;
    compare(server, &mut random, &model, &graph, &mut tally).await;
    delete(server, &mut model, &mut graph).await;
    compare(server, &mut random, &model, &graph, &mut tally).await;
    tally
}

/// Writes the relationships to both sides, and then tries further ones that are mostly invalid.
async fn write(
    server: &mut Server,
    random: &mut Random,
    model: &mut Model,
    graph: &mut Graph,
    tally: &mut Tally,
) {
    let lines = model.lines();
    for line in &lines {
        graph.touch(&line.parse().expect("a relationship")).expect("the schema admits it");
    }
    server.touch(&parts(&lines)).await.expect("SpiceDB admits them");
    for line in draw::lines(random, model) {
        let ours = line.parse().map_err(|error| format!("{error}"));
        let ours = ours.and_then(|line| graph.touch(&line).map_err(|refused| refused.to_string()));
        let question = parts(std::slice::from_ref(&line));
        let theirs = server.touch(&question).await;
        assert_eq!(
            ours.is_ok(),
            theirs.is_ok(),
            "{line}: {ours:?}, SpiceDB {theirs:?}\n{}",
            model.types
        );
        *tally.relationships.entry(ours.is_ok()).or_default() += 1;
        if ours.is_ok() {
            question.iter().for_each(|one| model.write(&one.object, &one.name, &one.subject));
        }
    }
}

/// Deletes the same objects on both sides.
async fn delete(server: &mut Server, model: &mut Model, graph: &mut Graph) {
    for of in TYPES {
        let object = format!("{of}:o1");
        server.delete_object(&object).await;
        graph.delete_object(&object.parse().expect("an object"));
        model.written.retain(|(own, _), _| *own != object);
    }
    assert_eq!(graph.len(), model.lines().len());
}

async fn compare(
    server: &mut Server,
    random: &mut Random,
    model: &Model,
    graph: &Graph,
    tally: &mut Tally,
) {
    let mut questions = Vec::new();
    for subject in draw::askers(random, model) {
        let asked = draw::questions(random, model).into_iter();
        questions.extend(asked.map(|(object, name)| Question {
            object,
            name,
            subject: subject.clone(),
        }));
    }
    let all = questions.len();
    let mut cost = Cost::new(model);
    questions.retain(|question| cost.of(&question.object, &question.name) <= STEPS);
    tally.avoided += all - questions.len();
    let theirs = server.ask_all(&questions).await;
    for (question, mut theirs) in questions.iter().zip(theirs) {
        let ours = ours(graph, question);
        if ours != theirs && theirs == Answer::Deep {
            // Another check in the same request may have caused the error.
            theirs = server.ask(question).await;
        }
        if ours == theirs {
            *tally.same.entry(ours).or_default() += 1;
            continue;
        }
        let strictly = Plain::new(model, &question.subject, Rule::Spoils)
            .ask(&question.object, &question.name);
        // SpiceDB can deny without following a long chain, such as one of groups that admit no
        // folders when the subject is a folder. Access is denied on both sides.
        if (ours, strictly, theirs) == (Answer::Deep, Answer::Deep, Answer::No) {
            tally.denied_early += 1;
            continue;
        }
        let explained = theirs == Answer::Deep && strictly == Answer::Deep;
        assert!(
            explained,
            "{question:?}: {ours:?}, SpiceDB {theirs:?}, strictly {strictly:?}\n{}\n{:#?}",
            model.types,
            model.lines()
        );
        tally.spoiled += 1;
    }
}

fn ours(graph: &Graph, question: &Question) -> Answer {
    let subject = question.subject.parse().expect("a subject");
    let object = question.object.parse().expect("an object");
    match check(graph, &subject, &object, &question.name).expect("the schema answers") {
        Decision::Held => Answer::Yes,
        Decision::NotHeld => Answer::No,
        Decision::TooDeep => Answer::Deep,
    }
}
