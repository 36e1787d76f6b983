//! Small contracts for tests.

pub(crate) mod alike;
pub(crate) mod bundles;
pub(crate) mod pets;

use counterpart_diagnostic::{Sources, Span};
use counterpart_model::{
    Additional, Assertion, Contract, ContractName, Definition, Direction, Docs, Integer,
    IntegerRepr, Literal, Member, Name, Object, Origin, Phase, Presence, Service, Shape, Text,
    Type, TypeId, Types, Version,
};

use crate::options::{Enums, Evolution, Layout, Membership, Options, Package, Runtime, Sides};

pub(crate) fn origin() -> Origin {
    let source = Sources::default().add("openapi.yaml", "");
    Origin { span: Span::new(source, 0, 0), pointer: "#".to_owned() }
}

/// Documentation in a contract.
pub(crate) fn described(text: &str) -> Docs {
    Docs { summary: None, description: (!text.is_empty()).then(|| text.to_owned()) }
}

/// A name with the same spelling on the wire and in Rust.
pub(crate) fn name(text: &str) -> Name {
    Name::new(text, text)
}

/// A contract with one service, but without types and operations.
pub(crate) fn contract() -> Contract {
    Contract {
        name: ContractName {
            wire: "shapes".to_owned(),
            snake: "shapes".to_owned(),
            pascal: "Shapes".to_owned(),
        },
        title: "Shapes".to_owned(),
        docs: described("Shapes of every kind."),
        origin: origin(),
        version: Version { text: "1.4.0".to_owned(), rust: "V1_4_0".to_owned() },
        servers: Vec::new(),
        types: Types::default(),
        problems: Vec::new(),
        answers: Vec::new(),
        outside: Vec::new(),
        phases: phases(),
        services: vec![service("shapes", "Shapes")],
        operations: Vec::new(),
        schemes: Vec::new(),
        webhooks: counterpart_model::Webhooks::default(),
        compact: false,
        unusable_responses: std::collections::BTreeMap::new(),
    }
}

/// The default order of the phases.
pub(crate) fn phases() -> Vec<Phase> {
    vec![
        Phase::Unauthenticated,
        Phase::NotProvisioned,
        Phase::Parameter,
        Phase::Cursor,
        Phase::Gate,
        Phase::NotAcceptable,
        Phase::MediaType,
        Phase::TooLarge,
        Phase::Unreadable,
        Phase::Reject,
        Phase::Shape,
        Phase::RejectShape,
        Phase::Constraint,
    ]
}

pub(crate) fn service(wire: &str, rust: &str) -> Service {
    Service {
        wire: wire.to_owned(),
        rust: rust.to_owned(),
        field: wire.replace('-', "_"),
        docs: described("Everything about shapes."),
    }
}

/// Adds a definition for requests and responses.
pub(crate) fn define(contract: &mut Contract, rust: &str, shape: Shape) -> TypeId {
    define_with(contract, rust, shape, Vec::new())
}

pub(crate) fn define_with(
    contract: &mut Contract,
    rust: &str,
    shape: Shape,
    assertions: Vec<Assertion>,
) -> TypeId {
    contract.types.add(Definition {
        name: name(rust),
        docs: described(&format!("The type {rust}.")),
        origin: origin(),
        merged_pointer: None,
        shape,
        assertions,
        direction: Direction { request: true, response: true },
        choices: counterpart_model::Choices::default(),
        secret: false,
    })
}

pub(crate) fn member(wire: &str, ty: Type, presence: Presence) -> Member {
    Member {
        name: Name::new(wire, wire.to_lowercase()),
        docs: described(&format!("The {wire}.")),
        origin: origin(),
        ty,
        presence,
        one_way: None,
        read_only: false,
        deprecated: false,
        secret: false,
        null_is_absent: false,
    }
}

pub(crate) fn required(wire: &str, ty: Type) -> Member {
    member(wire, ty, Presence::Required)
}

pub(crate) fn optional(wire: &str, ty: Type) -> Member {
    member(wire, ty, Presence::Optional)
}

pub(crate) fn defaulted(wire: &str, ty: Type, value: Literal) -> Member {
    member(wire, ty, Presence::Defaulted(value))
}

/// An object that ignores other properties.
pub(crate) fn object(members: Vec<Member>) -> Object {
    Object {
        members,
        pins: Vec::new(),
        additional: Additional::Ignored,
        patterns: Vec::new(),
        min_members: None,
        max_members: None,
    }
}

pub(crate) fn string() -> Type {
    Type::Text(Text::default())
}

/// A string with limits on its length.
pub(crate) fn text(min: u64, max: u64) -> Type {
    Type::Text(Text { min_length: Some(min), max_length: Some(max), ..Text::default() })
}

pub(crate) fn integer(minimum: i128, maximum: i128) -> Type {
    Type::Integer(Integer {
        repr: IntegerRepr::I32,
        minimum,
        maximum,
        multiple_of: None,
        quoted: false,
        own: None,
    })
}

/// Options for a crate with client and server.
pub(crate) fn options() -> Options {
    let runtime = Runtime::Path("../runtime".to_owned());
    let package = Package { name: "shapes".to_owned(), runtime, membership: Membership::Alone };
    Options {
        layout: Layout::Crate(package),
        sides: Sides::Both,
        enums: Enums::Closed,
        command: "test".to_owned(),
        source: "openapi.yaml".to_owned(),
        evolution: Some(Evolution::default()),
        ..Options::default()
    }
}
