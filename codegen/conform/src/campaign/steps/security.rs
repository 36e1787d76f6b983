//! Checks that an operation refuses callers without the credentials that it declares, and needs no
//! others.

use counterpart_model::{Alternative, ApiKeyPlace, Scheme, SchemeKind};

use crate::campaign::options::Topic;
use crate::campaign::probe::{Edit, Exchange, Probe, Purpose, WRONG};
use crate::campaign::session::Session;
use crate::id::{Case, Key};
use crate::operation_index::OperationIndex;
use crate::report::{Check, Outcome, check};
use crate::symptom::Heading;

const ANONYMOUS: &str = "no credentials are sent";

/// `counterpart:wrong`
const WRONG_BASIC: &str = "Y291bnRlcnBhcnQ6d3Jvbmc=";

/// The way in which credentials are invalid.
#[derive(Clone, Copy)]
enum Flaw {
    Wrong,
    Malformed,
}

pub(crate) struct SecurityCheck<'s, 'c> {
    session: &'s mut Session<'c>,
    at: OperationIndex,
}

impl<'s, 'c> SecurityCheck<'s, 'c> {
    pub(crate) fn run(session: &'s mut Session<'c>, at: OperationIndex) {
        Self { session, at }.check();
    }

    fn check(&mut self) {
        let alternatives = &self.session.known.operation(self.at).security.alternatives;
        let alternatives: Vec<Vec<&Scheme>> = alternatives
            .iter()
            .map(|alternative| self.session.known.schemes(alternative))
            .collect();
        // A proxy in front of the server may present the certificate.
        let is_testable =
            alternatives.iter().flatten().all(|scheme| scheme.kind != SchemeKind::MutualTls);
        if !self.session.plan.checks(Topic::Security)
            || !is_testable
            || self.session.known.contract.schemes.is_empty()
        {
            return;
        }

        if alternatives.is_empty() || alternatives.iter().any(Vec::is_empty) {
            return self.check_anonymous_access();
        }

        self.check_each_alternative(&alternatives);
        // Wrong credentials are not the reason if the operation needs none.
        if self.try_credentials(ANONYMOUS, Case::anonymous(), self.keeping_only(&[])) {
            return;
        }

        for schemes in &alternatives {
            for scheme in schemes {
                let others: Vec<&Scheme> =
                    schemes.iter().copied().filter(|other| other.name != scheme.name).collect();
                let name = &scheme.name.wire;
                let without = self.keeping_only(&others);
                // The other schemes may suffice by themselves.
                if alternatives
                    .iter()
                    .any(|other| other.iter().all(|needed| others.contains(needed)))
                {
                    continue;
                }

                if !others.is_empty() {
                    let description = format!("`{name}` is missing");
                    let case = Case::missing_credential(name);
                    self.try_credentials(&description, case, without.clone());
                }
                for (flaw, edit) in self.wrong_credentials(scheme) {
                    let (adjective, case) = match flaw {
                        Flaw::Wrong => ("wrong", Case::wrong_credential(name)),
                        Flaw::Malformed => ("malformed", Case::malformed_credential(name)),
                    };
                    let edits = [without.clone(), vec![edit]].concat();
                    self.try_credentials(&format!("`{name}` is {adjective}"), case, edits);
                }
            }
        }
    }

    /// Sends a request that the server must refuse. Returns true, and reports it, if it succeeds.
    fn try_credentials(&mut self, description: &str, case: Case, edits: Vec<Edit>) -> bool {
        let exchange = self.send_with(description, edits);
        let Some(exchange) = exchange.filter(|exchange| exchange.response.status < 300) else {
            return false;
        };

        let heading = Heading::AcceptedWithoutCredentials;
        self.session.report_case(self.at, heading, (description, case), &exchange);
        true
    }

    /// Each alternative for which the user has given credentials must be enough.
    fn check_each_alternative(&mut self, alternatives: &[Vec<&Scheme>]) {
        if alternatives.len() < 2 || !self.session.known.is_established(self.at) {
            return;
        }

        for schemes in alternatives {
            if !schemes.iter().all(|scheme| self.has_valid_credentials(scheme)) {
                continue;
            }

            let names: Vec<&str> = schemes.iter().map(|scheme| scheme.name.wire.as_str()).collect();
            let description = format!("only `{}` is sent", names.join("` + `"));
            let exchange = self.send_with(&description, self.keeping_only(schemes));
            if let Some(exchange) = exchange.filter(|exchange| exchange.response.status == 401) {
                let heading = Heading::CredentialsRefused;
                self.session.report_case(
                    self.at,
                    heading,
                    (&description, Case::only_credentials(&names)),
                    &exchange,
                );
            }
        }
    }

    /// Whether the user's credentials for a scheme are valid: an operation that always needs them
    /// has succeeded.
    fn has_valid_credentials(&self, scheme: &Scheme) -> bool {
        let needs_it =
            |alternative: &Alternative| self.session.known.schemes(alternative).contains(&scheme);
        let known = &self.session.known;
        let mut established =
            known.operations.indices().filter(|other| known.is_established(*other));
        is_given(self.session, scheme)
            && established.any(|other| {
                let alternatives = &known.operation(other).security.alternatives;
                !alternatives.is_empty() && alternatives.iter().all(needs_it)
            })
    }

