//! Expressions, their words and their values. Evaluation has no loop and cannot fail.

/// All values are whole numbers at run time. Types only serve the parser's error messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Type {
    Number,
    Condition,
    Role,
    Message,
}

macro_rules! variables {
    ($($variant:ident, $name:literal, $kind:ident, $meaning:literal;)+) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Variable {
            $($variant,)+
        }

        impl Variable {
            pub const ALL: &[Self] = &[$(Self::$variant,)+];

            pub const fn name(self) -> &'static str {
                match self { $(Self::$variant => $name,)+ }
            }

            pub const fn kind(self) -> Type {
                match self { $(Self::$variant => Type::$kind,)+ }
            }

            pub const fn meaning(self) -> &'static str {
                match self { $(Self::$variant => $meaning,)+ }
            }
        }
    };
}

variables! {
    Size, "n", Number, "the number of replicas";
    Me, "me", Number, "this replica's number, from 1 to n";
    Role, "role", Role, "this replica's role: follower, candidate or leader";
    CurrentTerm, "currentTerm", Number, "this replica's term; Raft adopts a message's later term before handling the message";
    TermBefore, "termBefore", Number, "this replica's term before this message arrived";
    VotedFor, "votedFor", Number, "the replica that this one voted for, or none";
    CommitIndex, "commitIndex", Number, "the last index that this replica considers committed";
    LastIndex, "lastIndex", Number, "the index of this replica's last entry";
    LastTerm, "lastTerm", Number, "the term of this replica's last entry";
    Sender, "from", Number, "the replica that sent this message";
    Term, "term", Number, "the term in this message";
    Message, "message", Message, "what arrived: requestVote, voteReply, appendEntries or appendReply";
    SentTerm, "sentTerm", Number, "the term in the request that this reply answers";
    LastLogIndex, "lastLogIndex", Number, "the index of the candidate's last entry";
    LastLogTerm, "lastLogTerm", Number, "the term of the candidate's last entry";
    PrevLogIndex, "prevLogIndex", Number, "the index just before the request's entries";
    PrevLogTerm, "prevLogTerm", Number, "the term of the leader's entry at prevLogIndex";
    Entries, "entries", Number, "the number of entries in the request";
    LeaderCommit, "leaderCommit", Number, "the leader's commitIndex in the request";
    NextIndex, "nextIndex", Number, "the next index to send to this follower";
    MatchIndex, "matchIndex", Number, "the last index that this follower is known to have";
    Votes, "votes", Number, "the number of votes, including the candidate's own";
    Copies, "copies", Number, "the number of replicas known to have entry N, including the leader";
    N, "N", Number, "the index that the leader might commit";
    Conflict, "conflict", Condition, "a new entry and an existing one share an index but not a term";
    Granted, "granted", Condition, "this replica has just granted the vote";
}

impl Variable {
    /// The variables that hold a log index.
    pub const INDEXES: [Self; 8] = [
        Self::CommitIndex,
        Self::LastIndex,
        Self::LastLogIndex,
        Self::PrevLogIndex,
        Self::LeaderCommit,
        Self::NextIndex,
        Self::MatchIndex,
        Self::N,
    ];
}

/// Name, value, type and meaning.
pub const CONSTANTS: [(&str, i32, Type, &str); 10] = [
    ("true", 1, Type::Condition, "always"),
    ("false", 0, Type::Condition, "never"),
    ("none", 0, Type::Number, "no replica"),
    ("follower", 0, Type::Role, "a role"),
    ("candidate", 1, Type::Role, "a role"),
    ("leader", 2, Type::Role, "a role"),
    ("requestVote", MessageKind::RequestVote as i32, Type::Message, "a RequestVote request"),
    ("voteReply", MessageKind::VoteReply as i32, Type::Message, "the reply to a RequestVote"),
    ("appendEntries", MessageKind::AppendEntries as i32, Type::Message, "an AppendEntries request"),
    ("appendReply", MessageKind::AppendReply as i32, Type::Message, "the reply to an AppendEntries"),
];

/// The values of [`Variable::Message`].
#[derive(Clone, Copy)]
pub enum MessageKind {
    RequestVote,
    VoteReply,
    AppendEntries,
    AppendReply,
}

