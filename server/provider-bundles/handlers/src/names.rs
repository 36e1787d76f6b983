//! Names from the authorization schema that the code uses directly. The contract contains the
//! others.

pub(crate) const PLATFORM: &str = "platform";
/// The id of the only object of type `platform`.
pub(crate) const PLEXSPHERE: &str = "plexsphere";
pub(crate) const BUNDLE: &str = "provider_bundle";
pub(crate) const CLOUD: &str = "cloud";

/// The relation from a bundle to its platform.
pub(crate) const PARENT: &str = "parent";
pub(crate) const BUNDLE_ADMIN: &str = "bundle_admin";
pub(crate) const CLOUD_ADMIN: &str = "cloud_admin";

/// The weakest permission on a bundle or a Cloud: to know that it exists.
pub(crate) const OBSERVE: &str = "observe";
/// The weakest permission on the platform.
pub(crate) const READ: &str = "read";
