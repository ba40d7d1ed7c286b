//! One pass over a recording. It hands each entry to its group, and leaves out the instances that the tester has killed.

use std::collections::BTreeMap;

use crate::engine::playback::DropReason;
use crate::engine::rpc::RpcKind;
use crate::protocols::mit::{Profile, Report, kind_of, number_of};
use crate::raft::{Micros, NodeId};
use crate::report::actions::ActionLine;

use super::entries::{Entry, NetworkMode};
use super::failure::{Symptom, Topic};
use super::group::{Group, GroupSurvey, ReplayMoment, Wanted};
use super::service_calls::ServiceCalls;
use super::window::is_near;

/// As many as the stage can show.
const MAX_PEERS: usize = 21;
const MAX_GROUPS: usize = 64;

/// The rules look at the whole log at each change, so their work grows with the square of its length. After this many
/// entries in all, the logs are no longer followed.
const MAX_ENTRIES_CHECKED: u64 = 150_000_000;

/// The first pass learns the variables from this many reports of each group.
const MAX_REPORTS_LEARNED: usize = 20_000;

const LINES_PER_TIME: u64 = 1_000;

/// What the earlier passes have found out.
#[derive(Clone, Default)]
pub struct Plan {
    /// None in the first pass.
    pub profile: Option<Profile>,
    /// With this, a later pass need not read beyond a cut.
    pub failed_at: Option<Micros>,
    pub surveys: BTreeMap<u32, GroupSurvey>,
    pub wanted: BTreeMap<u32, Vec<Wanted>>,
    /// The lines around which the playback has messages. Empty if the pass makes no playback.
    pub important_lines: Vec<u64>,
}

/// One result of `Make`.
#[derive(Clone, Copy)]
pub struct Instance {
    pub group: u32,
    pub peer: NodeId,
    pub is_killed: bool,
}

pub struct Replay {
    pub groups: BTreeMap<u32, Group>,
    pub now: Micros,
    pub line: u64,
    /// The time of every thousandth line.
    times: Vec<Micros>,
    pub has_failed: bool,
    /// The instance whose goroutine has failed the test or panicked, if that is known.
    pub failed_in: Option<Instance>,
    /// Why the rest of the recording was not read, as a clause.
    pub stopped: Option<String>,
    /// Whether the recorder stopped before the test did.
    is_cut: bool,
    /// When the test failed. The recorder writes that even after it has stopped.
    pub failed_at: Option<Micros>,
    /// When the logs became too long to follow.
    pub logs_given_up: Option<Micros>,
    /// The last index that a killed instance has applied, and when.
    pub late_apply: Option<(Micros, NodeId, i64)>,
    pub service_calls: Option<ServiceCalls>,
    pub has_service: bool,
    /// What the groups have shown about the variables early on, by group and by whether a command was applied.
    pub early_profiles: BTreeMap<(u32, bool), Profile>,
    plan: Plan,
    symptom: Symptom,
    instances: BTreeMap<u32, Instance>,
    /// The instance that runs as each peer of each group.
    current: BTreeMap<(u32, NodeId), u32>,
    network: NetworkMode,
    entries_checked: u64,
    reports_learned: BTreeMap<u32, usize>,
}

impl Replay {
    pub fn new(plan: Plan, symptom: Symptom, topic: Option<Topic>) -> Self {
        Self {
            groups: BTreeMap::new(),
            now: Micros::ZERO,
            line: 0,
            times: Vec::new(),
            has_failed: false,
            failed_in: None,
            stopped: None,
            is_cut: false,
            failed_at: None,
            logs_given_up: None,
            late_apply: None,
            service_calls: topic.map(ServiceCalls::new),
            has_service: false,
            early_profiles: BTreeMap::new(),
            plan,
            symptom,
            instances: BTreeMap::new(),
            current: BTreeMap::new(),
            network: NetworkMode { reliable: true, long_reordering: false },
            entries_checked: 0,
            reports_learned: BTreeMap::new(),
        }
    }

    /// About the line of the recording that has this time.
    pub fn line_at(&self, time: Micros) -> u64 {
        self.times.partition_point(|&at| at <= time) as u64 * LINES_PER_TIME
    }

    /// What follows the failure is the tester's cleanup.
    pub const fn is_over(&self) -> bool {
        self.failed_at.is_some() || self.stopped.is_some() && !self.is_cut
    }

