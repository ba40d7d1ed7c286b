//! Describes the events of the algorithm in words.

use crate::raft::{
    AppendRefusal, Entry, Event, Impossibility, Lateness, LogIndex, NodeId, Role, Term, VoteRefusal,
};
use crate::scenario::Address;
use crate::sim::cluster::Cluster;

use super::narrate::{has_own_machine, names};
use super::narrate_mechanisms::{describe_read, describe_snapshot, describe_transfer};
use super::narrate_membership::describe_membership;

/// Describes an event of one replica.
pub(super) fn describe_event(who: &str, event: &Event, cluster: &Cluster) -> String {
    match *event {
        Event::BecameFollower { term, was: Role::Follower } => format!("{who} enters term {term}"),
        Event::BecameFollower { term, was: Role::Leader } => {
            format!("{who} steps down: term {term} has begun")
        }
        Event::BecameFollower { term, was: Role::Candidate } => {
            format!("{who} gives up its candidacy and follows in term {term}")
        }
        Event::BecameFollower { term, was: Role::PreCandidate } => {
            format!("{who} gives up its pre-candidacy and follows in term {term}")
        }
        Event::BecameCandidate { term } => format!("{who} starts an election in term {term}"),
        Event::BecameLeader { term, votes } => {
            format!("{who} wins term {term} with votes from {}", names(votes))
        }
        Event::LearntLeader { leader, term } => format!("{who} follows {leader} in term {term}"),
        Event::VoteGranted { to, term } if to.to_string() == who => {
            format!("{who} votes for itself in term {term}")
        }
        Event::VoteGranted { to, term } => format!("{who} votes for {to} in term {term}"),
        Event::VoteRefused { to, why } if to.to_string() == who => {
            format!("{who} does not start an election: {}", vote_refusal(who, to, why))
        }
        Event::VoteRefused { to, why } => {
            format!("{who} rejects the vote request from {to}: {}", vote_refusal(who, to, why))
        }
        Event::VoteNotCounted { from, term } => {
            format!("{who} does not count {from}'s vote of term {term}, which is late or a duplicate")
        }
        Event::Appended { first, last, term } if first == last => {
            format!("{who} appends {}", written(cluster, who, first, term))
        }
        Event::Appended { first, last, .. } => format!("{who} appends entries {first} to {last}"),
        Event::Truncated { from, last } if from == last => {
            format!("{who} removes entry {from}, which conflicts with the leader's")
        }
        Event::Truncated { from, last } => {
            format!("{who} removes entries {from} to {last}, which conflict with the leader's")
        }
        Event::AppendRefused { leader, why } => {
            format!("{who} rejects entries from {leader}: {}", append_refusal(who, leader, why))
        }
        Event::Committed { index } => format!("{who} commits up to entry {index}"),
        Event::HeldBack { index, term } => {
            format!(
                "{who} does not commit entry {index} by counting copies: it is from the earlier term {term}"
            )
        }
        Event::Impossible { from, why } => impossible(who, from, why),
        Event::BecamePreCandidate { .. } | Event::PreVoteGranted { .. } | Event::PreVoteRefused { .. } => {
            describe_pre_vote(who, event)
        }
        Event::LostQuorum { term, answered } => {
            let answered = names(answered);
            format!(
                "{who} steps down in term {term}: no majority answered within an election timeout, only {answered}"
            )
        }
        Event::ChangeBegun { .. }
        | Event::ChangeRefused { .. }
        | Event::ChangeGivenUp { .. }
        | Event::Configured { .. }
        | Event::ConfigurationCommitted { .. }
        | Event::Resigned { .. }
        | Event::DoesNotStand => describe_membership(who, event),
        Event::TransferStarted { .. }
        | Event::TransferRefused { .. }
        | Event::TransferGivenUp { .. }
        | Event::ToldToStand { .. }
        | Event::ProposalRefused { .. } => describe_transfer(who, event),
        // The simulated snapshot does not hold the machine's state, so its size says nothing.
        Event::Compacted { index, .. } if has_own_machine(cluster) => {
            format!("{who} compacts its log up to entry {index} into a snapshot")
        }
        Event::Compacted { .. }
        | Event::SnapshotSent { .. }
        | Event::Installed { .. }
        | Event::SnapshotNotNeeded { .. } => describe_snapshot(who, event),
        Event::ReadAsked { .. }
        | Event::ReadHeld { .. }
        | Event::NotConfirmed { .. }
        | Event::LeaseOver { .. }
        | Event::ReadServed { .. }
        | Event::ReadDropped { .. } => describe_read(who, event),
        Event::HeardNoLeader { .. } => format!("{who} has not heard from a leader in time"),
        Event::TooLate { from, why } => format!("{who} ignores {from}'s late {}", lateness(why)),
    }
}

/// What came too late, and why it no longer counts. Every run has some of these at once, so the page needs the texts
/// from the start, and they are short.
const fn lateness(why: Lateness) -> &'static str {
    match why {
        Lateness::NoCandidate { .. } => "answer: its candidacy is over",
        Lateness::NoPreCandidate { .. } => "answer: that pre-vote is over",
        Lateness::OldAnswer { .. } => "answer: that term is over",
        Lateness::OldRequest { .. } => "message: that term is over",
        Lateness::NoLeader { .. } => "answer: it no longer leads",
        Lateness::NoMember => "answer: the sender was removed",
        Lateness::Overtaken { .. } => "answer: a newer one came first",
        Lateness::OldRefusal { .. } => "rejection: it has sent other entries since",
        Lateness::OldPart { .. } => "answer: that chunk was already answered",
    }
}

