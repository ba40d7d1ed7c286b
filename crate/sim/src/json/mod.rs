//! Reads and writes JSON for every file of the project, and says where in a file an error is.
//!
//! The readers are written by hand, not derived: that gives better error messages and less WebAssembly. For formats
//! that only programs write, [`derived`] gives serde's derives the same messages.

mod bad_input;
pub mod derived;
mod read;
mod value;
mod write;

pub use bad_input::BadInput;
pub use read::{GREATEST_INTEGER, JsonCursor, Object, Unit, prose};
pub use value::Json;
pub(crate) use write::{Record, list, shown};
pub use write::{millis, plain, to_json};
