//! Rules about resources that a provisioner could take for one.
//!
//! Provisioners derive names for their systems by dropping, folding, shortening and joining parts
//! of an identity. Each family has resources that one such derivation confuses. A provisioner may
//! refuse any of these names.

use std::slice::from_ref;

use counterpart_conform::uuid;

use crate::change::{Change, Settings, Work};
use crate::session::{Blocked, Checked, Session};
use crate::state::differing_outputs;

struct Family {
    /// These are created. Most others resemble the first.
    members: Vec<Change>,
    /// These are only inspected and removed, which costs less.
    ghosts: Vec<Change>,
}

pub(super) fn environments(session: &mut Session<'_>) -> Checked {
    let second = session.fixture.second_environment();
    let pair = |one: Change| [one.clone(), one.at(Some(&second), &one.id)];
    let family =
        Family { members: pair(session.new_resource("twice")).to_vec(), ghosts: Vec::new() };
    session.subject = Some("P-15");
    if check(session, "P-15", &family)? < 2 {
        let reason = format!(
            "the environment `{second}` was rejected; set `second-environment` in the fixture"
        );
        return Err(Blocked(reason));
    }
    // In a single change set, the id does not tell the changes apart.
    let [one, other] = pair(session.new_resource("together"));
    let work = session.apply(&[one.clone(), other.clone()])?;
    session.require_success("P-15", &work, "the request fails");
    if !session.is_violated("P-15") {
        session
            .apply(&[one.updated(&session.fixture.second), other.updated(&session.fixture.good)])?;
        session.apply(&[one.updated(&session.fixture.good), other.removed()])?;
        session.subject = None;
        without_environment(session)?;
    }
    session.require_inspections()
}

/// Control planes only omit the environment for tooling, so this is a matter of caution for other
/// kinds.
fn without_environment(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("tooling");
    let place = |environment: Option<&str>| resource.at(environment, &resource.id);
    let ghosts = ["", "null", "None", "default"]
        .into_iter()
        .filter(|name| *name != session.fixture.environment);
    let family = Family {
        members: vec![place(None), resource.clone()],
        ghosts: ghosts.map(|name| place(Some(name))).collect(),
    };
    let is_tooling = matches!(session.fixture.kind.as_str(), "target" | "tool");
    check(session, if is_tooling { "P-15" } else { "P-77" }, &family).map(drop)
}

pub(super) fn applications(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("shared");
    let own = &resource.application;
    let with_other_digit = |position: usize| -> String {
        let other = |digit| if digit == 'a' { 'b' } else { 'a' };
        own.chars()
            .enumerate()
            .map(|(at, digit)| if at == position { other(digit) } else { digit })
            .collect()
    };
    // Names are often made of the beginning or the end of the application's id.
    let applications =
        [own.clone(), uuid(&mut session.random), with_other_digit(35), with_other_digit(0)];
    let members =
        applications.map(|application| Change { application, ..resource.clone() }).to_vec();
    if check(session, "P-16", &Family { members, ghosts: Vec::new() })? < 2 {
        return Err(Blocked(
            "the provisioner refuses the same id in another application".to_owned(),
        ));
    }
    session.require_inspections()
}

pub(super) fn similar_names(session: &mut Session<'_>) -> Checked {
    let mut families = vec![spellings(session), long_ids(session)];
    // The results of a provisioner that normalises names cannot be matched with these.
    families.extend((!session.is_violated("P-08")).then(|| accents(session)));
    // If environments are ignored altogether, these would only show that again.
    if !session.is_violated("P-15") {
        families.push(similar_environments(session));
        families.extend(concatenations(session));
    }
    for family in &families {
        check(session, "P-17", family)?;
    }
    session.require_inspections()
}

/// Case, punctuation, prefixes, and characters that patterns take for any other.
fn spellings(session: &Session<'_>) -> Family {
    let named = |end: &str| session.new_resource(&format!("like-{end}"));
    let first = named("a-b");
    let with_id = |id: String| Change { id, ..first.clone() };
    let members = ["a-b", "A-b", "a_b", "a.b", "a b", "a/b", "ab", "b-a", "a-b-1", "a-b1", "a-b10"]
        .map(named);
    let ends = [
        "a", "a--b", "a:b", "a+b", "a*b", "a?b", "a%b", "a%2Db", "a-b ", "a-b-", "a-b.",
        "a-b.json", "a-b/", "a-b/c", "a-b01",
    ];
    let others =
        [first.id.to_uppercase(), format!(" {}", first.id), format!("x/{}", first.id)].map(with_id);
    let longer = with_id(format!("x-{}", first.id));
    Family {
        members: members.into_iter().chain([longer]).collect(),
        ghosts: ends.map(named).into_iter().chain(others).collect(),
    }
}

fn accents(session: &Session<'_>) -> Family {
    let named = |end: &str| session.new_resource(&format!("caf{end}"));
    Family {
        members: ["é", "è", "e\u{301}"].map(named).to_vec(),
        ghosts: ["e", "É", "", "-", "_"].map(named).to_vec(),
    }
}

/// Ids that differ in one character. Systems limit names to various lengths, and a provisioner may
/// refuse the longer ones.
fn long_ids(session: &Session<'_>) -> Family {
    let pair = |length: usize, position: usize| {
        ['a', 'b'].map(|letter| {
            let resource = session.new_resource(&format!("{length}-"));
            let padded = resource.id.chars().chain(std::iter::repeat('x')).take(length).enumerate();
            Change {
                id: padded.map(|(at, c)| if at == position { letter } else { c }).collect(),
                ..resource
            }
        })
    };
    let pairs = [pair(40, 39), pair(63, 62), pair(255, 254)];
    let [middle, ghost] = pair(254, 127);
    Family { members: pairs.into_iter().flatten().chain([middle]).collect(), ghosts: vec![ghost] }
}

