//! Types of bodies that one operation has: enums over several media types, and structs of multipart
//! bodies.

use counterpart_model::{Content, Docs, Media, Part, Presence, Type};

use super::{content, parameter, traits};
use crate::context::scope::Scope;
use crate::custom_types::Declared;
use crate::print::declaration::{Declaration, Entry};
use crate::print::docs::{Paragraphs, abridged};
use crate::print::literal::{joined, string};
use crate::types::building::{self, Settable};
use crate::types::decoding::{decode_value, length_range};
use crate::types::limits::with_limits;
use crate::types::named_arguments::{Kind, fields_struct};

/// Declares the types that a body refers to. `choice` is the name of the enum, if there are several
/// media types.
pub(crate) fn declare_body_types(
    media: &[Media],
    choice: Option<&String>,
    stem: &str,
    scope: &mut Scope<'_>,
) -> Vec<Declaration> {
    let mut declarations = Vec::new();
    for one in media {
        if let Content::Multipart(parts) = &one.content {
            let mut declaration =
                declare_multipart(&multipart_name(media, choice, stem, one), parts, scope);
            declaration.head.push_str(if one.refuses_other_parts { ", closed" } else { "" });
            if !one.skipped_parts.is_empty() {
                let names = joined(one.skipped_parts.iter().map(|name| string(name)));
                declaration.head = format!("{}, skips({names})", declaration.head);
            }
            let mut attributes = traits::derives("Clone, PartialEq", [one]);
            attributes.extend(scope.non_exhaustive());
            declarations.push(Declaration { attributes, ..declaration });
        }
    }
    declarations.extend(choice.map(|choice| declare_choice(media, choice, stem, scope)));
    declarations
}

/// The struct of a multipart body. Several in one enum are told apart by the name of their variant.
fn multipart_name(media: &[Media], choice: Option<&String>, stem: &str, one: &Media) -> String {
    let several =
        media.iter().filter(|media| matches!(media.content, Content::Multipart(_))).count() > 1;
    match choice {
        Some(choice) if several => content::multipart_name(&format!("{choice}{}", one.rust)),
        Some(choice) => content::multipart_name(choice),
        None => content::multipart_name(stem),
    }
}

fn declare_choice(
    media: &[Media],
    choice: &String,
    stem: &str,
    scope: &mut Scope<'_>,
) -> Declaration {
    let mut entries = Vec::new();
    let mut variants = Vec::new();
    for one in media {
        let written =
            content::one_media_type(one, &multipart_name(media, Some(choice), stem, one), scope);
        variants.extend(written.ty.iter().map(|ty| (one.rust.clone(), ty.to_string())));
        let left = written.ty.as_ref().map_or(one.rust.clone(), |ty| format!("{}({ty})", one.rust));
        entries.push(Entry::new(
            Paragraphs::sentence(format!("`{}`", one.media_type)),
            left,
            written.alone(),
        ));
    }
    Declaration {
        keyword: "bodies",
        body_variants: Some((choice.clone(), variants)),
        docs: Paragraphs::sentence("A body that can use one of several media types."),
        attributes: traits::derives("Clone, PartialEq", media),
        head: format!("pub enum {choice}"),
        entries: Some(entries),
        ..Declaration::default()
    }
}

fn declare_multipart(name: &str, parts: &[Part], scope: &mut Scope<'_>) -> Declaration {
    let entries: Vec<Entry> = parts.iter().map(|part| self::part(part, scope)).collect();
    let mut declaration = Declaration {
        keyword: "multipart",
        struct_name: Some(name.to_owned()),
        docs: Paragraphs::sentence("The parts of a multipart body."),
        head: format!("pub struct {name}"),
        ..Declaration::default()
    };

    let optional = parts.iter().zip(&entries).filter(|(_, entry)| !entry.required);
    let fields = optional.filter_map(|(part, entry)| {
        let docs = part_docs(&abridged(&part.docs), part, scope);
        Some(Settable { docs, ..settable(part, entry, scope)? })
    });
    declaration.setters = building::setters(fields.collect(), &entries);

    let required = parts.iter().filter(|part| part.presence == Presence::Required);
    let fields = fields_struct(name, required.map(|part| kind(part, scope)), scope);
    declaration.signature = fields.is_none().then(|| building::signature(name, &entries));
    declaration.clauses.push(building::constructor(&entries, fields, |_| ()));
    Declaration { entries: Some(entries), ..declaration }
}

