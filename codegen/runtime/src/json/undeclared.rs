//! The properties that a client keeps although the contract doesn't declare them.

use std::collections::BTreeMap;
use std::fmt;
use std::ops::{Deref, DerefMut};

use crate::json::Json;

type Map = BTreeMap<String, Json>;

/// The properties of a fetched object that the contract doesn't declare. A client sends them back
/// with the object, so that an update doesn't erase them.
///
/// It dereferences to a map. The struct that holds it leaves it out of `==`, `Hash` and `Debug`, so
/// unknown properties never make two objects differ, or reach a log.
///
/// ```
/// use counterpart::{Json, UndeclaredProperties};
///
/// let mut additional = UndeclaredProperties::default();
/// additional.insert("locked".to_owned(), Json::of(&true));
/// assert_eq!(additional["locked"].as_bool(), Some(true));
/// ```
// Most objects have none, and even an empty `BTreeMap` needs a function call to be dropped.
#[derive(Clone, Default)]
#[allow(clippy::box_collection, reason = "see above")]
pub struct UndeclaredProperties(Option<Box<Map>>);

impl Deref for UndeclaredProperties {
    type Target = Map;

    fn deref(&self) -> &Map {
        static EMPTY: Map = Map::new();
        self.0.as_deref().unwrap_or(&EMPTY)
    }
}

impl DerefMut for UndeclaredProperties {
    fn deref_mut(&mut self) -> &mut Map {
        self.0.get_or_insert_default()
    }
}

impl From<Map> for UndeclaredProperties {
    fn from(map: Map) -> Self {
        Self(Some(Box::new(map)))
    }
}

impl From<UndeclaredProperties> for Map {
    fn from(properties: UndeclaredProperties) -> Self {
        properties.0.map_or_default(|map| *map)
    }
}

impl PartialEq for UndeclaredProperties {
    fn eq(&self, other: &Self) -> bool {
        **self == **other
    }
}

impl Eq for UndeclaredProperties {}

impl fmt::Debug for UndeclaredProperties {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (**self).fmt(f)
    }
}

/// Gives every type a constant that `object!` shadows for a struct with [`UndeclaredProperties`].
pub trait WithoutUndeclared {
    /// Whether the type has such a field.
    const HAS_UNDECLARED_PROPERTIES: bool = false;
}

impl<T> WithoutUndeclared for T {}

/// Stops a server from compiling if another crate's structs keep undeclared properties.
///
/// ```compile_fail,E0080
/// counterpart::object! {
///     pub struct Pet, open {
///         ..
///         pub additional: counterpart::UndeclaredProperties = undeclared,
///     }
/// }
/// counterpart::without_undeclared!("a server cannot use this type", Pet);
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! without_undeclared {
    ($message:literal, $($name:ty),* $(,)?) => {
        const _: () = {
            #[allow(unused_imports, reason = "the types may shadow its constant")]
            use $crate::__private::WithoutUndeclared as _;
            $(assert!(!<$name>::HAS_UNDECLARED_PROPERTIES, $message);)*
        };
    };
}
