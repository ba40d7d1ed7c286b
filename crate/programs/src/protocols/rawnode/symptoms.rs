//! What the tests of `TinyKV` do to a cluster.

use crate::schedules::in_tests::Tester;
use crate::schedules::schedule::SCHEDULE_HOP;

/// Their filters split the stores into two groups, or drop a tenth of the messages. None delays a message.
pub const TESTER: Tester = Tester {
    name: "TinyKV's tests",
    max_loss: 0.1,
    longest_delay: SCHEDULE_HOP,
    restarts: true,
    makes_partition: |sizes| sizes.len() <= 2,
};
