//! Builds valid values that a server is likely to accept: plausible ones, with the ids of existing
//! resources.
//!
//! Requests have no `readOnly` properties or parts.

use std::rc::Rc;

use counterpart_model::{
    Array, Format, Literal, Map, Member, Method, OneWay, Operation, Origin, Place, Text, Type,
    UnionVariant,
};
use counterpart_values::build::{Place as Part, Policy, walk};
use counterpart_values::json::{constant, literal};
use counterpart_values::names::{has_word, is_id, is_name, stem};
use counterpart_values::numerals::digits;
use counterpart_values::resources::{
    Address, ItemPath, fits_in_path, is_reading, item_paths, template,
};
use counterpart_values::union::actual_type;
use serde_json::{Value, json};

use crate::draft::{Draft, Input, Layout, Spot};
use crate::hints::Hints;
use crate::names::{is_destructive_name, is_destructive_option, is_opaque};
use crate::resources::{Resources, State};
use crate::wire::typed;
use crate::{Sampler, Validator};

/// Optional properties are only built down to this depth.
const MAX_OPTIONAL_DEPTH: usize = 3;
const MAX_DEPTH: usize = 12;
/// Maximum number of values that one builder makes.
const MAX_STEPS: usize = 200_000;

/// The optional parameters and properties that a value has.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum Fill {
    /// Not even the one property that [`Self::Least`] gives to a body without required ones.
    Nothing,
    #[default]
    Least,
    Most,
}

/// The choices for a value.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Recipe {
    pub(crate) fill: Fill,
    pub(crate) uses_examples: bool,
    /// Selects among variants, enumerations and resources.
    pub(crate) choice: usize,
}

pub(crate) struct Builder<'b, 'c> {
    pub(crate) sampler: &'b mut Sampler<'c>,
    pub(crate) resources: &'b Resources,
    pub(crate) hints: &'b Hints,
    /// The user's values.
    pub(crate) named: &'b [(String, String)],
    pub(crate) operation: &'c Operation,
    pub(crate) recipe: Recipe,
    /// The number of values so far whose acceptance depends on the server's data, such as ids.
    pub(crate) opaque: usize,
    pub(crate) steps: usize,
}

