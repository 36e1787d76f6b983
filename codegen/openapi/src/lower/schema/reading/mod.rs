//! Reads the keywords of schemas into [`facts`], before there are any types.

pub(super) mod conjunction;
pub(super) mod facts;
pub(super) mod gather;
pub(super) mod keywords;
pub(super) mod lenient;
pub(super) mod literal;
pub(super) mod null;
pub(super) mod pointed;
pub(super) mod read;
pub(super) mod reader;
pub(super) mod type_set;
pub(super) mod values;
