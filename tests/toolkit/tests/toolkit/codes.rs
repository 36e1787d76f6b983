//! Every diagnostic code has a page for `counterpart explain`. Unless the code is retired, it also
//! has a document that causes this diagnostic and no other.
//!
//! The documents are in `tests/toolkit/diagnostics`: a file such as `CP1102.yaml`, a folder if
//! there are several files, or a folder with `contract.toml` if versions are compared or published.
//! Those of Protocol Buffers are in `codegen/proto/tests/fixtures`, and those of
//! CustomResourceDefinitions in `codegen/crd/tests/fixtures`. If a document inevitably causes
//! further diagnostics, its first line lists them: `# also: CP4511`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use counterpart_build::{
    Build, InterfaceStyle, PageRule, Product, Project, ProjectKind, Sides, publish,
};
use counterpart_diagnostic::{Code, Diagnostic, codes, render};
use counterpart_progenitor::{GenerationSettings, TagStyle};
use counterpart_test_support::root;

/// The codes about what only a progenitor-style client can't do.
const ONLY_FOR_PROGENITOR: [&Code; 4] = [
    codes::lower::ROUNDED_DECIMAL,
    codes::lower::LOST_VALUE,
    codes::operation::WEBHOOKS,
    codes::operation::STREAM_TYPE,
];

/// A document and the code that it must cause.
struct Fixture {
    code: String,
    path: PathBuf,
}

/// All fixtures, sorted by code.
fn fixtures() -> Vec<Fixture> {
    let folders =
        ["tests/toolkit/diagnostics", "codegen/proto/tests/fixtures", "codegen/crd/tests/fixtures"];
    let entries = folders.iter().flat_map(|folder| std::fs::read_dir(root().join(folder)).unwrap());
    let paths = entries.map(|entry| entry.unwrap().path());
    let fixtures = paths.filter_map(|path| {
        let name = path.file_stem()?.to_str()?;
        let code = name.split('_').next()?.to_owned();
        code.starts_with("CP").then_some(Fixture { code, path })
    });
    let mut fixtures: Vec<Fixture> = fixtures.collect();
    fixtures.sort_by(|left, right| left.path.file_name().cmp(&right.path.file_name()));
    fixtures
}

#[test]
fn every_code_has_a_page_and_a_fixture() {
    let fired: BTreeSet<String> = fixtures().into_iter().map(|fixture| fixture.code).collect();
    // The CLI reports and tests the codes about the user's Rust code and repository.
    let known = codes::all().filter(|code| !("CP5080"..="CP5082").contains(&code.id));
    let known = known.filter(|code| *code != codes::load::PRIVATE_FILE);
    let known = known.filter(|code| codes::RETIRED.iter().all(|retired| retired.id != code.id));
    let known: BTreeSet<String> = known.map(|code| code.id.to_owned()).collect();
    assert_eq!(fired, known, "fixtures on the left, codes on the right");
    let bare: Vec<&str> = codes::all()
        .filter(|code| code.page.concat().trim().is_empty())
        .map(|code| code.id)
        .collect();
    assert!(bare.is_empty(), "no page: {bare:?}");
}

#[test]
fn codes_in_the_source_exist() {
    let mut named = BTreeMap::new();
    for folder in ["codegen", "xtask/src", "docs", "README.md"] {
        collect(&root().join(folder), &mut named);
    }
    assert!(named.len() >= codes::all().count(), "{} codes are not all", named.len());
    let unknown: Vec<_> = named.iter().filter(|(code, _)| codes::find(code).is_none()).collect();
    assert!(unknown.is_empty(), "{unknown:?}");
}

/// Collects the codes that source files mention. Test files are skipped, because they may use codes
/// that do not exist.
fn collect(path: &Path, named: &mut BTreeMap<String, PathBuf>) {
    if path.is_dir() {
        let entries = std::fs::read_dir(path).unwrap().map(|entry| entry.unwrap().path());
        entries.filter(|inner| !inner.ends_with("tests")).for_each(|inner| collect(&inner, named));
    } else if path.extension().is_some_and(|extension| extension == "rs" || extension == "md") {
        let text = std::fs::read_to_string(path).unwrap();
        let digits = text.split("CP").skip(1).filter_map(|behind| behind.get(..4));
        for digits in digits.filter(|digits| digits.bytes().all(|byte| byte.is_ascii_digit())) {
            named.entry(format!("CP{digits}")).or_insert_with(|| path.to_owned());
        }
    }
}

