//! Finds the moment at which a line ran, and tells what the replica received, changed and sent there.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::engine::message::{Answer, Content};
use crate::engine::process::SourceLocation;
use crate::observe::journal::{Change, Happening, Record, StatePart};
use crate::observe::naming::deciding_line;
use crate::observe::state::{State, common_prefix};
use crate::observe::variables::PeerIndex;
use crate::observe::visibility::Need;
use crate::raft::NodeId;
use crate::report::words::list;
use crate::rules::finding::{Earlier, Explanation, Finding, Kind};
use crate::rules::origins::is_out_of_range;
use crate::rules::stalls::Sample;
use crate::sim::Address;

use super::messages::{self, Certainty};
use super::past::Past;
use super::subject::Subject;
use super::{Remarks, values};

const MAX_FIELDS: usize = 12;

/// A message has the line of its `send`, and a finding that of a caller.
fn passes(line: &Option<Rc<SourceLocation>>, place: &SourceLocation) -> bool {
    let mut frames = line.iter().flat_map(|line| line.callers.iter().chain([&**line]));
    frames.any(|frame| frame.line == place.line && frame.file == place.file)
}

/// The parts of the state that this line has changed.
fn parts_at(past: &Past<'_>, position: usize, change: &Change, place: &SourceLocation) -> Vec<StatePart> {
    let (before, after) = (past.state(past.records[position].process, position), &change.after);
    let differs = |part: StatePart| match part {
        StatePart::Term => before.term != after.term,
        StatePart::Role => before.leads != after.leads,
        StatePart::Vote => before.vote != after.vote,
        StatePart::Log => change.touches(change.unchanged + 1),
        StatePart::Commit => before.commit != after.commit,
    };
    let of_line = change.lines.iter().filter(|(_, line)| line.as_deref() == Some(place));
    let mut parts = Vec::from_iter(of_line.map(|&(part, _)| part).filter(|&part| differs(part)));
    parts.dedup();
    parts
}

fn ran_at(past: &Past<'_>, position: usize, place: &SourceLocation, subject: &Subject) -> bool {
    match &past.records[position].what {
        Happening::Changes(change) => {
            let wrote_it = subject.entries.iter().all(|&entry| !subject.is_restart || change.touches(entry));
            let has_line = change.lines.iter().any(|(_, line)| line.as_deref() == Some(place));
            has_line && wrote_it && !parts_at(past, position, change, place).is_empty()
        }
        Happening::Sends(message) => {
            let is_answer = |read: &String| message.content == Content::Answer(Answer::Ok(read.clone()));
            let pair = [subject.leader, subject.follower].map(|id| id.map(Address::from));
            let is_in_pair = |one: &Address| pair.contains(&Some(*one));
            let is_sample = |sample: &Sample| sample.is(past.records[position].at, &message.rpc);
            passes(&message.place, place)
                && (subject.samples.is_empty() || subject.samples.iter().any(is_sample))
                && subject.read.as_ref().is_none_or(is_answer)
                && (subject.follower.is_none()
                    || is_in_pair(&past.records[position].process)
                        && message.receivers.iter().any(is_in_pair))
        }
        Happening::Tracks(one) if subject.is_stall => {
            passes(&one.place, place) && subject.follower.is_none_or(|id| id == one.follower)
        }
        Happening::Tracks(one) => passes(&one.place, place) && subject.tracked == Some(one.follower),
        Happening::Applies { place: line, .. }
        | Happening::Installs { place: line, .. }
        | Happening::Saves { place: line, .. } => passes(line, place),
        _ => false,
    }
}

