//! What only the programs and saved runs of earlier releases need. This is not part of the algorithm.

mod earlier_names;
pub(super) mod earlier_release;
