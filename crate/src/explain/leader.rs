//! Why is there no leader, or why this one?

use crate::raft::{Event, Micros, Node, NodeId, NodeSet, Role, Rule, Rules, Term};
use crate::sim::What;

use super::case::{Case, event_of, names, needed, tally};
use super::{Answer, Moment, Reason, candidacy, lasting, leadership};

pub(super) fn explain(case: Case<'_>) -> Answer {
    match case.cluster.newest_leader() {
        Some(leader) => leads(case, leader),
        None => Answer::of(verdict_for_none(case)).because(reasons_for_none(case)),
    }
}

impl Case<'_> {
    /// The empty set, for quorum checks in which only voters count.
    pub(super) fn nobody(self) -> NodeSet {
        NodeSet::default()
    }

    /// Whether these replicas could elect a leader under a replica's configuration.
    pub(super) fn suffice(self, node: &Node, these: NodeSet) -> bool {
        node.configuration().is_quorum(these, self.nobody(), self.rules())
    }
}

fn leads(case: Case<'_>, leader: &Node) -> Answer {
    let (id, term) = (leader.id(), leader.term());
    let elected = case.elected(id);
    let since = elected.map_or(Micros::ZERO, |elected| case.at(elected));
    let is_paused = case.is_paused(id);
    let powerless = without_quorum(case, leader).filter(|_| !is_paused);
    let silent = case.silence(id, case.cluster.now());
    let replaced = elected.and_then(|elected| replaced(case, leader, elected));
    let but = match (&silent, &powerless) {
        _ if replaced.is_some() => ", but has been replaced",
        _ if is_paused => ", but is paused",
        (Some(_), _) => ", but is waiting for its disk",
        (_, Some(_)) if case.suffice(leader, case.reach(id).heard_by) => {
            ", but does not hear from a majority"
        }
        (_, Some(_)) => ", but cannot reach a majority",
        _ => "",
    };
    Answer::of(format!("{id} leads term {term}, since {since} ms{but}."))
        .because(replaced)
        .because(case.paused(id))
        .because(silent.map(|number| case.describe(number)))
        .because(powerless)
        .because(deposed(case, leader))
        .because(hands_over(case, leader).filter(|_| !is_paused))
        .because(elected.and_then(|elected| won(case, elected)))
        .because(elected.into_iter().flat_map(|elected| leadership::ended_before(case, elected)))
        .because(other_leaders(case, leader))
}

/// A later term has had a leader, which is gone again.
fn replaced(case: Case<'_>, leader: &Node, elected: usize) -> Option<Reason> {
    let successor = case.first_between(
        case.since(elected),
        |record| matches!(record.what, What::Node(Event::BecameLeader { term, .. }) if term > leader.term()),
    )?;
    let text = format!(
        "{} has won a later term, and {} has not heard of that.",
        case.subject(successor)?,
        leader.id()
    );
    Some(Reason::of(text).since(case.moment(successor)))
}

/// The votes that won the election in this record.
pub(super) fn won(case: Case<'_>, elected: usize) -> Option<Reason> {
    let What::Node(Event::BecameLeader { term, votes }) = case.trace.get(elected)?.what else { return None };
    let (configuration, _) = case.configuration_at(case.subject(elected)?, elected);
    let is_majority =
        case.rules() == Rules::default() || configuration.is_quorum(votes, case.nobody(), Rules::default());
    let count = if is_majority {
        "a majority of the voters at the time"
    } else {
        "too few, but a rule is switched off"
    };
    let text = format!("It won term {term} with votes from {}: {count}.", names(votes));
    Some(Reason::of(text).by(Rule::MajorityOfVoters).since(case.moment(elected)))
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
            true => "without CheckQuorum it stays leader until it hears of a later term".to_owned(),
            false => "without CheckQuorum it stays leader".to_owned(),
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
        names(reached),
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
fn last_fault(case: Case<'_>, node: &Node) -> Option<Moment> {
    let mut faults = Vec::new();
    for voter in node.configuration().all_voters().iter().filter(|&voter| voter != node.id()) {
        faults.extend(if case.is_up(voter) { case.paused(voter) } else { Some(case.down(voter)) });
    }
    let moments = faults.into_iter().flat_map(|fault| fault.moments);
    moments.chain(last_cut(case, node)).max_by_key(|moment| moment.event)
}

/// The last cut that still lies between this replica and a voter.
fn last_cut(case: Case<'_>, node: &Node) -> Option<Moment> {
    let links =
        node.configuration().all_voters().iter().flat_map(|voter| [(node.id(), voter), (voter, node.id())]);
    let cut_links = links.filter(|&(from, to)| case.is_cut(from, to));
    case.moment(cut_links.filter_map(|(from, to)| case.cut_before(case.trace.len(), from, to)).max()?)
}

fn hands_over(case: Case<'_>, leader: &Node) -> Option<Reason> {
    let (to, until) = (leader.transfer_target()?, case.earliest(leader.id(), leader.transfer_deadline()?));
    let begun = case.last_of(leader.id(), |event| matches!(event, Event::TransferStarted { .. }));
    let text = format!(
        "It is transferring leadership to {to}, but stays leader if the transfer is not done by {until} ms."
    );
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
    } else if lasting::protects_leaders(case) {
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
            Reason::of(format!("{id} still leads term {term}: it {end}.")).by(Rule::StepDownOnHigherTerm)
        })
        .collect()
}