pub const FUNCTIONS: [(&str, &str); 3] = [
    ("log", "log(i) is the term of this replica's entry i: 0 at index 0, and -1 if there is none"),
    ("min", "min(a, b) is the smaller number"),
    ("max", "max(a, b) is the larger number"),
];

pub const KEYWORDS: [(&str, &str); 6] = [
    ("and", "both are true"),
    ("or", "at least one is true"),
    ("not", "the opposite"),
    ("if", "if condition then a else b"),
    ("then", "the value if the condition is true"),
    ("else", "the value if the condition is false"),
];

/// A value for each variable.
#[derive(Clone, Copy, Debug, Default)]
pub struct Values([i32; Variable::ALL.len()]);

impl Values {
    #[inline]
    pub const fn get(&self, variable: Variable) -> i32 {
        self.0[variable as usize]
    }

    #[inline]
    pub const fn set(&mut self, variable: Variable, value: i32) {
        self.0[variable as usize] = value;
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operator {
    Or,
    And,
    Equal,
    NotEqual,
    Less,
    AtMost,
    Greater,
    AtLeast,
    Add,
    Subtract,
    Multiply,
    Divide,
    Remainder,
    Min,
    Max,
}

impl Operator {
    #[inline(always)]
    fn apply(self, left: i32, right: i32) -> i32 {
        match self {
            Self::Or => left | right,
            Self::And => left & right,
            Self::Equal => (left == right).into(),
            Self::NotEqual => (left != right).into(),
            Self::Less => (left < right).into(),
            Self::AtMost => (left <= right).into(),
            Self::Greater => (left > right).into(),
            Self::AtLeast => (left >= right).into(),
            Self::Add => left.saturating_add(right),
            Self::Subtract => left.saturating_sub(right),
            Self::Multiply => left.saturating_mul(right),
            Self::Divide => left.checked_div(right).unwrap_or(0),
            Self::Remainder => left.checked_rem(right).unwrap_or(0),
            Self::Min => left.min(right),
            Self::Max => left.max(right),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expression {
    Constant(i32),
    Variable(Variable),
    Log(Box<Self>),
    Binary(Operator, Box<[Self; 2]>),
    If(Box<[Self; 3]>),
}

impl Expression {
    /// This expression and everything inside it.
    pub fn parts(&self) -> Vec<&Self> {
        let children: &[Self] = match self {
            Self::Constant(_) | Self::Variable(_) => &[],
            Self::Log(index) => std::slice::from_ref(index),
            Self::Binary(_, sides) => &sides[..],
            Self::If(parts) => &parts[..],
        };
        std::iter::once(self).chain(children.iter().flat_map(Self::parts)).collect()
    }

    pub fn reads(&self, variable: Variable) -> bool {
        self.parts().contains(&&Self::Variable(variable))
    }

    /// The value, if it depends on no state.
    pub fn constant(&self) -> Option<i32> {
        let reads_state = self.parts().iter().any(|part| matches!(part, Self::Variable(_) | Self::Log(_)));
        (!reads_state).then(|| self.value(&Values::default(), &|_| 0))
    }

    /// `log` gives the term at an index. Most nodes are leaves, which are inlined to save the call.
    #[inline(always)]
    pub fn value(&self, values: &Values, log: &impl Fn(i32) -> i32) -> i32 {
        match self {
            Self::Constant(value) => *value,
            Self::Variable(variable) => values.get(*variable),
            _ => self.compute(values, log),
        }
    }

    fn compute(&self, values: &Values, log: &impl Fn(i32) -> i32) -> i32 {
        match self {
            Self::Constant(_) | Self::Variable(_) => self.value(values, log),
            Self::Log(index) => log(index.value(values, log)),
            Self::Binary(operator, sides) => {
                operator.apply(sides[0].value(values, log), sides[1].value(values, log))
            }
            Self::If(parts) => {
                let [condition, yes, no] = &**parts;
                let chosen = if condition.value(values, log) == 0 { no } else { yes };
                chosen.value(values, log)
            }
        }
    }
}
