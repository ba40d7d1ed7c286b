//! Judges "Repair these logs": one term of log replication, by the rules of the paper's Figure 2.
//!
//! A leader may send any part of its log. The paper leaves open how far nextIndex backs up and how many entries a message
//! carries, and a delayed message can start anywhere.

use serde::{Deserialize, Serialize};

use crate::json::BadInput;

use super::drawing::{MAX_ENTRIES, Puzzle, PuzzleLeader, PuzzleNote};
use super::logs::{Log, grants, last_term, shared};
use super::rules::{self, PuzzleReason};
use super::words;

const MAX_MOVES: usize = 500;

/// How many entries the computer sends at once. Several messages per follower leave room for a delayed one.
const BATCH: usize = 2;

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(tag = "do", rename_all = "snake_case")]
pub enum PuzzleMove {
    /// The student, as the leader, sends an AppendEntries. The follower answers at once.
    Send { to: usize, prev_log_index: usize, prev_log_term: u8, entries: Vec<u8> },
    /// The leader appends a client's command.
    Append,
    /// The student, as the leader, sets commitIndex.
    Commit { index: usize },
    /// The computer, as the leader, sends its next AppendEntries: to this follower, or to one that needs it.
    Next { to: Option<usize> },
    /// The student, as the follower, answers that message, and perhaps says what its log is afterwards.
    Reply { accept: bool, log: Option<Vec<u8>> },
}

/// An AppendEntries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct PuzzleAppend {
    pub to: usize,
    pub term: u8,
    pub prev_log_index: usize,
    pub prev_log_term: u8,
    pub entries: Vec<u8>,
    pub leader_commit: usize,
}

/// A game after some moves. Each list has one item for each replica.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null))]
pub struct PuzzleGame {
    pub puzzle: Puzzle,
    pub next_index: Vec<usize>,
    pub match_index: Vec<usize>,
    pub commit_index: Vec<usize>,
    pub current_term: Vec<u8>,
    /// The message that waits for the student's reply.
    pub pending: Option<PuzzleAppend>,
    /// Whether the last move was allowed. If not, it changed nothing.
    pub allowed: bool,
    /// What the last move did, or why it is wrong.
    pub note: PuzzleNote,
    pub mistakes: usize,
    pub done: bool,
}

/// Plays the moves from the puzzle's logs on.
pub fn play(puzzle: &Puzzle, moves: &[PuzzleMove]) -> Result<PuzzleGame, BadInput> {
    puzzle.check()?;
    if moves.len() > MAX_MOVES {
        return Err(BadInput::new("moves".into(), format!("a game has at most {MAX_MOVES} moves")));
    }
    let mut judge = Judge::new(puzzle).map_err(|message| BadInput::new("puzzle".into(), message))?;
    for one in moves {
        let verdict = judge.judge(one);
        judge.game.allowed = verdict.is_ok();
        judge.game.note = match verdict {
            Ok(note) => note,
            Err(Refusal::Mistake(note)) => {
                judge.game.mistakes += 1;
                note
            }
            Err(Refusal::Unavailable(text)) => PuzzleNote::new(text, []),
        };
    }
    judge.game.done = judge.is_done();
    Ok(judge.game)
}

enum Refusal {
    /// The move breaks a rule of Raft.
    Mistake(PuzzleNote),
    /// The game has no such move at this point, which says nothing about the student's Raft.
    Unavailable(String),
}

type Verdict = Result<PuzzleNote, Refusal>;

fn mistake<T>(text: String, marks: impl IntoIterator<Item = (usize, usize)>) -> Result<T, Refusal> {
    Err(Refusal::Mistake(PuzzleNote::new(text, marks)))
}

fn term_at(log: &[u8], index: usize) -> Option<u8> {
    log.get(..index).map(last_term)
}

/// The computer sends a follower's first accepted entries once more, after later ones. A follower that always truncates
/// its log would lose those.
#[derive(Clone)]
enum Duplicate {
    NoneYet,
    Saved(PuzzleAppend),
    Due(PuzzleAppend),
    Sent,
}

struct Judge {
    game: PuzzleGame,
    leader: usize,
    term: u8,
    duplicates: Vec<Duplicate>,
}

