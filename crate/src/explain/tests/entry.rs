//! Why is this entry committed, or why is it not?

use super::{after, led, of_the_menu};

/// Figure 8 (e): S1 is not deposed, and gets a request in its term 3.
fn figure_8_e() -> String {
    let file = of_the_menu("rules/commit-only-current-term");
    let asked =
        r#"{ "at_ms": 725, "do": "request", "client": "C1", "to": "S1", "op": "get", "key": "x" } ] }"#;
    let (until_then, _) = file.rsplit_once(r#"{ "at_ms": 740"#).expect("S1 crashes at 740 ms");
    format!("{until_then}{asked}")
}

#[test]
fn a_committed_entry_names_its_committer_and_its_holders() {
    // §5.3
    let run = led(
        5,
        300,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }"#,
    );
    run.says(r#"{ "about": "entry", "index": 2 }"#, &[
        "Entry 2 of term 1, put x=3, is committed.",
        "S1 committed it at 260.000 ms. <- 260.000 S1 commits up to entry 2",
        "It is on 5 of 5: S1, S2, S3, S4 and S5.",
        "A majority had stored S1's log up to entry 2, which is from S1's own term, 1. Those replicas reject a candidate whose log is behind theirs. Once an entry is committed in a term, the leader of every later term has it (§5.4). [CandidateLogUpToDate, §5.4.1]",
    ]);
}

#[test]
fn a_follower_learns_of_a_commit_with_the_next_message() {
    // §5.3: its commit index follows the leader's.
    let run = led(
        5,
        300,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }"#,
    );
    run.says(r#"{ "about": "entry", "replica": "S3", "index": 2 }"#, &[
        "Entry 2 of term 1, put x=3, is committed, but S3 does not know it yet.",
        "S3's commit index is 1; S1's is 2, which it sends with its next message to S3 at 420.000 ms at the latest.",
        "S1 committed it at 260.000 ms. <- 260.000 S1 commits up to entry 2",
        "It is on 5 of 5: S1, S2, S3, S4 and S5.",
        "A majority had stored S1's log up to entry 2, which is from S1's own term, 1. Those replicas reject a candidate whose log is behind theirs. Once an entry is committed in a term, the leader of every later term has it (§5.4). [CandidateLogUpToDate, §5.4.1]",
    ]);
}

#[test]
fn an_entry_without_a_quorum_explains_each_missing_voter() {
    // §5.2, §5.3: a majority decides.
    let run = led(
        5,
        230,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 205, "do": "crash", "replica": "S4" }, { "at_ms": 206, "do": "cut", "links": [["S1", "S5"]] }"#,
    );
    run.says(
        r#"{ "about": "entry", "index": 2 }"#,
        &[
            "Entry 2 of term 1, put x=3, is not committed: as far as S1 knows it is on 1 of 5.",
            "S1 counts S1: 1 of 5. It needs 3. [MajorityOfVoters, §5.2]",
            "It is in flight to S2, and would arrive at 240.000 ms.",
            "It is in flight to S3, and would arrive at 240.000 ms.",
            "S4 has been down since 205.000 ms. <- 205.000 S4 crashes",
            "The link from S1 to S5 is cut. <- 206.000 The link from S1 to S5 is cut",
        ],
    );
}

#[test]
fn answers_in_flight_show_their_arrival_time() {
    // §5.3
    let run = led(
        3,
        245,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }"#,
    );
    run.says(
        r#"{ "about": "entry", "index": 2 }"#,
        &[
            "Entry 2 of term 1, put x=3, is not committed: as far as S1 knows it is on 1 of 3.",
            "S1 counts S1: 1 of 3. It needs 2. [MajorityOfVoters, §5.2]",
            "S2 has it, and its answer would arrive at S1 at 260.000 ms.",
            "S3 has it, and its answer would arrive at S1 at 260.000 ms.",
        ],
    );
}

