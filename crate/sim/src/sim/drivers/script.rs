//! The script of a run: the actions of the scenario, and those that users add.

use std::rc::Rc;

use crate::raft::Micros;

use crate::scenario::TimedAction;

/// The actions of a run in the order of time, then of insertion. A clone is cheap and shares the actions.
#[derive(Clone, Debug, Default)]
pub struct Script {
    actions: Vec<Item>,
    /// How many actions are done.
    done: usize,
    /// The scenario's actions that `cancel_after` has removed.
    cancelled: Vec<Item>,
    /// The earliest time that `cancel_after` was given.
    cancelled_at: Option<Micros>,
}

/// An action and its origin.
#[derive(Clone, Debug)]
struct Item {
    action: Rc<TimedAction>,
    /// Whether a user added it. Otherwise it comes from the scenario.
    added: bool,
}

impl Script {
    /// The script of a scenario.
    #[must_use]
    pub fn new(actions: Vec<TimedAction>) -> Self {
        let mut script = Self::default();
        for action in actions {
            script.insert(action, false);
        }
        script
    }

    /// Adds an action. If actions after its time are already done, it happens next.
    pub fn add(&mut self, timed: TimedAction) {
        self.insert(timed, true);
    }

    fn insert(&mut self, action: TimedAction, added: bool) {
        let position = self.done + self.remaining().partition_point(|other| other.action.at <= action.at);
        self.actions.insert(position, Item { action: Rc::new(action), added });
    }

    /// Removes the scenario's actions after the user's action at `at`. Undoing that action brings them back.
    pub fn cancel_after(&mut self, at: Micros) {
        self.cancelled_at.get_or_insert(at);

        let is_cancelled = |item: &mut Item| !item.added && item.action.at > at;
        self.cancelled.extend(self.actions.extract_if(self.done.., is_cancelled));
    }

    /// How many added actions are done.
    #[must_use]
    pub fn added_done(&self) -> usize {
        self.actions[..self.done].iter().filter(|item| item.added).count()
    }

    /// Removes the added actions that are not done yet.
    pub fn forget_added(&mut self) {
        let mut nth = 0;
        let done = self.done;
        self.actions.retain(|item| {
            nth += 1;
            nth <= done || !item.added
        });

        // Bring back the scenario's actions if the action that cancelled them is gone.
        let has_added_action = |at| self.actions.iter().any(|item| item.added && item.action.at == at);
        if self.cancelled_at.is_some_and(|at| !has_added_action(at)) {
            self.cancelled_at = None;
            self.actions.append(&mut self.cancelled);
        }
    }

    /// Goes back to the start, and removes all added actions.
    pub fn rewind(&mut self) {
        self.done = 0;
        self.forget_added();
    }

    fn remaining(&self) -> &[Item] {
        self.actions.get(self.done..).unwrap_or_default()
    }

    /// The times of the scenario's actions, in order.
    pub fn scripted(&self) -> impl Iterator<Item = Micros> + '_ {
        self.actions.iter().filter(|item| !item.added).map(|item| item.action.at)
    }

    /// When the next action happens.
    #[must_use]
    pub fn next_at(&self) -> Micros {
        self.remaining().first().map_or(Micros::NEVER, |item| item.action.at)
    }

    /// Takes the next action.
    pub fn take_next(&mut self) -> Option<&TimedAction> {
        let next = self.actions.get(self.done)?;
        self.done += 1;
        Some(&next.action)
    }

    /// The last action that is done.
    #[must_use]
    pub fn last_done(&self) -> Option<&TimedAction> {
        Some(&self.actions[self.done.checked_sub(1)?].action)
    }

    /// The time of the last action that is done, or zero.
    #[must_use]
    pub fn done_until(&self) -> Micros {
        self.last_done().map_or(Micros::ZERO, |last| last.at)
    }

    /// All actions, done or not, in the order of time.
    pub fn all(&self) -> impl Iterator<Item = &TimedAction> {
        self.actions.iter().map(|item| &*item.action)
    }

    /// How many actions there are, done or not.
    #[must_use]
    pub fn len(&self) -> usize {
        self.actions.len()
    }

    /// Whether there are no actions.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::NodeId;
    use crate::sim::Action;

    #[test]
    fn actions_are_ordered_by_time_then_by_insertion() {
        let crash = |at, node| TimedAction { at: Micros(at), action: Action::Crash(NodeId(node)) };
        let mut script = Script::new(vec![crash(5, 0), crash(3, 1), crash(5, 2)]);
        script.add(crash(4, 3));
        assert_eq!(script.done_until(), Micros::ZERO);
        let order: Vec<TimedAction> = std::iter::from_fn(|| script.take_next().cloned()).collect();
        assert_eq!(script.done_until(), Micros(5));
        assert_eq!(order, [crash(3, 1), crash(4, 3), crash(5, 0), crash(5, 2)]);
        assert_eq!(script.next_at(), Micros::NEVER);
        assert_eq!(script.len(), 4);
    }

    #[test]
    fn cancelled_actions_return_when_the_users_action_is_forgotten() {
        let crash = |at| TimedAction { at: Micros(at), action: Action::Crash(NodeId(0)) };
        let times = |script: &Script| script.all().map(|timed| timed.at.0).collect::<Vec<_>>();
        let mut script = Script::new(vec![crash(2), crash(8), crash(9)]);
        script.add(crash(5));
        script.cancel_after(Micros(5));
        assert_eq!(times(&script), [2, 5]);

        let mut undone = script.clone();
        undone.forget_added();
        assert_eq!(times(&undone), [2, 8, 9]);

        while script.take_next().is_some() {}
        script.forget_added();
        assert_eq!(times(&script), [2, 5]);
        script.rewind();
        assert_eq!(times(&script), [2, 8, 9]);
    }

    #[test]
    fn added_actions_can_be_removed_until_they_are_done() {
        let crash = |at, node| TimedAction { at: Micros(at), action: Action::Crash(NodeId(node)) };
        let mut script = Script::new(vec![crash(2, 0), crash(9, 1)]);
        for (at, node) in [(1, 2), (5, 3), (9, 4)] {
            script.add(crash(at, node));
        }
        for _ in 0..2 {
            script.take_next();
        }
        assert_eq!(script.added_done(), 1, "the one at 1; that at 2 is of the scenario");
        script.forget_added();
        assert_eq!(script.all().cloned().collect::<Vec<_>>(), [crash(1, 2), crash(2, 0), crash(9, 1)]);
        assert_eq!((script.next_at(), script.added_done()), (Micros(9), 1));
        script.rewind();
        assert_eq!(script.all().cloned().collect::<Vec<_>>(), [crash(2, 0), crash(9, 1)]);
        assert_eq!((script.next_at(), script.added_done()), (Micros(2), 0));
    }
}