impl<'c> Builder<'_, 'c> {
    pub(crate) fn is_valid(&self, ty: &Type, value: &Value) -> bool {
        self.sampler.validator().check(ty, value).is_ok()
    }

    /// The values of a request. `is_supplied` selects the inputs that the client adds by itself.
    pub(crate) fn draft(
        &mut self,
        layout: &Rc<Layout<'c>>,
        is_supplied: &dyn Fn(&Input<'_>) -> bool,
    ) -> Option<Draft<'c>> {
        let mut values = Vec::new();
        let first_part = layout.inputs.iter().position(|input| !input.is_parameter());
        for (at, input) in layout.inputs.iter().enumerate() {
            let is_wanted = input.is_required
                || (Some(at) == first_part && layout.needs_any_part())
                || input.name.is_empty()
                || self.named(input.name, &input.ty).is_some()
                || (self.recipe.fill == Fill::Most
                    && !self.is_unknown(input.name, &input.ty)
                    && !is_destructive_option(input));
            if !is_wanted || is_supplied(input) {
                values.push(None);
                continue;
            }
            let value = self.input(input);
            if value.is_none() && input.is_required {
                return None;
            }
            values.push(value);
        }

        let in_path = layout.inputs.iter().filter(|input| input.is_in(Place::Path));
        let named_ids = in_path.filter_map(|input| self.named(input.name, &input.ty)).collect();
        Some(Draft { layout: Rc::clone(layout), values, named_ids })
    }

    pub(crate) fn input(&mut self, input: &Input<'_>) -> Option<Value> {
        let named = self.named(input.name, &input.ty);
        named
            .or_else(|| self.example(input.name, &input.ty, input.origin?))
            .or_else(|| self.build(input.name, &input.ty, 0))
    }

    fn example(&mut self, name: &str, ty: &Type, origin: &Origin) -> Option<Value> {
        let is_wanted = self.recipe.uses_examples && self.reference(name, ty).is_none();
        let example = self
            .hints
            .examples(origin)
            .iter()
            .find(|example| is_wanted && self.is_valid(ty, example))?;
        self.opaque += usize::from(is_opaque(name) || example.is_object() || example.is_array());
        Some(example.clone())
    }

    /// A valid value for a parameter or property of this name.
    pub(crate) fn build(&mut self, name: &str, ty: &Type, depth: usize) -> Option<Value> {
        constant(&self.value(ty, self.part(name, depth))?)
    }

    /// The position from which a walk starts.
    pub(crate) fn part<'n>(&self, name: &'n str, depth: usize) -> Part<'n> {
        Part { name, depth, variation: self.recipe.choice, ..Part::default() }
    }

    /// A new value without regard to the server's data.
    pub(crate) fn invented(&mut self, name: &str, ty: &Type) -> Option<Value> {
        let number = self.sampler.random().below(100_000_000);
        let is_late = has_word(
            name,
            &["end", "ends", "until", "to", "before", "due", "expires", "out", "max"],
        );
        let day = if is_late { "2036-02-03" } else { "2036-01-31" };
        let is_plain = |text: &Text| text.format.is_none() && text.patterns.is_empty();
        let plausible = match ty {
            Type::Text(Text { format: Some(Format::Date), .. }) => json!(day),
            Type::Text(Text { format: Some(Format::DateTime), .. }) => {
                json!(format!("{day}T12:30:00Z"))
            }
            Type::Text(text) if !is_plain(text) => return self.patterned(ty),
            Type::Text(text) if self.hints.is_numeral(self.operation, name) => {
                let is_key = is_id(name) || is_name(name);
                let number = if is_key { 2_000_000_000 + number } else { 1_000 + number % 9_000 };
                json!(digits(number, text))
            }
            Type::Text(_) if has_word(name, &["email"]) => {
                json!(format!("user{number:08}@example.com"))
            }
            Type::Text(_) if has_word(name, &["url", "uri"]) => {
                json!(format!("https://example.com/{number:08}"))
            }
            Type::Text(_) if has_word(name, &["password"]) => json!(format!("Pass-{number:08}")),
            Type::Text(_) => json!(format!("text{number:08}")),
            // A small number is likely to be the id of an existing resource.
            Type::Integer(_) if is_id(name) => json!(2_000_000_000 + number),
            // A small amount is within the stock, the balance and the number of pages.
            Type::Integer(_) if self.recipe.choice == 0 => json!(if is_late { 2 } else { 1 }),
            _ => return self.sampler.value(ty),
        };
        Some(plausible).filter(|value| self.is_valid(ty, value)).or_else(|| self.sampler.value(ty))
    }

    /// A string for a pattern or a format. Long ones of visible characters are least likely to be
    /// refused or taken.
    fn patterned(&mut self, ty: &Type) -> Option<Value> {
        let rank = |value: &Value| {
            value
                .as_str()
                .map(|text| (text.chars().all(|c| c.is_ascii_graphic()), text.len().min(12)))
        };
        (0..4).filter_map(|_| self.sampler.value(ty)).max_by_key(rank)
    }

    /// Whether only the server knows a good value, and has not shown one.
    fn is_unknown(&self, name: &str, ty: &Type) -> bool {
        is_opaque(name) && self.reference(name, ty).is_none()
    }

    /// The user's value for a name.
    pub(crate) fn named(&self, name: &str, ty: &Type) -> Option<Value> {
        let (_, text) = self.named.iter().find(|(known, _)| known == name)?;
        typed(self.sampler.validator(), ty, text)
    }

    /// Sets each property that the user has a value for, in an object and the objects within it.
    /// Read-only properties and options like `clear` stay unset.
    pub(crate) fn insert_named(&self, ty: &Type, value: &mut Value) {
        let validator = self.sampler.validator();
        let ty = actual_type(validator, ty, value);
        let Value::Object(properties) = value else { return };

        for member @ Member { name, ty, .. } in validator.types().members_of(ty) {
            if is_destructive_name(&name.wire) || !self.is_sent(member) {
                continue;
            }
            if let Some(named) = self.named(&name.wire, ty) {
                properties.insert(name.wire.clone(), named);
            } else if let Some(inner) = properties.get_mut(&name.wire) {
                self.insert_named(ty, inner);
            }
        }
    }

    /// The user's value, or one from an earlier response, for a parameter or property that refers
    /// to the server's data.
    pub(crate) fn reference(&self, name: &str, ty: &Type) -> Option<Value> {
        let resources = self.resources;
        let operation = self.operation;
        let collection = resources.kinds.collected_by(operation);
        let is_key = collection
            .is_some_and(|path| resources.kinds.key_names(path).contains(&stem(name)))
            || stem(name) == "id";
        let is_in_path = operation
            .parameters
            .iter()
            .any(|one| one.place == Place::Path && one.name.wire == name);
        let valid = |text: &str| {
            typed(self.sampler.validator(), ty, text).filter(|_| !is_in_path || fits_in_path(text))
        };
        if name.is_empty() || (is_key && !is_in_path && resources.kinds.is_creator(operation)) {
            return None;
        }
        let given =
            self.named(name, ty).or_else(|| resources.linked(operation, name).and_then(valid));
        // Every other attempt has a new path, at which a `PUT` can create something.
        // It also has new names, since the `username` of a new organization need not refer to a
        // user.
        let may_be_new = is_in_path || (resources.kinds.is_creator(operation) && is_name(name));
        if given.is_some() || (may_be_new && self.recipe.choice % 2 == 1) {
            return given;
        }
        let own = collection.cloned().or_else(|| item_paths(operation).pop());
        let mut paths: Vec<&ItemPath> = resources.kinds.referred_by(name).collect();
        // Every other attempt has an id nevertheless, since a list may show the name in its place.
        if matches!(ty, Type::Text(_)) && !is_in_path && self.recipe.choice.is_multiple_of(2) {
            paths.retain(|path| !resources.holds_no_ids(operation, name, path));
        }
        if is_key || stem(name) == "parentid" {
            paths.extend(&own);
        }
        // The ids of existing resources are only read or referred to.
        let is_update = matches!(operation.method, Method::Put | Method::Patch);
        let may_be_foreign = is_reading(operation)
            || resources.kinds.is_creator(operation)
            || (is_update && !is_key);
        let states: &[State] =
            if may_be_foreign { &[State::Own, State::Found] } else { &[State::Own] };
        let first = |path: &ItemPath, skip: usize| {
            let known: Vec<&Address> =
                states.iter().flat_map(|state| resources.at(path, *state)).take(skip + 1).collect();
            let is_own_path = is_in_path && template(operation).starts_with(&path.template);
            let address = known.last()?;
            valid(if is_own_path {
                address.ids.last()?
            } else {
                resources.id_for(name, address)?
            })
        };
        let by_path = paths.iter().find_map(|path| first(path, self.recipe.choice));
        let is_seen = !is_key && (is_in_path || (is_opaque(name) && may_be_foreign));
        let known = by_path.or_else(|| resources.seen(name).filter(|_| is_seen).and_then(valid));
        // An id such as `assigneeId` may belong to any kind of resource, so later attempts try one
        // after the other.
        let may_be_any = !is_key && paths.is_empty() && self.recipe.choice > 0 && is_id(name);
        known.or_else(|| {
            let any: Vec<Value> = resources
                .kinds
                .paths
                .iter()
                .take_while(|_| may_be_any)
                .filter_map(|path| first(path, 0))
                .collect();
            any.get(self.recipe.choice.checked_rem(any.len())?).cloned()
        })
    }
}

