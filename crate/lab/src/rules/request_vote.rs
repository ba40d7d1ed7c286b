//! RequestVote and its response: votes and elections (§5.2).

use playground_programs::report::title::Title;

use crate::past::Past;
use crate::process::{Call, Input};
use crate::rule::{Broken, NewTitle, Verdict, broken};
use crate::{Role, advice, words};

/// "votedFor: candidateId that received vote in current term (or null if none)."
pub(super) fn one_vote_per_term(call: &Call, _: &Past) -> Verdict {
    let (old, new) = (&call.before, &call.after);
    let (term, vote) = (new.current_term, new.voted_for);
    let is_new_term = term > old.current_term;

    if let Input::Message(candidate, message) = &call.input
        && call.grants_vote()
    {
        // A second vote, or one for an old term, shows in the response.
        let may_vote = message.term() == term && (is_new_term || old.voted_for.is_none());
        if may_vote && vote != Some(*candidate) {
            return broken!(
                NewTitle::VoteNotRecorded,
                "grants its vote, but does not set voted_for to Some({candidate}). It could then vote twice in term {term} (§5.2)."
            );
        }
        return Ok(());
    }

    if call.notes_leader_as_vote() || call.starts_election() || (!is_new_term && vote == old.voted_for) {
        return Ok(());
    }
    match vote {
        _ if !is_new_term && old.voted_for.is_some() => broken!(
            NewTitle::VoteChanged,
            "changes voted_for from {:?} to {vote:?} within term {term}, so it could vote twice. Only a higher term clears a vote (§5.2).",
            old.voted_for
        ),
        Some(_) if vote == old.voted_for => broken!(
            NewTitle::VoteKept,
            "adopts term {term}, but keeps voted_for from its earlier term. A new term begins with voted_for: None (§5.2)."
        ),
        Some(_) => broken!(
            NewTitle::VoteChanged,
            "sets voted_for to {vote:?}, although it grants no vote. Record a vote only when you grant it (§5.2)."
        ),
        None => Ok(()),
    }
}

/// "On conversion to candidate, start election: increment currentTerm, vote for self."
pub(super) fn election_begins_a_term(call: &Call, _: &Past) -> Verdict {
    let (old, new) = (&call.before, &call.after);
    let term = new.current_term;

    if !call.starts_election() {
        if new.role == Role::Candidate && old.role == Role::Follower {
            return broken!(
                Title::WrongTerm,
                "becomes a candidate, but stays in term {term}. Each election begins by incrementing current_term (§5.2)."
            );
        }
    } else if new.role == Role::Follower {
        return broken!(
            Title::WrongTerm,
            "raises current_term to {term}, which it has seen in no message, but does not become a candidate. Only an election begins a new term (§5.2)."
        );
    } else if new.role == Role::Candidate && new.voted_for != Some(call.replica) {
        return broken!(
            NewTitle::VoteNotRecorded,
            "starts an election in term {term}, but does not record its own vote in voted_for. It could then vote for a rival too (§5.2)."
        );
    }
    Ok(())
}

/// "If votes received from majority of servers: become leader."
pub(super) fn majority_elects(call: &Call, past: &Past) -> Verdict {
    let (old, new) = (&call.before, &call.after);
    let (term, has_majority) = (new.current_term, past.voters.len() + 1 >= past.majority());
    let is_same_term = old.current_term == term;

    if old.role == Role::Candidate && is_same_term && has_majority && new.role == Role::Candidate {
        return broken!(
            Title::SilentWinner,
            "does not become the leader of term {term}, although {} (§5.2).",
            words::votes(past)
        )
        .map_err(Broken::into_omission);
    }
    if new.role != Role::Leader || (old.role == Role::Leader && is_same_term) {
        return Ok(());
    }
    if has_majority && old.role == Role::Candidate {
        return Ok(());
    }

    let advice = advice::on_early_win(call, past);
    broken!(
        Title::NoMajority,
        "becomes the leader of term {term}, but {}. {advice} (§5.2).",
        words::votes(past)
    )
}