/// Why a term has two leaders.
fn second_leader(case: Case<'_>, id: NodeId, first: NodeId, term: Term) -> Reason {
    let also = format!("{id} also leads term {term}");

    for voter in case.cluster.blueprint().roster.replicas.iter() {
        let vote_for =
            |to| case.last(event_of(voter, move |event| *event == Event::VoteGranted { to, term }));
        let (Some(one), Some(other)) = (vote_for(id), vote_for(first)) else { continue };
        let between = one.min(other)..one.max(other);
        let loss = case.first_between(between.clone(), |record| {
            case.is_incident(record, voter, |incident| incident.what.replaces_disk())
        });
        if let Some(loss) = loss {
            let text = format!(
                "{also}, because {voter} voted for both: it forgot its first vote when its disk was replaced."
            );
            let moments = [between.start, loss, between.end].map(|number| case.moment(number));
            return Reason::of(text).since(moments.into_iter().flatten());
        }
    }

    let blames_rule = Reason::of(format!("{also}, because a rule is switched off."));
    match case.rules().off().collect::<Vec<_>>()[..] {
        [] => Reason::of(format!("{also}.")),
        [rule] => blames_rule.by(rule),
        // With several rules off, we cannot tell which one is to blame.
        _ => blames_rule,
    }
}

/// Why no election can succeed, if that is so.
pub(super) fn nobody_can_lead(case: Case<'_>) -> Option<String> {
    let up: NodeSet = case.nodes().map(Node::id).collect();
    let configuration = case.cluster.newest_configuration();
    let need = needed(configuration, case.rules());
    if up.is_empty() {
        return Some("There is no leader: every replica is down.".into());
    }
    if !configuration.is_quorum(up, case.nobody(), case.rules()) {
        return Some(format!(
            "No leader can be elected: {} voters are up, and a majority is {need}.",
            tally(configuration, up)
        ));
    }
    let stands = |node: &Node| node.can_campaign() && !case.is_paused(node.id());
    if !case.can_elect() {
        let is_heard = |node: &Node| stands(node) && case.suffice(node, case.reach(node.id()).heard_by);
        let hears = if case.nodes().any(is_heard) { " and hears" } else { "" };
        return Some(format!(
            "No leader can be elected: no replica reaches{hears} enough voters; a majority is {need}."
        ));
    }
    None
}

fn verdict_for_none(case: Case<'_>) -> String {
    if let Some(verdict) = nobody_can_lead(case) {
        return verdict;
    }
    let standing: Vec<&Node> = candidacy::standing(case).collect();
    if let Some(term) = candidacy::split(case) {
        return format!("There is no leader: the votes of term {term} are split.");
    }
    if let Some(first) = standing.first() {
        let (id, votes) = (first.id(), tally(first.configuration(), first.votes()));
        return match first.role() {
            Role::Candidate => {
                format!(
                    "There is no leader yet: {id} is a candidate in term {} and has {votes} votes.",
                    first.term()
                )
            }
            _ => format!(
                "There is no leader yet: {id} asks whether it would win term {}, and {votes} would vote for \
                 it.",
                first.term().next()
            ),
        };
    }
    match next_timer(case) {
        Some((due, id)) => {
            format!("There is no leader: the next election timer, {id}'s, runs out at {due} ms.")
        }
        None => "There is no leader, and no replica is starting an election.".into(),
    }
}

