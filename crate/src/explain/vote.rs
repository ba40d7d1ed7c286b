//! Why did this replica vote, or why did it not?

use crate::raft::{Event, Lateness, LogIndex, Message, NodeId, Rule, Term, VoteRefusal};
use crate::sim::{Address, Body, Kind, Record, What};

use super::candidacy::{self, still_out};
use super::case::{Case, configuration_of, event_of};
use super::{Answer, Reason};

pub(super) fn explain(case: Case<'_>, voter: NodeId, candidate: Option<NodeId>) -> Answer {
    if candidate == Some(voter) {
        return Answer::of(format!("{voter} does not send itself a vote request."));
    }
    let wanted = |to: NodeId| candidate.is_none_or(|candidate| candidate == to);
    let decision = case.last_of(voter, |event| decided_on(event).is_some_and(wanted));
    let asked = case.last(|record| {
        let other = |id| Address::from(id) == Address::from(voter);
        match (record.subject, record.what) {
            (Some(Address::Replica(id)), What::Node(event)) => begins(&event) && !other(id) && wanted(id),
            _ => false,
        }
    });
    match (decision, asked) {
        (None, None) => Answer::of(match candidate {
            Some(candidate) => {
                format!("{candidate} has not started an election yet, so {voter} was not asked.")
            }
            None => format!("Nobody has asked {voter} for its vote yet."),
        }),
        (decision, Some(asked)) if decision.is_none_or(|decision| decision < asked) => {
            undecided(case, voter, asked)
        }
        (Some(decision), _) => decided(case, voter, decision),
        (None, Some(asked)) => undecided(case, voter, asked),
    }
}

/// The candidate in an event that grants or refuses a vote.
const fn decided_on(event: &Event) -> Option<NodeId> {
    match *event {
        Event::VoteGranted { to, .. }
        | Event::VoteRefused { to, .. }
        | Event::PreVoteGranted { to, .. }
        | Event::PreVoteRefused { to, .. } => Some(to),
        _ => None,
    }
}

const fn begins(event: &Event) -> bool {
    matches!(event, Event::BecameCandidate { .. } | Event::BecamePreCandidate { .. })
}

/// An election has begun, but the replica has not decided on it.
fn undecided(case: Case<'_>, voter: NodeId, asked: usize) -> Answer {
    let Some(Record { subject: Some(Address::Replica(candidate)), .. }) = case.trace.get(asked) else {
        return Answer::of(format!("Nobody has asked {voter} for its vote yet."));
    };
    let begun = case.told(asked);
    let answer = Answer::of(format!("{voter} has not decided on {candidate}'s request for its vote."));
    let Some(node) = case.node(candidate) else {
        return answer.because([case.down(candidate), begun]);
    };
    if !candidacy::stands(node) {
        if let Some(soon) = candidacy::is_asked_soon(case, candidate, voter) {
            return answer.because([soon, begun]);
        }
        let lost = case.lost(candidate, voter, &[Kind::RequestVote, Kind::PreVote], asked);
        let reason = lost.map_or_else(
            || {
                Reason::of(format!(
                    "{candidate} did not ask {voter}: it was not a voter in {candidate}'s configuration, or the election was over before the request was sent."
                ))
            },
            |lost| case.told(lost),
        );
        return answer.because([reason, begun]);
    }
    if !node.configuration().all_voters().contains(voter) {
        let by = configuration_of(node);
        let reason = format!("{candidate} asks only the voters of {by}, and {voter} is not one of them.");
        return answer.because([Reason::of(reason).by(Rule::MajorityOfVoters), begun]);
    }
    answer.because([still_out(case, node, voter, asked), begun])
}

pub(super) fn decided(case: Case<'_>, voter: NodeId, decision: usize) -> Answer {
    let Some(record) = case.trace.get(decision) else { return Answer::of(String::new()) };
    let What::Node(event) = record.what else { return Answer::of(String::new()) };
    let told = case.told(decision);
    let answer = Answer::of(format!("{} ms: {}", record.at, told.text));
    match event {
        Event::VoteGranted { to, .. } if to == voter => {
            answer.because([Reason::of("A candidate votes for itself, so it cannot vote for anyone else in that term.")
                .by(Rule::VoteOncePerTerm)
                .since(case.moment(decision))])
        }
        Event::VoteGranted { to, term } => answer
            .because(granted(case, voter, to, term, decision))
            .because(what_became_of_it(case, voter, to, term, decision)),
        Event::PreVoteGranted { to, term } => answer.because([Reason::of(format!(
            "{voter} has not heard from a leader, and {to}'s log is not behind its own. A pre-vote does not bind {voter} in term {term}."
        ))
        .since(case.moment(decision))]),
        Event::VoteRefused { to, why } | Event::PreVoteRefused { to, why } => {
            answer.because([refused(case, voter, to, why, decision)])
        }
        _ => answer,
    }
}

