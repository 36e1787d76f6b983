//! The well-known strings of [protovalidate](https://protovalidate.com), where they differ from the
//! formats of OpenAPI.
//!
//! For `ipv4` and `uuid`, use [`crate::formats::ip_address::is_ipv4`] and [`crate::formats::uuid::is_uuid`].

mod host;
mod identifier;

pub use crate::formats::uri::{is_zoned_uri as is_uri, is_zoned_uri_reference as is_uri_reference};
pub use host::{IpNetwork, is_email, is_host, is_host_and_port, is_hostname, is_ip, is_ipv6};
pub use identifier::{is_header_name, is_header_value, is_protobuf_name, is_trimmed_uuid, is_ulid};
