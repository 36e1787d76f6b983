//! Paths of Rust types and derive macros in options. They are copied into generated code, so
//! nothing else may pass.

/// What a path names.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    Type,
    Derive,
}

/// Names that need no crate.
const TYPES: &str = "bool char f32 f64 i8 i16 i32 i64 i128 isize str u8 u16 u32 u64 u128 usize \
                     Box Option String Vec";
const DERIVES: &str =
    "Clone Copy Debug Default Eq Hash Ord PartialEq PartialOrd Serialize Deserialize";

/// Keywords that no part of a path can be without `r#`. Relative paths would differ between the
/// generated modules.
const KEYWORDS: &str = "_ Self abstract as async await become box break const continue do dyn \
                        else enum extern false final fn for gen if impl in let loop macro match \
                        mod move mut override priv pub ref return self static struct super trait \
                        true try type typeof unsafe unsized use virtual where while yield";

/// The crates that a path needs: `chrono` twice for `chrono::DateTime<chrono::Utc>`. The error is a
/// message.
pub(crate) fn crates_of(text: &str, kind: Kind) -> Result<Vec<&str>, String> {
    let (noun, example, prelude) = match kind {
        Kind::Type => ("a Rust type", "chrono::DateTime<chrono::Utc>", TYPES),
        Kind::Derive => ("a derive macro", "sqlx::FromRow", DERIVES),
    };
    let mut paths = Vec::new();
    if read_type(text, &mut paths) != Some("") || kind == Kind::Derive && text.contains('<') {
        return Err(format!(
            "`{}` is not a valid path to {noun}, such as `{example}`",
            text.escape_debug()
        ));
    }
    let mut crates = Vec::new();
    for path in paths {
        match path.trim_start_matches("::").split_once("::") {
            // The runtime implements these two.
            Some(("serde", "Serialize" | "Deserialize")) if kind == Kind::Derive => {}
            Some((name, _)) => crates.push(name),
            None if is_among(path, prelude) => {}
            None => {
                return Err(format!(
                    "`{path}` must start with its crate's name, as in `{example}`"
                ));
            }
        }
    }
    Ok(crates)
}

/// Reads a path with its generic arguments, and returns the text after it.
fn read_type<'t>(text: &'t str, paths: &mut Vec<&'t str>) -> Option<&'t str> {
    const MOST_PATHS: usize = 32;
    let (path, rest) = text.split_at(text.find(['<', '>', ',']).unwrap_or(text.len()));
    let path = path.trim_matches(' ');
    let is_constant = !paths.is_empty() && path.parse::<u64>().is_ok() && !path.starts_with('+');
    if is_constant {
        return Some(rest);
    }
    if paths.len() == MOST_PATHS || !path.trim_prefix("::").split("::").all(is_name) {
        return None;
    }
    paths.push(path);
    let Some(mut arguments) = rest.strip_prefix('<') else { return Some(rest) };
    loop {
        let rest = read_type(arguments, paths)?;
        match rest.strip_prefix(',') {
            Some(others) => arguments = others,
            None => return rest.strip_prefix('>').map(|rest| rest.trim_start_matches(' ')),
        }
    }
}

fn is_name(name: &str) -> bool {
    is_identifier(name.trim_prefix("r#")) && !is_among(name, KEYWORDS)
}

fn is_among(name: &str, list: &str) -> bool {
    list.split(' ').any(|known| known == name)
}

pub(super) fn is_identifier(name: &str) -> bool {
    name.starts_with(|first: char| !first.is_ascii_digit())
        && name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_name_their_crates() {
        let cases: [(&str, &[&str]); 4] = [
            ("u128", &[]),
            ("::geo::r#type::Point", &["geo"]),
            ("chrono::DateTime<chrono_tz::Tz>", &["chrono", "chrono_tz"]),
            ("fixed::Of<Vec<crate::Cents>, 2>", &["fixed", "crate"]),
        ];
        for (path, crates) in cases {
            assert_eq!(crates_of(path, Kind::Type).as_deref(), Ok(crates));
        }
    }

    #[test]
    fn nothing_else_passes() {
        let deep = format!("{}u8{}", "Vec<".repeat(10_000), ">".repeat(10_000));
        let texts = [
            "",
            "7",
            "a::",
            "a:b",
            "a-b::C",
            "a::B<",
            "a::B<>",
            "a::B>",
            "a::B, c::D",
            "a::B; fn c() {}",
        ];
        for text in texts.into_iter().chain([
            "a::B as c::D",
            "a::type::B",
            "super::B",
            "a::B\n<u8>",
            "&str",
            &deep,
        ]) {
            assert!(
                crates_of(text, Kind::Type)
                    .is_err_and(|error| error.contains("is not a valid path")),
                "{text}"
            );
        }
        assert!(crates_of("a::B<u8>", Kind::Derive).is_err());
        assert!(
            crates_of("a::B<Utc>", Kind::Type)
                .is_err_and(|error| error.starts_with("`Utc` must start with"))
        );
    }
}
