//! The tables of prepared responses and security schemes, and the names by which operations refer
//! to their entries.
//!
//! The name of a response depends only on that response, so a new error of one operation changes no
//! line of another.

use std::collections::BTreeMap;

use counterpart_model::{
    Contract, FaultSource, PreparedAnswer, PreparedId, Scheme, SchemeId, SchemeKind, ViolationForm,
};

use crate::context::scope::Scope;
use crate::operations::status;
use crate::print::Sheet;
use crate::print::constant::constant_name;
use crate::print::docs::Paragraphs;
use crate::print::free_name::first_free;
use crate::print::literal::{integer, list, optional_string, string};

pub(super) const RESPONSES: &str = "Prepared";
pub(super) const SCHEMES: &str = "Schemes";

#[derive(Debug)]
pub(super) struct Tables {
    /// By name, so that the order does not depend on operations either.
    responses: BTreeMap<String, String>,
    /// The name of each response of the model to a fault or outside operations, by its index.
    response_names: BTreeMap<u32, String>,
    /// The same for responses to rejected bodies.
    rejection_names: BTreeMap<u32, String>,
    /// In the order of the model: credentials reach generated code by these indexes.
    schemes: Vec<Entry>,
}

#[derive(Debug)]
struct Entry {
    name: String,
    value: String,
}

impl Tables {
    pub(super) fn new(contract: &Contract) -> Self {
        let mut tables = Self {
            responses: BTreeMap::new(),
            response_names: BTreeMap::new(),
            rejection_names: BTreeMap::new(),
            schemes: Vec::new(),
        };
        // One problem can have several prepared responses: only those to faults list violations. So
        // operations choose their names first, and rejections have names of their own.
        let faults = contract
            .operations
            .iter()
            .flat_map(|operation| &operation.faults)
            .map(|fault| fault.answer);
        for id in faults.chain(contract.outside.iter().map(|outside| outside.answer)) {
            if !tables.response_names.contains_key(&id.0) {
                let name = tables.add_response(contract, id, "");
                tables.response_names.insert(id.0, name);
            }
        }
        for reject in contract.operations.iter().flat_map(|operation| &operation.policy.reject) {
            let name = tables.add_response(contract, reject.answer, "_REJECTION");
            tables.rejection_names.insert(reject.answer.0, name);
        }
        for scheme in &contract.schemes {
            let is_taken = |name: &str| tables.schemes.iter().any(|entry| entry.name == name);
            let name = first_free(&constant_name(&scheme.name.rust), is_taken);
            tables.schemes.push(Entry { name, value: scheme_value(scheme) });
        }
        tables
    }

    /// `Prepared::INVALID_BODY`
    pub(super) fn response(&self, id: PreparedId) -> String {
        format!("{RESPONSES}::{}", self.response_names.get(&id.0).map_or_default(String::as_str))
    }

    /// `Prepared::EMPTY_PATCH_REJECTION`
    pub(super) fn rejection(&self, id: PreparedId) -> String {
        format!("{RESPONSES}::{}", self.rejection_names.get(&id.0).map_or_default(String::as_str))
    }

    /// `Schemes::BEARER`
    pub(super) fn scheme(&self, id: SchemeId) -> String {
        format!("{SCHEMES}::{}", self.schemes.get(id.0 as usize).map_or("", |entry| &entry.name))
    }

    /// The expression for all responses.
    pub(super) fn all_responses(&self) -> String {
        if self.responses.is_empty() { "&[]".to_owned() } else { format!("{RESPONSES}::entries()") }
    }

    /// The expression for all schemes.
    pub(super) fn all_schemes(&self) -> String {
        if self.schemes.is_empty() { "&[]".to_owned() } else { format!("{SCHEMES}::entries()") }
    }

