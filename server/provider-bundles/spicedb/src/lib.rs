//! SpiceDB as the checker of the provider-bundle service.
