//! What does this replica wait for?

use super::{after, led, of_the_menu};

#[test]
fn a_leader_whose_entries_are_all_of_earlier_terms_waits_for_one_of_its_own() {
    // §5.4.2, Figure 8
    let run = after(725, &of_the_menu("figure-8"));
    run.says(r#"{ "about": "replica", "replica": "S1" }"#, &[
        "S1 is waiting for an entry of its own term, 3: earlier entries commit along with it.",
        "S1 does not commit an entry from term 1 by counting copies: it can commit it only along with the next entry of term 3. [CommitOnlyCurrentTerm, §5.4.2] <- 720.000 S1 does not commit entry 1 by counting copies: it is from the earlier term 1",
        "S5 has been down since 500.000 ms. <- 500.000 S5 crashes",
    ]);
}

#[test]
fn a_follower_waits_for_its_leader_and_its_timer() {
    // §5.2
    let run = led(3, 300, "");
    run.says(r#"{ "about": "replica", "replica": "S2" }"#, &["S2 is waiting for S1, which leads term 1, until 2,735.873 ms.", "S1's heartbeat is in flight, and would arrive at 310.000 ms.", "Its election timer, set at 110.000 ms and drawn from 1,500.000 to 3,000.000 ms, runs out at 2,735.873 ms unless it hears from a leader or grants a vote first; then it starts an election. [RandomizedTimeouts, §5.2] <- 110.000 S2 follows S1 in term 1"]);
}

#[test]
fn a_follower_that_knows_no_leader_waits_for_its_timer() {
    // §5.2
    let run = led(3, 20, "");
    run.says(r#"{ "about": "replica", "replica": "S2" }"#, &["S2 is waiting to hear from a leader until 2,680.723 ms.", "Its election timer, set at 0.000 ms and drawn from 1,500.000 to 3,000.000 ms, runs out at 2,680.723 ms unless it hears from a leader or grants a vote first; then it starts an election. [RandomizedTimeouts, §5.2]"]);
}

#[test]
fn a_follower_behind_a_cut_waits_for_messages_that_cannot_arrive() {
    // §5.2
    let run = led(3, 300, r#"{ "at_ms": 200, "do": "isolate", "replica": "S2" }"#);
    run.says(r#"{ "about": "replica", "replica": "S2" }"#, &["S2 is waiting for S1, which leads term 1, until 2,735.873 ms.", "The link from S1 to S2 is cut. <- 200.000 S2 is cut off from the rest", "Its election timer, set at 110.000 ms and drawn from 1,500.000 to 3,000.000 ms, runs out at 2,735.873 ms unless it hears from a leader or grants a vote first; then it starts an election. [RandomizedTimeouts, §5.2] <- 110.000 S2 follows S1 in term 1"]);
}

#[test]
fn a_follower_of_a_leader_that_is_down_says_so() {
    // §5.2
    let run = led(3, 300, r#"{ "at_ms": 200, "do": "crash", "replica": "S1" }"#);
    run.says(r#"{ "about": "replica", "replica": "S2" }"#, &["S2 is waiting for S1, which it believes leads term 1, until 2,735.873 ms.", "S1 has been down since 200.000 ms. <- 200.000 S1 crashes", "Its election timer, set at 110.000 ms and drawn from 1,500.000 to 3,000.000 ms, runs out at 2,735.873 ms unless it hears from a leader or grants a vote first; then it starts an election. [RandomizedTimeouts, §5.2] <- 110.000 S2 follows S1 in term 1"]);
}

#[test]
fn a_replica_that_is_down_waits_for_its_restart() {
    // §5.1
    let run = led(3, 300, r#"{ "at_ms": 200, "do": "crash", "replica": "S2" }"#);
    run.says(
        r#"{ "about": "replica", "replica": "S2" }"#,
        &["S2 is down until it is restarted.", "S2 has been down since 200.000 ms. <- 200.000 S2 crashes"],
    );
}

#[test]
fn a_leader_waits_for_requests() {
    // §5.2
    let run = led(3, 300, "");
    run.says(
        r#"{ "about": "replica", "replica": "S1" }"#,
        &["S1 is waiting for client requests, and sends its next heartbeat at 490.000 ms."],
    );
}

#[test]
fn a_leader_waits_for_a_quorum() {
    // §5.3
    let run = led(
        3,
        230,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }"#,
    );
    run.says(
        r#"{ "about": "replica", "replica": "S1" }"#,
        &[
            "S1 is waiting to hear that a quorum holds entry 2.",
            "S2, whose matchIndex is 1, has one unconfirmed AppendEntries; its next message is sent at 420.000 ms.",
            "S3, whose matchIndex is 1, has one unconfirmed AppendEntries; its next message is sent at 420.000 ms.",
        ],
    );
}

#[test]
fn a_leader_waits_for_its_transfer_target() {
    // Dissertation §3.10
    let run = led(3, 305, r#"{ "at_ms": 300, "do": "transfer", "replica": "S2" }"#);
    run.says(r#"{ "about": "replica", "replica": "S1" }"#, &[
        "S1 is waiting for S2 to take over as leader.",
        "S2 has all entries, and is told to start an election; S1 gives up the transfer at 1,800.000 ms if S2 has not taken over. <- 300.000 S1 begins to hand over to S2",
    ]);
}

#[test]
fn a_leader_waits_for_the_confirmation_of_reads() {
    // Dissertation §6.4
    let run = after(
        230,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200, "reads": "read_index" }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "get", "key": "x" }] }"#,
    );
    run.says(r#"{ "about": "replica", "replica": "S1" }"#, &["S1 is waiting for client requests, and sends its next heartbeat at 290.000 ms.", "Read 1 is waiting until a quorum has answered the heartbeats of round 1: so far S1. Then the store is read at entry 1 or later. [ReadAfterConfirmation, §8]"]);
}

#[test]
fn a_leader_with_check_quorum_waits_for_answers() {
    // Dissertation §6.2
    let run = after(
        300,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200, "check_quorum": true }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }] }"#,
    );
    run.says(
        r#"{ "about": "replica", "replica": "S1" }"#,
        &[
            "S1 is waiting for client requests, and sends its next heartbeat at 490.000 ms.",
            "At 1,590.000 ms it steps down unless a quorum has answered it (CheckQuorum).",
        ],
    );
}

