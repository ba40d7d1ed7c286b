//! Why is there no leader, or why this one?

use crate::explain::answer::{Answer, Reason, RecordedMoment};
use crate::explain::evidence::case::{Case, event_of, names, needed, tally};
use crate::explain::evidence::faults::Faults;
use crate::explain::evidence::reach::{Links, protects_leaders};
use crate::explain::evidence::{candidacy, leadership};
use crate::explain::laws;
use crate::explain::laws::Law;
use crate::explain::trouble::cause::CauseKind;
use crate::explain::trouble::diagnosis::Diagnosis;
use crate::explain::trouble::lasting;
use crate::explain::words::Tense;
use crate::raft::{Event, Micros, Node, NodeId, NodeSet, Role, Rule, Rules, Term};
use crate::sim::RecordKind;

pub(super) fn explain(case: Case<'_>) -> Answer {
    let diagnosis = Diagnosis::of(case.cluster, case.trace);
    let (Answer { verdict, reasons }, cause) = match case.leader() {
        Some(leader) => (leads(case, leader), lasting::of_cluster(&diagnosis)),
        None => {
            let answer = Answer::of(verdict_for_none(&diagnosis)).because(reasons_for_none(case));
            (answer, diagnosis.remedy().map(Reason::of))
        }
    };

    // A trouble that will not end by itself matters more than its latest symptom.
    Answer::of(verdict).because(cause).because(lasting::others(&diagnosis)).because(reasons)
}

fn leads(case: Case<'_>, leader: &Node) -> Answer {
    let (id, term) = (leader.id(), leader.term());
    let elected = case.elected(id);
    let since = match elected {
        Some(elected) if case.led(id, elected + 1) == Some(term) => format!("since {} ms", case.at(elected)),
        // With StepDownOnHigherTerm off, a leader adopts later terms.
        _ => "without having won it".into(),
    };
    let is_paused = case.is_paused(id);
    let powerless = without_quorum(case, leader).filter(|_| !is_paused);
    let silent = case.silence(id, case.cluster.now());
    let but = match (&silent, &powerless) {
        _ if is_paused => ", but is paused",
        (Some(_), _) => ", but is waiting for its disk",
        (_, Some(_)) if case.suffice(leader, case.reach(id).heard_by) => {
            ", but does not hear from a majority"
        }
        (_, Some(_)) => ", but cannot reach a majority",
        _ => "",
    };
    Answer::of(format!("{id} leads term {term}, {since}{but}."))
        .because(case.paused(id))
        .because(silent.map(|number| case.describe(number)))
        .because(powerless)
        .because(deposed(case, leader))
        .because(hands_over(case, leader).filter(|_| !is_paused))
        .because(elected.and_then(|elected| won(case, elected)))
        .because(elected.into_iter().flat_map(|elected| leadership::ended_before(case, elected)))
        .because(other_leaders(case, leader))
}

/// The reason that a replica which acts as leader is not the leader.
pub(super) fn replaced(case: Case<'_>, node: &Node) -> Option<Reason> {
    if node.role() != Role::Leader || !case.is_replaced(node) {
        return None;
    }

    let win = case.later_win(node.term(), case.trace.len())?;
    let text = format!(
        "{} thinks it still leads term {}, but it has been replaced: {} has won a later term.",
        node.id(),
        node.term(),
        case.subject(win)?
    );
    Some(Reason::of(text).since(case.moment(win)))
}

/// The votes that won the election in this record.
pub(super) fn won(case: Case<'_>, elected: usize) -> Option<Reason> {
    let RecordKind::Node(Event::BecameLeader { term, votes }) = case.trace.get(elected)?.kind else {
        return None;
    };
    let winner = case.subject(elected)?;
    let (configuration, _) = case.configuration_at(winner, elected);
    let has_voted = |voter| {
        let grants = event_of(voter, |event| *event == Event::VoteGranted { to: winner, term });
        case.last_before(elected, grants).is_some()
    };

    let won = format!("It won term {term} with votes from {}", names(votes));
    let is_majority = Law::MajorityNeeded.holds(case.cluster)
        || configuration.is_quorum(votes, case.nobody(), Rules::default());
    let reason = if !is_majority {
        Reason::of(format!("{won}: too few, but a rule is switched off."))
    } else if !votes.iter().all(has_voted) {
        Reason::of(format!("{won}: not all were for this term, but a rule is switched off."))
    } else {
        Reason::of(format!("{won}: a majority of the voters at the time.")).by(Rule::MajorityOfVoters)
    };
    Some(reason.since(case.moment(elected)))
}