#[test]
fn an_entry_of_an_earlier_term_waits_for_one_of_the_leaders_own() {
    // §5.4.2, Figure 8
    let run = after(735, &of_the_menu("rules/commit-only-current-term"));
    run.says(r#"{ "about": "entry", "index": 1 }"#, &[
        "Entry 1 of term 1, put x=1, is not committed: it is on 4 of 5, but it is from term 1, and the leader is in term 3.",
        "S1 does not commit an entry from term 1 by counting copies: it can commit it only along with the next entry of term 3. [CommitOnlyCurrentTerm, §5.4.2] <- 720.000 S1 does not commit entry 1 by counting copies: it is from the earlier term 1",
        "S1 has no entry of term 3 yet. A client's put would add one.",
    ]);
}

#[test]
fn a_pending_entry_of_the_leaders_term_is_named() {
    // §5.4.2, Figure 8 (e)
    let run = after(765, &figure_8_e());
    run.says(r#"{ "about": "entry", "index": 1 }"#, &[
        "Entry 1 of term 1, put x=1, is not committed: it is on 4 of 5, but it is from term 1, and the leader is in term 3.",
        "S1 does not commit an entry from term 1 by counting copies: it can commit it only along with entry 2 of term 3. [CommitOnlyCurrentTerm, §5.4.2] <- 745.000 S1 does not commit entry 1 by counting copies: it is from the earlier term 1",
        "As far as S1 knows, entry 2 is on 1 of 5. It needs 3. [MajorityOfVoters, §5.2]",
        "S2 has it, and its answer would arrive at S1 at 785.000 ms.",
        "S3 has it, and its answer would arrive at S1 at 785.000 ms.",
        "S4 has it, and its answer would arrive at S1 at 785.000 ms.",
        "S5 has been down since 500.000 ms. <- 500.000 S5 crashes",
    ]);
}

#[test]
fn an_entry_committed_by_a_later_leader_commits_with_an_entry_of_that_term() {
    // §5.4.2, Figure 8 (e)
    let run = after(900, &figure_8_e());
    run.says(r#"{ "about": "entry", "index": 1 }"#, &[
        "Entry 1 of term 1, put x=1, is committed.",
        "S1 committed it at 785.000 ms as leader of term 3. It is from term 1, so it committed along with an entry from term 3. [CommitOnlyCurrentTerm, §5.4.2] <- 785.000 S1 commits up to entry 2",
        "It is on 4 of 5: S1, S2, S3 and S4.",
        "A majority had stored S1's log up to entry 2, which is from S1's own term, 3. Those replicas reject a candidate whose log is behind theirs. Once an entry is committed in a term, the leader of every later term has it (§5.4). [CandidateLogUpToDate, §5.4.1]",
    ]);
}

#[test]
fn without_a_leader_nothing_is_committed() {
    // §5.3
    let run = led(
        3,
        400,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 235, "do": "crash", "replica": "S1" }"#,
    );
    run.says(r#"{ "about": "entry", "index": 2 }"#, &[
        "Entry 2 of term 1, put x=3, is not committed: there is no leader to commit it.",
        "S1 created it as leader of term 1, but crashed before it had counted enough copies. <- 235.000 S1 crashes",
        "It is on 3 of 3: S1, S2 and S3.",
        "Earlier, S1 was the leader until it crashed. <- 235.000 S1 crashes",
        "S3's election timer runs out at 2,420.341 ms, unless it is reset. [RandomizedTimeouts, §5.2]",
        "S1 has been down since 235.000 ms. <- 235.000 S1 crashes",
    ]);
}

