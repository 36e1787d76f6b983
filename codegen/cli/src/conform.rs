//! `counterpart conform`: compares a running server with an OpenAPI document.

use std::time::Duration;

use counterpart_build::{Build, Language};
use counterpart_conform::http::{Calls, Client, Document, Options, Outcome, Report, check_server};

use crate::ExitStatus;
use crate::arguments::Conform;

pub(crate) fn run(arguments: &Conform) -> Result<ExitStatus, String> {
    let language = Build::new(&arguments.document).language()?;
    if language != Language::OpenApi {
        return Err(format!("`conform` needs an OpenAPI document, and does not support {language}"));
    }
    let document =
        Document::read(&arguments.document).map_err(|errors| format!("the document is invalid\n{errors}"))?;
    #[expect(deprecated, reason = "ring has no post-quantum key exchange, which test requests can do without")]
    let provider = rustls::crypto::ring::default_provider();
    // Fails only if there is a provider already.
    let _ = provider.install_default();
    let client = Client::new(&arguments.url, arguments.header.clone(), Duration::from_secs(arguments.timeout))?;
    let contract = &document.contract;
    let title = format!("{} {}", contract.title, contract.version.text);
    anstream::eprintln!("comparing {} with {title}, seed {}", client.base(), arguments.seed);
    let options = Options {
        calls: if arguments.all { Calls::All } else { Calls::Reading },
        seed: arguments.seed,
        requests: arguments.requests,
        time: Duration::from_secs(arguments.time),
        values: arguments.value.clone(),
    };
    let mut report = Report::new(arguments.format);
    check_server(&client, &document, &options, &mut report).map_err(|error| error.to_string())?;
    let code = report.finish(&title);
    if options.calls == Calls::Reading && report.count(Outcome::Skip) > 0 {
        anstream::eprintln!("`--all` also calls operations that may change data");
    }
    Ok(if code == 0 { ExitStatus::Success } else { ExitStatus::Failure })
}
