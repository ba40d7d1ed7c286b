//! Four programs on the key-value store and two state machines, each with a bug. Repair them here, and leave the folder
//! `tests` as it is.
//!
//! In this crate's folder, run one exercise with `cargo test --test tickets` or `wasm-pack test --node --test tickets`.

pub mod draw_once;
pub mod jobs;
pub mod lease;
pub mod save_everything;
pub mod tickets;
pub mod votes;
