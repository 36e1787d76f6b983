//! The generated functions whose arguments are passed by position.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::{Contract, Shape};

use crate::arrange::arranged;
use crate::context::scope::Scope;
use crate::operations::bodies::declare_body_types;
use crate::operations::{inputs, request_fields};
use crate::options::{Enums, Options};
use crate::types::declare;

/// Returns the argument names of each client method and constructor, such as `get_pet` or
/// `Pet::new`. Functions that take a struct of named arguments are left out.
pub fn signatures(contract: &Contract, options: &Options) -> BTreeMap<String, Vec<String>> {
    let mut all = BTreeMap::new();
    let contract = &arranged(contract, options);
    let scope = &mut Scope::beside_types(contract, BTreeSet::new());

    for operation in &contract.operations {
        if request_fields(operation, scope).is_none() {
            let required = inputs(operation, scope).into_iter().filter(|input| input.is_required);
            let names = required.map(|input| input.field.to_owned());
            all.insert(operation.names.method.clone(), names.collect());
        }
        if let Some(body) = &operation.body {
            let stem = format!("{}Body", operation.names.stem);
            let declarations = declare_body_types(&body.media, body.choice.as_ref(), &stem, scope);
            all.extend(declarations.into_iter().filter_map(|declaration| declaration.signature));
        }
    }

    for (_, definition) in contract.types.iter() {
        if matches!(definition.shape, Shape::Object(_)) {
            all.extend(declare(definition, Enums::Closed, scope).and_then(|one| one.signature));
        }
    }
    all
}
