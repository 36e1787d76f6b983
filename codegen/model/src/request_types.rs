//! Schemas that need a second type for requests, because a property is only sent or only required
//! in one direction.

use crate::references::{in_media, in_type, with_holders, with_parts};
use crate::{Contract, Definition, TypeId, Types};
use std::collections::{BTreeMap, BTreeSet};

impl Contract {
    /// Returns the definitions that the parameters of operations contain.
    pub fn parameter_types(&self) -> BTreeSet<TypeId> {
        let mut roots = Vec::new();
        for parameter in self.operations.iter().flat_map(|operation| &operation.parameters) {
            in_type(&mut parameter.ty.clone(), &mut |id| roots.push(*id));
        }
        with_parts(roots, &self.types)
    }

    /// Lets the types that requests only have in parameters keep their `readOnly` properties. A
    /// filter isn't stored, and would select too much without them.
    pub fn mark_parameter_types(&mut self) {
        let in_parameters = self.parameter_types();
        let mut members = in_parameters.iter().flat_map(|id| self.types.get(*id).members());
        if !members.any(|member| member.read_only) {
            return;
        }

        let bodies = self.operations.iter_mut().filter_map(|operation| operation.body.as_mut());
        let replies = self.webhooks.operations.iter_mut().flat_map(|hook| &mut hook.responses);
        let mut roots = Vec::new();
        in_media(bodies.flat_map(|body| &mut body.media), &mut |id| roots.push(*id));
        in_media(replies.flat_map(|reply| &mut reply.media), &mut |id| roots.push(*id));

        for id in in_parameters.difference(&with_parts(roots, &self.types)) {
            self.types.get_mut(*id).choices.is_for_parameters = true;
        }
    }
}

impl Types {
    /// The definitions that differ between requests and responses, with the name of their type for
    /// requests: `UserRequest`, or `UserRequestBody` if there is a type of that name.
    pub fn request_types(&self) -> BTreeMap<TypeId, String> {
        let mut taken: BTreeSet<String> =
            self.iter().map(|(_, definition)| definition.name.rust.clone()).collect();
        taken.extend(self.kept_request_names.values().cloned());
        let mut named = BTreeMap::new();
        for id in self.differing() {
            let own = &self.get(id).name.rust;
            let name =
                self.kept_request_names.get(own).cloned().unwrap_or_else(|| free_name(own, &taken));
            taken.insert(name.clone());
            named.insert(id, name);
        }
        named
    }

    /// Makes the types for requests leave out `readOnly` properties, as a server needs.
    pub fn omit_read_only(&mut self) {
        for id in self.iter().map(|(id, _)| id).collect::<Vec<_>>() {
            self.get_mut(id).choices.omits_read_only = true;
        }
    }

    /// Gives the types for requests the names that they have in `earlier`. No definition may have
    /// one of these names.
    pub fn keep_request_names(&mut self, earlier: &Self) {
        let names = earlier.request_types().into_iter();
        self.kept_request_names =
            names.map(|(id, name)| (earlier.get(id).name.rust.clone(), name)).collect();
    }

    /// Returns the definitions that have a [one-way](crate::OneWay) property, themselves or in a
    /// part, and are used in both directions.
    pub fn with_one_way_properties(&self) -> BTreeSet<TypeId> {
        let direct = self
            .in_both_directions()
            .filter(|(_, one)| one.members().iter().any(|member| member.one_way.is_some()));
        with_holders(direct.map(|(id, _)| id).collect(), self.in_both_directions())
    }

    /// Definitions that are used in both directions and differ between them, themselves or in a
    /// part.
    fn differing(&self) -> BTreeSet<TypeId> {
        let in_bodies =
            || self.in_both_directions().filter(|(_, one)| !one.choices.is_for_parameters);
        let hiding = in_bodies().filter(|(_, one)| one.hides_read_only()).map(|(id, _)| id);
        &with_holders(hiding.collect(), in_bodies()) | &self.with_one_way_properties()
    }

    fn in_both_directions(&self) -> impl Iterator<Item = (TypeId, &Definition)> {
        self.iter().filter(|(_, one)| one.direction.request && one.direction.response)
    }
}

fn free_name(name: &str, taken: &BTreeSet<String>) -> String {
    let mut name = format!("{}Request", name.trim_start_matches("r#"));
    while taken.contains(&name) {
        name.push_str("Body");
    }
    name
}