/// The leader reaches too few voters to commit anything.
pub(super) fn without_quorum(case: Case<'_>, leader: &Node) -> Option<Reason> {
    let reached = case.reached_from(leader.id());
    if case.suffice(leader, reached) {
        return None;
    }
    let configuration = leader.configuration();
    let end = leader.checks_quorum_at().map_or_else(
        || match case.rules().on(Rule::StepDownOnHigherTerm) {
            true => "without CheckQuorum it acts as leader until it hears of a later term".to_owned(),
            false => "without CheckQuorum it keeps acting as leader".to_owned(),
        },
        |at| {
            format!(
                "unless more replicas answer, it steps down {} (CheckQuorum)",
                steps_down(case, leader, at)
            )
        },
    );
    let few = format!(
        "only {} ({}), and needs {} to commit anything; {end}.",
        names(reached.within(configuration.all_voters())),
        tally(configuration, reached),
        needed(configuration, case.rules())
    );
    if let Some(cut) = case.cut_one_way(leader, "messages") {
        return Some(Reason { text: format!("{}. It counts {few}", cut.text), ..cut });
    }
    let last = last_fault(case, leader);
    Some(Reason::of(format!("It reaches {few}")).by(Rule::MajorityOfVoters).since(last))
}

/// When a leader steps down if too few answer from now on. Its next quorum check is at `at`; if enough have
/// answered since the last check, it is the check after that.
fn steps_down(case: Case<'_>, leader: &Node, at: Micros) -> String {
    let id = leader.id();
    if !leader.is_quorum_active() || case.is_paused(id) {
        return case.when(id, at);
    }
    let last = {
        let (timeout, _) = case.cluster.election_timeout_of(id, Micros::NEVER);
        let by_its_clock = case.time_of(id, at.after(timeout)).0.saturating_sub(case.time_of(id, at).0);
        case.earliest(id, at).after(Micros(by_its_clock))
    };
    let earliest = if case.cluster.is_blocked_by_disk(id) { " at the earliest" } else { "" };
    format!("at {last} ms{earliest}")
}

/// The last crash, pause or cut that still keeps a voter from this replica.
fn last_fault(case: Case<'_>, node: &Node) -> Vec<RecordedMoment> {
    let mut faults = Vec::new();
    for voter in node.configuration().all_voters().iter().filter(|&voter| voter != node.id()) {
        faults.extend(if case.is_up(voter) { case.paused(voter) } else { Some(case.down(voter)) });
    }
    let moments = faults.into_iter().flat_map(|fault| fault.moments);
    let last = moments.map(|moment| moment.event).chain(last_cut(case, node)).max();
    last.map_or_default(|last| case.whole_cut(last))
}

/// The last cut that still lies between this replica and a voter.
fn last_cut(case: Case<'_>, node: &Node) -> Option<usize> {
    let links =
        node.configuration().all_voters().iter().flat_map(|voter| [(node.id(), voter), (voter, node.id())]);
    let cut_links = links.filter(|&(from, to)| case.is_cut(from, to));
    cut_links.filter_map(|(from, to)| case.cut_before(case.trace.len(), from, to)).max()
}

fn hands_over(case: Case<'_>, leader: &Node) -> Option<Reason> {
    let (to, until) = (leader.transfer_target()?, case.earliest(leader.id(), leader.transfer_deadline()?));
    let begun = case.last_of(leader.id(), |event| matches!(event, Event::TransferStarted { .. }));
    let text =
        format!("It is transferring leadership to {to}, and gives that up if it is not done by {until} ms.");
    Some(Reason::of(text).since(begun.and_then(|begun| case.moment(begun))))
}

/// A later term has begun, and the leader does not know yet.
pub(super) fn deposed(case: Case<'_>, leader: &Node) -> Option<Reason> {
    let newer = case.nodes().filter(|node| node.term() > leader.term()).max_by_key(|node| node.term())?;
    let (id, other, term) = (leader.id(), newer.id(), newer.term());
    let entered = case.entered(other, term, case.trace.len(), Micros::NEVER);
    Some(
        Reason::of(format!("{other} is in term {term}: {id} {}.", once_it_hears(case, "that")))
            .by(Rule::StepDownOnHigherTerm)
            .since(entered.and_then(|entered| case.moment(entered))),
    )
}

/// What a leader does once it hears of a later term. With PreVote, CheckQuorum or leases it may refuse a vote
/// request of that term and stay leader (dissertation §4.2.3, §6.4.1).
fn once_it_hears(case: Case<'_>, of: &str) -> String {
    if !case.rules().on(Rule::StepDownOnHigherTerm) {
        format!("stays leader when it hears of {of}, because the rule that makes it step down is off")
    } else if protects_leaders(case) {
        format!("steps down as soon as it hears of {of}, except through a vote request, which it may reject")
    } else {
        format!("steps down as soon as it hears of {of}")
    }
}

/// Other replicas that believe they lead.
fn other_leaders(case: Case<'_>, leader: &Node) -> Vec<Reason> {
    let others = case.nodes().filter(|node| node.role() == Role::Leader && node.id() != leader.id());
    others
        .map(|other| {
            let (id, term) = (other.id(), other.term());
            if term == leader.term() {
                return second_leader(case, id, leader.id(), term);
            }
            let end = once_it_hears(case, &format!("term {}", leader.term()));
            Reason::of(format!("{id} thinks it still leads term {term}: it {end}."))
                .by(Rule::StepDownOnHigherTerm)
        })
        .collect()
}

