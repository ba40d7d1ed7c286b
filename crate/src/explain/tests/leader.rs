//! Why is there no leader, or why this one?

use super::{Asked, after, led, of_the_menu};

#[test]
fn names_the_voters_that_elected_a_leader() {
    // §5.2
    let run = led(3, 300, "");
    run.says(r#"{ "about": "leader" }"#, &["S1 leads term 1, since 90.000 ms.", "It won term 1 with votes from S1 and S2: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 90.000 S1 wins term 1 with votes from S1, S2"]);
}

#[test]
fn explains_how_the_previous_leadership_ended() {
    // §5.2
    let run = led(
        3,
        500,
        r#"{ "at_ms": 200, "do": "crash", "replica": "S1" }, { "at_ms": 300, "do": "time_out", "replica": "S2" }"#,
    );
    run.says(r#"{ "about": "leader" }"#, &["S2 leads term 2, since 340.000 ms.", "It won term 2 with votes from S2 and S3: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 340.000 S2 wins term 2 with votes from S2, S3", "Earlier, S1 was the leader until it crashed. <- 200.000 S1 crashes"]);
}

#[test]
fn a_leader_without_a_quorum_can_commit_nothing() {
    // §5.2
    let run =
        led(5, 300, r#"{ "at_ms": 200, "do": "partition", "groups": [["S1", "S2"], ["S3", "S4", "S5"]] }"#);
    run.says(r#"{ "about": "leader" }"#, &[
        "S1 leads term 1, since 90.000 ms, but cannot reach a majority.",
        "It reaches only S1 and S2 (2 of 5), and needs 3 to commit anything; without CheckQuorum it acts as leader until it hears of a later term. [MajorityOfVoters, §5.2] <- 200.000 S1, S2 are cut off from the rest",
        "It won term 1 with votes from S1, S2 and S3: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 90.000 S1 wins term 1 with votes from S1, S2, S3",
    ]);
}

#[test]
fn with_check_quorum_it_steps_down_soon() {
    // Dissertation §6.2
    let run = after(500, &of_the_menu("check-quorum"));
    run.says(r#"{ "about": "leader" }"#, &["S1 leads term 1, since 124.378 ms, but cannot reach a majority.", "It reaches only S1 and S2 (2 of 5), and needs 3 to commit anything; unless more replicas answer, it steps down at 574.378 ms (CheckQuorum). [MajorityOfVoters, §5.2] <- 420.000 S1, S2 are cut off from the rest", "It won term 1 with votes from S1, S2 and S3: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 124.378 S1 wins term 1 with votes from S1, S2, S3"]);
}

/// Dissertation §6.2: answers from before the cut count in the next check.
#[test]
fn a_leader_just_answered_by_a_majority_steps_down_one_check_later() {
    let run = after(423, &of_the_menu("check-quorum"));
    run.says(r#"{ "about": "leader" }"#, &["S1 leads term 1, since 124.378 ms, but cannot reach a majority.", "It reaches only S1 and S2 (2 of 5), and needs 3 to commit anything; unless more replicas answer, it steps down at 574.378 ms (CheckQuorum). [MajorityOfVoters, §5.2] <- 420.000 S1, S2 are cut off from the rest", "It won term 1 with votes from S1, S2 and S3: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 124.378 S1 wins term 1 with votes from S1, S2, S3"]);
    // It steps down then, and no sooner.
    let leads = |run: &Asked| run.answer(r#"{ "about": "leader" }"#).verdict.starts_with("S1 leads");
    assert!(leads(&after(574, &of_the_menu("check-quorum"))));
    assert!(!leads(&after(575, &of_the_menu("check-quorum"))));
}

#[test]
fn explains_a_previous_leadership_that_ended_after_the_election() {
    // §5.1
    let run = after(1400, &of_the_menu("minority-leader"));
    run.says(r#"{ "about": "leader" }"#, &["S3 leads term 2, since 521.662 ms.", "It won term 2 with votes from S3, S4 and S5: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 521.662 S3 wins term 2 with votes from S3, S4, S5", "Earlier, S1 was the leader, but S3 could not hear it: S1, S2 were cut off from the rest. <- 320.000 S1, S2 are cut off from the rest", "Earlier, S1 was the leader, and found out only later: S1 stepped down: term 2 had begun. [StepDownOnHigherTerm, §5.1] <- 1,293.346 S1 steps down: term 2 has begun"]);
}

#[test]
fn names_who_started_the_term_that_deposed_the_previous_leader() {
    // §5.1: S5 was cut off, and comes back with a later term.
    let run = after(2500, &of_the_menu("returning-replica"));
    run.says(r#"{ "about": "leader" }"#, &["S4 leads term 8, since 1,793.559 ms.", "It won term 8 with votes from S2, S3 and S4: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 1,793.559 S4 wins term 8 with votes from S2, S3, S4", "S1 stepped down: term 6 had begun. S5 had started it. [StepDownOnHigherTerm, §5.1] <- 1,552.242 S1 steps down: term 6 has begun <- 1,443.453 S5 starts an election in term 6"]);
}

#[test]
fn names_who_deposed_the_last_leader_even_while_nobody_leads() {
    // §5.1
    let run = after(1600, &of_the_menu("returning-replica"));
    run.says(r#"{ "about": "leader" }"#, &[
        "There is no leader yet: S5 is still waiting for votes.",
        "S1 stepped down: term 6 had begun. S5 had started it. [StepDownOnHigherTerm, §5.1] <- 1,552.242 S1 steps down: term 6 has begun <- 1,443.453 S5 starts an election in term 6",
        "S5 is a candidate in term 7, and has votes from 1 of 5. It needs 3. [MajorityOfVoters, §5.2] <- 1,593.626 S5 starts an election in term 7",
        "S4's election timer runs out at 1,764.284 ms, unless it is reset. [RandomizedTimeouts, §5.2]",
        "S5 would get too few votes: its log is behind. [CandidateLogUpToDate, §5.4.1]",
        "S1 would get the request at 1,606.653 ms.",
        "S2 would get the request at 1,605.761 ms.",
        "S3 would get the request at 1,613.135 ms.",
        "S4 would get the request at 1,609.311 ms.",
        "Without enough votes, S5 tries again at 1,793.758 ms.",
    ]);
}

#[test]
fn names_the_replica_that_handed_over() {
    // Dissertation §3.10
    let run = after(700, &of_the_menu("leadership-transfer"));
    run.says(r#"{ "about": "leader" }"#, &["S3 leads term 2, since 557.882 ms.", "It won term 2 with votes from S2, S3 and S4: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 557.882 S3 wins term 2 with votes from S2, S3, S4", "Earlier, S1 was the leader, and transferred leadership to S3. <- 500.000 S1 begins to hand over to S3", "S1 stepped down: term 2 had begun. [StepDownOnHigherTerm, §5.1] <- 539.570 S1 steps down: term 2 has begun"]);
}

#[test]
fn nobody_can_win_if_the_newest_log_reaches_too_few_voters() {
    // §5.4.1: only S4 reaches a majority, and S2, which has entry 2, would not vote for it.
    let run = led(
        4,
        420,
        r#"{ "at_ms": 150, "do": "partition", "groups": [["S1", "S2"], ["S3", "S4"]] },
           { "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" },
           { "at_ms": 300, "do": "crash", "replica": "S1" }, { "at_ms": 400, "do": "heal" },
           { "at_ms": 410, "do": "cut", "links": [["S2", "S3"]] }"#,
    );
    run.says(r#"{ "about": "leader" }"#, &[
        "No leader can be elected: S1 is down, and the link from S2 to S3 is cut, so only S4 reaches a majority, but its log is behind.",
        "To end this, heal the links. Only new requests will succeed, because C1's request was lost and C1 does not retry it.",
        "Earlier, S1 was the leader until it crashed. <- 300.000 S1 crashes",
        "S4's election timer runs out at 1,665.411 ms, unless it is reset. [RandomizedTimeouts, §5.2]",
        "S4 would get too few votes: its log is behind. [CandidateLogUpToDate, §5.4.1]",
        "S1 has been down since 300.000 ms. <- 300.000 S1 crashes",
    ]);
}

#[test]
fn an_older_leader_has_not_heard_of_the_newer_one() {
    // §5.1
    let run = led(
        3,
        500,
        r#"{ "at_ms": 200, "do": "isolate", "replica": "S1" }, { "at_ms": 300, "do": "time_out", "replica": "S2" }"#,
    );
    run.says(r#"{ "about": "leader" }"#, &[
        "S2 leads term 2, since 340.000 ms.",
        "It won term 2 with votes from S2 and S3: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 340.000 S2 wins term 2 with votes from S2, S3",
        "Earlier, S1 was the leader, but S2 could not hear it: S1 was cut off from the rest. <- 200.000 S1 is cut off from the rest",
        "S1 thinks it still leads term 1: it steps down as soon as it hears of term 2. [StepDownOnHigherTerm, §5.1]",
    ]);
}

#[test]
fn a_leader_that_hands_over_says_so() {
    // Dissertation §3.10
    let run = led(3, 305, r#"{ "at_ms": 300, "do": "transfer", "replica": "S2" }"#);
    run.says(r#"{ "about": "leader" }"#, &[
        "S1 leads term 1, since 90.000 ms.",
        "It is transferring leadership to S2, and gives that up if it is not done by 1,800.000 ms. <- 300.000 S1 begins to hand over to S2",
        "It won term 1 with votes from S1 and S2: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 90.000 S1 wins term 1 with votes from S1, S2",
    ]);
}

#[test]
fn reports_a_leader_that_has_not_heard_it_was_deposed() {
    // §5.1
    let run = led(
        3,
        330,
        r#"{ "at_ms": 200, "do": "isolate", "replica": "S1" }, { "at_ms": 300, "do": "time_out", "replica": "S2" }"#,
    );
    run.says(r#"{ "about": "leader" }"#, &[
        "S1 leads term 1, since 90.000 ms, but cannot reach a majority.",
        "It reaches only S1 (1 of 3), and needs 2 to commit anything; without CheckQuorum it acts as leader until it hears of a later term. [MajorityOfVoters, §5.2] <- 200.000 S1 is cut off from the rest",
        "S3 is in term 2: S1 steps down as soon as it hears of that. [StepDownOnHigherTerm, §5.1] <- 320.000 S3 enters term 2",
        "It won term 1 with votes from S1 and S2: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 90.000 S1 wins term 1 with votes from S1, S2",
    ]);
}

#[test]
fn too_few_voters_are_up() {
    // §5.2
    let run = led(
        3,
        300,
        r#"{ "at_ms": 200, "do": "crash", "replica": "S1" }, { "at_ms": 250, "do": "crash", "replica": "S3" }"#,
    );
    run.says(
        r#"{ "about": "leader" }"#,
        &[
            "No leader can be elected: S1 and S3 are down, so no majority is left.",
            "To end this, restart S1 or S3.",
            "Earlier, S1 was the leader until it crashed. <- 200.000 S1 crashes",
            "S2's election timer runs out at 2,735.873 ms, unless it is reset. [RandomizedTimeouts, §5.2]",
            "S1 has been down since 200.000 ms. <- 200.000 S1 crashes",
            "S3 has been down since 250.000 ms. <- 250.000 S3 crashes",
        ],
    );
}

#[test]
fn nobody_is_up() {
    // §5.2
    let run = led(
        2,
        300,
        r#"{ "at_ms": 200, "do": "crash", "replica": "S1" }, { "at_ms": 250, "do": "crash", "replica": "S2" }"#,
    );
    run.says(
        r#"{ "about": "leader" }"#,
        &[
            "No leader can be elected: every replica is down.",
            "To end this, restart S1 and S2.",
            "Earlier, S1 was the leader until it crashed. <- 200.000 S1 crashes",
            "S1 has been down since 200.000 ms. <- 200.000 S1 crashes",
            "S2 has been down since 250.000 ms. <- 250.000 S2 crashes",
        ],
    );
}

#[test]
fn the_links_let_nobody_reach_a_majority() {
    // §5.2
    let run = led(3, 300, r#"{ "at_ms": 20, "do": "partition", "groups": [["S1"], ["S2"], ["S3"]] }"#);
    run.says(r#"{ "about": "leader" }"#, &[
        "No leader can be elected: the network is split into {S1}, {S2} and {S3}, so no majority is left.",
        "To end this, heal the links.",
        "S1 is a candidate in term 1, and has votes from 1 of 3. It needs 2. [MajorityOfVoters, §5.2] <- 50.000 S1 starts an election in term 1",
        "S3's election timer runs out at 1,590.040 ms, unless it is reset. [RandomizedTimeouts, §5.2]",
        "S1's RequestVote to S2 was blocked by a cut link. <- 60.000 S1's RequestVote to S2 is blocked by a cut link",
        "S1's RequestVote to S3 was blocked by a cut link. <- 60.000 S1's RequestVote to S3 is blocked by a cut link",
        "Without enough votes, S1 tries again at 1,556.252 ms.",
    ]);
}

#[test]
fn a_split_vote_ends_a_term_without_a_leader() {
    // §5.2
    let run = after(120, &of_the_menu("split-vote"));
    run.says(r#"{ "about": "leader" }"#, &[
        "There is no leader: the votes of term 1 are split.",
        "S1 is a candidate in term 1, and has votes from 2 of 4. It needs 3. [MajorityOfVoters, §5.2] <- 60.000 S1 starts an election in term 1",
        "S4's election timer runs out at 274.445 ms, unless it is reset. [RandomizedTimeouts, §5.2]",
        "S2 and S3 have already voted in term 1. [VoteOncePerTerm, §5.2] <- 80.252 S2 rejects the vote request from S1: S2 has voted for itself in term 1 <- 80.761 S3 rejects the vote request from S1: S3 has voted for itself in term 1",
        "Without enough votes, S1 tries again at 210.625 ms.",
    ]);
}

#[test]
fn a_candidate_lists_the_outstanding_votes() {
    // §5.2
    let run = led(
        5,
        75,
        r#"{ "at_ms": 20, "do": "crash", "replica": "S5" }, { "at_ms": 10, "do": "cut", "links": [["S1", "S4"]] }"#,
    );
    run.says(r#"{ "about": "leader" }"#, &[
        "There is no leader yet: S5 is down, and the link from S1 to S4 is cut, but a majority can still vote.",
        "S1 is a candidate in term 1, and has votes from 1 of 5. It needs 3. [MajorityOfVoters, §5.2] <- 50.000 S1 starts an election in term 1",
        "S2's election timer runs out at 1,696.408 ms, unless it is reset. [RandomizedTimeouts, §5.2]",
        "S5 has been down since 20.000 ms. <- 20.000 S5 crashes",
        "S2's answer would arrive at 90.000 ms.",
        "S3's answer would arrive at 90.000 ms.",
        "S1's RequestVote to S4 was blocked by a cut link. <- 60.000 S1's RequestVote to S4 is blocked by a cut link",
        "Without enough votes, S1 tries again at 1,556.252 ms.",
    ]);
}

#[test]
fn names_the_next_election_timer() {
    // §5.2
    let run = led(3, 20, "");
    run.says(
        r#"{ "about": "leader" }"#,
        &[
            "There is no leader yet: the replicas are waiting for an election timer to run out.",
            "S3's election timer runs out at 1,590.040 ms, unless it is reset. [RandomizedTimeouts, §5.2]",
        ],
    );
}

#[test]
fn only_replicas_with_up_to_date_logs_can_win() {
    // §5.4.1
    let run = led(
        5,
        300,
        r#"{ "at_ms": 150, "do": "isolate", "replica": "S3" }, { "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 290, "do": "crash", "replica": "S1" }, { "at_ms": 291, "do": "heal" }"#,
    );
    run.says(
        r#"{ "about": "leader" }"#,
        &[
            "There is no leader yet: S1 is down, but a majority can still vote.",
            "Earlier, S1 was the leader until it crashed. <- 290.000 S1 crashes",
            "S4's election timer runs out at 1,837.878 ms, unless it is reset. [RandomizedTimeouts, §5.2]",
            "S3 would get too few votes: its log is behind. [CandidateLogUpToDate, §5.4.1]",
            "S1 has been down since 290.000 ms. <- 290.000 S1 crashes",
        ],
    );
}

#[test]
fn a_pre_candidate_lists_who_would_not_vote_for_it() {
    // Dissertation §9.6
    let run = after(
        560,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200, "pre_vote": true }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 150, "do": "isolate", "replica": "S3" }, { "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 500, "do": "crash", "replica": "S1" }, { "at_ms": 500, "do": "heal" }, { "at_ms": 505, "do": "time_out", "replica": "S3" }] }"#,
    );
    run.says(r#"{ "about": "leader" }"#, &[
        "There is no leader yet: S1 is down, but a majority can still vote.",
        "Earlier, S1 was the leader until it crashed. <- 500.000 S1 crashes",
        "S3 asks whether it would win term 2, and has pre-votes from 1 of 3. It needs 2. [MajorityOfVoters, §5.2] <- 505.000 S3 asks whether it would win term 2",
        "S2's election timer runs out at 2,968.345 ms, unless it is reset. [RandomizedTimeouts, §5.2]",
        "S3 would get too few votes: its log is behind. [CandidateLogUpToDate, §5.4.1]",
        "S1 has been down since 500.000 ms. <- 500.000 S1 crashes",
        "S2 would not vote for S3: S2 had heard from S1 as leader. <- 525.000 S2 would not vote for S3: S2 has heard from S1 as leader",
        "Without enough votes, S3 tries again at 3,049.599 ms.",
    ]);
}

