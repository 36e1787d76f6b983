//! The functions that a rule can call: those of CEL, its extension for strings, and those of
//! protovalidate.

#![expect(clippy::trivially_copy_pass_by_ref, reason = "the interpreter passes references")]

use std::collections::HashSet;
use std::sync::{Arc, LazyLock};

use cel::common::types::{
    CelBool, CelBytes, CelDouble, CelDuration, CelInt, CelList, CelString, CelTimestamp, CelUInt,
    DYN_TYPE, STRING_TYPE,
};
use cel::common::value::{CowVal, Val};
use cel::{DeclarationError, Env, ExecutionError, add_member_overload};
use chrono::TimeDelta;
use counterpart_core::cel::is_refused_by_go;
use counterpart_core::formats::go_duration;
use counterpart_core::formats::ip_address::is_ipv4;
use counterpart_core::formats::protovalidate::{self as formats, IpNetwork};

use crate::error::malformed;
use crate::metering;

/// How a function is called.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Style {
    /// `size(text)`
    Function,
    /// `text.size()`
    Method,
}

pub(crate) fn environment() -> &'static Arc<Env> {
    static ENVIRONMENT: LazyLock<Arc<Env>> = LazyLock::new(|| {
        // protovalidate has no optional values.
        let mut env = Env::stdlib().with_optional_support(false);
        declare(&mut env).expect("the functions have distinct signatures");
        Arc::new(env)
    });
    &ENVIRONMENT
}

/// Calls a function of the [`environment`]. Returns `None` if none takes these arguments.
pub(crate) fn call_declared<'b, 'v>(
    name: &str,
    style: Style,
    arguments: Vec<CowVal<'b, 'v>>,
) -> Option<Result<CowVal<'b, 'v>, ExecutionError>> {
    let overload =
        environment().function(name)?.find_overload(style == Style::Method, &arguments)?;

    // Without a time zone, `getHours()` and its like are in UTC, whatever the time's offset is.
    if let [only] = arguments.as_slice()
        && let Some(time) = only.downcast_ref::<CelTimestamp>().filter(|_| style == Style::Method)
    {
        let in_utc = CelTimestamp::from(time.inner().to_utc().fixed_offset());
        return Some(overload(vec![CowVal::owned(in_utc)]));
    }

    let text = arguments.first().and_then(|first| first.downcast_ref::<CelString>());
    Some(match text.map(CelString::inner) {
        // The interpreter's own function ignores all that follows the first valid parts.
        Some(text) if name == "duration" => go_duration::nanoseconds(text)
            .map(|length| CowVal::owned(CelDuration::from(TimeDelta::nanoseconds(length))))
            .ok_or_else(malformed),
        Some(text) if is_refused_by_go(name, text) => Err(malformed()),
        _ => overload(arguments),
    })
}

fn declare(env: &mut Env) -> Result<(), DeclarationError> {
    env.add_extension(cel::extensions::strings)?;
    metering::declare(env)?;

    add_member_overload!(env, fn is_email: (CelString) -> CelBool)?;
    add_member_overload!(env, fn is_hostname: (CelString) -> CelBool)?;
    add_member_overload!(env, fn is_uri: (CelString) -> CelBool)?;
    add_member_overload!(env, fn is_uri_ref: (CelString) -> CelBool)?;
    add_member_overload!(env, fn is_host_and_port: (CelString, CelBool) -> CelBool)?;
    add_member_overload!(env, fn is_any_ip: (CelString) -> CelBool, name = "isIp")?;
    add_member_overload!(env, fn is_ip: (CelString, CelInt) -> CelBool)?;
    add_member_overload!(env, fn is_any_network: (CelString) -> CelBool, name = "isIpPrefix")?;
    add_member_overload!(env, fn is_network: (CelString, CelInt) -> CelBool, name = "isIpPrefix")?;
    add_member_overload!(env, fn is_any_prefix: (CelString, CelBool) -> CelBool,
        name = "isIpPrefix")?;
    add_member_overload!(env, fn is_ip_prefix: (CelString, CelInt, CelBool) -> CelBool)?;

    add_member_overload!(env, fn is_nan: (CelDouble) -> CelBool)?;
    add_member_overload!(env, fn is_any_inf: (CelDouble) -> CelBool, name = "isInf")?;
    add_member_overload!(env, fn is_inf: (CelDouble, CelInt) -> CelBool)?;

    add_member_overload!(env, fn contains: (CelBytes, CelBytes) -> CelBool)?;
    add_member_overload!(env, fn starts_with: (CelBytes, CelBytes) -> CelBool)?;
    add_member_overload!(env, fn ends_with: (CelBytes, CelBytes) -> CelBool)?;

    add_member_overload!(env, fn unique: (CelList) -> Result<CelBool>)?;
    env.add_overload("getField", "getField", vec![DYN_TYPE, STRING_TYPE], get_field)
}

fn is_email(text: &CelString<'_>) -> CelBool {
    formats::is_email(text.inner()).into()
}

fn is_hostname(text: &CelString<'_>) -> CelBool {
    formats::is_hostname(text.inner()).into()
}

