//! What students solve and teachers grade: exercises, log puzzles, "What if?" and "You are the replica".

pub mod exercises;
mod numbers;
mod puzzle;
mod replica_cases;
mod uploads;
mod what_if;