#[test]
fn a_candidates_own_vote_counts_when_it_is_durable() {
    // §5.1
    let run = after(
        60,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "disk": { "sync_ms": 30 }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }] }"#,
    );
    run.says(r#"{ "about": "leader" }"#, &[
        "There is no leader yet: S1 is still waiting for votes.",
        "S1 is a candidate in term 1, and has votes from 0 of 3. It needs 2. [MajorityOfVoters, §5.2] <- 50.000 S1 starts an election in term 1",
        "S3's election timer runs out at 1,590.040 ms, unless it is reset. [RandomizedTimeouts, §5.2]",
        "S1's own vote counts when it is durable, at 80.000 ms. [PersistBeforeReply, Figure 2]",
        "S1 asks S2 when its own vote is durable, at 80.000 ms. [PersistBeforeReply, Figure 2]",
        "S1 asks S3 when its own vote is durable, at 80.000 ms. [PersistBeforeReply, Figure 2]",
        "Without enough votes, S1 tries again at 1,556.252 ms.",
    ]);
}

/// §5.6: a broadcast has to take far less than an election timeout.
#[test]
fn a_leader_that_waited_for_its_disk_is_reported_as_silent() {
    let run = after(2400, &of_the_menu("slow-disk"));
    run.says(r#"{ "about": "leader" }"#, &[
        "S3 leads term 2, since 2,271.580 ms.",
        "It won term 2 with votes from S3, S4 and S5: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 2,271.580 S3 wins term 2 with votes from S3, S4, S5",
        "Earlier, S1 was the leader, but was silent: S1 waits for its disk until 2,711.484 ms and cannot send or receive. <- 711.484 S1 waits for its disk until 2,711.484 ms and cannot send or receive",
        "S1 thinks it still leads term 1: it steps down as soon as it hears of term 2, except through a vote request, which it may reject. [StepDownOnHigherTerm, §5.1]",
    ]);
}

