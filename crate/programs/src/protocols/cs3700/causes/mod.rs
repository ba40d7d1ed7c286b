//! Explains a failed milestone, a failed test or a lost tier, in three passes.
//!
//! The first pass reads a run's transcript through a [`view`], and words a [`problem`]: [`elections`], [`requests`],
//! [`failures`] and [`tiers`]. Each problem names a few steps. The second pass replays the run, records the lines of only
//! those steps, and [`lookup`] picks the line to mark. For a failure, an [`inquiry`] then asks the run as `show` does:
//! what blocked the [`missing`] step, or where a [`lost_value`] went.

pub mod elections;
pub mod failures;
pub mod inquiry;
pub mod lookup;
pub mod lost_value;
pub mod missing;
pub mod problem;
pub mod requests;
pub mod tiers;
pub mod view;
