//! Why did this replica vote, or why did it not?

use crate::explain::answer::{Answer, Reason};
use crate::explain::evidence::candidacy::{self, Ballot, still_out};
use crate::explain::evidence::case::{Case, configuration_of, event_of};
use crate::explain::laws::Law;
use crate::raft::{Event, Lateness, LogIndex, Message, Micros, NodeId, Rule, Term, VoteRefusal};
use crate::sim::{Address, Body, Kind, MessageSummary, RecordKind};

pub(super) fn explain(case: Case<'_>, voter: NodeId, candidate: Option<NodeId>) -> Answer {
    if candidate == Some(voter) {
        return Answer::of(format!("{voter} does not send itself a vote request."));
    }
    let wanted = |to: NodeId| candidate.is_none_or(|candidate| candidate == to);
    let decision = case.last_of(voter, |event| decided_on(event).is_some_and(wanted));
    let asked = case.last(|record| {
        let other = |id| Address::from(id) == Address::from(voter);
        match (record.subject, record.kind) {
            (Some(Address::Replica(id)), RecordKind::Node(event)) => {
                begins(&event) && !other(id) && wanted(id)
            }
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

/// An election has begun in record `begun`, but the replica has not decided on it.
fn undecided(case: Case<'_>, voter: NodeId, begun: usize) -> Answer {
    let nobody = Answer::of(format!("Nobody has asked {voter} for its vote yet."));
    let Some(candidate) = case.subject(begun) else { return nobody };
    let ballot = match case.record_kind(begun) {
        Some(RecordKind::Node(Event::BecameCandidate { term })) => Ballot::Vote(term),
        Some(RecordKind::Node(Event::BecamePreCandidate { term })) => Ballot::PreVote(term),
        _ => return nobody,
    };

    let is_request =
        |message: &MessageSummary| message.from == candidate.into() && ballot.was_request(message);
    let is_any_request = |message: &MessageSummary| matches!(message.kind, Kind::RequestVote | Kind::PreVote);
    let was_asked = was_sent(case, voter, case.at(begun), is_request);
    let answer = if was_asked {
        Answer::of(format!("{voter} has not decided on {candidate}'s request for its vote."))
    } else if was_sent(case, voter, Micros::ZERO, is_any_request) {
        Answer::of(format!("{candidate} has not asked {voter} for its vote in its last election."))
    } else {
        nobody
    };

    let reason = match case.node(candidate).filter(|node| candidacy::stands(node)) {
        Some(node) if node.configuration().all_voters().contains(voter) => {
            Some(still_out(case, node, voter, begun))
        }
        Some(node) => {
            let by = configuration_of(node);
            let text = format!("{candidate} asks only the voters of {by}, and {voter} is not one of them.");
            Some(Reason::of(text))
        }
        None if was_asked => candidacy::is_asked_soon(case, ballot, candidate, voter).or_else(|| {
            // A request that arrived but was never read was lost in a crash.
            let crash = case.crash_before(case.trace.len(), voter).filter(|&crash| begun < crash);
            Some(case.describe(case.lost(candidate, voter, case.since(begun), is_request).or(crash)?))
        }),
        // Without this rule, a restart changes the configuration, and the trace does not say to which.
        None if !case.rules().on(Rule::ConfigInForceFromAppend) => None,
        None if case.configuration_at(candidate, begun).0.all_voters().contains(voter) => {
            Some(Reason::of(format!("{candidate}'s election was over before the request was sent.")))
        }
        None => {
            Some(Reason::of(format!("{voter} was not a voter in {candidate}'s configuration at the time.")))
        }
    };
    answer.because(reason).because([case.describe(begun)])
}

/// Whether a matching vote request has been on its way to this replica at any time from `start` on.
fn was_sent(case: Case<'_>, to: NodeId, start: Micros, wanted: impl Fn(&MessageSummary) -> bool) -> bool {
    let past = case.cluster.past_messages().between(start, Micros::NEVER).copied();
    let in_flight = case.cluster.transport().in_flight().map(MessageSummary::of);
    past.chain(in_flight).any(|message| message.to == to.into() && wanted(&message))
}

pub(super) fn decided(case: Case<'_>, voter: NodeId, decision: usize) -> Answer {
    let Some(record) = case.trace.get(decision) else { return Answer::of(String::new()) };
    let RecordKind::Node(event) = record.kind else { return Answer::of(String::new()) };
    let description = case.describe(decision);
    let answer = Answer::of(format!("{} ms: {}", record.at, description.text));
    match event {
        Event::VoteGranted { to, .. } if to == voter => {
            answer.because([Reason::of(format!("{voter} voted for itself as it started its election."))
                .quoting(Law::OneVotePerTerm, case.cluster)
                .by(Rule::VoteOncePerTerm)
                .since(case.moment(decision))])
        }
        Event::VoteGranted { to, term } => answer
            .because([granted(case, voter, to, term, decision)])
            .because(counted(case, voter, to, term).or_else(|| what_became_of_it(case, voter, to, term, decision))),
        Event::PreVoteGranted { to, term } if case.rules().on(Rule::CandidateLogUpToDate) => answer.because([Reason::of(format!(
            "{voter} knew of no active leader, and {to}'s log was not behind its own. A pre-vote does not bind {voter} in term {term}."
        ))
        .since(case.moment(decision))]),
        Event::VoteRefused { to, why } | Event::PreVoteRefused { to, why } => {
            answer.because([refused(case, voter, to, why, decision)])
        }
        _ => answer,
    }
}

/// The checks that a voter made, or should have made.
fn granted(case: Case<'_>, voter: NodeId, to: NodeId, term: Term, decision: usize) -> Reason {
    let votes_for_other = event_of(
        voter,
        |event| matches!(*event, Event::VoteGranted { to: other, term: of } if of == term && other != to),
    );
    if let Some(earlier) = case.last_before(decision, votes_for_other) {
        let but = if case.rules().on(Rule::VoteOncePerTerm) {
            "it had lost its record of that vote"
        } else {
            "a rule is switched off"
        };
        let text = format!("{voter} had voted for another candidate in term {term}, but {but}.");
        return Reason::of(text).since(case.moment(earlier));
    }

    let logs = if case.rules().on(Rule::CandidateLogUpToDate) {
        format!("{to}'s log was not behind its own")
    } else {
        "it did not compare the logs".into()
    };
    let text = format!("{voter} had not voted for anyone else in term {term}, and {logs}.");
    Reason::of(text).by(Rule::CandidateLogUpToDate).since(case.moment(decision))
}

/// The reason that a candidate counted a vote. Other copies of it may be lost, ignored or in flight.
pub(super) fn counted(case: Case<'_>, voter: NodeId, candidate: NodeId, term: Term) -> Option<Reason> {
    let is_vote = |message: &&MessageSummary| {
        (message.from, message.to) == (voter.into(), candidate.into())
            && Ballot::Vote(term).was_answer(message)
    };
    // A vote that counts leaves no record, unless it decides the election.
    let was_ignored = |vote: &MessageSummary| {
        let ignores = |kind| {
            matches!(
                kind,
                RecordKind::Ended { .. }
                    | RecordKind::Node(
                        Event::TooLate { .. }
                            | Event::VoteNotCounted { .. }
                            | Event::BecameFollower { .. }
                            | Event::Impossible { .. }
                    )
            )
        };
        case.last(|record| record.message == Some(vote.id) && ignores(record.kind)).is_some()
    };
    let mut votes = case.cluster.past_messages().between(Micros::ZERO, Micros::NEVER).filter(is_vote);
    votes.find(|vote| !was_ignored(vote))?;

    let win = case.last_of(
        candidate,
        |event| matches!(*event, Event::BecameLeader { term: won, votes } if won == term && votes.contains(voter)),
    );
    let and_won = if win.is_some() { ", and won" } else { "" };
    let text = format!("{candidate} counted {voter}'s vote in term {term}{and_won}.");
    Some(Reason::of(text).since(win.and_then(|win| case.moment(win))))
}

/// Where a vote is that has not been counted.
fn what_became_of_it(
    case: Case<'_>,
    voter: NodeId,
    to: NodeId,
    term: Term,
    decision: usize,
) -> Option<Reason> {
    let vote = Message::Vote { term, granted: true };
    let votes = |body: &Body| matches!(body, Body::Raft(message) if *message == vote);
    let replica = case.cluster.replica(voter)?;
    if replica.held_back().any(|(receiver, message)| receiver == to && *message == vote) {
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
    let lost = case.lost(voter, to, case.since(decision), |message| {
        Ballot::Vote(term).was_answer(message) && message.sent >= case.at(decision)
    });
    uncounted.or(lost).map(|number| case.describe(number))
}

/// Why a vote was refused.
fn refused(case: Case<'_>, voter: NodeId, to: NodeId, why: VoteRefusal, decision: usize) -> Reason {
    let before = |wanted: &dyn Fn(&Event) -> bool, who: NodeId| {
        case.last_before(decision, event_of(who, wanted)).and_then(|number| case.moment(number))
    };
    let wrote = |who: NodeId, (term, index): (Term, LogIndex)| {
        // The candidate may have written more since it asked, and an entry may have come with a snapshot.
        let asked = if who == to { case.message_of(decision)?.sent } else { Micros::NEVER };
        let (number, ..) = case.writes_and_commits(decision).find(|&(number, by, event)| {
            let is_entry =
                matches!(event, Event::Appended { last, term: of, .. } if last == index && of == term);
            by == who && is_entry && case.at(number) <= asked
        })?;
        case.moment(number)
    };
    // A replica also protects a leader after a restart, and while it leads itself.
    let knew_leader = || {
        let number = case.last_before(decision, |record| {
            record.subject == Some(voter.into())
                && matches!(
                    record.kind,
                    RecordKind::Restarted { .. }
                        | RecordKind::Node(Event::LearntLeader { .. } | Event::BecameLeader { .. })
                )
        });
        case.moment(number?)
    };
    let rule = case.trace.get(decision).and_then(|record| record.rule());
    let (text, moments) = match why {
        VoteRefusal::StaleTerm { theirs, mine } => (
            format!("{to} asked in term {theirs}, but {voter} was already in term {mine}."),
            vec![case.entered(voter, mine, decision, Micros::NEVER).and_then(|number| case.moment(number))],
        ),
        VoteRefusal::AlreadyVoted { candidate, term } => (
            if candidate == voter {
                format!("{voter} already voted for itself in term {term}.")
            } else {
                format!("{voter} already voted for {candidate} in term {term}.")
            },
            vec![before(
                &|event| matches!(event, Event::VoteGranted { to, term: of } if (*to, *of) == (candidate, term)),
                voter,
            )],
        ),
        VoteRefusal::LogBehind { theirs, mine } if theirs >= mine => (
            format!(
                "{voter} rejoined with an empty disk, so it voted as if it had all entries that were committed by then. {to} lacked at least one of them."
            ),
            vec![wrote(to, theirs)],
        ),
        VoteRefusal::LogBehind { theirs: (Term::ZERO, _), mine } => (
            format!("{to}'s log was empty, and {voter}'s ended with entry {} of term {}.", mine.1, mine.0),
            vec![wrote(voter, mine)],
        ),
        VoteRefusal::LogBehind { theirs, mine } => (
            format!(
                "{to}'s log ended with entry {} of term {}, {voter}'s with entry {} of term {}: the later term is more up to date, or the longer log if the terms are equal.",
                theirs.1, theirs.0, mine.1, mine.0
            ),
            vec![wrote(voter, mine), wrote(to, theirs)],
        ),
        VoteRefusal::LeaderAlive { leader } if leader == Some(voter) => (
            format!(
                "{voter} was acting as leader, so it rejected this candidate (PreVote, CheckQuorum: dissertation §4.2.3)."
            ),
            vec![before(&|event| matches!(event, Event::BecameLeader { .. }), voter)],
        ),
        VoteRefusal::LeaderAlive { leader } => {
            let (least, _) = case.cluster.election_timeout_of(voter, case.at(decision));
            let whom =
                leader.map_or_else(|| "a leader before its restart".to_owned(), |leader| leader.to_string());
            (
                format!(
                    "{voter} may have heard from {whom} within the minimum election timeout, {least} ms, so it rejected this candidate (PreVote, CheckQuorum: dissertation §4.2.3)."
                ),
                vec![knew_leader()],
            )
        }
        VoteRefusal::LeaderHeard { until } => (
            format!(
                "{voter} had promised not to vote before {until} ms, because a leader might be serving reads under its lease."
            ),
            vec![knew_leader()],
        ),
    };
    let moments = moments.into_iter().flatten().chain(case.moment(decision));
    Reason { text, rule, moments: Vec::new() }.since(moments)
}
