//! Why a replica may have counted wrongly. The rules in `rules` know that it has, but cannot see its variables.

use playground_programs::report::title::Title;

use crate::causes::Cause;
use crate::figure_2::name;
use crate::past::Past;
use crate::process::{Call, Input};
use crate::{Message, ReplicaId, Role};

/// For a missed commit without a likely cause. A leader that commits at its next timeout is safe, but gets this too.
pub(crate) const ON_MISSED_COMMIT: &str = "The task asks a leader to commit in the call in which it learns that, and not \
    at its next timeout. If your code already tries to, check that it notes each success in match_index, counts its own \
    copy, and commits the highest such index, even after entries of earlier terms.";

fn old_response(from: ReplicaId, term: u64) -> String {
    format!(
        "The response in this call, from {}, has the earlier term {term}, so it must not count",
        name(from)
    )
}

pub(crate) fn on_early_win(call: &Call, past: &Past) -> String {
    let with_earlier_voters = past.voters.union(&past.earlier_voters).count() + 1;

    let advice = match &call.input {
        _ if call.before.role == Role::Follower => {
            "Only a candidate counts votes, and only for its own election"
        }
        Input::Message(from, message) if message.term() < call.after.current_term => {
            return old_response(*from, message.term());
        }
        Input::Message(_, Message::RequestVoteResponse(response)) if !response.vote_granted => {
            "The response in this call denies the vote, so it must not count"
        }
        _ if past.grants > past.voters.len() => {
            "One of those votes has arrived twice, so check that you count voters and not responses"
        }
        _ if with_earlier_voters >= past.majority() => {
            "Votes from an earlier term must not count, so check that each election begins with only your own vote. Also check how you compute a majority"
        }
        _ => {
            "Check how you compute a majority, and that you count only granted votes, and your own only once"
        }
    };
    advice.into()
}

pub(crate) fn on_early_commit(call: &Call, past: &Past) -> String {
    let (new, index) = (&call.after, call.after.commit_index);
    let Input::Message(from, Message::AppendEntriesResponse(response)) = &call.input else {
        return "Only a successful response shows that a peer has an entry, so check that match_index starts at 0, and that sending does not raise it".into();
    };

    if response.term < new.current_term {
        return old_response(*from, response.term);
    }
    if !response.success {
        return format!(
            "The response in this call, from {}, is a rejection, so it must not raise match_index",
            name(*from)
        );
    }

    let lacks_index = |peer| past.acknowledged.get(peer).is_none_or(|&known| known < index);
    let mut advice = Vec::new();
    if let Some((&peer, earlier)) =
        past.earlier_acknowledged.iter().find(|&(peer, &earlier)| earlier >= index && lacks_index(peer))
    {
        advice.push(format!(
            "{} acknowledged index {earlier} in an earlier term, which must not count. Check that you set each match_index to 0 when you win an election, and that you ignore responses from earlier terms",
            name(peer)
        ));
    }
    if lacks_index(from) {
        advice.push(format!(
            "The response in this call, from {}, acknowledges only index {}. Check that you take the peer's match_index from the response, and not from your own log or next index",
            name(*from),
            response.match_index
        ));
    } else {
        advice.push("Check how you compute a majority, that each match_index starts at 0, and that it rises only to the match_index of a successful response".into());
    }
    advice.join(". ")
}

/// For a rule of Figure 2 that code with a snapshot can break by taking a position for an index.
pub(crate) fn on_positions(call: &Call, title: &str) -> Option<String> {
    const TITLES: [Title; 9] = [
        Title::ApplyOutOfOrder,
        Title::ClientLeftWaiting,
        Title::CommitMissed,
        Title::ConflictAccepted,
        Title::EntryMisplaced,
        Title::EntryRemoved,
        Title::FalseAcknowledgement,
        Title::WrongEntries,
        Title::WrongPreviousEntry,
    ];

    let index = call.before.snapshot.last_included_index;
    (index > 0 && TITLES.iter().any(|known| known.text() == title)).then(|| {
        format!(" Its snapshot ends at index {index}, so check that you do not take a position in the log for an index (§7).")
    })
}

pub(crate) fn on_several_causes(causes: &[Cause]) -> String {
    let sentences = Vec::from_iter(causes.iter().map(|cause| &cause.text[..]));
    format!("There is more than one possible cause. Either it {}", sentences.join(" Or it "))
}
