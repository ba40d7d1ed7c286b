//! Makes the events of a playback from the reports of a run that is shown.

use crate::engine::message::Names;
use crate::engine::playback::{ProgramEvent, ShownEntry, ShownState};
use crate::engine::process::{Key, VariableChange};
use crate::observe::state::{Entry, State, common_prefix};
use crate::observe::variables::Meaning;
use crate::observe::visibility::Need;
use crate::raft::{Micros, NodeId};
use crate::run::observer::Observer;

use super::inspector::{Incarnation, Inspector, Polled};
use super::profile::Profile;
use super::report::{Report, Slot, number_of};

/// What the stage knows of one process.
#[derive(Default)]
pub struct Shown {
    /// The name of the log's field.
    log_name: String,
    slots: usize,
    /// The role's value when `Make` returned.
    follower: Option<i64>,
    state: Option<ShownState>,
    log: Option<Vec<Entry>>,
    snapshot: usize,
}

impl Shown {
    /// The monitor has taken this report already.
    pub fn events(
        &mut self,
        at: Micros,
        id: NodeId,
        report: &Report,
        inspector: &Inspector,
        observer: &Observer,
    ) -> Vec<ProgramEvent> {
        let (at, member, process) =
            (at.0, observer.names.of(id).to_owned(), &inspector.processes[id.index()]);
        let line = |place| process.line(place).as_deref().cloned();
        let variables =
            |changes, place| ProgramEvent::Variables { at, member: member.clone(), changes, place };
        let change = |(name, text)| VariableChange { name, text: Some(text), ..VariableChange::default() };
        let mut events = Vec::new();
        let place = match *report {
            Report::Variables(ref fields) => {
                self.log_name = fields.get(&Meaning::Log).cloned().unwrap_or_default();
                return events;
            }
            Report::Fields { ref changes, place, ref places } => {
                let place_of = |(name, _): &(String, String)| places.get(name).copied().unwrap_or(place);
                let event = |same: &[(String, String)]| {
                    variables(same.iter().cloned().map(change).collect(), line(place_of(&same[0])))
                };
                return changes.chunk_by(|one, next| place_of(one) == place_of(next)).map(event).collect();
            }
            Report::Time { ref name, ref text, place } => {
                return vec![variables(vec![change((name.clone(), text.clone()))], line(place))];
            }
            Report::State { role, kept: unchanged, ref added, place, .. } => {
                let is_first = self.follower.is_none();
                self.follower.get_or_insert(role);
                let has_changed = is_first || !added.is_empty() || unchanged != self.slots;
                self.slots = unchanged.saturating_add(added.len());
                if has_changed && !self.log_name.is_empty() {
                    events
                        .push(variables(vec![self.change_of_log(unchanged, added, inspector)], line(place)));
                }
                line(place)
            }
            Report::Polled { .. } => None,
            _ => return events,
        };
        let (state, visibility) = (observer.monitor.state(id), &observer.monitor.visibility);
        let log = if visibility.has(Need::LOG) { &state.log[..] } else { &[] };
        let same = self.log.as_ref().map(|shown| common_prefix(shown, log));
        let snapshot = state.snapshot.min(log.len());
        if self.log.as_deref() != Some(log) || self.snapshot != snapshot {
            let is_lost = inspector.placement.is_lost;
            if is_lost && self.log.is_some() {
                let text = format!(
                    "From here on {member}'s log appears only under Variables: its indexes are not known."
                );
                events.push(ProgramEvent::Note { at, kind: "fault", member: None, text, place: None });
            }
            let (from, place) = (same.unwrap_or_default(), place.clone().filter(|_| !is_lost));
            let entries = log[from..].iter().map(|entry| shown_entry(entry, inspector)).collect();
            events.push(ProgramEvent::Log {
                at,
                member: member.clone(),
                from: from + 1,
                entries,
                snapshot,
                place,
            });
            self.snapshot = snapshot;
            self.log = Some(log.to_vec());
        }
        let state = self.state_of(state, process, &inspector.profile, &observer.names);
        if self.state.replace(state.clone()).is_none_or(|before| before != state) {
            events.push(state.event(at, member, false, place));
        }
        events
    }

    fn change_of_log(&self, unchanged: usize, added: &[Slot], inspector: &Inspector) -> VariableChange {
        let item = |(nth, Slot { term, command }): (usize, &Slot)| {
            let command =
                number_of(command).map_or_else(|| command.clone(), |number| inspector.label(number));
            let command = if command.is_empty() { String::new() } else { format!(", {command}") };
            (Key::Index(unchanged.saturating_add(nth)), Some(format!("term {term}{command}")))
        };
        VariableChange {
            name: self.log_name.clone(),
            text: Some("slice".into()),
            size: Some(self.slots),
            items: added.iter().enumerate().map(item).collect(),
            whole: false,
        }
    }

    fn state_of(&self, state: &State, process: &Incarnation, profile: &Profile, names: &Names) -> ShownState {
        let role = process.variables.role;
        let vote = state.vote.filter(|&vote| vote.index() < names.replicas.len());
        let role = match (profile.has(Meaning::Role), process.polled) {
            (true, _) if role == profile.leader => "leader",
            (true, _) if Some(role) != self.follower => "candidate",
            (false, Some(Polled { leads: true, .. })) => "leader",
            _ => "follower",
        };
        ShownState {
            role: Some(role),
            term: state.term.or_else(|| process.polled.map(|polled| polled.term)).filter(|&term| term >= 0),
            voted_for: profile.has(Meaning::VotedFor).then(|| vote.map(|vote| names.of(vote).into())),
            commit_index: profile.has(Meaning::CommitIndex).then_some(state.commit),
        }
    }
}

fn shown_entry(entry: &Entry, inspector: &Inspector) -> ShownEntry {
    let text = entry.value.map_or_else(|| "no command".into(), |number| inspector.label(number));
    ShownEntry { term: entry.term.unwrap_or_default().max(0), text }
}
