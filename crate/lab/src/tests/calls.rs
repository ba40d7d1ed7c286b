//! Mistakes that only the state shows, each in the call that makes it.

use super::{Change, assert_fails, assert_passes, change_messages, deliver, failure, run};
use crate::process::Input;
use crate::search::OtherPanic;
use crate::{AppendEntries, AppendEntriesResponse, Command, Entry, Message, RequestVoteResponse, Role, Step};

#[test]
fn a_candidate_clears_its_vote_when_it_follows() {
    let change: Change = |raft, input| {
        if let Input::Message(_, Message::AppendEntries(request)) = &input
            && (request.term, Role::Candidate) == (raft.state.current_term, raft.state.role)
        {
            raft.state.voted_for = None;
        }
        Some(input)
    };
    assert_fails(Step::Election, &["Vote changed", "role: Candidate", ": AppendEntries {"], change);
}

#[test]
fn entries_stay_after_a_conflict() {
    let change: Change = |raft, input| {
        let old = raft.state.log.clone();
        deliver(raft, input);
        raft.state.log.extend(old.into_iter().skip(raft.state.log.len()));
        None
    };
    assert_fails(Step::Append, &["Conflict accepted", "keeps old entries", "Its log should be"], change);
}

#[test]
fn the_term_of_a_response_is_ignored() {
    let change: Change = |raft, input| match &input {
        Input::Message(_, Message::AppendEntriesResponse(response))
            if response.term > raft.state.current_term =>
        {
            None
        }
        _ => Some(input),
    };
    assert_fails(Step::Election, &["Term not adopted", ": AppendEntriesResponse {"], change);
}

#[test]
fn a_late_request_lowers_the_commit_index_which_step_1_does_not_judge() {
    let change: Change = |raft, input| {
        if let Input::Message(_, Message::AppendEntries(request)) = &input
            && request.term == raft.state.current_term
            && request.prev_log_index <= raft.state.commit_index
        {
            raft.state.commit_index = raft.state.commit_index.min(request.leader_commit);
        }
        Some(input)
    };
    assert_passes(Step::Vote, change);
    assert_fails(Step::Append, &["Commit index falls"], change);
}

#[test]
fn a_denied_vote_resets_the_timer() {
    assert_fails(
        Step::Election,
        &["Denied vote postpones the election", "vote_granted: false"],
        |raft, input| {
            if matches!(input, Input::Message(_, Message::RequestVote(_))) && raft.state.role != Role::Leader
            {
                raft.host.set_timer_ms(900);
            }
            Some(input)
        },
    );
}

#[test]
fn a_vote_is_ignored_while_the_leader_is_alive() {
    assert_fails(Step::Vote, &["The task asks for that even while a leader is alive"], |raft, input| {
        if let Input::Message(from, Message::RequestVote(_)) = input
            && raft.state.leader.is_some()
        {
            raft.host.send(from, RequestVoteResponse { term: raft.state.current_term, vote_granted: false });
            return None;
        }
        Some(input)
    });
}

#[test]
fn an_unchecked_heartbeat_is_graver_than_its_missed_commit() {
    assert_fails(Step::Append, &["Gap accepted"], |raft, input| {
        let Input::Message(from, Message::AppendEntries(request)) = &input else { return Some(input) };
        if !request.entries.is_empty() || request.term != raft.state.current_term {
            return Some(input);
        }

        (raft.state.role, raft.state.leader) = (Role::Follower, Some(*from));
        let (term, match_index) = (request.term, request.prev_log_index);
        raft.host.send(*from, AppendEntriesResponse { term, success: true, match_index, commit_index: 0 });
        raft.host.set_timer_ms(800);
        None
    });
}

#[test]
fn a_wrong_request_is_reported_in_place_of_the_later_panic() {
    let change: Change = |raft, input| {
        if let Input::Message(_, Message::RequestVote(_)) = input {
            assert_ne!(raft.next_index.get(&1), Some(&99), "the consequence");
        }
        if !matches!(input, Input::Timeout) || raft.state.role != Role::Leader {
            return Some(input);
        }

        let term = raft.state.current_term;
        let entries = vec![Entry::new(term, Command::NoOp)];
        raft.host
            .send(1, AppendEntries { term, prev_log_index: 0, prev_log_term: 0, entries, leader_commit: 0 });
        raft.next_index.insert(1, 99);
        raft.host.set_timer_ms(150);
        None
    };
    assert_fails(Step::Vote, &["Wrong entries", "not the ones after prev_log_index 0"], change);
    assert_eq!(run(Step::Vote, change).other_panic, Some(OtherPanic::Later));
}

