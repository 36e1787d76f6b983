//! Finding and reading files: names of entry files, imports, folders, descriptor sets, encodings
//! and declarations.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::render::{self, Style};
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_proto::{Loaded, Request, Role, Search};
use counterpart_test_support::components::component;
use prost::Message as _;
use prost_types::FileDescriptorSet;

/// A repository with some files.
struct Tree(PathBuf);

struct Outcome {
    /// The names of the entry files, then `|` and the names of the other files.
    files: String,
    loaded: Option<Loaded>,
    diagnostics: String,
}

impl Tree {
    /// Protos are given as `path: package import import`, and have one message.
    fn new(name: &str, protos: &[&str]) -> Self {
        let tree = Self(Path::new(env!("CARGO_TARGET_TMPDIR")).join("proto-inputs").join(name));
        let _ = fs::remove_dir_all(&tree.0);
        fs::create_dir_all(tree.0.join(".git")).unwrap();
        for (index, proto) in protos.iter().enumerate() {
            let (path, rest) = proto.split_once(": ").unwrap();
            let mut words = rest.split(' ');
            let mut text = format!("syntax = \"proto3\";\npackage {};\n", words.next().unwrap());
            words.for_each(|import| text += &format!("import \"{import}\";\n"));
            tree.write(path, format!("{text}message M{index} {{}}\n"));
        }
        tree
    }

    fn write(&self, path: &str, content: impl AsRef<[u8]>) {
        fs::create_dir_all(self.0.join(path).parent().unwrap()).unwrap();
        fs::write(self.0.join(path), content).unwrap();
    }

    /// `line` is like `a.proto -Ifolder`.
    fn load(&self, line: &str) -> Outcome {
        let (includes, paths): (Vec<&str>, Vec<&str>) =
            line.split(' ').partition(|word| word.starts_with("-I"));
        let inside = |words: Vec<&str>| {
            words.iter().map(|word| self.0.join(word.trim_start_matches("-I"))).collect()
        };
        let mut sources = Sources::default();
        let mut diagnostics = Diagnostics::default();
        let input =
            Search::new(inside(paths), inside(includes)).run(&mut sources, &mut diagnostics);
        let others = input
            .files
            .iter()
            .filter(|file| file.role != Role::Entry)
            .map(|file| file.name.as_str());
        let files: Vec<&str> =
            input.roots.iter().map(String::as_str).chain(["|"]).chain(others).collect();
        let files = files.join(" ");
        let request = Request {
            name: "api",
            version: "0.0.0",
            roots: &input.roots,
            documents: input.documents,
        };
        let loaded = (!diagnostics.has_errors())
            .then(|| counterpart_proto::load(&request, &mut sources, &mut diagnostics));
        let diagnostics = render::text(&diagnostics, &sources, Style::Plain)
            .replace(&format!("{}/", self.0.display()), "");
        Outcome { files, loaded: loaded.flatten(), diagnostics }
    }

    #[track_caller]
    fn check(&self, line: &str, files: &str) -> Loaded {
        let outcome = self.load(line);
        assert_eq!((outcome.files.as_str(), outcome.diagnostics.as_str()), (files, ""), "{line}");
        outcome.loaded.unwrap()
    }
}

#[test]
fn without_include_folders_the_files_imply_their_root() {
    let protos = [
        "flat/api.proto: shop types.proto",
        "flat/types.proto: shop",
        "p/shop/v1/alone.proto: shop.v1",
        "p/orders/api.proto: shop.orders common/money.proto",
        "p/common/money.proto: common common/unit.proto",
        "p/common/unit.proto: common",
        "other/api.proto: other",
    ];
    let tree = Tree::new("implied", &protos);
    tree.check("flat/api.proto", "api.proto | types.proto");
    tree.check("flat/../flat/types.proto flat/api.proto flat/api.proto", "api.proto types.proto |");
    tree.check("p/shop/v1/alone.proto", "shop/v1/alone.proto |");
    tree.check("p/orders/api.proto", "orders/api.proto | common/money.proto common/unit.proto");
    tree.check("p/orders", "orders/api.proto | common/money.proto common/unit.proto");
    tree.check("flat/api.proto other/api.proto", "api.proto other/api.proto | types.proto");
}

