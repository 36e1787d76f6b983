//! A portal where a team orders repositories. Gitea keeps them, and a billing service charges for
//! them.

mod handlers;

/// The contract of the portal.
pub mod api {
    include!(concat!(env!("OUT_DIR"), "/portal/mod.rs"));
}

/// The client of the billing service.
pub mod billing {
    include!(concat!(env!("OUT_DIR"), "/billing/mod.rs"));
}

/// The client of Gitea.
pub mod gitea {
    include!(concat!(env!("OUT_DIR"), "/gitea/mod.rs"));
}

/// The clients that the handlers use.
pub struct App {
    pub gitea: gitea::client::Client,
    pub billing: billing::client::Client,
}