#[test]
fn followers_remove_an_entry_that_conflicts_with_the_leaders() {
    // §5.3, Figure 8 (c)
    let run = after(450, &of_the_menu("rules/commit-only-current-term"));
    run.says(r#"{ "about": "entry", "replica": "S1", "index": 1 }"#, &[
        "Entry 1 of term 1, put x=1, is not committed: the leader has a different entry there.",
        "S5 leads term 2, and its entry there is from term 2. The leader's log wins: a follower removes an entry that conflicts with the leader's, and all that follow it (§5.3). [TruncateOnlyOnConflict, §5.3] <- 430.000 S5 appends put x=2 at 1, term 2",
        "It is on 2 of 5: S1 and S2.",
        "S1 has been down since 300.000 ms. <- 300.000 S1 crashes",
    ]);
}

#[test]
fn an_entry_that_the_leader_lacks_is_removed_once_it_writes_there() {
    // §5.3
    let run = after(350, &of_the_menu("rules/commit-only-current-term"));
    run.says(r#"{ "about": "entry", "replica": "S1", "index": 1 }"#, &[
        "Entry 1 of term 1, put x=1, is not committed: the leader does not have it.",
        "S5 leads term 2, and its log ends at entry 0. The leader's log wins: a follower removes an entry that conflicts with the leader's, and all that follow it (§5.3). [TruncateOnlyOnConflict, §5.3] <- 350.000 S5 wins term 2 with votes from S3, S4, S5",
        "It is on 2 of 5: S1 and S2.",
        "S1 has been down since 300.000 ms. <- 300.000 S1 crashes",
    ]);
}

#[test]
fn explains_an_entry_that_the_replica_removed() {
    // §5.3: it conflicts with the leader's.
    let run = led(
        3,
        1300,
        r#"{ "at_ms": 200, "do": "isolate", "replica": "S1" }, { "at_ms": 210, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 220, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "y", "value": "4" }, { "at_ms": 300, "do": "time_out", "replica": "S2" }, { "at_ms": 600, "do": "heal" }"#,
    );
    run.says(r#"{ "about": "entry", "replica": "S1", "index": 3 }"#, &[
        "S1 holds no entry 3: its log ends at entry 2.",
        "S1 removed entries 2 to 3: entry 2 conflicted with the leader's. [TruncateOnlyOnConflict, §5.3] <- 760.000 S1 removes entries 2 to 3: entry 2 conflicts with the leader's",
        "Nor does the leader, S2: its log ends at entry 2.",
    ]);
}

#[test]
fn explains_an_entry_lost_in_a_crash() {
    // §5.1: what is not durable is gone.
    let run = after(
        460,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "disk": { "sync_ms_of": { "S3": 40 } }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 300, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 345, "do": "crash", "replica": "S3" }, { "at_ms": 350, "do": "cut", "links": [["S1", "S3"]] }, { "at_ms": 400, "do": "restart", "replica": "S3" }] }"#,
    );
    run.says(r#"{ "about": "entry", "replica": "S3", "index": 2 }"#, &["S3 holds no entry 2: its log ends at entry 1.", "S3 crashed and lost a write that was not durable. <- 345.000 S3 crashes and loses a write that was not durable", "The link from S1 to S3 is cut. <- 350.000 The link from S1 to S3 is cut"]);
}

