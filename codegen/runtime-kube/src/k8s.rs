//! The types of k8s-openapi that fields of generated structs can have.

use k8s_openapi::jiff::Timestamp;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::part::{Part, Read};

pub use k8s_openapi::ByteString;
pub use k8s_openapi::api::core::v1::{
    Affinity, ConfigMapKeySelector, Container, ContainerPort, EnvFromSource, EnvVar, EnvVarSource, HostAlias,
    Lifecycle, LocalObjectReference, NodeAffinity, NodeSelector, ObjectReference, PersistentVolumeClaimSpec,
    PodAffinity, PodAntiAffinity, PodDNSConfig, PodSecurityContext, PodSpec, PodTemplateSpec, Probe,
    ResourceRequirements, SeccompProfile, SecretKeySelector, SecretReference, SecurityContext, Toleration,
    TopologySpreadConstraint, TypedLocalObjectReference, Volume, VolumeMount,
};
pub use k8s_openapi::apimachinery::pkg::api::resource::Quantity;
pub use k8s_openapi::apimachinery::pkg::apis::meta::v1::{
    Condition, LabelSelector, LabelSelectorRequirement, ObjectMeta, Time,
};
pub use k8s_openapi::apimachinery::pkg::util::intstr::IntOrString;

macro_rules! parts {
    ($($name:ident $(= $zero:expr)?,)*) => { $(
        // `inline` leaves the large code of serde for these types to the crates that use them.
        impl Part for $name {
            #[inline]
            fn read(value: &Value) -> Option<Read<Self>> {
                read(value)
            }
            #[inline]
            fn write(&self) -> Value {
                write(self)
            }
            #[inline]
            fn zero() -> Self {
                parts!(@zero $($zero)?)
            }
        }
    )* };
    (@zero) => { Self::default() };
    (@zero $zero:expr) => { $zero };
}

parts! {
    ByteString, IntOrString, LabelSelector, LabelSelectorRequirement, ObjectMeta, Quantity,
    Affinity, ConfigMapKeySelector, Container, ContainerPort, EnvFromSource, EnvVar, EnvVarSource, HostAlias,
    Lifecycle, LocalObjectReference, NodeAffinity, NodeSelector, ObjectReference, PersistentVolumeClaimSpec,
    PodAffinity, PodAntiAffinity, PodDNSConfig, PodSecurityContext, PodSpec, PodTemplateSpec, Probe,
    ResourceRequirements, SeccompProfile, SecretKeySelector, SecretReference, SecurityContext, Toleration,
    TopologySpreadConstraint, TypedLocalObjectReference, Volume, VolumeMount,
    Time = Self(Timestamp::UNIX_EPOCH),
    Condition = Self {
        last_transition_time: Time::zero(),
        message: String::new(),
        observed_generation: None,
        reason: String::new(),
        status: String::new(),
        type_: String::new(),
    },
}

fn read<T: Part + DeserializeOwned>(value: &Value) -> Option<Read<T>> {
    let part = T::deserialize(value).ok().or_else(|| salvage(value))?;
    Some(Read { is_exact: part.write() == *value, part })
}

/// Reads those properties of an object that the type can hold, so that one odd value does not hide the others.
fn salvage<T: Part + DeserializeOwned>(value: &Value) -> Option<T> {
    let mut usable = T::zero().write();
    for (name, property) in value.as_object()? {
        let mut attempt = usable.clone();
        attempt.as_object_mut()?.insert(name.clone(), property.clone());
        if T::deserialize(&attempt).is_ok() {
            usable = attempt;
        }
    }
    T::deserialize(&usable).ok()
}

fn write(part: &impl Serialize) -> Value {
    // Only maps with other keys than strings have no JSON form, and these types have none.
    serde_json::to_value(part).unwrap_or_default()
}
