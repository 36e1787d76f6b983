//! Prints suggested actions as an overlay file, and how to apply it after the crate's own overlays.

use std::path::{Path, PathBuf};

use counterpart_build::config::{self, Paths, relative};
use counterpart_diagnostic::{Action, render::escape};

use crate::project::{exists, normalized};
use crate::shell;
use crate::target::Target;

/// `name` is the start of the file's name, such as `repairs`.
pub(crate) fn print(target: &Target, name: &str, actions: &[Action]) -> Result<(), String> {
    let mut file = format!("{name}.overlay.yaml");
    for number in 2.. {
        if !exists(Path::new(&file)) {
            break;
        }
        file = format!("{name}-{number}.overlay.yaml");
    }

    // Naming only the new overlay would drop the others, which may add `security`.
    let mut overlays = target.config.overlay.0.clone();
    overlays.extend(Paths::relative_to(&target.folder, &[PathBuf::from(&file)])?.0);
    let settings = target.folder.join(config::FILE);
    let step = if exists(&settings) {
        let list = toml::Value::from(overlays);
        format!(
            "set `overlay = {list}` in `{}`, and run `counterpart generate`",
            settings.display()
        )
    } else {
        let flag = |path: &String| {
            let path = relative(&normalized(&target.folder.join(path)), Path::new("."))?;
            Ok(format!("--overlay {}", shell::quoted(&path)))
        };
        let flags: Result<Vec<_>, String> = overlays.iter().map(flag).collect();
        format!("and run the command again with `{}`", flags?.join(" "))
    };

    eprintln!(
        "  help: save the following as `{file}`, {step}\n    overlay: 1.1.0\n    \
         info: {{ title: Suggested {name}, version: 1.0.0 }}\n    actions:"
    );
    actions.iter().for_each(|action| eprintln!("      - {}", escape(&action.to_string())));
    Ok(())
}
