//! Optional parameters, header fields and text parts that allow `null`, as frameworks describe
//! `str | None`.
//!
//! Text has no `null`, so such a value is sent like a missing one, and one `Option` is enough.

use counterpart_model::{Content, Contract, Literal, Parameter, ParameterStyle, Presence, Type};

pub(super) fn remove(contract: &mut Contract) {
    for operation in contract.all_operations_mut() {
        // JSON has a `null`.
        let is_text =
            |parameter: &&mut Parameter| !matches!(parameter.style, ParameterStyle::Content(_));
        for parameter in operation.parameters.iter_mut().filter(is_text) {
            remove_from(&mut parameter.ty, &mut parameter.presence);
        }
        for header in operation.responses.iter_mut().flat_map(|response| &mut response.headers) {
            remove_from(&mut header.ty, &mut header.presence);
        }
        for media in operation.body.iter_mut().flat_map(|body| &mut body.media) {
            let Content::Multipart(parts) = &mut media.content else { continue };
            for part in parts.iter_mut().filter(|part| !part.repeated) {
                if let Content::Text(ty) = &mut part.content {
                    remove_from(ty, &mut part.presence);
                }
            }
        }
    }
}

fn remove_from(ty: &mut Type, presence: &mut Presence) {
    let Type::Nullable(inner) = ty else { return };
    match presence {
        Presence::Required => return,
        Presence::Defaulted(Literal::Null) => *presence = Presence::Optional,
        Presence::Optional | Presence::Defaulted(_) => {}
    }
    *ty = Type::clone(inner);
}
