//! Follows each replica's state, and shows every observation to the rules.

use crate::observe::history::History;
use crate::observe::journal::{Happening, Journal};
use crate::observe::observation::Observation;
use crate::observe::state::{Lines, State, common_prefix};
use crate::observe::visibility::{Need, Visibility};
use crate::observe::voters::Voters;
use crate::raft::{Micros, NodeId};
use crate::sim::Address;

use super::clients::Copies;
use super::damage::Damage;
use super::elections::Elections;
use super::finding::{Explanation, Finding, Kind};
use super::followers::Followers;
use super::leads::Leads;
use super::links::Links;
use super::logs::Logs;
use super::origins::{Beliefs, Suspect, fails_to_apply};
use super::ready::Readies;
use super::restarts::Promises;
use super::service::Services;
use super::stalls::heartbeats::HeartbeatWatch;
use super::stalls::trail::Trail;
use super::transition::Transition;

#[derive(Default)]
struct Replica {
    state: State,
    incarnation: u32,
    promises: Promises,
    beliefs: Beliefs,
}

pub struct Monitor {
    pub visibility: Visibility,
    pub history: History,
    pub elections: Elections,
    pub logs: Logs,
    pub services: Services,
    /// Only in the run that explains a bug.
    pub journal: Option<Journal>,
    /// Only in the run that looks for the rule behind a lost value.
    pub links: Option<Links>,
    pub readies: Readies,
    pub trail: Trail,
    pub heartbeats: HeartbeatWatch,
    pub leads: Leads,
    damage: Damage,
    copies: Copies,
    followers: Followers,
    /// The configuration that each replica has applied. All replicas vote, unless the adapter changes this.
    pub voters: Vec<Voters>,
    replicas: Vec<Replica>,
}

impl Monitor {
    pub fn new(replicas: usize, visibility: Visibility) -> Self {
        let (history, elections, logs, copies, followers) = Default::default();
        let voters = vec![Voters::first(replicas); replicas];
        let (services, replicas) =
            (Services::new(replicas), (0..replicas).map(|_| Replica::default()).collect());
        Self {
            journal: None,
            links: None,
            visibility,
            history,
            elections,
            logs,
            services,
            readies: Readies::default(),
            trail: Trail::default(),
            heartbeats: HeartbeatWatch::new(voters.len()),
            leads: Leads::default(),
            damage: Damage::default(),
            copies,
            followers,
            voters,
            replicas,
        }
    }

    pub fn state(&self, replica: NodeId) -> &State {
        &self.replicas[replica.index()].state
    }

    /// Adds to the journal. `what` is only called if the run keeps one.
    pub fn note(&mut self, process: impl Into<Address>, what: impl FnOnce() -> Happening) {
        if let Some(journal) = &mut self.journal {
            journal.add(process, what());
        }
    }

    pub fn crashed(&mut self, id: NodeId) {
        let replica = &mut self.replicas[id.index()];
        replica.promises.crashed(&replica.state);
        (replica.state, replica.incarnation) = (State::default(), replica.incarnation + 1);
        replica.beliefs = Beliefs::default();
        self.services.crashed(id);
        self.trail.crashed(id);
        self.leads.crashed(id);
        self.heartbeats.excuse();
    }

    /// Adds the damage that a stall or a failure has met, and the line that wrote a bad value, if one explains the finding.
    pub fn explain(&self, mut finding: Finding) -> Finding {
        if finding.kind.is_stall_or_failure() {
            let states = Vec::from_iter(self.replicas.iter().map(|replica| &replica.state));
            finding.damage = Some(self.damage.behind(&finding, &states, self.logs.of_latest_leader()));
        }
        if let Kind::CommittedLost { entry, .. } = finding.kind {
            return self.with_unsaved_entry(finding, entry);
        }
        let Some(Address::Replica(id)) = finding.process else { return finding };
        let (Replica { state, beliefs, .. }, voters) = (&self.replicas[id.index()], self.voters[id.index()]);
        if self.visibility.has(Need::LOG) && state.commit > state.log.len() && fails_to_apply(&finding) {
            let past_log =
                Explanation::CommitPastLog { commit: state.own_commit_index().unwrap_or_default() };
            finding = finding.after(past_log, self.logs.commit_past_log(id));
        }
        // A former leader keeps its indexes, but most no longer act on them.
        let is_idle = self.visibility.has(Need::ROLE) && !state.leads && !beliefs.has_strayed_as_follower;
        if !self.visibility.has(Need::LOG) || is_idle {
            return finding;
        }
        beliefs.explain(&Suspect { id, state, voters, logs: &self.logs, followers: &self.followers }, finding)
    }

