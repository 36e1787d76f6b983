//! Random edits, typos, failures and kills never delete data without consent.