#[test]
fn every_fixture_causes_only_its_own_diagnostic() {
    let mut places = String::new();
    let mut wrong = Vec::new();
    for fixture in fixtures() {
        let product = run(&fixture);
        let allowed = also(&fixture.path);
        let (own, others): (Vec<&Diagnostic>, Vec<&Diagnostic>) =
            product.diagnostics.iter().partition(|diagnostic| diagnostic.code.id == fixture.code);
        let name = fixture.path.file_name().unwrap().to_string_lossy();
        let stray = others.iter().find(|other| !allowed.contains(other.code.id));
        let unsaid = allowed.iter().find(|code| !others.iter().any(|other| other.code.id == *code));
        if own.is_empty() || stray.is_some() || unsaid.is_some() {
            let shown = render::text(&product.diagnostics, &product.sources, render::Style::Plain);
            wrong.push(format!("{name} fires:\n{shown}"));
        }
        for diagnostic in own {
            match place(diagnostic, &product) {
                Some(place) => {
                    places += &format!(
                        "{name}: {} {} at {place}\n",
                        diagnostic.severity, diagnostic.code
                    );
                }
                None => wrong.push(format!("{name}: {} has no place", diagnostic.message)),
            }
        }
    }
    assert!(wrong.is_empty(), "{} of the fixtures:\n{}", wrong.len(), wrong.join("\n"));
    insta::assert_snapshot!("places", places);
}

/// The further codes that the first line of a fixture allows.
fn also(path: &Path) -> BTreeSet<String> {
    let document = if path.is_dir() { path.join("openapi.yaml") } else { path.to_owned() };
    let bytes = std::fs::read(document).unwrap_or_default();
    let text = String::from_utf8_lossy(&bytes);
    let said =
        text.lines().next().and_then(|line| line.strip_prefix("# also: ")).unwrap_or_default();
    said.split(", ").filter(|code| !code.is_empty()).map(str::to_owned).collect()
}

/// The position of a diagnostic and the text there, such as `openapi.yaml:7:9`.
fn place(diagnostic: &Diagnostic, product: &Product) -> Option<String> {
    let span = diagnostic.labels.first()?.span;
    let source = product.sources.get(span.source);
    let at = source.position(span.start);
    let said: String =
        source.text().get(span.start as usize..span.end as usize)?.chars().take(40).collect();
    let name = Path::new(source.name()).file_name()?.to_string_lossy();
    Some(format!("{name}:{}:{} {said:?}", at.line, at.column))
}

/// Runs all stages that can report something about the fixture.
fn run(fixture: &Fixture) -> Product {
    if fixture.path.extension().is_some_and(|extension| extension == "proto") {
        return generate(&Build::from(&proto(&fixture.path)));
    }
    if codes::crd::ALL.iter().any(|code| code.id == fixture.code) {
        return generate(&Build::new(&fixture.path).name("fixture"));
    }
    if let Some(build) = with_options(fixture) {
        return generate(&build);
    }
    if !fixture.path.is_dir() {
        return of_document(&fixture.code, &fixture.path, Vec::new());
    }
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("codes").join(&fixture.code);
    copy(&fixture.path, &folder);
    if fixture.code == codes::load::LIMIT.id {
        // The document refers to a file that exceeds the size limit.
        std::fs::File::create(folder.join("large.yaml")).unwrap().set_len(80 << 20).unwrap();
    }
    if folder.join("overlay.yaml").exists() {
        let build = Build::new(folder.join("openapi.yaml")).overlay(folder.join("overlay.yaml"));
        return generate(&build);
    }
    if [codes::evolution::STEP_TOO_SMALL, codes::evolution::VERSION_LOWER]
        .iter()
        .any(|code| code.id == fixture.code)
    {
        return generate(&Build::new(folder.join("openapi.yaml")).judged());
    }
    let projects = counterpart_build::projects(folder.parent().unwrap()).unwrap();
    let Some(project) = projects.iter().find(|project| project.folder == folder) else {
        return of_document(&fixture.code, &folder.join("openapi.yaml"), Vec::new());
    };
    let mut product = match &project.kind {
        ProjectKind::OpenApi { document } => {
            of_document(&fixture.code, document, project.published.clone())
        }
        ProjectKind::Proto { .. } => generate(&Build::from(project)),
    };
    publish(project, &mut product).unwrap();
    product
}

