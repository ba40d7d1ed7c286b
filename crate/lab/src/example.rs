//! A short run that shows a passed step at work.
//!
//! The student's timeouts decide who leads and when. So a script grows one action at a time: each wait plays the script
//! so far, until the call that it waits for.

use playground_programs::engine::action::{TimedAction, get, put};
use playground_programs::protocols::AnyProtocol;
use playground_programs::protocols::cs3700::Cs3700;
use playground_programs::schedules::schedule::Schedule;
use playground_programs::schedules::trial::Purpose;
use playground_programs::search::candidate::Candidate;
use playground_raft::raft::{Micros, NodeId};
use playground_sim::sim::{Action, Target};

use crate::host::Effect;
use crate::process::{Call, Start};
use crate::run::Run;
use crate::scope::Scope;
use crate::snapshot_schedules::LONGEST_COMPACTION_INTERVAL;
use crate::{Role, Step};

const REPLICAS: u8 = 5;

/// The seed decides the timeouts of our replicas. If they are quick, the student's replica follows, and else it leads.
const SEEDS_OF_QUICK_PEERS: [u64; 3] = [1, 7, 13];
const SEEDS_OF_SLOW_PEERS: [u64; 3] = [3, 9, 15];

/// The time before each action and before the end, in µs. It lets a heartbeat tell the followers of a commit.
const PAUSE: u64 = 320_000;

/// In µs. This is enough for two elections with the longest timeout that the task allows.
const LONGEST_WAIT: u64 = 4_500_000;

pub(crate) struct Example {
    pub run: Run,
    /// What the run shows, for its title.
    pub summary: &'static str,
}

/// None if the replica makes a mistake even in these runs. That does not change the step's result.
pub(crate) fn of(step: Step, start: Start<'_>) -> Option<Example> {
    let (story, seeds, summary): (Story, _, _) = match step {
        Step::Vote => (votes, SEEDS_OF_QUICK_PEERS, "your replica votes"),
        Step::Append => (follows, SEEDS_OF_QUICK_PEERS, "your replica commits a put"),
        Step::Election => (wins, SEEDS_OF_SLOW_PEERS, "your replica wins an election"),
        Step::Commit => (serves, SEEDS_OF_SLOW_PEERS, "your replica answers clients"),
        Step::Crash => (restarts, SEEDS_OF_SLOW_PEERS, "your replica survives a crash"),
        Step::Cluster => (replaces_leader, SEEDS_OF_SLOW_PEERS, "your cluster replaces its leader"),
        Step::Snapshot => (installs, SEEDS_OF_SLOW_PEERS, "a follower catches up with a snapshot"),
    };

    let try_story = |story: Story, seed| {
        let mut script = Script { step, start, seed, actions: Vec::new(), now: 0 };
        story(&mut script)?;
        script.play(script.now + PAUSE, &|_| false)
    };
    if let Some(run) = seeds.into_iter().find_map(|seed| try_story(story, seed)) {
        return Some(Example { run, summary });
    }

    // With an unusual timeout, the replica may never get the role that the step is about.
    Some(Example { run: try_story(takes_part, seeds[0])?, summary: "a run with one put" })
}

