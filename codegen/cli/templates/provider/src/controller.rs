//! A controller that keeps each greeting's `status.message` up to date.

use api::Greeting;
use api::counterpart_kube::merge_patch;
use api::greeting::{GreetingSpec, Tone};
use counterpart_provider::Error;
use counterpart_provider::k8s_openapi::api::core::v1::ConfigMap;
use counterpart_provider::kube::api::{Patch, PatchParams};
use counterpart_provider::kube::runtime::controller::Action;
use counterpart_provider::kube::{self, Api, Client, ResourceExt};
use std::time::Duration;

/// Reconciles one greeting. The `workspace` client is scoped to the tenant that created it.
pub(crate) async fn reconcile(greeting: Greeting, workspace: Client) -> Result<Action, Error> {
    let signature = read_signature(workspace.clone()).await?;
    let message = compose(&greeting.spec, signature.as_deref());

    let mut updated = greeting.clone();
    updated.status.get_or_insert_default().message = Some(message);
    if updated != greeting {
        let patch = Patch::Merge(merge_patch(&greeting, &updated)?);
        Api::<Greeting>::all(workspace)
            .patch_status(&greeting.name_any(), &PatchParams::default(), &patch)
            .await?;
    }
    // Requeue periodically, since editing the signature doesn't trigger a reconcile.
    Ok(Action::requeue(Duration::from_mins(5)))
}

/// Reads the optional signature from the `greetings` config map.
///
/// Tenants can reject our permission claim, so a 403 is treated as "no signature".
async fn read_signature(workspace: Client) -> Result<Option<String>, Error> {
    match Api::<ConfigMap>::default_namespaced(workspace).get("greetings").await {
        Ok(settings) => Ok(settings.data.and_then(|mut data| data.remove("signature"))),
        Err(kube::Error::Api(status)) if matches!(status.code, 403 | 404) => Ok(None),
        Err(error) => Err(error.into()),
    }
}

fn compose(spec: &GreetingSpec, signature: Option<&str>) -> String {
    let message = match spec.tone_or_default() {
        // A newer release of this provider may have added a tone.
        Tone::Friendly | Tone::Unrecognized(_) => format!("Hello, {}!", spec.recipient),
        Tone::Formal => format!("Good day, {}.", spec.recipient),
    };
    match signature {
        Some(signature) => format!("{message} Yours, {signature}"),
        None => message,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn greetings_are_friendly_by_default() {
        let spec = GreetingSpec { recipient: "Grace".to_owned(), ..GreetingSpec::default() };
        assert_eq!(compose(&spec, Some("Ada")), "Hello, Grace! Yours, Ada");
    }
}
