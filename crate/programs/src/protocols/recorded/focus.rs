//! Says where and when a replay has to look, so that a report can lead with facts.
//!
//! A broken rule gives a replica and a moment. A stall gives a replica, a period, and the step that is missing.

use serde::Serialize;

use crate::engine::process::SourceLocation;
use crate::engine::rpc::RpcKind;
use crate::observe::variables::Meaning;
use crate::raft::NodeId;
use crate::report::evidence::EventKind;
use crate::report::full::{Excerpt, FullReport, NextQuestion};
use crate::rules::finding::{Explanation, Finding, Kind};
use crate::rules::stalls::{LineOf, Pattern, Rejection, Stage, StallCause};
use crate::service::diagnosis::{Diagnosis, LostWrite};
use crate::show::facts::RunFilter;
use crate::show::missing::MissingStep;
use crate::show::related::{RelatedCode, SentRpc};
use crate::show::report::ReportFocus;
use crate::sim::Address;

use super::failure::TestFailure;
use super::group::Group;
use super::service::DIFFERENT_CONFIGURATIONS;

/// A handler that waits for nothing takes less virtual time than this.
const HANDLER_MICROS: u64 = 50;

/// A report's excerpts in their new order, with what to ask about each.
#[derive(Default, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ReportPlan {
    pub parts: Vec<ReportFocus>,
    /// These come last. We do not know on which replica or when they ran.
    pub uncounted: Vec<Excerpt>,
    pub next: Vec<NextQuestion>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lost: Option<LostWrite>,
}

fn part(filter: RunFilter, excerpts: Vec<Excerpt>) -> ReportFocus {
    ReportFocus { filter, excerpts, have_run: true, ..ReportFocus::default() }
}

pub fn ask_path(value: String) -> NextQuestion {
    NextQuestion {
        arguments: vec!["--value".into(), value],
        about: "the messages and variables that held this value".into(),
    }
}

/// A field that never changes cannot show what it means, so one whose name fits has to do.
fn field_of(group: &Group, meaning: Meaning) -> Option<String> {
    let profile = &group.lab.inspector.profile;
    let path = profile.variables.get(&meaning).or_else(|| profile.rejected.get(&meaning))?;
    path.rsplit('.').next().map(String::from)
}

pub fn ask_log(group: &Group) -> Option<NextQuestion> {
    let arguments = vec![field_of(group, Meaning::Log)?];
    Some(NextQuestion { arguments, about: "the lines that changed the log, and what they wrote".into() })
}

/// Nearly every Raft takes this name from Figure 2.
fn next_index() -> RelatedCode {
    RelatedCode::Writes("nextIndex".into())
}

fn until(at: u64) -> RunFilter {
    RunFilter { to: Some(at), ..RunFilter::default() }
}

fn marks(excerpts: &[Excerpt], place: &SourceLocation) -> bool {
    excerpts.last().is_some_and(|last| last.place.line == place.line && last.place.file == place.file)
}

impl ReportPlan {
    pub fn of_service(diagnosis: &Diagnosis, report: &FullReport) -> Self {
        let mut parts = Vec::new();

        // A report has no excerpts while Raft may be at fault.
        if let Some((place, filter)) = diagnosis.skipped.clone().filter(|_| !report.excerpts.is_empty()) {
            parts.push(ReportFocus { missing: Some(MissingStep::Place(place)), ..part(filter, Vec::new()) });
        }

        let mut marked = part(until(diagnosis.at.0), report.excerpts.clone());
        if diagnosis.title == DIFFERENT_CONFIGURATIONS {
            marked.missing = Some(MissingStep::FixedOrder);
        }
        parts.push(marked);

        Self {
            parts,
            lost: diagnosis.lost.clone(),
            next: Vec::from_iter(diagnosis.value.clone().map(ask_path)),
            ..Self::default()
        }
    }

    /// For a goroutine that panics, loops or is blocked, and is not known to belong to a running peer.
    pub fn without_group(report: &FullReport, failure: &TestFailure) -> Self {
        let mut only = part(RunFilter::default(), report.excerpts.clone());
        if let Some(lock) = failure.blocked.as_ref().and_then(|blocked| blocked.lock.as_ref()) {
            // One excerpt is enough if the goroutine waits on the line that took the lock.
            only.is_guess = marks(&only.excerpts, &lock.taken_at) && only.excerpts.len() == 1;
            let wanted = if only.is_guess { &mut only.instead } else { &mut only.related };
            wanted.push(RelatedCode::Lock(lock.taken_at.clone()));
        }
        Self { parts: vec![only], ..Self::default() }
    }
}

