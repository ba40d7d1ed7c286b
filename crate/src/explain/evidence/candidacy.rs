//! The candidates, and the votes they still wait for.

use std::collections::BTreeMap;

use crate::explain::answer::Reason;
use crate::explain::laws::Law;
use crate::raft::{Event, Message, Node, NodeId, NodeSet, Role, Rule, Term};
use crate::sim::{Address, Body, Kind, MessageSummary, Record, RecordKind};

use super::case::{Case, names, needed, tally};

/// One election or pre-vote. It tells its own messages from those of the candidate's earlier attempts.
#[derive(Clone, Copy)]
pub(crate) enum Ballot {
    Vote(Term),
    PreVote(Term),
}

impl Ballot {
    fn of(candidate: &Node) -> Self {
        match candidate.role() {
            Role::PreCandidate => Self::PreVote(candidate.term().next()),
            _ => Self::Vote(candidate.term()),
        }
    }

    pub(crate) fn is_request(self, message: &Message) -> bool {
        match (self, message) {
            (Self::Vote(own), Message::RequestVote { term, .. })
            | (Self::PreVote(own), Message::PreVote { asked: term, .. }) => own == *term,
            _ => false,
        }
    }

    fn is_answer(self, message: &Message) -> bool {
        match (self, message) {
            (Self::Vote(own), Message::Vote { term, .. })
            | (Self::PreVote(own), Message::PreVoteAnswer { asked: term, .. }) => own == *term,
            _ => false,
        }
    }

    pub(crate) fn was_request(self, message: &MessageSummary) -> bool {
        match self {
            Self::Vote(term) => message.kind == Kind::RequestVote && message.term == term,
            Self::PreVote(term) => message.kind == Kind::PreVote && message.term == term,
        }
    }

    pub(crate) fn was_answer(self, message: &MessageSummary) -> bool {
        match self {
            Self::Vote(term) => message.kind == Kind::Vote && message.term == term,
            Self::PreVote(term) => message.kind == Kind::PreVoteAnswer && message.term == term,
        }
    }
}

/// Candidates and pre-candidates, latest term first.
pub(crate) fn candidates(case: Case<'_>) -> impl Iterator<Item = &Node> {
    let mut nodes: Vec<&Node> = case.nodes().filter(|node| stands(node)).collect();
    nodes.sort_by_key(|node| (std::cmp::Reverse(node.term()), node.id()));
    nodes.into_iter()
}

pub(crate) fn stands(node: &Node) -> bool {
    matches!(node.role(), Role::Candidate | Role::PreCandidate)
}

/// Detects a split vote: the latest term has several candidates, and none of them can still get a majority.
pub(crate) fn split(case: Case<'_>) -> Option<Term> {
    let term = case.nodes().filter(|node| stands(node)).map(Node::term).max()?;
    let rivals = || case.nodes().filter(|node| node.role() == Role::Candidate && node.term() == term);

    let is_split = rivals().count() > 1 && !rivals().any(|node| may_still_win(case, node));
    (is_split && Law::OneVotePerTerm.holds(case.cluster) && Law::MajorityNeeded.holds(case.cluster))
        .then_some(term)
}

#[inline(never)]
fn may_still_win(case: Case<'_>, candidate: &Node) -> bool {
    let (id, term) = (candidate.id(), candidate.term());
    let reached = case.reached_from(id);

    // A minority loses for lack of voters, however they vote. So only a majority writes off those out of reach.
    let has_majority = case.suffice(candidate, reached);
    let mut votes = candidate.votes();
    for voter in candidate.configuration().all_voters().iter() {
        let has_voted_otherwise = case.node(voter).is_some_and(|node| {
            node.term() > term || node.term() == term && node.voted_for().is_some_and(|vote| vote != id)
        });
        let is_written_off = has_majority && !reached.contains(voter) && !case.is_paused(voter);
        if !has_voted_otherwise && !is_written_off {
            votes.insert(voter);
        }
    }

    // A vote that is on its way counts, whatever has become of its voter.
    for envelope in case.cluster.transport().in_flight().filter(|envelope| envelope.to == id.into()) {
        if let Body::Raft(Message::Vote { term: of, granted: true, .. }) = envelope.body
            && let Address::Replica(voter) = envelope.from
            && of == term
        {
            votes.insert(voter);
        }
    }
    case.suffice(candidate, votes)
}

/// The votes that a candidate or pre-candidate has and lacks.
pub(crate) fn reasons(case: Case<'_>, node: &Node) -> Vec<Reason> {
    let (id, configuration) = (node.id(), node.configuration());
    let begun = case.last_of(id, |event| {
        matches!(event, Event::BecameCandidate { .. } | Event::BecamePreCandidate { .. })
    });
    let (what, votes) = match node.role() {
        Role::Candidate => (format!("{id} is a candidate in term {}", node.term()), "votes"),
        _ => (format!("{id} asks whether it would win term {}", node.term().next()), "pre-votes"),
    };
    let have = Reason::of(format!(
        "{what}, and has {votes} from {}. It needs {}.",
        tally(configuration, node.votes()),
        needed(configuration, case.rules())
    ))
    .by(Rule::MajorityOfVoters)
    .since(begun.and_then(|begun| case.moment(begun)));
    let refusals = refusals(case, node, begun.unwrap_or_default());
    let out = configuration.all_voters().without(node.votes());
    let gone = given_to_others(case, node, &refusals);
    let voters = out.iter().filter_map(|voter| match refusals.get(&voter) {
        Some(&refusal) => {
            Some(case.describe(refusal)).filter(|description| description.rule != Some(Rule::VoteOncePerTerm))
        }
        None => Some(still_out(case, node, voter, begun.unwrap_or_default())),
    });
    let again = node.timer().map(|timer| {
        Reason::of(format!("Without enough votes, {id} tries again {}.", case.when(id, timer.due)))
    });
    std::iter::once(have).chain(case.cannot_win(node)).chain(gone).chain(voters).chain(again).collect()
}

