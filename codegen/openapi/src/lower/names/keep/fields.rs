//! Names of fields, variants and values.

use super::pairs::{Pairs, corresponding, outlined};
use super::{Entry, keep};
use crate::lower::names::Claim;
use counterpart_model::{
    Additional, Content, Contract, Enum, ErrorKind, HeaderField, Media, MemberSource, Name, Object,
    Operation, Parameter, Place, Problem, Shape, UnionVariant,
};

/// Names that correspond if the contract spells them alike: properties, header fields, security
/// schemes.
pub(super) fn by_wire<'n>(
    names: impl Iterator<Item = &'n mut Name>,
    earlier: impl Iterator<Item = &'n Name>,
) {
    let earlier: Vec<&Name> = earlier.collect();
    let entry = |name: &'n mut Name| {
        let before = earlier.iter().find(|before| before.wire == name.wire);
        let claim = Claim::field(&name.wire);
        Entry { name: &mut name.rust, earlier: before.map(|before| before.rust.as_str()), claim }
    };
    keep(names.map(entry).collect(), earlier.iter().map(|before| before.rust.as_str()));
}

/// The names of an operation's parameters, header fields, media types and parts.
pub(super) fn operation(operation: &mut Operation, before: &Operation) {
    parameters(&mut operation.parameters, &before.parameters);
    if let (Some(body), Some(before)) = (&mut operation.body, &before.body) {
        body.choice =
            before.choice.clone().filter(|_| body.choice.is_some()).or(body.choice.take());
        media(&mut body.media, &before.media);
    }
    for response in &mut operation.responses {
        if let Some(before) =
            before.responses.iter().find(|before| before.status == response.status)
        {
            response.choice = before
                .choice
                .clone()
                .filter(|_| response.choice.is_some())
                .or(response.choice.take());
            headers(&mut response.headers, &before.headers);
            media(&mut response.media, &before.media);
        }
    }
    for case in &mut operation.errors {
        let Some(before) = before.errors.iter().find(|before| before.status == case.status) else {
            continue;
        };
        if let (
            ErrorKind::Codeless { headers: own, media: bodies, choice },
            ErrorKind::Codeless { headers: earlier, media: earlier_bodies, choice: earlier_choice },
        ) = (&mut case.kind, &before.kind)
        {
            *choice = earlier_choice.clone().filter(|_| choice.is_some()).or(choice.take());
            headers(own, earlier);
            media(bodies, earlier_bodies);
        }
    }
    if let (Some(audit), Some(before)) = (&mut operation.policy.audit, &before.policy.audit) {
        let names = audit.context.iter_mut().map(|member| &mut member.name);
        by_wire(names, before.context.iter().map(|member| &member.name));
    }
}

fn parameters(parameters: &mut [Parameter], earlier: &[Parameter]) {
    let find = |place: Place, wire: &str| {
        earlier.iter().find(|other| other.place == place && other.name.wire == wire)
    };
    let entries = parameters.iter_mut().map(|parameter| {
        let before = find(parameter.place, &parameter.name.wire);
        let claim = Claim::field(&parameter.name.wire);
        Entry {
            name: &mut parameter.name.rust,
            earlier: before.map(|before| before.name.rust.as_str()),
            claim,
        }
    });
    keep(entries.collect(), earlier.iter().map(|parameter| parameter.name.rust.as_str()));
}

fn headers(headers: &mut [HeaderField], earlier: &[HeaderField]) {
    by_wire(
        headers.iter_mut().map(|header| &mut header.name),
        earlier.iter().map(|header| &header.name),
    );
}

fn media(media: &mut [Media], earlier: &[Media]) {
    let find = |media_type: &str| earlier.iter().find(|other| other.media_type == media_type);
    let mut entries = Vec::new();
    for media in media {
        let before = find(&media.media_type);
        if let (Content::Multipart(parts), Some(Content::Multipart(earlier))) =
            (&mut media.content, before.map(|before| &before.content))
        {
            by_wire(
                parts.iter_mut().map(|part| &mut part.name),
                earlier.iter().map(|part| &part.name),
            );
        }
        let claim = Claim::variant(&media.media_type);
        entries.push(Entry {
            name: &mut media.rust,
            earlier: before.map(|before| before.rust.as_str()),
            claim,
        });
    }
    keep(entries, earlier.iter().map(|media| media.rust.as_str()));
}

/// The fields of a problem.
pub(super) fn problem(problem: &mut Problem, before: &Problem) {
    let mut names: Vec<&mut Name> = Vec::new();
    for member in &mut problem.members {
        if let MemberSource::Field(field) = &mut member.source {
            names.push(&mut field.name);
        }
    }
    names.extend(problem.headers.iter_mut().map(|header| &mut header.name));
    let members = before.members.iter().filter_map(|member| match &member.source {
        MemberSource::Field(field) => Some(&field.name),
        MemberSource::Pinned(_) | MemberSource::Instance => None,
    });
    by_wire(names.into_iter(), members.chain(before.headers.iter().map(|header| &header.name)));
}

/// The fields and variants of all types.
pub(super) fn definitions(contract: &mut Contract, earlier: &Contract, pairs: &Pairs) {
    for (id, before) in &pairs.shapes {
        let before = &earlier.types.get(*before).shape;
        let own = outlined(contract, contract.types.get(*id).shape.variants());
        let corresponding = corresponding(&own, &outlined(earlier, before.variants()));
        match (&mut contract.types.get_mut(*id).shape, before) {
            (Shape::Object(object), Shape::Object(before)) => self::object(object, before),
            (Shape::Enum(values), Shape::Enum(before)) => self::values(values, before),
            (shape @ (Shape::Tagged(_) | Shape::Untagged(_)), _) => {
                union(shape.variants_mut(), &corresponding, before.variants());
            }
            _ => {}
        }
    }
}

fn object(object: &mut Object, before: &Object) {
    let mut entries = Vec::new();
    for member in &mut object.members {
        let before = before.member(&member.name.wire).map(|before| before.name.rust.as_str());
        let claim = Claim::field(&member.name.wire);
        entries.push(Entry { name: &mut member.name.rust, earlier: before, claim });
    }
    let map = match &before.additional {
        Additional::Kept { field, .. } => Some(field.as_str()),
        Additional::Closed | Additional::Ignored => None,
    };
    if let Additional::Kept { field, .. } = &mut object.additional {
        entries.push(Entry {
            name: field,
            earlier: map,
            claim: Claim::identifier("additional_properties"),
        });
    }
    keep(entries, before.members.iter().map(|member| member.name.rust.as_str()).chain(map));
}

fn values(values: &mut Enum, before: &Enum) {
    let entries = values.variants.iter_mut().map(|variant| {
        let before = before.variants.iter().find(|before| before.value == variant.value);
        let json = variant.value.to_json();
        let claim = Claim::variant(variant.value.as_str().unwrap_or(&json));
        Entry { name: &mut variant.rust, earlier: before.map(|before| before.rust.as_str()), claim }
    });
    keep(entries.collect(), before.variants.iter().map(|variant| variant.rust.as_str()));
}

fn union(variants: &mut [UnionVariant], corresponding: &[Option<usize>], earlier: &[UnionVariant]) {
    let entries = variants.iter_mut().zip(corresponding).map(|(variant, before)| {
        let before = before.and_then(|before| earlier.get(before));
        let claim = Claim::identifier(&variant.rust);
        Entry { name: &mut variant.rust, earlier: before.map(|before| before.rust.as_str()), claim }
    });
    keep(entries.collect(), earlier.iter().map(|variant| variant.rust.as_str()));
}
