//! The trait that an author implements for each type of resource.

use std::collections::BTreeSet;

use counterpart_process::Failure;
use provisioner::types::Kind;
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::effect::Effect;
use crate::target::Target;

/// The property of an inspection's `spec` that contains the texts of [`Resource::damage`]. No
/// setting may have this name.
///
/// The provisioner API only knows drift of settings. `counterpart-control` also treats this
/// property as drift.
pub const DAMAGE: &str = counterpart_provisioner_protocol::DAMAGE;

/// A type of resource that a provisioner manages.
///
/// Each method works on a single resource. Any error converts into a [`Failure`] with `?`. Its text
/// is shown to the users of the control plane, so it must not contain secrets.
///
/// The changes of a change set run concurrently. Change sets of one application and type are
/// applied in order of arrival, so a resource is never changed twice at the same time. Methods can
/// be cancelled or killed at any point; the control plane then repeats the change.
pub trait Resource: Send + Sync + 'static {
    /// The category of the type in the catalogue.
    const KIND: Kind;
    /// The name of the type in the catalogue, such as `postgres`.
    const TYPE: &'static str;
    /// What holds for every update of this type. If that depends on the settings, implement
    /// [`effect_of_apply`](Self::effect_of_apply).
    const UPDATE_EFFECT: Effect = Effect::Unknown;
    /// The settings that users choose. Settings that the type does not declare are refused.
    ///
    /// A setting that [`inspect`](Self::inspect) cannot read has to be an `Option`.
    type Settings: Serialize + DeserializeOwned + Send + Sync;
    /// What other resources can use, such as an address; `()` if there is nothing. Use
    /// [`SecretUrl`](crate::SecretUrl) for sensitive values.
    type Outputs: Serialize + Send;

    /// Checks whether [`apply`](Self::apply) can succeed with these settings. Must not change
    /// anything.
    ///
    /// The starter describes what `apply` would change; it compares the settings with those from
    /// [`inspect`](Self::inspect).
    fn plan(
        &self,
        target: &Target,
        settings: &Self::Settings,
    ) -> impl Future<Output = Result<(), Failure>> + Send {
        let _ = (target, settings);
        std::future::ready(Ok(()))
    }

    /// Tells users what else [`apply`](Self::apply) would do, such as
    /// `the disk is replaced, and its data is lost`.
    ///
    /// It is called after [`plan`](Self::plan), and its text follows that of the starter. Must not
    /// change anything.
    fn describe_apply(
        &self,
        target: &Target,
        settings: &Self::Settings,
    ) -> impl Future<Output = Result<Option<String>, Failure>> + Send {
        let _ = (target, settings);
        std::future::ready(Ok(None))
    }

    /// Tells the control plane what [`apply`](Self::apply) would do to the data of a resource that
    /// exists. Must not change anything.
    ///
    /// The default is [`UPDATE_EFFECT`](Self::UPDATE_EFFECT), which also counts while a setting is
    /// not known yet.
    ///
    /// The text of `describe_apply` does not state an effect.
    fn effect_of_apply(
        &self,
        target: &Target,
        settings: &Self::Settings,
    ) -> impl Future<Output = Result<Effect, Failure>> + Send {
        let _ = (target, settings);
        std::future::ready(Ok(Self::UPDATE_EFFECT))
    }

    /// Checks whether [`remove`](Self::remove) can succeed, and tells users what it would delete;
    /// `None` if there is nothing. Must not change anything.
    ///
    /// The default is `all its data is deleted` for a resource that [`inspect`](Self::inspect)
    /// finds.
    fn plan_removal(
        &self,
        target: &Target,
    ) -> impl Future<Output = Result<Option<String>, Failure>> + Send {
        async { Ok(self.inspect(target).await?.map(|_| "all its data is deleted".to_owned())) }
    }

    /// Creates the resource, or changes it to these settings. Must succeed if there is nothing left
    /// to do.
    fn apply(
        &self,
        target: &Target,
        settings: Self::Settings,
    ) -> impl Future<Output = Result<Self::Outputs, Failure>> + Send;

    /// Removes the resource. Must succeed if it does not exist.
    fn remove(&self, target: &Target) -> impl Future<Output = Result<(), Failure>> + Send;

    /// Reads the present settings; `None` if the resource does not exist.
    ///
    /// Return an error if that cannot be determined, and leave out settings that cannot be read.
    /// The control plane would otherwise try to repair what is not broken.
    fn inspect(
        &self,
        target: &Target,
    ) -> impl Future<Output = Result<Option<Self::Settings>, Failure>> + Send;

    /// Lists what is wrong with an existing resource apart from its settings, such as
    /// `the account is locked`. [`apply`](Self::apply) has to repair all of it. An error makes the
    /// state unknown.
    ///
    /// `compared` has the names of the settings that the caller compares. A wrong value of any
    /// other is only noticed if it is listed here.
    fn damage(
        &self,
        target: &Target,
        compared: &BTreeSet<String>,
    ) -> impl Future<Output = Result<Vec<String>, Failure>> + Send {
        let _ = (target, compared);
        std::future::ready(Ok(Vec::new()))
    }

    /// Checks that the system behind the resources can be used. After an error, `/readyz` responds
    /// with status 503.
    fn check_ready(&self) -> impl Future<Output = Result<(), Failure>> + Send {
        std::future::ready(Ok(()))
    }
}
