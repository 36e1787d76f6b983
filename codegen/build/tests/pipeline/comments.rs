//! A generated item that stands for a part of the contract has that part's text.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::sync::LazyLock;

use counterpart_build::Build;

static CODE: LazyLock<String> = LazyLock::new(|| {
    let document = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/pipeline/comments.yaml");
    let build = Build::new(document).name("pottery");
    let product = build.generate(&mut |_| ()).unwrap().into_product();
    assert!(!product.has_errors(), "{:?}", product.diagnostics);
    product.files.into_iter().map(|file| file.text).collect()
});

/// The comment above the first line that begins with `item`.
fn comment(item: &str) -> String {
    let lines: Vec<_> = CODE.lines().map(str::trim).filter(|line| !line.starts_with('#')).collect();
    let end = lines.iter().position(|line| line.starts_with(item)).unwrap();
    let comment = lines[..end].rsplit(|line| !line.starts_with("///")).next().unwrap();
    comment.iter().map(|line| line.get("/// ".len()..).unwrap_or("")).collect::<Vec<_>>().join("\n")
}

#[test]
fn a_method_has_its_arguments_its_result_and_its_errors() {
    let expected = r"Stores a pot.

`PUT /pots/{id}`

Arguments:

- `id`: The number on its \[foot\].

  The sample is `1`.

  At least 1.
- `body`: A piece of pottery.

Returns [`Vec<types::Pot>`](types::Pot) on success. See [`PutPotError`] for the documented
errors.";
    assert_eq!(comment("pub fn put_pot("), expected);

    let expected = "`POST /photos`

Arguments (passed in [`AddPhotoRequestFields`]):

- `height`
- `width`: At least 8.

Returns `()` on success. This operation has no documented errors.";
    assert_eq!(comment("pub fn add_photo("), expected);
}

#[test]
fn a_setter_has_the_first_paragraph_and_the_limits() {
    assert_eq!(comment("with_note("), "A remark of the \\<potter>.\n\nAt most 80 characters.");
    assert_eq!(comment("with_hours("), "The time to wait.");
    assert_eq!(comment("with_caption("), "Shown below it.");
}

#[test]
fn a_variant_has_its_value() {
    assert_eq!(comment("SaltFired ="), "`salt-fired`");
    assert_eq!(comment("Empty ="), r#"`""`"#);
    assert_eq!(comment("AB ="), "``` a``[b] ```");
    assert_eq!(comment("CD ="), r#"`"c\nd"`"#);
    assert_eq!(comment("Lid("), "`flat-lid`");
}

#[test]
fn an_error_has_its_status_and_its_code() {
    assert_eq!(comment("KilnFull(problem::"), "`409 kiln_full`: The kiln cannot take it.");
    assert_eq!(comment("KilnHot(problem::"), "`409 kiln_hot`: The kiln cannot take it.");
    // `DocumentedError` covers every operation, so it omits one response's description.
    assert_eq!(comment("KilnFull(super::problem::"), "`409 kiln_full`");
}

#[test]
fn a_trait_explains_how_to_write_its_handlers() {
    assert!(comment("pub trait Pottery").contains("as an `async fn`"));
}

#[test]
fn the_operations_of_a_client_precede_its_settings() {
    let items = ["pub fn new(server", "pub fn put_pot(", "generated_client!"];
    assert!(items.map(|item| CODE.find(item).unwrap()).is_sorted());
}