#[test]
fn a_leader_waits_for_a_snapshot_to_arrive() {
    // §7
    let run = after(
        2145,
        r#"{ "revision": 1, "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200, "snapshot_chunk": 8 }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 150, "do": "isolate", "replica": "S3" }, { "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 300, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 2000, "do": "compact", "replica": "S1" }, { "at_ms": 2010, "do": "heal" }] }"#,
    );
    run.says(r#"{ "about": "replica", "replica": "S1" }"#, &[
        "S1 is waiting for client requests, and sends its next heartbeat at 2,320.000 ms.",
        "S3, whose matchIndex is 1, has confirmed 0 of 22 bytes of the snapshot up to entry 3; its next message is sent at 2,320.000 ms.",
    ]);
    run.says(r#"{ "about": "replica", "replica": "S3" }"#, &["S3 is waiting for S1, which leads term 1, until 4,320.341 ms.", "S1 contacts it at 2,320.000 ms at the latest.", "Its election timer, set at 2,140.000 ms and drawn from 1,500.000 to 3,000.000 ms, runs out at 4,320.341 ms unless it hears from a leader or grants a vote first; then it starts an election. [RandomizedTimeouts, §5.2] <- 110.000 S3 follows S1 in term 1", "It has 8 bytes of a snapshot up to entry 3, and is waiting for the rest."]);
}

#[test]
fn a_candidate_waits_for_votes() {
    // §5.2
    let run = led(3, 75, "");
    run.says(r#"{ "about": "replica", "replica": "S1" }"#, &[
        "S1 is waiting for votes in term 1.",
        "S1 is a candidate in term 1, and has votes from 1 of 3. It needs 2. [MajorityOfVoters, §5.2] <- 50.000 S1 starts an election in term 1",
        "S2's answer would arrive at 90.000 ms.",
        "S3's answer would arrive at 90.000 ms.",
        "Without enough votes, S1 tries again at 1,556.252 ms.",
    ]);
}

#[test]
fn a_pre_candidate_waits_to_hear_whether_it_would_win() {
    // Dissertation §9.6
    let run = after(
        60,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200, "pre_vote": true }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }] }"#,
    );
    run.says(r#"{ "about": "replica", "replica": "S1" }"#, &[
        "S1 is waiting to hear whether it would win term 1.",
        "S1 asks whether it would win term 1, and has pre-votes from 1 of 3. It needs 2. [MajorityOfVoters, §5.2] <- 50.000 S1 asks whether it would win term 1",
        "S2 would get the request at 70.000 ms.",
        "S3 would get the request at 70.000 ms.",
        "Without enough votes, S1 tries again at 1,556.252 ms.",
    ]);
}

#[test]
fn a_non_member_waits_to_be_added() {
    // §6
    let run = after(
        300,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "voters": ["S1", "S2"], "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }] }"#,
    );
    run.says(
        r#"{ "about": "replica", "replica": "S3" }"#,
        &[
            "S3 is waiting to be added: it is not a member.",
            "S3 is not a voter in the initial configuration, so it has no election timer.",
        ],
    );
}

#[test]
fn a_learner_has_no_election_timer() {
    // §6
    let run = after(
        400,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "voters": ["S1", "S2"], "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 180, "do": "add", "replica": "S3", "as": "learner" }] }"#,
    );
    run.says(
        r#"{ "about": "replica", "replica": "S3" }"#,
        &[
            "S3 is waiting for S1, which leads term 1, and has no election timer.",
            "S1 contacts it at 420.000 ms at the latest.",
            "S3 is not a voter in the configuration of entry 2, so it has no election timer.",
        ],
    );
}