/// Why a term has two leaders.
fn second_leader(case: Case<'_>, id: NodeId, first: NodeId, term: Term) -> Reason {
    let also = format!("{id} also leads term {term}");

    for voter in case.cluster.replica_config().roster.replicas.iter() {
        let vote_for =
            |to| case.last(event_of(voter, move |event| *event == Event::VoteGranted { to, term }));
        let (Some(one), Some(other)) = (vote_for(id), vote_for(first)) else { continue };
        let between = one.min(other)..one.max(other);
        let loss = case.first_between(between.clone(), |record| {
            case.is_incident(record, voter, |incident| incident.event.replaces_disk())
        });
        if let Some(loss) = loss {
            let text = format!(
                "{also}, because {voter} voted for both: it forgot its first vote when its disk was replaced."
            );
            let moments = [between.start, loss, between.end].map(|number| case.moment(number));
            return Reason::of(text).since(moments.into_iter().flatten());
        }
    }

    Reason::of(match case.rules().off().collect::<Vec<_>>()[..] {
        // A lost disk can be to blame as well as a rule.
        _ if !laws::disks_are_intact(case.cluster) => format!("{also}."),
        [] => format!("{also}."),
        [rule] => format!("{also}, because a rule is switched off ({}).", rule.name()),
        // With several rules off, we cannot tell which one is to blame.
        _ => format!("{also}, because a rule is switched off."),
    })
}

/// Why no election can succeed, if that is so.
pub(super) fn nobody_can_lead(case: Case<'_>) -> Option<String> {
    let diagnosis = Diagnosis::of(case.cluster, case.trace);
    (!diagnosis.can_elect()).then(|| verdict_for_none(&diagnosis))
}

pub(super) fn verdict_for_none(diagnosis: &Diagnosis<'_>) -> String {
    let Diagnosis { case, cause, .. } = diagnosis;
    if !diagnosis.can_elect() {
        return format!("No leader can be elected: {}.", diagnosis.clause(Tense::Present));
    }
    if cause.is_lasting() || cause.kind == CauseKind::SplitVote {
        return format!("There is no leader: {}.", diagnosis.clause(Tense::Present));
    }
    if let Some(old) = case.cluster.newest_leader() {
        return format!(
            "There is no leader, although {} thinks it still leads term {}.",
            old.id(),
            old.term()
        );
    }

    let state = if cause.faults != Faults::default() {
        diagnosis.clause(Tense::Present)
    } else if let Some(first) = candidacy::candidates(*case).next() {
        format!("{} is still waiting for votes", first.id())
    } else {
        "the replicas are waiting for an election timer to run out".into()
    };
    format!("There is no leader yet: {state}.")
}

/// What an election waits for, most important reason first. Each candidate has more to say when it is asked itself.
pub(super) fn reasons_for_none(case: Case<'_>) -> Vec<Reason> {
    let first = candidacy::candidates(case).next();
    let mut of_candidate = first.map_or_default(|node| candidacy::reasons(case, node)).into_iter();

    let mut reasons: Vec<Reason> = case.nodes().filter_map(|node| replaced(case, node)).collect();
    reasons.extend(leadership::ended_before(case, case.trace.len()));
    reasons.extend(of_candidate.next());
    reasons.extend(next_timer(case).map(|(due, id)| {
        Reason::of(format!("{id}'s election timer runs out at {due} ms, unless it is reset."))
            .by(Rule::RandomizedTimeouts)
    }));

    reasons.extend(logs_behind(case));

    let down = case.cluster.replicas().iter().map(crate::sim::Replica::id).filter(|&id| !case.is_up(id));
    reasons.extend(down.map(|id| case.down(id)));
    reasons.extend(of_candidate);
    reasons
}

/// The next follower to start an election, and when. Candidates are explained separately.
fn next_timer(case: Case<'_>) -> Option<(Micros, NodeId)> {
    let waiting = case.nodes().filter(|node| node.role() == Role::Follower && !case.is_paused(node.id()));
    waiting.filter_map(|node| Some((case.earliest(node.id(), node.timer()?.due), node.id()))).min()
}

/// The replicas that reach a majority, but would not get its votes (§5.4.1).
fn logs_behind(case: Case<'_>) -> Option<Reason> {
    let links = Links::of(case);
    let loses =
        |node: &&Node| !case.suffice(node, links.voters_for(node, case.nobody()).with(case.votes_cast(node)));
    let behind: NodeSet = links.nodes(links.able()).filter(loses).map(Node::id).collect();

    let logs = if behind.len() == 1 { "its log is" } else { "their logs are" };
    let text = format!("{} would get too few votes: {logs} behind.", names(behind));
    (!behind.is_empty() && Law::MajorityNeeded.holds(case.cluster))
        .then(|| Reason::of(text).by(Rule::CandidateLogUpToDate))
}
