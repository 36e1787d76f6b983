//! Names of crates and modules in Rust code.

/// The name of a crate or module as code has to write it: `r#type` for `type`.
#[doc(hidden)]
pub fn identifier(name: &str) -> String {
    // syn does not know the keyword of edition 2024.
    let is_keyword = name == "gen" || syn::parse_str::<syn::Ident>(name).is_err();
    if is_keyword && !name.is_empty() { format!("r#{name}") } else { name.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keywords_are_raw() {
        let written = ["pets", "box", "gen", "try", "general"].map(identifier);
        assert_eq!(written, ["pets", "r#box", "r#gen", "r#try", "general"]);
    }
}
