//! A strict service's `method` module: each method's deadline, effect and error codes, as data.

use counterpart_model::rpc::{StrictMethod, StrictService};

use super::{Input, ServiceFolder, sheet};
use crate::options::File;
use crate::print::docs::one_line;
use crate::print::literal::{joined, string};
use crate::print::{Sheet, template};

pub(super) fn method_file(input: Input<'_>, folder: &ServiceFolder<'_>) -> File {
    let service = string(&folder.service.name.wire);
    let domain = string(&folder.service.problems.domain);

    let mut sheet = sheet(input, "Each method's deadline, effect and error codes.");
    template!(
        sheet,
        "
        use super::code;

        counterpart_grpc::methods! {{
            {service} in {domain}
            {methods}
        }}
        ",
        methods => for method in &folder.service.methods {
            print_method(folder.service, method, &mut sheet);
        },
    );
    folder.file(input, "method.rs", sheet)
}

/// Prints an entry such as `GET "Get" ("get", 1, 0) Read within 5 [TIMEOUT, INTERNAL];`.
fn print_method(service: &StrictService, method: &StrictMethod, sheet: &mut Sheet) {
    let effect = method.effect;
    let constant = &method.upper;
    let wire = string(&method.name.wire);
    let operation = string(&method.operation);
    let (major, minor) = method.version;
    let seconds = method.timeout.as_secs();
    let codes = joined(service.codes(method).map(|code| code.upper.clone()));
    let path = one_line(&format!("{}/{}", service.name.wire, method.name.wire));

    sheet.blank();
    template!(
        sheet,
        "
        /// `{path}`
        {constant} {wire} ({operation}, {major}, {minor}) {effect:?} within {seconds} [{codes}];
        "
    );
}
