//! Requests as JSON values, before they are written as a path, header fields and a body.

use std::rc::Rc;

use counterpart_core::formats::json_pointer;
use counterpart_model::{
    Array, Content, Media, Operation, Origin, Parameter, ParameterStyle, Part, Place, Presence,
    Text, Type,
};
use counterpart_values::json::scalar;
pub(crate) use counterpart_values::json::step;
use counterpart_values::resources::{Address, fits_in_path, item_paths, template};
pub(crate) use counterpart_values::vary::Encoding;
use serde_json::Value;

use crate::Validator;
use crate::wire::{is_valid_text, typed};

/// The inputs of an operation for one media type of its request body. Parameters come first.
#[derive(Debug)]
pub(crate) struct Layout<'c> {
    pub(crate) operation: &'c Operation,
    pub(crate) media: Option<&'c Media>,
    pub(crate) inputs: Vec<Input<'c>>,
    /// The inputs of the path parameters, from left to right.
    pub(crate) path: Vec<usize>,
}

/// A parameter, a request body, or a part of a multipart body.
#[derive(Debug)]
pub(crate) struct Input<'c> {
    /// Empty for a body.
    pub(crate) name: &'c str,
    pub(crate) ty: Type,
    pub(crate) is_required: bool,
    pub(crate) origin: Option<&'c Origin>,
    pub(crate) carrier: Carrier<'c>,
}

#[derive(Debug, Clone, Copy)]
pub(crate) enum Carrier<'c> {
    Parameter(&'c Parameter),
    Part(&'c Part),
    Body(&'c Media),
}

impl<'c> Layout<'c> {
    /// A layout for each media type that can be written, JSON first. Empty if there is none for a
    /// required body.
    pub(crate) fn all(operation: &'c Operation) -> Vec<Rc<Self>> {
        let mut media: Vec<&Media> = operation.request_media().iter().collect();
        media.sort_by_key(|media| !matches!(media.content, Content::Json(_)));
        let mut layouts: Vec<Self> =
            media.into_iter().filter_map(|media| Self::with_body(operation, media)).collect();
        if layouts.is_empty() && !operation.body.as_ref().is_some_and(|body| body.required) {
            layouts.push(Self::without_body(operation));
        }
        layouts.into_iter().map(Rc::new).collect()
    }

    /// Returns true if a multipart body is required, although none of its parts is.
    pub(crate) fn needs_any_part(&self) -> bool {
        let is_required = self.operation.body.as_ref().is_some_and(|body| body.required);
        let is_multipart =
            self.media.is_some_and(|media| matches!(media.content, Content::Multipart(_)));
        is_required
            && is_multipart
            && self.inputs.iter().all(|input| input.is_parameter() || !input.is_required)
    }

    fn without_body(operation: &'c Operation) -> Self {
        let input = |parameter: &'c Parameter| Input {
            name: &parameter.name.wire,
            ty: parameter.ty.clone(),
            is_required: parameter.presence == Presence::Required,
            origin: Some(&parameter.origin),
            carrier: Carrier::Parameter(parameter),
        };
        let inputs: Vec<Input<'c>> = operation.parameters.iter().map(input).collect();
        let position = |name: &str| {
            inputs.iter().position(|input| input.is_in(Place::Path) && input.name == name)
        };
        let path =
            item_paths(operation).iter().filter_map(|item| position(&item.parameter)).collect();
        Self { operation, media: None, inputs, path }
    }

    fn with_body(operation: &'c Operation, media: &'c Media) -> Option<Self> {
        let body = operation.body.as_ref()?;
        let mut layout = Self::without_body(operation);
        layout.media = Some(media);
        let Content::Multipart(parts) = &media.content else {
            let ty = content_type(&media.content)?;
            let origin = Some(&body.origin);
            layout.inputs.push(Input {
                name: "",
                ty,
                is_required: body.required,
                origin,
                carrier: Carrier::Body(media),
            });
            return Some(layout);
        };
        for part in parts {
            let is_required = part.presence == Presence::Required;
            let ty = match content_type(&part.content) {
                Some(ty) if part.repeated => array_of(ty, part.min_items, part.max_items),
                Some(ty) => ty,
                None if is_required => return None,
                None => continue,
            };
            let carrier = Carrier::Part(part);
            layout.inputs.push(Input {
                name: &part.name.wire,
                ty,
                is_required,
                origin: None,
                carrier,
            });
        }
        Some(layout)
    }
}

fn content_type(content: &Content) -> Option<Type> {
    match content {
        Content::Json(ty) | Content::Form { ty, .. } | Content::Text(ty) => Some(ty.clone()),
        Content::JsonLines(ty) => Some(array_of(ty.clone(), None, None)),
        Content::Bytes | Content::Empty => Some(Type::Text(Text::default())),
        Content::Xml { .. } | Content::Multipart(_) | Content::EventStream(_) => None,
    }
}

fn array_of(items: Type, min_items: Option<u64>, max_items: Option<u64>) -> Type {
    Type::Array(Box::new(Array {
        items,
        min_items,
        max_items,
        unique: false,
        unique_by: Vec::new(),
    }))
}

impl Input<'_> {
    pub(crate) fn is_in(&self, place: Place) -> bool {
        matches!(self.carrier, Carrier::Parameter(parameter) if parameter.place == place)
    }

    pub(crate) fn is_parameter(&self) -> bool {
        matches!(self.carrier, Carrier::Parameter(_))
    }

    pub(crate) fn encoding(&self) -> Encoding {
        let content = match self.carrier {
            Carrier::Parameter(Parameter { style: ParameterStyle::Content(media), .. }) => {
                &media.content
            }
            Carrier::Parameter(_) => return Encoding::Text,
            Carrier::Part(part) => &part.content,
            Carrier::Body(media) => &media.content,
        };
        match content {
            Content::Json(_) | Content::JsonLines(_) => Encoding::Json,
            Content::Bytes | Content::Empty => Encoding::Bytes,
            _ => Encoding::Text,
        }
    }

    /// The subject of a sentence about a part of the value: ``the parameter `limit` ``,
    /// `` `/name` `` or `the body`.
    pub(crate) fn subject(&self, pointer: &str) -> String {
        let name = self.name;
        match (self.carrier, pointer) {
            (Carrier::Body(_), "") => "the body".to_owned(),
            (Carrier::Body(_), _) => format!("`{pointer}`"),
            (Carrier::Parameter(_), _) => format!("parameter `{name}{pointer}`"),
            (Carrier::Part(_), _) => format!("multipart field `{name}{pointer}`"),
        }
    }
}

