//! The values of a resource that its path may have.
//!
//! A document rarely says which property a path parameter stands for. For `/repos/{owner}/{repo}`
//! and the resource `{"id": 7, "name": "notes", "owner": {"login": "ann"}}`, the [keys](Key) are
//! `owner/login` with `id`, and `owner/login` with `name`. The server has to show which one is
//! right.

use std::sync::LazyLock;

use serde_json::Value;

use super::address::fits_in_path;
use super::paths::ItemPath;
use crate::json::scalar;
use crate::names::{is_id, is_secret, stem};

/// The stems of the properties that paths commonly have, the likeliest first.
static IDENTIFIERS: LazyLock<[String; 13]> = LazyLock::new(|| {
    [
        "slug", "login", "username", "name", "key", "code", "handle", "number", "index", "iid",
        "uuid", "sha", "id",
    ]
    .map(stem)
});

/// The places of the values in a path, one for each parameter that the resource itself supplies.
pub type Key = Vec<String>;

/// The identifying values of one resource.
#[derive(Debug, Clone, Default)]
pub struct Identity {
    /// The values that each parameter may have, from left to right. The likeliest come first.
    parts: Vec<Vec<Identifier>>,
}

/// A value of a resource that its path may have.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Identifier {
    /// The stem of a property, or those of an object and its property: `owner/login`.
    pub place: String,
    /// The value, without percent-encoding.
    pub text: String,
}

impl Identifier {
    /// Whether both have the same value and meaning. A `POST` may return a job's `id` as `jobId`.
    fn is_same(&self, other: &Self) -> bool {
        let has_same_meaning = match (self.place.as_str(), other.place.as_str()) {
            ("id", place) | (place, "id") => {
                place.ends_with("id") && !place.ends_with("iid") && !place.ends_with("uuid")
            }
            (ours, theirs) => ours == theirs,
        };
        has_same_meaning && self.text == other.text
    }
}

impl Identity {
    /// `leading` has the names of the parameters that the resource supplies before the last one.
    /// `sent` has the properties of the request that has created the resource, for those that the
    /// response lacks.
    pub fn new(path: &ItemPath, leading: &[String], object: &Value, sent: &Value) -> Self {
        Self::with_keys(path, key_names(path), leading, [object, sent])
    }

    pub(super) fn with_keys(
        path: &ItemPath,
        keys: Vec<String>,
        leading: &[String],
        [object, sent]: [&Value; 2],
    ) -> Self {
        // A secret in a path would appear in the report.
        let shown =
            members(object).filter(|(name, _)| !is_secret(name) || keys.contains(&stem(name)));
        let mut all: Vec<(String, &Value)> =
            shown.chain(members(sent)).map(|(name, value)| (stem(name), value)).collect();

        // An envelope's `"code": 200` is a status.
        let code = stem("code");
        if !keys.contains(&code) {
            all.retain(|(name, value)| *name != code || !is_integer(value));
        }

        let mut parts: Vec<Vec<Identifier>> =
            leading.iter().map(|name| leading_identifiers(&stem(name), &all)).collect();
        let usual =
            IDENTIFIERS.iter().flat_map(|word| [word.clone(), format!("{}{word}", path.noun)]);
        // `{name}` may be `ruleName`, but `{id}` is not `ownerId`.
        let names = all.iter().map(|(name, _)| name.clone());
        let qualified = names.filter(|name| !is_id(&path.parameter) && name.ends_with(&path.key));
        parts.push(identifiers_at(keys.into_iter().chain(usual).chain(qualified), &all));
        Self { parts }
    }

    /// All keys for which the resource has values, the likeliest first.
    pub fn keys(&self) -> Vec<Key> {
        let mut keys = vec![Key::new()];
        for identifiers in &self.parts {
            for start in std::mem::take(&mut keys) {
                for identifier in identifiers {
                    keys.push([start.clone(), vec![identifier.place.clone()]].concat());
                }
            }
        }
        keys
    }

    /// The values of the parameters for a key, if the resource has all of them.
    pub fn ids(&self, key: &Key) -> Option<Vec<String>> {
        let parts = self.parts.iter().zip(key);
        parts.map(|(identifiers, place)| Some(find(identifiers, place)?.text.clone())).collect()
    }

    /// The values that the last parameter may have.
    pub fn aliases(&self) -> &[Identifier] {
        self.parts.last().map_or_default(Vec::as_slice)
    }

