//! When a replica sets its timer (§5.2).

use playground_programs::report::title::Title;
use playground_programs::rules::conformance::{CLOCK_ROUNDING, SOONEST_ELECTION};

use crate::past::{Past, Reset, SHORTEST_ELECTION_MS};
use crate::process::{Call, Input, Timer};
use crate::rule::{Broken, NewTitle, Verdict, broken};
use crate::{Message, Role};

/// "If election timeout elapses without receiving AppendEntries RPC from current leader or granting vote to candidate:
/// convert to candidate."
pub(super) fn timer_is_reset(call: &Call, past: &Past) -> Verdict {
    let text = |reset| match reset {
        Reset::Vote => "grants its vote, but does not reset its election timer (§5.2).",
        Reset::Leader => {
            "hears from the current leader, but does not reset its election timer. Each such AppendEntries resets it, whether or not its entries fit (§5.2)."
        }
        Reset::Snapshot => {
            "gets an InstallSnapshot from the current leader, but does not reset its election timer. A snapshot is a sign of life, like an AppendEntries (§7)."
        }
        Reset::StepDown => {
            "steps down, but leaves its heartbeat timer running. A former leader needs its election timer back."
        }
    };

    // A former leader may let its heartbeat timer fire, and set the election timer then.
    if let Some(reset) = Reset::due_in(call).filter(|&reset| reset != Reset::StepDown)
        && past.has_plain_timer()
        && call.timer_set().is_none()
    {
        return broken!(Title::TimerNotReset, "{}", text(reset));
    }

    // Otherwise the replica may have moved a deadline that we cannot see, so only an early election proves the mistake.
    let Some((missed, reset)) = past.missed_reset.filter(|_| call.starts_election()) else { return Ok(()) };
    let waited = call.at - missed.at;
    if waited + CLOCK_ROUNDING <= SOONEST_ELECTION && !(past.has_ticked && reset == Reset::StepDown) {
        let waited_ms = waited / 1000;
        let verdict =
            broken!(Title::TimerNotReset, "{} It starts an election only {waited_ms} ms later.", text(reset));
        return verdict.map_err(|broken| broken.in_call(missed));
    }
    Ok(())
}

pub(super) fn rejection_leaves_timer(call: &Call, past: &Past) -> Verdict {
    // A new term may reset the timer, and a tick may be set at any time.
    let (old, new) = (&call.before, &call.after);
    if new.current_term != old.current_term || old.role == Role::Leader || past.has_ticked {
        return Ok(());
    }
    let due_ms = |timer: Timer| (timer.set_at / 1000).saturating_add(timer.ms);
    let is_postponed = past.timer.zip(call.timer).is_some_and(|(before, after)| {
        after.ms > SHORTEST_ELECTION_MS
            && due_ms(after) > due_ms(before).saturating_add(CLOCK_ROUNDING / 1000)
    });

    let (title, what) = match &call.input {
        _ if !is_postponed => return Ok(()),
        Input::Message(_, Message::RequestVote(_)) if !call.grants_vote() => {
            (Title::DenialPostpones.text(), "denies its vote")
        }
        Input::Message(_, Message::AppendEntries(request)) if request.term < old.current_term => {
            (NewTitle::ElectionPostponed.text(), "gets an AppendEntries from an old term")
        }
        Input::Message(_, Message::InstallSnapshot(request)) if request.term < old.current_term => {
            (NewTitle::ElectionPostponed.text(), "gets an InstallSnapshot from an old term")
        }
        Input::Request(_) => (NewTitle::ElectionPostponed.text(), "gets a client's request"),
        _ => return Ok(()),
    };
    Broken::verdict(
        title,
        format!(
            "resets its election timer when it {what}. That can keep it from ever starting an election, so reset the timer only when you grant a vote, hear from the current leader, or start an election (§5.2)."
        ),
    )
}

pub(super) fn timer_keeps_running(call: &Call, past: &Past) -> Verdict {
    // A timeout that does nothing at all is a method that is still empty.
    let has_acted = call.effects_without_prints().next().is_some();
    if call.timer.is_none() && past.timer.is_some() && has_acted {
        return broken!(
            NewTitle::NoTimer,
            "ends this timeout without setting its timer again. The timer fires only once, so a candidate needs a new election timeout, and a leader needs one for its next heartbeat (§5.2)."
        );
    }
    Ok(())
}
