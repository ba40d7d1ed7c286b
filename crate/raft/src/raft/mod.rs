//! Raft as a state machine without clock, network or disk: [`Node::step`] takes an [`Input`] and calls the
//! host's [`Effects`].
//!
//! Sections (§) are those of the extended Raft paper, or of Ongaro's dissertation where it is named.
//!
//! | to read about | module |
//! | --- | --- |
//! | terms, dispatch, what is durable (§5.1) | `node` |
//! | what goes into a node and what comes out (Figure 2, persistent state) | `effect`, `message`, `event` |
//! | starting and winning elections, granting votes (§5.2, §5.4.1) | `election` |
//! | asking for votes before starting a term (dissertation §9.6) | `pre_vote` |
//! | stepping down without a quorum, keeping to a live leader (dissertation §6.2, §4.2.3) | `check_quorum` |
//! | transferring leadership (dissertation §3.10) | `transfer` |
//! | replication and commit on the leader (§5.3, §5.4.2) | `replication`, `progress` |
//! | sending entries only to a quorum | `thrift` |
//! | replication on the follower: consistency check, conflicts, hints (§5.3) | `follower` |
//! | the log and its memory | `log`, `chunks` |
//! | compaction and InstallSnapshot (§7) | `snapshot` |
//! | reads by ReadIndex and by lease (§8; dissertation §6.4) | `reads` |
//! | members and quorums (§6) | `configuration` |
//! | membership changes (§6; dissertation §4) | `membership` |
//! | messages that no correct replica sends | `impossible` |
//! | the state that counts when every schedule is tried | `fingerprint` |
//! | every guard by name | `rule` |
//!
//! `tests/paper` checks the guards section by section. `tests/golden/scripts` spells small cases out message by
//! message; `RECORD=1 cargo test --test golden` rewrites them. `cargo xtask mutants` breaks the code in one place
//! after another to see whether a test notices; `.cargo/mutants-survivors.txt` lists the breaks that may go unnoticed.

mod check_quorum;
mod chunks;
mod configuration;
mod effect;
mod election;
mod event;
mod fingerprint;
mod follower;
mod impossible;
mod log;
mod membership;
mod message;
mod node;
mod nodes;
mod pre_vote;
mod progress;
mod reads;
mod replication;
mod rule;
mod settings;
mod snapshot;
mod thrift;
mod transfer;
mod types;

pub use chunks::Chunks;
pub use configuration::{Configuration, Roster, majority_of};
pub use effect::{Effect, Effects, HardState, Input, Persist};
pub use event::{
    AppendRefusal, Assurance, ChangeRefusal, Event, Impossibility, Lateness, Role, TransferRefusal,
    VoteRefusal,
};
pub use log::{Entries, Entry, Log, Payload};
pub use membership::Change;
pub use message::{Appended, Message, Received};
pub use node::{Node, Timer};
pub use nodes::NodeSet;
pub use progress::{Pace, Progress};
pub use reads::ReadWay;
pub use rule::{Rule, Rules};
pub use settings::Settings;
pub use snapshot::Snapshot;
pub use types::{LogIndex, Micros, NodeId, PersistId, ReadId, Round, Term};