/// Returns none if a call that it waits for does not come.
type Story = fn(&mut Script<'_>) -> Option<()>;

fn votes(script: &mut Script<'_>) -> Option<()> {
    script.wait_for(&Call::grants_vote).map(drop)
}

fn follows(script: &mut Script<'_>) -> Option<()> {
    script.wait_for(&Call::accepts_entries)?;
    script.add(put(0, Target::Leader, "x", "1"));

    // Our leader's first entry is a no-op.
    script.wait_for(&|call| call.after.commit_index >= 2).map(drop)
}

fn wins(script: &mut Script<'_>) -> Option<()> {
    script.wait_for(&leads).map(drop)
}

fn serves(script: &mut Script<'_>) -> Option<()> {
    let leader = script.elect_and_put("x")?;
    script.add(get(Target::Replica(leader), "x"));
    script.wait_for(&answers).map(drop)
}

fn restarts(script: &mut Script<'_>) -> Option<()> {
    // Among ours, this is the student's replica whether or not it leads.
    let own = NodeId(0);
    script.wait_for(&|call| leads(call) || call.accepts_entries())?;
    script.add(put(0, Target::Leader, "x", "1"));
    script.wait_for(&|call| !call.after.store.is_empty())?;

    script.add(Action::Crash(own));
    script.add(Action::Restart(own));
    script.wait_for(&|call| leads(call) || call.accepts_entries())?;

    // A leader without a no-op commits its old entries only together with a new one.
    script.add(put(0, Target::Leader, "y", "1"));
    script.wait_for(&|call| call.after.store.len() == 2).map(drop)
}

fn replaces_leader(script: &mut Script<'_>) -> Option<()> {
    let first = script.elect_and_put("x")?;
    script.add(Action::Crash(first));
    script.elect_and_put("y")?;

    script.add(Action::Restart(first));
    script.wait_for(&|call| call.replica == first.index() && call.after.store.len() == 2).map(drop)
}

fn installs(script: &mut Script<'_>) -> Option<()> {
    let leader = script.elect_and_put("x")?;
    let follower = NodeId((leader.0 + 1) % REPLICAS);
    script.add(Action::Crash(follower));

    // The leader has to compact an entry that the follower has missed.
    for value in 2..=LONGEST_COMPACTION_INTERVAL + 2 {
        script.add(put(0, Target::Replica(leader), "y", &value.to_string()));

        let run = script.play(script.now + PAUSE, &|_| false)?;
        let last_of_leader = run.calls.iter().rfind(|call| call.replica == leader.index())?;
        if last_of_leader.after.snapshot.store.contains_key("y") {
            break;
        }
    }

    script.add(Action::Restart(follower));
    script.wait_for(&|call| call.replica == follower.index() && call.install_snapshot().is_some()).map(drop)
}

fn takes_part(script: &mut Script<'_>) -> Option<()> {
    // By then, some replica leads.
    script.now = 2_000_000;
    script.add(put(0, Target::Leader, "x", "1"));
    Some(())
}

fn leads(call: &Call) -> bool {
    call.after.role == Role::Leader
}

fn answers(call: &Call) -> bool {
    call.effects.iter().any(|(effect, _)| matches!(effect, Effect::Answer(..)))
}

struct Script<'a> {
    step: Step,
    start: Start<'a>,
    seed: u64,
    actions: Vec<TimedAction>,
    /// The time of the last action or awaited call, in µs.
    now: u64,
}

impl Script<'_> {
    fn add(&mut self, action: Action) {
        self.now += PAUSE;
        self.actions.push(TimedAction { at: Micros(self.now), action: action.into() });
    }

    /// Returns the replica of the next such call.
    fn wait_for(&mut self, is_awaited: &dyn Fn(&Call) -> bool) -> Option<NodeId> {
        let since = self.now;
        let has_come = |calls: &[Call]| calls.last().is_some_and(|call| call.at > since && is_awaited(call));

        let run = self.play(since + LONGEST_WAIT, &has_come)?;
        let call = run.calls.last().filter(|_| has_come(&run.calls))?;
        self.now = call.at;
        Some(NodeId(call.replica as u8))
    }

    /// Returns the leader, once it has answered the put.
    fn elect_and_put(&mut self, key: &str) -> Option<NodeId> {
        let leader = self.wait_for(&leads)?;
        self.add(put(0, Target::Replica(leader), key, "1"));
        self.wait_for(&answers)
    }

    /// None if the run has a mistake.
    fn play(&self, until: u64, is_over: &dyn Fn(&[Call]) -> bool) -> Option<Run> {
        let is_among_ours = self.step.is_among_ours();
        let checks = if is_among_ours { self.step.checks(&[]) } else { Vec::new() };
        let candidate = Candidate {
            protocol: AnyProtocol::Cs3700(Cs3700::of_schedule(is_among_ours, &checks)),
            schedule: Schedule::new(self.seed, REPLICAS, self.actions.clone()),
        };

        let mut job = candidate.job(Purpose::Search);
        job.plan.until = Some(until);
        let run = Run::play(job, self.start, &Scope::of(self.step), is_over);
        run.mistake().is_none().then_some(run)
    }
}