#[test]
fn nobody_holds_an_entry_that_nobody_wrote() {
    // §5.3
    let run = led(3, 300, "");
    run.says(
        r#"{ "about": "entry", "replica": "S2", "index": 9 }"#,
        &[
            "S2 holds no entry 9: its log ends at entry 1.",
            "Nor does the leader, S1: its log ends at entry 1.",
        ],
    );
    run.says(r#"{ "about": "entry", "index": 9 }"#, &["S1 holds no entry 9: its log ends at entry 1."]);
}

#[test]
fn a_compacted_entry_is_committed() {
    // §7
    let run = led(
        3,
        600,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 500, "do": "compact", "replica": "S1" }"#,
    );
    run.says(r#"{ "about": "entry", "replica": "S1", "index": 2 }"#, &["Entry 2 is committed, and compacted on S1.", "S1's snapshot covers all entries up to 2, which are committed. <- 500.000 S1 compacts its log up to entry 2 into a snapshot of 22 bytes"]);
}

#[test]
fn a_leader_counts_its_own_copy_only_when_that_is_durable() {
    // §5.3
    let run = after(
        300,
        r#"{ "replicas": 1, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "disk": { "sync_ms": 100 }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 220, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }] }"#,
    );
    run.says(r#"{ "about": "entry", "replica": "S1", "index": 2 }"#, &["Entry 2 of term 1, put x=3, is not committed: as far as S1 knows it is on 0 of 1.", "S1 counts nobody: 0 of 1. It needs 1. [MajorityOfVoters, §5.2]", "S1 counts its own copy when that is durable: its next write is at 340.000 ms. [LeaderCountsItselfWhenDurable, dissertation §10.2.1]"]);
}

#[test]
fn a_follower_acknowledges_only_what_is_durable() {
    // §5.1
    let run = after(
        350,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "disk": { "sync_ms_of": { "S3": 40 } }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 300, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 301, "do": "crash", "replica": "S2" }] }"#,
    );
    run.says(r#"{ "about": "entry", "index": 2 }"#, &["Entry 2 of term 1, put x=3, is not committed: as far as S1 knows it is on 1 of 3.", "S1 counts S1: 1 of 3. It needs 2. [MajorityOfVoters, §5.2]", "S2 has been down since 301.000 ms. <- 301.000 S2 crashes", "S3 has it, and answers when it is on its disk: the next write is durable at 380.000 ms. [PersistBeforeReply, Figure 2]"]);
}

