//! Why was a client answered so, or why is it not answered?

use super::{after, led, of_the_menu};

#[test]
fn a_completed_request_shows_its_latency() {
    // §8
    let run = led(
        3,
        300,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }"#,
    );
    run.says(
        r#"{ "about": "request", "client": "C1" }"#,
        &[
            "S1 answered C1's put x=3: ok, at 280.000 ms, 80.000 ms after the request.",
            "It went through the log: S1 appended it as entry 2, and applied it once that was committed. <- 280.000 S1's answer reaches C1: ok",
        ],
    );
}

#[test]
fn a_redirect_in_flight_is_explained() {
    // §8
    let run = after(500, &of_the_menu("leadership-transfer"));
    run.says(r#"{ "about": "request", "client": "C1" }"#, &[
        "S1 answered C1's put x=1: ok, at 354.318 ms, 104.318 ms after the request.",
        "It went through the log: S1 appended it as entry 2, and applied it once that was committed. <- 354.318 S1's answer reaches C1: ok",
        "S3 redirected C1 to S1, which it followed in term 1. <- 113.025 S3 follows S1 in term 1 <- 286.073 S3's answer reaches C1: redirect",
    ]);
}

#[test]
fn a_follower_redirects_clients() {
    // §8: only a leader takes requests.
    let run = led(
        3,
        300,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S2", "op": "put", "key": "x", "value": "3" }"#,
    );
    run.says(r#"{ "about": "request", "client": "C1" }"#, &[
        "S2 answered C1's put x=3: not the leader, ask S1, at 240.000 ms, 40.000 ms after the request.",
        "S2 redirected C1 to S1, which it followed in term 1. <- 110.000 S2 follows S1 in term 1 <- 240.000 S2's answer reaches C1: redirect",
    ]);
}

#[test]
fn a_compare_and_set_that_failed_was_carried_out() {
    let run = led(
        3,
        300,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "compare_and_set", "key": "x", "expect": "1", "value": "2" }"#,
    );
    run.says(
        r#"{ "about": "request", "client": "C1" }"#,
        &[
            "S1 answered C1's cas x=2 if it is 1: failed: x was not \"1\", at 280.000 ms, 80.000 ms after the request.",
            "It went through the log: S1 appended it as entry 2, and applied it once that was committed. <- 280.000 S1's answer reaches C1: fail",
            r#"When it was applied, x was not "1"."#,
        ],
    );
}

#[test]
fn a_session_that_expired_says_so() {
    // §8
    let run = after(
        900,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "asking": { "sessions": true, "sessions_kept": 1 }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 200, "do": "request", "client": "C1", "to": "leader", "op": "put", "key": "x", "value": "1" }, { "at_ms": 400, "do": "request", "client": "C2", "to": "leader", "op": "put", "key": "x", "value": "2" }, { "at_ms": 600, "do": "request", "client": "C1", "to": "leader", "op": "put", "key": "x", "value": "3" }] }"#,
    );
    run.says(r#"{ "about": "request", "client": "C1" }"#, &[
        "S1 answered C1's put x=3: session expired, at 680.000 ms, 80.000 ms after the request.",
        "Its session was no longer open, so S1 could not tell whether it was applied before. [ApplyOnce, §8] <- 680.000 S1's answer reaches C1: session expired",
    ]);
}

#[test]
fn a_request_in_flight_shows_its_arrival_time() {
    let run = led(
        3,
        210,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }"#,
    );
    run.says(
        r#"{ "about": "request", "client": "C1" }"#,
        &["C1's put x=3 is in flight to S1, and would arrive at 220.000 ms."],
    );
}

#[test]
fn an_answer_in_flight_shows_its_arrival_time() {
    let run = led(
        3,
        270,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }"#,
    );
    run.says(
        r#"{ "about": "request", "client": "C1" }"#,
        &["S1 has answered C1's put x=3: the answer would arrive at 280.000 ms."],
    );
}

