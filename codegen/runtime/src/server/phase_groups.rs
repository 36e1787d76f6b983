//! The phases of a request, grouped so that a body is decoded as seldom as possible.
//!
//! The order comes from the contract, so that a request with several faults always receives the
//! same response. `pipeline.rs` runs the phases.

use super::access::security::{Access, access};
use super::handling::error_mapping::ErrorMappings;
use super::routing::traversal::TraversalCheck;
use super::surface::{Fault, Operation, Surface};
use crate::message::Format;
use crate::message::fields::Layout;
use counterpart_core::guards::writes::Backlog;

/// A check of a request before its handler is called.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Phase {
    /// The caller is authenticated.
    Unauthenticated,
    /// The operation is enabled on this server.
    NotProvisioned,
    /// The parameters are valid.
    Parameter,
    /// The cursor was sealed by this operation, for this caller.
    Cursor,
    /// The caller has the required permission.
    Gate,
    /// The caller accepts a media type of the response.
    NotAcceptable,
    /// The body has a media type of the operation.
    MediaType,
    /// The body is not too large.
    TooLarge,
    /// The body can be parsed.
    Unreadable,
    /// The body has no property for which the contract defines a rejection.
    Reject,
    /// The body has the right JSON types, and no unexpected properties or null.
    Shape,
    /// The body sets at least one property.
    RejectShape,
    /// The body satisfies all other constraints.
    Constraint,
}

impl Phase {
    /// Whether the phase needs the decoded body.
    fn checks_content(self) -> bool {
        matches!(
            self,
            Self::Unreadable | Self::Reject | Self::Shape | Self::Constraint | Self::RejectShape
        )
    }
}

/// The phases of one operation.
///
/// Decoding the body is most of the work of a request. Adjacent phases that need the decoded body
/// are therefore one group, and those at the end are left to the decoding for the handler.
#[derive(Debug)]
pub(super) struct Plan {
    pub(super) operation: &'static Operation,
    pub(super) access: Access,
    pub(super) layout: Layout,
    pub(super) is_pass_through: bool,
    pub(super) traversal_check: TraversalCheck,
    /// True if responses depend on `Accept`.
    pub(super) is_negotiated: bool,
    /// Groups of phases, in order: a single phase, or all adjacent ones that check the content.
    pub(super) groups: Vec<&'static [Phase]>,
    /// The phases that are checked while the request is decoded for the handler.
    pub(super) last: &'static [Phase],
    /// True if the check of the parameters may be left to the decoding for the handler.
    pub(super) postpones_parameters: bool,
    pub(super) error_mappings: ErrorMappings,
    pub(super) backlog: Backlog,
}

impl Plan {
    pub(super) fn new(surface: &Surface, operation: &'static Operation) -> Self {
        Self::group(surface, operation, |phase, access| has_nothing_for(phase, operation, access))
    }

    /// The phases if this server does not provide the operation.
    pub(super) fn not_provisioned(surface: &Surface, operation: &'static Operation) -> Self {
        let is_idle = |phase, access: &Access| {
            phase != Phase::NotProvisioned && has_nothing_for(phase, operation, access)
        };
        Self::group(surface, operation, is_idle)
    }

    /// Groups the phases. Idle phases are skipped, and do not separate phases that check the
    /// content.
    fn group(
        surface: &Surface,
        operation: &'static Operation,
        is_idle: impl Fn(Phase, &Access) -> bool,
    ) -> Self {
        let access = access(surface, operation);
        let mut groups = Vec::new();
        let mut rest = surface.phases;
        loop {
            let count = rest
                .iter()
                .take_while(|phase| phase.checks_content() || is_idle(**phase, &access))
                .count();
            let (content, others) = rest.split_at(count);
            let Some((next, others)) = others.split_at_checked(1) else {
                let is_pass_through = operation.is_pass_through();
                let postpones_parameters = can_postpone_parameters(operation, &groups);
                let layout =
                    Layout::new(operation.request.fields, &access.keys_among_pairs(surface));
                return Self {
                    operation,
                    access,
                    layout,
                    is_pass_through,
                    traversal_check: TraversalCheck::new(operation.request.fields),
                    is_negotiated: super::content::accept::is_negotiated(operation),
                    groups,
                    last: content,
                    postpones_parameters,
                    error_mappings: ErrorMappings::default(),
                    backlog: Backlog::default(),
                };
            };
            if content.iter().any(|phase| phase.checks_content()) {
                groups.push(content);
            }
            groups.push(next);
            rest = others;
        }
    }
}