/// S1 leads under constant requests, and each write blocks it for `sync` ms.
fn always_writing(seed: u64, sync: u64, millis: u64, action: &str) -> Asked {
    let file = format!(
        r#"{{ "replicas": 3, "clients": 3, "seed": {seed},
            "raft": {{ "election_timeout_ms": [1000, 2000], "heartbeat_ms": 100, "window": 512, "check_quorum": true }},
            "network": {{ "latency_ms": [1, 50] }}, "disk": {{ "sync_ms": 1, "blocks": true }}, "workload": {{ "rate": 50, "gets": 0 }},
            "actions": [{{ "at_ms": 20, "do": "time_out", "replica": "S1" }},
            {{ "at_ms": 1000, "do": "tune", "disk": {{ "sync_ms_of": {{ "S1": {sync} }} }} }}{action}] }}"#
    );
    after(millis, &file)
}

#[test]
fn disk_waits_shorter_than_an_election_timeout_do_not_explain_a_lost_leader() {
    let run = always_writing(1, 300, 4700, r#", { "at_ms": 3000, "do": "isolate", "replica": "S1" }"#);
    run.says(r#"{ "about": "leader" }"#, &[
        "S2 leads term 2, since 4,141.484 ms.",
        "It won term 2 with votes from S2 and S3: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 4,141.484 S2 wins term 2 with votes from S2, S3",
        "Earlier, S1 was the leader, but S2 could not hear it: S1 was cut off from the rest. <- 3,000.000 S1 is cut off from the rest",
        "S1 thinks it still leads term 1: it steps down as soon as it hears of term 2, except through a vote request, which it may reject. [StepDownOnHigherTerm, §5.1]",
    ]);
}

