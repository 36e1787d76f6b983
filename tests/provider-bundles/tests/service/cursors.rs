//! Cursors cannot be forged, read or used by another caller.

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE, URL_SAFE_NO_PAD};
use counterpart::server::Service;
use counterpart_provider_bundles_tests::service::{KEY, World, attached, bundle, send};
use counterpart_test_http::HttpMessage;
use counterpart_test_support::random::{Random, sample_or_all};
use serde_json::json;

use crate::draft::{Draft, OPERATIONS, Operation};
use crate::samples::Samples;

/// Another key with the same name as the valid one.
const FALSE_KEY: &str = "k1:HxweHRsaGRgXFhUUExIREA8ODQwLCgkIBwYFBAMCAQA";
const NEW_KEY: &str = "k2:AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE";

/// Forged cursors for each of the four listings.
fn forgeries() -> usize {
    sample_or_all(2_000, 25_000)
}

/// Generates forged cursors from valid ones.
struct Forge {
    numbers: Random,
    /// Valid cursors for the caller and path under test.
    own: Vec<String>,
    /// Cursors that are valid elsewhere, with the code of the expected problem.
    foreign: Vec<(String, &'static str)>,
}

impl Forge {
    /// An invalid cursor and the code of the expected problem.
    fn forged(&mut self) -> (String, &'static str) {
        let own = self.own[self.numbers.below(self.own.len())].clone();
        let other = self.own[self.numbers.below(self.own.len())].clone();
        let length = own.len();
        let text = match self.numbers.below(10) {
            0 => {
                let bytes = self.numbers.below(400);
                URL_SAFE_NO_PAD.encode(self.numbers.bytes(bytes))
            }
            1 => laid_out(&mut self.numbers, length),
            2 => own[..self.numbers.below(length)].to_owned(),
            3 => {
                format!("{own}{}", self.numbers.one_of(&["A", "AA", "=", "==", "AAAA", "-", &own]))
            }
            4 => flipped(&mut self.numbers, &own),
            5 => replaced(&mut self.numbers, &own),
            6 => {
                let at = self.numbers.below(length);
                format!("{}{}", &own[..at], &other[at..])
            }
            7 => encoded_again(&mut self.numbers, &own),
            8 => text_of_anything(&mut self.numbers),
            _ => return self.foreign[self.numbers.below(self.foreign.len())].clone(),
        };
        (text, "invalid_cursor")
    }
}

/// Random bytes with the structure of a cursor.
fn laid_out(numbers: &mut Random, length: usize) -> String {
    let mut bytes = vec![1, 2, b'k', b'1'];
    bytes.extend(numbers.bytes(length * 3 / 4 - 4));
    URL_SAFE_NO_PAD.encode(bytes)
}

fn flipped(numbers: &mut Random, own: &str) -> String {
    let mut bytes = URL_SAFE_NO_PAD.decode(own).expect("a cursor is base64");
    let at = numbers.below(bytes.len());
    bytes[at] ^= 1 << numbers.below(8);
    URL_SAFE_NO_PAD.encode(bytes)
}

fn replaced(numbers: &mut Random, own: &str) -> String {
    let at = numbers.below(own.len());
    let other = numbers.one_of(&[
        "A", "z", "0", "-", "_", "=", ".", "~", "%2B", "%2F", "%00", "%20", "%C3%A9", "",
    ]);
    format!("{}{other}{}", &own[..at], &own[at + 1..])
}

/// The same bytes in another base64 spelling.
fn encoded_again(numbers: &mut Random, own: &str) -> String {
    let bytes = URL_SAFE_NO_PAD.decode(own).expect("a cursor is base64");
    let escaped = |text: String| text.replace('+', "%2B").replace('/', "%2F").replace('=', "%3D");
    let hex =
        |bytes: &[u8]| bytes.iter().map(|byte| format!("{byte:02x}")).collect::<Vec<_>>().concat();
    match numbers.below(9) {
        0 => escaped(STANDARD.encode(&bytes)),
        1 => escaped(URL_SAFE.encode(&bytes)),
        2 => URL_SAFE_NO_PAD.encode(own),
        3 => hex(&bytes),
        4 => own.to_uppercase(),
        5 => own.to_lowercase(),
        6 => own.chars().rev().collect(),
        7 => format!("%20{own}"),
        _ => trailing_bits(own),
    }
}

/// The same cursor with unused bits set in the last character.
fn trailing_bits(own: &str) -> String {
    const ALPHABET: &str = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    let (rest, last) = own.split_at(own.len() - 1);
    let index = ALPHABET.find(last).unwrap_or_default();
    format!("{rest}{}", &ALPHABET[index ^ 1..=index ^ 1])
}

fn text_of_anything(numbers: &mut Random) -> String {
    let length = numbers.below(200);
    numbers.bytes(length).iter().map(|byte| format!("%{byte:02X}")).collect::<Vec<_>>().concat()
}

/// A valid cursor from the first page of a listing.
async fn minted(service: &Service, world: &World, who: &str, path: &str) -> String {
    let page = send(service, &world.request(who, "GET", &format!("{path}?limit=1"))).await;
    page.json()["next_cursor"]
        .as_str()
        .unwrap_or_else(|| panic!("{path} has one page: {page:?}"))
        .to_owned()
}

/// Prepares forged cursors for a listing that Ada requests.
async fn forge(samples: &Samples, operation: Operation) -> Forge {
    let world = &samples.world;
    let path = operation.path(&samples.bundle);
    let mut own = Vec::new();
    let mut foreign = Vec::new();
    let false_key = world.with_keys(FALSE_KEY);
    let new_key = world.with_keys(NEW_KEY);
    for _ in 0..8 {
        own.push(minted(&world.service, world, "ada", &path).await);
        for service in [&false_key, &new_key] {
            foreign.push((minted(service, world, "ada", &path).await, "invalid_cursor"));
        }
        foreign
            .push((minted(&world.service, world, "zoe", &path).await, "cursor_binding_mismatch"));
    }
    for other in OPERATIONS.into_iter().filter(|other| other.is_list() && *other != operation) {
        for who in ["ada", "zoe"] {
            // If both the operation and the caller are wrong, the operation decides about the code.
            foreign.push((
                minted(&world.service, world, who, &other.path(&samples.bundle)).await,
                "invalid_cursor",
            ));
        }
    }
    if operation.has_id() {
        for who in ["ada", "zoe"] {
            let draft = Draft { id: samples.gone.clone(), ..Draft::new(operation, samples) };
            foreign.push((samples.cursor(who, &draft), "invalid_cursor"));
        }
    }
    Forge { numbers: Random::new(operation.name.len() as u64), own, foreign }
}

async fn tried(name: &str) {
    let samples = Samples::new().await;
    let operation =
        OPERATIONS.into_iter().find(|operation| operation.name == name).expect("an operation");
    let path = operation.path(&samples.bundle);
    let mut forge = forge(&samples, operation).await;
    let request = samples.world.request("ada", "GET", &path);
    samples.world.forget();
    let mut tries = 0;
    let mut foreign = 0;
    while tries < forgeries() {
        let (text, code) = forge.forged();
        if forge.own.contains(&text) {
            continue;
        }
        let answer =
            send(&samples.world.service, &request.clone().to(&format!("{path}?cursor={text}")))
                .await;
        let status = if code == "invalid_cursor" { 400 } else { 403 };
        assert_eq!((answer.status(), &*answer.code()), (status, code), "{name}: {text}");
        tries += 1;
        foreign += usize::from(status == 403);
    }
    assert!(foreign > forgeries() / 100, "{foreign}");
    assert!(
        samples.world.store.taken().is_empty() && samples.world.checker.taken().is_empty(),
        "nothing was looked for"
    );
    for text in &forge.own {
        let answer =
            send(&samples.world.service, &request.clone().to(&format!("{path}?cursor={text}")))
                .await;
        assert_eq!(answer.status(), 200, "{name}: what was minted holds");
    }
}

#[tokio::test]
async fn forged_cursors_of_bundles_are_rejected() {
    tried("ListProviderBundles").await;
}

#[tokio::test]
async fn forged_cursors_of_a_bundles_clouds_are_rejected() {
    tried("ListProviderBundleClouds").await;
}

#[tokio::test]
async fn forged_cursors_of_versions_are_rejected() {
    tried("ListProviderBundleVersions").await;
}

#[tokio::test]
async fn forged_cursors_of_clouds_are_rejected() {
    tried("ListClouds").await;
}

#[tokio::test]
async fn a_cursor_can_be_used_again() {
    let samples = Samples::new().await;
    for operation in OPERATIONS.into_iter().filter(|operation| operation.is_list()) {
        let path = operation.path(&samples.bundle);
        let cursor = minted(&samples.world.service, &samples.world, "ada", &path).await;
        let page = samples.world.get("ada", &format!("{path}?cursor={cursor}&limit=1")).await;
        for limit in ["1", "2", "200"] {
            let again =
                samples.world.get("ada", &format!("{path}?limit={limit}&cursor={cursor}")).await;
            assert_eq!(
                (again.status(), &again.json()["items"][0]),
                (200, &page.json()["items"][0]),
                "{path} {limit}"
            );
        }
        // IDs are compared without regard to case.
        let upper = operation.path(&samples.bundle.to_uppercase());
        assert_eq!(
            samples.world.get("ada", &format!("{upper}?cursor={cursor}")).await.status(),
            200,
            "{upper}"
        );
        for query in
            ["cursor=", "cursor", &format!("cursor={cursor}&cursor={cursor}"), "cursor=&cursor="]
        {
            let answer = samples.world.get("ada", &format!("{path}?{query}")).await;
            assert_eq!(
                (answer.status(), &*answer.code()),
                (400, "invalid_cursor"),
                "{path} {query}"
            );
        }
        let foreign = samples.world.get("zoe", &format!("{path}?cursor={cursor}")).await;
        assert_eq!(
            (foreign.status(), foreign.json().get("reason")),
            (403, None),
            "no denial, a plain problem"
        );
    }
}

#[tokio::test]
async fn cursor_keys_can_be_rotated() {
    let world = World::new().await;
    for slug in ["a", "b"] {
        world.bundle(bundle(slug)).await;
    }
    let path = "/v1/provider-bundles";
    let both = world.with_keys(&format!("{NEW_KEY}\n{KEY}"));
    let new = world.with_keys(NEW_KEY);
    let old_cursor = minted(&world.service, &world, "ada", path).await;
    let new_cursor = minted(&both, &world, "ada", path).await;
    for (service, cursor, status) in [
        (&both, &old_cursor, 200),
        (&both, &new_cursor, 200),
        (&new, &new_cursor, 200),
        (&new, &old_cursor, 400),
        (&world.service, &new_cursor, 400),
    ] {
        let answer =
            send(service, &world.request("ada", "GET", &format!("{path}?cursor={cursor}"))).await;
        assert_eq!(answer.status(), status, "{cursor}");
    }
}

/// All cursors of a listing with one row on each page.
async fn all(world: &World, who: &str, path: &str) -> Vec<(String, HttpMessage)> {
    let mut cursors = Vec::new();
    let mut query = String::new();
    loop {
        let page = world.get(who, &format!("{path}?limit=1{query}")).await;
        assert_eq!(page.status(), 200, "{page:?}");
        let Some(cursor) = page.json()["next_cursor"].as_str().map(str::to_owned) else {
            return cursors;
        };
        query = format!("&cursor={cursor}");
        cursors.push((cursor, page));
    }
}

#[tokio::test]
async fn a_cursor_does_not_reveal_its_position() {
    let world = World::new().await;
    let slugs = ["a".to_owned(), "b".repeat(63), "c".repeat(30), "d-4".to_owned()];
    for slug in &slugs {
        world.bundle(bundle(slug)).await;
        world.cloud(counterpart_provider_bundles_tests::service::own(slug)).await;
    }
    for path in ["/v1/provider-bundles", "/v1/clouds"] {
        let first = all(&world, "eve", path).await;
        let second = all(&world, "eve", path).await;
        assert_eq!(first.len(), 3, "one behind each row but the last");
        for (index, (cursor, page)) in first.iter().enumerate() {
            assert_eq!(page.json()["items"], json!([]), "eve sees none of them");
            assert_eq!(cursor.len(), first[0].0.len(), "{path}: the length tells the row's");
            let bytes = URL_SAFE_NO_PAD.decode(cursor).expect("base64");
            assert!(
                !bytes.windows(slugs[index].len().max(3)).any(|own| own == slugs[index].as_bytes()),
                "{path}"
            );
            let again = URL_SAFE_NO_PAD.decode(&second[index].0).expect("base64");
            let alike = bytes.iter().zip(&again).filter(|(one, other)| one == other).count();
            assert!(
                alike < bytes.len() / 4,
                "{path}: {alike} of {} bytes are alike for one row",
                bytes.len()
            );
        }
    }
}

#[tokio::test]
async fn all_cursors_of_an_operation_have_the_same_length() {
    let world = World::new().await;
    let id = world.bundle(bundle("aws")).await;
    let path = format!("/v1/provider-bundles/{id}");
    for number in 2..=11 {
        let change = json!({ "provider_config_api_version": format!("aws.example.org/v{number}") });
        assert_eq!(world.ask("ada", "PATCH", &path, change).await.status(), 200);
    }
    for slug in ["x", "y", "z"] {
        world.cloud(attached(slug, &id)).await;
    }
    for (path, pages) in [(format!("{path}/versions"), 10), (format!("{path}/clouds"), 2)] {
        let cursors = all(&world, "ada", &path).await;
        assert_eq!(cursors.len(), pages, "{path}");
        let length = cursors[0].0.len();
        assert!(
            length <= 512 && cursors.iter().all(|(cursor, _)| cursor.len() == length),
            "{path}: {cursors:?}"
        );
    }
}
