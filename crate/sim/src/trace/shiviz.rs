//! A run in the format of ShiViz: two lines for each event of a replica or client, with that host's vector clock.
//!
//! The receiver of a message learns everything that its sender knew when sending it. What happens to a message on its
//! way, or to the network, is not an event of any host and is left out. So a lost message appears as sent but never as
//! received.

use std::collections::BTreeMap;

use crate::raft::Micros;
use crate::scenario::{Address, MessageId};
use crate::sim::cluster::Cluster;
use crate::sim::network::envelope::Envelope;

use super::narrate::{describe, in_one_line};
use super::narrate_message::fields;
use super::record::{Record, RecordKind};
use super::vector_clock::VectorClock;

/// The regular expression that tells ShiViz how to read the log: host, clock, time in ms, and the event on a line of
/// its own. A file starts with it, and with the delimiter between runs, which is an empty line here.
pub const SHIVIZ_PATTERN: &str = r"(?<host>\S*) (?<clock>{.*}) (?<ms>\S*)\n(?<event>.*)";

/// The clocks of the hosts, and those of the messages in flight.
#[derive(Clone, Debug, Default)]
pub struct Shiviz {
    clocks: BTreeMap<Address, VectorClock>,
    sent: BTreeMap<MessageId, VectorClock>,
    /// Copies made by the network. They are sent before their originals, so they wait here for the clock.
    copies: Vec<MessageId>,
}

impl Shiviz {
    /// Starts a log: how to read it, then one event per replica.
    pub fn begin(&mut self, cluster: &Cluster, log: &mut String) {
        log.push_str(&format!("{SHIVIZ_PATTERN}\n\n"));
        for replica in cluster.replicas() {
            let host = replica.address();
            self.write(cluster.now(), host, &format!("{host} starts"), log);
        }
    }

    /// A message reaches its receiver.
    pub fn received(&mut self, envelope: &Envelope, now: Micros, log: &mut String) {
        if let Some(known) = self.sent.remove(&envelope.id) {
            self.clocks.entry(envelope.to).or_default().learn(&known);
        }
        let Envelope { from, to, body, .. } = envelope;
        self.write(now, *to, &format!("{to} receives {} from {from}", body.kind().name()), log);
    }

    /// A message ended on its way.
    pub fn ended(&mut self, envelope: &Envelope) {
        self.sent.remove(&envelope.id);
    }

    /// A message is sent. A copy is not an event of its own, and gets the clock of its original. `copied` is that
    /// original, if a user duplicated a message in flight.
    pub fn sent(&mut self, envelope: &Envelope, copied: Option<MessageId>, now: Micros, log: &mut String) {
        let Envelope { id, from, to, body, .. } = envelope;
        if let Some(known) = copied.and_then(|original| self.sent.get(&original)).cloned() {
            self.sent.insert(*id, known);
        } else if envelope.copy {
            self.copies.push(*id);
        } else {
            let said: Vec<String> =
                fields(envelope).iter().map(|(name, value)| format!("{name} {value}")).collect();
            let text = format!("{from} sends {} to {to}: {}", body.kind().name(), said.join(", "));
            let known = self.write(now, *from, &text, log);
            for copy in self.copies.drain(..).chain([*id]) {
                self.sent.insert(copy, known.clone());
            }
        }
    }

    /// Any other event of a host. What users or the network do to a message is not an event of its sender, and a
    /// client's request already appears as a message.
    pub fn log_event(&mut self, record: &Record, cluster: &Cluster, log: &mut String) {
        let elsewhere = matches!(
            record.kind,
            RecordKind::Ended { .. } | RecordKind::Handled { .. } | RecordKind::Asked { .. }
        );
        if let Some(host) = record.subject.filter(|_| !elsewhere) {
            self.write(record.at, host, &describe(record, cluster), log);
        }
    }

    /// Writes down an event, and returns the clock of its host.
    fn write(&mut self, at: Micros, host: Address, text: &str, log: &mut String) -> VectorClock {
        let clock = self.clocks.entry(host).or_default();
        clock.tick(host);
        log.push_str(&format!("{host} {clock} {at}\n{}\n", in_one_line(text)));
        clock.clone()
    }
}