#[test]
fn a_request_waits_for_its_entry() {
    // §5.3, §8
    let run = led(
        3,
        250,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 205, "do": "crash", "replica": "S2" }"#,
    );
    run.says(
        r#"{ "about": "request", "client": "C1" }"#,
        &[
            "C1's put x=3 is waiting at S1 until its entry 2 of term 1 is committed there.",
            "Entry 2 of term 1, put x=3, is not committed: as far as S1 knows it is on 1 of 3.",
            "S1 counts S1: 1 of 3. It needs 2. [MajorityOfVoters, §5.2]",
            "S2 has been down since 205.000 ms. <- 205.000 S2 crashes",
            "S3 has it, and its answer would arrive at S1 at 260.000 ms.",
            "C1 does not retry elsewhere: the request was for this replica only.",
        ],
    );
}

#[test]
fn a_request_waits_while_no_leader_is_known() {
    // §5.2, §8
    let run = led(
        3,
        300,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S2", "op": "put", "key": "x", "value": "3" }, { "at_ms": 10, "do": "crash", "replica": "S1" }"#,
    );
    run.says(
        r#"{ "about": "request", "client": "C1" }"#,
        &[
            "C1's put x=3 waits: S1 is down, and a leader has to be elected first.",
            "C1's put x=3 is waiting at S2, which does not know of a leader to redirect it to.",
            "There is no leader yet: S1 is down, but a majority can still vote.",
            "S3's election timer runs out at 1,590.040 ms, unless it is reset. [RandomizedTimeouts, §5.2]",
            "S1 has been down since 10.000 ms. <- 10.000 S1 crashes",
            "C1 does not retry elsewhere: the request was for this replica only.",
        ],
    );
}

#[test]
fn a_request_waits_while_the_leader_hands_over() {
    // Dissertation §3.10
    let run = led(
        3,
        322,
        r#"{ "at_ms": 300, "do": "transfer", "replica": "S2" }, { "at_ms": 301, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }"#,
    );
    run.says(r#"{ "about": "request", "client": "C1" }"#, &[
        "C1's put x=3 is waiting at S1, which accepts no requests while it transfers leadership to S2.",
        "S1 leads term 1, since 90.000 ms.",
        "S2 is in term 2: S1 steps down as soon as it hears of that. [StepDownOnHigherTerm, §5.1] <- 320.000 S2 starts an election in term 2",
        "It is transferring leadership to S2, and gives that up if it is not done by 1,800.000 ms. <- 300.000 S1 begins to hand over to S2",
        "It won term 1 with votes from S1 and S2: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 90.000 S1 wins term 1 with votes from S1, S2",
        "C1 does not retry elsewhere: the request was for this replica only.",
    ]);
}

#[test]
fn a_request_waits_while_the_leader_is_silent() {
    // Dissertation §6.2
    let run = after(1000, &of_the_menu("check-quorum"));
    run.says(r#"{ "about": "request", "client": "C1" }"#, &["C1's put color=red is waiting at S1, which does not know of a leader to redirect it to.", "The link from S5 to S1 is cut. <- 420.000 S1, S2 are cut off from the rest", "S5 leads term 2, since 676.034 ms.", "It won term 2 with votes from S3, S4 and S5: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 676.034 S5 wins term 2 with votes from S3, S4, S5", "Earlier, S1 was the leader, but S5 could not hear it: S1, S2 were cut off from the rest. <- 420.000 S1, S2 are cut off from the rest", "S1 stepped down in term 1, because no majority answered it in time. <- 574.378 S1 steps down in term 1: no majority answered within an election timeout, only S1, S2", "C1 sends each request once and follows redirects."]);
}

#[test]
fn a_read_waits_for_its_round() {
    // Dissertation §6.4
    let run = after(
        230,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200, "reads": "read_index" }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "get", "key": "x" }] }"#,
    );
    run.says(r#"{ "about": "request", "client": "C1" }"#, &["C1's get x is waiting at S1 until S1 confirms that it is still the leader.", "Read 1 is waiting until a quorum has answered the heartbeats of round 1: so far S1. Then the store is read at entry 1 or later. [ReadAfterConfirmation, §8]", "C1 does not retry elsewhere: the request was for this replica only."]);
}

