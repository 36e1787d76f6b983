//! XML bodies: the elements and attributes of a schema, from its `xml` objects.

mod names;
mod object;

use super::super::context::{Lowering, Reported};
use super::super::parameter::kind::{is_scalar, kind};
use super::media::Medium;
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::{Identity, Node};
use counterpart_document::resolve::Position;
use counterpart_model::{Content, Kind, Literal, Shape, Type, Xml, XmlForm, XmlName, XmlOthers};
use std::collections::HashMap;

/// Maximum depth of nested inline schemas.
const DEPTH: usize = 64;

/// The reason why a schema cannot be sent as XML, for messages.
type Why = String;

const ANY: &str = "an arbitrary JSON value has no XML representation";
const UNION: &str = "a value with several types has no XML representation";
const TUPLE: &str = "a tuple has no XML representation";

pub(super) fn content<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
) -> Result<Content, Reported> {
    let Some(schema) = medium.node.get("schema") else { return Ok(Content::Bytes) };
    if lowering.is_binary(schema) {
        return Ok(Content::Bytes);
    }
    let ty = lowering.schemas.lower(schema, medium.hint, medium.direction);
    let mut walk =
        Walk { lowering, forms: Vec::new(), known: HashMap::new(), read: Vec::new(), depth: 0 };
    match walk.document(schema, &ty) {
        Ok(xml) => {
            let read = walk.read;
            lowering.schemas.model_xml(read);
            Ok(Content::Xml { ty, xml })
        }
        Err(why) => Err(lowering.report(
            Diagnostic::skipped(
                codes::operation::MEDIA_TYPE,
                format!("`{}` is not supported for this schema: {why}", medium.name),
            )
            .at(medium.node.place(), "skipped"),
        )),
    }
}

struct Walk<'l, 'a> {
    lowering: &'l mut Lowering<'a>,
    forms: Vec<XmlForm>,
    /// The form of each schema. For lists it depends on the name of the list.
    known: HashMap<(Identity, Option<String>), usize>,
    /// The `xml` objects that were used.
    read: Vec<Identity>,
    depth: usize,
}

