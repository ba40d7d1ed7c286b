//! Turns a history into an ordinary scenario of our Raft, and replays it to check that it does what the history says.
//!
//! The scenario is written while it runs: the next action waits until the cluster is ready for it. A leader sends one
//! entry at a time, so a partition can stop a follower at any prefix.

use serde::Serialize;

use crate::check::Checker;
use crate::kv::Op;
use crate::raft::{LogIndex, Micros, Node, NodeId, Role, Settings};
use crate::sim::{
    Action, Caption, ClientId, Cluster, Cue, Run, Scenario, SettingsChange, Target, TimedAction,
};

use super::drawing::{Puzzle, default_name};
use super::history::{History, HistoryStep};
use super::logs::Log;
use super::{story, words};

const LATENCY: Micros = Micros::from_millis(10);

/// How often the cluster is looked at. This is less than a round trip, in which a follower gets one entry.
const TICK: Micros = Micros::from_millis(5);

/// The election timeout during the run. It is longer than any run, so only the script starts elections.
const NO_TIMEOUT: Micros = Micros::from_millis(60_000);

/// A scenario has at most 50 captions. With more terms than this, each term gets one caption instead of two.
const MAX_TERMS_WITH_TWO_CAPTIONS: usize = 22;

/// A run that has been replayed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct PuzzleRun {
    /// The text of a scenario file. Its replicas are S1, S2 and so on, in the puzzle's order.
    pub scenario: String,
    /// One line for each term that has a leader, with the puzzle's names.
    pub steps: Vec<String>,
    /// When the logs are the drawn ones.
    pub drawn_at_ms: u32,
    pub end_ms: u32,
}

/// The run of a history, or `None` if our Raft does not follow it. `ending` is the last caption after a future.
pub fn of(puzzle: &Puzzle, history: &History, ending: &str) -> Option<PuzzleRun> {
    let mut writer = Writer::new(puzzle, history);
    for step in &history.past {
        let stays = puzzle.leader.is_some_and(|leader| leader.term == step.term);
        writer.term(step, puzzle.absent_in(step.term), stays)?;
    }
    writer.reach_drawing();
    let drawn_at = writer.now;
    if let Some((last, earlier)) = history.future.split_last() {
        writer.leave_drawing();
        for step in earlier {
            writer.term(step, None, false)?;
        }
        writer.term(last, None, true)?;
        writer.caption(ending.into());
    }
    let end = writer.now;
    let scenario = writer.finish();
    let millis = |time: Micros| (time.0 / 1_000) as u32;
    replays(&scenario, puzzle, history, drawn_at).then(|| PuzzleRun {
        scenario,
        steps: story::lines(puzzle, history),
        drawn_at_ms: millis(drawn_at),
        end_ms: millis(end),
    })
}

/// Whether the file, read like any other, passes through the puzzle, ends like the history, and breaks no invariant.
fn replays(text: &str, puzzle: &Puzzle, history: &History, drawn_at: Micros) -> bool {
    let Ok(scenario) = Scenario::read(text) else { return false };
    let mut run = Run::new(&scenario, Checker::default());
    run.run_until(drawn_at);
    let is_drawn = shows(run.cluster(), puzzle);
    while run.step() {}
    is_drawn
        && Some(logs_of(run.cluster())) == history.final_logs(puzzle)
        && run.watcher.violation().is_none()
}

/// Whether the cluster is as the puzzle says.
pub fn shows(cluster: &Cluster, puzzle: &Puzzle) -> bool {
    let logs = logs_of(cluster);
    let node = |replica: usize| cluster.replicas()[replica].node();
    let leads = puzzle.leader.is_none_or(|leader| {
        node(leader.replica)
            .is_none_or(|node| node.role() == Role::Leader && node.term().0 == u64::from(leader.term))
    });
    leads
        && puzzle.known().all(|(replica, log)| logs[replica] == log)
        && puzzle.replicas.iter().enumerate().all(|(nth, replica)| replica.down == node(nth).is_none())
}

pub fn logs_of(cluster: &Cluster) -> Vec<Log> {
    let terms = |log: &crate::raft::Log| {
        log.from(LogIndex(1)).map(|entry| u8::try_from(entry.term.0).unwrap_or(u8::MAX)).collect()
    };
    cluster.replicas().iter().map(|replica| terms(replica.log())).collect()
}

fn id(replica: usize) -> NodeId {
    NodeId(replica as u8)
}

