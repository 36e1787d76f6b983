//! Messages that two generated crates share.

use prost::Message;

/// Converts a message into the type that another crate has generated for it, as
/// `counterpart-plugin-deploy` does for the messages that it imports from the provider contract.
///
/// # Panics
///
/// If the two types are not those of the same message.
pub fn transcode<T: Message + Default>(message: &impl Message) -> T {
    T::decode(message.encode_to_vec().as_slice()).expect("both types are those of the same message")
}