#[test]
fn a_joint_configuration_needs_a_majority_of_both_sets_of_voters() {
    // §6
    let run = after(
        305,
        r#"{ "replicas": 5, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "voters": ["S1", "S2", "S3"], "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 180, "do": "configure", "voters": ["S3", "S4", "S5"], "learners": [] }, { "at_ms": 265, "do": "crash", "replica": "S4" }, { "at_ms": 265, "do": "crash", "replica": "S5" }] }"#,
    );
    run.says(r#"{ "about": "entry", "index": 3 }"#, &["Entry 3 of term 1, configuration S1, S2, S3 and S3, S4, S5 jointly, is not committed: as far as S1 knows it is on 3 of 3 old voters and 1 of 3 new ones.", "S1 counts S1, S2 and S3: 3 of 3 old voters and 1 of 3 new ones. It needs 2 old and 2 new ones. [MajorityOfVoters, §5.2]", "S4 has been down since 265.000 ms. <- 265.000 S4 crashes", "S5 has been down since 265.000 ms. <- 265.000 S5 crashes"]);
}

#[test]
fn a_leader_that_is_no_voter_and_learners_do_not_count() {
    // Dissertation §4.2.2
    let run = after(
        340,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "voters": ["S1", "S2"], "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 180, "do": "add", "replica": "S3", "as": "learner" }, { "at_ms": 290, "do": "remove", "replica": "S1" }, { "at_ms": 305, "do": "crash", "replica": "S2" }] }"#,
    );
    run.says(r#"{ "about": "entry", "index": 3 }"#, &["Entry 3 of term 1, configuration S2; learning S3, is not committed: as far as S1 knows it is on 0 of 1.", "S1 counts nobody: 0 of 1. It needs 1. [MajorityOfVoters, §5.2]", "S2 has been down since 305.000 ms. <- 305.000 S2 crashes", "S3 is a learner: its copy does not count.", "S1 is not a voter in the configuration of entry 3. [RemovedLeaderDoesNotCount, dissertation §4.2.2]"]);
}

#[test]
fn a_follower_whose_log_differs_is_probed_first() {
    // §5.3: the consistency check.
    let run = after(900, &of_the_menu("rules/commit-only-current-term"));
    run.says(r#"{ "about": "entry", "index": 1 }"#, &[
        "Entry 1 of term 2, put x=2, is not committed: as far as S5 knows it is on 1 of 5.",
        "S5 counts S5: 1 of 5. It needs 3. [MajorityOfVoters, §5.2]",
        "S1 has been down since 740.000 ms. <- 740.000 S1 crashes",
        "S5 is probing for where S2's log matches its own, now at nextIndex 2, and retries at 1,070.000 ms at the latest. [ConsistencyCheck, §5.3] <- 890.000 S2 rejects entries from S5: they follow entry 1 of term 2, and S2's is from term 1",
        "S5 is probing for where S3's log matches its own, now at nextIndex 2, and retries at 1,070.000 ms at the latest. [ConsistencyCheck, §5.3] <- 890.000 S3 rejects entries from S5: they follow entry 1 of term 2, and S3's is from term 1",
        "S5 is probing for where S4's log matches its own, now at nextIndex 2, and retries at 1,070.000 ms at the latest. [ConsistencyCheck, §5.3] <- 890.000 S4 rejects entries from S5: they follow entry 1 of term 2, and S4's is from term 1",
        "S5 does not commit an entry from term 2 by counting copies: it can commit it only along with the next entry of term 4. [CommitOnlyCurrentTerm, §5.4.2] <- 870.000 S5 wins term 4 with votes from S2, S3, S5",
    ]);
}

#[test]
fn a_follower_that_needs_a_snapshot_gets_that_first() {
    // §7
    let run = after(
        2145,
        r#"{ "revision": 1, "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200, "snapshot_chunk": 8 }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 150, "do": "isolate", "replica": "S3" }, { "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 300, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 2000, "do": "compact", "replica": "S1" }, { "at_ms": 2010, "do": "heal" }, { "at_ms": 2020, "do": "crash", "replica": "S2" }, { "at_ms": 2015, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }] }"#,
    );
    run.says(r#"{ "about": "entry", "index": 4 }"#, &[
        "Entry 4 of term 1, put x=3, is not committed: as far as S1 knows it is on 1 of 3.",
        "S1 counts S1: 1 of 3. It needs 2. [MajorityOfVoters, §5.2]",
        "S2 has been down since 2,020.000 ms. <- 2,020.000 S2 crashes",
        "S3 first needs S1's snapshot up to entry 3, and has confirmed 0 of its 22 bytes. <- 2,120.000 S1 sends S3 its snapshot up to entry 3: what S3 lacks is compacted",
    ]);
}

#[test]
fn an_entry_that_was_lost_is_sent_again() {
    // §5.3
    let run = led(
        2,
        270,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 221, "do": "cut", "links": [["S1", "S2"]] }, { "at_ms": 245, "do": "heal" }"#,
    );
    run.says(r#"{ "about": "entry", "index": 2 }"#, &["Entry 2 of term 1, put x=3, is not committed: as far as S1 knows it is on 1 of 2.", "S1 counts S1: 1 of 2. It needs 2. [MajorityOfVoters, §5.2]", "S1 has sent it to S2, which does not hold it; S1 contacts S2 again at 420.000 ms at the latest. <- 240.000 S1's AppendEntries to S2 is blocked by a cut link"]);
}

#[test]
fn an_answer_that_was_lost_is_asked_for_again() {
    // §5.3
    let run = led(
        2,
        290,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 241, "do": "cut", "links": [["S2", "S1"]] }, { "at_ms": 265, "do": "heal" }"#,
    );
    run.says(r#"{ "about": "entry", "index": 2 }"#, &["Entry 2 of term 1, put x=3, is not committed: as far as S1 knows it is on 1 of 2.", "S1 counts S1: 1 of 2. It needs 2. [MajorityOfVoters, §5.2]", "S2 has it, but S1 does not know that yet: it contacts S2 again at 420.000 ms at the latest. <- 260.000 S2's AppendEntries answer to S1 is blocked by a cut link"]);
}

