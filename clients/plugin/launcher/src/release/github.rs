//! GitHub serves the assets of private releases only through its API, which knows them by number
//! and not by name.

use reqwest::Url;
use serde::Deserialize;

/// The file that `/OWNER/REPOSITORY/releases/download/TAG/NAME` names.
pub(super) struct AssetAddress {
    /// URL of the releases of the repository in the API.
    releases: String,
    tag: String,
    name: String,
}

/// The part of the API's description of a release that is needed here.
#[derive(Deserialize)]
pub(super) struct ReleaseListing {
    assets: Vec<Asset>,
}

#[derive(Deserialize)]
struct Asset {
    id: u64,
    name: String,
}

impl AssetAddress {
    pub(super) fn parse(api: &str, url: &Url) -> Option<Self> {
        let segments: Vec<&str> = url.path_segments()?.collect();
        let [owner, repository, "releases", "download", tag @ .., name] = segments.as_slice()
        else {
            return None;
        };
        // Semantic versions may contain a plus sign, which GitHub encodes in its links.
        let name = name.replace("%2B", "+");
        Some(Self {
            releases: format!("{api}/repos/{owner}/{repository}/releases"),
            tag: tag.join("/"),
            name,
        })
    }

    pub(super) fn listing_url(&self) -> Option<Url> {
        Url::parse(&format!("{}/tags/{}", self.releases, self.tag)).ok()
    }

    /// The listing has URLs too. They are not used, so that it cannot direct the token elsewhere.
    pub(super) fn content_url(&self, listing: &ReleaseListing) -> Option<Url> {
        let asset = listing.assets.iter().find(|asset| asset.name == self.name)?;
        Url::parse(&format!("{}/assets/{}", self.releases, asset.id)).ok()
    }
}
