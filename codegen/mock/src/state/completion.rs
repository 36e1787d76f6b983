//! Adds the properties that a request does not set.
//!
//! What the caller could have sent stays empty, or gets its default. What only a server sets comes
//! from the examples of the document, or is generated.

use counterpart_model::{Format, Member, Type};
use counterpart_values::Side;
use counterpart_values::names::{has_word, words};
use serde_json::{Value, json};

use super::{Request, declared};
use crate::digits::{constant, is_valid};
use crate::resources::{Kind, Role, View};

/// The optional properties that a resource gets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Optional {
    /// Those with a default, and those that a server sets.
    Added,
    /// None, since the request may just have removed them.
    Skipped,
}

impl Request<'_, '_> {
    /// Makes a resource valid for all responses that show it, so that they agree with each other.
    pub(super) fn complete(&mut self, kind: &Kind, resource: &mut Value, optional: Optional) {
        if !resource.is_object() {
            return;
        }

        let mut done: Vec<&Type> = Vec::new();
        for view in &kind.views {
            if done.contains(&&view.ty) {
                continue;
            }
            done.push(&view.ty);

            // The example of this operation may be the one that belongs to the request.
            let own =
                kind.views.iter().find(|own| own.operation == self.index && own.ty == view.ty);
            let own = own.filter(|_| self.examples.has_own());
            let example = self.example(own.unwrap_or(view), self.store.next_serial());
            for member in declared::members(&self.composer, &view.ty, resource) {
                let name = &member.name.wire;
                let is_set = resource.get(name).is_some_and(|value| self.is_set(member, value));
                let is_wanted =
                    optional == Optional::Added || self.composer.validator().requires(member);
                if !is_set
                    && is_wanted
                    && self.composer.validator().is_sent(member)
                    && let Some(value) = self.initial(kind, member, example.get(name))
                {
                    resource[name] = value;
                }
            }

            let parts = declared::parts(&self.composer, Side::Response, &view.ty, resource);
            if let Some(valid) =
                self.composer.repaired(&view.ty, parts).ok().as_ref().and_then(constant)
            {
                fill(resource, valid);
            }
        }
    }

    /// Restores the `old` values that a change has removed although responses of this type require
    /// them. No server can remove these, and [`complete`](Self::complete) would invent others.
    pub(super) fn keep_required(&self, ty: &Type, resource: &mut Value, old: &Value) {
        if let (Some(items), Some(old)) = (resource.as_array_mut(), old.as_array())
            && let Some(ty) = self.composer.types().item_at(ty, &[])
        {
            for item in items {
                if let Some(old) = earlier_item(old, item) {
                    self.keep_required(ty, item, old);
                }
            }
        }
        if !resource.is_object() {
            return;
        }

        for member in declared::members(&self.composer, ty, resource) {
            let name = &member.name.wire;
            let Some(old) = old.get(name) else { continue };
            let value = resource.get_mut(name);
            if let Some(value) = value.filter(|value| self.is_set(member, value)) {
                self.keep_required(&member.ty, value, old);
            } else if self.composer.validator().requires(member) {
                resource[name] = old.clone();
            }
        }
    }

    /// Gives the properties that a request lacks the defaults of the request's own schema.
    pub(super) fn add_defaults(&self, ty: &Type, resource: &mut Value) {
        let members = declared::members(&self.composer, ty, resource);
        let Some(properties) = resource.as_object_mut() else { return };
        for member in members.iter().filter(|member| self.composer.validator().is_sent(member)) {
            if let Some(default) = self.composer.default_of(member) {
                properties.entry(&member.name.wire).or_insert(default);
            }
        }
    }

    /// The resource that a response has without state. Each `variation` but 0 gives other values.
    pub(super) fn example(&self, view: &View, variation: u64) -> Value {
        let body = self.examples.body(view.operation, variation).unwrap_or_default();
        let found = view.place.iter().try_fold(&body, |value, name| value.get(name));
        let found =
            if view.role == Role::List { found.and_then(|items| items.get(0)) } else { found };
        found.cloned().unwrap_or_default()
    }

