//! Objects, which become structs.

use counterpart_model::{Additional, Assertion, Definition, Member, Object, OneWay, Presence};

use super::asserted::asserted;
use super::building::{self, Settable};
use super::decoding::{decode_member, decode_omissible_member, decode_rest, length_range};
use super::default::{pinned_value, typed_value};
use super::limits::{default_value, with_limits};
use super::named_arguments::{Kind, fields_struct};
use super::{assertion, definition_docs, named_docs};
use crate::context::scope::Scope;
use crate::custom_types::{Declared, shows_secret};
use crate::print::declaration::{Declaration, Entry};
use crate::print::docs::Paragraphs;
use crate::print::literal::{joined, string};

/// Returns the name of the struct that `new` takes, if the object `name` needs one.
fn arguments_struct(name: &str, object: &Object, scope: &Scope<'_>) -> Option<String> {
    let required = object.members.iter().filter(|member| member.presence == Presence::Required);
    fields_struct(name, required.map(|member| Kind::of(&member.ty, scope)), scope)
}

/// Declares a struct whose fields are the properties of an object.
pub(crate) fn declare_object(
    definition: &Definition,
    object: &Object,
    scope: &mut Scope<'_>,
) -> Declaration {
    let rules = assertion::rules(&assertions(definition, object), scope);
    let mut head = format!("pub struct {}, {}", definition.name.rust, end(object));
    let pins = object.pins.iter().filter(|pin| pin.required);
    let pins =
        joined(pins.map(|pin| format!("{} = {}", string(&pin.wire), pinned_value(&pin.value))));
    if !pins.is_empty() {
        head = format!("{head}, pins({pins})");
    }
    let skipped = joined(definition.choices.skipped.iter().map(|name| string(name)));
    if !skipped.is_empty() {
        head = format!("{head}, skips({skipped})");
    }
    if object.min_members.is_some() || object.max_members.is_some() {
        let [min, max] = length_range(object.min_members, object.max_members);
        head = format!("{head}, members({min}, {max})");
    }
    let decode =
        if definition.choices.may_omit_lists { decode_omissible_member } else { decode_member };
    let mut entries: Vec<Entry> =
        object.members.iter().map(|member| property_with(member, decode, scope)).collect();
    for (entry, member) in entries.iter_mut().zip(&object.members) {
        // A caller cannot leave out a required property of a request.
        let is_avoidable = !(entry.required && definition.direction.request);
        entry.deprecated =
            member.deprecated && is_avoidable && crate::context::deprecation::marks_fields(scope);
        if let Some(value) = default_value(&member.presence)
            && building::has_accessor(&member.name.rust)
        {
            entry.right = format!("{} => {}", entry.right, string(&value));
        }
    }
    entries.extend(additional_properties(definition, object, scope));
    entries.extend(definition.choices.undeclared_field.as_deref().map(undeclared_properties));

    let fields = arguments_struct(&definition.name.rust, object, scope);
    let signature = fields.is_none().then(|| building::signature(&definition.name.rust, &entries));
    let constructor = building::constructor(&entries, fields, |_| ());
    Declaration {
        keyword: "object",
        struct_name: Some(definition.name.rust.clone()),
        docs: definition_docs(definition, scope),
        attributes: scope.non_exhaustive().into_iter().collect(),
        head,
        rules,
        clauses: vec![constructor],
        setters: setters(definition, object, &entries, scope),
        signature,
        entries: Some(entries),
        ..Declaration::default()
    }
}

/// A client builds no responses, so it need not wait for the compiler to check their setters.
fn setters(
    definition: &Definition,
    object: &Object,
    entries: &[Entry],
    scope: &mut Scope<'_>,
) -> Vec<Entry> {
    let is_built = definition.direction.request || scope.sides.server();
    if !is_built {
        return Vec::new();
    }

    let optional = object.members.iter().zip(entries).filter(|(_, entry)| !entry.required);
    let fields = optional.map(|(member, entry)| Settable {
        is_deprecated: entry.deprecated,
        ..Settable::property(member, scope)
    });
    building::setters(fields.collect(), entries)
}

