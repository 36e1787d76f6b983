//! The model of an API contract, from which code is generated.
//!
//! The readers of OpenAPI documents and protocol buffers produce a [`Contract`] (or
//! [`rpc::Contract`]), and all later stages work only with it. References are resolved and every
//! name is decided: a [`Name`] has the spelling of the document and the one in Rust. Each part
//! knows its [`Origin`], for diagnostics. Lists have the order of the document.
//!
//! ```
//! # use counterpart_document::{load::{Version, Workspace}, resolve::Resolver};
//! # let read_contract = |document: &str| {
//! #     let files = |_: &std::path::Path| Ok(document.as_bytes().to_vec());
//! #     let (mut sources, mut diagnostics) = Default::default();
//! #     let workspace = Workspace::load_with_overlays("openapi.yaml".as_ref(), &[], &files, &mut sources, &mut diagnostics).unwrap();
//! #     let resolver = Resolver::new(&workspace, Version::of(workspace.root(), &mut diagnostics).unwrap());
//! #     counterpart_openapi::lower(&resolver, &Default::default()).0.unwrap().contract
//! # };
//! let document = "
//! openapi: 3.1.0
//! info: { title: Pets, version: 1.0.0 }
//! paths: { /pets: { delete: { operationId: removePets, responses: { '204': { description: Done. } } } } }
//! ";
//! // `counterpart-openapi` shows how to read a contract.
//! let contract = read_contract(document);
//! let names = &contract.operations[0].names;
//! assert_eq!(names.wire, "removePets");
//! assert_eq!(names.method, "remove_pets");
//! ```
//!
//! This crate is a part of Counterpart's code generator. To generate code, use the command
//! `counterpart` or the library `counterpart-build`.

mod aliases;
mod assertion;
mod contract;
mod definition;
mod directed_assertions;
mod fault;
mod forms;
#[doc(hidden)]
pub mod graph;
mod literal;
mod name;
mod operation;
mod overlap;
mod own;
mod paging;
mod parameter;
mod phase;
mod policy;
mod problem;
mod prune;
mod raised;
mod reason_phrase;
pub mod references;
mod remainder;
mod request_types;
pub mod rpc;
mod security;
mod types;
mod visit;
pub mod wildcard;
mod written;
mod xml;

pub use assertion::{Assertion, JsonType};
pub use contract::{
    Contract, ContractName, Outside, OutsideAnswer, Server, Service, ServiceId, Version, Webhooks,
};
pub use counterpart_core::formats::Format;
pub use definition::{
    Additional, Definition, Direction, Enum, Member, Object, OneWay, PatternMembers, Pin, Presence,
    Selector, Shape, TaggedUnion, TypeId, Types, UnionRule, UnionVariant, UntaggedUnion, Variant,
};
pub use fault::{Fault, FaultAnswer, FaultSource, PreparedAnswer, PreparedId, ViolationForm};
pub use literal::Literal;
pub use name::{Docs, Name, Origin};
pub use operation::{
    Content, ErrorCase, ErrorKind, Field, FileLength, HeaderField, JsonForm, Media, Method,
    Operation, OperationNames, Part, PathPart, PathSegment, PathTemplate, RequestBody, Response,
    Served, Status,
};
pub use own::{Choices, Import, OwnType, Via};
pub use paging::{ListEnd, PageBody, PageInput, Paging, PagingStyle, PropertyPath};
pub use parameter::{Kind, Parameter, ParameterStyle, Place};
pub use phase::Phase;
pub use policy::{
    Aggregate, Audit, AuditPlace, AuditWhen, Bind, Cursor, Event, Gate, GateId, LongRunning, Page,
    PassThrough, PassedMethods, Policy, Reject, RejectRule, Rows,
};
pub use problem::{Effect, MemberSource, Problem, ProblemId, ProblemMember, Retry, RetryWhen};
pub use raised::{Raised, raised};
pub use reason_phrase::reason_phrase;
pub use remainder::{Details, Fingerprint, Remainder, SkippedOperation, UnreadPart};
pub use security::{Alternative, ApiKeyPlace, Flows, Scheme, SchemeId, SchemeKind, Security};
pub use types::{
    Array, Bound, CursorType, Integer, IntegerRepr, Map, Number, Pattern, Text, Tuple, Type,
    has_own_type,
};
pub use visit::Node;
pub use written::{Treatment, WrittenDocument, WrittenEntry, WrittenValue};
pub use xml::{Xml, XmlForm, XmlMember, XmlName, XmlOthers, XmlPlace};
