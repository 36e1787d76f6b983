//! Compares the embedded checks with the simple implementation on random graphs. Does not need
//! SpiceDB.

use std::sync::Arc;

use counterpart_provider_bundles_tests::spicedb::draw;
use counterpart_provider_bundles_tests::spicedb::model::Model;
use counterpart_provider_bundles_tests::spicedb::plain::{Answer, Plain, Rule};
use counterpart_relationships::{Decision, Graph, Schema, check, check_bulk, document};
use counterpart_test_support::random::Random;

/// A random graph with a valid schema.
fn model(random: &mut Random) -> (Model, Graph) {
    loop {
        let types = draw::types(random);
        let Ok(schema) = Schema::parse(&types.to_string()) else { continue };
        let model = draw::fill(random, types);
        let mut graph = Graph::new(Arc::new(schema));
        for line in model.lines() {
            let new =
                graph.touch(&line.parse().expect("a relationship")).expect("the schema admits it");
            assert!(new, "{line}");
        }
        return (model, graph);
    }
}

fn answer(decision: Decision) -> Answer {
    match decision {
        Decision::Held => Answer::Yes,
        Decision::NotHeld => Answer::No,
        Decision::TooDeep => Answer::Deep,
    }
}

#[test]
fn the_checks_follow_the_rules() {
    let mut counts = [0_usize; 3];
    for seed in 0..30 {
        let mut random = Random::new(seed);
        let (model, graph) = model(&mut random);
        for asker in draw::askers(&mut random, &model) {
            let subject = asker.parse().expect("a subject");
            let mut plain = Plain::new(&model, &asker, Rule::Decides);
            for (object, name) in draw::questions(&mut random, &model) {
                let key = object.parse().expect("an object");
                let expected = plain.ask(&object, &name);
                let found =
                    answer(check(&graph, &subject, &key, &name).expect("the schema answers"));
                assert_eq!(
                    found,
                    expected,
                    "{asker} {name} {object}, seed {seed}\n{}\n{:#?}",
                    model.types,
                    model.lines()
                );
                counts[expected as usize] += 1;
                let in_bulk = check_bulk(&graph, &subject, &[key.clone(), key.clone()], &name)
                    .expect("it answers");
                assert!(in_bulk.into_iter().all(|one| answer(one) == expected));
            }
        }
    }
    println!("{} yes, {} no, {} too deep", counts[0], counts[1], counts[2]);
    assert!(counts.iter().all(|count| *count > 100), "{counts:?}");
}

#[test]
fn printed_schemas_and_graphs_can_be_parsed() {
    for seed in 0..60 {
        let (_, graph) = model(&mut Random::new(seed));
        let printed = graph.schema().to_string();
        assert_eq!(Schema::parse(&printed).as_ref(), Ok(&**graph.schema()), "{printed}");
        let text = format!(
            "schema: |-\n  {}\n{}",
            printed.trim_end().replace('\n', "\n  "),
            document::export(&graph)
        );
        assert_eq!(document::parse(&text, graph.schema()), Ok(graph.relationships()), "{text}");
    }
}