#[test]
fn a_read_waits_for_the_first_commit_of_the_term() {
    // Dissertation §6.4
    let run = after(
        120,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200, "reads": "read_index" }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 95, "do": "request", "client": "C1", "to": "S1", "op": "get", "key": "x" }] }"#,
    );
    run.says(r#"{ "about": "request", "client": "C1" }"#, &[
        "C1's get x is waiting at S1 until S1 commits an entry of its own term.",
        "Read 1 is waiting until an entry of S1's own term 1 is committed. [ReadAfterOwnCommit, dissertation §6.4]",
        "C1 does not retry elsewhere: the request was for this replica only.",
    ]);
}

#[test]
fn a_request_that_names_the_leader_waits_for_another() {
    // §8
    let run = after(
        390,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 200, "do": "request", "client": "C1", "to": "leader", "op": "get", "key": "x" }, { "at_ms": 300, "do": "crash", "replica": "S1" }, { "at_ms": 310, "do": "request", "client": "C1", "to": "leader", "op": "get", "key": "x" }] }"#,
    );
    run.says(
        r#"{ "about": "request", "client": "C1" }"#,
        &[
            "C1's get x is waiting at S3: its client already knows of S1, and S3 knows of no other leader.",
            "S1 has been down since 300.000 ms. <- 300.000 S1 crashes",
            "S3 redirects it when it hears from S1 again, or else when it gives up on it, at 2,460.341 ms at the earliest.",
            "C1 sends each request once and follows redirects.",
        ],
    );
}

#[test]
fn a_crash_loses_pending_requests() {
    // §8
    let run = led(
        3,
        300,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 230, "do": "crash", "replica": "S1" }"#,
    );
    run.says(
        r#"{ "about": "request", "client": "C1" }"#,
        &[
            "C1's put x=3 waits: S1 is down, and C1 does not retry.",
            "S1 will not answer the last request for C1's put x=3.",
            "S1 crashed. It lost its pending requests. <- 230.000 S1 crashes",
            "C1 does not retry elsewhere: the request was for this replica only.",
        ],
    );
}

#[test]
fn a_request_that_finds_its_replica_down_is_lost() {
    // §8
    let run = led(
        3,
        300,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 210, "do": "crash", "replica": "S1" }"#,
    );
    run.says(
        r#"{ "about": "request", "client": "C1" }"#,
        &[
            "C1's put x=3 is lost, and can no longer commit.",
            "S1 will not answer the last request for C1's put x=3.",
            "C1's request found S1 down. <- 220.000 C1's request finds S1 down",
            "C1 does not retry elsewhere: the request was for this replica only.",
        ],
    );
}

#[test]
fn an_earlier_lost_request_does_not_speak_for_one_that_is_retried() {
    let run = led(
        3,
        1_500,
        r#"{ "at_ms": 190, "do": "tune", "asking": { "retry_ms": 300 } },
           { "at_ms": 200, "do": "crash", "replica": "S2" }, { "at_ms": 200, "do": "crash", "replica": "S3" },
           { "at_ms": 210, "do": "request", "client": "C1", "to": "S2", "op": "put", "key": "a", "value": "1" },
           { "at_ms": 700, "do": "request", "client": "C1", "to": "leader", "op": "put", "key": "x", "value": "2" }"#,
    );
    let answer = String::from_iter(
        run.answer(r#"{ "about": "leader" }"#).reasons.into_iter().map(|reason| reason.text),
    );

    assert!(answer.contains("restart S2 or S3. One of C1's requests was lost"), "{answer}");
}

#[test]
fn a_client_retries_after_its_timeout() {
    // §8
    let run = after(
        300,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "asking": { "retry_ms": 50 }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 200, "do": "request", "client": "C1", "to": "leader", "op": "put", "key": "x", "value": "3" }, { "at_ms": 205, "do": "crash", "replica": "S1" }, { "at_ms": 206, "do": "crash", "replica": "S2" }, { "at_ms": 207, "do": "crash", "replica": "S3" }] }"#,
    );
    run.says(
        r#"{ "about": "request", "client": "C1" }"#,
        &[
            "C1's put x=3 waits: every replica is down.",
            "To end this, restart any two of S1, S2 and S3.",
            "S2 will not answer the last request for C1's put x=3.",
            "C1's request found S2 down. <- 270.000 C1's request finds S2 down",
            "C1 retries at 350.000 ms if no answer comes.",
            "C1 got no answer and retried. <- 250.000 C1 gets no answer and retries",
        ],
    );
}