/// A part of the value of an input.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Spot {
    pub(crate) input: usize,
    pub(crate) pointer: String,
}

impl Spot {
    /// The whole value of an input.
    pub(crate) fn root(input: usize) -> Self {
        Self { input, pointer: String::new() }
    }

    /// The property with a name, or the item with an index.
    pub(crate) fn below(&self, name: &str) -> Self {
        Self { input: self.input, pointer: self.pointer.clone() + &step(name) }
    }

    /// `None` for the whole value of an input.
    pub(crate) fn parent(&self) -> Option<Self> {
        let (pointer, _) = self.pointer.rsplit_once('/')?;
        Some(Self { input: self.input, pointer: pointer.to_owned() })
    }

    pub(crate) fn contains(&self, other: &Self) -> bool {
        let rest = other.pointer.strip_prefix(&self.pointer);
        self.input == other.input
            && rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    }
}

/// The values of a request.
#[derive(Debug, Clone)]
pub(crate) struct Draft<'c> {
    pub(crate) layout: Rc<Layout<'c>>,
    /// One for each input. `None` for those that are omitted.
    pub(crate) values: Vec<Option<Value>>,
    /// The user's values for the path parameters. Only these may contain a slash.
    pub(crate) named_ids: Vec<Value>,
}

impl<'c> Draft<'c> {
    pub(crate) fn value(&self, input: usize) -> Option<&Value> {
        self.values.get(input)?.as_ref()
    }

    pub(crate) fn at(&self, spot: &Spot) -> Option<&Value> {
        self.value(spot.input)?.pointer(&spot.pointer)
    }

    pub(crate) fn at_mut(&mut self, spot: &Spot) -> Option<&mut Value> {
        self.values.get_mut(spot.input)?.as_mut()?.pointer_mut(&spot.pointer)
    }

    /// Replaces a value, or adds an input or a property. Returns false if there is no object for
    /// the property.
    pub(crate) fn insert(&mut self, spot: &Spot, value: Value) -> bool {
        if let Some(old) = self.at_mut(spot) {
            *old = value;
            return true;
        }
        let Some((_, name)) = spot.pointer.rsplit_once('/') else {
            self.set(spot.input, Some(value));
            return true;
        };
        let parent = spot.parent().and_then(|parent| self.at_mut(&parent));
        let name = json_pointer::unescape(name);
        parent.and_then(Value::as_object_mut).map(|members| members.insert(name, value)).is_some()
    }

