use std::collections::BTreeMap;

use playground_cluster::StateMachine;

use crate::starters::draw_once::Draw;

const RIGHT: u8 = 0;
const NEWEST_TICKET: u8 = 1;
const ONE_NUMBER_FOR_ALL: u8 = 2;
const ONLY_EQUAL_NUMBERS: u8 = 3;
const SESSIONS_NOT_SAVED: u8 = 4;
const KEEPS_ALL_DRAWS: u8 = 5;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answer<const KIND: u8> {
    last_ticket: u32,
    /// The number and the ticket of each session's last draw.
    sessions: BTreeMap<String, (u32, u32)>,
}

impl<const KIND: u8> StateMachine for Answer<KIND> {
    type Command = Draw;
    type Answer = u32;
    type Snapshot = Self;

    fn apply(&mut self, draw: &Draw) -> u32 {
        let session = match KIND {
            ONE_NUMBER_FOR_ALL => String::new(),
            KEEPS_ALL_DRAWS => format!("{} {}", draw.client, draw.number),
            _ => draw.client.clone(),
        };

        if let Some(&(number, ticket)) = self.sessions.get(&session) {
            let is_repeated =
                if KIND == ONLY_EQUAL_NUMBERS { draw.number == number } else { draw.number <= number };
            if is_repeated {
                return if KIND == NEWEST_TICKET { self.last_ticket } else { ticket };
            }
        }

        self.last_ticket += 1;
        self.sessions.insert(session, (draw.number, self.last_ticket));
        self.last_ticket
    }

    fn snapshot(&self) -> Self {
        let mut snapshot = self.clone();
        if KIND == SESSIONS_NOT_SAVED {
            snapshot.sessions.clear();
        }
        snapshot
    }

    fn restore(&mut self, snapshot: Self) {
        *self = snapshot;
    }
}

answer!(
    draw_once,
    #[should_panic(expected = "seven draws")]
    starter,
    {
        pub use crate::starters::draw_once::*;
    }
);

answer!(draw_once, keeps_each_clients_last_draw, {
    pub use crate::starters::draw_once::Draw;
    pub type Tickets = Answer<RIGHT>;
});

answer!(draw_once, keeps_all_draws, {
    pub use crate::starters::draw_once::Draw;
    pub type Tickets = Answer<KEEPS_ALL_DRAWS>;
});

answer!(
    draw_once,
    #[should_panic(expected = "seven draws")]
    repeats_the_newest_ticket,
    {
        pub use crate::starters::draw_once::Draw;
        pub type Tickets = Answer<NEWEST_TICKET>;
    }
);

answer!(
    draw_once,
    #[should_panic(expected = "seven draws")]
    has_one_number_for_all_clients,
    {
        pub use crate::starters::draw_once::Draw;
        pub type Tickets = Answer<ONE_NUMBER_FOR_ALL>;
    }
);

answer!(
    draw_once,
    #[should_panic(expected = "seven draws")]
    skips_only_an_equal_number,
    {
        pub use crate::starters::draw_once::Draw;
        pub type Tickets = Answer<ONLY_EQUAL_NUMBERS>;
    }
);

answer!(
    draw_once,
    #[should_panic(expected = "do not keep the state")]
    leaves_sessions_out_of_the_snapshot,
    {
        pub use crate::starters::draw_once::Draw;
        pub type Tickets = Answer<SESSIONS_NOT_SAVED>;
    }
);
