//! The primary [result codes](https://sqlite.org/rescode.html) of SQLite that an operator can act
//! on.

use sqlx::error::DatabaseError;

/// Another connection has locked the file.
pub const BUSY: u32 = 5;
/// Another statement has locked the table.
pub const LOCKED: u32 = 6;
/// The connection may not write.
pub const READ_ONLY: u32 = 8;
/// The operating system reported an error.
pub const INPUT_OUTPUT: u32 = 10;
/// A page is damaged.
pub const CORRUPT: u32 = 11;
/// The disk is full, or the file has its maximum size.
pub const FULL: u32 = 13;
/// The file, or one of its temporary files, cannot be opened.
pub const CANNOT_OPEN: u32 = 14;
/// The header is not that of SQLite.
pub const NOT_A_DATABASE: u32 = 26;

/// The primary code of an error, which is the lowest byte of its extended code; 0 if it has none.
pub fn primary(error: &dyn DatabaseError) -> u32 {
    error.code().and_then(|code| code.parse::<u32>().ok()).map_or(0, |code| code & 0xff)
}