/// The build for a diagnostic that only some options cause.
fn with_options(fixture: &Fixture) -> Option<Build> {
    let build = Build::new(&fixture.path);
    let for_tolerant_clients =
        [codes::lower::ODATA_TYPE, codes::lint::NULLABLE_OBJECT, codes::lint::UNDESCRIBED_BODY];
    if fixture.code == codes::operation::FIRST_POSITION.id {
        Some(build.sides(Sides::Client).pages(PageRule::page_number("page")))
    } else if fixture.code == codes::operation::UNCERTAIN_ITEMS.id {
        Some(build.sides(Sides::Client).pages(PageRule::cursor("cursor", "/next")))
    } else if ONLY_FOR_PROGENITOR.iter().any(|code| code.id == fixture.code) {
        Some(build.progenitor(InterfaceStyle::Positional))
    } else if for_tolerant_clients.iter().any(|code| code.id == fixture.code) {
        Some(build.sides(Sides::Client).tolerant())
    } else if fixture.code == codes::lint::SECRET_IN_ALIAS.id {
        Some(build.sides(Sides::Client).schema_type("Pin", "String"))
    } else if fixture.code == codes::lint::INVALID_EXAMPLE.id {
        Some(build.sides(Sides::Client).with_lint(counterpart_mock::invalid_examples))
    } else {
        let for_clients = [
            codes::lint::HASHED_OPERATION_ID,
            codes::lint::ARRAY_STREAM,
            codes::lint::UNTYPED_NUMBER,
        ];
        for_clients.iter().any(|code| code.id == fixture.code).then(|| build.sides(Sides::Client))
    }
}

fn generate(build: &Build) -> Product {
    build.generate(&mut |_| ()).unwrap().into_product()
}

fn of_document(code: &str, document: &Path, published: Vec<PathBuf>) -> Product {
    // A server would need a response to invalid requests in almost every fixture.
    let is_about_servers = [
        codes::policy::FAULT_UNANSWERED.id,
        codes::policy::FAULT_UNUSABLE.id,
        codes::operation::UNQUOTED_EVENTS.id,
        codes::operation::GUARDED_TOKEN_ENDPOINT.id,
        codes::lower::READ_ONLY_INPUT.id,
        codes::lower::EMPTY_REQUEST_OBJECT.id,
    ]
    .contains(&code);
    let sides = if is_about_servers { Sides::Both } else { Sides::Client };
    let build = Build::new(document).name("fixture").published(published).sides(sides);
    let mut product = generate(&build);
    let for_progenitor = codes::progenitor::ALL.iter().any(|own| own.id == code);
    if let Some(contract) = product.contract.as_ref().filter(|_| for_progenitor) {
        let client = counterpart_progenitor::adapted_client(contract, &progenitor_settings(code));
        product.diagnostics.extend(client.omitted);
    }
    product
}

/// With its default settings, progenitor accepts all documents that it is given. These settings
/// contradict each other.
fn progenitor_settings(code: &str) -> GenerationSettings {
    let mut settings = GenerationSettings::new();
    if [codes::progenitor::REJECTED.id, codes::progenitor::BROKEN.id].contains(&code) {
        settings.with_interface(InterfaceStyle::Positional).with_tag(TagStyle::Separate);
    }
    settings
}

fn proto(path: &Path) -> Project {
    Project {
        name: "shop".to_owned(),
        folder: path.parent().unwrap().to_owned(),
        kind: ProjectKind::Proto {
            document: path.file_name().unwrap().to_string_lossy().into_owned(),
        },
        version: Some("1.0.0".to_owned()),
        package: None,
        published: Vec::new(),
    }
}

fn copy(from: &Path, to: &Path) {
    let _ = std::fs::remove_dir_all(to);
    std::fs::create_dir_all(to).unwrap();
    for entry in std::fs::read_dir(from).unwrap().map(|entry| entry.unwrap()) {
        let target = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy(&entry.path(), &target);
        } else {
            std::fs::copy(entry.path(), target).unwrap();
        }
    }
}