/// The macro's word for the treatment of unknown properties. With `patternProperties` the rules
/// check them.
fn end(object: &Object) -> &'static str {
    match object.additional {
        Additional::Closed if object.patterns.is_empty() => "closed",
        _ => "open",
    }
}

/// The assertions of the definition, and those about properties that have no field.
fn assertions(definition: &Definition, object: &Object) -> Vec<Assertion> {
    let mut all = definition.assertions.clone();
    let optional = object.pins.iter().filter(|pin| !pin.required);
    let mut named: Vec<(String, Vec<Assertion>)> =
        optional.map(|pin| (pin.wire.clone(), vec![Assertion::Const(pin.value.clone())])).collect();
    let patterns: Vec<_> = object
        .patterns
        .iter()
        .map(|members| (members.pattern.clone(), asserted(&members.values)))
        .collect();
    let mut additional = Vec::new();
    if object.additional == Additional::Closed && !patterns.is_empty() {
        named.extend(object.members.iter().map(|member| (member.name.wire.clone(), Vec::new())));
        named.extend(
            object.pins.iter().filter(|pin| pin.required).map(|pin| (pin.wire.clone(), Vec::new())),
        );
        additional.push(Assertion::Never);
    }
    if !named.is_empty() || !patterns.is_empty() {
        all.push(Assertion::Members { named, patterns, additional });
    }
    all
}

/// Declares a field: `pub limit: Option<i32> = optional "limit" i32_if(1, 200) default i32 = 50`.
pub(crate) fn property(member: &Member, scope: &mut Scope<'_>) -> Entry {
    property_with(member, decode_member, scope)
}

fn property_with(
    member: &Member,
    decode: fn(&Member, &mut Scope<'_>) -> String,
    scope: &mut Scope<'_>,
) -> Entry {
    let ty = Declared::of_field(&member.ty, &member.presence, scope);
    let decoding = decode(member, scope);
    let mut right = format!("{} {} {decoding}", presence(member, scope), string(&member.name.wire));
    if let Presence::Defaulted(value) = &member.presence
        && building::has_accessor(&member.name.rust)
    {
        let (ty, value) = typed_value(value, &member.ty, scope);
        right = format!("{right} default {ty} = {value}");
    }
    let docs = named_docs(&member.docs, &member.name);
    let docs = with_limits(docs, &member.ty, &member.presence, scope);
    let docs = if member.deprecated { docs.and("Deprecated.") } else { docs };
    let required = member.presence == Presence::Required;
    Entry { required, ..Entry::new(docs, format!("pub {}: {ty}", member.name.rust), right) }
}

fn presence(member: &Member, scope: &Scope<'_>) -> &'static str {
    let is_write_only = matches!(member.one_way, Some(OneWay::WriteOnly { .. }));
    let secret = member.secret || is_write_only || shows_secret(&scope.contract.types, &member.ty);
    match (&member.presence, secret) {
        (Presence::Required, false) => "required",
        (Presence::Required, true) => "secret",
        (_, false) => "optional",
        (_, true) => "optional_secret",
    }
}

/// Declares the map that keeps properties without a field of their own.
fn additional_properties(
    definition: &Definition,
    object: &Object,
    scope: &mut Scope<'_>,
) -> Option<Entry> {
    let Additional::Kept { field, values } = &object.additional else { return None };
    let decoding = if definition.choices.has_implied_map {
        "implied_rest".to_owned()
    } else {
        decode_rest(values, scope)
    };
    let left = format!("pub {field}: {}", Declared::hiding(values, scope).within_map(scope));
    let entry = Entry::new(Paragraphs::sentence("Any additional properties."), left, decoding);
    Some(Entry { rest: true, ..entry })
}

/// Declares the field in which a client keeps what it only sends back.
fn undeclared_properties(field: &str) -> Entry {
    let docs = Paragraphs::sentence("Properties that the contract doesn't declare.");
    let left = format!("pub {field}: counterpart::UndeclaredProperties");
    Entry { rest: true, ..Entry::new(docs, left, "undeclared".to_owned()) }
}
