//! Distinguishes real handlers from test doubles, by the names of their types.

/// Crates and modules that contain test doubles. `rust_out` is the crate of an example in
/// documentation.
const HOMES_OF_DOUBLES: [&str; 8] = [
    "tests",
    "test_support",
    "test_utils",
    "mocks",
    "fakes",
    "stubs",
    "counterpart_mock",
    "rust_out",
];

/// Since edition 2024, each example in documentation is a module with this prefix.
const DOCTEST: &str = "__doctest_";

/// The first words in the names of test doubles. `Test` is absent, because `TestResults` can be a
/// real service.
const PREFIXES_OF_DOUBLES: [&str; 3] = ["mock", "fake", "stub"];

/// The paths of the handlers that count. Without any, all but test doubles do.
#[derive(Debug, Clone, Default)]
pub(super) struct Handlers(Vec<String>);

impl Handlers {
    pub(super) fn add(&mut self, path: String) {
        self.0.push(path);
    }

    pub(super) fn counts(&self, handler: &str, test_crate: &str) -> bool {
        if self.0.is_empty() {
            return !is_double(handler, test_crate);
        }
        self.0.iter().any(|path| is_selected(handler, path))
    }

    pub(super) fn has_paths(&self) -> bool {
        !self.0.is_empty()
    }

    /// The given paths that contain none of these handlers.
    pub(super) fn unmatched(&self, handlers: &[&String]) -> Vec<&String> {
        self.0
            .iter()
            .filter(|path| !handlers.iter().any(|handler| is_selected(handler, path)))
            .collect()
    }

    /// Returns true if a handler that counts may still be a double, such as `shop::TestShop`, and
    /// the user has not decided.
    pub(super) fn is_doubtful(&self, handler: &str) -> bool {
        let is_hint =
            |word: &str| matches!(word, "test" | "testing") || PREFIXES_OF_DOUBLES.contains(&word);
        self.0.is_empty()
            && words(handler).split(' ').any(|word| is_hint(word.trim_end_matches('s')))
    }
}

/// The path of the handlers of a service: `shop::Orders` for the first one of
/// `Router<shop::Orders<Memory>, Tokens>`.
///
/// Its own type arguments are dropped, since real handlers often run on a double of their database.
pub(super) fn handler_type(server: &str, service: usize) -> &str {
    let arguments = type_arguments(server);
    let mut handler = arguments
        .get(service)
        .or(arguments.first())
        .copied()
        .unwrap_or(server)
        .trim_start_matches('&');
    // `Arc` and `Box` only point to the handlers.
    while handler.starts_with("alloc::")
        && let Some(inner) = type_arguments(handler).first().copied()
    {
        handler = inner;
    }
    handler.split_once('<').map_or(handler, |(path, _)| path)
}

fn type_arguments(name: &str) -> Vec<&str> {
    let Some(list) = name.split_once('<').and_then(|(_, list)| list.strip_suffix('>')) else {
        return Vec::new();
    };
    let mut depth = 0;
    let mut previous = ' ';
    let is_separator = |character: char| {
        match character {
            '<' | '(' | '[' => depth += 1,
            // The arrow of a function closes nothing.
            '>' | ')' | ']' if previous != '-' => depth -= 1,
            _ => {}
        }
        previous = character;
        character == ',' && depth == 0
    };
    list.split(is_separator).map(str::trim).collect()
}

fn is_double(handler: &str, test_crate: &str) -> bool {
    let is_of_test = !test_crate.is_empty() && is_within(handler, test_crate);
    let (modules, name) = handler.rsplit_once("::").unwrap_or(("", handler));
    let has_home = modules
        .split("::")
        .any(|module| HOMES_OF_DOUBLES.contains(&module) || module.starts_with(DOCTEST));
    let has_prefix = words(name)
        .split_whitespace()
        .next()
        .is_some_and(|word| PREFIXES_OF_DOUBLES.contains(&word));
    is_of_test || has_home || has_prefix
}

/// Users know a crate by the name of its package, which can have hyphens.
fn is_selected(handler: &str, path: &str) -> bool {
    is_within(handler, &path.replace('-', "_"))
}

fn is_within(handler: &str, path: &str) -> bool {
    handler.strip_prefix(path).is_some_and(|rest| rest.is_empty() || rest.starts_with("::"))
}

/// Writes a path in lower case, with spaces between its words.
fn words(path: &str) -> String {
    let mut words = String::new();
    for character in path.chars() {
        if !character.is_lowercase() {
            words.push(' ');
        }
        if character.is_alphabetic() {
            words.push(character.to_ascii_lowercase());
        }
    }
    words
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_service_has_its_own_handlers() {
        let server = "api::Router<a::A<fn(u8, u8) -> u8, (b::B, c::C)>, \
                      alloc::sync::Arc<d::D<tests::Fake>>, &e::E>";
        assert_eq!(
            [0, 1, 2].map(|service| handler_type(server, service)),
            ["a::A", "d::D", "e::E"]
        );
        assert_eq!(
            handler_type("counterpart_mock::MockHandler", 0),
            "counterpart_mock::MockHandler"
        );
    }

    #[test]
    fn doubles_are_known_by_their_module_or_their_first_word() {
        for double in [
            "calls::Shop",
            "shop::tests::Shop",
            "test_support::Shop",
            "shop::MockApi",
            "rust_out::Shop",
            "doctest_bundle_2024::__doctest_0::main::Shop",
        ] {
            assert!(!Handlers::default().counts(double, "calls"), "{double}");
        }
    }

    #[test]
    fn a_word_elsewhere_only_raises_a_doubt() {
        let handlers = Handlers::default();
        for real in [
            "calls_api::Shop",
            "latest_news::App",
            "contest::App",
            "stubborn::Stubborn",
            "shop::Hammock",
            "",
        ] {
            assert!(handlers.counts(real, "calls") && !handlers.is_doubtful(real), "{real}");
        }
        for doubtful in [
            "test_results_service::App",
            "mock_exams::App",
            "lab::TestResults",
            "payroll::PayStubs",
        ] {
            assert!(
                handlers.counts(doubtful, "calls") && handlers.is_doubtful(doubtful),
                "{doubtful}"
            );
        }
        assert!(!Handlers(vec!["lab".to_owned()]).is_doubtful("lab::TestResults"));
    }

    #[test]
    fn given_paths_replace_the_rule() {
        let handlers = Handlers(vec!["mock-server".to_owned(), "calls::Real".to_owned()]);
        let counted = ["mock_server::App", "calls::Real", "calls::Really", "shop::Shop"];
        assert_eq!(
            counted.map(|handler| handlers.counts(handler, "calls")),
            [true, true, false, false]
        );
    }
}
