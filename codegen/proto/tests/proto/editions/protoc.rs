//! Compares files with random features with the real `protoc`.
//!
//! A descriptor set has features only as they were written. So the test learns what `protoc`
//! resolves from the way in which it encodes and decodes a message.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_proto::{Model, Search, judge};
use counterpart_test_support::components::component;
use counterpart_test_support::random::{Random, sample_or_all, seed};
use prost::Message as _;
use prost::encoding::{self, DecodeContext, WireType};
use prost_reflect::DescriptorPool;
use prost_types::FileDescriptorSet;

use super::{Outcome, load_documents, model};

/// The types of fields, each with its zero in text format, and a default value.
const TYPES: [(&str, &str, &str); 8] = [
    ("int32", "0", "-7"),
    ("double", "0", "1.5"),
    ("bool", "false", "true"),
    ("string", "''", "'a;b'"),
    ("bytes", "''", "'\\001'"),
    ("Top", "TOP_ZERO", "TOP_ONE"),
    ("Nested", "NESTED_ZERO", "NESTED_ONE"),
    ("Probe", "{}", ""),
];

/// The enums of each file, in the order of the fields of `Probe`.
const ENUMS: [&str; 2] = ["api.Top", "api.Outer.Nested"];

/// A field of the message `api.Outer.M`, whose name is `f` and its number.
struct Field {
    number: u32,
    kind: &'static str,
    zero: &'static str,
    /// `single`, `oneof`, `repeated` or `map`.
    shape: &'static str,
    declaration: String,
}

/// The properties of a file that features decide, with fields by their numbers.
#[derive(Debug, Default, PartialEq)]
struct Meaning {
    implicit: Vec<u32>,
    required: Vec<u32>,
    packed: Vec<u32>,
    delimited: Vec<u32>,
    defaults: Vec<Option<String>>,
    closed: Vec<&'static str>,
}

#[test]
fn random_features_have_the_meaning_that_protoc_resolves() {
    let Some(protoc) = Protoc::new("random") else { return };
    let mut random = Random::new(seed());
    let mut counts = BTreeMap::<&str, usize>::new();
    for _ in 0..sample_or_all(150, 3000) {
        let fields: Vec<Field> = (1..=5).map(|number| random_field(number, &mut random)).collect();
        let text = random_file(&fields, &mut random);
        *counts.entry(compare(&protoc, &text, &fields)).or_default() += 1;
    }
    println!("{counts:?}");
    assert!(
        ["proto2", "proto3", "refused"].iter().all(|kind| counts.contains_key(kind)),
        "{counts:?}"
    );
}

#[test]
fn a_descriptor_set_can_import_options_and_the_features_of_other_languages() {
    let Some(protoc) = Protoc::new("imports") else { return };
    super::IMPORTS
        .iter()
        .for_each(|(name, text)| fs::write(protoc.folder.join(name), text).unwrap());
    let text = "edition = '2024'; import 'google/protobuf/cpp_features.proto'; import option 'note.proto';
        export message M { string a = 1 [features.(pb.cpp).string_type = VIEW, (note).features = 'kept']; }";
    protoc.compile(text).unwrap();

    for input in ["api.proto", "api.binpb"] {
        let (model, diagnostics) = protoc.load(input);
        assert_eq!(diagnostics, [""; 0]);
        let pool = DescriptorPool::decode(model.unwrap().descriptors()).unwrap();
        let field = pool.get_message_by_name("M").unwrap().get_field(1).unwrap();
        assert!(field.options().to_text_format().contains("[note]{features:[\"kept\"]}"));
    }
}

/// Checks a file as text and as a descriptor set, and returns what has become of it.
fn compare(protoc: &Protoc, text: &str, fields: &[Field]) -> &'static str {
    if let Err(errors) = protoc.compile(text) {
        // protoc also applies this rule to the values of a map, whose presence means nothing.
        let is_harmless =
            !errors.is_empty() && errors.lines().all(|line| line.contains("must always be open"));
        assert!(is_harmless || protoc.load("api.proto").0.is_none(), "{errors}{text}");
        return "invalid";
    }
    let expected = protoc.meaning(fields);
    let needs_proto2 = !expected.required.is_empty()
        || !expected.closed.is_empty()
        || expected.defaults.iter().any(Option::is_some)
        || text.contains("extensions");
    let is_refused =
        !expected.delimited.is_empty() || (needs_proto2 && !expected.implicit.is_empty());

    for input in ["api.proto", "api.binpb"] {
        let (model, diagnostics) = protoc.load(input);
        let context = format!("{input} with seed {}: {text}\n{diagnostics:?}", seed());
        assert_eq!(
            diagnostics.iter().any(|line| line.starts_with("CP5045")),
            is_refused,
            "{context}"
        );
        let found = model.as_ref().map(lowered_meaning);
        assert_eq!(found.as_ref(), (!is_refused).then_some(&expected), "{context}");
    }
    match (is_refused, needs_proto2) {
        (true, _) => "refused",
        (false, true) => "proto2",
        (false, false) => "proto3",
    }
}