#[test]
fn imports_are_not_guessed_outside_the_repository_or_the_include_folders() {
    let tree = Tree::new("bounds", &["money.proto: m", "inner/p/api.proto: shop money.proto"]);
    tree.check("inner/p/api.proto", "inner/p/api.proto | money.proto");
    assert!(
        tree.load("inner/p/api.proto -Iinner")
            .diagnostics
            .contains("import `money.proto` not found")
    );
    tree.write("inner/.git", "");
    assert!(tree.load("inner/p/api.proto").diagnostics.contains("import `money.proto` not found"));
}

#[test]
fn the_first_include_folder_with_a_file_wins() {
    let tree =
        Tree::new("order", &["api.proto: shop t.proto", "a/t.proto: first", "b/t.proto: second"]);
    for (line, package) in [("api.proto -Ia -Ib", "first"), ("api.proto -Ib -Ia", "second")] {
        let set = FileDescriptorSet::decode(&*tree.check(line, "api.proto | t.proto").descriptors)
            .unwrap();
        assert_eq!(set.file[0].package(), package);
    }
}

#[test]
fn a_file_with_two_names_is_defined_once() {
    let tree = Tree::new("names", &["s/t.proto: shop", "s/short.proto: shop t.proto"]);
    tree.write(
        "s/long.proto",
        "syntax = \"proto3\"; package x; import \"s/t.proto\"; message L { shop.M0 m = 1; }",
    );
    // The entry file takes the name under which it is imported.
    tree.check("s/t.proto s/short.proto -I. -Is", "s/short.proto t.proto |");
    let loaded = tree.check(
        "s/long.proto s/short.proto -I. -Is",
        "s/long.proto s/short.proto | s/t.proto t.proto",
    );
    assert_eq!(
        loaded.contract.messages.iter().filter(|message| message.name.wire == "shop.M0").count(),
        1
    );
}

#[test]
fn a_folder_has_its_own_protos_only() {
    let protos = [
        "shop/api.proto: shop google/type/date.proto lib/used.proto",
        "blog/published/target/post.proto: blog.published.target",
        "third_party/google/type/date.proto: google.type",
        "third_party/google/type/money.proto: google.type",
        "vendor/lib/used.proto: lib",
        "vendor/lib/unused.proto: lib",
        "published/1.0.0/shop/api.proto: shop",
        "target/package/api.proto: shop",
        "node_modules/x/api.proto: shop",
    ];
    let tree = Tree::new("folder", &protos);
    for file in
        ["published/1.0.0/published.toml", "Cargo.toml", "shop/._api.proto", "shop/README.md"]
    {
        tree.write(file, "?");
    }
    #[cfg(unix)]
    std::os::unix::fs::symlink("..", tree.0.join("shop/loop")).unwrap();
    tree.check(
        ". -Ivendor",
        "blog/published/target/post.proto shop/api.proto | google/type/date.proto lib/used.proto",
    );
    tree.check("third_party", "google/type/date.proto google/type/money.proto |");
}

#[test]
fn google_rpc_is_built_in_and_other_libraries_name_their_source() {
    let tree = Tree::new(
        "libraries",
        &["missing.proto: shop google/api/client.proto buf/validate/validate.proto my/own.proto"],
    );
    let imports = ["status", "code", "error_details"]
        .map(|name| format!("import \"google/rpc/{name}.proto\";"))
        .concat();
    let fields =
        "google.rpc.Status status = 1; google.rpc.Code code = 2; google.rpc.BadRequest bad = 3;";
    tree.write("api.proto", format!("syntax = \"proto3\"; {imports} message M {{ {fields} }}"));
    let contract = tree.check("api.proto", "api.proto |").contract;
    let codes = &contract.enumeration("google.rpc.Code").unwrap().values;
    assert_eq!(
        [5, 16].map(|at| (codes[at].name.wire.as_str(), codes[at].number)),
        [("NOT_FOUND", 5), ("UNAUTHENTICATED", 16)]
    );
    insta::assert_snapshot!(tree.load("missing.proto").diagnostics);
}

