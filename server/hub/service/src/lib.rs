//! The hub of a platform whose APIs come from independent providers.
//!
//! The hub works on a [kcp](https://kcp.io) control plane, where every provider and every tenant
//! has a workspace:
//!
//! | module | task |
//! |---|---|
//! | `platform` | creates the workspaces and kinds that all others need |
//! | `provision` | gives each provider a workspace and a kubeconfig |
//! | `catalogue` | knows all providers, and whether they are ready |
//! | `claims` | completes the permission claims on kinds of other providers |
//! | `health` | checks providers' backends, and retries failed checks |
//! | `enablement`, `tenants` | add the API of a provider to a tenant's workspace |
//! | `proxy` | passes requests on to providers and to the control plane |
//! | `mcp` | offers the tools of all providers of a workspace as one MCP server |
//! | `portal` | serves the page for tenants |
//! | `sign_in` | gets their tokens from an OpenID Connect issuer |
//! | `monitor` | reports readiness and metrics |
//! | `leader` | elects the replica that runs the controllers |
//! | `handlers` | implements the operations of the contract with all of these |
//!
//! Nothing is stored outside the control plane, so several hubs can work at the same time.
//!
//! ```no_run
//! # async fn example(settings: counterpart_hub::Settings) -> Result<(), counterpart_process::Failure> {
//! let server = counterpart_hub::start(settings).await?;
//! println!("listening on http://{}", server.address());
//! server.stop().await;
//! # Ok(())
//! # }
//! ```

mod catalogue;
mod claims;
pub mod command;
mod enablement;
mod handlers;
mod health;
mod leader;
mod mcp;
mod monitor;
mod platform;
mod portal;
mod provider_tokens;
mod provision;
mod proxy;
mod public_address;
mod recent;
mod serve;
pub mod settings;
mod sign_in;
mod signing_keys;
mod tenants;

pub use self::catalogue::AddressPolicy;
pub use self::platform::connect;
pub use self::provision::{Provisioner, provider_kubeconfig};
pub use self::serve::{RunningServer, start};
pub use self::settings::Settings;
