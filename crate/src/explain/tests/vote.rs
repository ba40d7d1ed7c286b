//! Why did this replica vote, or why did it not?

use super::{after, led, of_the_menu};

#[test]
fn a_leader_says_that_it_leads() {
    // Dissertation §4.2.3
    let run = after(
        400,
        r#"{ "replicas": 3, "network": { "latency_ms": [20, 20] }, "raft": { "pre_vote": true }, "actions": [
            { "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 350, "do": "time_out", "replica": "S3" }] }"#,
    );
    run.says(r#"{ "about": "vote", "voter": "S1", "candidate": "S3" }"#, &[
        "370.000 ms: S1 would not vote for S3: S1 led.",
        "S1 was acting as leader, so it rejected this candidate (PreVote, CheckQuorum: dissertation §4.2.3). <- 130.000 S1 wins term 1 with votes from S1, S2 <- 370.000 S1 would not vote for S3: S1 leads",
    ]);
}

#[test]
fn explains_why_a_vote_was_granted() {
    // §5.2, §5.4.1
    let run = led(3, 300, "");
    run.says(r#"{ "about": "vote", "voter": "S2" }"#, &["70.000 ms: S2 voted for S1 in term 1.", "S2 had not voted for anyone else in term 1, and S1's log was not behind its own. [CandidateLogUpToDate, §5.4.1] <- 70.000 S2 votes for S1 in term 1", "S1 counted S2's vote in term 1, and won. <- 90.000 S1 wins term 1 with votes from S1, S2"]);
}

#[test]
fn a_vote_in_flight_shows_its_arrival_time() {
    // §5.2
    let run = led(3, 75, "");
    run.says(r#"{ "about": "vote", "voter": "S2" }"#, &["70.000 ms: S2 voted for S1 in term 1.", "S2 had not voted for anyone else in term 1, and S1's log was not behind its own. [CandidateLogUpToDate, §5.4.1] <- 70.000 S2 votes for S1 in term 1", "It is in flight, and would arrive at S1 at 90.000 ms."]);
}

#[test]
fn a_vote_leaves_when_it_is_durable() {
    // §5.1
    let run = after(
        75,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "disk": { "sync_ms_of": { "S2": 40 } }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }] }"#,
    );
    run.says(r#"{ "about": "vote", "voter": "S2" }"#, &["70.000 ms: S2 voted for S1 in term 1.", "S2 had not voted for anyone else in term 1, and S1's log was not behind its own. [CandidateLogUpToDate, §5.4.1] <- 70.000 S2 votes for S1 in term 1", "It is sent once it is durable: S2's disk is ready at 110.000 ms. [PersistBeforeReply, Figure 2]"]);
}

