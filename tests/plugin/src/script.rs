//! A script that controls the test implementation and records its requests.

use std::collections::VecDeque;
use std::sync::{Mutex, MutexGuard, PoisonError};

use counterpart_grpc::Call;
use plugin::types::OperationError;
use prost::Message;
use tokio::sync::Notify;

/// The behaviour of the next call.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Act {
    /// Return the prepared message, or a small one.
    Succeed,
    /// Fail with this error code.
    Fail(&'static str),
    Panic,
    /// Wait for the cancellation, record it, and keep waiting.
    Wait,
    /// Send the first event, then wait for [`Script::release`].
    Hold,
}

/// The behaviour of the implementation, and a record of what it received.
#[derive(Debug)]
pub struct Script {
    act: Mutex<Act>,
    requests: Mutex<Vec<Vec<u8>>>,
    answers: Mutex<VecDeque<Vec<u8>>>,
    error: Mutex<Option<OperationError>>,
    release: Notify,
    cancelled: Notify,
}

impl Default for Script {
    fn default() -> Self {
        Self {
            act: Mutex::new(Act::Succeed),
            requests: Mutex::default(),
            answers: Mutex::default(),
            error: Mutex::default(),
            release: Notify::new(),
            cancelled: Notify::new(),
        }
    }
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Script {
    /// Sets the behaviour from now on.
    pub fn act(&self, act: Act) {
        *locked(&self.act) = act;
    }

    /// Prepares an encoded message for a response.
    pub fn prepare(&self, message: Vec<u8>) {
        locked(&self.answers).push_back(message);
    }

    /// Prepares the error that follows the prepared messages.
    pub fn prepare_error(&self, error: OperationError) {
        *locked(&self.error) = Some(error);
    }

    /// Whether the next call will fail.
    pub fn has_error(&self) -> bool {
        locked(&self.error).is_some() || self.code().is_some()
    }

    /// Takes the prepared error.
    pub fn take_error(&self) -> Option<OperationError> {
        locked(&self.error).take()
    }

    /// Takes the requests that were received since the last time.
    pub fn take_requests(&self) -> Vec<Vec<u8>> {
        std::mem::take(&mut locked(&self.requests))
    }

    /// Continues calls with [`Act::Hold`].
    pub fn release(&self) {
        self.release.notify_one();
    }

    /// Waits until one more handler has noticed its cancellation.
    pub async fn until_cancelled(&self) {
        self.cancelled.notified().await;
    }

    /// Records a request.
    pub fn saw(&self, request: &impl Message) {
        locked(&self.requests).push(request.encode_to_vec());
    }

    /// Takes the next prepared message, or returns an empty one.
    ///
    /// # Panics
    ///
    /// If a message of another type was prepared.
    pub fn answer<M: Message + Default>(&self) -> M {
        let prepared = locked(&self.answers).pop_front();
        prepared.map_or_else(M::default, |bytes| {
            M::decode(bytes.as_slice()).expect("prepared messages can be read")
        })
    }

    /// Takes all prepared messages.
    ///
    /// # Panics
    ///
    /// If a message of another type was prepared.
    pub fn answers<M: Message + Default>(&self) -> Vec<M> {
        let prepared = std::mem::take(&mut *locked(&self.answers));
        let read =
            |bytes: Vec<u8>| M::decode(bytes.as_slice()).expect("prepared messages can be read");
        prepared.into_iter().map(read).collect()
    }

    /// The code of [`Act::Fail`].
    pub fn code(&self) -> Option<&'static str> {
        match *locked(&self.act) {
            Act::Fail(code) => Some(code),
            _ => None,
        }
    }

    /// Panics or waits, if the script demands it.
    ///
    /// # Panics
    ///
    /// With [`Act::Panic`].
    #[allow(clippy::panic, reason = "a panic is what the test is about")]
    pub async fn perform(&self, call: &Call) {
        let act = locked(&self.act).clone();
        match act {
            Act::Succeed | Act::Fail(_) => {}
            Act::Panic => {
                panic!("the body was told to panic; its words stay on this side: hunter2")
            }
            Act::Wait => {
                call.cancelled().await;
                self.cancelled.notify_one();
                std::future::pending::<()>().await;
            }
            Act::Hold => self.release.notified().await,
        }
    }
}