#[test]
fn a_follower_does_not_apply() {
    assert_fails(Step::Commit, &["Committed entry not applied", "ends with commit_index"], |raft, input| {
        let store = raft.state.store.clone();
        deliver(raft, input);
        if raft.state.role == Role::Follower {
            raft.state.store = store;
        }
        None
    });
}

#[test]
fn a_former_leader_redirects_its_waiting_requests() {
    assert_fails(Step::Commit, &["Wrong redirect", "apply the put twice"], |raft, input| {
        if matches!(&input, Input::Message(_, message) if message.term() > raft.state.current_term) {
            for request in std::mem::take(&mut raft.waiting).into_values() {
                raft.host.redirect(request, None);
            }
        }
        Some(input)
    });
}

#[test]
fn a_run_that_breaks_a_rule_is_shortened() {
    let (report, playback) = failure(Step::Vote, |raft, input| {
        let is_request = matches!(input, Input::Message(_, Message::RequestVote(_)));
        deliver(raft, input);
        raft.state.voted_for.take_if(|_| is_request);
        None
    })
    .unwrap();

    assert!(report.contains("Vote not recorded"), "{report}");
    let header: serde_json::Value = serde_json::from_str(playback.lines().next().unwrap()).unwrap();
    assert_eq!(header["members"].as_array().unwrap().len(), 3);
}

#[test]
fn a_leader_wins_again_when_a_late_vote_arrives() {
    let expected =
        ["Commit missed", "likely cause", "late vote", "This earlier call", ": RequestVoteResponse {"];
    assert_fails(Step::Cluster, &expected, |raft, input| {
        if let Input::Message(_, Message::RequestVoteResponse(response)) = &input
            && (response.term, Role::Leader) == (raft.state.current_term, raft.state.role)
        {
            raft.state.role = Role::Candidate;
        }
        Some(input)
    });
}

#[test]
fn a_rejection_clears_the_match_index() {
    assert_fails(Step::Cluster, &["Commit missed", "for a rejection at"], |raft, input| {
        if let Input::Message(from, Message::AppendEntriesResponse(response)) = &input
            && response.term == raft.state.current_term
            && !response.success
        {
            raft.match_index.insert(*from, 0);
        }
        Some(input)
    });
}

#[test]
fn a_late_response_lowers_the_match_index() {
    assert_fails(
        Step::Commit,
        &["Commit missed", "likely cause", "for a late response at"],
        |raft, input| {
            if let Input::Message(from, Message::AppendEntriesResponse(response)) = &input
                && response.term == raft.state.current_term
                && response.success
            {
                raft.match_index.insert(*from, 0);
            }
            Some(input)
        },
    );
}

#[test]
fn a_leader_that_does_not_commit_at_once_is_told_the_demand() {
    let expected = ["Commit missed", "The task asks", "not at its next timeout"];
    assert_fails(Step::Commit, &expected, |raft, input| match input {
        Input::Message(from, Message::AppendEntriesResponse(response))
            if response.success && response.term == raft.state.current_term =>
        {
            raft.match_index.insert(from, response.match_index);
            None
        }
        other => Some(other),
    });
}

#[test]
fn a_broken_rule_names_the_restart_before_it() {
    let expected = ["Applied out of order", "0000 restarts.", "its store is empty"];
    assert_fails(Step::Crash, &expected, |raft, input| {
        let is_new = raft.state.leader.is_none() && raft.state.commit_index == 0;
        if is_new && raft.state.role == Role::Follower && raft.state.current_term > 0 {
            raft.last_applied = raft.state.log.len() - 1;
        }
        Some(input)
    });
}

#[test]
fn entries_are_sent_with_the_current_term() {
    assert_fails(Step::Election, &["Wrong entries", "but that entry has term"], |raft, input| {
        deliver(raft, input);
        change_messages(|message| {
            if let Message::AppendEntries(request) = message {
                request.entries.iter_mut().for_each(|entry| entry.term = request.term);
            }
        });
        None
    });
}