#[test]
fn answers_wait_for_the_disk() {
    // §5.1
    let run = after(
        345,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "disk": { "sync_ms_of": { "S3": 40 } }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 300, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }] }"#,
    );
    run.says(r#"{ "about": "replica", "replica": "S3" }"#, &[
        "S3 is waiting for S1, which leads term 1, until 2,041.747 ms.",
        "S1 contacts it at 520.000 ms at the latest.",
        "Its election timer, set at 340.000 ms and drawn from 1,500.000 to 3,000.000 ms, runs out at 2,041.747 ms unless it hears from a leader or grants a vote first; then it starts an election. [RandomizedTimeouts, §5.2] <- 110.000 S3 follows S1 in term 1",
        "A write is on the way to its disk, and the next is durable at 380.000 ms. Its messages to S1 wait for the disk. [PersistBeforeReply, Figure 2]",
    ]);
}

#[test]
fn a_replica_blocked_on_its_disk_waits_for_nothing_else() {
    let run = after(2400, &of_the_menu("slow-disk"));
    run.says(r#"{ "about": "replica", "replica": "S1" }"#, &[
        "S1 is waiting for its disk until 2,711.484 ms.",
        "Until then it cannot send or receive, and a timer that runs out has to wait. It has 8 unread messages. <- 711.484 S1 waits for its disk until 2,711.484 ms and cannot send or receive",
    ]);
}

#[test]
fn a_vote_refused_in_an_earlier_term_is_still_outstanding_in_this_one() {
    // §5.2
    let run = after(
        125,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "actions": [
            { "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 51, "do": "time_out", "replica": "S3" },
            { "at_ms": 55, "do": "delay", "message": 1, "by_ms": 45 }, { "at_ms": 55, "do": "drop", "message": 2 },
            { "at_ms": 75, "do": "cut", "links": [["S2", "S3"]] }, { "at_ms": 110, "do": "time_out", "replica": "S1" }] }"#,
    );
    run.says(r#"{ "about": "replica", "replica": "S1" }"#, &[
        "S1 is waiting for votes in term 2.",
        "S1 is a candidate in term 2, and has votes from 1 of 3. It needs 2. [MajorityOfVoters, §5.2] <- 110.000 S1 starts an election in term 2",
        "S2 would get the request at 130.000 ms.",
        "S3 would get the request at 130.000 ms.",
        "Without enough votes, S1 tries again at 2,848.174 ms.",
    ]);
}

#[test]
fn a_timer_that_was_set_by_hand_was_not_drawn() {
    // §5.2
    let run = led(3, 330, r#"{ "at_ms": 320, "do": "align_timers" }"#);
    run.says(r#"{ "about": "replica", "replica": "S2" }"#, &["S2 is waiting for S1, which leads term 1, until 1,820.000 ms.", "S1 contacts it at 490.000 ms at the latest.", "Its election timer was set manually, and runs out at 1,820.000 ms unless it hears from a leader or grants a vote first; then it starts an election. <- 320.000 All election timers are set to run out together; hearing from a leader still resets them"]);
}

#[test]
fn a_removed_replica_no_longer_hears_from_its_leader() {
    // Dissertation §4.2.3
    let run = led(3, 330, r#"{ "at_ms": 300, "do": "remove", "replica": "S2" }"#);
    run.says(r#"{ "about": "replica", "replica": "S2" }"#, &["S2 is waiting for S1, which leads term 1, until 2,781.254 ms.", "S1 sends it nothing: S2 is not in the configuration of entry 2. <- 300.000 S1 uses the configuration in entry 2 from now on: S1, S3", "Its election timer, set at 310.000 ms and drawn from 1,500.000 to 3,000.000 ms, runs out at 2,781.254 ms unless it hears from a leader or grants a vote first; then it starts an election. [RandomizedTimeouts, §5.2] <- 110.000 S2 follows S1 in term 1"]);
}

#[test]
fn a_timer_keeps_the_timeout_drawn_under_earlier_settings() {
    // §5.2
    let run =
        led(3, 205, r#"{ "at_ms": 200, "do": "tune", "raft": { "election_timeout_ms": [4000, 5000] } }"#);
    run.says(r#"{ "about": "replica", "replica": "S2" }"#, &["S2 is waiting for S1, which leads term 1, until 2,735.873 ms.", "S1 contacts it at 290.000 ms at the latest.", "Its election timer, set at 110.000 ms and drawn from 1,500.000 to 3,000.000 ms, runs out at 2,735.873 ms unless it hears from a leader or grants a vote first; then it starts an election. [RandomizedTimeouts, §5.2] <- 110.000 S2 follows S1 in term 1"]);
}

#[test]
fn without_random_timeouts_nothing_is_drawn() {
    // §5.2
    let run = after(
        20,
        r#"{ "replicas": 3, "clients": 1, "rules_off": ["RandomizedTimeouts"], "raft": { "election_timeout_ms": [1500, 3000] } }"#,
    );
    run.says(r#"{ "about": "replica", "replica": "S2" }"#, &["S2 is waiting to hear from a leader until 1,500.000 ms.", "Its election timer, set at 0.000 ms, runs out at 1,500.000 ms unless it hears from a leader or grants a vote first; then it starts an election."]);
}
