//! Reading a message field by field, then its content, in the order of the fields of the Rust type.

use super::Parameter;
use super::call_name::CallName;
use super::fields::{FaultKind, FieldFault, Fields, State};
use super::received::{Message, Received};
use crate::json::decoding::meter::AnyMeter;
use crate::json::decoding::notes::Undeclared;
use crate::json::decoding::tolerance::Excuse;
use crate::json::{DecodeError, Invalid, Mode, Tape, Value, ViolationKind, error_text};
use crate::message::body::{Body, PassedResponse};
use crate::message::streams::{Events, Framing, Lines, ReadItem};
use std::fmt::Display;

/// A message that is being read. Generated code asks for one field after the other.
pub struct Reader<'t> {
    message: &'t Message,
    fields: FieldReader<'t>,
    content: Option<Value<'t>>,
    variant: usize,
    mode: Mode,
    /// Set if a client reads the response to this call.
    pub(crate) call: Option<CallName>,
    /// True if a pager reads the response. It judges a page without declared properties itself,
    /// since that may just be beyond the end of the list.
    #[cfg(feature = "client")]
    pub(crate) is_page: bool,
}

/// The fields that have not been read yet.
struct FieldReader<'t> {
    fields: &'t Fields,
    tape: Option<&'t Tape<'t>>,
    index: usize,
    node: u32,
    missing: Vec<FieldFault>,
    /// For the field that is being read.
    excuse: Option<Excuse<'t>>,
}

/// Everything that is wrong with a message.
#[derive(Debug, Default)]
pub(crate) struct Faults {
    pub(crate) fields: Vec<FieldFault>,
    pub(crate) content: Option<DecodeError>,
}

impl Faults {
    pub(crate) fn is_empty(&self) -> bool {
        self.fields.is_empty() && self.content.is_none()
    }

    /// A sentence for each fault of a message with these fields.
    pub(crate) fn sentences(&self, fields: &[Parameter]) -> Vec<String> {
        let sentence = |fault: &FieldFault| {
            let (noun, name) = fields
                .get(fault.index)
                .map_or(("field", ""), |field| (field.place.noun(), field.name));
            let within = if fault.pointer.is_empty() { "" } else { " at " };
            format!("{noun} `{name}`{within}{} {}", fault.pointer, fault.message)
        };
        let mut sentences: Vec<_> = self.fields.iter().map(sentence).collect();
        match &self.content {
            Some(DecodeError::Invalid(invalid)) => sentences.extend(invalid.sentences()),
            Some(error) => sentences.push(format!("the body {error}")),
            None => {}
        }
        sentences
    }
}

impl<'t> FieldReader<'t> {
    fn new(fields: &'t Fields, tape: Option<&'t Tape<'t>>) -> Self {
        Self { fields, tape, index: 0, node: 1, missing: Vec::new(), excuse: None }
    }

    fn next(&mut self) -> (State, Option<Value<'t>>) {
        self.excuse = None;
        let state = self.fields.state(self.index);
        self.index += 1;
        let Some(tape) = self.tape.filter(|_| matches!(state, State::Value | State::Opened)) else {
            return (state, None);
        };
        let value = Value { tape, node: self.node };
        self.node = tape.after(self.node);
        (state, Some(value))
    }

    fn missing(&mut self) {
        self.fault(ViolationKind::Constraint, &error_text::REQUIRED);
    }

    /// Records a fault in the field that was read last.
    #[cold]
    fn fault(&mut self, kind: ViolationKind, message: &dyn Display) {
        self.missing.push(FieldFault {
            index: self.index.saturating_sub(1),
            pointer: String::new(),
            message: message.to_string(),
            kind: FaultKind::Invalid(kind),
        });
    }

    fn bodies(&mut self, mode: Mode) -> Vec<Body> {
        let index = self.index;
        self.index += 1;
        // The bodies belong to the read before a trial, or after the marking.
        if matches!(mode, Mode::Trial | Mode::Marking) && self.fields.state(index) == State::Bytes {
            return vec![Body::empty()];
        }
        let mut bodies =
            self.fields.bodies.lock().unwrap_or_else(std::sync::PoisonError::into_inner);
        bodies.extract_if(.., |(owner, _)| *owner == index).map(|(_, body)| body).collect()
    }
}

