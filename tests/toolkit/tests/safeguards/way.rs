//! The ways of serving a contract, which are the table's columns.

/// Declares `Way` together with its list, so that no new way goes unprobed.
macro_rules! ways {
    ($($(#[$docs:meta])* $way:ident,)*) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub(crate) enum Way {
            $($(#[$docs])* $way,)*
        }

        impl Way {
            pub(crate) const ALL: [Self; [$(Way::$way),*].len()] = [$(Self::$way),*];
        }
    };
}

ways! {
    /// An HTTP service under `counterpart::server::serve`.
    Serve,
    /// An HTTP service under `axum::serve`.
    Axum,
    Grpc,
    Strict,
    Rest,
    Connect,
    Web,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Version {
    /// Only for probes that ask for it.
    Http10,
    /// No gRPC client uses this, but a server that also accepts it for other protocols will run a
    /// native call that arrives over it.
    Http11,
    Http2,
}

/// The program that accepts the connections.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Host {
    Serve,
    Axum,
    Tonic,
    TonicWithWebLayer,
    RestServer,
}

/// One run of a probe.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Target {
    pub(crate) way: Way,
    pub(crate) host: Host,
    pub(crate) version: Version,
}

impl Way {
    pub(crate) fn title(self) -> &'static str {
        match self {
            Self::Serve => "`serve`",
            Self::Axum => "`axum::serve`",
            Self::Grpc => "gRPC",
            Self::Strict => "Strict gRPC",
            Self::Rest => "REST",
            Self::Connect => "Connect",
            Self::Web => "gRPC-Web",
        }
    }

    /// Returns each of this way's hosts, with HTTP/1.1 and with HTTP/2.
    pub(crate) fn targets(self) -> impl Iterator<Item = Target> {
        let hosts: &[Host] = match self {
            Self::Serve => &[Host::Serve],
            Self::Axum => &[Host::Axum],
            Self::Grpc | Self::Strict => &[Host::Tonic],
            Self::Rest | Self::Connect => &[Host::RestServer],
            Self::Web => &[Host::RestServer, Host::TonicWithWebLayer],
        };
        hosts.iter().flat_map(move |&host| {
            [Version::Http11, Version::Http2].map(|version| Target { way: self, host, version })
        })
    }
}
