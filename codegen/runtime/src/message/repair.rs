//! The repair of a request by a tolerant server, as [`marking`](crate::json::decoding::marking)
//! describes it.

use super::fields::{Fields, State};
use super::received::{Message, Received};
use super::{Reader, Style, query_repair};
use crate::json::decoding::marking::Marks;
use crate::json::decoding::meter::AnyMeter;
use crate::json::{Mode, Value};

/// The new JSON of parameters or parts, by their index.
type Replacements = Vec<(usize, String)>;

impl Message {
    /// Repairs the parameters and the content, which `read` is going to decode in `mode`.
    #[cold]
    pub(crate) fn repair(&mut self, mode: Mode, meter: AnyMeter<'_>, read: fn(&mut Reader<'_>)) {
        self.fields.unpad();

        // Most bodies have no `null`, and are decoded only once.
        let is_json = matches!(self.received, Received::Json(_));
        let may_need_repair = |json: &&[u8]| {
            !is_json || mode == Mode::Lenient && memchr::memmem::find(json, b"null").is_some()
        };
        let json = self.received.json().filter(may_need_repair);

        let mut parameters = Replacements::new();
        let mut parts = Replacements::new();
        let mut content = None;
        self.visit_json(json, Mode::Marking, meter, &mut |reader| {
            read(reader);
            if let Some(root) = reader.root_of_fields() {
                parameters = repaired_fields(&self.fields, root, mode);
            }
            match (&self.received, reader.content()) {
                (Received::Parts(fields), Some(root)) => {
                    parts = repaired_fields(fields, root, mode);
                }
                (received, Some(root)) => content = repaired_content(received, root, mode),
                (_, None) => {}
            }
        });

        replace_all(&mut self.fields, &parameters);
        match (&mut self.received, content) {
            (Received::Parts(fields), _) => replace_all(fields, &parts),
            (Received::Json(bytes), Some(content)) => *bytes = content.into(),
            (Received::Text(text), Some(content)) => *text = content,
            (Received::Form(form), Some(content)) => form.text = content,
            _ => {}
        }

        if query_repair::may_lack_colons(&self.fields) {
            let faults = self.visit_json(None, mode, meter, &mut |reader| read(reader));
            query_repair::add_colons(&mut self.fields, &faults.fields);
        }
    }
}

fn repaired_fields(fields: &Fields, root: Value<'_>, mode: Mode) -> Replacements {
    let mut marks = Marks::take(root, mode);
    let parameters = fields.parameters.iter().enumerate();
    let sent = parameters
        .filter(|(index, _)| matches!(fields.state(*index), State::Value | State::Opened));
    let repairs =
        sent.zip(root.tape.elements(root.node)).filter_map(|((index, parameter), node)| {
            if parameter.style == Style::Json {
                marks.forget_booleans(root.at(node));
            }
            Some((index, marks.repaired(root.at(node))?))
        });
    repairs.collect()
}

fn repaired_content(received: &Received, root: Value<'_>, mode: Mode) -> Option<String> {
    let mut marks = Marks::take(root, mode);
    match received {
        Received::Json(_) => marks.forget_booleans(root),
        Received::Form(form) => {
            for field in form.sent_as_json.iter().filter_map(|name| root.get(name)) {
                marks.forget_booleans(field);
            }
        }
        _ => {}
    }
    marks.repaired(root)
}

fn replace_all(fields: &mut Fields, replacements: &[(usize, String)]) {
    for (index, json) in replacements {
        fields.replace(*index, json);
    }
}