fn lowered_meaning(lowered: &Model) -> Meaning {
    let pool = DescriptorPool::decode(lowered.descriptors()).unwrap();
    let mut meaning = Meaning::default();
    for field in pool.get_message_by_name("api.Outer.M").unwrap().fields() {
        let is_implicit = !field.supports_presence() && !field.is_list() && !field.is_map();
        meaning.implicit.extend(is_implicit.then_some(field.number()));
        meaning.required.extend(field.is_required().then_some(field.number()));
        meaning.packed.extend(field.is_packed().then_some(field.number()));
        meaning.defaults.push(field.field_descriptor_proto().default_value.clone());
    }

    // prost has the same code for open and closed enums, so only a comparison tells them apart.
    let open = model(
        "syntax = 'proto3'; package api; enum Top { TOP_ZERO = 0; }
        message Outer { enum Nested { NESTED_ZERO = 0; } }",
    );
    let mut changes = judge(&open, lowered).changes;
    changes.retain(|change| change.rule.id == "enum-openness-changed");
    meaning
        .closed
        .extend(ENUMS.iter().filter(|name| changes.iter().any(|change| change.place == **name)));
    meaning
}

/// With a probability in percent, an option that sets a feature to one of these values.
fn feature(random: &mut Random, percent: usize, name: &str, values: &[&str]) -> Option<String> {
    random.percent(percent).then(|| format!("features.{name} = {}", random.one_of(values)))
}

fn random_field(number: u32, random: &mut Random) -> Field {
    let (kind, zero, default) = *random.one(&TYPES);
    let shape =
        random.one_of(&["single", "single", "single", "oneof", "repeated", "repeated", "map"]);
    // A few features are put on fields to which they do not apply.
    let [single, list] = ["single", "repeated"].map(|wanted| if shape == wanted { 30 } else { 1 });
    let [message, string] =
        ["Probe", "string"].map(|wanted| if kind == wanted && shape != "map" { 20 } else { 0 });
    let options = [
        feature(random, single, "field_presence", &["EXPLICIT", "IMPLICIT", "LEGACY_REQUIRED"]),
        feature(random, list, "repeated_field_encoding", &["PACKED", "EXPANDED"]),
        feature(random, message, "message_encoding", &["LENGTH_PREFIXED", "DELIMITED"]),
        feature(random, string, "utf8_validation", &["VERIFY", "NONE"]),
        (kind != "Probe" && random.percent(single / 4)).then(|| format!("default = {default}")),
    ];
    let options: Vec<String> = options.into_iter().flatten().collect();
    let rest = format!("f{number} = {number} [{}];", options.join(", ")).replace(" []", "");
    let declaration = match shape {
        "single" => format!("{kind} {rest}"),
        "oneof" => format!("oneof o{number} {{ {kind} {rest} }}"),
        "repeated" => format!("repeated {kind} {rest}"),
        _ => format!("map<int32, {kind}> {rest}"),
    };
    Field { number, kind, zero, shape, declaration }
}

fn random_file(fields: &[Field], random: &mut Random) -> String {
    let edition = random.one_of(&["2023", "2024"]);
    let extensions = if random.percent(5) { "extensions 100 to 200;" } else { "" };
    let mut option = |percent, name, values: &[&str]| {
        feature(random, percent, name, values).map_or_default(|text| format!("option {text};"))
    };
    let [of_file, top, nested] = [(); 3].map(|()| option(20, "enum_type", &["OPEN", "CLOSED"]));
    let of_file = of_file
        + &option(40, "field_presence", &["EXPLICIT", "IMPLICIT"])
        + &option(40, "repeated_field_encoding", &["PACKED", "EXPANDED"])
        + &option(15, "message_encoding", &["LENGTH_PREFIXED", "DELIMITED"]);
    let [outer, inner] = [(); 2].map(|()| {
        option(30, "json_format", &["ALLOW", "LEGACY_BEST_EFFORT"])
            + &option(1, "field_presence", &["IMPLICIT"])
            + &option(1, "enum_type", &["CLOSED"])
    });
    let fields: Vec<&str> = fields.iter().map(|field| field.declaration.as_str()).collect();
    format!(
        "edition = '{edition}'; package api; {of_file}
        enum Top {{ {top} TOP_ZERO = 0; TOP_ONE = 1; }}
        message Probe {{ repeated Top top = 1; repeated Outer.Nested nested = 2; }}
        message Outer {{ {outer} {extensions}
          enum Nested {{ {nested} NESTED_ZERO = 0; NESTED_ONE = 1; }}
          message M {{ {inner} {} }}
        }}",
        fields.join("\n")
    )
}

