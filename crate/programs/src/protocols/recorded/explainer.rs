//! Reads a recording three times, so that it never has to be in memory.
//!
//! 1. The survey learns the variables of this Raft, and the period in which the test was waiting. It also keeps what the
//!    service above Raft did.
//! 2. The check shows everything to the monitor, and chooses the findings to report.
//! 3. The last pass keeps a journal for those findings, and makes the playback.

use std::collections::BTreeMap;

use crate::protocols::mit::{BaselineRun, Profile};
use crate::service::waits::Calm;

use super::culprits::{self, Culprit};
use super::entries::EntryReader;
use super::explanation::TestExplanation;
use super::failure::{FailureKind, Symptom, TestFailure};
use super::group::{Group, GroupSurvey, Wanted};
use super::replay::{Plan, Replay};
use super::service::{ServiceReader, ServiceResult, diagnose};
use super::waiting::{LONGEST_WAIT, Period};
use crate::raft::Micros;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Pass {
    Survey,
    Check,
    Evidence,
    Done,
}

pub struct Explainer {
    /// None for a test that has passed.
    failure: Option<TestFailure>,
    makes_playback: bool,
    pass: Pass,
    plan: Plan,
    reader: EntryReader,
    replay: Replay,
    culprits: Vec<Culprit>,
    leads: Vec<Culprit>,
    service_reader: ServiceReader,
    service: ServiceResult,
}

fn symptom_of(failure: Option<&TestFailure>) -> Symptom {
    failure.map_or(Symptom::Other, TestFailure::symptom)
}

fn replay_for(plan: &Plan, failure: Option<&TestFailure>) -> Replay {
    Replay::new(plan.clone(), symptom_of(failure), failure.and_then(TestFailure::topic))
}

/// All groups run the same code, so the one that has shown the most speaks for all.
fn best_profile(replay: &Replay) -> Profile {
    let at_end = |group: &Group| {
        let baseline = group.lab.inspector.baseline_run.as_ref();
        baseline.map(BaselineRun::profile).or_else(|| group.learned_profile.clone())
    };
    let all = Vec::from_iter(
        replay.early_profiles.values().cloned().chain(replay.groups.values().filter_map(at_end)),
    );
    // A leader without votes makes a late profile doubt the replies, but the first election has shown what they mean.
    let sees_votes = all.iter().any(|profile| profile.sees_votes);
    let score = |profile: &Profile| {
        profile.variables.len()
            + usize::from(profile.sees_votes)
            + usize::from(profile.sees_acceptances.is_some())
    };
    Profile { sees_votes, ..all.into_iter().max_by_key(score).unwrap_or_default() }
}

/// How long the only group has been left alone, and who has led it.
fn calm_of(replay: &Replay, failure: Option<&TestFailure>) -> Option<Calm> {
    let [group] = Vec::from_iter(replay.groups.values())[..] else { return None };
    if !replay.has_failed || 2 * group.connected.len() <= group.servers.len() {
        return None;
    }
    let since = group.waiting.period?.quiet_from.max(group.waiting.last_election);
    let leader = group.waiting.leader(group.connected);
    Some(Calm {
        now: replay.now,
        faults_end: group.disturbed,
        has_hung: failure.is_some_and(|failure| failure.kind == FailureKind::Hang),
        peers: group.servers.len(),
        leader: leader.map(|(_, leader)| (leader, since)),
        term: leader.map(|(term, _)| term),
    })
}

impl Explainer {
    pub fn new(failure: Option<TestFailure>, makes_playback: bool) -> Self {
        let plan = Plan::default();
        let replay = replay_for(&plan, failure.as_ref());
        let reader = EntryReader::default();
        Self {
            failure,
            makes_playback,
            pass: Pass::Survey,
            plan,
            reader,
            replay,
            culprits: Vec::new(),
            leads: Vec::new(),
            service_reader: ServiceReader::default(),
            service: ServiceResult::default(),
        }
    }

    /// Takes the next piece of the recording. Returns false if this pass needs no more.
    pub fn read(&mut self, piece: &[u8]) -> bool {
        let replay = &mut self.replay;
        if self.pass == Pass::Done || replay.is_over() {
            return false;
        }
        let read = self.reader.read(piece, |mut entry| {
            if self.pass == Pass::Survey {
                self.service_reader.take(&mut entry);
            }
            replay.take(entry);
            !replay.is_over()
        });
        if let Err(why) = read {
            replay.stopped.get_or_insert(why);
            return false;
        }
        !replay.is_over()
    }

