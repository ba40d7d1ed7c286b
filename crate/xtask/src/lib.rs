//! What xtask shares with its program for WebAssembly files, `crate/xtask/wasm`.

pub mod process;
pub mod project;

/// An error is a message for the terminal.
pub type Outcome<T = ()> = Result<T, String>;

/// The file of the core that a first visit loads.
pub const CORE: &str = "raft_playground_bg.wasm";
/// The file with the rest of the core.
pub const REST: &str = "raft_playground_rest.wasm";
/// The debugger's core, which is one file.
pub const DEBUGGER: &str = "raft_debugger_bg.wasm";
