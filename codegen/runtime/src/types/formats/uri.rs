//! `format: uri`.

use counterpart_core::formats::Format;
use counterpart_core::formats::uri::is_uri;

super::validated_string! {
    /// A URI with a scheme, such as `https://example.com/a?b#c`. Values received by a tolerant
    /// client can be any string.
    pub struct Uri: Format::Uri, is_uri, super::any_text;
}
