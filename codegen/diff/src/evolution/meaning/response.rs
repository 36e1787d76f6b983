//! Responses, successful and not.

use counterpart_model::{ErrorCase, ErrorKind, Response, Status};

use super::super::graph::{Node, Part, Role};
use super::Builder;

impl<'c> Builder<'c, '_> {
    /// Adds a response that reports success.
    pub(super) fn response(&mut self, operation: &mut Node, response: &'c Response) {
        let Response { status, headers, media, origin, rust: _, docs: _, choice: _ } = response;
        let mut node =
            Node { role: Role::Response { status: *status, is_error: false }, ..Node::default() };
        self.headers(&mut node, headers);
        self.media(&mut node, media);
        self.locate(&mut node, origin.span);
        operation.part(Part::Response(name(*status)), self.graph.add(node));
    }

    /// Adds a response that reports an error.
    pub(super) fn error(&mut self, operation: &mut Node, case: &'c ErrorCase) {
        let ErrorCase { status, kind, origin, rust: _, docs: _ } = case;
        let mut node =
            Node { role: Role::Response { status: *status, is_error: true }, ..Node::default() };
        match kind {
            ErrorKind::Coded(id) => {
                let Some(problem) = self.contract.problems.get(id.0 as usize) else { return };
                let words = format!("{}: problem code `{}`", name(*status), problem.code);
                let problem = self.problem(*id, problem);
                operation.part(Part::Response(words), problem);
                return self.unread_problem_parts(operation, &name(*status), origin.span);
            }
            ErrorKind::Codeless { headers, media, choice: _ } => {
                self.headers(&mut node, headers);
                self.media(&mut node, media);
            }
            ErrorKind::Bare { headers } => self.headers(&mut node, headers),
        }
        self.locate(&mut node, origin.span);
        operation.part(Part::Response(name(*status)), self.graph.add(node));
    }
}

fn name(status: Status) -> String {
    match status {
        Status::Exact(status) => format!("response {status}"),
        Status::Range(hundreds) => format!("response {hundreds}XX"),
        Status::Default => "default response".to_owned(),
    }
}