#[test]
fn a_leader_that_was_deposed_is_told_of_the_later_term() {
    // §5.1
    let run = led(
        3,
        335,
        r#"{ "at_ms": 200, "do": "isolate", "replica": "S1" }, { "at_ms": 210, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 300, "do": "time_out", "replica": "S2" }"#,
    );
    run.says(r#"{ "about": "entry", "replica": "S1", "index": 2 }"#, &["Entry 2 of term 1, put x=3, is not committed: as far as S1 knows it is on 1 of 3.", "S1 counts S1: 1 of 3. It needs 2. [MajorityOfVoters, §5.2]", "The link from S1 to S2 is cut. <- 200.000 S1 is cut off from the rest", "The link from S1 to S3 is cut. <- 200.000 S1 is cut off from the rest", "S3 is in term 2: S1 steps down as soon as it hears of that. [StepDownOnHigherTerm, §5.1] <- 320.000 S3 enters term 2"]);
}

#[test]
fn an_entry_compacted_by_the_leader_is_committed_if_the_logs_match() {
    // §7
    let run = after(
        2005,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 265, "do": "isolate", "replica": "S3" }, { "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 300, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "4" }, { "at_ms": 2000, "do": "compact", "replica": "S1" }, { "at_ms": 2000, "do": "compact", "replica": "S2" }] }"#,
    );
    run.says(r#"{ "about": "entry", "replica": "S3", "index": 2 }"#, &[
        "Entry 2 of term 1, put x=3, is committed, but S3 does not know it yet.",
        "The link from S1 to S3 is cut. <- 265.000 S3 is cut off from the rest",
        "S1 committed it at 260.000 ms. <- 260.000 S1 commits up to entry 2",
        "It is on 3 of 3: S1, S2 and S3.",
        "A majority had stored S1's log up to entry 2, which is from S1's own term, 1. Those replicas reject a candidate whose log is behind theirs. Once an entry is committed in a term, the leader of every later term has it (§5.4). [CandidateLogUpToDate, §5.4.1]",
    ]);
}

#[test]
fn an_entry_compacted_by_all_others_is_identified_from_their_writes() {
    // §5.3, §7
    let run = after(
        2005,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 245, "do": "isolate", "replica": "S3" }, { "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 300, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "4" }, { "at_ms": 2000, "do": "compact", "replica": "S1" }, { "at_ms": 2000, "do": "compact", "replica": "S2" }] }"#,
    );
    run.says(r#"{ "about": "entry", "replica": "S3", "index": 2 }"#, &[
        "Entry 2 of term 1, put x=3, is committed, but S3 does not know it yet.",
        "The link from S1 to S3 is cut. <- 245.000 S3 is cut off from the rest",
        "S1 committed it at 260.000 ms. <- 260.000 S1 commits up to entry 2",
        "It is on 3 of 3: S1, S2 and S3.",
        "A majority had stored S1's log up to entry 2, which is from S1's own term, 1. Those replicas reject a candidate whose log is behind theirs. Once an entry is committed in a term, the leader of every later term has it (§5.4). [CandidateLogUpToDate, §5.4.1]",
    ]);
}

