//! The sentences of bugs in a `Ready`.

use crate::engine::message::Names;
use crate::rules::ready_bug::{MemberState, ReadyBug, Stall};

use super::stalls::{Delivery, MARKED_LINE, why_stalled};
use super::title::Title;
use super::words::{list, seconds, short};

#[rustfmt::skip]
pub fn describe(bug: &ReadyBug, who: &str, names: &Names) -> (Title, String) {
    match bug {
        ReadyBug::VoteNotSaved { term } =>
            (Title::NotSaved, format!("{who} votes in term {term}, but no Ready has had that term and vote in its HardState. Both must be saved before the message is sent (Figure 2).")),
        ReadyBug::AppliesUnsaved { index } =>
            (Title::NotSaved, format!("{who} has an entry {index} in CommittedEntries that is not in its Storage. An entry must be in Ready.Entries before it is applied.")),
        ReadyBug::CommitPastLog { index, last } =>
            (Title::CommitPastLog, format!("{who} saves the commit index {index}, but its log ends with entry {last}. A follower commits only entries that it holds (Figure 2).")),
        ReadyBug::Gap { index, last } =>
            (Title::GapInLog, format!("{who} has entry {index} in Ready.Entries, but its Storage ends with entry {last}. Entries are saved without a gap, and a snapshot empties the Storage.")),
        ReadyBug::OutOfOrder { index, applied } =>
            (Title::ApplyOutOfOrder, format!("{who} has entry {index} in CommittedEntries, but its application is at index {applied} and needs {}. Entries must be applied in order, exactly once.", applied + 1)),
        ReadyBug::OldSnapshot { index, applied } =>
            (Title::OldSnapshot, format!("{who} installs a snapshot with index {index}, although it has applied entry {applied}. A follower ignores a snapshot that ends before its commit index.")),
        ReadyBug::UnknownSnapshot { index } =>
            (Title::WrongSnapshot, format!("{who} installs a snapshot with index {index} that no Storage created. Its index and term must be those of its last entry (§7).")),
        ReadyBug::StaleRead { context, index, applied } =>
            (Title::StaleReadIndex, format!("{who} answers ReadIndex({}) with index {index}, although entry {applied} was applied before that read began. A read must see everything that was applied before it (dissertation §6.4).", short(context))),
        ReadyBug::Stall(stall) => (Title::NoProgress, of_stall(stall, names)),
    }
}

fn of_stall(
    Stall { faults_end, members, leader, refusal, transferee, why }: &Stall,
    names: &Names,
) -> String {
    let describe = |&MemberState { id, term, applied }: &MemberState| {
        format!("{} is in term {term} at index {applied}", names.of(id))
    };
    let leads =
        leader.map_or_else(|| "There is no leader.".into(), |id| format!("{} is the leader.", names.of(id)));
    let refusal = refusal.as_ref().map(|why| format!(" Propose returns \"{why}\"."));
    let transfer = transferee.map(|id| {
        format!(
            " Its leadership transfer to {} never ended: a leader must abort a transfer after an election timeout (dissertation §3.10).",
            names.of(id)
        )
    });
    format!(
        "All nodes have been up and connected since {}, but no new command is applied by all members. {}. {leads}{}{}{}",
        seconds(*faults_end),
        list(members.iter().map(describe)),
        refusal.unwrap_or_default(),
        transfer.unwrap_or_default(),
        why_stalled(why.as_ref(), names, Delivery::Ready, MARKED_LINE),
    )
}
