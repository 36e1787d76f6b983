//! Whatever the names in a valid proto are, its code compiles without warnings, or a diagnostic
//! names the clash.

use std::collections::BTreeSet;

use counterpart_build::{Build, Severity};
use counterpart_test_support::components::slow_tests;
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::random::{Random, sample_or_all, seed};

use crate::projects::{
    check_without_warnings, diagnostics, folder, generate, runtime_folder, write_files,
};

/// Keywords of Rust, and names that its prelude, prost, tonic or our own code use.
const NAMES: &str = "type mod self Self super crate async await gen try fn impl loop match ref use where extern \
     Box Option Result Some None Ok Err String Vec Default Clone Copy Debug From Into Send Sync \
     Future Drop Iterator i32 u8 str bool std core prost prost_types tonic grpc types Types \
     problem lib version transport validation redacted descriptors Client Server Service Handlers \
     PartialHandlers Routes Call Status Request Response Streaming Receiver Responses Sender Error Failure \
     Message Inner Value Code Method Channel Tonic Arc Body Context Pin Poll Bytes Connect New \
     new clone into from to_owned as_ref borrow eq fmt drop default encode clear merge validate \
     with_timeout with_metadata route service Methods Taxonomy Bin V1 FromTonicClient H T E S R \
     E_ _1 a_1 HTTPProxy getURL \
     GetWorkflowExecutionHistoryReverseWithAVeryLongNameThatNeedsALineOfItsOwn";

/// Text that is harmless in a proto, and not in a doc comment.
const COMMENT: &str =
    "// [a] <b> `c \u{202e} https://example.com\n//\n//     indented\n/// ```\n/* block */\n";

/// The declarations that a strict service needs.
const STRICT_TYPES: &str = "enum ZCode { Z_CODE_UNSPECIFIED = 0;
      Z_CODE_TIMEOUT = 1 [(.counterpart.v1.code) = {grpc_status: 4 retry: RETRY_RULE_NEVER}];
      Z_CODE_CANCELLED = 2 [(.counterpart.v1.code) = {grpc_status: 1 retry: RETRY_RULE_NEVER}];
      Z_CODE_INTERNAL = 3 [(.counterpart.v1.code) = {grpc_status: 13 retry: RETRY_RULE_NEVER}]; }
    enum ZOutcome { Z_OUTCOME_UNSPECIFIED = 0; Z_OUTCOME_NOTHING_CHANGED = 1; Z_OUTCOME_PARTLY_CHANGED = 2; Z_OUTCOME_UNKNOWN = 3; }
    message ZError { ZCode code = 1; string message = 2; bool retryable = 3;
      .google.protobuf.Duration retry_after = 4; ZOutcome outcome = 5; }";

/// Random declarations of one package.
struct Package<'r> {
    random: &'r mut Random,
    name: String,
    /// Names are used once, whatever their case is, so that most contracts have no clash.
    used: BTreeSet<String>,
    is_proto2: bool,
}