#[test]
fn the_disk_wait_that_deposed_a_leader_is_named_even_after_it_crashed() {
    let crash = r#"{ "at_ms": 2400, "do": "crash", "replica": "S1" }"#;
    let mut file: serde_json::Value = serde_json::from_str(&of_the_menu("slow-disk")).expect("it is JSON");
    let actions = file["actions"].as_array_mut().expect("it has actions");
    actions.push(serde_json::from_str(crash).expect("it is JSON"));
    let why = after(2500, &file.to_string()).answer(r#"{ "about": "leader" }"#);
    let names = |part: &str| why.reasons.iter().any(|reason| reason.text.contains(part));
    assert!(names("S1 was the leader, but was silent: S1 waits for its disk until 2,711.484 ms"), "{why:?}");
}

#[test]
fn names_the_one_disk_wait_that_deposed_the_leader() {
    let run = always_writing(39, 1200, 4100, "");
    run.says(r#"{ "about": "leader" }"#, &["S3 leads term 4, since 4,072.988 ms.", "It won term 4 with votes from S2 and S3: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 4,072.988 S3 wins term 4 with votes from S2, S3", "Earlier, S1 was the leader, but was silent: S1 waited for its disk until 2,202.319 ms and could not send or receive. <- 1,002.319 S1 waits for its disk until 2,202.319 ms and cannot send or receive", "S1 stepped down: term 2 had begun. S2 had started it. [StepDownOnHigherTerm, §5.1] <- 3,402.319 S1 steps down: term 2 has begun <- 2,192.352 S2 starts an election in term 2"]);
}

/// S1 leads with CheckQuorum. From 1,000 ms on, each write blocks the two others for `sync` ms.
fn with_slow_followers(sync: u64, millis: u64, action: &str) -> Asked {
    let file = format!(
        r#"{{ "replicas": 3, "clients": 3, "seed": 0,
            "raft": {{ "election_timeout_ms": [1000, 2000], "heartbeat_ms": 100, "check_quorum": true }},
            "network": {{ "latency_ms": [1, 50] }}, "disk": {{ "sync_ms": 1, "blocks": true }}, "workload": {{ "rate": 5, "gets": 0 }},
            "actions": [{{ "at_ms": 20, "do": "time_out", "replica": "S1" }},
            {{ "at_ms": 1000, "do": "tune", "disk": {{ "sync_ms_of": {{ "S2": {sync}, "S3": {sync} }} }} }}{action}] }}"#
    );
    after(millis, &file)
}