impl Judge {
    fn new(puzzle: &Puzzle) -> Result<Self, String> {
        let PuzzleLeader { replica: leader, term } = puzzle.leader.ok_or("name a leader first")?;
        let own = puzzle.log(leader).filter(|_| !puzzle.replicas[leader].down);
        let own = own.ok_or("the leader must be up, and its log must be known")?;
        if let Some((_, note)) = rules::broken(puzzle).filter(|(reason, _)| *reason != PuzzleReason::Election)
        {
            return Err(format!("these logs cannot occur. {}", note.text));
        }
        // The logs do not show which followers have heard of a later term, so a stale leader's moves cannot be judged.
        let refusals = puzzle.known().filter(|(_, log)| !grants(log, own)).count();
        if puzzle.highest_term() > term || puzzle.size() - refusals < puzzle.quorum() {
            return Err(format!(
                "with these logs, {} cannot be the newest leader. Name a replica that can win, in a term after all entries",
                puzzle.name(leader),
            ));
        }
        let size = puzzle.size();
        let task = format!(
            "{} leads term {term}. The goal is to bring its followers' logs in line with its own, and to commit the entries.",
            puzzle.name(leader),
        );
        let mut game = PuzzleGame {
            puzzle: puzzle.clone(),
            next_index: vec![own.len() + 1; size],
            match_index: vec![0; size],
            commit_index: vec![0; size],
            current_term: vec![term; size],
            pending: None,
            allowed: true,
            note: PuzzleNote::new(task, []),
            mistakes: 0,
            done: false,
        };
        game.match_index[leader] = own.len();
        Ok(Self { game, leader, term, duplicates: vec![Duplicate::NoneYet; size] })
    }

    fn log(&self, replica: usize) -> &[u8] {
        self.game.puzzle.log(replica).unwrap_or_default()
    }

    fn name(&self, replica: usize) -> &str {
        self.game.puzzle.name(replica)
    }

    fn answers(&self, replica: usize) -> bool {
        let state = &self.game.puzzle.replicas[replica];
        replica != self.leader && !state.down && state.log.is_some()
    }

    /// Whether the leader has no entry of its own term yet, without which it can commit nothing.
    fn needs_entry(&self) -> bool {
        let own = self.log(self.leader);
        last_term(own) != self.term && own.len() < MAX_ENTRIES
    }

    fn needs_message(&self, follower: usize) -> bool {
        let is_behind = self.game.match_index[follower] < self.log(self.leader).len();
        self.answers(follower) && (is_behind || matches!(self.duplicates[follower], Duplicate::Due(_)))
    }

    /// The replicas that the leader knows to have the entry at `index`.
    fn known_holders(&self, index: usize) -> Vec<usize> {
        (0..self.game.puzzle.size()).filter(|&replica| self.game.match_index[replica] >= index).collect()
    }

    /// The highest index that the leader may commit now.
    fn committable(&self) -> Option<usize> {
        let uncommitted = self.game.commit_index[self.leader] + 1..=self.log(self.leader).len();
        uncommitted.rev().find(|&index| self.check_commit(index).is_ok())
    }

    fn is_done(&self) -> bool {
        let has_work = self.needs_entry()
            || self.game.pending.is_some()
            || self.committable().is_some()
            || (0..self.game.puzzle.size()).any(|follower| self.needs_message(follower));
        !has_work
    }

    fn judge(&mut self, one: &PuzzleMove) -> Verdict {
        match one {
            PuzzleMove::Send { to, prev_log_index, prev_log_term, entries } => {
                self.send(*to, *prev_log_index, *prev_log_term, entries)
            }
            PuzzleMove::Append => self.append(),
            PuzzleMove::Commit { index } => self.commit(*index),
            PuzzleMove::Next { to } => self.next(*to),
            PuzzleMove::Reply { accept, log } => self.reply(*accept, log.as_deref()),
        }
    }

    fn check_follower(&self, replica: usize) -> Result<(), Refusal> {
        if replica == self.leader || replica >= self.game.puzzle.size() {
            return Err(Refusal::Unavailable("Choose a follower to send to.".into()));
        }
        Ok(())
    }