impl<'t> Reader<'t> {
    /// The next field. Records a fault if it is missing.
    pub fn required(&mut self) -> Option<Value<'t>> {
        let (state, value) = self.fields.next();
        if value.is_none() && state == State::Absent {
            self.fields.missing();
        }
        value
    }

    /// The next field, if it was sent. A tolerant client reads `null` and the empty text as absent,
    /// unless they are valid.
    pub fn optional(&mut self) -> Option<Value<'t>> {
        let value = self.fields.next().1?;
        if value.is_tolerant()
            && matches!(value.tape.raw(value.node), "null" | r#""null""# | r#""""#)
        {
            self.fields.excuse = Some(value.excuse());
        }
        Some(value)
    }

    /// Whether the last field is a cursor that was unsealed.
    pub fn is_opened(&self) -> bool {
        self.fields.fields.state(self.fields.index.saturating_sub(1)) == State::Opened
    }

    /// The status code of the response.
    pub fn status(&mut self) -> Option<u16> {
        self.fields.index += 1;
        Some(self.message.status)
    }

    /// Whether the message matches the next variant of the enum.
    pub fn is_next_variant(&mut self) -> bool {
        let hit = self.variant == 0;
        self.variant = self.variant.wrapping_sub(1);
        hit
    }

    /// The content as JSON.
    pub fn content(&mut self) -> Option<Value<'t>> {
        self.fields.index += 1;
        self.content
    }

    /// The array of the fields that were sent.
    #[cfg(feature = "server")]
    pub(super) fn root_of_fields(&self) -> Option<Value<'t>> {
        self.fields.tape.map(Value::root)
    }

    /// The number of nodes in the content that the types which have read it do not declare.
    pub(crate) fn take_undeclared(&self) -> u32 {
        self.content
            .map_or(0, |content| content.tape.notes.replace_undeclared(Undeclared::default()).nodes)
    }

    /// Returns true if the content that was read [is foreign](Value::is_foreign).
    #[cfg(feature = "client")]
    pub(crate) fn has_foreign_content(&self) -> bool {
        self.content.is_some_and(Value::is_foreign)
    }

    /// Returns true if the content that was read [looks like an error](Value::looks_like_error).
    #[cfg(feature = "client")]
    pub(crate) fn has_error_content(&self) -> bool {
        self.content.is_some_and(Value::looks_like_error)
    }

    /// The content, decoded as a named type.
    pub fn value<T: crate::json::Decode>(&mut self) -> Option<T> {
        T::decode(self.content()?)
    }

    /// The content as a stream of bytes.
    pub fn bytes(&mut self) -> Option<Body> {
        self.fields.index += 1;
        match (&self.message.received, self.mode) {
            // The stream belongs to the read before a trial, or after the marking.
            (Received::Stream(_), Mode::Trial | Mode::Marking) => Some(Body::empty()),
            (received, _) => received.stream(),
        }
    }

    /// The whole response of a pass-through operation. It can only be taken once.
    pub fn passed(&mut self) -> Option<PassedResponse> {
        let Received::Passed(response) = &self.message.received else { return None };
        response
            .lock()
            .unwrap_or_else(std::sync::PoisonError::into_inner)
            .take()
            .map(|response| *response)
    }

    /// The content as server-sent events.
    pub fn events<T: 'static>(
        &mut self,
        framing: Framing<T>,
        read: fn(Value<'_>) -> Option<T>,
    ) -> Option<Events<T>> {
        self.bytes().map(|body| Events::read(body, framing, self.items(read)))
    }

    /// The content as JSON lines, which `framing` may describe as lists.
    pub fn lines<T: 'static>(
        &mut self,
        framing: &Framing<T>,
        read: fn(Value<'_>) -> Option<T>,
    ) -> Option<Lines<T>> {
        self.bytes().map(|body| Lines::read(body, framing.list, self.items(read)))
    }

    /// An item of a stream has no other reading that conversions could preempt, so a client needs
    /// no second pass for them.
    fn items<T>(&self, read: fn(Value<'_>) -> Option<T>) -> ReadItem<T> {
        let mode = if self.call.is_some() { self.mode.converting() } else { self.mode };
        ReadItem { read, mode, call: self.call }
    }

    /// The content as an enum over its media types.
    pub fn choice<T>(&mut self, read: fn(&mut Self) -> Option<T>) -> Option<T> {
        let index = self.fields.index;
        let present = !matches!(self.message.received, Received::Absent);
        self.variant = self.message.media;
        let found = if present { read(self) } else { None };
        self.fields.index = index + 1;
        found
    }

    /// The content as multipart fields.
    pub fn multipart<T>(&mut self, read: fn(&mut Self) -> Option<T>) -> Option<T> {
        self.fields.index += 1;
        let Received::Parts(parts) = &self.message.received else { return None };
        let tape = self.content.map(|value| value.tape);
        let mut reader =
            Self { fields: FieldReader::new(parts, tape), content: None, variant: 0, ..*self };
        let found = read(&mut reader);
        // missing parts are faults of the content
        self.fields.missing.extend(
            reader
                .fields
                .missing
                .into_iter()
                .map(|fault| FieldFault { index: PARTS + fault.index, ..fault }),
        );
        found
    }

    /// The next part as bytes. Records a fault if it is missing.
    pub fn required_bytes(&mut self) -> Option<Body> {
        let bodies = self.fields.bodies(self.mode);
        if bodies.is_empty() {
            self.fields.missing();
        }
        self.once(bodies)
    }

    /// The next part as bytes, if it was sent.
    pub fn optional_bytes(&mut self) -> Option<Body> {
        let bodies = self.fields.bodies(self.mode);
        self.once(bodies)
    }

    fn once(&mut self, bodies: Vec<Body>) -> Option<Body> {
        if bodies.len() > 1 {
            self.fields.fault(ViolationKind::Shape, &error_text::REPEATED);
            return None;
        }
        bodies.into_iter().next()
    }

    /// All parts with the next name, as bytes. The limits only apply if there are any.
    pub fn repeated_bytes(&mut self, (min, max): (usize, usize)) -> Option<Vec<Body>> {
        let bodies = self.fields.bodies(self.mode);
        // While marking, one empty body stands for all of them.
        let is_checked =
            !bodies.is_empty() && !self.mode.is_tolerant() && self.mode != Mode::Marking;
        if is_checked && !(min..=max).contains(&bodies.len()) {
            self.fields.fault(ViolationKind::Constraint, &error_text::items(min, max));
        }
        Some(bodies)
    }

    /// Like [`repeated_bytes`](Self::repeated_bytes), but records a fault if there are none.
    pub fn some_bytes(&mut self, limits: (usize, usize)) -> Option<Vec<Body>> {
        let bodies = self.repeated_bytes(limits)?;
        if bodies.is_empty() {
            self.fields.missing();
        }
        Some(bodies)
    }

    /// All parts with the next name, decoded. The limits only apply if there are any.
    pub fn repeated<T>(
        &mut self,
        (min, max): (usize, usize),
        read: fn(Value<'t>) -> Option<T>,
    ) -> Option<Vec<T>> {
        match self.fields.next().1 {
            Some(value) => value.array(min, max, read),
            None => Some(Vec::new()),
        }
    }

    /// Like [`repeated`](Self::repeated), but records a fault if there are none.
    pub fn some<T>(
        &mut self,
        (min, max): (usize, usize),
        read: fn(Value<'t>) -> Option<T>,
    ) -> Option<Vec<T>> {
        self.required()?.array(min, max, read)
    }
}

/// Offset for the indexes of faults in parts, which keeps them apart from those in fields.
pub(crate) const PARTS: usize = 1 << 20;

impl Message {
    /// Runs a function that reads the message, and returns the faults that it found.
    pub(crate) fn visit(&self, visit: &mut dyn FnMut(&mut Reader<'_>)) -> Faults {
        // Requests have no status code.
        self.visit_in(if self.status == 0 { Mode::Strict } else { Mode::Response }, visit)
    }

    /// Like [`visit`](Self::visit), in a given mode.
    pub(crate) fn visit_in(&self, mode: Mode, visit: &mut dyn FnMut(&mut Reader<'_>)) -> Faults {
        self.visit_metered(mode, None, visit)
    }

    /// Like [`visit_in`](Self::visit_in), and counts the memory of the decoded values.
    pub(crate) fn visit_metered(
        &self,
        mode: Mode,
        meter: AnyMeter<'_>,
        visit: &mut dyn FnMut(&mut Reader<'_>),
    ) -> Faults {
        if mode.is_tolerant() {
            self.visit_tolerantly(mode, meter, visit)
        } else {
            self.visit_json(self.received.json(), mode, meter, visit)
        }
    }

    /// Runs the function a second time if the content has to be repaired.
    #[inline(never)]
    fn visit_tolerantly(
        &self,
        mode: Mode,
        meter: AnyMeter<'_>,
        visit: &mut dyn FnMut(&mut Reader<'_>),
    ) -> Faults {
        let faults = self.visit_json(self.received.json(), mode, meter, visit);
        if let (Some(_), Received::Json(json)) = (&faults.content, &self.received)
            && let Some(repaired) = mode.repaired(json)
        {
            return self.visit_json(Some(&repaired), mode, meter, visit);
        }
        faults
    }

    pub(super) fn visit_json(
        &self,
        json: Option<&[u8]>,
        mode: Mode,
        meter: AnyMeter<'_>,
        visit: &mut dyn FnMut(&mut Reader<'_>),
    ) -> Faults {
        let unreadable =
            |error| Faults { fields: Vec::new(), content: Some(DecodeError::Syntax(error)) };
        let content_tape = match json.map(|json| mode.scan(json)).transpose() {
            Ok(scanned) => scanned.map(|scanned| scanned.into_tape(mode, meter)),
            Err(error) => return unreadable(error),
        };
        let tape = self.fields.scan().map(|scanned| scanned.into_tape(mode, meter));
        let mut reader = Reader {
            message: self,
            fields: FieldReader::new(&self.fields, tape.as_ref()),
            content: content_tape.as_ref().map(Value::root),
            variant: self.variant,
            mode,
            call: None,
            #[cfg(feature = "client")]
            is_page: false,
        };
        visit(&mut reader);
        reader.fields.excuse = None;
        // Collecting no faults would take 130 instructions.
        let is_clean = |tape: &Option<Tape<'_>>| tape.as_ref().is_none_or(Tape::is_clean);
        // Forms and parts have lists of faults from their conversion.
        let is_converted = matches!(self.received, Received::Parts(_) | Received::Form(_));
        let has_field_faults = !reader.fields.missing.is_empty() || !self.fields.faults.is_empty();
        if !is_converted && !has_field_faults && is_clean(&tape) && is_clean(&content_tape) {
            return Faults::default();
        }
        let missing = std::mem::take(&mut reader.fields.missing);
        self.faults(missing, tape.as_ref(), content_tape.as_ref())
    }

    #[inline(never)]
    fn faults(
        &self,
        missing: Vec<FieldFault>,
        tape: Option<&Tape<'_>>,
        content: Option<&Tape<'_>>,
    ) -> Faults {
        let dirty = |tape: &&Tape<'_>| !tape.is_clean();
        let mut faults = Faults::default();
        if !self.fields.faults.is_empty() {
            faults.fields.clone_from(&self.fields.faults);
        }
        if let Some(tape) = tape.filter(dirty) {
            faults.fields.extend(self.fields.faults_of(&tape.invalid()));
        }
        let (parts, fields): (Vec<_>, Vec<_>) =
            missing.into_iter().partition(|fault| fault.index >= PARTS);
        if !fields.is_empty() {
            faults.fields.extend(fields);
        }
        if faults.fields.len() > 1 {
            faults.fields.sort_by_key(|fault| fault.index);
        }
        let invalid = content.filter(dirty).map(Tape::invalid);
        faults.content = match &self.received {
            Received::Parts(fields) => of_parts(fields, parts, invalid.as_ref()),
            Received::Form(form) => form.faults(invalid),
            _ => invalid.map(DecodeError::Invalid),
        };
        faults
    }

    /// Decodes the message.
    #[cfg(feature = "client")]
    pub(crate) fn read<T>(
        &self,
        mode: Mode,
        read: fn(&mut Reader<'_>) -> Option<T>,
    ) -> Result<T, Faults> {
        let mut found = None;
        let faults = self.visit_in(mode, &mut |reader| found = read(reader));
        found.filter(|_| faults.is_empty()).ok_or(faults)
    }
}

/// Turns faults in parts into faults of the content, with the name of the part in the pointer.
fn of_parts(
    parts: &Fields,
    missing: Vec<FieldFault>,
    invalid: Option<&Invalid>,
) -> Option<DecodeError> {
    let mut faults = parts.faults.clone();
    faults.extend(invalid.into_iter().flat_map(|invalid| parts.faults_of(invalid)));
    faults.extend(
        missing.into_iter().map(|fault| FieldFault { index: fault.index - PARTS, ..fault }),
    );
    if faults.is_empty() {
        return None;
    }
    let name = |index: usize| parts.parameters.get(index).map_or("", |part| part.name);
    let violations = faults.into_iter().map(|fault| crate::json::Violation {
        pointer: format!("{}{}", crate::json::violation::step(name(fault.index)), fault.pointer),
        message: fault.message,
        kind: fault.kind.violation(),
    });
    Some(DecodeError::Invalid(Invalid { violations: violations.collect(), ..Invalid::default() }))
}
