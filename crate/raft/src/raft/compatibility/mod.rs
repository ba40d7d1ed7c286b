//! What only the programs and saved runs of earlier releases need. This is not part of the algorithm.

mod earlier_names;
mod earlier_release;
