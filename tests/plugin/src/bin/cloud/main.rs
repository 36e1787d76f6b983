//! A provider with real data and no scruples: it deletes whatever a host asks for, so only the host
//! protects the data.
//!
//! A stack consists of volumes, which are the files `CLOUD_ROOT/REGION/STACK/volumes/NAME.KIND`.
//! The settings map names to kinds, and a new kind or region replaces a volume. Like a real cloud,
//! it finds resources only in the region of a request. It writes the ownership in a request to
//! `CLOUD_ROOT/ownership`.
//!
//! | variable | effect |
//! |---|---|
//! | `CLOUD_FAULT=apply:refuse` | `apply` fails before it changes anything; a dry run or a verification is called `check` |
//! | `CLOUD_FAULT=apply:partly` | `apply` fails after its first half |
//! | `CLOUD_FAULT=apply:crash` | the process ends after the first half |
//! | `CLOUD_FAULT=apply:pause` | after the first half, it creates `CLOUD_ROOT/paused` and waits until that is deleted |
//! | `CLOUD_NO_PREVIEW=1` | it does not offer `Preview` |
//! | `CLOUD_TRUNCATED=1` | its preview has no counts, and calls its list truncated |
//! | `CLOUD_TOKEN=x` | the setting `token` must be `x` |
//! | `CLOUD_HEALTH=unknown` | `status` cannot tell the health |
//! | `CLOUD_HEALTH=lenient` | `status` reports a wrong token as an unavailable stack |

mod operations;
mod volumes;

use std::process::ExitCode;

fn main() -> ExitCode {
    counterpart_plugin_sdk::serve(operations::Cloud)
}
