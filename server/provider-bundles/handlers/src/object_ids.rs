//! The ids under which the service checks its objects. A relationship with any other id would have
//! no effect.

use std::fmt;

use counterpart_relationships::{Object, Relationship};
use uuid::Uuid;

use crate::names::{BUNDLE, CLOUD, PLATFORM, PLEXSPHERE};

/// An id that no object of its type can have.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnknownId {
    object_type: String,
    id: String,
}

impl fmt::Display for UnknownId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { object_type, id } = self;
        if object_type == PLATFORM {
            write!(
                f,
                "there is no `{PLATFORM}:{id}`; the only platform is `{PLATFORM}:{PLEXSPHERE}`"
            )
        } else {
            write!(
                f,
                "`{id}` is not the id of a {object_type}; use the UUID in its property `id`, not \
                 its slug"
            )
        }
    }
}

impl std::error::Error for UnknownId {}

/// Spells the UUID of a bundle or a Cloud as checks do: in lower case and with hyphens.
pub fn with_canonical_id(relationship: &Relationship) -> Result<Relationship, UnknownId> {
    let object = relationship.object();
    let subject = relationship.subject();
    canonical_id(subject.object_type(), subject.id())?;
    let id = canonical_id(object.object_type(), object.id())?;
    let respelled = Object::new(object.object_type(), &id)
        .and_then(|object| Relationship::new(object, relationship.relation(), subject.clone()));
    Ok(respelled.unwrap_or_else(|_| relationship.clone()))
}

fn canonical_id(object_type: &str, id: &str) -> Result<String, UnknownId> {
    let canonical = match object_type {
        BUNDLE | CLOUD => {
            Uuid::try_parse(id).ok().filter(|id| id.get_version_num() == 7).map(|id| id.to_string())
        }
        PLATFORM => (id == PLEXSPHERE).then(|| id.to_owned()),
        _ => Some(id.to_owned()),
    };
    canonical.ok_or_else(|| UnknownId { object_type: object_type.to_owned(), id: id.to_owned() })
}

#[cfg(test)]
mod tests {
    use super::*;

    const ID: &str = "0198c2f4-7a10-7c3e-9b2a-4f1d2e3c5a60";

    fn canonical(text: &str) -> Option<String> {
        with_canonical_id(&text.parse().unwrap()).ok().map(|relationship| relationship.to_string())
    }

    #[test]
    fn only_uuids_of_bundles_and_clouds_are_respelled() {
        for id in [ID.to_owned(), ID.to_uppercase(), ID.replace('-', "")] {
            assert_eq!(
                canonical(&format!("cloud:{id}#viewer@user:Ada")),
                Some(format!("cloud:{ID}#viewer@user:Ada"))
            );
        }
        let group = format!("group:{0}#member@user:{0}", ID.to_uppercase());
        assert_eq!(canonical(&group), Some(group));
    }

    #[test]
    fn ids_that_no_object_has_are_rejected() {
        for text in [
            "provider_bundle:aws-core#viewer@user:ada",
            "cloud:0198c2f4-7a10-4c3e-9b2a-4f1d2e3c5a60#viewer@user:ada",
            "platform:main#admin@user:ada",
            &format!("provider_bundle:{ID}#parent@platform:Plexsphere"),
        ] {
            assert_eq!(canonical(text), None, "{text}");
        }
    }
}