impl<'a> Walk<'_, 'a> {
    fn document(&mut self, schema: Node<'a>, ty: &Type) -> Result<Xml, Why> {
        let Some(root) = self.root_name(schema)? else {
            return Err("the root element has no name; add `xml: { name: … }`".to_owned());
        };
        self.form(schema, ty, &root)?;
        Ok(Xml { root, forms: std::mem::take(&mut self.forms) })
    }

    /// The form of a schema in an element with this name.
    fn form(&mut self, schema: Node<'a>, ty: &Type, own: &XmlName) -> Result<usize, Why> {
        let ty = self.lowering.schemas.target(ty).clone();
        if let Type::Nullable(inner) = &ty {
            let schema = self.beside_null(schema);
            return self.form(schema, inner, own);
        }
        if self.is_text(&ty) {
            return self.scalar(&ty).map(|kind| self.text(kind));
        }
        let target =
            self.lowering.resolver.follow(schema, Position::Schema, &mut self.lowering.diagnostics);
        let target = target.ok_or("it contains a broken reference")?.node;
        let called = matches!(ty, Type::Array(_)).then(|| own.local.clone());
        let key = (target.identity(), called);
        if let Some(known) = self.known.get(&key) {
            return Ok(*known);
        }
        let index = self.forms.len();
        self.known.insert(key, index);
        self.forms.push(XmlForm::Items(own.clone(), index));
        self.depth += 1;
        let form = if self.depth > DEPTH {
            Err("it is nested too deeply".to_owned())
        } else {
            self.made(schema, &ty, own)
        };
        self.depth -= 1;
        let form = form?;
        if let Some(place) = self.forms.get_mut(index) {
            *place = form;
        }
        Ok(index)
    }

    fn made(&mut self, schema: Node<'a>, ty: &Type, own: &XmlName) -> Result<XmlForm, Why> {
        match ty {
            Type::Json => Err(ANY.to_owned()),
            Type::Tuple(_) => Err(TUPLE.to_owned()),
            Type::Array(array) => {
                let items = self.lowering.keyword(schema, "items").ok_or(TUPLE)?;
                let name = self.item_name(items, own)?;
                let form = self.form(items, &array.items, &name)?;
                Ok(XmlForm::Items(name, form))
            }
            Type::Map(map) => {
                let others = self.others(schema, &map.values)?;
                Ok(XmlForm::Object(Vec::new(), others))
            }
            Type::Named(id) | Type::Boxed(id) => match self.lowering.schemas.get(*id).shape.clone()
            {
                Shape::Object(object) => self.object(schema, &object),
                _ => Err(UNION.to_owned()),
            },
            _ => Err(UNION.to_owned()),
        }
    }

    /// Returns whether a type is neither a list nor an object.
    fn is_text(&self, ty: &Type) -> bool {
        match ty {
            Type::Json | Type::Tuple(_) | Type::Array(_) | Type::Map(_) => false,
            Type::Named(id) | Type::Boxed(id) => {
                !matches!(self.lowering.schemas.get(*id).shape, Shape::Object(_))
            }
            _ => true,
        }
    }

    /// The form for text of this kind.
    fn text(&mut self, kind: Kind) -> usize {
        let form = XmlForm::Text(kind);
        self.forms.iter().position(|known| *known == form).unwrap_or_else(|| {
            self.forms.push(form);
            self.forms.len() - 1
        })
    }

    /// The kind of the text of a type.
    fn scalar(&self, ty: &Type) -> Result<Kind, Why> {
        if *ty == Type::Json {
            return Err(ANY.to_owned());
        }
        // XML Schema also writes booleans as `1` and `0`, so they need a kind without numbers.
        if self.is_boolean(ty) {
            return Ok(Kind::Boolean);
        }
        kind(&self.lowering.schemas, ty).ok().filter(is_scalar).ok_or_else(|| UNION.to_owned())
    }

    fn is_boolean(&self, ty: &Type) -> bool {
        let is_boolean = |value: &Literal| matches!(value, Literal::Boolean(_));
        match self.lowering.schemas.target(ty) {
            Type::Boolean => true,
            Type::Literal(value) => is_boolean(value),
            Type::Named(id) => match &self.lowering.schemas.get(*id).shape {
                Shape::Enum(set) => set.variants.iter().all(|variant| is_boolean(&variant.value)),
                Shape::Newtype(inner) => *inner == Type::Boolean,
                _ => false,
            },
            _ => false,
        }
    }

    /// The form of properties that the object does not name.
    fn others(&mut self, schema: Node<'a>, values: &Type) -> Result<XmlOthers, Why> {
        let keywords = ["additionalProperties", "unevaluatedProperties"];
        let found = keywords.iter().find_map(|keyword| self.lowering.keyword(schema, keyword));
        if *values == Type::Json {
            return Err(format!(
                "{ANY}; if the object has no other properties, add `additionalProperties: false`"
            ));
        }
        let node = found
            .filter(|node| node.is_object())
            .ok_or("`patternProperties` has no XML representation")?;
        let own = XmlName { local: "item".to_owned(), namespace: None };
        self.form(node, values, &own).map(XmlOthers::Kept)
    }

    /// The other schema in a union with `null`.
    fn beside_null(&mut self, schema: Node<'a>) -> Node<'a> {
        let unions = ["oneOf", "anyOf"];
        let Some(union) = unions.iter().find_map(|keyword| self.lowering.keyword(schema, keyword))
        else {
            return schema;
        };
        let mut others = union.items().filter(|variant| variant.get_str("type") != Some("null"));
        match (others.next(), others.next()) {
            (Some(only), None) => only,
            _ => schema,
        }
    }
}