    fn initial(&self, kind: &Kind, member: &Member, example: Option<&Value>) -> Option<Value> {
        let name = &member.name.wire;
        let is_required = self.composer.validator().requires(member);
        let example = example.filter(|example| self.allows(member, example)).cloned();
        let first_allowed =
            |values: &[Value]| values.iter().find(|value| self.allows(member, value)).cloned();

        let default = self.composer.default_of(member);
        if is_timestamp(name) {
            return example.filter(|example| !example.is_null()).or(default);
        }
        if default.is_some() {
            return default;
        }

        if kind.writable.contains(name) {
            let empty = [json!(null), json!(false), json!([]), json!(""), json!(0), json!("0")];
            return is_required.then(|| first_allowed(&empty).or(example))?;
        }

        // Nothing has happened to a new resource yet: no `closedAt`, no comments, and not `done`.
        let is_counter = words(name).last().is_some_and(|word| word == "count");
        let is_on = has_word(name, &["active", "enabled", "valid", "ok", "success"]);
        match self.composer.types().behind(&member.ty) {
            ty if is_time(name, ty) => {
                first_allowed(&[json!(null)]).or(example.filter(|_| is_required))
            }
            Type::Boolean if !is_on => Some(json!(false)),
            Type::Array(_) => first_allowed(&[json!([])]).or(example),
            Type::Integer(_) if is_counter => first_allowed(&[json!(0)]).or(example),
            _ => example,
        }
    }

    fn is_set(&self, member: &Member, value: &Value) -> bool {
        !value.is_null() || self.allows(member, value)
    }

    fn allows(&self, member: &Member, value: &Value) -> bool {
        is_valid(self.composer.validator(), &member.ty, value)
    }
}

/// The item with the same id, or else the only one that has all that was sent. Positions say
/// nothing, since a change may reorder a list.
fn earlier_item<'o>(old: &'o [Value], item: &Value) -> Option<&'o Value> {
    let sent = item.as_object()?;
    let id = sent.iter().find(|(name, id)| {
        !id.is_null() && ["id", "uuid", "guid", "uid"].contains(&words(name).concat().as_str())
    });
    if let Some((name, id)) = id {
        return old.iter().find(|old| old.get(name) == Some(id));
    }

    let has_all = |old: &&Value| sent.iter().all(|(name, value)| old.get(name) == Some(value));
    let mut matching = old.iter().filter(has_all);
    matching.next().filter(|_| matching.next().is_none())
}

/// Whether a property has the time at which a resource was written, such as `createdAt`.
pub(super) fn is_timestamp(name: &str) -> bool {
    let words = words(name);
    let is_verb = |word: &String| {
        ["created", "create", "creation", "updated", "update", "modified"].contains(&word.as_str())
    };
    let is_filler =
        |word: &String| ["at", "on", "time", "timestamp", "date", "last"].contains(&word.as_str());
    words.iter().any(is_verb) && words.iter().all(|word| is_verb(word) || is_filler(word))
}

fn is_time(name: &str, ty: &Type) -> bool {
    words(name).last().is_some_and(|word| word == "at")
        || matches!(ty, Type::Text(text) if text.format == Some(Format::DateTime))
}

/// Adds the parts of `valid` that a value lacks, at any depth.
fn fill(value: &mut Value, valid: Value) {
    match (value, valid) {
        (Value::Object(own), Value::Object(valid)) => {
            for (name, valid) in valid {
                fill(own.entry(name).or_insert(Value::Null), valid);
            }
        }
        (Value::Array(own), Value::Array(valid)) => {
            own.iter_mut().zip(valid).for_each(|(own, valid)| fill(own, valid));
        }
        (own @ Value::Null, valid) => *own = valid,
        _ => {}
    }
}
