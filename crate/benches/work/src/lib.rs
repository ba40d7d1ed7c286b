//! Our cluster under the load of the bench `work`.

mod load;
mod minimal_host;
#[cfg(target_arch = "wasm32")]
mod wasm;

pub use load::{ELECTION, Load, Proposer, Work, leader};
pub use minimal_host::run_minimal_host;
