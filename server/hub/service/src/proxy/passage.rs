//! A request on its way to a provider.

use axum::body::Body;
use http::{Request, Response};
use std::sync::{Arc, Mutex, PoisonError};

#[derive(Debug)]
enum State {
    Request(Box<Request<Body>>),
    Sent,
    Response(Box<Response<Body>>),
}

/// An extension of the request that the operation receives. Clones share their content.
#[derive(Debug, Clone)]
pub(crate) struct Passage(Arc<Mutex<State>>);

impl Passage {
    pub(super) fn new(request: Request<Body>) -> Self {
        Self(Arc::new(Mutex::new(State::Request(Box::new(request)))))
    }

    /// The original request, once.
    pub(crate) fn take_request(&self) -> Option<Request<Body>> {
        match self.replace(State::Sent) {
            State::Request(request) => Some(*request),
            _ => None,
        }
    }

    pub(crate) fn respond(&self, response: Response<Body>) {
        self.replace(State::Response(Box::new(response)));
    }

    pub(super) fn take_response(&self) -> Option<Response<Body>> {
        match self.replace(State::Sent) {
            State::Response(response) => Some(*response),
            _ => None,
        }
    }

    fn replace(&self, state: State) -> State {
        std::mem::replace(&mut *self.0.lock().unwrap_or_else(PoisonError::into_inner), state)
    }
}
