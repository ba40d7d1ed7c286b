//! Clients' own async programs, which run whenever the test waits.
//!
//! A user sees a [`Task`] and an [`AsyncClient`]. Behind them, the [`Executor`] polls the programs, and [`Waits`] has the
//! sleeps and requests that they await. `Driver::wait` lets time pass until the first of those is over.

mod async_client;
mod executor;
mod task;
mod waits;

pub use async_client::AsyncClient;
pub(crate) use executor::{Executor, TaskId};
pub use task::Task;
pub(crate) use waits::{WaitKey, WaitKind, Waits};
