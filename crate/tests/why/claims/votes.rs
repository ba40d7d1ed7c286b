//! Claims about vote requests and their answers.

use raft_playground::explain::Question;
use raft_playground::raft::{Message, NodeId, Role, Rule};
use raft_playground::sim::{Body, Kind, MessageOutcome};

use super::{Claim, Said};
use crate::pattern::find;
use crate::witness::Sent;

pub(super) const CLAIMS: &[Claim] = &[
    ("Nobody has asked $ for its vote", |said, found| {
        Some(
            !said
                .witness
                .messages
                .iter()
                .any(|sent| is_request(sent) && sent.envelope.to == found.ids[0].into()),
        )
    }),
    ("$ has not decided on $'s request", |said, found| {
        let requests = last_requests(said, found.ids[1], found.ids[0])?;
        Some(!requests.is_empty() && !requests.iter().any(|sent| sent.was_read_by(said.last_step())))
    }),
    ("$ has not asked $ for its vote", |said, found| {
        Some(last_requests(said, found.ids[0], found.ids[1])?.is_empty())
    }),
    ("$ was not a voter in $'s configuration at the time", |said, found| {
        let began = last_candidacy(said, found.ids[1])?;
        Some(!said.after(began, found.ids[1]).configuration.all_voters().contains(found.ids[0]))
    }),
    ("$'s election was over before the request was sent", |said, found| {
        let Question::Vote { voter, .. } = said.question else { return None };
        let began = last_candidacy(said, found.ids[0])?;
        Some(said.after(began, found.ids[0]).configuration.all_voters().contains(voter))
    }),
    ("$ had not voted for anyone else in term #, and $'s log", |said, found| {
        let [voter, candidate] = found.ids[..] else { return None };
        let step = said.cited(0)?;
        let before = said.before(step, voter);
        let was_free = before.term < found.numbers[0] || before.vote.is_none_or(|vote| vote == candidate);
        Some(was_free && offered_log(said, step, candidate, voter)? >= before.log_end)
    }),
    ("and it did not compare the logs", |said, _| {
        Some(!said.cluster.replica_config().rules.on(Rule::CandidateLogUpToDate))
    }),
    ("$ had voted for another candidate in term #", |said, found| {
        let earlier = said.after(said.cited(0)?, found.ids[0]);
        Some(earlier.term == found.numbers[0] && earlier.vote? != said.elsewhere("voted for $")?.ids[0])
    }),
    ("$ has not started an election yet, so", |said, found| {
        Some(last_candidacy(said, found.ids[0]).is_none())
    }),
    ("$ knew of no active leader, and $'s log", |said, found| {
        let step = said.cited(0)?;
        Some(offered_log(said, step, found.ids[1], found.ids[0])? >= said.before(step, found.ids[0]).log_end)
    }),
    ("$ asked in term #, but $ was already in term #", |said, found| {
        let request = said.message_in(said.last_cited()?)?;
        let entered = said.cited(0)?;
        let voter = found.ids[1];
        let enters = said.before(entered, voter).term < found.numbers[1]
            && said.after(entered, voter).term >= found.numbers[1];
        Some(request.links(found.ids[0], voter) && request.term() == found.numbers[0] && enters)
    }),
    ("$ already voted for * in term #", |said, found| {
        let state = said.after(said.cited(0)?, found.ids[0]);
        let candidate = find("voted for $", said.text).map_or(found.ids[0], |other| other.ids[0]);
        Some(state.term == found.numbers[0] && state.vote == Some(candidate))
    }),
    ("$ counted $'s vote in term #", |said, found| {
        let [candidate, voter] = found.ids[..] else { return None };
        let is_in_term = |step, role| {
            said.after(step, candidate).role == Some(role)
                && said.after(step, candidate).term == found.numbers[0]
        };
        let was_counted = said.messages(voter, candidate).any(|sent| {
            matches!(sent.envelope.body, Body::Raft(Message::Vote { granted: true, term }) if term.0 == found.numbers[0])
                && matches!(sent.end, Some((step, MessageOutcome::Delivered)) if said.before(step, candidate).role == Some(Role::Candidate))
        });
        let has_won = (0..=said.last_step()).any(|step| is_in_term(step, Role::Leader));
        Some(was_counted && (has_won || !said.text.contains("and won")))
    }),
    ("$'s log was empty, and $'s ended", |said, found| is_behind(said, found.ids[0], found.ids[1])),
    ("$'s log ended with entry # of term #, $'s with", |said, found| {
        is_behind(said, found.ids[0], found.ids[1])
    }),
    ("$ was acting as leader, so it rejected", |said, found| {
        Some(said.before(said.last_cited()?, found.ids[0]).leads())
    }),
    ("$ may have heard from $ within", |said, found| {
        Some(said.message_in(said.cited(0)?)?.links(found.ids[1], found.ids[0]))
    }),
    ("$ may have heard from a leader before its restart", |said, _| {
        Some(said.moments[0].text.contains("restarted"))
    }),
    ("$ had promised not to vote before", |said, found| {
        Some((said.cited(0)?..said.last_cited()?).all(|step| said.after(step, found.ids[0]).role.is_some()))
    }),
    ("& ha* already voted in term #", |said, found| {
        for (nth, voter) in found.list.iter().enumerate() {
            let state = said.after(said.cited(nth)?, voter);
            let request = said.message_in(said.cited(nth)?)?;
            if request.term() != found.numbers[0] || request.envelope.from == state.vote?.into() {
                return Some(false);
            }
        }
        Some(true)
    }),
    ("$ rejected the vote request from $", |said, found| is_of_last_election(said, found.ids[1])),
    ("$ would not vote for $", |said, found| is_of_last_election(said, found.ids[1])),
    ("$'s RequestVote *", |said, found| is_of_last_election(said, found.ids[0])),
    ("$'s PreVote *", |said, found| is_of_last_election(said, found.ids[0])),
    ("$'s pre-vote *$", |said, found| is_of_last_election(said, found.ids[1])),
    ("$'s vote to $ was", |said, found| match find("ms: $ voted for $ in term #", &said.answer.verdict) {
        Some(vote) => Some(said.message_in(said.cited(0)?)?.term() == vote.numbers[0]),
        None => is_of_last_election(said, found.ids[1]),
    }),
];

