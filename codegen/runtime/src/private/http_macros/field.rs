//! Macros for a field of a message: its description, how it is read, and how it is written.

/// The description of a field.
#[doc(hidden)]
#[macro_export]
macro_rules! __rule {
    (@@ $presence:ident $type:ty; $($rest:tt)*) => { $crate::__rule!($presence $type; $($rest)*) };
    (@@ $type:ty; $($rest:tt)*) => { $crate::__rule!(required $type; $($rest)*) };
    // the most common content, as a shared constant
    (required $type:ty; json("application/json")) => { $crate::message::Parameter::JSON };
    ($presence:ident $type:ty; json($media:literal) $(.$how:ident())*) => {
        $crate::message::Parameter::body(&[$crate::message::Media::new($media, $crate::message::Format::Json)$(.$how())*]).$presence()
    };
    ($presence:ident $type:ty; json_or_form($media:literal, $form:literal, $fields:expr $(,)?)) => {
        $crate::message::Parameter::body(&[$crate::__media!(; json($media)), $crate::__media!(; form($form, $fields))])
            .form_variant(Some(0))
            .$presence()
    };
    ($presence:ident $type:ty; choice) => {
        $crate::message::Parameter::body(<$type as $crate::message::Choice>::MEDIA)
            .form_variant(<$type as $crate::message::Choice>::FORM_VARIANT)
            .$presence()
    };
    ($presence:ident $type:ty; status) => { $crate::message::Parameter::status() };
    ($presence:ident $type:ty; path $($call:tt)*) => { $crate::message::Parameter::path $($call)*.$presence() };
    ($presence:ident $type:ty; query $($call:tt)*) => { $crate::message::Parameter::query $($call)*.$presence() };
    ($presence:ident $type:ty; header $($call:tt)*) => { $crate::message::Parameter::header $($call)*.$presence() };
    ($presence:ident $type:ty; cookie $($call:tt)*) => { $crate::message::Parameter::cookie $($call)*.$presence() };
    ($presence:ident $type:ty; $($content:tt)*) => {
        $crate::message::Parameter::body(&[$crate::__media!($type; $($content)*)]).$presence()
    };
}

/// The media type of a body, or of one of its variants.
#[doc(hidden)]
#[macro_export]
macro_rules! __media {
    ($($type:ty)?; json($media:literal) $(.$how:ident())*) => { $crate::message::Media::new($media, $crate::message::Format::Json)$(.$how())* };
    ($($type:ty)?; form($media:literal, $fields:expr $(,)?)) => { $crate::message::Media::new($media, $crate::message::Format::Form($fields)) };
    ($($type:ty)?; xml($media:literal, $document:expr $(,)?)) => { $crate::message::Media::new($media, $crate::message::Format::Xml($document)) };
    ($($type:ty)?; text($media:literal) $(.$how:ident())*) => { $crate::message::Media::new($media, $crate::message::Format::text()$(.$how())*) };
    ($($type:ty)?; bytes($media:literal) $(.length($range:expr))?) => { $crate::message::Media::new($media, $crate::message::Format::Bytes)$(.length($range))? };
    ($($type:ty)?; lines($media:literal) $(.$how:ident())*) => { $crate::message::Media::new($media, $crate::message::Format::Lines) };
    ($($type:ty)?; empty($media:literal)) => { $crate::message::Media::new($media, $crate::message::Format::Empty) };
    ($($type:ty)?; events($media:literal)) => { $crate::message::Media::new($media, $crate::message::Format::Events { plain: false }) };
    ($($type:ty)?; events($media:literal).plain()) => { $crate::message::Media::new($media, $crate::message::Format::Events { plain: true }) };
    ($($type:ty)?; events($media:literal) $(.$how:ident())+) => { $crate::__media!(; events($media)) };
    ($type:ty; multipart($media:literal)) => {
        $crate::message::Media::new($media, $crate::message::Format::Multipart(<$type as $crate::message::Multipart>::PARTS))
    };
}

