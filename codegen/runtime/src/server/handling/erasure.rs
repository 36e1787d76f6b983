//! Lets one `map_error` function receive every instantiation of a generic error type.
//!
//! A handler's `?` boxes a `client::Error<E>`, where `E` differs for each operation. A `dyn Error`
//! can only be downcast to a known type, so the client registers each such type here when it
//! creates an error. The table holds at most one entry per operation.

use std::any::TypeId;
use std::collections::BTreeMap;
use std::error::Error;
use std::sync::{PoisonError, RwLock};

/// Returns the erased form of an error, or `None` if the error has a different type.
type Eraser = fn(&(dyn Error + 'static)) -> Option<Box<dyn Error>>;

static ERASERS: RwLock<BTreeMap<TypeId, Eraser>> = RwLock::new(BTreeMap::new());

#[cfg(feature = "client")]
pub(crate) fn register_eraser(error_type: TypeId, eraser: Eraser) {
    let is_known = ERASERS.read().unwrap_or_else(PoisonError::into_inner).contains_key(&error_type);
    if !is_known {
        ERASERS.write().unwrap_or_else(PoisonError::into_inner).insert(error_type, eraser);
    }
}

pub(super) fn erase(error: &(dyn Error + 'static)) -> Option<Box<dyn Error>> {
    let erasers = ERASERS.read().unwrap_or_else(PoisonError::into_inner);
    erasers.values().find_map(|eraser| eraser(error))
}