#[test]
fn a_descriptor_set_needs_neither_positions_nor_imports() {
    let protos = [
        "api.proto: shop t.proto lib.proto google/protobuf/empty.proto",
        "t.proto: shop",
        "lib.proto: lib",
    ];
    let tree = Tree::new("sets", &protos);
    let whole = tree.check("api.proto", "api.proto | lib.proto t.proto").descriptors;
    tree.write("sets/whole.binpb", &whole);
    assert_eq!(tree.check("sets/whole.binpb", "api.proto t.proto |").descriptors, whole);

    let mut set = FileDescriptorSet::decode(&*whole).unwrap();
    set.file.iter_mut().for_each(|file| file.source_code_info = None);
    set.file.reverse();
    tree.write("sets/bare.PB", set.encode_to_vec());
    assert_eq!(tree.check("sets/bare.PB", "api.proto t.proto |").contract.messages.len(), 2);

    // An image of buf, in which only `lib.proto` is no import.
    let image = set.file.iter().flat_map(|file| {
        let file = [
            file.encode_to_vec(),
            vec![0xD2, 0xF6, 0x03, 2, 0x08, u8::from(file.name() != "lib.proto")],
        ]
        .concat();
        let mut field = Vec::new();
        prost::encoding::bytes::encode(1, &file, &mut field);
        field
    });
    tree.write("sets/image.binpb", image.collect::<Vec<u8>>());
    tree.check("sets/image.binpb", "lib.proto |");

    set.file.retain(|file| file.name() == "api.proto");
    tree.write("sets/alone.desc", set.encode_to_vec());
    tree.check("sets/alone.desc -I.", "api.proto | lib.proto t.proto");
    assert!(tree.load("sets/alone.desc").diagnostics.contains("import `t.proto` not found"));

    set.file[0].syntax = Some("editions".to_owned());
    set.file[0].dependency = vec!["../t.proto".to_owned()];
    tree.write("sets/wrong.protoset", set.encode_to_vec());
    let wrong = tree.load("sets/wrong.protoset -Isets").diagnostics;
    assert!(wrong.contains("CP5040") && wrong.contains("import `../t.proto` not found"), "{wrong}");
    for content in [b"".as_slice(), b"syntax = \"proto3\";", &whole[..whole.len() - 1]] {
        tree.write("sets/broken.pb", content);
        assert!(
            tree.load("sets/broken.pb")
                .diagnostics
                .contains("`sets/broken.pb` is not a descriptor set")
        );
    }
}

const COMMENTED: &str = "syntax = \"proto2\";\n// Größe\n// in cm\nmessage M { optional string s = 1 [default = \"//é\"]; }\n";

#[test]
fn a_file_reads_the_same_however_it_was_saved() {
    let tree = Tree::new("encodings", &[]);
    let utf16 = |text: &str, unit: fn(u16) -> [u8; 2]| {
        text.encode_utf16().flat_map(unit).collect::<Vec<u8>>()
    };
    let windows = format!("\u{feff}{}", COMMENTED.replace('\n', "\r\n"));
    let variants = [
        COMMENTED.into(),
        COMMENTED.replace('\n', "\r").into_bytes(),
        utf16(&windows, u16::to_le_bytes),
        utf16(&windows, u16::to_be_bytes),
        windows.into_bytes(),
    ];
    let loaded = variants.map(|bytes: Vec<u8>| {
        tree.write("api.proto", bytes);
        tree.check("api.proto", "api.proto |")
    });
    assert_eq!(loaded[0].contract.messages[0].docs.description.as_deref(), Some("Größe\nin cm"));
    assert!(loaded.iter().all(|variant| variant.descriptors == loaded[0].descriptors));
}

