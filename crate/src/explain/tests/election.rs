//! Why did this replica start an election?

use super::{after, led, of_the_menu};

const OF_S2: &str = r#"{ "about": "election", "replica": "S2" }"#;
const OF_S3: &str = r#"{ "about": "election", "replica": "S3" }"#;

/// Three replicas with S1 as leader and election timeouts of 300 to 400 ms, plus these settings and actions.
fn hasty(millis: u64, settings: &str, actions: &str) -> super::Asked {
    after(
        millis,
        &format!(
            r#"{{ "replicas": 3, "clients": 1, "network": {{ "latency_ms": [10, 10] }},
                "raft": {{ "election_timeout_ms": [300, 400], "heartbeat_ms": 50 }}{settings},
                "actions": [{{ "at_ms": 20, "do": "time_out", "replica": "S1" }}{actions}] }}"#
        ),
    )
}

#[test]
fn there_is_nothing_to_explain_before_the_first_election() {
    led(3, 300, "").says(OF_S2, &["S2 has not started an election yet."]);
}

#[test]
fn a_replica_that_stands_before_anyone_has_led_says_so() {
    // §5.2
    let run = after(
        400,
        r#"{ "replicas": 3, "clients": 1, "network": { "latency_ms": [100, 100] }, "raft": { "election_timeout_ms": [300, 400], "heartbeat_ms": 50 } }"#,
    );
    run.says(OF_S3, &["306.002 ms: S3 started an election in term 1: there was no leader yet, and its election timeout of 306.002 ms ran out.", "Its election timer was set at 0.000 ms, when the run began, and ran out after 306.002 ms. [RandomizedTimeouts, §5.2] <- 306.002 S3 has not heard from a leader in time"]);
}

