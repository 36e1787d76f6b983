//! Lets one `map_error` function receive every instantiation of a generic error type.
//!
//! A handler's `?` boxes an HTTP or gRPC client's error, whose type differs for each operation. A
//! `dyn Error` can only be downcast to a known type, so the client registers each such type here
//! when it creates an error. Neither runtime depends on the other.

use std::any::TypeId;
use std::collections::BTreeMap;
use std::error::Error;
use std::sync::{Arc, PoisonError, RwLock};

/// Returns the erased form of an error, or `None` if the error has a different type.
type Eraser = fn(&(dyn Error + 'static)) -> Option<Box<dyn Error>>;

/// Holds at most one entry per operation.
static ERASERS: RwLock<BTreeMap<TypeId, Eraser>> = RwLock::new(BTreeMap::new());

/// Records how errors of the type `E` are erased.
pub fn register<E: 'static>(eraser: Eraser) {
    let error_type = TypeId::of::<E>();
    let is_known = ERASERS.read().unwrap_or_else(PoisonError::into_inner).contains_key(&error_type);
    if !is_known {
        ERASERS.write().unwrap_or_else(PoisonError::into_inner).insert(error_type, eraser);
    }
}

/// Returns the erased form of an error, if its type is registered.
pub fn erase(error: &(dyn Error + 'static)) -> Option<Box<dyn Error>> {
    let erasers = ERASERS.read().unwrap_or_else(PoisonError::into_inner);
    erasers.values().find_map(|eraser| eraser(error))
}

/// Downcasts an error, also inside a `Box` or an `Arc`, whose `source` skips what they contain.
pub fn downcast<'a, E: Error + 'static>(error: &'a (dyn Error + 'static)) -> Option<&'a E> {
    error
        .downcast_ref::<E>()
        .or_else(|| error.downcast_ref::<Box<E>>().map(AsRef::as_ref))
        .or_else(|| error.downcast_ref::<Arc<E>>().map(AsRef::as_ref))
}