/// Describes an event about pre-votes. Empty for all others.
#[inline(never)]
fn describe_pre_vote(who: &str, event: &Event) -> String {
    match *event {
        Event::BecamePreCandidate { term } => format!("{who} asks whether it would win term {term}"),
        Event::PreVoteGranted { to, term } => format!("{who} would vote for {to} in term {term}"),
        Event::PreVoteRefused { to, why } => {
            format!("{who} would not vote for {to}: {}", vote_refusal(who, to, why))
        }
        _ => String::new(),
    }
}

#[inline(never)]
fn vote_refusal(who: &str, to: NodeId, why: VoteRefusal) -> String {
    match why {
        VoteRefusal::StaleTerm { theirs, mine } => format!("{to} is in term {theirs}, {who} in term {mine}"),
        VoteRefusal::AlreadyVoted { candidate, term } if candidate.to_string() == who => {
            format!("{who} has voted for itself in term {term}")
        }
        VoteRefusal::AlreadyVoted { candidate, term } => {
            format!("{who} has voted for {candidate} in term {term}")
        }
        VoteRefusal::LogBehind { theirs, mine } if theirs >= mine => {
            format!("{to} lacks an entry that was committed before {who} rejoined")
        }
        VoteRefusal::LogBehind { theirs: (Term::ZERO, _), .. } => format!("{to}'s log is empty"),
        VoteRefusal::LogBehind { theirs, mine } if theirs.0 == mine.0 => {
            format!("{to}'s log ends at entry {}, {who}'s at entry {}", theirs.1, mine.1)
        }
        VoteRefusal::LeaderHeard { until } => {
            format!("until {until} ms a recent leader may still hold a lease")
        }
        VoteRefusal::LogBehind { theirs, mine } => {
            format!("{to}'s last entry is from term {}, {who}'s is from term {}", theirs.0, mine.0)
        }
        VoteRefusal::LeaderAlive { leader: Some(leader) } if leader.to_string() == who => {
            format!("{who} leads")
        }
        VoteRefusal::LeaderAlive { leader: Some(leader) } => {
            format!("{who} has heard from {leader} as leader")
        }
        VoteRefusal::LeaderAlive { leader: None } => {
            format!("{who} may have heard from a leader right before its crash")
        }
    }
}

#[inline(never)]
fn append_refusal(who: &str, leader: NodeId, why: AppendRefusal) -> String {
    match why {
        AppendRefusal::StaleTerm { theirs, mine } => {
            format!("{leader} is in term {theirs}, {who} in term {mine}")
        }
        AppendRefusal::Missing { previous, last } => {
            format!("they follow entry {previous}, and {who}'s log ends at {last}")
        }
        AppendRefusal::Mismatch { previous, theirs, mine } => {
            format!("they follow entry {previous} of term {theirs}, and {who}'s is from term {mine}")
        }
    }
}

#[inline(never)]
fn impossible(who: &str, from: NodeId, why: Impossibility) -> String {
    let why = match why {
        Impossibility::Stranger => "the sender is not one of its peers",
        Impossibility::BeyondCounting => "it contains an impossibly large number",
        Impossibility::BeforeFirstTerm => "it is from term 0, before the first election",
        Impossibility::NoSuchEntry => "entries cannot have term 0 or index 0",
        Impossibility::LaterThanSender => "it refers to an entry from a later term than the sender's",
        Impossibility::TermsFall => "the terms of its entries decrease or start at 0",
        Impossibility::NamesStrangers => "it names replicas that do not exist",
        Impossibility::NoVoter => "it is a configuration without voters",
        Impossibility::EmptySnapshot => "it is a snapshot that covers no entries",
        Impossibility::NoState => "it is a snapshot that holds no key-value store",
        Impossibility::SecondLeader => "no term has two leaders",
        Impossibility::NotTheLeader => "the sender does not lead this term",
        Impossibility::NeverSent => "it acknowledges something that was never sent",
        Impossibility::ConflictsWithCommitted => "it would overwrite a committed entry",
    };
    format!("{who} ignores a message from {from} that no correct replica could send: {why}")
}

/// Describes an entry: "put x=3 at 8, term 4". Any replica's copy will do, because equal index and term mean equal
/// entries.
fn written(cluster: &Cluster, who: &str, index: LogIndex, term: Term) -> String {
    let own = Address::named(who).and_then(|address| match address {
        Address::Replica(id) => cluster.replica(id),
        Address::Client(_) => None,
    });
    let entry = own.into_iter().chain(cluster.replicas()).find_map(|replica| replica.entry_ever(index, term));
    let gone = if own.is_some_and(|replica| !replica.lost_logs().is_empty()) { "gone" } else { "compacted" };
    let what = entry.map_or_else(|| format!("an entry that is {gone} by now"), Entry::text);
    format!("{what} at {index}, term {term}")
}
