//! URL-encoded forms that share a schema with a request's JSON, and are decoded into its type.
//!
//! A browser sends a cross-site form without a preflight request, so rejecting forms with a 415 may
//! be a service's only CSRF protection. They're only accepted where that can't be the case.

use super::super::context::Lowering;
use super::super::media_type::{Family, essence, family};
use super::super::operation::Site;
use super::super::schema::literal;
use super::form;
use super::media::Medium;
use counterpart_document::load::Node;
use counterpart_model::{
    ApiKeyPlace, Content, Direction, JsonForm, Literal, ParameterStyle, RequestBody, Scheme,
    SchemeKind, Security, Type,
};

/// The media types whose variant already receives forms.
const MATCHING_FORMS: &[&str] = &["application/x-www-form-urlencoded", "application/*", "*/*"];

/// Lowers the form that was left out of `body`, if a server can safely accept it.
pub(in super::super) fn lower<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
    body: &RequestBody,
    security: &Security,
) -> Option<JsonForm> {
    let is_safe =
        accepts(body, &["multipart/form-data"]) || needs_header(security, &lowering.schemes.all);
    if !is_safe || accepts(body, MATCHING_FORMS) {
        return None;
    }

    let content = lowering.follow(site.operation.get("requestBody")?)?.node.get("content")?;
    let listed = content
        .members()
        .find(|member| essence(member.name).is_some_and(|name| family(&name) == Family::Form))?;
    let schema = schema_of(listed.value)?;
    let candidates = (0..=u8::MAX).zip(&body.media).filter_map(|(index, media)| {
        let Content::Json(ty) = &media.content else { return None };
        let shares_schema = schema_of(content.get(&media.media_type)?)? == schema;
        shares_schema.then_some((media.media_type.contains("patch"), index, ty))
    });
    let (_, variant, ty) = candidates.min_by_key(|(is_patch, ..)| *is_patch)?;

    // The operation works without the form, so a problem with it isn't worth a warning.
    let diagnostics = std::mem::take(&mut lowering.diagnostics);
    let direction = Direction { request: true, response: false };
    let medium = Medium { name: listed.name, node: listed.value, hint: &site.hint(), direction };
    let lowered = form::content_of_type(lowering, &medium, ty.clone());
    lowering.diagnostics = diagnostics;

    let Ok(Content::Form { mut fields, others, .. }) = lowered else { return None };
    for field in &mut fields {
        if let ParameterStyle::Content(media) = &mut field.style {
            media.content = Content::Json(Type::Json);
        }
    }
    Some(JsonForm { variant, media_type: listed.name.to_owned(), fields, others })
}

fn schema_of(medium: Node<'_>) -> Option<Literal> {
    Some(literal(medium.get("schema")?).sorted())
}

fn accepts(body: &RequestBody, names: &[&str]) -> bool {
    let mut accepted = body.media.iter().filter_map(|media| essence(&media.media_type));
    accepted.any(|name| names.contains(&name.as_str()))
}

/// Returns true if every alternative needs a credential that browsers never add by themselves.
fn needs_header(security: &Security, schemes: &[Scheme]) -> bool {
    !security.alternatives.is_empty()
        && security.alternatives.iter().all(|alternative| {
            let mut required =
                alternative.schemes.iter().filter_map(|(id, _)| schemes.get(id.0 as usize));
            required.any(|scheme| match &scheme.kind {
                SchemeKind::ApiKey(ApiKeyPlace::Header, name) => {
                    !name.eq_ignore_ascii_case("cookie")
                }
                kind => *kind == SchemeKind::Bearer,
            })
        })
}