#[test]
fn followers_disk_waits_explain_why_nobody_answered_the_leader() {
    // Dissertation §6.2
    let run = with_slow_followers(1200, 2100, "");
    run.says(r#"{ "about": "leader" }"#, &[
        "There is no leader: S2 and S3 have slow disks, so elections and commits are slow.",
        "To end this, make the disks fast.",
        "Earlier, S1 was the leader, but S2 did not answer it: S2 waits for its disk until 2,216.290 ms and cannot send or receive. <- 1,016.290 S2 waits for its disk until 2,216.290 ms and cannot send or receive",
        "Earlier, S1 was the leader, but S3 did not answer it: S3 waits for its disk until 2,210.036 ms and cannot send or receive. <- 1,010.036 S3 waits for its disk until 2,210.036 ms and cannot send or receive",
        "S1 stepped down in term 1, because no majority answered it in time. <- 2,078.588 S1 steps down in term 1: no majority answered within an election timeout, only S1",
        "S3's election timer runs out at 2,563.861 ms, unless it is reset. [RandomizedTimeouts, §5.2]",
    ]);
    // The same holds once there is a new leader.
    let why = with_slow_followers(1200, 4700, "").answer(r#"{ "about": "leader" }"#);
    assert!(why.verdict.contains("leads term 2"), "{why:?}");
    let unheard = why.reasons.iter().filter(|reason| reason.text.contains("did not answer it: S"));
    assert_eq!(unheard.count(), 2, "{why:?}");
}

