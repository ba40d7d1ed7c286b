//! Measures the limit of the lab's `TestSpeed`: one clerk's operations may take 33 ms each, a third of a heartbeat.

use std::rc::Rc;

use crate::engine::action::Action;
use crate::engine::client_action::Verb;
use crate::engine::process::SourceLocation;
use crate::raft::{Micros, NodeId};
use crate::report::words::narrow_margin;
use crate::rules::finding::{Finding, Kind};
use crate::rules::key_value::Layer;
use crate::run::observer::Observer;
use crate::schedules::like::Measured;
use crate::sim::ClientId;

use super::clerks::Clerks;
use super::recovery::call;
use super::servers::Servers;

pub const TEST: &str = "TestSpeed";
const LIMIT: &str = "33 ms per operation";
const MAX_MICROS: u64 = 33_333;

/// The test has 1,000. With all 1,000, a slow service would take minutes to measure.
pub const OPERATIONS: u32 = 60;

pub const ROUND: Micros = Micros(5_000);

/// A run that has not served its first operation by then measures nothing.
const DEADLINE: Micros = Micros(10_000_000);

const CLERK: ClientId = ClientId(0);

#[derive(Default)]
pub struct Speed {
    began: Option<Micros>,
    /// The last `Start` of a leader, until its command is delivered there.
    started: Option<(NodeId, i64, Micros)>,
    /// How long Raft has taken for the commands since the measuring began, in µs, and the last line that has started one.
    in_raft: u64,
    start_line: Option<Rc<SourceLocation>>,
    pub measured: Option<Measured>,
    pub layer: Option<Layer>,
}

impl Speed {
    pub fn started(&mut self, now: Micros, id: NodeId, index: i64, place: Option<Rc<SourceLocation>>) {
        (self.started, self.start_line) = (self.began.map(|_| (id, index, now)), place);
    }

    pub fn delivered(&mut self, now: Micros, id: NodeId, index: i64) {
        if let Some((.., at)) = self.started.take_if(|&mut (leader, own, _)| (leader, own) == (id, index)) {
            self.in_raft += now.0 - at.0;
        }
    }

    /// The actions of this round; none if the run is over.
    pub fn round(
        &mut self,
        now: Micros,
        clerks: &Clerks,
        servers: &Servers,
        observer: &mut Observer,
    ) -> Option<Vec<Action>> {
        let clerk = &clerks.all[CLERK.index()];
        let Some(began) = self.began else {
            let has_leader = servers.raft.inspector.leaders().next().is_some();
            let next = match clerk.completed {
                0 => (has_leader && clerk.is_idle()).then(|| call(CLERK, Verb::Get, "x", 0, 1)),
                _ => {
                    self.began = Some(now);
                    Some(call(
                        CLERK,
                        if clerks.history.has_versions { Verb::Put } else { Verb::Append },
                        "x",
                        0,
                        OPERATIONS,
                    ))
                }
            };
            return (now < DEADLINE).then(|| Vec::from_iter(next));
        };
        let (spent, done) = (now.0 - began.0, clerk.completed as u64 - 1);
        if !clerk.is_idle() && spent < 2 * MAX_MICROS * u64::from(OPERATIONS) {
            return Some(Vec::new());
        }
        let (each, in_raft) = (spent.checked_div(done)?, self.in_raft / done);
        let is_rafts = 2 * in_raft > each;
        let cause = (each > MAX_MICROS).then(|| {
            let advice = if is_rafts {
                "Raft should send new entries and apply committed ones right away, without waiting for a \
                 timer."
            } else {
                "For the rest, look in the service and the clerk for a sleep, or a loop that polls."
            };
            let margin = narrow_margin(each as f64, MAX_MICROS as f64);
            let margin = margin.map_or_default(|sentence| format!(" {sentence}"));
            format!(
                "An operation takes {} ms, of which {} ms pass between Start and applyCh. {advice}{margin}",
                each / 1_000,
                in_raft / 1_000
            )
        });
        if let Some(cause) = cause.clone() {
            let place = self.start_line.clone().filter(|_| is_rafts);
            self.layer = Some(if is_rafts { Layer::Raft } else { Layer::Service });
            observer
                .found(Finding { place, ..Finding::of_cluster(now, Kind::TooSlow { limit: LIMIT, cause }) });
        }
        self.measured = Some(Measured { test: TEST.into(), limit: LIMIT.into(), cause });
        None
    }
}