/// `end` is the position of the finding.
pub fn of_finding(past: &Past<'_>, finding: &Finding, subject: &Subject, end: usize) -> Option<usize> {
    let ran = |&nth: &usize| finding.place.as_ref().is_some_and(|place| ran_at(past, nth, place, subject));
    if subject.is_stall {
        let by_leader = |&nth: &usize| subject.leader.is_none_or(|id| past.records[nth].process == id.into());
        let takes_part = |&nth: &usize| !matches!(past.records[nth].process, Address::Replica(id) if subject.disconnected.contains(id));
        let last_of_leader = || past.back_in(subject.leader?.into(), end).next().map(|(nth, _)| nth);
        return (0..end).rev().filter(by_leader).filter(takes_part).find(ran).or_else(last_of_leader);
    }
    // These are found seconds after their line ran, and their text tells what it did.
    if matches!(finding.kind, Kind::LateApply(_) | Kind::RequestDropped(_)) {
        return None;
    }
    // The journal does not say which of many requests a line of a service has run for.
    let process = finding
        .process
        .filter(|_| !matches!(finding.kind, Kind::Service(_) | Kind::ServiceDeadlock { .. }))?;
    let own = |&nth: &usize| past.records[nth].process == process;
    if let (Address::Replica(id), true) = (process, subject.is_restart) {
        return (0..past.last_crash(id, end)?).rev().filter(own).find(ran);
    }
    let last = (0..past.records.len().min(end + 1)).rev().find(own)?;
    // A line that fails has done nothing, whatever it did before.
    if matches!(finding.kind, Kind::Failed { .. } | Kind::Stuck { .. } | Kind::BusyLoop) {
        return Some(last);
    }
    let step = past.step_around(last);
    let from = if subject.shows_later { 0 } else { step.start };
    let (before, after) = ((step.start..end).rev(), end..step.end);
    // The same line has also run in earlier elections.
    let named_term = subject.election.filter(|_| !matches!(finding.kind, Kind::VoteWithoutTerm { .. }));
    let is_recent =
        |&nth: &usize| past.state(process, nth + 1).term.is_none_or(|term| Some(term) >= named_term);
    let earlier = (from..step.start).rev().filter(own).take_while(is_recent);
    let mut positions = before.chain(after).filter(own).chain(earlier);
    // The state of a replica that lacks a majority does not count as leading, so its new role shows as no change.
    let sets_role = |&nth: &usize| {
        let Happening::Changes(change) = &past.records[nth].what else { return false };
        matches!(finding.kind, Kind::NoMajority { .. })
            && change.lines.contains(&(StatePart::Role, finding.place.clone()))
    };
    let found = positions.clone().find(ran).or_else(|| positions.find(sets_role));

    if matches!(finding.kind, Kind::Deadlock { .. }) {
        // The journal only has the sends on applyCh that have finished, so none of them is the one that is blocked.
        let is_delivery = |nth: usize| {
            matches!(past.records[nth].what, Happening::Applies { .. } | Happening::Installs { .. })
        };
        return found.filter(|&nth| !is_delivery(nth));
    }
    found.or(subject.read.is_none().then_some(last))
}

pub fn of_earlier(
    past: &Past<'_>,
    finding: &Finding,
    earlier: &Earlier,
    subject: &Subject,
    end: usize,
) -> Option<usize> {
    let is_it = |&(nth, record): &(usize, &Record)| match (earlier.what, &record.what) {
        (
            Explanation::MatchTooHigh { follower, value } | Explanation::NextOutsideLog { follower, value },
            what,
        ) => {
            let Happening::Tracks(one) = what else { return false };
            (one.follower, one.value, Some(record.process)) == (follower, value, finding.process)
                && one.place.as_ref() == Some(&earlier.place)
        }
        (Explanation::SnapshotNotSaved { replica, index, .. }, what) => {
            let Happening::SkipsSnapshot { index: skipped, place, .. } = what else { return false };
            (record.process, *skipped) == (replica.into(), index) && place.as_ref() == Some(&earlier.place)
        }
        (Explanation::OwnEntryNotSaved { leader, entry }, what) => {
            let Happening::Changes(change) = what else { return false };
            record.process == leader.into()
                && change.touches(entry)
                && ran_at(past, nth, &earlier.place, subject)
        }
        (Explanation::ResetAtStart { .. } | Explanation::TermFromLog, what) => {
            matches!(what, Happening::Initializes { .. }) && Some(record.process) == finding.process
        }
        (
            Explanation::VoteCleared
            | Explanation::WrongLastTerm
            | Explanation::MatchNotReset { .. }
            | Explanation::CommitPastLog { .. },
            _,
        ) if Some(record.process) != finding.process => false,
        (Explanation::AnsweredRepeat, _) if Some(record.process) != subject.follower.map(Address::from) => {
            false
        }
        // Several replicas run these lines, and the finding does not say in which step.
        (
            Explanation::FalseReply { .. }
            | Explanation::SentWithoutWinning
            | Explanation::TookLock
            | Explanation::Replied
            | Explanation::TookSnapshot
            | Explanation::StoredAgain
            | Explanation::ChangedKey,
            _,
        ) => false,
        _ => ran_at(past, nth, &earlier.place, subject),
    };
    past.back(end).find(is_it).map(|(nth, _)| nth)
}

