//! Schemas that need a second type for requests, because a property is only sent or only required
//! in one direction.

use crate::references::with_holders;
use crate::{Direction, TypeId, Types};
use std::collections::{BTreeMap, BTreeSet};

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

    /// Definitions that are used in both directions and differ between them, themselves or in a
    /// part.
    fn differing(&self) -> BTreeSet<TypeId> {
        let both = Direction { request: true, response: true };
        let shared = || self.iter().filter(|(_, definition)| definition.direction == both);
        let direct = shared().filter(|(_, one)| {
            one.hides_read_only() || one.members().iter().any(|member| member.one_way.is_some())
        });
        with_holders(direct.map(|(id, _)| id).collect(), shared())
    }
}

fn free_name(name: &str, taken: &BTreeSet<String>) -> String {
    let mut name = format!("{}Request", name.trim_start_matches("r#"));
    while taken.contains(&name) {
        name.push_str("Body");
    }
    name
}
