//! Removes excluded webhooks and callbacks from the expanded document.

use super::json::{get, items};
use counterpart_document::load::place::{Kind, Place};
use counterpart_model::{Literal, Method};

/// The webhooks and callbacks that a selection with an exclusion leaves out.
#[derive(Debug)]
pub(crate) struct Exclusion {
    pub(crate) tags: Vec<String>,
    /// Values of `operationId`, and keys of `webhooks` or `callbacks`.
    pub(crate) names: Vec<String>,
    /// The entries of `webhooks` that aren't selected, for any reason.
    pub(crate) webhooks: Vec<(String, Method)>,
}

impl Exclusion {
    fn matches(&self, name: &str, operation: &Literal) -> bool {
        let id = get(operation, "operationId").and_then(Literal::as_str);
        let mut tags = items(operation, "tags").iter().filter_map(Literal::as_str);
        tags.any(|tag| self.tags.iter().any(|excluded| excluded == tag))
            || self.names.iter().any(|excluded| excluded == name || Some(excluded.as_str()) == id)
    }

    fn lists_webhook(&self, name: &str, key: &str) -> bool {
        let mut webhooks = self.webhooks.iter();
        webhooks.any(|(own, method)| own == name && method.as_str().eq_ignore_ascii_case(key))
    }
}

pub(super) fn remove_excluded(document: &mut Literal, exclusion: &Exclusion) {
    let Literal::Object(sections) = document else { return };
    for (section, value) in sections {
        if let ("webhooks" | "x-webhooks", Literal::Object(all)) = (section.as_str(), &mut *value) {
            all.retain_mut(|(name, item)| {
                remove_operations(item, &|key, operation| {
                    exclusion.lists_webhook(name, key) || exclusion.matches(name, operation)
                })
            });
        }
        remove_callbacks(value, Place::Root.member(section), exclusion);
    }
}

/// Visits the `callbacks` of every operation, and those in `components`.
fn remove_callbacks(value: &mut Literal, place: Place, exclusion: &Exclusion) {
    let Literal::Object(members) = value else { return };
    for (name, member) in members {
        match (place.member(name), member) {
            (Place::One(Kind::Callback), Literal::Object(urls)) => urls.retain_mut(|(_, item)| {
                remove_operations(item, &|_, operation| exclusion.matches(name, operation))
            }),
            (Place::Data | Place::Prose, _) => {}
            (inner, member) => remove_callbacks(member, inner, exclusion),
        }
    }
}

/// Removes operations from a path item. Returns false if that has left it without any.
fn remove_operations(item: &mut Literal, is_excluded: &dyn Fn(&str, &Literal) -> bool) -> bool {
    let Literal::Object(members) = item else { return true };
    let place = |key: &str| Place::One(Kind::PathItem).member(key);
    let count = members.len();
    members.retain_mut(|(key, value)| match place(key) {
        Place::One(Kind::Operation) => !is_excluded(key, value),
        Place::All(Kind::Operation) => remove_operations(value, is_excluded),
        _ => true,
    });

    let has_operations =
        |key| matches!(place(key), Place::One(Kind::Operation) | Place::All(Kind::Operation));
    members.len() == count || members.iter().any(|(key, _)| has_operations(key))
}
