//! Majorities that are only right for five replicas. The other schedules would pass them, so these tests skip those.

use playground_programs::engine::action::Action::Scenario;
use playground_raft::raft::NodeSet;
use playground_sim::sim::Action;

use super::{Change, assert_fails_with, deliver, only_smaller};
use crate::process::Input;
use crate::steps::SEEDS_OF_SMALLER;
use crate::{Message, Role, Step};

#[track_caller]
fn assert_fails_alone_and_among_ours(step: Step, expected: &[&str], change: Change) {
    for step in [step, Step::Cluster] {
        assert_fails_with(step, only_smaller(step, SEEDS_OF_SMALLER), expected, change);
    }
}

#[test]
fn a_leader_commits_with_two_of_four() {
    let expected = ["Commit without a majority", "a majority is 3 of 4"];
    assert_fails_alone_and_among_ours(Step::Commit, &expected, |raft, input| {
        deliver(raft, input);
        if raft.state.role != Role::Leader {
            return None;
        }

        let mut indexes =
            Vec::from_iter(raft.match_index.values().copied().chain([raft.state.log.len() - 1]));
        indexes.sort_unstable();
        let median = indexes[indexes.len() / 2];
        if raft.state.log[median].term == raft.state.current_term {
            raft.state.commit_index = raft.state.commit_index.max(median);
        }
        None
    });
}

#[test]
fn a_candidate_wins_with_two_of_four() {
    let expected = ["No majority", "2 of the 4 votes"];
    assert_fails_alone_and_among_ours(Step::Election, &expected, |raft, input| {
        if raft.host.peers().len() == 3 {
            raft.votes.insert(4);
        }
        Some(input)
    });
}

#[test]
fn a_candidate_waits_for_three_votes_of_three() {
    assert_fails_alone_and_among_ours(Step::Election, &["2 of the 3 votes"], |raft, input| match &input {
        Input::Message(from, Message::RequestVoteResponse(response))
            if response.vote_granted && response.term == raft.state.current_term && raft.votes.len() < 2 =>
        {
            raft.votes.insert(*from);
            None
        }
        _ => Some(input),
    });
}

#[test]
fn every_schedule_leaves_a_majority_up() {
    for schedule in
        [Step::Commit, Step::Crash, Step::Cluster].map(|step| step.further_schedules(200)).concat()
    {
        let mut down = NodeSet::default();
        for timed in &schedule.script {
            match timed.action {
                Scenario(Action::Crash(id) | Action::CrashTorn(id)) => down = down.with(NodeSet::only(id)),
                Scenario(Action::Restart(id)) => down = down.without(NodeSet::only(id)),
                _ => {}
            }
        }
        assert!(2 * down.len() < schedule.replicas.into(), "{schedule:?}");
    }
}