/// The votes that went to other candidates in this term.
fn given_to_others(case: Case<'_>, node: &Node, refusals: &BTreeMap<NodeId, usize>) -> Option<Reason> {
    let rule = |refusal: usize| case.trace.get(refusal).and_then(|record| record.rule());
    let gone = || refusals.iter().filter(|&(_, &refusal)| rule(refusal) == Some(Rule::VoteOncePerTerm));
    let voters: NodeSet = gone().map(|(&voter, _)| voter).collect();
    (!voters.is_empty()).then(|| {
        let have = if voters.len() == 1 { "has already voted" } else { "have already voted" };
        Reason::of(format!("{} {have} in term {}.", names(voters), node.term()))
            .by(Rule::VoteOncePerTerm)
            .since(gone().filter_map(|(_, &refusal)| case.moment(refusal)))
    })
}

/// The newest refusal by each voter since the candidacy began.
fn refusals(case: Case<'_>, node: &Node, begun: usize) -> BTreeMap<NodeId, usize> {
    let mut found = BTreeMap::new();
    for (number, record) in case.trace.rare(begun..case.trace.len()) {
        if let Some(Address::Replica(voter)) = record.subject
            && refuses(case, record, node)
        {
            found.insert(voter, number);
        }
    }
    found
}

/// Whether a voter refuses this candidacy, not an earlier one whose requests arrived late.
fn refuses(case: Case<'_>, record: &Record, candidate: &Node) -> bool {
    let RecordKind::Node(Event::VoteRefused { to, .. } | Event::PreVoteRefused { to, .. }) = record.kind
    else {
        return false;
    };
    let request = case.cluster.past_messages().of(record);
    to == candidate.id() && request.is_some_and(|request| Ballot::of(candidate).was_request(request))
}

/// Why a vote that was not refused has not arrived.
pub(crate) fn still_out(case: Case<'_>, node: &Node, voter: NodeId, begun: usize) -> Reason {
    let id = node.id();
    let ballot = Ballot::of(node);
    let answers = |body: &Body| matches!(body, Body::Raft(message) if ballot.is_answer(message));

    // An answer that has left arrives even if its sender has crashed since.
    if let Some(unread) = case.unread(voter, id, answers) {
        return unread;
    }
    if let Some(vote) = case.under_way(voter, id, |envelope| answers(&envelope.body))
        && !case.is_cut(voter, id)
    {
        return Reason::of(format!("{voter}'s answer would arrive at {} ms.", vote.arrives));
    }

    let Some(replica) = case.cluster.replica(voter).filter(|replica| replica.node().is_some()) else {
        return case.down(voter);
    };
    if voter == id {
        let due = replica.disk().deadline();
        return Reason::of(format!("{id}'s own vote counts when it is durable, at {due} ms."))
            .by(Rule::PersistBeforeReply);
    }
    if let Some(soon) = is_asked_soon(case, ballot, id, voter) {
        return soon;
    }
    if let Some(own) = case.cluster.replica(id)
        && own.held_back().any(|(to, message)| to == voter && ballot.is_request(message))
    {
        let due = own.disk().deadline();
        return Reason::of(format!("{id} asks {voter} when its own vote is durable, at {due} ms."))
            .by(Rule::PersistBeforeReply);
    }
    let waits = |held: (NodeId, &Message)| held.0 == id && ballot.is_answer(held.1);
    if replica.held_back().any(waits) {
        let due = replica.disk().deadline();
        return Reason::of(format!(
            "{voter}'s vote is sent once it is durable: its disk is ready at {due} ms."
        ))
        .by(Rule::PersistBeforeReply);
    }
    // A lost answer comes first: it shows that a request got through, even if another copy did not.
    let lost = case
        .lost(voter, id, case.since(begun), |message| ballot.was_answer(message))
        .or_else(|| case.lost(id, voter, case.since(begun), |message| ballot.was_request(message)));
    if let Some(lost) = lost {
        return case.describe(lost);
    }
    let cut = [(id, voter), (voter, id)].into_iter().find(|&(from, to)| case.is_cut(from, to));
    cut.map_or_else(|| Reason::of(format!("{id} is waiting for {voter}.")), |(from, to)| case.cut(from, to))
}

/// The reason that a vote request is in flight or unread.
pub(crate) fn is_asked_soon(
    case: Case<'_>,
    ballot: Ballot,
    candidate: NodeId,
    voter: NodeId,
) -> Option<Reason> {
    let is_request = |body: &Body| matches!(body, Body::Raft(message) if ballot.is_request(message));
    let request = case.under_way(candidate, voter, |envelope| is_request(&envelope.body));
    request
        .filter(|_| !case.is_cut(candidate, voter))
        .map(|request| Reason::of(format!("{voter} would get the request at {} ms.", request.arrives)))
        .or_else(|| case.unread(candidate, voter, is_request))
}