    fn silence(&self, follower: usize) -> String {
        let why = if self.game.puzzle.replicas[follower].down { " is down" } else { "'s log is unknown" };
        format!("{}{why}, so no reply comes.", self.name(follower))
    }

    /// The leader's message with the `count` entries after `previous`.
    fn message(&self, to: usize, previous: usize, count: usize) -> PuzzleAppend {
        let (before, after) = self.log(self.leader).split_at(previous);
        PuzzleAppend {
            to,
            term: self.term,
            prev_log_index: previous,
            prev_log_term: last_term(before),
            entries: after.iter().copied().take(count).collect(),
            leader_commit: self.game.commit_index[self.leader],
        }
    }

    fn send(&mut self, to: usize, previous: usize, previous_term: u8, entries: &[u8]) -> Verdict {
        self.check_follower(to)?;
        let (own, name) = (self.log(self.leader), self.name(self.leader));
        let Some(actual) = term_at(own, previous) else {
            let text = format!(
                "prevLogIndex must name an entry of {name}'s own log, which ends at index {}.",
                own.len()
            );
            return mistake(text, [(self.leader, own.len() + 1)]);
        };
        if actual != previous_term {
            let text = match previous {
                0 => {
                    "No entry comes before index 1, so with prevLogIndex 0, prevLogTerm is 0 too.".to_owned()
                }
                _ => format!(
                    "prevLogTerm is the term of the leader's own entry at prevLogIndex. {name} has term {actual} at index \
                     {previous}, not term {previous_term}."
                ),
            };
            return mistake(text, [(self.leader, previous)]);
        }
        let right = shared(&own[previous..], entries);
        if right < entries.len() {
            let index = previous + right + 1;
            let has = term_at(own, index).map_or("no entry".into(), |term| format!("term {term}"));
            let text = format!(
                "A leader sends its own entries unchanged and in order, starting right after prevLogIndex. {name} has {has} \
                 at index {index}, but this message has term {} there.",
                entries[right],
            );
            return mistake(text, [(self.leader, index)]);
        }
        if !self.answers(to) {
            return Ok(PuzzleNote::new(self.silence(to), []));
        }
        Ok(self.deliver(&self.message(to, previous, entries.len())))
    }

    fn append(&mut self) -> Verdict {
        let index = self.log(self.leader).len() + 1;
        if index > MAX_ENTRIES {
            return Err(Refusal::Unavailable(format!("A puzzle's log has at most {MAX_ENTRIES} entries.")));
        }
        self.game.puzzle.replicas[self.leader].log.get_or_insert_default().push(self.term);
        self.game.match_index[self.leader] = index;
        self.game.next_index[self.leader] = index + 1;
        let text = format!("{} appends entry {index} of term {}.", self.name(self.leader), self.term);
        Ok(PuzzleNote::new(text, [(self.leader, index)]))
    }

    /// §5.3, §5.4.2: a leader commits an entry of its own term that it knows a majority to store.
    fn check_commit(&self, index: usize) -> Result<(), Refusal> {
        let (own, name) = (self.log(self.leader), self.name(self.leader));
        let committed = self.game.commit_index[self.leader];
        if index <= committed {
            return Err(Refusal::Unavailable(format!(
                "commitIndex is already {committed}, and it never decreases."
            )));
        }
        let Some(prefix) = own.get(..index) else {
            return mistake(format!("{name} has no entry at index {index}."), [(self.leader, own.len() + 1)]);
        };
        let (known, quorum) = (self.known_holders(index), self.game.puzzle.quorum());
        let holders = self.game.puzzle.known().filter(|(_, log)| log.starts_with(prefix));
        let marks: Vec<(usize, usize)> = holders.map(|(replica, _)| (replica, index)).collect();
        if marks.len() < quorum {
            let names = self.game.puzzle.names(marks.iter().map(|&(replica, _)| replica));
            return mistake(
                format!("Entry {index} is only known to be on {names}. A majority is {quorum} replicas."),
                marks,
            );
        }
        if last_term(prefix) != self.term {
            let text = format!(
                "A majority stores index {index}, but that entry is from term {}. A leader never commits an entry from an \
                 earlier term by counting replicas (§5.4.2, Figure 8). Commit an entry from term {}, and the entries before \
                 it are committed too.",
                last_term(prefix),
                self.term,
            );
            return mistake(text, marks);
        }
        if known.len() < quorum {
            let text = format!(
                "A majority stores index {index}, but {name} does not know that yet: matchIndex has reached {index} only \
                 for {}. A leader learns what a follower stores from its replies.",
                self.game.puzzle.names(known),
            );
            return mistake(text, marks);
        }
        Ok(())
    }