impl Package<'_> {
    fn fresh_name(&mut self) -> &'static str {
        let names: Vec<&'static str> = NAMES.split_whitespace().collect();
        loop {
            let name = *self.random.one(&names);
            if self.used.insert(name.to_lowercase().replace('_', "")) {
                return name;
            }
        }
    }

    /// An enum and a message that refer to `other`. Returns the full name of the message, and their
    /// text.
    fn types(&mut self, other: &str) -> (String, String) {
        let [enumeration, first, second, alias, message, nested, oneof] =
            [(); 7].map(|()| self.fresh_name());
        let own = format!(".{}.{message}", self.name);
        let kind = format!(".{}.{enumeration}", self.name);
        let single = if self.is_proto2 { "optional " } else { "" };
        let secret = if self.random.percent(50) { " [debug_redact = true]" } else { "" };
        let mut field = |kind: String, number: u32, options: &str| {
            format!("{kind} {} = {number}{options};", self.fresh_name())
        };
        let fields = [
            field(format!("{single}{kind}"), 1, ""),
            field(format!("repeated {kind}"), 2, " [deprecated = true]"),
            field("optional string".to_owned(), 3, secret),
            field(format!("{single}{own}"), 4, ""),
            field(format!("map<string, {other}>"), 5, ""),
            field(format!("{single}string"), 6, " [(.buf.validate.field).string.min_len = 1]"),
            format!(
                "oneof {oneof} {{ {} {} }}",
                field(own.clone(), 7, ""),
                field(kind.clone(), 8, " [deprecated = true]")
            ),
        ];
        let text = format!(
            "{COMMENT}enum {enumeration} {{ option allow_alias = true; {first} = 0; {second} = 1 [deprecated = true]; {alias} = 1; }}\n\
             {COMMENT}message {message} {{ message {nested} {{}}\n{} }}\n",
            fields.join("\n")
        );
        (own, text)
    }

    fn service(&mut self, name: &str, message: &str, is_strict: bool) -> String {
        let mut text = format!("{COMMENT}service {name} {{\n");
        if is_strict {
            let package = &self.name;
            text += &format!(
                "option (.counterpart.v1.service) = {{ errors_from: '{package}.ZCode' error_detail: '{package}.ZError' }};\n"
            );
        }
        for _ in 0..self.random.below(6) {
            let method = self.fresh_name();
            let [request, response] = [(); 2].map(|()| {
                let stream = self.random.one_of(&["", "stream "]);
                format!(
                    "{stream}{}",
                    self.random.one_of(&[message, message, ".google.protobuf.Empty"])
                )
            });
            let strict = format!(
                "option (.counterpart.v1.method) = {{ operation: '{method}' effect: EFFECT_READ \
                 timeout_seconds: 1 error: ['TIMEOUT', 'CANCELLED', 'INTERNAL'] }};"
            );
            text += &format!(
                "{COMMENT}rpc {method}({request}) returns ({response}) {{ {} }}\n",
                if is_strict { &strict } else { "" }
            );
        }
        text + "}\n"
    }
}

/// Two packages. The second imports the first, and both may have a service of the same name.
fn contract(random: &mut Random) -> Vec<(String, String)> {
    let mut files = Vec::new();
    let mut imported = ".google.protobuf.Duration".to_owned();
    let mut service = None;
    let strict_percent = *random.one(&[0, 0, 50, 100]);
    for index in 0..2 {
        let is_strict = random.percent(strict_percent);
        let is_proto2 = !is_strict && random.percent(30);
        let mut package = Package { random, name: String::new(), used: BTreeSet::new(), is_proto2 };
        package.name = format!("{}.p{index}.{}", package.fresh_name(), package.fresh_name());
        let reused =
            service.filter(|name: &&str| package.used.insert(name.to_lowercase().replace('_', "")));
        let name =
            reused.filter(|_| package.random.percent(50)).unwrap_or_else(|| package.fresh_name());
        let (message, types) = package.types(&imported);
        let imports = [
            "google/protobuf/duration",
            "google/protobuf/empty",
            "counterpart/v1/options",
            "buf/validate/validate",
        ];
        let imports = imports
            .into_iter()
            .chain((index == 1).then_some("p0"))
            .map(|name| format!("import '{name}.proto';\n"));
        let text = [
            format!(
                "syntax = 'proto{}';\npackage {};\n",
                if is_proto2 { 2 } else { 3 },
                package.name
            ),
            imports.collect(),
            types,
            if is_strict { STRICT_TYPES.to_owned() } else { String::new() },
            package.service(name, &message, is_strict),
        ];
        files.push((format!("p{index}.proto"), text.concat()));
        if !is_strict {
            let error = package.random.one_of(&[
                "Result", "Option", "Box", "String", "Error", "E", "Problem", "Some", "From",
            ]);
            let declarations = format!(
                "[errors]\n{error}{suffix} = {{ status = 'ABORTED', reason = '\"#\\', detail = '{}' }}\n\
                 [services.'{}.{name}']\nerrors = ['{error}{suffix}', 'NotFound']\n",
                &message[1..],
                package.name,
                suffix = if index == 0 { "" } else { "2" },
            );
            files.push((format!("p{index}.counterpart.toml"), declarations));
        }
        (imported, service) = (message, Some(name));
    }
    files
}