#[test]
fn a_request_waits_for_its_session() {
    // §8
    let run = after(
        220,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "asking": { "sessions": true }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 200, "do": "request", "client": "C1", "to": "leader", "op": "put", "key": "x", "value": "1" }] }"#,
    );
    run.says(
        r#"{ "about": "request", "client": "C1", "number": 0 }"#,
        &[
            "C1's put x=1 has been queued since 200.000 ms: C1 is waiting for its session to be opened.",
            "S2 has answered C1's request for a session: the answer would arrive at 240.000 ms. [ApplyOnce, §8]",
        ],
    );
}

#[test]
fn a_client_without_requests_waits_for_nothing() {
    let run = led(
        3,
        300,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }"#,
    );
    run.says(r#"{ "about": "request", "client": "C2" }"#, &["C2 has not sent a request yet."]);
    run.says(r#"{ "about": "request", "client": "C2", "number": 0 }"#, &["Request 0 did not come from C2."]);
}

/// §5.6: a blocked replica reads waiting messages once its disk is done.
#[test]
fn a_request_that_arrived_while_the_disk_is_busy_waits_to_be_read() {
    let run = after(800, BUSY_DISK);
    run.says(r#"{ "about": "request", "client": "C2" }"#, &["C2's put b=2 has arrived at S1, which reads it when its disk is done, at 1,020.000 ms at the earliest.", "S1 waits for its disk until 1,020.000 ms and cannot send or receive. <- 620.000 S1 waits for its disk until 1,020.000 ms and cannot send or receive"]);
}

#[test]
fn a_request_that_is_answered_later_is_never_reported_as_lost() {
    let mut given_up = Vec::new();
    for millis in (600..1_200).step_by(5) {
        let run = after(millis, BUSY_DISK);
        for client in ["C1", "C2"] {
            let question = format!(r#"{{ "about": "request", "client": "{client}" }}"#);
            given_up.extend(Some(run.answer(&question).verdict).filter(|said| said.contains("will not be")));
        }
    }
    let end = after(1_500, BUSY_DISK);
    let history = end.0.cluster().clients().history();
    assert_eq!(history.len(), 2);
    assert!((0..2).all(|index| history.get(index).is_some_and(|operation| operation.answer.is_some())));
    assert_eq!(given_up, [""; 0]);
}

/// A leader whose disk takes 400 ms for C1's put, while C2's arrives.
const BUSY_DISK: &str = r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] },
    "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "disk": { "sync_ms": 10, "blocks": true },
    "actions": [
        { "at_ms": 20, "do": "time_out", "replica": "S1" },
        { "at_ms": 500, "do": "tune", "disk": { "sync_ms_of": { "S1": 400 } } },
        { "at_ms": 600, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "a", "value": "1" },
        { "at_ms": 700, "do": "request", "client": "C2", "to": "S1", "op": "put", "key": "b", "value": "2" },
        { "at_ms": 800, "do": "tune", "disk": { "sync_ms_of": { "S1": 10 } } }
    ] }"#;

