//! All that the replicas did in the baseline run. Steps are numbered, and a variable's value is that at the end of a step.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::engine::message::Message;
use crate::engine::process::{Output, VariableChange};
use crate::protocols::cs3700::reader::update_items;
use crate::raft::NodeId;
use crate::run::adapter::Stepped;

pub struct BaselineStep {
    replica: NodeId,
    pub received: Option<Rc<Message>>,
    pub sent: Vec<Rc<Message>>,
}

type Changes = Vec<(usize, VariableChange)>;

#[derive(Default)]
pub struct Record {
    pub steps: Vec<BaselineStep>,
    changes: BTreeMap<String, BTreeMap<NodeId, Changes>>,
    /// The first step that each crashed replica has missed.
    crashes: BTreeMap<NodeId, usize>,
}

impl Record {
    pub fn add(&mut self, replica: NodeId, step: &Stepped<'_>) {
        let reports = || {
            step.output.iter().filter_map(|one| {
                if let Output::Variables { changes, .. } = one { Some(changes) } else { None }
            })
        };
        for change in reports().flatten() {
            let of_variable = self.changes.entry(change.name.clone()).or_default();
            of_variable.entry(replica).or_default().push((self.steps.len(), change.clone()));
        }
        if step.received.is_some() || !step.sent.is_empty() || reports().next().is_some() {
            self.steps.push(BaselineStep {
                replica,
                received: step.received.cloned(),
                sent: step.sent.to_vec(),
            });
        }
    }

    pub fn crashed(&mut self, replica: NodeId) {
        self.crashes.entry(replica).or_insert(self.steps.len());
    }

    pub fn is_up(&self, replica: NodeId, step: usize) -> bool {
        self.crashes.get(&replica).is_none_or(|&crash| step < crash)
    }

    /// Each with its step and its sender.
    pub fn messages(&self) -> impl Iterator<Item = (usize, NodeId, &Message)> {
        let steps = self.steps.iter().enumerate();
        steps.flat_map(|(nth, step)| step.sent.iter().map(move |message| (nth, step.replica, &**message)))
    }

    /// The steps of a replica, from `from` on, that `fit`.
    pub fn steps_of(
        &self,
        replica: NodeId,
        from: usize,
        fit: impl Fn(&BaselineStep) -> bool,
    ) -> impl Iterator<Item = usize> {
        (from..self.steps.len())
            .filter(move |&nth| self.steps[nth].replica == replica && fit(&self.steps[nth]))
    }

    pub fn variables(&self) -> impl Iterator<Item = &str> {
        self.changes.keys().map(String::as_str)
    }

    /// The changes of a variable, each with its step.
    pub fn changes(&self, replica: NodeId, name: &str) -> &[(usize, VariableChange)] {
        self.changes.get(name).and_then(|all| all.get(&replica)).map_or(&[], Vec::as_slice)
    }

    /// The values that a variable has had in any replica.
    pub fn texts(&self, name: &str) -> impl Iterator<Item = &str> {
        let all = self.changes.get(name).into_iter().flat_map(BTreeMap::values).flatten();
        all.filter_map(|(_, change)| change.text.as_deref())
    }

    pub fn is_constant(&self, name: &str) -> bool {
        self.changes.get(name).into_iter().flat_map(BTreeMap::values).all(|changes| changes.len() == 1)
    }

    pub fn changes_until(&self, replica: NodeId, name: &str, step: usize) -> &[(usize, VariableChange)] {
        let changes = self.changes(replica, name);
        &changes[..changes.partition_point(|&(nth, _)| nth <= step)]
    }

    pub fn text(&self, replica: NodeId, name: &str, step: usize) -> Option<&str> {
        self.changes_until(replica, name, step).last()?.1.text.as_deref()
    }

    pub fn number(&self, replica: NodeId, name: &str, step: usize) -> Option<i64> {
        self.text(replica, name, step)?.parse().ok()
    }

    pub fn items(&self, replica: NodeId, name: &str, step: usize) -> BTreeMap<i64, &str> {
        let mut items = BTreeMap::new();
        for (_, change) in self.changes_until(replica, name, step) {
            update_items(&mut items, change, |text| text);
        }
        items
    }
}
