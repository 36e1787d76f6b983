//! Fills an empty service with sample data: three bundles with several versions, and four Clouds.
//!
//! `cargo xtask up provider-bundles` runs this on a new database. It prints the relationships that
//! give `linus` access to some of the data, in the format of the relationships file.

use portal::Portal;
use provider_bundles::types::{
    CloudCreateRequest, CloudProvider, CloudProviderPackage, CloudResponse, DisplayName,
    PackageSource, PackageVersion, ProviderBundleCreateRequest, ProviderBundlePatchRequest,
    ProviderBundleResponse, ProviderConfigApiVersion, ProviderPackages, Slug, VersionNumber,
};
use std::error::Error;

type Outcome<T> = Result<T, Box<dyn Error>>;

#[tokio::main]
async fn main() -> Outcome<()> {
    let address = std::env::var("ADDRESS").unwrap_or_else(|_| "http://127.0.0.1:8080".to_owned());
    let token = std::env::var("TOKEN")
        .map_err(|_| "TOKEN has to hold a token of a platform administrator")?;
    let portal = Portal::connect(address, token);

    let aws = bundle(
        &portal,
        "aws-eu",
        "AWS, European regions",
        CloudProvider::Aws,
        "aws.upbound.io/v1beta1",
    )
    .await?;
    publish(&portal, &aws, &["provider-aws-ec2", "provider-aws-s3"], "v1.21.0").await?;
    publish(&portal, &aws, &["provider-aws-ec2", "provider-aws-rds", "provider-aws-s3"], "v1.21.1")
        .await?;
    let gcp = bundle(
        &portal,
        "gcp-core",
        "Google Cloud, core",
        CloudProvider::Gcp,
        "gcp.upbound.io/v1beta1",
    )
    .await?;
    publish(&portal, &gcp, &["provider-gcp-compute", "provider-gcp-storage"], "v1.12.0").await?;
    bundle(
        &portal,
        "hetzner-lab",
        "Hetzner, for trying things",
        CloudProvider::Hetzner,
        "hcloud.crossplane.io/v1alpha1",
    )
    .await?;

    cloud(&portal, "payments-prod", "Payments, production", &aws, Some(1)).await?;
    let stage = cloud(&portal, "payments-stage", "Payments, stage", &aws, None).await?;
    cloud(&portal, "analytics", "Analytics", &gcp, Some(1)).await?;
    cloud_without_bundle(&portal, "lab", "The lab").await?;

    println!("provider_bundle:{}#viewer@group:operators#member", aws.id.get());
    println!("cloud:{}#viewer@group:operators#member", stage.id.get());
    Ok(())
}

async fn bundle(
    portal: &Portal,
    slug: &str,
    name: &str,
    provider: CloudProvider,
    api: &str,
) -> Outcome<ProviderBundleResponse> {
    let body = ProviderBundleCreateRequest {
        display_name: DisplayName::new(name)?,
        slug: Slug::new(slug)?,
        provider,
        provider_packages: packages(&[&format!("provider-{provider}")], "v1.0.0")?,
        provider_config_api_version: ProviderConfigApiVersion::new(api)?,
    };
    Ok(portal.create_bundle(body).await?)
}

async fn publish(
    portal: &Portal,
    bundle: &ProviderBundleResponse,
    names: &[&str],
    version: &str,
) -> Outcome<ProviderBundleResponse> {
    let patch = ProviderBundlePatchRequest::new().with_provider_packages(packages(names, version)?);
    Ok(portal.client().patch_provider_bundle(bundle.id, patch).await?)
}

/// Creates a Cloud that uses a bundle.
async fn cloud(
    portal: &Portal,
    slug: &str,
    name: &str,
    bundle: &ProviderBundleResponse,
    version: Option<i64>,
) -> Outcome<CloudResponse> {
    let body = CloudCreateRequest {
        display_name: DisplayName::new(name)?,
        slug: Slug::new(slug)?,
        provider: bundle.provider,
        provider_bundle_id: Some(bundle.id),
        provider_bundle_version: version.map(VersionNumber::new).transpose()?,
        provider_packages: None,
        provider_config_api_version: None,
    };
    Ok(portal.create_cloud(body).await?)
}

/// Creates a Cloud with a declaration of its own.
async fn cloud_without_bundle(portal: &Portal, slug: &str, name: &str) -> Outcome<CloudResponse> {
    let name = DisplayName::new(name)?;
    let api = ProviderConfigApiVersion::new("openstack.crossplane.io/v1alpha1")?;
    let body = CloudCreateRequest::new(name, CloudProvider::Openstack, Slug::new(slug)?)
        .with_provider_packages(packages(&["provider-openstack"], "v0.6.1")?)
        .with_provider_config_api_version(api);
    Ok(portal.create_cloud(body).await?)
}

fn packages(names: &[&str], version: &str) -> Outcome<ProviderPackages> {
    let package = |name: &&str| -> Outcome<_> {
        Ok(CloudProviderPackage {
            source: PackageSource::new(format!("xpkg.upbound.io/upbound/{name}"))?,
            version: PackageVersion::new(version)?,
        })
    };
    Ok(ProviderPackages::new(names.iter().map(package).collect::<Outcome<Vec<_>>>()?)?)
}