struct Writer {
    /// The puzzle, with the names that the stage shows.
    puzzle: Puzzle,
    scenario: Scenario,
    /// Everything before `now` has happened in it.
    run: Run<()>,
    now: Micros,
    is_partitioned: bool,
    has_two_captions: bool,
    puts: usize,
}

impl Writer {
    fn new(original: &Puzzle, history: &History) -> Self {
        let mut puzzle = original.clone();
        let mut renamed = Vec::new();
        for (nth, replica) in puzzle.replicas.iter_mut().enumerate() {
            let name = std::mem::replace(&mut replica.name, default_name(nth));
            if name != replica.name {
                renamed.push(format!("{name} is {}", replica.name));
            }
        }
        let (title, purpose) = if history.future.is_empty() {
            ("How these logs can occur", "This run ends in the logs of a puzzle.")
        } else {
            (
                "How this entry can be lost",
                "This run reaches the logs of a puzzle, and then loses one of their entries.",
            )
        };
        let mut scenario = Scenario {
            title: title.into(),
            about: format!("{purpose} Leaders write no no-op, as in the paper's Figure 2."),
            section: "§5.3, §5.4".into(),
            replicas: puzzle.size() as u8,
            ..Scenario::default()
        };
        scenario.raft = Settings {
            election_timeout_least: NO_TIMEOUT,
            election_timeout_most: NO_TIMEOUT.after(NO_TIMEOUT),
            max_batch: 1,
            window: 1,
            no_op: false,
            ..Settings::default()
        };
        scenario.network.latency_min = LATENCY;
        scenario.network.latency_max = LATENCY;
        let mut writer = Self {
            puzzle,
            run: Run::new(&scenario, ()),
            scenario,
            now: Micros::ZERO,
            is_partitioned: false,
            has_two_captions: history.past.len() + history.future.len() <= MAX_TERMS_WITH_TWO_CAPTIONS,
            puts: 0,
        };
        if !renamed.is_empty() {
            let names = format!("In this run, {}.", words::list(renamed));
            writer.scenario.about += &format!(" {names}");
            writer.caption(names);
        }
        writer.wait(2);
        writer
    }

    fn act(&mut self, action: Action) {
        let timed = TimedAction { at: self.now, action };
        self.scenario.script.push(timed.clone());
        self.run.enqueue(timed);
    }

    fn caption(&mut self, text: String) {
        self.scenario.captions.push(Caption { cue: Cue::At(self.now), text });
    }

    fn wait(&mut self, ticks: u64) {
        self.now = Micros(self.now.0 + ticks * TICK.0);
        // Actions come first among the events of one moment, so that moment must not have begun.
        self.run.run_until(Micros(self.now.0 - 1));
    }

    fn node(&self, replica: usize) -> Option<&Node> {
        self.run.cluster().replicas()[replica].node()
    }

    /// Connects the replicas for which `is_inside` is true, and cuts them off from the others. The one that is `absent`
    /// is on its own.
    fn connect(&mut self, absent: Option<usize>, is_inside: impl Fn(usize) -> bool) {
        let present = (0..self.puzzle.size()).filter(|&replica| Some(replica) != absent);
        let (inside, outside): (Vec<usize>, Vec<usize>) = present.partition(|&replica| is_inside(replica));
        let groups =
            [inside, outside, absent.into_iter().collect()].into_iter().filter(|group| !group.is_empty());
        let groups: Vec<Vec<NodeId>> = groups.map(|group| group.into_iter().map(id).collect()).collect();
        let was_partitioned = std::mem::replace(&mut self.is_partitioned, groups.len() > 1);
        if self.is_partitioned {
            self.act(Action::Partition(groups));
        } else if was_partitioned {
            self.act(Action::HealAll);
        }
    }

    fn isolate(&mut self, replica: usize) {
        self.act(Action::Isolate(id(replica)));
        self.is_partitioned = true;
    }