#[test]
fn disk_waits_that_left_time_to_answer_do_not_explain_silence() {
    let run = with_slow_followers(300, 3600, r#", { "at_ms": 2000, "do": "isolate", "replica": "S1" }"#);
    run.says(r#"{ "about": "leader" }"#, &[
        "There is no leader: S2 and S3 have slow disks, so elections and commits are slow.",
        "To end this, make the disks fast.",
        "S1 stepped down in term 1, because no majority answered it in time. <- 3,078.588 S1 steps down in term 1: no majority answered within an election timeout, only S1",
        "S2's election timer runs out at 3,937.926 ms, unless it is reset. [RandomizedTimeouts, §5.2]",
    ]);
}

#[test]
fn a_leader_stops_waiting_for_its_disk_once_disks_stop_blocking() {
    let of = |action: &str| {
        let mut file: serde_json::Value =
            serde_json::from_str(&of_the_menu("slow-disk")).expect("it is JSON");
        let actions = file["actions"].as_array_mut().expect("it has actions");
        actions.push(serde_json::from_str(action).expect("it is JSON"));
        after(1000, &file.to_string()).answer(r#"{ "about": "leader" }"#).verdict
    };
    let verdict = of(r#"{ "at_ms": 900, "do": "tune", "disk": { "blocks": false } }"#);
    assert_eq!(verdict, "S1 leads term 1, since 79.151 ms.");
}

#[test]
fn reports_a_leader_that_waits_for_its_disk() {
    let run = after(1000, &of_the_menu("slow-disk"));
    run.says(r#"{ "about": "leader" }"#, &["S1 leads term 1, since 79.151 ms, but is waiting for its disk.", "S1 waits for its disk until 2,711.484 ms and cannot send or receive. <- 711.484 S1 waits for its disk until 2,711.484 ms and cannot send or receive", "It won term 1 with votes from S1, S4 and S5: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 79.151 S1 wins term 1 with votes from S1, S4, S5"]);
}

#[test]
fn a_leader_may_refuse_a_vote_in_a_later_term_and_stay_leader() {
    // Dissertation §4.2.3, §6.2
    let run = after(
        1530,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [300, 400], "heartbeat_ms": 100, "check_quorum": true }, "actions": [
            { "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 500, "do": "isolate", "replica": "S3" },
            { "at_ms": 1500, "do": "heal" }, { "at_ms": 1501, "do": "time_out", "replica": "S3" }] }"#,
    );
    run.says(r#"{ "about": "leader" }"#, &["S1 leads term 1, since 90.000 ms.", "S3 is in term 5: S1 steps down as soon as it hears of that, except through a vote request, which it may reject. [StepDownOnHigherTerm, §5.1] <- 1,501.000 S3 starts an election in term 5", "It won term 1 with votes from S1 and S2: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 90.000 S1 wins term 1 with votes from S1, S2"]);
}

#[test]
fn two_leaders_in_one_term_are_blamed_on_a_rule_that_is_off() {
    // §5.1
    let file = "scenarios/rules/step-down-on-higher-term.json";
    let run = after(700, &std::fs::read_to_string(file).expect("it is there"));
    run.says(r#"{ "about": "leader" }"#, &[
        "S2 leads term 2, since 440.000 ms, but cannot reach a majority.",
        "It reaches only S2 (1 of 3), and needs 2 to commit anything; without CheckQuorum it keeps acting as leader. [MajorityOfVoters, §5.2] <- 490.000 S2 is cut off from the rest",
        "It won term 2 with votes from S2 and S3: a majority of the voters at the time. [MajorityOfVoters, §5.2] <- 440.000 S2 wins term 2 with votes from S2, S3",
        "Earlier, S1 was the leader, but S2 could not hear it: S1 was cut off from the rest. <- 300.000 S1 is cut off from the rest",
        "S1 also leads term 2, because a rule is switched off (StepDownOnHigherTerm).",
    ]);
}