    fn with_unsaved_entry(&self, finding: Finding, entry: usize) -> Finding {
        for (id, replica) in (0..).zip(&self.replicas) {
            if let Some(place) = replica.promises.lost_own_entries.get(&entry) {
                return finding
                    .after(Explanation::OwnEntryNotSaved { leader: NodeId(id), entry }, place.clone());
            }
        }
        finding
    }

    /// Takes what a replica has done at once, with at most one change of its state. Returns causes before consequences.
    pub fn observe(&mut self, at: Micros, id: NodeId, mut observations: Vec<Observation>) -> Vec<Finding> {
        let replicas = self.replicas.len();
        let Replica { state, incarnation, promises, beliefs } = &mut self.replicas[id.index()];
        if let Some(journal) = &mut self.journal {
            journal.observe(at, id, state, &observations, &self.visibility);
        }
        for observation in &observations {
            self.trail.take_observation(at, id, observation, state);
        }
        let change =
            observations.extract_if(.., |one| matches!(one, Observation::StateChanged { .. })).next();
        let (before, lines) = match change {
            Some(Observation::StateChanged { state: after, lines }) => {
                (Some(std::mem::replace(state, after)), lines)
            }
            _ => (None, Lines::default()),
        };
        let step = Transition {
            at,
            replica: id,
            incarnation: *incarnation,
            replicas,
            voters: self.voters[id.index()],
            before: before.as_ref().unwrap_or(state),
            after: state,
            unchanged: before
                .as_ref()
                .map_or(state.log.len(), |before| common_prefix(&before.log, &state.log)),
            has_changed: before.is_some(),
            lines: &lines,
            observations: &observations,
            visibility: &self.visibility,
        };
        let (mut findings, acknowledged) = (Vec::new(), promises.acknowledged());
        beliefs.take(&step);
        self.services.check(&step, &mut findings);
        let of_ready = self.readies.check(&step, &mut self.services).into_iter();
        findings.extend(of_ready.map(|(bug, place)| step.finding(Kind::Ready(bug), place)));
        promises.check(&step, &self.elections, &mut findings);
        findings.extend(check_term(&step));
        self.followers.check(&step, &self.logs, &mut findings);
        self.elections.check(&step, &mut findings);
        if step.has_changed && self.visibility.has(Need::LOG) {
            // Correct code damages its log if it obeys a replica that does not lead.
            let blame = |found: Finding| {
                found.after(Explanation::SentWithoutWinning, self.elections.false_leader(&step))
            };
            findings.extend(self.logs.check(&step, acknowledged).into_iter().map(blame));
        }
        findings.extend(self.logs.check_applied(&step));
        self.leads.check(&step, &self.logs);
        findings.retain(|found| found.kind.rule().is_none_or(|rule| rule.is_on(&self.visibility)));
        // An ok in the very step of its put shows without any variable, so this rule is never wholly off.
        findings.extend(self.copies.check(&step));
        findings.sort_by_key(|found| found.kind.is_consequence());
        for finding in &findings {
            self.damage.note(id, step.after, finding);
        }
        if let Some(links) = &mut self.links {
            links.note_leaders(at, id, &observations);
            links.note_findings(id, step.after.term, &findings);
        }
        findings
    }
}

fn check_term(step: &Transition<'_>) -> Option<Finding> {
    let (from, to) = step.before.term.zip(step.after.term)?;
    (to < from).then(|| step.finding(Kind::TermFalls { from, to }, step.lines.term.clone()))
}