fn similar_environments(session: &Session<'_>) -> Family {
    let resource = session.new_resource("place");
    let own = &session.fixture.environment;
    let place = |end: &str| resource.at(Some(&format!("{own}{end}")), &resource.id);
    let long = |letter: char| place(&format!("-{}{letter}", "x".repeat(60)));
    let members = [place("-a"), place("-A"), place("_a"), place("-a-b"), long('a'), long('b')];
    Family { members: members.to_vec(), ghosts: ["", ".a", "a", "-b"].map(place).to_vec() }
}

/// `a-b` with `c`, and `a` with `b-c`, are the same once environment and id are joined, in either
/// order.
fn concatenations(session: &Session<'_>) -> Vec<Family> {
    let middle = session.new_resource("joined");
    let own = session.fixture.environment.as_str();
    let family = |separator: &str| {
        let id = &middle.id;
        // The digit keeps the families apart, even for a provisioner that drops punctuation.
        let id = &format!("{id}{}", separator.bytes().next().unwrap_or_default());
        let before = format!("{own}{separator}x");
        let after = format!("x{separator}{own}");
        let members = vec![
            middle.at(Some(own), format!("x{separator}{id}{separator}x")),
            middle.at(Some(&before), format!("{id}{separator}x")),
        ];
        Family { members, ghosts: vec![middle.at(Some(&after), format!("x{separator}{id}"))] }
    };
    ["", "-", "_", "/", ":", ".", "--", "__", "|"].map(family).into_iter().collect()
}

/// Creates, updates and removes each member while the others exist. Returns how many the
/// provisioner has accepted.
fn check(
    session: &mut Session<'_>,
    rule: &'static str,
    Family { members, ghosts }: &Family,
) -> Checked<usize> {
    session.creation_failure.clone().map_or(Ok(()), Err)?;
    if session.is_violated(rule) {
        return Ok(members.len());
    }
    let good = &session.fixture.good;
    let second = &session.fixture.second;
    session.focus(rule);
    session.has_unusual_names = true;
    session.watch(&[members.as_slice(), ghosts].concat());
    for set in members.chunk_by(|one, next| one.application == next.application) {
        let _ = session.plan(set);
    }
    let mut created: Vec<(&Change, Settings)> = Vec::new();
    for member in members {
        if let Some(work) = session.apply(from_ref(member)).ok().filter(Work::succeeded) {
            compare_outputs(session, rule, member, &work, &created);
            created.push((member, work.outputs(member)));
        }
        if session.is_violated(rule) {
            return Ok(members.len());
        }
    }
    let removals = |changes: &[Change]| changes.iter().map(Change::removed).collect::<Vec<_>>();
    // Neighbours get different settings, so that an update that reaches one shows, in both
    // directions.
    let updates = |start: usize, settings| {
        created.iter().skip(start).step_by(2).map(|(member, _)| member.updated(settings)).collect()
    };
    let first: Vec<Change> =
        created.iter().take(1).map(|(member, _)| member.updated(second)).collect();
    let rest = created.iter().skip(1).map(|(member, _)| member.updated(good)).collect();
    let mut sets: Vec<Vec<Change>> = vec![removals(ghosts), first, rest];
    sets.extend((created.len() > 2).then(|| updates(2, second)));
    // The names that were refused go first: removing them must not reach the accepted ones.
    let (accepted, refused): (Vec<_>, Vec<_>) =
        members.iter().cloned().partition(|member| created.iter().any(|(one, _)| *one == member));
    sets.push(removals(&refused));
    let (early, late) = accepted.split_at(accepted.len().min(3));
    sets.extend(early.chunks(1).chain([late]).map(removals));
    for set in sets {
        if !session.is_violated(rule) {
            session.apply_each(&set);
        }
    }
    session.check_running().map(|()| created.len())
}

/// Two resources with the same address are probably one. The address may also be relative to the
/// application, so this only counts as proof where there is no inspection that could tell.
pub(super) fn compare_outputs(
    session: &mut Session<'_>,
    rule: &'static str,
    member: &Change,
    work: &Work,
    earlier: &[(&Change, Settings)],
) {
    let outputs = work.outputs(member);
    let telling = session.telling_outputs().to_vec();
    for (other, others) in earlier.iter().filter(|_| !telling.is_empty()) {
        session.exercise(&["P-19"]);
        let differing = differing_outputs(&outputs, others);
        let is_shared = |name: &&String| {
            outputs.contains_key(*name) && others.contains_key(*name) && !differing.contains(name)
        };
        let shared: Vec<&String> = telling.iter().filter(is_shared).collect();
        let is_secret = |name: &&&String| session.fixture.sensitive.contains(name);
        let Some(name) = shared
            .iter()
            .find(is_secret)
            .or(shared.first().filter(|_| shared.len() == telling.len()))
        else {
            continue;
        };
        let message =
            format!("{} and {} have the same output `{name}`", member.identity(), other.identity());
        if !session.is_violated(rule) {
            session.violate(
                if session.has_inspect { "P-19" } else { rule },
                message,
                &work.request,
            );
        }
    }
}