/// What an election waits for.
pub(super) fn reasons_for_none(case: Case<'_>) -> Vec<Reason> {
    let mut reasons = Vec::new();
    let down = case.cluster.replicas().iter().map(crate::sim::Replica::id).filter(|&id| !case.is_up(id));
    reasons.extend(down.map(|id| case.down(id)));
    reasons.extend(cut_off(case));
    reasons.extend(candidacy::standing(case).flat_map(|node| candidacy::reasons(case, node)));
    reasons.extend(who_can_win(case));
    reasons.extend(next_timer(case).map(|(due, id)| {
        let next = if case.cluster.blueprint().settings.pre_vote {
            "asks for pre-votes"
        } else {
            "starts an election"
        };
        Reason::of(format!("{id} {next} at {due} ms, unless it hears from a leader or grants a vote first."))
            .by(Rule::RandomizedTimeouts)
    }));
    reasons.extend(leadership::ended_before(case, case.trace.len()));
    reasons
}

/// The next follower to start an election, and when. Candidates are explained separately.
fn next_timer(case: Case<'_>) -> Option<(Micros, NodeId)> {
    let waiting = case.nodes().filter(|node| node.role() == Role::Follower && !case.is_paused(node.id()));
    waiting.filter_map(|node| Some((case.earliest(node.id(), node.timer()?.due), node.id()))).min()
}

/// Live replicas that reach too few voters over the current links. For one-way cuts, each reason names the
/// direction.
fn cut_off(case: Case<'_>) -> Vec<Reason> {
    let up: NodeSet = case.nodes().map(Node::id).filter(|&id| !case.is_paused(id)).collect();
    let cut = |node: &&Node| {
        node.can_campaign() && case.suffice(node, up) && !case.suffice(node, case.reached_from(node.id()))
    };
    let (one_way, both_ways): (Vec<_>, Vec<_>) = case
        .nodes()
        .filter(cut)
        .map(|node| (node.id(), case.cannot_win(node)))
        .partition(|(_, why)| why.is_some());
    let side: NodeSet = both_ways.iter().map(|&(id, _)| id).collect();
    one_way.into_iter().filter_map(|(_, why)| why).chain(cut_off_from_all(case, side)).collect()
}

fn cut_off_from_all(case: Case<'_>, side: NodeSet) -> Option<Reason> {
    let last = side.iter().filter_map(|id| last_cut(case, case.node(id)?)).max_by_key(|moment| moment.event);
    let verb = if side.len() == 1 { "does" } else { "do" };
    let has_cuts = case.cluster.blueprint().roster.replicas.links().any(|(from, to)| case.is_cut(from, to));
    let links = if has_cuts { "cut links" } else { "links that lose every message" };
    (!side.is_empty()).then(|| {
        Reason::of(format!("Because of {links}, {} {verb} not reach a majority.", names(side)))
            .by(Rule::MajorityOfVoters)
            .since(last)
    })
}

/// If only some replicas could win: those whose logs a reachable majority would vote for.
fn who_can_win(case: Case<'_>) -> Option<Reason> {
    if !case.rules().on(Rule::CandidateLogUpToDate) {
        return None;
    }
    let end = |id: NodeId| case.node(id).map(|node| (node.log().last_term(), node.log().last_index()));
    let wins = |node: &&Node| {
        let voters = case.reached_from(node.id()).iter().filter(|&voter| end(voter) <= end(node.id()));
        case.suffice(node, voters.collect())
    };
    let reaching = || {
        case.nodes().filter(|node| node.can_campaign() && case.suffice(node, case.reached_from(node.id())))
    };
    let able: NodeSet = reaching().filter(wins).map(Node::id).collect();
    let behind: NodeSet = reaching().map(Node::id).collect::<NodeSet>().without(able);
    (!behind.is_empty()).then(|| {
        let verb = if behind.len() == 1 { "its log is" } else { "their logs are" };
        let who = if able.is_empty() { "nobody".to_owned() } else { format!("only {}", names(able)) };
        Reason::of(format!(
            "Of the replicas that reach a majority, {who} can win. {} would get too few votes: {verb} behind.",
            names(behind)
        ))
        .by(Rule::CandidateLogUpToDate)
    })
}