#[test]
fn a_lost_vote_is_reported() {
    // §5.2
    let run = led(3, 110, r#"{ "at_ms": 75, "do": "cut", "links": [["S2", "S1"]] }"#);
    run.says(r#"{ "about": "vote", "voter": "S2" }"#, &["70.000 ms: S2 voted for S1 in term 1.", "S2 had not voted for anyone else in term 1, and S1's log was not behind its own. [CandidateLogUpToDate, §5.4.1] <- 70.000 S2 votes for S1 in term 1", "S2's vote to S1 was blocked by a cut link. <- 90.000 S2's vote to S1 is blocked by a cut link"]);
}

#[test]
fn an_earlier_vote_is_not_counted() {
    // §5.2
    let run = led(
        5,
        100,
        r#"{ "at_ms": 55, "do": "crash", "replica": "S3" }, { "at_ms": 56, "do": "crash", "replica": "S4" },
        { "at_ms": 57, "do": "crash", "replica": "S5" }, { "at_ms": 80, "do": "duplicate", "message": 5 }"#,
    );
    run.says(r#"{ "about": "vote", "voter": "S2" }"#, &["70.000 ms: S2 voted for S1 in term 1.", "S2 had not voted for anyone else in term 1, and S1's log was not behind its own. [CandidateLogUpToDate, §5.4.1] <- 70.000 S2 votes for S1 in term 1", "S1 counted S2's vote in term 1."]);
}

#[test]
fn a_candidate_votes_for_itself() {
    // §5.2
    let run = led(3, 60, "");
    run.says(r#"{ "about": "vote", "voter": "S1" }"#, &[
        "50.000 ms: S1 voted for itself in term 1.",
        "S1 voted for itself as it started its election. Each replica votes for at most one candidate in each term (§5.2). [VoteOncePerTerm, §5.2] <- 50.000 S1 votes for itself in term 1",
    ]);
}

#[test]
fn a_candidate_is_not_asked_for_its_own_vote() {
    // §5.2
    let run = led(3, 60, "");
    run.says(
        r#"{ "about": "vote", "voter": "S1", "candidate": "S1" }"#,
        &["S1 does not send itself a vote request."],
    );
}

#[test]
fn a_second_candidate_of_a_term_is_refused() {
    // §5.2: one vote a term.
    let run = led(3, 75, r#"{ "at_ms": 50, "do": "time_out", "replica": "S2" }"#);
    run.says(r#"{ "about": "vote", "voter": "S3", "candidate": "S2" }"#, &["70.000 ms: S3 rejected the vote request from S2: S3 had voted for S1 in term 1.", "S3 already voted for S1 in term 1. [VoteOncePerTerm, §5.2] <- 70.000 S3 votes for S1 in term 1 <- 70.000 S3 rejects the vote request from S2: S3 has voted for S1 in term 1"]);
}

#[test]
fn a_candidate_whose_log_is_behind_is_refused() {
    // §5.4.1
    let run = led(
        3,
        560,
        r#"{ "at_ms": 150, "do": "isolate", "replica": "S3" }, { "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 500, "do": "heal" }, { "at_ms": 500, "do": "crash", "replica": "S1" }, { "at_ms": 501, "do": "time_out", "replica": "S3" }"#,
    );
    run.says(r#"{ "about": "vote", "voter": "S2" }"#, &["521.000 ms: S2 rejected the vote request from S3: S3's log ended at entry 1, S2's at entry 2.", "S3's log ended with entry 1 of term 1, S2's with entry 2 of term 1: the later term is more up to date, or the longer log if the terms are equal. [CandidateLogUpToDate, §5.4.1] <- 240.000 S2 appends put x=3 at 2, term 1 <- 110.000 S3 appends no-op at 1, term 1 <- 521.000 S2 rejects the vote request from S3: S3's log ends at entry 1, S2's at entry 2"]);
}

#[test]
fn a_candidate_of_an_earlier_term_is_refused() {
    // §5.1
    let run = led(
        3,
        95,
        r#"{ "at_ms": 40, "do": "time_out", "replica": "S2" }, { "at_ms": 45, "do": "time_out", "replica": "S2" }"#,
    );
    run.says(r#"{ "about": "vote", "voter": "S2", "candidate": "S1" }"#, &["70.000 ms: S2 rejected the vote request from S1: S1 was in term 1, S2 in term 2.", "S1 asked in term 1, but S2 was already in term 2. [RefuseStaleTerm, §5.1] <- 45.000 S2 starts an election in term 2 <- 70.000 S2 rejects the vote request from S1: S1 is in term 1, S2 in term 2"]);
}

#[test]
fn a_replica_that_hears_its_leader_refuses_candidates() {
    // Dissertation §4.2.3, §9.6
    let run = after(
        560,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200, "pre_vote": true, "check_quorum": true }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 500, "do": "time_out", "replica": "S3" }] }"#,
    );
    run.says(r#"{ "about": "vote", "voter": "S2" }"#, &[
        "520.000 ms: S2 would not vote for S3: S2 had heard from S1 as leader.",
        "S2 may have heard from S1 within the minimum election timeout, 1,500.000 ms, so it rejected this candidate (PreVote, CheckQuorum: dissertation §4.2.3). <- 150.000 S2 follows S1 in term 1 <- 520.000 S2 would not vote for S3: S2 has heard from S1 as leader",
    ]);
}

#[test]
fn a_replica_votes_for_no_one_while_a_lease_may_last() {
    // Dissertation §6.4.1: nor does it stand.
    let run = after(
        560,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200, "reads": "lease" }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 500, "do": "time_out", "replica": "S3" }] }"#,
    );
    run.says(r#"{ "about": "vote", "voter": "S3" }"#, &["500.000 ms: S3 did not start an election: until 1,810.000 ms a recent leader might still hold a lease.", "S3 had promised not to vote before 1,810.000 ms, because a leader might be serving reads under its lease. [LeaseShorterThanTimeout, dissertation §6.4.1] <- 110.000 S3 follows S1 in term 1 <- 500.000 S3 does not start an election: until 1,810.000 ms a recent leader may still hold a lease"]);
}

