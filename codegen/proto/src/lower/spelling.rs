//! Reports names that cannot become Rust identifiers, because they consist of underscores only.

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use prost_reflect::{EnumDescriptor, FileDescriptor, MessageDescriptor};

use super::Lowering;
use super::selection::{Entries, Selected};
use crate::place::FilePlaces;

pub(super) fn check(
    lowering: &Lowering<'_>,
    entries: &Entries,
    selected: &Selected,
    diagnostics: &mut Diagnostics,
) {
    let mut files: Vec<FileDescriptor> = selected.files().collect();
    files.sort_by(|one, other| one.name().cmp(other.name()));
    files.dedup();
    for file in &files {
        let mut check = Check { places: lowering.places(file), diagnostics };
        file.package_name()
            .split('.')
            .filter(|part| !part.is_empty())
            .for_each(|part| check.name(part, &[2]));
    }
    for service in entries.strict.iter().chain(&entries.standard) {
        let mut check = Check { places: lowering.places(&service.parent_file()), diagnostics };
        check.name(service.name(), service.path());
        service.methods().for_each(|method| check.name(method.name(), method.path()));
    }
    for message in &selected.messages {
        Check { places: lowering.places(&message.parent_file()), diagnostics }.message(message);
    }
    for enumeration in &selected.enums {
        Check { places: lowering.places(&enumeration.parent_file()), diagnostics }
            .enumeration(enumeration);
    }
}

struct Check<'a, 'b> {
    places: &'a FilePlaces<'b>,
    diagnostics: &'a mut Diagnostics,
}

impl Check<'_, '_> {
    fn name(&mut self, name: &str, path: &[i32]) {
        if name.contains(|letter: char| letter.is_ascii_alphanumeric()) {
            return;
        }
        let span = self.places.span_of(path, name);
        self.diagnostics.push(
            Diagnostic::error(
                codes::proto::MESSAGES,
                format!("`{name}` cannot be converted to a Rust identifier"),
            )
            .at(span, "contains no letters or digits")
            .help("rename it"),
        );
    }

    fn message(&mut self, message: &MessageDescriptor) {
        if message.is_map_entry() {
            return;
        }
        self.name(message.name(), message.path());
        message.fields().for_each(|field| self.name(field.name(), field.path()));
        // The compiler adds a `oneof` for each `optional` field and chooses its name.
        super::types::written_oneofs(message)
            .for_each(|oneof| self.name(oneof.name(), oneof.path()));
        message.child_messages().for_each(|inner| self.message(&inner));
        message.child_enums().for_each(|inner| self.enumeration(&inner));
    }

    fn enumeration(&mut self, enumeration: &EnumDescriptor) {
        self.name(enumeration.name(), enumeration.path());
        enumeration.values().for_each(|value| self.name(value.name(), value.path()));
    }
}