    pub fn take(&mut self, entry: Entry) {
        if entry.failed.is_some() {
            self.failed_at = Some(self.now.max(entry.time()));
        }
        if self.is_cut {
            return;
        }
        self.line += 1;
        if entry.time() > self.now {
            self.now = entry.time();
            self.groups.values_mut().for_each(|group| group.advance(self.now));
        }
        if self.line.is_multiple_of(LINES_PER_TIME) {
            self.times.push(self.now);
        }
        let symptom = std::mem::replace(&mut self.symptom, Symptom::Other);
        let is_shown = is_near(self.line, &self.plan.important_lines);
        let now = ReplayMoment { at: self.now, is_shown, has_service: self.has_service, symptom: &symptom };
        let instance = entry.life.and_then(|life| self.instances.get(&life)).copied();

        self.take_action_of_tester(now, &entry);
        self.take_call(now, &entry, instance);
        self.take_output(now, &entry, instance);
        if let Some(instance) = instance.filter(|instance| !instance.is_killed) {
            self.take_from_peer(now, entry, instance);
        }
        self.symptom = symptom;
    }

    fn take_action_of_tester(&mut self, now: ReplayMoment<'_>, entry: &Entry) {
        if let Some(new) = &entry.group {
            self.add_group(new.id, &new.servers);
        }
        if let (Some(made), Some(life)) = (&entry.made, entry.life) {
            self.start(now, life, made.group, made.peer);
        }
        if let (Some(_), Some(life)) = (&entry.killed, entry.life) {
            self.kill(now, life);
        }
        if let Some(link) = &entry.link {
            if !link.up {
                self.note_early_profile(link.group);
            }
            if let Some(group) = self.groups.get_mut(&link.group)
                && let (Some(from), Some(to)) = (group.peer(link.from), group.peer(link.to))
            {
                group.set_link(now.at, from, to, link.up);
            }
        }
        if let Some(mode) = entry.network.filter(|mode| *mode != self.network) {
            self.network = mode;
            self.groups.values_mut().for_each(|group| note_network(group, now.at, mode));
        }
    }

    fn add_group(&mut self, id: u32, servers: &[String]) {
        if self.groups.len() == MAX_GROUPS || servers.is_empty() || servers.len() > MAX_PEERS {
            self.stopped =
                Some(format!("it has over {MAX_GROUPS} groups, or a group without 1 to {MAX_PEERS} peers"));
        } else if !self.groups.contains_key(&id) {
            let survey = self.plan.surveys.get(&id).copied().unwrap_or_default();
            let is_shown = !self.plan.important_lines.is_empty();
            let mut group = Group::new(servers.to_vec(), self.plan.profile.clone(), survey, is_shown);
            group.collect_evidence_for(self.plan.wanted.remove(&id).unwrap_or_default());
            if !self.network.reliable || self.network.long_reordering {
                note_network(&mut group, self.now, self.network);
            }
            self.groups.insert(id, group);
        }
    }

    fn start(&mut self, now: ReplayMoment<'_>, life: u32, group: u32, peer: u8) {
        let Some(peer) = self.groups.get(&group).and_then(|known| known.peer(peer)) else { return };
        if let Some(earlier) = self.current.insert((group, peer), life) {
            self.kill(now, earlier);
        }
        self.instances.insert(life, Instance { group, peer, is_killed: false });
        self.groups.entry(group).and_modify(|group| group.start(now.at, peer));
    }

    fn kill(&mut self, now: ReplayMoment<'_>, life: u32) {
        let Some(instance) = self.instances.get_mut(&life).filter(|instance| !instance.is_killed) else {
            return;
        };
        instance.is_killed = true;
        let Instance { group, peer, .. } = *instance;
        self.note_early_profile(group);
        self.groups.entry(group).and_modify(|group| group.kill(now, peer));
    }

    /// A bug can make a variable look as if it were not what its name says. Bugs mostly show after a fault or a second
    /// election, so we also keep what was known before that: once after the first leader, and once after the first command.
    fn note_early_profile(&mut self, id: u32) {
        let Some(group) = self.groups.get(&id) else { return };
        let Some(baseline) = &group.lab.inspector.baseline_run else { return };
        let has_applied = !group.observer.monitor.services.applied.is_empty();
        if has_applied || group.lab.inspector.leaders().next().is_some() {
            self.early_profiles.entry((id, has_applied)).or_insert_with(|| baseline.profile());
        }
    }

    fn group_of_call(&mut self, call: u64) -> Option<&mut Group> {
        self.groups.values_mut().find(|group| group.has_call(call))
    }

