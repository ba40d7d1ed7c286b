//! Compare: repeats one run over many seeds, while one thing varies.
//!
//! 1. `source` plays the original run once, to learn who led at each action. `setup` moves its setup to 0 ms.
//! 2. `variation` reads `KEY=A,B`, and `edit` makes one variant of the scenario for each value. It edits the file's JSON,
//!    so every key can vary, and the scenario's own reader checks each value.
//! 3. `repeat` runs a variant with one seed. `roles` decides which replica each action hits there.
//! 4. `summary` turns the runs into distributions, and `chance` says which differences are clear.
//! 5. `question` chooses what to chart. `premise` says where the runs do not answer that question, and `unmodeled` what
//!    the answer leaves out. `real_systems` has the notes on etcd and its clients.
//!
//! A run depends only on its variant and its seed, so callers can divide the seeds among any number of workers.

mod chance;
mod choices;
mod edit;
mod json_path;
mod metric;
mod new_voters;
mod plan;
mod premise;
mod question;
mod rafts;
mod real_systems;
mod repeat;
mod resize;
mod roles;
mod setup;
mod source;
mod summary;
#[cfg(test)]
mod tests;
mod timing;
mod unmodeled;
mod variation;
mod window;
mod words;

pub use choices::choices;
pub use metric::Metric;
pub use plan::{CompareOptions, Comparison};
pub use rafts::ModeledRaft;
pub use repeat::ComparedRun;
pub use summary::summarize;
#[cfg(target_arch = "wasm32")]
pub use timing::default_end;