pub fn remarks(
    past: &Past<'_>,
    moment: usize,
    place: Option<&SourceLocation>,
    subject: &Subject,
    end: usize,
) -> Remarks {
    let (record, step) = (&past.records[moment], past.step_around(moment));
    let (who, mut facts) = (past.who(moment), Vec::new());
    if past.records.get(end).is_none_or(|last| last.at != record.at) && !subject.is_stall {
        facts.push(format!("This line ran at {}.", past.ms(moment)));
    }
    if matches!(record.what, Happening::Initializes { .. }) {
        return Remarks { label: Some("runs during the restart".into()), facts, ..Remarks::default() };
    }
    let is_sending = matches!(record.what, Happening::Sends(_)) && place.is_some();
    let received = messages::behind(past, moment, place).filter(|&(_, how)| match how {
        Certainty::Handling => place.is_some() || !subject.is_stall,
        _ => !subject.is_stall && (how == Certainty::JustReceived || !is_sending),
    });
    facts.extend(
        received.iter().flat_map(|&(receipt, how)| messages::describe(past, receipt, how, moment, subject)),
    );
    let until = if step.contains(&end) && !subject.is_restart { end.max(moment + 1) } else { step.end };
    let state = state_between(past, record.process, step.start, until);
    // We read a log by the snapshot on the disk, so that reading is wrong once a snapshot is left unsaved.
    if !state.is_empty() && !matches!(record.what, Happening::SkipsSnapshot { .. }) {
        facts.push(format!("State of {who}: {state}."));
    }
    let fields = fields_between(past, record.process, step.start, step.end);
    facts.extend((!fields.is_empty()).then(|| format!("Its other variables: {fields}.")));
    // A reply's line says less than that of its request.
    let handled = received.filter(|&(_, how)| how != Certainty::LastReceived);
    let request = handled.and_then(|(receipt, _)| past.message(receipt)).filter(|one| !one.rpc.is_response);
    let sent_at = request.and_then(|one| deciding_line(one)).map(|line| SourceLocation {
        callers: line.callers.iter().take(2).cloned().collect(),
        ..SourceLocation::clone(&line)
    });
    Remarks {
        label: place.and_then(|place| label(past, moment, place, subject)),
        facts,
        sent_at,
        shows_rest: false,
        other_lines: place.map_or_default(|place| lines_of_log(past, step.start..until, place)),
    }
}

fn lines_of_log(past: &Past<'_>, positions: std::ops::Range<usize>, place: &SourceLocation) -> Vec<u32> {
    let changes = past.records[positions].iter().filter_map(|record| match &record.what {
        Happening::Changes(change) if change.touches(change.unchanged + 1) => Some(change),
        _ => None,
    });
    let lines = changes.flat_map(|change| &change.lines).filter(|(part, _)| *part == StatePart::Log);
    let places = lines.filter_map(|(_, line)| line.as_deref()).filter(|one| one.file == place.file);
    BTreeSet::from_iter(places.map(|one| one.line)).into_iter().collect()
}

fn label(past: &Past<'_>, moment: usize, place: &SourceLocation, subject: &Subject) -> Option<String> {
    let Record { process, what, .. } = &past.records[moment];
    match what {
        Happening::Changes(change) => {
            let (before, after) = (past.state(*process, moment), &change.after);
            let describe = |part: StatePart| {
                let [was, is] = [before, after].map(|state| value_of(past, part, state, change.unchanged));
                // A new term has cleared the old vote at another line.
                if part == StatePart::Vote && before.term != after.term {
                    return format!("{} is now {is}", name_of(part, after));
                }
                format!("{} was {was}, is {is}", name_of(part, after))
            };
            let parts = Vec::from_iter(parts_at(past, moment, change, place).into_iter().map(describe));
            (!parts.is_empty()).then(|| parts.join("; "))
        }
        Happening::Tracks(one) if passes(&one.place, place) => {
            let was = tracked(past, *process, moment).get(&(one.index, one.follower)).copied();
            let was = was.map_or_else(String::new, |was| format!("was {was}, "));
            Some(format!("{} for {} {was}is {}", one.index.name(), past.names.of(one.follower), one.value))
        }
        Happening::SkipsSnapshot { index, has_saved_state: true, .. } => {
            Some(format!("saves the state without the snapshot with index {index}"))
        }
        Happening::SkipsSnapshot { index, .. } => {
            Some(format!("returns without saving the snapshot with index {index}"))
        }
        _ if !ran_at(past, moment, place, subject) => None,
        Happening::Sends(message) => {
            let to = |&to: &Address| if let Address::Client(_) = to { "a client" } else { past.names.of(to) };
            Some(format!(
                "sends {} to {}",
                messages::text(past, moment),
                list(message.receivers.iter().map(to))
            ))
        }
        Happening::Applies { index, command, value, .. } => {
            Some(format!("applies {} as index {index}", values::applied(past, command, *value)))
        }
        Happening::Installs { index, .. } => Some(format!("delivers a snapshot with index {index}")),
        Happening::Saves { snapshot: 0, .. } => Some("saves without a snapshot".into()),
        _ => None,
    }
}

