//! A state machine keeps a queue of jobs. Its `apply` is correct, but its snapshot has only the waiting jobs.
//!
//! Complete `snapshot` and `restore`, and change nothing else. A replica restores a snapshot when it restarts, and also
//! when it has fallen behind (§7 of the Raft paper).

use std::collections::{BTreeMap, VecDeque};

use playground_cluster::StateMachine;

/// What a client can ask for.
#[derive(Debug)]
pub enum Command {
    /// Adds a job, and answers its ID.
    Add,
    /// Gives the first waiting job to this worker, and answers its ID.
    Take(u32),
    /// Lets this job wait again, and answers who had it.
    GiveBack(u32),
    /// Removes this job, and answers who had it.
    Finish(u32),
}

/// The state machine.
#[derive(Debug, Default, PartialEq)]
pub struct Queue {
    /// The ID of the newest job. No ID is used twice.
    pub last_id: u32,
    /// The jobs that nobody has, with the next one first.
    pub waiting: VecDeque<u32>,
    /// The other jobs, each with its worker.
    pub taken: BTreeMap<u32, u32>,
}

impl StateMachine for Queue {
    type Command = Command;
    type Answer = Option<u32>;
    /// The last ID, the waiting jobs, and the taken jobs with their workers.
    type Snapshot = (u32, Vec<u32>, Vec<(u32, u32)>);

    fn apply(&mut self, command: &Command) -> Option<u32> {
        match *command {
            Command::Add => {
                self.last_id += 1;
                self.waiting.push_back(self.last_id);
                Some(self.last_id)
            }
            Command::Take(worker) => {
                let job = self.waiting.pop_front()?;
                self.taken.insert(job, worker);
                Some(job)
            }
            Command::GiveBack(job) => {
                let worker = self.taken.remove(&job)?;
                self.waiting.push_back(job);
                Some(worker)
            }
            Command::Finish(job) => self.taken.remove(&job),
        }
    }

    fn snapshot(&self) -> Self::Snapshot {
        (0, self.waiting.iter().copied().collect(), Vec::new())
    }

    fn restore(&mut self, (_last_id, waiting, _taken): Self::Snapshot) {
        self.waiting = waiting.into();
    }
}