    fn commit(&mut self, index: usize) -> Verdict {
        self.check_commit(index)?;
        let first = std::mem::replace(&mut self.game.commit_index[self.leader], index) + 1;
        let holders = self.known_holders(index);
        let text = format!(
            "{} commits {}: entry {index} is from its own term, and {} store it.",
            self.name(self.leader),
            words::entries_at(first, index),
            self.game.puzzle.names(holders.iter().copied()),
        );
        Ok(PuzzleNote::new(text, holders.into_iter().map(|replica| (replica, index))))
    }

    fn next(&mut self, to: Option<usize>) -> Verdict {
        if let Some(pending) = &self.game.pending {
            return Err(Refusal::Unavailable(format!("{} has not replied yet.", self.name(pending.to))));
        }
        if let Some(to) = to {
            self.check_follower(to)?;
            if !self.answers(to) {
                return Err(Refusal::Unavailable(self.silence(to)));
            }
        }
        let mut text = if self.needs_entry() { self.append()?.text + " " } else { String::new() };
        let Some(to) = to.or_else(|| (0..self.game.puzzle.size()).find(|&one| self.needs_message(one)))
        else {
            return Ok(PuzzleNote::new(text + "No follower that can reply needs more entries.", []));
        };
        let message = if let Duplicate::Due(message) = self.duplicates[to].clone() {
            self.duplicates[to] = Duplicate::Sent;
            text += &format!("A delayed copy of an earlier AppendEntries reaches {}.", self.name(to));
            message
        } else {
            text += &format!("{} sends an AppendEntries to {}.", self.name(self.leader), self.name(to));
            self.message(to, self.game.next_index[to] - 1, BATCH)
        };
        let sent = message.prev_log_index + 1..=message.prev_log_index + message.entries.len();
        self.game.pending = Some(message);
        Ok(PuzzleNote::new(text, sent.map(|index| (self.leader, index))))
    }

    fn reply(&mut self, accept: bool, claimed: Option<&[u8]>) -> Verdict {
        let message = self.game.pending.clone();
        let message =
            message.ok_or_else(|| Refusal::Unavailable("No AppendEntries is waiting for a reply.".into()))?;
        self.check_reply(&message, accept, claimed)?;
        self.game.pending = None;
        let mut note = self.deliver(&message);
        let to = message.to;
        if !accept {
            // The computer skips what cannot match, as the end of §5.3 suggests, to spare the student many rejections.
            let log = self.log(to);
            let conflicting = term_at(log, message.prev_log_index);
            let skip_to = log.iter().position(|&term| Some(term) == conflicting).unwrap_or(log.len()) + 1;
            self.game.next_index[to] =
                self.game.next_index[to].min(skip_to).max(self.game.match_index[to] + 1);
        } else if !message.entries.is_empty() {
            self.duplicates[to] = match self.duplicates[to].clone() {
                Duplicate::NoneYet => Duplicate::Saved(message),
                Duplicate::Saved(first) => Duplicate::Due(first),
                other => other,
            };
        }
        if let Some(index) = self.committable() {
            note.text += &format!(" {}", self.commit(index)?.text);
        }
        Ok(note)
    }