/// The program, and a folder with `api.proto` and its descriptor set `api.binpb`.
struct Protoc {
    program: PathBuf,
    folder: PathBuf,
}

impl Protoc {
    fn new(name: &str) -> Option<Self> {
        let program = component("COUNTERPART_PROTOC")?;
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("editions").join(name);
        fs::create_dir_all(&folder).unwrap();
        Some(Self { program, folder })
    }

    /// Writes both files, or returns the errors of `protoc`.
    fn compile(&self, text: &str) -> Result<(), String> {
        fs::write(self.folder.join("api.proto"), text).unwrap();
        let output = self.run(&["--include_imports", "--descriptor_set_out=api.binpb"], b"");
        if output.status.success() {
            Ok(())
        } else {
            Err(String::from_utf8(output.stderr).unwrap())
        }
    }

    /// Loads a file of the folder with Counterpart.
    fn load(&self, name: &str) -> Outcome {
        let search = Search::new(vec![self.folder.join(name)], Vec::new());
        load_documents(search.run(&mut Sources::default(), &mut Diagnostics::default()).documents)
    }

    fn meaning(&self, fields: &[Field]) -> Meaning {
        let mut meaning = Meaning::default();
        let wire_types = self.wire_types_of_zeros(fields);
        // A warning lists the required fields that a message lacks.
        let missing = String::from_utf8(self.run(&["--encode=api.Outer.M"], b"").stderr).unwrap();
        for Field { number, kind, shape, .. } in fields {
            let is_packable = *shape == "repeated" && !["string", "bytes", "Probe"].contains(kind);
            match wire_types.get(number) {
                None => meaning.implicit.push(*number),
                Some(WireType::StartGroup) => meaning.delimited.push(*number),
                Some(WireType::LengthDelimited) if is_packable => meaning.packed.push(*number),
                Some(_) => {}
            }
            meaning.required.extend(missing.contains(&format!(" f{number}")).then_some(number));
        }

        // In a closed enum, the number 9 becomes an unknown field, which is printed without a name.
        let probe =
            String::from_utf8(self.run(&["--decode=api.Probe"], &[8, 9, 16, 9]).stdout).unwrap();
        for (name, number) in ENUMS.into_iter().zip(1..) {
            meaning.closed.extend(probe.contains(&format!("{number}: 9")).then_some(name));
        }

        let set = fs::read(self.folder.join("api.binpb")).unwrap();
        let set = FileDescriptorSet::decode(set.as_slice()).unwrap();
        let written = &set.file[0].message_type[1].nested_type[0].field;
        meaning.defaults = written.iter().map(|field| field.default_value.clone()).collect();
        meaning
    }

    /// Encodes a message with a zero in each field. One with implicit presence is not written.
    fn wire_types_of_zeros(&self, fields: &[Field]) -> BTreeMap<u32, WireType> {
        let zeros = fields.iter().map(|Field { number, zero, shape, .. }| {
            format!("f{number}: {}", if *shape == "map" { "{}" } else { zero })
        });
        let output =
            self.run(&["--encode=api.Outer.M"], zeros.collect::<Vec<_>>().join(" ").as_bytes());
        assert!(output.status.success(), "{output:?}");

        let mut bytes = output.stdout.as_slice();
        let mut wire_types = BTreeMap::new();
        while let Ok((number, wire_type)) = encoding::decode_key(&mut bytes) {
            encoding::skip_field(wire_type, number, &mut bytes, DecodeContext::default()).unwrap();
            wire_types.insert(number, wire_type);
        }
        wire_types
    }

    fn run(&self, arguments: &[&str], input: &[u8]) -> Output {
        let path = self.folder.join("input");
        fs::write(&path, input).unwrap();
        let mut command = Command::new(&self.program);
        command.current_dir(&self.folder).args(arguments).arg("api.proto");
        command.stdin(File::open(path).unwrap()).output().unwrap()
    }
}
