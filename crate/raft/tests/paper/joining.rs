//! A former member returns with an empty disk. Each case shows what it does with an invitation, and without one.

use playground_raft::raft::{
    Change, ChangeRefusal, Configuration, Event, Invitation, InvitationRequest, LogIndex, Message, Micros,
    Role, Term, VoteRefusal,
};

use super::messages::{
    append, append_of, configured, entry, granted, matched, of_round, refused, s, set, vote_request, voters,
};
use super::node_rig::{Setup, cluster_of};

/// S1 was the only founder. It was removed by entry 3, of term 2.
fn founder(is_invited: bool) -> Setup {
    let setup = cluster_of(1).among(3);
    if is_invited { setup.invited(Invitation::new(Term(2), LogIndex(3))) } else { setup }
}

/// The start of the log, when S1 was still the only voter.
fn old_entries() -> Message {
    let with_learners = Configuration { learners: set(&[2, 3]), ..voters(&[1]) };
    append_of(2, (0, 0), vec![entry(1), configured(1, with_learners)], 4)
}

#[test]
fn an_invited_founder_does_not_create_the_cluster_again() {
    for (is_invited, role) in [(true, Role::Follower), (false, Role::Leader)] {
        let mut node = founder(is_invited).follower();
        node.times_out();
        assert_eq!((node.role(), node.is_outside()), (role, is_invited));
    }
}

#[test]
fn it_starts_no_election_in_an_old_configuration_even_after_a_restart() {
    for (is_invited, role) in [(true, Role::Follower), (false, Role::Leader)] {
        let mut node = founder(is_invited).follower();
        node.hears(2, old_entries());
        assert_eq!(node.durable(), (2, None, vec![1, 1]));

        node.crashes_and_restarts();
        node.times_out();
        assert_eq!(node.role(), role);
    }
}

#[test]
fn it_does_not_vote_for_a_candidate_that_missed_its_removal() {
    for (is_invited, last_index, vote) in
        [(true, 2, refused(3)), (true, 3, granted(3)), (false, 2, granted(3))]
    {
        let mut node = founder(is_invited).follower();
        assert_eq!(node.hears(3, vote_request(3, last_index, 2)), [(s(3), vote)]);
    }
}

#[test]
fn its_rejection_names_its_real_last_entry() {
    let mut node = founder(true).follower();
    node.hears(3, vote_request(3, 2, 2));

    let why = VoteRefusal::LogBehind { theirs: (Term(2), LogIndex(2)), mine: (Term::ZERO, LogIndex::ZERO) };
    assert!(node.events().contains(&Event::VoteRefused { to: s(3), why }));
}

#[test]
fn it_stores_nothing_for_an_earlier_leader() {
    for (is_invited, terms) in [(true, vec![]), (false, vec![1])] {
        let mut node = founder(is_invited).follower();
        node.hears(3, append(1, (0, 0), &[1], 0));
        assert_eq!(node.terms(), terms);
    }
}

#[test]
fn it_starts_elections_again_once_it_is_added() {
    let mut node = founder(true).follower();
    node.hears(2, old_entries());
    assert_eq!(node.deadline(), Micros::NEVER);

    let changes = vec![configured(2, voters(&[2, 3])), configured(2, voters(&[1, 2, 3]))];
    node.hears(2, append_of(2, (2, 1), changes, 4));
    node.times_out();
    assert_eq!(node.role(), Role::Candidate);

    node.crashes_and_restarts();
    assert_eq!((node.term(), node.voted_for()), (3, Some(s(1))));
}

#[test]
fn a_leader_invites_a_replica_only_after_its_removal_is_committed() {
    let mut leader = cluster_of(3).leader();
    leader.hears(2, matched(1, 1));
    assert_eq!(leader.invites(3), None);

    leader.is_to(Change::Remove(s(3)));
    assert_eq!(leader.invites(3), None);

    leader.hears(2, matched(1, 2));
    assert_eq!(leader.invites(3), Some(Invitation::new(Term(1), LogIndex(2))));
}

#[test]
fn each_invitation_needs_a_round_that_started_after_its_request() {
    let mut leader = cluster_of(3).among(4).leader();
    leader.hears(2, matched(1, 1));

    for round in [1, 2] {
        let mut request = InvitationRequest::new(s(4));
        assert_eq!(leader.is_asked_for(&mut request), None);
        leader.hears(2, of_round(round - 1, matched(1, 1)));
        assert_eq!(leader.is_asked_for(&mut request), None);

        leader.hears(2, of_round(round, matched(1, 1)));
        assert_eq!(leader.is_asked_for(&mut request), Some(Invitation::new(Term(1), LogIndex(1))));
    }
}

#[test]
fn a_request_is_answered_only_once() {
    let mut leader = cluster_of(1).among(2).follower();
    leader.times_out();
    let mut request = InvitationRequest::new(s(2));

    assert!(leader.is_asked_for(&mut request).is_some());
    assert_eq!(leader.is_asked_for(&mut request), None);
}

#[test]
fn a_lone_voter_invites_at_once_but_no_member_and_no_id_outside_the_roster() {
    let mut leader = cluster_of(1).among(2).follower();
    leader.times_out();

    let invited =
        [1, 2, 3, 34].map(|number| leader.is_asked_for(&mut InvitationRequest::new(s(number))).is_some());
    assert_eq!(invited, [false, true, false, false]);
}

#[test]
fn a_change_with_an_id_outside_the_roster_is_refused_and_cancels_nothing() {
    for id in [s(5), s(34), s(255)] {
        for change in [
            Change::Remove(id),
            Change::AddVoter(id),
            Change::AddLearner(id),
            Change::Replace { old: s(3), new: id },
            Change::Replace { old: id, new: s(4) },
        ] {
            let mut leader = cluster_of(3).among(4).leader();
            leader.hears(2, matched(1, 1));
            leader.is_to(Change::AddVoter(s(4)));
            leader.hears(2, matched(1, 2));

            assert_eq!(leader.is_to(change), []);
            assert_eq!(
                leader.events().last(),
                Some(&Event::ChangeRefused { why: ChangeRefusal::Nothing }),
                "{change:?}"
            );
        }
    }
}