    pub(super) fn print(&self, scope: &mut Scope<'_>, sheet: &mut Sheet) {
        let schemes = self.schemes.iter().map(|entry| format!("{} = {},", entry.name, entry.value));
        let responses = self.responses.iter().map(|(name, value)| format!("{name} = {value},"));
        let mut print_table = |docs: &str, head: String, entries: Vec<String>| {
            if entries.is_empty() {
                return;
            }
            scope.import_macro("indexed");
            sheet.blank();
            sheet.open("indexed! {");
            sheet.docs(&Paragraphs::sentence(docs));
            sheet.open(format!("struct {head} {{"));
            entries.iter().for_each(|entry| sheet.code(entry));
            sheet.close("}");
            sheet.close("}");
        };
        print_table("The security schemes.", format!("{SCHEMES}: Scheme"), schemes.collect());
        let docs = "Error responses that the server sends on its own.";
        print_table(docs, format!("{RESPONSES}: PreparedResponse"), responses.collect());
    }

    /// Adds a response unless the table has it under that name, and returns the name.
    fn add_response(&mut self, contract: &Contract, id: PreparedId, suffix: &str) -> String {
        let Some(response) = contract.answers.get(id.0 as usize) else { return String::new() };
        let value = response_value(response);
        let wanted = response_name(contract, response, &value) + suffix;
        let name = first_free(&wanted, |name| {
            self.responses.get(name).is_some_and(|other| *other != value)
        });
        self.responses.insert(name.clone(), value);
        name
    }
}

/// The name of the problem, or else of the status. Operations can give one status different bodies,
/// so a response without a code is told apart by a checksum of its `value`.
fn response_name(contract: &Contract, response: &PreparedAnswer, value: &str) -> String {
    if let Some(problem) = response.problem.and_then(|id| contract.problems.get(id.0 as usize)) {
        return constant_name(&problem.rust);
    }
    let status = status::phrase(response.status)
        .map_or_else(|| format!("STATUS_{}", response.status), constant_name);
    let is_bare = response.media_type.is_none() && response.headers.is_empty();
    if is_bare { status } else { format!("{status}_{:04X}", checksum(value)) }
}

/// The FNV-1a hash of a text, folded to 16 bits.
fn checksum(text: &str) -> u32 {
    let hash = text
        .bytes()
        .fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    (hash >> 16) ^ (hash & 0xffff)
}

fn scheme_value(scheme: &Scheme) -> String {
    let kind = match &scheme.kind {
        SchemeKind::Bearer | SchemeKind::Basic | SchemeKind::MutualTls => {
            format!("{:?}", scheme.kind)
        }
        SchemeKind::Http(name) => format!("Http({})", string(name)),
        SchemeKind::ApiKey(place, name) => {
            format!("ApiKey(ApiKeyPlace::{place:?}, {})", string(name))
        }
    };
    format!("Scheme {{ name: {}, kind: SchemeKind::{kind} }}", string(&scheme.name.wire))
}

fn response_value(answer: &PreparedAnswer) -> String {
    let headers =
        answer.headers.iter().map(|(name, value)| format!("({}, {})", string(name), string(value)));
    format!(
        "PreparedResponse {{ status: {}, code: {}, media_type: {}, members: {}, headers: {} }}",
        answer.status,
        optional_string(answer.code.as_deref()),
        optional_string(answer.media_type.as_deref()),
        fault_members(&answer.members),
        list(headers),
    )
}

fn fault_members(members: &[(String, FaultSource)]) -> String {
    list(
        members
            .iter()
            .map(|(name, source)| format!("({}, {})", string(name), fault_source(source))),
    )
}

fn fault_source(source: &FaultSource) -> String {
    let source = match source {
        FaultSource::Literal(value) => format!("Literal({})", string(&value.to_json())),
        FaultSource::DetailUpTo(most) => format!("DetailUpTo({})", integer((*most).into())),
        FaultSource::Detail
        | FaultSource::Instance
        | FaultSource::RequestId
        | FaultSource::Pointer
        | FaultSource::Place => format!("{source:?}"),
        FaultSource::Object(members) => format!("Object({})", fault_members(members)),
        FaultSource::Violations(form) => {
            let form = match form {
                ViolationForm::Joined | ViolationForm::Sentences | ViolationForm::ByProperty => {
                    format!("{form:?}")
                }
                ViolationForm::Objects(members) => format!("Objects({})", fault_members(members)),
            };
            format!("Violations(Form::{form})")
        }
    };
    format!("Source::{source}")
}
