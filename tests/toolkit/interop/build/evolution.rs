//! Versions of a proto that differ by seeded, compatible changes, and a client from the document of
//! each. `tests/grpc/rest/evolution.rs` calls each version with each client.

use std::path::{Path, PathBuf};

use counterpart_build::{Build, Sides};

const SEED: u64 = 7;
const VERSIONS: usize = 4;

/// Types of fields, each with a value as JSON. `Part` stands for the present name of that message.
const TYPES: [(&str, &str); 12] = [
    ("string", r#""text""#),
    ("bytes", r#""AQID""#),
    ("bool", "true"),
    ("int32", "-7"),
    ("int64", "-9007199254740993"),
    ("uint64", "18446744073709551615"),
    ("double", "1.5"),
    ("Visibility", r#""VALUE_0""#),
    ("Part", r#"{"name":"lid"}"#),
    ("google.protobuf.Timestamp", r#""2026-01-02T03:04:05Z""#),
    ("repeated string", r#"["a"]"#),
    ("map<string, int64>", r#"{"a":1}"#),
];

/// The first of [`TYPES`] that is a message, and the first that is a collection.
const MESSAGES: usize = 8;
const COLLECTIONS: usize = 10;

struct Field {
    number: usize,
    /// An index into [`TYPES`].
    kind: usize,
    /// It is `optional`, or the only member of a `oneof`.
    is_optional: bool,
    is_retired: bool,
}

struct Proto {
    random: u64,
    fields: Vec<Field>,
    /// For each value of the enum, whether it is retired.
    values: Vec<bool>,
}

pub(crate) fn generate() {
    let out = PathBuf::from(std::env::var_os("OUT_DIR").expect("cargo sets it"));
    let mut proto = Proto { random: SEED, fields: Vec::new(), values: vec![false; 3] };
    (0..TYPES.len()).for_each(|kind| proto.add_field(kind));

    for version in 0..VERSIONS {
        let folder = out.join(format!("evolution-{version}"));
        std::fs::create_dir_all(&folder).expect("the folder can be created");
        write(&folder.join("store.proto"), &proto.text(version));
        write(&folder.join("item.json"), &proto.item());
        generate_client(&folder, version);
        proto.change();
    }
}

/// `init --only client` gives a tolerant client, but the document must suffice for any.
fn generate_client(folder: &Path, version: usize) {
    let protos = Build::new(folder.join("store.proto")).include(folder);
    let document = protos.rest_document().expect("the proto is valid");
    write(&folder.join("store.json"), &document);

    let build = Build::new(folder.join("store.json")).sides(Sides::Client);
    let build = if version.is_multiple_of(2) { build } else { build.tolerant() };
    let product = build.generate(&mut |_| ()).expect("the options are valid").into_product();
    assert!(!product.has_errors(), "{:?}", product.diagnostics);
    counterpart_build::write::write(&folder.join("client"), &product.files)
        .expect("the folder can be written");
}

fn write(path: &Path, text: &str) {
    std::fs::write(path, text).expect("the file can be written");
}

impl Proto {
    /// Makes each kind of change.
    fn change(&mut self) {
        for _ in 0..4 {
            let kind = self.below(TYPES.len());
            self.add_field(kind);
            self.any_field().is_optional ^= true;
        }
        self.any_field().is_retired = true;

        let retired = 1 + self.below(self.values.len() - 1);
        self.values[retired] = true;
        self.values.extend([false; 2]);
    }

    fn add_field(&mut self, kind: usize) {
        let number = self.fields.len() + 2;
        self.fields.push(Field { number, kind, is_optional: false, is_retired: false });
    }

    fn any_field(&mut self) -> &mut Field {
        let index = self.below(self.fields.len());
        &mut self.fields[index]
    }

    fn below(&mut self, limit: usize) -> usize {
        self.random = self.random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        usize::try_from(self.random >> 40).expect("it has 24 bits") % limit
    }

    /// Each version also renames a message, and the last one narrows an integer of a response.
    fn text(&self, version: usize) -> String {
        let fields: Vec<String> = self.fields.iter().map(Field::declaration).collect();
        let value = |(number, is_retired): (usize, &bool)| {
            if *is_retired {
                format!("reserved {number}; reserved 'VALUE_{number}';")
            } else {
                format!("VALUE_{number} = {number};")
            }
        };
        let values: Vec<String> = self.values.iter().enumerate().map(value).collect();
        let total = if version + 1 < VERSIONS { "int64" } else { "int32" };

        let text = format!(
            "syntax = 'proto3'; package store;
            import 'google/protobuf/empty.proto'; import 'google/protobuf/timestamp.proto';
            service Store {{
              rpc Echo(Item) returns (Item);
              rpc Find(google.protobuf.Empty) returns (Item);
              rpc Count(google.protobuf.Empty) returns (Sum);
            }}
            message Item {{ repeated Visibility values = 1; {} }}
            message Part {{ string name = 1; }}
            message Sum {{ {total} total = 1; Part largest = 2; }}
            enum Visibility {{ {} }}",
            fields.join("\n"),
            values.join("\n")
        );
        text.replace("Part", &format!("Part{version}"))
    }

    /// An item with every field, and with every value of the enum in `values`.
    fn item(&self) -> String {
        let numbers = self.values.iter().enumerate().filter(|(_, is_retired)| !**is_retired);
        let values: Vec<_> = numbers.map(|(number, _)| format!(r#""VALUE_{number}""#)).collect();
        let property =
            |field: &Field| format!(r#""field{}":{}"#, field.number, TYPES[field.kind].1);
        let properties: Vec<_> =
            self.fields.iter().filter(|field| !field.is_retired).map(property).collect();
        format!(r#"{{"values":[{}],{}}}"#, values.join(","), properties.join(","))
    }
}

impl Field {
    fn declaration(&self) -> String {
        let number = self.number;
        let plain = format!("{} field{number} = {number};", TYPES[self.kind].0);
        match self.kind {
            _ if self.is_retired => format!("reserved {number}; reserved 'field{number}';"),
            0..MESSAGES if self.is_optional => format!("optional {plain}"),
            MESSAGES..COLLECTIONS if self.is_optional => format!("oneof one{number} {{ {plain} }}"),
            _ => plain,
        }
    }
}
