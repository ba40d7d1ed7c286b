//! The Raft consensus algorithm, without a clock, a network or a disk of its own.
//!
//! You give a [`raft::Node`] its inputs, and it tells you what to write, send and apply. You can replicate any state
//! machine with it. [`kv`] is one: a key-value store with client sessions. [`codec`] turns messages and writes into bytes.
//!
//! A node stays on one thread, because it is neither `Send` nor `Sync`. Your other threads exchange bytes with that one.
//!
//! This Raft is written for learning and simulation. It has not been used in production.
//!
//! # From Figure 2 to the code
//!
//! Figure 2 of the [Raft paper](https://raft.github.io/raft.pdf) summarizes the algorithm. Every input enters through
//! [`Node::step`](raft::Node::step) and reaches one of these private functions, in `src/raft`:
//!
//! | In Figure 2 | In the code | File |
//! | --- | --- | --- |
//! | **State** | | |
//! | currentTerm, votedFor, log, commitIndex | `struct Node` | `node.rs` |
//! | lastApplied | always equal to commitIndex | `commit.rs` |
//! | nextIndex, matchIndex | `struct Progress` | `progress.rs` |
//! | Update persistent state before replying | `reply` | `persistence.rs` |
//! | **RPCs** | | |
//! | RequestVote, receiver | `handle_request_vote` | `election.rs` |
//! | AppendEntries, receiver | `handle_append_entries` | `follower.rs` |
//! | **All servers** | | |
//! | Apply committed entries | `commit_and_apply` | `commit.rs` |
//! | Become a follower on seeing a later term | `handle_later_term` | `node.rs` |
//! | **Followers** | | |
//! | Become a candidate after an election timeout | `handle_election_timeout` | `election.rs` |
//! | **Candidates** | | |
//! | Start an election | `start_election` | `election.rs` |
//! | Become leader with a majority of the votes | `count_vote` | `election.rs` |
//! | Become a follower on hearing from the new leader | `follow_new_leader` | `follower.rs` |
//! | **Leaders** | | |
//! | Send heartbeats | `send_due_heartbeats` | `heartbeat.rs` |
//! | Append a client's command | `propose` | `replication.rs` |
//! | Send entries from nextIndex on | `replicate` | `replication.rs` |
//! | Update nextIndex and matchIndex, or go back and retry | `handle_append_response` | `replication.rs` |
//! | Advance commitIndex | `advance_commit_index` | `commit.rs` |
//!
//! The [`raft`] module lists the files for snapshots, membership changes, reads and the other extensions.
//!
//! # What a host must guarantee
//!
//! The *host* is your code around a node. It implements [`raft::Effects`]. Raft is safe only if the host does all this:
//!
//! 1. **Write in order.** Make each [`Persist`](raft::Persist) durable after all earlier ones. Report a write as durable,
//!    by returning `true` or later with [`Input::Persisted`](raft::Input::Persisted), only once it would survive a power
//!    failure. If a crash can interrupt a write, store the term and vote first, and store a snapshot and its truncation
//!    atomically.
//! 2. **Hold messages back.** If [`send`](raft::Effects::send) names a write, do not send the message until that write is
//!    durable.
//! 3. **Restart from the disk.** Pass [`Node::new`](raft::Node::new) everything that was durable, and the same
//!    [`Roster`](raft::Roster). Start the state machine from the log's snapshot, or empty if there is none: the node
//!    applies the later entries again. A new node numbers its writes from the start, so drop the old one's unfinished
//!    writes and held messages. Never run two nodes with one ID, or restart a member from an empty or older disk.
//!    A replica that has lost its disk must [join again](#creating-a-cluster-and-joining-one).
//! 4. **Apply deterministically and in order.** The same commands must produce the same state on every replica.
//! 5. **Put the whole state into a snapshot.** [`Input::Compact`](raft::Input::Compact) must hold the state right after
//!    the entry that it names, including what the state machine needs to detect duplicates.
//! 6. **Answer a client only after applying its command.** A later leader may put another entry at the same index, so
//!    compare the term too. [`Event::Appended`](raft::Event::Appended) reports both when you propose the command. A node
//!    that does not lead, or is transferring its leadership, drops the proposal. A client that retries can get its
//!    command into the log twice, so the state machine must detect duplicates (§8), as [`kv::Sessions`] does.
//! 7. **Do not simply read the state machine.** It may be out of date, even on a leader. Propose the read as a command,
//!    or send [`Input::Read`](raft::Input::Read) and wait for [`read_ready`](raft::Effects::read_ready).
//! 8. **Change members only with [`Input::Change`](raft::Input::Change).** Proposing a configuration yourself skips the
//!    checks that keep quorums overlapping.
//! 9. **Deliver messages unchanged,** with their true sender. They may be lost, delayed, duplicated or reordered.
//! 10. **Keep all rules on,** with `Rules::default()`. Switching one off is only for showing what then goes wrong.
//!
//! To make progress, send [`Input::Tick`](raft::Input::Tick) when the time reaches
//! [`Node::deadline`](raft::Node::deadline), which any step may change. Use a monotonic clock. Safety does not depend on
//! the clock, except for [lease reads](raft::ReadWay::Lease). For those, every node must have leases switched on and the
//! same minimum election timeout, and the speeds of their clocks must differ by less than 10%.
//!
//! # Creating a cluster, and joining one
//!
//! A cluster is created once: its founders start with empty disks and [`Node::new`](raft::Node::new). An empty disk
//! does not show whether that has already happened, so the host must know. To bring a replica back without its disk:
//!
//! 1. Stop it, and have the leader remove it with [`Change::Remove`](raft::Change::Remove).
//! 2. Create an [`InvitationRequest`](raft::InvitationRequest) for its new disk, and pass it to the leader's
//!    [`request_invitation`](raft::Node::request_invitation) until that returns an invitation.
//! 3. Start the replica with `Node::new(…)`[`.joining(invitation)`](raft::Node::joining), now and after every restart.
//!    Store the invitation on the new disk before the node's first step, as [`codec::new_file`] does.
//! 4. Add it with [`Change::AddVoter`](raft::Change::AddVoter).
//!
//! # Example
//!
//! Three nodes replicate a state machine that adds up numbers. The sum survives the loss of the leader. To keep the
//! example short, the disks and the network are bytes in memory, and time is a counter.
//!
//! ```
//! use std::collections::VecDeque;
//! use std::rc::Rc;
//!
//! use playground_raft::raft::{
//!     Effects, Event, HardState, Input, Log, LogIndex, Message, Micros, Node, NodeId, Payload,
//!     Persist, PersistId, ReadId, Role, Roster, Rules, Settings, Snapshot,
//! };
//!
//! /// Everything that one node needs from the outside world.
//! #[derive(Default)]
//! struct Host {
//!     /// The state machine. A command is one byte, which is added to the sum.
//!     sum: u64,
//!     disk: Vec<u8>,
//!     outbox: VecDeque<(NodeId, Vec<u8>)>,
//! }
//!
//! impl Effects for Host {
//!     fn persist(&mut self, write: Persist) -> bool {
//!         // A real host writes to a file and calls fsync here.
//!         self.disk.extend(write.encode());
//!         true
//!     }
//!
//!     fn send(&mut self, to: NodeId, message: Message, _after: Option<PersistId>) {
//!         // Our writes are durable at once, so no message has to wait for one.
//!         self.outbox.push_back((to, message.encode()));
//!     }
//!
//!     fn apply(&mut self, log: &Log, first: LogIndex, last: LogIndex) {
//!         for index in first.0..=last.0 {
//!             // Skip Raft's own entries, such as a new leader's no-op.
//!             if let Payload::Command(command) = &log.entry(LogIndex(index)).unwrap().payload {
//!                 self.sum += u64::from(command[0]);
//!             }
//!         }
//!     }
//!
//!     // A snapshot is the sum as eight bytes. A host creates one with `Input::Compact`.
//!     fn is_state(&self, bytes: &Rc<[u8]>) -> bool {
//!         bytes.len() == 8
//!     }
//!
//!     fn restore(&mut self, snapshot: Rc<Snapshot>) {
//!         self.sum = u64::from_le_bytes(snapshot.state[..].try_into().unwrap());
//!     }
//!
//!     // This host logs no events, redirects no clients, and sends no `Input::Read`.
//!     fn tell(&mut self, _: Event) {}
//!     fn led_by(&mut self, _: Option<NodeId>) {}
//!     fn read_ready(&mut self, _: ReadId, _: LogIndex) {}
//!     fn read_lost(&mut self, _: ReadId) {}
//! }
//!
//! struct Cluster {
//!     now: Micros,
//!     servers: Vec<(Node, Host)>,
//! }
//!
//! impl Cluster {
//!     /// Starts a server from the contents of its disk.
//!     fn start(&mut self, id: NodeId, disk: Vec<u8>) {
//!         let mut durable = (HardState::default(), Log::default());
//!         let mut unread = disk.as_slice();
//!         while !unread.is_empty() {
//!             // A host with a real file calls `codec::recover` instead, which handles a torn write.
//!             let write = Persist::decode_next(&mut unread).unwrap();
//!             write.apply_to(&mut durable.0, &mut durable.1);
//!         }
//!
//!         let seed = 7; // For the random election timeouts.
//!         let settings = Settings::default();
//!         let roster = Roster::of(3);
//!         let node = Node::new(id, roster, settings, Rules::default(), seed, durable, self.now);
//!
//!         let mut host = Host { disk, ..Host::default() };
//!         if let Some(snapshot) = node.log().snapshot() {
//!             host.restore(Rc::clone(snapshot));
//!         }
//!         self.servers.push((node, host));
//!     }
//!
//!     /// Fires timers and delivers messages, one millisecond at a time.
//!     fn run_for_a_second(&mut self) {
//!         for _ in 0..1_000 {
//!             self.now = self.now.after(Micros::from_millis(1));
//!
//!             let mut network = Vec::new();
//!             for (node, host) in &mut self.servers {
//!                 if self.now >= node.deadline() {
//!                     node.step(self.now, Input::Tick, host);
//!                 }
//!                 for (to, bytes) in host.outbox.drain(..) {
//!                     network.push((node.id(), to, bytes));
//!                 }
//!             }
//!
//!             // A message is lost if it is malformed, or if its receiver is down.
//!             for (from, to, bytes) in network {
//!                 let Ok(message) = Message::decode(&bytes) else { continue };
//!                 if let Some((node, host)) = self.servers.iter_mut().find(|(node, _)| node.id() == to) {
//!                     node.step(self.now, Input::Message { from, message }, host);
//!                 }
//!             }
//!         }
//!     }
//!
//!     /// The leader's position in `servers`.
//!     fn leader(&self) -> usize {
//!         self.servers.iter().position(|(node, _)| node.role() == Role::Leader).unwrap()
//!     }
//!
//!     /// Proposes one command for each number, all with one write.
//!     fn add(&mut self, numbers: &[u8]) {
//!         let leader = self.leader();
//!         let (node, host) = &mut self.servers[leader];
//!         let commands = numbers.iter().map(|&number| Rc::from([number]));
//!         node.propose_all(self.now, commands, host).expect("it leads");
//!     }
//!
//!     fn sums(&self) -> Vec<u64> {
//!         self.servers.iter().map(|(_, host)| host.sum).collect()
//!     }
//! }
//!
//! // Start three servers, and let them elect a leader.
//! let mut cluster = Cluster { now: Micros::ZERO, servers: Vec::new() };
//! for id in 0..3 {
//!     cluster.start(NodeId(id), Vec::new());
//! }
//! cluster.run_for_a_second();
//!
//! // Every server applies a command once it is committed.
//! cluster.add(&[1, 4]);
//! cluster.run_for_a_second();
//! assert_eq!(cluster.sums(), [5, 5, 5]);
//!
//! // The leader crashes. The other two elect a new one, and carry on.
//! let (crashed, host) = cluster.servers.remove(cluster.leader());
//! cluster.run_for_a_second();
//! cluster.add(&[2]);
//! cluster.run_for_a_second();
//! assert_eq!(cluster.sums(), [7, 7]);
//!
//! // The old leader restarts with only its disk, and catches up.
//! cluster.start(crashed.id(), host.disk);
//! cluster.run_for_a_second();
//! assert_eq!(cluster.sums(), [7, 7, 7]);
//! ```
//!
//! The crate `raft-playground` offers the same modules, with a simulated cluster around them.
//! Items that this documentation does not show are public only for that simulation, and are unstable.

pub mod codec;
mod entry_text;
pub mod kv;
pub mod raft;
