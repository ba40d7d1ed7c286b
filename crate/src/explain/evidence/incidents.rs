//! What has happened to a replica's host: pauses, wrong clocks and lost disks.

use crate::explain::answer::Reason;
use crate::raft::{Configuration, Event, Log, Micros, NodeId, NodeSet, Rule};
use crate::scenario::{Defense, Rate};
use crate::sim::{HostEvent, Incident, Record, RecordKind, Replica};

use super::case::Case;

pub(crate) const REPLACE: &str = "An operator must remove it from the configuration. Then it can rejoin with an empty disk, or a spare can take its place.";

pub(crate) const JOINING: &str = "Until it has all entries that were committed by then, it starts no election, and it votes as if it had them.";

impl<'a> Case<'a> {
    pub(crate) fn is_paused(self, id: NodeId) -> bool {
        self.cluster.replica(id).is_some_and(Replica::is_paused)
    }

    /// Whether a record is a matching incident of this replica.
    pub(crate) fn is_incident(self, record: &Record, id: NodeId, wanted: impl Fn(&Incident) -> bool) -> bool {
        self.cluster.incident(record).is_some_and(|incident| incident.replica == id && wanted(incident))
    }

    /// The log that was on the disk before, if this record is of a wipe, a restore or a cut at a damaged entry.
    pub(crate) fn lost_log(self, record: &Record) -> Option<&'a Log> {
        let id = self.cluster.incident(record).filter(|incident| incident.event.loses_entries())?.replica;

        let RecordKind::Incident(number) = record.kind else { return None };
        let earlier = self.cluster.incidents().iter().take(number);
        let losses = earlier.filter(|incident| incident.replica == id && incident.event.loses_entries());
        self.cluster.replica(id)?.lost_logs().get(losses.count())
    }

    /// The number of the record of a replica's newest matching incident.
    fn last_incident(self, id: NodeId, wanted: impl Fn(&Incident) -> bool) -> Option<usize> {
        self.cluster.replica(id).filter(|replica| replica.has_had_host_fault())?;
        self.last(|record| self.is_incident(record, id, &wanted))
    }

    /// The reason that a replica is paused, if it is.
    pub(crate) fn paused(self, id: NodeId) -> Option<Reason> {
        let pause = self.last_incident(id, |incident| incident.until == Micros::NEVER)?;
        let text = format!(
            "{id} has been paused since {} ms. It keeps its memory, but reads and sends nothing.",
            self.at(pause)
        );
        Some(Reason::of(text).since(self.moment(pause)))
    }

    /// The reason that a replica was paused at some time between `from` and `to`, if it was.
    pub(crate) fn was_paused(self, id: NodeId, from: Micros, to: Micros) -> Option<Reason> {
        let pause =
            self.last_incident(id, |one| one.event == HostEvent::Paused && one.at < to && from < one.until)?;
        let text = format!("{id} was paused at {} ms, and sent nothing during the pause.", self.at(pause));
        Some(Reason::of(text).since(self.moment(pause)))
    }

    /// The reason that a replica refuses to start, if it does.
    pub(crate) fn refuses(self, id: NodeId) -> Option<Reason> {
        let damage = self.cluster.replica(id)?.damage()?;
        let refusal = self.last_incident(id, |incident| matches!(incident.event, HostEvent::Refused(_)));
        let configuration = self.cluster.newest_configuration();
        let intact = self
            .cluster
            .replicas()
            .iter()
            .filter(|replica| replica.damage().is_none())
            .map(Replica::id)
            .collect();

        // With two voters, a running leader can still commit the other one's removal alone.
        let without_it =
            Configuration { voters: configuration.voters.without(NodeSet::only(id)), ..configuration };
        let deciding = if self.leader().is_some() { without_it } else { configuration };
        let next = if !configuration.members().contains(id) {
            "It is not in the configuration."
        } else if deciding.is_quorum(intact, self.nobody(), self.rules()) {
            REPLACE
        } else {
            "Too few voters are left to commit its removal."
        };
        let text = format!("{id} refuses to start: {}. {next}", damage.text());
        Some(Reason::of(text).since(refusal.and_then(|refusal| self.moment(refusal))))
    }

    /// What is unusual about a replica's clock, as far as its node sees that.
    pub(crate) fn clock(self, replica: &Replica) -> Vec<Reason> {
        let (id, defenses) = (replica.id(), self.cluster.defenses());
        let drifts = |event| matches!(event, HostEvent::ClockRuns(_)) && replica.clock_rate() != Rate::RIGHT;
        let jumps =
            |event| matches!(event, HostEvent::ClockJumped(_)) && !defenses.on(Defense::MonotonicClock);
        let stood =
            |event| matches!(event, HostEvent::Resumed { .. }) && !defenses.on(Defense::ClockRunsInPause);
        let kinds: [&dyn Fn(HostEvent) -> bool; 3] = [&drifts, &jumps, &stood];
        let found = kinds.iter().filter_map(|is| self.last_incident(id, |incident| is(incident.event)));
        found.map(|number| self.describe(number)).collect()
    }

    /// The reason that a replica which runs again has lost what it had stored.
    pub(crate) fn forgot(self, id: NodeId) -> Option<Reason> {
        let loss =
            self.last_incident(id, |incident| incident.event.loses_entries()).filter(|_| self.is_up(id))?;
        if Some(loss) == self.last_incident(id, |incident| matches!(incident.event, HostEvent::Rejoined(_))) {
            let mut text = format!("{id} got an empty disk at {} ms.", self.at(loss));
            if self.rules().on(Rule::CandidateLogUpToDate) {
                text = format!("{text} {JOINING}");
            }
            return self.node(id)?.is_joining().then(|| Reason::of(text).since(self.moment(loss)));
        }

        let removal = self.first_between(loss..self.trace.len(), |record| match record.kind {
            RecordKind::Node(Event::ConfigurationCommitted { configuration, .. }) => {
                !configuration.members().contains(id)
            }
            _ => false,
        });

        let mut text = format!("{id} lost part or all of its disk at {} ms", self.at(loss));
        if removal.is_none() {
            text += ", and rejoined under its old name. The others were not told of the loss";
        }
        text += ".";
        Some(Reason::of(text).since(self.moment(loss)))
    }
}
