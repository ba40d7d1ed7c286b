//! Programs that know only Figure 2 of the paper can be peers of our replica.

use raft_playground::standalone::StandaloneReplica;
use serde_json::{Value, json};

use super::host::status;
use super::words::{CLIENT, datagram, member, value};

const NOW: f64 = 1_000.0;

fn hears(replica: &mut StandaloneReplica, from: &str, kind: &str, fields: &Value) -> Vec<Value> {
    let output = replica.receive(&datagram(from, kind, fields).to_string(), NOW);
    assert_eq!(output.refused, None);
    output.messages.iter().map(value).collect()
}

fn elect(replica: &mut StandaloneReplica, term: u64) {
    replica.tick(NOW * term as f64);
    for voter in ["0001", "0002"] {
        hears(replica, voter, "RequestVoteResponse", &json!({ "term": term, "voteGranted": true }));
    }
}

fn append(entries: &Value) -> Value {
    json!({ "term": 1, "leaderId": "0001", "prevLogIndex": 0, "prevLogTerm": 0, "entries": entries, "leaderCommit": 1 })
}

#[test]
fn a_follower_answers_both_calls_and_ignores_unknown_fields() {
    let mut replica = member("0000", &json!({}));
    let vote = json!({ "term": 1, "candidateId": "0001", "lastLogIndex": 0, "lastLogTerm": 0, "MID": 7 });
    assert_eq!(hears(&mut replica, "0001", "RequestVote", &vote)[0]["voteGranted"], true);
    let entries = json!([{ "term": 1, "key": "x", "value": "3", "client": CLIENT }]);
    assert_eq!(hears(&mut replica, "0001", "AppendEntries", &append(&entries))[0]["matchIndex"], 1);
    assert_eq!(
        value(&replica.durable())["entries"],
        json!([{ "term": 1, "op": "put", "key": "x", "value": "3" }])
    );
}

#[test]
fn a_bare_success_counts_for_the_least_that_it_can_mean() {
    let mut replica = member("0000", &json!({}));
    elect(&mut replica, 1);
    let committed_after_successes = |replica: &mut StandaloneReplica| {
        for follower in ["0001", "0002"] {
            hears(replica, follower, "AppendEntriesResponse", &json!({ "term": 1, "success": true }));
        }
        status(replica)["commitIndex"].clone()
    };
    assert_eq!(committed_after_successes(&mut replica), 1, "the no-op");
    for mid in ["a", "b"] {
        hears(&mut replica, CLIENT, "put", &json!({ "MID": mid, "key": "x", "value": mid }));
    }
    assert_eq!(committed_after_successes(&mut replica), 2, "the second put may have been lost");
    assert_eq!(committed_after_successes(&mut replica), 3);
}

#[test]
fn a_bare_refusal_backs_up_by_one_entry() {
    let mut replica = member("0000", &json!({}));
    let entry = json!({ "term": 1, "op": "no_op" });
    hears(&mut replica, "0001", "AppendEntries", &append(&json!([entry, entry])));
    elect(&mut replica, 2);
    for previous in [1, 0] {
        let again =
            hears(&mut replica, "0003", "AppendEntriesResponse", &json!({ "term": 2, "success": false }));
        assert_eq!(again[0]["prevLogIndex"], previous);
    }
}