fn is_uri(text: &CelString<'_>) -> CelBool {
    formats::is_uri(text.inner()).into()
}

fn is_uri_ref(text: &CelString<'_>) -> CelBool {
    formats::is_uri_reference(text.inner()).into()
}

fn is_host_and_port(text: &CelString<'_>, needs_port: &CelBool) -> CelBool {
    let text = text.inner();
    (formats::is_host_and_port(text) || (!needs_port.inner() && formats::is_host(text))).into()
}

fn is_any_ip(text: &CelString<'_>) -> CelBool {
    formats::is_ip(text.inner()).into()
}

/// The version 0 means any.
fn is_ip(text: &CelString<'_>, version: &CelInt) -> CelBool {
    match version.inner() {
        0 => is_any_ip(text),
        4 => is_ipv4(text.inner()).into(),
        6 => formats::is_ipv6(text.inner()).into(),
        _ => false.into(),
    }
}

fn is_any_network(text: &CelString<'_>) -> CelBool {
    is_ip_prefix(text, &0.into(), &false.into())
}

fn is_network(text: &CelString<'_>, version: &CelInt) -> CelBool {
    is_ip_prefix(text, version, &false.into())
}

fn is_any_prefix(text: &CelString<'_>, is_strict: &CelBool) -> CelBool {
    is_ip_prefix(text, &0.into(), is_strict)
}

/// In a strict prefix, the bits of the host are zero.
fn is_ip_prefix(text: &CelString<'_>, version: &CelInt, is_strict: &CelBool) -> CelBool {
    let Some(network) = IpNetwork::parse(text.inner()) else { return false.into() };
    let own_version = if network.is_ipv4() { 4 } else { 6 };
    let has_version = [0, own_version].contains(version.inner());
    (has_version && (!is_strict.inner() || network.is_prefix())).into()
}

fn is_nan(number: &CelDouble) -> CelBool {
    number.inner().is_nan().into()
}

fn is_any_inf(number: &CelDouble) -> CelBool {
    number.inner().is_infinite().into()
}

/// The sign 0 means any.
fn is_inf(number: &CelDouble, sign: &CelInt) -> CelBool {
    let (number, sign) = (*number.inner(), *sign.inner());
    (number.is_infinite() && (sign == 0 || (sign > 0) == (number > 0.0))).into()
}

fn contains(bytes: &CelBytes<'_>, part: &CelBytes<'_>) -> CelBool {
    let part = part.inner();
    (part.is_empty() || bytes.inner().windows(part.len()).any(|window| window == part)).into()
}

fn starts_with(bytes: &CelBytes<'_>, prefix: &CelBytes<'_>) -> CelBool {
    bytes.inner().starts_with(prefix.inner()).into()
}

fn ends_with(bytes: &CelBytes<'_>, suffix: &CelBytes<'_>) -> CelBool {
    bytes.inner().ends_with(suffix.inner()).into()
}

fn unique(list: &CelList<'_>) -> Result<CelBool, ExecutionError> {
    let mut seen = HashSet::new();
    for item in list.inner() {
        // NaN differs even from itself.
        let is_nan = item.downcast_ref::<CelDouble>().is_some_and(|item| item.inner().is_nan());
        if !is_nan && !seen.insert(Identity::of(item.as_ref()).ok_or_else(malformed)?) {
            return Ok(false.into());
        }
    }
    Ok(true.into())
}

/// A scalar that can be hashed.
#[derive(PartialEq, Eq, Hash)]
enum Identity<'a> {
    Bool(bool),
    Integer(i128),
    Double(u64),
    Text(&'a str),
    Bytes(&'a [u8]),
}

impl<'a> Identity<'a> {
    fn of(value: &'a dyn Val) -> Option<Self> {
        let boolean = || Some(Self::Bool(*value.downcast_ref::<CelBool>()?.inner()));
        let int = || Some(Self::Integer((*value.downcast_ref::<CelInt>()?.inner()).into()));
        let uint = || Some(Self::Integer((*value.downcast_ref::<CelUInt>()?.inner()).into()));
        // Adding zero turns `-0.0` into `0.0`.
        let double =
            || Some(Self::Double((value.downcast_ref::<CelDouble>()?.inner() + 0.0).to_bits()));
        let text = || Some(Self::Text(value.downcast_ref::<CelString>()?.inner()));
        let bytes = || Some(Self::Bytes(value.downcast_ref::<CelBytes>()?.inner()));
        text().or_else(int).or_else(uint).or_else(double).or_else(bytes).or_else(boolean)
    }
}

/// Reads a field whose name is a keyword of CEL, such as `in`.
#[expect(clippy::needless_pass_by_value, reason = "the interpreter decides the signature")]
fn get_field<'b, 'v>(arguments: Vec<CowVal<'b, 'v>>) -> Result<CowVal<'b, 'v>, ExecutionError> {
    let [message, name] = arguments.as_slice() else { return Err(malformed()) };
    let fields = message.as_indexer().ok_or_else(malformed)?;
    Ok(CowVal::Owned(fields.get(name.as_ref())?.into_owned()))
}
