//! Events of long-running operations.

/// Implements [`EventMessage`](crate::EventMessage) for a message of the contract.
#[doc(hidden)]
#[macro_export]
macro_rules! event {
    (
        $event:ty {
            $head:ident: $head_type:ty { $sequence:ident, $at:ident },
            $member:ident: $kind:ty,
            done $done:ident($done_type:ty)
        }
    ) => {
        impl $crate::EventMessage for $event {
            type Kind = $kind;
            type Done = $done_type;

            fn assemble(head: $crate::EventHead, kind: Self::Kind) -> Self {
                type Wire = $head_type;
                Self {
                    $head: Some(Wire { $sequence: head.sequence, $at: head.at }),
                    $member: Some(kind),
                }
            }

            fn into_parts(self) -> (Option<$crate::EventHead>, Option<Self::Kind>) {
                let head = self
                    .$head
                    .map(|head| $crate::EventHead { sequence: head.$sequence, at: head.$at });
                (head, self.$member)
            }

            fn done(done: Self::Done) -> Self::Kind {
                type Kind = $kind;
                Kind::$done(done)
            }

            fn into_done(kind: Self::Kind) -> Result<Self::Done, Self::Kind> {
                type Kind = $kind;
                match kind {
                    Kind::$done(done) => Ok(done),
                    other => Err(other),
                }
            }

            fn is_done(kind: &Self::Kind) -> bool {
                type Kind = $kind;
                matches!(kind, Kind::$done(_))
            }
        }
    };
}

/// Declares a sender with one function per event, except for the last one, which is the result of
/// the handler.
#[doc(hidden)]
#[macro_export]
macro_rules! event_sender {
    (
        $(#[$docs:meta])*
        $sender:ident of $event:ty, $kind:ty {
            $($(#[$variant_docs:meta])* $function:ident $variant:ident($type:ty),)*
        }
    ) => {
        $(#[$docs])*
        #[derive(Debug, Clone)]
        pub struct $sender {
            events: $crate::EventSender<$event>,
        }

        impl $sender {
            $($(#[$variant_docs])*
            pub async fn $function(&self, $function: $type) -> Result<(), $crate::Interrupted> {
                type Kind = $kind;
                self.events.send(Kind::$variant($function)).await
            })*
        }

        impl From<$crate::EventSender<$event>> for $sender {
            fn from(events: $crate::EventSender<$event>) -> Self {
                Self { events }
            }
        }
    };
}