#[test]
fn bytes_that_are_not_utf8_are_tolerated_in_comments_only() {
    let tree = Tree::new("latin1", &[]);
    let load = |text: &str| {
        tree.write(
            "api.proto",
            text.chars().map(|letter| u8::try_from(letter).unwrap()).collect::<Vec<u8>>(),
        );
        tree.load("api.proto")
    };
    let in_comment = load(&COMMENTED.replace('é', "e"));
    assert!(in_comment.diagnostics.starts_with("warning[CP5041]") && in_comment.loaded.is_some());
    let in_string = load(COMMENTED);
    assert!(
        in_string.diagnostics.starts_with("error[CP5041]")
            && in_string.diagnostics.contains("api.proto:4:49")
    );
}

#[test]
fn declarations_belong_to_an_entry_file_or_a_folder() {
    let tree = Tree::new(
        "declarations",
        &["p/api.proto: shop t.proto", "p/t.proto: shop", "p/other.proto: other"],
    );
    tree.write("p/api.counterpart.toml", "\u{feff}version = \"1.2.0\"\r\n");
    tree.write("p/other.counterpart.toml", "");
    assert_eq!(
        tree.check("p/api.proto", "api.proto | t.proto api.counterpart.toml").contract.version.text,
        "1.2.0"
    );

    tree.write("p/t.counterpart.toml", "");
    tree.write("p/apj.counterpart.toml", "");
    insta::assert_snapshot!(tree.load("p/api.proto").diagnostics);
    let all = "api.counterpart.toml apj.counterpart.toml other.counterpart.toml t.counterpart.toml";
    tree.check("p p/api.proto", &format!("api.proto other.proto t.proto | {all}"));
}

#[test]
fn an_import_that_can_mean_two_files_is_refused() {
    let protos = [
        "a/a.proto: a types.proto",
        "a/types.proto: t",
        "b/b.proto: b types.proto",
        "b/types.proto: t",
    ];
    let tree = Tree::new("ambiguous", &protos);
    for line in ["a/a.proto b/b.proto", "a/a.proto b/types.proto -Ia -Ib"] {
        let Outcome { loaded, diagnostics, .. } = tree.load(line);
        assert!(
            loaded.is_none() && diagnostics.contains("which could refer to either"),
            "{line}: {diagnostics}"
        );
    }
    // Two copies of one file are no conflict.
    tree.write("b/types.proto", fs::read(tree.0.join("a/types.proto")).unwrap());
    tree.check("a/a.proto b/b.proto", "a.proto b.proto | types.proto");
}

#[test]
fn depths_that_would_overflow_the_stack_are_errors() {
    let chain: Vec<String> =
        (0..1002).map(|index| format!("f{index}.proto: a f{}.proto", index + 1)).collect();
    let tree = Tree::new(
        "depths",
        &chain.iter().map(String::as_str).chain(["f1002.proto: a"]).collect::<Vec<_>>(),
    );
    assert!(
        tree.load("f1.proto")
            .diagnostics
            .contains("chain of imports is more than 1000 levels deep")
    );
    std::thread::scope(|scope| {
        let like_main = std::thread::Builder::new().stack_size(8 << 20);
        like_main.spawn_scoped(scope, || assert!(tree.load("f2.proto").loaded.is_some())).unwrap();
    });

    let load = |option: &str| {
        let head = "syntax = 'proto3'; package a; import 'google/protobuf/descriptor.proto'; \
                    message O { O a = 1; }";
        let extension = "extend google.protobuf.MessageOptions { O x = 50000; }";
        tree.write("option.proto", format!("{head} {extension} message M {{ option {option}; }}"));
        tree.load("option.proto")
    };
    let nested = |depth: usize| format!("(x) = {}{{}}{}", "{ a: ".repeat(depth), "}".repeat(depth));
    for option in [nested(150), nested(20_000), format!("(x){} = {{}}", ".a".repeat(20_000))] {
        assert!(load(&option).diagnostics.contains("is nested more than 45 levels"));
    }
    let deepest = nested(43).replace("(x)", &format!("(x){}", ".a".repeat(44)));
    assert!(load(&deepest).loaded.is_some());
    assert!(load(&format!("{} /* {} */", nested(20), "{.".repeat(300))).loaded.is_some());
}

