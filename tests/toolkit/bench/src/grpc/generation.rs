//! Generates Temporal's API with both generators. protox compiles the protos for tonic's too, so
//! `protoc` is not measured.

use std::path::{Path, PathBuf};
use std::time::Duration;

use counterpart_build::Build;

use crate::measure::{Budget, compare_rounds, cpu};
use crate::{Case, Fallible, Outcome};

const ENTRIES: [&str; 3] = [
    "temporal/api/errordetails/v1/message.proto",
    "temporal/api/operatorservice/v1/service.proto",
    "temporal/api/workflowservice/v1/service.proto",
];

/// `None` without the protos.
pub(super) fn case() -> Option<Case> {
    let protos = PathBuf::from(std::env::var_os("COUNTERPART_PROTOS")?).join("temporal");
    let measure = move |budget: Budget| {
        let output = Path::new(env!("OUT_DIR")).join("temporal");
        let side = |generate: fn(&Path, &Path) -> Fallible| {
            let protos = &protos;
            let output = &output;
            move |_| in_empty_folder(output, || generate(protos, output))
        };
        compare_rounds(budget.rounds, 1, &mut side(with_counterpart), &mut side(with_tonic))
    };
    Some((
        "gRPC code for Temporal, against tonic-prost-build".to_owned(),
        Some(1.0),
        Box::new(measure),
    ))
}

fn in_empty_folder(folder: &Path, generate: impl FnOnce() -> Fallible) -> Outcome<Duration> {
    let _ = std::fs::remove_dir_all(folder);
    std::fs::create_dir_all(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let before = cpu()?;
    generate().map_err(|error| error.to_string())?;
    Ok(cpu()?.saturating_sub(before))
}

fn with_counterpart(protos: &Path, output: &Path) -> Fallible {
    let [first, others @ ..] = ENTRIES.map(|entry| protos.join(entry));
    let build = others.into_iter().fold(Build::new(first), Build::input).include(protos);
    let product = build.generate(&mut |_| ())?.into_product();
    if product.has_errors() {
        return Err("the protos have errors".into());
    }
    counterpart_build::write::write(output, &product.files)?;
    Ok(())
}

fn with_tonic(protos: &Path, output: &Path) -> Fallible {
    let descriptors = protox::compile(ENTRIES, [protos])?;
    Ok(tonic_prost_build::configure()
        .out_dir(output)
        .emit_rerun_if_changed(false)
        .compile_fds(descriptors)?)
}