    fn take_call(&mut self, now: ReplayMoment<'_>, entry: &Entry, instance: Option<Instance>) {
        if let Some(request) = &entry.request {
            self.has_service = true;
            self.service_calls.iter_mut().for_each(|calls| calls.sent(now.at, request));
            if let Some(group) = request.group.and_then(|id| self.groups.get_mut(&id))
                && let Some(peer) = request.peer.and_then(|peer| group.peer(peer))
            {
                group.request_service(now, peer, request);
            }
        }
        if let Some(response) = &entry.response {
            self.service_calls.iter_mut().for_each(|calls| calls.answered(response.call, &response.reply));
            if let Some(group) = self.group_of_call(response.call) {
                group.answer_service(now, response.call, &response.reply);
            }
        }
        let is_killed = instance.is_some_and(|instance| instance.is_killed);
        if let Some(handled) = entry.handle.as_ref().filter(|_| !is_killed)
            && let Some(group) = self.group_of_call(handled.call)
        {
            group.handle(now, handled.call);
        }
        if let Some(returned) = &entry.returned {
            self.service_calls.iter_mut().for_each(|calls| calls.returned(now.at, returned.call));
            if let Some(group) = self.group_of_call(returned.call) {
                group.returned(now.at, returned.call, !is_killed);
            }
        }
        if let Some(lost) = &entry.lost {
            if lost.what == "request" {
                self.service_calls.iter_mut().for_each(|calls| calls.leave_out(lost.call));
            }
            let why = match lost.why.as_str() {
                "disconnected" => DropReason::Cut,
                "down" => DropReason::Down,
                _ => DropReason::Lost,
            };
            if let Some(group) = self.group_of_call(lost.call) {
                group.lose(now.at, lost.call, why);
            }
        }
    }

    fn take_output(&mut self, now: ReplayMoment<'_>, entry: &Entry, instance: Option<Instance>) {
        if let Some(command) = &entry.command
            && let (Some(group), Some(value)) =
                (self.groups.get_mut(&command.group), number_of(&command.name))
        {
            group.lab.inspector.labels.insert(value, command.text.clone());
        }
        if let Some(print) =
            entry.print.as_ref().filter(|print| now.is_shown && !print.text.trim().is_empty())
        {
            let text = print.text.trim_end();
            for (&id, group) in &mut self.groups {
                match instance {
                    None => group.note(now.at, "output", None, text),
                    Some(Instance { group: own, .. }) if own != id => {}
                    Some(Instance { peer, is_killed: false, .. }) => {
                        group.note(now.at, "output", Some(peer), text);
                    }
                    Some(Instance { peer, .. }) => {
                        group.note(now.at, "output", Some(peer), &format!("(from a killed instance) {text}"));
                    }
                }
            }
        }
        if let (Some(applied), Some(instance)) = (&entry.late_apply, instance) {
            self.late_apply = Some((now.at, instance.peer, applied.index));
        }
        if entry.failed.is_some() {
            (self.has_failed, self.failed_in) = (true, instance);
        }
        if let Some(cut) = &entry.cut {
            self.stopped = Some(cut.why.clone());
            self.is_cut = true;
            self.failed_at = self.plan.failed_at;
        }
    }

    fn take_from_peer(
        &mut self,
        now: ReplayMoment<'_>,
        entry: Entry,
        Instance { group: id, peer, .. }: Instance,
    ) {
        if let Some(Report::Call { method, args, .. }) = &entry.report
            && self.plan.profile.is_none()
            && kind_of(method, args) == RpcKind::RequestVote
        {
            self.note_early_profile(id);
        }
        let Some(group) = self.groups.get_mut(&id) else { return };
        if let Some(held) = &entry.held {
            group.hold(now.at, peer, held);
        }
        let Some(report) = entry.report else { return };
        if self.plan.profile.is_none() {
            let learned = self.reports_learned.entry(id).or_default();
            *learned += 1;
            if *learned == MAX_REPORTS_LEARNED
                && let Some(baseline) = group.lab.inspector.baseline_run.take()
            {
                group.learned_profile = Some(baseline.profile());
            }
        }
        if matches!(report, Report::State { .. } | Report::Applied { .. }) {
            self.entries_checked += group.observer.monitor.state(peer).log.len() as u64;
        }
        if self.entries_checked > MAX_ENTRIES_CHECKED {
            self.logs_given_up.get_or_insert(now.at);
            group.lab.inspector.placement.is_lost = true;
        }
        group.take_report(now, peer, report, entry.body.as_ref());
    }

    pub fn end(&mut self) {
        self.groups.values_mut().for_each(|group| group.end(self.now));
    }
}

fn note_network(group: &mut Group, at: Micros, mode: NetworkMode) {
    let text = match (mode.reliable, mode.long_reordering) {
        (true, false) => "The network is reliable now.",
        (true, true) => "The network now delays most replies by up to 2.2 s.",
        (false, false) => "The network now delays and drops messages.",
        (false, true) => "The network now drops messages, and delays most replies by up to 2.2 s.",
    };
    group.note(at, "network", None, text);
    group.actions.push(ActionLine { at: at.0, text: text.into() });
}