fn is_request(sent: &Sent) -> bool {
    matches!(sent.envelope.body.kind(), Kind::RequestVote | Kind::PreVote)
}

/// The step in which a replica last began an election or a pre-vote.
fn last_candidacy(said: &Said<'_>, id: NodeId) -> Option<usize> {
    (1..=said.last_step()).rfind(|&step| {
        let state = said.after(step, id);
        match state.role {
            Some(Role::PreCandidate) => state.timer_step == step,
            Some(Role::Candidate | Role::Leader) => said.before(step, id).term < state.term,
            _ => false,
        }
    })
}

/// Whether a request or answer counts in the election that began in this step.
fn belongs_to(said: &Said<'_>, sent: &Sent, candidate: NodeId, began: usize) -> bool {
    let state = said.after(began, candidate);
    let is_pre_vote = state.role == Some(Role::PreCandidate);
    match sent.envelope.body {
        Body::Raft(Message::PreVote { asked, .. } | Message::PreVoteAnswer { asked, .. }) => {
            is_pre_vote && asked.0 == state.term + 1
        }
        _ => !is_pre_vote && sent.term() == state.term,
    }
}

fn last_requests<'a>(said: &'a Said<'_>, candidate: NodeId, voter: NodeId) -> Option<Vec<&'a Sent>> {
    let began = last_candidacy(said, candidate)?;
    let requests = said.messages(candidate, voter).filter(|sent| is_request(sent) && sent.step >= began);
    Some(requests.filter(|sent| belongs_to(said, sent, candidate, began)).collect())
}

/// A refused or lost message explains a missing vote only if it was part of that election.
fn is_of_last_election(said: &Said<'_>, candidate: NodeId) -> Option<bool> {
    let quotes_record = said.moments.first().is_some_and(|moment| said.text.starts_with(&moment.text));
    let is_about_past = matches!(said.question, Question::Message { .. } | Question::Event { .. });
    if !quotes_record || is_about_past {
        return Some(true);
    }
    Some(belongs_to(said, said.message_in(said.cited(0)?)?, candidate, last_candidacy(said, candidate)?))
}

/// The end of the candidate's log, according to the request that the voter read in this step.
fn offered_log(said: &Said<'_>, step: usize, candidate: NodeId, voter: NodeId) -> Option<(u64, u64)> {
    let request = said.message_in(step).filter(|sent| sent.links(candidate, voter))?;
    match request.envelope.body {
        Body::Raft(
            Message::RequestVote { last_term, last_index, .. }
            | Message::PreVote { last_term, last_index, .. },
        ) => Some((last_term.0, last_index.0)),
        _ => None,
    }
}

fn is_behind(said: &Said<'_>, candidate: NodeId, voter: NodeId) -> Option<bool> {
    let refused = said.last_cited()?;
    for nth in 0..said.moments.len() {
        let writer = super::replica(said.cited_record(nth)?.subject)?;
        if !said.leads_to(writer, said.cited(nth)?, refused) {
            return Some(false);
        }
    }
    Some(offered_log(said, refused, candidate, voter)? < said.before(refused, voter).log_end)
}
