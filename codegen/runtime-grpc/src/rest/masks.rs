//! Finds the `FieldMask`s of a request and the messages in which their paths begin, and reads the
//! masks that a caller sends.
//!
//! A proto does not declare what a mask refers to, so this follows AIP-134, AIP-157 and AIP-161.
//! Where they leave a doubt, a path may begin in any message that could be meant.

use std::sync::Arc;

use prost_reflect::{FieldDescriptor, MessageDescriptor, MethodDescriptor};

use super::mask_paths::{self, Scope};
use super::routes::{Part, holds, single_message};
use crate::json::read::OwnSyntax;
use crate::json::snake_case;
use crate::wire::{Content, OpenRecord};

/// The number of the field `paths` in a `FieldMask`.
pub(super) const PATHS: u32 = 1;

const BACKTICKS_HINT: &str = "; a key with a dot needs backticks";

/// The masks of one route.
#[derive(Debug)]
pub(super) struct Masks(Vec<Mask>);

#[derive(Debug)]
struct Mask {
    field: FieldDescriptor,
    /// The most likely one is the first.
    roots: Vec<Scope>,
    /// Whether its purpose is certain enough to refuse a path that begins in none of them.
    is_checked: bool,
}

/// The parts of a route that tell what its masks refer to.
pub(super) struct Clues<'r> {
    pub(super) method: &'r MethodDescriptor,
    pub(super) is_patch: bool,
    pub(super) body: Option<&'r Part>,
    pub(super) path_fields: &'r [Vec<FieldDescriptor>],
}

/// Reads masks for a strict or a lenient server.
pub(super) struct MaskReader {
    pub(super) masks: Arc<Masks>,
    pub(super) is_strict: bool,
}

/// Refuses and skips the same paths as a [`MaskReader`], but converts the others as ProtoJSON does.
pub(super) struct MaskCheck(pub(super) MaskReader);

impl Masks {
    /// Returns `None` if the request has no mask.
    pub(super) fn new(clues: &Clues<'_>) -> Option<Self> {
        let request = clues.method.input();
        let updated = clues.updated(&request);
        let returned = clues.returned();
        let is_alone = mask_fields(&request).filter(|field| !is_read_mask(field)).count() == 1;

        let mut masks = Vec::new();
        for field in mask_fields(&request) {
            let (roots, is_checked) = if is_read_mask(&field) {
                (returned.clone(), true)
            } else if field.name() == "update_mask" || (clues.is_patch && is_alone) {
                (updated.clone(), true)
            } else {
                ([&returned[..], &updated[..]].concat(), false)
            };
            masks.push(Mask { field, roots, is_checked });
        }

        // A batch has a list of requests. A mask in any other message is data, which has to come
        // back as it was sent.
        for inner in inner_messages(&request).filter(|inner| inner.name().ends_with("Request")) {
            for field in mask_fields(&inner).filter(|field| field.name() == "update_mask") {
                masks.push(Mask { field, roots: with_inner_messages(&inner), is_checked: true });
            }
        }
        (!masks.is_empty()).then_some(Self(masks))
    }
}

impl Clues<'_> {
    /// The resource of an update. Without a clue, a flat request can be its own resource.
    fn updated(&self, request: &MessageDescriptor) -> Vec<Scope> {
        let in_body = || self.body_message();
        let in_path = || self.path_fields.iter().find_map(|fields| resource(fields.first()?));
        let as_response = || {
            let response = self.method.output();
            request.fields().filter_map(|field| resource(&field)).find(|one| *one == response)
        };
        match in_body().or_else(in_path).or_else(as_response) {
            Some(resource) => vec![Scope::of_message(resource)],
            None => with_inner_messages(request),
        }
    }

    /// The response, and the resources that it wraps or lists.
    fn returned(&self) -> Vec<Scope> {
        let response = self.method.output();
        let mut roots: Vec<_> = self.body_message().map(Scope::of_message).into_iter().collect();
        if ["google.api.HttpBody", "google.longrunning.Operation", "google.protobuf.Empty"]
            .contains(&response.full_name())
        {
            roots.push(Scope::Unknown);
        }

        // The results of a search wrap their resources once more.
        let is_wrapper = |message: &MessageDescriptor| {
            ["Response", "Reply", "Result", "List"].iter().any(|end| message.name().ends_with(end))
                || message.get_field_by_name("next_page_token").is_some()
        };
        for inner in inner_messages(&response).filter(|_| is_wrapper(&response)) {
            let innermost = inner_messages(&inner).filter(|_| is_wrapper(&inner));
            roots.push(Scope::of_message(inner.clone()));
            roots.extend(innermost.map(Scope::of_message));
        }
        roots.push(Scope::of_message(response));
        roots
    }

    fn body_message(&self) -> Option<MessageDescriptor> {
        let Some(Part::Field(field)) = self.body else { return None };
        let message = single_message(field)?;
        // The bytes of a raw body can have any fields.
        if message.full_name() == "google.api.HttpBody" {
            return message.parent_pool().get_message_by_name("google.protobuf.Any");
        }
        Some(message)
    }
}

