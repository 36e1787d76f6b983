//! Finds the recursive fields, which prost boxes.

use std::collections::{HashMap, HashSet};

use counterpart_model::graph::components;
use prost_reflect::{DescriptorPool, FieldDescriptor, MessageDescriptor};

/// The graph of messages that contain each other, not counting lists, maps and groups.
pub(super) struct Cycles {
    indices: HashMap<String, usize>,
    edges: Vec<Vec<usize>>,
    /// The strongly connected component of each message.
    components: Vec<usize>,
}

impl Cycles {
    pub(super) fn new(pool: &DescriptorPool) -> Self {
        let names = pool.all_messages().map(|message| message.full_name().to_owned());
        let indices = names.zip(0..).collect();
        let mut cycles = Self { indices, edges: Vec::new(), components: Vec::new() };

        let inner = |message: MessageDescriptor| {
            let fields = message.fields().filter(|field| !field.is_group());
            fields.filter_map(|field| cycles.single_message(&field)).collect()
        };
        cycles.edges = pool.all_messages().map(inner).collect();

        let all: Vec<usize> = (0..cycles.edges.len()).collect();
        cycles.components = vec![0; all.len()];
        for (component, members) in components(&all, &cycles.edges).into_iter().enumerate() {
            members.into_iter().for_each(|member| cycles.components[member] = component);
        }
        cycles
    }

    /// Whether a field's value can contain the message that has the field.
    pub(super) fn is_recursive(&self, field: &FieldDescriptor) -> bool {
        let Some(value) = self.single_message(field) else { return false };
        let holder = self.indices[field.parent_message().full_name()];
        if !field.is_group() {
            return self.components[value] == self.components[holder];
        }

        // A group isn't an edge itself, so it can lead to its holder without being in a cycle.
        let mut open = vec![value];
        let mut seen = HashSet::from([value]);
        while let Some(message) = open.pop() {
            open.extend(self.edges[message].iter().filter(|inner| seen.insert(**inner)));
        }
        seen.contains(&holder)
    }

    fn single_message(&self, field: &FieldDescriptor) -> Option<usize> {
        let index = self.indices.get(field.kind().as_message()?.full_name()).copied();
        index.filter(|_| !field.is_list() && !field.is_map())
    }
}
