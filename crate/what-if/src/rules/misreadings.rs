//! Comparisons that mean something else here than in the author's own code.

use super::expression::{Expression, Values, Variable};
use super::lines::Definition;

#[derive(Clone)]
pub struct Misreading {
    /// The model's convention, as a sentence.
    pub convention: &'static str,
    /// The comparison, rewritten for that convention.
    pub replacement: String,
}

/// The likely meaning of a comparison, in case it turns out never to vary.
pub fn misreading(text: &str, comparison: &Expression, line: &Definition) -> Option<Misreading> {
    below_range(comparison).or_else(|| adopted_term(text, comparison, line))
}

/// Such as `term > currentTerm`.
fn adopted_term(text: &str, comparison: &Expression, line: &Definition) -> Option<Misreading> {
    let handles_message = line.variables().any(|variable| variable == Variable::TermBefore);
    if !handles_message || !comparison.reads(Variable::CurrentTerm) {
        return None;
    }

    let name = Variable::CurrentTerm.name().to_ascii_lowercase();
    let mut replacement = text.to_owned();
    while let Some(start) = replacement.to_ascii_lowercase().find(&name) {
        replacement.replace_range(start..start + name.len(), Variable::TermBefore.name());
    }
    let convention = "A replica adopts a later term before it handles the message, and termBefore is the \
                      term that it had until then.";
    Some(Misreading { convention, replacement })
}

/// Such as `votedFor == -1` or `prevLogIndex >= 0`, which single out a value just below the lowest one.
fn below_range(comparison: &Expression) -> Option<Misreading> {
    use Variable::*;

    let Expression::Binary(_, sides) = comparison else { return None };
    let variable = match &**sides {
        [Expression::Variable(variable), other] | [other, Expression::Variable(variable)]
            if other.constant().is_some() =>
        {
            *variable
        }
        _ => return None,
    };
    let (lowest, spelling, convention) = match variable {
        VotedFor => (0, "none", "votedFor is never -1: without a vote, it is none."),
        Me | Sender => (1, "1", "Replicas are numbered from 1."),
        N | NextIndex => (1, "1", "Log indexes start at 1."),
        CommitIndex | LastIndex | LastLogIndex | PrevLogIndex | LeaderCommit | MatchIndex => {
            (0, "0", "Log indexes start at 1, and 0 stands for no entry.")
        }
        LastTerm | LastLogTerm | PrevLogTerm => (0, "0", "An empty log ends in term 0."),
        _ => return None,
    };

    let holds_for = |value| {
        let mut values = Values::default();
        values.set(variable, value);
        comparison.value(&values, &|_| 0) != 0
    };
    if holds_for(lowest - 1) == holds_for(lowest) || holds_for(lowest) != holds_for(lowest + 1) {
        return None;
    }
    let operator = if holds_for(lowest - 1) { "==" } else { "!=" };
    Some(Misreading { convention, replacement: format!("{} {operator} {spelling}", variable.name()) })
}
