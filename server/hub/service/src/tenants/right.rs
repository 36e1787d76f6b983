//! The things that a user can be allowed to do, in the terms of Kubernetes' authorization.

use counterpart_hub_protocol::kinds::APIBinding;
use k8s_openapi::api::authorization::v1::{
    NonResourceAttributes, ResourceAttributes, SubjectAccessReviewSpec,
};
use kube::Resource;

/// kcp allows nothing without [`Enter`](Self::Enter), so each of the others implies it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Right<'a> {
    Enter,
    /// It cannot be limited to a provider, because Kubernetes authorizes `create` before it knows
    /// the name.
    Enable,
    ChangeClaims {
        binding: &'a str,
    },
    ChangeAllClaims,
    Disable {
        binding: &'a str,
    },
    DisableAll,
    /// Pages, backends and tools. Only the hub asks for this verb, also for providers that have no
    /// binding.
    Use {
        provider: &'a str,
    },
    UseAll,
}

impl<'a> Right<'a> {
    /// The reviews of which one has to succeed, without their user.
    pub(super) fn reviews(self) -> Vec<SubjectAccessReviewSpec> {
        let Some(OnBindings { verbs, name }) = self.on_bindings() else {
            let root = NonResourceAttributes {
                verb: Some("access".to_owned()),
                path: Some("/".to_owned()),
            };
            return vec![SubjectAccessReviewSpec {
                non_resource_attributes: Some(root),
                ..Default::default()
            }];
        };
        let review = |verb: &&str| {
            let attributes = ResourceAttributes {
                verb: Some((*verb).to_owned()),
                group: Some(APIBinding::group(&()).into_owned()),
                version: Some(APIBinding::version(&()).into_owned()),
                resource: Some(APIBinding::plural(&()).into_owned()),
                name: name.map(str::to_owned),
                ..Default::default()
            };
            SubjectAccessReviewSpec { resource_attributes: Some(attributes), ..Default::default() }
        };
        verbs.iter().map(review).collect()
    }

    fn on_bindings(self) -> Option<OnBindings<'a>> {
        Some(match self {
            Self::Enter => return None,
            Self::Enable => OnBindings { verbs: &["create"], name: None },
            Self::ChangeClaims { binding } => {
                OnBindings { verbs: &["update", "patch"], name: Some(binding) }
            }
            Self::ChangeAllClaims => OnBindings { verbs: &["update", "patch"], name: None },
            Self::Disable { binding } => OnBindings { verbs: &["delete"], name: Some(binding) },
            Self::DisableAll => OnBindings { verbs: &["delete"], name: None },
            Self::Use { provider } => OnBindings { verbs: &["use"], name: Some(provider) },
            Self::UseAll => OnBindings { verbs: &["use"], name: None },
        })
    }
}

struct OnBindings<'a> {
    verbs: &'static [&'static str],
    name: Option<&'a str>,
}

/// What an administrator has to write into a role.
impl std::fmt::Display for Right<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Some(OnBindings { verbs, name }) = self.on_bindings() else {
            return f.write_str("the verb `access` on `/`");
        };
        write!(f, "the verb `{}` on `apibindings.apis.kcp.io`", verbs.join("` or `"))?;
        name.map_or(Ok(()), |name| write!(f, " with the name `{name}`"))
    }
}