#[test]
fn valid_protos_compile_whatever_their_names_are() {
    if !slow_tests() {
        return;
    }

    let workspace = folder("names");
    let rounds = sample_or_all(20, 200);
    let mut random = Random::new(seed());
    let mut modules = Vec::new();
    for round in 0..rounds {
        let protos = workspace.join(format!("protos/{round}"));
        write_files(
            &protos,
            contract(&mut random).iter().map(|(name, text)| (name.as_str(), text.as_str())),
        );
        let options = counterpart_test_support::root().join("tests/toolkit/protos");
        let build = Build::new(protos.join("p0.proto"))
            .input(protos.join("p1.proto"))
            .include(&protos)
            .include(options);
        let product = generate(&build);
        if product.has_errors() {
            let mut errors =
                product.diagnostics.iter().filter(|found| found.severity == Severity::Error);
            let is_clash = errors.all(|found| ["CP5005", "CP5090"].contains(&found.code.id));
            assert!(is_clash, "{}", diagnostics(&product));
            continue;
        }
        counterpart_build::write::write(
            &workspace.join(format!("all/src/c{round}")),
            &product.files,
        )
        .unwrap();
        // Private modules of a crate with an older edition, as in a program with a build script.
        modules.push(format!("mod c{round} {{ include!(\"c{round}/mod.rs\"); }}\n"));
    }
    assert!(
        modules.len() * 10 >= rounds * 9,
        "only {} of {rounds} contracts are generated",
        modules.len()
    );
    let manifest = format!(
        "[package]\nname = \"grpc-names\"\nedition = \"2021\"\n[dependencies]\nprost = \"0.14\"\nprost-types = \"0.14\"\n\
         tonic = {{ version = \"0.14\", default-features = false, features = [\"codegen\"] }}\n\
         counterpart-grpc = {{ path = '{}', features = [\"client\", \"server\"] }}\n",
        runtime_folder()
    );
    write_if_changed(&workspace.join("all/Cargo.toml"), &manifest);
    write_if_changed(&workspace.join("all/src/lib.rs"), &modules.concat());
    check_without_warnings(&workspace, &["all".to_owned()]);
}

#[test]
fn names_that_prost_cannot_generate_are_reported() {
    let cases = [
        ("message _1 { message A {} }", "`a._1.*` and `a._1` are both named `a::_1`"),
        (
            "message B { message A {} }",
            "package `a.b` needs a module named `a::b`, but that name is taken",
        ),
        (
            "enum E { X = 0; } message M { E kind = 1; optional bool set_kind = 2; }",
            "are both named `set_kind`",
        ),
        (
            "enum E { X = 0; } message M { map<string, E> type = 1; }",
            "prost cannot generate the field `a.M.type`",
        ),
        ("enum Inner { X = 0; } message M { Inner kind = 1; }", "rename `a.Inner`"),
    ];
    for (types, expected) in cases {
        let protos = folder("clashes");
        let text = format!("syntax = 'proto3'; package a; {types}");
        write_files(
            &protos,
            [
                ("a.proto", text.as_str()),
                ("b.proto", "syntax = 'proto3'; package a.b; message C {}"),
            ],
        );
        let product = generate(&Build::new(protos));
        assert!(
            product.has_errors() && diagnostics(&product).contains(expected),
            "{types}: {}",
            diagnostics(&product)
        );
    }
}