#[test]
fn a_request_in_flight_shows_its_arrival_time() {
    // §5.2
    let run = led(3, 60, "");
    run.says(
        r#"{ "about": "vote", "voter": "S2" }"#,
        &[
            "S2 has not decided on S1's request for its vote.",
            "S2 would get the request at 70.000 ms.",
            "S1 started an election in term 1. <- 50.000 S1 starts an election in term 1",
        ],
    );
}

#[test]
fn a_request_that_was_lost_left_the_voter_unasked() {
    // §5.2
    let run = led(3, 300, r#"{ "at_ms": 55, "do": "cut", "links": [["S1", "S2"]] }"#);
    run.says(
        r#"{ "about": "vote", "voter": "S2" }"#,
        &[
            "S2 has not decided on S1's request for its vote.",
            "S1's RequestVote to S2 was blocked by a cut link. <- 70.000 S1's RequestVote to S2 is blocked by a cut link",
            "S1 started an election in term 1. <- 50.000 S1 starts an election in term 1",
        ],
    );
}

#[test]
fn a_voter_that_is_down_does_not_vote() {
    // §5.2
    let run = led(5, 75, r#"{ "at_ms": 20, "do": "crash", "replica": "S2" }"#);
    run.says(
        r#"{ "about": "vote", "voter": "S2" }"#,
        &[
            "S2 has not decided on S1's request for its vote.",
            "S2 has been down since 20.000 ms. <- 20.000 S2 crashes",
            "S1 started an election in term 1. <- 50.000 S1 starts an election in term 1",
        ],
    );
}

#[test]
fn a_non_voter_is_not_asked() {
    // §6
    let run = after(
        60,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "voters": ["S1", "S2"], "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }] }"#,
    );
    run.says(
        r#"{ "about": "vote", "voter": "S3" }"#,
        &[
            "Nobody has asked S3 for its vote yet.",
            "S1 asks only the voters of the initial configuration, and S3 is not one of them.",
            "S1 started an election in term 1. <- 50.000 S1 starts an election in term 1",
        ],
    );
}

#[test]
fn nobody_votes_before_somebody_stands() {
    // §5.2
    let run = led(3, 10, "");
    run.says(r#"{ "about": "vote", "voter": "S2" }"#, &["Nobody has asked S2 for its vote yet."]);
    run.says(
        r#"{ "about": "vote", "voter": "S2", "candidate": "S3" }"#,
        &["S3 has not started an election yet, so S2 was not asked."],
    );
}

#[test]
fn a_pre_vote_is_not_binding() {
    // Dissertation §9.6
    let run = after(
        75,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200, "pre_vote": true }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }] }"#,
    );
    run.says(r#"{ "about": "vote", "voter": "S2" }"#, &[
        "70.000 ms: S2 would vote for S1 in term 1.",
        "S2 knew of no active leader, and S1's log was not behind its own. A pre-vote does not bind S2 in term 1. <- 70.000 S2 would vote for S1 in term 1",
    ]);
}