    /// Returns true if the two have different values in one place, and so are different resources.
    pub fn contradicts(&self, other: &Self) -> bool {
        self.aliases().iter().any(|identifier| {
            find(other.aliases(), &identifier.place)
                .is_some_and(|theirs| !theirs.text.eq_ignore_ascii_case(&identifier.text))
        })
    }

    /// Returns true if the resource that was `read` at `id` has that value, and only in places that
    /// this one has too. `{"id": 7, "number": 7}` may have been found by its id, and so need not be
    /// the new `{"number": 7}`.
    pub fn accounts_for(&self, read: &Self, id: &str) -> bool {
        let mut holders = read
            .aliases()
            .iter()
            .filter(|identifier| identifier.text.eq_ignore_ascii_case(id))
            .peekable();
        holders.peek().is_some()
            && holders.all(|identifier| find(self.aliases(), &identifier.place).is_some())
    }

    /// Returns true if the resource that was `read` at `id` shows signs of being another one. If
    /// both have that id, other differences do not count, since a server may normalize a name.
    pub fn is_refuted_by(&self, read: &Self, id: &str) -> bool {
        let holders: Vec<&Identifier> =
            read.aliases().iter().filter(|identifier| identifier.text == id).collect();
        let shared: Vec<&&Identifier> = holders
            .iter()
            .filter(|theirs| self.aliases().iter().any(|ours| ours.is_same(theirs)))
            .collect();

        if shared.iter().any(|identifier| identifier.place.ends_with("id")) {
            return false;
        }
        // `/issues/7` returned `{"number": 7}`, but the expected issue is `{"id": 7}`.
        let is_found_by_other_key = shared.is_empty() && !holders.is_empty();
        is_found_by_other_key || self.contradicts(read)
    }
}

/// The identifier at a [place](Identifier::place).
pub fn find<'i>(identifiers: &'i [Identifier], place: &str) -> Option<&'i Identifier> {
    identifiers.iter().find(|identifier| identifier.place == place)
}

/// The stems of the properties that hold the last parameter of a path: `petid` and `id` for
/// `/pets/{petId}`.
pub fn key_names(path: &ItemPath) -> Vec<String> {
    let mut names = vec![path.key.clone()];
    names.extend(
        path.key.strip_prefix(&path.noun).filter(|rest| !rest.is_empty()).map(str::to_owned),
    );
    if is_id(&path.parameter) || path.key == path.noun {
        names.extend(["id".to_owned(), format!("{}id", path.noun)]);
    }
    names
}

/// The value of the property that the name of a path's last parameter suggests.
pub fn id_in(object: &Value, path: &ItemPath) -> Option<String> {
    let members: Vec<(String, &Value)> =
        members(object).map(|(name, value)| (stem(name), value)).collect();
    key_names(path)
        .iter()
        .filter_map(|key| members.iter().find(|(name, _)| name == key))
        .find_map(|(_, value)| scalar(value))
        .filter(|id| !id.is_empty())
}

fn is_integer(value: &Value) -> bool {
    scalar(value).is_some_and(|text| text.parse::<i64>().is_ok())
}

fn members(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

/// The values for a parameter such as `owner`: that property, `ownerName`, or `login` within it.
fn leading_identifiers(parameter: &str, all: &[(String, &Value)]) -> Vec<Identifier> {
    let objects =
        all.iter().filter(|(name, _)| name == parameter).flat_map(|(_, object)| members(object));
    let inner = objects.filter(|(name, _)| !is_secret(name));
    let inner = inner.map(|(name, value)| (format!("{parameter}/{}", stem(name)), value));
    let qualified = IDENTIFIERS
        .iter()
        .flat_map(|word| [format!("{parameter}/{word}"), format!("{parameter}{word}")]);
    identifiers_at(
        [parameter.to_owned()].into_iter().chain(qualified),
        &all.iter().cloned().chain(inner).collect::<Vec<_>>(),
    )
}

fn identifiers_at(
    places: impl Iterator<Item = String>,
    all: &[(String, &Value)],
) -> Vec<Identifier> {
    let mut identifiers: Vec<Identifier> = Vec::new();
    for place in places {
        let value = all
            .iter()
            .find(|(name, value)| *name == place && (value.is_string() || value.is_number()));
        let text = value.and_then(|(_, value)| scalar(value)).filter(|text| fits_in_path(text));
        if let Some(text) = text.filter(|_| find(&identifiers, &place).is_none()) {
            identifiers.push(Identifier { place, text });
        }
    }
    identifiers
}
