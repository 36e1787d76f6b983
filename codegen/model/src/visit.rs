//! Finds every type, media type, string, pattern and assertion of a contract, however deeply it is
//! nested.
//!
//! A stage that needs to know whether a contract uses a feature does not have to walk through it:
//!
//! ```
//! use counterpart_model::{Contract, Node};
//!
//! /// Whether generated code has to match regular expressions.
//! fn uses_patterns(contract: &Contract) -> bool {
//!     let mut found = false;
//!     contract.visit(&mut |node| found |= matches!(node, Node::Pattern(_)));
//!     found
//! }
//! ```
//!
//! Structs that can hold a type are destructured without `..`. A new field therefore does not
//! compile until it is decided whether the visitor has to look into it.

use crate::{
    Additional, Array, Assertion, Audit, Content, Contract, Cursor, CursorType, Definition,
    ErrorCase, ErrorKind, Event, Format, HeaderField, Map, Media, Member, MemberSource, Object,
    Operation, Page, Parameter, ParameterStyle, Part, Pattern, Policy, Problem, RequestBody,
    Response, Shape, Text, Tuple, Type, TypeId,
};

/// A part of a contract, passed to the callback of [`Contract::visit`] and
/// [`Contract::visit_operation`].
///
/// Outer parts come first: a definition, then the type of its first property, then that type's
/// text.
#[derive(Debug, Clone, Copy)]
pub enum Node<'c> {
    Definition(TypeId, &'c Definition),
    /// A media type of a request body, response, error or `content` parameter.
    Media(&'c Media),
    Part(&'c Part),
    /// If the type refers to a definition, the definition itself follows later, and only once.
    Type(&'c Type),
    /// The limits of a string: of a type, of a map's keys, or of a cursor.
    Text(&'c Text),
    /// A regular expression, wherever one is allowed.
    Pattern(&'c Pattern),
    /// A string format, as a type or as an assertion.
    Format(Format),
    /// A keyword that is checked apart from the type.
    Assertion(&'c Assertion),
}

impl Contract {
    /// Visits all operations, problems and definitions, also those that no operation uses. Each
    /// definition comes once.
    pub fn visit<'c>(&'c self, visit: &mut dyn FnMut(Node<'c>)) {
        let mut walk = Walk { visit, references: Vec::new() };
        self.all_operations().for_each(|operation| walk.operation(operation));
        self.problems.iter().for_each(|problem| walk.problem(problem));
        self.types.iter().for_each(|(id, definition)| walk.definition(id, definition));
    }

    /// Visits an operation with its problems and all definitions that it uses. Each definition
    /// comes once.
    pub fn visit_operation<'c>(
        &'c self,
        operation: &'c Operation,
        visit: &mut dyn FnMut(Node<'c>),
    ) {
        let mut walk = Walk { visit, references: Vec::new() };
        walk.operation(operation);
        let coded = operation.errors.iter().filter_map(|case| match case.kind {
            ErrorKind::Coded(id) => self.problems.get(id.0 as usize),
            ErrorKind::Codeless { .. } | ErrorKind::Bare { .. } => None,
        });
        coded.for_each(|problem| walk.problem(problem));
        let mut seen = vec![false; self.types.len()];
        while let Some(id) = walk.references.pop() {
            let known =
                seen.get_mut(id.0 as usize).is_none_or(|seen| std::mem::replace(seen, true));
            if !known {
                walk.definition(id, self.types.get(id));
            }
        }
    }
}

struct Walk<'c, 'v> {
    visit: &'v mut dyn FnMut(Node<'c>),
    /// Definitions that were referred to, possibly several times. They are visited later, so that
    /// recursive types need no special treatment.
    references: Vec<TypeId>,
}

impl<'c> Walk<'c, '_> {
    fn operation(&mut self, operation: &'c Operation) {
        operation.parameters.iter().for_each(|parameter| self.parameter(parameter));
        if let Some(RequestBody {
            media,
            json_form: _,
            field: _,
            choice: _,
            docs: _,
            origin: _,
            required: _,
        }) = &operation.body
        {
            self.media(media);
        }
        for Response { headers, media, rust: _, status: _, docs: _, origin: _, choice: _ } in
            &operation.responses
        {
            self.headers(headers);
            self.media(media);
        }
        operation.errors.iter().for_each(|case| self.error(case));
        self.policy(&operation.policy);
    }

    fn parameter(&mut self, parameter: &'c Parameter) {
        if let ParameterStyle::Content(media) = &parameter.style {
            self.media(std::slice::from_ref(media));
        }
        self.ty(&parameter.ty);
    }

    fn error(&mut self, case: &'c ErrorCase) {
        match &case.kind {
            ErrorKind::Coded(_) => {}
            ErrorKind::Codeless { headers, media, choice: _ } => {
                self.headers(headers);
                self.media(media);
            }
            ErrorKind::Bare { headers } => self.headers(headers),
        }
    }

    fn problem(&mut self, problem: &'c Problem) {
        for member in &problem.members {
            match &member.source {
                MemberSource::Pinned(_) | MemberSource::Instance => {}
                MemberSource::Field(member) => self.ty(&member.ty),
            }
        }
        self.headers(&problem.headers);
    }

    fn policy(&mut self, policy: &'c Policy) {
        let Policy {
            audit,
            event,
            page,
            paging: _,
            body_limit: _,
            gate: _,
            rows: _,
            long_running: _,
            reject: _,
            defer_constraints: _,
            pass_through: _,
        } = policy;
        if let Some(Audit { context, relation: _, when: _, place: _ }) = audit {
            self.members(context);
        }
        if let Some(Event { ty, name: _, aggregate: _ }) = event {
            self.ty(ty);
        }
        if let Some(Page { item, cursor, items: _, next: _, limit: _ }) = page {
            let Cursor { position, parameter: _, bind: _ } = cursor;
            self.ty(item);
            self.ty(position);
        }
    }

    fn headers(&mut self, headers: &'c [HeaderField]) {
        headers.iter().for_each(|header| self.ty(&header.ty));
    }

    fn media(&mut self, media: &'c [Media]) {
        for media in media {
            (self.visit)(Node::Media(media));
            self.content(&media.content);
        }
    }

    fn content(&mut self, content: &'c Content) {
        match content {
            Content::Json(ty)
            | Content::Xml { ty, xml: _ }
            | Content::Text(ty)
            | Content::EventStream(ty)
            | Content::JsonLines(ty) => self.ty(ty),
            Content::Form { ty, fields, others: _ } => {
                for field in fields {
                    if let ParameterStyle::Content(media) = &field.style {
                        self.media(std::slice::from_ref(media));
                    }
                }
                self.ty(ty);
            }
            Content::Multipart(parts) => {
                for part in parts {
                    (self.visit)(Node::Part(part));
                    self.headers(&part.headers);
                    self.content(&part.content);
                }
            }
            Content::Bytes | Content::Empty => {}
        }
    }

    fn definition(&mut self, id: TypeId, definition: &'c Definition) {
        (self.visit)(Node::Definition(id, definition));
        match &definition.shape {
            Shape::Object(object) => self.object(object),
            Shape::Enum(_) => {}
            union @ (Shape::Tagged(_) | Shape::Untagged(_)) => {
                union.variants().iter().for_each(|variant| self.ty(&variant.ty));
            }
            Shape::Newtype(ty) | Shape::Alias(ty) => self.ty(ty),
        }
        self.assertions(&definition.assertions);
    }

    fn object(&mut self, object: &'c Object) {
        let Object { members, additional, patterns, pins: _, min_members: _, max_members: _ } =
            object;
        self.members(members);
        match additional {
            Additional::Closed | Additional::Ignored => {}
            Additional::Kept { values, field: _ } => self.ty(values),
        }
        for pattern in patterns {
            (self.visit)(Node::Pattern(&pattern.pattern));
            self.ty(&pattern.values);
        }
    }

    fn members(&mut self, members: &'c [Member]) {
        members.iter().for_each(|member| self.ty(&member.ty));
    }

    fn ty(&mut self, ty: &'c Type) {
        (self.visit)(Node::Type(ty));
        match ty {
            Type::Json
            | Type::Null
            | Type::Boolean
            | Type::Integer(_)
            | Type::Number(_)
            | Type::Literal(_) => {}
            Type::Text(text) => self.text(text),
            Type::Named(id) | Type::Boxed(id) => self.references.push(*id),
            Type::Nullable(inner) => self.ty(inner),
            Type::Array(array) => {
                let Array { items, min_items: _, max_items: _, unique: _, unique_by: _ } = &**array;
                self.ty(items);
            }
            Type::Tuple(tuple) => {
                let Tuple { prefix, rest, required: _, max_items: _ } = &**tuple;
                prefix.iter().chain(rest).for_each(|item| self.ty(item));
            }
            Type::Map(map) => {
                let Map { values, keys, min_members: _, max_members: _ } = &**map;
                keys.iter().for_each(|keys| self.text(keys));
                self.ty(values);
            }
            Type::Cursor(cursor) => {
                let CursorType { position, text } = &**cursor;
                self.text(text);
                self.ty(position);
            }
        }
    }

    fn text(&mut self, text: &'c Text) {
        (self.visit)(Node::Text(text));
        text.format.into_iter().for_each(|format| (self.visit)(Node::Format(format)));
        text.patterns.iter().for_each(|pattern| (self.visit)(Node::Pattern(pattern)));
    }

    fn assertions(&mut self, assertions: &'c [Assertion]) {
        assertions.iter().for_each(|assertion| self.assertion(assertion));
    }

    fn assertion(&mut self, assertion: &'c Assertion) {
        (self.visit)(Node::Assertion(assertion));
        match assertion {
            Assertion::Never
            | Assertion::Types(_)
            | Assertion::Const(_)
            | Assertion::Enum(_)
            | Assertion::Minimum(_)
            | Assertion::Maximum(_)
            | Assertion::MultipleOf(_)
            | Assertion::MinLength(_)
            | Assertion::MaxLength(_)
            | Assertion::MinItems(_)
            | Assertion::MaxItems(_)
            | Assertion::UniqueItems
            | Assertion::UniqueBy(_)
            | Assertion::Required(_)
            | Assertion::MinMembers(_)
            | Assertion::MaxMembers(_)
            | Assertion::DependentRequired(..) => {}
            Assertion::Pattern(pattern) => (self.visit)(Node::Pattern(pattern)),
            Assertion::Format(format) => (self.visit)(Node::Format(*format)),
            Assertion::Named(id) => self.references.push(*id),
            Assertion::Contains { items: inner, min: _, max: _ }
            | Assertion::MemberNames(inner)
            | Assertion::Dependent(_, inner)
            | Assertion::Not(inner)
            | Assertion::UnevaluatedMembers(inner)
            | Assertion::UnevaluatedItems(inner) => self.assertions(inner),
            Assertion::AnyOf(lists) | Assertion::OneOf(lists) => {
                lists.iter().for_each(|list| self.assertions(list));
            }
            Assertion::Items { prefix, rest } => {
                prefix.iter().chain([rest]).for_each(|list| self.assertions(list));
            }
            Assertion::Members { named, patterns, additional } => {
                named.iter().for_each(|(_, list)| self.assertions(list));
                for (pattern, list) in patterns {
                    (self.visit)(Node::Pattern(pattern));
                    self.assertions(list);
                }
                self.assertions(additional);
            }
            Assertion::If { condition, then, otherwise } => {
                [condition, then, otherwise].into_iter().for_each(|list| self.assertions(list));
            }
        }
    }
}