#[test]
fn a_missing_import_names_its_repository_next_to_a_buf_file() {
    let tree = Tree::new("buf", &["api.proto: a google/api/client.proto"]);
    tree.write("buf.yaml", "version: v2\n");
    let printed = tree.load("api.proto").diagnostics;
    for advice in ["git clone https://github.com/googleapis/googleapis", "buf export"] {
        assert!(printed.contains(advice), "{printed}");
    }
}

#[test]
fn the_advice_to_clone_a_repository_is_printed_once() {
    let proto = "a.proto: a google/type/date.proto gogoproto/gogo.proto google/api/client.proto";
    let printed = Tree::new("advice-once", &[proto]).load("a.proto").diagnostics;
    assert_eq!(printed.matches("error[CP5002]").count(), 3, "{printed}");
    assert_eq!(printed.matches("git clone").count(), 2, "{printed}");
    assert!(printed.contains("from the `googleapis/googleapis` repository too"), "{printed}");
}

const ANNOTATED: &str = "syntax = 'proto3'; import 'google/api/annotations.proto';
import 'google/api/field_behavior.proto'; import 'google/api/httpbody.proto';
message Ask { string name = 1 [(google.api.field_behavior) = REQUIRED]; }
service Files {
  rpc Get(Ask) returns (google.api.HttpBody) { option (google.api.http).get = '/{name}'; }
}";

#[test]
fn google_api_is_built_in_unless_the_user_has_a_copy() {
    let tree = Tree::new("google-api", &[]);
    tree.write("api.proto", ANNOTATED);
    let contract = tree.check("api.proto", "api.proto |").contract;
    assert_eq!(contract.services[0].methods[0].bindings[0].template, "/{name}");
    assert!(contract.has_rules("Ask"));

    // Only the built-in `annotations.proto` imports this file.
    let own = "syntax = 'proto3'; package google.api; message HttpRule { string get = 2; }";
    tree.write("lib/google/api/http.proto", own);
    let loaded = tree.check("api.proto -Ilib", "api.proto | google/api/http.proto");
    assert_eq!(descriptor(&loaded, "google/api/http.proto").message_type.len(), 1);
}

fn descriptor(loaded: &Loaded, name: &str) -> prost_types::FileDescriptorProto {
    let set = FileDescriptorSet::decode(&*loaded.descriptors).unwrap();
    set.file.into_iter().find(|file| file.name() == name).unwrap()
}

#[test]
fn the_built_in_google_api_files_match_the_originals() {
    let Some(protos) = component("COUNTERPART_PROTOS") else { return };
    let tree = Tree::new("google-api-originals", &[]);
    tree.write("api.proto", ANNOTATED);
    let built_in = tree.check("api.proto", "api.proto |");

    // None of the public protos include `httpbody.proto`.
    for name in ["annotations", "http", "field_behavior"] {
        let name = format!("google/api/{name}.proto");
        tree.write(&name, fs::read(protos.join("pubsub").join(&name)).unwrap());
        let original = descriptor(&tree.load("api.proto").loaded.unwrap(), &name);
        let own = descriptor(&built_in, &name);

        assert!(original.options.is_some(), "only the original has a `go_package`");
        assert_eq!(own.dependency, original.dependency);
        assert_eq!(own.message_type, original.message_type);
        assert_eq!(own.extension, original.extension);
        assert_eq!(own.enum_type.len(), original.enum_type.len());
        for (own, original) in own.enum_type.iter().zip(&original.enum_type) {
            // This copy predates `NON_EMPTY_DEFAULT` and `IDENTIFIER`.
            assert!(own.name == original.name && own.value.starts_with(&original.value));
        }
    }
}
