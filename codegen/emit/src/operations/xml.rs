//! Elements and attributes of XML contents, as data.

use counterpart_model::{Xml, XmlForm, XmlMember, XmlName, XmlPlace};

use super::parameter::kind_value;
use crate::context::scope::Scope;
use crate::print::literal::{list, string};

/// `&xml::Document(xml::Name::new("pet"), &[xml::Form::Text(Kind::Text)])`
pub(super) fn document(document: &Xml, scope: &mut Scope<'_>) -> String {
    let xml = scope.import("counterpart::message::xml");
    let forms: Vec<String> = document.forms.iter().map(|one| form(one, &xml, scope)).collect();
    format!("&{xml}::Document({}, {})", name(&document.root, &xml), list(forms))
}

fn name(name: &XmlName, xml: &str) -> String {
    let local = format!("{xml}::Name::new({})", string(&name.local));
    match &name.namespace {
        Some((namespace, prefix)) => {
            format!("{local}.of({}, {})", string(namespace), string(prefix))
        }
        None => local,
    }
}

fn form(form: &XmlForm, xml: &str, scope: &mut Scope<'_>) -> String {
    match form {
        XmlForm::Text(kind) => format!("{xml}::Form::Text({})", kind_value(kind, scope)),
        XmlForm::Items(item, form) => format!("{xml}::Form::Items({}, {form})", name(item, xml)),
        XmlForm::Object(members, others) => {
            let members = list(members.iter().map(|one| member(one, xml)));
            format!("{xml}::Form::Object({members}, {xml}::Others::{others:?})")
        }
    }
}

fn member(member: &XmlMember, xml: &str) -> String {
    let mut text = format!("{xml}::Member::new({}, {})", string(&member.wire), member.form);
    if member.name.local != member.wire || member.name.namespace.is_some() {
        text.push_str(&format!(".named({})", name(&member.name, xml)));
    }
    text.push_str(match member.place {
        XmlPlace::Element => "",
        XmlPlace::Attribute => ".attribute()",
        XmlPlace::Repeated { required: false } => ".repeated()",
        XmlPlace::Repeated { required: true } => ".items()",
    });
    text
}