/// Reads a field as an `Option`.
#[doc(hidden)]
#[macro_export]
macro_rules! __read {
    ($r:ident $presence:ident; json $at:tt; value) => { $r.value() };
    ($r:ident $presence:ident; json $at:tt $(.$how:ident())*; $read:ident $(($($arg:tt)*))?) => {
        match $r.content() { Some(value) => value.$read($($($arg)*)?), None => None }
    };
    // These formats have already been converted to JSON.
    ($r:ident $presence:ident; json_or_form $($rest:tt)*) => { $crate::__read!($r $presence; json $($rest)*) };
    ($r:ident $presence:ident; form $($rest:tt)*) => { $crate::__read!($r $presence; json $($rest)*) };
    ($r:ident $presence:ident; xml $($rest:tt)*) => { $crate::__read!($r $presence; json $($rest)*) };
    ($r:ident $presence:ident; text $($rest:tt)*) => { $crate::__read!($r $presence; json $($rest)*) };
    ($r:ident $presence:ident; bytes $at:tt $(.length($range:expr))?;) => { $r.bytes() };
    ($r:ident $presence:ident; lines $at:tt $(.$how:ident())*; $read:ident $(($($arg:tt)*))?) => {
        $r.lines(&$crate::message::Framing::json()$(.$how())*, |value| value.$read($($($arg)*)?))
    };
    ($r:ident $presence:ident; events $at:tt $(.$how:ident())*; $read:ident $(($($arg:tt)*))?) => {
        $r.events($crate::message::Framing::json()$(.$how())*, |value| value.$read($($($arg)*)?))
    };
    ($r:ident $presence:ident; multipart $at:tt;) => { $r.multipart($crate::message::Read::read) };
    ($r:ident $presence:ident; choice;) => { $r.choice($crate::message::Read::read) };
    ($r:ident $presence:ident; empty $at:tt;) => { $r.content().map(|_| ()) };
    ($r:ident $($presence:ident)?; status;) => { $r.status() };
    ($r:ident $presence:ident; $place:ident $at:tt $(.$how:ident $how_arg:tt)*; cursor($text:expr $(,)?)) => {
        match $r.$presence() { Some(value) => $crate::Cursor::read(value, $r.is_opened(), $text), None => None }
    };
    ($r:ident $presence:ident; $place:ident $at:tt $(.$how:ident $how_arg:tt)*; $read:ident $(($($arg:tt)*))?) => {
        match $r.$presence() { Some(value) => value.$read($($($arg)*)?), None => None }
    };
}

/// Converts the value that was read to the type of the field.
#[doc(hidden)]
#[macro_export]
macro_rules! __taken {
    (optional $slot:ident) => {
        $slot
    };
    ($presence:ident $slot:ident) => {
        match $slot {
            Some(taken) => taken,
            None => return None,
        }
    };
    ($slot:ident) => {
        match $slot {
            Some(taken) => taken,
            None => return None,
        }
    };
}

/// Writes a field.
#[doc(hidden)]
#[macro_export]
macro_rules! __write {
    ($w:ident required; json($media:literal) $(.$how:ident())*; $value:expr) => { $w.json($media, $value) };
    ($w:ident required; json_or_form($media:literal, $($form:tt)*); $value:expr) => { $w.json($media, $value) };
    ($w:ident required; form($media:literal, $fields:expr $(,)?); $value:expr) => { $w.form($media, const { $fields }, $value) };
    ($w:ident required; xml($media:literal, $document:expr $(,)?); $value:expr) => { $w.xml($media, const { $document }, $value) };
    ($w:ident required; text($media:literal) $(.$how:ident())*; $value:expr) => { $w.text($media, $value) };
    ($w:ident required; bytes($media:literal) $(.length($range:expr))?; $value:expr) => { $w.bytes($media, $value) };
    ($w:ident required; lines($media:literal) $(.$how:ident())*; $value:expr) => { $w.lines($media, $value) };
    ($w:ident required; events($media:literal) $(.$how:ident())*; $value:expr) => {
        $w.events($media, $crate::message::Framing::json()$(.$how())*, $value)
    };
    ($w:ident required; multipart($media:literal); $value:expr) => {
        $w.multipart($media, |parts| $crate::message::WriteParts::write_parts($value, parts))
    };
    ($w:ident required; choice; $value:expr) => { $crate::message::Write::write($value, $w) };
    ($w:ident required; empty($media:literal); $value:expr) => { $w.nothing($media) };
    ($w:ident $($presence:ident)?; status; $value:expr) => { $w.status(*$value) };
    // Only headers get here, since `__write_request_field!` writes the parameters of requests.
    ($w:ident $presence:ident; header($wire:literal) $(.$how:ident($($arg:expr),* $(,)?))*; $value:expr) => {
        $w.header_field(&const { $crate::message::Parameter::header($wire)$(.$how($($arg),*))* }, $value)
    };
    ($w:ident optional; $place:ident $(($($at:tt)*))? $(.$how:ident())*; $value:expr) => {
        if let Some(value) = $value { $crate::__write!($w required; $place $(($($at)*))? $(.$how())*; value) }
    };
}

/// Writes a field of a request. Parameters are written in the order in which the request lists
/// them.
#[doc(hidden)]
#[macro_export]
macro_rules! __write_request_field {
    ($w:ident optional; query $at:tt $(.$how:ident $how_arg:tt)*; $value:expr) => { $w.optional_parameter($value.as_ref()) };
    ($w:ident optional; header $at:tt $(.$how:ident $how_arg:tt)*; $value:expr) => { $w.optional_parameter($value.as_ref()) };
    ($w:ident optional; cookie $at:tt $(.$how:ident $how_arg:tt)*; $value:expr) => { $w.optional_parameter($value.as_ref()) };
    ($w:ident $presence:ident; path $at:tt $(.$how:ident $how_arg:tt)*; $value:expr) => { $w.parameter($value) };
    ($w:ident $presence:ident; query $at:tt $(.$how:ident $how_arg:tt)*; $value:expr) => { $w.parameter($value) };
    ($w:ident $presence:ident; header $at:tt $(.$how:ident $how_arg:tt)*; $value:expr) => { $w.parameter($value) };
    ($w:ident $presence:ident; cookie $at:tt $(.$how:ident $how_arg:tt)*; $value:expr) => { $w.parameter($value) };
    ($($content:tt)*) => { $crate::__write!($($content)*) };
}
