//! Figures 2 and 13 of the Raft paper, as rules for one call of one replica. Each compares the state before and after
//! the call. The logs in those states are whole, so the rules of Figure 2 need not know about snapshots.
//!
//! A rule demands only what the paper or the starter plainly states, and `tests/habits.rs` has correct code that comes
//! close to breaking one. Among our replicas, wrong fields and verdicts in a message are left to the checks of
//! `playground-programs`. Whatever a correct Raft might do too belongs in `causes.rs`.

mod append_entries;
mod catch_up;
mod clients;
mod compaction;
mod indexes;
mod install_snapshot;
mod replication;
mod request_vote;
mod state;
mod timers;

pub(crate) use append_entries::fits;
pub(crate) use catch_up::{Peer, request_inside_snapshot_is_accepted};

use crate::Step;
use crate::rule::Rule;

/// Each rule, after the step that asks for its code. The first broken one is reported, so causes come before effects.
pub(crate) const RULES: &[(Step, Rule)] = &[
    (Step::Snapshot, compaction::start_restores_snapshot),
    (Step::Vote, state::start_keeps_what_was_saved),
    (Step::Vote, state::higher_term_is_adopted),
    (Step::Snapshot, install_snapshot::request_is_answered),
    (Step::Election, request_vote::election_begins_a_term),
    (Step::Election, state::leader_stays_until_higher_term),
    (Step::Vote, request_vote::one_vote_per_term),
    (Step::Append, append_entries::old_leader_is_ignored),
    (Step::Append, append_entries::current_leader_is_followed),
    (Step::Snapshot, install_snapshot::outdated_snapshot_undoes_nothing),
    (Step::Snapshot, compaction::snapshot_is_of_committed_entries),
    (Step::Snapshot, compaction::replica_compacts),
    (Step::Snapshot, install_snapshot::follower_takes_snapshot),
    (Step::Snapshot, compaction::placeholder_has_term_of_snapshot),
    (Step::Snapshot, install_snapshot::follower_applies_snapshot),
    (Step::Snapshot, install_snapshot::response_names_snapshot),
    (Step::Snapshot, compaction::snapshot_is_saved),
    (Step::Snapshot, indexes::candidate_names_last_entry),
    (Step::Snapshot, indexes::voter_compares_last_entry),
    (Step::Snapshot, indexes::follower_finds_previous_entry),
    (Step::Append, append_entries::rejected_request_changes_nothing),
    (Step::Append, append_entries::follower_takes_entries),
    (Step::Append, append_entries::follower_commits),
    (Step::Election, request_vote::majority_elects),
    (Step::Election, replication::only_leader_appends),
    (Step::Election, replication::leader_sends_its_log),
    (Step::Snapshot, install_snapshot::leader_sends_its_snapshot),
    (Step::Snapshot, catch_up::leader_moves_past_snapshot),
    (Step::Snapshot, catch_up::lagging_peer_gets_snapshot),
    (Step::Election, timers::timer_is_reset),
    (Step::Election, timers::rejection_leaves_timer),
    (Step::Election, timers::timer_keeps_running),
    (Step::Commit, replication::leader_commits_only_with_majority),
    (Step::Commit, replication::leader_commits_at_once),
    (Step::Commit, state::committed_entries_are_applied),
    (Step::Commit, clients::applied_put_is_answered),
    (Step::Commit, clients::answer_has_right_value),
    (Step::Commit, clients::appended_put_is_not_redirected),
    (Step::Crash, state::state_is_saved_first),
];