    fn check_reply(
        &self,
        message: &PuzzleAppend,
        accept: bool,
        claimed: Option<&[u8]>,
    ) -> Result<(), Refusal> {
        let (to, previous) = (message.to, message.prev_log_index);
        let (log, name) = (self.log(to), self.name(to));
        match (self.rejection(message), accept) {
            (Some(why), true) => {
                return Err(Refusal::Mistake(PuzzleNote {
                    text: format!("{name} must reject this: {}", why.text),
                    ..why
                }));
            }
            (Some(_), false) if claimed.is_some_and(|claimed| claimed != log) => {
                return mistake(
                    format!("{name} rejects this, and a rejected message leaves its log as it is."),
                    [],
                );
            }
            (Some(_), false) => return Ok(()),
            (None, false) => {
                let why = match previous {
                    0 => "prevLogIndex 0 matches every log".to_owned(),
                    _ => format!(
                        "it has term {} at index {previous}, as the message requires",
                        message.prev_log_term
                    ),
                };
                let text = format!(
                    "{name} must accept this: {why}. What its log holds after that index does not matter."
                );
                return mistake(text, [(to, previous), (self.leader, previous)]);
            }
            (None, true) => {}
        }
        let after = self.log_after(message);
        let Some(claimed) = claimed.filter(|&claimed| claimed != after) else { return Ok(()) };
        let index = shared(claimed, &after) + 1;
        let why = if after == log && claimed.len() < log.len() {
            format!(
                "No entry conflicts with this message, so {name} removes nothing. The message may be an old one, and the \
                 leader may already count on the later entries."
            )
        } else if !after.starts_with(log)
            && index > shared(log, &after)
            && claimed.get(index - 1) == log.get(index - 1)
        {
            let conflict = shared(log, &after) + 1;
            format!(
                "The entry at index {conflict} conflicts with a new one, so {name} removes it and all that follow it."
            )
        } else {
            format!(
                "{name} keeps its log up to index {previous}, and stores the message's entries right after that."
            )
        };
        let text = format!("Accepting is right, but the log is wrong at index {index}. {why}");
        mistake(text, [(to, index.min(log.len() + 1))])
    }

    /// Why the follower rejects a message: step 2 of AppendEntries in Figure 2.
    fn rejection(&self, message: &PuzzleAppend) -> Option<PuzzleNote> {
        let (to, previous) = (message.to, message.prev_log_index);
        let log = self.log(to);
        let text = match term_at(log, previous) {
            Some(term) if term == message.prev_log_term => return None,
            Some(term) => format!(
                "it has term {term} at index {previous}, but prevLogTerm is {}.",
                message.prev_log_term
            ),
            None => format!("it has no entry at prevLogIndex {previous}."),
        };
        Some(PuzzleNote::new(text, [(to, previous.min(log.len() + 1)), (self.leader, previous)]))
    }

    /// The follower's log after it accepts a message: steps 3 and 4.
    fn log_after(&self, message: &PuzzleAppend) -> Log {
        let log = self.log(message.to);
        let sent = [&log[..message.prev_log_index], &message.entries].concat();
        if log.starts_with(&sent) { log.to_vec() } else { sent }
    }

    /// The follower handles a message, and the leader handles the reply.
    fn deliver(&mut self, message: &PuzzleAppend) -> PuzzleNote {
        let (to, previous) = (message.to, message.prev_log_index);
        let name = self.name(to).to_owned();
        if let Some(why) = self.rejection(message) {
            self.game.next_index[to] = self.game.next_index[to].min(previous);
            let text = format!("{name} rejects it: {}", why.text);
            return PuzzleNote { text, ..why };
        }
        let (before, after) = (self.log(to), self.log_after(message));
        let (unchanged, last_new) = (shared(before, &after), previous + message.entries.len());
        let mut text = format!("{name} accepts it");
        if unchanged < before.len() {
            text += &format!(
                ", removes {} because of the conflict,",
                words::entries_at(unchanged + 1, before.len())
            );
        }
        if unchanged < after.len() {
            text += &format!(" and appends {}.", words::entries_at(unchanged + 1, after.len()));
        } else {
            text += ". Its log stays as it is.";
        }
        let new = unchanged + 1..=after.len();
        let game = &mut self.game;
        game.puzzle.replicas[to].log = Some(after);
        game.commit_index[to] = game.commit_index[to].max(message.leader_commit.min(last_new));
        game.match_index[to] = game.match_index[to].max(last_new);
        game.next_index[to] = game.match_index[to] + 1;
        text += &format!(" Its matchIndex is {}.", game.match_index[to]);
        PuzzleNote::new(text, new.map(|index| (to, index)))
    }
}