    /// Plays one term. Unless its leader `stays`, it ends with that leader's crash and restart.
    fn term(&mut self, step: &HistoryStep, absent: Option<usize>, stays: bool) -> Option<()> {
        let before = logs_of(self.run.cluster());
        let leader = self.puzzle.name(step.leader).to_owned();
        let mut election = story::election(&self.puzzle, step, &before, absent);
        let mut replication = story::replication(&self.puzzle, step, &before);
        if !stays {
            replication += &format!(" Then {leader} crashes and restarts.");
        }
        let failed = u64::from(step.term).checked_sub(self.node(step.leader)?.term().0 + 1)?;
        if self.has_two_captions {
            if failed > 0 {
                election = format!(
                    "{leader} is cut off and times out without winning, which raises its term. Then \
                     {election}"
                );
            }
            self.caption(election);
        } else {
            self.caption(format!("Term {}: {replication}", step.term));
        }

        if failed > 0 {
            self.isolate(step.leader);
        }
        for _ in 0..failed {
            self.act(Action::TimeOut(id(step.leader)));
            self.wait(2);
        }
        self.connect(absent, |_| true);
        self.act(Action::TimeOut(id(step.leader)));
        // The votes are back after four ticks. The first AppendEntries are still on their way after five.
        self.wait(5);

        if self.has_two_captions {
            self.caption(replication);
        }
        self.replicate(step, &before, absent)?;
        // The leader hears the last answers.
        self.wait(2);
        if !stays {
            self.act(Action::Crash(id(step.leader)));
            self.wait(4);
            self.act(Action::Restart(id(step.leader)));
            self.wait(2);
        }
        Some(())
    }

    /// Lets the new leader append its entries, and cuts off each follower when it has its share.
    fn replicate(&mut self, step: &HistoryStep, before: &[Log], absent: Option<usize>) -> Option<()> {
        let mut after = before.to_vec();
        step.apply(&mut after);
        let own = &after[step.leader];
        self.connect(absent, |replica| after[replica] != before[replica] || after[replica] == *own);
        let mut to_cut: Vec<usize> = (0..after.len())
            .filter(|&replica| after[replica] != before[replica] && after[replica] != *own)
            .collect();
        // Each entry takes at most one round trip to find the conflict, and one to be sent.
        for tick in 0..8 * (own.len() + 2) {
            let logs = logs_of(self.run.cluster());
            for follower in to_cut.extract_if(.., |&mut follower| logs[follower] == after[follower]) {
                self.isolate(follower);
            }
            if logs == after {
                return Some(());
            }
            if tick < step.appends {
                self.put(step.leader);
            }
            self.wait(1);
        }
        None
    }

    fn put(&mut self, leader: usize) {
        self.puts += 1;
        let op = Op::Put { key: "x".into(), value: self.puts.to_string().as_str().into() };
        self.act(Action::Request { client: ClientId(0), to: Target::Replica(id(leader)), op, way: None });
    }

    fn down(&self) -> Vec<usize> {
        (0..self.puzzle.size()).filter(|&replica| self.puzzle.replicas[replica].down).collect()
    }

    fn reach_drawing(&mut self) {
        let down = self.down();
        let mut text = String::from("The run has reached the logs of the puzzle.");
        for &replica in &down {
            self.act(Action::Crash(id(replica)));
        }
        if !down.is_empty() {
            let crash = words::plural(down.len(), "crashes", "crash");
            text = format!("{} {crash}. {text}", self.puzzle.names(down));
        }
        self.caption(text);
    }

    /// Gets all replicas up, with no leader among them.
    fn leave_drawing(&mut self) {
        self.wait(8);
        let mut stopped = self.down();
        let mut text = String::new();
        if let Some(leader) = self.puzzle.leader.filter(|leader| !stopped.contains(&leader.replica)) {
            text = format!("The leader {} crashes. ", self.puzzle.name(leader.replica));
            self.act(Action::Crash(id(leader.replica)));
            stopped.push(leader.replica);
        }
        if !stopped.is_empty() {
            let restart = words::plural(stopped.len(), "restarts", "restart");
            self.caption(format!("{text}{} {restart}.", self.puzzle.names(stopped.iter().copied())));
            self.wait(4);
            for replica in stopped {
                self.act(Action::Restart(id(replica)));
            }
            self.wait(2);
        }
    }

    /// Restores the usual network and timers, so that the run can go on, and writes the file.
    fn finish(mut self) -> String {
        let usual = Settings::default();
        self.connect(None, |_| true);
        self.act(Action::Tune(SettingsChange {
            election_timeout: Some((usual.election_timeout_least, usual.election_timeout_most)),
            max_batch: Some(usual.max_batch),
            window: Some(usual.window),
            ..SettingsChange::default()
        }));
        self.act(Action::SpreadTimers);
        self.scenario.end = Some(self.now);
        self.scenario.write()
    }
}