    /// The request without an input or a property.
    pub(crate) fn without(&self, spot: &Spot) -> Option<Self> {
        let Some((_, name)) = spot.pointer.rsplit_once('/') else {
            return Some(self.with(spot.input, None));
        };
        let mut draft = self.clone();
        let members = draft.at_mut(&spot.parent()?)?.as_object_mut()?;
        members.remove(&json_pointer::unescape(name))?;
        Some(draft)
    }

    /// The request without an item of an array.
    pub(crate) fn without_item(&self, spot: &Spot) -> Option<Self> {
        let index: usize = spot.pointer.rsplit('/').next()?.parse().ok()?;
        let mut draft = self.clone();
        let items = draft.at_mut(&spot.parent()?)?.as_array_mut()?;
        if index >= items.len() {
            return None;
        }
        items.remove(index);
        Some(draft)
    }

    pub(crate) fn set(&mut self, input: usize, value: Option<Value>) {
        if let Some(slot) = self.values.get_mut(input) {
            *slot = value;
        }
    }

    /// Omits the inputs that match a predicate.
    pub(crate) fn omit(&mut self, is_omitted: fn(&Input<'_>) -> bool) {
        for (input, value) in self.layout.inputs.iter().zip(&mut self.values) {
            if is_omitted(input) {
                *value = None;
            }
        }
    }

    #[must_use]
    pub(crate) fn with(&self, input: usize, value: Option<Value>) -> Self {
        let mut draft = self.clone();
        draft.set(input, value);
        draft
    }

    /// The inputs that have a value.
    pub(crate) fn present(&self) -> impl Iterator<Item = (&Input<'c>, &Value)> {
        self.layout
            .inputs
            .iter()
            .zip(&self.values)
            .filter_map(|(input, value)| Some((input, value.as_ref()?)))
    }

    /// `None` if the body is omitted or has parts.
    pub(crate) fn body(&self) -> Option<&Value> {
        self.present()
            .find_map(|(input, value)| matches!(input.carrier, Carrier::Body(_)).then_some(value))
    }

    /// The values of the path parameters, from left to right.
    pub(crate) fn ids(&self) -> Vec<String> {
        let text = |value: &Value| scalar(value).unwrap_or_else(|| value.to_string());
        self.layout.path.iter().map(|input| self.value(*input).map_or_default(text)).collect()
    }

    /// The resource at or below which the request is.
    pub(crate) fn last_address(&self) -> Option<Address> {
        Some(Address::new(item_paths(self.layout.operation).last()?, &self.ids()))
    }

    /// The resource whose path is that of the request: `/pets/7`, but none for `/pets/7/visits`.
    pub(crate) fn target(&self) -> Option<Address> {
        self.last_address().filter(|address| address.template == template(self.layout.operation))
    }

    /// Returns true if the first path parameters allow these ids. An id from a response can break
    /// the schema of a parameter, and operations with the same path can have different schemas.
    pub(crate) fn allows_ids(&self, validator: &Validator<'_>, ids: &[String]) -> bool {
        let inputs = self.layout.path.iter().filter_map(|at| self.layout.inputs.get(*at));
        inputs
            .zip(ids)
            .all(|(input, id)| fits_in_path(id) && is_valid_text(validator, &input.ty, id))
    }

    /// Sets the first path parameters, even to ids that they do not [allow](Self::allows_ids).
    pub(crate) fn aim(&mut self, validator: &Validator<'_>, ids: &[String]) {
        let layout = Rc::clone(&self.layout);
        for (at, id) in layout.path.iter().zip(ids) {
            let value = layout.inputs.get(*at).and_then(|input| typed(validator, &input.ty, id));
            self.set(*at, Some(value.unwrap_or_else(|| id.as_str().into())));
        }
    }

    /// The named values outside the path: parameters, parts, and the properties of the body.
    pub(crate) fn fields(&self) -> Vec<(&str, &Value)> {
        let mut fields = Vec::new();
        for (input, value) in self.present().filter(|(input, _)| !input.is_in(Place::Path)) {
            match (input.carrier, value) {
                (Carrier::Body(_), Value::Object(members)) => {
                    fields.extend(members.iter().map(|(name, value)| (name.as_str(), value)));
                }
                _ => fields.push((input.name, value)),
            }
        }
        fields
    }
}
