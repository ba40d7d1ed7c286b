//! Messages that no honest replica could send are ignored and reported with a reason. The fault model is
//! crashes, and a network that loses, repeats, delays and reorders (§2, §5.1).

use std::ops::Range;

use playground_raft::raft::{
    Configuration, Event, Impossibility, LogIndex, Message, NodeSet, Role, Rule, Term,
};

use super::messages::{
    append, append_of, configured, conflict, granted, install, matched, of_round, pre_granted, pre_vote,
    received, received_whole, s, set, timeout_now, vote_request, voters,
};
use super::node_rig::{Rig, Setup, cluster_of};

/// The first number that is too large.
const BEYOND: u64 = 1 << 53;

/// Asserts that a message from S2 changes nothing, gets no answer, and is reported with its reason.
fn ignores(rig: &mut Rig, message: &Message, why: Impossibility) {
    let before = state(rig);
    rig.events();
    assert_eq!(rig.hears(2, message.clone()), [], "an answer to {message:?}");
    assert_eq!(state(rig), before, "after {message:?}");
    assert_eq!(rig.events(), [Event::Impossible { from: s(2), why }], "{message:?}");
}

type State = (Role, u64, Vec<u64>, u64, (u64, u64));

fn state(rig: &Rig) -> State {
    (rig.role(), rig.term(), rig.terms(), rig.commit(), rig.base())
}

fn in_every_role(setup: &Setup) -> [Rig; 3] {
    [setup.clone().follower(), setup.clone().candidate(), setup.clone().leader()]
}