/// §5.6: a blocked replica's timers are paused, and it reads waiting messages first once its disk is done.
#[test]
fn a_leader_blocked_on_its_disk_is_given_no_times_in_the_past() {
    let run = after(1500, &of_the_menu("slow-disk"));
    run.says(r#"{ "about": "entry", "replica": "S1", "index": 3 }"#, &["Entry 3 of term 1, put color=red, is not committed: as far as S1 knows it is on 0 of 5.", "S1 counts nobody: 0 of 5. It needs 3. [MajorityOfVoters, §5.2]", "S1 counts its own copy when that is durable: its next write is at 2,711.484 ms. [LeaderCountsItselfWhenDurable, dissertation §10.2.1]", "S2's AppendEntries answer has arrived at S1, which reads it when its disk is done, at 2,711.484 ms at the earliest.", "S3's AppendEntries answer has arrived at S1, which reads it when its disk is done, at 2,711.484 ms at the earliest.", "S4's AppendEntries answer has arrived at S1, which reads it when its disk is done, at 2,711.484 ms at the earliest.", "S5's AppendEntries answer has arrived at S1, which reads it when its disk is done, at 2,711.484 ms at the earliest."]);
}

#[test]
fn an_entry_that_the_leader_has_compacted_is_not_sent_any_more() {
    // §7
    let run = led(
        3,
        2500,
        r#"{ "at_ms": 150, "do": "crash", "replica": "S3" }, { "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" },
           { "at_ms": 240, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "y", "value": "4" },
           { "at_ms": 2400, "do": "compact", "replica": "S1" }"#,
    );
    run.says(
        r#"{ "about": "entry", "replica": "S3", "index": 2 }"#,
        &[
            "S3 holds no entry 2: its log ends at entry 1.",
            "S3 has been down since 150.000 ms. <- 150.000 S3 crashes",
            "The leader, S1, has compacted it and can only send its snapshot.",
        ],
    );
}

#[test]
fn a_crash_before_an_entry_was_written_did_not_lose_it() {
    // §5.1: S3 crashes with its vote unwritten, and is cut off when the entry is sent.
    let run = after(
        460,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "disk": { "sync_ms_of": { "S3": 40 } }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 80, "do": "crash", "replica": "S3" }, { "at_ms": 90, "do": "restart", "replica": "S3" }, { "at_ms": 295, "do": "cut", "links": [["S1", "S3"]] }, { "at_ms": 300, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }] }"#,
    );
    run.says(
        r#"{ "about": "entry", "replica": "S3", "index": 2 }"#,
        &[
            "S3 holds no entry 2: its log ends at entry 1.",
            "The link from S1 to S3 is cut. <- 295.000 The link from S1 to S3 is cut",
        ],
    );
}

#[test]
fn an_entry_lost_in_a_crash_is_not_reported_as_lost_in_the_network() {
    // §5.1
    let run = after(
        375,
        r#"{ "replicas": 3, "clients": 2, "network": { "latency_ms": [20, 20] }, "raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 }, "disk": { "sync_ms_of": { "S3": 40 } }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }, { "at_ms": 300, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 310, "do": "crash", "replica": "S2" }, { "at_ms": 345, "do": "crash", "replica": "S3" }, { "at_ms": 360, "do": "restart", "replica": "S3" }] }"#,
    );
    run.says(
        r#"{ "about": "entry", "index": 2 }"#,
        &[
            "Entry 2 of term 1, put x=3, is not committed: as far as S1 knows it is on 1 of 3.",
            "S1 counts S1: 1 of 3. It needs 2. [MajorityOfVoters, §5.2]",
            "S2 has been down since 310.000 ms. <- 310.000 S2 crashes",
            "S1 has sent it to S3, which does not hold it; S1 contacts S3 again at 520.000 ms at the latest.",
        ],
    );
}

#[test]
fn a_leader_learns_of_a_copy_from_the_answer_to_its_message_in_flight() {
    // §5.3
    let run = led(
        2,
        430,
        r#"{ "at_ms": 200, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }, { "at_ms": 241, "do": "cut", "links": [["S2", "S1"]] }, { "at_ms": 265, "do": "heal" }"#,
    );
    run.says(r#"{ "about": "entry", "index": 2 }"#, &["Entry 2 of term 1, put x=3, is not committed: as far as S1 knows it is on 1 of 2.", "S1 counts S1: 1 of 2. It needs 2. [MajorityOfVoters, §5.2]", "S2 has it, but S1 does not know that yet: its next message would arrive at S2 at 440.000 ms. <- 260.000 S2's AppendEntries answer to S1 is blocked by a cut link"]);
}