const fn name_of(part: StatePart, state: &State) -> &'static str {
    match part {
        StatePart::Term => "term",
        StatePart::Role => "role",
        StatePart::Vote if state.is_vote_flag => "vote",
        StatePart::Vote => "votedFor",
        StatePart::Log => "log",
        StatePart::Commit => "commitIndex",
    }
}

fn value_of(past: &Past<'_>, part: StatePart, state: &State, unchanged: usize) -> String {
    match part {
        StatePart::Term => state.term.map_or_else(|| "unknown".into(), |term| term.to_string()),
        StatePart::Role => if state.leads { "leader" } else { "not leader" }.into(),
        StatePart::Vote if state.is_vote_flag => {
            if state.vote.is_some() { "given" } else { "not given" }.into()
        }
        StatePart::Vote => match state.vote {
            Some(id) if id.index() < past.names.replicas.len() => past.names.of(id).into(),
            Some(id) => id.0.to_string(),
            None => "nobody".into(),
        },
        StatePart::Log => values::log(past, state, unchanged),
        StatePart::Commit => {
            state.own_commit_index().map_or_else(|| "not set".into(), |index| index.to_string())
        }
    }
}

/// "term 1 → 2, not leader, …", with the parts that the protocol can see.
fn state_between(past: &Past<'_>, process: Address, start: usize, end: usize) -> String {
    let [before, after] =
        [start, end].map(|at| State { leads: past.leads(process, at), ..past.state(process, at).clone() });
    // A process that has just started had no state before.
    let before = if before.term.is_none() { &after } else { &before };
    let unchanged = common_prefix(&before.log, &after.log);
    let parts = [
        (StatePart::Term, Need::TERM),
        (StatePart::Role, Need::ROLE),
        (StatePart::Vote, Need::VOTE),
        (StatePart::Commit, Need::COMMIT),
        (StatePart::Log, Need::LOG),
    ];
    let describe = |&(part, _): &(StatePart, Need)| {
        let [was, is] = [before, &after].map(|state| value_of(past, part, state, unchanged));
        let name =
            if part == StatePart::Role { String::new() } else { format!("{} ", name_of(part, &after)) };
        name + &changed(&was, &is)
    };
    let sees_log = past.sees_logs(end);
    // A log that is shown names its snapshot itself.
    let snapshot = (!sees_log && (after.snapshot > 0 || before.snapshot > 0)).then(|| {
        format!("saved snapshot up to {}", changed(&before.snapshot.to_string(), &after.snapshot.to_string()))
    });
    let is_seen = |need: Need| if need == Need::LOG { sees_log } else { past.visibility.has(need) };
    let seen = parts.iter().filter(|(_, need)| is_seen(*need) && after.term.is_some());
    Vec::from_iter(seen.map(describe).chain(snapshot)).join(", ")
}

fn changed(was: &str, is: &str) -> String {
    if was == is { is.into() } else { format!("{was} → {is}") }
}

/// "[0 1→2 0]" for two lists of the same length.
fn changed_items(was: &str, is: &str) -> String {
    let [old, new] = [was, is].map(|text| Vec::from_iter(text.split(' ')));
    if old.len() != new.len() || new.len() == 1 {
        return changed(was, is);
    }
    let item = |(old, new): (&&str, &&str)| {
        let (left, right) = (old.trim_end_matches([',', ']', '}']), new.trim_start_matches(['[', '{']));
        if old == new { (*new).into() } else { format!("{left}→{right}") }
    };
    Vec::from_iter(old.iter().zip(&new).map(item)).join(" ")
}

fn tracked(past: &Past<'_>, process: Address, end: usize) -> BTreeMap<(PeerIndex, NodeId), i64> {
    let mut all = BTreeMap::new();
    for (_, record) in past.back_in(process, end) {
        if let Happening::Tracks(one) = &record.what {
            all.entry((one.index, one.follower)).or_insert(one.value);
        }
    }
    all
}

/// The variables that the protocol reports by name, or else a leader's matchIndex and nextIndex.
pub(super) fn fields(past: &Past<'_>, process: Address, end: usize) -> BTreeMap<String, String> {
    let mut all = BTreeMap::new();
    for (_, record) in past.back_in(process, end) {
        let Happening::Fields(changes) = &record.what else { continue };
        for (name, text) in changes {
            if !all.contains_key(name) {
                all.insert(name.clone(), values::cut(text, 60));
            }
        }
    }
    if all.is_empty() && past.leads(process, end) {
        for ((index, follower), value) in tracked(past, process, end) {
            let items: &mut String = all.entry(index.name().into()).or_default();
            let open = items.strip_suffix('}').map_or_else(|| "{".into(), |open| format!("{open}, "));
            *items = format!("{open}{}: {value}}}", past.names.of(follower));
        }
    }
    all
}

