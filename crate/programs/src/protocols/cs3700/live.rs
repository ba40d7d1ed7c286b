//! Observes a test that has run in real time, over UDP.
//!
//! The command line only notes what it tells the grader, since more work would add to the latencies. The grader is
//! deterministic, so the same notes lead it through the same test again here.

use std::rc::Rc;

use serde::Deserialize;

use crate::engine::message::Message;
use crate::engine::playback::ProgramEvent;
use crate::observe::visibility::Visibility;
use crate::raft::{Micros, NodeId};
use crate::run::adapter::Adapter;
use crate::run::observer::Observer;
use crate::run::routed::Routed;

use super::adapter::{Cs3700Adapter, LOOPBACK};
use super::live_steps::LiveSteps;

/// One call to the grader. Without `replica` it is a tick.
#[derive(Debug, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ExamNote {
    pub ms: f64,
    #[serde(default)]
    pub replica: Option<String>,
    /// What the replica has sent.
    #[serde(default)]
    pub datagram: Option<String>,
    /// What it has printed. With neither of the two, its process has ended.
    #[serde(default)]
    pub line: Option<String>,
}

impl Cs3700Adapter {
    pub fn observe(&mut self, notes: Vec<ExamNote>, records: bool) -> Observer {
        let mut observer = Observer::new(self.names.clone(), Visibility::default(), records);
        let mut steps = self.transcript.is_some().then(LiveSteps::default);

        for ExamNote { ms, replica, datagram, line } in notes {
            let at = Micros((ms * 1_000.0).round() as u64);
            let routed = match (replica.and_then(|name| self.names.replica(&name)), datagram, line) {
                (None, ..) => self.tick(at, &mut observer),
                (Some(from), Some(text), _) => {
                    let message = Rc::new(self.read(&text));
                    let routed = self.observe_datagram(at, from, &message, &mut observer);
                    if let Some(steps) = &mut steps {
                        steps.sent(at, from, &message, routed.passed.without(observer.down));
                    }
                    routed
                }
                (Some(from), None, Some(line)) => {
                    observer.printed(at, from.into(), line, None);
                    self.tick(at, &mut observer)
                }
                (Some(from), None, None) => {
                    if let Some(steps) = &mut steps
                        && !observer.down.contains(from)
                    {
                        steps.ended(at, from);
                    }
                    self.ended(at, from)
                }
            };

            self.waited(at, &mut observer);
            for id in routed.kill {
                self.crashed(id);
                observer.crashed(at, id);
            }
            let side = self.partition();
            observer.tracer.links(at, |(from, to)| side.contains(from) != side.contains(to));
            for (to, request) in routed.requests {
                observer.asked(at, at.after(LOOPBACK), to, &request);
                if let Some(steps) = &mut steps {
                    steps.asked(at, to, request, &observer.monitor.history);
                }
            }
        }

        if let (Some(steps), Some(transcript)) = (steps, &mut self.transcript) {
            steps.write_to(transcript, &observer.monitor.history);
        }
        observer
    }

    /// The grader sees a datagram only once, so each gets the same time of flight.
    fn observe_datagram(
        &mut self,
        at: Micros,
        from: NodeId,
        message: &Rc<Message>,
        observer: &mut Observer,
    ) -> Routed {
        let routed = self.route(at, from, message);
        self.infer(at, from, message, observer);
        self.sends(at, from, message, observer);
        for datagram in observer.tracer.post_all(at, at.after(LOOPBACK), from.into(), message) {
            let (id, dropped) = (datagram.id, observer.drop_reason(&datagram, &routed, self.partition()));
            observer.tracer.record(|_| match dropped {
                Some(why) => ProgramEvent::Lose { at: at.0 + LOOPBACK.0 / 2, id, why },
                None => ProgramEvent::Receive { at: at.0 + LOOPBACK.0, id },
            });
        }
        observer.routed(at, from, message, &routed);
        routed
    }
}