/// The checks that a voter made. With these rules off it makes none.
fn granted(case: Case<'_>, voter: NodeId, to: NodeId, term: Term, decision: usize) -> Option<Reason> {
    let text = format!(
        "{voter} had not voted for anyone else in term {term}, and {to}'s log was not behind its own."
    );
    let looks = [Rule::VoteOncePerTerm, Rule::CandidateLogUpToDate].iter().all(|&rule| case.rules().on(rule));
    looks.then(|| Reason::of(text).by(Rule::CandidateLogUpToDate).since(case.moment(decision)))
}

/// Whether a vote has arrived.
fn what_became_of_it(
    case: Case<'_>,
    voter: NodeId,
    to: NodeId,
    term: Term,
    decision: usize,
) -> Option<Reason> {
    let votes = |body: &Body| matches!(body, Body::Raft(Message::Vote { granted: true, .. }));
    let replica = case.cluster.replica(voter)?;
    if replica
        .held_back()
        .any(|(receiver, message)| receiver == to && matches!(message, Message::Vote { .. }))
    {
        let due = replica.disk().deadline();
        let text = format!("It is sent once it is durable: {voter}'s disk is ready at {due} ms.");
        return Some(Reason::of(text).by(Rule::PersistBeforeReply));
    }
    if let Some(vote) = case.under_way(voter, to, |envelope| votes(&envelope.body)) {
        return Some(Reason::of(format!(
            "It is in flight, and would arrive at {to} at {} ms.",
            vote.arrives
        )));
    }
    if let Some(unread) = case.unread(voter, to, votes) {
        return Some(unread);
    }
    let left_out = event_of(to, |event| match *event {
        Event::VoteNotCounted { from, term: of }
        | Event::TooLate { from, why: Lateness::NoCandidate { term: of } } => (from, of) == (voter, term),
        _ => false,
    });
    let uncounted = case.last(left_out).filter(|&number| decision < number);
    let lost = case.lost(voter, to, &[Kind::Vote], decision);
    uncounted.or(lost).map(|number| case.told(number))
}

/// Why a vote was refused.
fn refused(case: Case<'_>, voter: NodeId, to: NodeId, why: VoteRefusal, decision: usize) -> Reason {
    let before = |wanted: &dyn Fn(&Event) -> bool, who: NodeId| {
        case.last_before(decision, event_of(who, wanted)).and_then(|number| case.moment(number))
    };
    let wrote = |who: NodeId, index: LogIndex| {
        case.wrote(who, index, decision).and_then(|number| case.moment(number))
    };
    let rule = case.trace.get(decision).and_then(|record| record.rule());
    let (text, moments) = match why {
        VoteRefusal::StaleTerm { theirs, mine } => (
            format!("{to} asked in term {theirs}, but {voter} was already in term {mine}."),
            vec![before(&|event| enters(event, mine), voter)],
        ),
        VoteRefusal::AlreadyVoted { candidate, term } => (
            format!("{voter} has one vote in term {term}, and {candidate} has it."),
            vec![before(
                &|event| matches!(event, Event::VoteGranted { to, term: of } if (*to, *of) == (candidate, term)),
                voter,
            )],
        ),
        VoteRefusal::LogBehind { theirs: (Term::ZERO, _), mine } => (
            format!("{to}'s log is empty, and {voter}'s ends with entry {} of term {}.", mine.1, mine.0),
            vec![wrote(voter, mine.1)],
        ),
        VoteRefusal::LogBehind { theirs, mine } => (
            format!(
                "{to}'s log ends with entry {} of term {}, {voter}'s with entry {} of term {}: the later term is more up to date, or the longer log if the terms are equal.",
                theirs.1, theirs.0, mine.1, mine.0
            ),
            vec![wrote(voter, mine.1), wrote(to, theirs.1)],
        ),
        VoteRefusal::LeaderAlive { leader } if leader == Some(voter) => (
            format!(
                "{voter} is the leader, so it rejects other candidates (PreVote, CheckQuorum: dissertation §4.2.3)."
            ),
            vec![before(&|event| matches!(event, Event::BecameLeader { .. }), voter)],
        ),
        VoteRefusal::LeaderAlive { leader } => {
            let least = case.cluster.blueprint_at(case.at(decision)).settings.election_timeout_least;
            let whom =
                leader.map_or_else(|| "a leader before its restart".to_owned(), |leader| leader.to_string());
            (
                format!(
                    "{voter} may have heard from {whom} within the minimum election timeout, {least} ms, so it rejects other candidates (PreVote, CheckQuorum: dissertation §4.2.3)."
                ),
                vec![before(
                    &|event| matches!(event, Event::LearntLeader { .. } | Event::BecameLeader { .. }),
                    voter,
                )],
            )
        }
        VoteRefusal::LeaderHeard { until } => (
            format!(
                "{voter} has promised not to vote before {until} ms, because a leader may be serving reads under its lease."
            ),
            vec![before(&|event| matches!(event, Event::LearntLeader { .. }), voter)],
        ),
    };
    let moments = moments.into_iter().flatten().chain(case.moment(decision));
    Reason { text, rule, moments: Vec::new() }.since(moments)
}

fn enters(event: &Event, entered: Term) -> bool {
    match *event {
        Event::BecameFollower { term, .. } | Event::BecameCandidate { term } => term == entered,
        _ => false,
    }
}
