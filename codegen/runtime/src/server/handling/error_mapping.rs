//! Turning the errors of an application into problems of the contract.
//!
//! A function of the application returns the generated `Problem`, which belongs to no operation.
//! The problem is written as a response, and read back as the error enum of the operation. So an
//! operation accepts it exactly if the contract allows that response, and needs no generated
//! conversion.

use crate::message::draft::Draft;
use crate::message::{Reader, ResponseSpec, Write};
use crate::server::context::Context;
use crate::server::responses::response::write_response;
use crate::server::responses::response_check::as_message;
use crate::server::service::Service;
use counterpart_core::erasure::{downcast, erase};
use std::error::Error;
use std::fmt;
use std::marker::PhantomData;
use std::sync::Arc;

/// A router that maps application errors to the contract's problem type `P`. Created by a generated
/// router's `map_error` method.
#[must_use = "`into_service` returns the service"]
pub struct MappedRouter<P, S = ()> {
    service: Service<S>,
    mappings: ErrorMappings,
    problem: PhantomData<fn() -> P>,
}

impl<P: Write + fmt::Display + 'static, S> MappedRouter<P, S> {
    #[doc(hidden)]
    pub fn new(service: Service<S>) -> Self {
        Self { service, mappings: ErrorMappings::default(), problem: PhantomData }
    }

    /// Registers a mapper for errors of type `E` that handlers return with `?`.
    ///
    /// The mapper also runs when an `E` appears in the error's [`source`](Error::source) chain,
    /// unless an outer error has its own mapper. Return `None` to keep the error internal.
    ///
    /// You can register several mappers for one type. The server sends the first resulting problem
    /// that the operation declares, preferring one that's declared with all its properties. If the
    /// operation doesn't declare any of them, the error stays internal and the problem is logged.
    ///
    /// For example, if one operation's 404 uses the `Reason` schema and another's uses `Report`,
    /// call `map_error` twice, once for each body. If an operation declares neither problem in
    /// full, any properties missing from its schema are dropped.
    ///
    /// Each operation sends the problem in the form it declares for that status. If its 404 has no
    /// body, the caller gets a 404 without the `Reason`. A `4XX` or `default` response declares
    /// every status it covers, as long as the problem's body is valid for it.
    ///
    /// Authenticator errors aren't mapped, so a missing session can't turn into an operation's 404.
    ///
    /// When an error is mapped to a problem, the server logs its cause and source location at
    /// `DEBUG` level, or at `ERROR` level if the status is 500 or above.
    ///
    /// # Errors from other services
    ///
    /// A mapper for `client::Error` receives the error from any call or pager, from any generated
    /// client. Use each contract's `DocumentedError` enum to tell their errors apart:
    ///
    /// ```
    /// use api::prelude::*;
    /// use gitea::{DocumentedError, client};
    ///
    /// fn gitea_problem(error: &client::Error) -> Option<Problem> {
    ///     let message = match DocumentedError::from_error(error)? {
    ///         DocumentedError::Conflict => "the name is taken",
    ///         DocumentedError::UnprocessableContent => "the name isn't allowed",
    ///     };
    ///     Some(types::Refusal::new(message).into())
    /// }
    ///
    /// fn service(api: impl Api) -> Service {
    ///     Router { api }.map_error(gitea_problem).into_service()
    /// }
    /// ```
    ///
    /// This mapper is skipped if any error in the chain has a mapper for its exact type, such as
    /// `client::Error<GetPetError>`, or the `io::Error` behind a refused connection.
    ///
    /// # Wrapped errors
    ///
    /// Suppose you've registered a mapper for `StoreError`:
    ///
    /// | The handler uses `?` on | Is `StoreError` found? |
    /// |---|---|
    /// | `Box<dyn Error + Send + Sync>`, `Box<StoreError>` or `Arc<StoreError>` | yes |
    /// | your own enum, using `#[from]` or `#[source]` | yes |
    /// | your own enum, using `#[error(transparent)]` | no |
    /// | `anyhow::Error`, after `.context("…")` | yes |
    /// | `anyhow::Error` without context | no |
    ///
    /// In both "no" cases, the outer error omits the `StoreError` from its source chain, so the
    /// mapper isn't called and the caller usually gets a 500. However, the router still finds
    /// errors wrapped by the `StoreError`. If you've also mapped `io::Error` to 404, a `StoreError`
    /// caused by an I/O error becomes a 404, even if its own mapper would keep it internal. To
    /// avoid both problems, register a mapper for the transparent enum itself, and add context to
    /// any `anyhow::Error`.
    pub fn map_error<E: Error + 'static>(
        mut self,
        map: impl Fn(&E) -> Option<P> + Send + Sync + 'static,
    ) -> Self {
        self.mappings.0.push(Arc::new(Typed { map, error: PhantomData }));
        self
    }

    /// Converts the router into a tower service, which can in turn be converted into an
    /// `axum::Router`.
    pub fn into_service(self) -> Service<S> {
        self.service.with_error_mappings(&self.mappings)
    }
}

impl<P, S> fmt::Debug for MappedRouter<P, S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("MappedRouter").field(&self.service).finish()
    }
}

/// The functions of a service, in the order in which they were added.
#[derive(Clone, Default)]
pub(crate) struct ErrorMappings(Vec<Arc<dyn Mapping>>);

/// The error enum of an operation, without its type.
pub(crate) struct DeclaredErrors<'a> {
    pub(crate) specs: &'static [ResponseSpec],
    /// Reads the enum, keeps it, and returns whether that has succeeded.
    pub(crate) read: &'a mut dyn FnMut(&mut Reader<'_>) -> bool,
}