impl<'c> Policy<'c> for Builder<'_, 'c> {
    type Source = ();

    const MAX_DEPTH: usize = MAX_DEPTH;
    const VARIES_ITEMS: bool = true;

    fn validator(&self) -> &Validator<'c> {
        self.sampler.validator()
    }

    /// The items of an array differ in their choice, and thereby in the resources that they refer
    /// to.
    fn value(&mut self, ty: &Type, part: Part<'_>) -> Option<Literal> {
        self.steps += 1;
        if self.steps > MAX_STEPS {
            return None;
        }
        let outer = std::mem::replace(&mut self.recipe.choice, part.variation);
        let value = walk::value(self, ty, part);
        self.recipe.choice = outer;
        value
    }

    fn scalar(&mut self, ty: &Type, Part { name, .. }: Part<'_>) -> Option<Literal> {
        let value = match ty {
            Type::Text(_) | Type::Integer(_) | Type::Cursor(_) => {
                let reference = self.reference(name, ty);
                self.opaque += usize::from(reference.is_some() || is_opaque(name));
                reference.or_else(|| self.invented(name, ty))
            }
            Type::Boolean => self.named(name, ty).or(Some((self.recipe.choice % 2 == 1).into())),
            Type::Json => Some(json!("text")),
            _ => self.sampler.value(ty),
        };
        value.map(literal)
    }

    fn wants(&mut self, member: &Member, count: usize, part: Part<'_>) -> bool {
        // An account usually needs a password, which is only optional for other ways to sign in.
        let is_first_password =
            part.name == "password" && self.resources.kinds.is_creator(self.operation);
        if is_first_password
            || self
                .named(part.name, &member.ty)
                .is_some_and(|value| value.is_boolean() || is_structured(&value))
        {
            return true;
        }
        let wants_all = self.recipe.fill == Fill::Most && part.depth <= MAX_OPTIONAL_DEPTH;
        // Many servers refuse an update without any property.
        (wants_all || (count == 0 && part.depth == 1 && self.recipe.fill != Fill::Nothing))
            && !self.is_unknown(part.name, &member.ty)
    }

    fn item_count(&mut self, _: &Array, _: Part<'_>) -> usize {
        1
    }

    fn entry_count(&mut self, _: &Map, part: Part<'_>) -> usize {
        usize::from(part.depth <= MAX_OPTIONAL_DEPTH)
    }

    fn fallback(&mut self, ty: &Type) -> Option<Literal> {
        self.sampler.value(ty).map(literal)
    }

    fn is_sent(&self, member: &Member) -> bool {
        !member.read_only
            && member.one_way != Some(OneWay::ReadOnly)
            && !self.hints.is_read_only(&member.origin)
    }

    fn property(&mut self, member: &Member, part: Part<'_>) -> Option<Literal> {
        self.named(part.name, &member.ty)
            .filter(is_structured)
            .or_else(|| self.example(part.name, &member.ty, &member.origin))
            .map(literal)
            .or_else(|| self.value(&member.ty, part))
    }

    /// Other recipes choose the other variants.
    fn order(&self, variants: &mut Vec<&UnionVariant>, _: Option<&str>, _: Part<'_>) {
        variants.truncate(1);
    }
}