    /// Returns whether the recording has to be read again from its start.
    pub fn end_pass(&mut self) -> bool {
        if self.pass == Pass::Done {
            return false;
        }
        self.replay.end();
        self.pass = match self.pass {
            Pass::Survey => {
                self.plan_check();
                Pass::Check
            }
            Pass::Check => {
                self.plan_evidence();
                let has_work = self.makes_playback || !self.plan.wanted.is_empty();
                if has_work { Pass::Evidence } else { Pass::Done }
            }
            Pass::Evidence | Pass::Done => Pass::Done,
        };
        if self.pass != Pass::Done {
            self.reader = EntryReader::default();
            self.replay = replay_for(&self.plan, self.failure.as_ref());
        }
        self.pass != Pass::Done
    }

    fn plan_check(&mut self) {
        let (symptom, end) = (symptom_of(self.failure.as_ref()), self.replay.now);
        self.plan.failed_at = self.replay.failed_at;
        self.plan.profile = Some(best_profile(&self.replay));
        for (&id, group) in &self.replay.groups {
            let from = group.waiting.start_of_wait(&symptom, self.replay.failed_at.unwrap_or(end));
            let quiet_from = from.max(group.disturbed).max(Micros(end.0.saturating_sub(LONGEST_WAIT.0)));
            let period = Period { from, quiet_from, to: end, connected: group.connected };
            // A leader that retries without a pause fills the recording while the test is still waiting for its command.
            let is_cut_during_wait =
                self.replay.failed_at.is_some() && group.waiting.accepted.iter().any(|one| one.at >= from);
            let period = (self.replay.has_failed || is_cut_during_wait).then_some(period);
            self.plan.surveys.insert(id, GroupSurvey { period, ..group.survey });
        }
    }

    fn diagnose_service(&mut self) {
        for place in self.replay.groups.values().filter_map(|group| group.saves_snapshot_at.as_ref()) {
            self.service_reader.note_snapshot(place);
        }
        let calm = calm_of(&self.replay, self.failure.as_ref());
        self.service = diagnose(&mut self.service_reader.log, self.failure.as_ref(), calm);
    }

    fn plan_evidence(&mut self) {
        self.culprits = culprits::choose(&self.replay, self.failure.as_ref());
        self.leads = culprits::leads(&self.replay, &self.culprits);
        self.diagnose_service();

        let blocked = self.failure.as_ref().and_then(|failure| failure.blocked.as_ref());
        if let Some(blocked) = blocked.filter(|_| self.service.diagnoses.is_empty()) {
            blocked.add_to(&mut self.culprits, self.replay.now);
        }

        let mut important_lines = vec![self.replay.line];
        let story_lines = self.service.diagnoses.iter().flat_map(|one| &one.story.lines);
        important_lines.extend(story_lines.map(|line| self.replay.line_at(Micros(line.at))));
        for Culprit { group, finding, consequence, .. } in self.culprits.iter().chain(&self.leads) {
            let Some(id) = group else { continue };
            important_lines.push(self.replay.line_at(finding.at));
            let (finding, consequence) = (finding.clone(), consequence.clone());
            let wanted =
                Wanted { finding, consequence, is_found: false, evidence: None, traced: None, lost_at: None };
            self.plan.wanted.entry(*id).or_default().push(wanted);
        }
        if self.makes_playback {
            self.plan.important_lines = important_lines;
        }
    }

    /// Call this once, after the last pass. `files` has the code by the names in the recording's places.
    pub fn explanation(&mut self, files: &BTreeMap<String, String>) -> TestExplanation {
        TestExplanation::new(
            &mut self.replay,
            &self.culprits,
            &self.leads,
            (&self.service_reader.log, &self.service),
            self.failure.as_ref(),
            files,
        )
    }

    /// The events of the nth group as JSON lines. Each can be taken once, after [`Self::explanation`].
    pub fn take_playback(&mut self, nth: usize) -> String {
        self.replay.groups.values_mut().nth(nth).and_then(|group| group.playback.take()).unwrap_or_default()
    }
}