impl MaskReader {
    /// The paths of a mask as the handler receives them, or `None` if the field is no such mask.
    pub(super) fn read<'t>(
        &'t self,
        field: &FieldDescriptor,
        text: &'t str,
    ) -> Option<impl Iterator<Item = Result<String, String>> + use<'t>> {
        let mask = self.find(field)?;
        Some(self.kept_paths(mask, text).map(move |path| {
            match mask.roots.iter().find_map(|root| root.resolve(path)) {
                Some(resolved) => Ok(resolved),
                None if self.checks(mask) && !mask.is_retired(path) => Err(mask.refusal(path)),
                None => Ok(Scope::Unknown.resolve(path).unwrap_or_else(|| path.to_owned())),
            }
        }))
    }

    fn find(&self, field: &FieldDescriptor) -> Option<&Mask> {
        self.masks.0.iter().find(|mask| mask.field == *field)
    }

    fn checks(&self, mask: &Mask) -> bool {
        self.is_strict && mask.is_checked
    }

    /// The paths in a mask's text, without those of retired fields. If there are no others, these
    /// stay, because an empty mask stands for all fields.
    fn kept_paths<'t>(
        &self,
        mask: &'t Mask,
        text: &'t str,
    ) -> impl Iterator<Item = &'t str> + use<'t> {
        let skips_retired =
            self.checks(mask) && mask_paths::paths(text).any(|path| !mask.is_retired(path));
        mask_paths::paths(text).filter(move |path| !(skips_retired && mask.is_retired(path)))
    }
}

impl OwnSyntax for MaskReader {
    fn append(
        &self,
        field: &FieldDescriptor,
        text: &str,
        out: &mut Vec<u8>,
    ) -> Option<Result<(), String>> {
        Some(append_mask(field, self.read(field, text)?, out))
    }
}

impl OwnSyntax for MaskCheck {
    fn append(
        &self,
        field: &FieldDescriptor,
        text: &str,
        out: &mut Vec<u8>,
    ) -> Option<Result<(), String>> {
        if let Some(refusal) = self.0.read(field, text)?.find_map(Result::err) {
            return Some(Err(refusal));
        }

        // ProtoJSON would keep the paths of retired fields.
        let mask = self.0.find(field)?;
        mask_paths::paths(text).find(|path| mask.is_retired(path))?;
        let paths = self.0.kept_paths(mask, text).map(snake_case);
        Some(append_mask(field, paths.map(Ok), out))
    }
}

fn append_mask(
    field: &FieldDescriptor,
    mut paths: impl Iterator<Item = Result<String, String>>,
    out: &mut Vec<u8>,
) -> Result<(), String> {
    let record = OpenRecord::of(field, out);
    let result = paths.try_for_each(|path| {
        Content::Delimited(path?.as_bytes()).push(PATHS, out);
        Ok(())
    });
    record.close(out);
    result
}

impl Mask {
    fn is_retired(&self, path: &str) -> bool {
        self.roots.iter().any(|root| root.is_retired(path))
            && self.roots.iter().all(|root| root.resolve(path).is_none())
    }

    fn refusal(&self, path: &str) -> String {
        match self.roots.first() {
            Some(scope @ Scope::Fields(root)) => {
                let hint = if scope.may_lack_backticks(path) { BACKTICKS_HINT } else { "" };
                format!("`{}` has no field `{path:.200}`{hint}", root.name())
            }
            _ => format!("`{path:.200}` is no valid path"),
        }
    }
}

/// Such a mask concerns the response.
pub(super) fn is_read_mask(field: &FieldDescriptor) -> bool {
    field.name().split('_').any(|word| word == "read")
}

pub(super) fn mask_fields(message: &MessageDescriptor) -> impl Iterator<Item = FieldDescriptor> {
    message.fields().filter(|field| holds(field, "google.protobuf.FieldMask"))
}

fn resource(field: &FieldDescriptor) -> Option<MessageDescriptor> {
    single_message(field).filter(|message| message.package_name() != "google.protobuf")
}

/// The messages in the fields, lists and maps of a message, without the well-known types.
fn inner_messages(message: &MessageDescriptor) -> impl Iterator<Item = MessageDescriptor> {
    let inner = message.fields().filter_map(|field| match field.kind().as_message()? {
        entry if field.is_map() => entry.map_entry_value_field().kind().as_message().cloned(),
        inner => Some(inner.clone()),
    });
    inner.filter(|inner| inner.package_name() != "google.protobuf")
}

fn with_inner_messages(message: &MessageDescriptor) -> Vec<Scope> {
    inner_messages(message).chain([message.clone()]).map(Scope::of_message).collect()
}