#[test]
fn heartbeats_that_a_cut_link_stopped_are_counted() {
    // §5.2: S2 hears S1 all the time.
    let run = hasty(900, "", r#", { "at_ms": 500, "do": "cut", "links": [["S1", "S3"]] }"#);
    run.says(OF_S3, &["842.466 ms: S3 started an election in term 2: it heard nothing from a leader for its election timeout, 392.466 ms.", "Its election timer was set at 450.000 ms, when it last heard from S1, the leader of term 1, and ran out after 392.466 ms. [RandomizedTimeouts, §5.2] <- 50.000 S3 follows S1 in term 1 <- 842.466 S3 has not heard from a leader in time", "7 messages from S1 to S3 were stopped by a cut link in that time. <- 500.000 The link from S1 to S3 is cut <- 795.000 S1's heartbeat to S3 is blocked by a cut link"]);
}

#[test]
fn a_leader_that_crashed_sent_nothing() {
    // §5.2
    let run = hasty(900, "", r#", { "at_ms": 500, "do": "crash", "replica": "S1" }"#);
    run.says(OF_S3, &["871.483 ms: S3 started an election in term 2: it heard nothing from a leader for its election timeout, 371.483 ms.", "Its election timer was set at 500.000 ms, when it last heard from S1, the leader of term 1, and ran out after 371.483 ms. [RandomizedTimeouts, §5.2] <- 50.000 S3 follows S1 in term 1 <- 871.483 S3 has not heard from a leader in time", "S1 was the leader until 500.000 ms: S1 crashed. <- 500.000 S1 crashes"]);
    run.says(OF_S2, &["866.433 ms: S2 started an election in term 2: it heard nothing from a leader for its election timeout, 366.433 ms.", "Its election timer was set at 500.000 ms, when it last heard from S1, the leader of term 1, and ran out after 366.433 ms. [RandomizedTimeouts, §5.2] <- 50.000 S2 follows S1 in term 1 <- 866.433 S2 has not heard from a leader in time", "S1 was the leader until 500.000 ms: S1 crashed. <- 500.000 S1 crashes"]);
}

#[test]
fn heartbeats_that_the_network_lost_are_counted() {
    // §5.6
    let run = hasty(1500, "", r#", { "at_ms": 500, "do": "tune", "network": { "loss": 0.97 } }"#);
    run.says(OF_S3, &["1,208.276 ms: S3 started an election in term 3: it heard nothing from a leader for its election timeout, 336.793 ms.", "Its election timer was set at 871.483 ms, when it started an election in term 2, and ran out after 336.793 ms. [RandomizedTimeouts, §5.2] <- 871.483 S3 starts an election in term 2 <- 1,208.276 S3 has not heard from a leader in time", "7 messages from S1 to S3 were lost in that time. <- 1,197.600 S1's heartbeat to S3 is lost"]);
}

#[test]
fn a_leader_blocked_on_its_disk_was_silent() {
    // §5.6
    let run = after(2300, &of_the_menu("slow-disk"));
    run.says(OF_S3, &[
        "2,240.838 ms: S3 started an election in term 2: a majority would vote for it.",
        "With PreVote, S3 first asked whether it would win (dissertation §9.6). 2,215.050 ms: S3 asked whether it would win term 2: it heard nothing from a leader for its election timeout, 1,495.453 ms. <- 2,215.050 S3 asks whether it would win term 2",
        "Its election timer was set at 719.597 ms, when it last heard from S1, the leader of term 1, and ran out after 1,495.453 ms. [RandomizedTimeouts, §5.2] <- 93.750 S3 follows S1 in term 1 <- 2,215.050 S3 has not heard from a leader in time",
        "S1 was the leader, but was silent: S1 waits for its disk until 2,711.484 ms and cannot send or receive. <- 711.484 S1 waits for its disk until 2,711.484 ms and cannot send or receive",
    ]);
}

#[test]
fn heartbeats_that_take_longer_than_the_timeout_are_late() {
    // §5.6
    let run = hasty(1100, "", r#", { "at_ms": 500, "do": "tune", "network": { "latency_ms": [900, 900] } }"#);
    run.says(OF_S3, &["871.483 ms: S3 started an election in term 2: it heard nothing from a leader for its election timeout, 371.483 ms.", "Its election timer was set at 500.000 ms, when it last heard from S1, the leader of term 1, and ran out after 371.483 ms. [RandomizedTimeouts, §5.2] <- 50.000 S3 follows S1 in term 1 <- 871.483 S3 has not heard from a leader in time", "S1 was the leader, and none of its messages was lost, but the next one came too late. It sends a heartbeat every 50.000 ms, and a message takes up to 900.000 ms. <- 40.000 S1 wins term 1 with votes from S1, S2"]);
}

#[test]
fn granting_a_vote_resets_the_timer() {
    // §5.2: S2 gets S3's vote and crashes.
    let run = hasty(
        1100,
        "",
        r#", { "at_ms": 500, "do": "crash", "replica": "S1" }, { "at_ms": 600, "do": "time_out", "replica": "S2" },
            { "at_ms": 605, "do": "crash", "replica": "S2" }"#,
    );
    run.says(OF_S3, &["946.793 ms: S3 started an election in term 3: it heard nothing from a leader for its election timeout, 336.793 ms.", "Its election timer was set at 610.000 ms, when it voted for S2 in term 2, and ran out after 336.793 ms. [RandomizedTimeouts, §5.2] <- 610.000 S3 votes for S2 in term 2 <- 946.793 S3 has not heard from a leader in time", "S2 had not won term 2 by then: S2 crashed. <- 605.000 S2 crashes", "S1 was the leader until 500.000 ms: S1 crashed. <- 500.000 S1 crashes"]);
}

#[test]
fn a_candidate_that_does_not_win_stands_again() {
    // §5.2
    let run = hasty(1400, "", r#", { "at_ms": 500, "do": "isolate", "replica": "S3" }"#);
    run.says(OF_S3, &["1,213.949 ms: S3 started an election in term 3: it heard nothing from a leader for its election timeout, 371.483 ms.", "Its election timer was set at 842.466 ms, when it started an election in term 2, and ran out after 371.483 ms. [RandomizedTimeouts, §5.2] <- 842.466 S3 starts an election in term 2 <- 1,213.949 S3 has not heard from a leader in time", "8 messages from S1 to S3 were stopped by a cut link in that time. <- 500.000 S3 is cut off from the rest <- 1,195.000 S1's heartbeat to S3 is blocked by a cut link"]);
}

#[test]
fn a_replica_that_its_leader_told_to_stand_says_so() {
    // Dissertation §3.10
    let run = after(700, &of_the_menu("leadership-transfer"));
    run.says(OF_S3, &[
        "521.130 ms: S3 started an election in term 2: S1 told it to.",
        "S1 transferred leadership to S3: its TimeoutNow made S3 start an election without waiting for its timer (dissertation §3.10). <- 500.000 S1 begins to hand over to S3 <- 521.130 S3 is told by S1 to start an election at once",
    ]);
}

#[test]
fn a_forced_timeout_is_reported() {
    // §5.2
    led(3, 300, "").says(
        r#"{ "about": "election", "replica": "S1" }"#,
        &[
            "50.000 ms: S1 started an election in term 1: its election timer was forced to expire.",
            "S1's election timer was forced to expire. <- 50.000 S1's election timer is forced to expire",
        ],
    );
}

#[test]
fn an_election_mentions_the_preceding_pre_vote() {
    // Dissertation §9.6
    let run = after(
        900,
        r#"{ "replicas": 3, "clients": 1, "network": { "latency_ms": [10, 10] },
            "raft": { "election_timeout_ms": [300, 400], "heartbeat_ms": 50, "pre_vote": true },
            "actions": [{ "at_ms": 20, "do": "time_out", "replica": "S1" }, { "at_ms": 500, "do": "crash", "replica": "S1" }] }"#,
    );
    run.says(OF_S3, &["862.466 ms: S3 asked whether it would win term 2: it heard nothing from a leader for its election timeout, 392.466 ms.", "Its election timer was set at 470.000 ms, when it last heard from S1, the leader of term 1, and ran out after 392.466 ms. [RandomizedTimeouts, §5.2] <- 70.000 S3 follows S1 in term 1 <- 862.466 S3 has not heard from a leader in time", "S1 was the leader until 500.000 ms: S1 crashed. <- 500.000 S1 crashes"]);
    run.says(OF_S2, &[
        "872.150 ms: S2 started an election in term 2: a majority would vote for it.",
        "With PreVote, S2 first asked whether it would win (dissertation §9.6). 852.150 ms: S2 asked whether it would win term 2: it heard nothing from a leader for its election timeout, 382.150 ms. <- 852.150 S2 asks whether it would win term 2",
        "Its election timer was set at 470.000 ms, when it last heard from S1, the leader of term 1, and ran out after 382.150 ms. [RandomizedTimeouts, §5.2] <- 70.000 S2 follows S1 in term 1 <- 852.150 S2 has not heard from a leader in time",
        "S1 was the leader until 500.000 ms: S1 crashed. <- 500.000 S1 crashes",
    ]);
}

#[test]
fn a_replica_that_was_removed_is_sent_nothing() {
    // Dissertation §4.2.3
    let run = hasty(1100, "", r#", { "at_ms": 500, "do": "remove", "replica": "S3" }"#);
    run.says(OF_S3, &["871.483 ms: S3 started an election in term 2: it heard nothing from a leader for its election timeout, 371.483 ms.", "S3 was removed from the cluster, but does not know it. It gets no heartbeats, so it keeps starting elections, and has deposed a leader once. To end this, stop S3, or let replicas ignore candidates while they hear a leader (dissertation §4.2.3). Here, the PreVote switch also turns that on. <- 520.000 The configuration of entry 2 is committed: S1, S2 <- 881.483 S1 steps down: term 2 has begun", "Its election timer was set at 500.000 ms, when it last heard from S1, the leader of term 1, and ran out after 371.483 ms. [RandomizedTimeouts, §5.2] <- 50.000 S3 follows S1 in term 1 <- 871.483 S3 has not heard from a leader in time", "S1 sent S3 nothing: S3 is not in the configuration of entry 2. <- 500.000 S1 uses the configuration in entry 2 from now on: S1, S2"]);
}

#[test]
fn an_election_is_explained_even_after_later_ones() {
    let run = hasty(1400, "", r#", { "at_ms": 500, "do": "isolate", "replica": "S3" }"#);
    run.explains_event("S3 starts an election in term 2", &["842.466 ms: S3 started an election in term 2: it heard nothing from a leader for its election timeout, 392.466 ms.", "Its election timer was set at 450.000 ms, when it last heard from S1, the leader of term 1, and ran out after 392.466 ms. [RandomizedTimeouts, §5.2] <- 50.000 S3 follows S1 in term 1 <- 842.466 S3 has not heard from a leader in time", "7 messages from S1 to S3 were stopped by a cut link in that time. <- 500.000 S3 is cut off from the rest <- 795.000 S1's heartbeat to S3 is blocked by a cut link"]);
    run.explains_event("S3 has not heard from a leader in time", &["1,213.949 ms: S3 had not heard from a leader in time: it heard nothing from a leader for its election timeout, 371.483 ms.", "Its election timer was set at 842.466 ms, when it started an election in term 2, and ran out after 371.483 ms. [RandomizedTimeouts, §5.2] <- 842.466 S3 starts an election in term 2 <- 1,213.949 S3 has not heard from a leader in time", "8 messages from S1 to S3 were stopped by a cut link in that time. <- 500.000 S3 is cut off from the rest <- 1,195.000 S1's heartbeat to S3 is blocked by a cut link"]);
}

#[test]
fn a_leader_that_stepped_down_stands_when_nobody_took_over() {
    // Dissertation §6.2
    let run = after(
        1500,
        r#"{ "replicas": 3, "clients": 1, "network": { "latency_ms": [10, 10] },
            "raft": { "election_timeout_ms": [300, 400], "heartbeat_ms": 50, "check_quorum": true },
            "actions": [{ "at_ms": 20, "do": "time_out", "replica": "S1" }, { "at_ms": 500, "do": "crash", "replica": "S2" },
                { "at_ms": 500, "do": "crash", "replica": "S3" }] }"#,
    );
    run.says(r#"{ "about": "election", "replica": "S1" }"#, &["1,322.545 ms: S1 started an election in term 2: it heard nothing from a leader for its election timeout, 382.545 ms.", "Its election timer was set at 940.000 ms, when it stopped leading, and ran out after 382.545 ms. [RandomizedTimeouts, §5.2] <- 940.000 S1 steps down in term 1: no majority answered within an election timeout, only S1 <- 1,322.545 S1 has not heard from a leader in time", "S1 was the last leader, and nobody had won an election since. <- 40.000 S1 wins term 1 with votes from S1, S2"]);
}