#[test]
fn a_pre_vote_of_an_earlier_term_is_refused() {
    // Dissertation §9.6
    let run = after(700, &of_the_menu("check-quorum"));
    run.says(r#"{ "about": "vote", "voter": "S4" }"#, &["657.148 ms: S4 would not vote for S3: S3 was in term 1, S4 in term 2.", "S3 asked in term 1, but S4 was already in term 2. [AnswerStalePreVote, §5.1] <- 654.431 S4 enters term 2 <- 657.148 S4 would not vote for S3: S3 is in term 1, S4 in term 2"]);
}

#[test]
fn a_request_still_in_flight_after_the_election_counts_as_sent() {
    // §5.2
    let run = led(3, 200, r#"{ "at_ms": 55, "do": "delay", "message": 2, "by_ms": 300 }"#);
    run.says(
        r#"{ "about": "vote", "voter": "S3", "candidate": "S1" }"#,
        &[
            "S3 has not decided on S1's request for its vote.",
            "S3 would get the request at 370.000 ms.",
            "S1 started an election in term 1. <- 50.000 S1 starts an election in term 1",
        ],
    );
}

#[test]
fn a_voter_that_is_asked_again_gives_the_same_vote() {
    // §5.2
    let run = after(
        240,
        r#"{ "replicas": 5, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200, "resend_ms": 30 }, "actions": [
            { "at_ms": 10, "do": "cut", "links": [["S2", "S1"], ["S3", "S1"], ["S4", "S1"], ["S5", "S1"]] },
            { "at_ms": 50, "do": "time_out", "replica": "S1" }] }"#,
    );
    run.says(r#"{ "about": "vote", "voter": "S2" }"#, &["160.000 ms: S2 voted for S1 in term 1.", "S2 had not voted for anyone else in term 1, and S1's log was not behind its own. [CandidateLogUpToDate, §5.4.1] <- 160.000 S2 votes for S1 in term 1", "S2's vote to S1 was blocked by a cut link. <- 170.000 S2's vote to S1 is blocked by a cut link"]);
}

#[test]
fn a_leader_that_nobody_hears_still_refuses_candidates() {
    // Dissertation §4.2.3
    let run = after(
        1900,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [300, 400], "heartbeat_ms": 100, "pre_vote": true }, "actions": [
            { "at_ms": 50, "do": "time_out", "replica": "S1" },
            { "at_ms": 500, "do": "cut", "links": [["S1", "S2"], ["S1", "S3"], ["S2", "S3"], ["S3", "S2"]] }] }"#,
    );
    run.says(r#"{ "about": "vote", "voter": "S1" }"#, &[
        "1,873.969 ms: S1 would not vote for S2: S1 led.",
        "S1 was acting as leader, so it rejected this candidate (PreVote, CheckQuorum: dissertation §4.2.3). <- 130.000 S1 wins term 1 with votes from S1, S2 <- 1,873.969 S1 would not vote for S2: S1 leads",
    ]);
}

#[test]
fn a_restarted_leader_that_asks_for_votes_was_last_heard_as_leader() {
    // Dissertation §4.2.3, §9.6: S1 no longer leads when it asks.
    let run = after(
        545,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200, "pre_vote": true }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 500, "do": "crash", "replica": "S1" }, { "at_ms": 510, "do": "restart", "replica": "S1" }, { "at_ms": 520, "do": "time_out", "replica": "S1" }, { "at_ms": 542, "do": "tune", "raft": { "election_timeout_ms": [300, 600] } }] }"#,
    );
    run.says(r#"{ "about": "vote", "voter": "S2", "candidate": "S1" }"#, &[
        "540.000 ms: S2 would not vote for S1: S2 had heard from S1 as leader.",
        "S2 may have heard from S1 within the minimum election timeout, 1,500.000 ms, so it rejected this candidate (PreVote, CheckQuorum: dissertation §4.2.3). <- 150.000 S2 follows S1 in term 1 <- 540.000 S2 would not vote for S1: S2 has heard from S1 as leader",
    ]);
}

#[test]
fn a_candidate_with_an_empty_log_is_refused_for_that() {
    // §5.4.1: S3 stands twice, which takes it to a term in which S2 has not voted.
    let run = led(
        3,
        330,
        r#"{ "at_ms": 55, "do": "isolate", "replica": "S3" }, { "at_ms": 300, "do": "heal" },
        { "at_ms": 301, "do": "time_out", "replica": "S3" }, { "at_ms": 301, "do": "time_out", "replica": "S3" }"#,
    );
    run.says(r#"{ "about": "vote", "voter": "S2", "candidate": "S3" }"#, &["321.000 ms: S2 rejected the vote request from S3: S3's log was empty.", "S3's log was empty, and S2's ended with entry 1 of term 1. [CandidateLogUpToDate, §5.4.1] <- 110.000 S2 appends no-op at 1, term 1 <- 321.000 S2 rejects the vote request from S3: S3's log is empty"]);
}