fn fields_between(past: &Past<'_>, process: Address, start: usize, end: usize) -> String {
    let (before, after) = (fields(past, process, start), fields(past, process, end));
    let describe = |(name, is): (&String, &String)| {
        format!("{} {}", values::cut(name, 40), changed_items(before.get(name).unwrap_or(is), is))
    };
    // Only a leader uses nextIndex and matchIndex.
    let has_led = past.leads(process, start) || past.leads(process, end);
    let hidden = if has_led { stale_indexes(past, process, end) } else { vec!["next", "match"] };
    let is_shown =
        |(name, _): &(&String, &String)| !hidden.iter().any(|word| name.to_lowercase().contains(word));
    Vec::from_iter(after.iter().filter(is_shown).take(MAX_FIELDS).map(describe)).join(", ")
}

/// Which of "next" and "match" have been assigned since the fields were last reported, as happens without a lock.
fn stale_indexes(past: &Past<'_>, process: Address, end: usize) -> Vec<&'static str> {
    let mut stale = Vec::new();
    for (_, record) in past.back_in(process, end) {
        match &record.what {
            Happening::Fields(_) => return stale,
            Happening::Tracks(one) if one.index == PeerIndex::Next => stale.push("next"),
            Happening::Tracks(_) => stale.push("match"),
            _ => {}
        }
    }
    // Without reported fields, the assignments themselves are shown.
    Vec::new()
}

/// When and where the leader of a stalled cluster has last changed its indexes for its slowest follower.
pub fn last_tracked(past: &Past<'_>, subject: &Subject, end: usize) -> Vec<String> {
    let Some((leader, follower)) = subject.leader.zip(subject.slowest(past, end)) else { return Vec::new() };
    let describe = |index: PeerIndex| {
        let mut reports = past.back_in(leader.into(), end).filter_map(|(nth, record)| match &record.what {
            Happening::Tracks(one) if (one.index, one.follower) == (index, follower) => Some((nth, one)),
            _ => None,
        });
        // Most drivers do not report an assignment that keeps the value, so we can only speak of changes.
        let newest = reports.next()?;
        let (nth, last) = reports.take_while(|(_, one)| one.value == newest.1.value).last().unwrap_or(newest);
        let at = last.place.as_ref().map(|place| format!(", on line {} of {}", place.line, place.file));
        let (name, whom, when) = (index.name(), past.names.of(follower), past.ms(nth));
        Some(format!(
            "Its {name} for {whom} last changed at {when}, to {}{}.",
            last.value,
            at.unwrap_or_default()
        ))
    };
    [PeerIndex::Next, PeerIndex::Match].into_iter().filter_map(describe).collect()
}

/// For an index that was out of range: which entries the log in memory still held.
pub fn compacted_entries(past: &Past<'_>, finding: &Finding, end: usize) -> Option<String> {
    let Kind::Failed { text, .. } = &finding.kind else { return None };
    let state = past.state(finding.process?, end);
    let (snapshot, last) = (state.snapshot, state.log.len());
    if snapshot == 0 || !is_out_of_range(text) || !past.sees_logs(end) {
        return None;
    }
    let held = match last.checked_sub(snapshot)? {
        0 => "no entries, apart from any dummy entry".into(),
        1 => format!("only entry {last}"),
        _ => format!("only entries {} to {last}", snapshot + 1),
    };
    Some(format!(
        "Its snapshot has replaced the entries up to index {snapshot}, so its log slice holds {held}. Positions in that slice differ from log indexes."
    ))
}

/// What a replica had when it crashed, and what it had once it had loaded its state.
pub fn around_restart(past: &Past<'_>, id: NodeId, end: usize) -> Vec<String> {
    let Some(crash) = past.last_crash(id, end) else { return Vec::new() };
    let first =
        past.back_in(id.into(), end).filter(|(_, one)| matches!(one.what, Happening::Changes(_))).last();
    let loaded = first.map_or(end, |(nth, _)| past.step_around(nth).end.min(end));
    let [before, after] = [crash, loaded].map(|at| state_between(past, id.into(), at, at));
    vec![format!("When it crashed, at {}: {before}.", past.ms(crash)), format!("After its restart: {after}.")]
}
