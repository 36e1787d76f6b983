//! `counterpart mock`.
