//! What became of this message, and why?

use super::{after, led, of_the_menu};
use crate::sim::MessageId;

#[test]
fn a_message_in_flight_shows_its_arrival_time() {
    let run = led(3, 60, "");
    run.says(
        r#"{ "about": "message", "message": 1 }"#,
        &["S1's RequestVote to S2 is in flight, and would arrive at 70.000 ms."],
    );
}

#[test]
fn a_message_heading_for_a_cut_link_says_so() {
    let run = led(3, 60, r#"{ "at_ms": 55, "do": "isolate", "replica": "S2" }"#);
    run.says(
        r#"{ "about": "message", "message": 1 }"#,
        &[
            "S1's RequestVote to S2 is in flight, and would arrive at 70.000 ms.",
            "The link from S1 to S2 is cut. <- 55.000 S2 is cut off from the rest",
        ],
    );
}

#[test]
fn a_lost_message_is_explained_by_network_loss() {
    let run = after(
        80,
        r#"{ "replicas": 2, "seed": 1, "network": { "latency_ms": [20, 20], "loss": 1 }, "raft": { "election_timeout_ms": [1500, 3000] }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }] }"#,
    );
    run.says(r#"{ "about": "message", "message": 1 }"#, &[
        "64.600 ms: S1's RequestVote to S2 was lost.",
        "The network loses some messages. The seed decides which. <- 64.600 S1's RequestVote to S2 is lost",
    ]);
}

#[test]
fn a_blocked_message_names_who_cut_the_link() {
    let run =
        led(3, 80, r#"{ "at_ms": 55, "do": "isolate", "replica": "S2" }, { "at_ms": 75, "do": "heal" }"#);
    run.says(r#"{ "about": "message", "message": 1 }"#, &["70.000 ms: S1's RequestVote to S2 was blocked by a cut link.", "The link from S1 to S2 was cut when it was sent or when it was due. <- 55.000 S2 is cut off from the rest <- 70.000 S1's RequestVote to S2 is blocked by a cut link"]);
}

#[test]
fn a_message_to_a_crashed_replica_names_the_crash() {
    let run = led(3, 80, r#"{ "at_ms": 55, "do": "crash", "replica": "S2" }"#);
    run.says(r#"{ "about": "message", "message": 1 }"#, &["70.000 ms: S1's RequestVote found S2 down.", "S2 was down when it arrived. Messages to a crashed replica are dropped. <- 55.000 S2 crashes <- 70.000 S1's RequestVote finds S2 down"]);
}

#[test]
fn a_message_that_was_dropped_was_dropped_by_hand() {
    let run = led(3, 80, r#"{ "at_ms": 55, "do": "drop", "message": 1 }"#);
    run.says(
        r#"{ "about": "message", "message": 1 }"#,
        &[
            "55.000 ms: S1's RequestVote to S2 was dropped.",
            "It was dropped manually. <- 55.000 S1's RequestVote to S2 is dropped",
        ],
    );
}

#[test]
fn a_delivered_message_shows_its_result() {
    // §5.2
    let run = led(3, 80, "");
    run.says(
        r#"{ "about": "message", "message": 1 }"#,
        &[
            "It arrived at 70.000 ms.",
            "S2 entered term 1. <- 70.000 S2 enters term 1",
            "S2 voted for S1 in term 1. <- 70.000 S2 votes for S1 in term 1",
            "S2's vote for S1 in term 1 was durable. <- 70.000 S2's vote for S1 in term 1 is durable",
        ],
    );
}

#[test]
fn a_vote_that_is_counted_arrives_without_an_event_of_its_own() {
    // §5.2: S1 has S2's vote, and needs another.
    let run = led(5, 91, "");
    run.says(r#"{ "about": "message", "message": 5 }"#, &["It arrived and caused no event."]);
}

#[test]
fn a_message_that_was_not_sent_has_no_outcome() {
    let run = led(3, 60, "");
    run.says(r#"{ "about": "message", "message": 99 }"#, &["Message 99 has not been sent yet."]);
}

/// §5.6: messages that arrive while the disk blocks a replica stay unread.
#[test]
fn an_unread_message_explains_what_its_receiver_waits_for() {
    let run = after(1000, &of_the_menu("slow-disk"));
    let message = (1..).find(|&id| run.0.cluster().is_unread(MessageId(id))).expect("S1 has some to read");
    run.says(&format!(r#"{{ "about": "message", "message": {message} }}"#), &["S3's AppendEntries answer arrived at 733.991 ms, and S1 has not read it yet.", "S1 waits for its disk until 2,711.484 ms and cannot send or receive. <- 711.484 S1 waits for its disk until 2,711.484 ms and cannot send or receive"]);
}

#[test]
fn an_action_that_comes_too_late_for_a_message_does_not_explain_its_outcome() {
    // §5.2: S1 has S2's vote, and needs another.
    let run = led(5, 100, r#"{ "at_ms": 95, "do": "drop", "message": 5 }"#);
    run.says(r#"{ "about": "message", "message": 5 }"#, &["It arrived and caused no event."]);
}