/// What the functions have made of an error.
pub(crate) enum Mapped {
    /// The operation's error was read, and has this status.
    Problem(u16),
    /// The error stays internal. The text names the problems that the operation does not declare.
    Internal(Option<String>),
}

/// Whether the operation's type for the body has all properties of a problem.
enum Fit {
    Whole,
    Partial,
}

impl ErrorMappings {
    pub(crate) fn apply(
        &self,
        cause: &(dyn Error + 'static),
        context: &Context,
        declared: &mut DeclaredErrors<'_>,
    ) -> Mapped {
        // The outermost error with a function decides. If that returns `None` for a failed disk,
        // the function for `io::Error` must not make a 404 of it.
        let chain = std::iter::successors(Some(cause), |&error| error.source());
        if let Some(error) = chain.clone().find(|error| self.has_function_for(*error)) {
            return self.run_functions(error, context, declared);
        }

        match chain.filter_map(erase).find(|erased| self.has_function_for(&**erased)) {
            Some(erased) => self.run_functions(&*erased, context, declared),
            None => Mapped::Internal(None),
        }
    }

    fn has_function_for(&self, error: &(dyn Error + 'static)) -> bool {
        self.0.iter().any(|mapping| mapping.applies_to(error))
    }

    fn run_functions(
        &self,
        error: &(dyn Error + 'static),
        context: &Context,
        declared: &mut DeclaredErrors<'_>,
    ) -> Mapped {
        let mut undeclared = Vec::new();
        let mut partial = None;
        for problem in self.0.iter().filter_map(|mapping| mapping.problem_of(error)) {
            let mut draft = write_response(context, &*problem, false).draft;
            match declared.accept(&mut draft) {
                Ok(Fit::Whole) => return Mapped::Problem(draft.status),
                Ok(Fit::Partial) => partial = partial.or(Some(problem)),
                Err(reasons) if reasons.is_empty() => undeclared.push(problem.to_string()),
                Err(reasons) => {
                    undeclared.push(format!("{problem} in this form ({})", reasons.join("; ")));
                }
            }
        }

        // A type without required properties accepts any body, so a later function may fit better.
        if let Some(problem) = partial {
            let mut draft = write_response(context, &*problem, false).draft;
            if declared.accept(&mut draft).is_ok() {
                return Mapped::Problem(draft.status);
            }
        }

        let operation = context.operation().id;
        let text = || format!("{operation} does not declare {}", undeclared.join(" or "));
        Mapped::Internal((!undeclared.is_empty()).then(text))
    }
}

impl fmt::Debug for ErrorMappings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "ErrorMappings({})", self.0.len())
    }
}

impl DeclaredErrors<'_> {
    /// Reads a problem as an error of the operation. If the operation has a response for its status
    /// and code, the error says why the problem does not fit it.
    fn accept(&mut self, draft: &mut Draft) -> Result<Fit, Vec<String>> {
        let (variant, spec) = self.response_for(draft).ok_or_else(Vec::new)?;
        if !draft.faults.is_empty() {
            return Err(std::mem::take(&mut draft.faults));
        }

        let payload = std::mem::take(&mut draft.payload);
        let message = as_message(draft, payload, variant, spec).map_err(|reason| vec![reason])?;
        let mut is_read = false;
        let mut dropped = 0;
        let faults = message.visit(&mut |reader| {
            is_read = (self.read)(reader);
            dropped = reader.take_undeclared();
        });
        if !faults.is_empty() {
            return Err(faults.sentences(spec.fields));
        }
        if !is_read {
            return Err(vec!["the body is missing, or has the wrong media type".to_owned()]);
        }
        Ok(if dropped == 0 { Fit::Whole } else { Fit::Partial })
    }

    /// The response that a client would take the problem for, and its index: one with the closest
    /// status, and with the same code or none.
    fn response_for(&self, draft: &Draft) -> Option<(usize, &'static ResponseSpec)> {
        let fit = |spec: &ResponseSpec| spec.statuses.fit(draft.status);
        let closest = self.specs.iter().map(fit).max().filter(|closest| *closest > 0)?;
        let with_code = |code: Option<&str>| {
            let mut specs = self.specs.iter().enumerate();
            specs.find(|(_, spec)| fit(spec) == closest && spec.code == code)
        };
        with_code(draft.code).or_else(|| with_code(None))
    }
}

/// The result of a function, without its type.
trait MappedProblem: Write + fmt::Display {}

impl<P: Write + fmt::Display> MappedProblem for P {}

/// A function of the application, without its types.
trait Mapping: Send + Sync {
    fn applies_to(&self, error: &(dyn Error + 'static)) -> bool;

    fn problem_of(&self, error: &(dyn Error + 'static)) -> Option<Box<dyn MappedProblem>>;
}

struct Typed<E, F> {
    map: F,
    error: PhantomData<fn(&E)>,
}

impl<E, P, F> Mapping for Typed<E, F>
where
    E: Error + 'static,
    P: MappedProblem + 'static,
    F: Fn(&E) -> Option<P> + Send + Sync,
{
    fn applies_to(&self, error: &(dyn Error + 'static)) -> bool {
        downcast::<E>(error).is_some()
    }

    fn problem_of(&self, error: &(dyn Error + 'static)) -> Option<Box<dyn MappedProblem>> {
        Some(Box::new((self.map)(downcast(error)?)?))
    }
}