pub struct Planner<'a> {
    pub group: &'a Group,
    pub has_other_groups: bool,
    pub finding: &'a Finding,
}

impl Planner<'_> {
    pub fn plan(&self, report: &FullReport) -> ReportPlan {
        let (mut other, own): (Vec<_>, Vec<_>) =
            report.excerpts.iter().cloned().partition(Excerpt::is_earlier);
        let leads_with_other = report.excerpts.first().is_some_and(Excerpt::is_earlier);

        let cause_at =
            report.events.iter().find(|event| event.kind == EventKind::Cause).map(|event| event.at);
        let mut plan = ReportPlan::default();
        if leads_with_other && !other.is_empty() {
            plan.parts.push(part(until(cause_at.unwrap_or(self.finding.at.0)), std::mem::take(&mut other)));
        }

        match self.finding.kind.stall_cause() {
            Some(stall) if stall.rejection.is_some() && plan.parts.is_empty() => {
                plan.parts = self.of_rejections(stall, own, std::mem::take(&mut other));
            }
            Some(stall) if plan.parts.is_empty() => {
                plan.parts.push(self.of_stall(stall, own));
                plan.parts.extend(self.of_other_side(stall));
            }
            Some(_) => other = own,
            None => plan.parts.push(self.of_moment(own)),
        }

        plan.uncounted = other;
        plan
    }

    /// The name that a replay gives this peer.
    fn name(&self, peer: NodeId) -> String {
        let name = self.group.observer.names.of(peer);
        if self.has_other_groups { format!("{name} of {}", self.group.name()) } else { name.into() }
    }

    fn during(&self, stall: &StallCause, peer: Option<NodeId>) -> RunFilter {
        RunFilter {
            replica: peer.map(|peer| self.name(peer)),
            from: Some(stall.from.0),
            to: Some(stall.to.0),
        }
    }

    fn of_moment(&self, excerpts: Vec<Excerpt>) -> ReportFocus {
        let replica = match self.finding.process {
            Some(Address::Replica(peer)) => Some(self.name(peer)),
            _ => None,
        };

        // A lost value may only show long after the restart, when its line has run again with other values.
        let wanted = self.group.wanted.iter().find(|one| one.finding == *self.finding);
        let end = wanted.and_then(|one| one.lost_at).unwrap_or(self.finding.at.0);

        // A deadlock has the time at which its lock was taken.
        let to = (!matches!(self.finding.kind, Kind::Deadlock { .. })).then_some(end);
        let mut only = part(RunFilter { replica, from: None, to }, excerpts);

        // Such a line is often correct, and has got a wrong index from elsewhere.
        if matches!(self.finding.kind, Kind::Failed { .. } | Kind::ApplyOutOfOrder { .. }) {
            only.related.push(RelatedCode::Inputs);
        }
        only
    }

    fn of_stall(&self, stall: &StallCause, excerpts: Vec<Excerpt>) -> ReportFocus {
        let (peer, missing) = self.missing_step(stall);
        let mut only = part(self.during(stall, peer), excerpts);

        // The peer may have got further with earlier commands.
        let advances = peer.and_then(|peer| self.group.observer.monitor.trail.advances.get(&peer));
        if let (Pattern::Stuck { stage, .. }, Some(advances)) = (&stall.pattern, advances) {
            let last =
                if *stage == Stage::NotCommitted { advances.committed_at } else { advances.applied_at };
            only.filter.from = Some(stall.from.0.max(last.0 + 1).min(stall.to.0));
        }

        // A follower never runs the leader's code, and the test keeps calling Start on every peer.
        if matches!(stall.pattern, Pattern::Stuck { leader, peer, stage: Stage::NotCommitted } if leader != peer)
        {
            only.inside = Some(self.append_entries());
        }
        only.except = Some("Start".into());

        only.missing = missing;
        only.is_guess = stall.line_of.is_some_and(|line| {
            !matches!(
                line,
                LineOf::WaitingApplier
                    | LineOf::WaitingTimer
                    | LineOf::DeniedVote
                    | LineOf::CommitWithoutApply
                    | LineOf::WrongRequest
                    | LineOf::Unsent
            )
        });
        (only.instead, only.related) = self.related_code(&stall.pattern);
        only
    }

    /// None if no peer has sent such a request.
    fn rpc(&self, kind: RpcKind) -> Option<SentRpc> {
        let (name, place) = self.group.observer.monitor.trail.last_request(kind)?;
        Some(SentRpc { name: name.into(), place: place.clone() })
    }

    /// The lab leaves this handler's name to the student.
    fn append_entries(&self) -> String {
        self.rpc(RpcKind::AppendEntries).map_or_else(|| "AppendEntries".into(), |rpc| rpc.name)
    }

    /// What to show if nothing blocked the missing step, and what to show in any case.
    fn related_code(&self, pattern: &Pattern) -> (Vec<RelatedCode>, Vec<RelatedCode>) {
        use RelatedCode::{Handler, Inputs, Loop, Request, Sender};

        let vote = || self.rpc(RpcKind::RequestVote);
        let append = || self.rpc(RpcKind::AppendEntries);

        let (instead, always) = match pattern {
            Pattern::Stuck { stage: Stage::NoCalls, .. } => (vec![append().map(Loop)], vec![Some(Inputs)]),
            Pattern::Stuck { stage: Stage::NotSent, .. } => {
                (vec![append().map(Sender)], vec![append().map(Request), Some(next_index())])
            }
            Pattern::Repeats { .. } => (vec![], vec![Some(next_index())]),
            Pattern::Stuck { stage: Stage::NoReplies { .. }, .. } | Pattern::Unsent { .. } => {
                (vec![], vec![])
            }
            Pattern::Stuck { .. } | Pattern::NoRetry | Pattern::NobodyStands { .. } => {
                (vec![], vec![Some(Inputs)])
            }

            Pattern::SplitVotes { .. } => (vec![vote().map(Loop)], vec![Some(Inputs)]),
            Pattern::UnusedVotes { .. } => (vec![vote().map(Sender)], vec![Some(Inputs)]),
            Pattern::SilentLeaders { .. } => (vec![], vec![Some(Inputs)]),
            Pattern::DeniedVotes { .. } => (vec![vote().map(Handler)], vec![Some(Inputs)]),
            Pattern::MisstatedLog { .. } => (vec![], vec![vote().map(Request)]),

            Pattern::Elections { led: 0, .. } => (vec![vote().map(Sender)], vec![vote().map(Handler)]),
            Pattern::Elections { .. } => {
                (vec![append().map(Loop), vote().map(Loop), append().map(Handler)], vec![])
            }
            Pattern::NeedlessElection { .. } => (vec![vote().map(Loop), append().map(Handler)], vec![]),
        };
        (instead.into_iter().flatten().collect(), always.into_iter().flatten().collect())
    }

    /// The mistake may also be at the other end of the RPC.
    fn of_other_side(&self, stall: &StallCause) -> Option<ReportFocus> {
        let (peer, code) = match stall.pattern {
            Pattern::Stuck { leader, peer, stage: Stage::NotCommitted } if leader != peer => {
                (leader, RelatedCode::Request(self.rpc(RpcKind::AppendEntries)?))
            }
            Pattern::Stuck { peer, stage: Stage::NoReplies { .. }, .. } => {
                (peer, RelatedCode::Handler(self.rpc(RpcKind::AppendEntries)?))
            }
            Pattern::Repeats { follower, is_snapshot: true, .. } => {
                (follower, RelatedCode::Handler(self.rpc(RpcKind::InstallSnapshot)?))
            }
            Pattern::DeniedVotes { candidate, .. } => {
                (candidate, RelatedCode::Request(self.rpc(RpcKind::RequestVote)?))
            }
            Pattern::NeedlessElection { leader, .. } => {
                (leader, RelatedCode::Loop(self.rpc(RpcKind::AppendEntries)?))
            }
            _ => return None,
        };
        Some(ReportFocus { related: vec![code], ..part(self.during(stall, Some(peer)), Vec::new()) })
    }

    /// The step, and the peer that should have taken it.
    fn missing_step(&self, stall: &StallCause) -> (Option<NodeId>, Option<MissingStep>) {
        let trail = &self.group.observer.monitor.trail;
        let write_to = |meaning| field_of(self.group, meaning).map(MissingStep::Variable);

        match stall.pattern {
            Pattern::Stuck { peer, stage: Stage::NotCommitted | Stage::NotCommittedOrApplied, .. } => {
                (Some(peer), field_of(self.group, Meaning::CommitIndex).map(MissingStep::Rise))
            }
            Pattern::Stuck { peer, stage: Stage::NotApplied | Stage::CommitsWithoutApplying, .. } => {
                let send = trail.apply.as_deref().cloned().map(MissingStep::Place);
                (Some(peer), Some(send.unwrap_or_else(|| MissingStep::Literal("ApplyMsg".into()))))
            }
            Pattern::Stuck { leader, .. } | Pattern::Repeats { leader, .. } => {
                (Some(leader), self.finding.place.as_deref().cloned().map(MissingStep::Place))
            }

            Pattern::NoRetry | Pattern::NobodyStands { .. } => {
                let losers = if let Pattern::NobodyStands { losers, .. } = stall.pattern {
                    losers
                } else {
                    stall.disconnected
                };
                let silent = self.group.connected.without(losers).iter().next();
                let request = trail.asks_for_votes.as_deref().cloned().map(MissingStep::Place);
                (silent, request.or_else(|| write_to(Meaning::Term)))
            }
            Pattern::UnusedVotes { .. }
            | Pattern::SilentLeaders { .. }
            | Pattern::Elections { led: 0, .. } => (None, Some(MissingStep::Call(self.append_entries()))),
            Pattern::DeniedVotes { voter, .. } => (Some(voter), write_to(Meaning::VotedFor)),
            Pattern::MisstatedLog { candidate, .. } | Pattern::NeedlessElection { candidate, .. } => {
                (Some(candidate), None)
            }
            Pattern::SplitVotes { .. } | Pattern::Elections { .. } | Pattern::Unsent { .. } => (None, None),
        }
    }

    /// The follower's condition comes first, unless the messages show that the leader is wrong.
    fn of_rejections(
        &self,
        stall: &StallCause,
        of_leader: Vec<Excerpt>,
        mut of_follower: Vec<Excerpt>,
    ) -> Vec<ReportFocus> {
        let (Pattern::Repeats { leader, follower, .. } | Pattern::Stuck { leader, peer: follower, .. }) =
            stall.pattern
        else {
            return vec![part(self.during(stall, None), [of_leader, of_follower].concat())];
        };
        if let Some(first) = of_follower.first_mut() {
            first.intro = Some("The follower answers those requests here:".into());
        }

        let answer = self
            .finding
            .earlier
            .as_ref()
            .filter(|earlier| matches!(earlier.what, Explanation::AnsweredRepeat));
        // The period has the times of the requests or of the replies, and the handlers run in between.
        let mut filter = self.during(stall, Some(follower));
        if matches!(stall.pattern, Pattern::Repeats { .. }) {
            filter.to = None;
        } else {
            filter.from = Some(stall.from.0.saturating_sub(HANDLER_MICROS));
        }

        // What the follower did with an accepted request does not explain its rejections.
        filter.from = filter.from.max(Some(stall.only_rejects_from.0));

        let mut followers = part(filter, of_follower);
        followers.inside = answer.and_then(|answer| answer.place.function.clone());
        followers.missing = answer.and(field_of(self.group, Meaning::Log)).map(MissingStep::Variable);
        followers.is_guess = true;

        // The period ends with the last rejection, which the leader only handles afterward.
        let filter = RunFilter { to: None, ..self.during(stall, Some(leader)) };
        let mut leaders = part(filter, of_leader);
        leaders.related.extend(self.rpc(RpcKind::AppendEntries).map(RelatedCode::Request));
        leaders.related.push(next_index());

        match stall.rejection {
            Some(Rejection::NeverBacksUp | Rejection::BacksUpByOne(_) | Rejection::HigherTerm { .. })
                if stall.interruptions == 0 =>
            {
                vec![leaders, followers]
            }
            Some(Rejection::LogsMatch { .. }) if !followers.excerpts.is_empty() => {
                // The leader has backed up far enough, but its request may still be wrong.
                leaders.excerpts.clear();
                leaders.related.pop();
                vec![followers, leaders]
            }
            _ => vec![followers, leaders],
        }
    }
}
