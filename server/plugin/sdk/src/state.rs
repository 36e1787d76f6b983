//! The state of a stack, which the host stores as opaque bytes.

use counterpart_grpc::Outcome;
use plugin::problem::{Integrity, Internal};
use plugin::types::{ProviderState, StateSupport};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use sha2::{Digest, Sha256};

/// Converts a state to the next format. An error says what is wrong, without values.
pub type Migration = fn(Value) -> Result<Value, String>;

/// What a provider remembers about a stack between two calls.
///
/// Every release of the provider may change the type, as long as it adds a migration for the states
/// that hosts have stored:
///
/// ```
/// use counterpart_plugin_sdk::{Migration, State, types::ProviderState};
/// use serde_json::{Value, json};
///
/// #[derive(serde::Serialize, serde::Deserialize)]
/// struct Site {
///     ports: Vec<u16>,
/// }
///
/// impl State for Site {
///     // Format 1 had a single port.
///     const MIGRATIONS: &[Migration] = &[|old| Ok(json!({ "ports": [old["port"]] }))];
/// }
///
/// let state = Site { ports: vec![80] }.store()?;
/// assert_eq!(state.format, 2);
/// assert_eq!(Site::load(Some(&state))?.ports, [80]);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
///
/// Once a state has the new format, an older release refuses it instead of misreading it.
pub trait State: Serialize + DeserializeOwned {
    /// The format that the first migration reads. Increase it when you remove that migration.
    const OLDEST_FORMAT: u32 = 1;

    /// Migrations, each to the next format. The last one writes the present format.
    const MIGRATIONS: &[Migration] = &[];

    /// The formats that this type reads and writes.
    fn support() -> StateSupport {
        let migrations = u32::try_from(Self::MIGRATIONS.len()).unwrap_or(u32::MAX);
        StateSupport {
            writes: Self::OLDEST_FORMAT.saturating_add(migrations),
            reads_from: Self::OLDEST_FORMAT,
        }
    }

    /// Writes the state for the host.
    fn store(&self) -> Result<ProviderState, Internal> {
        let failed = |_| Internal::new(Outcome::Unknown, "the state cannot be written");
        let content = serde_json::to_vec(self).map_err(failed)?;
        let sha256 = Sha256::digest(&content).to_vec();
        Ok(ProviderState { content, format: Self::support().writes, sha256 })
    }

    /// Reads a state that the host has stored, in any format since
    /// [`OLDEST_FORMAT`](Self::OLDEST_FORMAT).
    fn load(stored: Option<&ProviderState>) -> Result<Self, Integrity> {
        let damaged = |message: String| Integrity::new(Outcome::NothingChanged, message);
        let stored = stored.ok_or_else(|| damaged("the state is missing".to_owned()))?;
        if Sha256::digest(&stored.content)[..] != stored.sha256 {
            return Err(damaged("the state does not match its digest".to_owned()));
        }
        let StateSupport { writes, reads_from } = Self::support();
        let migrations = stored
            .format
            .checked_sub(reads_from)
            .and_then(|done| Self::MIGRATIONS.get(done as usize..));
        let migrations = migrations.ok_or_else(|| {
            damaged(format!(
                "the state has the format {}, but this version of the provider supports the \
                 formats {reads_from} to {writes}",
                stored.format
            ))
        })?;
        let unreadable = |_| damaged("the state cannot be read".to_owned());
        let state = serde_json::from_slice(&stored.content).map_err(unreadable)?;
        let state = migrations
            .iter()
            .try_fold(state, |state: Value, migrate| migrate(state))
            .map_err(damaged)?;
        serde_json::from_value(state).map_err(unreadable)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde::Deserialize;
    use serde_json::json;

    #[derive(Debug, Serialize, Deserialize)]
    struct Third {
        name: String,
    }

    impl State for Third {
        const OLDEST_FORMAT: u32 = 2;
        const MIGRATIONS: &[Migration] =
            &[|old| Ok(json!({ "name": old.as_str().ok_or("expected a string")? }))];
    }

    fn load(format: u32, content: &str) -> Result<String, String> {
        let content = content.as_bytes().to_vec();
        let state = ProviderState { sha256: Sha256::digest(&content).to_vec(), content, format };
        Third::load(Some(&state)).map(|state| state.name).map_err(|error| error.message)
    }

    #[test]
    fn states_are_migrated() {
        assert_eq!(load(3, r#"{"name":"a"}"#).as_deref(), Ok("a"));
        assert_eq!(load(2, r#""a""#).as_deref(), Ok("a"));
        assert_eq!(load(2, "1"), Err("expected a string".to_owned()));
        assert_eq!(load(3, "{"), Err("the state cannot be read".to_owned()));
        for format in [0, 1, 4, u32::MAX] {
            assert!(
                load(format, "{}").unwrap_err().contains("supports the formats 2 to 3"),
                "{format}"
            );
        }
    }

    #[test]
    fn a_damaged_state_is_rejected() {
        let mut state = Third { name: "a".to_owned() }.store().unwrap();
        state.content.push(b' ');
        assert_eq!(
            Third::load(Some(&state)).unwrap_err().message,
            "the state does not match its digest"
        );
        assert!(Third::load(None).is_err());
    }
}
