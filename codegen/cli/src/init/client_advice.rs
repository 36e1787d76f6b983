//! Notes for a new HTTP client: about data that it would lose without any error, and about names
//! that are only cheap to change at the start.

use counterpart_build::Generation;
use counterpart_build::config::{self, Side};
use counterpart_diagnostic::codes;
use counterpart_diagnostic::render::escape;
use counterpart_model::{Contract, Operation, ParameterStyle, Place, Type};

use crate::target::Target;

pub(super) fn print(target: &Target, generation: &Generation) {
    let Some(contract) = &generation.product().contract else { return };
    let side = target.config.only.or(target.config.sdk.then_some(Side::Client));
    if !matches!(side, None | Some(Side::Client)) || !target.config.has_own_client() {
        return;
    }

    if side == Some(Side::Client) && has_repeated_ids(generation) {
        eprintln!(
            "note: some operations share an `operationId`, so their methods are named after their \
             paths\n  \
             help: to keep the IDs for the operations under one path, add `keep-repeated-ids = \
             \"/\"` (or a prefix such as `\"/api/v1\"`) at the top of `{}`, and run `counterpart \
             generate`; adding it later renames methods",
            target.folder.join(config::FILE).display()
        );
    }
    if let Some(operation) = contract.operations.iter().find(|one| drops_cookies(one, contract)) {
        eprintln!(
            "note: `{}` only returns the first `Set-Cookie` header, which may be a load balancer's\n  \
             help: to receive every cookie, declare the header as \
             `{{ type: array, items: {{ type: string }} }}`, in the document or with an overlay",
            escape(&operation.names.wire)
        );
    }
    if side == Some(Side::Client)
        && generation.is_swagger()
        && let Some(operation) = contract.operations.iter().find(|one| has_comma_list(one))
    {
        eprintln!(
            "note: `{}` joins query lists with commas; if the server expects repeated parameters \
             instead, add this overlay action: {REPEAT_LISTS}",
            escape(&operation.names.wire)
        );
    }
}

/// The short report for a client only counts this warning. Others print it, with the key.
fn has_repeated_ids(generation: &Generation) -> bool {
    generation.product().diagnostics.iter().any(|one| one.code == codes::operation::OPERATION_ID)
}

/// Swagger 2.0 defaults to commas, so its generators declare them whatever the server reads.
const REPEAT_LISTS: &str = "{ target: \"$..[?@.in == 'query' && @.type == 'array' && \
                            (!@.collectionFormat || @.collectionFormat == 'csv')]\", \
                            update: { collectionFormat: multi } }";

fn has_comma_list(operation: &Operation) -> bool {
    operation.parameters.iter().any(|parameter| {
        parameter.place == Place::Query
            && parameter.style == ParameterStyle::Form { explode: false }
    })
}

fn drops_cookies(operation: &Operation, contract: &Contract) -> bool {
    let mut headers = operation.responses.iter().flat_map(|response| &response.headers);
    headers.any(|header| {
        header.name.wire.eq_ignore_ascii_case("set-cookie")
            && !matches!(contract.types.behind(&header.ty), Type::Array(_))
    })
}
