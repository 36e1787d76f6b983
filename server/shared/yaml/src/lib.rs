//! YAML files of command-line programs, with positions for error messages.
//!
//! [`ReadOptions::read`] returns a tree in which each value has its position. A program can convert
//! it to JSON, check that with a JSON schema, and [locate](Node::locate) the errors in the file:
//!
//! ```
//! use counterpart_yaml::{Problem, ReadOptions};
//!
//! let mut problems = Vec::new();
//! let text = "environments: [test]\nresources:\n- id: 7\n";
//! let node = ReadOptions::default().read(text, &mut problems).unwrap();
//! assert_eq!(node.to_json()["resources"][0]["id"], 7);
//! problems.push(Problem::error(node.locate("/resources/0/id"), "expected a string, found a number"));
//! assert_eq!(problems[0].to_string(), "3:7: error: expected a string, found a number");
//! ```
//!
//! Tags are reported, and so are aliases. [`ReadOptions::with_aliases`] resolves aliases up to a
//! limit, so that a small file cannot expand to a large one. [`ReadOptions::with_tags`] leaves tags
//! such as `!env NAME` to the program.

mod aliases;
mod external;
mod node;
mod problem;
mod reader;

pub use self::external::External;
pub use self::node::{Entry, Node, Tagged, Value};
pub use self::problem::{Position, Problem, Severity};
pub use self::reader::{ReadOptions, read_top_level};
