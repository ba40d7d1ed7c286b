use playground_cluster::StateMachine;

use crate::starters::save_everything::{Command, Queue as Given};

const RIGHT: u8 = 0;
const WITHOUT_TAKEN: u8 = 1;
const HIGHEST_ID: u8 = 2;
const SORTED: u8 = 3;
const NOT_CLEARED: u8 = 4;

#[derive(Debug, Default, PartialEq)]
pub struct Answer<const KIND: u8>(Given);

impl<const KIND: u8> StateMachine for Answer<KIND> {
    type Command = Command;
    type Answer = Option<u32>;
    type Snapshot = <Given as StateMachine>::Snapshot;

    fn apply(&mut self, command: &Command) -> Option<u32> {
        self.0.apply(command)
    }

    fn snapshot(&self) -> Self::Snapshot {
        let mut waiting = Vec::from(self.0.waiting.clone());
        if KIND == SORTED {
            waiting.sort_unstable();
        }

        let taken =
            if KIND == WITHOUT_TAKEN { Vec::new() } else { self.0.taken.clone().into_iter().collect() };
        (self.0.last_id, waiting, taken)
    }

    fn restore(&mut self, (last_id, waiting, taken): Self::Snapshot) {
        let queue = &mut self.0;
        if KIND != NOT_CLEARED {
            queue.taken.clear();
        }
        queue.taken.extend(taken);
        queue.waiting = waiting.into();

        let highest_id = queue.waiting.iter().chain(queue.taken.keys()).max().copied().unwrap_or(0);
        queue.last_id = if KIND == HIGHEST_ID { highest_id } else { last_id };
    }
}

answer!(
    save_everything,
    #[should_panic(expected = "last_id")]
    starter,
    {
        pub use crate::starters::save_everything::*;
    }
);

answer!(save_everything, saves_everything, {
    pub use crate::starters::save_everything::Command;
    pub type Queue = Answer<RIGHT>;
});

answer!(
    save_everything,
    #[should_panic(expected = "lacks `1: 7`")]
    leaves_out_the_taken_jobs,
    {
        pub use crate::starters::save_everything::Command;
        pub type Queue = Answer<WITHOUT_TAKEN>;
    }
);

answer!(
    save_everything,
    #[should_panic(expected = "`Finish(2)`")]
    takes_the_highest_id_for_the_last,
    {
        pub use crate::starters::save_everything::Command;
        pub type Queue = Answer<HIGHEST_ID>;
    }
);

answer!(
    save_everything,
    #[should_panic(expected = "has the order")]
    sorts_the_waiting_jobs,
    {
        pub use crate::starters::save_everything::Command;
        pub type Queue = Answer<SORTED>;
    }
);

answer!(
    save_everything,
    #[should_panic(expected = "old state")]
    keeps_the_old_taken_jobs,
    {
        pub use crate::starters::save_everything::Command;
        pub type Queue = Answer<NOT_CLEARED>;
    }
);
