//! The operator's agreement that named parts of something protected lose their data.

/// The flag `--allow-loss`. A script that passes it has agreed to the loss of these parts, and of
/// no others. It never covers the removal of a whole resource or stack.
#[derive(Debug, Clone, Default, PartialEq, Eq, clap::Args)]
pub struct AllowedLosses {
    /// Allow this part, such as `terraform_data.migrate`, to be replaced, deleted or missing, even
    /// if it's protected. Can be repeated
    ///
    /// When a change is rejected, the error lists the flags you need. A name such as
    /// `terraform_data.migrate` also covers its instances, such as `terraform_data.migrate[0]`, but
    /// a module address doesn't cover the module's contents. You're still prompted in a terminal,
    /// but scripts don't need `--yes` for these parts.
    #[arg(long = "allow-loss", value_name = "ADDRESS")]
    allowed_losses: Vec<String>,
}

impl AllowedLosses {
    pub fn new(addresses: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self { allowed_losses: addresses.into_iter().map(Into::into).collect() }
    }

    /// The addresses as the operator has written them.
    pub fn addresses(&self) -> &[String] {
        &self.allowed_losses
    }

    /// Whether the operator has named this address. As in OpenTofu, `a.b` also names its instances,
    /// such as `a.b[0]`. A module or a type names nothing, since it can gain a part with data.
    pub fn covers(&self, address: &str) -> bool {
        self.allowed_losses.iter().any(|named| {
            address
                .strip_prefix(named.as_str())
                .is_some_and(|rest| !named.is_empty() && (rest.is_empty() || is_instance_key(rest)))
        })
    }

    /// The flags that cover these addresses, quoted for a shell.
    pub fn flags_for(addresses: impl IntoIterator<Item = impl AsRef<str>>) -> String {
        // Only a text with NUL has no quoted form.
        let flag = |address: &str| {
            format!("--allow-loss {}", shlex::try_quote(address).unwrap_or("ADDRESS".into()))
        };
        let flags: Vec<String> = addresses.into_iter().map(|it| flag(it.as_ref())).collect();
        flags.join(" ")
    }
}

/// Whether a text is one key in brackets, and not the key of a module with more after it.
fn is_instance_key(text: &str) -> bool {
    let Some(key) = text.strip_circumfix('[', ']') else {
        return false;
    };
    let unescaped = key.replace(r"\\", "").replace(r#"\""#, "");
    match unescaped.strip_circumfix('"', '"') {
        Some(content) => !content.contains('"'),
        None => key.parse::<u64>().is_ok(),
    }
}

#[cfg(test)]
mod tests {
    use super::AllowedLosses;

    #[test]
    fn an_address_covers_only_itself_and_its_instances() {
        for (named, address, expected) in [
            ("a.b", "a.b", true),
            ("a.b", "a.b[0]", true),
            ("a.b", r#"a.b["x\"].y"]"#, true),
            ("a.b[0]", "a.b[0]", true),
            ("a.b[0]", "a.b[1]", false),
            ("a.b", "a.bc", false),
            ("a.b", "module.m.a.b", false),
            ("a", "a.b", false),
            ("", "", false),
            ("module.m", "module.m.a.b", false),
            ("module.m", "module.m[0].a.b[0]", false),
            ("module.m", r#"module.m["x"].a.b["y"]"#, false),
        ] {
            assert_eq!(AllowedLosses::new([named]).covers(address), expected, "{named} {address}");
        }
    }

    #[test]
    fn flags_are_quoted_for_a_shell() {
        assert_eq!(
            AllowedLosses::flags_for(["a.b", r#"a.c["x"]"#, r#"a.c["it's"]"#]),
            r#"--allow-loss a.b --allow-loss 'a.c["x"]' --allow-loss "a.c[\"it's\"]""#
        );
    }
}