#[test]
fn a_get_names_the_put_it_read_and_later_puts_in_the_log() {
    // §8: a read takes its place in the log, whoever asked first.
    let run = led(
        3,
        400,
        r#"{ "at_ms": 150, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" },
           { "at_ms": 160, "do": "request", "client": "C1", "to": "S1", "op": "get", "key": "y" },
           { "at_ms": 170, "do": "request", "client": "C1", "to": "S1", "op": "get", "key": "x" },
           { "at_ms": 175, "do": "request", "client": "C2", "to": "S1", "op": "put", "key": "x", "value": "4" }"#,
    );
    run.says(
        r#"{ "about": "request", "client": "C1" }"#,
        &[
            "S1 answered C1's get x: \"3\", at 250.000 ms, 80.000 ms after the request.",
            "It went through the log: S1 appended it as entry 4, and applied it once that was committed. <- 250.000 S1's answer reaches C1: ok",
            "It is in the log at index 4, after put x=3 at 2, which it read, and before put x=4 at 5.",
            "The value was not stale: S1 had applied all entries that were committed before C1 asked.",
        ],
    );
    run.says(
        r#"{ "about": "request", "client": "C1", "number": 1 }"#,
        &[
            "S1 answered C1's get y: not set, at 240.000 ms, 80.000 ms after the request.",
            "It went through the log: S1 appended it as entry 3, and applied it once that was committed. <- 240.000 S1's answer reaches C1: ok",
            "The value was not stale: S1 had applied all entries that were committed before C1 asked.",
        ],
    );
}

#[test]
fn a_leader_whose_entry_was_overwritten_had_accepted_the_request() {
    // §5.3, §8
    let run = led(
        3,
        900,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" },
           { "at_ms": 235, "do": "isolate", "replica": "S1" }, { "at_ms": 300, "do": "time_out", "replica": "S2" },
           { "at_ms": 400, "do": "heal" }"#,
    );
    run.says(r#"{ "about": "request", "client": "C1" }"#, &[
        "S1 answered C1's put x=3: not the leader, ask S2, at 580.000 ms, 380.000 ms after the request.",
        "S1 acted as leader, and wrote it to its log as entry 2 of term 1, but a different entry was committed there. <- 220.000 S1 appends put x=3 at 2, term 1",
        "S1 redirected C1 to S2, which it followed in term 2. <- 560.000 S1 follows S2 in term 2 <- 580.000 S1's answer reaches C1: redirect",
    ]);
}

#[test]
fn another_request_of_the_same_client_does_not_explain_this_one() {
    // §8
    let run = led(
        3,
        400,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" },
           { "at_ms": 205, "do": "request", "client": "C1", "to": "S1", "op": "get", "key": "y" },
           { "at_ms": 210, "do": "drop", "message": 10 }, { "at_ms": 230, "do": "crash", "replica": "S1" }"#,
    );
    run.says(
        r#"{ "about": "request", "client": "C1", "number": 0 }"#,
        &[
            "C1's put x=3 waits: S1 is down, and C1 does not retry.",
            "S1 will not answer the last request for C1's put x=3.",
            "S1 crashed. It lost its pending requests. <- 230.000 S1 crashes",
            "C1 does not retry elsewhere: the request was for this replica only.",
        ],
    );
    run.says(
        r#"{ "about": "request", "client": "C1", "number": 1 }"#,
        &[
            "S1 will not answer the last request for C1's get y.",
            "C1's request to S1 was dropped. <- 210.000 C1's request to S1 is dropped",
            "C1 does not retry elsewhere: the request was for this replica only.",
        ],
    );
}

