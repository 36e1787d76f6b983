//! Writing the properties of prepared responses.

use super::error_response::ErrorContext;
use super::rejection::{Rejection, RequestViolation};
use crate::json::{Encode, Pin, Writer, error_text};
use crate::message::media::essence;
use crate::server::surface::{Form, Members, Source};
use std::collections::BTreeMap;

/// The facts from which the properties of an error response are written.
#[derive(Clone, Copy)]
pub(crate) struct ErrorValue<'r> {
    pub(crate) context: &'r ErrorContext<'r>,
    pub(crate) rejection: &'r Rejection,
    /// The violation that the current object is about.
    pub(crate) violation: Option<&'r RequestViolation>,
}

impl ErrorValue<'_> {
    /// The body of a response with this media type.
    pub(crate) fn body(self, media_type: &str, members: Members) -> String {
        let mut w = Writer::default();
        match members {
            [("", whole)] if essence(media_type).eq_ignore_ascii_case("text/plain") => {
                return self.sentence(*whole);
            }
            [("", whole)] => self.write(&mut w, *whole),
            _ => self.write_members(&mut w, members),
        }
        w.into_text()
    }

    fn sentence(self, source: Source) -> String {
        let own = self.violation.map(|violation| violation.message.clone());
        let text = own.unwrap_or_else(|| self.rejection.detail());
        let Source::DetailUpTo(most) = source else { return text };
        text.chars().take(usize::try_from(most).unwrap_or(usize::MAX)).collect()
    }

    fn write_members(self, w: &mut Writer, members: Members) {
        w.begin();
        for (name, source) in members {
            w.required(name, &Property(self, *source));
        }
        w.end();
    }

    fn write(self, w: &mut Writer, source: Source) {
        match source {
            Source::Literal(json) => Pin::Json(json).encode(w),
            Source::Detail | Source::DetailUpTo(_) => self.sentence(source).encode(w),
            Source::Instance => self.context.instance.encode(w),
            Source::RequestId => self.context.request_id.encode(w),
            Source::Object(members) => self.write_members(w, members),
            Source::Pointer => self.violation.map_or("", |violation| &violation.pointer).encode(w),
            Source::Place => {
                self.violation.map_or_default(RequestViolation::steps).encode(w);
            }
            Source::Violations(Form::Joined) => self.rejection.detail().encode(w),
            Source::Violations(Form::Sentences) => self.rejection.sentences().encode(w),
            Source::Violations(Form::Objects(members)) => self.write_objects(w, members),
            Source::Violations(Form::ByProperty) => self.write_by_property(w),
        }
    }

    /// An array with an object for each violation, or for the reason if there are none.
    fn write_objects(self, w: &mut Writer, members: Members) {
        let violations = &self.rejection.violations;
        let more = &self.rejection.more;
        let others = (*more > 0).then(|| RequestViolation::in_body("", &error_text::more(*more)));
        let reason =
            violations.is_empty().then(|| RequestViolation::in_body("", &self.rejection.detail()));
        w.begin_array();
        for violation in violations.iter().chain(&reason).chain(&others) {
            w.item(&Item(ErrorValue { violation: Some(violation), ..self }, members));
        }
        w.end_array();
    }

    /// An object with the sentences about each invalid property.
    fn write_by_property(self, w: &mut Writer) {
        let mut properties: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for violation in &self.rejection.violations {
            properties.entry(violation.property()).or_default().push(violation.message.clone());
        }
        if properties.is_empty() {
            properties.insert("request".to_owned(), vec![self.rejection.detail()]);
        }
        w.begin();
        w.rest(&[], &properties);
        w.end();
    }
}

struct Property<'r>(ErrorValue<'r>, Source);
impl Encode for Property<'_> {
    fn encode(&self, w: &mut Writer) {
        self.0.write(w, self.1);
    }
}

struct Item<'r>(ErrorValue<'r>, Members);
impl Encode for Item<'_> {
    fn encode(&self, w: &mut Writer) {
        self.0.write_members(w, self.1);
    }
}
