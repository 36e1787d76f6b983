//! The line with which a plugin tells its host where it listens.
//!
//! `1|<version of the interface>|<unix or tcp>|<address>|grpc|<certificate>`

use std::fmt;
use std::net::SocketAddr;
use std::path::PathBuf;

use crate::tls::Certificate;

/// Longest line that [`Handshake::parse`] accepts, in bytes.
pub const MAX_HANDSHAKE_LENGTH: usize = 4096;

/// Longest path of a Unix socket that every system accepts, in bytes.
pub const MAX_SOCKET_PATH: usize = 103;

/// Version of go-plugin's own protocol, which has never changed.
const CORE_VERSION: &str = "1";

/// The first and only line that a plugin prints to standard output.
///
/// `Display` writes the line, without its end.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Handshake {
    /// The version of the plugin interface that the plugin has chosen from those that the host
    /// offers.
    pub protocol_version: u32,
    /// Where the plugin listens.
    pub address: Address,
    /// The plugin's certificate, if the host has sent its own.
    pub certificate: Option<Certificate>,
}

/// A socket on this machine.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Address {
    /// An absolute path of at most [`MAX_SOCKET_PATH`] bytes.
    Unix(PathBuf),
    /// A port of a loopback address.
    Tcp(SocketAddr),
}

impl Handshake {
    /// Parses the first line of a plugin's output. The end of the line may be included.
    pub fn parse(line: &str) -> Result<Self, InvalidHandshake> {
        if line.len() > MAX_HANDSHAKE_LENGTH {
            return Err(InvalidHandshake::TooLong);
        }
        let fields: Vec<&str> = line.trim_end_matches(['\n', '\r']).split('|').collect();
        let (core, version, network, address, transport, certificate) = match fields[..] {
            [core, version, network, address, transport] => {
                (core, version, network, address, transport, "")
            }
            [core, version, network, address, transport, certificate] => {
                (core, version, network, address, transport, certificate)
            }
            _ => return Err(InvalidHandshake::OtherOutput),
        };
        let protocol_version = version.parse().map_err(|_| InvalidHandshake::OtherOutput)?;
        if core != CORE_VERSION {
            return Err(InvalidHandshake::CoreVersion);
        }
        if transport != "grpc" {
            return Err(InvalidHandshake::Transport);
        }
        let address = Address::parse(network, address).ok_or(InvalidHandshake::Address)?;
        let certificate =
            (!certificate.is_empty()).then(|| Certificate::from_base64(certificate)).transpose();
        Ok(Self {
            protocol_version,
            address,
            certificate: certificate.map_err(|_| InvalidHandshake::Certificate)?,
        })
    }
}

impl Address {
    fn parse(network: &str, address: &str) -> Option<Self> {
        match network {
            "unix" => {
                let is_valid = address.starts_with('/')
                    && address.len() <= MAX_SOCKET_PATH
                    && !address.contains('\0');
                is_valid.then(|| Self::Unix(address.into()))
            }
            "tcp" => address
                .parse()
                .ok()
                .filter(|address: &SocketAddr| address.ip().is_loopback())
                .map(Self::Tcp),
            _ => None,
        }
    }
}

impl fmt::Display for Handshake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{CORE_VERSION}|{}|{}|grpc|", self.protocol_version, self.address)?;
        self.certificate
            .as_ref()
            .map_or(Ok(()), |certificate| f.write_str(&certificate.to_base64()))
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unix(path) => write!(f, "unix|{}", path.display()),
            Self::Tcp(address) => write!(f, "tcp|{address}"),
        }
    }
}

/// The reason why a line is not a valid [`Handshake`]. The messages contain nothing from the line,
/// which can be anything.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum InvalidHandshake {
    /// The line has more than [`MAX_HANDSHAKE_LENGTH`] bytes.
    #[error("the first line of output is longer than 4096 bytes, so it is not a handshake")]
    TooLong,
    /// The line has other fields.
    #[error(
        "the first line of output is not a handshake; a plugin must not print anything else to \
         standard output"
    )]
    OtherOutput,
    /// The plugin uses another version of go-plugin's own protocol.
    #[error("the handshake's core protocol version isn't 1")]
    CoreVersion,
    /// The plugin uses net/rpc.
    #[error("the plugin uses net/rpc; only gRPC is supported")]
    Transport,
    /// The address is not a socket on this machine, or the path of the socket is too long.
    #[error("the handshake does not contain the address of a socket on this machine")]
    Address,
    /// The certificate is not base64 without padding.
    #[error("the certificate in the handshake is not valid base64")]
    Certificate,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_are_parsed_and_printed() {
        for line in [
            "1|1|unix|/tmp/plugin-7|grpc|",
            "1|2|tcp|127.0.0.1:4096|grpc|AAEC/w",
            "1|1|tcp|[::1]:1|grpc|",
        ] {
            assert_eq!(
                Handshake::parse(line).map(|handshake| handshake.to_string()).as_deref(),
                Ok(line)
            );
        }
    }

    #[test]
    fn old_plugins_send_no_certificate_and_windows_ends_lines_differently() {
        let expected = Handshake::parse("1|1|unix|/s|grpc|");
        assert_eq!(Handshake::parse("1|1|unix|/s|grpc\r\n"), expected);
        assert!(expected.is_ok());
    }

    #[test]
    fn other_lines_are_rejected() {
        let long = format!("1|1|unix|/{}|grpc|", "s".repeat(MAX_SOCKET_PATH));
        let cases = [
            ("", InvalidHandshake::OtherOutput),
            ("Welcome to my plugin", InvalidHandshake::OtherOutput),
            ("1|one|unix|/s|grpc|", InvalidHandshake::OtherOutput),
            ("1|1|unix|/s|grpc||true", InvalidHandshake::OtherOutput),
            ("2|1|unix|/s|grpc|", InvalidHandshake::CoreVersion),
            ("1|1|unix|/s|netrpc|", InvalidHandshake::Transport),
            ("1|1|unix|s|grpc|", InvalidHandshake::Address),
            ("1|1|tcp|192.0.2.1:80|grpc|", InvalidHandshake::Address),
            ("1|1|tcp|localhost:80|grpc|", InvalidHandshake::Address),
            (&long, InvalidHandshake::Address),
            ("1|1|unix|/s|grpc|AAEC/w==", InvalidHandshake::Certificate),
            (&"1".repeat(MAX_HANDSHAKE_LENGTH + 1), InvalidHandshake::TooLong),
        ];
        for (line, expected) in cases {
            assert_eq!(Handshake::parse(line), Err(expected), "{line}");
        }
    }
}