/// A string or a number within a value.
pub(crate) struct Leaf<'t> {
    /// The name of the closest parameter or property.
    pub(crate) name: &'t str,
    pub(crate) ty: &'t Type,
}

/// Adds the strings and numbers within a value that have no enumeration. The value need not be
/// valid.
pub(crate) fn collect_leaves<'t>(
    validator: &Validator<'t>,
    (spot, at): (Spot, Leaf<'t>),
    value: &Value,
    leaves: &mut Vec<(Spot, Leaf<'t>)>,
) {
    let ty = actual_type(validator, at.ty, value);
    match ty {
        Type::Text(_) | Type::Integer(_) | Type::Number(_) => {
            leaves.push((spot, Leaf { ty, ..at }));
        }
        Type::Array(array) => {
            for (index, item) in value.as_array().into_iter().flatten().enumerate() {
                let leaf = (spot.below(&index.to_string()), Leaf { ty: &array.items, ..at });
                collect_leaves(validator, leaf, item, leaves);
            }
        }
        _ => {
            for Member { name, ty, .. } in validator.types().members_of(ty) {
                let Some(value) = value.get(&name.wire) else { continue };
                let leaf = (spot.below(&name.wire), Leaf { name: &name.wire, ty });
                collect_leaves(validator, leaf, value, leaves);
            }
        }
    }
}

fn is_structured(value: &Value) -> bool {
    value.is_object() || value.is_array()
}