/// Plausible numbers for one kind of message, and a function that builds the message from them.
type Kind = (&'static [u64], fn(&[u64]) -> Message);

const KINDS: [Kind; 11] = [
    (&[2, 1, 1], |it| vote_request(it[0], it[1], it[2])),
    (&[2, 1, 1], |it| pre_vote(it[0], it[1], it[2])),
    (&[1, 1], |it| pre_granted(it[0], it[1])),
    (&[1], |it| granted(it[0])),
    (&[1], |it| timeout_now(it[0])),
    (&[1, 0, 0, 0, 0], |it| of_round(it[4], append(it[0], (it[1], it[2]), &[1], it[3]))),
    (&[1, 0, 1], |it| of_round(it[1], matched(it[0], it[2]))),
    (&[1, 0, 1, 0, 0], |it| of_round(it[1], conflict(it[0], it[2], (it[3], it[4])))),
    (&[1, 4, 1, 0], |it| Message::InstallSnapshot {
        term: Term(it[0]),
        last_index: LogIndex(it[1]),
        last_term: Term(it[2]),
        configuration: voters(&[1, 2, 3]),
        offset: it[3],
        data: [1].into(),
        done: false,
    }),
    (&[1, 1, 0, 1], |it| received(it[0], it[1], it[2], it[3])),
    (&[1, 1], |it| received_whole(it[0], it[1])),
];

/// Messages of every kind with `number` in each field, or in each two adjacent fields.
fn with_the_number(number: u64) -> Vec<Message> {
    let with = |plain: &[u64], range: Range<usize>| {
        let mut numbers = plain.to_vec();
        numbers[range].fill(number);
        numbers
    };
    let messages = KINDS.iter().flat_map(|&(plain, message)| {
        let alone = (0..plain.len()).map(|index| index..index + 1);
        let twice = (1..plain.len()).map(|index| index - 1..index + 1);
        alone.chain(twice).map(move |range| message(&with(plain, range)))
    });
    messages.collect()
}

#[test]
fn every_role_ignores_an_impossibly_large_number_in_any_field() {
    for number in [BEYOND, u64::MAX - 1, u64::MAX] {
        for message in with_the_number(number) {
            for mut rig in in_every_role(&cluster_of(3).log(&[1])) {
                ignores(&mut rig, &message, Impossibility::BeyondCounting);
            }
        }
    }
}

#[test]
fn the_greatest_number_that_counts_overflows_nothing() {
    for message in with_the_number(BEYOND - 1) {
        for mut rig in in_every_role(&cluster_of(3).log(&[1])) {
            rig.hears(2, message.clone());
            rig.times_out();
            assert!(rig.term() < BEYOND, "after {message:?} it is in a term that nobody accepts");
        }
    }
}

#[test]
fn entries_of_a_later_term_than_the_senders_are_ignored() {
    // §5.1: a replica that has the entry has been in its term, and a candidate starts a later one (§5.2).
    for message in [
        append(2, (0, 0), &[1, 3], 0),
        append(2, (1, 3), &[], 0),
        vote_request(2, 1, 3),
        vote_request(2, 1, 2),
        pre_vote(2, 1, 3),
        pre_vote(2, 1, 2),
        install(2, (4, 3), 0, 4),
    ] {
        for mut rig in in_every_role(&cluster_of(3).log(&[1])) {
            ignores(&mut rig, &message, Impossibility::LaterThanSender);
        }
    }
}

#[test]
fn entries_whose_terms_decrease_are_ignored() {
    // §5.3: a leader appends after its last entry, in a later term.
    for (previous, terms) in
        [((0, 0), &[1, 3, 2][..]), ((1, 1), &[4, 3, 4]), ((2, 3), &[2]), ((0, 0), &[0, 1])]
    {
        for mut rig in in_every_role(&cluster_of(3).log(&[1])) {
            ignores(&mut rig, &append(5, previous, terms, 0), Impossibility::TermsFall);
        }
    }
}

#[test]
fn entries_with_non_decreasing_terms_up_to_the_senders_are_accepted() {
    let mut rig = cluster_of(3).log(&[1]).follower();
    assert_eq!(rig.hears(2, append(5, (1, 1), &[1, 3, 3, 5], 0)), [(s(2), matched(5, 5))]);
    assert_eq!(rig.terms(), [1, 1, 3, 3, 5]);
}

#[test]
fn with_a_rule_off_logs_may_break_the_rules() {
    let mut rig = cluster_of(3).log(&[1]).without(Rule::ConsistencyCheck).follower();
    rig.hears(2, append(5, (1, 1), &[3, 2], 0));
    assert_eq!(rig.terms(), [1, 3, 2]);
}

#[test]
fn no_one_leads_or_stands_in_term_0() {
    // §5.1: it is before the first election.
    for message in [
        append(0, (0, 0), &[], 0),
        vote_request(0, 0, 0),
        pre_vote(0, 0, 0),
        timeout_now(0),
        install(0, (4, 0), 0, 4),
    ] {
        for mut rig in in_every_role(&cluster_of(3)) {
            ignores(&mut rig, &message, Impossibility::BeforeFirstTerm);
        }
    }
}

#[test]
fn an_entry_has_an_index_and_a_term() {
    // §5.3.
    for entry in [(0, 1), (1, 0)] {
        for message in
            [append(2, entry, &[], 0), vote_request(2, entry.0, entry.1), pre_vote(2, entry.0, entry.1)]
        {
            for mut rig in in_every_role(&cluster_of(3).log(&[1])) {
                ignores(&mut rig, &message, Impossibility::NoSuchEntry);
            }
        }
    }
    for mut rig in in_every_role(&cluster_of(3)) {
        ignores(&mut rig, &install(2, (4, 0), 0, 4), Impossibility::NoSuchEntry);
    }
}

#[test]
fn a_configuration_has_voters() {
    // §6.
    let nobody = Configuration { learners: set(&[1, 2, 3]), ..Configuration::default() };
    for mut rig in in_every_role(&cluster_of(3).log(&[1])) {
        ignores(&mut rig, &append_of(2, (1, 1), vec![configured(2, nobody)], 0), Impossibility::NoVoter);
    }
}

#[test]
fn a_configuration_names_no_replica_that_does_not_exist() {
    // §6.
    for strange in [
        voters(&[1, 2, 4]),
        Configuration { learners: set(&[32]), ..voters(&[1, 2, 3]) },
        Configuration { outgoing: NodeSet(u32::MAX), ..voters(&[1, 2, 3]) },
    ] {
        let entries = append_of(2, (1, 1), vec![configured(2, strange)], 0);
        let mut snapshot = install(2, (4, 2), 0, 4);
        if let Message::InstallSnapshot { configuration, .. } = &mut snapshot {
            *configuration = strange;
        }
        for message in [entries, snapshot] {
            for mut rig in in_every_role(&cluster_of(3).log(&[1])) {
                ignores(&mut rig, &message, Impossibility::NamesStrangers);
            }
        }
    }
}

#[test]
fn a_snapshot_covers_an_entry() {
    // §7.
    let mut empty = install(2, (1, 1), 0, 1);
    if let Message::InstallSnapshot { last_index, .. } = &mut empty {
        *last_index = LogIndex::ZERO;
    }
    for mut rig in in_every_role(&cluster_of(3).log(&[1])) {
        ignores(&mut rig, &empty, Impossibility::EmptySnapshot);
    }
}

#[test]
fn a_snapshot_has_a_configuration_with_voters() {
    // §6, §7: a replica that accepted it would never stand for election again.
    let mut alone = install(2, (4, 1), 0, 1);
    if let Message::InstallSnapshot { configuration, .. } = &mut alone {
        configuration.voters = NodeSet::default();
    }
    for mut rig in in_every_role(&cluster_of(3).log(&[1])) {
        ignores(&mut rig, &alone, Impossibility::NoVoter);
    }
}

#[test]
fn a_leader_accepts_no_other_leader_in_its_term() {
    // §5.2.
    let mut rig = cluster_of(3).leader();
    let term = rig.term();
    ignores(&mut rig, &append(term, (0, 0), &[], 0), Impossibility::SecondLeader);
    ignores(&mut rig, &install(term, (4, 1), 0, 4), Impossibility::SecondLeader);
    ignores(&mut rig, &timeout_now(term), Impossibility::NotTheLeader);
}

#[test]
fn a_follower_accepts_no_second_leader_in_one_term() {
    // §5.2.
    let mut rig = cluster_of(3).term(2).follower();
    rig.hears(3, append(2, (0, 0), &[1], 0));
    for second in [append(2, (0, 0), &[2], 1), install(2, (4, 1), 0, 4)] {
        ignores(&mut rig, &second, Impossibility::SecondLeader);
        assert_eq!(rig.leader(), Some(s(3)));
    }
}

#[test]
fn without_one_vote_a_term_a_follower_may_hear_two_leaders() {
    let mut rig = cluster_of(3).term(2).without(Rule::VoteOncePerTerm).follower();
    rig.hears(3, append(2, (0, 0), &[1], 0));
    rig.hears(2, append(2, (0, 0), &[2], 0));
    assert_eq!((rig.leader(), rig.terms()), (Some(s(2)), vec![2]));
}

#[test]
fn an_acknowledgement_of_unsent_entries_is_ignored() {
    let mut rig = cluster_of(3).leader();
    let term = rig.term();
    for never in [matched(term, 99), of_round(9, matched(term, 1)), received_whole(term, 99)] {
        ignores(&mut rig, &never, Impossibility::NeverSent);
    }
}

#[test]
fn a_grant_in_a_term_without_a_request_is_ignored() {
    // §5.1, §5.2: a candidate has its term on its disk before it asks for votes, and so has a leader.
    for message in [granted(9), matched(9, 1), received_whole(9, 1)] {
        for mut rig in in_every_role(&cluster_of(3).log(&[1])) {
            ignores(&mut rig, &message, Impossibility::NeverSent);
        }
    }
}

#[test]
fn no_message_removes_committed_entries() {
    // §5.4.3: every later leader's log has it.
    let mut rig = cluster_of(3).log(&[1, 1, 1]).follower();
    rig.hears(2, append(2, (2, 1), &[], 2));
    assert_eq!(rig.commit(), 2);
    for conflicting in [
        append(2, (1, 1), &[2], 0),
        append(2, (0, 0), &[1, 2], 0),
        append(3, (1, 2), &[], 0),
        append(2, (2, 2), &[2], 0),
        append(3, (2, 2), &[], 0),
        install(3, (2, 2), 0, 2),
    ] {
        ignores(&mut rig, &conflicting, Impossibility::ConflictsWithCommitted);
    }
    rig.hears(2, append(2, (2, 1), &[2], 0));
    assert_eq!(rig.terms(), [1, 1, 2], "what is not committed gives way");
}

#[test]
fn with_a_rule_off_committed_entries_may_be_removed() {
    let mut rig = cluster_of(3).log(&[1, 1, 1]).without(Rule::CommitOnlyCurrentTerm).follower();
    rig.hears(2, append(2, (2, 1), &[], 2));
    rig.hears(2, append(2, (1, 1), &[2], 0));
    assert_eq!(rig.terms(), [1, 2], "Figure 8 shows how this comes about");
}