#[test]
fn a_get_did_not_find_a_put_that_was_repeated() {
    // §8: a command of a session takes effect once.
    let run = after(
        1200,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 },
            "asking": { "sessions": true, "retry_ms": 100 }, "actions": [
            { "at_ms": 50, "do": "time_out", "replica": "S1" },
            { "at_ms": 200, "do": "request", "client": "C1", "to": "leader", "op": "put", "key": "a", "value": "0" },
            { "at_ms": 200, "do": "request", "client": "C2", "to": "leader", "op": "put", "key": "b", "value": "0" },
            { "at_ms": 600, "do": "request", "client": "C1", "to": "leader", "op": "put", "key": "x", "value": "3" },
            { "at_ms": 602, "do": "duplicate", "message": 41 }, { "at_ms": 603, "do": "delay", "message": 42, "by_ms": 60 },
            { "at_ms": 640, "do": "request", "client": "C2", "to": "leader", "op": "put", "key": "x", "value": "4" },
            { "at_ms": 720, "do": "request", "client": "C2", "to": "leader", "op": "get", "key": "x" }] }"#,
    );
    run.says(
        r#"{ "about": "request", "client": "C2" }"#,
        &[
            "S1 answered C2's get x: \"4\", at 800.000 ms, 80.000 ms after the request.",
            "It went through the log: S1 appended it as entry 9, and applied it once that was committed. <- 800.000 S1's answer reaches C2: ok",
            "It is in the log at index 9, after put x=4 at 7, which it read.",
            "The value was not stale: S1 had applied all entries that were committed before C2 asked.",
        ],
    );
}

#[test]
fn a_get_did_not_find_a_compare_and_set_that_failed() {
    let run = led(
        3,
        500,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" },
           { "at_ms": 205, "do": "request", "client": "C1", "to": "S1", "op": "compare_and_set", "key": "x", "expect": "7", "value": "3" },
           { "at_ms": 210, "do": "request", "client": "C2", "to": "S1", "op": "get", "key": "x" },
           { "at_ms": 215, "do": "request", "client": "C1", "to": "S1", "op": "compare_and_set", "key": "x", "expect": "3", "value": "5" },
           { "at_ms": 220, "do": "request", "client": "C1", "to": "S1", "op": "get", "key": "x" }"#,
    );
    run.says(r#"{ "about": "request", "client": "C2" }"#, &[
        "S1 answered C2's get x: \"3\", at 290.000 ms, 80.000 ms after the request.",
        "It went through the log: S1 appended it as entry 4, and applied it once that was committed. <- 290.000 S1's answer reaches C2: ok",
        "It is in the log at index 4, after put x=3 at 2, which it read, and before cas x=5 if it is 3 at 5.",
        "The value was not stale: S1 had applied all entries that were committed before C2 asked.",
    ]);
    run.says(
        r#"{ "about": "request", "client": "C1" }"#,
        &[
            "S1 answered C1's get x: \"5\", at 320.000 ms, 100.000 ms after the request.",
            "It went through the log: S1 appended it as entry 6, and applied it once that was committed. <- 320.000 S1's answer reaches C1: ok",
            "It is in the log at index 6, after cas x=5 if it is 3 at 5, which it read.",
            "The value was not stale: S1 had applied all entries that were committed before C1 asked.",
        ],
    );
}

#[test]
fn a_request_that_a_fault_has_hit_is_not_open_and_the_cluster_gets_no_blame() {
    let put = r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "leader", "op": "put", "key": "x", "value": "3" }"#;
    let crashes = r#"{ "at_ms": 202, "do": "crash", "replica": "S1" }, { "at_ms": 202, "do": "crash", "replica": "S2" }"#;

    for reason in ["lost", "answer_lost", "late", "not_sent", "crash"] {
        let give_up = format!(r#"{{ "at_ms": 201, "do": "give_up", "request": 0, "reason": "{reason}" }}"#);
        let run = led(3, 5000, &format!("{put}, {give_up}, {crashes}"));
        let answer = run.answer(r#"{ "about": "request", "client": "C1" }"#);

        let [only] = answer.reasons.as_slice() else { panic!("{:?}", answer.reasons) };
        let text = format!("{} {}", answer.verdict, only.text);
        assert!(text.starts_with("C1's put x=3 "), "{text}");
        assert!(!["wait", "majority", "S1", "S2"].iter().any(|word| text.contains(word)), "{text}");
    }
}
