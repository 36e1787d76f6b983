//! Files, variables and flags of a small program. Cargo sets the variable, to the folder of this
//! package.

use super::*;

#[derive(Debug, Parser)]
struct CommandLine {
    #[command(flatten)]
    config: ConfigFlag,
    #[command(subcommand)]
    command: Subcommand,
}

#[derive(Debug, clap::Subcommand)]
enum Subcommand {
    Serve(Flags),
    Count {
        #[arg(long, env = "CARGO_MANIFEST_DIR")]
        count: u8,
    },
}

#[derive(Debug, clap::Args)]
struct Flags {
    #[arg(long, env = "COUNTERPART_UPSTREAM_URL")]
    upstream: String,
    #[arg(long, env = "CARGO_MANIFEST_DIR")]
    name: Option<String>,
    #[arg(long, default_value = "3", value_parser = |text: &str| text.parse::<u8>().map_err(|_| format!("not {text}")))]
    limit: u8,
    #[arg(long, value_parser = ["fast"])]
    mode: Option<String>,
    #[arg(long)]
    dry_run: bool,
    #[arg(long)]
    header: Vec<String>,
    #[arg(long, value_name = "FILE")]
    keys: Option<String>,
}

/// `FILE` in the command line is the path of a file with the text.
fn run(line: &str, text: &str) -> Result<Flags, String> {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, text).unwrap();
    let words = ["program"].into_iter().chain(line.split(' '));
    let arguments: Vec<OsString> =
        words.map(|word| word.replace("FILE", file.path().to_str().unwrap()).into()).collect();
    match try_parse::<CommandLine>(&arguments).map(|line| line.command) {
        Ok(Subcommand::Serve(flags)) => Ok(flags),
        Ok(Subcommand::Count { count }) => Err(count.to_string()),
        Err(ParseError::HelpOrUsage(error)) => Err(error.to_string()),
        Err(ParseError::Settings(invalid)) => Err(invalid.to_string()),
    }
}

#[test]
fn keys_are_named_after_flags_or_variables() {
    for line in ["serve --config FILE", "--config FILE serve", "--config=FILE serve"] {
        for text in
            ["upstream = 'a'", "upstream_url = 'a'", "\u{feff}upstream = 'a'\r\ncount = 1\r\n"]
        {
            assert_eq!(run(line, text).unwrap().upstream, "a", "{line}: {text}");
        }
    }
}

#[test]
fn flags_override_variables_and_variables_override_the_file() {
    let text =
        "upstream = 2026-01-02\nname = 'file'\nlimit = 7\ndry_run = true\nheader = ['a', 'b']";
    let flags = run("serve --config FILE", text).unwrap();
    assert_eq!(
        (&*flags.upstream, flags.limit, flags.dry_run, flags.mode),
        ("2026-01-02", 7, true, None)
    );
    assert_eq!(
        (&*flags.name.unwrap(), &*flags.header.join(" ")),
        (env!("CARGO_MANIFEST_DIR"), "a b")
    );
    let flags = run("serve --config FILE --name flag --header c", text).unwrap();
    assert_eq!((&*flags.name.unwrap(), &*flags.header.join(" ")), ("flag", "c"));
}

#[test]
fn the_help_shows_no_values() {
    for line in ["--config FILE serve --help", "--config FILE serve -h", "--config FILE help serve"]
    {
        for text in ["upstream = 'hunter2'\nlimit = 7", "hunter2"] {
            let help = run(line, text).unwrap_err();
            assert!(
                help.contains("[default: 3]") && help.contains("[env: CARGO_MANIFEST_DIR]"),
                "{help}"
            );
            assert!(!help.contains("hunter2"), "{help}");
        }
    }
}

#[test]
fn errors_show_only_values_of_the_command_line() {
    for (text, expected) in [
        ("\nupstream = 'hunter2", "line 2, column 20"),
        ("upstream = hunter2", "line 1, column 12"),
        ("upstream =\u{a0}'hunter2'", "no-break space"),
        ("upstream = 77777777777777777777777", "invalid type or value"),
        ("upstream = 'hunter2'\nupstream = 'hunter2'", "duplicate key"),
        ("upstream = 'hunter2'\nupstream_url = 'hunter2'", "both set `--upstream`"),
        ("upstrem = 'hunter2'", "unknown field `upstrem`, expected one of `count`, `dry_run`"),
        ("config = 'hunter2'", "unknown field `config`"),
        ("upstream = ['hunter2']", "invalid type array"),
        ("limit = 'hunter2'", "invalid value for `--limit"),
        ("mode = 'hunter2'", "invalid value for `--mode"),
        ("dry_run = 'hunter2'", "invalid value for `--dry-run"),
        ("name = 'hunter2'", "required arguments"),
    ] {
        let error = run("serve --config FILE", text).unwrap_err();
        assert!(
            error.contains(expected) && !error.contains("hunter2") && !error.contains("7777777"),
            "{text}: {error}"
        );
    }
    let error = run("count", "").unwrap_err();
    assert!(error.contains("`--count") && !error.contains(env!("CARGO_MANIFEST_DIR")), "{error}");
    assert!(run("serve --limit many", "").unwrap_err().contains("not many"));
}

#[test]
fn a_relative_path_is_also_looked_up_next_to_the_file() {
    let neighbour = tempfile::NamedTempFile::new().unwrap();
    let name = neighbour.path().file_name().unwrap().display();
    let path = neighbour.path().display();
    let read = |text: String| run("serve --config FILE", &text).unwrap();

    let flags = read(format!("upstream = 'sqlite://{name}'\nkeys = '{name}'\nheader = ['{name}']"));
    assert_eq!((flags.upstream, flags.keys), (format!("sqlite://{path}"), Some(path.to_string())));
    assert_eq!(flags.header, [name.to_string()]);
    // The working directory has this one.
    assert_eq!(
        read("upstream = 'a'\nkeys = 'Cargo.toml'".to_owned()).keys.as_deref(),
        Some("Cargo.toml")
    );
    let error = run("serve --config FILE", "upstream = 'a'\nkeys = '.'").unwrap_err();
    assert!(error.contains("`keys` exists both in the working directory and next to"), "{error}");
    for path in ["~/keys", "$HOME/keys"] {
        let error = run("serve --config FILE", &format!("upstream = 'sqlite://{path}'"));
        assert!(error.unwrap_err().contains("aren't expanded"), "{path}");
    }
}