fn kind(part: &Part, scope: &Scope<'_>) -> Kind {
    let kind = match part.content.value_type() {
        Some(ty) => Kind::of(ty, scope),
        None => Kind::file(),
    };
    if part.repeated { kind.repeated() } else { kind }
}

fn settable<'p>(part: &'p Part, entry: &Entry, scope: &mut Scope<'_>) -> Option<Settable<'p>> {
    let field = &part.name.rust;
    if part.repeated {
        let (_, list) = entry.field()?;
        let conversion = ".unwrap_or_default()".to_owned();
        return Some(Settable { conversion, ..Settable::plain(field, list.to_owned()) });
    }
    Some(match part.content.value_type() {
        Some(ty) => Settable::new(field, ty, scope),
        None => Settable::plain(field, scope.import("counterpart::Body")),
    })
}

/// `pub tags: Vec<String> = text("tag", "text/plain") => repeated string`
fn part(part: &Part, scope: &mut Scope<'_>) -> Entry {
    let name = string(&part.name.wire);
    let media = string(&part.media_type);
    let (ty, content, decoding) = match &part.content {
        Content::Text(ty) => {
            let kind = content::text_kind(ty, scope);
            let empty =
                if part.is_never_empty(&scope.contract.types) { ".never_empty()" } else { "" };
            let null =
                if part.is_null_if_missing(&scope.contract.types) { ".nullable()" } else { "" };
            let content = format!("text({name}, {media}){kind}{empty}{null}");
            (declared(part, ty, scope), content, decode_value(ty, scope).declared())
        }
        Content::Json(ty)
        | Content::Form { ty, .. }
        | Content::Xml { ty, .. }
        | Content::EventStream(ty)
        | Content::JsonLines(ty) => {
            let list = if part.takes_lists(&scope.contract.types) { ".or_list()" } else { "" };
            let kind = parameter::json_kind(part.json_kind.as_ref(), scope);
            (
                declared(part, ty, scope),
                format!("json({name}, {media}){list}{kind}"),
                decode_value(ty, scope).declared(),
            )
        }
        Content::Bytes | Content::Multipart(_) | Content::Empty => (
            scope.import("counterpart::Body").into(),
            format!("bytes({name}, {media}){}", content::file_length(part.file_length, scope)),
            String::new(),
        ),
    };
    let required = part.presence == Presence::Required;
    let (ty, presence) = match (part.repeated, required) {
        (true, true) => (ty.within("Vec", scope), "some"),
        (true, false) => (ty.within("Vec", scope), "repeated"),
        (false, true) => (ty, "required"),
        (false, false) => (ty.within("Option", scope), "optional"),
    };
    let limits = match (part.min_items, part.max_items) {
        (None, None) => String::new(),
        (min, max) => format!("[{}]", joined(length_range(min, max))),
    };
    let space = if decoding.is_empty() { "" } else { " " };
    let entry = Entry::new(
        part_docs(&part.docs, part, scope),
        format!("pub {}: {ty}", part.name.rust),
        format!("{content} => {presence}{limits}{space}{decoding}"),
    );
    Entry { required, ..entry }
}

fn declared(part: &Part, ty: &Type, scope: &mut Scope<'_>) -> Declared {
    if part.is_write_only {
        Declared::new(ty, scope).hidden(scope)
    } else {
        Declared::hiding(ty, scope)
    }
}

/// `text`, followed by the limits of the part.
fn part_docs(text: &Docs, part: &Part, scope: &Scope<'_>) -> Paragraphs {
    let docs = crate::types::named_docs(text, &part.name);
    match &part.content {
        Content::Text(ty) | Content::Json(ty) => with_limits(docs, ty, &part.presence, scope),
        _ => docs,
    }
}