/// Whether nothing between the check of the parameters and the handler calls the application or
/// starts an upload.
fn can_postpone_parameters(operation: &Operation, groups: &[&[Phase]]) -> bool {
    let mut later = groups.iter().skip_while(|group| **group != [Phase::Parameter]).skip(1);
    let mut formats =
        operation.request.body().into_iter().flat_map(|body| body.media).map(|media| media.format);
    later.all(|group| matches!(group, [Phase::NotAcceptable | Phase::MediaType | Phase::TooLarge]))
        && formats.all(|format| !format.is_streamed() && !matches!(format, Format::Multipart(_)))
        && operation.cursor.is_none()
        && !operation.is_pass_through()
}

/// Whether a phase has nothing to check, because the contract does not use it for this operation.
fn has_nothing_for(phase: Phase, operation: &Operation, access: &Access) -> bool {
    match phase {
        Phase::Unauthenticated => access.alternatives.is_empty(),
        Phase::NotProvisioned => true,
        Phase::Cursor => operation.cursor.is_none(),
        Phase::Gate => operation.gate.is_none(),
        Phase::NotAcceptable => operation.response_for(Fault::NotAcceptable).is_none(),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::message::{
        Draft, Read, Reader, Request, RequestSpec, Response, ResponseSpec, Write,
    };

    struct Nothing;
    impl Request for Nothing {
        const SPEC: &'static RequestSpec = &RequestSpec {
            name: "",
            method: "GET",
            path: "/",
            rivals: &[],
            security: &[],
            fields: &[],
        };
    }

    impl Response for Nothing {
        const SPECS: &'static [ResponseSpec] = &[];
    }

    impl Read for Nothing {
        fn read(_: &mut Reader<'_>) -> Option<Self> {
            None
        }
    }

    impl Write for Nothing {
        fn write(&self, _: &mut Draft) {}
    }

    static OPERATION: Operation = Operation::of::<Nothing, Nothing>();

    fn surface(phases: &'static [Phase]) -> Surface {
        let contract = "test";
        let version = "1";
        Surface {
            contract,
            version,
            phases,
            schemes: &[],
            responses: &[],
            service_errors: &[],
            operations: &[],
        }
    }

    #[test]
    fn content_is_checked_once_if_nothing_separates_its_phases() {
        use Phase::{Constraint, Gate, NotProvisioned, Parameter, Shape, TooLarge, Unreadable};
        let check = |phases, groups: &[&[Phase]], last: &[Phase]| {
            let plan = Plan::new(&surface(phases), &OPERATION);
            assert_eq!((&*plan.groups, plan.last), (groups, last));
        };
        check(
            &[Parameter, TooLarge, Unreadable, Shape],
            &[&[Parameter], &[TooLarge]],
            &[Unreadable, Shape],
        );
        check(&[Unreadable, Gate, Shape, Constraint], &[], &[Unreadable, Gate, Shape, Constraint]);
        check(
            &[Shape, NotProvisioned, Parameter, Gate],
            &[&[Shape, NotProvisioned], &[Parameter]],
            &[Gate],
        );
        let plan =
            Plan::not_provisioned(&surface(&[Shape, NotProvisioned, Constraint]), &OPERATION);
        assert_eq!(
            (&*plan.groups, plan.last),
            (&[&[Shape][..], &[NotProvisioned]][..], &[Constraint][..])
        );
    }
}