    fn check_anonymous_access(&mut self) {
        if !self.session.known.is_established(self.at) {
            return;
        }

        let security = &self.session.known.operation(self.at).security;
        // Without `security`, the document may just have forgotten it.
        let is_stated = security.ignores_credentials || !security.alternatives.is_empty();
        let exchange = self.send_with(ANONYMOUS, self.keeping_only(&[]));
        if let Some(exchange) = exchange.filter(|exchange| exchange.response.status == 401) {
            let message = "an unauthenticated request returned 401, but the document doesn't \
                           require credentials";
            self.session.report(
                self.at,
                Key::NeedsCredentials,
                (if is_stated { Outcome::Fail } else { Outcome::Warn }, message),
                &exchange,
            );
        }
    }

    fn send_with(&mut self, description: &str, edits: Vec<Edit>) -> Option<Exchange> {
        self.session.known.baseline(self.at)?;
        let at = self.at;
        self.session.count_trial(at, |session| {
            let valid = Probe::valid(session.usual(at)?, description);
            session.send(at, &Probe { purpose: Purpose::Unauthenticated, edits, ..valid })
        })
    }

    /// The edits that remove all credentials but those for some schemes.
    fn keeping_only(&self, kept: &[&Scheme]) -> Vec<Edit> {
        let kept: Vec<Edit> = kept.iter().map(|scheme| removal(scheme)).collect();
        let usual = ["authorization", "cookie"].map(|name| Edit::RemoveHeader(name.to_owned()));
        self.session
            .known
            .contract
            .schemes
            .iter()
            .map(removal)
            .chain(usual)
            .filter(|edit| !kept.contains(edit))
            .collect()
    }

    /// Credentials that no server has issued, each with its flaw.
    fn wrong_credentials(&self, scheme: &Scheme) -> Vec<(Flaw, Edit)> {
        let authorization = |value: String| Edit::AddHeader("Authorization".to_owned(), value);
        let both = |word: &str, wrong: &str| {
            vec![
                (Flaw::Wrong, authorization(format!("{word} {wrong}"))),
                (Flaw::Malformed, authorization(word.to_owned())),
                (Flaw::Malformed, authorization(format!("{word} %"))),
            ]
        };

        let edit = match &scheme.kind {
            SchemeKind::Bearer => return both("Bearer", WRONG),
            SchemeKind::Basic => return both("Basic", WRONG_BASIC),
            SchemeKind::Http(word) => return both(word, WRONG),
            SchemeKind::ApiKey(ApiKeyPlace::Header, name) => {
                // Some keys follow a word, as in `Token 123`.
                let word = self
                    .session
                    .sender
                    .header(name)
                    .and_then(|value| value.split_once(' '))
                    .map(|(word, _)| word);
                let word = word.filter(|word| {
                    ["token", "bearer", "apikey", "key"].contains(&word.to_lowercase().as_str())
                });
                Edit::AddHeader(
                    name.clone(),
                    word.map_or_else(|| WRONG.to_owned(), |word| format!("{word} {WRONG}")),
                )
            }
            SchemeKind::ApiKey(ApiKeyPlace::Cookie, name) => {
                Edit::AddHeader("Cookie".to_owned(), format!("{name}={WRONG}"))
            }
            SchemeKind::ApiKey(ApiKeyPlace::Query, name) => Edit::WrongQueryKey(name.clone()),
            SchemeKind::MutualTls => return Vec::new(),
        };
        vec![(Flaw::Wrong, edit)]
    }
}

/// The failure of a run in which no secured operation lets the caller in. The public operations
/// would let it pass.
pub(crate) fn refused_credentials(session: &Session<'_>) -> Option<Check> {
    let alternatives = |at: &OperationIndex| &session.known.operation(*at).security.alternatives;
    let mut secured = session.records.select(|at| {
        !alternatives(&at).is_empty() && alternatives(&at).iter().all(|one| !one.schemes.is_empty())
    });
    let has_credentials = |at: &OperationIndex| {
        let mut schemes = alternatives(at).iter().map(|one| session.known.schemes(one));
        schemes.any(|all| all.iter().all(|scheme| is_given(session, scheme)))
    };
    let message = if secured.iter().any(has_credentials) {
        secured.retain(has_credentials);
        "the credentials were rejected by every operation that requires them; check that they're \
         valid"
    } else {
        "every secured operation denied access; pass credentials with `--header`, or select the \
         public operations with `--only`"
    };

    let mut statuses =
        secured.iter().flat_map(|at| session.records[*at].reach.responses.keys()).peekable();
    let is_refused =
        statuses.peek().is_some() && statuses.all(|status| matches!(status, 401 | 403));
    (is_refused && session.plan.checks(Topic::Security))
        .then(|| check("run", Outcome::Fail, message.to_owned()))
}

fn is_given(session: &Session<'_>, scheme: &Scheme) -> bool {
    match removal(scheme) {
        Edit::RemoveHeader(name) => session.sender.header(&name).is_some(),
        Edit::RemoveQuery(name) => session.plan.value(&name).is_some(),
        _ => false,
    }
}

fn removal(scheme: &Scheme) -> Edit {
    match &scheme.kind {
        SchemeKind::ApiKey(ApiKeyPlace::Query, name) => Edit::RemoveQuery(name.clone()),
        SchemeKind::ApiKey(ApiKeyPlace::Header, name) => Edit::RemoveHeader(name.to_lowercase()),
        SchemeKind::ApiKey(ApiKeyPlace::Cookie, _) => Edit::RemoveHeader("cookie".to_owned()),
        _ => Edit::RemoveHeader("authorization".to_owned()),
    }
}
